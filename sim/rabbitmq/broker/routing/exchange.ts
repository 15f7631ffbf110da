/**
 * The records of exchanges in the metadata, and the predeclared exchanges of every virtual host. The exchange of the
 * tracing plugin (`amq.rabbitmq.trace`) is not modelled.
 */
import type { FieldTable } from '../amqp/basic-message.ts';
import { toPlainName, toResourceName, getVhost } from '../../../world/records/resource-name.ts';
import { defineTable, type Transaction } from '../../metadata/database.ts';
import type { EffectivePolicy } from '../queue-record.ts';

export const CONSISTENT_HASH = 'x-consistent-hash';
export const DELAYED_MESSAGE = 'x-delayed-message';
/** The argument that says how an exchange of type `x-delayed-message` routes. */
export const DELAYED_TYPE = 'x-delayed-type';

/** The types that users declare and that route by themselves. */
export const ROUTING_TYPES = ['direct', 'fanout', 'topic', 'headers', CONSISTENT_HASH] as const;
/** The types of exchanges that users declare. */
export const USER_EXCHANGE_TYPES = [...ROUTING_TYPES, DELAYED_MESSAGE] as const;

/** True if definitions show all that an exchange of this type does, and the model has it. */
export function isRoutingType(type: unknown): boolean {
  return (ROUTING_TYPES as readonly unknown[]).includes(type);
}

/** All types. `x-federation-upstream` routes the messages that a federation link may carry (BRK-54). */
const TYPES = [...USER_EXCHANGE_TYPES, 'x-federation-upstream'] as const;
export type ExchangeType = (typeof TYPES)[number];

export function isExchangeType(text: string): text is ExchangeType {
  return (TYPES as readonly string[]).includes(text);
}

export type RoutingType = Exclude<ExchangeType, typeof DELAYED_MESSAGE>;

/** The type by which an exchange matches its bindings (DM-1). */
export function getRoutingType<Type extends string>(exchange: {
  readonly type: Type;
  readonly arguments: FieldTable;
}): Exclude<Type, typeof DELAYED_MESSAGE> {
  const type = exchange.type === DELAYED_MESSAGE ? exchange.arguments[DELAYED_TYPE] : exchange.type;
  return type as Exclude<Type, typeof DELAYED_MESSAGE>;
}

export interface ExchangeRecord {
  readonly name: string;
  readonly type: ExchangeType;
  readonly durable: boolean;
  readonly autoDelete: boolean;
  /** True if only other exchanges may publish to this exchange. */
  readonly internal: boolean;
  readonly arguments: FieldTable;
  readonly policy: EffectivePolicy | null;
  /** The ring of a consistent-hash exchange, in the order of its buckets (BRK-62). Absent: it is empty. */
  readonly ring?: readonly RingEntry[];
}

/** The consecutive buckets of one destination. `weight` is their number. */
export interface RingEntry {
  readonly destinationKind: 'queue' | 'exchange';
  readonly destination: string;
  readonly weight: number;
}

/** The name of both the exchange argument and the policy key for an alternate exchange. */
export const ALTERNATE_EXCHANGE = 'alternate-exchange';

/** The exchange for messages without a route (BRK-6). The exchange's argument has priority over its policy. */
export function findAlternateExchange(exchange: ExchangeRecord): string | null {
  const name = exchange.arguments[ALTERNATE_EXCHANGE] ?? exchange.policy?.definition[ALTERNATE_EXCHANGE];
  if (typeof name !== 'string' || isNameless(exchange.name)) return null;
  return toResourceName(getVhost(exchange.name), name);
}

export const rabbitExchange = defineTable<ExchangeRecord>('rabbit_exchange', 'ram');
export const rabbitDurableExchange = defineTable<ExchangeRecord>('rabbit_durable_exchange', 'disc');

/** The name of the default exchange, which routes messages to queues by their names (BRK-1). */
export const DEFAULT_EXCHANGE = '';
/** Returns whether this is the default exchange of a virtual host. */
export function isNameless(exchange: string): boolean {
  return toPlainName(exchange) === DEFAULT_EXCHANGE;
}

/** The prefix of names that only the broker may give. */
export const RESERVED_PREFIX = 'amq.';

export function isReserved(resource: string): boolean {
  return toPlainName(resource).startsWith(RESERVED_PREFIX);
}

function predeclared(name: string, type: ExchangeType): ExchangeRecord {
  return { name, type, durable: true, autoDelete: false, internal: false, arguments: {}, policy: null };
}

/** The predeclared exchanges of the default virtual host. */
export const PREDECLARED_EXCHANGES: readonly ExchangeRecord[] = [
  predeclared(DEFAULT_EXCHANGE, 'direct'),
  predeclared('amq.direct', 'direct'),
  predeclared('amq.fanout', 'fanout'),
  predeclared('amq.headers', 'headers'),
  predeclared('amq.match', 'headers'),
  predeclared('amq.topic', 'topic'),
];

export function listPredeclared(vhost: string): readonly ExchangeRecord[] {
  return PREDECLARED_EXCHANGES.map((record) => ({ ...record, name: toResourceName(vhost, record.name) }));
}

export function writeExchange(transaction: Transaction, record: ExchangeRecord): void {
  transaction.write(rabbitExchange, record.name, record);
  if (record.durable) transaction.write(rabbitDurableExchange, record.name, record);
}
