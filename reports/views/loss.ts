/**
 * The marks of lost and dropped messages: their running total. Gone messages stay gone, so a loss that took an instant
 * is as wide as the rest of the run. The pale area before it shows when those messages were published.
 */
import type { TimelineCell, TimelineKind } from '../../sim/core/analysis/report-data/format/run-report.ts';
import { chooseTimelineTone } from '../../sim/core/document/tone.ts';
import { colour } from '../page/palette.ts';
import { sumCells } from './bursts.ts';
import { drawArea, drawTexts, type PlacedText, type Point } from './draw.ts';
import { estimateWidth, type TimeScale, toPixel } from './time-row.ts';
import { formatNumber } from '../../sim/core/analysis/words/phrases.ts';

export const LOSS_HEIGHT = 46;
const TOP_PX = 5;
/** A small loss must be seen beside a large one. */
const TOTAL_HEIGHT_MIN = 6;
const LABEL_HEIGHT = 18;
const LABEL_FONT_PX = 15;

export interface LossMarks {
  readonly kind: TimelineKind;
  readonly gone: readonly TimelineCell[];
  /** The same messages at the time of their publish; empty if that is when they vanished. */
  readonly published: readonly TimelineCell[];
  /** The total that has the full height. */
  readonly most: number;
}

export function drawLoss(scale: TimeScale, { kind, gone, published, most }: LossMarks): string {
  const total = sumCells(gone);
  const totalPx = Math.max(TOTAL_HEIGHT_MIN, (total / most) * (LOSS_HEIGHT - TOP_PX));
  const accumulate = (cells: readonly TimelineCell[]): readonly Point[] => {
    const all = sumCells(cells);
    const sums = new Map<number, number>();
    let sum = 0;
    for (const { atUs, count } of cells.toSorted((a, b) => a.atUs - b.atUs))
      sums.set(Math.min(Math.floor(toPixel(scale, atUs)), scale.plotPx - 3), (sum += count));
    const points = [...sums].map(([x, sofar]) => ({
      x,
      y: LOSS_HEIGHT - Math.max(2, (sofar / all) * totalPx),
    }));
    return points.length === 0 ? [] : [...points, { x: scale.plotPx, y: LOSS_HEIGHT - totalPx }];
  };
  const solid = accumulate(gone);
  const pale = accumulate(published);
  const fill = colour(chooseTimelineTone(kind));
  const text = `${formatNumber(total)} ${kind === 'gone' ? 'lost or dropped' : kind}`;
  const { label, leftPx } = placeTotal(text, solid, fill);
  return (
    drawArea(pale, LOSS_HEIGHT, { fill, 'fill-opacity': 0.2 }, true) +
    drawArea(solid, LOSS_HEIGHT, { fill }, true) +
    drawTexts(placePublished(pale, Math.min(solid[0]!.x, leftPx)), { fill: colour('ink') }) +
    drawTexts([label], { 'font-size': `${LABEL_FONT_PX}px`, 'font-weight': 650 })
  );
}

/** Inside the area where it is high enough, or else above it, or else to its left. */
function placeTotal(
  text: string,
  area: readonly Point[],
  fill: string,
): { label: PlacedText; leftPx: number } {
  const widthPx = (estimateWidth(text) * LABEL_FONT_PX) / 12;
  const { x: endX, y: topY } = area.at(-1)!;
  const at = (x: number, y: number, colourOfText: string) => ({
    label: { x: x - 8, y, text, look: { fill: colourOfText, 'text-anchor': 'end' } },
    leftPx: x - widthPx,
  });
  const highFrom = area.find(({ y }) => LOSS_HEIGHT - y >= LABEL_HEIGHT);
  if (highFrom !== undefined && endX - highFrom.x >= widthPx) {
    const { y } = area.findLast(({ x }) => x <= endX - widthPx)!;
    return at(endX, (y + LOSS_HEIGHT) / 2, colour('page'));
  }
  if (topY >= LABEL_HEIGHT) return at(Math.min(endX, area[0]!.x + widthPx), topY / 2, fill);
  const tallFrom = area.find(({ y }) => y < LABEL_HEIGHT)!;
  return at(Math.max(widthPx, tallFrom.x), LABEL_HEIGHT / 2 + 2, fill);
}

function placePublished(area: readonly Point[], untilPx: number): readonly PlacedText[] {
  if (area.length === 0) return [];
  const y = LOSS_HEIGHT - 10;
  const look = { 'text-anchor': 'end' };
  const text = 'published';
  const x = untilPx - area[0]!.x >= estimateWidth(text) ? untilPx : Math.min(untilPx, area[0]!.x);
  return x >= estimateWidth(text) ? [{ x: x - 6, y, text, look }] : [];
}
