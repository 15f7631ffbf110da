/** The lanes of what became of messages, and of redeliveries, as counts over time. */
import { GONE_TITLE, LANE_TITLES, nameLane } from '../../sim/output/report-data/format/result-lanes.ts';
import type {
  MessageTimelines,
  TimelineCell,
  TimelineKind,
} from '../../sim/output/report-data/format/run-report.ts';
import { formatSpan, formatTime } from '../page/format.ts';
import { renderLaneNames, renderRowTitle, type RowTitle } from '../page/gutter.ts';
import type { Html } from '../page/markup.ts';
import { colour, chooseTextColour } from '../page/palette.ts';
import { renderDataTable } from '../page/table.ts';
import { chooseTimelineTone } from '../../sim/output/document/tone.ts';
import { packBars } from './bars.ts';
import { type MessageBurst, groupBursts, formatBurstTitle, countText, sumCells } from './bursts.ts';
import { drawRects, drawTexts } from './draw.ts';
import { PUBLISHED_HEIGHT, drawLossCounts, drawPublished } from './loss.ts';
import type { ChartScene } from './scene.ts';
import {
  buildEmptyRow,
  toPixel,
  type ChartRow,
  renderTimeRow,
  type ChartView,
  estimateWidth,
} from './time-row.ts';
import { formatNumber } from '../../sim/text/phrases.ts';
import { readVocabulary } from '../../sim/output/words/vocabulary.ts';
import { spreadOverColumns, type CountedColumn } from './steady-rates.ts';
import { clipCells } from '../outcomes/select.ts';
import { renderOpener } from '../outcomes/words.ts';

const KINDS = Object.keys(LANE_TITLES) as readonly TimelineKind[];

const HEIGHT = 34;
const LOSS_HEIGHT = 24;
const STRIP_HEIGHT = 16;
const BAR_HEIGHT_MAX = 17;
const BAR_HEIGHT_MIN = 3;
const COLUMN_PX = 6;
const SPOT_WIDTH_MIN = 32;
const BEFORE_LANE_HEIGHT = 18;
const BEFORE_BAR_HEIGHT_MAX = 14;
const DESCRIBED_MAX = 12;
const GONE: readonly TimelineKind[] = ['lost', 'dropped', 'gone'];

/** Lost, duplicated and redelivered messages always have a row; the other kinds only in runs that have any. */
export function buildMessageViews(scene: ChartScene): readonly ChartView[] {
  // Runs side by side get the same rows. Stacked runs only get their own, because empty rows would take too much room.
  const runs = [scene.timelines, ...(scene.stacked ? [] : (scene.timelinesBeside ?? []))];
  const present = new Set(runs.flatMap(({ cells }) => cells.map(({ kind }) => kind)));
  const isMixed = scene.timelines.cells.some(({ kind }) => kind === 'gone');
  if (!scene.omitsEmptyLanes)
    for (const kind of ['lost', 'duplicated', 'redelivered'] as const) present.add(kind);
  // An empty row would deny what the mixed row shows.
  for (const kind of isMixed ? (['lost', 'dropped'] as const) : (['gone'] as const)) present.delete(kind);
  return KINDS.filter((kind) => present.has(kind)).map((kind) => buildMessageView(scene, kind));
}

export function nameMessageRow(kind: TimelineKind): string {
  return kind.replaceAll(' ', '-');
}

function nameRow(scene: ChartScene, kind: TimelineKind): RowTitle {
  return kind === 'gone' ? GONE_TITLE : [nameLane(kind, readVocabulary([scene]))];
}

/** The total is that of the whole run at any zoom, like the key figures and the totals of workloads. */
function renderTitle(scene: ChartScene, kind: TimelineKind): Html {
  const count = sumCells(listCells(scene, kind));
  const opens = scene.opensMessages === true && count > 0;
  return renderRowTitle(nameRow(scene, kind), chooseTimelineTone(kind), {
    total: renderOpener(formatNumber(count), opens && { kind }),
    isEmpty: count === 0,
  });
}

