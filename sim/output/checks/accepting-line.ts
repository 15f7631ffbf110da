/** The `expect` line with which all runs of a failed check would pass. */
import { Document, Scalar, visit } from 'yaml';
import type { Expectations, FieldTable, FieldValue, Scenario } from '../../scenario/model.ts';
import {
  type ClusterEnding,
  clusterEndings,
  type ProofGapKind,
  isTimeMetric,
} from '../../scenario/results.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import {
  type Scorecard,
  type AnyScorecard,
  type ScorecardColumn,
  scorecardColumns,
  mergeScorecards,
} from '../../analysis/scorecard/scorecard.ts';
import { isNoticeable } from '../../analysis/result/key-metrics.ts';
import { toPrintable } from '../../text/printable.ts';
import { getEnding } from '../../analysis/checks/expect-columns.ts';
import { isFlowCheck } from '../../analysis/checks/expect-flows.ts';
import type { Judgement } from '../../analysis/checks/expectations.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { redactScenarioText } from '../../scenario/redaction/scenario-text.ts';
import { toMap } from '../../scenario/text/document.ts';
import { listFailedServices, type MeasuredService } from '../../analysis/result/checked-expectation.ts';
import {
  listConsumersWithoutDuplicates,
  listPlacedDamage,
  locateDamage,
  type PlacedDamage,
} from './damage-places.ts';
import { GUARANTEED_COLUMNS } from '../../analysis/checks/expect-guarantee.ts';

/** Another seed or a renamed client shifts the timing, so a limit at the observed value would soon fail. */
const HEADROOM = 1.25;
const ROUND_LIMITS = [1, 1.5, 2, 3, 4, 5, 6, 8];

/** A path below `expect`, and the value that a limit there has to allow. */
type ExceededLimit = readonly [path: readonly string[], value: number];

/** What a run has to say about the line. */
export interface CheckedRunSummary {
  readonly scorecard: Scorecard;
  readonly failedColumns: readonly ScorecardColumn[];
  readonly damage: readonly PlacedDamage[];
  /** The consumers for which messages were due. */
  readonly consumers: readonly string[];
  /** The checked limits of workloads, and the failed ones that a higher limit would accept. */
  readonly services: readonly MeasuredService[];
  readonly failedServices: readonly MeasuredService[];
  /** The other upper limits that have failed. */
  readonly exceeded: readonly ExceededLimit[];
  /** The reasons for which the run proves too little, such as that nothing was published. */
  readonly gaps: readonly ProofGapKind[];
  /** The columns in which the guarantee has failed; null if it has not. */
  readonly brokenColumns: readonly ScorecardColumn[] | null;
  /** `receives` or `receives_only` has failed. */
  readonly breaksFlows: boolean;
  /** It failed for a reason that no limit accepts, such as a missing event. */
  readonly failsOtherwise: boolean;
}

export function summariseChecks(
  result: AnalysedResult,
  { checked }: Pick<Judgement, 'checked'>,
): CheckedRunSummary {
  const { scorecard, failures, work } = result;
  const failed = checked.filter(({ held }) => !held);
  const failedColumns = failed.flatMap(({ column }) => column ?? []);
  const gaps = failed.flatMap(({ gap }) => gap ?? []);
  const breaksGuarantee = failed.some(({ brokenMetrics }) => brokenMetrics !== undefined);
  const flows = failed.filter((check) => isFlowCheck(check) && !check.isUndecided).length;
  const services = checked.flatMap(({ service }) => service ?? []);
  const failedServices = listFailedServices(checked).filter(({ isExact, size }) => isExact || size > 0);
  const exceeded = failed.flatMap(({ path, exceededWith }) =>
    // A row of a list has no key of its own.
    exceededWith === undefined || path.some((key) => typeof key === 'number')
      ? []
      : [[path.slice(1).map(String), exceededWith] as const],
  );
  const failsOtherwise =
    failures.length >
    failedColumns.length +
      failedServices.length +
      exceeded.length +
      gaps.length +
      flows +
      Number(breaksGuarantee);
  return {
    scorecard,
    failedColumns,
    damage: listPlacedDamage(result, checked),
    consumers: Object.entries(work.by_consumer).flatMap(([name, { total }]) => (total > 0 ? name : [])),
    services,
    failedServices,
    exceeded,
    gaps,
    brokenColumns: failed.find(({ path }) => path[1] === 'guarantee')?.brokenColumns ?? null,
    breaksFlows: flows > 0,
    failsOtherwise,
  };
}

