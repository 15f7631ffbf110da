/** A change of the user's file, as a diff. */
import type { AdviceDiff } from '../../analysis/result/answer.ts';
import { formatCounted } from '../../text/phrases.ts';
import { type Blocks, code, only, paragraph, tint } from './blocks.ts';
import type { Block } from './document.ts';

type DiffLines = AdviceDiff['lines'];

export const CHANGED_LINES_MAX = 8;
/** A longer line is shortened to its changes. */
const CHARACTERS_MAX = 70;

/** Without `--details`, only the first lines, and only the changed parts of long ones. */
export function describeDiff({ lines }: AdviceDiff): Blocks {
  const findIndent = (some: readonly string[]): number =>
    some.reduce((least, text) => Math.min(least, text.length - text.trimStart().length), Infinity);
  // Right beside the sign of a diff, the dash of a YAML list would read as a second sign.
  const outermost = findIndent(lines.map(({ text }) => text));
  const texts = lines.map(({ text }) =>
    text.replace(/^\s*- (?=(\{)?)/, (dash, flow?: string) =>
      flow !== undefined || dash.length === outermost + 2 ? ' '.repeat(dash.length) : dash,
    ),
  );
  const indent = findIndent(texts);
  const whole = lines.map((line, index) => ({
    ...line,
    text: texts[index]!.slice(indent).replaceAll('\t', '  '),
  }));
  const partners = findPartners(lines);
  const focused = whole.map((line, index) => {
    const partner = partners[index];
    return partner === undefined ? line : { ...line, text: focus(line.text, whole[partner]!.text) };
  });
  const first = lines.length <= CHANGED_LINES_MAX + 1 ? new Set(lines.keys()) : pickFirstPairs(partners);
  const hidden = lines.length - first.size;
  return [
    only(
      'brief',
      listLines(focused.filter((_, index) => first.has(index))),
      hidden > 0 && paragraph([tint('muted', `and ${formatCounted(hidden, 'more line')}: see --details`)]),
    ),
    only(['full', 'markdown', 'page'], listLines(whole)),
  ];
}

function listLines(lines: DiffLines): Block {
  return code(
    lines.map(({ sign, text }) => [tint(sign === '+' ? 'good' : 'bad', `${sign} ${text}`)]),
    'diff',
  );
}

/** The places of the first lines. A removed line without its replacement would read as a deletion. */
function pickFirstPairs(partners: readonly (number | undefined)[]): ReadonlySet<number> {
  const picked = new Set<number>();
  for (let index = 0; index < partners.length && picked.size < CHANGED_LINES_MAX; index += 1)
    picked.add(index).add(partners[index] ?? index);
  return picked;
}

/** For each line, the one that replaces it, or that it replaces. */
function findPartners(lines: DiffLines): readonly (number | undefined)[] {
  const byPlace = { '+': new Map<number, number>(), '-': new Map<number, number>() };
  const addedAt = new Map<number, number>();
  const places = lines.map(({ sign, line }, index) => {
    const earlier = sign === '+' ? (addedAt.get(line) ?? 0) : 0;
    if (sign === '+') addedAt.set(line, earlier + 1);
    if (!byPlace[sign].has(line + earlier)) byPlace[sign].set(line + earlier, index);
    return line + earlier;
  });
  return lines.map(({ sign }, index) => byPlace[sign === '+' ? '-' : '+'].get(places[index]!));
}

/** Shortens a long line to the entries that open it or a map, and those that differ from `other`. */
function focus(text: string, other: string): string {
  if (Math.max(text.length, other.length) <= CHARACTERS_MAX) return text;
  const split = (line: string): readonly string[] => line.split(/(?<=, )(?=[\w"-]+:)/);
  const strip = (entry: string): string => entry.replace(/[\s,}]+$/, '');
  const unchanged = new Set(split(other).map(strip));
  return split(text)
    .map((entry, index) =>
      index > 0 && !entry.includes('{') && unchanged.has(strip(entry))
        ? `…${entry.slice(strip(entry).length)}`
        : entry,
    )
    .join('')
    .replaceAll(/(?:…, )+…/g, '…');
}
