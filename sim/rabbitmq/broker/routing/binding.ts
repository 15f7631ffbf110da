/**
 * Bindings in the metadata. Routing reads the table of live bindings. A binding to a durable destination is also stored
 * in a second table, so that it survives while the destination is absent. That table is on disc if the source is
 * durable, too, otherwise in memory (CLU-7).
 *
 * RabbitMQ has an index by destination. The simulator scans the tables instead, because bindings change rarely.
 */
import type { FieldTable } from '../amqp/basic-message.ts';
import { defineTable, type Transaction } from '../../metadata/database.ts';
import { rabbitDurableExchange, rabbitExchange } from './exchange.ts';
import { addToRing, removeFromRing } from './hash-ring.ts';
import { rabbitDurableQueue, rabbitQueue } from '../queue-record.ts';

/** A binding. Its ends have the names of `toResourceName`. */
export interface BindingRecord {
  readonly source: string;
  readonly destinationKind: 'queue' | 'exchange';
  readonly destination: string;
  readonly routingKey: string;
  readonly arguments: FieldTable;
  /** True if a late cleanup has removed the binding from the index by which its exchange routes (CLU-37). */
  readonly isUnindexed?: true;
}

/** Live bindings, which routing reads. */
export const rabbitRoute = defineTable<BindingRecord>('rabbit_route', 'ram');
/** Bindings from a durable exchange to a durable destination. */
export const rabbitDurableRoute = defineTable<BindingRecord>('rabbit_durable_route', 'disc');
/** Bindings from any exchange to a durable destination. */
export const rabbitSemiDurableRoute = defineTable<BindingRecord>('rabbit_semi_durable_route', 'ram');
/** Deleted bindings by which a topic exchange still routes, because it was not notified (CLU-33). Mnesia only. */
export const staleTopicRoute = defineTable<BindingRecord>('rabbit_topic_trie_binding', 'ram');

/** The key of a binding in its tables. It contains every field in which two bindings can differ. */
export function toBindingKey(binding: BindingRecord): string {
  const { source, destinationKind, destination, routingKey } = binding;
  const args = Object.entries(binding.arguments).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return JSON.stringify([source, destinationKind, destination, routingKey, args]);
}

export function writeBinding(
  transaction: Transaction,
  binding: BindingRecord,
  sourceDurable: boolean,
  destinationDurable: boolean,
): void {
  const key = toBindingKey(binding);
  // The exchange is not notified of a binding that exists, so binding again does not repair its index.
  if (transaction.read(rabbitRoute, key)?.isUnindexed === true) return;
  if (destinationDurable) {
    if (sourceDurable) transaction.write(rabbitDurableRoute, key, binding);
    transaction.write(rabbitSemiDurableRoute, key, binding);
  }
  transaction.write(rabbitRoute, key, binding);
  dropStaleRoute(transaction, key);
  addToRing(transaction, binding);
}

/** Removes a binding from all tables, and its auto-delete exchange if this was the last binding. */
export function removeBinding(transaction: Transaction, binding: BindingRecord): void {
  deleteEverywhere(transaction, toBindingKey(binding));
  removeFromRing(transaction, binding);
  autoDeleteExchange(transaction, binding.source);
}

/**
 * Removes all bindings to these destinations in one scan. With `transient`, the destinations are only absent: their
 * live bindings go, and the stored ones stay, to come back with the destinations (BRK-14). With `keepsBuckets`, hash
 * rings are not updated (B4-18). Returns the live bindings that it has removed.
 */
export function removeBindingsTo(
  transaction: Transaction,
  kind: 'queue' | 'exchange',
  names: readonly string[],
  how: 'for good' | 'transient',
  { keepsBuckets = false } = {},
): readonly BindingRecord[] {
  const gone = new Set(names);
  const removed: BindingRecord[] = [];
  const leadsThere = (binding: BindingRecord): boolean =>
    binding.destinationKind === kind && gone.has(binding.destination);
  for (const key of transaction.keys(rabbitRoute)) {
    const binding = transaction.read(rabbitRoute, key);
    if (binding === undefined || !leadsThere(binding)) continue;
    removed.push(binding);
    if (!keepsBuckets) removeFromRing(transaction, binding);
    if (how === 'transient') transaction.delete(rabbitRoute, key);
    else deleteEverywhere(transaction, key);
  }
  if (how === 'for good') {
    for (const key of transaction.keys(rabbitSemiDurableRoute)) {
      const binding = transaction.read(rabbitSemiDurableRoute, key);
      if (binding !== undefined && leadsThere(binding)) deleteEverywhere(transaction, key);
    }
  }
  for (const source of new Set(removed.map((binding) => binding.source)))
    autoDeleteExchange(transaction, source);
  return removed;
}

