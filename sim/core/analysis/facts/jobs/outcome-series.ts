/** The table of outcomes by outcome and time. As in the scorecard, a message counts once for all its subscribers. */
import { getOrInsert } from '../../../../model/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../../model/time.ts';
import { classifyGroup, type OutcomeSeries, type RoutingCounts } from '../../result/job-outcomes.ts';
import { TimeBins } from '../messages/time-bins.ts';
import type { WorkMetrics } from './job-ledger.ts';
import type { TableOutcome } from './outcome-table.ts';

const isWaiting = (outcome: TableOutcome | null): boolean => outcome === 'stuck' || outcome === 'circling';

/** No bin reaches across one of `edgesUs`. */
export function countOverTime(
  { table, work, workCells }: WorkMetrics,
  routing: RoutingCounts,
  edgesUs: readonly number[],
): OutcomeSeries {
  const series = new Map<TableOutcome, TimeBins<null>>();
  const add = (outcome: TableOutcome, atUs: number, messages: number): void =>
    getOrInsert(series, outcome, () => new TimeBins<null>(edgesUs)).add(atUs, '', messages, () => null);
  for (const { kind, isFurther, group, atUs, count } of workCells) {
    const outcome = classifyGroup(group, routing);
    if (outcome !== null && !isWaiting(outcome) && kind !== 'gone_published' && !isFurther)
      add(outcome, atUs, count);
  }
  // Backlogs are dated from the table, because the tally only knew at its end that they are damage.
  const backlogs = new Set(
    work.groups.filter((group) => isWaiting(classifyGroup(group, routing)) || group.reason === 'no_consumer'),
  );
  if (backlogs.size > 0)
    for (const { fate, atUs, from, to } of table.select(
      ({ group, isFurther }) => backlogs.has(group!) && !isFurther,
    ))
      add(fate.outcome, atUs, to - from);
  return Object.fromEntries(
    [...series].map(([outcome, bins]) => [
      outcome,
      bins
        .inOrder()
        .flat()
        .map(({ atUs, count }) => ({ at: atUs / SECOND_US, count })),
    ]),
  );
}
