/** The types of queues, by their values of `x-queue-type`, with facts that all parts of the simulator may use. */

interface QueueTypeFacts {
  /** The module that RabbitMQ's messages name for this type. */
  readonly module: string;
}

export const queueTypes = {
  classic: { module: 'rabbit_classic_queue' },
  quorum: { module: 'rabbit_quorum_queue' },
  stream: { module: 'rabbit_stream_queue' },
} as const satisfies Readonly<Record<string, QueueTypeFacts>>;

export type QueueTypeName = keyof typeof queueTypes;

/**
 * The types that a node knows. A clean QoS 0 session of MQTT has one of its own, which no client can ask for (MQ-14).
 */
export type BrokerQueueType = QueueTypeName | 'mqtt_qos0';

/** The type as records, metrics and observations name it. Such a session is like a transient classic queue. */
export function toReportedType(type: BrokerQueueType): QueueTypeName {
  return type === 'mqtt_qos0' ? 'classic' : type;
}
