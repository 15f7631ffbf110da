/**
 * Declares the result of one check as data: what it demands, what it observed, and why. sim/output has the sentences.
 */
import type { Path } from '../../scenario/text/document.ts';
import type {
  ServiceExpectation,
  MomentExpectation,
  Bound,
  FlowPattern,
  QueueExpectation,
} from '../../scenario/expect-model.ts';
import type { Scalar, CauseSummary } from '../result/result.ts';
import type { ScorecardColumn } from '../result/scorecard-columns.ts';
import type { ClusterEnding, ProofGapKind } from '../../scenario/results.ts';
import type { LongestOutage } from '../result/measured-run.ts';
import type { MessageFlowKey, ReceivedFlow } from '../result/flows.ts';
import type { ServiceDoubt } from '../result/services.ts';
import type { FoundGap } from '../notes/found-gap.ts';
import { type Statement, defineStatements } from '../result/statement.ts';
import type { CheckedExpectation } from '../result/checked-expectation.ts';

/** The moment of a row of `at`, and the node whose view of the queues counts. */
export type CheckedMoment = Pick<MomentExpectation, 'timeUs'> & { readonly seenBy?: string | null };

export interface DemandSubjects {
  column: [column: ScorecardColumn, bounds: readonly Bound[]];
  ending: [anyOf: readonly ClusterEnding[]];
  /** `written` is a limit as the scenario has it. */
  metricOf: [name: string, written: string];
  service: [workload: string, measure: ServiceExpectation['measure'], bounds: readonly Bound[]];
  /** Without a pattern, it is about all keys that no pattern names. */
  receives: [consumer: string, pattern: FlowPattern | null];
  guarantee: [name: string];
  hazardShows: [name: string];
  hazardAbsent: [id: string];
  anyOf: [blocks: number];
  noGap: [kind: ProofGapKind];
  noOtherDamage: [];
  withinMemory: [node: string, limitBytes: number];

  // Rows of `at`.
  observed: [moment: CheckedMoment];
  state: [moment: CheckedMoment, name: string, anyOf: readonly string[]];
  noPartitions: [moment: CheckedMoment];
  peers: [
    moment: CheckedMoment,
    relation: 'members' | 'running' | 'partitions',
    node: string,
    peers: readonly string[],
  ];
  queueExists: [moment: CheckedMoment, queue: string, exists: boolean];
  queueField: [moment: CheckedMoment, queue: string, field: QueueExpectation['fields'][number]];

  // Sets of seeds.
  blockReached: [index: number];
  sometimes: [];
  hazardSometimes: [name: string];
}

export interface SightingSubjects {
  degraded: [absentNodes: readonly string[]];
  outage: [outage: LongestOutage];
  deserted: [queue: string, fromSeconds: number];
  received: [share: 'all' | 'some' | 'none'];
  surplus: [flows: readonly MessageFlowKey[]];
  atLeast: [size: number];
  /** A latency that has no number. */
  neverFinished: [];
  bytes: [size: number];
  hazard: [isShown: boolean, causes: readonly CauseSummary[]];
  /** The counts that break a guarantee. */
  broken: [figures: readonly (readonly [name: string, count: number])[]];
  /** `endUs` is null for a row of `at`. */
  runEnded: [endUs: number | null];
  partitions: [reports: readonly (readonly [node: string, peers: readonly string[]])[]];
  nodes: [names: readonly string[]];
  block: [index: number];
  nearestBlock: [index: number, missed: readonly JudgedCheck[]];
  seeds: [seen: number, of: number];
}

export interface CheckRemarkSubjects {
  doubt: [doubt: ServiceDoubt];
  gap: [gap: FoundGap];
  untested: [];
  beyondMemory: [];
  waitingTwice: [];
  mayHaveMissedMore: [];
  mayHaveRepeatedMore: [];
  waitBegan: [fromSeconds: number];
  /** `isAll` is true if the workload has no damage of its own. */
  inherited: [origins: readonly (readonly [service: string, count: number])[], isAll: boolean];

  // Flows.
  consumesNothing: [];
  notPublished: [key: string, publishedKeys: readonly string[]];
  notRouted: [flows: readonly MessageFlowKey[], queues: readonly string[]];
  partlyRouted: [flow: ReceivedFlow, queues: readonly string[]];
  competitor: [consumer: string, queue: string];
  undelivered: [flows: readonly MessageFlowKey[], queues: readonly string[], isTotal: boolean];
  alsoRouted: [queues: readonly string[]];
}

export type CheckRemark = Statement<CheckRemarkSubjects>;

/** An expectation with its result. */
export interface JudgedCheck extends Omit<CheckedExpectation, 'key' | 'expected' | 'observed' | 'cause'> {
  /** A text is the expectation as the scenario wrote it. */
  readonly expected: string | Statement<DemandSubjects>;
  /** The value that the run showed, or a statement about it. Null if nothing was observed. */
  readonly observed: Scalar | Statement<SightingSubjects>;
  /** Why it has failed. */
  readonly remarks?: readonly CheckRemark[];
}

export const makeDemand = defineStatements<DemandSubjects>();
export const makeSighting = defineStatements<SightingSubjects>();
export const makeCheckRemark = defineStatements<CheckRemarkSubjects>();

/** Equal for the same expectation in each run of a scenario, on whichever line. A described check keeps its key. */
export function identifyCheck({ expected, impliedBy, key }: JudgedCheck & { readonly key?: string }): string {
  return (
    key ??
    JSON.stringify([expected, impliedBy], (field, value: unknown) => (field === 'line' ? undefined : value))
  );
}

/** Puts `path` in front of the paths of expectations. */
export function prefixPaths(path: Path, checks: readonly JudgedCheck[]): JudgedCheck[] {
  return checks.map((check) => ({ ...check, path: [...path, ...check.path] }));
}
