/**
 * A live cluster with an application: the queues of the application, the messages of the drill, and the state of both.
 */
import crypto from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { BasicMessage } from '../../rabbitmq/broker/amqp/basic-message.ts';
import type { BasicPublish } from '../../rabbitmq/broker/amqp/message-methods.ts';
import type { BindingRecord } from '../../rabbitmq/broker/routing/binding.ts';
import type { ListedQueue } from '../adapters/broker/queries.ts';
import type { TrafficEvent } from '../adapters/broker/events.ts';
import { toPlainName, toResourceName } from '../../world/records/resource-name.ts';
import {
  ClientContent,
  ClientWatch,
  type ClientGateway,
  type LiveCluster,
  MqttGateway,
  type NamedProperties,
  NodeQuestions,
  PluginClient,
} from '../serve/index.ts';
import type { FailoverResult } from './drill.ts';
import { type Inlet, selectBindings } from './intake.ts';

/** A message that the application understands. */
export interface DrillMessage {
  readonly body: Buffer;
  readonly properties: NamedProperties;
}

export type QueueOfApplication = Pick<
  ListedQueue,
  'name' | 'vhost' | 'durable' | 'autoDelete' | 'exclusive' | 'arguments'
>;

export interface DrillAddress {
  readonly vhost: string;
  readonly exchange: string;
  readonly routingKey: string;
}

/**
 * Where a message of the application went: to an `exchange`, to one with a certain `key`, or into a `queue`. `reply`:
 * it went to the exchange with a `reply_to` queue that the application consumes from.
 */
export interface DrillOutput {
  readonly kind: 'exchange' | 'key' | 'queue' | 'reply';
  /** The name of the exchange or the queue. */
  readonly name: string;
  readonly id: string;
}

export interface ConsumedQueueFacts extends QueueOfApplication {
  readonly node: string | null;
  /** True if the broker has made the queue for an MQTT session. */
  readonly isSession: boolean;
}

/** The name of the drill among the clients. */
const DRILL = 'http-api';
const LOGIN = { user: 'guest', password: 'guest' };
const ANSWER_MS = 3_000;
/** The name under which clients get direct replies. No queue has it. */
const REPLIES = 'amq.rabbitmq.reply-to';
/** Virtual time replaces this function. Its IDs would recur in each failover, and the application may remember them. */
const { randomUUID } = crypto;

function createOutput(kind: DrillOutput['kind'], name: string, key = ''): DrillOutput {
  return { kind, name, id: JSON.stringify([kind, name, key]) };
}

export class DrilledCluster {
  readonly clients: ClientWatch;
  /** The number of messages that the application has published. */
  published = 0;
  /** The number of those that an exchange has taken, by the ID of each output except queues. */
  readonly outputCounts = new Map<string, number>();
  /** The number of messages of the drill that the application got, and that it put back into their queues. */
  taken = 0;
  requeued = 0;
  /** The bindings of the cluster's file, which the application cannot be expected to restore. */
  private givenBindings: readonly BindingRecord[] = [];
  /** The messages of the drill by their numbers, with the answer of the application by the key of each queue. */
  private readonly probes = new Map<
    number,
    { readonly address: DrillAddress; readonly answers: Map<string, 'acked' | 'rejected'> }
  >();
  /** For each MQTT client, the value of `published` after its last publish. */
  private readonly lastMqttPublishes = new Map<string, number>();
  /** The same for each output, by its ID. */
  private readonly lastOutputs = new Map<string, { readonly output: DrillOutput; readonly nth: number }>();
  /** The outputs of each message of the application, which only count once an exchange has taken the message. */
  private readonly written = new Map<
    string,
    { readonly outputs: readonly DrillOutput[]; readonly nth: number; isCounted: boolean }
  >();
  /** The last message of others in each queue, by the key of the queue. */
  private readonly lastMessages = new Map<string, BasicMessage>();
  /** The message of the drill that is being published. Its number is known once the node has it. */
  private putting: { readonly address: DrillAddress; sequence: number | null } | null = null;

