/** All messages by the time of their publish, coloured by their fate. The healthy ones give a loss its scale. */
import type { TimelineKind } from '../../sim/core/analysis/answer/index.ts';
import { formatNumber } from '../../sim/core/analysis/words/phrases.ts';
import { chooseTimelineTone } from '../../sim/core/document/tone.ts';
import { formatTime, toSeconds } from '../page/format.ts';
import { renderLaneNames } from '../page/gutter.ts';
import { chooseTextColour, colour } from '../page/palette.ts';
import { renderDataTable } from '../page/table.ts';
import { sumCells } from './bursts.ts';
import { drawArea, drawTexts, type PlacedText } from './draw.ts';
import { countScale, findUsualPeak } from './scale.ts';
import type { ChartScene } from './scene.ts';
import { type ChartView, estimateWidth, renderTimeRow, toPixel } from './time-row.ts';
import { nameOutcome, readVocabulary } from '../../sim/core/analysis/words/vocabulary.ts';
import { BURST_GAP_US, cutBursts } from '../../sim/core/analysis/result/bursts.ts';

const TITLE = 'Published/s';
const HEIGHT = 40;
const BRIEF_HEIGHT = 32;
const LABEL_HEIGHT = 15;
/** A few affected messages among thousands must stay visible. */
const FATE_HEIGHT_MIN = 2;

/** The fates whose cells have the time of the publish, from the bottom up. */
const TRAFFIC_KINDS = [
  'lost',
  'dropped',
  'circling',
  'unconfirmed',
  'nacked',
  'returned',
] as const satisfies readonly TimelineKind[];

const COLUMN_STEPS_S = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1_200, 3_600, 7_200, 21_600, 86_400];

interface TrafficColumn {
  readonly fromUs: number;
  readonly toUs: number;
  /** Messages per second. */
  readonly published: number;
  /** The same for each of `TRAFFIC_KINDS`, added up from the bottom. */
  readonly stacked: readonly number[];
}

/** Cells cover ten seconds or more in runs of over 1,000 s, and no column may be narrower than a cell. */
export function chooseColumnUs({ fromUs, endUs }: ChartScene): number {
  const lengthS = toSeconds(endUs - fromUs);
  const leastS = lengthS / (lengthS > 1_000 ? 100 : 250);
  return (COLUMN_STEPS_S.find((step) => step >= leastS) ?? Math.ceil(leastS)) * 1_000_000;
}

function selectFates({ timelines }: ChartScene, kind: TimelineKind) {
  const cells = kind === 'lost' || kind === 'dropped' ? timelines.published : timelines.cells;
  // A starting backlog is no traffic.
  return cells.filter((cell) => cell.kind === kind && cell.atUs > 0);
}

function listTrafficColumns(scene: ChartScene): readonly TrafficColumn[] {
  const { points, bucketUs } = scene.perSecond;
  const columnUs = chooseColumnUs(scene);
  const fates = TRAFFIC_KINDS.map((kind) => selectFates(scene, kind));
  const columns: TrafficColumn[] = [];
  for (let us = scene.fromUs - (scene.fromUs % columnUs); us < scene.endUs; us += columnUs) {
    const fromUs = Math.max(us, scene.fromUs);
    const toUs = Math.min(us + columnUs, scene.endUs);
    const published = points.reduce((sum, { timeUs, published: rate }, nth) => {
      const overlapUs =
        Math.min(toUs, points[nth + 1]?.timeUs ?? timeUs + bucketUs) - Math.max(fromUs, timeUs);
      return sum + (rate * Math.max(0, overlapUs)) / (toUs - fromUs);
    }, 0);
    let sum = 0;
    const stacked = fates.map((cells) => {
      sum += sumCells(cells.filter(({ atUs }) => atUs >= us && atUs < us + columnUs)) / toSeconds(columnUs);
      // With fan-out, a message can have several outcomes.
      return Math.min(sum, published);
    });
    columns.push({ fromUs, toUs, published, stacked });
  }
  return columns;
}

function selectShown(scene: ChartScene, kind: TimelineKind) {
  return selectFates(scene, kind).filter(({ atUs }) => atUs >= scene.fromUs && atUs <= scene.endUs);
}

function nameKind(scene: ChartScene, kind: TimelineKind): string {
  return kind === 'circling' ? 'retrying' : nameOutcome(kind, readVocabulary([scene]));
}

