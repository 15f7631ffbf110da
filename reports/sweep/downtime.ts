/** Message loss next to downtime, because most settings trade one for the other. */
import type { TopLevelSpec } from 'vega-lite';
import type { MeanRange, SweepCell, SweepReport } from '../../sim/analysis/sweep/sweep.ts';
import { html } from '../page/markup.ts';
import { renderDataTable } from '../page/table.ts';
import { describeOmittedRows, type Figure } from './figure.ts';
import { formatCellLabel, formatPercent, ROWS_MAX, seconds } from './label.ts';
import { layOutBands, type Room } from './chart-style.ts';
import { colour } from '../page/palette.ts';

const NOT_MEASURED = 'not measured';

function drawDowntime(cells: readonly SweepCell[], room: Room): readonly TopLevelSpec[] {
  const { frame, y } = layOutBands(cells.map(formatCellLabel), room);
  const domain = ['confirms', 'deliveries'];
  const kind = { field: 'kind', type: 'nominal', legend: null } as const;
  const wait = { type: 'quantitative', title: 'longest wait for confirms ● and deliveries ◆, in s' } as const;
  const waits = cells.flatMap((cell, row) =>
    [cell.withoutConfirm, cell.withoutDelivery].flatMap((range, nth) =>
      range ? { ...range, row, kind: domain[nth] } : [],
    ),
  );
  const hasLoss = cells.some(({ goneShare }) => goneShare !== null && goneShare > 0);
  return [
    {
      ...frame,
      data: { values: cells.map(({ goneShare: share }, row) => ({ row, share })) },
      encoding: { y },
      layer: [
        {
          mark: { type: 'bar', color: colour('lost'), height: { band: 0.5 } },
          encoding: {
            x: {
              field: 'share',
              type: 'quantitative',
              title: 'messages lost or dropped',
              axis: { format: '~%' },
              scale: hasLoss ? {} : { domain: [0, 1] },
            },
          },
        },
        // A missing bar would read as no loss.
        {
          transform: [{ filter: 'datum.share === null' }],
          mark: { type: 'text', x: 4, align: 'left', text: NOT_MEASURED },
        },
      ],
    },
    {
      ...frame,
      height: { ...frame.height, for: 'position' },
      data: { values: waits },
      encoding: {
        y,
        yOffset: { field: 'kind', type: 'nominal' },
        color: { ...kind, scale: { domain, range: [colour('confirmed'), colour('delivered')] } },
      },
      layer: [
        {
          mark: 'rule',
          encoding: { x: { field: 'min', ...wait, scale: { zero: true } }, x2: { field: 'max' } },
        },
        {
          mark: { type: 'point', filled: true, size: 70, opacity: 1 },
          encoding: {
            x: { field: 'mean', ...wait },
            shape: { ...kind, scale: { domain, range: ['circle', 'diamond'] } },
          },
        },
      ],
    },
  ];
}

export function chartDowntime({ cells }: SweepReport): Figure {
  const drawn = cells.slice(0, ROWS_MAX);
  return {
    heading: 'Loss and outage',
    draw: (room) => drawDowntime(drawn, room),
    description: `Share of messages lost or dropped, and the mean longest wait for confirms: ${drawn
      .map(
        (cell, row) =>
          `${formatCellLabel(cell, row)}: ${formatGoneShare(cell)}, ${seconds(cell.withoutConfirm?.mean ?? null)}`,
      )
      .join('; ')}.`,
    note: html`Above: the share of messages lost or dropped. Below: the longest wait for confirms (dot) and
    deliveries (diamond) for the worst-affected client. Marks show the mean over all seeds, and lines the
    range.${describeOmittedRows(cells)}`,
    table: renderDataTable(
      'Loss and outage: means over all seeds, with the range in brackets',
      [
        'configuration',
        'messages lost or dropped',
        'longest wait for confirms',
        'longest wait for deliveries',
      ],
      cells.map((cell, row) => [
        formatCellLabel(cell, row),
        formatGoneShare(cell),
        formatRange(cell.withoutConfirm),
        formatRange(cell.withoutDelivery),
      ]),
    ),
  };
}

function formatGoneShare({ goneShare }: SweepCell): string {
  return goneShare === null ? NOT_MEASURED : formatPercent(goneShare);
}

function formatRange(range: MeanRange | null): string {
  return range === null
    ? NOT_MEASURED
    : `${seconds(range.mean)} (${seconds(range.min)} to ${seconds(range.max)})`;
}