/**
 * Removes deleted bindings from the topic index or hash ring of their exchanges. Returns those that had been made
 * again in the meantime, which stay listed and route nothing (CLU-37).
 */
export function unindexBindings(
  transaction: Transaction,
  bindings: readonly BindingRecord[],
): readonly BindingRecord[] {
  const remade = bindings.flatMap((each) => transaction.read(rabbitRoute, toBindingKey(each)) ?? []);
  for (const binding of remade) {
    transaction.write(rabbitRoute, toBindingKey(binding), { ...binding, isUnindexed: true });
    removeFromRing(transaction, binding);
  }
  return remade;
}

function removeBindingsFrom(transaction: Transaction, source: string): void {
  for (const table of [rabbitRoute, rabbitSemiDurableRoute, staleTopicRoute]) {
    for (const key of transaction.keys(table)) {
      if (transaction.read(table, key)?.source === source) deleteEverywhere(transaction, key);
    }
  }
}

function deleteEverywhere(transaction: Transaction, key: string): void {
  transaction.delete(rabbitRoute, key);
  transaction.delete(rabbitSemiDurableRoute, key);
  transaction.delete(rabbitDurableRoute, key);
  dropStaleRoute(transaction, key);
}

function dropStaleRoute(transaction: Transaction, key: string): void {
  if (transaction.read(staleTopicRoute, key) !== undefined) transaction.delete(staleTopicRoute, key);
}

/** Returns whether an exchange is the source of a binding. Bindings that wait for an absent destination count, too. */
export function isSource(transaction: Transaction, exchange: string): boolean {
  return [rabbitRoute, rabbitSemiDurableRoute].some((table) =>
    transaction.keys(table).some((key) => transaction.read(table, key)?.source === exchange),
  );
}

/** Removes an exchange and all bindings from and to it. */
export function deleteExchange(transaction: Transaction, name: string, { keepsBuckets = false } = {}): void {
  transaction.delete(rabbitExchange, name);
  transaction.delete(rabbitDurableExchange, name);
  removeBindingsFrom(transaction, name);
  removeBindingsTo(transaction, 'exchange', [name], 'for good', { keepsBuckets });
}

function autoDeleteExchange(transaction: Transaction, name: string): void {
  const exchange = transaction.read(rabbitExchange, name);
  if (exchange?.autoDelete === true && !isSource(transaction, name)) deleteExchange(transaction, name);
}

/** Removes both records of a queue and all its bindings. Queue types call it at the end of a deletion. */
export function deleteQueueRecords(
  transaction: Transaction,
  name: string,
  { keepsBuckets = false } = {},
): void {
  transaction.delete(rabbitQueue, name);
  transaction.delete(rabbitDurableQueue, name);
  removeBindingsTo(transaction, 'queue', [name], 'for good', { keepsBuckets });
}

/** Removes the records and bindings of durable queues from Mnesia, without notifying their exchanges (CLU-33). */
export function forgetQueueRecords(transaction: Transaction, names: ReadonlySet<string>): void {
  for (const name of names) {
    transaction.delete(rabbitQueue, name);
    transaction.delete(rabbitDurableQueue, name);
  }
  const sources = new Set<string>();
  for (const table of [rabbitSemiDurableRoute, rabbitDurableRoute])
    for (const key of transaction.keys(table)) {
      const binding = transaction.read(table, key);
      if (binding?.destinationKind !== 'queue' || !names.has(binding.destination)) continue;
      const wasLive = transaction.read(rabbitRoute, key) !== undefined;
      deleteEverywhere(transaction, key);
      if (wasLive && transaction.read(rabbitExchange, binding.source)?.type === 'topic')
        transaction.write(staleTopicRoute, key, binding);
      sources.add(binding.source);
    }
  for (const source of sources) autoDeleteExchange(transaction, source);
}