/** Those of the whole run. */
function listCells({ timelines }: ChartScene, kind: TimelineKind): readonly TimelineCell[] {
  return timelines.cells.filter((cell) => cell.kind === kind);
}

/** The lost or dropped messages that were published in the range, whenever they were lost. */
function countPublished({ fromUs, endUs, timelines }: ChartScene, kind: TimelineKind): number {
  const own = timelines.published.filter((cell) => cell.kind === kind);
  return sumCells(clipCells(own, { fromUs, toUs: endUs }));
}

function selectCells(
  { fromUs, endUs }: ChartScene,
  { cells }: Pick<MessageTimelines, 'cells'>,
  kind: TimelineKind,
): readonly TimelineCell[] {
  return cells.filter((cell) => cell.kind === kind && cell.atUs >= fromUs && cell.atUs <= endUs);
}

function buildMessageView(scene: ChartScene, kind: TimelineKind): ChartView {
  const title = nameLane(kind, readVocabulary([scene]));
  const cells = selectCells(scene, scene.timelines, kind);
  const bursts = groupBursts(scene, cells);
  const view = {
    name: nameMessageRow(kind),
    heading: title,
    table: () =>
      renderDataTable(
        title,
        ['From', 'To', { numbers: 'Messages' }],
        bursts.map(({ fromUs, toUs, cells: own }) => [formatTime(fromUs), formatTime(toUs), sumCells(own)]),
      ),
  };
  const hasUnconfirmed = kind === 'lost' && selectCells(scene, scene.timelines, 'unconfirmed').length > 0;
  const inRun = hasUnconfirmed ? 'none that were confirmed' : 'none';
  const all = listCells(scene, kind);
  const none = all.length > 0 ? 'none in this range' : inRun;
  if (kind === 'stuck' && all.some(({ atUs }) => atUs <= scene.endUs))
    return { ...view, ...drawStuck(scene, all) };
  if (cells.length === 0 && countPublished(scene, kind) === 0)
    return {
      ...view,
      ...buildEmptyRow(scene, nameRow(scene, kind), chooseTimelineTone(kind), none),
      gutter: renderTitle(scene, kind),
    };
  const {
    marks,
    heightPx,
    note = '',
  } = GONE.includes(kind) ? drawGone(scene, kind, cells, bursts) : drawBursts(scene, cells, bursts);
  const spots = bursts.map((burst) => {
    const middle = (toPixel(scene, burst.fromUs) + toPixel(scene, burst.toUs)) / 2;
    const half =
      Math.max(SPOT_WIDTH_MIN, toPixel(scene, burst.toUs) - toPixel(scene, burst.fromUs) + 2 * COLUMN_PX) / 2;
    const leftPx = Math.max(0, middle - half);
    const rightPx = Math.min(scene.plotPx + 12, Math.max(middle + half, SPOT_WIDTH_MIN));
    return { leftPx, rightPx, topPx: 0, heightPx, title: formatBurstTitle(burst), subject: burst };
  });
  return {
    ...view,
    chart: renderTimeRow(scene, heightPx, [marks]),
    heightPx,
    gutter: renderTitle(scene, kind),
    spots,
    description: `${title}: ${bursts.slice(0, DESCRIBED_MAX).map(formatBurstTitle).join('; ') || describeLaterLoss(scene, kind)}.${note}`,
  };
}

interface MessageLaneMarks {
  readonly marks: string;
  readonly heightPx: number;
  /** What the marks add to the description of the bursts. */
  readonly note?: string;
}

function describeLaterLoss(scene: ChartScene, kind: TimelineKind): string {
  return `${formatNumber(countPublished(scene, kind))} published here, ${kind === 'gone' ? 'lost or dropped' : kind} later`;
}

