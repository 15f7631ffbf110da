/** The rows that draw `result.lanes`, as the terminal does: the leaders of queues, and each workload's traffic. */
import type { LanePeriod, LaneWait, RunLanes, TrafficLane } from '../../sim/analysis/result/lanes.ts';
import {
  describeOmittedLanes,
  formatLaneWait,
  LEADER_LANE,
  SHARED_WAIT_LANE,
  describeLaneWait,
} from '../../sim/output/words/lane-names.ts';
import { formatCounted, formatNumber, formatSeconds } from '../../sim/text/phrases.ts';
import type { TimeRange } from '../outcomes/time-range.ts';
import { formatSpan, formatTime, toSeconds } from '../page/format.ts';
import { type LaneName, renderLaneNames } from '../page/gutter.ts';
import { colour } from '../page/palette.ts';
import { NODE_FILLS } from '../page/patterns.ts';
import { renderDataTable } from '../page/table.ts';
import { packBars } from './bars.ts';
import { drawArea, drawTexts, type Point, type PlacedText } from './draw.ts';
import type { ChartScene } from './scene.ts';
import {
  type ChartedFault,
  type ChartView,
  chooseLabel,
  drawLaneMarks,
  renderTimeRow,
  type TimeScale,
  toPixel,
  estimateWidth,
  type Spot,
} from './time-row.ts';
import { levelBars, sumBins } from './steady-rates.ts';
import { drawSegments, listSegments } from './wait-segments.ts';
import type { PageLanes } from './page-lanes.ts';

export const LANE_HEIGHT = 26;
export const BAR_BASE_Y = LANE_HEIGHT - 2;
const STATE_HEIGHT = 18;
const BAR_HEIGHT_MAX = 23;
const BAR_HEIGHT_MIN = 2;
const BAR_STEPS_S = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1_200, 3_600, 7_200, 21_600, 86_400];
const WAIT_LABEL_PX = 11;
const NOTE_HEIGHT = 18;
/** With fewer bars in sight, a wait may leave no gap, so the row states their width. */
const BARS_MIN = 20;
const DESCRIBED_MAX = 12;
export const DISRUPTED_FILL = { fill: colour('stalled'), ink: colour('page') };

export function toRange({ from, until }: LanePeriod): TimeRange {
  return { fromUs: Math.round(from * 1_000_000), toUs: Math.round(until * 1_000_000) };
}

/** Empty if the period is outside the scene. */
function clipPeriod(scene: ChartScene, period: LanePeriod): readonly TimeRange[] {
  const { fromUs, toUs } = toRange(period);
  if (fromUs > scene.endUs || toUs < scene.fromUs) return [];
  return [{ fromUs: Math.max(fromUs, scene.fromUs), toUs: Math.min(toUs, scene.endUs) }];
}

/** The faults under the names of their lanes. A page has room to name the different steps that share a lane. */
export function listLaneFaults(scene: ChartScene, { faults }: RunLanes): readonly ChartedFault[] {
  const named = faults.flatMap(({ name, periods }) => {
    const startsUs = new Set(periods.map((period) => toRange(period).fromUs));
    const steps = scene.faults.filter(({ fromUs }) => startsUs.has(fromUs));
    if (periods.length > 1 && steps.some(({ label }) => label !== steps[0]!.label)) return steps;
    // Among several faults, one that no node's lane shows needs its whole sentence.
    const isOnNode = scene.nodeLanes.some(({ spans }) => spans.some(({ fromUs }) => startsUs.has(fromUs)));
    if (faults.length > 1 && periods.length === 1 && steps.length === 1 && !isOnNode) return steps;
    return periods.flatMap((period) =>
      clipPeriod(scene, period).map(({ toUs }) => ({ ...toRange(period), toUs, label: name, line: null })),
    );
  });
  return [...new Set(named)].toSorted((a, b) => a.fromUs - b.fromUs);
}

interface NamedMarks extends Pick<LaneName, 'text' | 'measure' | 'total'> {
  readonly marks: string;
}

function stackLanes(
  scene: ChartScene,
  lanes: readonly NamedMarks[],
  note: string,
): Pick<ChartView, 'chart' | 'heightPx' | 'names' | 'gutter'> {
  const names = lanes.map((lane, nth) => ({ ...lane, topPx: nth * LANE_HEIGHT, heightPx: LANE_HEIGHT }));
  const heightPx = lanes.length * LANE_HEIGHT + (note === '' ? 0 : NOTE_HEIGHT);
  const chart = renderTimeRow(scene, heightPx, [
    ...names.map(({ marks, topPx }) => `<g transform="translate(0,${topPx})">${marks}</g>`),
    note && drawTexts([{ x: 6, y: heightPx - NOTE_HEIGHT / 2, text: note }], { fill: colour('muted') }),
  ]);
  return { chart, heightPx, names, gutter: renderLaneNames(names) };
}

