/** Fifty minutes of traffic with two faults, on each queue type and with each kind of application. */

const SECONDS = 3_000;

interface LongRunParts {
  readonly cluster: string;
  /** Options of the publisher. By default it republishes what is not confirmed. */
  readonly publisher?: string;
  readonly workloads: readonly string[];
  readonly faults: readonly string[];
}

export interface LongRun {
  readonly name: string;
  readonly scenario: string;
  /** False if it uses keys that earlier releases do not know. */
  readonly isInEveryRelease: boolean;
}

const via = 'via: [rabbit1, rabbit2, rabbit3]';
const declare = (type: string, ...names: readonly string[]): string => `rabbitmq: "4.2"
queues: [${names.map((name) => `{ name: ${name}, type: ${type}, declare_on: rabbit1 }`).join(', ')}]`;
const consume = (options: string, queue = 'orders'): string =>
  `name: worker, count: 2, consume: { queue: ${queue}, ${via}, ${options} }`;
const plain = 'prefetch: 20, processing_time: 2ms';
const outage = ['at: 15m, kill: rabbit1', 'at: 16m, start: rabbit1'];
const partition = 'at: 35m, partition: [[rabbit1], [rabbit2, rabbit3]], for: 90s';
const crash = 'at: 25m, kill_client: worker';
const redeploy = (client: string): string => `at: 35m, restart_client: ${client}, grace: 0s, downtime: 2m`;

const queueTypes: Readonly<Record<string, LongRunParts>> = {
  quorum: {
    cluster: declare('quorum', 'orders'),
    workloads: [consume(plain)],
    faults: [...outage, partition],
  },
  classic: {
    cluster: declare('classic', 'orders'),
    // Republishing each nacked message every second would make the outage cost as much as the rest of the run.
    publisher: 'confirms: true',
    workloads: [consume(plain)],
    faults: [...outage, crash],
  },
  mirrored: {
    cluster: `rabbitmq: "3.10"
cluster_partition_handling: autoheal
policies: [{ name: ha, pattern: "", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: orders, declare_on: rabbit1 }]`,
    workloads: [consume(`${plain}, reconnect: 2m`)],
    faults: [crash, partition],
  },
  stream: {
    cluster: declare('stream', 'orders'),
    workloads: [consume(`${plain}, track_offset: true`)],
    faults: [...outage, crash],
  },
};

const springSettings = '{ listener.simple.concurrency: 8, listener.simple.retry.enabled: true }';
const applications: Readonly<Record<string, LongRunParts>> = {
  'Spring with retries': {
    cluster: declare('quorum', 'orders'),
    publisher: 'client: spring-boot',
    workloads: [
      consume(
        `client: spring-boot, processing_time: { median: 15ms, p99: 50ms }, settings: ${springSettings}`,
      ),
    ],
    faults: [...outage, 'at: 35m, dependency_down: worker, for: 30s'],
  },
  Celery: {
    cluster: declare('classic', 'orders'),
    publisher: 'client: celery',
    workloads: [consume('client: celery, processing_time: 20ms, settings: { worker_concurrency: 8 }')],
    faults: [...outage, redeploy('worker')],
  },
  batches: {
    cluster: declare('quorum', 'orders'),
    workloads: [consume('prefetch: 60, processing_time: 50ms, batch: { size: 30, timeout: 5s }')],
    faults: [...outage, redeploy('worker')],
  },
  services: {
    cluster: declare('quorum', 'orders', 'invoices'),
    workloads: [
      `name: billing, service: { queue: orders, ${via}, prefetch: 20, processing_time: 1ms, publish: { routing_key: invoices, confirms: true } }`,
      consume('prefetch: 20, processing_time: 1ms', 'invoices'),
    ],
    faults: [...outage, redeploy('billing')],
  },
};

export function listLongRuns(perSecond: number): readonly LongRun[] {
  const formatRows = (rows: readonly string[]): string => rows.map((row) => `\n  - { ${row} }`).join('');
  return Object.entries({ ...queueTypes, ...applications }).map(([name, parts]) => {
    const { cluster, publisher = 'confirms: true, republish_unconfirmed: true', workloads, faults } = parts;
    const shop = `name: shop, publish: { routing_key: orders, ${via}, rate: ${perSecond}/s, stop: ${SECONDS}s, ${publisher} }`;
    const scenario = `name: long-run
nodes: [rabbit1, rabbit2, rabbit3]
${cluster}
workloads:${formatRows([shop, ...workloads])}
chaos:${formatRows(faults)}
limits: { events: 1000000000 }
`;
    return { name, scenario, isInEveryRelease: name in queueTypes };
  });
}
