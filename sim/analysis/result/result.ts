/**
 * The result of one run, as the analysis leaves it. It is private: `json-result.ts` has what programs get. Times
 * are decimal seconds of the run's own clock unless their names say otherwise, counted from the start of the scenario.
 * Types only.
 */
import type { ObservedNode, ObservedQueue, ObservedQueueState } from '../../world/records/observation.ts';
import type { UnsettledEnd } from '../../world/records/pending-change.ts';
import type { NodeResources } from '../../world/records/resource-metrics.ts';
import type { BrokerVersion } from '../../catalog/versions/versions.ts';
import type { RunAnswer } from './answer.ts';
import type {
  FastForwardSummary,
  AvailabilityMetric,
  LimitName,
  MessageMetric,
  MessageOutcome,
  ProofGapKind,
} from '../../scenario/results.ts';
import type { MessagesAtStake, Scorecard } from './measured-run.ts';
import type { RunLanes } from './lanes.ts';
import type { RunProof, ProofGap } from './proof.ts';
import type { QueueRisks } from './queue-risks.ts';
import type { ScorecardColumn } from './scorecard-columns.ts';
import type { ServiceGraph } from './services.ts';
import type { RunWaitCauses, Disruption, SharedCause } from './wait-cause.ts';
import type { Work } from './work.ts';
import type { CitedHazard } from '../../catalog/rules/hazard-id.ts';
import type { Rating, WaitCauseKind } from './wait-cause-kind.ts';
import type { RunSeries } from './series.ts';

/** The verdict on the expectations. `unknown` means that the run reached a limit before the answer was known. */
export type Verdict = 'passed' | 'failed' | 'unknown';

/** A scalar as it stood in the scenario or in the observation. */
export type Scalar = string | number | boolean | null;

/** An expectation that did not hold. `line` is the line of the scenario file, counted from 1. */
export interface Failure {
  readonly line: number;
  /** The expectation as the scenario wrote it, on one line. */
  readonly expected: string;
  readonly observed: Scalar;
  /** The columns of the scorecard that have the damage. Absent if it is about anything else. */
  readonly columns?: readonly ScorecardColumn[];
  /** The reason in words. Until the result is written for programs, it leaves out what the answer's "Why" gives. */
  readonly cause?: string;
  /** For a workload's `unprocessed` or `duplicates`: the nodes of the service graph at which that damage began. */
  readonly origins?: readonly string[];
  /** What the run did not test, if this is the failure. */
  readonly gap?: ProofGapKind;
  /** True if no expectation is written for it, and it fails by the rule for passing. */
  readonly by_default?: true;
  /** The limit that ended the run early, if this is the failure. */
  readonly limit?: LimitName;
  /** A fault did not happen, because no node had its role, or two did. */
  readonly step_skipped?: true;
}

/** Messages that got no confirm and reached no consumer. */
export interface UnconfirmedCounts {
  /** They are gone, and the broker did not say so. */
  readonly lost: number;
  readonly nacked: number;
  /** The broker had not read them at the end of the run: `blocked` by an alarm, or `unsent` for another reason. */
  readonly blocked: number;
  readonly unsent: number;
  /** They are in an unavailable queue. */
  readonly unreachable: number;
}

/** The first thing to read about a run: the worst that happened to its jobs (`work`), or its worst wait. */
export interface Headline {
  readonly problem: ProblemSummary;
  /** The worst rating of any problem. */
  readonly gravity: Rating;
}

/** The results of the expectations. `undecided`: a limit ended the run first, or only several seeds can answer. */
export interface ExpectationCounts {
  readonly held: number;
  readonly failed: number;
  readonly undecided: number;
}

/**
 * How a client ended. `stopped`: as the scenario says, because its work was done or a step froze it. `not_recovered`:
 * it had work to do, and was left without a connection, a channel, a subscription or a queue that serves it.
 */
export type ClientEnding = 'working' | 'stopped' | 'not_recovered';

/**
 * Numbers of messages with each outcome, as in docs/reference/scenario-expectations.md. Releases without streams have
 * no `missed`.
 */
export type MessageMetrics = { readonly [metric in MessageMetric]: number };

/**
 * Availability in seconds, over the time in which the workloads wanted to work. Null if nothing could be measured (no
 * confirms, no consumer).
 */
