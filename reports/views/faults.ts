/** The first row of the charts: the time axis, a labelled bar for every fault, and the pins of the key events. */
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { formatSpan, formatTime, wrapLines } from '../page/format.ts';
import { type LaneName, renderLaneNames } from '../page/gutter.ts';
import { colour } from '../page/palette.ts';
import { renderDataTable } from '../page/table.ts';
import { type DrawnBox, drawRects, drawRules, drawTexts } from './draw.ts';
import type { ChartScene } from './scene.ts';
import { BAND_HEIGHT, drawPhaseNames, renderPins } from './pin-band.ts';
import {
  AXIS_HEIGHT,
  type ChartedFault,
  toPixel,
  type TimeAxis,
  renderTimeRow,
  type ChartView,
  estimateWidth,
} from './time-row.ts';

const LINE_HEIGHT = 21;
/** Faults that find no room in this many lines share one more line, without labels. */
const LABELLED_LINES_MAX = 4;
/** A narrow chart breaks a long label, since its end often has the name of the node. */
const LABEL_LINES_MAX = 2;
const BOLD_CHARACTER_WIDTH = 7.4;
/** A label beside its bar must not seem to belong to the next bar. */
const FOLLOWING_GAP_PX = 60;
const DESCRIBED_MAX = 24;

interface DrawnFault extends DrawnBox {
  readonly fault: ChartedFault;
  readonly label: string;
  readonly hasBar: boolean;
  readonly labelX: number;
  /** The label ends at `labelX`, because there is no room to the right. */
  readonly leansLeft: boolean;
}

/** Every stack of charts has this row, since it carries the time axis. */
export function buildFaultsView(
  scene: TimeAxis & Partial<Pick<ChartScene, 'pins' | 'story' | 'pinsWhy'>>,
): ChartView {
  const { faults, pins = [], story: keyEvents = [] } = scene;
  const { bars, lines } = packFaults(scene);
  const pinTop = Math.max(1, lines) * LINE_HEIGHT + 2;
  const heightPx = pinTop + (pins.length === 0 ? 0 : BAND_HEIGHT);
  const names: LaneName[] = [{ text: 'Faults', topPx: AXIS_HEIGHT, heightPx: LINE_HEIGHT, heading: true }];
  const pinned = scene.pinsWhy === true ? 'Why' : 'Key events';
  if (pins.length > 0) names.push({ text: pinned, topPx: AXIS_HEIGHT + pinTop, heightPx: BAND_HEIGHT });
  const none = drawTexts([{ x: 6, y: LINE_HEIGHT / 2, text: 'none' }], { fill: colour('muted') });
  const marks = [
    faults.length === 0 ? none : drawBars(bars),
    pins.length === 0 || scene.pinsWhy === true ? '' : drawPhaseNames({ ...scene, pins }, heightPx),
  ];
  const described = faults.slice(0, DESCRIBED_MAX).map((fault) => `${fault.label}, ${formatSpan(fault)}`);
  return {
    name: 'faults',
    heading: 'Faults',
    chart: renderTimeRow(scene, heightPx, marks, { labels: 'top' }),
    heightPx: heightPx + AXIS_HEIGHT,
    names,
    gutter: renderLaneNames(names),
    ...(pins.length > 0 && { over: renderPins({ ...scene, pins, story: keyEvents }) }),
    description: faults.length === 0 ? 'No fault was injected.' : `Faults: ${described.join('; ')}.`,
    table: () =>
      renderDataTable(
        'Faults',
        ['Fault', 'From', 'To', { numbers: 'Line' }],
        faults.map(({ label, fromUs, toUs, line }) => [label, formatTime(fromUs), formatTime(toUs), line]),
      ),
  };
}

/** The place of a fault's bar in the chart. The playground puts a handle there. */
export interface FaultPlace {
  readonly line: number;
  readonly fromUs: number;
  readonly toUs: number;
  /** The distance from the top of the chart, including its axis. */
  readonly topPx: number;
  readonly heightPx: number;
}

export function listFaultPlaces(scene: ChartScene): readonly FaultPlace[] {
  return packFaults(scene).bars.flatMap(({ fault: { line, fromUs, toUs }, hasBar, y, y2 }) => {
    return line === null || !hasBar ? [] : [{ line, fromUs, toUs, topPx: AXIS_HEIGHT + y, heightPx: y2 - y }];
  });
}

interface FaultLabel {
  readonly lines: readonly string[];
  /** True if the label stands for repeats that are too close for a label each. */
  readonly isShared: boolean;
}

/** The label of each fault. Of crowded repeats, only the first has one. */
function placeLabels(axis: TimeAxis): ReadonlyMap<ChartedFault, FaultLabel> {
  const perLine = Math.floor((axis.plotPx - 4) / BOLD_CHARACTER_WIDTH);
  const labels = new Map<ChartedFault, FaultLabel>();
  for (const [label, repeats] of groupBy(axis.faults, (fault) => fault.label)) {
    const xs = repeats.map(({ fromUs }) => toPixel(axis, fromUs));
    const isShared = xs.some((x, nth) => nth > 0 && x - xs[nth - 1]! < estimateWidth(label) + 4);
    const text = label + (isShared ? ` (${repeats.length}×)` : '');
    const lines = wrapLines(text, perLine, LABEL_LINES_MAX);
    for (const fault of isShared ? repeats.slice(0, 1) : repeats) labels.set(fault, { lines, isShared });
  }
  return labels;
}

