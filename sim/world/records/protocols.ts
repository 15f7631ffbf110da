/** Names and records of the protocols besides AMQP 0-9-1. */
import { record, takes } from './record.ts';

export const PROTOCOL_NAMES = ['mqtt', 'mqtt5', 'stomp', 'amqp10'] as const;

export type ProtocolName = (typeof PROTOCOL_NAMES)[number];

export function isMqtt(protocol: ProtocolName | undefined): boolean {
  return protocol === 'mqtt' || protocol === 'mqtt5';
}

export const PROTOCOL_TITLES: Readonly<Record<ProtocolName, string>> = {
  mqtt: 'MQTT 3.1.1',
  mqtt5: 'MQTT 5',
  stomp: 'STOMP',
  amqp10: 'AMQP 1.0',
};

export const PROTOCOL_PORTS: Readonly<Record<ProtocolName, number>> = {
  mqtt: 1883,
  mqtt5: 1883,
  stomp: 61_613,
  amqp10: 5672,
};

/**
 * A client speaks this protocol. `autoAck`: it neither gets nor sends acknowledgements. Written once, before it
 * connects. Clients of AMQP 0-9-1 have no such record.
 */
export const protocolChosen = record(
  'protocol_chosen',
  'workload client protocol autoAck',
  takes<{ protocol: ProtocolName }>(),
);

/** `direct`: messages go straight to the connection (MQ-14). `clean`: the queue ends with the connection. */
export type SessionKind = 'direct' | 'clean' | 'persistent';
/** The queue that was just declared holds the MQTT session of `client`. */
export const sessionBegan = record('session_began', 'queue client kind', takes<{ kind: SessionKind }>());

/** Why a node ends or refuses a connection in a protocol that has no reply text for it. */
export type DismissalReason =
  | 'taken_over'
  | 'clean_start'
  | 'queue_down'
  | 'session_unavailable'
  | 'no_metadata_leader'
  | 'subscription_failed'
  | 'publish_failed'
  | 'protocol_violation'
  | 'consumer_timeout'
  | 'qos_2'
  | 'login_timeout'
  | 'send_timeout'
  | 'packet_too_large'
  | 'frame_too_large'
  | 'send_refused'
  | 'transfer_refused'
  | 'subscription_lost'
  | 'subscription_deleted'
  | 'receiver_lost';
/** `queue` is the queue concerned, or empty. `text` is the broker's error, or empty. */
export const clientDismissed = record(
  'client_dismissed',
  'node client reason queue text because',
  takes<{ reason: DismissalReason }>(),
);

/** A node has sent a retained message to a new subscription, as if it came from the session's queue (MQ-15). */
export const retainedSent = record('retained_sent', 'message queue node');

/** A client's library has discarded the messages that it had sent without getting an answer (MJ-4). */
export const publishesDiscarded = record('publishes_discarded', 'client messages because');
