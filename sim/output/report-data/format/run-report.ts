/**
 * The data of the HTML report for one run: the contract's result, and the spans, series and life lines that are too
 * large for `--json`. `RunReportBuilder` makes the data from the journal, and `reports/` only draws it. This file has
 * types and limits, and no code except the reader of packed numbers.
 *
 * Times are integer virtual microseconds from the start of the scenario (`...Us`), unlike the seconds in `RunResult`.
 * Spans are half open, [fromUs, toUs), and sorted by `fromUs`. A span that is still open at the end closes at `endUs`.
 * Spans of one lane do not overlap, except leader spans, which overlap exactly when nodes disagree about who leads.
 *
 * The size of a report follows from the limits below, and not from the number of messages. The producer keeps to the
 * limits. The views shorten longer lists, to be safe.
 */
import type { PartitionState } from '../../../analysis/facts/cluster/sides.ts';
import type { ResourceSeries } from '../../../world/records/resource-metrics.ts';
import type { CheckedExpectation } from '../../../analysis/result/checked-expectation.ts';
import type {
  MessageOutcome,
  NodeState,
  QueueState,
  RunResult,
  SeriesKind,
} from '../../../analysis/result/result.ts';
import type { JobOutcome } from '../../../analysis/result/job-outcomes.ts';
import type { ClientWait } from '../../../analysis/result/wait.ts';
import type { CellSource } from '../../../scenario/model.ts';
import type { QueueTypeName } from '../../../world/records/queue-types.ts';
import type { OutcomeRange } from '../../../analysis/result/outcome-rows.ts';
import type { RunLanes } from '../../../analysis/result/lanes.ts';
import type { TableOutcome } from '../../../analysis/facts/jobs/outcome-table.ts';

/** Reads `MessageFlow.bytes`. */
export { ByteReader } from './packed-bytes.ts';

/** Maximum number of buckets in each series. Longer runs have buckets wider than a second (`bucketUs`). */
export const SERIES_POINTS_MAX = 600;

/** Maximum number of message lives, spread over the causes. `messageLivesTotal` has the full count. */
export const MESSAGE_LIVES_MAX = 2_000;

/** Maximum number of steps in one life. Steps in the middle are left out, because the first and last say more. */
export const LIFE_STEPS_MAX = 24;

/** Maximum number of spans in a list of a lane. Beyond it, spans shorter than a pixel (`endUs / 1000`) are merged. */
export const LANE_SPANS_MAX = 300;

/** Maximum number of timeline events that are drawn. `result.timeline` may hold more. */
export const TIMELINE_EVENTS_MAX = 1_000;

export interface ReportSpan {
  readonly fromUs: number;
  readonly toUs: number;
}

export interface NodeLaneSpan extends ReportSpan {
  readonly state: NodeState;
  readonly by?: 'autoheal';
  /** The version of RabbitMQ that the node has. Absent if all nodes have the scenario's version all the time. */
  readonly version?: string;
}

export interface NodeLane {
  readonly node: string;
  /** Covers [0, endUs) without a gap. */
  readonly spans: readonly NodeLaneSpan[];
}

/** `node` led the queue, or took itself to lead it. */
export interface LeaderLaneSpan extends ReportSpan {
  readonly node: string;
  /**
   * The nodes that took `node` for the leader, `node` itself first. Present only while another node led as well (split
   * brain). Empty if no node takes `node` for the leader any more; its messages are then unreachable.
   */
  readonly view?: readonly string[];
  /** Another leader has replaced it, although its process does not know. */
  readonly isStale?: true;
}

/** `node` held a mirror (classic) or was an online follower (quorum, always synchronised). */
export interface MirrorLaneSpan extends ReportSpan {
  readonly node: string;
  readonly synchronised: boolean;
  /** The leader that the mirror follows. Present only while several nodes led (split brain). */
  readonly leader?: string;
  /** Nothing arrives from the leader: their link is cut, or one of them is frozen. The leader may not know yet. */
  readonly isUnreachable?: boolean;
}

