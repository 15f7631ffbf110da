/** The impact of a run in a few metrics, to compare runs of the same outage. */
import { countEnds } from './outcome.ts';
import type { RunResult, StoredResult, UnconfirmedCounts } from '../../result/result.ts';
import { summariseStalls } from '../../why/clauses/stall-texts.ts';
import { readUnconfirmed } from '../../words/unconfirmed.ts';
import { countMessages } from '../../result/job-outcomes.ts';
import { measureLongestWait, STOPS_CLIENTS } from '../../result/waits.ts';

export interface ResultTally {
  /** Lost messages, and confirmed messages that are unreachable. */
  readonly lost: number;
  /** Confirmed messages of `lost`. */
  readonly confirmedLost: number;
  /** Messages of `confirmedLost` that still exist, in an unavailable queue. */
  readonly outOfReach: number;
  /** The other messages of `lost`, by what became of them. */
  readonly unconfirmed: UnconfirmedCounts;
  readonly dropped: number;
  readonly heldBack: number;
  readonly missed: number;
  readonly duplicated: number;
  /** As the headline counts them: confirmed messages that were lost before processing, and those processed twice. */
  readonly stated: { readonly lost: number; readonly duplicates: number };
  /** Messages that no queue took, without notifying their publishers. */
  readonly unroutable: number;
  /** The longest time in seconds that a client waited; null if a wait has no end. */
  readonly longestWait: number | null;
  /** Stalls in a few words, such as `still partitioned`. */
  readonly stalls: readonly string[];
}

/** Counts what became of the messages of a run, and measures its longest wait. */
export function tallyResult(result: RunResult): ResultTally {
  const { messages, causes, standstills: stalls } = result;
  const ends = countEnds(messages, causes, { duplicated: result.outcome.duplicated });
  const confirmedLost = ends.confirmedLost + ends.confirmedUnreachable;
  const isEndless =
    stalls.some(({ kind, until }) => until === null && STOPS_CLIENTS.has(kind)) ||
    (result.queue_waits ?? []).some(({ ongoing }) => ongoing);
  return {
    lost: confirmedLost + ends.unconfirmedLost,
    confirmedLost,
    outOfReach: ends.confirmedUnreachable,
    unconfirmed: readUnconfirmed(result.outcome.unconfirmed, ends.unconfirmedLost),
    dropped: ends.dropped,
    heldBack: ends.heldBack,
    missed: ends.missed,
    duplicated: ends.duplicated,
    // Results of the first releases only count deliveries.
    stated: (result as StoredResult).work
      ? {
          lost: countMessages(result, 'lost', { confirmed: true }),
          duplicates: countMessages(result, 'duplicates'),
        }
      : { lost: ends.confirmedLost, duplicates: ends.duplicated },
    unroutable: ends.unroutable,
    longestWait: isEndless ? null : measureLongestWait(result),
    stalls: summariseStalls(stalls),
  };
}
