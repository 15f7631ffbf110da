/** What a comparison keeps of each run, and the order in which runs are worse than others. */
import { measureLatency, measureWork, type WorkDone } from '../result/work-done.ts';
import { compareSeverity } from '../scorecard/run-order.ts';
import { measureScorecard, type Scorecard } from '../scorecard/scorecard.ts';
import { type KeyMetrics, measureKeyMetrics } from '../result/key-metrics.ts';
import type { AnalysedResult, Verdict } from '../result/result.ts';
import { countJobOutcomes, type JobOutcomeCounts } from '../result/job-outcomes.ts';
import { findLongestWait, measureLongestWait, measureSeconds } from '../result/waits.ts';
import { findRunHits, type RunHits } from '../result/hit-services.ts';
import { type StoredVocabulary, storeDialect, findPublisherDialect } from '../result/dialects.ts';
import { compareSummaries, type ProblemSummary } from '../result/problem-summary.ts';

export interface RankedRun extends StoredVocabulary {
  readonly seed: number;
  readonly verdict: Verdict;
  readonly problem: ProblemSummary;
  readonly work: WorkDone;
  readonly latencySeconds: number;
  readonly jobs: JobOutcomeCounts;
  readonly metrics: KeyMetrics;
  readonly scorecard: Scorecard;
  readonly waitSeconds: number;
  /** The longest time in seconds that any client waited for a confirm and a delivery; null if none was measured. */
  readonly withoutConfirm: number | null;
  readonly withoutDelivery: number | null;
  readonly endsPartitioned: boolean;
  /** True if a node gave up a peer, or a queue changed its leader. */
  readonly hasReacted: boolean;
  /** A run can do all its work and still be no all-clear, as when it risks an OOM kill. */
  readonly isGreen: boolean;
  readonly failedExpectations: number;
  /** Which services were hit. Undefined for a stored result without a service graph. */
  readonly hits?: RunHits | undefined;
}

export function rankRun(result: AnalysedResult): RankedRun {
  const { seed, verdict, headline, diagnosis, expectations } = result;

  return {
    seed,
    verdict,
    problem: headline.problem,
    work: measureWork(result),
    latencySeconds: measureLatency(result),
    jobs: countJobOutcomes(result),
    metrics: measureKeyMetrics(result),
    scorecard: measureScorecard(result),
    waitSeconds: measureLongestWait(result),
    withoutConfirm:
      result.availability.longest_without_confirm === null
        ? null
        : measureSeconds(findLongestWait(result, 'confirm')),
    withoutDelivery:
      result.availability.longest_without_delivery === null
        ? null
        : measureSeconds(findLongestWait(result, 'delivery')),
    endsPartitioned: Object.values(result.nodes).some(({ partitions }) => partitions.length > 0),
    hasReacted: result.timeline.some(({ event }) => event === 'nodedown' || event === 'queue_promoted'),
    isGreen: diagnosis.gravity === 'good',
    failedExpectations: expectations.failed,
    hits: findRunHits(result.services),
    ...storeDialect(findPublisherDialect(result)),
  };
}

/** Negative if `a` is worse. The scorecards decide, and the other fields only break ties. */
export function compareRuns(a: RankedRun, b: RankedRun): number {
  return (
    compareSeverity(b.scorecard, a.scorecard) ||
    Number(a.isGreen) - Number(b.isGreen) ||
    compareSummaries(a.problem, b.problem) ||
    b.waitSeconds + b.latencySeconds - a.waitSeconds - a.latencySeconds ||
    b.failedExpectations - a.failedExpectations
  );
}
