/** The bursts of a lane, and their titles. */
import type { TimelineCell, TimelineKind } from '../../sim/output/report-data/format/run-report.ts';
import { formatCounted, formatMoment } from '../../sim/text/phrases.ts';
import type { TimeRange } from '../outcomes/time-range.ts';
import { toSeconds } from '../page/format.ts';
import type { TimeScale } from './time-row.ts';
import { cutBursts } from '../../sim/analysis/result/bursts.ts';

export interface MessageBurst extends TimeRange {
  readonly kind: TimelineKind;
  readonly cells: readonly TimelineCell[];
}

/** The gap between bursts follows the zoom, so that each has room for its count. */
const GAP_PX = 48;

export function sumCells(cells: readonly TimelineCell[]): number {
  return cells.reduce((sum, { count }) => sum + count, 0);
}

/** `cells` are of one kind. */
export function groupBursts(scale: TimeScale, cells: readonly TimelineCell[]): readonly MessageBurst[] {
  const gapUs = (GAP_PX / scale.plotPx) * (scale.endUs - scale.fromUs);
  return cutBursts(cells, { gapUs }).map((burst) => ({ ...burst, kind: cells[0]!.kind }));
}

/** `408 messages lost`. */
export function countText(kind: TimelineKind, count: number): string {
  switch (kind) {
    case 'gone':
      return `${formatCounted(count, 'message')} lost or dropped`;
    case 'unconfirmed':
      return `${formatCounted(count, 'message')} neither confirmed nor processed`;
    case 'timed out':
      return `${formatCounted(count, 'call')} timed out`;
    case 'failed calls':
      return formatCounted(count, 'failed call');
    case 'duplicated':
      return formatCounted(count, 'duplicate');
    case 'redelivered':
      return formatCounted(count, 'redelivery', 'redeliveries');
    default:
      return `${formatCounted(count, 'message')} ${kind}`;
  }
}

/** `at 0:11`, or `from 0:11 to 0:30`. */
export function formatPeriod({ fromUs, toUs }: TimeRange): string {
  const [from, to] = [fromUs, toUs].map((us) => formatMoment(toSeconds(us)));
  return from === to ? `at ${from}` : `from ${from} to ${to}`;
}

/** `100 redeliveries at 0:11`. */
export function formatBurstTitle(burst: MessageBurst): string {
  const count = countText(burst.kind, sumCells(burst.cells));
  return burst.kind === 'stuck'
    ? `${count}, the oldest published at ${formatMoment(toSeconds(burst.fromUs))}`
    : `${count} ${formatPeriod(burst)}`;
}