function drawGone(
  scene: ChartScene,
  kind: TimelineKind,
  gone: readonly TimelineCell[],
  bursts: readonly MessageBurst[],
): MessageLaneMarks {
  // A zoom must not cut the period in which they were published.
  const published = scene.timelines.published.filter((cell) => cell.kind === kind);
  const periods = groupBursts(scene, published).filter(
    ({ fromUs, toUs }) => toUs >= scene.fromUs && fromUs <= scene.endUs,
  );
  const soFar = { ...scene, fromUs: 0 };
  const areSomeLostLater = countPublished(soFar, kind) > sumCells(selectCells(soFar, scene.timelines, kind));
  const isExposed =
    areSomeLostLater ||
    periods.some(
      ({ fromUs }, nth) =>
        toPixel(scene, bursts[nth]?.fromUs ?? Infinity) - toPixel(scene, fromUs) > COLUMN_PX,
    );
  const basePx = isExposed ? LOSS_HEIGHT : HEIGHT;
  const y = basePx / 2 + 1;
  const marks =
    gone.length === 0
      ? drawTexts([{ x: 4, y, text: describeLaterLoss(scene, kind) }], {
          fill: colour(chooseTimelineTone(kind)),
          'font-weight': 650,
        })
      : drawColumns(scene, gone, basePx, basePx - 3) +
        drawLossCounts(scene, gone, y, gone.length < listCells(scene, kind).length);
  if (!isExposed) return { marks, heightPx: basePx };
  return {
    marks: marks + drawPublished(scene, published, basePx),
    heightPx: basePx + PUBLISHED_HEIGHT,
    note: ` Published ${periods.slice(0, DESCRIBED_MAX).map(formatSpan).join(', ')}.`,
  };
}

function drawBursts(
  scene: ChartScene,
  cells: readonly TimelineCell[],
  bursts: readonly MessageBurst[],
): MessageLaneMarks {
  const marks = drawColumns(scene, cells, HEIGHT, BAR_HEIGHT_MAX) + drawCounts(scene, bursts);
  if (cells[0]!.kind !== 'circling') return { marks, heightPx: HEIGHT };
  return { marks: marks + drawCircling(scene, bursts[0]!.fromUs, HEIGHT), heightPx: HEIGHT + STRIP_HEIGHT };
}

/** Stuck messages have no moment, so their row is one strip for all: from the publish of the oldest to the end. */
function drawStuck(scene: ChartScene, cells: readonly TimelineCell[]): Omit<ChartRow, 'name'> {
  const burst: MessageBurst = {
    kind: 'stuck',
    cells,
    fromUs: cells[0]!.atUs,
    toUs: scene.drainFromUs ?? scene.endUs,
  };
  const tone = chooseTimelineTone('stuck');
  const title = formatBurstTitle(burst);
  const { marks, heightPx, places } = packBars(scene, [
    { ...burst, tone, labels: [`${formatNumber(sumCells(cells))} still waiting at the end`, 'waiting'] },
  ]);
  const rowPx = Math.max(heightPx, HEIGHT);
  return {
    chart: renderTimeRow(scene, rowPx, [marks]),
    heightPx: rowPx,
    gutter: renderTitle(scene, 'stuck'),
    spots: places.map(({ index: _index, ...place }) => ({ ...place, title, subject: burst })),
    description: `${title}.`,
  };
}

/** A pale strip below the columns, to the end of the run. */
function drawCircling(scene: ChartScene, fromUs: number, topPx: number): string {
  const text = 'never processed';
  const fill = colour(chooseTimelineTone('circling'));
  const x = toPixel(scene, fromUs);
  const x2 = Math.max(toPixel(scene, scene.drainFromUs ?? scene.endUs), x + BAR_HEIGHT_MIN);
  const labelX = x2 - x >= estimateWidth(text) ? x + 4 : Math.max(0, x - estimateWidth(text) + 8);
  return (
    drawRects([{ x, x2, y: topPx + 2, y2: topPx + STRIP_HEIGHT - 1 }], { fill, 'fill-opacity': 0.22 }) +
    drawTexts([{ x: labelX, y: topPx + STRIP_HEIGHT / 2 + 1, text }], { fill })
  );
}

function sumColumns(scene: ChartScene, cells: readonly TimelineCell[]): readonly CountedColumn[] {
  return spreadOverColumns(cells, (COLUMN_PX / scene.plotPx) * (scene.endUs - scene.fromUs));
}