/** The rest of the whole is in a starting backlog, or outside the shown range. */
function formatFate(scene: ChartScene, kind: TimelineKind): string {
  const part = sumCells(selectShown(scene, kind));
  const whole = sumCells(scene.timelines.cells.filter((cell) => cell.kind === kind));
  const count = part < whole ? `${formatNumber(part)} of the ${formatNumber(whole)}` : formatNumber(part);
  return `${count} ${nameKind(scene, kind)}`;
}

/** Null if nothing was published, and under a filter, since rates are known for the whole cluster only. */
export function buildTrafficView(scene: ChartScene): ChartView | null {
  const columns = listTrafficColumns(scene);
  const peak = findUsualPeak(columns.map(({ published }) => published));
  if (peak === 0 || scene.isFiltered === true) return null;
  const heightPx = scene.isBrief === true ? BRIEF_HEIGHT : HEIGHT;
  const { at, ticks } = countScale(heightPx + 4, peak);
  const [top] = ticks.at(-1)!;
  const baseY = at(0);
  const toY = (rate: number): number => Math.min(baseY - FATE_HEIGHT_MIN, Math.max(1, at(rate)));
  const drawLayer = (read: (column: TrafficColumn) => number, fill: string): string => {
    const steps = columns
      .map((column) => ({
        x: toPixel(scene, column.fromUs),
        y: read(column) > 0 ? toY(read(column)) : baseY,
      }))
      .filter(({ y }, nth, all) => y !== all[nth - 1]?.y);
    return drawArea([...steps, { x: scene.plotPx, y: baseY }], baseY, { fill }, true);
  };
  const present = TRAFFIC_KINDS.map((kind, nth) => ({
    kind,
    read: ({ stacked }: TrafficColumn) => (stacked[nth]! > (stacked[nth - 1] ?? 0) ? stacked[nth]! : 0),
    text: formatFate(scene, kind),
  })).filter(({ read }) => columns.some((column) => read(column) > 0));
  // Each burst has its label on the widest stretch that its fate fills alone.
  const labels = present.flatMap(({ kind, read, text: whole }) => {
    const bursts = cutBursts(selectShown(scene, kind), {
      gapUs: Math.max(BURST_GAP_US, 2 * chooseColumnUs(scene)),
    });
    return bursts.flatMap(({ fromUs, toUs, count }): readonly PlacedText[] => {
      const text = bursts.length === 1 ? whole : `${formatNumber(count)} ${nameKind(scene, kind)}`;
      let best = { x: 0, widthPx: 0 };
      let fromPx = 0;
      for (const column of columns) {
        const toPx = toPixel(scene, column.toUs);
        const isWithin = column.toUs > fromUs && column.fromUs <= toUs;
        const isAlone = present.every((other) => other.read === read || other.read(column) === 0);
        if (!isWithin || !isAlone || baseY - at(read(column)) < LABEL_HEIGHT) fromPx = toPx;
        else if (toPx - fromPx > best.widthPx) best = { x: (fromPx + toPx) / 2, widthPx: toPx - fromPx };
      }
      return best.widthPx < estimateWidth(text) * 1.1 ? [] : [{ x: best.x, y: baseY - 10, text }];
    });
  });
  const marks = [
    drawLayer(({ published }) => published, colour('copy')),
    ...present
      .toReversed()
      .map(({ kind, read }) => drawLayer(read, colour(chooseTextColour(chooseTimelineTone(kind))))),
    drawTexts(labels, { fill: colour('page'), 'font-weight': 650, 'text-anchor': 'middle' }),
  ];
  const names = [{ text: TITLE, topPx: 0, heightPx }];
  return {
    name: 'traffic',
    heading: TITLE,
    chart: renderTimeRow(scene, heightPx, marks, { scale: { at, ticks: ticks.slice(-1) } }),
    heightPx,
    names,
    gutter: renderLaneNames(names),
    description: `Messages published per second, on a scale to ${top}${present.map(({ text }) => `; ${text}`).join('')}.`,
    table: () =>
      renderDataTable(
        TITLE,
        ['From', { numbers: 'Published/s' }, { numbers: 'Affected/s' }],
        columns.map(({ fromUs, published, stacked }) => [
          formatTime(fromUs),
          Number(published.toFixed(1)),
          Number(stacked.at(-1)!.toFixed(1)),
        ]),
      ),
  };
}
