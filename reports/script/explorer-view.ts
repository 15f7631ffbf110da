/** Shows all events on one time axis, with zoom and filters. The address holds the window, so it can be shared. */
import type { TimeRange } from '../outcomes/time-range.ts';
import { formatTime } from '../page/format.ts';
import type { DecodedFlow } from '../data/flow.ts';
import type { PageData } from '../page-data.ts';
import { type Html, html } from '../page/markup.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { renderTableHead } from '../page/table.ts';
import { button, getById, element, fill, shape } from './dom.ts';
import { CLASSES, EventIndex, type IndexedEvent, type IndexedKind } from './event-index.ts';
import { readEvent, describeEvent } from '../trace/events.ts';
import { drawClassShape, drawChart, type ChartFrame, computeFrame, measureWidth } from './explorer-chart.ts';
import { formatMessageId } from '../trace/find-messages.ts';
import { formatMessageFragment, formatMomentFragment } from '../trace/place.ts';
import { type EventMark, selectWindow } from './window.ts';
import { formatNumber } from '../../sim/text/phrases.ts';

const LISTED_MAX = 200;
const LANES_MAX = 40;
/** The lane for events without a place, mostly faults. */
const NOWHERE = '(scenario)';
const NARROWEST_US = 100;
/** The time before and after a moment that a link names. */
const AROUND_US = 1_000_000;

const LANES_BY = [
  ['place', 'node or client'],
  ['queue', 'queue'],
  ['record', 'kind'],
] as const;
type Facet = (typeof LANES_BY)[number][0];

export class ExplorerView {
  private readonly index: EventIndex;
  private readonly svg = shape('svg', { class: 'explorer-chart', width: '100%', role: 'img' });
  private readonly box = element('div', {
    class: 'explorer-box',
    tabindex: 0,
    role: 'group',
    'aria-label': 'Events on a time axis. Arrow keys move, plus and minus zoom, 0 shows all.',
  });
  private readonly state = element('p', { class: 'lead', 'aria-live': 'polite' });
  private readonly table = element('div', { class: 'scroll' });
  private readonly lanesBy: HTMLSelectElement;
  private readonly facets: ReadonlyMap<Facet, HTMLSelectElement>;
  private readonly classes: readonly HTMLInputElement[];
  private frame: ChartFrame = computeFrame(0);
  private fromUs = 0;
  private toUs: number;
  private momentUs: number | null = null;

  constructor(
    private readonly data: PageData,
    private readonly flow: DecodedFlow,
    /** Called with each window; null for the whole run. Returns what else the address must keep. */
    private readonly onRange: (range: TimeRange | null) => readonly string[],
  ) {
    this.index = new EventIndex(data.events, flow, data.endUs);
    this.toUs = this.index.endUs;
    this.lanesBy = element(
      'select',
      { 'aria-label': 'Lanes' },
      ...LANES_BY.map(([facet, name]) => element('option', { value: facet }, name)),
    );
    this.facets = new Map(LANES_BY.map(([facet, name]) => [facet, this.facetSelect(facet, name)]));
    this.classes = CLASSES.map((name) => element('input', { type: 'checkbox', value: name, checked: true }));
    for (const control of [this.lanesBy, ...this.facets.values(), ...this.classes])
      control.addEventListener('change', () => this.draw());
    this.listen();
    this.box.append(this.svg);
    fill(
      getById('explorer'),
      element('h2', {}, 'Events'),
      element('p', { class: 'lead' }, this.summary()),
      element(
        'div',
        { class: 'controls' },
        button(() => this.zoom(0.5), { title: 'zoom in' }, '+'),
        button(() => this.zoom(2), { title: 'zoom out' }, '−'),
        button(() => this.move(-0.5), { title: 'earlier' }, '◀'),
        button(() => this.move(0.5), { title: 'later' }, '▶'),
        button(() => this.goTo(0, this.index.endUs), { title: 'the whole run' }, 'all'),
        element('label', {}, 'Lanes by ', this.lanesBy),
        ...LANES_BY.map(([facet, name]) => element('label', {}, `${name} `, this.facets.get(facet))),
      ),
      element(
        'fieldset',
        { class: 'classes' },
        element('legend', { class: 'unseen' }, 'Event types'),
        ...CLASSES.map((name, nth) => element('label', {}, this.classes[nth], drawClassShape(nth), name)),
      ),
      this.box,
      this.state,
      this.table,
    );
  }