/** Places each fault in the first line with room for its bar and its label. */
function packFaults(axis: TimeAxis): { readonly bars: readonly DrawnFault[]; readonly lines: number } {
  const { plotPx } = axis;
  const labels = placeLabels(axis);
  const linesMax = LABELLED_LINES_MAX * Math.max(1, ...[...labels.values()].map(({ lines }) => lines.length));
  const freeFrom: number[] = [];
  const lineOfRepeats = new Map<string, number>();
  const bars = axis.faults
    .toSorted((a, b) => a.fromUs - b.fromUs)
    .flatMap((fault) => {
      const { lines = [], isShared = false } = labels.get(fault) ?? {};
      const [label = ''] = lines;
      const startPx = Math.max(0, toPixel(axis, fault.fromUs));
      const fits = lines.length <= 1 && estimateWidth(label) <= Math.max(startPx, plotPx - startPx);
      if (label === '' || (fits && !isShared)) return [{ fault, label, hasBar: true, isWrapped: false }];
      // A label that would cover later bars, or that fits on neither side of the start, gets lines of its own.
      return [
        ...lines.map((line) => ({ fault, label: line, hasBar: false, isWrapped: !fits })),
        { fault, label: '', hasBar: true, isWrapped: false },
      ];
    })
    .map(({ fault, label, hasBar, isWrapped }): DrawnFault => {
      const x = toPixel(axis, fault.fromUs);
      const startPx = isWrapped ? 0 : Math.max(0, x);
      const endPx = toPixel(axis, fault.toUs);
      const ownPx = isWrapped ? plotPx : estimateWidth(label);
      const widthPx = label === '' ? 0 : ownPx;
      const leansLeft = startPx + widthPx > plotPx;
      // A label that is longer than its bar follows the bar, where no edge crosses it.
      const follows = hasBar && endPx > startPx && endPx - startPx < widthPx && endPx + widthPx <= plotPx;
      const rightOfLabel = startPx >= widthPx ? startPx : plotPx;
      const labelX = leansLeft ? rightOfLabel : Math.max(startPx, follows ? endPx : 0);
      const leftPx = leansLeft ? Math.min(startPx, labelX - widthPx) : startPx;
      const rightPx = Math.max(endPx, leansLeft ? labelX : labelX + widthPx);
      const usual = label === '' ? lineOfRepeats.get(fault.label) : undefined;
      let line =
        usual !== undefined && freeFrom[usual]! <= leftPx
          ? usual
          : freeFrom.findIndex((free) => free <= leftPx);
      const isFull = line === -1 && freeFrom.length >= linesMax;
      if (line === -1) line = isFull ? linesMax : freeFrom.length;
      const gapPx = follows ? FOLLOWING_GAP_PX : 4;
      freeFrom[line] = isFull ? Infinity : rightPx + (label === '' ? 0 : gapPx);
      if (label === '') lineOfRepeats.set(fault.label, line);
      const y = line * LINE_HEIGHT + 3;
      return {
        fault,
        hasBar,
        x,
        x2: endPx,
        y,
        y2: y + LINE_HEIGHT - 4,
        label: isFull ? '' : label,
        labelX,
        leansLeft,
      };
    });
  return { bars, lines: freeFrom.length };
}

function drawBars(bars: readonly DrawnFault[]): string {
  const drawn = bars.filter(({ hasBar }) => hasBar);
  const names = bars.map(({ label, labelX, leansLeft, y, y2 }) => ({
    x: labelX + (leansLeft ? -5 : 7),
    y: (y + y2) / 2,
    text: label,
    look: { fill: colour('ink'), ...(leansLeft && { 'text-anchor': 'end' }) },
  }));
  // A label without a bar hides the shading of the faults behind it.
  const grounds = bars
    .filter(({ hasBar, label }) => !hasBar && label !== '')
    .map(({ label, labelX, leansLeft, y, y2 }) => {
      const x2 = labelX + (leansLeft ? -1 : 1) * (label.length * BOLD_CHARACTER_WIDTH + 8);
      return { x: labelX - 1, x2, y: y - 3, y2: y2 + 1 };
    });
  return (
    drawRects(grounds, { fill: colour('surface') }) +
    drawRects(drawn, { fill: colour('fault'), 'fill-opacity': 0.16 }) +
    drawRules(
      drawn.map(({ x, y, y2 }) => ({ x, x2: x, y, y2 })),
      { stroke: colour('fault'), 'stroke-width': 4 },
    ) +
    drawTexts(
      names.filter(({ text }) => text !== ''),
      { 'font-weight': 600 },
    )
  );
}
