/** The messages that an MQTT client receives: from queues (MQ-9), directly (MQ-14), and retained ones (MQ-15). */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { IntMap } from '../../../kernel/int-map.ts';
import { invariant } from '../../../kernel/invariant.ts';
import { RingQueue } from '../../../kernel/ring-queue.ts';
import { type EventHandle, Priority } from '../../../kernel/virtual-clock.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { recordCopyFinished, recordCopyTaken, recordRouted } from '../../../world/records/message-path.ts';
import { copyEnded, copyStored, deliveryLost } from '../../../world/records/messages.ts';
import { retainedSent } from '../../../world/records/protocols.ts';
import { cite } from '../../../world/records/reasons.ts';
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { QueueClient, QueueDelivery } from '../../broker/queue-type.ts';
import type { MqttConnection } from './connection.ts';
import type { MqttPuback } from './packets.ts';
import { CONSUMER_TAG } from './session.ts';
import { recordRecipient } from '../../queues/shared/recipients.ts';

const { MQ_9, MQ_14 } = rulesByName;

const SEND_TIMEOUT_US = 15_000_000;

export class MqttDeliveries {
  lastPacketId = 0;
  private readonly unacknowledged = new IntMap<{ client: QueueClient; delivery: QueueDelivery }>();
  /** Direct deliveries that wait for room in the socket. In RabbitMQ they are in the mailbox of the blocked process. */
  private readonly waiting = new RingQueue<{ queue: string; message: BasicMessage }>();
  /** The writes of deliveries from queues that wait in the same way. */
  private readonly blocked = new RingQueue<() => void>();
  /** Runs while any delivery waits. */
  private sendTimer: EventHandle = 0;
  private hasDropped = false;

  constructor(private readonly connection: MqttConnection) {}

  private get canWrite(): boolean {
    return this.connection.isEnding || !this.connection.clientSocket.isFull;
  }

  deliver(client: QueueClient, noAck: boolean, delivery: QueueDelivery): void {
    if (this.canWrite && this.blocked.length === 0) return this.write(client, noAck, delivery);
    this.blocked.push(() => this.write(client, noAck, delivery));
    this.writeWaiting();
  }

  private write(client: QueueClient, noAck: boolean, delivery: QueueDelivery): void {
    const { connection } = this;
    const { message, queue, redelivered } = delivery;
    if (!noAck && connection.isEnding) return;
    if (!noAck && message.properties.persistent) {
      this.lastPacketId += 1;
      this.unacknowledged.set(this.lastPacketId, { client, delivery });
      return connection.write({
        type: 'PUBLISH',
        message,
        qos: 1,
        packetId: this.lastPacketId,
        dup: redelivered,
        matches: connection.findMatches(message),
        subscribedQos: 1,
      });
    }
    if (redelivered) this.lose(queue, message, MQ_9, NO_RECORD);
    else this.writeOnce(queue, message, noAck ? 0 : 1);
    if (!noAck) settle('complete', client, delivery);
  }

  /** A PUBACK with an error rejects the message for good. */
  acknowledged({ packetId, result }: MqttPuback): void {
    const open = this.unacknowledged.get(packetId);
    invariant(open !== undefined, 'a client acknowledges each delivery once');
    this.unacknowledged.delete(packetId);
    settle(result === 'refused' ? 'discard' : 'complete', open.client, open.delivery);
  }

  deliverDirectly(queue: string, message: BasicMessage): void {
    const { connection, waiting } = this;
    this.recordArrival(queue, message);
    waiting.push({ queue, message });
    const limit = connection.settings.mailboxSoftLimit;
    if (limit > 0 && waiting.length > limit) this.dropOldest(limit);
    this.writeWaiting();
  }

