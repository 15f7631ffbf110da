/**
 * A live cluster with an application: the queues of the application, the messages of the drill, and the state of both.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { BasicMessage } from '../../../core/public/amqp.ts';
import type { ListedQueue } from '../../../core/public/broker.ts';
import { formatDisplayName } from '../../../core/public/rabbitmq.ts';
import { getWorkloadClients } from '../../../core/public/scenario.ts';
import {
  ClientContent,
  ClientWatch,
  type GatewayConnection,
  type LiveCluster,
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

/** The name of the drill among the clients. */
const DRILL = 'http-api';
const LOGIN = { user: 'guest', password: 'guest' };
const ANSWER_MS = 3_000;
/** The name under which clients get direct replies. No queue has it. */
const REPLIES = 'amq.rabbitmq.reply-to';

export class DrilledCluster {
  readonly clients: ClientWatch;
  /** The number of messages that the application has published. */
  published = 0;
  /** The number of messages of the drill that the application got, and that it put back into their queues. */
  taken = 0;
  requeued = 0;
  /** The messages of the drill that the application has settled: acknowledged, or rejected for good. */
  private readonly settled = new Set<number>();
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
    const simulated = new Set(scenario.workloads.flatMap(getWorkloadClients).map(({ name }) => name));
    broker.onTrafficEvent((event) => {
      const { client, publisher, sequence } = event;
      if (event.kind === 'published') return this.notePublish(client, sequence);
      if (publisher !== DRILL || simulated.has(client)) return;
      if (event.kind === 'delivered') {
        this.taken += 1;
        // With automatic acknowledgement, a message is settled when it is sent.
        if (this.isAutomatic(event.queue)) this.settled.add(sequence);
      } else if (event.kind === 'requeued') this.requeued += 1;
      else this.settled.add(sequence);
    });
  }

  private notePublish(client: string, sequence: number): void {
    if (client === DRILL) this.lastSequence = sequence;
    // Messages that an application publishes on a dead connection reach nobody.
    else if (this.connections().some(({ name }) => name === client)) this.published += 1;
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
  connections(): readonly GatewayConnection[] {
    return this.openConnections().filter((connection) => !this.isDead(connection));
  }

  /** True if the application keeps a connection whose node knows nothing of it, because the node was without power. */
  hasDeadConnection(): boolean {
    return this.openConnections().some((connection) => this.isDead(connection));
  }

  private openConnections(): readonly GatewayConnection[] {
    return this.cluster.clientConnections().filter(({ isOpen }) => isOpen);
  }

  private isDead({ node, connectedUs }: GatewayConnection): boolean {
    const { portState, startedUs } = this.cluster.broker.node(node);
    return portState !== 'open' || connectedUs < startedUs;
  }

  private consumers() {
    return this.connections().flatMap((connection) =>
      [...connection.channels.values()]
        .filter(({ isOpen }) => isOpen)
        .flatMap((channel) =>
          channel
            .openConsumers()
            .filter(({ queue }) => queue !== REPLIES)
            .map((consumer) => ({ ...consumer, connection, channel })),
        ),
    );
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
      this.consumers().map(({ connection, channel }) => [
        `${connection.number} ${channel.number}`,
        { connection: connection.number, channel: channel.number },
      ]),
    );
    return [...keys.values()];
  }

  /** The queues that the application consumes from, with their properties. */
  async queues(): Promise<readonly (QueueOfApplication & { readonly node: string | null })[]> {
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

  /** Puts a message into a queue. Resolves with its number, or with null if no queue took it. */
  put(queue: Pick<QueueOfApplication, 'name' | 'vhost'>, message: DrillMessage): Promise<number | null> {
    // One message at a time: the number of the last published message is then the number of this one.
    this.putting = this.putting.then(() => this.publish(queue, message));
    return this.putting;
  }

  private async publish(
    { name, vhost }: Pick<QueueOfApplication, 'name' | 'vhost'>,
    { properties, body }: DrillMessage,
  ): Promise<number | null> {
    const to = { node: this.runningNode(), login: LOGIN, vhost };
    const sent = PluginClient.use(this.cluster, to, (client) => client.publish('', name, properties, body));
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

  isSettled(sequence: number): boolean {
    return this.settled.has(sequence);
  }
}