/** What `survives` and the flows of the runs add to the line. */
export interface FurtherAcceptance {
  /** Undefined removes a key. */
  readonly changes: readonly ExpectChange[];
  /** Entries for `accept`. */
  readonly allowances: readonly FieldValue[];
  /** Declares the flows as they are. Empty unless declared flows have failed. */
  readonly flows: readonly ExpectChange[];
  /** The columns that get a limit for each queue or workload with such damage, instead of one for the run. */
  readonly placedColumns: readonly ScorecardColumn[];
  /** True if the added faults cause duplicates beyond their limits. */
  readonly hasFurtherDuplicates: boolean;
}

export type ExpectChange = readonly [key: string, value: unknown];

/** A path below `expect` or one of its blocks, and the limit for it. Null removes the limit. */
export type PlacedLimit = readonly [path: readonly string[], limit: FieldValue | null];

/** `runs` are all runs of the scenario's file. Null if the check has passed, or no `expect` would do. */
export function writeAcceptingExpect(
  scenario: Scenario,
  runs: readonly CheckedRunSummary[],
  { changes: more, allowances, flows, placedColumns, hasFurtherDuplicates }: FurtherAcceptance,
): FieldTable | null {
  const { expect, matrix } = scenario;
  if (expect === null || runs.some(({ failsOtherwise }) => failsOtherwise)) return null;
  if (expect.isOfCell || Object.keys(matrix).some((path) => /^expect\b/.test(path))) return null;
  const breaksFlows = runs.some((run) => run.breaksFlows);
  if (breaksFlows && flows.length === 0) return null;
  const failed = scorecardColumns.filter((column) => runs.some((run) => run.failedColumns.includes(column)));
  const scorecards = runs.map(({ scorecard }) => scorecard);
  const damage = runs.map((run) => run.damage);
  const spared =
    forbidsDuplicates(expect) && !hasFurtherDuplicates ? listConsumersWithoutDuplicates(runs) : [];
  const limits: readonly PlacedLimit[] = [
    ...replaceGuarantee(expect, runs),
    ...raiseLimits(runs.flatMap(({ exceeded }) => exceeded)),
    ...failed.flatMap((column): readonly PlacedLimit[] =>
      placedColumns.includes(column)
        ? [[[column], null], ...writePlacedLimits(scenario, column, damage)!]
        : [[[column], chooseLimit(column, scorecards)]],
    ),
    ...spared.map((name): PlacedLimit => [['workloads', name, 'duplicates'], 0]),
  ];
  const written = putLimits(expect.written, limits);
  const changes = [...listChanges(written, runs, allowances), ...more, ...flows];
  if (limits.length + changes.length === 0) return null;
  const entries = Object.entries({ ...written, ...Object.fromEntries(changes) });
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined)) as FieldTable;
}

/** True if the whole run must have none, which no limit on a single consumer can keep once that is lifted. */
function forbidsDuplicates({ written }: Expectations): boolean {
  return written['guarantee'] === 'exactly_once' || written['duplicates'] === 0;
}

/** A limit for each place at which the column has failed; null if `locateDamage` finds none. */
export function writePlacedLimits(
  scenario: Scenario,
  column: ScorecardColumn,
  runs: readonly (readonly PlacedDamage[])[],
): readonly PlacedLimit[] | null {
  const places = locateDamage(scenario, column, runs);
  return places && raiseLimits(places.map(([place, count]) => [[...place, column], count]));
}

/** What is left of a guarantee that has failed: the weaker one, or the limits that the rule for passing lacks. */
function replaceGuarantee(
  { guarantee, otherDamage }: Expectations,
  runs: readonly CheckedRunSummary[],
): readonly PlacedLimit[] {
  if (runs.every(({ brokenColumns }) => brokenColumns === null)) return [];
  const isDropped = dropsGuarantee(runs);
  const scorecards = runs.map(({ scorecard }) => scorecard);
  const unchecked = GUARANTEED_COLUMNS[guarantee!.name].filter(
    (column) => column === 'duplicates' || (isDropped && otherDamage === 'any'),
  );
  return [
    [['guarantee'], isDropped ? null : 'at_least_once'],
    ...unchecked.map((column): PlacedLimit => [[column], chooseLimit(column, scorecards)]),
  ];
}

/** True if not even `at_least_once` holds in all runs. */
export function dropsGuarantee(runs: readonly CheckedRunSummary[]): boolean {
  return runs.some(({ brokenColumns }) => brokenColumns?.some((column) => column !== 'duplicates'));
}

