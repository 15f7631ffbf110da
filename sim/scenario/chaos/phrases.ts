/** Parts of the sentences that describe steps. */
import { chooseVerb, list, NAMES_MAX } from '../../text/phrases.ts';
import type { Duration } from '../model-parts.ts';

export function joinWithCommas(names: readonly string[]): string {
  return names.join(', ');
}

/** The names as the subject of a sentence about the past, with the verb: `rabbit1 and rabbit2 were`. */
export function were(names: readonly string[], plural = 'nodes'): string {
  return `${joinNames(names, plural)} ${chooseVerb(names, 'was', 'were')}`;
}

/** The names in a sentence: `rabbit1, rabbit2 and rabbit3`. More than three are only counted. */
export function joinNames(names: readonly string[], plural = 'nodes'): string {
  return names.length > NAMES_MAX ? `${names.length} ${plural}` : list(names);
}

export function spreadText(duration: Duration): string {
  if (duration.kind === 'fixed') return formatDuration(duration.us);
  return `${formatDuration(duration.medianUs)} (99 of 100 within ${formatDuration(duration.p99Us)})`;
}

/** Uses minutes or hours for whole minutes from five up: `10 min`, `1 h`. */
export function formatDuration(us: number): string {
  const minutes = us / 60_000_000;
  if (minutes >= 60 && minutes % 60 === 0) return `${minutes / 60} h`;
  if (minutes >= 5 && Number.isInteger(minutes)) return `${minutes} min`;
  if (us >= 1_000_000) return `${formatRounded(us / 1_000_000)} s`;
  return us >= 1_000 ? `${formatRounded(us / 1_000)} ms` : `${us} us`;
}

export function formatBitRate(bits: number): string {
  if (bits >= 1_000_000) return `${formatRounded(bits / 1_000_000)} Mbit/s`;
  return bits >= 1_000 ? `${formatRounded(bits / 1_000)} kbit/s` : `${bits} bit/s`;
}

export function formatRounded(value: number): string {
  return String(Math.round(value * 1_000) / 1_000);
}
