/**
 * The process of an MQTT client (`rabbit_mqtt_reader` and `rabbit_mqtt_processor`). This file has the life of the
 * connection. Its session, its publishes and its deliveries have a file each.
 */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { MqttSettings } from '../../../catalog/versions/defaults.ts';
import { invariant } from '../../../kernel/invariant.ts';
import { Priority } from '../../../kernel/virtual-clock.ts';
import { wait, type Task } from '../../../kernel/task.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { queueDown } from '../../../world/records/cluster.ts';
import { clientDismissed, type DismissalReason } from '../../../world/records/protocols.ts';
import { cite, type Wait } from '../../../world/records/reasons.ts';
import { toResourceName } from '../../../world/records/resource-name.ts';
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { AcceptedSocket } from '../../broker/connections/protocol.ts';
import type { QueueEvents } from '../../broker/channels/queue-port.ts';
import { rabbitQueue } from '../../broker/queue-record.ts';
import type { FromQueue } from '../../broker/queue-type.ts';
import { vhostExists } from '../../broker/access/virtual-hosts.ts';
import { NativeConnection } from '../native-connection.ts';
import { MqttDeliveries } from './deliveries.ts';
import type { DirectDelivery } from './direct-queue-type.ts';
import type { MqttNode, TakenOver } from './mqtt-node.ts';
import {
  grantQos,
  type MqttConnect,
  type MqttReason,
  type MqttSubscribe,
  type MqttSubscription,
  type MqttUnsubscribe,
  type PacketFromMqttClient,
  type PacketFromMqttServer,
} from './packets.ts';
import { MqttPublishes } from './publishes.ts';
import { MqttSession, type SessionFailure } from './session.ts';
import { readMaxPacketBytes, readMqttSettings } from './settings.ts';

const { MQ_8, MQ_10, MQ_19, MQ_20, MQ_21, MQ_22, MQ_24, MQ_25 } = rulesByName;

/** The share of the keep-alive between two checks (MQ-20). */
const CHECK_SHARE = 0.75;
const LOGIN_TIMEOUT_US = 10_000_000;
const NO_FAILURE: SessionFailure = { queue: '', text: '', because: NO_RECORD };

type MqttMessage = TakenOver | DirectDelivery;

export class MqttConnection extends NativeConnection<
  PacketFromMqttClient,
  PacketFromMqttServer,
  MqttMessage
