/** Queues whose record is deleted while their process runs. */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import { queueDeleted } from '../../../world/records/cluster.ts';
import type { NodeContext } from '../node-context.ts';
import type { Transaction } from '../../metadata/database.ts';
import type { QueueRecord } from '../queue-record.ts';
import { deleteQueueRecords, rabbitRoute } from '../routing/binding.ts';
import { rabbitExchange } from '../routing/exchange.ts';
import type { MissingBinding } from '../routing/missing-topology.ts';

const { K_39 } = rulesByName;

/**
 * Deletes a queue in place of an earlier one of its name (K-39). This is recorded within the transaction, because one
 * that has timed out can still be applied. Khepri runs each only once.
 */
export function deleteSuccessor(
  context: NodeContext,
  transaction: Transaction,
  successor: QueueRecord,
  because: RecordNumber,
): void {
  context.vm.markRule(K_39);
  for (const missing of listBindings(transaction, [successor])) context.missingTopology?.missBinding(missing);
  context.vm.simulation.journal.record(queueDeleted, {
    queue: context.queueId(successor.name),
    node: successor.pid?.node ?? context.node,
    why: 'late_removal',
    because,
  });
  deleteQueueRecords(transaction, successor.name);
}

/** True if the queue's process lives, even if its node cannot be reached. For records only. */
export function isStillRunning({ pid }: QueueRecord): boolean {
  return pid !== null && pid.process.alive && pid.process.vm.isAlive;
}

/** The bindings of these queues, so that records can tell which queue a later message has missed. */
export function listBindings(
  transaction: Transaction,
  queues: readonly QueueRecord[],
): readonly MissingBinding[] {
  if (queues.length === 0) return [];
  const names = new Set(queues.map(({ name }) => name));
  return transaction.keys(rabbitRoute).flatMap((key) => {
    const binding = transaction.read(rabbitRoute, key)!;
    const exchangeType = transaction.read(rabbitExchange, binding.source)?.type;
    const isOfQueue = binding.destinationKind === 'queue' && names.has(binding.destination);
    return isOfQueue && exchangeType !== undefined ? [{ binding, exchangeType }] : [];
  });
}
