/** The charts of a node's memory and disk: its owners as stacked areas, below the lines of its limits. */
import { formatBytes, formatConfiguredBytes } from '../../sim/output/words/bytes.ts';
import { formatTime } from '../page/format.ts';
import { BAND_OPACITY, renderSeriesKey } from '../page/gutter.ts';
import { colour } from '../page/palette.ts';
import { renderDataTable } from '../page/table.ts';
import { drawBand, drawLine, drawRules, drawTexts } from './draw.ts';
import { createBytesScale } from './scale.ts';
import { toPixel, type TimeAxis, renderTimeRow, type ChartView } from './time-row.ts';
import type { ChartedUsage, UsageLayer } from './usage-data.ts';

const HEIGHT = 104;
/** A limit is drawn up to this multiple of the peak. A higher one would flatten the chart. */
const ALARM_DRAWN_MAX = 4;
const LIMIT_DRAWN_MAX = 1.5;
/** The room that the label of a limit needs. */
const LABEL_PX = 14;
const ROOM_FOR_LABEL = 1.15;
/** On a narrower axis, a long label would run into the scale. */
const NARROW_PX = 400;

const WORDS = {
  memory: { title: 'Memory', alarm: 'watermark', limit: 'memory limit' },
  disk: { title: 'Disk', alarm: 'disk alarm', limit: 'disk full' },
} as const;

function listLevels({ resource, peakBytes, alarmBytes, limitBytes }: ChartedUsage) {
  const words = WORDS[resource];
  return [
    { name: words.alarm, bytes: alarmBytes, ink: colour('stalled'), dashes: '6,3', max: ALARM_DRAWN_MAX },
    { name: words.limit, bytes: limitBytes, ink: colour('bad'), dashes: 'none', max: LIMIT_DRAWN_MAX },
  ].flatMap(({ name, bytes, max, ...level }) =>
    bytes === null
      ? []
      : {
          ...level,
          bytes,
          isDrawn: bytes <= max * peakBytes,
          text: `${name} ${formatConfiguredBytes(bytes)}`,
        },
  );
}

function findTopBytes(usage: ChartedUsage): number {
  const drawn = listLevels(usage).flatMap(({ isDrawn, bytes }) => (isDrawn ? bytes : []));
  return drawn.length === 0 ? usage.peakBytes * ROOM_FOR_LABEL : Math.max(usage.peakBytes, ...drawn);
}

export function buildUsageView(axis: TimeAxis, usage: ChartedUsage, heightPx = HEIGHT): ChartView {
  const { resource, node, peakBytes, layers, beside = [] } = usage;
  const words = WORDS[resource];
  const levels = listLevels(usage);
  const drawn = levels.filter(({ isDrawn }) => isDrawn).toSorted((a, b) => b.bytes - a.bytes);
  const scale = createBytesScale(heightPx, Math.max(...[usage, ...beside].map(findTopBytes)));
  const edges = layers.map(({ points }) =>
    points.map(({ timeUs, bytes }) => ({ x: toPixel(axis, timeUs), y: scale.at(bytes) })),
  );
  const areas = layers.map((layer, index) => {
    const top = edges[index]!;
    const bottom = edges[index - 1] ?? top.map(({ x }) => ({ x, y: scale.at(0) }));
    return drawBand(top, bottom, { fill: colour(layer.colour), 'fill-opacity': BAND_OPACITY });
  });
  // A label goes above its line if there is room, and never on top of the previous label.
  let freeFromPx = 0;
  const labels = drawn.map(({ bytes, text, ink }) => {
    const linePx = scale.at(bytes);
    const topPx = linePx - LABEL_PX >= freeFromPx ? linePx - LABEL_PX : Math.max(linePx + 2, freeFromPx);
    freeFromPx = topPx + LABEL_PX;
    return { x: 6, y: topPx + LABEL_PX / 2, text, look: { fill: ink } };
  });
  const [lowest] = levels.toSorted((a, b) => a.bytes - b.bytes);
  const above = axis.plotPx < NARROW_PX ? '↑' : '(off the chart)';
  const far = lowest === undefined ? 'no size given' : `${lowest.text} ${above}`;
  const marks = [
    ...areas,
    drawLine(edges.at(-1) ?? [], { stroke: colour('muted'), 'stroke-width': 1, 'stroke-linejoin': 'round' }),
    drawRules(
      drawn.map(({ bytes, ink, dashes }) => ({
        x: 0,
        x2: axis.plotPx,
        y: scale.at(bytes),
        y2: scale.at(bytes),
        look: { stroke: ink, 'stroke-dasharray': dashes },
      })),
      { 'stroke-width': 1.5 },
    ),
    drawTexts(
      drawn.length > 0 ? labels : [{ x: 6, y: LABEL_PX / 2 + 2, text: far, look: { fill: colour('muted') } }],
      {},
      'role-axis-label',
    ),
  ];
  return {
    name: 'usage',
    heading: `${words.title} of ${node}`,
    chart: renderTimeRow(axis, heightPx, marks, { scale }),
    heightPx,
    gutter: renderSeriesKey(
      words.title,
      node,
      layers.toReversed().map(({ label, colour: name }) => ({ label, colour: name, line: 'band' })),
    ),
    description: `${words.title} of ${node} over time, peaking at ${[formatBytes(peakBytes), ...levels.map(({ text }) => text)].join('; ')}.`,
    table: () =>
      renderDataTable(
        `${words.title} of ${node}`,
        ['Time', ...layers.map(({ label }) => label), 'Total'],
        (layers[0]?.points ?? []).map(({ timeUs }, nth) => [
          formatTime(timeUs),
          ...layers.map((_, index) => formatBytes(computeOwnBytes(layers, index, nth))),
          formatBytes(layers.at(-1)!.points[nth]!.bytes),
        ]),
      ),
  };
}

function computeOwnBytes(layers: readonly UsageLayer[], index: number, nth: number): number {
  return layers[index]!.points[nth]!.bytes - (layers[index - 1]?.points[nth]!.bytes ?? 0);
}
