/**
 * Types for `result.work`, which says what became of the jobs of a run. A job is one message that one subscriber has to
 * process, so a message that fans out to two queues makes two jobs. "Work" means all jobs together.
 */
import type { IntendedLoss, JobState, WorkMetric } from '../../scenario/results.ts';
import type { SeriesPoint } from './series.ts';

/** Why a job was not simply processed, by its state. */
export interface JobReasons {
  readonly processed_once: 'processed';
  readonly processed_repeatedly: 'processed';
  /**
   * `set_aside`: it was dead-lettered or republished there. `no_consumer`: it was published or forwarded there.
   * `stored`: the same in a run without any consumer, which only asks whether queues keep their messages.
   */
  readonly parked: 'set_aside' | 'no_consumer' | 'stored';
  /**
   * Only `draining` and `not_due` jobs are harmless. `circling`: every attempt has failed. `stalled`: nothing takes
   * messages from its queue. `unattended`: its consumers have stopped, as the scenario says. `delayed`: it is in a
   * delay queue that has not released a message yet. `growing`: messages arrive faster than they are processed.
   * `unreachable`: its queue, or the node that delays it, is unavailable. `no_reply`: it was processed, and its caller
   * still waits. `not_due`: the delayed message plugin holds it as planned.
   */
  readonly waiting:
    | 'draining'
    | 'circling'
    | 'stalled'
    | 'unattended'
    | 'delayed'
    | 'growing'
    | 'unreachable'
    | 'no_reply'
    | 'not_due';
  /**
   * `unsent`: the publisher could not take its turn. `blocked`: an alarm kept it unread in the connection.
   * `unconfirmed`: the publisher never got a confirm. `timed_out` and `call_failed` are for calls, of which
   * the latter ended with the caller's connection.
   */
  readonly refused:
    | 'unsent'
    | 'blocked'
    | 'nacked'
    | 'returned'
    | 'unconfirmed'
    | 'timed_out'
    | 'call_failed';
  /**
   * `lost`: a failure destroyed it. `lost_in_buffer`: it ended with the process of its publisher, which had not sent
   * it yet. `discarded`: a consumer acknowledged it without processing it. `skipped`: a stream consumer continued after
   * it. The dead-letter reasons: it found no queue, or would have closed a cycle.
   * `misrouted`: it was dead-lettered or republished to a queue that serves other consumers.
   */
  readonly gone:
    | 'lost'
    | 'lost_in_buffer'
    | 'discarded'
    | 'skipped'
    | 'dead_letter_unroutable'
    | 'dead_letter_cycle'
    | Exclude<IntendedLoss, 'parked'>;
}

/** Why a job ended in its state. */
export type JobReason = JobReasons[JobState];

/** The number of jobs for each metric of `result.work`. */
export type WorkCounts = { readonly [metric in WorkMetric]: number };

/** Jobs with the same state, reason, queue and consumers. */
export interface JobGroup {
  readonly state: JobState;
  readonly reason: JobReason;
  readonly jobs: number;
  /** Their messages. A message whose jobs share an outcome counts in only one of their groups. */
  readonly messages: number;
  /** For gone jobs: how many of `messages` a consumer had received, from any queue. Absent if it is zero. */
  readonly delivered?: number;
  /** For duplicates: how often handlers processed these jobs in all, and a single one at most. */
  readonly processed?: number;
  readonly processed_max?: number;
  /** True if the broker had confirmed the messages. */
  readonly confirmed: boolean;
  /** True if no attempt to process the messages can succeed. */
  readonly poison: boolean;
  /** True if the messages or their dead letters were unroutable because their route had been taken away. */
  readonly had_route?: true;
  /** True if the jobs wait for a retry or a delay that a longer run would have finished. */
  readonly cut_off?: true;
  /** The queue in which the jobs ended up; empty if they reached none. */
  readonly queue: string;
  /** The workloads that were meant to process the jobs; empty if there is none, or if the run does not show which. */
  readonly consumers: readonly string[];
  /**
   * The workloads that rejected, discarded, failed, repeated or hold the jobs. Absent if that is `consumers`, or
   * none.
   */
  readonly by?: readonly string[];
  readonly publishers: readonly string[];
  /** The id of the first message; empty for messages that were never sent. */
  readonly first: string;
  /** The time in seconds at which the first job got into this state. */
  readonly from: number;
}

/** Jobs over time, in the same bins as `RunSeries`. Each list adds up to the jobs that it names. */
export interface WorkSeries {
  /** Gone jobs, when they vanished. */
  readonly gone: readonly SeriesPoint[];
  /** The same jobs, when their messages were published. */
  readonly gone_published: readonly SeriesPoint[];
  /** Jobs that were set aside in a queue that nobody consumes, when they got there. */
  readonly parked: readonly SeriesPoint[];
  /** Jobs that were circling at the end, when their messages were published. */
  readonly circling: readonly SeriesPoint[];
  /** Refused jobs, when their messages were published or should have been. */
  readonly refused: readonly SeriesPoint[];
  /** The same jobs by their reason. Absent if there are none. */
  readonly refused_by_reason?: { readonly [reason in JobReasons['refused']]?: readonly SeriesPoint[] };
  /** Jobs that were processed repeatedly, at the delivery that made them duplicates. */
  readonly repeated: readonly SeriesPoint[];
}

export type WorkSeriesKind = Exclude<keyof WorkSeries, 'refused_by_reason'>;

/** The consumers of one step of a chain. Retries and repeated outputs for the same original message count once. */
export interface WorkStage {
  /** Several if they compete for the messages. */
  readonly consumers: readonly string[];
  /** The workloads that send to it. The consumers of another stage among them link the two. */
  readonly publishers: readonly string[];
  /** The messages that were sent to it, whether or not they arrived. */
  readonly messages: number;
  /** How many of `messages` the broker confirmed. */
  readonly confirmed: number;
  /** How many it processed. For a service, this includes publishing the output. */
  readonly processed: number;
  /** How many it processed again under another ID, because an upstream service had repeated them. Absent if zero. */
  readonly repeated?: number;
}

/** The counts of a run with services, which add no stages together. */
export interface EndToEndCounts {
  /** The messages that had a subscriber, and were not published in response to other messages. */
  readonly entered: number;
  /** In the order in which messages pass them. */
  readonly stages: readonly WorkStage[];
}

export interface Work extends WorkCounts {
  /** The counts along the chain of services. Absent unless a service has published a message. */
  readonly end_to_end?: EndToEndCounts;
  /** Workloads that compete for a queue share its jobs, so each of them counts all. */
  readonly by_consumer: Readonly<Record<string, WorkCounts>>;
  /** All jobs that were not processed once, without intended losses. The worst come first. */
  readonly groups: readonly JobGroup[];
  /** Messages that are nobody's jobs, because they had no subscriber. Not part of `total`; absent if there are none. */
  readonly unroutable?: number;
  /** Deliveries that were acknowledged before they were processed, automatically or by the consumer. */
  readonly acknowledged_early: number;
  /** The time in seconds that the slowest draining backlog would still need after the run. */
  readonly time_to_drain: number;
  readonly series: WorkSeries;
}
