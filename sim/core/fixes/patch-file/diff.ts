/** Computes the difference between two similar texts, and formats it for `git apply`. */

export interface DiffLine {
  readonly sign: ' ' | '-' | '+';
  /** With its line break, if it has one. */
  readonly text: string;
  /** The line of the old text at which this line stands, or before which it is added. Counted from 1. */
  readonly line: number;
  /** True for a changed line, and for the next: without that, git expects the change at the end of the file. */
  readonly isNeeded: boolean;
}

/** Every line of both texts. After a difference, it resumes at the nearest pair of equal lines. */
export function diffLines(before: string, after: string): readonly DiffLine[] {
  const old = before.split(/(?<=\n)/);
  const changed = after.split(/(?<=\n)/);
  const lines: Omit<DiffLine, 'isNeeded'>[] = [];
  const [inOld, inChanged] = [new Set(old), new Set(changed)];
  let oldAt = 0;
  let changedAt = 0;
  const measureGap = (): { readonly removed: number; readonly added: number } => {
    // A line counts as replaced if the next three match. Among equal lines, it would show as added, then removed.
    const isReplaced =
      old[oldAt] !== changed[changedAt] &&
      [1, 2, 3].every(
        (ahead) => oldAt + ahead < old.length && old[oldAt + ahead] === changed[changedAt + ahead],
      );
    if (isReplaced) return { removed: 1, added: 1 };
    // The search skips lines that the other text lacks. They cannot end the gap, and there may be thousands.
    const gone = countForeign(old, oldAt, inChanged);
    const fresh = countForeign(changed, changedAt, inOld);
    for (let distance = gone + fresh; ; distance += 1)
      for (let removed = gone; removed <= distance - fresh; removed += 1) {
        const added = distance - removed;
        const fits = oldAt + removed <= old.length && changedAt + added <= changed.length;
        if (fits && old[oldAt + removed] === changed[changedAt + added]) return { removed, added };
      }
  };
  while (oldAt < old.length || changedAt < changed.length) {
    const { removed, added } = measureGap();
    const line = oldAt + 1;
    for (const text of old.slice(oldAt, oldAt + removed)) lines.push({ sign: '-', text, line: ++oldAt });
    for (const text of changed.slice(changedAt, changedAt + added)) lines.push({ sign: '+', text, line });
    changedAt += added + 1;
    if (oldAt < old.length) lines.push({ sign: ' ', text: old[oldAt]!, line: ++oldAt });
  }
  const isChanged = (index: number): boolean => (lines[index]?.sign ?? ' ') !== ' ';
  return lines.map((line, index) => ({ ...line, isNeeded: isChanged(index) || isChanged(index - 1) }));
}

function countForeign(lines: readonly string[], from: number, known: ReadonlySet<string>): number {
  let at = from;
  while (at < lines.length && !known.has(lines[at]!)) at += 1;
  return at - from;
}

const CONTEXT_LINES = 3;

/**
 * A unified diff of the file at `path`, which is relative to the folder in which it is applied. The context of a change
 * ends at a private line, unless the patch needs that line.
 */
export function formatUnifiedDiff(
  path: string,
  lines: readonly DiffLine[],
  isPrivate: (index: number) => boolean = () => false,
): string {
  const leadsToChange = (index: number, step: number): boolean => {
    for (let at = index; Math.abs(at - index) <= CONTEXT_LINES && lines[at] !== undefined; at += step) {
      if (lines[at]!.sign !== ' ') return true;
      if (isPrivate(at)) return false;
    }
    return false;
  };
  const isShown = (index: number): boolean =>
    lines[index]!.isNeeded || leadsToChange(index, 1) || leadsToChange(index, -1);
  const count = (some: readonly DiffLine[], other: DiffLine['sign']): number =>
    some.filter(({ sign }) => sign !== other).length;
  const name = (side: string): string =>
    /["\\\t\n ]/.test(path) ? JSON.stringify(`${side}/${path}`) : `${side}/${path}`;
  const parts = [`--- ${name('a')}\n+++ ${name('b')}\n`];
  let removedAbove = 0;
  let addedAbove = 0;
  for (let start = 0; start < lines.length; start += 1) {
    if (!isShown(start)) continue;
    let end = start;
    while (end < lines.length && isShown(end)) end += 1;
    const hunk = lines.slice(start, end);
    parts.push(
      `@@ -${start - addedAbove + 1},${count(hunk, '+')} +${start - removedAbove + 1},${count(hunk, '-')} @@\n`,
      ...hunk.map(
        ({ sign, text }) => `${sign}${text}${text.endsWith('\n') ? '' : '\n\\ No newline at end of file\n'}`,
      ),
    );
    addedAbove += hunk.length - count(hunk, '+');
    removedAbove += hunk.length - count(hunk, '-');
    start = end;
  }
  return parts.join('');
}
