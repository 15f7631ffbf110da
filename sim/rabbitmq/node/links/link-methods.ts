/** The methods that links send to brokers, and the headers that record the route of their messages. */
import type { FieldTable, FieldValue } from '../../broker/amqp/basic-message.ts';
import type { ChannelMethodFromClient, QueueDeclare } from '../../broker/amqp/methods.ts';

export type LinkSide = 'source' | 'destination';

type WithoutChannel<Method> = Method extends unknown ? Omit<Method, 'channel'> : never;

/** A method without its channel, which the link adds. */
export type LinkMethod = WithoutChannel<ChannelMethodFromClient>;

/** Declares a queue. It is neither durable nor exclusive unless `more` says so. */
export function declareQueue(queue: string, more: Partial<QueueDeclare> = {}): LinkMethod {
  const settings = { passive: false, durable: false, exclusive: false, autoDelete: false, arguments: {} };
  return { type: 'queue.declare', queue, ...settings, ...more };
}

/** Returns the table with a new entry at the front of the list under `key`. */
export function prependEntry(table: FieldTable, key: string, entry: FieldTable): FieldTable {
  const earlier = table[key];
  const list: readonly FieldValue[] = Array.isArray(earlier) ? (earlier as readonly FieldValue[]) : [];
  return { ...table, [key]: [entry, ...list] };
}
