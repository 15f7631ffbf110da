/** Removes a queue's record from Khepri after its process has ended without being deleted by a user. */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import { TaskProcess } from '../../../world/erlang/task-process.ts';
import { queueDeleted, type QueueDeletion } from '../../../world/records/cluster.ts';
import { deleteSuccessor, isStillRunning } from '../../broker/declarations/running-queues.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import { deleteQueueRecords } from '../../broker/routing/binding.ts';
import type { Transaction } from '../../metadata/database.ts';

/**
 * Tries until there is a majority. Publishes to the queue are refused meanwhile (C4-14), and another queue may have the
 * name by then (K-39). `ended` is the record that says how the process ended.
 */
export function removeRecord(
  context: NodeContext,
  { name, exclusiveOwner }: QueueRecord,
  why: QueueDeletion,
  ended: RecordNumber,
): void {
  const { vm, config, database } = context;
  const task = new TaskProcess(vm, 'queue_record_remover');
  const goesByName =
    exclusiveOwner === null ? config.queuesRemovedByName !== 'none' : config.queuesRemovedByName === 'all';
  let hasMetSuccessor = false;
  const remove = (transaction: Transaction): void => {
    const present = transaction.read(rabbitQueue, name);
    if (present === undefined) return;
    if (present.pid !== null && !isStillRunning(present)) return deleteQueueRecords(transaction, name);
    hasMetSuccessor = true;
    if (!goesByName) return;
    deleteSuccessor(context, transaction, present, ended);
  };
  const removed = (): void => {
    const queue = context.queueId(name);
    if (!hasMetSuccessor)
      vm.simulation.journal.record(queueDeleted, { queue, node: context.node, why, because: ended });
    task.finish();
  };
  const attempt = (): void => database.transaction(task, { locks: [] }, remove, removed, attempt);
  attempt();
}
