/** A connection of MQTT.js. `MqttClient` has what the library keeps from one connection to the next. */
import { rulesByName } from '../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import { pingHeldUp } from '../../world/records/applications.ts';
import { PROTOCOL_PORTS } from '../../world/records/protocols.ts';
import { cite } from '../../world/records/reasons.ts';
import { BasicMessage } from '../../rabbitmq/broker/amqp/basic-message.ts';
import { BasicAck, BasicNack } from '../../rabbitmq/broker/amqp/message-methods.ts';
import type {
  MqttPuback,
  MqttWill,
  PacketFromMqttClient,
  PacketFromMqttServer,
} from '../../rabbitmq/protocols/mqtt/packets.ts';
import type { ClientContext, ConnectionOptions, ConnectionOwner, Connector } from '../connection.ts';
import type { MqttOptions } from './protocol-options.ts';
import { TranslatingConnection } from './translating-connection.ts';

const { MJ_1, MJ_2, MJ_5, MJ_7 } = rulesByName;

/** The share of the keep-alive for which the library waits for PINGRESP. */
const PING_PATIENCE = 0.5;
const WILL_BYTES = 100;
const NO_ROUTE = 312;

export class MqttClient {
  /** What the latest CONNACK has said. */
  isSessionPresent = false;
  maxPacketBytes = Infinity;
  hasSubscribed = false;
  /** For records only: called when the broker has decided never to answer a publish of this connection. */
  pubackWithheld: (because: RecordNumber) => void = () => {};
  private wills = 0;

  constructor(
    readonly name: string,
    readonly options: MqttOptions,
    /** True if the application processes each delivery in `handleMessage`, which holds up later packets (MJ-7). */
    readonly readsAfterProcessing: boolean,
  ) {}

  readonly connector: Connector = (context, options, owner) =>
    new MqttJsConnection(context, options, owner, this);

  /** Wills are counted as the messages of a publisher of their own, `NAME (will)`. */
  describeWill({ internet }: ClientContext): MqttWill | undefined {
    const { will } = this.options;
    if (will === undefined) return undefined;
    const create = (): BasicMessage => {
      const publisher = internet.simulation.journal.intern(`${this.name} (will)`);
      this.wills += 1;
      return new BasicMessage(
        publisher,
        this.wills,
        '',
        will.routingKey,
        { persistent: will.qos > 0 },
        WILL_BYTES,
        0,
      );
    };
    return { create, retain: will.retain };
  }
}

class MqttJsConnection extends TranslatingConnection<PacketFromMqttServer, PacketFromMqttClient> {
  protected readonly farewell = { type: 'DISCONNECT' } as const;
  private lastPacketId = 0;
  /** Messages without a PUBACK. Only MQTT 5 needs them, to report those that no subscription matched. */
  private readonly sent = new Map<number, BasicMessage>();
  private answeredAtUs = 0;
  /** The latest delivery that holds up later packets, and the one behind which PINGRESP waits. 0: none. */
  private lastUnprocessed = 0;
  private pingBehind = 0;

  constructor(
    context: ClientContext,
    options: ConnectionOptions,
    owner: ConnectionOwner,
    private readonly client: MqttClient,
  ) {
    super(context, options, owner, { port: PROTOCOL_PORTS.mqtt, chatterIntervalUs: 0 });
  }

  protected greet(): void {
    const { client } = this;
    const { name, clientId, cleanSession, sessionExpiryUs, receiveMaximum } = client.options;
    const { user, vhost, heartbeatUs } = this.options;
    this.write({
      type: 'CONNECT',
      version: name === 'mqtt5' ? 5 : 3,
      clientId,
      user,
      vhost,
      cleanStart: cleanSession,
      sessionExpiryUs,
      receiveMaximum,
      keepaliveUs: heartbeatUs,
      will: client.describeWill(this.context),
      client: client.name,
      pubackWithheld: (because) => void (this.isOpen && client.pubackWithheld(because)),
    });
  }

