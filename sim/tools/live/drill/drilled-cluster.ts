/**
 * A live cluster with an application: the queues of the application, the messages of the drill, and the state of both.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { BasicMessage } from '../../../core/public/amqp.ts';
import type { ListedQueue } from '../../../core/public/broker.ts';
import { formatDisplayName } from '../../../core/public/rabbitmq.ts';
import { getWorkloadClients } from '../../../core/public/scenario.ts';
import { getOrInsert } from '../../../core/public/utilities.ts';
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

/** An MQTT subscription, with an address that it matches. */
export interface DrillSubscription {
  readonly client: string;
  readonly address: DrillAddress;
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
/** The topic level that the drill puts in the place of a wildcard. */
const ANY_LEVEL = 'drill';

function fillWildcards(bindingKey: string): string {
  return bindingKey
    .split('.')
    .map((word) => (word === '*' || word === '#' ? ANY_LEVEL : word))
    .join('.');
}

export class DrilledCluster {
  readonly clients: ClientWatch;
  /** The number of messages that the application has published. */
  published = 0;
  /** The number of messages of the drill that the application got, and that it put back into their queues. */
  taken = 0;
  requeued = 0;
  /** For each message of the drill, the clients that have settled it: acknowledged, or rejected for good. */
  private readonly settlers = new Map<number, Set<string>>();
  /** For each MQTT client, the value of `published` after its last publish. */
  private readonly lastMqttPublishes = new Map<string, number>();
  /** The same for each exchange with a routing key. */
  private readonly lastRoutePublishes = new Map<string, number>();
  /** The last message of others in each queue, by the key of the queue. */
  private readonly lastMessages = new Map<string, BasicMessage>();
  private lastSequence = 0;
  private putting: Promise<number | null> = Promise.resolve(null);

  constructor(
    readonly cluster: LiveCluster,
    private readonly signal?: AbortSignal,
  ) {
    this.clients = new ClientWatch(cluster);
    const { broker, scenario } = cluster;
    cluster.onDelivery = (queueKey, message) => {
      if (broker.getPublisher(message) !== DRILL) this.lastMessages.set(queueKey, message);
    };
    cluster.onPublish = (connection, exchange, routingKey) => {
      if (connection.name !== DRILL && this.connections().includes(connection))
        this.lastRoutePublishes.set(JSON.stringify([exchange, routingKey]), this.published);
    };
    const simulated = new Set(scenario.workloads.flatMap(getWorkloadClients).map(({ name }) => name));
    broker.onTrafficEvent((event) => {
      const { client, publisher, sequence } = event;
      if (event.kind === 'published') return this.notePublish(client, sequence);
      if (publisher !== DRILL || simulated.has(client)) return;
      if (event.kind === 'delivered') {
        this.taken += 1;
        // With automatic acknowledgement, a message is settled when it is sent.
        if (this.isAutomatic(event.queue)) this.noteSettled(client, sequence);
      } else if (event.kind === 'requeued') this.requeued += 1;
      else this.noteSettled(client, sequence);
    });
  }

  private notePublish(client: string, sequence: number): void {
    if (client === DRILL) this.lastSequence = sequence;
    // Messages that an application publishes on a dead connection reach nobody.
    const connection = this.connections().find(({ name }) => name === client);
    if (client === DRILL || connection === undefined) return;
    this.published += 1;
    if (connection instanceof MqttGateway) this.lastMqttPublishes.set(client, this.published);
  }

  private noteSettled(client: string, sequence: number): void {
    getOrInsert(this.settlers, sequence, () => new Set()).add(client);
  }

  countMqttClients(): number {
    return this.connections().filter((connection) => connection instanceof MqttGateway).length;
  }

  /** The number of MQTT clients that have published since `published` had this value. */
  countMqttPublishers(publishedBefore: number): number {
    return [...this.lastMqttPublishes.values()].filter((last) => last > publishedBefore).length;
  }

