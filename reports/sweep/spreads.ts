/** The spread of each metric over the seeds of each configuration. */
import type { TopLevelSpec } from 'vega-lite';
import type { MetricSpread, SweepCell, SweepReport } from '../../sim/analysis/sweep/sweep.ts';
import type { HtmlContent } from '../page/markup.ts';
import { renderDataTable } from '../page/table.ts';
import { describeOmittedRows, type Figure } from './figure.ts';
import { formatCellLabel, ROWS_MAX, seconds } from './label.ts';
import { formatNumber } from '../../sim/text/phrases.ts';
import { isTimeMetric } from '../../sim/scenario/results.ts';
import { layOutBands, type Room } from './chart-style.ts';
import { colour } from '../page/palette.ts';

type MetricName = MetricSpread['figure'];

/** The metrics that come first, because people look for them. The others follow in the order of the result. */
const FIRST: readonly MetricName[] = [
  'confirmed_lost',
  'unconfirmed_lost',
  'unreachable',
  'missed',
  'duplicated',
  'delivered_after_ack',
  'delivered_out_of_order',
  'confirm_latency_p99',
];
/** The chart of unavailability has the worst client's time instead, which is longer. */
const CHARTED_ELSEWHERE: ReadonlySet<MetricName> = new Set([
  'longest_without_confirm',
  'longest_without_delivery',
]);
/** A chart for each metric that differs between seeds or configurations. Constant metrics are given in words. */
export function chartSpreads({ cells }: SweepReport): {
  readonly first: readonly Figure[];
  readonly more: readonly Figure[];
  readonly constant: readonly string[];
} {
  const names = [
    ...new Set([
      ...FIRST,
      ...cells.flatMap(({ figures: spreads }) => spreads.map(({ figure: metric }) => metric)),
    ]),
  ];
  const first: Figure[] = [];
  const more: Figure[] = [];
  const constant: string[] = [];
  for (const name of names.filter((each) => !CHARTED_ELSEWHERE.has(each))) {
    const all = cells.flatMap((cell) => findSpread(cell, name) ?? []);
    const [some] = all;
    if (some === undefined) continue;
    if (all.some(({ min, max }) => min !== some.min || max !== some.min))
      (FIRST.includes(name) ? first : more).push(spreadChart(cells, name));
    else if (some.min !== 0) constant.push(`${name} ${write(name, some.min)}`);
  }
  return { first, more, constant };
}

function drawSpread(cells: readonly SweepCell[], name: MetricName, room: Room): TopLevelSpec {
  const { frame, y } = layOutBands(cells.map(formatCellLabel), room);
  const values = cells.flatMap((cell, row) => {
    const spread = findSpread(cell, name);
    return spread === undefined ? [] : { ...spread, ...spread.medianInterval, row };
  });
  const title = isTimeMetric(name) ? 'seconds' : 'messages';
  const at = (field: string) =>
    ({ x: { field, type: 'quantitative', title, scale: { zero: true } } }) as const;
  const span = (from: string, to: string) => ({ ...at(from), x2: { field: to } });
  return {
    ...frame,
    data: { values },
    encoding: { y },
    layer: [
      { mark: { type: 'rule', color: colour('muted') }, encoding: span('min', 'max') },
      {
        mark: { type: 'bar', size: 12, color: colour('mirror') },
        encoding: span('lowerQuartile', 'upperQuartile'),
      },
      {
        mark: { type: 'rule', yOffset: 10, strokeWidth: 2, color: colour('accent') },
        encoding: span('from', 'to'),
      },
      {
        mark: { type: 'tick', size: 16, thickness: 2, opacity: 1, color: colour('ink') },
        encoding: at('median'),
      },
      {
        mark: { type: 'point', shape: 'diamond', size: 60, opacity: 1, color: colour('ink') },
        encoding: at('mean'),
      },
    ],
  };
}

function spreadChart(cells: readonly SweepCell[], name: MetricName): Figure {
  const drawn = cells.slice(0, ROWS_MAX);
  const written = (value: number): string => write(name, value);
  return {
    heading: name,
    draw: (room) => [drawSpread(drawn, name, room)],
    description: `${name} across seeds, median and range: ${drawn
      .map((cell, row) => {
        const spread = findSpread(cell, name);
        return spread === undefined
          ? `${formatCellLabel(cell, row)}: not measured`
          : `${formatCellLabel(cell, row)}: ${written(spread.median)} (${written(spread.min)} to ${written(spread.max)})`;
      })
      .join('; ')}.`,
    note: describeOmittedRows(cells).trim(),
    table: renderDataTable(
      `${name} across the seeds of each configuration`,
      [
        'configuration',
        'runs',
        'minimum',
        'lower quartile',
        'median',
        '95% interval of the median',
        'upper quartile',
        'maximum',
        'mean',
      ],
      cells.map((cell, row) => spreadRow(formatCellLabel(cell, row), findSpread(cell, name), written)),
    ),
  };
}

function spreadRow(
  label: string,
  spread: MetricSpread | undefined,
  written: (value: number) => string,
): readonly HtmlContent[] {
  if (spread === undefined) return [label, 'not measured'];
  const { runs, min, lowerQuartile, median, upperQuartile, max, medianInterval } = spread;
  return [
    label,
    runs,
    written(min),
    written(lowerQuartile),
    written(median),
    medianInterval === null
      ? 'too few runs'
      : `${written(medianInterval.from)} to ${written(medianInterval.to)}`,
    written(upperQuartile),
    written(max),
    written(roundMean(spread)),
  ];
}

/** Three significant digits, or the whole number if that has more. Rounding must not carry it past an extreme. */
function roundMean({ mean, min, max }: MetricSpread): number {
  return Math.min(max, Math.max(min, mean < 100 ? Number(mean.toPrecision(3)) : Math.round(mean)));
}

function findSpread({ figures: spreads }: SweepCell, name: MetricName): MetricSpread | undefined {
  return spreads.find(({ figure: metric }) => metric === name);
}

function write(name: MetricName, value: number): string {
  return isTimeMetric(name) ? seconds(value) : formatNumber(value);
}
