/** Converts messages between MQTT and AMQP 0-9-1 as RabbitMQ's `mc_mqtt` does, so that real clients can mix them. */
import { isUtf8 } from 'node:buffer';
import type { IPublishPacket } from 'mqtt-packet';
import { BasicMessage } from '../../../rabbitmq/broker/amqp/basic-message.ts';
import { toTopic, toTopicKey } from '../../../rabbitmq/protocols/mqtt/packets.ts';
import { SECOND_US } from '../../../time.ts';
import { ClientContent, type ContentHeader, readContentHeader, writeNamed } from '../protocol/content.ts';
import { FieldWriter } from '../protocol/fields.ts';
import type { ApplicationMessage } from './client-packets.ts';
import { STRING_MAX_BYTES } from './decode.ts';

const SHORT_STRING_MAX_BYTES = 255;
const REPLY_HEADER = 'x-reply-to-topic';
/** The class, the weight and the size of the body, which precede the properties in a content header. */
const HEADER_PREFIX = Buffer.alloc(12);

/** AMQP consumers get the converted properties, and MQTT subscribers the original ones. */
class MqttContent extends ClientContent {
  constructor(
    header: ContentHeader,
    readonly original: ApplicationMessage,
    readonly publishedUs: number,
  ) {
    super(header, original.payload);
  }
}

export function toModelMessage(
  message: ApplicationMessage,
  id: { readonly publisher: number; readonly sequence: number },
  nowUs: number,
): BasicMessage {
  const header = toContentHeader(message);
  const properties = { ...header.broker, content: new MqttContent(header, message, nowUs) };
  const { topic, payload } = message;
  return new BasicMessage(id.publisher, id.sequence, '', toTopicKey(topic), properties, payload.length, 0);
}

function toContentHeader({ qos, properties }: ApplicationMessage): ContentHeader {
  const {
    contentType,
    responseTopic,
    correlationData,
    messageExpiryInterval,
    userProperties = {},
  } = properties;
  const headers = Object.entries({
    ...userProperties,
    ...(responseTopic !== undefined && { [REPLY_HEADER]: toTopicKey(responseTopic) }),
  }).flatMap(([name, values]) => (isShort(name) ? [[name, [values].flat()[0]!] as const] : []));
  const correlation = correlationData === undefined ? undefined : Buffer.from(correlationData, 'base64');
  const writer = new FieldWriter();
  writer.raw(HEADER_PREFIX);
  writeNamed(writer, {
    delivery_mode: qos === 0 ? 1 : 2,
    ...(contentType !== undefined && isShort(contentType) && { content_type: contentType }),
    ...(headers.length > 0 && { headers: Object.fromEntries(headers) }),
    ...(correlation &&
      isShort(correlation) &&
      isUtf8(correlation) && { correlation_id: correlation.toString() }),
    ...(messageExpiryInterval !== undefined && { expiration: String(messageExpiryInterval * 1_000) }),
  });
  return readContentHeader(writer.take());
}

function isShort(text: string | Buffer): boolean {
  return Buffer.byteLength(text) <= SHORT_STRING_MAX_BYTES;
}

type PublishContent = Pick<IPublishPacket, 'topic' | 'payload' | 'retain' | 'properties'>;

/** What a subscriber gets. `retain` is the flag as it was published. A simulated message has a body of zeros. */
export function toPublishContent(message: BasicMessage, nowUs: number): PublishContent {
  const { content } = message.properties;
  const isMqtt = content instanceof MqttContent;
  const properties = isMqtt ? restoreProperties(content, message, nowUs) : convertProperties(message);
  return {
    topic: toTopic(message.routingKey),
    payload: content instanceof ClientContent ? content.body : Buffer.alloc(message.bodyBytes),
    retain: isMqtt && content.original.retain,
    properties: Object.fromEntries(Object.entries(properties).filter(([, value]) => value !== undefined)),
  };
}

/** The expiry interval is reduced by the time that the message has waited. */
function restoreProperties(
  { original, publishedUs }: MqttContent,
  { properties }: BasicMessage,
  nowUs: number,
) {
  const { correlationData } = original.properties;
  const { expirationMs } = properties;
  const leftUs =
    expirationMs === undefined ? undefined : Math.max(0, expirationMs * 1_000 - (nowUs - publishedUs));
  return {
    ...original.properties,
    correlationData: correlationData === undefined ? undefined : Buffer.from(correlationData, 'base64'),
    messageExpiryInterval: leftUs && Math.floor(leftUs / SECOND_US),
  };
}

function convertProperties({ properties: { content, headers = {}, correlationId } }: BasicMessage) {
  const texts = Object.entries(headers).flatMap(([name, value]) =>
    typeof value === 'object' || Buffer.byteLength(String(value)) > STRING_MAX_BYTES
      ? []
      : [[name, String(value)] as const],
  );
  const { [REPLY_HEADER]: replyKey, ...userProperties } = Object.fromEntries(texts);
  return {
    contentType: content instanceof ClientContent ? content.named()['content_type'] : undefined,
    responseTopic: replyKey && toTopic(replyKey),
    correlationData: correlationId === undefined ? undefined : Buffer.from(correlationId),
    userProperties: Object.keys(userProperties).length === 0 ? undefined : userProperties,
  };
}
