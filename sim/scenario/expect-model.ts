/** Expectations of a scenario with their lines. `anyOf` and `sometimes` say for which seeds a block must hold. */
import type { ObservedClientState, ObservedNodeState } from '../world/records/observation.ts';
import type { FieldTable, FieldValue } from './model-parts.ts';
import type {
  AddedFaultKind,
  SurvivalScope,
  ApplicationMetric,
  AvailabilityMetric,
  ClusterEnding,
  CoverageGapKind,
  ExpectedCount,
  Guarantee,
  MessageMetric,
  MessageOutcome,
  ProofGapKind,
  ServiceMeasure,
  UnavoidableHazardName,
  OutcomeCount,
} from './results.ts';
import type { TimelineEventName } from './events/event-table.ts';

export interface Expectations extends ExpectBlock {
  /** Blocks of which each seed must satisfy at least one. Empty means no such condition. */
  readonly anyOf: readonly ExpectBlock[];
  /** True if every block of `anyOf` must be satisfied by some seed. */
  readonly allReached: boolean;
  /** Block that at least one seed must satisfy. */
  readonly sometimes: ExpectBlock | null;
  /** Further blocks that some seed must satisfy, each possibly by a different seed. Absent if there are none. */
  readonly otherSometimes?: readonly ExpectBlock[];
  readonly hazard?: HazardExpectation;
  /** Only in the runs that a check adds: blocks that name damage, and are not checked. */
  readonly namingBlocks?: readonly ExpectBlock[];
  /** The whole of `expect` as data, from which an accepting line is made. */
  readonly written: FieldTable;
  /** Present if `expect` has a `when`. `written` is then that of this cell alone. */
  readonly isOfCell?: true;
  /** What happens to damage that is not named: it fails, and under `strict` so do waits, duplicates and refusals. */
  readonly otherDamage: 'strict' | 'fails' | 'any';
  readonly allowedGaps?: readonly ProofGapKind[];
  readonly allowedCoverageGaps?: readonly AllowedCoverageGap[];
  /** Present under `survives`, which no single run can judge. */
  readonly survival?: SurvivalExpectation;
  readonly flows?: readonly FlowExpectation[];
}

export interface SurvivalExpectation {
  readonly line: number;
  /** What `under_faults` says about all added faults, and about each kind. */
  readonly limits: { readonly all: ColumnLimits } & Readonly<Partial<Record<AddedFaultKind, ColumnLimits>>>;
  /** Absent for `any_node` alone. */
  readonly scopes?: readonly SurvivalScope[];
  readonly accepted?: readonly UnavoidableHazardName[];
}

export interface ColumnLimits extends Pick<Expectations, 'scorecard' | 'openColumns' | 'services'> {
  readonly metrics?: readonly MetricLimit[];
}

/** An upper limit on a counter or a latency of the run, a workload, a queue or a node. */
export interface MetricLimit {
  readonly section: 'messages' | 'availability' | 'workloads' | 'queues' | 'resources';
  /** The workload, queue or node; null for the run. */
  readonly name: string | null;
  readonly metric: string;
  /** Empty for `any`. */
  readonly bounds: readonly Bound[];
  readonly line: number;
}

export interface AllowedCoverageGap {
  readonly kind: CoverageGapKind;
  /** The binding or setting; null allows every gap of the kind. */
  readonly subject: string | null;
}

/** The routing keys that a consumer must receive. */
export interface FlowExpectation {
  readonly consumer: string;
  /** True if it must receive nothing else. */
  readonly isExact: boolean;
  readonly patterns: readonly FlowPattern[];
  readonly line: number;
}

export interface FlowPattern {
  /** Null stands for any exchange. */
  readonly exchange: string | null;
  /** As the key of a binding to a topic exchange. */
  readonly key: string;
}