  constructor(
    readonly cluster: LiveCluster,
    private readonly signal?: AbortSignal,
  ) {
    this.clients = new ClientWatch(cluster);
    const { broker } = cluster;
    cluster.onDelivery = (queueKey, message) => {
      if (broker.getPublisher(message) !== DRILL) this.lastMessages.set(queueKey, message);
    };
    cluster.onPublish = (connection, message) => {
      if (this.connections().includes(connection)) this.noteWritten(connection, message);
    };
    broker.onTrafficEvent((event) =>
      event.publisher === DRILL ? this.noteProbe(event) : this.noteOutput(event),
    );
  }

  private noteWritten(
    { name }: ClientGateway,
    { exchange, routingKey, sequence, properties }: BasicPublish,
  ): void {
    const { content } = properties;
    const replyTo = content instanceof ClientContent ? content.named()['reply_to'] : undefined;
    const isAnswerable = replyTo !== undefined && this.consumed().some(({ queue }) => queue === replyTo);
    const outputs = [
      createOutput('exchange', exchange),
      createOutput('key', exchange, routingKey),
      ...(isAnswerable ? [createOutput('reply', exchange)] : []),
    ];
    this.written.set(`${sequence} ${name}`, { outputs, nth: this.published, isCounted: false });
  }

  private noteOutput(event: TrafficEvent): void {
    const { kind, publisher, sequence } = event;
    if (kind === 'published') {
      // Messages that an application publishes on a dead connection reach nobody.
      const connection = this.connections().find(({ name }) => name === publisher);
      if (connection !== undefined) this.published += 1;
      if (connection instanceof MqttGateway) this.lastMqttPublishes.set(publisher, this.published);
    }
    const message = this.written.get(`${sequence} ${publisher}`);
    if (message === undefined || (kind !== 'routed' && kind !== 'unroutable')) return;
    const arrivals =
      kind === 'routed' && !event.queue.includes(REPLIES) ? [createOutput('queue', event.queue)] : [];
    for (const output of [...message.outputs, ...arrivals])
      this.lastOutputs.set(output.id, { output, nth: message.nth });
    // A message has an event for each queue that it reaches.
    if (message.isCounted) return;
    message.isCounted = true;
    for (const { id } of message.outputs) this.outputCounts.set(id, (this.outputCounts.get(id) ?? 0) + 1);
  }

  private noteProbe(event: TrafficEvent): void {
    const { kind, sequence } = event;
    if (kind === 'published' && this.putting !== null) {
      this.putting.sequence = sequence;
      this.probes.set(sequence, { address: this.putting.address, answers: new Map() });
    }
    if (kind === 'delivered') this.taken += 1;
    if (kind === 'requeued') this.requeued += 1;
    const answers = this.probes.get(sequence)?.answers;
    if (kind === 'acked' || kind === 'rejected') answers?.set(event.queue, kind);
    // With automatic acknowledgement, a message is acknowledged when it is sent.
    if (kind === 'delivered' && this.isAutomatic(event.queue)) answers?.set(event.queue, 'acked');
  }

  countMqttClients(): number {
    return this.connections().filter((connection) => connection instanceof MqttGateway).length;
  }

  /** The number of MQTT clients that have published since `published` had this value. */
  countMqttPublishers(publishedBefore: number): number {
    return [...this.lastMqttPublishes.values()].filter((last) => last > publishedBefore).length;
  }

  /** The outputs of the application since `published` had this value. */
  listOutputs(publishedBefore: number): readonly DrillOutput[] {
    return [...this.lastOutputs.values()].flatMap(({ output, nth }) => (nth > publishedBefore ? output : []));
  }

  /** True if the application has connected at least once. */
  get hasMetClients(): boolean {
    return this.clients.events.length > 0 || this.openConnections().length > 0;
  }

  /** The number of times that a node has refused the login or the virtual host of the application. */
  get refusals(): number {
    return this.clients.events.filter(({ event }) => event === 'connection_refused').length;
  }

  get nowMs(): number {
    return this.cluster.nowUs / 1_000;
  }

