/** The caveat of a fast-forwarded run: which periods were computed in bulk, and why others were not. */
import type { FastForwardSummary } from '../../analysis/result/result.ts';
import { formatCounted, list, formatMoment, formatSeconds } from '../../text/phrases.ts';

const PERIODS_NAMED_MAX = 4;
/** Shorter exact periods are only listed in the result. */
const NAMED_EXACT_SECONDS = 60;

export function listFastForwardCaveats(metrics: FastForwardSummary | undefined): readonly string[] {
  if (metrics === undefined) return [];
  const { skipped_while_blocked: skipped } = metrics;
  if (skipped === undefined) return listPeriodCaveats(metrics);
  return [
    ...listPeriodCaveats(metrics),
    `Fast-forward skipped ${formatCounted(skipped, 'message')} that blocked publishers never sent. An exact run sends them after the alarm.`,
  ];
}

function listPeriodCaveats({ periods, exact }: FastForwardSummary): readonly string[] {
  const [longest] = exact;
  if (periods.length === 0)
    return [`Nothing was fast-forwarded, because ${longest?.reason ?? 'no steady period was long enough'}.`];
  const spans = periods.map(({ from, until }) => `from ${formatMoment(from)} to ${formatMoment(until)}`);
  const seconds = periods.reduce((sum, { from, until }) => sum + until - from, 0);
  const when =
    periods.length <= PERIODS_NAMED_MAX
      ? list(spans)
      : `in ${formatCounted(periods.length, 'period')} (${formatSeconds(seconds)} in all), the first ${spans[0]} and the last ${spans.at(-1)}`;
  const rest =
    longest === undefined || longest.duration < NAMED_EXACT_SECONDS
      ? ''
      : ` For ${formatSeconds(longest.duration)}, every message was simulated because ${longest.reason}.`;
  return [`Fast-forward computed steady traffic in bulk ${when}.${rest}`];
}