/** A key with its value, as one line of YAML. */
export function formatExpectEntry(key: string, value: unknown): string {
  const document = new Document(value, { aliasDuplicateObjects: false });
  visit(document, {
    Scalar: (_, node) => {
      if (typeof node.value === 'string' && !/^[\w.-]+$/.test(node.value)) node.type = Scalar.QUOTE_DOUBLE;
    },
  });
  const text = document.toString({ collectionStyle: 'flow', lineWidth: 0, doubleQuotedAsJSON: true });
  // An expected command can hold a password.
  return toPrintable(redactScenarioText(`${key}: ${text.trimEnd()}`));
}

/** A higher limit in place of each exceeded one. A limit on a latency without end becomes `withoutEnd`. */
export function raiseLimits(
  exceeded: readonly ExceededLimit[],
  withoutEnd: 'any' | null = null,
): readonly PlacedLimit[] {
  // The largest value of a limit comes last, and so decides.
  return exceeded
    .toSorted(([, a], [, b]) => a - b)
    .map(([path, value]) => [
      path,
      Number.isFinite(value) ? `< ${roundUp(isTimeMetric(path.at(-1)!) ? value : value + 1)}` : withoutEnd,
    ]);
}

export function putLimits(block: FieldTable, limits: readonly PlacedLimit[]): FieldTable {
  const put = (table: FieldTable, [[key, ...rest], limit]: PlacedLimit): FieldTable => {
    const { [key!]: own, ...others } = table;
    if (rest.length > 0) return { ...table, [key!]: put(toMap(own), [rest, limit]) };
    return limit === null ? others : { ...table, [key!]: limit };
  };
  return limits.reduce(put, block);
}

/** Undefined removes a key. */
function listChanges(
  written: FieldTable,
  runs: readonly CheckedRunSummary[],
  allowances: readonly FieldValue[],
): readonly ExpectChange[] {
  const gaps = [...runs.flatMap((run) => run.gaps), ...allowances];
  const accepted = [...new Set([written['accept'] ?? [], written['allow'] ?? [], gaps].flat())];
  return [
    ...acceptServices(
      written,
      runs.flatMap((run) => run.failedServices),
      runs.flatMap((run) => run.services),
    ),
    ...(gaps.length > 0
      ? ([
          ['allow', undefined],
          ['accept', unwrapSingle(accepted)],
        ] as const)
      : []),
  ];
}

/** A limit that all these runs meet, with room for other timings. */
export function chooseLimit(
  column: ScorecardColumn,
  runs: readonly AnyScorecard[],
): string | 0 | readonly ClusterEnding[] {
  if (column === 'ends')
    return unwrapSingle(clusterEndings.filter((ending) => runs.some((run) => getEnding(run) === ending)));
  const worst = mergeScorecards(runs);
  if (column !== 'outage') return worst[column] === 0 ? 0 : `< ${roundUp(worst[column] + 1)}`;
  // An outage whose end nobody saw meets no upper limit.
  if (runs.some(({ outage }) => isNoticeable(outage) && outage.end !== 'recovered')) return 'any';
  return `< ${roundUp(worst.outage.seconds)}s`;
}

/** The `workloads` of a block, with limits in place of the failed ones that all `measured` values meet. */
export function acceptServices(
  block: FieldTable,
  failed: readonly MeasuredService[],
  measured = failed,
): readonly ExpectChange[] {
  const workloads = new Map<string, object>(
    Object.entries(toMap(block['workloads'])).map(([name, limits]) => [name, toMap(limits)]),
  );
  const identify = ({ workload, measure }: MeasuredService): string => `${measure} ${workload}`;
  const failedIds = new Set(failed.map(identify));
  for (const [id, own] of groupBy(measured, identify)) {
    const { workload, measure } = own[0]!;
    if (failedIds.has(id))
      workloads.set(workload, { ...workloads.get(workload), [measure]: chooseServiceLimit(own) });
  }
  return failed.length === 0 ? [] : [['workloads', Object.fromEntries(workloads)]];
}

function chooseServiceLimit(runs: readonly MeasuredService[]): string | 0 {
  if (runs.some(({ isExact }) => !isExact)) return 'any';
  const worst = runs.reduce((most, { size }) => Math.max(most, size), 0);
  if (worst === 0) return 0;
  return runs[0]!.measure === 'outage' ? `< ${roundUp(worst)}s` : `< ${roundUp(worst + 1)}`;
}

function roundUp(observed: number): number {
  for (let scale = 1; ; scale *= 10) {
    const limit = ROUND_LIMITS.find((each) => each * scale >= observed * HEADROOM);
    if (limit !== undefined) return limit * scale;
  }
}

function unwrapSingle<Word>(words: readonly Word[]): Word | readonly Word[] {
  return words.length === 1 ? words[0]! : words;
}
