/** Renders blocks as HTML. `render-page.ts` puts a whole document into its frame. */
import { isEntry, listSpans, selectBlocks, stripStyles } from '../../sim/output/document/blocks.ts';
import type {
  Block,
  ContentBlock,
  DetailsBlock,
  FieldBlock,
  Inline,
  ItemBlock,
  SectionBlock,
  TableBlock,
  TableRow,
  TextSpan,
  TextTone,
  TimelineBlockEvent,
  TopicBlock,
  VerdictBlock,
} from '../../sim/output/document/document.ts';
import { type HtmlContent, type Html, html } from './markup.ts';
import { bindUnits } from './format.ts';
import { markUpNames } from './mark-up-names.ts';
import { chooseTextColour } from './palette.ts';
import { hasLongWord } from './table.ts';

export interface HtmlScope {
  /** The drawing of each figure, by its name. */
  readonly figures?: Readonly<Record<string, HtmlContent>>;
  /** True if the page can apply the change of a step, or of a row in a table. */
  readonly triesChanges?: boolean;
  /** The level of the next heading; 1 on the first screen. */
  readonly level?: number;
  readonly isNested?: boolean;
}

/** A longer headline gets smaller type. */
const HEADLINE_CHARACTERS_MAX = 72;
/** A table with more columns becomes a list on a phone. */
const PHONE_COLUMNS_MAX = 3;
/** A table of choices with more columns also becomes a list in one half of a page. */
const HALF_PAGE_COLUMNS_MAX = 6;

/** The marks of what a step gains and costs. */
const SIGNS: Readonly<Partial<Record<TextTone, { readonly name: string; readonly text: string }>>> = {
  good: { name: 'gain', text: '+' },
  bad: { name: 'cost', text: '−' },
};

export function renderHtml(blocks: readonly Block[], scope: HtmlScope = {}): Html {
  const selected = selectBlocks(blocks, 'page');
  const parts: HtmlContent[] = [];
  let run: HtmlContent[] = [];
  // Neighbouring fields share a list, and neighbouring folds a frame.
  for (const [nth, block] of selected.entries()) {
    run.push(renderBlock(block, scope));
    if (selected[nth + 1]?.kind === block.kind) continue;
    if (block.kind === 'field') parts.push(html`<dl class="fields">${run}</dl>`);
    else if (block.kind === 'details' && !scope.isNested) parts.push(html`<div class="more">${run}</div>`);
    else parts.push(run);
    run = [];
  }
  return html`${parts}`;
}

function renderBlock(block: ContentBlock, scope: HtmlScope): HtmlContent {
  switch (block.kind) {
    case 'answer':
      return renderFirstScreen(selectBlocks(block.blocks, 'page'), { ...scope, isNested: true });
    case 'aside':
      return renderHtml(block.blocks, scope);
    case 'section':
      return renderSection(block, scope);
    case 'topic':
      return renderTopic(block, scope);
    case 'item':
      return renderItem(block, scope);
    case 'details':
      return renderDetails(block, scope);
    case 'verdict':
      return renderVerdict(block, scope);
    case 'alert':
      return html`<div class="alert"><b>${block.label}</b> ${renderInline(block.text)}</div>`;
    case 'field':
      return renderField(block, scope);
    case 'paragraph':
      return html`<p class="prose">${renderInline(block.text)}</p>`;
    case 'list': {
      const items = block.items.map((item) => html`<li>${renderInline(item)}</li>`);
      return block.isNumbered
        ? html`<ol class="prose">
            ${items}
          </ol>`
        : html`<ul class="prose">
            ${items}
          </ul>`;
    }
    case 'table':
      return renderTable(block, scope);
    case 'timeline':
      if (block.isLengths) return renderLengths(block.events);
      return html`<ol class="chain${block.isPinned && ' is-pinned'}">
        ${block.events.map(renderEvent)}
      </ol>`;
    case 'changes':
      // The script of the page adds the buttons.
      return html`<dl class="to-copy">
        ${block.items.map(
          ({ placeInWords, text, isProse }) =>
            html`<dt>${placeInWords}</dt>
              <dd>${isProse ? html`<span>${markUpNames(text)}</span>` : html`<code>${text}</code>`}</dd>`,
        )}
      </dl>`;
    case 'code':
      return html`<pre class="listing">${block.lines.map(stripStyles).join('\n')}</pre>`;
    case 'command':
      return html`<p><code class="command">${block.text}</code></p>`;
    case 'problems':
      return block.problems.map(({ file, line, message }) => html`<p>${file}:${line}: ${message}</p>`);
    case 'lanes':
      return false;
    case 'figure':
      return scope.figures?.[block.name];
  }
}

/** If a figure comes before the aside, everything up to that figure spans the page. */
function renderFirstScreen(blocks: readonly ContentBlock[], scope: HtmlScope): Html {
  const side = blocks.findIndex(({ kind }) => kind === 'aside');
  const end = blocks.findLastIndex(({ kind }, nth) => kind === 'figure' && (side === -1 || nth < side)) + 1;
  const opening = blocks.slice(0, end);
  if (!opening.some(({ kind }) => kind === 'verdict')) return renderColumns(blocks, scope);
  return html`<div class="opening say">${renderHtml(opening, { ...scope, level: 1 })}</div>
    ${renderColumns(blocks.slice(end), scope)}`;
}