  /** Shows the window in the address. Without one, shows a window around the moment, or the whole run. */
  show(momentUs: number | null, more: ReadonlyMap<string, string>): void {
    this.momentUs = momentUs;
    for (const [facet, select] of this.facets) {
      const wanted = more.get(facet);
      if (wanted !== undefined && [...select.options].some(({ value }) => value === wanted))
        select.value = wanted;
    }
    const hidden = more.get('hide')?.split(',');
    for (const box of this.classes)
      box.checked = hidden === undefined ? box.checked : !hidden.includes(box.value);
    const lanes = more.get('lanes');
    if (LANES_BY.some(([facet]) => facet === lanes)) this.lanesBy.value = lanes!;
    const from = Number(more.get('from') ?? Number.NaN) * 1_000_000;
    const to = Number(more.get('to') ?? Number.NaN) * 1_000_000;
    if (from >= 0 && to > from) this.setWindow(from, to);
    else if (momentUs === null) this.setWindow(0, this.index.endUs);
    else if (momentUs < this.fromUs || momentUs > this.toUs || this.isWhole())
      this.setWindow(momentUs - AROUND_US, momentUs + AROUND_US);
    this.draw();
  }

  private summary(): string {
    const { flow, data } = this;
    const { rows, total } = data.events;
    const left =
      total > rows.length
        ? ` The report keeps the first ${formatNumber(rows.length)} of ${formatNumber(total)} cluster events.`
        : '';
    const sample =
      flow.oneOf > 1 ? ` Unaffected messages are sampled, one in ${formatNumber(flow.oneOf)}.` : '';
    return `${formatNumber(this.index.total)} events: faults, commands, cluster changes, and every step of each message.${left}${sample}`;
  }

  private facetSelect(facet: Facet, name: string): HTMLSelectElement {
    const values = [...new Set(this.index.kinds.map((kind) => kind[facet]))]
      .filter((value) => value !== '')
      .toSorted();
    return element(
      'select',
      { 'aria-label': name },
      element('option', { value: '' }, 'all'),
      ...values.map((value) => element('option', { value }, value)),
    );
  }

  private isWhole(): boolean {
    return this.fromUs === 0 && this.toUs === this.index.endUs;
  }

  private setWindow(fromUs: number, toUs: number): void {
    const { endUs } = this.index;
    const span = Math.min(endUs, Math.max(NARROWEST_US, toUs - fromUs));
    const from = Math.max(
      0,
      Math.min(endUs - span, toUs - fromUs < NARROWEST_US ? (fromUs + toUs - span) / 2 : fromUs),
    );
    this.fromUs = Math.round(from);
    this.toUs = Math.round(from + span);
  }

  private goTo(fromUs: number, toUs: number): void {
    this.setWindow(fromUs, toUs);
    this.draw();
  }

  /** Zooms. The moment `around` stays in its place; by default this is the middle of the window. */
  private zoom(by: number, around = (this.fromUs + this.toUs) / 2): void {
    this.goTo(around - (around - this.fromUs) * by, around + (this.toUs - around) * by);
  }

  private move(by: number): void {
    const us = (this.toUs - this.fromUs) * by;
    this.goTo(this.fromUs + us, this.toUs + us);
  }

  private timeAt(clientX: number): number {
    const { left, width } = this.svg.getBoundingClientRect();
    const { gutter, plot } = this.frame;
    const share = ((clientX - left) / width) * measureWidth(this.frame) - gutter;
    return this.fromUs + (share / plot) * (this.toUs - this.fromUs);
  }