  protected handle(packet: PacketFromMqttServer): void {
    if (this.state === 'closed') return;
    if (packet.type === 'PINGRESP' && this.lastUnprocessed !== 0) this.pingBehind = this.lastUnprocessed;
    else if (packet.type !== 'PUBLISH') this.answeredAtUs = this.simulation.nowUs;
    switch (packet.type) {
      case 'CONNACK':
        this.client.isSessionPresent = packet.sessionPresent;
        this.client.maxPacketBytes = packet.maxPacketBytes;
        this.opened();
        this.keepAlive();
        return this.owner.connected();
      case 'CONNACK_REFUSED': {
        const text = `CONNACK ${packet.text}`;
        this.context.markRule(MJ_2);
        this.owner.connectionRefused?.(text, packet.because);
        return this.failConnecting(text);
      }
      case 'SUBACK':
        // The broker closes the connection after a refusal.
        if (packet.failure !== undefined) return;
        this.client.hasSubscribed = true;
        return this.subscribed();
      case 'PUBLISH':
        if (this.client.readsAfterProcessing && packet.packetId !== 0) this.lastUnprocessed = packet.packetId;
        return this.deliver(packet.message, packet.packetId, packet.dup === true);
      case 'PUBACK':
        return this.acknowledged(packet);
      case 'UNSUBACK':
      case 'DISCONNECT':
      case 'PINGRESP':
    }
  }

  /** Sends PINGREQ after one keep-alive without an answer, and gives up half a keep-alive later (MJ-1). */
  private keepAlive(): void {
    const { heartbeatUs: keepaliveUs } = this.options;
    if (keepaliveUs === 0) return;
    const { answeredAtUs } = this;
    const unlessAnswered = (action: () => void) => (): void => {
      if (!this.isOpen) return;
      if (this.answeredAtUs === answeredAtUs) action();
      else this.keepAlive();
    };
    const timeOut = unlessAnswered(() => {
      this.context.markRule(MJ_1);
      const held = this.pingBehind === 0 ? NO_RECORD : this.recordHeldPing();
      const because = held || (this.heldUpEnd?.because ?? NO_RECORD);
      this.leave('fin', held);
      this.owner.connectionLost(0, 'Keepalive timeout', because);
    });
    const ping = unlessAnswered(() => {
      this.write({ type: 'PINGREQ' });
      this.rearm(Math.round(keepaliveUs * PING_PATIENCE), timeOut);
    });
    this.rearm(Math.max(0, answeredAtUs + keepaliveUs - this.simulation.nowUs), ping);
  }

  private recordHeldPing(): RecordNumber {
    const { journal } = this.simulation;
    const { from, heartbeatUs } = this.options;
    this.context.markRule(MJ_7);
    const held = journal.record(pingHeldUp, { client: this.client.name });
    return cite(journal, held, 'host', from.name, { keepalive: { us: heartbeatUs } });
  }

  protected publish(message: BasicMessage): void {
    const { name, qos, retain = false } = this.client.options;
    const packetId = qos === 0 ? 0 : ++this.lastPacketId;
    if (packetId !== 0 && name === 'mqtt5') this.sent.set(packetId, message);
    this.write({ type: 'PUBLISH', message, qos, packetId, retain });
  }

  private acknowledged({ packetId, result, because, queueId }: MqttPuback): void {
    const { owner, channel } = this;
    const message = this.sent.get(packetId);
    this.sent.delete(packetId);
    if (result !== 'success') this.context.markRule(MJ_5);
    if (result === 'refused')
      return owner.channelMethod(new BasicNack(channel, packetId, false, false, because, queueId));
    if (result === 'no_subscribers')
      owner.channelMethod({ type: 'basic.return', channel, code: NO_ROUTE, text: '', message: message! });
    owner.channelMethod(new BasicAck(channel, packetId, false));
  }

  protected subscribe(): void {
    const { isSessionPresent, hasSubscribed, options } = this.client;
    if (isSessionPresent && hasSubscribed) this.subscribed();
    else
      this.write({
        type: 'SUBSCRIBE',
        subscriptions: this.bindingKeys.map((filter) => ({ filter, qos: options.qos })),
      });
  }

  /** MQTT has no way to return a message to its queue. */
  protected settle(packetId: number): void {
    if (packetId === 0) return;
    this.write({ type: 'PUBACK', packetId, result: 'success' });
    if (packetId === this.lastUnprocessed) this.lastUnprocessed = 0;
    if (packetId !== this.pingBehind) return;
    this.pingBehind = 0;
    this.answeredAtUs = this.simulation.nowUs;
  }
}
