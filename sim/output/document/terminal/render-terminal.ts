/** Renders blocks as text for a terminal. */
import { toPrintable } from '../../../text/printable.ts';
import { printScenarioError, ScenarioError } from '../../../scenario/problem.ts';
import { type Blocks, flatten, isEntry, listSpans, selectBlocks, stripStyles, tint } from '../blocks.ts';
import type {
  Block,
  ContentBlock,
  FieldBlock,
  Inline,
  ItemBlock,
  SectionBlock,
  TextSpan,
  TopicBlock,
} from '../document.ts';
import { layOutTable, layOutTimeline } from './columns.ts';
import { drawLanes } from './draw-lanes.ts';
import {
  hang,
  measureText,
  narrow,
  type Paint,
  paintText,
  type TerminalSpace,
  USUAL_COLUMNS,
  wrapText,
} from './lines.ts';

export interface TerminalOptions {
  /** By default, there are no colours. */
  readonly paint?: Paint;
  /** The width of the terminal; absent for a file or a pipe. */
  readonly columns?: number | undefined;
  /** The width of prose in a wide terminal, and in a file. */
  readonly proseColumns?: number;
  readonly details?: boolean;
  /** Other text was printed before, so a section at the beginning needs its blank line. */
  readonly continues?: boolean;
}

interface TerminalScope extends TerminalSpace {
  readonly medium: 'brief' | 'full';
  /** A longer label shifts the text of its own line only. */
  readonly labelColumns: number;
}

/** A blank line between sections. Neighbouring ones merge. */
const BREAK = null;
type TerminalLine = string | typeof BREAK;

const LABEL_COLUMNS = 8;
const ENTRY_INDENT = 4;
const TOPIC_INDENT = 2;

/** Ends with a line feed, unless it is empty. */
export function renderTerminal(blocks: Blocks, options: TerminalOptions = {}): string {
  const { paint = (_, text) => text, columns = Infinity, details = false, continues = false } = options;
  const lines = renderBlocks(flatten(blocks), {
    paint,
    columns,
    proseColumns: Math.min(columns, options.proseColumns ?? USUAL_COLUMNS),
    medium: details ? 'full' : 'brief',
    labelColumns: LABEL_COLUMNS,
  });
  const lead = continues && lines[0] === BREAK ? '\n' : '';
  return lead + mergeBreaks(lines).reduce((text, line) => `${text}${line}\n`, '');
}

function mergeBreaks(lines: readonly TerminalLine[]): readonly string[] {
  return lines
    .slice(0, lines.findLastIndex((line) => line !== BREAK) + 1)
    .filter((line, nth) => line !== BREAK || (lines[nth - 1] ?? BREAK) !== BREAK)
    .map((line) => line ?? '');
}

function renderBlocks(blocks: readonly Block[], scope: TerminalScope): readonly TerminalLine[] {
  return selectBlocks(blocks, scope.medium).flatMap((block) => renderBlock(block, scope));
}

function renderBlock(block: ContentBlock, scope: TerminalScope): readonly TerminalLine[] {
  const { paint, columns, proseColumns } = scope;
  const limit = (scope.medium === 'brief' && 'limit' in block ? block.limit : undefined) ?? Infinity;
  const countHidden = ({ length }: readonly unknown[]): readonly string[] =>
    length > limit ? [`and ${length - limit} more (see --details)`] : [];
  switch (block.kind) {
    case 'answer':
    case 'aside':
      return renderBlocks(block.blocks, scope);
    case 'section':
      return [BREAK, ...renderSection(block, scope), BREAK];
    case 'topic':
      return [BREAK, ...renderTopic(block, scope), BREAK];
    case 'item':
      return renderItem(block, scope);
    case 'details':
      return [BREAK, ...renderSection({ ...block, kind: 'section' }, scope), BREAK];
    case 'verdict': {
      // Green would promise more than "nothing went wrong in this simulation".
      const tone = block.tone === 'good' ? undefined : block.tone;
      return renderLabelled(
        { text: block.label.toUpperCase(), style: 'strong', tone },
        block.text,
        [],
        scope,
      );
    }
    case 'alert': {
      const label = { text: block.label.toUpperCase(), style: 'strong', tone: 'bad' } as const;
      const text = [block.location === undefined ? '' : `${block.location}  `, ...listSpans(block.text)];
      return renderLabelled(label, text, [], { ...scope, proseColumns: columns });
    }
    case 'field':
      return renderLabelled(tint(block.tone ?? 'muted', block.label), block.text, block.blocks, scope);
    case 'paragraph':
      return wrapText(block.text, paint, block.isProse ? proseColumns : columns);
    case 'list':
      return [
        ...block.items.slice(0, limit).flatMap((item, nth) => {
          const mark = block.isNumbered ? `${nth + 1}. ` : '  - ';
          return hang(mark, mark.length, wrapText(item, paint, proseColumns - mark.length));
        }),
        ...countHidden(block.items),
      ];
    case 'table':
      return layOutTable({ ...block, rows: block.rows.slice(0, limit) }, scope, ...countHidden(block.rows));
    case 'timeline':
      return [...layOutTimeline(block.events.slice(0, limit), scope), ...countHidden(block.events)];
    case 'lanes':
      return [BREAK, ...drawLanes(block.lanes, columns, block).map((line) => paintText(line, paint)), BREAK];
    case 'changes':
      return [
        ...block.items
          .slice(0, limit)
          .flatMap(({ place, text }) => `${place}: ${text}`.split('\n').map(toPrintable)),
        ...countHidden(block.items),
      ];
    case 'code':
      return block.lines.map((line) => paintText(line, paint));
    case 'command': {
      const { head, indent } = formatLabel(tint('muted', block.label), scope);
      // Shells continue a line in different ways, so only the terminal wraps a command.
      return hang(head, indent, [toPrintable(block.text)]);
    }
    case 'problems': {
      const colour = paint('bold', '') !== '';
      return printScenarioError(new ScenarioError(block.problems), { colour }).trimEnd().split('\n');
    }
    case 'figure':
      return [];
  }
}

