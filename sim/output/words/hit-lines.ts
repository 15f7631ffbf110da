/** The services that were hit, in at most two lines of a terminal. */
import type { HitServices } from '../../analysis/result/hit-services.ts';
import { formatNumber, formatShortList, quote } from '../../text/phrases.ts';
import { toExcerpt } from '../../text/printable.ts';

/** What is left of 80 columns beside a label. */
const LINE_CHARACTERS_MAX = 72;
const NAME_CHARACTERS_MAX = 32;

/** One text for each side of a comparison, or one that may wrap once. */
export function listHitLines(sides: readonly HitServices[] = []): readonly string[] {
  return sides.map(({ runs, services }, nth) => {
    const side = sides.length > 1 ? `${'AB'[nth]}: ` : '';
    if (services === null) return `${side}unknown, because this result has no service graph`;
    if (services.length === 0) return `${side}no service had substantial damage`;
    const entries = services.map(
      (each) =>
        formatName(each.name) +
        (each.runs < runs ? ` (${formatNumber(each.runs)} of ${formatNumber(runs)} runs)` : ''),
    );
    return side === '' ? fitTwoLines(entries) : side + fitList(entries, LINE_CHARACTERS_MAX - side.length);
  });
}

/** For one run. Empty without names. */
export function formatHitNames(names: readonly string[] = []): string {
  return fitTwoLines(names.map(formatName));
}

function formatName(name: string): string {
  return quote(toExcerpt(name, NAME_CHARACTERS_MAX));
}

/** Fits the entries into two lines. It reserves the length of one entry, which the wrap can waste. */
function fitTwoLines(entries: readonly string[]): string {
  return fitList(entries, 2 * LINE_CHARACTERS_MAX - Math.max(0, ...entries.map(({ length }) => length)) - 1);
}

function fitList(entries: readonly string[], charactersMax: number): string {
  let most = Math.min(entries.length, charactersMax);
  while (most > 1 && formatShortList(entries, most).length > charactersMax) most--;
  return formatShortList(entries, most);
}
