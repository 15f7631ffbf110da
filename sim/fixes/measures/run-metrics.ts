/**
 * Measures a run for the search for a fix, which compares runs with and without a change. These metrics expose a change
 * that only looks like an improvement, for example because fewer messages were published.
 */
import { QUICK_FAILOVER_SECONDS } from '../../analysis/result/problems.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import { findLongestWait, measureSeconds } from '../../analysis/result/waits.ts';
import { countDueJobs } from '../../analysis/result/work-done.ts';
import type { JobReason } from '../../analysis/result/work.ts';

/** From this many seconds on, an outage is more than a quick failover. */
export const LONG_OUTAGE_S = QUICK_FAILOVER_SECONDS;

/** A client with the advised heartbeat timeout of 10 s can take this long to notice a dead node. */
export const DETECTED_OUTAGE_S = 30;

/** Timing alone changes the number of jobs by about 1 %, and the share of early acknowledgements by about 10 %. */
const NOISE_SHARES = { jobs: 0.01, early: 0.1 };

/** Counts the jobs that ended for any of these reasons, such as `lost`. */
export function countJobs({ work }: AnalysedResult, ...reasons: readonly JobReason[]): number {
  return work.groups.reduce((sum, { reason, jobs }) => sum + (reasons.includes(reason) ? jobs : 0), 0);
}

/** Returns the longest wait of any publisher for a confirm, in seconds. */
export function measureConfirmWait(result: AnalysedResult): number {
  return measureSeconds(findLongestWait(result, 'confirm'));
}

/**
 * Counts the jobs that a changed run keeps from damage by evasion: it publishes fewer messages than the run as written,
 * acknowledges more of them before processing, or discards more on purpose. If the change cannot make consumers
 * acknowledge earlier, pass false for `mayAckEarlier`: more early acknowledgements then only mean more arrivals.
 */
export function countEvaded(result: AnalysedResult, asWritten: AnalysedResult, mayAckEarlier = true): number {
  return (
    countUnpublished(result, asWritten) +
    (mayAckEarlier ? countExtraEarlyAcks(result, asWritten) : 0) +
    Math.max(0, countDiscarded(result) - countDiscarded(asWritten))
  );
}

/** Counts how many fewer jobs the changed run has, unless timing alone can explain the difference. */
function countUnpublished(result: AnalysedResult, asWritten: AnalysedResult): number {
  // A shorter run is not blamed for fewer jobs: a cluster that recovers ends the run, and its publishers, sooner.
  if (result.duration < asWritten.duration) return 0;
  const fewer = countDueJobs(asWritten) - countDueJobs(result);
  return fewer > Math.ceil(NOISE_SHARES.jobs * asWritten.work.total) ? fewer : 0;
}

/** Counts the acknowledgements before processing that exceed their share in the run as written. */
function countExtraEarlyAcks(result: AnalysedResult, asWritten: AnalysedResult): number {
  const [after, before] = [result.work, asWritten.work];
  // Shares are compared instead of counts, because there are more acknowledgements once more messages arrive.
  const missed = before.refused + before.waiting + countJobs(asWritten, 'lost', 'unroutable');
  const handled = Math.max(before.acknowledged_early, before.total - missed);
  const earlyShare = handled === 0 ? 1 : before.acknowledged_early / handled;
  const expected = earlyShare * (1 + NOISE_SHARES.early) * after.total;
  // The count is capped at the number of jobs, because each retry is acknowledged early again.
  const actual = Math.min(after.acknowledged_early, after.total);
  return Math.max(0, actual - expected);
}

/** Counts the jobs that a setting or a consumer discarded, as a TTL or a rejection does. */
function countDiscarded(result: AnalysedResult): number {
  return result.work.gone - countJobs(result, 'lost', 'unroutable');
}
