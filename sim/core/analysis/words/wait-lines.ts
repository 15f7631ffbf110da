/** Long waits in words: a heading for each, and a line for each of its parts. */
import type { Answer } from '../result/answer.ts';
import type { DividedWait, WaitPart } from '../result/wait-parts.ts';
import { measureWait } from '../result/waits.ts';
import { formatInSeconds, formatMoment, formatNumber, quoteFew } from './phrases.ts';

export interface WaitLines {
  /** Such as `"shop" waited 73 s`. */
  readonly heading: string;
  /** The lengths add up to that of the heading. */
  readonly parts: readonly { readonly length: string; readonly text: string }[];
}

const LONG_SECONDS = 10;
/** Waits whose parts differ by less than this share their lines. */
const ALIKE_SECONDS = 1.5;

/** The longest wait, and up to `most` in all. Services that only waited for another one get no lines. */
export function chooseWaits(
  { waits = [], chain }: Pick<Answer, 'waits' | 'chain'>,
  most: number,
): readonly (readonly DividedWait[])[] {
  const isExplained = chain?.wait_ended !== undefined || chain?.column === 'outage';
  const groups: DividedWait[][] = [];
  for (const wait of waits) {
    const isLongest = groups.length === 0;
    const alike = groups.find(([first]) => areAlike(first!, wait));
    if (alike !== undefined) alike.push(wait);
    else if (
      measureWait(wait) >= LONG_SECONDS ? isLongest || wait.behind === undefined : isLongest && isExplained
    )
      groups.push([wait]);
  }
  return groups.filter(([first]) => saysMoreThanLanes(first!)).slice(0, most);
}

/** The lanes already show that a wait went on to the end, and "Why" says what keeps it up. */
function saysMoreThanLanes(wait: DividedWait): boolean {
  const { parts, recurrence, end, recorded_seconds: recordedSeconds } = wait;
  if (end === 'recovered') return true;
  const isMostlyKnown = 2 * recordedSeconds > measureWait(wait);
  return isMostlyKnown && (recurrence !== undefined || parts.length > 1 || parts[0]!.settings.length > 0);
}

function areAlike(a: DividedWait, b: DividedWait): boolean {
  return (
    a.parts.length === b.parts.length &&
    a.recurrence?.count === b.recurrence?.count &&
    a.parts.every((part, nth) => endAlike(part, b.parts[nth]!))
  );
}

function endAlike(a: WaitPart, b: WaitPart): boolean {
  const isAsLong = Math.abs(measureWait(a) - measureWait(b)) < ALIKE_SECONDS;
  return isAsLong && formatPart(a, false) === formatPart(b, false);
}

/** `alike` are waits with the same parts, the longest first. */
export function describeWait(alike: readonly DividedWait[]): WaitLines {
  const { from, until, parts, recurrence, behind } = alike[0]!;
  const step = until - from < 9.95 ? 0.1 : 1;
  // Rounding the ends instead of the lengths keeps their sum.
  const round = (time: number): number => Math.round((time - from) / step) * step;
  const names = alike.flatMap((wait) => wait.workloads);
  const subject = `${quoteFew(names, 'services')} waited ${alike.length > 1 ? 'up to ' : ''}${formatInSeconds(until - from)}`;
  const source = behind !== undefined && alike.length === 1 ? ` for "${behind}"` : '';
  const least = recurrence?.is_lower_bound ? 'at least ' : '';
  const rounds =
    recurrence &&
    `, the longest of ${least}${formatNumber(recurrence.count)} such waits since ${formatMoment(recurrence.first)} (${least}${formatInSeconds(recurrence.seconds)} in all)`;
  return {
    heading: `${subject}${source}${rounds ?? ''}`,
    parts: parts.map((part, nth) => ({
      length: formatInSeconds(round(part.until) - round(part.from)),
      text: formatPart(
        part,
        alike.every((wait) => wait.parts[nth]!.settings[0]?.line === part.settings[0]?.line),
      ),
    })),
  };
}

function formatPart({ text, settings: [setting] }: WaitPart, namesLine = true): string {
  if (setting === undefined) return text;
  return `${text} (${setting.key}: ${setting.value}${setting.line === null || !namesLine ? '' : `, line ${setting.line}`})`;
}
