// Each known gap gives its note in a run that meets its condition, and not in a run that just misses it.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { KNOWN_GAPS } from '../../../sim/output/caveats/known-gaps.ts';
import { simulate } from '../../../sim/engine/simulate.ts';
import { loadScenario } from '../../../sim/inputs/load.ts';

type GapName = keyof typeof KNOWN_GAPS;

const SHOP = '{ name: shop, publish: { routing_key: jobs, via: a, rate: 2/s, stop: 10s, confirms: true } }';
const consume = (keys: string): string => `
nodes: [a]
queues: [{ name: jobs }]
workloads: [${SHOP}, { name: worker, consume: { queue: jobs, ${keys} } }]
chaos: [{ at: 2s, restart: a }]
settle: 30s`;
const FEDERATION = `
rabbitmq: "3.13"
nodes: { a: { cluster: east }, b: { cluster: west }, c: { cluster: west }, d: { cluster: west } }
net_ticktime: 4s
exchanges: [{ name: sales, type: fanout, cluster: [east, west] }]
queues: [{ name: jobs, cluster: west, type: quorum }]
bindings: [{ source: sales, destination: jobs, cluster: west }]
policies: [{ name: fed, pattern: ^sales$, definition: { federation-upstream: origin }, cluster: west }]
parameters: [{ component: federation-upstream, name: origin, cluster: west, value: { uri: "amqp://a" } }]
workloads: [{ name: shop, publish: { exchange: sales, via: a, rate: 1/s, start: 2s, stop: 6s, confirms: true } }]`;
const MIRRORED = `rabbitmq: "3.13"
nodes: [a, b, c]
net_ticktime: 4s
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: all } }]
queues: [{ name: jobs }]
workloads: [${SHOP}]
settle: 20s`;