export type AvailabilityMetrics = { readonly [metric in AvailabilityMetric]: number | null };

export type { MessageOutcome } from '../../scenario/results.ts';

/** Messages that met the same outcome for the same reason. */
export interface CauseSummary {
  readonly hazard: CitedHazard;
  readonly rule: string;
  readonly outcome: MessageOutcome;
  readonly messages: number;
  /** Number of these messages that the broker had confirmed. */
  readonly confirmed: number;
  /** The id of the first of these messages. */
  readonly first: string;
  /**
   * The step of `chaos` behind the cause: its line in the scenario and the time at which it began. Left out if no step
   * is known, or if the messages of this entry do not share one.
   */
  readonly fault?: { readonly line: number; readonly time: number };
}

/** Messages that no queue was meant to take: nobody had subscribed to them, or the client that wanted them had left. */
export interface UnroutableSummary {
  /**
   * The exchange; empty for answers to a caller, and for messages that were on their way to the queue of such a client.
   */
  readonly exchange: string;
  /** The client that published the messages. */
  readonly workload: string;
  readonly messages: number;
  /** Number of these messages that the broker had confirmed. */
  readonly confirmed: number;
}

/** A note: an answer to a question of an operator that metrics and causes do not answer. */
export interface NoteSummary {
  /** The kind of the note, such as `policy_matches_nothing`. Later releases may add kinds. */
  readonly kind: string;
  /** The line of the scenario that the note is about, if there is one. */
  readonly line?: number;
  readonly sentence: string;
  /**
   * True if the note explains why the run has its headline. The note then says more than the cause, and names what to
   * fix.
   */
  readonly is_reason: boolean;
  /** The advice, as a sentence; empty if there is nothing to do. */
  readonly advice: string;
}

export type {
  ObservedNodeState as NodeState,
  ObservedQueue as QueueAtEnd,
  ObservedQueueState as QueueState,
} from '../../world/records/observation.ts';

/** The view that one node has of a queue, if nodes disagree. */
export interface QueueView {
  readonly master: string | null;
  readonly state: ObservedQueueState;
}

/** An event of the timeline. `time` is in seconds. The other fields depend on the kind of event. */
export interface TimelineEvent {
  readonly time: number;
  readonly event: string;
  readonly [field: string]: Scalar | readonly Scalar[];
}

export type FailureFacts = Omit<Failure, 'expected' | 'observed' | 'cause'>;

/** A result with its sentences. Nothing below sim/output reads them. */
export interface RunResult extends AnalysedResult {
  readonly answer: RunAnswer;
  /** With `release`: the issue numbers of its known bugs that this run can meet. They are not simulated. */
  readonly known_bugs?: readonly string[];
  readonly failures: readonly Failure[];
  readonly proof: RunProof;
  readonly disruptions: readonly Disruption[];
  readonly wait_causes: readonly SharedCause[];
  readonly notes: readonly NoteSummary[];
  /** The timeline of the first screen. Absent from results of real clusters. */
  readonly lanes?: RunLanes;
  /** What the rules of `audit` find. Only `run` adds it, to a single run of three or more queues. */
  readonly queue_risks?: QueueRisks;
}