export interface MajoritySpan extends ReportSpan {
  readonly members: readonly string[];
  /** The running members that reach a majority of the members, themselves included. Empty: quorum is lost. */
  readonly withMajority: readonly string[];
  /** The members that do not run, while others have a majority. Absent if there are none. */
  readonly stopped?: readonly string[];
}

export interface QueueLaneSpan extends ReportSpan {
  readonly state: QueueState;
}

export interface QueueLane {
  readonly queue: string;
  readonly type: QueueTypeName;
  readonly leaders: readonly LeaderLaneSpan[];
  readonly mirrors: readonly MirrorLaneSpan[];
  /** States of the queue as a client sees them. There is no span before the declaration or after the deletion. */
  readonly states: readonly QueueLaneSpan[];
  /** Covers the time in which the queue exists, unless it is a classic one. Absent if it always is. */
  readonly majorities?: readonly MajoritySpan[];
}

/** A fault of the scenario's chaos, from its beginning to its end; `fromUs === toUs` for a kill or a command. */
export interface FaultSpan extends ReportSpan {
  /** The fault in words, such as `partition: rabbit1 | rabbit2 rabbit3 for 16 s`. */
  readonly label: string;
  /** `label` for people who do not know the scenario: `A network partition isolated rabbit1 for 16 s`. */
  readonly past: string;
  /** The fault in the present tense, for the moment when it begins: `Clients cannot reach rabbit1`. */
  readonly now: string;
  /** Line in `scenarioSource`, counted from 1; null for a fault that a generator of the run chose. */
  readonly line: number | null;
}

/** The command line of a step. The `operator` event with its output has the same `command` and `on`, but no tool. */
export interface TypedCommand {
  readonly tool: string;
  readonly command: string;
  readonly on: string;
}

/** Rates that clients saw in one bucket, in messages per second. */
export interface RatePoint {
  readonly timeUs: number;
  readonly published: number;
  readonly confirmed: number;
  readonly delivered: number;
}

export interface RateSeries {
  readonly bucketUs: number;
  /** All buckets, including empty ones. Each lasts to the next: those near faults and damage are cut into seconds. */
  readonly points: readonly RatePoint[];
}

/** Depth at one instant; null while the queue was unavailable. */
export interface DepthPoint {
  readonly timeUs: number;
  readonly ready: number | null;
  readonly unacknowledged: number | null;
}

export interface DepthSeries {
  readonly queue: string;
  /** Depths at the ends of buckets. Buckets wider than a second show their greatest depth. */
  readonly points: readonly DepthPoint[];
}

/** The number of messages at a leader from this moment on, handed out or not. */
export type PilePoint = readonly [timeUs: number, messages: number];

/** The messages at one leader of a queue, while the leader led the queue. */
export interface Pile {
  readonly queue: string;
  readonly node: string;
  readonly points: readonly PilePoint[];
}

/** The link between two nodes was cut, in one direction at least. */
export interface LinkCut extends ReportSpan {
  readonly between: readonly [string, string];
}

export interface NodeSpan extends ReportSpan {
  readonly node: string;
}

/** A partition separates all clients of the workload from the node. */
export interface WorkloadCut extends NodeSpan {
  readonly workload: string;
}

/** The node serves no clients, but its application has not ended yet. It may wait long for an unreachable peer. */
export interface StopSpan extends NodeSpan {
  readonly kind: 'pausing' | 'stopping';
}

export interface AlarmSpan extends NodeSpan {
  /** `memory` or `disk`. */
  readonly resource: string;
}

/** `blocked`: by an alarm. `stalled`: without confirms or deliveries. `down`: of a shovel or link. */
export interface ClientWaitSpan extends ReportSpan {
  readonly kind: 'blocked' | 'stalled' | 'awaiting confirms' | 'disconnected' | 'down';
  /** Not all clients of the workload are known to have waited that long. */
  readonly isPartial?: true;
}

