/** The metrics of real runs beside those of the seeds, and the runs that few seeds or none are near. */
import { type Blocks, column, group, paragraph, table } from '../../output/document/blocks.ts';
import {
  COMPARED_METRICS,
  type ComparedMetric,
  type ComparedMetrics,
  isInSeconds,
  isLatency,
  LIKELY_ONE_IN,
  type MatchedRuns,
} from './conformance/match.ts';

export function describeMatches({ real, simulated }: MatchedRuns): Blocks {
  const sides = [real, real.map(({ nearest }) => nearest), simulated].map((runs) =>
    runs.map(({ metrics }) => metrics),
  );
  const countShowing = (metric: ComparedMetric): number =>
    real.filter(({ metrics }) => metrics[metric] !== undefined).length;
  const cells = COMPARED_METRICS.filter((metric) => countShowing(metric) > 0).map((metric) => [
    metric,
    ...sides.map((runs) => formatMetricRange(metric, runs)),
  ]);
  const columns = ['', 'real', 'nearest seeds', 'all seeds'].map((heading) => column('text', heading));
  const unmeasured = COMPARED_METRICS.flatMap((metric) => {
    const missing = real.length - countShowing(metric);
    if (missing === 0 || isLatency(metric)) return [];
    return missing === real.length ? metric : `${metric} (in ${missing} of ${real.length} runs)`;
  });
  const likely = real.filter((run) => run.likely).length;
  const matched = real.filter((run) => run.matched).length;
  const near = simulated.filter((seed) => seed.near).length;
  return [
    group(table(columns, cells)),
    [
      paragraph(
        `Real runs that are likely (at least 1 in ${LIKELY_ONE_IN} seeds is near): ${likely} of ${real.length}.`,
      ),
      paragraph(
        `Real runs matched by a seed: ${matched} of ${real.length}. Seeds near a real run: ${near} of ${simulated.length}.`,
      ),
      ...formatUnlikelyRuns({ real, simulated }).map((line) => paragraph(line)),
      paragraph(
        `Not measured on the real cluster: ${['dropped and unroutable (counted as lost)', ...unmeasured].join(', ')}.`,
      ),
    ],
  ];
}

export function formatUnlikelyRuns({ real, simulated }: MatchedRuns): readonly string[] {
  return real.flatMap(({ matched, likely, near_seeds: near, nearest, differences }, index) => {
    if (likely) return [];
    if (matched) return `Run ${index + 1} is UNLIKELY. Seeds near it: ${near} of ${simulated.length}.`;
    const parts = differences.map(
      ({ metric, ...sides }) =>
        `${metric} ${formatValues(metric, [sides.simulated])} (real: ${formatValues(metric, [sides.real])})`,
    );
    return `Run ${index + 1} is UNMATCHED. The nearest seed, ${nearest.seed}, has ${parts.join(', ')}.`;
  });
}

export function formatMetricRange(metric: ComparedMetric, runs: readonly ComparedMetrics[]): string {
  return formatValues(
    metric,
    runs.flatMap((run) => run[metric] ?? []),
  );
}

function formatValues(metric: ComparedMetric, values: readonly number[]): string {
  if (values.length === 0) return 'not measured';
  const scale = isLatency(metric) ? 1_000 : 10;
  const ends = new Set(
    [Math.min(...values), Math.max(...values)].map((value) => Math.round(value * scale) / scale),
  );
  return `${[...ends].join('..')}${isInSeconds(metric) ? ' s' : ''}`;
}