  /** Every wait of a drill goes through here, so that cancelling the drill interrupts it. */
  readonly wait = (ms: number): Promise<void> => sleep(ms, undefined, { signal: this.signal });

  nodes(): FailoverResult['nodes'] {
    const connected = new Set(this.connections().map(({ node }) => node));
    return Object.entries(this.cluster.broker.observe().nodes).map(([name, { state }]) => ({
      name,
      state,
      connected: connected.has(name),
    }));
  }

  /** The connections of the application that work. */
  connections(): readonly ClientGateway[] {
    return this.openConnections().filter((connection) => !this.isDead(connection));
  }

  /** True if the application keeps a connection whose node knows nothing of it, because the node was without power. */
  hasDeadConnection(): boolean {
    return this.openConnections().some((connection) => this.isDead(connection));
  }

  private openConnections(): readonly ClientGateway[] {
    return this.cluster.clientConnections().filter(({ isOpen }) => isOpen);
  }

  private isDead({ node, connectedUs }: ClientGateway): boolean {
    const { portState, startedUs } = this.cluster.broker.node(node);
    return portState !== 'open' || connectedUs < startedUs;
  }

  private consumers() {
    return this.connections().flatMap((connection) =>
      connection
        .listConsumers()
        .filter(({ queue }) => queue !== REPLIES)
        .map((consumer) => ({ ...consumer, connection })),
    );
  }

  private isAutomatic(queueKey: string): boolean {
    return this.consumers().some((consumer) => consumer.noAck && consumer.queueKey === queueKey);
  }

  /** The queues that the application consumes from now, each once. `isSession`: the queue is an MQTT session's. */
  consumed() {
    const queues = this.consumers().map(({ queue, queueKey, noAck, connection }) => {
      const isSession = connection instanceof MqttGateway;
      return [queueKey, { vhost: connection.vhost, queue, queueKey, noAck, isSession }] as const;
    });
    return [...new Map(queues).values()];
  }

  /** The channels over which the application consumes. */
  consumingChannels(): readonly { readonly connection: number; readonly channel: number }[] {
    const keys = new Map(
      this.consumers()
        .filter(({ channel }) => channel !== 0)
        .map(({ connection, channel }) => [
          `${connection.number} ${channel}`,
          { connection: connection.number, channel },
        ]),
    );
    return [...keys.values()];
  }

  /** The queues that the application consumes from, with their properties. */
  async queues(): Promise<readonly ConsumedQueueFacts[]> {
    const consumed = this.consumed();
    const questions = new NodeQuestions(this.cluster, this.runningNode());
    const all = await questions.list('queues', await questions.vhosts());
    return all.flatMap((listed) => {
      const found = consumed.find(({ vhost, queue }) => vhost === listed.vhost && queue === listed.name);
      const { name, vhost, durable, autoDelete, exclusive, arguments: given, node } = listed;
      if (found === undefined) return [];
      return {
        name,
        vhost,
        durable,
        autoDelete,
        exclusive,
        arguments: given,
        node,
        isSession: found.isSession,
      };
    });
  }

  /** Those of `queues` that others can reach by name. Auto-delete queues only count if there are no others. */
  async listSharedQueues(): Promise<readonly QueueOfApplication[]> {
    const named = (await this.queues()).filter(
      ({ name, exclusive, isSession }) => !exclusive && !isSession && !name.startsWith('amq.'),
    );
    return named.every(({ autoDelete }) => autoDelete)
      ? named
      : named.filter(({ autoDelete }) => !autoDelete);
  }

  /** The bindings of these virtual hosts, without those of the default exchange. */
  async listBindings(vhosts: readonly string[]): Promise<readonly BindingRecord[]> {
    const bindings = await new NodeQuestions(this.cluster, this.runningNode()).list('bindings', vhosts);
    return bindings.filter(({ source }) => toPlainName(source) !== '');
  }

  /** Notes the bindings for `declare`. It is called before the application starts. */
  async noteGivenBindings(): Promise<void> {
    this.givenBindings = await this.listBindings(
      await new NodeQuestions(this.cluster, this.runningNode()).vhosts(),
    );
  }

