/**
 * The connection of a real MQTT client. The model decides what happens to sessions and messages. The gateway adds what
 * exists only on the wire: packet identifiers, topic aliases, passwords and properties. It reports the client's actions
 * and observations to the simulator, which judges the run by them.
 */
import type { Packet } from 'mqtt-packet';
import {
  grantQos,
  type MqttConnect,
  type MqttReason,
  type MqttViolation,
  nameSessionQueue,
  type PacketFromMqttClient,
  type PacketFromMqttServer,
  type Qos,
} from '../../../rabbitmq/protocols/mqtt/packets.ts';
import type { NodeConnection } from '../../adapters/broker/node-connection.ts';
import { maskUrlPasswords } from '../../../scenario/redaction/secret-mask.ts';
import type { ObservedClientState } from '../../../world/records/observation.ts';
import { fail } from '../../../kernel/invariant.ts';
import { RingQueue } from '../../../kernel/ring-queue.ts';
import { SECOND_US } from '../../../time.ts';
import { quote } from '../../../text/phrases.ts';
import {
  ClientGateway,
  CLOSED_BY_APPLICATION,
  CLOSED_BY_NODE,
  type ConsumedQueue,
  type GatewayHost,
  type OfChannel,
  type OpenRequest,
} from '../gateway/client-gateway.ts';
import type { ClientSocket } from '../gateway/client-socket.ts';
import type { ClientIdentity } from '../gateway/clients.ts';
import type { ApplicationMessage, ClientConnect, ClientPacket } from './client-packets.ts';
import { toModelMessage } from './content.ts';
import { GatewayDeliveries } from './deliveries.ts';
import { encodePacket, encodeRefusal, REASON_CODES } from './encode.ts';
import { assignClientId, describeLimits, findRefusal, translateConnect } from './handshake.ts';
import { GatewayPublishes } from './publishes.ts';

/** The time that a client has to send CONNECT. */
const LOGIN_TIMEOUT_US = 10 * SECOND_US;
const PROTOCOL_TITLES = { 3: 'MQTT 3-1', 4: 'MQTT 3-1-1', 5: 'MQTT 5-0' } as const;

type MqttGatewayState =
  | 'handshake'
  /** The client waits for CONNACK. What it has sent after CONNECT is read afterwards. */
  | 'admission'
  | 'open'
  /** The client has sent DISCONNECT. The node still answers earlier packets. */
  | 'leaving'
  | 'over';

type SubscriptionChange = Extract<ClientPacket, { type: 'SUBSCRIBE' | 'UNSUBSCRIBE' }>;

export class MqttGateway extends ClientGateway {
  readonly link: NodeConnection<PacketFromMqttClient>;
  readonly isPlugin = false;
  readonly channelCount = 0;
  /** The binding keys of the session's subscriptions. */
  readonly filters = new Set<string>();
  private client:
    | { readonly asked: ClientConnect; readonly id: string; readonly identity: ClientIdentity }
    | undefined;
  private state: MqttGatewayState = 'handshake';
  private readonly inbox = new RingQueue<ClientPacket>();
  /** True once the client has closed its socket. Its last packets may still wait in the inbox. */
  private hasClientLeft = false;
  private violation: MqttViolation | undefined;
  /** The node answers these in order. */
  private readonly awaited = new RingQueue<SubscriptionChange & { readonly sinceUs: number }>();
  /** The QoS of each queue of the session. */
  private readonly consumed = new Set<Qos>();
  private readonly publishes = new GatewayPublishes(this);
  private readonly deliveries = new GatewayDeliveries(this);
  private readonly cancelLoginTimer: () => void;

  constructor(cluster: GatewayHost, number: number, node: string, socket: ClientSocket) {
    super(cluster, number, node, socket);
    this.link = this.target.connectWithMqtt(this.createListener((packet) => this.receive(packet)));
    this.cancelLoginTimer = cluster.broker.setTimer(Math.round(LOGIN_TIMEOUT_US * cluster.speed), () => {
      // A node without power closes nothing.
      if (this.link.wasEstablished) this.leave('end');
    });
  }

