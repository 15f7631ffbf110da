/** The record of a requeue does not say which of a queue's competing consumers had held the message. */
import { getOrInsert } from '../../../../model/kernel/get-or-insert.ts';
import type { Journal } from '../../../../model/kernel/journal.ts';
import { acked, copyEnded, copyRequeued, delivered } from '../../../../model/world/records/messages.ts';
import type { History } from '../cluster/history.ts';
import type { CopyAccount } from '../messages/accounts.ts';
import { CopyFlag } from '../messages/message-flags.ts';
import { StateTable } from '../messages/state-table.ts';
import type { JobAccounts } from './job-accounts.ts';
import type { Roles } from './roles.ts';

export function watchHolders(journal: Journal, jobs: JobAccounts, roles: Roles, history: History): void {
  const { accounts } = jobs;
  /** By sequence number: the interned name of the client that holds a delivery, plus 1. */
  const held = new Map<CopyAccount, StateTable>();

  journal.on(delivered, ({ workload, publisher, sequence, queue }) => {
    if (jobs.getSubscription(queue).subscribedUs.size < 2) return;
    const copies = accounts.copies(publisher, sequence, queue, 'delivered');
    if (copies.queue.isStream || (copies.flags.get(sequence) & CopyFlag.autoAck) !== 0) return;
    getOrInsert(held, copies, () => new StateTable(accounts.pool)).set(sequence, workload + 1);
  });

  const release = ({
    publisher,
    sequence,
    queue,
  }: Record<'publisher' | 'sequence' | 'queue', number>): void => {
    if (held.size === 0) return;
    const holders = held.get(accounts.copies(publisher, sequence, queue, 'a record'));
    if (holders?.get(sequence)) holders.set(sequence, 0);
  };
  journal.on(acked, release);
  journal.on(copyEnded, release);

  journal.on(copyRequeued, (record) => {
    const { publisher, sequence, queue } = record;
    const copies = accounts.copies(publisher, sequence, queue, 'copy_requeued');
    const client = (held.get(copies)?.get(sequence) ?? 0) - 1;
    if (client === -1) return;
    release(record);
    const requeue = accounts.decisions.at(copies.returnDecisions.get(sequence))!;
    const { requeuedFrom } = history.queue(copies.queue.name);
    getOrInsert(requeuedFrom, requeue.record, () => new Set<string>()).add(roles.get(client).workload);
  });
}