/** `miss` replaces a part of the scenario, so that it no longer meets the condition. */
const TRIGGERS: Record<GapName, { readonly scenario: string; readonly miss: readonly [string, string] }> = {
  prefetch_reduction: {
    scenario: consume('client: celery').replace('name: jobs', 'name: jobs, type: quorum'),
    miss: ['{ at: 2s, restart: a }', ''],
  },
  resubscription: { scenario: consume('resubscribe: false'), miss: ['false', 'true'] },
  assumed_recovery: { scenario: consume('client: pika'), miss: ['pika', 'java'] },
  recovery_race: {
    scenario: consume('prefetch: 1').replace('stop: 10s, confirms: true', 'stop: 30s, client: bunny'),
    miss: ['bunny', 'java'],
  },
  idle_publisher: {
    scenario: consume('prefetch: 1').replace('rate: 2/s', 'rate: 0.2/s, heartbeat: 2s, client: pika'),
    miss: ['pika', 'go'],
  },
  overflowed_session: {
    scenario: `
rabbitmq: "4.2"
nodes: [a]
queues: [{ name: jobs }]
workloads: [{ name: shop, publish: { protocol: amqp10, address: /queues/jobs, rate: 300/s, stop: 12s } }]
chaos: [{ at: 1s, fill_memory: a, for: 10s }]`,
    miss: ['300/s', '30/s'],
  },
  ignored_settling: { scenario: consume('ack: auto, handler: ./handler.cjs'), miss: ['auto', 'manual'] },
  retained_by_node: {
    scenario: `
rabbitmq: "4.2"
nodes: [a, b]
workloads:
  - { name: one, publish: { protocol: mqtt, topic: t, retain: true, via: a, messages: 1 } }
  - { name: two, publish: { protocol: mqtt, topic: t, retain: true, via: b, messages: 1 } }`,
    miss: ['via: b', 'via: a'],
  },
  unbounded_link: {
    scenario: `
nodes: { a: { cluster: east }, b: { cluster: west } }
queues: [{ name: jobs, cluster: [east, west] }]
parameters:
  - { component: shovel, name: move, cluster: east, value: { src-uri: "amqp://", src-queue: jobs, dest-uri: "amqp://b", dest-queue: jobs, ack-mode: no-ack } }
workloads: [${SHOP}]
chaos: [{ at: 1s, fill_memory: b, for: 10s }]`,
    miss: ['no-ack', 'on-confirm'],
  },
  slow_qos0_subscriber: {
    scenario: `
rabbitmq: "4.2"
nodes: [a]
workloads:
  - { name: sensor, publish: { protocol: mqtt, topic: t, start: 1s, messages: 20 } }
  - { name: chart, consume: { protocol: mqtt, topic: t, qos: 0, keepalive: 5s, processing_time: 1s } }
settle: 30s`,
    miss: ['5s', '60s'],
  },
  late_rejoin: {
    scenario: `
rabbitmq: "4.2"
nodes: [a, b, c]
net_ticktime: 4s
config: { mqtt.durable_queue_type: quorum }
workloads: [{ name: chart, consume: { protocol: mqtt, topic: t, qos: 1, clean_session: false, via: a } }]
chaos: [{ at: 2s, partition: [a], for: 15s }]
settle: 15s`,
    miss: ['partition: [a]', 'partition: [b]'],
  },
  refused_exchange_link: {
    scenario: `${FEDERATION}
config: { consumer_timeout: 60000 }
chaos: [{ at: 4s, partition: [[b], [c], [d]] }]
settle: 3m`,
    miss: ['60000', '600000'],
  },
  partitioned_exchange_link: {
    scenario: `${FEDERATION}
chaos: [{ at: 10s, partition: [[b], [c], [d]], for: 10s }]
settle: 15s`,
    miss: ['partition: [[b], [c], [d]]', 'kill: c'],
  },
  minority_link: {
    scenario: `${FEDERATION.replace('3.13', '4.3')}
chaos: [{ at: 7s, kill: c }, { at: 8s, kill: d }]
settle: 5s`,
    miss: [', { at: 8s, kill: d }', ''],
  },
  missed_takeover: {
    scenario: `${FEDERATION.replace('3.13', '4.2')}
chaos: [{ at: 7s, partition: [[c], [b, d]], for: 10s }, { at: 36s, kill: b }]
settle: 5s`,
    miss: ['for: 10s', 'for: 1s'],
  },
  exceeded_hops: {
    scenario: `
nodes: { a: { cluster: east }, b: { cluster: middle }, c: { cluster: west } }
exchanges: [{ name: sales, type: fanout, cluster: [east, middle, west] }]
queues: [{ name: jobs, cluster: west }]
bindings: [{ source: sales, destination: jobs, cluster: west }]
policies: [{ name: fed, pattern: ^sales$, definition: { federation-upstream: origin }, cluster: [middle, west] }]
parameters:
  - { component: federation-upstream, name: origin, cluster: middle, value: { uri: "amqp://a", max-hops: 2 } }
  - { component: federation-upstream, name: origin, cluster: west, value: { uri: "amqp://b", max-hops: 2, resource-cleanup-mode: never } }
workloads: [{ name: shop, publish: { exchange: sales, via: a, rate: 1/s, start: 4s, stop: 6s } }]
chaos:
  - { at: 1s, on: c, rabbitmqctl: clear_parameter federation-upstream origin }
  - at: 7s
    on: c
    rabbitmqctl: set_parameter federation-upstream origin '{"uri":"amqp://b","max-hops":1}'
settle: 5s`,
    miss: ['"max-hops":1', '"max-hops":2'],
  },
  slow_fragments: {
    scenario: `
nodes: [a, b]
net_ticktime: 1s
links: [{ between: [a, b], bandwidth: 700kbit }]
queues: [{ name: jobs, declare_on: b }]
workloads: [{ name: shop, publish: { routing_key: jobs, via: a, messages: 10, body: 100kB, confirms: true } }]`,
    miss: ['1s', '60s'],
  },
  metadata_timeout: {
    scenario: `
rabbitmq: "4.2"
nodes: [a, b, c]
queues: [{ name: jobs }]
workloads: [${SHOP}]
chaos: [{ at: 1s, kill: [b, c], for: 40s }, { at: 2s, rabbitmqctl: add_vhost shop, on: a }]`,
    miss: ['40s', '5s'],
  },
  expired_segments: {
    scenario: `
rabbitmq: "4.1"
nodes: [a]
disk: 10GB
queues: [{ name: jobs, type: quorum, arguments: { x-message-ttl: 1000 } }]
workloads: [${SHOP}]`,
    miss: ['quorum', 'classic'],
  },
  slow_catch_up: {
    scenario: `
nodes: [a, b, c]
links: [{ between: [a, b], bandwidth: 700kbit }]
queues: [{ name: jobs, type: quorum, declare_on: a }]
workloads: [{ name: shop, publish: { routing_key: jobs, via: a, start: 2s, messages: 10, body: 100kB, confirms: true } }]
chaos: [{ at: 1s, kill: b, for: 3s }]
settle: 40s`,
    miss: ['{ at: 1s, kill: b, for: 3s }', ''],
  },
  stalled_stream_reader: {
    scenario: `
nodes: [a, b, c]
queues: [{ name: jobs, type: stream }]
workloads: [${SHOP}, { name: worker, consume: { queue: jobs, via: b, prefetch: 10 } }]
chaos: [{ at: 2s, restart: c }]
settle: 20s`,
    miss: ['restart: c', 'restart: b'],
  },
  hanging_autoheal: {
    scenario: `
rabbitmq: "3.13"
nodes: [a, b]
net_ticktime: 4s
cluster_partition_handling: autoheal
chaos: [{ at: 1s, partition: [a], for: 10s }, { at: 40s, kill: b }]
settle: 10s`,
    miss: ['10s', '1s'],
  },
  recovery_time: {
    scenario: `
nodes: [a]
queues: [{ name: jobs }]
workloads: [{ name: shop, publish: { routing_key: jobs, messages: 60, body: 10MB, confirms: true } }]
chaos: [{ at: 20s, restart: a }]`,
    miss: ['10MB', '1MB'],
  },
  lost_acknowledgements: {
    scenario: `
nodes: [a]
queues: [{ name: jobs }]
workloads:
  - { name: shop, publish: { routing_key: jobs, rate: 200/s, stop: 2s, confirms: true } }
  - { name: worker, consume: { queue: jobs } }
chaos: [{ at: 3s, kill: a, for: 1s }]`,
    miss: ['200/s', '10/s'],
  },
  processor_load: {
    scenario: `
nodes: [a]
workloads: [{ name: shop, publish: { exchange: amq.fanout, rate: 11000/s, messages: 12000 } }]`,
    miss: ['12000', '100'],
  },
  binding_cleanup_race: {
    scenario: `
rabbitmq: "3.13"
nodes: [a, b, c]
exchanges: [{ name: prices, type: topic }]
workloads:
  - { name: feed, publish: { exchange: prices, routing_key: gold, via: c, rate: 1/s, start: 1s, stop: 12s } }
  - { name: board, count: 4, consume: { queue: "board-{n}", via: [a, b], reconnect: 1s, declare: { durable: false }, bind: [{ exchange: prices, routing_key: gold }] } }
chaos: [{ at: 3s, restart: a }]`,
    miss: ['type: topic', 'type: direct'],
  },
  forgotten_bucket: {
    scenario: `
rabbitmq: "4.2"
nodes: [a, b, c]
exchanges: [{ name: jobs, type: x-consistent-hash }]
queues: [{ name: shard, declare_on: b }]
bindings: [{ source: jobs, destination: shard, routing_key: "1" }]
chaos: [{ at: 1s, kill: b }, { at: 5s, rabbitmqctl: forget_cluster_node rabbit@b, on: a }]`,
    miss: ['x-consistent-hash', 'direct'],
  },
  removed_subscriber: {
    scenario: `
nodes: [a, b]
queues: [{ name: bills, declare_on: a }, { name: mails, declare_on: b }]
bindings: [{ source: amq.fanout, destination: bills }, { source: amq.fanout, destination: mails }]
workloads: [{ name: shop, publish: { exchange: amq.fanout, via: a, start: 15s, messages: 5 } }]
chaos: [{ at: 1s, rabbitmqctl: stop_app, on: b }, { at: 8s, rabbitmqctl: reset, on: b }]`,
    miss: ['rabbitmqctl: reset', 'rabbitmqctl: start_app'],
  },
  false_cycle: {
    scenario: `
rabbitmq: "3.13.2"
nodes: [a]
queues:
  - { name: jobs, arguments: { x-message-ttl: 500, x-dead-letter-exchange: "", x-dead-letter-routing-key: late } }
  - { name: late, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: wait } }
  - { name: wait, arguments: { x-message-ttl: 500, x-dead-letter-exchange: "", x-dead-letter-routing-key: jobs } }
workloads: [${SHOP}, { name: worker, consume: { queue: late, fail: 30% } }]`,
    miss: ['3.13.2', '3.13.3'],
  },
  raft_resends: {
    scenario: `
nodes: [a, b, c]
links: [{ between: [a, b], bandwidth: 700kbit }]
queues: [{ name: jobs, type: quorum, declare_on: a }]
workloads: [{ name: shop, publish: { routing_key: jobs, via: a, messages: 10, body: 100kB, confirms: true } }]
settle: 20s`,
    miss: ['messages: 10', 'messages: 3'],
  },
  autoheal_dead_letters: {
    scenario: `
rabbitmq: "3.13"
nodes: [a, b, c]
net_ticktime: 4s
cluster_partition_handling: autoheal
queues:
  - { name: jobs, type: quorum, arguments: { x-message-ttl: 500, x-dead-letter-exchange: "", x-dead-letter-routing-key: late } }
  - { name: late }
workloads: [${SHOP}]
chaos: [{ at: 1s, partition: [c], for: 10s }]
settle: 30s`,
    miss: ['quorum', 'classic'],
  },
  lingering_member: {
    scenario: `
${MIRRORED}
cluster_partition_handling: autoheal
chaos: [{ at: 2s, partition: [a], for: 10s }]`,
    miss: ['autoheal', 'ignore'],
  },
  crashed_leader: {
    scenario: `
${MIRRORED}
chaos: [{ at: 2s, crash_queue: { queue: jobs, on: a } }]`,
    miss: ['on: a', 'on: b'],
  },
  flag_pause: {
    scenario: `
nodes: [a]
queues: [{ name: jobs }]
workloads: [${SHOP}]
chaos: [{ at: 2s, rabbitmqctl: enable_feature_flag all }]`,
    miss: ['enable_feature_flag all', 'list_feature_flags'],
  },
  mailbox_memory: {
    scenario: `
nodes: [a, b]
memory: 2GB
queues: [{ name: jobs, declare_on: b }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: a, rate: 10/s, stop: 20s, body: 10MB, confirms: true, max_in_flight: 500 } }
  - { name: worker, consume: { queue: jobs, via: b } }
chaos: [{ at: 2s, freeze: b, for: 2s }]`,
    miss: ['500', '5'],
  },
  delay_memory: {
    scenario: `
rabbitmq: "4.2"
nodes: [a]
exchanges: [{ name: later, type: x-delayed-message, arguments: { x-delayed-type: fanout } }]
queues: [{ name: jobs }]
bindings: [{ source: later, destination: jobs }]
workloads:
  - { name: shop, publish: { exchange: later, messages: 5, confirms: true, headers: { x-delay: 1000 } } }
  - { name: worker, consume: { queue: jobs } }`,
    miss: ['1000', '0'],
  },
  library_buffer: {
    scenario: `
nodes: [a]
queues: [{ name: jobs }]
workloads: [{ name: shop, publish: { routing_key: jobs, rate: 5/s, stop: 10s, body: 100kB } }]
chaos: [{ at: 1s, fill_memory: a, for: 8s }, { at: 7s, kill_client: shop }]`,
    miss: ['100kB', '1kB'],
  },
  reads_after_close: {
    scenario: `
rabbitmq: "4.2"
nodes: [a]
workloads: [{ name: sensor, publish: { protocol: mqtt, topic: t, qos: 1, keepalive: 5s, rate: 2/s, stop: 20s } }]
chaos: [{ at: 2s, fill_memory: a, for: 15s }]`,
    miss: ['keepalive: 5s', 'keepalive: 60s'],
  },
  qos0_at_crash: {
    scenario: `
rabbitmq: "4.2"
nodes: [a, b, c]
workloads:
  - { name: sensor, publish: { protocol: mqtt, topic: t, via: a, start: 1s, rate: 2/s, stop: 5s } }
  - { name: chart, consume: { protocol: mqtt, topic: t, via: b, qos: 0 } }
chaos: [{ at: 2s, kill: c }]`,
    miss: ['qos: 0', 'qos: 1'],
  },
  address_resolution: {
    scenario: `
nodes: [a]
queues: [{ name: jobs }]
workloads: [{ name: worker, consume: { queue: jobs, client: celery, start: 2s } }]
chaos: [{ at: 1s, power_off: a, for: 40s }]`,
    miss: ['power_off', 'kill'],
  },
  unmodelled_probe: {
    scenario: `
nodes: { kind: StatefulSet, replicas: 1, livenessProbe: { exec: ./alive.sh, timeoutSeconds: 10 } }
settle: 1s`,
    miss: ['./alive.sh', 'rabbitmq-diagnostics ping'],
  },
  redeclaration_race: {
    scenario: `
nodes: [a]
queues: [{ name: jobs }]
workloads:
  - { name: shop, publish: { routing_key: jobs, rate: 5/s, stop: 12s, declare: { durable: true } } }
  - { name: worker, consume: { queue: jobs } }
chaos: [{ at: 2s, rabbitmqctl: delete_queue jobs }]`,
    miss: ['5/s', '0.1/s'],
  },
};

const folder = mkdtempSync(path.join(tmpdir(), 'watership-gaps-'));
writeFileSync(path.join(folder, 'handler.cjs'), 'module.exports = () => {};');
afterAll(() => rmSync(folder, { recursive: true }));

function runWithGap(gap: GapName, text: string) {
  const file = path.join(folder, `${gap}.yaml`);
  writeFileSync(file, `name: gap${text}`);
  const describe = vi.spyOn(KNOWN_GAPS[gap], 'describe');
  try {
    const { answer } = simulate(loadScenario(file), { seed: 1 }).result;
    return { notes: describe.mock.results.at(-1)!.value as string[], caveats: answer.caveats };
  } finally {
    describe.mockRestore();
  }
}

test.each(Object.keys(KNOWN_GAPS) as GapName[])('%s gives a note only if its condition is met', (gap) => {
  const { scenario, miss } = TRIGGERS[gap];
  const { notes, caveats } = runWithGap(gap, scenario);
  expect(notes).toHaveLength(1);
  expect(caveats).toContain(notes[0]);
  expect(runWithGap(gap, scenario.replace(...miss)).notes).toEqual([]);
});