export function buildLeadersView(scene: ChartScene, { leaders, omitted }: RunLanes): ChartView | null {
  if (leaders.length + omitted.queues === 0) return null;
  const note =
    leaders.length === 0
      ? `not drawn: the leaders of ${formatCounted(omitted.queues, 'queue')}`
      : describeOmittedLanes({ ...omitted, nodes: 0, workloads: 0 });
  const drawn = leaders.map(({ subject, periods }) => {
    // A disruption is drawn last, so that it stays visible however short it is.
    const spans = periods
      .toSorted((a, b) => Number(b.is_healthy) - Number(a.is_healthy))
      .flatMap((period) =>
        clipPeriod(scene, period).map((range) => ({
          ...range,
          topPx: (LANE_HEIGHT - STATE_HEIGHT) / 2,
          heightPx: STATE_HEIGHT,
          fill: period.is_healthy ? NODE_FILLS.running : DISRUPTED_FILL,
          label: chooseLabel(scene, range, [period.state]),
        })),
      );
    return { text: subject, measure: LEADER_LANE, marks: drawLaneMarks(scene, spans) };
  });
  const rows = leaders.flatMap(({ subject, periods }) =>
    periods.map((period) => [subject, period.state, formatSpan(toRange(period))]),
  );
  return {
    ...stackLanes(scene, drawn, note),
    name: 'leaders',
    heading: 'Leaders',
    description: `Leaders: ${formatRows(rows)}.`,
    table: () => renderDataTable('Leaders', ['Queue', 'Leader', 'Time'], rows),
  };
}

/** The bars of a long run are wider, so that they average over more of its noise. */
function chooseBarUs({ fromUs, endUs }: ChartScene): number {
  const lengthS = toSeconds(endUs - fromUs);
  const leastS = lengthS / (lengthS > 1_000 ? 100 : 250);
  return (BAR_STEPS_S.find((step) => step >= leastS) ?? Math.ceil(leastS)) * 1_000_000;
}

/** `drawsWaits` is false above a row of waits, which has every wait with its cause. */
export function buildWorkloadsView(scene: ChartScene, lanes: PageLanes, drawsWaits = true): ChartView | null {
  const { traffic, omitted } = lanes;
  if (traffic.length === 0) return null;
  const binUs = Math.round(lanes.bin_seconds * 1_000_000);
  const binsPerBar = Math.ceil(chooseBarUs(scene) / binUs);
  const barUs = binsPerBar * binUs;
  const notes = [
    describeOmittedLanes({ ...omitted, nodes: 0, queues: 0 }),
    traffic.some(({ hasRepeats }) => hasRepeats) && 'repeated processing is not drawn',
    scene.endUs - scene.fromUs < BARS_MIN * binUs && `averages over ${formatSeconds(toSeconds(barUs))}`,
  ];
  const segments = traffic.map(({ workload, wait }, nth) =>
    drawsWaits && wait && wait.queue === undefined
      ? listSegments(scene, workload, wait, nth * LANE_HEIGHT)
      : [],
  );
  const drawn = traffic.map((lane, nth) => ({
    text: lane.workload,
    measure: lane.isProcessed ? 'processed' : lane.measure,
    total: formatNumber(lane.total),
    marks:
      drawSegments(segments[nth]!) +
      drawTraffic(
        scene,
        levelBars(sumBins(lane.counts, binsPerBar)),
        barUs,
        findFullBarBeside(scene, lane, barUs),
        drawsWaits && lane.wait?.queue === undefined ? lane.wait : null,
      ),
  }));
  const sharedWaits = new Map(
    traffic.flatMap(({ workload, wait }) =>
      drawsWaits && wait?.queue ? [[wait.queue, { workload, wait }]] : [],
    ),
  );
  const shared = [...sharedWaits].map(([text, { workload, wait }], nth) => {
    const spots = listSegments(scene, workload, wait, (traffic.length + nth) * LANE_HEIGHT);
    return { text, measure: SHARED_WAIT_LANE, marks: drawSegments(spots) + drawWait(scene, wait, []), spots };
  });
  const spots = traffic.flatMap((lane, nth) => {
    const whole = drawsWaits ? listWaitSpots(scene, lane, nth * LANE_HEIGHT) : [];
    // A click on a segment opens the cause of its wait.
    const own = segments[nth]!.map((each) => ({ ...each, subject: whole[0]?.subject ?? each.subject }));
    return own.length > 0 ? own : whole;
  });
  const rows = traffic.map(({ workload, total, wait }, nth) => [
    workload,
    `${formatNumber(total)} ${drawn[nth]!.measure}`,
    wait === null
      ? 'no wait'
      : `${wait.queue ? 'its queue ' : ''}${describeLaneWait(wait)} from ${formatTime(toRange(wait).fromUs)}`,
  ]);
  return {
    ...stackLanes(scene, [...drawn, ...shared], notes.filter(Boolean).join('; ')),
    spots: [...spots, ...shared.flatMap((lane) => lane.spots)],
    name: 'workloads',
    heading: 'Workloads',
    description: `Workloads: ${formatRows(rows)}.`,
    table: () => renderDataTable('Workloads', ['Workload', 'Messages', 'Longest wait'], rows),
  };
}