export interface ExpectBlock {
  readonly line: number;
  readonly messages: readonly MetricExpectation<MessageMetric>[];
  readonly availability: readonly MetricExpectation<AvailabilityMetric>[];
  readonly workloads: readonly ScopedMetrics[];
  readonly queues: readonly ScopedMetrics[];
  readonly at: readonly MomentExpectation[];
  readonly timeline: readonly TimelineExpectation[];
  readonly causes?: readonly CauseExpectation[];
  readonly series?: readonly SeriesExpectation[];
  readonly resources?: readonly ResourceExpectation[];
  readonly outcomes?: readonly OutcomeLimit[];
  /** The columns that may have `any` value. Absent if there are none. */
  readonly openColumns?: readonly ColumnExpectation['column'][];
  readonly guarantee?: { readonly name: Guarantee; readonly line: number };
  readonly scorecard?: readonly ColumnExpectation[];
  readonly services?: readonly ServiceExpectation[];
}

/** A condition on a workload's rows in the service graph. An outage is in seconds. */
export interface ServiceExpectation {
  readonly workload: string;
  readonly measure: ServiceMeasure;
  /** Empty for `any`, which only `under_faults` keeps, to lift a wider limit. */
  readonly bounds: readonly Bound[];
  readonly line: number;
}

/** A condition on one column of the run's scorecard. An outage is in seconds. */
export type ColumnExpectation = { readonly line: number } & (
  | { readonly column: ExpectedCount | 'outage'; readonly bounds: readonly Bound[] }
  | { readonly column: 'ends'; readonly anyOf: readonly ClusterEnding[] }
);

/** A limit on an outcome of a queue or a workload, or on a total. `bounds` is empty for `any`. */
export interface OutcomeLimit extends MetricExpectation {
  /** Null for the whole run. */
  readonly subject: { readonly of: 'queue' | 'workload'; readonly name: string } | null;
  /** Its place in the block. */
  readonly path: readonly string[];
  /** Present if `figure`, and any that a bound names, stands for a sum of counts. */
  readonly sums?: Readonly<Record<string, OutcomeSum>>;
}

/** The sign of each count in a sum. */
export type OutcomeSum = Readonly<Partial<Record<OutcomeCount, 1 | -1>>>;

/** Bounds on the result's `resources` of one node. */
export interface ResourceExpectation {
  readonly node: string;
  readonly figures: readonly MetricExpectation[];
}

/** Bounds on the result's `series` within the window [`afterUs`, `beforeUs`). Null leaves that side open. */
export interface SeriesExpectation {
  readonly afterUs: number | null;
  readonly beforeUs: number | null;
  readonly figures: readonly MetricExpectation<
    'lost' | 'duplicates' | 'duplicated' | 'redelivered' | 'unconfirmed'
  >[];
}

export interface CauseExpectation {
  /** Id of the hazard, such as `HAZ-3`, or `unexplained`. */
  readonly hazard: string;
  /** Rules of which one must have decided; null allows any rule. */
  readonly rules: readonly string[] | null;
  /** Outcome of the messages; null allows any outcome. */
  readonly outcome: MessageOutcome | null;
  /** Expected number of messages; null means at least one. */
  readonly messages: readonly Bound[] | null;
  /** Expected number of confirmed messages; null means no condition. */
  readonly confirmed: readonly Bound[] | null;
  readonly text: string;
  readonly line: number;
}

/** A hazard that shows in some cells of a matrix, and in no other cell. */
export interface HazardExpectation {
  readonly id: string;
  /** True if this cell must show the hazard. */
  readonly here: boolean;
  /** True if some seed of the cell must show the hazard; false if every seed must. */
  readonly sometimes: boolean;
  /** Messages that the ledger must attribute to the hazard; null if the hazard shows in another way. */
  readonly cause: CauseExpectation | null;
  /** Expectations that hold when the hazard shows; null if only the ledger is checked. */
  readonly shows: ExpectBlock | null;
  /** Rules of which the run must have used one, if `cause` is null and the list is not empty. */
  readonly rules: readonly string[];
  readonly line: number;
}

