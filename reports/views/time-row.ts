/** The one time axis. All rows have the same width, so a moment has the same place in every row. */
import type { FaultSpan, RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { formatSeconds } from '../../sim/text/phrases.ts';
import type { TimeRange } from '../outcomes/time-range.ts';
import { formatTime, toSeconds } from '../page/format.ts';
import type { Html } from '../page/markup.ts';
import { type LaneName, renderRowTitle, type RowTitle } from '../page/gutter.ts';
import { colour } from '../page/palette.ts';
import type { Tone } from '../../sim/output/document/document.ts';
import { FAST_FORWARDED_FILL, type Fill } from '../page/patterns.ts';
import type { MessageBurst } from './bursts.ts';
import type { ChartedWait } from './chart-data.ts';
import { drawChart, drawRects, drawRules, drawTexts, type Look } from './draw.ts';
import type { Scale } from './scale.ts';

/** The width of the axis on a wide screen, in pixels. */
export const PLOT_WIDTH = 1000;
/** The share of a chart's width that the axis takes. The rest is for the scale on the right. */
export const AXIS_SHARE = 1000 / 1056;
export const AXIS_HEIGHT = 22;
/** Narrower axes have no room for a scale beside them, so its labels go inside. */
const SCALE_BESIDE_MIN = 800;

/** A generous estimate of the width of a character. A label that may not fit is left out. */
const CHARACTER_WIDTH = 6.8;

/** The least distance between two labels of the axis. */
const TICK_GAP = 80;
const LABEL_HALF_WIDTH = 22;
const TICK_STEPS_S = [
  0.00001, 0.00002, 0.00005, 0.0001, 0.0002, 0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1,
  2, 5, 10, 15, 30, 60, 120, 300, 600, 1_200, 1_800, 3_600, 7_200, 14_400, 43_200, 86_400,
];
/** The length of a tick, and the distance from the axis to the middle of its labels. */
const TICK = 5;
const LABEL_GAP = 12.5;
const SIDE_LABEL_GAP = 6;
const DAY_S = 86_400;

export interface TimeScale {
  readonly fromUs: number;
  readonly endUs: number;
  readonly plotPx: number;
  /** Seconds since midnight at time 0, for an axis that shows the time of day. */
  readonly clockS?: number;
  /** True for an axis of durations, such as `6 h`, instead of moments. */
  readonly showsDurations?: boolean;
}

export type ChartedFault = Pick<FaultSpan, 'fromUs' | 'toUs' | 'label' | 'line'>;

/** A range of time with what lies behind every row: faults, and the phases of a run. */
export interface TimeAxis extends TimeScale {
  readonly faults: readonly ChartedFault[];
  readonly settleFromUs: number | null;
  readonly drainFromUs: number | null;
  /** True if the drain continues after the end of the axis. */
  readonly drainGoesOn?: boolean;
  /** The periods whose traffic was computed in bulk. */
  readonly fastForwarded?: readonly TimeRange[];
}

/** A chart with the names of its parts on the left. */
export interface ChartRow {
  readonly name: string;
  readonly chart: Html;
  readonly heightPx: number;
  /** The names of the lanes, or the key of the series. */
  readonly gutter: Html;
  /** The names of the lanes as data, for a picture. A row without them goes by its heading. */
  readonly names?: readonly LaneName[];
  /** True if the row only says that there is nothing to show. */
  readonly isEmpty?: boolean;
  readonly over?: Html;
  /** Parts that open their details on a click, where the page has a script. */
  readonly spots?: readonly Spot[];
  /** The chart in words, for screen readers. */
  readonly description: string;
}

/** A row of a run, with a table of its data. */
export interface ChartView extends ChartRow {
  readonly heading: string;
  readonly table: (report: RunReport) => Html;
}

export interface Spot {
  readonly leftPx: number;
  readonly rightPx: number;
  readonly topPx: number;
  readonly heightPx: number;
  readonly title: string;
  readonly subject: MessageBurst | ChartedWait;
  /** True for a segment of a wait. */
  readonly isPart?: true;
}

export function toPixel(scale: TimeScale, us: number): number {
  return toPixelWidth(scale, us - scale.fromUs);
}

/** The width of a duration, in pixels. */
function toPixelWidth({ fromUs, endUs, plotPx }: TimeScale, us: number): number {
  return (us / Math.max(1, endUs - fromUs)) * plotPx;
}

export function estimateWidth(label: string): number {
  return [...label].length * CHARACTER_WIDTH + 10;
}

function chooseTickStep({ fromUs, endUs, plotPx }: TimeScale): number {
  const leastS = toSeconds(endUs - fromUs) / Math.max(4, Math.floor(plotPx / TICK_GAP));
  return TICK_STEPS_S.find((candidate) => candidate >= leastS) ?? Math.ceil(leastS / DAY_S) * DAY_S;
}

/** The moments, in seconds, at which the axis has a line. */
export function listTicks(scale: TimeScale): readonly number[] {
  const { fromUs, endUs, clockS = 0 } = scale;
  const step = chooseTickStep(scale);
  const ticks: number[] = [];
  for (
    let index = Math.ceil((clockS + toSeconds(fromUs)) / step);
    index * step <= clockS + toSeconds(endUs);
    index++
  ) {
    const tick = Number((index * step - clockS).toFixed(6));
    // A label close to the left edge, but not on it, would be clipped.
    const px = toPixel(scale, tick * 1_000_000);
    if (px < 0.5 || px > LABEL_HALF_WIDTH) ticks.push(tick);
  }
  return ticks;
}

/** `1:30`, as answers write moments. Steps below a second add decimals: `1:30.25`. */
export function formatTickLabel(scale: TimeScale, seconds: number): string {
  const step = chooseTickStep(scale);
  if (scale.showsDurations === true) return step >= DAY_S ? `${seconds / DAY_S} d` : formatSeconds(seconds);
  const decimals = step >= 1 ? 0 : String(step).length - 2;
  if (scale.clockS === undefined) return formatTime(Math.round(seconds * 1_000_000), decimals);
  const ms = Math.round((((scale.clockS + seconds) % DAY_S) + DAY_S) * 1_000);
  const clock = [Math.floor(ms / 3_600_000) % 24, Math.floor(ms / 60_000) % 60, Math.floor(ms / 1_000) % 60]
    .map((part) => String(part).padStart(2, '0'))
    .join(':');
  return step >= 1 ? clock : `${clock.slice(3)}${((ms % 1_000) / 1_000).toFixed(decimals).slice(1)}`;
}

/** The last span that covers the moment, since later spans are drawn over earlier ones. */
export function findSpanAt<Span extends TimeRange>(spans: readonly Span[], us: number): Span | undefined {
  return spans.findLast(({ fromUs, toUs }) => fromUs <= us && us <= toUs);
}

/** The last point of a series at or before the moment. */
export function findPointAt<Point extends { readonly timeUs: number }>(
  points: readonly Point[],
  us: number,
): Point | undefined {
  return points.findLast(({ timeUs }) => timeUs <= us);
}

/** A span of a lane: a rectangle with a word on it. */
export interface LaneSpan extends TimeRange {
  readonly topPx: number;
  readonly heightPx: number;
  readonly fill: Fill;
  readonly label: string;
}

/** The first of these labels that fits into the span; empty if none does. */
export function chooseLabel(scene: TimeAxis, { fromUs, toUs }: TimeRange, labels: readonly string[]): string {
  return labels.find((label) => estimateWidth(label) <= toPixelWidth(scene, toUs - fromUs)) ?? '';
}

/** The marks of lanes. A rectangle is at least two and a half pixels wide, so that short spans stay visible. */
export function drawLaneMarks(scene: TimeAxis, spans: readonly LaneSpan[]): string {
  const boxes = spans.map(({ fromUs, toUs, topPx, heightPx, fill, label }) => {
    const x = toPixel(scene, fromUs);
    const x2 = Math.min(
      Math.max(toPixel(scene, toUs), x + 2.5),
      Math.max(scene.plotPx, toPixel(scene, toUs)),
    );
    const halo: Look =
      fill.halo === undefined
        ? {}
        : { stroke: fill.halo, 'stroke-width': 4, 'stroke-linejoin': 'round', 'paint-order': 'stroke' };
    const word = { x: x + 6, y: topPx + heightPx / 2, text: label, look: { fill: fill.ink, ...halo } };
    return { x, x2, y: topPx, y2: topPx + heightPx, look: { fill: fill.fill }, word };
  });
  const words = boxes.map(({ word }) => word).filter(({ text }) => text !== '');
  return drawRects(boxes, { stroke: colour('surface'), 'stroke-width': 1 }) + drawTexts(words);
}

/** A phase of the run that begins within the scene. */
interface Phase {
  readonly name: 'settle' | 'drain';
  readonly atUs: number;
  /** True if the axis leaves out the rest of the phase. */
  readonly goesOn: boolean;
}

export function listPhases(scene: TimeAxis): readonly Phase[] {
  const { settleFromUs, drainFromUs, drainGoesOn = false } = scene;
  const phases: Phase[] = [];
  if (settleFromUs !== null) phases.push({ name: 'settle', atUs: settleFromUs, goesOn: false });
  if (drainFromUs !== null) phases.push({ name: 'drain', atUs: drainFromUs, goesOn: drainGoesOn });
  return phases;
}

/** The marks behind every row: shaded faults over the full height, and lines where the phases of the run begin. */
function drawBackground(scene: TimeAxis, heightPx: number): string {
  // The outline of a fault runs through all rows, so each row cuts off its upper and lower edges.
  const faults = scene.faults.map(({ fromUs, toUs }) => ({
    x: toPixel(scene, fromUs),
    x2: toPixel(scene, toUs),
    y: -2,
    y2: heightPx + 2,
  }));
  const phases = listPhases(scene).map(({ name, atUs }) =>
    drawRules([createVerticalLine(toPixel(scene, atUs), 0, heightPx)], {
      stroke: colour('muted'),
      'stroke-width': 1,
      'stroke-dasharray': name === 'drain' ? '5,3' : '1,3',
    }),
  );
  const outline = { stroke: colour('fault'), 'stroke-opacity': 0.4, 'stroke-width': 1 };
  return drawRects(faults, { fill: colour('fault'), 'fill-opacity': 0.07, ...outline }) + phases.join('');
}

function createVerticalLine(x: number, y: number, y2: number) {
  return { x, x2: x, y, y2 };
}

/**
 * A row: `marks` over the shared background, in a frame of fixed size. `labels` says where the time axis has labels.
 */
export function renderTimeRow(
  scene: TimeAxis,
  heightPx: number,
  marks: readonly string[],
  { labels, scale }: { readonly labels?: 'top' | 'bottom'; readonly scale?: Scale } = {},
): Html {
  const times = listTicks(scene).map((tick) => ({
    x: toPixel(scene, tick * 1_000_000),
    text: formatTickLabel(scene, tick),
  }));
  const values = (scale?.ticks ?? []).map(([value, text]) => ({ y: scale!.at(value), text }));
  const [edge, outwards] = labels === 'top' ? [0, -1] : [heightPx, 1];
  const isScaleBeside = scene.plotPx >= SCALE_BESIDE_MIN;
  const labelled = labels === undefined ? [] : times;
  const computed = (scene.fastForwarded ?? []).map(({ fromUs, toUs }) => ({
    x: toPixel(scene, fromUs),
    x2: toPixel(scene, toUs),
    y: 0,
    y2: heightPx,
  }));
  const content = [
    drawRects(computed, { fill: FAST_FORWARDED_FILL }),
    drawRules(
      [
        ...times.map(({ x }) => createVerticalLine(x, 0, heightPx)),
        ...values.map(({ y }) => ({ x: 0, x2: scene.plotPx, y, y2: y })),
      ],
      { stroke: colour('grid') },
      'role-axis-grid',
    ),
    drawRules(
      labelled.map(({ x }) => createVerticalLine(x, edge, edge + outwards * TICK)),
      { stroke: colour('hairline') },
      'role-axis-tick',
    ),
    drawTexts(
      [
        // At the ends of the axis, a label stays within the axis.
        ...labelled.map(({ x, text }) => ({
          x: Math.max(2, Math.min(x, scene.plotPx / AXIS_SHARE - estimateWidth(text) / 2 + 4)),
          y: edge + outwards * LABEL_GAP,
          text,
          look: { 'text-anchor': x < 1 ? 'start' : 'middle' },
        })),
        ...values.map(({ y, text }) => ({
          x: isScaleBeside ? scene.plotPx + SIDE_LABEL_GAP : scene.plotPx / AXIS_SHARE - 2,
          y,
          text,
          look: { 'text-anchor': isScaleBeside ? 'start' : 'end' },
        })),
      ],
      { fill: colour('muted') },
      'role-axis-label',
    ),
    drawBackground(scene, heightPx),
    ...marks,
  ].join('');
  return drawChart(
    Math.round(scene.plotPx / AXIS_SHARE),
    heightPx + (labels === undefined ? 0 : AXIS_HEIGHT),
    labels === 'top' ? `<g transform="translate(0,${AXIS_HEIGHT})">${content}</g>` : content,
  );
}

const EMPTY_HEIGHT = 20;

/** A row with nothing to show is a single line that says so. */
export function buildEmptyRow(
  axis: TimeAxis,
  title: RowTitle,
  tone: Tone,
  text = 'none',
): Omit<ChartRow, 'name'> {
  return {
    chart: renderTimeRow(axis, EMPTY_HEIGHT, [
      drawTexts([{ x: 6, y: EMPTY_HEIGHT / 2, text }], { fill: colour('muted') }),
    ]),
    heightPx: EMPTY_HEIGHT,
    isEmpty: true,
    gutter: renderRowTitle(title, tone, { isEmpty: true }),
    description: `${title.join(' or ')}: none.`,
  };
}
