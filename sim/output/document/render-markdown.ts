/** Renders a document as Markdown, for a pull request or the summary of a CI job. */
import { toExcerpt, toPrintable } from '../../text/printable.ts';
import { listSpans, selectBlocks, stripStyles } from './blocks.ts';
import type {
  Block,
  ContentBlock,
  Document,
  Inline,
  ItemBlock,
  SectionBlock,
  TableBlock,
} from './document.ts';
import { drawLanes } from './terminal/draw-lanes.ts';

const CHARACTERS_MAX = 500;

/** `level` is that of the title's heading. The default suits a comment. */
export function renderMarkdown({ title, blocks, rerun = '' }: Document, level = 4): string {
  const parts = [
    `${'#'.repeat(level)} ${escapeText(title)}`,
    ...renderBlocks([...blocks, { kind: 'command', label: 'Rerun', text: rerun }], level + 1),
  ];
  return `${parts.join('\n\n')}\n`;
}

function renderBlocks(blocks: readonly Block[], level: number): readonly string[] {
  return selectBlocks(blocks, 'markdown').flatMap((block) => renderBlock(block, level));
}

function renderBlock(block: ContentBlock, level: number): string | readonly string[] {
  switch (block.kind) {
    case 'answer':
    case 'aside':
      return renderBlocks(block.blocks, level);
    case 'section':
      return renderSection(block, level);
    case 'topic':
      return [`**${escapeText(block.title)}**`, ...renderBlocks(block.blocks, level)];
    case 'item':
      return renderItem(block, level);
    case 'verdict':
    case 'alert':
      return renderLabelled(block.label, block.text);
    case 'field':
      return [renderLabelled(block.label, block.text), ...renderBlocks(block.blocks, level)];
    case 'paragraph':
      return renderInline(block.text);
    case 'list':
      return renderList(block.items.map(renderInline), block.isNumbered);
    case 'table':
      return renderTable(block);
    case 'timeline':
      return renderList(block.events.map(({ time, text }) => `${escapeText(time)} ${renderInline(text)}`));
    case 'lanes':
      return renderFence(drawLanes(block.lanes, undefined, block).map(stripStyles), 'text');
    case 'changes':
      return block.items.map(({ place, text }) => `${escapeText(place)}: <code>${escapeText(text)}</code>`);
    case 'code':
      return renderFence(block.lines.map(stripStyles), block.language);
    case 'command':
      return [
        `<details><summary>${escapeText(block.label)}</summary>`,
        renderFence([block.text], 'sh'),
        '</details>',
      ];
    case 'problems':
      return renderList(
        block.problems.map(({ file, line, message }) => escapeText(`${file}:${line}: ${message}`)),
      );
    case 'details':
    case 'figure':
      return [];
  }
}

function renderSection({ title = '', number, tag, blocks }: SectionBlock, level: number): readonly string[] {
  if (stripStyles(title) === '') return renderBlocks(blocks, level);
  const heading = [
    '#'.repeat(Math.min(level, 6)),
    ...(number === undefined ? [] : [`${number}.`]),
    ...(tag === undefined ? [] : [`${escapeText(tag.text)}:`]),
    renderInline(title),
  ];
  return [heading.join(' '), ...renderBlocks(blocks, level + 1)];
}

/** Renders a list item. A mark such as + or - is escaped, because Markdown would start a nested list with it. */
function renderItem({ mark, text, blocks }: ItemBlock, level: number): string {
  const isNumbered = mark !== undefined && /^\d/.test(mark.text);
  const head = isNumbered ? `${mark.text} ` : '- ';
  const sign = mark === undefined || isNumbered ? '' : `&#${mark.text.charCodeAt(0)}; `;
  const lines = [sign + renderInline(text), ...renderBlocks(blocks, level)].join('\n\n').split('\n');
  return (
    head +
    lines.map((line, nth) => (nth === 0 || line === '' ? line : ' '.repeat(head.length) + line)).join('\n')
  );
}

function renderLabelled(label: string, text: Inline): string {
  return `${label === '' ? '' : `**${escapeText(label)}:**`} ${renderInline(text)}`.trim();
}

function renderList(items: readonly string[], isNumbered = false): string {
  return items.map((item, nth) => `${isNumbered ? `${nth + 1}.` : '-'} ${item}`).join('\n');
}

function renderTable({ columns, rows }: TableBlock): string {
  const lines = [
    columns.map(({ heading }) => escapeText(heading)),
    columns.map(({ holds }) => (holds === 'number' ? '--:' : ':--')),
    ...rows.map(({ cells: [first = '', ...others], role, mark, remark }) => {
      const name = renderInline([
        ...(mark ? [mark, ' '] : []),
        ...listSpans(first),
        ...(remark ? [' (', ...listSpans(remark), ')'] : []),
      ]);
      return [role === 'recommended' ? `**${name}**` : name, ...others.map(renderInline)];
    }),
  ];
  return lines.map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

/** The fence is longer than any run of backticks in the lines, so none of them can end it. */
function renderFence(lines: readonly string[], language = ''): string {
  const text = lines.map(toPrintable).join('\n');
  const longest = Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length));
  const fence = '`'.repeat(longest + 1);
  return `${fence}${language}\n${text}\n${fence}`;
}

/** Markdown has no colours, so losses are bold. */
function renderInline(text: Inline): string {
  return listSpans(text)
    .map(({ text: written, style, tone }) => {
      const escaped = escapeText(written);
      if (style === 'code') return `<code>${escaped}</code>`;
      return style === 'strong' || tone === 'lost' ? `**${escaped}**` : escaped;
    })
    .join('');
}

/** Special characters become numeric entities, except for underscores inside a word. */
function escapeText(text: string): string {
  return toExcerpt(text, CHARACTERS_MAX).replaceAll(
    /[\\`*{}[\]()<>#+!|~@&:$]|(?<=www)\.|(?<![A-Za-z\d])_|_(?![A-Za-z\d])/gi,
    // GitHub links an address even if it is spelt with entities, but not across an empty comment.
    (sign) => (sign === '.' ? '<!---->.' : `&#${sign.charCodeAt(0)};`),
  );
}