/** Metrics of one workload or queue. `name` is the name in results. */
export interface ScopedMetrics {
  readonly name: string;
  readonly figures: readonly MetricExpectation<MessageMetric | AvailabilityMetric | ApplicationMetric>[];
  readonly line: number;
}

export interface MetricExpectation<Figure extends string = string> {
  readonly figure: Figure;
  /** Conditions that must all hold; never empty. */
  readonly bounds: readonly Bound[];
  /** Text of the expectation in the file, such as `confirmed_lost = 0`, for the `expected` of a failure. */
  readonly text: string;
  readonly line: number;
}

export interface Bound {
  readonly comparison: '=' | '!=' | '<' | '<=' | '>' | '>=';
  /** A number (in seconds for availability), or another metric of the same block. */
  readonly than: number | { readonly figure: string };
}

export interface MomentExpectation {
  /** Time of the observation; null means `end`. */
  readonly timeUs: number | 'before_drain' | null;
  /** Node whose view of the queues is checked; null means the view in the result. */
  readonly seenBy: string | null;
  readonly nodes: readonly Expected<ObservedNodeState>[];
  /** Expected partitions. Null means no condition; an empty list means that no node reports any. */
  readonly partitions: readonly ExpectedSet[] | null;
  readonly partitionsLine: number;
  readonly members: readonly ExpectedSet[];
  readonly running: readonly ExpectedSet[];
  readonly queues: readonly QueueExpectation[];
  readonly clients: readonly Expected<ObservedClientState>[];
  readonly line: number;
}

export interface Expected<Value> {
  readonly name: string;
  readonly anyOf: readonly Value[];
  readonly line: number;
}

/** A node and the set of nodes that it reports, in any order. */
export interface ExpectedSet {
  readonly name: string;
  readonly nodes: readonly string[];
  readonly line: number;
}

export interface QueueExpectation {
  readonly name: string;
  readonly absent: boolean;
  readonly fields: readonly QueueFieldExpectation[];
  readonly line: number;
}

export type QueueFieldExpectation = { readonly line: number } & (
  | {
      readonly kind: 'value';
      readonly field: 'type' | 'state' | 'master' | 'leader';
      readonly anyOf: readonly string[];
    }
  /** The field has these names in this order, oldest first. */
  | { readonly kind: 'ordered'; readonly field: 'mirrors'; readonly nodes: readonly string[] }
  /** The field has these names in any order. */
  | {
      readonly kind: 'set';
      readonly field: 'synchronised_mirrors' | 'members' | 'online';
      readonly nodes: readonly string[];
    }
  | {
      readonly kind: 'count';
      readonly field: 'messages_ready' | 'messages_unacknowledged' | 'messages_delayed' | 'messages_dlx';
      readonly anyOf: readonly (readonly Bound[])[];
      readonly text: string;
    }
);

/** Number of events with these fields in a period of time. */
export interface TimelineExpectation {
  readonly event: TimelineEventName;
  readonly fields: { readonly [field: string]: readonly FieldValue[] };
  /** True if the event must be a failure, false if it must be a success; absent if both are allowed. */
  readonly fails?: boolean;
  /** Text that the event must contain; absent if any text is allowed. */
  readonly contains?: string;
  /** Expected number of events; null means at least one. `never: true` is a count of 0. */
  readonly count: readonly Bound[] | null;
  /** Only events after this time, exclusive. */
  readonly afterUs: number | null;
  /** Only events before this time, exclusive. */
  readonly beforeUs: number | null;
  readonly text: string;
  readonly line: number;
}

export type { AvailabilityMetric, MessageMetric, TimelineEventName };

/** What `test` and the matchers expect of a scenario without `expect`: that nothing goes wrong. */
export const NOTHING_NAMED: Expectations = {
  line: 1,
  written: {},
  otherDamage: 'fails',
  messages: [],
  availability: [],
  workloads: [],
  queues: [],
  at: [],
  timeline: [],
  anyOf: [],
  allReached: false,
  sometimes: null,
};