/** A wait opens the cause that covers most of it. */
function listWaitSpots(scene: ChartScene, { workload, wait }: TrafficLane, topPx: number): readonly Spot[] {
  if (wait === null || wait.queue !== undefined) return [];
  const { fromUs, toUs } = toRange(wait);
  const subject = scene.waitBars.find(
    (waitBar) =>
      waitBar.cause !== '' &&
      waitBar.clients.includes(workload) &&
      Math.min(toUs, waitBar.toUs) - Math.max(fromUs, waitBar.fromUs) > (toUs - fromUs) / 2,
  );
  if (subject === undefined) return [];
  const { places } = packBars(
    scene,
    clipPeriod(scene, wait).map((range) => ({ ...range, labels: [], tone: 'stalled' })),
  );
  return places.map(({ leftPx, rightPx, heightPx }) => ({
    leftPx,
    rightPx,
    topPx,
    heightPx,
    title: subject.sentence,
    subject,
  }));
}

function formatRows(rows: readonly (readonly string[])[]): string {
  return rows
    .slice(0, DESCRIBED_MAX)
    .map((row) => row.join(', '))
    .join('; ');
}

/** The usual rate has half the height, so that both a dip and a burst show. */
export function chooseFullBar(sums: readonly number[]): number {
  const busy = sums.filter((sum) => sum > 0).toSorted((a, b) => a - b);
  return 2 * (busy[busy.length >> 1] ?? 0);
}

/** Among stacked runs, a workload has the scale of the run in which its usual rate is highest. */
function findFullBarBeside(
  { stacked }: ChartScene,
  { workload, measure }: TrafficLane,
  barUs: number,
): number {
  const fullBars = (stacked?.lanes ?? []).flatMap(({ traffic, bin_seconds: binSeconds }) => {
    const binUs = Math.round(binSeconds * 1_000_000);
    const bins = Math.ceil(barUs / binUs);
    return traffic
      .filter((lane) => lane.workload === workload && lane.measure === measure)
      .map(({ counts }) => (chooseFullBar(levelBars(sumBins(counts, bins))) * barUs) / (bins * binUs));
  });
  return Math.max(0, ...fullBars);
}

/** The steps of the bars' upper edge. `full` is the sum that fills the lane. */
export function traceBars(
  scene: TimeScale,
  sums: readonly number[],
  barUs: number,
  full: number,
): readonly Point[] {
  return [...sums, 0]
    .map((sum, nth) => ({
      x: Math.min(scene.plotPx, Math.max(0, toPixel(scene, nth * barUs))),
      y: BAR_BASE_Y - (sum && Math.max(BAR_HEIGHT_MIN, Math.min(1, sum / full) * BAR_HEIGHT_MAX)),
    }))
    .filter(({ y }, nth, all) => y !== all[nth - 1]?.y);
}

function drawTraffic(
  scene: ChartScene,
  sums: readonly number[],
  barUs: number,
  fullBeside: number,
  wait: LaneWait | null,
): string {
  const steps = traceBars(scene, sums, barUs, Math.max(fullBeside, chooseFullBar(sums)));
  const bars = drawArea(steps, BAR_BASE_Y, { fill: colour('mirrorLine'), 'fill-opacity': 0.65 }, true);
  return wait === null ? bars : bars + drawWait(scene, wait, steps);
}

/** The label goes where it covers no bar: into the wait, or else above the usual traffic beside it. */
function drawWait(scene: ChartScene, wait: LaneWait, steps: readonly Point[]): string {
  const [range] = clipPeriod(scene, wait);
  if (range === undefined) return '';
  const [fromPx, toPx] = [toPixel(scene, range.fromUs), toPixel(scene, range.toUs)];
  const isFree = ({ x, y, text }: PlacedText): boolean => {
    const endPx = x + estimateWidth(text) - 10;
    const below = steps.filter((step, nth) => step.x < endPx && (steps[nth + 1]?.x ?? Infinity) > x);
    return x >= 0 && endPx <= scene.plotPx && below.every((step) => step.y >= y + WAIT_LABEL_PX / 2);
  };
  const labels = [describeLaneWait(wait), formatLaneWait(wait)].flatMap((text) => {
    const sparePx = toPx - fromPx - estimateWidth(text);
    const inside = sparePx < 0 ? [] : [fromPx + 6, fromPx + 6 + sparePx / 2];
    const beside = [toPx + 4, fromPx + 6 - estimateWidth(text)];
    return [
      ...inside.map((x) => ({ x, y: LANE_HEIGHT / 2, text })),
      ...beside.map((x) => ({ x, y: WAIT_LABEL_PX / 2, text, look: { 'font-size': `${WAIT_LABEL_PX}px` } })),
    ];
  });
  return (
    packBars(scene, [{ ...range, labels: [], tone: 'stalled' }]).marks +
    drawTexts(labels.filter(isFree).slice(0, 1), { fill: colour('stalled'), 'font-weight': 600 })
  );
}
