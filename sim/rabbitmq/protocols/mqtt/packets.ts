/**
 * The packets of MQTT 3.1.1 and 5. Topics and filters are in the form of routing keys (MQ-1), and a message says by
 * `persistent` whether its QoS is above 0.
 */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { QueueId } from '../../../world/records/names.ts';
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';

export type Qos = 0 | 1 | 2;

export interface MqttWill {
  /** Creates the message. Each will of a client has its own sequence number, so it is made when it is due. */
  readonly create: () => BasicMessage;
  readonly retain: boolean;
}

export interface MqttConnect {
  readonly type: 'CONNECT';
  readonly version: 3 | 5;
  readonly clientId: string;
  readonly user: string | undefined;
  readonly vhost: string | undefined;
  readonly cleanStart: boolean;
  /** Only in MQTT 5. */
  readonly sessionExpiryUs: number;
  readonly receiveMaximum: number | undefined;
  readonly keepaliveUs: number;
  readonly will: MqttWill | undefined;
  /** For records only: the client's name in the scenario, and whom to tell that a PUBACK will never come. */
  readonly client: string;
  readonly pubackWithheld: (because: RecordNumber, packetId: number) => void;
  /** A real client changes its subscriptions and reads DISCONNECT. Simulated fleets are spared the work for that. */
  readonly isReal?: true;
}

export interface MqttPublish {
  readonly type: 'PUBLISH';
  readonly message: BasicMessage;
  readonly qos: Qos;
  /** 0 with QoS 0. */
  readonly packetId: number;
  readonly retain?: boolean;
  readonly dup?: boolean;
}

/** A PUBLISH of the server. With `packetId` 0 the server awaits no PUBACK, whatever the QoS. */
export interface MqttDelivery extends MqttPublish {
  /** The subscriptions that the topic matches, if one of the session's has options. */
  readonly matches?: readonly MqttSubscription[] | undefined;
  /** For records only: the QoS of the session's queue that had the message. */
  readonly subscribedQos: 0 | 1;
}

/** The options of a subscription in MQTT 5, by their names in the arguments of its binding. */
export type SubscriptionOptions = {
  readonly 'no-local': boolean;
  readonly 'retain-as-published': boolean;
  /** Retained messages are sent always (0), only to a new or changed subscription (1), or never (2). */
  readonly 'retain-handling': number;
  readonly id?: number;
};

export interface MqttSubscription {
  readonly filter: string;
  readonly qos: Qos;
  readonly options?: SubscriptionOptions;
}

export interface MqttSubscribe {
  readonly type: 'SUBSCRIBE';
  readonly subscriptions: readonly MqttSubscription[];
}

export interface MqttUnsubscribe {
  readonly type: 'UNSUBSCRIBE';
  readonly filters: readonly string[];
}

/** Bytes that are no packet, or a packet that the protocol forbids. */
export interface MqttViolation {
  readonly type: 'VIOLATION';
  readonly text: string;
  /** What MQTT 5 is told in DISCONNECT. Absent: the socket is only closed. */
  readonly reason?: MqttReason | undefined;
}

/** The reason codes of MQTT 5 that RabbitMQ uses. */
export type MqttReason =
  | 'success'
  | 'no_subscription_existed'
  | 'unspecified_error'
  | 'protocol_error'
  | 'implementation_specific_error'
  | 'unsupported_protocol_version'
  | 'client_identifier_not_valid'
  | 'bad_user_name_or_password'
  | 'not_authorized'
  | 'server_unavailable'
  | 'bad_authentication_method'
  | 'keep_alive_timeout'
  | 'session_taken_over'
  | 'topic_alias_invalid'
  | 'packet_too_large'
  | 'qos_not_supported';

export interface MqttPuback {
  readonly type: 'PUBACK';
  readonly packetId: number;
  /** Only MQTT 5 has other results than success. */
  readonly result: 'success' | 'no_subscribers' | 'refused';
  /** For records only: the cause of a refusal, and its queue. */
  readonly because?: RecordNumber;
  readonly queueId?: QueueId | undefined;
}

export type PacketFromMqttClient =
  | MqttConnect
  | MqttPublish
  | MqttSubscribe
  | MqttUnsubscribe
  | MqttPuback
  | MqttViolation
  | { readonly type: 'PINGREQ' }
  | { readonly type: 'DISCONNECT'; readonly sendsWill?: boolean };

export type PacketFromMqttServer =
  | {
      readonly type: 'CONNACK';
      readonly sessionPresent: boolean;
      /** Only MQTT 5 tells the client. */
      readonly maxPacketBytes: number;
      /** For records only: the queues of the resumed session by their QoS, and a real client's filters. */
      readonly resumed: readonly Qos[];
      readonly filters: readonly string[];
    }
  /** A CONNACK with an error code. `because` is for records only. */
  | {
      readonly type: 'CONNACK_REFUSED';
      readonly reason: MqttReason;
      readonly text: string;
      readonly because: RecordNumber;
    }
  | MqttDelivery
  | MqttPuback
  /** `failure` applies to the subscription at `index` and to all after it. */
  | { readonly type: 'SUBACK'; readonly failure?: { readonly index: number; readonly reason: MqttReason } }
  | { readonly type: 'UNSUBACK'; readonly reasons: readonly MqttReason[] }
  | { readonly type: 'DISCONNECT'; readonly reason: MqttReason }
  | { readonly type: 'PINGRESP' };

/** The QoS that RabbitMQ grants (MQ-8). */
export function grantQos(qos: Qos): 0 | 1 {
  return qos === 0 ? 0 : 1;
}

/** The queue that has a session's subscriptions of one QoS (MQ-2). */
export function nameSessionQueue(clientId: string, qos: Qos): string {
  return `mqtt-subscription-${clientId}qos${grantQos(qos)}`;
}

/** The routing key of a topic, or the binding key of a filter (MQ-1). A dot separates levels too. */
export function toTopicKey(topic: string): string {
  return topic.replaceAll('/', '.').replaceAll('+', '*');
}

/** The topic under which subscribers get a message with this routing key. */
export function toTopic(key: string): string {
  return key.replaceAll('.', '/').replaceAll('*', '+');
}

/** The size of a PUBLISH without its fixed header: the topic with its length, the packet identifier and the payload. */
export function measurePublish({ routingKey, bodyBytes }: BasicMessage): number {
  return routingKey.length + 4 + bodyBytes;
}
