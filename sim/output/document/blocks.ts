/** Builds blocks, and selects those of a medium. Empty blocks are never rendered, so callers need not check. */
import type {
  Block,
  CodeBlock,
  ContentBlock,
  DetailsBlock,
  FieldBlock,
  Inline,
  ItemBlock,
  ListBlock,
  Medium,
  SectionBlock,
  TableBlock,
  TableColumn,
  TextSpan,
  TextTone,
  TopicBlock,
} from './document.ts';

/** Blocks as they are convenient to write: nested, and with conditions. */
export type Blocks = Block | false | null | undefined | readonly Blocks[];

export const TERMINAL: readonly Medium[] = ['brief', 'full'];
export const IN_FULL: readonly Medium[] = ['full', 'page'];
export const BEYOND_BRIEF: readonly Medium[] = ['full', 'markdown', 'page'];
export const TERMINAL_AND_PAGE: readonly Medium[] = ['brief', 'full', 'page'];

export function flatten(...blocks: readonly Blocks[]): readonly Block[] {
  return blocks.flatMap((each) => {
    if (!each) return [];
    return 'kind' in each ? [each] : each.flatMap((inner) => flatten(inner));
  });
}

export function only(media: Medium | readonly Medium[], ...blocks: readonly Blocks[]): Block {
  return { kind: 'only', media: [media].flat(), blocks: flatten(blocks) };
}

export function firstScreen(...blocks: readonly Blocks[]): Block {
  return { kind: 'answer', blocks: flatten(blocks) };
}

export function aside(...blocks: readonly Blocks[]): Block {
  return { kind: 'aside', blocks: flatten(blocks) };
}

export function section(
  head: string | Omit<SectionBlock, 'kind' | 'blocks'>,
  ...blocks: readonly Blocks[]
): Block {
  return { kind: 'section', ...(typeof head === 'string' ? { title: head } : head), blocks: flatten(blocks) };
}

/** A section without a title. */
export function group(...blocks: readonly Blocks[]): Block {
  return section({}, blocks);
}

export function topic(title: string, ...blocks: readonly Blocks[]): TopicBlock {
  return { kind: 'topic', title, blocks: flatten(blocks) };
}

/** A topic of a few sentences. */
export function remark(title: string, ...sentences: readonly Inline[]): TopicBlock {
  return topic(title, sentences.map(prose));
}

export function item(text: Inline, ...blocks: readonly Blocks[]): ItemBlock {
  return { kind: 'item', text, blocks: flatten(blocks) };
}

export function details(head: Omit<DetailsBlock, 'kind' | 'blocks'>, ...blocks: readonly Blocks[]): Block {
  return { kind: 'details', ...head, blocks: flatten(blocks) };
}

export function field(label: string, text: Inline, ...blocks: readonly Blocks[]): FieldBlock {
  return { kind: 'field', label, text, blocks: flatten(blocks) };
}

export function caveat(text: string): Block {
  return { ...field('Caveat', text), tone: 'unsure' };
}

export function paragraph(text: Inline): Block {
  return { kind: 'paragraph', text };
}

/** A paragraph that wraps like the text of a field, even in a wide terminal. */
export function prose(text: Inline): Block {
  return { kind: 'paragraph', text, isProse: true };
}

export function bullets(items: readonly Inline[]): ListBlock {
  return { kind: 'list', items };
}

export function table(columns: readonly TableColumn[], rows: readonly (readonly Inline[])[]): TableBlock {
  return { kind: 'table', columns, rows: rows.map((cells) => ({ cells })) };
}

export function column(holds: TableColumn['holds'], heading = ''): TableColumn {
  return { heading, holds };
}

/** A table with a name and then numbers in each row. */
export function numberTable(headings: readonly string[], rows: readonly (readonly Inline[])[]): TableBlock {
  return table(
    headings.map((heading, nth) => column(nth === 0 ? 'text' : 'number', heading)),
    rows,
  );
}

