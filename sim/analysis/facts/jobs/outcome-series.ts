/** Sums up the table of outcomes by time, queue and workload. */
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../../time.ts';
import {
  classifyGroup,
  type JobOutcome,
  type OutcomeSeries,
  type RoutingCounts,
} from '../../result/job-outcomes.ts';
import type { OutcomeBreakdown, OutcomesOverTime, OutcomeTotals } from '../../result/outcome-breakdown.ts';
import { type CountColumn, getColumn } from '../../result/scorecard-columns.ts';
import type { SeriesPoint } from '../../result/series.ts';
import { TimeBins } from '../messages/time-bins.ts';
import type { WorkMetrics } from './job-ledger.ts';

interface DatedCount {
  readonly atUs: number;
  readonly count: number;
  readonly queue: string;
}

/** Messages that came to the same outcome at about the same time. */
export interface OutcomeCell extends DatedCount {
  readonly outcome: JobOutcome | 'unroutable';
  readonly publisher: string;
  readonly consumers: readonly string[];
  /** Another subscriber's cell has the same messages and outcome. */
  readonly isFurther: boolean;
}

const isWaiting = (outcome: JobOutcome | null): boolean => outcome === 'stuck' || outcome === 'circling';

export function listOutcomeCells(
  { table, work, workCells }: WorkMetrics,
  routing: RoutingCounts,
): readonly OutcomeCell[] {
  const cells: OutcomeCell[] = [];
  for (const { kind, isFurther, group, publisher, atUs, count } of workCells) {
    const outcome = classifyGroup(group, routing);
    if (outcome !== null && !isWaiting(outcome) && kind !== 'gone_published')
      cells.push({
        outcome,
        atUs,
        count,
        queue: group.queue,
        publisher,
        consumers: group.consumers,
        isFurther,
      });
  }
  // Backlogs are dated from the table, because the tally only knew at its end that they are damage.
  const backlogs = new Set(
    work.groups.filter((group) => isWaiting(classifyGroup(group, routing)) || group.reason === 'no_consumer'),
  );
  if (backlogs.size === 0 && work.unroutable === undefined) return cells;
  const ranges = table.select(({ group, outcome }) => outcome === 'unroutable' || backlogs.has(group!));
  for (const { fate, atUs, from, to } of ranges) {
    const { group, origin, isFurther } = fate;
    cells.push({
      outcome: group === undefined ? 'unroutable' : classifyGroup(group, routing)!,
      atUs,
      count: to - from,
      queue: group?.queue ?? '',
      publisher: origin.publisher,
      consumers: group?.consumers ?? [],
      isFurther,
    });
  }
  return cells;
}

/** As in the scorecard, a message counts once for all its subscribers. No bin reaches across one of `edgesUs`. */
export function countOverTime(cells: readonly OutcomeCell[], edgesUs: readonly number[]): OutcomeSeries {
  const counted = cells.filter(({ isFurther, outcome }) => !isFurther && outcome !== 'unroutable');
  return Object.fromEntries(
    [...groupBy(counted, ({ outcome }) => outcome)].map(([outcome, own]) => [
      outcome,
      toSeries(own, edgesUs),
    ]),
  );
}

export function breakDownOutcomes(
  cells: readonly OutcomeCell[],
  redeliveries: readonly DatedCount[],
): OutcomeBreakdown {
  const counted = cells.filter(({ isFurther }) => !isFurther);
  const cellsByQueue = groupBy(cells, ({ queue }) => queue);
  const redeliveriesByQueue = groupBy(redeliveries, ({ queue }) => queue);
  const queues = new Set([...cellsByQueue.keys(), ...redeliveriesByQueue.keys()]);
  return {
    series: plotColumns(counted, redeliveries),
    byQueue: Object.fromEntries(
      [...queues].map((name) => [
        name,
        plotColumns(cellsByQueue.get(name) ?? [], redeliveriesByQueue.get(name) ?? []),
      ]),
    ),
    byPublisher: sumByWorkload(counted, ({ publisher }) => [publisher]),
    byConsumer: sumByWorkload(cells, ({ consumers }) => consumers),
  };
}

function findColumn({ outcome }: OutcomeCell): CountColumn {
  return outcome === 'unroutable' ? outcome : getColumn(outcome);
}

function plotColumns(cells: readonly OutcomeCell[], redeliveries: readonly DatedCount[]): OutcomesOverTime {
  return {
    ...Object.fromEntries([...groupBy(cells, findColumn)].map(([column, own]) => [column, toSeries(own)])),
    ...(redeliveries.length > 0 && { redelivered: toSeries(redeliveries) }),
  };
}

function sumByWorkload(
  cells: readonly OutcomeCell[],
  listWorkloads: (cell: OutcomeCell) => readonly string[],
): Readonly<Record<string, OutcomeTotals>> {
  const totals = new Map<string, Partial<Record<CountColumn, number>>>();
  for (const cell of cells) {
    const column = findColumn(cell);
    for (const name of listWorkloads(cell)) {
      const columnTotals = getOrInsert(totals, name, (): Partial<Record<CountColumn, number>> => ({}));
      columnTotals[column] = (columnTotals[column] ?? 0) + cell.count;
    }
  }
  return Object.fromEntries(totals);
}

function toSeries(cells: readonly DatedCount[], edgesUs: readonly number[] = []): readonly SeriesPoint[] {
  const bins = new TimeBins<null>(edgesUs);
  for (const { atUs, count } of cells) bins.add(atUs, '', count, () => null);
  return bins
    .inOrder()
    .flat()
    .map(({ atUs, count }) => ({ at: atUs / SECOND_US, count }));
}
