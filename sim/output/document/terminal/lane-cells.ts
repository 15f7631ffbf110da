/** The characters of a lane, one for each column. */
import { tint } from '../blocks.ts';
import type { TextSpan } from '../document.ts';
import { measureWidth } from './width.ts';

export const HEALTHY = tint('muted', '─');
export const DISRUPTED = tint('stalled', '░');
export const BLANK = tint('fault', ' ');
/** A column into which a label reaches. */
const COVERED = tint('muted', '');

export function writeOver(cells: TextSpan[], from: number, label: TextSpan): void {
  cells.fill(COVERED, from, from + measureWidth(label.text));
  cells[from] = label;
}

/** Joins neighbours of one colour, and drops the blanks at the end. */
export function joinCells(cells: readonly TextSpan[]): readonly TextSpan[] {
  const spans: TextSpan[] = [];
  for (const cell of cells.slice(0, cells.findLastIndex(({ text }) => text.trim() !== '') + 1)) {
    const last = spans.at(-1);
    if (last !== undefined && (last.tone === cell.tone || cell.text === ''))
      spans[spans.length - 1] = { ...last, text: last.text + cell.text };
    else spans.push(cell);
  }
  return spans.map((span, nth) => (nth === spans.length - 1 ? { ...span, text: span.text.trimEnd() } : span));
}