  private listen(): void {
    const { box } = this;
    const keys: Readonly<Record<string, () => void>> = {
      ArrowLeft: () => this.move(-0.2),
      ArrowRight: () => this.move(0.2),
      '+': () => this.zoom(0.5),
      '=': () => this.zoom(0.5),
      '-': () => this.zoom(2),
      '0': () => this.goTo(0, this.index.endUs),
    };
    box.addEventListener('keydown', (event) => {
      const act = event.ctrlKey || event.metaKey || event.altKey ? undefined : keys[event.key];
      if (act === undefined) return;
      event.preventDefault();
      act();
    });
    // The wheel scrolls the page, as everywhere else. It zooms with the Ctrl key, or if the chart has the keyboard
    // focus.
    box.addEventListener(
      'wheel',
      (event) => {
        if (!event.ctrlKey && document.activeElement !== box) return;
        event.preventDefault();
        this.zoom(event.deltaY > 0 ? 1.25 : 0.8, this.timeAt(event.clientX));
      },
      { passive: false },
    );
    let grabbed: { readonly x: number; readonly fromUs: number; readonly toUs: number } | null = null;
    box.addEventListener('pointerdown', (event) => {
      // On a touch screen, a drag scrolls the page.
      if (event.pointerType !== 'mouse') return;
      grabbed = { x: event.clientX, fromUs: this.fromUs, toUs: this.toUs };
      box.setPointerCapture(event.pointerId);
    });
    box.addEventListener('pointermove', (event) => {
      if (grabbed === null) return;
      const { width } = this.svg.getBoundingClientRect();
      const us =
        ((grabbed.x - event.clientX) / width) *
        (measureWidth(this.frame) / this.frame.plot) *
        (grabbed.toUs - grabbed.fromUs);
      this.goTo(grabbed.fromUs + us, grabbed.toUs + us);
    });
    for (const end of ['pointerup', 'pointercancel'] as const)
      box.addEventListener(end, () => (grabbed = null));
  }

  private draw(): void {
    const { index, fromUs, toUs } = this;
    const wanted = [...this.facets].filter(([, { value }]) => value !== '');
    const classes = new Set(this.classes.filter(({ checked }) => checked).map(({ value }) => value));
    const passes = Uint8Array.from(index.kinds, (kind) =>
      Number(classes.has(kind.eventClass) && wanted.every(([facet, { value }]) => kind[facet] === value)),
    );
    const facet = LANES_BY.find(([name]) => name === this.lanesBy.value)?.[0] ?? 'place';
    const { names, laneOf } = this.lanes(facet, passes);
    const window = selectWindow(index, fromUs, toUs, passes, laneOf, names.length);
    this.frame = computeFrame(this.box.clientWidth);
    drawChart(this.svg, {
      frame: this.frame,
      window,
      lanes: names,
      momentUs: this.momentUs,
      words: (mark) => this.wordsOfMark(mark),
    });
    const { total, marks, most } = window;
    const drawn =
      most > 1 ? `, drawn as ${formatNumber(marks.length)} marks of up to ${formatNumber(most)} each` : '';
    this.state.textContent = `${formatNumber(total)} events from ${formatTime(fromUs)} to ${formatTime(toUs)}${drawn}.`;
    this.list(passes, total);
    const kept = this.onRange(this.isWhole() ? null : { fromUs, toUs });
    const parts = [`view=explorer&from=${fromUs / 1_000_000}&to=${toUs / 1_000_000}`];
    if (facet !== 'place') parts.push(`lanes=${facet}`);
    for (const [name, { value }] of wanted) parts.push(`${name}=${encodeURIComponent(value)}`);
    const hidden = CLASSES.filter((name) => !classes.has(name));
    if (hidden.length > 0) parts.push(`hide=${hidden.join()}`);
    history.replaceState(null, '', `#${[...parts, ...kept].join('&')}`);
  }

