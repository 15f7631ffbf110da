/** The table of outcomes as plain data, for the library, exports and pages. */
import type { JobOutcome } from './job-outcomes.ts';

/**
 * `queued` messages are safe, and would be processed in a longer run. `intended` ones went unprocessed by design, and
 * `unroutable` ones had no subscriber. A `surplus` output was discarded, but another for the same input counts.
 */
export type RowOutcome =
  | Exclude<JobOutcome, 'duplicates' | 'circling' | 'failed calls'>
  | 'duplicate'
  | 'retrying'
  | 'failed call'
  | 'processed once'
  | 'queued'
  | 'intended'
  | 'surplus'
  | 'unroutable';

const ROW_NAMES: Readonly<Partial<Record<string, RowOutcome>>> = {
  duplicates: 'duplicate',
  circling: 'retrying',
  'failed calls': 'failed call',
};

/** The name that an outcome has for a single message. */
export function toRowOutcome(outcome: JobOutcome | RowOutcome): RowOutcome {
  return ROW_NAMES[outcome] ?? (outcome as RowOutcome);
}

/** What became of a message for one subscriber. Times are in seconds, and as exact as the bins of `result.series`. */
export interface OutcomeRow {
  /** Such as `shop-17`, or `shop-unsent-1` if it was never sent. A range reads `shop-17..shop-900`. */
  readonly message: string;
  /**
   * How many messages the row stands for. Only a fast-forwarded period has more than 1: the IDs are then evenly spaced,
   * and the times apply to the first message.
   */
  readonly messages: number;
  /** The publishing workload. */
  readonly publisher: string;
  readonly published_s: number;
  readonly confirmed: boolean;
  /** The queue in which it ended, or else the one that it was meant for; empty if the run does not show any. */
  readonly queue: string;
  /** The workloads that compete for it, or the one client that reads it from a stream. */
  readonly consumers: readonly string[];
  readonly outcome: RowOutcome;
  /** When it came to its outcome. If that is not damage: when it was last redelivered, or else null. */
  readonly at_s: number | null;
  readonly deliveries: number;
  readonly redeliveries: number;
  /** How often a handler finished it. */
  readonly processed: number;
  /** The recorded cause of the outcome, or else of its last redelivery, such as `autoheal` or `expired`. */
  readonly cause: string;
  /**
   * The message with which its chain of services began, or else the message itself. A range of outputs has the root of
   * its first.
   */
  readonly root: string;
}

/** The rows of several messages of one client, which differ only in their IDs and the times of their publishes. */
export interface OutcomeRange extends Omit<OutcomeRow, 'message' | 'root'> {
  /** An ID is this prefix and a number: `first`, `first + step` and so on. */
  readonly prefix: string;
  readonly first: number;
  readonly step: number;
  /** When the last was published. The others are evenly spaced. */
  readonly last_published_s: number;
  readonly isFastForwarded: boolean;
  /** For outputs of a service: the ID of a root is this prefix, and the message's number plus `offset`. */
  readonly root?: { readonly prefix: string; readonly offset: number } | undefined;
}

/** A fast-forwarded range stays one row. */
export function* listRows(range: OutcomeRange): Generator<OutcomeRow, void> {
  const { prefix, first, step, messages, published_s: firstS, last_published_s: lastS, at_s: atS } = range;
  const name = (nth: number): string => `${prefix}${first + nth * step}`;
  const size = range.isFastForwarded ? messages : 1;
  for (let nth = 0; nth < messages; nth += size) {
    const publishedS = roundToMicroseconds(firstS + ((lastS - firstS) * nth) / Math.max(1, messages - 1));
    const message = size === 1 ? name(nth) : `${name(0)}..${name(size - 1)}`;
    yield {
      message,
      messages: size,
      publisher: range.publisher,
      published_s: publishedS,
      confirmed: range.confirmed,
      queue: range.queue,
      consumers: range.consumers,
      outcome: range.outcome,
      at_s: atS === null ? null : Math.max(atS, publishedS),
      deliveries: range.deliveries,
      redeliveries: range.redeliveries,
      processed: range.processed,
      cause: range.cause,
      root: range.root ? `${range.root.prefix}${first + nth * step + range.root.offset}` : message,
    };
  }
}

function roundToMicroseconds(seconds: number): number {
  return Math.round(seconds * 1_000_000) / 1_000_000;
}
