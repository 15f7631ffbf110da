/** Shows the trace of a message: its rows with their lifelines, and the state of the copies at the selected row. */
import { formatCounted, listFew } from '../../sim/text/phrases.ts';
import { formatTime } from '../page/format.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { type Html, html } from '../page/markup.ts';
import { chooseTextColour } from '../page/palette.ts';
import { covers } from '../replay/periods.ts';
import type { FollowedStep } from '../trace/copies.ts';
import type { TraceDecision } from '../trace/decisions.ts';
import { getLast, type TraceRow } from '../trace/fold.ts';
import { Lifelines } from '../trace/lifelines.ts';
import { describeFold, describeRow } from '../trace/row-words.ts';
import { formatCopies, renderState } from '../trace/state.ts';
import type { TraceSetting } from '../trace/steps.ts';
import { listTraceRows, type MessageTrace } from '../trace/trace.ts';
import { element, fill, whenClicked } from './dom.ts';
import { formatMomentFragment } from '../trace/place.ts';
import { renderRuleLink } from './rule-card.ts';
import type { MessageRow } from '../outcomes/ranges.ts';
import type { MessageTimelines } from '../../sim/output/report-data/format/run-report.ts';
import { hasLane } from '../../sim/output/report-data/format/result-lanes.ts';
import { chooseTimelineTone } from '../../sim/output/document/tone.ts';
import { nameSubscriber } from '../outcomes/words.ts';
import { renderDataTable } from '../page/table.ts';

/** The most copies that get a button of their own. */
const FOLLOWED_MAX = 12;
const EARLIER_FAULTS_MAX = 3;

interface ShownRow {
  readonly row: TraceRow;
  /** The number of opened rows around this one. */
  readonly depth: number;
}

export class TraceView {
  readonly element = element('div', { class: 'trace' });
  private readonly body = element('tbody');
  private readonly state = element('div', {
    class: 'trace-state',
    role: 'group',
    'aria-label': 'State after the selected step',
    tabindex: 0,
  });
  private readonly lifelines: Lifelines;
  private readonly opened = new Set<TraceRow>();
  private rows: readonly TraceRow[] = [];
  private shown: readonly ShownRow[] = [];

  constructor(
    private readonly trace: MessageTrace,
    private readonly setting: TraceSetting,
  ) {
    this.lifelines = new Lifelines(trace, setting);
    const table = element('table', { class: 'steps', style: `--count:${trace.lifelines.length}` });
    fill(table, this.renderCaption(), this.renderHead(), this.body);
    fill(
      this.element,
      renderSubscriberRows(trace.rows, setting.timelines),
      this.renderEarlierFaults(),
      trace.copies > 1 && this.renderCopyButtons(),
      element('div', { class: 'trace-body' }, table, this.state),
    );
    whenClicked(this.element, 'copy-number', (copy) => this.follow(Number(copy)));
    whenClicked(this.body, 'row', (nth) => this.select(Number(nth)));
    whenClicked(this.body, 'fold', (nth) => this.toggle(Number(nth)));
    this.body.addEventListener('keydown', (event) => this.move(event));
    this.follow(0);
  }

  /** Shows the steps of one copy, or of all for 0. */
  private follow(copy: number): void {
    for (const button of this.element.querySelectorAll('[data-copy-number]'))
      button.setAttribute('aria-pressed', String(button.getAttribute('data-copy-number') === String(copy)));
    this.rows = listTraceRows(this.trace, copy);
    this.draw();
    const tones = this.shown.map((each) => this.listDecisions(each).map(({ tone }) => tone));
    const lost = tones.findIndex((each) => each.includes('lost'));
    const decisive = lost === -1 ? tones.findIndex(({ length }) => length > 0) : lost;
    this.select(decisive === -1 ? tones.length - 1 : decisive);
  }