  /** A lane for each value that passes the filters, nodes first. Values beyond the limit share the last lane. */
  private lanes(
    facet: Facet,
    passes: Uint8Array,
  ): { readonly names: readonly string[]; readonly laneOf: Int32Array } {
    const { kinds } = this.index;
    const laneName = (kind: IndexedKind): string => (kind[facet] === '' ? NOWHERE : kind[facet]);
    const found = new Set(kinds.filter((_, nth) => passes[nth] === 1).map(laneName));
    const first = [NOWHERE, ...(facet === 'place' ? this.data.moments.nodes : [])].filter((name) =>
      found.has(name),
    );
    const rest = [...found].filter((name) => !first.includes(name)).toSorted();
    const names = [...first, ...rest];
    const shown =
      names.length > LANES_MAX
        ? [...names.slice(0, LANES_MAX - 1), `${names.length - LANES_MAX + 1} more`]
        : names;
    const lanes = new Map(names.map((name, lane) => [name, Math.min(lane, shown.length - 1)]));
    return { names: shown, laneOf: Int32Array.from(kinds, (kind) => lanes.get(laneName(kind)) ?? 0) };
  }

  private wordsOfMark({ count, kind, source, fromUs, toUs, eventClass }: EventMark): string {
    if (count > 1 || kind === -1)
      return `${formatNumber(count)} × ${CLASSES[eventClass]}, ${formatTime(Math.round(fromUs))} to ${formatTime(Math.round(toUs))}`;
    const { what, who } = this.words({ timeUs: fromUs, kind, source });
    return `${formatTime(Math.round(fromUs))} ${who}: ${what}`;
  }

  private words({ kind, source }: IndexedEvent): { readonly what: string; readonly who: string } {
    if (source < 0) {
      return {
        what: describeEvent(readEvent(this.data.events, -1 - source)),
        who: this.index.kinds[kind]?.place ?? '',
      };
    }
    const { node, process, what } = this.flow.kinds[kind]!;
    return {
      what: `${formatMessageId(this.flow, source)}: ${process === node ? '' : `${process} `}${what}`,
      who: node,
    };
  }

  /** In a window with too many events to list, the steps of messages would bury those of the cluster. */
  private list(passes: Uint8Array, all: number): void {
    const { index, fromUs, toUs } = this;
    const ofCluster = passes.map((passing, kind) => (kind < this.flow.kinds.length ? 0 : passing));
    let others = 0;
    if (all > LISTED_MAX) index.scan(fromUs, toUs, ofCluster, () => (others += 1));
    const total = others > 0 ? others : all;
    const events = index.first(fromUs, toUs, others > 0 ? ofCluster : passes, LISTED_MAX);
    const listed =
      total > events.length
        ? `The first ${events.length} of ${formatNumber(total)} events in this window`
        : 'Events in this window';
    const caption =
      total < all
        ? `${listed}. Zoom in to list the ${formatNumber(all - total)} steps of messages, too.`
        : listed;
    fill(
      this.table,
      html`<table class="events">
        <caption>
          ${caption}
        </caption>
        ${renderTableHead('time', 'where', 'queue', 'what', 'message')}
        <tbody>
          ${events.map((event) => this.row(event))}
        </tbody>
      </table>`,
    );
  }

  private row(event: IndexedEvent): Html {
    const { timeUs, kind, source } = event;
    const { what, who } = this.words(event);
    const id = source < 0 ? null : formatMessageId(this.flow, source);
    const us = Math.round(timeUs);
    return html`<tr class="${timeUs === this.momentUs && 'now'}">
      <td class="n"><a href="${formatMomentFragment(us)}">${formatTime(us)}</a></td>
      <td>${who}</td>
      <td>${this.index.kinds[kind]?.queue}</td>
      <td>${markUpNames(id === null ? what : what.slice(id.length + 2))}</td>
      <td>${id !== null && html`<a href="${formatMessageFragment(id)}"><code>${id}</code></a>`}</td>
    </tr>`;
  }
}