/** A workload with all its clients, a shovel, or a federation link. */
export interface ClientLane {
  readonly name: string;
  readonly kind: 'publisher' | 'consumer' | 'client' | 'shovel' | 'federation link';
  /** A connection lasts until the client notices its end. Behind a proxy, `node` is the node that served it. */
  readonly connections: readonly (NodeSpan & { readonly proxy?: string })[];
  readonly waits: readonly ClientWaitSpan[];
  /** The redeliveries to this workload alone. In the table of outcomes, competing consumers share them. */
  readonly redeliveries?: readonly Pick<TimelineCell, 'atUs' | 'count'>[];
}

export interface TimelineCause {
  /** Empty if nothing went wrong, or no record shows why. */
  readonly sentence: string;
  readonly hazard: string;
  readonly rule: string;
  /** Equal for causes that differ only in their queue. */
  readonly ofAnyQueue?: string;
}

/**
 * The outcomes of jobs, and redeliveries. Lanes that are drawn without the run itself may have `gone` for a mix of
 * `lost` and `dropped`, and `refused` for all refusals together.
 */
export type TimelineKind = SeriesKind | Exclude<JobOutcome, 'duplicates'> | 'gone' | 'refused';

/** Messages with the same queue, client and cause within a short time from `atUs`. */
export interface TimelineCell {
  readonly kind: TimelineKind;
  readonly atUs: number;
  readonly count: number;
  readonly queue: string;
  /** The workload that published lost messages, or that received duplicates and redeliveries, or failed on them. */
  readonly client: string;
  /** An index into `causes`. */
  readonly cause: number;
  /** The id of one of the messages. */
  readonly example: string;
  /** An index into `groups`. Absent in lanes that are drawn without the run itself. */
  readonly group?: number;
  /** The time of the last message. */
  readonly lastUs?: number;
  /** For lost messages: the node that held them, or to which they were sent if their queue never stored them. */
  readonly place?: { readonly node: string; readonly isInFlight: boolean };
}

/** The outcomes that have no lane. */
export type QuietOutcome = Exclude<TableOutcome, JobOutcome>;

/** The rows of the table of outcomes that no filter tells apart, and that have one outcome and cause. */
export interface RowGroup extends Pick<
  OutcomeRange,
  'publisher' | 'confirmed' | 'queue' | 'consumers' | 'messages'
> {
  readonly kind: TimelineKind | QuietOutcome;
  /** The queues from which the subscriber was to take the messages. They may have ended in another. */
  readonly homes: readonly string[];
  /** The consumers, and the workload of a stream's reader. */
  readonly clients: readonly string[];
  /** The filters under which another subscriber's row counts for the same messages. An empty name stands for all. */
  readonly furtherUnder: readonly (readonly [queue: string, consumer: string])[];
  /** An index into `causes`. */
  readonly cause: number;
  /** Either all of the messages were redelivered, or none. */
  readonly redeliveries: number;
}

/** How often each message of a range was redelivered at a time. `cause` is an index into `causes`. */
export type PackedRedelivery = readonly [atUs: number, cause: number, count: number];

/** Ranges of one group that differ only in their IDs and times. */
export interface RowListing extends Pick<
  OutcomeRange,
  'prefix' | 'step' | 'outcome' | 'deliveries' | 'redeliveries' | 'processed' | 'cause' | 'isFastForwarded'
> {
  /** An index into `groups`. */
  readonly group: number;
  /** For the outputs of a service. */
  readonly rootPrefix?: string;
  /** See `row-listings.ts`. */
  readonly numbers: readonly number[];
  /** For each range. Absent without redeliveries, and if the report has no room for them. */
  readonly redelivered?: readonly (readonly PackedRedelivery[])[];
}

/** The messages whose IDs are this prefix and a number in [from, to). */
export type RootRange = readonly [prefix: string, from: number, to: number];

/** The root messages behind the counts of the service graph. */
export interface DamagedRoots {
  /** For each entry of `listGraphDamage`: indexes into `sets`, and how often each message of that set counts. */
  readonly parts: readonly (readonly (readonly [set: number, copies: number])[])[];
  /** Null beyond `LISTED_RANGES_MAX`. */
  readonly sets: readonly (readonly RootRange[] | null)[];
}

