/** Copies the counters, connections, channels and consumers of nodes, without changing the run. */
import type { FieldTable } from '../../../rabbitmq/broker/amqp/basic-message.ts';
import type { Channel } from '../../../rabbitmq/broker/channels/channel.ts';
import type { Connection } from '../../../rabbitmq/broker/connections/connection.ts';
import type { DeliveryCounts, ExchangeCounts, RouteCount } from '../../../rabbitmq/broker/counters.ts';
import { RabbitNode } from '../../../rabbitmq/node/rabbit-node.ts';
import { ScrapedNode } from '../../../engine/metrics/scraped-node.ts';
import type { World } from '../../../engine/run/world.ts';
import type { Scenario } from '../../../scenario/model.ts';
import type { ClientSpec } from '../../../scenario/workload-model.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import { identify } from './identify.ts';

/** Counts by the names of `toResourceName`. */
interface TrafficSnapshot {
  readonly exchanges: ReadonlyMap<string, ExchangeCounts>;
  readonly queues: ReadonlyMap<string, DeliveryCounts>;
}

/** A node's counts since its application started. */
export interface NodeStatistics extends TrafficSnapshot {
  readonly connectionsOpened: number;
  readonly connectionsClosed: number;
  readonly channelsOpened: number;
  readonly channelsClosed: number;
  readonly queuesCreated: number;
  readonly queuesDeleted: number;
  /** Publishes by exchange and by the queue that they reached. */
  readonly routes: readonly RouteCount[];
  readonly connections: readonly ConnectionSnapshot[];
}

/** An open connection, as its node sees it. */
export interface ConnectionSnapshot {
  /** The same in each snapshot, and in the client's `NodeConnection`. */
  readonly id: number;
  readonly node: string;
  /** Undefined unless the client is one of the scenario's own. */
  readonly workloadClient: WorkloadClientName | undefined;
  readonly user: string | undefined;
  readonly vhost: string;
  readonly heartbeatUs: number;
  readonly channels: readonly ChannelSnapshot[];
}

interface WorkloadClientName {
  readonly name: string;
  readonly library: ClientSpec['library'];
}

/** An open channel, as its node sees it. */
export interface ChannelSnapshot extends TrafficSnapshot {
  /** The same in each snapshot. Unlike `number`, it is never used again. */
  readonly id: number;
  readonly number: number;
  readonly isConfirming: boolean;
  readonly isTransactional: boolean;
  readonly prefetch: number;
  readonly globalPrefetch: number;
  readonly unacknowledged: number;
  readonly unconfirmed: number;
  readonly consumers: readonly ConsumerSnapshot[];
}

interface ConsumerSnapshot {
  /** A name of `toResourceName`. */
  readonly queue: string;
  readonly consumerTag: string;
  readonly exclusive: boolean;
  readonly noAck: boolean;
  readonly prefetch: number;
  readonly arguments: FieldTable;
}

export class StatisticsReader {
  private readonly clientsByHost: ReadonlyMap<string, WorkloadClientName>;

  constructor(
    private readonly world: World,
    { workloads }: Scenario,
  ) {
    this.clientsByHost = new Map(
      workloads
        .flatMap(getWorkloadClients)
        .map(({ name, spec: { library } }) => [`client-${name}`, { name, library }]),
    );
  }

  read(): readonly NodeStatistics[] {
    return [...this.world.nodes.values()]
      .flatMap(({ host }) => (host instanceof RabbitNode ? (ScrapedNode.of(host) ?? []) : []))
      .map(({ node, counters, connections }) => ({
        connectionsOpened: counters.connectionsOpened,
        connectionsClosed: counters.connectionsClosed,
        channelsOpened: counters.channelsOpened,
        channelsClosed: counters.channelsClosed,
        queuesCreated: counters.queuesCreated,
        queuesDeleted: counters.queuesDeleted,
        ...copyTraffic(counters.traffic),
        routes: [...counters.traffic.routes.values()].filter(({ isMissing }) => !isMissing).map(copyCounts),
        connections: connections.map((connection) => this.copyConnection(connection, node.name)),
      }));
  }

  private copyConnection(connection: Connection, node: string): ConnectionSnapshot {
    const { user, vhost, heartbeatUs } = connection;
    const clientEnd = connection.clientSocket.farEnd;
    return {
      id: identify(clientEnd),
      node,
      workloadClient: this.clientsByHost.get(clientEnd.host.name),
      user,
      vhost,
      heartbeatUs,
      channels: connection.livingChannels().map(copyChannel),
    };
  }
}

function copyChannel(channel: Channel): ChannelSnapshot {
  const { publishing, delivering, consumers, counters } = channel;
  return {
    id: identify(channel),
    number: channel.channel,
    isConfirming: publishing.isConfirming,
    isTransactional: publishing.transaction !== null,
    prefetch: channel.prefetch,
    globalPrefetch: channel.limit.prefetch,
    unacknowledged: delivering.unacked.size,
    unconfirmed: publishing.confirms.unconfirmed,
    consumers: [...consumers.values()].map(({ queue, spec }) => ({
      queue,
      consumerTag: spec.consumerTag,
      exclusive: spec.exclusive,
      noAck: spec.noAck,
      prefetch: spec.prefetchAsked ?? spec.prefetch,
      arguments: spec.arguments,
    })),
    ...copyTraffic(counters?.traffic),
  };
}

function copyTraffic(traffic: TrafficSnapshot | undefined): TrafficSnapshot {
  return {
    exchanges: new Map([...(traffic?.exchanges ?? [])].map(([name, counts]) => [name, copyCounts(counts)])),
    queues: new Map([...(traffic?.queues ?? [])].map(([name, counts]) => [name, copyCounts(counts)])),
  };
}

function copyCounts<Counts extends object>(counts: Counts): Counts {
  return { ...counts };
}