  private toggle(nth: number): void {
    const { row } = this.shown[nth]!;
    if (!this.opened.delete(row)) this.opened.add(row);
    this.draw();
    this.select(nth);
    this.body.rows[nth]!.querySelector<HTMLElement>('[data-fold]')!.focus();
  }

  private move(event: KeyboardEvent): void {
    const by = ['ArrowUp', '', 'ArrowDown'].indexOf(event.key) - 1;
    const from = event.target instanceof Element ? event.target.closest('tr')?.sectionRowIndex : undefined;
    if (Math.abs(by) !== 1 || from === undefined || this.shown[from + by] === undefined) return;
    event.preventDefault();
    this.select(from + by);
    this.body.rows[from + by]!.querySelector('button')!.focus();
  }

  private select(nth: number): void {
    for (const row of this.body.rows) {
      const isSelected = row.sectionRowIndex === nth;
      row.classList.toggle('is-selected', isSelected);
      row.querySelector('button')!.setAttribute('aria-current', isSelected ? 'step' : 'false');
    }
    fill(this.state, renderState(this.trace, getLast(this.shown[nth]!.row), this.setting));
  }

  private draw(): void {
    const unfold = (rows: readonly TraceRow[], depth: number): readonly ShownRow[] =>
      rows.flatMap((row) => [{ row, depth }, ...(this.opened.has(row) ? unfold(row.parts, depth + 1) : [])]);
    this.shown = unfold(this.rows, 0);
    fill(this.body, html`${this.shown.map((each, nth) => this.renderRow(each, nth))}`);
  }

  /** Lifelines also show the effects of the events that a closed row includes. */
  private findEnd(row: TraceRow): FollowedStep {
    return getLast(row.kind === 'context' && !this.opened.has(row) ? row.parts.at(-1)! : row);
  }

  private listDecisions({ row, depth }: ShownRow): readonly TraceDecision[] {
    if (depth > 0 || row.kind !== 'act') return [];
    return this.trace.decisions.filter(({ index }) => row.steps.some((step) => step.index === index));
  }

  private renderRow(shown: ShownRow, nth: number): Html {
    const { row, depth } = shown;
    const { trace } = this;
    const step = getLast(row);
    const { sentence, arrows } = describeRow(row, trace.steps, this.setting);
    const before = this.shown[nth - 1];
    const { marks, isCrowded } = this.lifelines.drawPiece(
      this.findEnd(row),
      before && this.findEnd(before.row),
      arrows,
    );
    const isPlain = row.kind === 'act' || row.kind === 'repeat';
    const copies = (row.kind === 'repeat' ? row.parts : [row])
      .map((each) => getLast(each).copy)
      .filter(Boolean);
    const classes = [
      step.isContext && row.kind !== 'stretch' && 'is-context',
      depth > 0 && 'is-part',
      isCrowded && 'has-roles',
    ];
    return html`<tr class="${classes.filter(Boolean).join(' ')}" data-row="${nth}" style="--depth:${depth}">
      <td><button type="button">${step.timeUs < 0 ? 'start' : formatTime(step.timeUs)}</button></td>
      <td class="lifelines" aria-hidden="true">${marks}</td>
      <td>
        ${isPlain && trace.queues.length > 1 && step.copy > 0 && html`<span class="chip">${step.queue}</span>`}
        ${isPlain && trace.copies > 1 && copies.length > 0 && html`<span class="chip">${formatCopies(copies)}</span>`}
        ${markUpNames(sentence)}.
        ${row.parts.length === 0 && step.rule !== undefined && depth > 0 && renderRuleLink(step.rule)}
        ${row.parts.length > 0 && renderFoldButton(row, nth, this.opened.has(row))}
        ${this.listDecisions(shown).map((decision) => renderDecision(decision, trace))}
      </td>
    </tr>`;
  }

