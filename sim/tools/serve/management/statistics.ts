/** The counters and rates of the HTTP API. They are read from the nodes without changing the run. */
import type { BrokerCluster } from '../../adapters/broker/broker-cluster.ts';
import type { ConnectionSnapshot } from '../../adapters/broker/node-statistics.ts';
import type { DeliveryCounts, ExchangeCounts } from '../../../rabbitmq/broker/counters.ts';
import { toResourceName } from '../../../world/records/resource-name.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { ApiObject } from './rows.ts';

/** Counters by their names in the API. */
type ApiCounters = Record<string, number>;
/** A queue or an exchange as `queue NAME` or `exchange NAME`, `cluster`, `churn`, or the id of a channel. */
type CounterSubject = string | number;

interface CounterSample {
  readonly timeUs: number;
  readonly counts: ReadonlyMap<CounterSubject, ApiCounters>;
}

/** What has been routed to a queue, including its starting backlog. */
interface Mix {
  messages: number;
  bytes: number;
  persistent: number;
}

/** RabbitMQ's default `collect_statistics_interval`. */
const INTERVAL_US = 5_000_000;

const countPublishes = ({ published, confirmed, returned, dropped }: ExchangeCounts): ApiCounters => ({
  publish: published,
  confirm: confirmed,
  return_unroutable: returned,
  drop_unroutable: dropped,
});

const countDeliveries = (counts: DeliveryCounts): ApiCounters => ({
  deliver: counts.deliveredManual,
  deliver_no_ack: counts.deliveredAutomatic,
  get: counts.getManual,
  get_no_ack: counts.getAutomatic,
  get_empty: counts.getEmpty,
  deliver_get: counts.deliveredManual + counts.deliveredAutomatic + counts.getManual + counts.getAutomatic,
  redeliver: counts.redelivered,
  ack: counts.acknowledged,
});

export class Statistics {
  private older: CounterSample = { timeUs: 0, counts: new Map() };
  private newer: CounterSample = this.older;

  constructor(
    private readonly broker: BrokerCluster,
    private readonly scenario: Scenario,
  ) {}

  /** Keeps a sample from 5 to 10 s ago, against which rates are measured. */
  sampleIfDue(): void {
    if (this.broker.nowUs - this.newer.timeUs < INTERVAL_US) return;
    this.older = this.newer;
    this.newer = this.read().sample;
  }

  read(): StatisticsReading {
    const nodes = this.broker.readStatistics();
    const counts = new Map<CounterSubject, ApiCounters>();
    const add = (subject: CounterSubject, more: ApiCounters): void => {
      const own = getOrInsert(counts, subject, (): ApiCounters => ({}));
      for (const [name, count] of Object.entries(more)) own[name] = (own[name] ?? 0) + count;
    };
    const mixes = new Map<string, Mix>();
    const mix = (queue: string, { messages, bytes, persistent }: Mix): void => {
      const own = getOrInsert(mixes, queue, () => ({ messages: 0, bytes: 0, persistent: 0 }));
      own.messages += messages;
      own.bytes += bytes;
      own.persistent += persistent;
    };
    for (const { vhost, name, backlog } of this.scenario.topology.queues) {
      const { messages = 0, bodyBytes = 0 } = backlog ?? {};
      mix(toResourceName(vhost, name), { messages, bytes: messages * bodyBytes, persistent: messages });
    }
    for (const node of nodes) {
      add('churn', {
        connection_created: node.connectionsOpened,
        connection_closed: node.connectionsClosed,
        channel_created: node.channelsOpened,
        channel_closed: node.channelsClosed,
        queue_created: node.queuesCreated,
        queue_deleted: node.queuesDeleted,
      });
      for (const [name, own] of node.exchanges) {
        add('cluster', countPublishes(own));
        add(`exchange ${name}`, { publish_in: own.published });
      }
      for (const [name, own] of node.queues)
        for (const subject of ['cluster', `queue ${name}`]) add(subject, countDeliveries(own));
      for (const { exchange, queue, published, bytes, persistent } of node.routes) {
        add(`exchange ${exchange}`, { publish_out: published });
        add(`queue ${queue}`, { publish: published });
        mix(queue, { messages: published, bytes, persistent });
      }
    }
    const connections = nodes.flatMap((node) => node.connections);
    for (const { id, exchanges, queues } of connections.flatMap(({ channels }) => channels)) {
      for (const own of exchanges.values()) add(id, countPublishes(own));
      for (const own of queues.values()) add(id, countDeliveries(own));
    }
    return new StatisticsReading(connections, { timeUs: this.broker.nowUs, counts }, this.older, mixes);
  }
}

/** The statistics at the moment of one request. */
export class StatisticsReading {
  constructor(
    readonly connections: readonly ConnectionSnapshot[],
    readonly sample: CounterSample,
    private readonly earlier: CounterSample,
    private readonly mixes: ReadonlyMap<string, Mix>,
  ) {}

  /** Each counter with its rate, as in `publish` and `publish_details.rate`. */
  counters(subject: CounterSubject): ApiObject {
    const seconds = (this.sample.timeUs - this.earlier.timeUs) / 1_000_000;
    const before = this.earlier.counts.get(subject);
    return Object.fromEntries(
      Object.entries(this.sample.counts.get(subject) ?? {}).flatMap(([name, count]) => {
        // The counters of a node start again when it restarts.
        const rate = seconds > 0 ? Math.max(0, count - (before?.[name] ?? 0)) / seconds : 0;
        return [
          [name, count],
          [`${name}_details`, { rate: Math.round(rate * 100) / 100 }],
        ];
      }),
    );
  }

  /** RabbitMQ omits `message_stats` until something has happened. */
  messageStats(subject: CounterSubject): ApiObject {
    return this.sample.counts.has(subject) ? { message_stats: this.counters(subject) } : {};
  }

  bodyBytesIn(queue: string): number {
    const { messages = 0, bytes = 0 } = this.mixes.get(queue) ?? {};
    return messages === 0 ? 0 : bytes / messages;
  }

  /** Estimates that assume that the queue holds the same mix of messages as it has received. */
  contents(queue: string, messages: number, isAlwaysPersistent: boolean): ApiObject {
    const mix = this.mixes.get(queue);
    if (mix === undefined || mix.messages === 0) return {};
    return {
      message_bytes: Math.round(messages * this.bodyBytesIn(queue)),
      messages_persistent: isAlwaysPersistent
        ? messages
        : Math.round((messages * mix.persistent) / mix.messages),
    };
  }
}
