/** The charts of queue depth, for the few queues that grew longest. A hatch marks where a queue could not be read. */
import type { DepthPoint, DepthSeries } from '../../sim/output/report-data/format/run-report.ts';
import { formatTime } from '../page/format.ts';
import { renderSeriesKey } from '../page/gutter.ts';
import { UNREADABLE_FILL } from '../page/patterns.ts';
import { colour } from '../page/palette.ts';
import { renderDataTable } from '../page/table.ts';
import { drawArea, type DrawnBox, drawLine, drawRects } from './draw.ts';
import { countScale } from './scale.ts';
import type { ChartScene } from './scene.ts';
import { type ChartView, toPixel, renderTimeRow } from './time-row.ts';

const HEIGHT = 72;

/** The charts of queue depth. The first one has the table of all queues. */
export function buildDepthViews(scene: ChartScene): readonly ChartView[] {
  return scene.depth.map((series, index) => buildDepthView(scene, series, index === 0));
}

function buildDepthView(scene: ChartScene, series: DepthSeries, isFirst: boolean): ChartView {
  const { points } = series;
  const most = points.reduce(
    (sofar, point) => Math.max(sofar, point.ready ?? 0, point.unacknowledged ?? 0),
    1,
  );
  const scale = countScale(HEIGHT, Math.max(most, scene.backlog?.peakMessages ?? 0));
  const plotCurve = (field: 'ready' | 'unacknowledged') =>
    points.map(({ timeUs, [field]: count }) => ({
      x: toPixel(scene, timeUs),
      y: count === null ? null : scale.at(count),
    }));
  const ready = plotCurve('ready');
  const unacked = plotCurve('unacknowledged');
  return {
    name: 'depth',
    heading: `Depth of ${series.queue}`,
    chart: renderTimeRow(
      scene,
      HEIGHT,
      [
        drawRects(findUnreadableBoxes(scene, points), { fill: UNREADABLE_FILL.fill }),
        drawArea(ready, scale.at(0), { fill: colour('pile'), 'fill-opacity': 0.22 }),
        drawLine(ready, { stroke: colour('pile'), 'stroke-width': 1.5 }),
        drawLine(unacked, { stroke: colour('ink'), 'stroke-width': 1.5, 'stroke-dasharray': '4,3' }),
      ],
      { scale },
    ),
    heightPx: HEIGHT,
    gutter: renderSeriesKey(series.queue, 'depth', [
      { label: 'ready', colour: 'pile', line: 'area' },
      { label: 'unacked', colour: 'ink', line: 'dashed' },
    ]),
    description: `Messages in ${series.queue} over time, up to ${most}; hatched where the queue was unavailable.`,
    table: ({ depth }) =>
      renderDataTable(
        'Queue depth',
        ['Queue', 'Time', 'Ready', 'Unacknowledged'],
        (isFirst ? depth : [series]).flatMap((queue) =>
          queue.points.map((point) => [
            queue.queue,
            formatTime(point.timeUs),
            point.ready ?? 'unavailable',
            point.unacknowledged ?? 'unavailable',
          ]),
        ),
      ),
  };
}

/** The times in which the queue could not be read: from each unreadable point to the next readable one. */
function findUnreadableBoxes(scene: ChartScene, points: readonly DepthPoint[]): readonly DrawnBox[] {
  return points.flatMap(({ timeUs, ready }, index) => {
    if (ready !== null || points[index - 1]?.ready === null) return [];
    const next = points.slice(index).find((point) => point.ready !== null);
    return [{ x: toPixel(scene, timeUs), x2: toPixel(scene, next?.timeUs ?? scene.endUs), y: 0, y2: HEIGHT }];
  });
}