  /** Writes deliveries while the socket has room. Once the connection is ending, they are lost. */
  writeWaiting(): void {
    const { connection, waiting, blocked } = this;
    if (this.canWrite && this.sendTimer !== 0) {
      connection.vm.simulation.cancel(this.sendTimer);
      this.sendTimer = 0;
      if (!connection.isEnding) connection.setWriteBlocked(false);
    }
    while (blocked.length > 0 && this.canWrite) blocked.shift()!();
    while (waiting.length > 0 && this.canWrite) {
      const { queue, message } = waiting.shift()!;
      this.recordHandOut(queue, message);
      this.writeOnce(queue, message, 0);
    }
    if (blocked.length + waiting.length > 0 && this.sendTimer === 0) this.watchBlockedWrite();
  }

  /** Closes the connection if the socket stays full (MQ-24). A slow link that still carries data makes room in time. */
  private watchBlockedWrite(): void {
    const { connection } = this;
    const { clientSocket, vm } = connection;
    const bytesBefore = clientSocket.bytesWaiting;
    const timer = vm.simulation.after(SEND_TIMEOUT_US, Priority.timer, () =>
      connection.whenIdle(() => {
        if (this.sendTimer !== timer) return;
        const { bytesWaiting } = clientSocket;
        if (bytesWaiting > 0 && bytesWaiting < bytesBefore) this.watchBlockedWrite();
        else connection.sendTimedOut();
      }),
    );
    this.sendTimer = timer;
    connection.setWriteBlocked(true);
  }

  /** No queue has a retained message, so nothing sends it again if it is lost on the way. */
  deliverRetained(queue: string, message: BasicMessage, subscribedQos: 0 | 1): void {
    const { context, node, vm } = this.connection;
    const { journal } = vm.simulation;
    journal.record(retainedSent, { message, queue: context.queueId(queue), node: node.nodeId });
    recordRouted(journal, message, context.queueId(queue), node.nodeId);
    this.recordArrival(queue, message);
    this.recordHandOut(queue, message);
    const qos = message.properties.persistent ? subscribedQos : 0;
    this.connection.writeSettled(
      { type: 'PUBLISH', message, qos, packetId: 0, retain: true, subscribedQos },
      message,
      queue,
    );
  }

  private recordArrival(queue: string, message: BasicMessage): void {
    const { context, node, vm } = this.connection;
    const place = { queue: context.queueId(queue), node: node.nodeId };
    vm.simulation.journal.record(copyStored, {
      message,
      ...place,
      role: 'leader',
      how: 'publish',
      stage: '',
    });
  }

  private recordHandOut(queue: string, message: BasicMessage): void {
    const { context, node, vm } = this.connection;
    const { journal } = vm.simulation;
    recordCopyTaken(journal, message, context.queueId(queue), node.nodeId, false, true);
    recordRecipient(this.connection.pid, context.queueId(queue), message);
    recordCopyFinished(journal, message, context.queueId(queue), node.nodeId);
  }

  private writeOnce(queue: string, message: BasicMessage, subscribedQos: 0 | 1): void {
    const { connection } = this;
    const matches = connection.findMatches(message);
    connection.writeSettled(
      { type: 'PUBLISH', message, qos: 0, packetId: 0, matches, subscribedQos },
      message,
      queue,
    );
  }

  private dropOldest(limit: number): void {
    const { context, node, vm } = this.connection;
    const { journal } = vm.simulation;
    const { queue, message } = this.waiting.shift()!;
    const place = { queue: context.queueId(queue), node: node.nodeId };
    const ended = journal.record(copyEnded, {
      message,
      ...place,
      how: 'dropped_by_limit',
      rule: MQ_14,
      reason: 'maxlen',
    });
    if (!this.hasDropped) cite(journal, ended, 'node', vm.node, { 'mqtt.mailbox_soft_limit': limit });
    this.hasDropped = true;
  }

  private lose(queue: string, message: BasicMessage, rule: typeof MQ_9, because: RecordNumber): void {
    const { context, node, vm } = this.connection;
    const place = { queue: context.queueId(queue), node: node.nodeId };
    vm.simulation.journal.record(deliveryLost, { message, ...place, rule, because });
  }
}

function settle(
  how: 'complete' | 'discard',
  client: QueueClient,
  { queue, queuePid, messageId }: QueueDelivery,
): void {
  client.settle(how, queue, queuePid, CONSUMER_TAG, [messageId]);
}
