/** Lays out tables and timelines in columns. */
import { listSpans, stripStyles, tint } from '../blocks.ts';
import type { Inline, TableBlock, TableRow, TimelineBlockEvent } from '../document.ts';
import {
  hang,
  layOutText,
  measureText,
  narrow,
  type Paint,
  type PaintedLine,
  paintText,
  type TerminalSpace,
  wrapText,
} from './lines.ts';
import { splitTable } from './split-table.ts';

const GAP = '  ';
/** If the column that wraps would get less room than this, headings are wrapped first. */
const COMFORTABLE_COLUMNS = 30;
/** A narrower column is harder to read than a line that overflows. */
const COLUMNS_MIN = 12;
/** Where the sources of events begin. */
const SOURCE_COLUMN = 58;

/** `footnote` follows the rows. */
export function layOutTable(table: TableBlock, space: TerminalSpace, footnote = ''): readonly string[] {
  if (!keepsRows(table)) return layOutRows(table, space, footnote);
  const { parts, notes } = splitTable(
    table,
    Number.isFinite(space.columns) ? space.columns : space.proseColumns,
  );
  return [
    ...parts
      .flatMap((part) => ['', ...layOutRows(part, space, part === parts.at(-1) ? footnote : '')])
      .slice(1),
    ...notes.flatMap((note) => hang('', 4, wrapText(note, space.paint, space.proseColumns - 4))),
  ];
}

function keepsRows({ isByMeasure = false, transposed }: TableBlock): boolean {
  return isByMeasure || transposed !== undefined;
}

function layOutRows(table: TableBlock, space: TerminalSpace, footnote: string): readonly string[] {
  const { rows, isChoice = false, isByMeasure = false } = table;
  const { paint } = space;
  const hasMarks = rows.some(({ mark }) => mark !== undefined);
  const margin = (isChoice && !isByMeasure ? 2 : 0) + (hasMarks ? 4 : 0);
  const blank = ' '.repeat(margin);
  const { columns } = table;
  const inner = narrow(space, margin);
  // Unlike prose, figures read better on a long line.
  const whole = Number.isFinite(inner.columns) ? { ...inner, proseColumns: inner.columns } : inner;
  const widths = hasFigures(table) ? fitFigures(table, whole) : chooseWidths(table, inner);
  const join = (cells: readonly (readonly PaintedLine[])[], isHead: boolean): readonly string[] => {
    const height = Math.max(...cells.map((lines) => lines.length));
    return Array.from({ length: height }, (_, row) =>
      cells
        .map((lines, nth) => {
          const { text = '', columns: used = 0 } = lines[isHead ? row + lines.length - height : row] ?? {};
          const padding = ' '.repeat(Math.max(0, widths[nth]! - used));
          return columns[nth]!.holds === 'number' ? padding + text : text + padding;
        })
        .join(GAP)
        .trimEnd(),
    );
  };
  const layOut = (cells: readonly Inline[], isHead: boolean): readonly string[] => {
    const laidOut = widths.map((width, nth) => layOutText(cells[nth] ?? '', paint, width));
    if (!hasFigures(table)) return join(laidOut, isHead);
    // A name may reach into the blank before its first figure. A longer one has a line of its own above the figures.
    const [name = ''] = cells;
    const lines = join(laidOut.with(0, []), isHead);
    const nth = isHead ? lines.length - 1 : 0;
    const used = measureText(name);
    if (cells.slice(1).every((cell) => cell === '')) return wrapText(name, paint, inner.proseColumns);
    if (lines[nth]!.search(/[^ ]/) < used + GAP.length)
      return [...wrapText(name, paint, inner.proseColumns), ...lines];
    return lines.with(nth, paintText(name, paint) + lines[nth]!.slice(used));
  };
  const headings = columns.map(({ heading }) => heading);
  const head = headings.some((heading) => heading !== '') ? layOut(headings, true) : [];
  return [
    ...head.map((line) => paint(isChoice ? 'dim' : 'bold', blank + line)),
    ...rows.flatMap((row) => {
      const lines = hang(formatMark(row, paint) ?? blank, margin, layOut(row.cells, false));
      const remark = row.remark ? ['(', ...listSpans(row.remark), ')'] : null;
      return [
        ...lines.map((line) => (row.role ? paint(row.role === 'recommended' ? 'bold' : 'dim', line) : line)),
        ...(remark ? hang(blank, margin, wrapText(remark, paint, space.proseColumns - margin - 2)) : []),
      ];
    }),
    ...(footnote === '' ? [] : [blank + footnote]),
  ];
}

/** True for named choices with several figures each, such as rows of the scorecard. */
function hasFigures(table: TableBlock): boolean {
  const { isChoice = false, columns } = table;
  if (keepsRows(table)) return true;
  return isChoice && columns.length > 2 && columns.slice(1).every(({ holds }) => holds === 'number');
}