/** The table of outcomes over time. The cells of each kind are in order of time. */
export interface MessageTimelines {
  readonly causes: readonly TimelineCause[];
  readonly groups: readonly RowGroup[];
  /** As in the headline, a message counts once, however many subscribers it was meant for. */
  readonly cells: readonly TimelineCell[];
  /** The lost and dropped jobs again, at the time when their messages were published. */
  readonly published: readonly TimelineCell[];
  /** The same messages for their further subscribers. Absent without fan-out. */
  readonly further?: Pick<MessageTimelines, 'cells' | 'published'>;
}

/** The time from publish to confirm, by the bucket of the confirm. A bucket without confirms has no point. */
export interface LatencyPoint {
  readonly timeUs: number;
  readonly p50Us: number;
  readonly p99Us: number;
  readonly maxUs: number;
}

export interface LatencySeries {
  readonly bucketUs: number;
  readonly points: readonly LatencyPoint[];
}

/** The decision from which a message's fate followed. */
export interface LifeCause {
  readonly hazard: string;
  readonly rule: string;
  readonly timeUs: number;
  /** The decision as a sentence that can be understood without the rules. */
  readonly sentence: string;
  /** The sentence with a gap in place of the queue's name. It is equal for all queues with the same cause. */
  readonly ofAnyQueue: string;
}

export interface LifeStep {
  readonly timeUs: number;
  /** Equal for steps that differ only in their time, their message and the queue of their message. */
  readonly kind: string;
  /** Node or client host. */
  readonly node: string;
  /** The process or workload: `shop`, `channel 1`, `ha.orders leader`, `ha.orders mirror`. */
  readonly process: string;
  readonly what: string;
  readonly rule?: string;
}

/** The other process in a step. `node` is empty if the record does not name it. */
export interface StepPeer {
  readonly direction: 'from' | 'to';
  readonly node: string;
  readonly process: string;
}

export interface MessageLife {
  /** True for a copy for a retry or an error queue. */
  readonly isCopy?: true;
  readonly id: string;
  readonly outcome: MessageOutcome;
  readonly queue: string;
  /** The publisher got a basic.ack for the message. */
  readonly confirmed: boolean;
  readonly cause: LifeCause;
  readonly steps: readonly LifeStep[];
  /** Steps left out under `LIFE_STEPS_MAX`; absent or 0 when none were. */
  readonly stepsLeftOut?: number;
}

/** One of the key events of a run. */
export interface TimelineLine {
  readonly timeUs: number;
  readonly sentence: string;
}

/** A kind of step in words. Steps of one kind differ only in their time and their message. */
export interface FlowStepKind {
  /** The name of the record behind the step, such as `copy_stored`. */
  readonly record: string;
  readonly node: string;
  readonly process: string;
  readonly what: string;
  readonly queue: string;
  readonly rule?: string;
  readonly peer?: StepPeer;
  /** Steps of this kind name another message, which is written after `what`. */
  readonly refers?: true;
  /** The message carried the redelivered flag. */
  readonly redelivered?: true;
  /**
   * Tells apart the steps of one record: how a copy arrived (`commit`, `sync`), why it ended (`expired`, `erased`),
   * `again` for a republish, `requeue` for such a reject, and `backlog` for the origin of a starting backlog.
   */
  readonly how?: string;
}

/** One burst of messages that met the same fate for the same reason. */
export interface FlowFate extends Omit<LifeCause, 'timeUs'> {
  readonly outcome: MessageOutcome;
  readonly queue: string;
  /** The time of the earliest message, and that of the latest if it differs. */
  readonly timeUs: number;
  readonly untilUs?: number;
  readonly messages: number;
  readonly confirmed: number;
  /** Absent if none was nacked. */
  readonly nacked?: number;
  /** How many of the messages the headline counts as lost, and not as dropped or unconfirmed. Absent if none. */
  readonly lost?: number;
  /** The index of a publisher, and sequence numbers [from, to). Only ranges with a traced message are listed. */
  readonly ranges: readonly (readonly [publisher: number, from: number, to: number])[];
}