/**
 * The blocks before the aside are the text beside it, except for the results of a fix, which fill the room under it. A
 * figure after the aside spans the page, and the rest goes below.
 */
function renderColumns(blocks: readonly ContentBlock[], scope: HtmlScope): Html {
  const side = blocks.find(({ kind }) => kind === 'aside');
  const end = side === undefined ? blocks.length : blocks.indexOf(side);
  const after = blocks.slice(end + 1);
  const results = blocks.slice(0, end).findIndex(isTopicWithTable);
  const textEnd = side === undefined || results === -1 ? end : results;
  const render = (part: readonly Block[]): Html => renderHtml(part, scope);
  const time = render(after.filter(({ kind }) => kind === 'figure'));
  const hasTime = time.text !== '';
  return html`<section class="first-screen${hasTime && ' has-time'}">
    <div class="say">${renderHtml(blocks.slice(0, textEnd), { ...scope, level: 1 })}</div>
    <div class="picture">${side && render([side, ...blocks.slice(textEnd, end)])}</div>
    ${hasTime && html`<div class="time">${time}</div>`}
    <div class="tried">
      ${render(after.filter(({ kind }) => kind === 'table'))}
      <div>${render(after.filter(({ kind }) => kind !== 'table' && kind !== 'figure'))}</div>
    </div>
  </section>`;
}

function isTopicWithTable(block: ContentBlock): boolean {
  return block.kind === 'topic' && block.blocks.some(({ kind }) => kind === 'table');
}

function renderVerdict(verdict: VerdictBlock, { level = 2 }: HtmlScope): Html {
  const { label, tone, text, headline = text } = verdict;
  const badge = renderBadge(label, tone);
  if (level > 1) return html`<h${level} class="entry-title">${badge} ${renderInline(headline)}</h${level}>`;
  const isLong = headline.length > HEADLINE_CHARACTERS_MAX;
  return html`${badge}<h1${isLong && html` class="long"`}>${renderInline(headline)}</h1>`;
}

function renderBadge(label: string, tone: TextTone): Html {
  return html`<span class="severity" style="background:var(--${chooseTextColour(tone)})">${label}</span>`;
}

function renderSection(section: SectionBlock, scope: HtmlScope): Html {
  const { title = '', number, tag, id, blocks } = section;
  const idAttribute = id !== undefined && html`id="${id}"`;
  if (title === '') return html`<div class="group" ${idAttribute}>${renderHtml(blocks, scope)}</div>`;
  const level = Math.max(2, scope.level ?? 2);
  const heading = [tag && renderBadge(tag.text, tag.tone), ' ', number && `${number}. `, renderInline(title)];
  return html`<section class="${isEntry(section) ? 'entry' : 'part'}" ${idAttribute}>
    <h${level} class="${isEntry(section) && 'entry-title'}">${heading}</h${level}>
    ${renderHtml(blocks, { ...scope, level: level + 1, isNested: true })}
  </section>`;
}

function renderDetails({ title, summary = '', id, blocks }: DetailsBlock, scope: HtmlScope): Html {
  // Browsers open a folded part if the address names something inside.
  return html`<details class="${scope.isNested ? 'inner' : 'fold'}">
    <summary><span>${title}</span> <small>${markUpNames(summary)}</small></summary>
    <div ${id !== undefined && html`id="${id}"`}>${renderHtml(blocks, { ...scope, isNested: true })}</div>
  </details>`;
}

function renderTopic({ title, tone, blocks }: TopicBlock, scope: HtmlScope): Html {
  const level = Math.max(2, scope.level ?? 2);
  return html`<section class="topic${tone && ` has-${tone}`}">
    <h${level} class="topic-title">${markUpNames(title)}</h${level}>
    ${renderHtml(blocks, { ...scope, level: level + 1, isNested: true })}
  </section>`;
}

/** Renders a problem, a step, a gain or a cost. The report's script makes items with `data-problems` selectable. */
function renderItem({ mark, text, blocks, set, problems }: ItemBlock, scope: HtmlScope): Html {
  const keys = problems && problems.length > 0 && html`data-problems="${JSON.stringify(problems)}"`;
  const sign = SIGNS[mark?.tone ?? 'muted'];
  const lead = sign
    ? html`<b class="mark" role="img" aria-label="${sign.name}:">${sign.text}</b>`
    : mark && html`<b class="mark">${renderSpan(mark)}</b>`;
  const line = text !== '' && html`<p>${renderTryButton(set, scope)}${lead} ${renderInline(text)}</p>`;
  const kind = sign?.name ?? (mark && 'step') ?? (problems && 'problem');
  return html`<div class="item${kind && ` is-${kind}`}" ${keys}>${line}${renderHtml(blocks, scope)}</div>`;
}