/** The figures of a row stay on one line, and its name gets what is left. Only a list in the last column may wrap. */
function fitFigures(table: TableBlock, space: TerminalSpace): readonly number[] {
  const [, ...figures] = chooseWidths(table, keepsRows(table) ? { ...space, proseColumns: Infinity } : space);
  const room = figures.reduce((left, width) => left - width - GAP.length, space.proseColumns);
  const measureColumn = (texts: readonly Inline[]): number =>
    Math.max(0, ...texts.map((text) => measureText(text)));
  const names = [
    table.columns[0]!.heading,
    ...table.rows.map(({ cells: [name = '', ...others] }) => (others.some(Boolean) ? name : '')),
  ];
  if (room >= 0) return [Math.min(room, measureColumn(names)), ...figures];
  const items = table.rows.flatMap(({ cells }) => stripStyles(cells.at(-1) ?? '').split(/(?<=,) /));
  const least = measureColumn([table.columns.at(-1)!.heading, ...items]);
  const last = Math.min(least, figures.at(-1)!);
  return [Math.max(0, room + figures.at(-1)! - last), ...figures.slice(0, -1), last];
}

function formatMark({ mark, role }: TableRow, paint: Paint): string | null {
  if (mark !== undefined) return `  ${paintText([mark], paint)} `;
  return role === 'recommended' ? '> ' : null;
}

/** Every column gets what it needs, except for the widest one that may wrap. */
function chooseWidths({ columns, rows }: TableBlock, space: TerminalSpace): readonly number[] {
  const measure = (wrapsHeadings: boolean): readonly number[] =>
    columns.map(({ heading, holds, characters }, nth) => {
      // A number stays with its unit, so the words of a heading may be too narrow.
      const ofHeading =
        wrapsHeadings && holds === 'number'
          ? Math.max(0, ...layOutText(heading, space.paint, 1).map((line) => line.columns))
          : measureText(heading);
      return (
        characters ??
        rows.reduce((most, { cells }) => Math.max(most, measureText(cells[nth] ?? '')), ofHeading)
      );
    });
  const natural = measure(false);
  const findWidest = (holds: 'prose' | 'text'): number | undefined =>
    [...columns.keys()]
      .filter((nth) => columns[nth]!.holds === holds && columns[nth]!.characters === undefined)
      .toSorted((a, b) => natural[b]! - natural[a]!)[0];
  const prose = findWidest('prose');
  const flexible = prose ?? findWidest('text');
  if (flexible === undefined) return natural;
  const total = prose === undefined ? space.columns : space.proseColumns;
  const measureRoom = (widths: readonly number[]): number =>
    widths.reduce((room, width, nth) => (nth === flexible ? room : room - width - GAP.length), total);
  const isTight = measureRoom(natural) < Math.min(natural[flexible]!, COMFORTABLE_COLUMNS);
  const widths = isTight ? measure(true) : natural;
  // A word that overflows its column would shift the rest of its row. A leading plus sign stays with its word.
  const words = rows.flatMap(({ cells }) => stripStyles(cells[flexible] ?? '').split(/(?<!^\+) /));
  const longestWord = words.reduce((most, word) => Math.max(most, measureText(word)), COLUMNS_MIN);
  const least = Math.min(longestWord, COMFORTABLE_COLUMNS);
  return widths.with(flexible, Math.min(natural[flexible]!, Math.max(least, measureRoom(widths))));
}

export function layOutTimeline(
  events: readonly TimelineBlockEvent[],
  space: TerminalSpace,
): readonly string[] {
  const { paint } = space;
  const timeWidth = events.reduce((most, { time }) => Math.max(most, time.length), 0);
  const indent = timeWidth === 0 ? 0 : timeWidth + GAP.length;
  // An event with a source stays on one line if it can, so that a search finds both.
  const hasSources = events.some(({ source }) => source !== undefined);
  const room = (hasSources ? space.columns : space.proseColumns) - indent;
  return events.flatMap(({ day = '', time, text, source = '', remark = '' }, nth) => {
    const padding = ' '.repeat(Math.max(0, SOURCE_COLUMN - indent - measureText(text)));
    const spans = source === '' ? text : [...listSpans(text), padding + GAP, tint('muted', source)];
    const head = paintText([tint('muted', time.padStart(timeWidth))], paint) + ' '.repeat(indent - timeWidth);
    return [
      ...(day === (events[nth - 1]?.day ?? '') ? [] : [paintText([tint('muted', day)], paint)]),
      ...hang(head, indent, wrapText(spans, paint, room)),
      ...(remark === '' ? [] : [' '.repeat(indent) + paintText([tint('muted', `(${remark})`)], paint)]),
    ];
  });
}