  /** The rows begin with the publish, so they lack the faults that were already in effect. */
  private renderEarlierFaults(): Html | false {
    const faults = this.setting.faults.filter((fault) => covers(fault, this.trace.steps[0]!.timeUs));
    return (
      faults.length > 0 &&
      html`<p class="earlier-faults">
        In effect when it was published:
        ${faults.slice(-EARLIER_FAULTS_MAX).map(({ label, fromUs }) => html`<i>${markUpNames(label)}</i> (at ${formatTime(fromUs)}). `)}
        ${faults.length > EARLIER_FAULTS_MAX && `The Timeline tab has ${formatCounted(faults.length - EARLIER_FAULTS_MAX, 'more fault')}.`}
      </p>`
    );
  }

  private renderHead(): Html {
    return html`<thead>
      <tr>
        <th scope="col">time</th>
        <th scope="col" class="lifelines">${this.lifelines.renderHeadings()}</th>
        <th scope="col">what happened</th>
      </tr>
    </thead>`;
  }

  private renderCaption(): Html {
    const { queues } = this.trace;
    return html`<caption>
      A lifeline is thick while its node holds the message, and dotted while it does not run. A dashed arrow
      is an answer. ${queues.length > 1 && html`Roles are those in queue <code>${queues[0]}</code>.`} Select a
      step to see the state after it.
    </caption>`;
  }

  private renderCopyButtons(): Html {
    const copies = Array.from({ length: Math.min(this.trace.copies, FOLLOWED_MAX) + 1 }, (_, copy) => copy);
    return html`<div class="controls" role="group" aria-label="Follow a copy">
      Follow
      ${copies.map((copy) => html`<button type="button" data-copy-number="${copy}">${copy === 0 ? `all ${this.trace.copies} copies` : `copy ${copy}`}</button>`)}
    </div>`;
  }
}

/** The sentence of an act already tells all of its steps, so their number would only distract. */
function renderFoldButton(row: TraceRow, nth: number, isOpen: boolean): Html {
  const words = describeFold(row);
  return html`<button
    type="button"
    data-fold="${nth}"
    aria-expanded="${String(isOpen)}"
    aria-label="${words}"
  >
    ${row.kind !== 'act' && words}
  </button>`;
}

function renderDecision(
  { index, name, tone, why, fate }: TraceDecision,
  { steps, rows }: MessageTrace,
): Html {
  const rules = (fate === null ? [steps[index]!.rule] : [fate.hazard, fate.rule]).filter(Boolean) as string[];
  const subscribers = rows
    .filter(
      ({ outcome, group }) =>
        outcome === name && group.queue !== '' && (!fate?.queue || fate.queue === group.queue),
    )
    .map(({ group }) => nameSubscriber(group));
  return html`<p class="fate-box" style="--fate:var(--${chooseTextColour(tone)})">
    <b>${name}</b>
    ${subscribers.length > 0 && markUpNames(`for ${listFew(subscribers, 'subscribers')}:`)}
    ${markUpNames(why)}. ${rules.map((rule) => html`${renderRuleLink(rule)} `)}
    ${
      fate !== null &&
      fate.messages > 1 &&
      html`It is part of a burst starting at
        <a href="${formatMomentFragment(fate.timeUs)}">${formatTime(fate.timeUs)}</a>.`
    }
  </p>`;
}

/** The rows of one message in the table of outcomes. */
export function renderSubscriberRows(
  rows: readonly MessageRow[],
  { causes }: MessageTimelines,
): Html | false {
  return (
    rows.length > 0 &&
    html`<div class="message-list">
      ${renderDataTable(
        'Outcome by subscriber',
        ['subscriber', 'queue', 'outcome', { numbers: 'deliveries' }, { numbers: 'processed' }, 'cause'],
        rows.map(({ group, outcome, deliveries, processed }) => [
          group.consumers.join(', ') || 'no consumer',
          group.queue,
          hasLane(group.kind)
            ? html`<b style="color:var(--${chooseTextColour(chooseTimelineTone(group.kind))})">${outcome}</b>`
            : outcome,
          deliveries,
          processed,
          markUpNames(causes[group.cause]!.sentence),
        ]),
      )}
    </div>`
  );
}
