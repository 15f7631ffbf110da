/** Bursts summarize when messages were lost, duplicated or redelivered, compactly enough for a baseline. */
import type { RunSeries, SeriesKind, SeriesPoint } from '../../analysis/result/result.ts';
import { formatNumber } from '../../text/phrases.ts';
import type { MessageMetric } from '../../scenario/results.ts';
import type { MovedMetric, RunMetrics } from './report.ts';
import { computeAllowedRange, BURSTS, type Tolerances } from './tolerance.ts';
import { cutBursts } from '../../analysis/result/bursts.ts';

/** `at` is the time of the first message in the burst. */
type StoredBurst = SeriesPoint;
type MeasuredRun = Pick<RunMetrics, 'seed' | 'figures' | 'bursts'>;

/** The metric that the counts of each series add up to. */
export const burstTotals = {
  lost: 'confirmed_lost',
  duplicated: 'duplicated',
  redelivered: 'redelivered',
  unconfirmed: 'unconfirmed_lost',
} as const satisfies Record<SeriesKind, MessageMetric>;

const kinds = Object.keys(burstTotals) as readonly SeriesKind[];

const BURSTS_MAX = 20;
/** How far the start of a burst may shift, unless there is a tolerance for `bursts`. */
const SHIFT_SECONDS = 1;

/** The `bursts` field of a run, which is absent if all series are empty. */
export function buildBurstsField(series: RunSeries): Pick<RunMetrics, 'bursts'> {
  const present = kinds.filter((kind) => series[kind].length > 0);
  if (present.length === 0) return {};
  return { bursts: Object.fromEntries(present.map((kind) => [kind, toStoredBursts(series[kind])])) };
}

function toStoredBursts(points: readonly SeriesPoint[]): readonly StoredBurst[] {
  const cells = points.map(({ at, count }) => ({ atUs: Math.round(at * 1_000_000), count }));
  return cutBursts(cells, { burstsMax: BURSTS_MAX }).map(({ fromUs, count }) => ({
    at: fromUs / 1_000_000,
    count,
  }));
}

/**
 * The series in which more messages moved in time than the tolerance for their total allows. Series whose total is in
 * `movedTotals` are left out, since they are reported already.
 */
export function findMovedBursts(
  before: MeasuredRun,
  run: MeasuredRun,
  tolerances: Tolerances,
  movedTotals: readonly MovedMetric[],
): readonly MovedMetric[] {
  return kinds.flatMap((kind): readonly MovedMetric[] => {
    const total = burstTotals[kind];
    if (movedTotals.some(({ figure: metric }) => metric === total)) return [];
    const was = before.bursts?.[kind] ?? [];
    const is = run.bursts?.[kind] ?? [];
    if (
      countDisplaced(was, is, tolerances) <=
      computeAllowedDeviation(total, before.figures[total] ?? 0, tolerances)
    )
      return [];
    return [
      {
        seed: run.seed,
        figure: `series.${kind}`,
        was: formatBursts(was),
        is: formatBursts(is),
        allowed: null,
      },
    ];
  });
}

/** The number of messages that have no counterpart in a burst at about the same time on the other side. */
function countDisplaced(
  was: readonly StoredBurst[],
  is: readonly StoredBurst[],
  tolerances: Tolerances,
): number {
  const left = is.map(({ count }) => count);
  let missing = 0;
  for (const burst of was) {
    const deviation = computeAllowedDeviation(BURSTS, burst.at, tolerances);
    const shift = tolerances[BURSTS] === undefined ? Math.max(SHIFT_SECONDS, deviation) : deviation;
    let needed = burst.count;
    for (const [nth, { at }] of is.entries()) {
      const matched = Math.abs(at - burst.at) <= shift ? Math.min(needed, left[nth]!) : 0;
      left[nth]! -= matched;
      needed -= matched;
    }
    missing += needed;
  }
  return Math.max(
    missing,
    left.reduce((sum, count) => sum + count, 0),
  );
}

function computeAllowedDeviation(metric: string, was: number, tolerances: Tolerances): number {
  return computeAllowedRange(metric, was, tolerances)![1] - was;
}

/** `[100 at 10 s, 100 at 30.5 s]`. */
function formatBursts(bursts: readonly StoredBurst[]): string {
  return `[${bursts.map(({ at, count }) => `${formatNumber(count)} at ${formatNumber(Number(at.toFixed(3)))} s`).join(', ')}]`;
}
