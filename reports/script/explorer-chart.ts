/** Draws the explorer's chart: a lane for each place, queue or kind, and a shape for each class of events. */
import { formatTime, truncateMiddle } from '../page/format.ts';
import { formatTickLabel, listTicks } from '../views/time-row.ts';
import { shape } from './dom.ts';
import { CLASSES } from './event-index.ts';
import type { EventMark, WindowOfEvents } from './window.ts';
import { formatCounted } from '../../sim/text/phrases.ts';

/** The widths of the two parts of the chart: the names of the lanes, and the time axis. */
export interface ChartFrame {
  readonly gutter: number;
  readonly plot: number;
}

const MARGIN = 10;
const PLOT_MAX = 1_000;
const GUTTER = 174;
/** Widths below this value, in pixels, count as a phone. */
const NARROW = 640;
const GUTTER_NARROW = 92;
const NAME_CHARACTER = 7.8;

/** The widths for a box of this width. The letters keep their size, so that they stay readable. */
export function computeFrame(widthPx: number): ChartFrame {
  const gutter = widthPx < NARROW ? GUTTER_NARROW : GUTTER;
  return { gutter, plot: Math.max(160, Math.min(PLOT_MAX, widthPx - gutter - MARGIN)) };
}

export function measureWidth({ gutter, plot }: ChartFrame): number {
  return gutter + plot + MARGIN;
}

const HEAD = 24;
const LANE = 26;
/** Half of the width that a label of the axis may take, without the margin at the end of the axis. */
const LABEL_HALF = 24;

/** Sizes of a mark: half of the shape, the distance of its count, and the width of a digit of the count. */
const HALF_SHAPE = 7;
const BESIDE = 8;
const DIGIT = 6;

const COMMON = CLASSES.indexOf('message');
const PROBLEM_CLASS = CLASSES.indexOf('impact');

/** Paths of the shapes around the event's point, by class in the order of `CLASSES`. */
const SHAPES: readonly string[] = [
  'M0 -8L3 -1H0L2 8L-4 0H-1L-2 -8Z',
  'M0 -7L7 0L0 7L-7 0Z',
  'M-5 -6H5V6H-5Z',
  'M0 -6L6 5H-6Z',
  'M-6 -4L-4 -6L0 -2L4 -6L6 -4L2 0L6 4L4 6L0 2L-4 6L-6 4L-2 0Z',
  'M-3 0a3 3 0 1 0 6 0a3 3 0 1 0 -6 0',
];

export function drawClassShape(eventClass: number): SVGSVGElement {
  return shape(
    'svg',
    { class: 'class-shape', width: 18, height: 18, viewBox: '-9 -9 18 18', 'aria-hidden': 'true' },
    shape('path', { class: `mark-${CLASSES[eventClass]}`, d: SHAPES[eventClass] }),
  );
}

export interface Chart {
  readonly frame: ChartFrame;
  readonly window: WindowOfEvents;
  readonly lanes: readonly string[];
  /** The moment that the reader has chosen; null if there is none. */
  readonly momentUs: number | null;
  /** The text that appears when the reader points at a mark. */
  readonly words: (mark: EventMark) => string;
}

