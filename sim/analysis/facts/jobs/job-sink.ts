/**
 * Declares the interface that receives jobs as their final states are decided. The tally of totals and the table of
 * outcomes implement it.
 */
import type { PublisherAccount } from '../messages/accounts.ts';
import type { Decision } from '../messages/decisions.ts';
import type { TracedJob } from './job-state.ts';
import type { NumberedBatch } from './unsent.ts';

/** What the jobs of one message have in common. */
export interface JobOrigin {
  /** The publishing workload. */
  readonly publisher: string;
  readonly isConfirmed: boolean;
  /** A consumer has received the message, from any queue. */
  readonly isDelivered?: boolean;
  /** Its routing key leads to no queue. */
  readonly isForNobody?: boolean;
  /** The last decision about the message, which dates a job that has no mark. */
  readonly decision: Decision | null;
}

/** Counts the messages [from, to). */
export type RangeCounter = (publisher: PublisherAccount, from: number, to: number) => void;

export interface JobCounter {
  readonly add: RangeCounter;
  addUnsent(batch: NumberedBatch, client: string): void;
}

export interface JobSink {
  /** Counters for the jobs of one message, which also serve all messages with the same history. None without jobs. */
  createCounters(jobs: readonly TracedJob[], origin: JobOrigin): readonly JobCounter[];
  /** Messages without a job, because nobody had subscribed. The scenario may have `intended` that. */
  addForNobody(ending: 'unroutable' | 'intended', ...range: Parameters<RangeCounter>): void;
  /** Jobs that do not count, because their subscribers had left. `isWhole`: the messages have no other jobs. */
  addUnwanted(jobs: readonly TracedJob[], isWhole: boolean, ...range: Parameters<RangeCounter>): void;
  /** Jobs that do not count, because another output for the same input stands for their work. */
  addSurplus?(jobs: readonly TracedJob[], ...range: Parameters<RangeCounter>): void;
  /** A confirmed copy for a retry or an error queue, which is not a message of its own. */
  addConfirmedCopy?(): void;
}
