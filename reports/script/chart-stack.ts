/** Makes charts interactive: they fit their box, follow the pointer, zoom, filter, and open their bursts. */
import { formatSpan, formatTime } from '../page/format.ts';
import type { ChartData } from '../views/chart-data.ts';
import { filterChartData } from '../views/filter.ts';
import { drawMarks, favourLanes, type MarkedLanes } from '../views/marked-lanes.ts';
import { buildAllRows, drawRows, buildSummaryViews } from '../views/rows.ts';
import {
  describeZoom,
  frameEventfulPart,
  type ChartScene,
  buildScene,
  frameWholeRun,
  pinWhy,
} from '../views/scene.ts';
import { AXIS_SHARE, PLOT_WIDTH, type Spot } from '../views/time-row.ts';
import { button, element, fill } from './dom.ts';
import { GUTTER_WIDENED, widenGutter } from './fit-gutter.ts';
import { addPartTip } from './part-tip.ts';
import { openSpotCard } from './spot-card.ts';
import { type ChartFilter, NO_FILTER } from '../outcomes/select.ts';
import type { MessageSelection } from '../outcomes/words.ts';
import { spanCells } from '../../sim/output/report-data/format/fate-events.ts';

/** The shortest drag. A shorter movement counts as a click. */
const DRAG_PX = 6;
const SHORTEST_US = 1_000;
const PLOT_WIDTH_MIN = 160;

interface Zoom {
  readonly fromUs: number;
  readonly toUs: number;
}

export interface ChartStackActions {
  /** Called with the moment under the pointer; null if the pointer has left the charts. */
  readonly point?: (us: number | null) => void;
  readonly choose?: (us: number) => void;
  /** Called with the range that the reader has chosen; null: the whole run. */
  readonly zoomed?: (zoom: Zoom | null) => void;
  readonly drawn?: (scene: ChartScene) => void;
  /** Present on pages that can list messages. */
  readonly openMessages?: (selection: MessageSelection) => void;
}

export class ChartStack {
  private readonly rows: HTMLElement;
  /** The timelines of a first screen, as opposed to all charts. */
  private readonly isSummary: boolean;
  private filter = NO_FILTER;
  private marked: MarkedLanes | null = null;
  /** The width at which the script last drew the axis; null before it has drawn. */
  private plotPx: number | null = null;
  private readonly cursor = createLine('cursor');
  private readonly pointer = createLine('cursor hover');
  private readonly selection = element('div', { class: 'selection', hidden: true });
  private readonly reset = button(
    () => {
      this.choose(0, Infinity);
      this.box.focus({ preventScroll: true });
    },
    { class: 'whole-run', hidden: true, title: 'Show the whole run (0)' },
    'Reset zoom',
  );
  private readonly spoken = element('p', { class: 'unseen', role: 'status' });
  private readonly zoomNote = element('p', { class: 'zoom-note', hidden: true });
  private chosenUs: number | null = null;
  /** True after a drag, because browsers send a click event at the end of a drag, too. */
  private hasDragged = false;
  /** The scene is made when it is first needed, since the data of a large run take a moment to read. */
  private shown: ChartScene | null = null;

  /** `box` is the element with class `stack`, as the program drew it from `data`. */
  constructor(
    private readonly box: HTMLElement,
    private readonly data: () => ChartData,
    private readonly actions: ChartStackActions = {},
  ) {
    this.rows = box.querySelector<HTMLElement>('.rows')!;
    this.isSummary = box.classList.contains('summary');
    this.addMarks();
    box.before(this.spoken);
    box.append(this.zoomNote);
    const { rows } = this;
    rows.addEventListener('pointermove', (event) => this.point(event));
    rows.addEventListener('pointerleave', () => this.unpoint());
    rows.addEventListener('pointerdown', (event) => this.press(event));
    rows.addEventListener('click', (event) => this.click(event));
    box.addEventListener('keydown', (event) => this.pressKey(event));
    // Drawing changes the height of the box, which an observer of its size must not do itself.
    new ResizeObserver(() => requestAnimationFrame(() => this.fit())).observe(box);
    box.addEventListener(GUTTER_WIDENED, () => requestAnimationFrame(() => this.fit()));
  }

  get scene(): ChartScene {
    return (this.shown ??= this.wholeScene());
  }

  get isZoomed(): boolean {
    return !this.reset.hidden;
  }

  /** Draws a line at the chosen moment. Null removes the line. */
  showMoment(us: number | null): void {
    this.chosenUs = us;
    this.place(this.cursor, us);
  }

  /** Draws the line of a pointer that is over another stack. */
  showPointer(us: number | null): void {
    this.place(this.pointer, us);
  }

  /** Draws the range between two moments. The range is limited to the run. */
  showStretch(fromUs: number, toUs: number): void {
    const whole = this.wholeScene();
    const lengthUs = Math.min(Math.max(SHORTEST_US, toUs - fromUs), whole.endUs - whole.fromUs);
    const beginUs = Math.round(Math.min(Math.max(whole.fromUs, fromUs), whole.endUs - lengthUs));
    const isAll = lengthUs >= whole.endUs - whole.fromUs;
    this.draw(isAll ? null : { fromUs: beginUs, toUs: Math.round(beginUs + lengthUs) });
    this.spoken.textContent = formatSpan(this.bounds);
  }