  private get introduced(): NonNullable<MqttGateway['client']> {
    return this.client ?? fail('a client without a name is past its CONNECT');
  }

  get identity(): ClientIdentity {
    return this.introduced.identity;
  }

  get protocol(): string {
    return PROTOCOL_TITLES[this.client?.asked.level ?? 4];
  }

  get name(): string {
    return this.client?.identity.name ?? '';
  }

  get user(): string {
    return this.client?.asked.login.user ?? '';
  }

  get clientProperties(): Readonly<Record<string, unknown>> {
    return this.client === undefined ? {} : { client_id: this.client.id };
  }

  get heartbeatUs(): number {
    return (this.client?.asked.keepaliveSeconds ?? 0) * SECOND_US * this.cluster.speed;
  }

  get isOpen(): boolean {
    return this.state === 'open';
  }

  get clientState(): ObservedClientState {
    return this.isOpen ? 'connected' : 'disconnected';
  }

  describeQueue(qos: Qos): ConsumedQueue {
    const queue = nameSessionQueue(this.introduced.id, qos);
    return { queue, queueKey: this.getQueueKey(queue), noAck: qos === 0 };
  }

  listConsumers(): readonly OfChannel<ConsumedQueue>[] {
    return [...this.consumed].map((qos) => ({ ...this.describeQueue(qos), channel: 0 }));
  }

  listOpenRequests(): readonly OfChannel<OpenRequest>[] {
    if (this.state === 'handshake' || this.state === 'admission')
      return [{ method: 'CONNECT', sinceUs: this.connectedUs, channel: 0 }];
    const change = this.awaited.peek();
    if (change !== undefined) return [{ method: change.type, sinceUs: change.sinceUs, channel: 0 }];
    const sinceUs = this.publishes.waitingSinceUs;
    return sinceUs === undefined ? [] : [{ method: 'PUBLISH', sinceUs, channel: 0 }];
  }

  /** Returns false if the packet is larger than the client allows, and is not sent. */
  say(packet: Packet): boolean {
    const { level, maxPacketBytes = Infinity } = this.introduced.asked;
    const bytes = encodePacket(packet, level);
    if (bytes.length > maxPacketBytes) return false;
    this.write(bytes);
    return true;
  }

  // --- packets of the client ----------------------------------------------------------------------------------

  /** `bytes` is the number of bytes received, which may end within the next packet. */
  received(packets: readonly ClientPacket[], bytes: number): void {
    this.traffic.receivedBytes += bytes;
    this.link.noteLastActivity();
    for (const packet of packets) this.inbox.push(packet);
    this.readInbox();
    if (this.link.isFull || (this.state === 'admission' && this.inbox.length > 0)) this.socket.read(false);
  }

  protected readInbox(): void {
    const { inbox, link } = this;
    while (link.wasEstablished && inbox.length > 0 && this.state !== 'admission') {
      const packet = inbox.shift()!;
      if (this.state === 'open' && this.violation === undefined) this.take(packet);
      else if (this.state === 'handshake' && packet.type === 'CONNECT') this.connect(packet);
      else if (this.state === 'handshake') this.leave('end');
    }
    if (!this.hasClientLeft || inbox.length > 0) return;
    this.noteLoss(CLOSED_BY_APPLICATION);
    this.leave('end');
  }

