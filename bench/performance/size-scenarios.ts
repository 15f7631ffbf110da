/** Scenarios of any size: one for each dimension in which a cluster grows, and those of production size. */

const range = (count: number): readonly number[] => Array.from({ length: count }, (_, nth) => nth + 1);
const rows = (count: number, row: (n: number) => string): string =>
  range(count)
    .map((n) => `  - ${row(n)}`)
    .join('\n');

const cluster = (version: string): string => `name: size
rabbitmq: "${version}"
nodes: [rabbit1, rabbit2, rabbit3]`;
const via = 'via: [rabbit1, rabbit2, rabbit3]';
const outage = (fromS: number, untilS: number): string => `chaos:
  - { at: ${fromS}s, power_off: rabbit1 }
  - { at: ${untilS}s, start: rabbit1 }`;

/** Each scenario loses or delays messages, so that causes, fixes and the report have work to do. */
export const dimensions = {
  queues: (count: number) => `${cluster('4.2')}
queues:
${rows(count, (n) => `{ name: q${n}, type: ${n % 2 === 0 ? 'quorum' : 'classic'}, declare_on: rabbit${(n % 3) + 1} }`)}
workloads:
${rows(count, (n) => `{ name: p${n}, publish: { routing_key: q${n}, ${via}, rate: 0.2/s, stop: 40s, confirms: true } }`)}
${rows(count, (n) => `{ name: c${n}, consume: { queue: q${n}, ${via} } }`)}
${outage(10, 30)}
`,
  clients: (count: number) => agents(count, 60),
  bindings: (count: number) => `${cluster('4.2')}
exchanges: [{ name: events, type: topic }]
queues: [{ name: orders }]
bindings:
${rows(count, (n) => `{ source: events, destination: orders, routing_key: e.${n} }`)}
workloads:
  - { name: shop, publish: { exchange: events, routing_key: [${range(count)
    .map((n) => `e.${n}`)
    .join(', ')}], ${via}, rate: ${count / 20}/s, stop: 40s, confirms: true } }
  - { name: worker, consume: { queue: orders, ${via} } }
${outage(10, 30)}
`,
  faults: (count: number) => `${cluster('4.2')}
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, ${via}, rate: 1/s, stop: ${count * 60}s, confirms: true } }
  - { name: worker, consume: { queue: orders, ${via} } }
chaos:
${rows(count, (n) => `{ at: ${n * 60 - 50}s, kill: rabbit1 }\n  - { at: ${n * 60 - 35}s, start: rabbit1 }`)}
`,
  minutes: (count: number) => `${cluster('4.2')}
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, ${via}, rate: 50/s, stop: ${count}m, confirms: true } }
  - { name: worker, consume: { queue: orders, ${via} } }
${outage(10, 30)}
`,
} as const;

/** As in OpenStack: each agent has three queues of its own, and there is one publisher for each agent. */
export function agents(count: number, seconds: number): string {
  return `${cluster('3.12')}
cluster_partition_handling: pause_minority
policies:
  - { name: ha, pattern: "^(?!reply_|.*_fanout_).*", definition: { ha-mode: all, ha-sync-mode: automatic } }
workloads:
  - name: agent
    count: ${count}
    consume: { queue: ["compute.{n}", "compute_fanout_{n}", "reply_{n}"], declare: {}, ${via} }
  - name: conductor
    count: ${count}
    publish: { routing_key: ["compute.{n}", "reply_{n}"], via: [rabbit2, rabbit3, rabbit1], rate: 0.2/s, start: 10s, stop: ${seconds}s, confirms: true }
chaos:
  - { at: ${seconds * 0.5}s, kill: rabbit1 }
  - { at: ${seconds * 0.6}s, start: rabbit1 }
`;
}

/** 500 messages per second, with no consumer for a quarter of the time: from 2 h to 8 h of a day. */
export const day = (seconds: number): string => `${cluster('4.2')}
queues: [{ name: orders, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 500/s, stop: ${seconds}s, confirms: true } }
  - { name: early, consume: { queue: orders, prefetch: 100, stop: ${seconds / 12}s } }
  - { name: late, consume: { queue: orders, prefetch: 100, start: ${seconds / 3}s } }
`;

/** 20,000 messages per second, with a failover halfway. */
export const busy = (seconds: number, { failsOver = true } = {}): string => `${cluster('4.2')}
queues:
${rows(20, (n) => `{ name: q${n}, type: quorum, declare_on: rabbit${((n - 1) % 3) + 1} }`)}
workloads:
  - { name: shop, count: 20, publish: { routing_key: "q{n}", ${via}, rate: 1000/s, stop: ${seconds}s, confirms: true } }
  - { name: worker, count: 20, consume: { queue: "q{n}", via: [rabbit2, rabbit3, rabbit1], prefetch: 100 } }
chaos: [${failsOver ? `{ at: ${seconds / 2}s, kill: rabbit1 }, { at: ${seconds / 2 + 60}s, start: rabbit1 }` : ''}]
`;

/** Exported definitions with classic and quorum queues in turn, each bound to one topic exchange. */
export function definitions(count: number): string {
  const names = range(count).map((n) => `svc${n % 100}.q${n}`);
  return JSON.stringify({
    rabbitmq_version: '4.2.1',
    vhosts: [{ name: '/' }],
    exchanges: [{ name: 'events', vhost: '/', type: 'topic', durable: true, arguments: {} }],
    queues: names.map((name, nth) => ({
      name,
      vhost: '/',
      durable: true,
      arguments: nth % 2 === 0 ? {} : { 'x-queue-type': 'quorum' },
    })),
    bindings: names.map((destination, nth) => ({
      source: 'events',
      vhost: '/',
      destination,
      destination_type: 'queue',
      routing_key: `e.${nth}`,
      arguments: {},
    })),
  });
}