  /** Shows a range that an address names; null: the whole run. */
  showZoom(zoom: Zoom | null): void {
    const { fromUs, toUs } = this.bounds;
    if (zoom === null ? !this.isZoomed : this.isZoomed && zoom.fromUs === fromUs && zoom.toUs === toUs)
      return this.fit();
    this.showStretch(zoom?.fromUs ?? 0, zoom?.toUs ?? Infinity);
  }

  showFilter(filter: ChartFilter): void {
    if (filter.queue === this.filter.queue && filter.client === this.filter.client) return;
    this.filter = filter;
    this.draw(this.isZoomed ? this.bounds : null);
  }

  /** Marks the lanes of the selected problem. Null removes the marks. */
  showMarks(marked: MarkedLanes | null): void {
    if (marked === this.marked) return;
    this.marked = marked;
    this.draw(this.isZoomed ? this.bounds : null);
  }

  /** Shows a range that the reader has chosen. */
  private choose(fromUs: number, toUs: number): void {
    this.showStretch(fromUs, toUs);
    this.actions.zoomed?.(this.isZoomed ? this.bounds : null);
  }

  private wholeScene(): ChartScene {
    return (this.isSummary ? frameEventfulPart : frameWholeRun)(this.data());
  }

  /** The width of the axis that fits the box; null while the box is hidden. */
  private roomPx(): number | null {
    if (this.box.clientWidth === 0) return null;
    const chartPx = this.box.clientWidth - this.rows.querySelector<HTMLElement>('.gutter')!.offsetWidth;
    return Math.max(PLOT_WIDTH_MIN, Math.min(PLOT_WIDTH, Math.floor(chartPx * AXIS_SHARE + 0.01)));
  }

  private fit(): void {
    widenGutter(this.box);
    if ((this.roomPx() ?? this.plotPx) !== this.plotPx) this.draw(this.isZoomed ? this.bounds : null);
  }

  private draw(zoom: Zoom | null): void {
    const whole = this.wholeScene();
    const { fromUs, toUs } = zoom ?? { fromUs: whole.fromUs, toUs: whole.endUs };
    const { isSummary, marked } = this;
    this.plotPx = this.roomPx() ?? PLOT_WIDTH;
    const scene = {
      ...buildScene(favourLanes(filterChartData(this.data(), this.filter), marked), fromUs, toUs),
      plotPx: this.plotPx,
      opensMessages: this.actions.openMessages !== undefined,
      drainGoesOn: zoom === null && whole.drainGoesOn === true,
    };
    const rows = isSummary ? buildSummaryViews(pinWhy(scene)) : buildAllRows(scene);
    this.shown = scene;
    this.box.style.setProperty('--plot', `${Math.round(scene.plotPx / AXIS_SHARE)}px`);
    fill(this.rows, drawRows(rows));
    for (const [nth, plot] of this.rows.querySelectorAll('.plot').entries()) {
      const { spots = [] } = rows[nth]!;
      if (spots.length > 0) plot.setAttribute('role', 'group');
      plot.append(...spots.map((spot) => this.createButton(spot)));
      if (marked) plot.after(element('div', {}, drawMarks(rows[nth]!, marked)));
    }
    this.reset.hidden = zoom === null;
    // Stacked runs zoom together, so the note below their shared faults serves them all.
    this.zoomNote.hidden = zoom === null || scene.stacked?.rows === 'effects';
    this.zoomNote.textContent = describeZoom(scene);
    this.addMarks();
    this.unpoint();
    this.showMoment(this.chosenUs);
    this.actions.drawn?.(scene);
    widenGutter(this.box);
  }

  private createButton(spot: Spot): HTMLElement {
    const { leftPx, rightPx, topPx, heightPx, title } = spot;
    const style = `left:${leftPx}px;width:${rightPx - leftPx}px;top:${topPx}px;height:${heightPx}px`;
    const { subject } = spot;
    const { openMessages } = this.actions;
    const open = (): void =>
      openMessages && 'cells' in subject
        ? openMessages({ kind: subject.kind, ...spanCells(subject.cells) })
        : openSpotCard(spot, this.data(), this.filter);
    const control = button(open, {
      class: 'spot',
      style,
      title,
      'aria-label': title,
      'aria-haspopup': 'dialog',
    });
    return spot.isPart ? addPartTip(control, title) : control;
  }

  private addMarks(): void {
    this.rows.append(this.pointer, this.cursor, this.selection);
    this.rows.querySelector('.row-faults .gutter')?.append(this.reset);
  }

  // --- the pointer -------------------------------------------------------------------------------------------

  private point({ clientX }: PointerEvent): void {
    const us = this.timeAt(clientX);
    this.place(this.pointer, us);
    if (this.selection.hidden) this.actions.point?.(us);
  }

