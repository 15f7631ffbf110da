/** Changes the records of queues: the live record and, for a durable queue, the durable one. */
import { deleteQueueRecords } from '../../broker/routing/binding.ts';
import { declarationTimedOut, homeNodeDown, formatQueue } from '../../broker/errors.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import {
  toDurableForm,
  rabbitDurableQueue,
  rabbitQueue,
  type QueueRecord,
} from '../../broker/queue-record.ts';
import type { QueueType } from '../../broker/queue-type.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { Transaction } from '../../metadata/database.ts';
import { queueDeclared, queueDeleted } from '../../../world/records/cluster.ts';
import { cite, type CitedSettings } from '../../../world/records/reasons.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { toReportedType } from '../../../world/records/queue-types.ts';

const { BRK_14, BRK_52, K_4 } = rulesByName;

/** Locks of a transaction that changes the record of a queue. */
export function listQueueLocks(name: string): string[] {
  return [`${rabbitQueue.name}/${name}`, `${rabbitDurableQueue.name}/${name}`];
}

/** Writes the record. Body of a transaction. */
export function storeQueue(transaction: Transaction, record: QueueRecord): QueueRecord {
  transaction.write(rabbitQueue, record.name, record);
  if (record.durable) transaction.write(rabbitDurableQueue, record.name, toDurableForm(record));
  return record;
}

/** Sets the state in a queue's record, if there is one. `done` is also called if the transaction times out. */
export function storeState(
  context: NodeContext,
  caller: ErlangProcess,
  queue: string,
  state: QueueRecord['state'],
  done: () => void,
): void {
  context.database.transaction(
    caller,
    { locks: listQueueLocks(queue) },
    (transaction) => {
      const record = transaction.read(rabbitQueue, queue);
      if (record !== undefined) storeQueue(transaction, { ...record, state });
    },
    done,
    done,
  );
}

/** Gets the result of a declaration. */
export type DeclareCallback = Parameters<QueueType['declare']>[3];

/** Writes a new queue's record, then calls `start`, or `done` with a refusal. Streams ignore a stopped home node. */
export function createQueue(
  context: NodeContext,
  caller: ErlangProcess,
  record: QueueRecord,
  start: () => void,
  done: DeclareCallback,
): void {
  const { name } = record;
  const isQuorum = record.type === 'quorum';
  context.database.transaction(
    caller,
    { locks: listQueueLocks(name) },
    (transaction): QueueRecord | 'absent' | 'created' => {
      const existing = transaction.read(rabbitQueue, name);
      if (existing !== undefined) return existing;
      if (isQuorum && transaction.read(rabbitDurableQueue, name) !== undefined) return 'absent';
      storeQueue(transaction, record);
      return 'created';
    },
    (found) => {
      if (found === 'created') return start();
      if (found !== 'absent') return done({ record: found, existing: true });
      context.vm.markRule(BRK_14);
      done(homeNodeDown(record));
    },
    () => {
      context.vm.markRule(K_4);
      done(declarationTimedOut(`${isQuorum ? 'quorum ' : ''}${formatQueue(name)}`, context.node));
    },
  );
}

/** Records that a new queue has a leader on this node. */
export function noteDeclared(context: NodeContext, { name, type }: QueueRecord, leader: string): void {
  const { journal } = context.vm.simulation;
  journal.record(queueDeclared, {
    queue: context.queueId(name),
    node: leader,
    type: toReportedType(type),
    durable: true,
  });
}

/** Removes the records of a queue whose members are deleted. `done` gets false if the transaction times out. */
export function deleteRecords(
  context: NodeContext,
  caller: ErlangProcess,
  queue: string,
  why: 'deleted' | 'expired',
  done: (isDeleted: boolean) => void,
  settings: CitedSettings = {},
): void {
  let isRecorded = false;
  // Routing misses the queue before the caller hears of the commit, so the record cannot wait for that. The
  // transaction may run twice.
  const recordDeletion = (): void => {
    isRecorded = true;
    const { journal } = context.vm.simulation;
    const node = context.intern(context.node);
    const how = context.intern(why);
    const queueId = context.queueId(queue);
    const deleted = journal.record(queueDeleted, {
      queue: queueId,
      node,
      why: how,
      because: context.vm.why.acts(caller),
    });
    cite(journal, deleted, 'queue', journal.text(queueId), settings);
  };
  context.database.transaction(
    caller,
    { locks: listQueueLocks(queue) },
    (transaction) => {
      deleteQueueRecords(transaction, queue);
      if (!isRecorded) recordDeletion();
    },
    () => {
      context.vm.markRule(BRK_52);
      if (context.counters !== undefined) context.counters.queuesDeleted += 1;
      done(true);
    },
    () => done(false),
  );
}
