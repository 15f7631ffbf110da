/** Formats times and shortens texts for pages, independent of the locale and equal on every machine. */
import { formatMoment, formatSeconds } from '../../sim/text/phrases.ts';
import { SECOND_US } from '../../sim/time.ts';

export function toSeconds(us: number): number {
  return us / SECOND_US;
}

/** A moment on the clock of the axes and of "Why", with decimals: `1:28.916`. */
export function formatTime(us: number, decimals = 3): string {
  const unitUs = SECOND_US / Number(`1e${decimals}`);
  const roundedUs = Math.round(us / unitUs) * unitUs;
  const fraction = toSeconds(roundedUs % SECOND_US).toFixed(decimals);
  return formatMoment(Math.floor(toSeconds(roundedUs))) + fraction.slice(1);
}

/** A measured duration: `850 µs`, `2.1 ms`, `21.4 s`, `12 min`. */
export function formatDuration(us: number): string {
  if (us < 1_000) return `${us} µs`;
  if (us < SECOND_US) return `${formatTrimmed(us / 1_000)} ms`;
  return us < 120 * SECOND_US ? `${formatTrimmed(us / SECOND_US)} s` : formatSeconds(toSeconds(us));
}

/** A span of time: `0:12.300 to 0:20.000`. If both ends are equal, only the moment. */
export function formatSpan({ fromUs, toUs }: { readonly fromUs: number; readonly toUs: number }): string {
  return fromUs === toUs ? `at ${formatTime(fromUs)}` : `${formatTime(fromUs)} to ${formatTime(toUs)}`;
}

function truncateText(text: string, charactersMax: number): string {
  const characters = [...text];
  return characters.length <= charactersMax ? text : `${characters.slice(0, charactersMax - 1).join('')}…`;
}

/** The words in lines of at most so many characters. What does not fit into `linesMax` lines is cut. */
export function wrapLines(text: string, charactersMax: number, linesMax = Infinity): readonly string[] {
  const lines: string[] = [''];
  for (const word of text.split(' ')) {
    const line = lines.at(-1)!;
    if (line !== '' && line.length + word.length + 1 > charactersMax && lines.length < linesMax)
      lines.push(word);
    else lines[lines.length - 1] = line === '' ? word : `${line} ${word}`;
  }
  return lines.map((line) => truncateText(line, charactersMax));
}

/** Cuts the middle, so that names with the same beginning can be distinguished by their ends. */
export function truncateMiddle(text: string, charactersMax: number): string {
  const characters = [...text];
  if (characters.length <= charactersMax) return text;
  const kept = Math.max(2, charactersMax - 1);
  const tail = Math.floor(kept / 2);
  return `${characters.slice(0, kept - tail).join('')}…${characters.slice(-tail).join('')}`;
}

function formatTrimmed(value: number): string {
  return String(Number(value.toFixed(chooseDecimals(value))));
}

/** The number of decimals that gives three digits. */
function chooseDecimals(value: number): number {
  if (value < 10) return 2;
  return value < 100 ? 1 : 0;
}

/** Keeps each number on one line with its unit, and so the parts of `2 min 1 s`. */
export function bindUnits(text: string): string {
  return text.replaceAll(
    /(?<=\d) (?=(?:ms|s|min|h|%|[kMGT]i?B)(?![\p{L}\d]))|(?<=\d (?:h|min)) (?=\d+ (?:min|s)\b)/gu,
    '\u00a0',
  );
}
