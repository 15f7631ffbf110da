/** Finds a message by its id or its outcome, and shows its trace. */
import { capitalise, formatCounted, formatNumber } from '../../sim/text/phrases.ts';
import type { DecodedFlow } from '../data/flow.ts';
import type { TimeRange } from '../outcomes/time-range.ts';
import type { PageData } from '../page-data.ts';
import { formatDuration, formatSpan, formatTime } from '../page/format.ts';
import { type Html, html } from '../page/markup.ts';
import { renderTableHead } from '../page/table.ts';
import {
  findMessageById,
  findTraced,
  formatMessageId,
  hasStepWithin,
  pickFirstMessage,
} from '../trace/find-messages.ts';
import type { ChartData } from '../views/chart-data.ts';
import { type Child, getById, element, fill } from './dom.ts';
import { formatMessageFragment, formatSearchFragment, type MessageSearch } from '../trace/place.ts';
import { renderLegs } from './legs-view.ts';
import {
  type ChartFilter,
  type CountedKind,
  KINDS_WORST_FIRST,
  NO_FILTER,
  countRows,
  filterTimelines,
  isFiltering,
  listKinds,
} from '../outcomes/select.ts';
import { type ListedTable, findRows, selectCells, selectRanges } from '../outcomes/ranges.ts';
import type { MessageLists } from './message-list.ts';
import { nameFilter, nameKind, nameScope } from '../outcomes/words.ts';
import { renderSubscriberRows } from './trace-view.ts';
import { renderRootTable } from '../services/root-table.ts';
import type { KeyFigure } from '../page/key-metrics.ts';
import { hasInherited } from '../../sim/analysis/result/services.ts';
import { jobOutcomes } from '../../sim/analysis/result/job-outcomes.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { sumCells } from '../views/bursts.ts';
import { countServiceOutcome, listServiceFigures, selectServices } from '../services/selected-services.ts';
import { renderDamageList } from './damage-list.ts';

const LISTED_MAX = 100;
const OUTCOMES: readonly CountedKind[] = ['unprocessed', ...KINDS_WORST_FIRST];

export class LifeView {
  private readonly input = element('input', {
    type: 'search',
    'aria-label': 'Message id',
    autocomplete: 'off',
    spellcheck: 'false',
  });
  private readonly outcome = element('select', { 'aria-label': 'Outcome' });
  private readonly list = element('div', { class: 'found' });
  private readonly trace = element('div', { 'aria-live': 'polite' });
  /** The selected range, to which the list keeps; null for the whole run. */
  private range: TimeRange | null = null;
  private filter = NO_FILTER;
  /** The message that the reader has chosen. */
  private message: string | null = null;

