/** Validates the numeric fields of library requests. */
import { UsageError } from '../inputs/usage-error.ts';

/** Throws UsageError unless `value` is absent or an integer from 1 to `most`. */
export function checkCount(name: string, value: number | null | undefined, most = Infinity): void {
  if (value === null || value === undefined || (Number.isInteger(value) && value >= 1 && value <= most))
    return;
  const range = most === Infinity ? 'of at least 1' : `from 1 to ${most}`;
  throw new UsageError(`${name} must be a whole number ${range}, not ${value}`);
}
