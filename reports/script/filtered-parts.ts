/** Redraws what a filter changes beside the lanes: key figures, services, key events and affected messages. */
import type { TimeRange } from '../outcomes/time-range.ts';
import { renderRuleLink } from './rule-card.ts';
import { formatTime } from '../page/format.ts';
import type { ChartData, ChartedEvent } from '../views/chart-data.ts';
import { type ChartFilter, NO_FILTER, isFiltering, passesFilter } from '../outcomes/select.ts';
import { type KeyFigure, renderKeyFigures } from '../page/key-metrics.ts';
import { button, element, fill, getById, readJson } from './dom.ts';
import { filterChartData } from '../views/filter.ts';
import { filterFigures } from '../sections/counted-figures.ts';
import { formatMomentFragment } from '../trace/place.ts';
import { type Html, html } from '../page/markup.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { nameFilter, nameScope, renderOpener } from '../outcomes/words.ts';
import { renderAffected, renderCountingEvent } from '../sections/message-causes.ts';
import {
  hasInherited,
  isServiceDamage,
  listSourceQueues,
  type ServiceGraph,
  type ServiceNode,
} from '../../sim/analysis/result/services.ts';
import { formatNumber, quote, quoteFew } from '../../sim/text/phrases.ts';
import { chooseOutcomeColour, nameServiceOutcome } from '../services/cards.ts';
import { indexDamage, selectServices } from '../services/selected-services.ts';

export class FilteredParts {
  private readonly figures = readJson('figure-data') as readonly (readonly KeyFigure[])[];
  private readonly note = element('p', {
    class: 'filter-note',
    role: 'status',
    'data-views': 'overview charts life',
  });
  private readonly services = [...document.querySelectorAll<HTMLElement>('.service-graph [data-filter]')];
  /** The key events that count no messages. Only their numbers change. */
  private readonly otherEvents = [...document.querySelectorAll('.story > [id]:not(.counts)')];
  private readonly eventsEnd = document.createTextNode('');
  private readonly wholeRun = element('small', { hidden: true }, ' of the whole run');
  private events: readonly ChartedEvent[] = [];
  /** The filter as JSON. */
  private shown = '';

  /** `runs` and their `graphs` begin with the run as written. */
  constructor(
    private readonly runs: readonly ChartData[],
    private readonly graphs: readonly (ServiceGraph | undefined)[],
    private readonly choose: (filter: ChartFilter) => void,
  ) {
    document.querySelector('main')!.prepend(this.note);
    document.querySelector('#messages h2')!.append(this.wholeRun);
    [...document.querySelectorAll('.story > [id]')].at(-1)?.after(this.eventsEnd);
    for (const service of this.services)
      service.addEventListener('click', ({ target }) => {
        if ((target as Element).closest('[data-messages], [data-damage]') !== null) return;
        const own = service.dataset['filter']!;
        choose(own === this.shown ? NO_FILTER : (JSON.parse(own) as ChartFilter));
        document.querySelector('.run-head')!.scrollIntoView({ block: 'nearest' });
      });
  }

  show(filter: ChartFilter): void {
    if (JSON.stringify(filter) === this.shown) return;
    this.shown = JSON.stringify(filter);
    const data = this.runs[0]!;
    const nodes = selectServices(this.graphs[0], filter);
    this.drawNote(filter, nodes);
    for (const [nth, box] of document.querySelectorAll('.run-head').entries()) {
      const figures = filterFigures(this.figures[nth]!, this.runs[nth]!, filter, this.graphs[nth]);
      fill(
        box,
        box.firstElementChild,
        renderKeyFigures(figures, ({ value, kind, isZero, entries, label }) => {
          if (nth > 0 || isZero) return value;
          return entries
            ? renderRootOpener(value, entries, `${label} ${nameScope(filter)}`)
            : renderOpener(value, kind && { kind });
        }),
      );
    }
    for (const service of this.services)
      service.setAttribute('aria-pressed', String(service.dataset['filter'] === this.shown));
    fill(
      getById('affected'),
      renderAffected(
        data,
        filter,
        renderRuleLink,
        true,
        nodes.flatMap((node) => this.renderInherited(node)),
      ),
    );
    this.drawEvents(filterChartData(data, filter).story);
  }

  /** The affected messages do not follow a zoom, so their heading says so while there is one. */
  markWholeRun(isZoomed: boolean): void {
    this.wholeRun.hidden = !isZoomed;
  }

  /** Key events outside the selected range recede. They stay, since later ones refer to them. */
  markEvents(range: TimeRange | null): void {
    for (const [nth, { timeUs }] of this.events.entries())
      getById(`step-${nth + 1}`).classList.toggle(
        'frame',
        range !== null && (timeUs < range.fromUs || timeUs > range.toUs),
      );
  }

  private drawNote(filter: ChartFilter, nodes: readonly ServiceNode[]): void {
    if (!isFiltering(filter)) return fill(this.note);
    const isEmpty =
      nodes.length === 0 && !this.runs[0]!.timelines.groups.some((group) => passesFilter(group, filter));
    const wider = nodes
      .filter((node) => filter.queue !== '' && listSourceQueues(node).length > 1)
      .map(({ name }) => name);
    const remarks = [
      wider.length > 0 && `The key figures cover all queues of ${quoteFew(wider, 'services')}.`,
      nodes.some(hasInherited) && 'The lanes omit inherited damage.',
      'The headline, Why and the rates cover the whole run.',
    ];
    fill(
      this.note,
      html`${markUpNames(`Filtered by ${nameFilter(filter)}.`)}
      ${isEmpty ? html`<b>No message counts for this selection.</b>` : html`<small>${markUpNames(remarks.filter(Boolean).join(' '))}</small>`}`,
      button(() => this.choose(NO_FILTER), {}, 'Show all'),
    );
  }

  /** Outputs that never existed, or that came again under new IDs, have no rows in the table of outcomes. */
  private renderInherited({ name, inherited }: ServiceNode): readonly Html[] {
    return inherited.filter(isServiceDamage).map((damage) => {
      const { count, outcome, origin } = damage;
      const [what, why] =
        outcome === 'duplicates'
          ? ['arrived again', 'repeated']
          : ['never arrived', nameServiceOutcome(outcome)];
      return html`<div class="cause" style="--fate:var(--${chooseOutcomeColour(outcome)})">
        <b>${renderRootOpener(`${formatNumber(count)} ${what}`, indexDamage(this.graphs[0]!, [damage]))}</b>
        <span>${markUpNames(`Service ${quote(name)} inherited these: ${why} at ${quote(origin)}.`)}</span>
      </div>`;
    });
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

function renderRootOpener(text: string, entries: readonly number[], title?: string): Html {
  // oxfmt-ignore
  return html`<button type="button" class="opener" aria-haspopup="dialog" data-damage="${entries.join()}" ${title && html`data-title="${title}"`}>${text}</button>`;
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