/** The highest column of any lane, in any run on the page. Stuck messages have no columns. */
function findHighestColumn(scene: ChartScene): number {
  const runs = [scene.timelines, ...(scene.timelinesBeside ?? []), scene.timelinesBefore ?? { cells: [] }];
  return runs
    .flatMap((run) =>
      KINDS.filter((kind) => kind !== 'stuck').flatMap((kind) =>
        sumColumns(scene, selectCells(scene, run, kind)),
      ),
    )
    .reduce((most, { count }) => Math.max(most, count), 0);
}

/** All lanes share one scale, so that 6 duplicates do not look like 1,200 lost messages. */
function drawColumns(
  scene: ChartScene,
  cells: readonly TimelineCell[],
  baseY: number,
  heightMax: number,
): string {
  const sums = sumColumns(scene, cells);
  const most = findHighestColumn(scene);
  return drawRects(
    sums.map(({ fromUs, toUs, count }) => ({
      x: toPixel(scene, fromUs),
      x2: toPixel(scene, toUs),
      y: baseY - Math.max(BAR_HEIGHT_MIN, Math.round((count / most) * heightMax)),
      y2: baseY,
    })),
    { fill: colour(chooseTimelineTone(cells[0]!.kind)), 'shape-rendering': 'crispEdges' },
  );
}

function drawCounts(scene: ChartScene, bursts: readonly MessageBurst[]): string {
  const words = bursts.map(({ fromUs, toUs, cells }) => {
    const text = formatNumber(sumCells(cells));
    const half = estimateWidth(text) / 2;
    const middle = (toPixel(scene, fromUs) + toPixel(scene, toUs) + COLUMN_PX) / 2;
    return { x: Math.min(Math.max(middle, half), scene.plotPx + 12 - half), y: 9, text };
  });
  return drawTexts(words, {
    fill: colour(chooseTextColour(chooseTimelineTone(bursts[0]!.kind))),
    'font-weight': 700,
    'text-anchor': 'middle',
  });
}

/** The timelines of the run to compare with, in one row; null if they are empty. Its totals ignore a zoom too. */
export function buildBeforeRow(scene: ChartScene): ChartRow | null {
  const { timelinesBefore: timelines } = scene;
  if (timelines === null) return null;
  const previous = { ...scene, timelines };
  const lanes = KINDS.map((kind) => ({ kind, cells: listCells(previous, kind) })).filter(
    ({ cells }) => cells.length > 0,
  );
  if (lanes.length === 0) return null;
  const heightPx = lanes.length * BEFORE_LANE_HEIGHT;
  return {
    name: 'before',
    chart: renderTimeRow(
      scene,
      heightPx,
      lanes.map(({ cells }, nth) => drawBeforeLane(scene, cells, (nth + 1) * BEFORE_LANE_HEIGHT)),
    ),
    heightPx,
    gutter: renderLaneNames(
      lanes.map(({ kind, cells }, nth) => ({
        text: `${formatNumber(sumCells(cells))} ${kind}`,
        topPx: nth * BEFORE_LANE_HEIGHT,
        heightPx: BEFORE_LANE_HEIGHT,
      })),
    ),
    description: `Previous run: ${lanes.map(({ kind, cells }) => countText(kind, sumCells(cells))).join(', ')}.`,
  };
}

/** Stuck messages get one strip, as in their own row, because the scale of the columns leaves them out. */
function drawBeforeLane(scene: ChartScene, cells: readonly TimelineCell[], baseY: number): string {
  const { kind, atUs } = cells[0]!;
  if (kind !== 'stuck') {
    const inRange = selectCells(scene, { cells }, kind);
    return inRange.length === 0 ? '' : drawColumns(scene, inRange, baseY, BEFORE_BAR_HEIGHT_MAX);
  }
  if (atUs > scene.endUs) return '';
  const x = Math.max(0, toPixel(scene, atUs));
  return drawRects(
    [{ x, x2: Math.max(scene.plotPx, x + COLUMN_PX), y: baseY - BEFORE_BAR_HEIGHT_MAX, y2: baseY }],
    { fill: colour(chooseTimelineTone(kind)), 'fill-opacity': 0.3 },
  );
}
