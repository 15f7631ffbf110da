/**
 * Dates the redeliveries of the table's rows. A row knows their number, and the series knows their times, queues and
 * consumers. So each group's total is exact, and its times are those of the deliveries that fit it best.
 */
import { groupBy } from '../../../../../model/kernel/get-or-insert.ts';
import type { RowGroup, TimelineCell } from '../format/run-report.ts';

export interface RedeliveredRows {
  readonly group: number;
  readonly prefix: string;
  readonly lastUs: number;
  redeliveries: number;
}

type DeliveryNames = readonly [client: string, queue: string, prefix: string];

/** A retry comes from another publisher than its original, and may pass another queue. */
const MATCHED_NAMES = [3, 2, 1, 0];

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
      const { clients, home } = groups[own.group]!;
      return (clients.length > 0 ? clients : ['']).map((client) => ({
        own,
        names: [client, home, own.prefix] as const,
      }));
    });
  let open = cells;
  for (const length of MATCHED_NAMES) {
    if (open.length === 0) break;
    const toKey = (names: DeliveryNames): string => names.slice(0, length).join('\n');
    const stacks = groupBy(candidates, ({ names }) => toKey(names));
    open = open.flatMap((cell) => {
      const stack = stacks.get(toKey([cell.client, cell.queue, cell.example.replace(/\d+$/, '')])) ?? [];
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
