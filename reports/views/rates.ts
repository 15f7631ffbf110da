/**
 * The chart of messages per second, as clients saw them. Where a line falls below the area, the broker stopped
 * responding.
 */
import { formatNumber } from '../../sim/text/phrases.ts';
import { formatTime } from '../page/format.ts';
import { renderSeriesKey } from '../page/gutter.ts';
import { colour } from '../page/palette.ts';
import { renderDataTable } from '../page/table.ts';
import { drawArea, drawLine, drawTexts } from './draw.ts';
import { countScale, findUsualPeak } from './scale.ts';
import type { ChartScene } from './scene.ts';
import { type ChartView, toPixel, renderTimeRow } from './time-row.ts';
import { SECOND_US } from '../../sim/time.ts';
import { levelBars } from './steady-rates.ts';

const HEIGHT = 92;

type RateName = 'published' | 'confirmed' | 'delivered';

export function buildRatesView(scene: ChartScene): ChartView | null {
  const { points } = scene.perSecond;
  const highest = points.map((point) => Math.max(point.published, point.confirmed, point.delivered));
  const peak = Math.max(0, ...highest);
  if (peak === 0) return null;
  const scale = countScale(HEIGHT, findUsualPeak(highest));
  const [top] = scale.ticks.at(-1)!;
  const burstX = toPixel(scene, points[highest.indexOf(peak)]!.timeUs);
  const burst = `↑ ${formatNumber(Math.round(peak))}`;
  const leansLeft = burstX > scene.plotPx / 2;
  // The last value lasts until the end of the run.
  const steps = [...points, { ...points.at(-1)!, timeUs: scene.endUs }];
  const plotCurve = (series: RateName) => {
    const rates = steps.map((point) => point[series]);
    // Only the rates of single seconds are whole messages.
    const levelled = scene.perSecond.bucketUs === SECOND_US ? levelBars(rates) : rates;
    return steps.map(({ timeUs }, nth) => ({
      x: toPixel(scene, timeUs),
      y: Math.max(0, scale.at(levelled[nth]!)),
    }));
  };
  const look = (series: 'confirmed' | 'delivered') => ({ stroke: colour(series), 'stroke-width': 1.8 });
  return {
    name: 'rates',
    heading: 'Message rates',
    chart: renderTimeRow(
      scene,
      HEIGHT,
      [
        drawArea(plotCurve('published'), scale.at(0), { fill: colour('pile'), 'fill-opacity': 0.22 }, true),
        drawLine(plotCurve('confirmed'), look('confirmed'), true),
        drawLine(plotCurve('delivered'), { ...look('delivered'), 'stroke-dasharray': '4,3' }, true),
        drawTexts(peak > top ? [{ x: burstX + (leansLeft ? -4 : 10), y: 6, text: burst }] : [], {
          fill: colour('ink'),
          'font-weight': 700,
          'text-anchor': leansLeft ? 'end' : 'start',
        }),
      ],
      { scale },
    ),
    heightPx: HEIGHT,
    gutter: renderSeriesKey('Messages/s', '', [
      { label: 'published', colour: 'pile', line: 'area' },
      { label: 'confirmed', colour: 'confirmed', line: 'solid' },
      { label: 'delivered', colour: 'delivered', line: 'dashed' },
    ]),
    description: `Messages published, confirmed and delivered per second, peaking at ${peak}.`,
    table: () =>
      renderDataTable(
        'Message rates',
        ['From', 'Published/s', 'Confirmed/s', 'Delivered/s'],
        points.map((point) => [formatTime(point.timeUs), point.published, point.confirmed, point.delivered]),
      ),
  };
}
