/** The keys that a publisher or consumer has in each protocol, and what a protocol has instead of the others. */
import type { ProtocolName } from '../world/records/protocols.ts';
import type { DataMap } from './text/document.ts';

export type ProtocolRole = 'publish' | 'consume';

interface ProtocolKeys extends Readonly<Record<ProtocolRole, readonly string[]>> {
  /** For a key of another protocol: what to write instead. */
  readonly instead: Readonly<Record<string, string>>;
}

function split(keys: string): readonly string[] {
  return keys.split(' ');
}

/** Keys about the application, which mean the same in every protocol. */
const COMMON = split('protocol via start stop reconnect supervisor vhost user watchdog');
const PUBLISHER = [...COMMON, ...split('rate messages body max_in_flight buffer')];
const CONSUMER = [...COMMON, ...split('processing_time concurrency dedupe')];

const MQTT_CLIENT = split(
  'topic qos clean_session client_id keepalive connect_timeout reconnect_when_refused will',
);

const MQTT_INSTEAD = {
  exchange: 'use "topic": MQTT clients publish to amq.topic, or to mqtt.exchange',
  routing_key: 'use "topic"',
  queue: 'use "topic": RabbitMQ creates a queue for the session',
  bind: 'use "topic"',
  declare: 'use "clean_session: false" for a queue that outlives the connection',
  confirms: 'use "qos": 1 is acknowledged with PUBACK, and 0 is not',
  persistent: 'use "qos": messages with QoS 1 are persistent',
  destination: 'use "topic"',
  address: 'use "topic"',
  receipts: 'use "qos"',
  settled: 'use "qos"',
  durable: 'use "clean_session: false"',
  connection_timeout: 'use "connect_timeout"',
  heartbeat: 'use "keepalive"',
  client: 'MQTT clients are modelled after MQTT.js',
};

/** Keys of STOMP and AMQP 1.0, whose applications reconnect, repeat and reject as those of AMQP 0-9-1 do. */
const CONNECTION = split('heartbeat connection_timeout');
const SENDER = [
  ...PUBLISHER,
  ...CONNECTION,
  ...split('persistent expiration republish_unconfirmed republish_nacked confirm_timeout'),
];
const RECEIVER = [...CONSUMER, ...CONNECTION, ...split('ack fail poison fail_first')];

function useInstead(keys: string, hint: string): Record<string, string> {
  return Object.fromEntries(split(keys).map((key) => [key, hint]));
}

const PROTOCOL_KEYS: Readonly<Record<ProtocolName, ProtocolKeys>> = {
  mqtt: {
    publish: [...PUBLISHER, ...MQTT_CLIENT, 'retain'],
    consume: [...CONSUMER, ...MQTT_CLIENT, 'ack'],
    instead: {
      ...MQTT_INSTEAD,
      prefetch: 'set mqtt.prefetch under config',
      receive_maximum: 'use protocol: mqtt5, or set mqtt.prefetch under config',
      session_expiry: 'use protocol: mqtt5, or set mqtt.max_session_expiry_interval_seconds under config',
      expiration: 'use protocol: mqtt5',
      republish_unconfirmed:
        'MQTT.js resends QoS 1 messages after each reconnect; use "watchdog" to force one',
    },
  },
  mqtt5: {
    publish: [
      ...PUBLISHER,
      ...MQTT_CLIENT,
      ...split('session_expiry retain expiration republish_unconfirmed republish_nacked'),
    ],
    consume: [...CONSUMER, ...MQTT_CLIENT, ...split('session_expiry ack receive_maximum')],
    instead: { ...MQTT_INSTEAD, prefetch: 'use "receive_maximum", or set mqtt.prefetch under config' },
  },
  stomp: {
    publish: [...SENDER, 'destination', 'receipts'],
    consume: [...RECEIVER, ...split('destination prefetch requeue durable')],
    instead: {
      ...useInstead('exchange routing_key queue bind topic address', 'use "destination"'),
      ...useInstead(
        'declare clean_session',
        'use "durable: true", or a destination that begins with /queue/',
      ),
      ...useInstead('confirms qos settled', 'use "receipts" for a publisher, and "ack" for a consumer'),
      ...useInstead('credit receive_maximum', 'use "prefetch"'),
      ...useInstead('outcome refuse_with', 'use "requeue": a failed message gets a NACK'),
      keepalive: 'use "heartbeat"',
      connect_timeout: 'use "connection_timeout"',
      client: 'STOMP clients are modelled after stompit',
    },
  },
  amqp10: {
    publish: [...SENDER, 'address', 'settled'],
    consume: [...RECEIVER, ...split('address settled credit outcome')],
    instead: {
      ...useInstead('exchange routing_key queue topic destination', 'use "address"'),
      ...useInstead('declare bind', 'list the queue under queues, and its bindings under bindings'),
      ...useInstead(
        'confirms receipts qos mandatory',
        'use "settled": only unsettled messages get an outcome',
      ),
      ...useInstead('prefetch receive_maximum', 'use "credit"'),
      ...useInstead('requeue refuse_with', 'use "outcome"'),
      keepalive: 'use "heartbeat" for the idle timeout',
      connect_timeout: 'use "connection_timeout"',
      client: 'AMQP 1.0 clients are modelled after rhea',
    },
  },
};

/** The keys that AMQP 0-9-1 lacks, with its equivalents. */
const NOT_IN_AMQP_091: Readonly<Record<string, string | null>> = {
  topic: 'exchange and routing_key, or queue',
  qos: 'confirms, or ack',
  keepalive: 'heartbeat',
  receive_maximum: 'prefetch',
  clean_session: 'declare',
  session_expiry: 'x-expires',
  client_id: null,
  destination: 'exchange and routing_key, or queue',
  address: 'exchange and routing_key, or queue',
  receipts: 'confirms',
  settled: 'confirms, or ack',
  credit: 'prefetch',
  outcome: 'requeue',
  durable: 'declare',
  connect_timeout: 'connection_timeout',
  reconnect_when_refused: null,
  retain: null,
  will: null,
};

function isProtocolName(name: unknown): name is ProtocolName {
  return typeof name === 'string' && Object.hasOwn(PROTOCOL_KEYS, name);
}

/** Whether a client of this protocol has the key. Undefined stands for AMQP 0-9-1. */
export function hasProtocolKey(protocol: ProtocolName | undefined, role: ProtocolRole, key: string): boolean {
  return protocol === undefined
    ? !Object.hasOwn(NOT_IN_AMQP_091, key)
    : PROTOCOL_KEYS[protocol][role].includes(key);
}

/** Whether the protocol of a written publisher or consumer has the key. True for any other map. */
export function acceptsKey({ protocol }: DataMap, key: string): boolean {
  const known = isProtocolName(protocol) ? protocol : undefined;
  return hasProtocolKey(known, 'publish', key) || hasProtocolKey(known, 'consume', key);
}

/** The hint for a key that the protocol lacks; undefined if it has no equivalent. */
export function suggestEquivalent(protocol: ProtocolName | undefined, role: ProtocolRole, key: string) {
  if (protocol !== undefined) return PROTOCOL_KEYS[protocol].instead[key];
  const owners = Object.entries(PROTOCOL_KEYS).flatMap(([name, keys]) =>
    keys[role].includes(key) ? name : [],
  );
  const equivalent = NOT_IN_AMQP_091[key];
  return `add protocol: ${owners.join(' or ')}${equivalent ? `, or use ${equivalent}` : ''}`;
}
