/** Sums up the runs of one configuration. */
import { computeRange } from '../result/compare-sizes.ts';
import { type JobOutcomeCounts, jobOutcomes } from '../result/job-outcomes.ts';
import { pickLongerOutage } from '../result/key-metrics.ts';
import { computeShareInterval } from './intervals.ts';
import { compareRuns, type RankedRun } from './ranked-run.ts';
import type { MeanRange, OutcomeShare, RunStatistics, SweepOutcome } from './sweep.ts';
import { storeDialect, readDialect } from '../result/dialects.ts';

/** The most runs of a configuration that are listed one by one, in `eachRun`. */
const RUNS_MAX = 100;
const NO_RANGE: MeanRange = { min: 0, mean: 0, max: 0, error: 0 };

export function computeStatistics(runs: readonly RankedRun[]): RunStatistics {
  const measure = (read: (run: RankedRun) => number): MeanRange => computeRange(runs.map(read)) ?? NO_RANGE;
  const measureOutcomes = (read: (run: RankedRun) => JobOutcomeCounts) =>
    Object.fromEntries(
      jobOutcomes.map((outcome) => [outcome, measure((run) => read(run)[outcome])]),
    ) as RunStatistics['jobs'];
  const share = (outcome: SweepOutcome, matches: (run: RankedRun) => boolean): OutcomeShare =>
    computeShare(outcome, runs.filter(matches).length, runs.length);
  const [worst] = runs.toSorted(compareRuns);
  const work = {
    gone: measure((run) => run.work.gone),
    unfinished: measure((run) => run.work.unfinished),
    discarded: measure((run) => run.work.discarded ?? 0),

    jobs: measure((run) => run.work.jobs),
    acknowledgedEarly: measure((run) => run.work.acknowledgedEarly),
  };
  return {
    runs: runs.length,
    worst: worst?.problem ?? null,
    worstRun: worst ? { seed: worst.seed, scorecard: worst.scorecard } : null,
    outcomes: [
      share('failed', ({ verdict }) => verdict === 'failed'),
      share('unknown', ({ verdict }) => verdict === 'unknown'),
      share('partitioned', ({ endsPartitioned }) => endsPartitioned),
      share('stalled', isStalled),
      ...jobOutcomes.map((outcome) => share(outcome, ({ jobs }) => jobs[outcome] > 0)),
    ],
    goneShare: work.jobs.max === 0 ? null : work.gone.mean / work.jobs.mean,
    work,
    jobs: measureOutcomes((run) => run.jobs),
    messages: measureOutcomes((run) => run.metrics.messages),
    scorecards: runs.map(({ scorecard }) => scorecard),
    redelivered: measure((run) => run.metrics.redelivered),
    outage: runs
      .map(({ metrics }) => metrics.outage)
      .reduce(pickLongerOutage, { seconds: 0, end: 'recovered' }),
    latency: measure((run) => run.latencySeconds),
    withoutConfirm: computeRange(runs.map((run) => run.withoutConfirm)),
    withoutDelivery: computeRange(runs.map((run) => run.withoutDelivery)),
    isUndisturbed: runs.every(({ hasReacted }) => !hasReacted),
    eachRun: runs.slice(0, RUNS_MAX).map(({ seed, scorecard }) => ({ seed, scorecard })),
    ...storeDialect(readDialect(runs)),
  };
}

export function computeShare(outcome: SweepOutcome, hits: number, runs: number): OutcomeShare {
  return { outcome, runs: hits, interval: computeShareInterval(hits, runs) };
}

/** A cluster can stay partitioned while every client works. */
function isStalled({ scorecard: { stuck, outage } }: RankedRun): boolean {
  return stuck > 0 || outage.end !== 'recovered';
}