  /** The routes to which the application has published since `published` had this value. */
  listRoutes(publishedBefore: number): readonly string[] {
    return [...this.lastRoutePublishes].flatMap(([route, last]) => (last > publishedBefore ? route : []));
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

  /** The MQTT subscriptions that the application has now. */
  subscriptions(): readonly DrillSubscription[] {
    return this.connections().flatMap((connection) => {
      if (!(connection instanceof MqttGateway)) return [];
      const { name: client, vhost, node, filters } = connection;
      const { exchange } = this.cluster.broker.node(node).mqttSettings;
      return [...filters].map((filter) => ({
        client,
        address: { vhost, exchange, routingKey: fillWildcards(filter) },
      }));
    });
  }

  private isAutomatic(queueKey: string): boolean {
    return this.consumers().some((consumer) => consumer.noAck && consumer.queueKey === queueKey);
  }

  /** The names of the queues that the application consumes from now, each once. */
  consumed(): readonly string[] {
    const names = this.consumers().map(({ queue, connection }) => `${connection.vhost} ${queue}`);
    return [...new Set(names)].toSorted();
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
    const sessions = this.consumers().filter(({ connection }) => connection instanceof MqttGateway);
    const consumed = new Set(this.consumed());
    const questions = new NodeQuestions(this.cluster, this.runningNode());
    const all = await questions.list('queues', await questions.vhosts());
    return all
      .filter(({ vhost, name }) => consumed.has(`${vhost} ${name}`))
      .map(({ name, vhost, durable, autoDelete, exclusive, arguments: given, node }) => ({
        name,
        vhost,
        durable,
        autoDelete,
        exclusive,
        arguments: given,
        node,
        isSession: sessions.some(({ queue, connection }) => queue === name && connection.vhost === vhost),
      }));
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

  /** False if no application could work: no node runs, or one of these queues exists and is down. */
  canServe(needed: readonly QueueOfApplication[]): boolean {
    const { nodes, queues } = this.cluster.broker.observe();
    return (
      Object.values(nodes).some(({ state }) => state === 'running') &&
      needed.every(
        ({ vhost, name }) => (queues[formatDisplayName(vhost, name)]?.state ?? 'running') === 'running',
      )
    );
  }

  async declare({ name, vhost, ...queue }: QueueOfApplication, node: string): Promise<void> {
    await PluginClient.use(this.cluster, { node, login: LOGIN, vhost }, (client) =>
      client.call('queue.declare', {
        queue: name,
        durable: queue.durable,
        autoDelete: queue.autoDelete,
        arguments: queue.arguments,
      }),
    );
  }

  async delete({ name, vhost }: QueueOfApplication, node: string): Promise<void> {
    await PluginClient.use(this.cluster, { node, login: LOGIN, vhost }, (client) =>
      client.call('queue.delete', { queue: name }),
    );
  }

  /** Publishes a message. Resolves with its number, or with null if no queue took it. */
  put(address: DrillAddress, message: DrillMessage): Promise<number | null> {
    // One message at a time: the number of the last published message is then the number of this one.
    this.putting = this.putting.then(() => this.publish(address, message));
    return this.putting;
  }

  private async publish(
    { vhost, exchange, routingKey }: DrillAddress,
    { properties, body }: DrillMessage,
  ): Promise<number | null> {
    const to = { node: this.runningNode(), login: LOGIN, vhost };
    const sent = PluginClient.use(this.cluster, to, (client) =>
      client.publish(exchange, routingKey, properties, body),
    );
    const isTaken = await Promise.race([sent.catch(() => false), sleep(ANSWER_MS).then(() => false)]);
    return isTaken ? this.lastSequence : null;
  }

  /**
   * A copy of the last message that the application got from this queue, if a real client had published the message.
   */
  copyFrom({ name, vhost }: Pick<QueueOfApplication, 'name' | 'vhost'>): DrillMessage | null {
    const content = this.lastMessages.get(formatDisplayName(vhost, name))?.properties.content;
    return content instanceof ClientContent ? { body: content.body, properties: content.named() } : null;
  }

  /** True if this client has settled the message. Without a client: if any has. */
  isSettled(sequence: number, client: string | undefined): boolean {
    const settlers = this.settlers.get(sequence);
    return settlers !== undefined && (client === undefined || settlers.has(client));
  }
}