> {
  readonly settings: MqttSettings = readMqttSettings(this.context.config);
  readonly maxPacketBytes: number = readMaxPacketBytes(this.context.config);
  // CONNECT is the first packet, and sets the next three fields.
  private client!: MqttConnect;
  private session: MqttSession | undefined;
  private publishes: MqttPublishes | undefined;
  private readonly deliveries = new MqttDeliveries(this);
  private readonly metadataWait: Wait = this.createWait();
  private readonly connectWait: Wait = this.createWait();
  private hasReadConnect = false;
  readonly isRegistered = false;
  private owesWill = false;
  private lastPacketUs = 0;

  protected readonly queueEvents: QueueEvents & { isWriterStalled: boolean } = {
    nextDeliveryTag: 0,
    isWriterStalled: false,
    confirmed: (queue, packetIds) => this.publishes!.confirmed(queue, packetIds),
    rejected: (queue, packetIds, because) => this.publishes!.rejected(queue, packetIds, because),
    deliver: ({ client }, noAck, deliveries) => {
      for (const delivery of deliveries) this.deliveries.deliver(client, noAck, delivery);
    },
    consumersLost: (queue, because, isDeleted) => this.queueLost(queue, because, isDeleted),
    consumerTimedOut: () =>
      this.dismiss('consumer_timeout', { ...NO_FAILURE, because: this.vm.why.silent(this) }),
    failed: ({ text }) => this.dismiss('publish_failed', { ...NO_FAILURE, text }),
    flowChanged: () => this.updateThrottle(),
  };

  constructor(
    accepted: AcceptedSocket,
    readonly shared: MqttNode,
  ) {
    super(accepted);
  }

  private get clientId(): string {
    return toResourceName(this.vhost, this.client.clientId);
  }

  protected handlePacket(packet: PacketFromMqttClient): void {
    invariant(this.isAdmitted !== (packet.type === 'CONNECT'), 'CONNECT is the first packet, and only that');
    switch (packet.type) {
      case 'CONNECT':
        return this.run(this.connect(packet));
      case 'PUBLISH':
        return this.publishes!.receive(packet);
      case 'SUBSCRIBE':
        return this.run(this.subscribe(packet));
      case 'UNSUBSCRIBE':
        return this.run(this.unsubscribe(packet));
      case 'PUBACK':
        return this.deliveries.acknowledged(packet);
      case 'VIOLATION':
        if (packet.reason !== undefined) this.sendDisconnect(packet.reason);
        return this.dismiss('protocol_violation', { ...NO_FAILURE, text: packet.text });
      case 'PINGREQ':
        return this.write({ type: 'PINGRESP' });
      case 'DISCONNECT':
        this.owesWill = packet.sendsWill === true;
        return this.stop();
    }
  }

  private *connect(client: MqttConnect): Task {
    this.hasReadConnect = true;
    const refusal = yield* this.logIn(client.user, client.vhost, client.clientId);
    if (this.topics !== null) this.vm.markRule(MQ_25);
    if (refusal !== null) {
      const reason = this.isLoginKnown ? 'not_authorized' : 'bad_user_name_or_password';
      return this.refuse(reason, `Not authorized: ${refusal}`, NO_RECORD);
    }
    const session = new MqttSession(this, client);
    this.session = session;
    this.publishes = new MqttPublishes(this, client, session);
    this.shared.claim(this.clientId, this.pid, client.client);
    const obstacle = yield* this.awaitMetadata();
    if (obstacle !== null) return this.refuse('server_unavailable', 'Server unavailable', obstacle);
    const sessionPresent = yield* session.open();
    if (typeof sessionPresent !== 'boolean') {
      const dismissal = this.recordDismissal('session_unavailable', sessionPresent);
      const record = this.context.database.read(rabbitQueue, sessionPresent.queue);
      const qos = sessionPresent.queue === session.nameQueue(0) ? 0 : 1;
      const text = client.version === 5 ? 'Implementation specific error' : 'Server unavailable';
      const reason = sessionPresent.isAccessRefused ? 'not_authorized' : 'implementation_specific_error';
      return this.refuse(reason, text, session.citeType(dismissal, record, qos));
    }
    this.admit();
    // If CONNACK cannot be written, the process ends before it has taken on the will (MQ-16).
    this.owesWill = !this.hasClientLeft;
    const { keepaliveUs } = client;
    this.watchClient(Math.round(keepaliveUs * CHECK_SHARE), MQ_20, { keepalive: { us: keepaliveUs } });
    const { consumed, subscriptions } = session;
    this.write({
      type: 'CONNACK',
      sessionPresent,
      maxPacketBytes: this.maxPacketBytes,
      resumed: [...consumed.values()],
      filters: subscriptions.filters,
    });
  }

  /** The virtual host is part of an MQTT user name, so an unknown one counts as a wrong login. */
  private get isLoginKnown(): boolean {
    const { user, vhost, node, context } = this;
    return node.users.admits(user, context.vm) && vhostExists(context.database, vhost);
  }

  /** Waits for the metadata leader (MQ-19). Returns the record of the refusal if it does not answer, or else null. */
  private *awaitMetadata(): Task<RecordNumber | null> {
    const { database, config } = this.context;
    const { group } = database;
    if (group === undefined || !config.mqttAwaitsMetadata) return null;
    this.vm.markRule(MQ_19);
    const because = this.vm.why.apartFromAny(database.members());
    if (because !== NO_RECORD) this.metadataWait.begin('metadata', because, this.vm.node);
    const hasAnswered = yield* wait<boolean>((done) => group.awaitLeader(this, done));
    this.metadataWait.end();
    return hasAnswered ? null : this.recordDismissal('no_metadata_leader', { ...NO_FAILURE, because });
  }

  private refuse(reason: MqttReason, text: string, because: RecordNumber): void {
    this.write({ type: 'CONNACK_REFUSED', reason, text, because });
    this.stop(because);
  }

  private *subscribe({ subscriptions }: MqttSubscribe): Task {
    const session = this.session!;
    const wantRetained: MqttSubscription[] = [];
    for (const [index, subscription] of subscriptions.entries()) {
      const { qos, options } = subscription;
      if (qos !== grantQos(qos)) this.vm.markRule(MQ_8);
      const handling = options?.['retain-handling'] ?? 0;
      if (handling === 0 || (handling === 1 && !session.subscriptions.has(subscription)))
        wantRetained.push(subscription);
      const failure = yield* session.subscribe(subscription);
      if (failure === null) continue;
      const reason = failure.isAccessRefused ? 'not_authorized' : 'unspecified_error';
      this.write({ type: 'SUBACK', failure: { index, reason } });
      return this.dismiss('subscription_failed', failure);
    }
    this.write({ type: 'SUBACK' });
    for (const { filter, qos: asked } of wantRetained) {
      const qos = grantQos(asked);
      const retained = this.shared.findRetained(toResourceName(this.vhost, filter));
      if (retained !== undefined) this.deliveries.deliverRetained(session.nameQueue(qos), retained, qos);
    }
  }

  private *unsubscribe({ filters }: MqttUnsubscribe): Task {
    const reasons: MqttReason[] = [];
    for (const filter of filters) reasons.push(yield* this.session!.unsubscribe(filter));
    this.write({ type: 'UNSUBACK', reasons });
  }

  findMatches({ routingKey }: BasicMessage): readonly MqttSubscription[] | undefined {
    return this.session?.subscriptions.match(routingKey);
  }

  private queueLost(queue: string, because: RecordNumber, isDeleted: boolean): void {
    const session = this.session!;
    const qos = session.consumed.get(queue);
    if (qos === undefined || this.isEnding) return;
    this.vm.markRule(MQ_10);
    session.consumed.delete(queue);
    const { mqttConsumesAgain, mqttNoticesDeletion } = this.context.config;
    if (isDeleted && !mqttNoticesDeletion) this.vm.markRule(MQ_21);
    else if (mqttConsumesAgain) this.run(this.consumeAgain(queue, qos));
    else this.dismiss('queue_down', { queue, text: '', because });
  }

  private *consumeAgain(queue: string, qos: 0 | 1): Task {
    const record = this.context.database.read(rabbitQueue, queue);
    const failure = record === undefined ? null : yield* this.session!.consume(record, qos);
    if (failure !== null) this.dismiss('queue_down', failure);
  }

  protected handleOwn(message: MqttMessage | FromQueue): boolean {
    if (message.type === 'taken_over') {
      // A client that has moved replaces its own dead connection. Only then does a fault explain the takeover.
      const because = message.client === this.client.client ? this.vm.why.silent(this) : NO_RECORD;
      this.sendDisconnect('session_taken_over');
      this.dismiss('taken_over', { queue: '', text: message.client, because });
    } else if (message.type !== 'direct_delivery') return false;
    else if (message.message === null) this.queueLost(message.queue, NO_RECORD, true);
    else this.deliveries.deliverDirectly(message.queue, message.message);
    return true;
  }

  protected abandonOwn(message: MqttMessage | FromQueue): boolean {
    return message.type === 'direct_delivery' && this.handleOwn(message);
  }

  override socketDrained(): void {
    this.deliverUrgent(() => this.deliveries.writeWaiting());
  }

  /** A process that is blocked in a write does not tell its queues what it has sent, so they soon stop sending. */
  setWriteBlocked(isBlocked: boolean): void {
    this.queueEvents.isWriterStalled = isBlocked;
    if (!isBlocked) this.writerGoesOn();
  }

  sendTimedOut(): void {
    this.vm.markRule(MQ_24);
    this.dismiss('send_timeout', { ...NO_FAILURE, because: this.clientSocket.because });
  }

  /** During an alarm, CONNECT stays unread until the login times out (MQ-22). */
  private mustHoldConnect(): boolean {
    const { vm, connectWait } = this;
    if (!this.isAlarmed) connectWait.end();
    else if (connectWait.kind === null) {
      const because = this.node.alarms.oldest;
      const timeOut = (): void => {
        if (!this.hasReadConnect) this.dismiss('login_timeout', { ...NO_FAILURE, because });
      };
      vm.markRule(MQ_22);
      connectWait.begin('connect_unread', because, vm.node);
      vm.simulation.after(LOGIN_TIMEOUT_US, Priority.timer, () => this.whenIdle(timeOut));
    }
    return this.isAlarmed;
  }

  protected mustThrottle(): boolean {
    if (!this.hasReadConnect) return this.mustHoldConnect();
    const isBlocked = this.isAlarmed && this.publishes?.hasPublished === true;
    this.noteBlocked(isBlocked);
    const mustThrottle = isBlocked || this.slowedDown;
    if (mustThrottle) this.vm.markRule(MQ_20);
    return mustThrottle;
  }

  // --- ends ---------------------------------------------------------------------------------------------------

  /** Records why the node ends this connection, or an earlier session of its client. Returns the record. */
  recordDismissal(
    reason: DismissalReason,
    { queue, text, because }: SessionFailure = NO_FAILURE,
  ): RecordNumber {
    const { context, node, client } = this;
    return this.vm.simulation.journal.record(clientDismissed, {
      node: node.nodeId,
      client: client.client,
      reason,
      queue: queue === '' ? '' : context.queueId(queue),
      text,
      because,
    });
  }

  private dismiss(reason: DismissalReason, failure: SessionFailure): void {
    if (this.isEnding) return;
    const { simulation, node } = this.vm;
    this.stop(
      cite(simulation.journal, this.recordDismissal(reason, failure), 'node', node, failure.settings ?? {}),
    );
  }

  /** A simulated client does the same after a DISCONNECT of the server as after any other end of the connection. */
  sendDisconnect(reason: MqttReason): void {
    const { isReal, version } = this.client;
    if (isReal && version === 5 && !this.isEnding) this.write({ type: 'DISCONNECT', reason });
  }

  protected announceClose(): void {}

  override read(payload: object): void {
    this.lastPacketUs = this.vm.simulation.nowUs;
    const packet = payload as PacketFromMqttClient;
    if (packet.type === 'CONNECT' && this.alive) {
      this.client = packet;
      this.watchAlarms(this.context.config.mqttSeesRemoteAlarms);
      this.updateThrottle();
    }
    super.read(payload);
  }

  /** An idle client sends nothing but PINGREQ, so its silence begins up to a keep-alive before a fault. */
  override lastHeardUs(): number {
    return this.lastPacketUs;
  }

  protected override announceTimeout(): void {
    this.sendDisconnect('keep_alive_timeout');
  }

  protected override *cleanUp(): Task {
    if (this.session !== undefined) yield* this.session.close();
  }

  protected override publishLast(): void {
    this.releaseWill(false);
  }

  private releaseWill(isLost: boolean): void {
    if (!this.owesWill) return;
    this.owesWill = false;
    this.publishes!.releaseWill(isLost);
  }

  protected override onExit(reason: string): void {
    super.onExit(reason);
    this.giveUp();
    if (this.session !== undefined) this.shared.release(this.clientId, this.pid);
  }

  override abandon(): void {
    super.abandon();
    this.giveUp();
    const { context, session, vm } = this;
    const direct = session && context.database.read(rabbitQueue, session.nameQueue(0));
    if (direct?.pid !== this.pid) return;
    const fields = { queue: context.queueId(direct.name), node: vm.node, why: 'vm_died' };
    vm.simulation.journal.record(queueDown, { ...fields, because: vm.why.now.outage });
  }

  /** Records the loss of what only this process had. */
  private giveUp(): void {
    this.metadataWait.end();
    this.connectWait.end();
    this.session?.endWait();
    this.deliveries.writeWaiting();
    this.releaseWill(true);
  }
}