  constructor(
    private readonly data: PageData,
    private readonly flow: DecodedFlow,
    private readonly chartData: ChartData & ListedTable,
    private readonly lists: MessageLists,
    /** Called when the reader changes the search. */
    private readonly onSearch: () => void,
  ) {
    if (flow.messages > 0) this.input.placeholder = formatMessageId(flow, 0);
    const form = element(
      'form',
      { class: 'controls', role: 'search' },
      element('label', {}, 'Message ', this.input),
      element('label', {}, 'or outcome ', this.outcome),
      element('button', { type: 'submit' }, 'Show'),
    );
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      this.submit();
    });
    for (const [used, other] of [
      [this.outcome, this.input],
      [this.input, this.outcome],
    ] as const)
      used.addEventListener('input', () => {
        other.value = '';
        this.showFound();
      });
    const one = flow.oneOf > 1 ? ` Of the others it samples one in ${formatNumber(flow.oneOf)}.` : '';
    const unit = flow.quantumUs > 1 ? ` Times are accurate to ${formatDuration(flow.quantumUs)}.` : '';
    fill(
      getById('life'),
      html`<h2>Trace a message</h2>`,
      flow.messages === 0
        ? html`<p class="lead">No message was published, so there is nothing to trace.</p>`
        : html`<p class="lead">
            The report traces
            ${flow.oneOf === 1 && flow.messages > 1 && !flow.hasBulk && 'all '}${formatCounted(flow.messages, 'message')}${flow.oneOf > 1 ? ', including examples of each cause.' : '.'}${one}${unit}
            ${flow.others.size > 0 && 'That includes the copies and outputs that consumers published.'}
          </p>`,
      flow.messages > 0 && form,
      this.list,
      this.trace,
    );
  }

  get search(): MessageSearch {
    const { message, input, outcome } = this;
    return { message, typed: message === null ? input.value.trim() : '', outcome: outcome.value };
  }

  /** Shows a message, or else those that match the search. Without either, it shows the worst affected one. */
  show({ message: id, typed, outcome }: MessageSearch, range: TimeRange | null, filter: ChartFilter): void {
    this.range = range;
    this.filter = filter;
    this.message = id;
    this.input.value = id ?? typed;
    this.fillMenu(outcome);
    if (id === null) {
      this.listFound();
      return typed === '' && this.outcome.value === '' ? this.begin() : fill(this.trace);
    }
    const message = findMessageById(this.flow, id);
    if (message === -1) {
      const rows = findRows(this.chartData, id);
      if (rows.length > 0) {
        fill(this.list);
        return fill(
          this.trace,
          html`<p class="cut">${id}: The report has no steps of this message.</p>`,
          renderRootTable(this.data.services, this.chartData, id),
          renderSubscriberRows(rows, this.chartData.timelines),
        );
      }
      const holds =
        this.flow.oneOf > 1
          ? 'This message is not in the sample that the report traces.'
          : 'No message has this id.';
      fill(this.trace, html`<p class="cut">${id}: ${holds}</p>`);
      return this.listFound();
    }
    fill(this.list);
    fill(this.trace, ...this.renderLife(message));
  }

  /** Shows the worst affected message, for readers who have not chosen a message. */
  private begin(): void {
    const { flow, filter } = this;
    const { cells } = filterTimelines(this.chartData.timelines, filter);
    // The fates of the flow are those of the whole run.
    const begin = pickFirstMessage(isFiltering(filter) ? { ...flow, fates: [] } : flow, cells);
    if (begin === null || (isFiltering(filter) && !begin.isAffected)) return fill(this.trace);
    const { message, isAffected } = begin;
    const words = isAffected ? 'Here is one of the worst affected messages:' : 'Here is a typical message:';
    fill(this.trace, html`<p class="lead">${words}</p>`, ...this.renderLife(message));
  }

  private submit(): void {
    const typed = this.input.value.trim();
    const id = this.findId(typed);
    if (id === undefined) {
      this.showFound();
      this.list.querySelector('a')?.focus();
    } else if (id !== this.message) location.hash = formatMessageFragment(id);
  }

  /** The id that was typed, in the case of its publisher's name. Undefined if no message has it. */
  private findId(typed: string): string | undefined {
    const dash = typed.lastIndexOf('-');
    const name = typed.slice(0, dash).toLowerCase();
    const spellings = this.flow.publishers
      .filter((publisher) => publisher.toLowerCase() === name)
      .map((publisher) => publisher + typed.slice(dash));
    return [typed, ...spellings].find(
      (id) => findMessageById(this.flow, id) !== -1 || findRows(this.chartData, id).length > 0,
    );
  }

  private showFound(): void {
    this.message = null;
    fill(this.trace);
    this.listFound();
    this.onSearch();
  }

  /** The graph's counts, if the filter selects inherited damage. Otherwise the rows answer, which can follow a zoom. */
  private listFigures(): readonly Pick<KeyFigure, 'name' | 'label' | 'value' | 'entries'>[] {
    const graph = this.data.services?.graph;
    const nodes = selectServices(graph, this.filter);
    if (!nodes.some(hasInherited)) return [];
    const kinds = listKinds(this.chartData.timelines.groups);
    const missed = jobOutcomes.flatMap((outcome) =>
      outcome !== 'duplicates' && kinds.includes(outcome)
        ? {
            name: outcome,
            label: capitalise(nameKind(outcome, this.chartData)),
            ...countServiceOutcome(graph!, nodes, outcome),
          }
        : [],
    );
    return [...listServiceFigures(graph!, nodes).filter(({ entries }) => entries), ...missed];
  }

  /** The chosen outcome stays in the menu under every filter. */
  private fillMenu(chosen: string): void {
    const { chartData, filter, outcome } = this;
    const { groups } = chartData.timelines;
    const figures = this.listFigures();
    const kinds = OUTCOMES.filter(
      (kind) =>
        figures.every(({ name }) => name !== kind) &&
        (kind === chosen || (figures.length === 0 && listKinds(groups).includes(kind))),
    );
    const entries = [
      ...figures.map(({ name, label, value }) => [name, `${label.toLowerCase()} (${value})`]),
      ...kinds.map((kind) => [
        kind,
        `${nameKind(kind, chartData)} (${formatNumber(countRows(groups, kind, filter))})`,
      ]),
    ];
    const options = entries.map(([value, text]) =>
      element('option', { value, selected: value === chosen }, text),
    );
    fill(outcome, element('option', { value: '' }, 'any outcome'), ...options);
  }

  /** Says how the list of a range relates to the count of the whole run, and to those in the lanes. */
  private describeRange(kind: CountedKind, range: TimeRange): string {
    const { filter, chartData } = this;
    const { timelines } = chartData;
    const total = formatNumber(countRows(timelines.groups, kind, filter));
    const opening = `The whole run has ${total}. Listed are only those that`;
    if (kind === 'redelivered') return `${opening} were redelivered from ${formatSpan(range)}.`;
    const [had, published] = [{ ...range }, { published: range }].map((period) =>
      sumCells(selectCells(timelines, { kind, filter, ...period })),
    );
    const hasBoth = filterTimelines(timelines, filter).published.some((cell) => cell.kind === kind);
    return hasBoth
      ? `${opening} had this outcome from ${formatSpan(range)} (${formatNumber(had!)}), or were published in that range (${formatNumber(published!)}).`
      : `${opening} were published or had this outcome from ${formatSpan(range)}.`;
  }

  /** Lists the messages with the chosen outcome, or else the traced ones whose ids contain the typed text. */
  private listFound(): void {
    const typed = this.input.value.trim();
    const kind = OUTCOMES.find((each) => each === this.outcome.value);
    const { range, filter } = this;
    const wholeRun = html`<a href="${formatSearchFragment(this.search, { zoom: null, filter })}"
      >Show the whole run</a
    >`;
    const figure = this.listFigures().find(({ name }) => name === this.outcome.value);
    if (figure) {
      const list = renderDamageList(`${figure.label} ${nameScope(filter)}`, figure.entries!, this.data);
      return fill(this.list, range && html`<p class="cut">These are of the whole run.</p>`, list);
    }
    if (kind !== undefined) {
      const scope = range && html`<p class="cut">${this.describeRange(kind, range)} ${wholeRun}</p>`;
      return fill(
        this.list,
        scope,
        this.lists.render({ kind, filter, ...(range && { ...range, published: range }) }),
      );
    }
    if (typed === '' && range === null) return fill(this.list);
    const within = range !== null && html` with a step from ${formatSpan(range)}. ${wholeRun}`;
    const ranges = isFiltering(filter) ? selectRanges(this.chartData, { kind: 'any', filter }) : undefined;
    const { messages, total } = this.matching(typed, ranges ? findTraced(this.flow, ranges) : undefined);
    const whose = ranges && markUpNames(` of ${nameFilter(filter)}`);
    if (total === 0)
      return fill(this.list, html`<p class="cut">No message${whose}${within || ' matches.'}</p>`);
    fill(
      this.list,
      ranges === null &&
        html`<p class="cut">
          These are of all clients and queues, because the report has no room for the rows of the filter.
        </p>`,
      html`<p>
          ${formatCounted(total, 'message')}${whose}${total > messages.length && `, the first ${messages.length}`}${within}
        </p>
        <div class="scroll tall" tabindex="0">
          <table>
            ${renderTableHead('message', 'published', 'outcome', 'steps')}
            <tbody>
              ${messages.map((message) => this.foundRow(message))}
            </tbody>
          </table>
        </div>`,
    );
  }

  private matching(
    typed: string,
    among?: ReadonlySet<number>,
  ): { messages: readonly number[]; total: number } {
    const { flow, range } = this;
    const messages: number[] = [];
    let total = 0;
    for (let message = 0; message < flow.messages; message += 1) {
      if (among?.has(message) === false) continue;
      if (range !== null && !hasStepWithin(flow, message, range)) continue;
      if (typed !== '' && !formatMessageId(flow, message).toLowerCase().includes(typed.toLowerCase()))
        continue;
      total += 1;
      if (messages.length < LISTED_MAX) messages.push(message);
    }
    return { messages, total };
  }

  private foundRow(message: number): Html {
    const { flow } = this;
    const id = formatMessageId(flow, message);
    const kinds = flow.coursesOf[flow.course[message]!] ?? [];
    const outcomes = new Set(findRows(this.chartData, id).map(({ outcome }) => outcome));
    const last = flow.kinds[kinds.at(-1) ?? 0];
    const words = [...outcomes].join(', ') || `last: ${last?.process ?? ''} ${last?.what ?? ''}`;
    return html`<tr>
      <td>
        <a href="${formatMessageFragment(id)}"><code>${id}</code></a>
      </td>
      <td class="n">${formatTime(Math.max(0, flow.timesUs[flow.start[message]!]!))}</td>
      <td>${words}</td>
      <td class="n">${kinds.length}</td>
    </tr>`;
  }

  private renderLife(message: number): readonly Child[] {
    const setting = { ...this.chartData, events: this.data.events };
    const neighbour = (by: number, label: string): Html | false => {
      const other = message + by;
      if (other < 0 || other >= this.flow.messages) return false;
      const name = formatMessageId(this.flow, other);
      return html`<a href="${formatMessageFragment(name)}">${label} ${name}</a>`;
    };
    return [
      html`<div class="controls">
        <h3 class="life-of">Trace of <code>${formatMessageId(this.flow, message)}</code></h3>
        ${neighbour(-1, '◀')} ${neighbour(1, '▶')}
      </div>`,
      renderRootTable(this.data.services, this.chartData, formatMessageId(this.flow, message)),
      ...renderLegs(this.flow, message, setting),
    ];
  }
}
