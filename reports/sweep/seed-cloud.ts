/** Loss against downtime for the seeds of a single configuration. */
import type { TopLevelSpec } from 'vega-lite';
import type { SweepReport } from '../../sim/analysis/sweep/sweep.ts';
import { renderDataTable } from '../page/table.ts';
import type { Figure } from './figure.ts';
import { formatCellName, seconds } from './label.ts';
import { CHART_CONFIG, type Room } from './chart-style.ts';
import { colour } from '../page/palette.ts';

/** Null for several configurations, and without a measured downtime. */
export function chartSeedCloud({ cells, seeds }: SweepReport): Figure | null {
  const measured = seeds.flatMap(({ seed, gone, withoutConfirm }) =>
    withoutConfirm === null ? [] : [{ seed, loss: gone, downtime: withoutConfirm }],
  );
  const [cell] = cells;
  if (measured.length === 0 || cell === undefined || cells.length > 1) return null;
  return {
    heading: 'Loss versus outage, by seed',
    draw: (room) => [drawSeeds(measured, room)],
    description: `Messages lost or dropped versus the longest wait for confirms, for ${measured.length} seeds of ${formatCellName(cell)}.`,
    note: 'Each ring is one seed.',
    table: renderDataTable(
      'Each seed',
      ['seed', 'messages lost or dropped', 'longest wait for confirms'],
      measured.map(({ seed, loss, downtime }) => [String(seed), loss, seconds(downtime)]),
    ),
  };
}

function drawSeeds(values: readonly object[], { widthPx }: Room): TopLevelSpec {
  const padding = { left: 72, top: 12, right: 20, bottom: 40 };
  return {
    width: widthPx - padding.left - padding.right,
    height: 280,
    padding,
    config: CHART_CONFIG,
    data: { values },
    mark: { type: 'point', size: 60, color: colour('accent') },
    encoding: {
      x: { field: 'downtime', type: 'quantitative', title: 'longest wait for confirms, in s' },
      y: { field: 'loss', type: 'quantitative', title: 'messages lost or dropped' },
    },
  };
}
