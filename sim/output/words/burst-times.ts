/** When bursts happened, in words. */
import { type BurstSpan, isInstant } from '../../analysis/result/bursts.ts';
import { formatMoment, formatNumber, list } from '../../text/phrases.ts';

const LISTED_MAX = 5;

const formatClock = (us: number): string => formatMoment(us / 1_000_000);

/** `at 0:52`, `from 0:10 to 1:10`, `134 at 0:52 and 133 at 1:44`, or `in 12 bursts from 0:52 to 9:10`. */
export function formatBurstTimes(bursts: readonly BurstSpan[], formatTime = formatClock): string {
  const formatSpan = (span: Omit<BurstSpan, 'count'>): string =>
    isInstant(span)
      ? `at ${formatTime(span.fromUs)}`
      : `from ${formatTime(span.fromUs)} to ${formatTime(span.toUs)}`;
  const whole = formatSpan({ fromUs: bursts[0]!.fromUs, toUs: bursts.at(-1)!.toUs });
  if (bursts.length === 1) return whole;
  if (bursts.length > LISTED_MAX) return `in ${bursts.length} bursts ${whole}`;
  return list(bursts.map((burst) => `${formatNumber(burst.count)} ${formatSpan(burst)}`));
}
