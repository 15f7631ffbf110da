/** Reads the moments and time zones of a request. */
import { parseOffsetMinutes, parseStamp } from '../logs/stamps.ts';
import type { LogTime } from './time-windows.ts';
import { UsageError } from '../../../inputs/usage-error.ts';

const moment = /^(?=\d)(?:(\d{4}-\d\d-\d\d)(?:[T ]|$))?(?:(\d{1,2}):(\d\d)(.*))?$/;

/** Reads a moment such as `2026-12-22 15:11` or `15:11`; null without the option. */
export function parseMoment(written: string | undefined, name: string): LogTime | null {
  if (written === undefined) return null;
  const [, date = '', hours = '00', minutes = '00', rest = ''] = moment.exec(written.trim()) ?? [];
  const seconds = /^:\d\d/.test(rest) ? rest : `:00${rest}`;
  const isMoment = moment.test(written.trim()) && Number(hours) < 24 && Number(minutes) < 60;
  // A time alone stands on the first day of all, as milliseconds since midnight.
  const stamp = parseStamp(`${date || '1970-01-01'} ${hours.padStart(2, '0')}:${minutes}${seconds}`);
  if (stamp === null || !isMoment)
    throw new UsageError(
      `--${name} ${written} is not a valid time`,
      `write it as in the logs: --${name} 15:11, or --${name} "2026-12-22 15:11"`,
    );
  return { atMs: stamp.atMs, hasZone: stamp.offsetMinutes !== null, hasDate: date !== '' };
}

/** Minutes by which the clocks of the logs are ahead of UTC, as `--zone` says it; null without the option. */
export function parseZone(written: string | undefined): number | null {
  if (written === undefined) return null;
  if (/^(?:utc|gmt|z)$/i.test(written)) return 0;
  if (/^[+-]\d\d(?::?\d\d)?$/.test(written)) return parseOffsetMinutes(written);
  throw new UsageError(`--zone ${written} is not a UTC offset`, 'for example --zone +02:00');
}
