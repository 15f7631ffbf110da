/** The messages that a real MQTT client receives over one connection, and its PUBACKs for them. */
import type { IPublishPacket } from 'mqtt-packet';
import type { MqttDelivery } from '../../../rabbitmq/protocols/mqtt/packets.ts';
import { quote } from '../../../text/phrases.ts';
import type { OpenDelivery } from '../gateway/open-messages.ts';
import { toPublishContent } from './content.ts';
import type { MqttGateway } from './gateway.ts';

const PACKET_ID_MAX = 65_535;

export class GatewayDeliveries {
  /** By the packet identifier that the client knows. `number` is the model's, which never wraps around. */
  private readonly unacknowledged = new Map<number, OpenDelivery & { readonly number: number }>();
  private lastPacketId = 0;

  constructor(private readonly gateway: MqttGateway) {}

  deliver(delivery: MqttDelivery): void {
    const { gateway } = this;
    const { recorder } = gateway;
    const { message, qos, packetId: number, dup = false, retain: isRetained = false } = delivery;
    const { queueKey, noAck } = gateway.describeQueue(delivery.subscribedQos);
    const packetId = qos === 0 ? 0 : this.takePacketId();
    gateway.delivers(queueKey, message);
    recorder.delivered(message, queueKey, dup);
    if (number !== 0) {
      const { publisher, sequence } = message;
      this.unacknowledged.set(packetId, { publisher, sequence, queueKey, number });
    } else if (!noAck && !isRetained) {
      // The node has acknowledged a message with QoS 0 on the client's behalf (MQ-9).
      recorder.settled(message, queueKey, 'ack');
    }
    if (gateway.say(this.buildPacket(delivery, packetId))) return;
    gateway.identity.caveats.add(
      `Messages above the Maximum Packet Size of client ${quote(gateway.name)} were discarded, but count as delivered.`,
    );
    this.acknowledged(packetId, true);
  }

  private takePacketId(): number {
    this.lastPacketId = (this.lastPacketId % PACKET_ID_MAX) + 1;
    return this.lastPacketId;
  }

  private buildPacket(delivery: MqttDelivery, messageId: number): IPublishPacket {
    const { message, qos, dup = false, retain: isRetained = false, matches = [] } = delivery;
    const content = toPublishContent(message, this.gateway.nowUs);
    const keepsFlag = matches.some(({ options }) => options?.['retain-as-published'] === true);
    const ids = matches.flatMap(({ options }) => options?.id ?? []);
    return {
      ...content,
      cmd: 'publish',
      messageId,
      qos,
      dup,
      retain: isRetained || (content.retain && keepsFlag),
      properties: { ...content.properties, ...(ids.length > 0 && { subscriptionIdentifier: ids }) },
    };
  }

  /** RabbitMQ ignores a PUBACK that it does not await. */
  acknowledged(packetId: number, isError: boolean): void {
    const delivery = this.unacknowledged.get(packetId);
    if (delivery === undefined) return;
    this.unacknowledged.delete(packetId);
    const { recorder, link } = this.gateway;
    recorder.settled(delivery, delivery.queueKey, isError ? 'reject' : 'ack');
    link.send({ type: 'PUBACK', packetId: delivery.number, result: isError ? 'refused' : 'success' });
  }
}