/** The result of one run as data, field by field. */
export interface AnalysedResult extends RunWaitCauses {
  readonly diagnosis: RunDiagnosis;
  readonly scenario: string;
  /** The version of RabbitMQ that was simulated. Absent from results of releases that had only 3.10. */
  readonly rabbitmq?: BrokerVersion;
  /** The scenario's release, if it is older than any model. The run then used the model that `rabbitmq` names. */
  readonly release?: string;
  readonly seed: number;
  /** The values of the matrix cell; empty if the scenario has no matrix. */
  readonly matrix: Readonly<Record<string, Scalar>>;
  readonly verdict: Verdict;
  readonly failures: readonly FailureFacts[];
  /** For each of `failures`, a key that is equal if another run of the scenario fails the same expectation. */
  readonly failure_keys: readonly string[];
  readonly headline: Headline;
  readonly expectations: ExpectationCounts;
  /** The figures that tables show and `expect` checks. */
  readonly scorecard: Scorecard;
  readonly proof: RunProof<Omit<ProofGap, 'sentence'>>;
  /** The steps that ran, in order. Absent from results of real clusters. */
  readonly steps?: readonly StepOutcome[];
  /** For each of `steps`, a key that is equal for the same step in another run, whenever and however long it acts. */
  readonly step_keys?: readonly string[];
  /** Virtual seconds up to the drain. */
  readonly duration: number;
  /** What was still changing when the run ended. Absent if it was quiet. */
  readonly unsettled?: UnsettledEnd;
  /** Whether each message was processed by each of its subscribers, and how often. */
  readonly work: Work;
  /** The service graph. Absent from results of real clusters. */
  readonly services?: ServiceGraph;
  readonly messages: MessageMetrics;
  readonly series: RunSeries;
  readonly breakdown: OutcomeBreakdown;
  /** What was fast-forwarded, if the run was made with `fast_forward`. */
  readonly fast_forward?: FastForwardSummary;
  /** The messages that only the winning side of a split-brain had, if there were any. */
  readonly at_stake?: readonly MessagesAtStake[];
  /** Memory and disk, by node. Absent from results of real clusters. */
  readonly resources?: Readonly<Record<string, NodeResources>>;
  readonly availability: AvailabilityMetrics;
  /** Every wait of every client. */
  readonly waits: readonly ClientWait[];
  /** The longest time in which a queue had messages and delivered none, even to busy consumers, as in recordings. */
  readonly delivery_pause?: ClientWait;
  /** The waits of a second or more in an outbox, longest first. Absent if there were none. */
  readonly outbox_waits?: readonly OutboxWait[];
  /** By the name of each client. Absent from results of real clusters. */
  readonly clients?: Readonly<Record<string, ClientEnding>>;
  /** The workloads whose waits depend on the default client's connection timeout. Absent if there are none. */
  readonly assumed_timeouts?: readonly string[];
  /** The protocol of each workload that published. Absent if all of them use AMQP 0-9-1. */
  readonly publisher_protocols?: Readonly<Record<string, ProtocolName | 'amqp091'>>;
  readonly by_workload: Readonly<Record<string, Readonly<Record<string, number>>>>;
  readonly by_queue: Readonly<Record<string, Readonly<Record<string, number>>>>;
  readonly causes: readonly CauseSummary[];
  readonly unroutable: readonly UnroutableSummary[];
  /** The notes on the run. Notes that explain a problem come first. */
  readonly notes: readonly Omit<NoteSummary, 'sentence' | 'advice'>[];
  /** The members of the cluster, as the metadata of each node lists them. */
  readonly members: Readonly<Record<string, readonly string[]>>;
  /** The nodes that each node considers running. */
  readonly running: Readonly<Record<string, readonly string[]>>;
  readonly nodes: Readonly<Record<string, ObservedNode>>;
  readonly queues: Readonly<Record<string, ObservedQueue>>;
  /** Views of queues about which nodes disagree, by node. */
  readonly views: Readonly<Record<string, Readonly<Record<string, QueueView>>>>;
  readonly timeline: readonly TimelineEvent[];
  /** What handler modules wrote to their console; absent if they wrote nothing. */
  readonly handler_log?: readonly HandlerLogLine[];
  /** Rules that decided something in this run. */
  readonly rules: readonly string[];
  /** A hash over normalised scenario, seed, version and journal. It is equal for equal input on every machine. */
  readonly trace_hash: string;
}

export interface HandlerLogLine {
  /** Seconds since the start of the scenario. */
  readonly time: number;
  readonly workload: string;
  readonly text: string;
}

export type { FastForwardSummary, Rating, RunSeries, WaitCauseKind };
export type { SeriesKind, SeriesPoint } from './series.ts';
export type { NodeResources, ResourceSeries, UsageSeries } from '../../world/records/resource-metrics.ts';
import type { ProtocolName } from '../../world/records/protocols.ts';
import type { OutboxWait } from './outage.ts';
import type { ClientWait } from './wait.ts';
import type { StepOutcome } from './step-outcome.ts';
import type { OutcomeBreakdown } from './outcome-breakdown.ts';
import type { RunDiagnosis } from './diagnosis.ts';
import type { ProblemSummary } from './problem-summary.ts';
