/** Computes the difference between two similar texts, and formats it for `git apply`. */
import { diffArrays, FILE_HEADERS_ONLY, formatPatch, type StructuredPatchHunk } from 'diff';

export interface DiffLine {
  readonly sign: ' ' | '-' | '+';
  /** With its line break, if it has one. */
  readonly text: string;
  /** The line of the old text at which this line stands, or before which it is added. Counted from 1. */
  readonly line: number;
  /** True for a changed line, and for the next: without that, git expects the change at the end of the file. */
  readonly isNeeded: boolean;
}

/** Every line of both texts. */
export function diffLines(before: string, after: string): readonly DiffLine[] {
  const lines: Omit<DiffLine, 'isNeeded'>[] = [];
  let nextLine = 1;
  let changeLine = 1;
  for (const { added, removed, value } of diffArrays(splitLines(before), splitLines(after))) {
    for (const text of value)
      lines.push(
        added ? { sign: '+', text, line: changeLine } : { sign: removed ? '-' : ' ', text, line: nextLine++ },
      );
    // Added lines have the number of the first line that they replace.
    if (!removed) changeLine = nextLine;
  }
  const isChanged = (index: number): boolean => (lines[index]?.sign ?? ' ') !== ' ';
  return lines.map((line, index) => ({ ...line, isNeeded: isChanged(index) || isChanged(index - 1) }));
}

function splitLines(text: string): string[] {
  return text.split(/(?<=\n)/);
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
  const hunks: StructuredPatchHunk[] = [];
  let removedAbove = 0;
  let addedAbove = 0;
  for (let start = 0; start < lines.length; start += 1) {
    if (!isShown(start)) continue;
    let end = start;
    while (end < lines.length && isShown(end)) end += 1;
    const hunk = lines.slice(start, end);
    hunks.push({
      oldStart: start - addedAbove + 1,
      oldLines: count(hunk, '+'),
      newStart: start - removedAbove + 1,
      newLines: count(hunk, '-'),
      lines: hunk.flatMap(({ sign, text }) =>
        text.endsWith('\n') ? sign + text.slice(0, -1) : [sign + text, '\\ No newline at end of file'],
      ),
    });
    addedAbove += hunk.length - count(hunk, '+');
    removedAbove += hunk.length - count(hunk, '-');
    start = end;
  }
  const names = { oldFileName: `a/${path}`, newFileName: `b/${path}`, oldHeader: '', newHeader: '' };
  return formatPatch({ ...names, hunks }, FILE_HEADERS_ONLY);
}
