/** The chart of the time from publish to confirm, on a logarithmic scale: median, 99th percentile and slowest. */
import { formatDuration, formatTime } from '../page/format.ts';
import { renderSeriesKey } from '../page/gutter.ts';
import { html } from '../page/markup.ts';
import { colour } from '../page/palette.ts';
import { renderDataTable } from '../page/table.ts';
import { drawCircles, drawLine } from './draw.ts';
import { createLatencyScale } from './scale.ts';
import type { ChartScene } from './scene.ts';
import { AXIS_HEIGHT, type ChartView, toPixel, renderTimeRow } from './time-row.ts';
import { readVocabulary } from '../../sim/output/words/vocabulary.ts';
import { capitalise } from '../../sim/text/phrases.ts';

const HEIGHT = 92;
const DOT_PX = 1.7;

type Percentile = 'p50Us' | 'p99Us' | 'maxUs';

/**
 * The chart of confirm latency. It carries the lower time axis, and consists of the axis alone if there are no
 * confirms.
 */
export function buildLatencyView(scene: ChartScene): ChartView {
  const { points, bucketUs } = scene.confirmLatency;
  const heightPx = points.length === 0 ? 0 : HEIGHT;
  const scale = createLatencyScale(
    HEIGHT,
    points.reduce((least, { p50Us }) => Math.min(least, toMilliseconds(p50Us)), Infinity),
    points.reduce((most, { maxUs }) => Math.max(most, toMilliseconds(maxUs)), 0),
  );
  const placed = points.map((point) => ({ ...point, x: toPixel(scene, point.timeUs) }));
  // The lines are interrupted where a bucket without a confirm lies between two points.
  const plotCurve = (field: Percentile) =>
    placed.flatMap(({ timeUs, x, [field]: us }, index) => {
      const beforeUs = placed[index - 1]?.timeUs ?? timeUs;
      const point = { x, y: scale.at(toMilliseconds(us)) };
      return timeUs - beforeUs > 1.5 * bucketUs ? [{ x, y: null }, point] : [point];
    });
  const look = { 'stroke-width': 1.6, 'stroke-linecap': 'round' };
  const marks = [
    drawLine(plotCurve('p50Us'), { stroke: colour('confirmed'), ...look }),
    drawLine(plotCurve('p99Us'), { stroke: colour('ink'), 'stroke-dasharray': '4,3', ...look }),
    drawCircles(
      placed.map(({ x, maxUs }) => ({ x, y: scale.at(toMilliseconds(maxUs)) })),
      DOT_PX,
      { fill: colour('ink'), 'fill-opacity': 0.75, opacity: 0.7 },
    ),
  ];
  const { confirm, confirms } = readVocabulary([scene]);
  const title = `${capitalise(confirm)} latency`;
  return {
    name: 'latency',
    heading: title,
    chart: renderTimeRow(scene, heightPx, points.length === 0 ? [] : marks, {
      labels: 'bottom',
      ...(points.length > 0 && { scale }),
    }),
    heightPx: heightPx + AXIS_HEIGHT,
    gutter:
      points.length === 0
        ? html``
        : renderSeriesKey(title, '', [
            { label: 'median', colour: 'confirmed', line: 'solid' },
            { label: 'p99', colour: 'ink', line: 'dashed' },
            { label: 'slowest', colour: 'ink', line: 'dots' },
          ]),
    description: `Time from publish to ${confirm}: median, 99th percentile and slowest, for the ${confirms} of each second.`,
    table: () =>
      renderDataTable(
        title,
        ['From', 'Median', '99th percentile', 'Slowest'],
        points.map((point) => [
          formatTime(point.timeUs),
          formatDuration(point.p50Us),
          formatDuration(point.p99Us),
          formatDuration(point.maxUs),
        ]),
      ),
  };
}

/** A latency in milliseconds, at least 1 µs, since zero has no logarithm. */
function toMilliseconds(us: number): number {
  return Math.max(1, us) / 1000;
}
