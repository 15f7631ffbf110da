/** A valid example of each section whose shape is hard to guess. Capitals stand for names from the user's scenario. */
import type { ScenarioNames } from '../checks/names.ts';
import { verbs } from '../chaos/verbs.ts';

export const EXAMPLES: Readonly<Record<string, string>> = {
  nodes: '[rabbit1, rabbit2, rabbit3]',
  config: '{ vm_memory_high_watermark.relative: 0.6, consumer_timeout: 60000 }',
  links: '[{ between: [NODE, PEER], latency: 40ms }]',
  disks: '{ NODE: { fsync: 20ms, size: 10GB } }',
  users: '[{ name: app }]',
  vhosts: '[{ name: shop }]',
  exchanges: '[{ name: events, type: topic }]',
  queues: '[{ name: QUEUE, type: quorum, arguments: { x-max-length: 1000 } }]',
  bindings: '[{ source: amq.topic, destination: QUEUE, routing_key: "order.*" }]',
  policies: '[{ name: limit, pattern: ".*", definition: { max-length: 1000 } }]',
  parameters:
    '[{ component: shovel, name: move, value: { src-uri: "amqp://NODE", src-queue: QUEUE, dest-uri: "amqp://PEER", dest-queue: inbox } }]',
  proxies: '[{ name: lb, servers: [NODES] }]',
  'proxies.check': 'inter 2s rise 2 fall 3',
  'proxies.options': '[timeout client 3h, timeout server 3h]',
  workloads:
    '[{ name: app, publish: { routing_key: QUEUE, rate: 10/s } }, { name: worker, consume: { queue: QUEUE } }]',
  'workloads.publish': '{ routing_key: QUEUE, rate: 10/s, confirms: true }',
  'workloads.consume': '{ queue: QUEUE, prefetch: 10 }',
  'workloads.consume.processing_time': '{ median: 100ms, p99: 300ms }',
  'workloads.consume.retry': '{ attempts: 3, delay: 1s }',
  'workloads.consume.declare': '{ durable: true }',
  'workloads.consume.retry.multiplier': '2',
  'workloads.consume.retry.attempts': '3',
  'workloads.consume.error_queue': 'parking',
  'workloads.consume.retry.mode': 'delay_queue',
  'workloads.publish.headers': '{ region: eu }',
  'workloads.publish.declare': '{ durable: true }',
  'workloads.publish.supervisor': '{ delay: 5s }',
  'workloads.consume.arguments': '{ x-priority: 10 }',
  'workloads.consume.batch': '{ size: 10, timeout: 1s }',
  'workloads.consume.supervisor': '{ delay: 5s }',
  'workloads.consume.refuse_with': 'nack',
  'workloads.service': '{ queue: QUEUE, publish: { exchange: amq.topic, routing_key: done } }',
  'workloads.rpc': '{ role: client, queue: QUEUE, rate: 1/s }',
  'workloads.get': '{ queue: QUEUE, every: 1s }',
  'workloads.declare': '{ rate: 5/s }',
  chaos: '[{ at: 20s, kill: NODE, for: 30s }]',
  'chaos.after': '{ event: node_killed, plus: 5s }',
  ...Object.fromEntries(
    Object.entries(verbs).map(([action, { example }]) => [`chaos.${action}`, example.value]),
  ),
  expect: '{ lost: 0, duplicates: "<= 10", outage: "< 30s" }',
  'expect.lost': '0',
  'expect.duplicates': '0',
  'expect.outage': '"< 30s"',
  'expect.ends': 'healthy',
  'expect.queues': '{ QUEUE: { delivered: ">= 1" } }',
  'expect.workloads': '{ CLIENT: { redelivered: 0 } }',
  'expect.resources': '{ NODE: { alarm_count: 0 } }',
  'expect.series': '[{ after: 10s, before: 20s, lost: 0 }]',
  'expect.timeline': '[{ event: node_killed }]',
  'expect.at': '[{ time: before_drain, queues: { QUEUE: { messages_ready: 0 } } }]',
  matrix: '{ net_ticktime: [10s, 60s] }',
};

/** For keys without an example, of which the schema accepts the one of their type. */
export const SAMPLE_VALUES = ['true', '10s', '1kB', '10/s', '5%', '1Mbit', '1'];

export function fillNames(text: string, names: ScenarioNames): string {
  // Other names would need quotes.
  const plain = (all: Iterable<string>): string[] => [...all].filter((name) => /^[a-z][\w.-]*$/i.test(name));
  const chosen: Readonly<Record<string, string | null | undefined>> = {
    NODE: plain(names.node)[0],
    NODES: plain(names.node).join(', '),
    PEER: plain(names.node).slice(1).at(-1),
    QUEUE: plain(names.queue)[0],
    CLIENT: plain(names.workload).at(-1),
    WORKER: plain(names.machine)[0] ?? 'w1',
    SERVICE: names.service,
  };
  return text.replaceAll(/\b[A-Z]+\b/g, (word) => chosen[word] ?? word);
}
