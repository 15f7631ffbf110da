/** Turns inline text into painted lines that fit a width. */
import { toPrintable } from '../../../text/printable.ts';
import { listSpans } from '../blocks.ts';
import type { Inline, TextSpan, TextTone } from '../document.ts';
import { measureWidth } from './width.ts';

export type Style = 'bold' | 'dim' | 'green' | 'red' | 'yellow' | 'magenta';

/** Puts a style around a text, or returns the text as it is if colour is not wanted. */
export type Paint = (style: Style, text: string) => string;

/** The width of answers in a wide terminal, and in a file. */
export const USUAL_COLUMNS = 80;

/** The space that a block has. */
export interface TerminalSpace {
  readonly paint: Paint;
  /** The width for prose. */
  readonly proseColumns: number;
  /** The width of the terminal itself; infinite for a file or a pipe. */
  readonly columns: number;
}

export interface PaintedLine {
  readonly text: string;
  readonly columns: number;
}

const TONE_STYLES: Readonly<Record<TextTone, Style | null>> = {
  lost: 'red',
  bad: 'red',
  unconfirmed: 'yellow',
  duplicated: 'yellow',
  redelivered: 'yellow',
  // Lanes have many words in this tone, and yellow is faint on a light background.
  stalled: 'magenta',
  unsure: 'yellow',
  good: 'green',
  fault: null,
  muted: 'dim',
};

/** The space between a number and its unit, where a line must not break. */
const BEFORE_UNIT = /(?<=\d) (?=(?:[kMGT]i?B|ms|s|min|h|%)(?![\p{L}\d]))/gu;

/**
 * Wraps a text between words. Overlong words are not split, nor are numbers from their units. `taken` columns of the
 * first line are already in use.
 */
export function wrapWords(text: string, columns: number, taken = 0): readonly string[] {
  if (measureWidth(text) <= columns - taken) return [text];
  const lines: string[] = [];
  for (const kept of text.replaceAll(BEFORE_UNIT, '\u00a0').split(' ')) {
    const word = kept.replaceAll('\u00a0', ' ');
    const last = lines.at(-1);
    const room = columns - (lines.length === 1 ? taken : 0);
    if (last !== undefined && measureWidth(last) + 1 + measureWidth(word) <= room)
      lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** Escapes, wraps and then paints, because escapes change the width and colours must not. */
export function layOutText(
  text: Inline,
  paint: Paint,
  columns = Infinity,
  taken = 0,
): readonly PaintedLine[] {
  const spans = listSpans(text).map((span) => ({ ...span, text: toPrintable(span.text) }));
  let lineStart = 0;
  return wrapWords(spans.map((span) => span.text).join(''), columns, taken).map((line) => {
    let painted = '';
    let spanStart = -lineStart;
    for (const span of spans) {
      const spanEnd = spanStart + span.text.length;
      painted += paintSpan(
        { ...span, text: line.slice(Math.max(0, spanStart), Math.max(0, spanEnd)) },
        paint,
      );
      spanStart = spanEnd;
    }
    lineStart += line.length + 1;
    return { text: painted, columns: measureWidth(line) };
  });
}

export function wrapText(text: Inline, paint: Paint, columns = Infinity, taken = 0): readonly string[] {
  return layOutText(text, paint, columns, taken).map((line) => line.text);
}

export function paintText(text: Inline, paint: Paint): string {
  return wrapText(text, paint).join('');
}

export function measureText(text: Inline): number {
  return layOutText(text, (_, plain) => plain)[0]!.columns;
}

function paintSpan({ text, style, tone }: TextSpan, paint: Paint): string {
  if (text === '') return '';
  const colour = tone === undefined ? null : TONE_STYLES[tone];
  const coloured = colour === null ? text : paint(colour, text);
  return style === 'strong' ? paint('bold', coloured) : coloured;
}

export function narrow<Space extends TerminalSpace>(space: Space, indent: number): Space {
  return { ...space, proseColumns: space.proseColumns - indent, columns: space.columns - indent };
}

/** Puts `head` before the first line, and `indent` spaces before the others. */
export function hang(head: string, indent: number, lines: readonly string[]): readonly string[] {
  return lines.map((line, nth) => ((nth === 0 ? head : ' '.repeat(indent)) + line).trimEnd());
}
