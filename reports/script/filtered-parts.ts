/** Redraws what a filter changes beside the lanes: key figures, subscribers, key events and affected messages. */
import { renderRuleLink } from './rule-card.ts';
import { formatTime } from '../page/format.ts';
import type { ChartData, ChartedEvent, TimeRange } from '../views/chart-data.ts';
import { type ChartFilter, NO_FILTER, isFiltering, passesFilter } from '../outcomes/select.ts';
import { type KeyFigure, renderKeyFigures } from '../page/key-metrics.ts';
import { button, element, fill, getById, readJson } from './dom.ts';
import { filterChartData } from '../views/filter.ts';
import { filterFigures } from '../sections/counted-figures.ts';
import { formatMomentFragment } from '../trace/place.ts';
import { html } from '../page/markup.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { nameFilter, renderOpener } from '../outcomes/words.ts';
import { renderAffected, renderCountingEvent } from '../sections/message-causes.ts';
import type { ServiceGraph } from '../../sim/core/analysis/result/services.ts';
import { describeInheritedDamage } from '../../sim/core/analysis/words/inherited-damage.ts';

const INHERITED_MAX = 3;

export class FilteredParts {
  private readonly figures = readJson('figure-data') as readonly (readonly KeyFigure[])[];
  private readonly note = element('p', {
    class: 'filter-note',
    role: 'status',
    'data-views': 'overview charts life',
  });
  private readonly rows = [
    ...document.querySelectorAll<HTMLElement>(':is(.subscribers, .service-graph) [data-filter]'),
  ];
  /** The key events that count no messages. Only their numbers change. */
  private readonly otherEvents = [...document.querySelectorAll('.story > [id]:not(.counts)')];
  private readonly eventsEnd = document.createTextNode('');
  private events: readonly ChartedEvent[] = [];
  /** The filter as JSON. */
  private shown = '';

  /** `runs` begins with the run as written. */
  constructor(
    private readonly runs: readonly ChartData[],
    private readonly graph: ServiceGraph | undefined,
    private readonly choose: (filter: ChartFilter) => void,
  ) {
    document.querySelector('main')!.prepend(this.note);
    [...document.querySelectorAll('.story > [id]')].at(-1)?.after(this.eventsEnd);
    for (const row of this.rows)
      row.addEventListener('click', ({ target }) => {
        if ((target as Element).closest('[data-messages], [data-damage]') !== null) return;
        const own = row.dataset['filter']!;
        choose(own === this.shown ? NO_FILTER : (JSON.parse(own) as ChartFilter));
        document.querySelector('.run-head')!.scrollIntoView({ block: 'nearest' });
      });
  }

  show(filter: ChartFilter): void {
    if (JSON.stringify(filter) === this.shown) return;
    this.shown = JSON.stringify(filter);
    const data = this.runs[0]!;
    this.drawNote(filter);
    for (const [nth, box] of document.querySelectorAll('.run-head').entries()) {
      const figures = filterFigures(this.figures[nth]!, this.runs[nth]!, filter);
      fill(
        box,
        box.firstElementChild,
        renderKeyFigures(figures, ({ value, kind, isZero }) =>
          renderOpener(value, nth === 0 && !isZero && kind && { kind }),
        ),
      );
    }
    for (const row of this.rows)
      (row.querySelector('button') ?? row).setAttribute(
        'aria-pressed',
        String(row.dataset['filter'] === this.shown),
      );
    fill(getById('affected'), renderAffected(data, filter, renderRuleLink, true));
    this.drawEvents(filterChartData(data, filter).story);
  }

  /** Key events outside the selected range recede. They stay, since later ones refer to them. */
  markEvents(range: TimeRange | null): void {
    for (const [nth, { timeUs }] of this.events.entries())
      getById(`step-${nth + 1}`).classList.toggle(
        'frame',
        range !== null && (timeUs < range.fromUs || timeUs > range.toUs),
      );
  }

  private drawNote(filter: ChartFilter): void {
    if (!isFiltering(filter)) return fill(this.note);
    const isEmpty = !this.runs[0]!.timelines.groups.some((group) => passesFilter(group, filter));
    fill(
      this.note,
      html`${markUpNames([`Filtered by ${nameFilter(filter)}.`, ...this.describeInherited(filter)].join(' '))}
      ${isEmpty ? html`<b>No message counts for this selection.</b>` : html`<small>The headline, "Why", ${this.graph && 'the graph, '}the replay and the rates cover the whole run.</small>`}`,
      button(() => this.choose(NO_FILTER), {}, 'Show all'),
    );
  }

  /** The figures count messages, so they are zero for outputs that never existed. */
  private describeInherited({ client, queue }: ChartFilter): readonly string[] {
    const selected = this.graph?.nodes.filter(
      ({ workloads, sources }) =>
        (client === '' || workloads.includes(client)) &&
        (queue === '' || sources.some(({ queues }) => queues.includes(queue))),
    );
    return describeInheritedDamage(this.graph, selected).slice(0, INHERITED_MAX);
  }

  private drawEvents(events: readonly ChartedEvent[]): void {
    this.events = events;
    for (const old of document.querySelectorAll('.story > .counts')) old.remove();
    const others = [...this.otherEvents];
    for (const [nth, event] of events.entries()) {
      const item = event.because ? createCountingItem(event) : others.shift()!;
      item.id = `step-${nth + 1}`;
      item.querySelector('.pin')!.textContent = String(nth + 1);
      this.eventsEnd.before(item);
    }
  }
}

function createCountingItem(event: ChartedEvent): Element {
  return element(
    'li',
    { class: 'counts' },
    html`<span class="pin" aria-hidden="true"></span
      ><a class="moment" href="${formatMomentFragment(event.timeUs)}"
        ><time>${formatTime(event.timeUs)}</time></a
      >
      <span>${renderCountingEvent(event, renderRuleLink, true)}</span>`,
  );
}
