/** The packets of a real MQTT client, checked and as plain data. A recording keeps them in this form. */
import type { MqttSubscription, MqttViolation, Qos } from '../../../rabbitmq/protocols/mqtt/packets.ts';
import { maskUrlPasswords } from '../../../scenario/redaction/secret-mask.ts';
import type { Login } from '../gateway/handshake.ts';

/** The protocol level in CONNECT: 3 is MQTT 3.1, and 4 is MQTT 3.1.1. */
export type ProtocolLevel = 3 | 4 | 5;

/** The properties of MQTT 5 that reach subscribers. */
export interface ForwardedProperties {
  readonly payloadFormatIndicator?: boolean | undefined;
  readonly messageExpiryInterval?: number | undefined;
  readonly contentType?: string | undefined;
  readonly responseTopic?: string | undefined;
  /** In Base64. */
  readonly correlationData?: string | undefined;
  readonly userProperties?: Readonly<Record<string, string | string[]>> | undefined;
}

export interface ApplicationMessage {
  readonly topic: string;
  readonly payload: Buffer;
  readonly qos: Qos;
  readonly retain: boolean;
  readonly properties: ForwardedProperties;
}

export interface ClientConnect {
  readonly type: 'CONNECT';
  readonly level: ProtocolLevel;
  readonly clientId: string;
  readonly login: Login;
  readonly vhost: string;
  readonly cleanStart: boolean;
  readonly keepaliveSeconds: number;
  readonly sessionExpirySeconds: number;
  readonly receiveMaximum: number | undefined;
  readonly maxPacketBytes: number | undefined;
  readonly asksForExtendedLogin: boolean;
  /** The will. */
  readonly message: ApplicationMessage | undefined;
  readonly willDelaySeconds: number;
}

export interface ClientPublish {
  readonly type: 'PUBLISH';
  readonly packetId: number;
  readonly topicAlias: number | undefined;
  readonly message: ApplicationMessage;
  /** The same for equal payloads, so that a message is recognised when it is sent again. Empty with QoS 0. */
  readonly fingerprint: string;
}

export type ClientPacket =
  | ClientConnect
  | ClientPublish
  | { readonly type: 'PUBACK'; readonly packetId: number; readonly isError: boolean }
  | {
      readonly type: 'SUBSCRIBE';
      readonly packetId: number;
      readonly subscriptions: readonly MqttSubscription[];
    }
  | { readonly type: 'UNSUBSCRIBE'; readonly packetId: number; readonly filters: readonly string[] }
  | { readonly type: 'PINGREQ' }
  | {
      readonly type: 'DISCONNECT';
      readonly sendsWill: boolean;
      readonly sessionExpirySeconds: number | undefined;
    }
  | MqttViolation;

/** The packet as a recording keeps it: with the length of a payload, and with whether a password was right. */
export function redactPacket(packet: ClientPacket, accepts: (login: Login) => boolean): unknown {
  if (packet.type !== 'CONNECT' && packet.type !== 'PUBLISH') return packet;
  const message = packet.message && { ...packet.message, payload: packet.message.payload.length };
  if (packet.type === 'PUBLISH') return { ...packet, message };
  const login = { ...packet.login, password: accepts(packet.login) ? '' : 'wrong' };
  return { ...packet, clientId: maskUrlPasswords(packet.clientId), message, login };
}

export function restorePacket(written: unknown): ClientPacket {
  const packet = written as { readonly message?: { readonly payload: number } };
  const { message } = packet;
  return (
    message ? { ...packet, message: { ...message, payload: Buffer.alloc(message.payload) } } : packet
  ) as ClientPacket;
}
