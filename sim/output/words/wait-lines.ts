/** The parts of long waits in words. */
import type { RunProblem } from '../../analysis/result/problems.ts';
import type { WaitPart } from '../../analysis/result/wait-parts.ts';
import { measureWait } from '../../analysis/result/waits.ts';
import { formatInSeconds, formatMoment, formatNumber } from '../../text/phrases.ts';
import { findLine, markDefault } from './why-lines.ts';

export interface WaitLines {
  /** Their lengths add up to that of the longest wait. */
  readonly parts: readonly {
    readonly length: string;
    readonly seconds: number;
    readonly text: string;
    readonly isUnknown: boolean;
  }[];
  /** True if no record explains any part. */
  readonly isUnexplained: boolean;
  /** True if the first part begins with what the service waited for, instead of with its end. */
  readonly beginsWithCause: boolean;
  /** A sentence, if the service waited several times for the same reason. */
  readonly recurrence: string;
}

/** Two waits are shown as one if the lengths of their parts differ by less than this. */
const ALIKE_SECONDS = 1.5;

/**
 * True if the parts of a wait are worth showing. Those of an unfinished wait must be mostly explained and add
 * something, because the lanes and its cause already show that it lasts and why.
 */
export function saysMoreThanLanes({
  parts = [],
  recurrence,
  end,
  size,
  causes,
  in_chain: inChain,
  is_further: isFurther,
}: RunProblem): boolean {
  if (end === undefined || isFurther) return true;
  const knownSeconds = parts.reduce(
    (sum, part) => sum + (part.kind === 'unknown' ? 0 : measureWait(part)),
    0,
  );
  const lacksCause = end === 'cut_short' || (causes.length === 0 && !inChain);
  const addsNews =
    recurrence !== undefined || parts.at(-1)!.settings.length > 0 || (lacksCause && parts.length > 1);
  return 2 * knownSeconds > size && addsNews;
}

export function haveAlikeParts(
  { parts: a = [], ...ofA }: RunProblem,
  { parts: b = [], ...ofB }: RunProblem,
): boolean {
  return (
    a.length === b.length &&
    ofA.recurrence?.count === ofB.recurrence?.count &&
    a.every((part, nth) => endAlike(part, b[nth]!))
  );
}

function endAlike(a: WaitPart, b: WaitPart): boolean {
  const isAsLong = Math.abs(measureWait(a) - measureWait(b)) < ALIKE_SECONDS;
  return isAsLong && a.fault?.line === b.fault?.line && formatPart(a, false) === formatPart(b, false);
}

/**
 * Words the parts of the first wait in `alike`, which all have the same parts. A timer's line number is only given
 * once, so `cited` collects those that have been.
 */
export function describeWaitParts(
  alike: readonly (Pick<RunProblem, 'recurrence'> & { readonly parts?: readonly WaitPart[] })[],
  cited = new Set<string>(),
): WaitLines {
  const { parts = [], recurrence } = alike[0]!;
  const step = parts.at(-1)!.until - parts[0]!.from < 9.95 ? 0.1 : 1;
  // The ends are rounded instead of the lengths, so that the lengths still add up to the wait.
  const round = (time: number): number => Math.round((time - parts[0]!.from) / step) * step;
  const least = recurrence?.is_lower_bound ? 'at least ' : '';
  const isBehind = (nth: number): boolean =>
    alike.every(
      (wait) => wait.parts![nth]!.behind !== undefined && wait.parts![nth]!.behind === parts[nth]!.behind,
    );
  return {
    parts: parts.map((part, nth) => {
      const { key, line } = part.settings[0] ?? {};
      const namesLine =
        !cited.has(`${key} ${line}`) && alike.every((wait) => wait.parts![nth]!.settings[0]?.line === line);
      if (namesLine) cited.add(`${key} ${line}`);
      const length = formatInSeconds(round(part.until) - round(part.from));
      const source = isBehind(nth) ? `for messages from "${part.behind}", ` : '';
      return {
        length,
        seconds: measureWait(part),
        text: source + formatPart(part, namesLine),
        isUnknown: part.kind === 'unknown',
      };
    }),
    isUnexplained: parts.every(({ kind }) => kind === 'unknown'),
    beginsWithCause: isBehind(0) || parts[0]!.kind === 'obstacle',
    recurrence: recurrence
      ? `It was the longest of ${least}${formatNumber(recurrence.count)} such waits since ${formatMoment(recurrence.first)} (${least}${formatInSeconds(recurrence.seconds)} in all).`
      : '',
  };
}

function formatPart({ text, settings: [setting] }: WaitPart, namesLine: boolean): string {
  // A framework's key that is not set is left out, because it does not show the length of its timer.
  if (setting === undefined || setting.value === 'none') return text;
  return `${text} (${setting.key}: ${setting.value}${markDefault(setting)}${findLine(setting) === null || !namesLine ? '' : `, line ${setting.line}`})`;
}
