/** Labelled bars on the time axis, packed into as few lines as possible. */
import type { TimeRange } from '../outcomes/time-range.ts';
import { colour, chooseTextColour } from '../page/palette.ts';
import type { Tone } from '../../sim/output/document/document.ts';
import { type DrawnBox, drawRects, drawTexts, type PlacedText } from './draw.ts';
import { toPixel, type Spot, type TimeScale, estimateWidth } from './time-row.ts';

export interface Bar extends TimeRange {
  /** The longest form first. The first one that fits is drawn. */
  readonly labels: readonly string[];
  readonly tone: Tone;
}

export interface PackedBars {
  readonly marks: string;
  readonly heightPx: number;
  /** The place of each bar that is drawn, with its index. */
  readonly places: readonly (Omit<Spot, 'title' | 'subject'> & { readonly index: number })[];
}

const LINES_MAX = 4;
const LINE_HEIGHT = 24;
const BAR_HEIGHT = 18;
const BAR_WIDTH_MIN = 3;
/** Narrower bars are solid, so that they stay visible. */
const SOLID_WIDTH_MAX = 12;
/** The smallest target for a finger. */
const SPOT_WIDTH_MIN = 24;

/** Longer bars choose their line first. Those that find no room share the last line, without labels. */
export function packBars(scale: TimeScale, bars: readonly Bar[]): PackedBars {
  const lines: { readonly x: number; x2: number; readonly index: number }[][] = [];
  const boxes: DrawnBox[] = [];
  for (const [index, bar] of [...bars.entries()].toSorted(
    ([, a], [, b]) => b.toUs - b.fromUs - (a.toUs - a.fromUs),
  )) {
    const x = Math.max(0, toPixel(scale, bar.fromUs));
    const x2 = Math.max(x + BAR_WIDTH_MIN, Math.min(scale.plotPx, toPixel(scale, bar.toUs)));
    const free = lines.findIndex((line) => line.every((other) => other.x2 <= x || x2 <= other.x));
    const line = free === -1 ? Math.min(lines.length, LINES_MAX - 1) : free;
    if (free !== -1 || lines.length < LINES_MAX) (lines[line] ??= []).push({ x, x2, index });
    const y = 4 + line * LINE_HEIGHT;
    boxes.push({
      x,
      x2,
      y,
      y2: y + BAR_HEIGHT,
      look: {
        fill: colour(bar.tone),
        stroke: colour(bar.tone),
        'stroke-opacity': 0.45,
        'fill-opacity': x2 - x < SOLID_WIDTH_MAX ? 1 : 0.1,
      },
    });
  }
  const words: PlacedText[] = [];
  const places: PackedBars['places'][number][] = [];
  for (const [nth, unsorted] of lines.entries()) {
    const line = unsorted.toSorted((a, b) => a.x - b.x);
    const y = 4 + nth * LINE_HEIGHT + BAR_HEIGHT / 2;
    let takenPx = 0;
    for (const [at, { x, x2, index }] of line.entries()) {
      const { labels, tone } = bars[index]!;
      const nextPx = line[at + 1]?.x ?? scale.plotPx;
      const ink = { fill: colour(chooseTextColour(tone)) };
      const rooms = [
        { px: x2 - x, x: x + 6, look: ink },
        { px: nextPx - x2, x: x2 + 5, look: ink },
        { px: x - takenPx, x: x - 5, look: { ...ink, 'text-anchor': 'end' } },
      ];
      const [label] = labels.flatMap((text) =>
        rooms.filter(({ px }) => px >= estimateWidth(text)).map((room) => ({ text, room })),
      );
      if (label !== undefined) words.push({ x: label.room.x, y, text: label.text, look: label.room.look });
      takenPx = x2 + (label !== undefined && label.room === rooms[1] ? estimateWidth(label.text) : 0);
      const rightPx = Math.max(x2, x + SPOT_WIDTH_MIN);
      const last = places.at(-1);
      const topPx = 1 + nth * LINE_HEIGHT;
      if (last?.topPx !== topPx || last.rightPx <= x)
        places.push({ index, leftPx: x, rightPx, topPx, heightPx: LINE_HEIGHT });
    }
  }
  return {
    marks: drawRects(boxes) + drawTexts(words, { 'font-weight': 600 }),
    heightPx: Math.max(1, lines.length) * LINE_HEIGHT + 2,
    places,
  };
}
