/** Selects from the table of outcomes. Every count of messages on a report comes from here. */
import type {
  CountedMessages,
  MessageTimelines,
  RowGroup,
  TimelineCell,
  TimelineKind,
} from '../../sim/output/report-data/format/run-report.ts';
import { LANE_TITLES, hasLane } from '../../sim/output/report-data/format/result-lanes.ts';
import type { TimeRange } from './time-range.ts';

/** An empty name stands for all. */
export interface ChartFilter {
  readonly queue: string;
  readonly client: string;
}

export const NO_FILTER: ChartFilter = { queue: '', client: '' };

export type CountedKind = CountedMessages['kind'];

export function isFiltering({ queue, client }: ChartFilter): boolean {
  return queue !== '' || client !== '';
}

/**
 * A queue also answers for what it dead-lettered or never got, and a client for what it published or should have
 * processed.
 */
export function passesFilter(group: RowGroup, { queue, client }: ChartFilter): boolean {
  return (
    ['', group.queue, ...group.homes].includes(queue) &&
    ['', group.publisher, ...group.clients].includes(client)
  );
}

/** A message counts once, however many of the selected subscribers share its outcome. */
export function isCounted({ furtherUnder, publisher }: RowGroup, filter: ChartFilter): boolean {
  const consumer = filter.client === publisher ? '' : filter.client;
  return !furtherUnder.some(([queue, client]) => queue === filter.queue && client === consumer);
}

export function isOfKind({ kind, redeliveries }: RowGroup, wanted: CountedKind): boolean {
  if (wanted === 'redelivered') return redeliveries > 0;
  if (wanted === 'unprocessed') return kind === 'unroutable' || (hasLane(kind) && kind !== 'duplicated');
  return wanted === 'any' || kind === wanted;
}

/** Redeliveries count as deliveries, and all else as messages. */
export function countRows(groups: readonly RowGroup[], kind: CountedKind, filter: ChartFilter): number {
  const own = groups.filter((group) => isOfKind(group, kind) && passesFilter(group, filter));
  return kind === 'redelivered'
    ? own.reduce((sum, { redeliveries }) => sum + redeliveries, 0)
    : own.reduce((sum, group) => sum + (isCounted(group, filter) ? group.messages : 0), 0);
}

export function filterTimelines(timelines: MessageTimelines, filter: ChartFilter): MessageTimelines {
  if (!isFiltering(filter)) return timelines;
  const { groups, further } = timelines;
  const isShown = ({ group = -1, kind, queue, client }: TimelineCell): boolean => {
    const own = groups[group];
    if (own === undefined) return ['', queue].includes(filter.queue) && ['', client].includes(filter.client);
    return passesFilter(own, filter) && (kind === 'redelivered' || isCounted(own, filter));
  };
  const select = (lanes: 'cells' | 'published'): readonly TimelineCell[] =>
    [...timelines[lanes], ...(further?.[lanes] ?? [])].filter(isShown).toSorted((a, b) => a.atUs - b.atUs);
  return { causes: timelines.causes, groups, cells: select('cells'), published: select('published') };
}

/** The parts of these cells that lie in a range. The messages of a cell are evenly spaced, as those of a listing. */
export function clipCells(
  cells: readonly TimelineCell[],
  { fromUs, toUs }: TimeRange,
): readonly TimelineCell[] {
  return cells.flatMap((cell) => {
    const { atUs, lastUs = atUs, count } = cell;
    if (atUs >= fromUs && lastUs <= toUs) return cell;
    if (lastUs < fromUs || atUs > toUs) return [];
    const stepUs = (lastUs - atUs) / Math.max(1, count - 1);
    const first = Math.max(0, Math.ceil((fromUs - atUs) / stepUs));
    const last = Math.min(count - 1, Math.floor((toUs - atUs) / stepUs));
    if (first > last) return [];
    return { ...cell, atUs: atUs + first * stepUs, lastUs: atUs + last * stepUs, count: last - first + 1 };
  });
}

export const KINDS_WORST_FIRST: readonly CountedKind[] = [
  ...(Object.keys(LANE_TITLES) as TimelineKind[]),
  'unroutable',
  'intended',
  'surplus',
  'queued',
  'processed once',
];

/** The outcomes that occur. */
export function listKinds(groups: readonly RowGroup[]): readonly CountedKind[] {
  return KINDS_WORST_FIRST.filter((kind) => groups.some((group) => isOfKind(group, kind)));
}