export function drawChart(svg: SVGSVGElement, { frame, window, lanes, momentUs, words }: Chart): void {
  const { fromUs, toUs, marks, most, total } = window;
  const height = HEAD + lanes.length * LANE + 6;
  const { gutter, plot } = frame;
  const full = measureWidth(frame);
  const x = (us: number): number => gutter + ((us - fromUs) / Math.max(1, toUs - fromUs)) * plot;
  svg.setAttribute('viewBox', `0 0 ${full} ${height}`);
  svg.setAttribute(
    'aria-label',
    `${formatCounted(total, 'event')} from ${formatTime(Math.round(fromUs))} to ${formatTime(Math.round(toUs))}; the table below lists them.`,
  );
  const scale = { fromUs, endUs: toUs, plotPx: plot };
  const ticks = listTicks(scale).map((seconds) => seconds * 1_000_000);
  const roomy = findMarksWithRoom(marks, x);
  svg.replaceChildren(
    ...lanes.map((name, lane) =>
      shape(
        'g',
        {},
        shape('rect', {
          class: lane % 2 === 0 ? 'lane-a' : 'lane-b',
          x: 0,
          y: HEAD + lane * LANE,
          width: full,
          height: LANE,
        }),
        shape(
          'text',
          { class: 'lane-name', x: 10, y: HEAD + (lane + 0.5) * LANE + 4 },
          truncateMiddle(name, Math.floor(gutter / NAME_CHARACTER)),
          shape('title', {}, name),
        ),
      ),
    ),
    ...ticks.flatMap((us) => [
      shape('line', { class: 'tick', x1: x(us), x2: x(us), y1: HEAD - 4, y2: height }),
      shape(
        'text',
        { class: 'tick-label', x: Math.min(x(us), gutter + plot - LABEL_HALF), y: 14 },
        formatTickLabel(scale, us / 1_000_000),
      ),
    ]),
    // Marks of problems are drawn on top, and marks of messages at the bottom.
    ...marks
      .toSorted((a, b) => rankMark(a) - rankMark(b))
      .map((mark) => drawMark(mark, x, most, roomy.has(mark), full, words)),
    ...(momentUs !== null && momentUs >= fromUs && momentUs <= toUs
      ? [shape('line', { class: 'moment-line', x1: x(momentUs), x2: x(momentUs), y1: HEAD - 4, y2: height })]
      : []),
  );
}

function rankMark({ eventClass }: EventMark): number {
  if (eventClass === PROBLEM_CLASS) return 2;
  return eventClass === COMMON ? 0 : 1;
}

function findMiddle({ fromUs, toUs }: EventMark, x: (us: number) => number): number {
  return (x(fromUs) + x(toUs)) / 2;
}

/** Marks with enough room for their count, because the next shape in the lane is far enough away. */
function findMarksWithRoom(marks: readonly EventMark[], x: (us: number) => number): ReadonlySet<EventMark> {
  const shapes = marks.filter(({ eventClass }) => eventClass !== COMMON);
  const inOrder = shapes.toSorted((a, b) => a.lane - b.lane || findMiddle(a, x) - findMiddle(b, x));
  return new Set(
    inOrder.filter((mark, nth) => {
      const next = inOrder[nth + 1];
      if (next === undefined || next.lane !== mark.lane) return true;
      const countWidth = DIGIT * String(mark.count).length;
      return findMiddle(next, x) - findMiddle(mark, x) >= BESIDE + countWidth + HALF_SHAPE;
    }),
  );
}

function drawMark(
  mark: EventMark,
  x: (us: number) => number,
  most: number,
  hasRoom: boolean,
  rightPx: number,
  words: Chart['words'],
): SVGElement {
  const { lane, eventClass, fromUs, toUs, count } = mark;
  const middle = HEAD + (lane + 0.5) * LANE;
  const name = CLASSES[eventClass] ?? 'message';
  const title = shape('title', {}, words(mark));
  if (name === 'message' && count > 1) {
    // The height of a bar grows with the logarithm of the count. The title of the bar has the exact count.
    const size = 3 + (LANE - 8) * (countBits(count) / Math.max(1, countBits(most)));
    const width = Math.max(1.5, x(toUs) - x(fromUs) - 0.3);
    return shape(
      'rect',
      { class: 'mark-message bar', x: x(fromUs), y: middle - size / 2, width, height: size },
      title,
    );
  }
  const place = `translate(${findMiddle(mark, x).toFixed(2)} ${middle})`;
  const own = shape('path', { class: `mark-${name}`, d: SHAPES[eventClass] }, title);
  if (count === 1 || !hasRoom) return shape('g', { transform: place }, own);
  // At the right end of the axis, the count goes to the left of its shape.
  const isLast = findMiddle(mark, x) + BESIDE + DIGIT * String(count).length > rightPx;
  const beside = isLast ? { x: -BESIDE, 'text-anchor': 'end' } : { x: BESIDE };
  const said = shape('text', { class: 'mark-count', ...beside, y: -2 }, count);
  return shape('g', { transform: place }, own, said);
}

function countBits(count: number): number {
  return 32 - Math.clz32(count);
}