/**
 * The steps of the run's messages in few bytes. Messages that took the same steps at the same places share a course,
 * which is a list of kinds. Each message then needs only its number, its course and its times.
 *
 * `bytes` is a sequence of LEB128 numbers. It begins with the courses. Each of the `courses` courses has the number of
 * its steps, and then their kinds. The publishers follow. Each publisher has the number of its messages, and then the
 * messages in order of their numbers. A message consists of: its number minus the previous number minus 1; its course;
 * the time of its first step minus the first time of the previous message (zigzag); and for each step the time since
 * the previous step, which is left out for the first step. If the kind of a step refers to another message, the
 * publisher and the number of that message follow the step's time.
 *
 * Times are in units of `quantumUs`. All affected messages are included, up to the limit on lives. Of the other
 * messages, one of `oneOf` is included.
 */
export interface MessageFlow {
  readonly publishers: readonly string[];
  readonly kinds: readonly FlowStepKind[];
  readonly fates: readonly FlowFate[];
  /** The messages that were processed more than once, as in `FlowFate`. Absent if there are none. */
  readonly repeated?: FlowFate['ranges'];
  /**
   * The messages that the headline counts as lost, whether or not they had been delivered. Absent if there are none.
   */
  readonly lost?: FlowFate['ranges'];
  /** True if some messages were computed in bulk. Those that never took a step of their own are missing. */
  readonly hasBulk?: true;
  readonly courses: number;
  readonly messages: number;
  readonly steps: number;
  readonly oneOf: number;
  readonly quantumUs: number;
  readonly bytes: Uint8Array;
}

/** The messages behind a count. */
export interface CountedMessages extends Partial<ReportSpan> {
  readonly kind: TimelineKind | QuietOutcome | 'unprocessed' | 'any';
  /** Indexes into `causes`. */
  readonly causes?: readonly number[];
}

/** A line of the timeline, with the cause of any outcome that it reports. */
export interface TimelineStep extends TimelineLine {
  /** The sentence without the code of a hazard or rule. Absent if it has none. */
  readonly plainSentence?: string;
  /** The cause of the fate that the sentence reports, and the id of the first message. */
  readonly because?: {
    readonly hazard: string;
    readonly rule: string;
    readonly sentence: string;
    readonly message: string;
  };
}

export interface QueueSnapshot {
  readonly type: QueueTypeName;
  readonly state: QueueState;
  readonly leader: string | null;
  /** Mirrors (classic) or members (quorum). */
  readonly replicas: readonly string[];
  /** The replicas that are synchronised (classic) or online (quorum). */
  readonly inSync: readonly string[];
}

/** A node's view of itself and of the others. `members` and `running` are null while its application does not run. */
export interface NodeSnapshot {
  readonly state: NodeState;
  /** The version of RabbitMQ that the node has. Absent while all nodes have the scenario's version. */
  readonly version?: string;
  /** Peers that the node considers partitioned from itself. */
  readonly partitions: readonly string[];
  readonly members: readonly string[] | null;
  /** Nodes that the node considers running, including itself. */
  readonly running: readonly string[] | null;
  readonly queues: Readonly<Record<string, QueueSnapshot>>;
}

/** The views of all nodes, from this moment to the next one. */
export interface ClusterMoment {
  readonly timeUs: number;
  readonly nodes: Readonly<Record<string, NodeSnapshot>>;
}

export interface ReportEventField {
  readonly name: string;
  /** The type of the field. The value of a `name` is an index into the table of names. */
  readonly type: 'name' | 'int' | 'us' | 'flag';
}

/** Records that are not about single messages. A row has a time, the index of a kind, and a value for each field. */
export interface EventRows {
  readonly kinds: readonly { readonly record: string; readonly fields: readonly ReportEventField[] }[];
  readonly names: readonly string[];
  readonly rows: readonly (readonly number[])[];
  /** Number of all events, including those beyond the ledger's limit. */
  readonly total: number;
}

