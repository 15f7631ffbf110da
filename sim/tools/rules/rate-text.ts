/** The rates of a running cluster in words. */
import { formatNumber } from '../../text/phrases.ts';

/** `0.25/s`, `9.1/s`, `1,204/s`. */
export function rateText(rate: number, unit = '/s'): string {
  return `${formatNumber(rate >= 10 ? Math.round(rate) : Number(rate.toPrecision(2)))}${unit}`;
}
