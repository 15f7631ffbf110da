/**
 * Dates the redeliveries of the table's rows. A row has their number and the time of the last, and the series has all
 * times, queues and consumers. So each group's total is exact, and its earlier times are those that fit it best.
 */
import { groupBy } from '../../../../../model/kernel/get-or-insert.ts';
import type { RowGroup, TimelineCell } from '../format/run-report.ts';
import { SECOND_US } from '../../../../../model/time.ts';

export interface RedeliveredRows {
  readonly group: number;
  readonly prefix: string;
  readonly lastUs: number;
  /** True for the last redelivery of each message, which came at `lastUs`. */
  readonly isLast: boolean;
  redeliveries: number;
}

type DeliveryNames = readonly [client: string, queue: string, prefix: string];

/** A retry comes from another publisher than its original, and may pass another queue. */
const PASSES = [
  ...[3, 1].map((length) => ({ length, matchesTime: true })),
  ...[3, 2, 1, 0].map((length) => ({ length, matchesTime: false })),
];

/** `cells` are in order of time. Uses up the redeliveries of `rows`. */
export function assignRedeliveries(
  cells: readonly TimelineCell[],
  rows: readonly RedeliveredRows[],
  groups: readonly RowGroup[],
): readonly TimelineCell[] {
  const assigned: TimelineCell[] = [];
  const candidates = rows
    .toSorted((a, b) => b.lastUs - a.lastUs)
    .flatMap((own) => {
      const { clients, homes } = groups[own.group]!;
      return (clients.length > 0 ? clients : ['']).map((client) => ({
        own,
        names: [client, homes[0] ?? '', own.prefix] as const,
      }));
    });
  let open = cells;
  for (const { length, matchesTime } of PASSES) {
    if (open.length === 0) break;
    const toKey = (names: DeliveryNames, us: number): string =>
      [...names.slice(0, length), matchesTime && Math.floor(us / SECOND_US)].join('\n');
    const stacks = groupBy(
      candidates.filter(({ own }) => own.isLast || !matchesTime),
      ({ own, names }) => toKey(names, own.lastUs),
    );
    open = open.flatMap((cell) => {
      const stack =
        stacks.get(toKey([cell.client, cell.queue, cell.example.replace(/\d+$/, '')], cell.atUs)) ?? [];
      let left = cell.count;
      while (left > 0 && stack.length > 0) {
        const { own } = stack.at(-1)!;
        const count = Math.min(left, own.redeliveries);
        if (count > 0) assigned.push({ ...cell, count, group: own.group });
        left -= count;
        own.redeliveries -= count;
        if (own.redeliveries === 0) stack.pop();
      }
      return left > 0 ? { ...cell, count: left } : [];
    });
  }
  return [...assigned, ...open];
}
