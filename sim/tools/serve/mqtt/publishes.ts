/** The messages that a real MQTT client publishes over one connection, and their PUBACKs. */
import { NO_RECORD } from '../../../kernel/record-values.ts';
import type { MqttPuback, MqttViolation } from '../../../rabbitmq/protocols/mqtt/packets.ts';
import type { PublishedMessage } from '../gateway/clients.ts';
import type { ClientPublish } from './client-packets.ts';
import { toModelMessage } from './content.ts';
import { REASON_CODES } from './encode.ts';
import type { MqttGateway } from './gateway.ts';

/** The default of `mqtt.topic_alias_maximum`. */
export const TOPIC_ALIAS_MAX = 16;
const NO_ROUTE = 312;
const PUBACK_CODES: Readonly<Record<MqttPuback['result'], number>> = {
  success: REASON_CODES.success,
  no_subscribers: 0x10,
  refused: REASON_CODES.implementation_specific_error,
};

interface UnansweredPublish {
  readonly packetId: number;
  readonly message: PublishedMessage;
  readonly sinceUs: number;
}

/** Clients reuse their packet identifiers. The model gets numbers that ascend instead. */
export class GatewayPublishes {
  private readonly byNumber = new Map<number, UnansweredPublish>();
  private readonly idsInUse = new Set<number>();
  /** The times of publishes that will never be answered (MQ-6), until their identifiers are used again. */
  private readonly withheld = new Map<number, number>();
  private readonly topicsByAlias = new Map<number, string>();
  private lastNumber = 0;

  constructor(private readonly gateway: MqttGateway) {}

  /** The time of the oldest publish without a PUBACK. */
  get waitingSinceUs(): number | undefined {
    return this.withheld.values().next().value ?? this.byNumber.values().next().value?.sinceUs;
  }

  take({ packetId, topicAlias, message: given, fingerprint }: ClientPublish): void {
    const { gateway } = this;
    const { identity, recorder, nowUs } = gateway;
    const topic = this.resolveTopic(given.topic, topicAlias);
    if (typeof topic !== 'string') return gateway.endWith(topic);
    // A repeat is ignored while the first publish is unconfirmed (MQ-7).
    if (this.idsInUse.has(packetId)) return;
    const { qos, retain } = given;
    gateway.noteQos(qos);
    const message = identity.publish(qos === 0 ? undefined : `${packetId} ${fingerprint} ${topic}`);
    const { sequence } = message;
    recorder.published(sequence, message.attempts);
    const number = qos === 0 ? 0 : ++this.lastNumber;
    if (qos > 0) {
      this.byNumber.set(number, { packetId, message, sinceUs: nowUs });
      this.idsInUse.add(packetId);
      this.withheld.delete(packetId);
    }
    const written = toModelMessage({ ...given, topic }, { publisher: recorder.publisher, sequence }, nowUs);
    gateway.link.send({ type: 'PUBLISH', message: written, qos, packetId: number, retain });
  }

  private resolveTopic(topic: string, alias: number | undefined): string | MqttViolation {
    if (alias === undefined) return topic;
    if (alias < 1 || alias > TOPIC_ALIAS_MAX)
      return { type: 'VIOLATION', text: 'an invalid topic alias', reason: 'topic_alias_invalid' };
    if (topic !== '') this.topicsByAlias.set(alias, topic);
    return (
      this.topicsByAlias.get(alias) ?? {
        type: 'VIOLATION',
        text: 'an unknown topic alias',
        reason: 'protocol_error',
      }
    );
  }

  answered({ packetId: number, result, because = NO_RECORD }: MqttPuback): void {
    const { gateway } = this;
    const { identity, recorder } = gateway;
    const { packetId, message } = this.release(number);
    const { sequence } = message;
    if (result === 'no_subscribers') recorder.returned({ publisher: recorder.publisher, sequence }, NO_ROUTE);
    if (result === 'refused') recorder.nacked(sequence, { because });
    else {
      identity.confirmed(message);
      recorder.confirmed(sequence);
    }
    gateway.say({ cmd: 'puback', messageId: packetId, reasonCode: PUBACK_CODES[result] });
  }

  /** The node has decided never to answer. */
  withhold(number: number): void {
    const { packetId, sinceUs } = this.release(number);
    this.withheld.set(packetId, sinceUs);
  }

  private release(number: number): UnansweredPublish {
    const open = this.byNumber.get(number)!;
    this.byNumber.delete(number);
    this.idsInUse.delete(open.packetId);
    return open;
  }
}
