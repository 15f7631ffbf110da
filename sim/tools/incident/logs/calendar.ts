/** Converts between dates of the Gregorian calendar and milliseconds since 1970, without the clock of the host. */

export const DAY_MS = 86_400_000;
export const MINUTE_MS = 60_000;

/** Milliseconds since 1970 of a date and a time in UTC. `secondsOfDay` may have a fraction. */
export function toUtcMs(year: number, month: number, day: number, secondsOfDay: number): number {
  return Date.UTC(year, month - 1, day) + secondsOfDay * 1_000;
}

/** Date and time at a place whose clock is `offsetMinutes` ahead of UTC. */
export interface WallClock {
  /** `2026-12-22` */
  readonly date: string;
  /** `15:11:13` */
  readonly time: string;
  readonly milliseconds: number;
}

export function toWallClock(ms: number, offsetMinutes = 0): WallClock {
  const [date = '', time = '', fraction] = formatIsoTime(ms + offsetMinutes * MINUTE_MS).split(/[T.Z]/);
  return { date, time, milliseconds: Number(fraction) };
}

/** `2026-12-22T15:11:13.000Z` */
export function formatIsoTime(ms: number): string {
  return new Date(Math.round(ms)).toISOString();
}

export function formatMoment(ms: number, offsetMinutes: number): string {
  const { date, time } = toWallClock(ms, offsetMinutes);
  return `${date} ${time}`;
}
