/** Snapshots for tests: two of real clusters, and a builder for small ones. */
import { fileURLToPath } from 'node:url';
import { type ManagementSnapshot, sum } from '../../../../sim/tools/readers/management/snapshot.ts';
import type { DataMap } from '../../../../sim/scenario/text/document.ts';

/** Recorded from three-node clusters: `shop` runs RabbitMQ 3.10.8, and `parcels` 4.2.5. */
export function snapshotFolder(name: 'shop' | 'parcels'): string {
  return fileURLToPath(new URL(`snapshots/${name}`, import.meta.url));
}

export const NODES = ['rabbit@mq1', 'rabbit@mq2', 'rabbit@mq3'];

/** A minute of samples, 5 s apart, as the API lists them. `valueAt` gets the seconds, from 40 to 100. */
export function sampled(valueAt: (seconds: number) => number): DataMap {
  const times = Array.from({ length: 13 }, (_, nth) => 100 - 5 * nth);
  return { samples: times.map((at) => ({ sample: valueAt(at), timestamp: 1_000 * at })) };
}

/** Counters that have run at these rates for 100 s, with the samples of the last minute. */
export function sampledStats(rates: Readonly<Record<string, number>>): DataMap {
  const entries = Object.entries(rates).flatMap(([name, rate]) => [
    [name, 100 * rate] as const,
    [`${name}_details`, sampled((seconds) => seconds * rate)] as const,
  ]);
  return { message_stats: Object.fromEntries<DataMap[string]>(entries) };
}

/** Counters that have run at these rates for 100 s. */
export function stats(rates: Readonly<Record<string, number>>): DataMap {
  const entries = Object.entries(rates).flatMap(([name, rate]) => [
    [name, 100 * rate] as const,
    [`${name}_details`, { rate }] as const,
  ]);
  return { message_stats: Object.fromEntries<DataMap[string]>(entries) };
}

/** A quorum queue with three members, whose consumer keeps up with `rate`. */
export function queue(name: string, rate: number, fields: DataMap = {}): DataMap {
  return {
    name,
    vhost: '/',
    type: 'quorum',
    durable: true,
    state: 'running',
    node: NODES[0]!,
    members: NODES,
    online: NODES,
    messages: 0,
    consumers: 1,
    ...stats({ publish: rate, ack: rate, deliver_get: rate }),
    ...fields,
  };
}

export function exchange(name: string, type: string, rate: number, fields: DataMap = {}): DataMap {
  return { name, vhost: '/', type, ...stats({ publish_in: rate, publish_out: rate }), ...fields };
}

export function binding(source: string, key: string, destination: string, fields: DataMap = {}): DataMap {
  return { source, vhost: '/', routing_key: key, destination, destination_type: 'queue', ...fields };
}

export function node(name: string, fields: DataMap = {}): DataMap {
  const disk = { disk_free: 90e9, disk_free_limit: 4e9 };
  return { name, running: true, partitions: [], mem_used: 2e8, mem_limit: 4e9, ...disk, ...fields };
}

export interface SnapshotClient {
  readonly name: string;
  readonly vhost?: string;
  readonly publishes?: number;
  readonly bodyBytes?: number;
  readonly consumes?: string;
  readonly connection?: DataMap;
  readonly channel?: DataMap;
  readonly consumer?: DataMap;
}

export interface SnapshotParts {
  readonly queues: readonly DataMap[];
  readonly exchanges?: readonly DataMap[];
  readonly bindings?: readonly DataMap[];
  readonly policies?: readonly DataMap[];
  readonly clients?: readonly SnapshotClient[];
  readonly nodes?: readonly DataMap[];
  readonly overview?: DataMap;
}

export function buildSnapshot(parts: SnapshotParts): ManagementSnapshot {
  const { queues, exchanges = [], bindings = [], policies = [], clients = [], overview } = parts;
  const vhosts = [...new Set(queues.map((row) => row['vhost'] as string))];
  const rows = clients.map((client, index) => {
    const { name: given, vhost = '/', publishes = 0, bodyBytes = 500, consumes } = client;
    const name = `10.0.0.9:${index} -> 10.0.0.1:5672`;
    const common = { vhost, user: 'app', node: NODES[index % 3]! };
    const bytes = publishes * (bodyBytes + 70);
    return {
      connection: {
        ...common,
        name,
        user_provided_name: given,
        client_properties: { product: 'amqplib' },
        protocol: 'AMQP 0-9-1',
        timeout: 60,
        channels: 1,
        recv_oct: 100 * bytes,
        recv_oct_details: { rate: bytes },
        ...client.connection,
      },
      channel: {
        ...common,
        name: `${name} (1)`,
        connection_details: { name },
        confirm: publishes > 0,
        ...stats({ publish: publishes, ...(consumes !== undefined && { deliver_get: 5, ack: 5 }) }),
        ...client.channel,
      },
      consumers: [consumes ?? []].flat().map((from) => ({
        queue: { name: from, vhost },
        channel_details: { name: `${name} (1)` },
        ack_required: true,
        prefetch_count: 10,
        ...client.consumer,
      })),
    };
  });
  return {
    whoami: { name: 'monitor', tags: ['monitoring'] },
    overview: {
      rabbitmq_version: '4.3.1',
      cluster_name: 'test',
      rates_mode: 'basic',
      object_totals: {
        queues: queues.length,
        connections: rows.length,
        channels: rows.length,
        consumers: sum(rows, ({ consumers }) => consumers.length),
      },
      ...overview,
    },
    nodes: parts.nodes ?? NODES.map((name) => node(name)),
    vhosts: vhosts.map((name) => ({ name })),
    queues,
    exchanges: [...vhosts.map((vhost) => ({ name: '', vhost, type: 'direct' })), ...exchanges],
    bindings: [
      ...queues.map((row) => ({ source: '', vhost: row['vhost']!, destination: row['name']! })),
      ...bindings,
    ],
    policies,
    connections: rows.map(({ connection }) => connection),
    channels: rows.map(({ channel }) => channel),
    consumers: rows.flatMap(({ consumers }) => consumers),
    'feature-flags': [{ name: 'khepri_db', state: 'enabled' }],
  };
}
