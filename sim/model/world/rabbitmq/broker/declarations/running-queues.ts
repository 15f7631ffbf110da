/** What the journal needs to know when the record of a queue is deleted while its process runs. */
import type { Transaction } from '../../metadata/database.ts';
import type { QueueRecord } from '../queue-record.ts';
import { rabbitRoute } from '../routing/binding.ts';
import { rabbitExchange } from '../routing/exchange.ts';
import type { MissingBinding } from '../routing/missing-topology.ts';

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