  private unpoint(): void {
    this.place(this.pointer, null);
    this.actions.point?.(null);
  }

  private click(event: MouseEvent): void {
    if (this.hasDragged || !(event.target instanceof Element) || isControl(event.target)) return;
    const us = this.timeAt(event.clientX);
    if (us !== null) this.actions.choose?.(Math.round(us / 1000) * 1000);
  }

  private press(event: PointerEvent): void {
    if (event.button !== 0 || !(event.target instanceof Element)) return;
    // Spots can fill a whole lane, so a drag may begin on them.
    if (isControl(event.target) && !event.target.matches('.spot')) return;
    const startUs = this.timeAt(event.clientX);
    if (startUs === null) return;
    const { selection } = this;
    this.hasDragged = false;
    const startX = event.clientX;
    const follow = ({ clientX }: PointerEvent): void => {
      if (selection.hidden && Math.abs(clientX - startX) < DRAG_PX) return;
      selection.hidden = false;
      const [left, right] = [this.toAxisShare(startX), this.toAxisShare(clientX)].toSorted((a, b) => a - b);
      selection.style.left = `${100 * left!}%`;
      selection.style.width = `${100 * (right! - left!)}%`;
    };
    const stop = (): void => {
      removeEventListener('pointermove', follow);
      removeEventListener('pointerup', release);
      removeEventListener('pointercancel', stop);
      selection.hidden = true;
    };
    const release = ({ clientX }: PointerEvent): void => {
      const hasDragged = !selection.hidden;
      stop();
      if (!hasDragged) return;
      this.hasDragged = true;
      const endUs = this.timeAt(clientX, true)!;
      this.choose(Math.min(startUs, endUs), Math.max(startUs, endUs));
    };
    addEventListener('pointermove', follow);
    addEventListener('pointerup', release);
    addEventListener('pointercancel', stop);
  }

  // --- the keyboard ------------------------------------------------------------------------------------------

  private pressKey(event: KeyboardEvent): void {
    if (event.target !== this.box || event.ctrlKey || event.metaKey || event.altKey) return;
    const { fromUs, endUs } = this.scene;
    const lengthUs = endUs - fromUs;
    const range = {
      '+': [fromUs + lengthUs / 4, endUs - lengthUs / 4],
      '-': [fromUs - lengthUs / 2, endUs + lengthUs / 2],
      ArrowLeft: [fromUs - lengthUs / 10, endUs - lengthUs / 10],
      ArrowRight: [fromUs + lengthUs / 10, endUs + lengthUs / 10],
      '0': [0, Infinity],
    }[event.key];
    if (range === undefined || (event.key.startsWith('Arrow') && !this.isZoomed)) return;
    event.preventDefault();
    this.choose(range[0]!, range[1]!);
  }

  // --- places ------------------------------------------------------------------------------------------------

  private get axis(): { readonly left: number; readonly width: number } {
    const chart = this.rows.querySelector('.plot > svg')?.getBoundingClientRect();
    return { left: chart?.left ?? 0, width: (chart?.width ?? 0) * AXIS_SHARE };
  }

  /** The moment at a place of the screen. Null beside the axis, except if `isNearest` asks for the nearest moment. */
  private timeAt(clientX: number, isNearest = false): number | null {
    const { left, width } = this.axis;
    const share = (clientX - left) / width;
    if ((share < 0 || share > 1) && !isNearest) return null;
    const { fromUs, toUs } = this.bounds;
    return fromUs + Math.min(1, Math.max(0, share)) * (toUs - fromUs);
  }

  /** The ends of the shown range. They can be read from the page without the data until the reader zooms. */
  private get bounds(): { readonly fromUs: number; readonly toUs: number } {
    if (this.shown !== null) return { fromUs: this.shown.fromUs, toUs: this.shown.endUs };
    const { from, to } = this.box.dataset;
    return { fromUs: Number(from), toUs: Number(to) };
  }

  /** The place within the axis as a share of the rows' width, since a narrow screen may draw the rows smaller. */
  private toAxisShare(clientX: number): number {
    const { left, width } = this.axis;
    const rows = this.rows.getBoundingClientRect();
    return (Math.min(Math.max(clientX, left), left + width) - rows.left) / Math.max(1, rows.width);
  }

  private place(mark: HTMLElement, us: number | null): void {
    const { fromUs, toUs } = this.bounds;
    mark.hidden = us === null || us < fromUs || us > toUs;
    if (us === null || mark.hidden) return;
    const share = (us - fromUs) / Math.max(1, toUs - fromUs);
    const { left, width } = this.axis;
    mark.style.left = `${100 * this.toAxisShare(left + share * width)}%`;
    mark.classList.toggle('late', share > 0.85);
    mark.firstElementChild!.textContent = formatTime(Math.round(us));
  }
}

function createLine(kind: string): HTMLElement {
  return element('div', { class: kind, hidden: true }, element('span'));
}

/** True for pins, steps and handles, which handle clicks themselves. */
function isControl(target: Element): boolean {
  return target.closest('a, button, [role=slider]') !== null;
}