export function code(lines: string | readonly Inline[], language?: string): CodeBlock {
  const split = typeof lines === 'string' ? lines.trimEnd().split('\n') : lines;
  return { kind: 'code', lines: lines === '' ? [] : split, language };
}

export function command(label: string, text: string): Block {
  return { kind: 'command', label, text };
}

/** A command with a title. A terminal prints it as a topic, and the other media as a labelled command. */
export function titledCommand(title: string, text: string): Blocks {
  return [only(TERMINAL, topic(title, command('', text))), only(['markdown', 'page'], command(title, text))];
}

export function figure(name: string): Block {
  return { kind: 'figure', name };
}

/**
 * The "Next" topic of the first screen, which points to the report and to `--details`. `report` is the report's file,
 * or null if none was written. `rerun` repeats the command, and `hint` is a sentence above it.
 */
export function pointToMore(report: string | null, rerun: string | undefined, hint = ''): Block {
  const open = report === null ? [] : [`Open ${report}`];
  const flags = [...(report === null ? ['--report report.html'] : []), '--details'];
  const commands =
    rerun === undefined ? [`Add ${flags.join(' or ')}`] : flags.map((flag) => `${rerun} ${flag}`);
  return only('brief', topic('Next', prose(hint), code([...open, ...commands])));
}

/** Names a file that the command wrote; nothing for null. */
export function pointToFile(label: string, file: string | null): Block {
  return only(TERMINAL, field(label, '', file !== null && code([file])));
}

/** The first `most` blocks, and a count of the rest. */
export function keepFirst(blocks: readonly Block[], most: number, hint = ''): readonly Block[] {
  return flatten(blocks.slice(0, most), countRest(blocks.length - most, hint));
}

/** All blocks with `--details` and on a page. Elsewhere the first `most`, and a count of the rest. */
export function abridge(blocks: readonly Block[], most: number): Blocks {
  const first = keepFirst(blocks, most, '(see --details)');
  return [only(['brief', 'markdown'], first), only(IN_FULL, blocks)];
}

export function countRest(count: number, hint = ''): Blocks {
  return count > 0 && paragraph(`and ${count} more ${hint}`.trimEnd());
}

export function tint(tone: TextTone, text: string): TextSpan {
  return { text, tone };
}

export function strong(text: string): TextSpan {
  return { text, style: 'strong' };
}

export function literal(text: string): TextSpan {
  return { text, style: 'code' };
}

export function listSpans(text: Inline): readonly TextSpan[] {
  return [text].flat().map((span) => (typeof span === 'string' ? { text: span } : span));
}

export function stripStyles(text: Inline): string {
  return listSpans(text)
    .map((span) => span.text)
    .join('');
}

/** The blocks that have content in a medium. `figure` blocks count as content only on pages. */
export function selectBlocks(blocks: readonly Block[], medium: Medium): readonly ContentBlock[] {
  return blocks.flatMap((block) => {
    if (block.kind === 'only') return block.media.includes(medium) ? selectBlocks(block.blocks, medium) : [];
    return hasContent(block, medium) ? [block] : [];
  });
}

function hasContent(block: ContentBlock, medium: Medium): boolean {
  const hasBlocks = 'blocks' in block && selectBlocks(block.blocks, medium).length > 0;
  if (block.kind === 'details') return hasBlocks && IN_FULL.includes(medium);
  if (block.kind === 'figure') return medium === 'page';
  if (block.kind === 'section') return hasBlocks || isEntry(block);
  if (block.kind === 'verdict') return true;
  if (block.kind === 'lanes') return medium !== 'page';
  if ('text' in block) return hasBlocks || stripStyles(block.text) !== '';
  if ('items' in block) return block.items.length > 0;
  if ('rows' in block) return block.rows.length > 0;
  if ('events' in block) return block.events.length > 0;
  if ('lines' in block) return block.lines.length > 0;
  return 'problems' in block ? block.problems.length > 0 : hasBlocks;
}

export function isEntry({ number, tag }: SectionBlock): boolean {
  return number !== undefined || tag !== undefined;
}
