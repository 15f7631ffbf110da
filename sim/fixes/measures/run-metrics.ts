/** Reads the metrics that the search needs from a run besides its scorecard. */
import { QUICK_FAILOVER_SECONDS } from '../../analysis/result/problems.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { findLongestWait, measureSeconds } from '../../analysis/result/waits.ts';
import { countDueJobs } from '../../analysis/result/work-done.ts';
import type { JobReason } from '../../analysis/result/work.ts';

/** A shorter outage is a quick failover. */
export const LONG_OUTAGE_S = QUICK_FAILOVER_SECONDS;

/** A client with the advised heartbeat timeout of 10 s can take this long to notice a dead node. */
export const DETECTED_OUTAGE_S = 30;

/** The shares by which timing alone changes the jobs and the early acknowledgements of a run. */
const NOISE_SHARES = { jobs: 0.01, early: 0.1 };

export function countJobs({ work }: RunResult, ...reasons: readonly JobReason[]): number {
  return work.groups.reduce((sum, { reason, jobs }) => sum + (reasons.includes(reason) ? jobs : 0), 0);
}

export function measureConfirmWait(result: RunResult): number {
  return measureSeconds(findLongestWait(result, 'confirm'));
}

/**
 * Counts the jobs that a run spares only by publishing less, acknowledging early or discarding them. Without
 * `mayAckEarlier`, early acknowledgements are ignored, because they only mean that more messages arrived.
 */
export function countEvaded(result: RunResult, asWritten: RunResult, mayAckEarlier = true): number {
  const [own, before] = [result.work, asWritten.work];
  // A shorter run is not blamed for fewer jobs: a cluster that recovers ends the run, and its publishers, sooner.
  const fewer = Math.min(
    countDueJobs(asWritten) - countDueJobs(result),
    result.duration < asWritten.duration ? 0 : Infinity,
  );
  // Early acknowledgements are compared as a share, because there are more of them once more messages arrive.
  const missed = before.refused + before.waiting + countJobs(asWritten, 'lost', 'unroutable');
  const handled = Math.max(before.acknowledged_early, before.total - missed);
  const earlyShare = handled === 0 ? 1 : before.acknowledged_early / handled;
  // The count is capped at the number of jobs, because each retry is acknowledged early again.
  const earlier =
    Math.min(own.acknowledged_early, own.total) - earlyShare * (1 + NOISE_SHARES.early) * own.total;
  const countDiscarded = (run: RunResult): number => run.work.gone - countJobs(run, 'lost', 'unroutable');
  return (
    (fewer > Math.ceil(NOISE_SHARES.jobs * before.total) ? fewer : 0) +
    (mayAckEarlier ? Math.max(0, earlier) : 0) +
    Math.max(0, countDiscarded(result) - countDiscarded(asWritten))
  );
}
