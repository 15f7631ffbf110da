/** The options of clients that speak another protocol than AMQP 0-9-1. */
import type { Amqp10Attach, Amqp10Outcome } from '../../rabbitmq/protocols/amqp10/frames.ts';
import type { Qos } from '../../rabbitmq/protocols/mqtt/packets.ts';
import type { StompDestination, StompSubscription } from '../../rabbitmq/protocols/stomp/frames.ts';

export type ProtocolOptions = MqttOptions | StompOptions | Amqp10Options;

/** The keep-alive is the client's `heartbeatUs`. Topics are routing keys, and filters are the keys of its bindings. */
export interface MqttOptions {
  readonly name: 'mqtt' | 'mqtt5';
  readonly clientId: string;
  readonly qos: Qos;
  readonly cleanSession: boolean;
  /** Only in MQTT 5. */
  readonly sessionExpiryUs: number;
  readonly receiveMaximum?: number;
  /** The time limit for connecting, up to CONNACK. */
  readonly connectTimeoutUs: number;
  readonly retain?: true;
  readonly will?: { readonly routingKey: string; readonly qos: Qos; readonly retain: boolean };
}

export interface StompOptions {
  readonly name: 'stomp';
  readonly destination: StompDestination;
  /** Only for a subscriber. */
  readonly subscription?: Omit<StompSubscription, 'destination'>;
}

/** The idle timeout is the client's `heartbeatUs`. */
export interface Amqp10Options {
  readonly name: 'amqp10';
  readonly link: Omit<Amqp10Attach, 'type'>;
  /** Only for a receiver: the link credit that it keeps up, and its outcome for a message that has failed. */
  readonly receiver?: { readonly credit: number; readonly outcome: Amqp10Outcome };
}
