/** The messages that an MQTT client publishes: routing, retaining, and the PUBACK for each. */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { IntMap } from '../../../kernel/int-map.ts';
import { invariant } from '../../../kernel/invariant.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { recordPublished } from '../../../world/records/message-path.ts';
import type { ClientId, QueueId } from '../../../world/records/names.ts';
import { cite } from '../../../world/records/reasons.ts';
import { toResourceName } from '../../../world/records/resource-name.ts';
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import { Confirms } from '../../broker/channels/confirms.ts';
import { exchangeNotFound } from '../../broker/errors.ts';
import { UnroutableRecords } from '../../broker/routing/unroutable.ts';
import type { MqttConnection } from './connection.ts';
import { measurePublish, type MqttConnect, type MqttPuback, type MqttPublish } from './packets.ts';
import type { MqttSession } from './session.ts';

const { MQ_1, MQ_5, MQ_6, MQ_7, MQ_8, MQ_16, MQ_23, PAR_10 } = rulesByName;

export class MqttPublishes {
  /** An alarm only blocks connections that have published. */
  hasPublished = false;
  /** The packet identifier is the number of the confirm. They ascend and never repeat. */
  private readonly confirms = new Confirms();
  private readonly open = new IntMap<BasicMessage>();
  private readonly unroutable: UnroutableRecords;

  constructor(
    private readonly connection: MqttConnection,
    private readonly client: MqttConnect,
    private readonly session: MqttSession,
  ) {
    this.unroutable = new UnroutableRecords(connection.node);
  }

  receive({ message, qos, packetId, retain = false }: MqttPublish): void {
    const { connection } = this;
    this.hasPublished = true;
    if (measurePublish(message) > connection.maxPacketBytes) return this.refuseOversized(message);
    if (qos === 2) connection.vm.markRule(MQ_8);
    if (qos === 2 && this.client.version === 5) {
      const dismissal = connection.recordDismissal('qos_2');
      connection.drop(message, MQ_8, dismissal);
      connection.sendDisconnect('qos_not_supported');
      return connection.stop(dismissal);
    }
    if (packetId !== 0) connection.vm.markRule(MQ_7);
    invariant((qos === 0) === (packetId === 0), 'only a PUBLISH above QoS 0 has a packet identifier');
    invariant(this.open.get(packetId) === undefined, 'a packet identifier is in use only once');
    this.publish(message, packetId, retain);
  }

  private refuseOversized(message: BasicMessage): void {
    const { connection } = this;
    const { vm, maxPacketBytes } = connection;
    const dismissal = connection.recordDismissal('packet_too_large');
    cite(vm.simulation.journal, dismissal, 'node', vm.node, {
      'mqtt.max_packet_size_authenticated': maxPacketBytes,
    });
    connection.drop(message, MQ_23, dismissal);
    connection.sendDisconnect('packet_too_large');
    connection.stop(dismissal);
  }

  /** Publishes the will, or records that the node dies with it (MQ-16). */
  releaseWill(isLost: boolean): void {
    const { connection } = this;
    const { will } = this.client;
    if (will === undefined) return;
    const message = will.create();
    connection.vm.markRule(MQ_16);
    const { journal } = connection.vm.simulation;
    recordPublished(journal, message.publisher as ClientId, message.sequence, connection.node.nodeId, 1);
    if (isLost) connection.drop(message, MQ_16, connection.vm.why.ended(connection));
    else this.publish(message, 0, will.retain);
  }

  private publish(written: BasicMessage, packetId: number, retain: boolean): void {
    const { connection } = this;
    const { context, vhost } = connection;
    const { exchange } = connection.settings;
    const { routingKey } = written;
    const source = toResourceName(vhost, exchange);
    context.vm.markRule(MQ_1);
    const found = context.router.route(source, routingKey);
    const route = found && this.session.dropLocal(found, routingKey);
    const error =
      connection.access?.onExchange('write', exchange) ??
      connection.topics?.findRefusal('write', source, routingKey) ??
      null;
    if (error !== null || route === undefined) {
      const { text } = error ?? exchangeNotFound(source);
      const dismissal = connection.recordDismissal('publish_failed', { queue: '', text, because: NO_RECORD });
      connection.drop(written, MQ_1, dismissal);
      return connection.stop(dismissal);
    }
    const message = written.copyForBroker(exchange, context.serials.next());
    if (retain) connection.shared.retain(toResourceName(vhost, routingKey), message);
    if (route.names.length === 0) {
      this.unroutable.record(vhost, route, message, MQ_5);
      if (packetId !== 0)
        this.acknowledge(packetId, this.client.version === 5 ? 'no_subscribers' : 'success');
      return;
    }
    if (packetId !== 0) {
      this.open.set(packetId, message);
      this.confirms.add(packetId, route.names);
    }
    connection.dispatch(route, { message, confirmNumber: packetId, mandatory: false });
  }

  confirmed(queue: string, packetIds: readonly number[]): void {
    this.confirms.confirmed(queue, packetIds);
    for (const packetId of this.confirms.takeConfirmed()) {
      this.open.delete(packetId);
      this.connection.vm.markRule(MQ_5);
      if (this.connection.context.mayConfirm()) this.acknowledge(packetId, 'success');
      else this.connection.vm.markRule(PAR_10);
    }
  }

  /** One queue is enough for a refusal, whatever the others answer. */
  rejected(queue: string, packetIds: readonly number[], known: RecordNumber): void {
    const { connection, client } = this;
    const because = connection.explainRejection(queue, known);
    this.confirms.reject(packetIds);
    for (const packetId of this.confirms.takeRejected()) {
      const message = this.open.get(packetId)!;
      this.open.delete(packetId);
      connection.vm.markRule(MQ_6);
      if (client.version === 5)
        this.acknowledge(packetId, 'refused', because, connection.context.queueId(queue));
      else if (!connection.isEnding) {
        const dropped = connection.drop(message, MQ_6, because);
        client.pubackWithheld(because || dropped, packetId);
      }
    }
  }

  private acknowledge(
    packetId: number,
    result: MqttPuback['result'],
    because = NO_RECORD,
    queueId?: QueueId,
  ): void {
    if (!this.connection.isEnding)
      this.connection.write({ type: 'PUBACK', packetId, result, because, queueId });
  }
}