  private connect(packet: ClientConnect): void {
    // The ID becomes part of queue names, and so of results and reports.
    const asked = { ...packet, clientId: maskUrlPasswords(packet.clientId) };
    const { cluster, recorder } = this;
    this.cancelLoginTimer();
    const identity = cluster.identities.enter(asked.clientId, 'mqtt');
    const id = asked.clientId || assignClientId(cluster, this.number);
    this.client = { asked, id, identity };
    this.vhost = asked.vhost;
    this.state = 'admission';
    identity.habits.speaksMqtt = true;
    recorder.nameClient(identity.name);
    this.recordProtocol();
    const refusal = findRefusal(asked, this.target);
    if (refusal !== null) return this.refuse(refusal);
    if (asked.willDelaySeconds > 0 && asked.sessionExpirySeconds > 0)
      identity.caveats.add(
        `Client ${quote(this.name)} asked for a will delay, which is not modelled: its will is sent at once.`,
      );
    this.link.noteLastActivity();
    this.link.send({
      ...translateConnect(cluster, asked),
      clientId: id,
      client: identity.name,
      will: asked.message && this.describeWill(asked.message),
      pubackWithheld: (_, number) => this.publishes.withhold(number),
    });
  }

  /** Wills are counted as the messages of a publisher of their own, `NAME (will)`. */
  private describeWill(will: ApplicationMessage): MqttConnect['will'] {
    const create = () => {
      const identity = this.cluster.identities.find(`${this.name} (will)`);
      const id = {
        publisher: this.recorder.numberPublisher(identity.name),
        sequence: identity.publish(undefined).sequence,
      };
      return toModelMessage(will, id, this.nowUs);
    };
    return { create, retain: will.retain };
  }

  private take(packet: ClientPacket): void {
    const { link } = this;
    switch (packet.type) {
      case 'PUBLISH':
        return this.publishes.take(packet);
      case 'PUBACK':
        return this.deliveries.acknowledged(packet.packetId, packet.isError);
      case 'SUBSCRIBE':
      case 'UNSUBSCRIBE':
        this.awaited.push({ ...packet, sinceUs: this.nowUs });
        return link.send(packet);
      case 'PINGREQ':
        return link.send(packet);
      case 'DISCONNECT': {
        const agreedSeconds = this.introduced.asked.sessionExpirySeconds;
        if (agreedSeconds > 0 && (packet.sessionExpirySeconds ?? agreedSeconds) !== agreedSeconds)
          this.identity.caveats.add(
            `Client ${quote(this.name)} changed its session expiry in DISCONNECT, which is not modelled.`,
          );
        this.state = 'leaving';
        return link.send({ type: 'DISCONNECT', sendsWill: packet.sendsWill });
      }
      case 'VIOLATION':
        return this.endWith(packet);
      case 'CONNECT':
        fail('the reader passes only one CONNECT');
    }
  }

  /** The node closes the connection when it has handled the earlier packets. Later ones are ignored. */
  endWith(violation: MqttViolation): void {
    this.violation = violation;
    this.link.send(violation);
  }

  /** Notes the QoS of a publish. The loss of a message is only said to be allowed if the client never used QoS 1. */
  noteQos(qos: Qos): void {
    const { habits } = this.identity;
    const habit = qos === 0 ? 'publishesTransient' : 'usesConfirms';
    if (habits[habit]) return;
    habits[habit] = true;
    this.recordProtocol();
  }

  private recordProtocol(): void {
    const { publishesTransient, usesConfirms } = this.identity.habits;
    const protocol = this.introduced.asked.level === 5 ? 'mqtt5' : 'mqtt';
    this.recorder.protocolChosen(protocol, publishesTransient && !usesConfirms);
  }

  // --- packets of the node ------------------------------------------------------------------------------------

  private receive(packet: PacketFromMqttServer): void {
    if (this.state === 'over') return;
    switch (packet.type) {
      case 'CONNACK':
        return this.admitted(packet);
      case 'CONNACK_REFUSED':
        return this.refuse(packet.reason);
      case 'PUBLISH':
        return this.deliveries.deliver(packet);
      case 'PUBACK':
        return this.publishes.answered(packet);
      case 'SUBACK':
        return this.subscribed(packet);
      case 'UNSUBACK':
        return this.unsubscribed(packet.reasons);
      case 'PINGRESP':
        return void this.say({ cmd: 'pingresp' });
      case 'DISCONNECT':
        this.say({ cmd: 'disconnect', reasonCode: REASON_CODES[packet.reason] });
    }
  }

