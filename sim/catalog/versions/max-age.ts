/** The notation of a stream's `max-age`. */
import { SECOND_US } from '../../time.ts';

const UNITS_US: ReadonlyMap<string, number> = new Map([
  ['Y', 365 * 86_400 * SECOND_US],
  ['M', 30 * 86_400 * SECOND_US],
  ['D', 86_400 * SECOND_US],
  ['h', 3_600 * SECOND_US],
  ['m', 60 * SECOND_US],
  ['s', SECOND_US],
]);

/** An age in RabbitMQ's notation, such as `7D` or `90s`, in microseconds; null if the value is not an age. */
export function parseAgeUs(value: unknown): number | null {
  const [, count, unit] = (typeof value === 'string' && /^(\d+)([YMDhms])$/.exec(value)) || [];
  return unit === undefined ? null : Number(count) * UNITS_US.get(unit)!;
}