/** A value of the configuration that was in force, default or not. */
export interface ConfigurationRow {
  /** The part that is configured, such as `cluster` or `queue ha.orders`. */
  readonly part: string;
  /** The key in the words of the scenario language, with its path, such as `config.heartbeat`. */
  readonly key: string;
  readonly value: string;
}

export interface RunReport {
  readonly result: RunResult;
  readonly description: string;
  /** The verdict, and whether it was expected, such as `6 of 5702 confirmed messages are lost, as expected.` */
  readonly verdictSentence: string;
  /** The causes, the worst first, with one sentence for each; empty if nothing went wrong. */
  readonly causeSentences: readonly string[];
  readonly expectations: readonly CheckedExpectation[];
  /** The path of the scenario, as the user typed it. */
  readonly scenarioPath: string;
  readonly scenarioSource: string;
  /** All data that is needed to read the scenario again. Absent in reports that were made without a file. */
  readonly source?: CellSource;
  /** Names of the nodes in the scenario's order. The lanes have the same order. */
  readonly nodes: readonly string[];
  /** The nodes of each cluster. Absent if there is only one. */
  readonly clusters?: readonly (readonly string[])[];
  readonly partitionHandling: string;
  /** The end of the time axis, which includes the drain. */
  readonly endUs: number;
  /** The times at which settling and the drain began; null if the scenario has no such phase. */
  readonly settleFromUs: number | null;
  readonly drainFromUs: number | null;
  readonly nodeLanes: readonly NodeLane[];
  readonly queueLanes: readonly QueueLane[];
  readonly faults: readonly FaultSpan[];
  readonly commandLines: readonly TypedCommand[];
  /** Memory and disk of each node over time. Absent for a real cluster. */
  readonly resourceSeries?: ResourceSeries;
  readonly perSecond: RateSeries;
  readonly depth: readonly DepthSeries[];
  readonly piles: readonly Pile[];
  readonly linkCuts: readonly LinkCut[];
  readonly partitions: readonly (ReportSpan & PartitionState)[];
  /** The times at which no client could reach a node. */
  readonly clientCuts: readonly NodeSpan[];
  readonly workloadCuts: readonly WorkloadCut[];
  readonly alarms: readonly AlarmSpan[];
  readonly stops?: readonly StopSpan[];
  /** The zone or cluster of each node that has one, such as `zone a`, and its name alone. */
  readonly zones: readonly { readonly node: string; readonly zone: string; readonly name: string }[];
  readonly clientLanes: readonly ClientLane[];
  readonly timelines: MessageTimelines;
  /** The rows themselves. Beyond `LISTED_RANGES_MAX`, some groups have none. */
  readonly listings: readonly RowListing[];
  /** Absent unless the run has several subscribers. */
  readonly damagedRoots?: DamagedRoots;
  /** The lanes of all queues and workloads, from which a filter chooses. */
  readonly allLanes?: RunLanes;
  readonly subscriberWaits?: readonly ClientWait[] | undefined;
  readonly confirmLatency: LatencySeries;
  readonly messageLives: readonly MessageLife[];
  /** Number of all lives, including those beyond `MESSAGE_LIVES_MAX`. */
  readonly messageLivesTotal: number;
  /** The key events: at most fifteen lines, the same as in the terminal. The full timeline is `result.timeline`. */
  readonly story: readonly TimelineStep[];
  readonly configuration: readonly ConfigurationRow[];
  /** Moments in order of time. Each differs from the previous one. */
  readonly clusterMoments: readonly ClusterMoment[];
  /** Number of all moments, including those beyond the ledger's limit. */
  readonly clusterMomentsTotal: number;
  readonly events: EventRows;
  readonly flow: MessageFlow;
  readonly replayCommand: string;
  /** The version of Watership. */
  readonly version: string;
}

/** The report of the same seed with the advised change, or the reason why that run was not made. */
export type FixedRunReport = RunReport | 'too_large' | 'invalid';