  private admitted({ sessionPresent, resumed, filters }: PacketFromMqttServer & { type: 'CONNACK' }): void {
    const { asked, id } = this.introduced;
    this.state = 'open';
    this.recorder.connectionOpened();
    for (const qos of resumed) this.noteConsumed(qos);
    for (const filter of filters) this.filters.add(filter);
    const properties = describeLimits(this.target, asked, id);
    this.say({ cmd: 'connack', sessionPresent, returnCode: 0, reasonCode: 0, properties });
    this.socket.read(true);
    this.readInbox();
  }

  private refuse(reason: MqttReason): void {
    const { level } = this.introduced.asked;
    this.recorder.connectionRefused(`CONNACK ${reason.replaceAll('_', ' ')}`);
    // A release without MQTT 5 can only answer in the older form.
    this.write(encodeRefusal(reason, reason === 'unsupported_protocol_version' ? 4 : level));
    this.leave('end');
  }

  private subscribed({ failure }: PacketFromMqttServer & { type: 'SUBACK' }): void {
    const request = this.awaited.shift();
    if (request?.type !== 'SUBSCRIBE') return fail('SUBACK answers SUBSCRIBE');
    const hasReasons = this.introduced.asked.level === 5;
    const granted = request.subscriptions.map(({ filter, qos }, index) => {
      if (failure !== undefined && index >= failure.index)
        return REASON_CODES[hasReasons ? failure.reason : 'unspecified_error'];
      this.filters.add(filter);
      this.noteConsumed(grantQos(qos));
      return grantQos(qos);
    });
    this.say({ cmd: 'suback', messageId: request.packetId, granted });
  }

  private unsubscribed(reasons: readonly MqttReason[]): void {
    const request = this.awaited.shift();
    if (request?.type !== 'UNSUBSCRIBE') return fail('UNSUBACK answers UNSUBSCRIBE');
    for (const [index, filter] of request.filters.entries())
      if (reasons[index] === 'success') this.filters.delete(filter);
    this.say({
      cmd: 'unsuback',
      messageId: request.packetId,
      granted: reasons.map((reason) => REASON_CODES[reason]),
    });
  }

  private noteConsumed(qos: Qos): void {
    if (this.consumed.has(qos)) return;
    this.consumed.add(qos);
    this.recorder.consumerStarted(this.describeQueue(qos).queueKey);
  }

  // --- ends ---------------------------------------------------------------------------------------------------

  closedByClient(): void {
    this.hasClientLeft = true;
    this.readInbox();
  }

  /** MQTT cannot pass the operator's reason on. */
  closedByOperator(reason: string): void {
    if (!this.isOpen) return;
    this.noteLoss(reason);
    this.leave('end');
  }

  closedByCluster(): void {
    // The end of the run is no reason for a will.
    if (this.state === 'open' || this.state === 'admission') this.link.send({ type: 'DISCONNECT' });
    this.leave('end');
  }

  protected closedByNode(how: 'end' | 'reset'): void {
    this.noteLoss(this.violation === undefined ? CLOSED_BY_NODE : `the client sent ${this.violation.text}`);
    this.leave(how);
  }

  private noteLoss(text: string): void {
    if (this.isOpen) this.recorder.connectionLost(0, text);
  }

  private leave(how: 'end' | 'reset'): void {
    if (this.state === 'over') return;
    this.state = 'over';
    this.cancelLoginTimer();
    this.link.close('fin');
    this.output.closeWith(how);
    // A socket that is not read never notices that the client has closed it too.
    this.socket.read(true);
    if (this.client !== undefined) this.client.identity.connections -= 1;
    this.hasOutput();
    this.cluster.ended(this);
  }
}
