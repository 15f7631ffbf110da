/** Follows the orders of a setup from end to end, without the ledger, to tell a false verdict from a true one. */
import type { Journal } from '../../sim/kernel/journal.ts';
import * as applications from '../../sim/world/records/applications.ts';
import * as messages from '../../sim/world/records/messages.ts';

export interface OrderCounts {
  /** Healthy, confirmed orders that the last consumer never finished. */
  readonly unfinished: number;
  /** Confirmed orders that it never finished, and that were in no queue at the end. */
  readonly missing: number;
}

/** Returns the function that counts after the run. */
export function watchOrders(journal: Journal, lastConsumer: string): () => OrderCounts {
  const origins = new Map<string, string>();
  const findOrder = ({ publisher, sequence }: { publisher: number; sequence: number }): string =>
    origins.get(`${publisher}-${sequence}`) ?? `${publisher}-${sequence}`;
  const confirmed = new Set<string>();
  const finished = new Set<string>();
  const poison = new Set<string>();
  const kept = new Set<string>();
  let isIdleAck = false;

  for (const type of [applications.followed, applications.republished])
    journal.on(type, ({ publisher, sequence, causePublisher, causeSequence }) => {
      origins.set(
        `${publisher}-${sequence}`,
        findOrder({ publisher: causePublisher, sequence: causeSequence }),
      );
    });
  journal.on(messages.confirmed, (record) => {
    if (journal.text(record.workload) === 'shop') confirmed.add(findOrder(record));
  });
  journal.on(applications.handlerFailed, (record) => {
    if (record.poison) poison.add(findOrder(record));
  });
  journal.on(messages.drained, (record) => void kept.add(findOrder(record)));
  journal.on(applications.settledUnprocessed, () => void (isIdleAck = true));
  for (const type of [messages.acked, messages.worked])
    journal.on(type, (record) => {
      if (!isIdleAck && [lastConsumer, 'janitor'].includes(journal.text(record.workload)))
        finished.add(findOrder(record));
      isIdleAck = false;
    });

  return () => {
    const open = [...confirmed].filter((order) => !finished.has(order));
    return {
      unfinished: open.filter((order) => !poison.has(order)).length,
      missing: open.filter((order) => !kept.has(order)).length,
    };
  };
}
