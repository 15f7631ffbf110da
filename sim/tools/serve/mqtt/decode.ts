/** Decodes one packet of a client with `mqtt-packet`, and checks what that library lets pass. */
import { createHmac, randomBytes } from 'node:crypto';
import { type IConnectPacket, type ISubscribePacket, type Packet, parser } from 'mqtt-packet';
import { type MqttSubscription, toTopicKey } from '../../../rabbitmq/protocols/mqtt/packets.ts';
import { DEFAULT_VHOST } from '../../../world/records/resource-name.ts';
import { DEFAULT_LOGIN } from '../gateway/handshake.ts';
import type { ApplicationMessage, ClientConnect, ClientPacket, ProtocolLevel } from './client-packets.ts';

export const STRING_MAX_BYTES = 65_535;
/** The most levels that a binding key of AMQP 0-9-1 can have. The model's router is not made for more. */
const FILTER_MAX_LEVELS = 256;
const FIRST_ERROR_CODE = 0x80;
const MALFORMED: ClientPacket = { type: 'VIOLATION', text: 'a malformed packet' };
/** Nobody knows this key, so a recorded fingerprint says nothing about its payload. */
const FINGERPRINT_KEY = randomBytes(16);
const FINGERPRINT_CHARACTERS = 10;

/** `bytes` is exactly one packet. `level` is undefined for the first one. */
export function decodePacket(bytes: Buffer, level: ProtocolLevel | undefined): ClientPacket {
  const packet = parse(bytes, level);
  if (packet === undefined || !isWellFormed(packet)) return MALFORMED;
  const { messageId: packetId = 0 } = packet;
  switch (packet.cmd) {
    case 'connect':
      return toConnect(packet);
    case 'publish': {
      const message = toMessage(packet);
      const fingerprint = packet.qos === 0 ? '' : takeFingerprint(message.payload);
      return { type: 'PUBLISH', packetId, topicAlias: packet.properties?.topicAlias, message, fingerprint };
    }
    case 'puback':
      return { type: 'PUBACK', packetId, isError: (packet.reasonCode ?? 0) >= FIRST_ERROR_CODE };
    case 'subscribe':
      if (packet.subscriptions.some(({ topic }) => toTopicKey(topic).split('.').length > FILTER_MAX_LEVELS))
        return {
          type: 'VIOLATION',
          text: `a filter with more than the ${FILTER_MAX_LEVELS} levels that are modelled`,
        };
      return { type: 'SUBSCRIBE', packetId, subscriptions: toSubscriptions(packet, level) };
    case 'unsubscribe':
      return { type: 'UNSUBSCRIBE', packetId, filters: packet.unsubscriptions.map(toTopicKey) };
    case 'pingreq':
      return { type: 'PINGREQ' };
    case 'disconnect': {
      const sessionExpirySeconds = packet.properties?.sessionExpiryInterval;
      return { type: 'DISCONNECT', sendsWill: (packet.reasonCode ?? 0) > 0, sessionExpirySeconds };
    }
    default:
      return { type: 'VIOLATION', text: `${packet.cmd.toUpperCase()}, which RabbitMQ does not accept` };
  }
}

function parse(bytes: Buffer, protocolVersion: ProtocolLevel | undefined): Packet | undefined {
  let parsed: Packet | undefined;
  try {
    // Without a listener for `error`, the parser throws.
    parser({ protocolVersion })
      .on('packet', (packet) => void (parsed = packet))
      .parse(bytes);
  } catch {
    return undefined;
  }
  return parsed;
}

function isWellFormed(packet: Packet): boolean {
  if (packet.messageId !== undefined && packet.messageId < 1) return false;
  if ('properties' in packet && !areWellFormed(packet.properties)) return false;
  switch (packet.cmd) {
    case 'connect': {
      const { protocolId, protocolVersion, will } = packet;
      const isKnown = !('bridgeMode' in packet) && (protocolId === 'MQIsdp') === (protocolVersion === 3);
      return (
        isKnown &&
        (will === undefined ||
          ((will.qos ?? 0) <= 2 && isValue(will.topic) && areWellFormed(will.properties)))
      );
    }
    case 'publish':
      return isValue(packet.topic);
    case 'subscribe':
      return packet.subscriptions.length > 0;
    case 'unsubscribe':
      return packet.unsubscriptions.length > 0;
    case 'pingreq':
      return packet.length === 0;
    default:
      return true;
  }
}

function areWellFormed(properties: object = {}): boolean {
  const { userProperties = {}, ...others } = properties as { readonly userProperties?: object };
  return [...Object.entries(userProperties).flat(2), ...Object.values(others)].every(isValue);
}

/**
 * The parser gives null, -1 or false for a value that is cut off, and a list for one that is repeated. A text with
 * invalid UTF-8 grows when it is decoded, and may not fit into a packet any more.
 */
function isValue(value: unknown): boolean {
  if (typeof value === 'string') return Buffer.byteLength(value) <= STRING_MAX_BYTES;
  return typeof value === 'number' ? value >= 0 : typeof value === 'boolean' || Buffer.isBuffer(value);
}

function toConnect(packet: IConnectPacket): ClientConnect {
  const { username, password, will, properties = {} } = packet;
  const isAnonymous = username === undefined && password === undefined;
  // A user name may be `VHOST:USER`.
  const name = username ?? '';
  const colon = name.lastIndexOf(':');
  return {
    type: 'CONNECT',
    level: packet.protocolVersion!,
    clientId: packet.clientId,
    login: isAnonymous
      ? DEFAULT_LOGIN
      : { user: name.slice(colon + 1), password: password?.toString() ?? '' },
    vhost: colon < 0 ? DEFAULT_VHOST : name.slice(0, colon),
    cleanStart: packet.clean === true,
    keepaliveSeconds: packet.keepalive ?? 0,
    sessionExpirySeconds: properties.sessionExpiryInterval ?? 0,
    receiveMaximum: properties.receiveMaximum,
    maxPacketBytes: properties.maximumPacketSize,
    asksForExtendedLogin: properties.authenticationMethod !== undefined,
    message: will && toMessage(will),
    willDelaySeconds: will?.properties?.willDelayInterval ?? 0,
  };
}

function toMessage(given: NonNullable<IConnectPacket['will']>): ApplicationMessage {
  const { topic, payload, qos = 0, retain = false, properties = {} } = given;
  const { payloadFormatIndicator, messageExpiryInterval, contentType, responseTopic, userProperties } =
    properties;
  const correlationData = properties.correlationData?.toString('base64');
  return {
    topic,
    // A copy, since the message may live longer than the buffer in which it arrived.
    payload: Buffer.from(payload),
    qos,
    retain,
    properties: {
      payloadFormatIndicator,
      messageExpiryInterval,
      contentType,
      responseTopic,
      correlationData,
      userProperties,
    },
  };
}

function toSubscriptions(
  { subscriptions, properties }: ISubscribePacket,
  level: ProtocolLevel | undefined,
): readonly MqttSubscription[] {
  const id = properties?.subscriptionIdentifier;
  return subscriptions.map(({ topic, qos, nl = false, rap = false, rh = 0 }) => {
    const options = {
      'no-local': nl,
      'retain-as-published': rap,
      'retain-handling': rh,
      ...(typeof id === 'number' && { id }),
    };
    return { filter: toTopicKey(topic), qos, ...(level === 5 && { options }) };
  });
}

function takeFingerprint(payload: Buffer): string {
  return createHmac('sha256', FINGERPRINT_KEY)
    .update(payload)
    .digest('base64')
    .slice(0, FINGERPRINT_CHARACTERS);
}
