/** What the lanes of lost and dropped messages have beside their columns: counts, and when they were published. */
import { formatPeriod, sumCells } from './bursts.ts';
import { AXIS_SHARE, type TimeScale, estimateWidth, toPixel } from './time-row.ts';
import { BURST_GAP_US, cutBursts } from '../../sim/analysis/result/bursts.ts';
import { chooseTimelineTone } from '../../sim/output/document/tone.ts';
import { colour } from '../page/palette.ts';
import { drawRects, drawTexts, type PlacedText } from './draw.ts';
import { formatNumber } from '../../sim/text/phrases.ts';
import type { TimelineCell } from '../../sim/output/report-data/format/run-report.ts';

export const PUBLISHED_HEIGHT = 18;
const COUNT_FONT_PX = 14;
/** Keeps a count clear of the columns of its burst. */
const COUNT_GAP_PX = 6;
const BAR_WIDTH_MIN = 3;
const PAUSE_MIN_PX = 8;
const COUNTED_PAUSE_MIN_PX = 24;

interface PixelSpan {
  readonly x: number;
  readonly x2: number;
}

/** The first label of each span that fits between it and its neighbours. */
function placeBeside(
  { plotPx }: TimeScale,
  spans: readonly (PixelSpan & { readonly labels: readonly string[] })[],
  y: number,
  measure: (text: string) => number,
): readonly PlacedText[] {
  let takenPx = 0;
  return spans.flatMap(({ x, x2, labels }, nth) => {
    const afterPx = (spans[nth + 1]?.x ?? plotPx / AXIS_SHARE) - x2;
    const text = labels.find((each) => measure(each) <= Math.max(afterPx, x - takenPx));
    takenPx = x2;
    if (text === undefined) return [];
    if (measure(text) > afterPx) return { x: x - 4, y, text, look: { 'text-anchor': 'end' } };
    takenPx += measure(text);
    return { x: x2 + 4, y, text };
  });
}

/** Bursts that share a spot on a narrow chart are still told apart. */
function separateBursts(scale: TimeScale, cells: readonly TimelineCell[], gapPx: number) {
  return cutBursts(cells, {
    gapUs: Math.max(BURST_GAP_US, (gapPx / scale.plotPx) * (scale.endUs - scale.fromUs)),
  });
}

/** `isPart`: the run has more of them outside the range. */
export function drawLossCounts(
  scale: TimeScale,
  gone: readonly TimelineCell[],
  y: number,
  isPart: boolean,
): string {
  const { kind } = gone[0]!;
  const bursts = separateBursts(scale, gone, COUNTED_PAUSE_MIN_PX);
  const unit = `${kind === 'gone' ? 'lost or dropped' : kind}${isPart ? ' in this range' : ''}`;
  const fontPx = bursts.length > 1 ? 12 : COUNT_FONT_PX;
  const spans = bursts.map(({ fromUs, toUs, cells }) => {
    const count = formatNumber(sumCells(cells));
    return {
      x: toPixel(scale, fromUs),
      x2: toPixel(scale, toUs) + COUNT_GAP_PX,
      labels: bursts.length > 1 ? [count] : [`${count} ${unit}`, count],
    };
  });
  return drawTexts(
    placeBeside(scale, spans, y, (text) => (estimateWidth(text) * fontPx) / 12),
    { fill: colour(chooseTimelineTone(kind)), 'font-size': `${fontPx}px`, 'font-weight': 650 },
  );
}

/** A bar for each period in which the messages were published: those that a sender would have to repeat. */
export function drawPublished(scale: TimeScale, published: readonly TimelineCell[], topPx: number): string {
  const y = topPx + PUBLISHED_HEIGHT / 2;
  const bars = separateBursts(scale, published, PAUSE_MIN_PX).flatMap(({ fromUs, toUs }) => {
    if (toUs < scale.fromUs || fromUs > scale.endUs) return [];
    const x = Math.max(0, toPixel(scale, fromUs));
    const x2 = Math.max(x + BAR_WIDTH_MIN, Math.min(scale.plotPx, toPixel(scale, toUs)));
    const labels = [`published ${formatPeriod({ fromUs, toUs })}`, 'published'];
    const text = labels.find((each) => estimateWidth(each) <= x2 - x);
    return { x, x2, y: topPx + 1, y2: topPx + PUBLISHED_HEIGHT - 1, text, labels: text ? [] : labels };
  });
  const inside = bars.flatMap(({ x, text }) => (text ? { x: x + 6, y, text } : []));
  return (
    drawRects(bars, { fill: colour(chooseTimelineTone(published[0]!.kind)), 'fill-opacity': 0.3 }) +
    drawTexts([...inside, ...placeBeside(scale, bars, y, estimateWidth)], { fill: colour('ink') })
  );
}