function renderSection(section: SectionBlock, scope: TerminalScope): readonly TerminalLine[] {
  const { title = '', number, tag, blocks } = section;
  const { paint } = scope;
  const heading = listSpans(title).map((span): TextSpan => ({
    style: span.tone ? undefined : 'strong',
    ...span,
  }));
  if (!isEntry(section)) {
    const body = mergeBreaks(renderBlocks(blocks, scope));
    return stripStyles(title) === '' ? body : [...wrapText(heading, paint, scope.columns), ...body];
  }
  const inner = narrow(scope, ENTRY_INDENT);
  const tagged = tag === undefined ? heading : [tint(tag.tone, tag.text.toUpperCase()), '  ', ...heading];
  const head = number === undefined ? '' : `${number}. `.padEnd(ENTRY_INDENT);
  const labels = selectBlocks(blocks, scope.medium).filter(
    (block): block is FieldBlock => block.kind === 'field',
  );
  const labelColumns = Math.max(LABEL_COLUMNS + 1, ...labels.map(({ label }) => label.length + 2));
  const body = mergeBreaks(renderBlocks(blocks, { ...inner, labelColumns }));
  return [
    ...hang(head, ENTRY_INDENT, wrapText(tagged, paint, inner.columns, head.length - ENTRY_INDENT)),
    ...hang(' '.repeat(ENTRY_INDENT), ENTRY_INDENT, body),
  ];
}

/**
 * Prints the title, and the blocks indented below it. If a table of measures comes first, its headings share the
 * title's line.
 */
function renderTopic({ title, tone, blocks }: TopicBlock, scope: TerminalScope): readonly string[] {
  const inner = { ...narrow(scope, TOPIC_INDENT), labelColumns: 0 };
  const heading = [{ text: title, style: 'strong', tone } as const];
  const [first, ...others] = selectBlocks(blocks, scope.medium);
  const indent = (lines: readonly TerminalLine[]): readonly string[] =>
    hang(' '.repeat(TOPIC_INDENT), TOPIC_INDENT, mergeBreaks(lines));
  if (first?.kind !== 'table' || first.columns[0]!.heading !== '' || !first.isByMeasure)
    return [...wrapText(heading, scope.paint, scope.proseColumns), ...indent(renderBlocks(blocks, inner))];
  const titled = {
    ...first,
    columns: first.columns.with(0, { ...first.columns[0]!, heading: title }),
    rows: first.rows.map(({ cells: [name = '', ...cells], ...row }) => ({
      ...row,
      cells: [[' '.repeat(TOPIC_INDENT), ...listSpans(name)], ...cells],
    })),
  };
  return [...layOutTable(titled, scope), ...indent(renderBlocks(others, inner))];
}

/** Prints an item with a hanging indent: by the width of its mark, or by `TOPIC_INDENT` if it has none. */
function renderItem({ mark, text, blocks }: ItemBlock, scope: TerminalScope): readonly string[] {
  const head = mark === undefined ? '' : `${paintText([mark], scope.paint)} `;
  const indent = mark === undefined ? TOPIC_INDENT : measureText([mark]) + 1;
  const inner = narrow(scope, indent);
  return hang(head, indent, [
    ...wrapText(text, scope.paint, inner.proseColumns, mark === undefined ? -indent : 0),
    ...mergeBreaks(renderBlocks(blocks, inner)),
  ]);
}

/** A text after its label, and blocks below it, all with a hanging indent. */
function renderLabelled(
  label: TextSpan,
  text: Inline,
  blocks: readonly Block[],
  scope: TerminalScope,
): readonly string[] {
  const { head, indent, overhang } = formatLabel(label, scope);
  const inner = narrow(scope, indent);
  return hang(head, indent, [
    ...(stripStyles(text) === '' ? [] : wrapText(text, scope.paint, inner.proseColumns, overhang)),
    ...mergeBreaks(renderBlocks(blocks, inner)),
  ]);
}

function formatLabel(label: TextSpan, { paint, labelColumns }: TerminalScope) {
  const width = measureText([label]);
  const gap = width < labelColumns || width === 0 ? labelColumns - width : 2;
  return {
    head: paintText([label], paint) + ' '.repeat(gap),
    indent: labelColumns,
    overhang: width + gap - labelColumns,
  };
}