  /** A node that runs, if possible none of `without`. */
  runningNode(...without: readonly string[]): string {
    const nodes = Object.entries(this.cluster.broker.observe().nodes);
    const running = nodes.filter(([, { state }]) => state === 'running').map(([name]) => name);
    return running.findLast((name) => !without.includes(name)) ?? running[0] ?? nodes[0]![0];
  }

  /** True if all nodes and queues run, and there is no alarm. */
  async isHealthy(): Promise<boolean> {
    const { nodes, queues } = this.cluster.broker.observe();
    if (![...Object.values(nodes), ...Object.values(queues)].every(({ state }) => state === 'running'))
      return false;
    const { alarms } = await new NodeQuestions(this.cluster, this.runningNode()).status();
    return alarms.length === 0;
  }

  /** False if no application could work: no node runs, or a queue with one of these keys exists and is down. */
  canServe(queueKeys: readonly string[]): boolean {
    const { nodes, queues } = this.cluster.broker.observe();
    return (
      Object.values(nodes).some(({ state }) => state === 'running') &&
      queueKeys.every((key) => (queues[key]?.state ?? 'running') === 'running')
    );
  }

  /** Declares a queue, with the bindings that the cluster's file gives it. */
  async declare({ name, vhost, ...queue }: QueueOfApplication, node: string): Promise<void> {
    const { durable, autoDelete } = queue;
    const bindings = selectBindings(this.givenBindings, 'queue', toResourceName(vhost, name));
    await PluginClient.use(this.cluster, { node, login: LOGIN, vhost }, async (client) => {
      await client.call('queue.declare', { queue: name, durable, autoDelete, arguments: queue.arguments });
      // The node refuses a binding to an auto-delete exchange that has gone with the queue.
      for (const { source, routingKey, arguments: given } of bindings)
        await client
          .call('queue.bind', { queue: name, exchange: toPlainName(source), routingKey, arguments: given })
          .catch(() => {});
    });
  }

  async delete({ name, vhost }: QueueOfApplication, node: string): Promise<void> {
    await PluginClient.use(this.cluster, { node, login: LOGIN, vhost }, (client) =>
      client.call('queue.delete', { queue: name }),
    );
  }

  /** Publishes a message, one at a time. Resolves with its number, or with null if no queue took it. */
  async put(address: DrillAddress, { properties, body }: DrillMessage): Promise<number | null> {
    const { vhost, exchange, routingKey } = address;
    const putting = { address, sequence: null };
    this.putting = putting;
    // An idempotent worker would skip a message whose ID it knows, and an RPC server only answers a request.
    const id = randomUUID();
    const unique = { message_id: id, correlation_id: id, reply_to: 'drill-replies', ...properties };
    const sent = PluginClient.use(this.cluster, { node: this.runningNode(), login: LOGIN, vhost }, (client) =>
      client.publish(exchange, routingKey, unique, body),
    );
    const isTaken = await Promise.race([sent.catch(() => false), sleep(ANSWER_MS).then(() => false)]);
    return isTaken ? putting.sequence : null;
  }

  /** A copy of the last message that the application got from this queue, if a real client had published it. */
  copyFrom(queueKey: string): DrillMessage | null {
    const content = this.lastMessages.get(queueKey)?.properties.content;
    if (!(content instanceof ClientContent)) return null;
    const { message_id: _messageId, correlation_id: _correlationId, ...properties } = content.named();
    return { body: content.body, properties };
  }

  /** How the application has settled the copy of a test message in a queue, if it has. */
  findAnswer(sequence: number, queueKey: string): 'acked' | 'rejected' | undefined {
    return this.probes.get(sequence)?.answers.get(queueKey);
  }

  /** True if the application has rejected a test message on this inlet. */
  hasRejected({ address, queueKey }: Inlet): boolean {
    return [...this.probes.values()].some(
      (probe) => isDeepStrictEqual(probe.address, address) && probe.answers.get(queueKey) === 'rejected',
    );
  }
}
