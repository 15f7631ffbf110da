/** How far a metric may deviate from its baseline: a percentage such as `5%`, or an amount in its own unit. */
import type { ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import { didYouMean } from '../../scenario/text/suggest.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import { workMetrics } from '../../scenario/results.ts';
import { setMetrics } from '../run/index.ts';

/** `processed_once` follows from the others, so a tolerance for them would also have to be given for it. */
export const trackedWorkMetrics = workMetrics.filter((metric) => metric !== 'processed_once');

export const baselineMetrics: readonly string[] = [
  ...setMetrics,
  ...trackedWorkMetrics.map((metric) => `work.${metric}`),
];

/** A count of jobs without a tolerance of its own has that of the metric which counts the same messages. */
const RELATED_METRICS: Readonly<Record<string, string>> = {
  'work.total': 'published',
  'work.processed_repeatedly': 'duplicated',
  'work.parked': 'dead_lettered',
  'work.parked_healthy': 'dead_lettered',
  'work.waiting': 'drained',
  'work.unfinished': 'drained',
  'work.refused': 'unconfirmed_lost',
  'work.gone': 'confirmed_lost',
};

/** The metric that includes the messages of each column, although it counts them in another way. */
export const COLUMN_METRICS: Partial<Record<ScorecardColumn, string>> = {
  lost: 'work.gone',
  unconfirmed: 'work.refused',
  dropped: 'work.gone',
  unroutable: 'unroutable',
  stuck: 'work.unfinished',
  parked: 'work.parked',
  refused: 'work.refused',
  duplicates: 'work.processed_repeatedly',
};

/** The tolerance for the start of a burst, in seconds or as a percentage of its time. */
export const BURSTS = 'bursts';

const names = [...baselineMetrics, BURSTS];

/** Name that stands for every metric without a tolerance of its own. */
const anyMetric = '*';

/** Tolerances by metric, or by `*`, as they were written: `5%` or `0.25`. */
export type Tolerances = Readonly<Record<string, string>>;

export type ToleratedRange = readonly [least: number, most: number];

const written = /^(\d{1,12}(?:\.\d{1,9})?)(%?)$/;

/** Reads `--tolerance`: `5%` for all metrics, `duplicated=3` for one. Throws UsageError. */
export function parseTolerances(options: readonly string[]): Tolerances {
  return Object.fromEntries(
    options.map((option): [string, string] => {
      const at = option.indexOf('=');
      const metric = at < 0 ? anyMetric : option.slice(0, at);
      const amount = option.slice(at + 1);
      if (metric !== anyMetric && !names.includes(metric))
        throw new UsageError(`--tolerance ${option}: unknown metric "${metric}"`, didYouMean(metric, names));
      if (!isTolerance(amount))
        throw new UsageError(
          `--tolerance ${option}: "${amount}" is not a valid amount`,
          'for example: 5% or duplicated=3',
        );
      return [metric, amount];
    }),
  );
}

export function isTolerance(amount: string): boolean {
  return written.test(amount);
}

/** Returns the values that `metric` may have; null if only `was` itself is allowed, because it was not measured. */
export function computeAllowedRange(
  metric: string,
  was: number | null,
  tolerances: Tolerances,
): ToleratedRange | null {
  if (was === null) return null;
  const [, amount = '0', percent = ''] =
    written.exec(
      tolerances[metric] ?? tolerances[RELATED_METRICS[metric] ?? metric] ?? tolerances[anyMetric] ?? '0',
    ) ?? [];
  const by = percent === '' ? Number(amount) : (Math.abs(was) * Number(amount)) / 100;
  return [was - by, was + by];
}
