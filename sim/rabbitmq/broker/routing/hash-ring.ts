/**
 * The ring of a consistent-hash exchange (BRK-62). It is kept beside the bindings and follows their changes, so the two
 * can disagree: routing reads only the ring.
 */
import type { Transaction } from '../../metadata/database.ts';
import type { FieldTable } from '../amqp/basic-message.ts';
import { preconditionFailed, type ChannelError } from '../errors.ts';
import {
  CONSISTENT_HASH,
  getRoutingType,
  rabbitExchange,
  writeExchange,
  type ExchangeRecord,
  type RingEntry,
} from './exchange.ts';
import { chooseBucket } from './jump-hash.ts';

/** The arguments of an exchange that hashes a header or a property instead of the routing key. */
export const HASH_HEADER = 'hash-header';
const HASH_PROPERTY = 'hash-property';

type RingBinding = Pick<RingEntry, 'destinationKind' | 'destination'> & {
  readonly source: string;
  readonly routingKey: string;
};

/** The number of buckets that a binding key asks for; null if the key is not a positive integer. */
export function parseWeight(bindingKey: string): number | null {
  const weight = /^\+?\d{1,15}$/.test(bindingKey) ? Number(bindingKey) : 0;
  return weight > 0 ? weight : null;
}

/** The error for a binding key that is no weight, or null. */
export function checkWeight(bindingKey: string): ChannelError | null {
  if (parseWeight(bindingKey) !== null) return null;
  return preconditionFailed(
    /^[+-]?\d+$/.test(bindingKey)
      ? 'The binding key must be greater than 0'
      : `The binding key must be an integer: <<"${bindingKey}">>`,
  );
}

/** The error for arguments with which the simulator would route in another way than RabbitMQ, or null. */
export function checkHashArguments(args: FieldTable): ChannelError | null {
  return args[HASH_PROPERTY] === undefined ? null : preconditionFailed(`${HASH_PROPERTY} is not modelled`);
}

/** Appends the buckets of a new binding. A destination that is in the ring already keeps its first weight. */
export function addToRing(transaction: Transaction, binding: RingBinding): void {
  const exchange = transaction.read(rabbitExchange, binding.source);
  if (exchange === undefined || getRoutingType(exchange) !== CONSISTENT_HASH) return;
  const { ring = [] } = exchange;
  if (ring.some((entry) => isSame(entry, binding))) return;
  const { destinationKind, destination, routingKey } = binding;
  const entry = { destinationKind, destination, weight: parseWeight(routingKey)! };
  writeExchange(transaction, { ...exchange, ring: [...ring, entry] });
}

/** Removes all buckets of a binding's destination, even if another binding still leads there. Later buckets move up. */
export function removeFromRing(transaction: Transaction, binding: RingBinding): void {
  const exchange = transaction.read(rabbitExchange, binding.source);
  if (exchange?.ring === undefined) return;
  writeExchange(transaction, { ...exchange, ring: exchange.ring.filter((entry) => !isSame(entry, binding)) });
}

/** The owner of the bucket for a message; undefined if the ring is empty. */
export function findRingEntry(
  { ring = [], arguments: args }: ExchangeRecord,
  routingKey: string,
  headers: FieldTable,
): RingEntry | undefined {
  const buckets = ring.reduce((sum, { weight }) => sum + weight, 0);
  let bucket = chooseBucket(getHashedValue(args[HASH_HEADER], routingKey, headers), buckets);
  for (const entry of ring) {
    if (bucket < entry.weight) return entry;
    bucket -= entry.weight;
  }
  return undefined;
}

/** All messages that lack the header go to one bucket. */
function getHashedValue(
  header: FieldTable[string] | undefined,
  routingKey: string,
  headers: FieldTable,
): string | number {
  if (typeof header !== 'string') return routingKey;
  const value = headers[header] ?? '';
  if (typeof value === 'string') return value;
  return typeof value === 'number' && Number.isInteger(value) ? value : JSON.stringify(value);
}

function isSame(entry: RingEntry, { destinationKind, destination }: RingBinding): boolean {
  return entry.destinationKind === destinationKind && entry.destination === destination;
}