function renderTryButton(set: readonly string[] = [], { triesChanges }: HtmlScope): HtmlContent {
  if (!triesChanges || set.length === 0) return false;
  return html`<button type="button" data-set="${JSON.stringify(set)}">Try it</button>`;
}

function renderField({ label, text, blocks }: FieldBlock, scope: HtmlScope): Html {
  return html`<dt>${label}</dt>
    <dd>${renderInline(text)}${renderHtml(blocks, { ...scope, isNested: true })}</dd>`;
}

function renderEvent({ time, text, source = '', remark = '' }: TimelineBlockEvent): Html {
  const note = `${remark} ${source}`.trim();
  return html`<li>
    <time>${time}</time> <span>${renderInline(text)}${note !== '' && html` <small>${note}</small>`}</span>
  </li>`;
}

/** Lists the parts of a wait, each with a bar that shows its place in the whole. */
function renderLengths(parts: readonly TimelineBlockEvent[]): Html {
  const sum = (count: number): number =>
    parts.slice(0, count).reduce((total, { seconds = 0 }) => total + seconds, 0);
  const toPercent = (count: number): number => Math.round((100 * sum(count)) / (sum(parts.length) || 1));
  const renderPart = ({ time, text }: TimelineBlockEvent, nth: number): Html =>
    html`<li>
      <i style="--from:${toPercent(nth)}%;--to:${toPercent(nth + 1)}%"></i><b>${time}</b>
      <span>${renderInline(text)}</span>
    </li>`;
  return html`<ol class="wait-parts">
    ${parts.map(renderPart)}
  </ol>`;
}

function renderTable(table: TableBlock, scope: HtmlScope): Html {
  const { columns, rows, isChoice, isMatrix, isByMeasure } = table;
  const stacks = !isMatrix && columns.length > PHONE_COLUMNS_MAX;
  const isSame = (figures: readonly Inline[]): boolean =>
    isByMeasure === true && figures.length > 1 && new Set(figures.map(stripStyles)).size === 1;
  const renderRow = ({ cells: [first = '', ...others], role, mark, set }: TableRow): Html =>
    html`<tr class="${role ?? (isSame(others) && 'is-same')}">
      <th scope="row" class="${hasLongWord(stripStyles(first)) && 'breaks'}">
        ${mark && renderSpan(mark)} ${renderInline(first)} ${renderTryButton(set, scope)}
      </th>
      ${others.map((cell, nth) => {
        const { holds, heading } = columns[nth + 1]!;
        const kind = holds === 'number' ? 'n' : hasLongWord(stripStyles(cell)) && 'breaks';
        const head = stacks && heading !== '' && html`data-head="${heading}"`;
        return html`<td class="${kind}" ${head}>${renderInline(cell)}</td>`;
      })}
    </tr>`;
  const isHeading = ({ cells }: TableRow): boolean =>
    isByMeasure === true && columns.length > 1 && cells.slice(1).every((cell) => cell === '');
  const renderHeading = ({ cells: [text = ''] }: TableRow): Html =>
    html`<tr class="heading">
      <td colspan="${columns.length}">${renderInline(text)}</td>
    </tr>`;
  const renderRemark = ({ remark = '' }: TableRow): HtmlContent =>
    remark.length > 0 &&
    html`<tr class="remark">
      <td colspan="${columns.length}">${renderInline(remark)}</td>
    </tr>`;
  const head = columns.map(({ heading, holds }) =>
    heading === ''
      ? html`<td></td>`
      : html`<th scope="col" class="${holds === 'number' && 'numbers'}">${heading}</th>`,
  );
  const plainClass = stacks ? 'grid stacks' : ['grid', isMatrix && ' matrix'];
  const choiceClass = [
    'choices-tried',
    stacks && ' is-wide',
    columns.length > HALF_PAGE_COLUMNS_MAX && ' is-widest',
  ];
  return html`<div class="scroll" tabindex="0">
    <table class="${isChoice ? choiceClass : plainClass}">
      ${
        columns.some(({ heading }) => heading !== '') &&
        html`<thead>
          <tr>
            ${head}
          </tr>
        </thead>`
      }
      <tbody>
        ${rows.map((row) => [isHeading(row) ? renderHeading(row) : renderRow(row), renderRemark(row)])}
      </tbody>
    </table>
  </div>`;
}

export function renderInline(text: Inline): Html {
  return html`${listSpans(text).map(renderSpan)}`;
}

function renderSpan({ text, style, tone, link, view }: TextSpan): HtmlContent {
  if (text === '') return null;
  const prose = markUpNames(bindUnits(text));
  let content = style === 'code' ? html`<code>${text}</code>` : prose;
  if (style === 'strong' || style === 'lead') content = html`<b>${content}</b>`;
  if (tone !== undefined)
    content = html`<span style="color:var(--${chooseTextColour(tone)})">${content}</span>`;
  if (view !== undefined)
    return html`<a class="opens" href="?${view.query}" aria-label="${view.name}: ${text}">${content}</a>`;
  return link === undefined ? content : html`<a href="#${link}">${content}</a>`;
}
