// A run that meets the condition of a known gap has it among its gaps, and a run that just misses it does not.
import { expect, test } from 'vitest';
import { isKnownGap, type KnownGapName, knownGapNames } from '../../../sim/scenario/results.ts';
import { loadText, simulate } from '../../simulation.ts';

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

interface GapTrigger {
  readonly gap: KnownGapName;
  readonly scenario: string;
  /** True if a caveat about resources states the gap, in its own words. */
  readonly isNoted?: true;
  /** Replaces a part of the scenario, so that it no longer meets the condition. */
  readonly miss: readonly [string, string];
}

const TRIGGERS: Record<string, GapTrigger> = {
  bunnyRecovery: {
    gap: 'messages_in_flight',
    scenario: consume('prefetch: 1').replace('stop: 10s, confirms: true', 'stop: 30s, client: bunny'),
    miss: ['bunny', 'java'],
  },
  libraryBuffer: {
    gap: 'messages_in_flight',
    scenario: `
nodes: [a]
queues: [{ name: jobs }]
workloads: [{ name: shop, publish: { routing_key: jobs, rate: 5/s, stop: 10s, body: 100kB } }]
chaos: [{ at: 1s, fill_memory: a, for: 8s }, { at: 7s, kill_client: shop }]`,
    miss: ['100kB', '1kB'],
  },
  qos0AtCrash: {
    gap: 'messages_in_flight',
    scenario: `
rabbitmq: "4.2"
nodes: [a, b, c]
workloads:
  - { name: sensor, publish: { protocol: mqtt, topic: t, via: a, start: 1s, rate: 2/s, stop: 5s } }
  - { name: chart, consume: { protocol: mqtt, topic: t, via: b, qos: 0 } }
chaos: [{ at: 2s, kill: c }]`,
    miss: ['qos: 0', 'qos: 1'],
  },
  addressResolution: {
    gap: 'connection_retries',
    scenario: `
nodes: [a]
queues: [{ name: jobs }]
workloads: [{ name: worker, consume: { queue: jobs, client: celery, start: 2s } }]
chaos: [{ at: 1s, power_off: a, for: 40s }]`,
    miss: ['power_off', 'kill'],
  },
  prefetchReduction: {
    gap: 'framework_recovery',
    scenario: consume('client: celery, processing_time: 5s, settings: { worker_concurrency: 8 }').replace(
      'name: jobs',
      'name: jobs, type: quorum',
    ),
    miss: ['processing_time: 5s', 'processing_time: 1s'],
  },
  readsAfterClose: {
    gap: 'extra_duplicates',
    scenario: `
rabbitmq: "4.2"
nodes: [a]
workloads: [{ name: sensor, publish: { protocol: mqtt, topic: t, qos: 1, keepalive: 5s, rate: 2/s, stop: 20s } }]
chaos: [{ at: 2s, fill_memory: a, for: 15s }]`,
    miss: ['keepalive: 5s', 'keepalive: 60s'],
  },
  lostAcknowledgements: {
    gap: 'extra_duplicates',
    scenario: `
nodes: [a]
queues: [{ name: jobs }]
workloads:
  - { name: shop, publish: { routing_key: jobs, rate: 200/s, stop: 2s, confirms: true } }
  - { name: worker, consume: { queue: jobs } }
chaos: [{ at: 3s, kill: a, for: 1s }]`,
    miss: ['200/s', '10/s'],
  },
  slowFragments: {
    gap: 'saturated_link',
    scenario: `
nodes: [a, b]
net_ticktime: 1s
links: [{ between: [a, b], bandwidth: 700kbit }]
queues: [{ name: jobs, declare_on: b }]
workloads: [{ name: shop, publish: { routing_key: jobs, via: a, messages: 10, body: 100kB, confirms: true } }]`,
    miss: ['1s', '60s'],
  },
  slowReplication: {
    gap: 'saturated_link',
    scenario: `
nodes: [a, b, c]
links: [{ between: [a, b], bandwidth: 700kbit }]
queues: [{ name: jobs, type: quorum, declare_on: a }]
workloads: [{ name: shop, publish: { routing_key: jobs, via: a, messages: 10, body: 100kB, confirms: true } }]
settle: 20s`,
    miss: ['messages: 10', 'messages: 3'],
  },
  lateRejoin: {
    gap: 'late_rejoin',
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
  linkLossAtHeal: {
    gap: 'federation_at_heal',
    scenario: `${FEDERATION}
chaos: [{ at: 10s, partition: [[b], [c], [d]], for: 10s }]
settle: 15s`,
    miss: ['partition: [[b], [c], [d]]', 'kill: c'],
  },
  autohealDeadLetters: {
    gap: 'autoheal_dead_letters',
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
  recoveryTime: {
    gap: 'recovery_time',
    scenario: `
nodes: [a]
queues: [{ name: jobs }]
workloads: [{ name: shop, publish: { routing_key: jobs, messages: 60, body: 10MB, confirms: true } }]
chaos: [{ at: 20s, restart: a }]`,
    miss: ['10MB', '1MB'],
  },
  flagPause: {
    gap: 'feature_flag_pause',
    scenario: `
nodes: [a]
queues: [{ name: jobs }]
workloads: [${SHOP}]
chaos: [{ at: 2s, rabbitmqctl: enable_feature_flag all }]`,
    miss: ['enable_feature_flag all', 'list_feature_flags'],
  },
  processorLoad: {
    gap: 'broker_cpu',
    scenario: `
nodes: [a]
workloads: [{ name: shop, publish: { exchange: amq.fanout, rate: 11000/s, messages: 12000 } }]`,
    miss: ['12000', '100'],
  },
  mailboxMemory: {
    gap: 'memory_estimate',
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
  delayMemory: {
    gap: 'memory_estimate',
    scenario: `
rabbitmq: "4.2"
nodes: [a]
memory: 1GB
exchanges: [{ name: later, type: x-delayed-message, arguments: { x-delayed-type: fanout } }]
queues: [{ name: jobs }]
bindings: [{ source: later, destination: jobs }]
workloads:
  - { name: shop, publish: { exchange: later, messages: 60, body: 10MB, confirms: true, headers: { x-delay: 1000 } } }
  - { name: worker, consume: { queue: jobs } }`,
    miss: ['10MB', '1kB'],
  },
  shovelMemory: {
    gap: 'memory_estimate',
    scenario: `
nodes: { a: { cluster: east }, b: { cluster: west } }
memory: 1GB
queues: [{ name: jobs, cluster: [east, west] }]
parameters:
  - { component: shovel, name: move, cluster: east, value: { src-uri: "amqp://", src-queue: jobs, dest-uri: "amqp://b", dest-queue: jobs, ack-mode: no-ack } }
workloads: [{ name: shop, publish: { routing_key: jobs, via: a, rate: 5/s, stop: 10s, body: 10MB } }]
chaos: [{ at: 1s, fill_memory: b, for: 10s }]`,
    miss: ['no-ack', 'on-confirm'],
  },
  deadLettersInFlight: {
    gap: 'messages_in_flight',
    scenario: `
nodes: [a, b]
queues:
  - { name: jobs, declare_on: a, arguments: { x-message-ttl: 100, x-dead-letter-exchange: "", x-dead-letter-routing-key: late } }
  - { name: late, type: quorum }
workloads:
  - { name: shop, publish: { routing_key: jobs, via: b, rate: 1/s, start: 1s, messages: 2, confirms: true } }
  - { name: worker, consume: { queue: late, via: b } }
chaos: [{ at: 4s, kill: a, for: 1s }]`,
    miss: ['kill: a, for', 'restart: a, downtime'],
  },
  memoryAlarm: {
    gap: 'memory_estimate',
    isNoted: true,
    scenario: `
nodes: [a]
config: { vm_memory_high_watermark.absolute: 150MB }
settle: 1s`,
    miss: ['150MB', '1GB'],
  },
  diskAlarm: {
    gap: 'disk_estimate',
    isNoted: true,
    scenario: `
nodes: [a]
disk: 200MB
queues: [{ name: jobs, type: quorum }]
workloads: [{ name: shop, publish: { routing_key: jobs, messages: 100, body: 1MB, confirms: true } }]`,
    miss: ['200MB', '1GB'],
  },
  slowBoot: {
    gap: 'recovery_time',
    scenario: `
nodes: [a]
queues: [${Array.from({ length: 101 }, (_, nth) => `{ name: q${nth} }`).join()}]
chaos: [{ at: 1s, restart: a }]`,
    miss: [',{ name: q100 }', ''],
  },
  untracedLosses: {
    gap: 'untraced_losses',
    scenario: `
nodes: [a]
exchanges: [{ name: later, type: headers }, { name: news, type: fanout }]
queues: [{ name: drafts }, { name: delay, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: news } }]
bindings: [{ source: later, destination: delay }]
workloads:
  - { name: desk, publish: { routing_key: drafts, rate: 2/s, start: 1s, stop: 15s } }
  - { name: editor, consume: { queue: drafts, handler: edit.js } }
  - { name: archive, consume: { queue: archive, declare: { durable: true }, bind: [{ exchange: news }] } }
  - { name: ticker, consume: { queue: ticker, declare: { auto_delete: true }, bind: [{ exchange: news }] } }
chaos: [{ at: 5200ms, crash: ticker, for: 5s }]`,
    miss: ['headers', 'fanout'],
  },
  probe: {
    gap: 'unknown_probe',
    scenario: `
nodes: { kind: StatefulSet, replicas: 1, livenessProbe: { exec: ./alive.sh, timeoutSeconds: 10 } }
settle: 1s`,
    miss: ['./alive.sh', 'rabbitmq-diagnostics ping'],
  },
};

const handlers = {
  'edit.js': `module.exports = () => ({ publish: [{ exchange: 'later', routingKey: 'a' }] })`,
};

/** A strict check forbids every kind of damage, so each gap that its run meets can decide it. */
function runStrictly(text: string) {
  const [scenario] = loadText('gap.yaml', `name: gap${text}\nexpect: { strict: true }`, { handlers });
  const { answer, proof } = simulate(scenario!, { seed: 1 }).result;
  return { caveats: answer.caveats, gaps: proof.gaps.filter(({ kind }) => isKnownGap(kind)) };
}

test.each(Object.entries(TRIGGERS))(
  '%s is a gap only if its condition is met',
  (_, { gap, scenario, miss, isNoted = false }) => {
    const { gaps, caveats } = runStrictly(scenario);
    expect(gaps.map(({ kind }) => kind)).toEqual([gap]);
    expect(caveats.includes(gaps[0]!.sentence)).toBe(!isNoted);
    expect(runStrictly(scenario.replace(...miss)).gaps).toEqual([]);
  },
);

test('every known gap has a trigger', () => {
  expect(new Set(Object.values(TRIGGERS).map(({ gap }) => gap))).toEqual(new Set(knownGapNames));
});

test('at-least-once dead-lettering has no gap during autoheal, unless it lacks reject-publish', () => {
  const listGaps = (more: string) =>
    runStrictly(TRIGGERS['autohealDeadLetters']!.scenario.replace('x-message-ttl', `${more}, x-message-ttl`))
      .gaps;
  const strategy = 'x-dead-letter-strategy: at-least-once';
  expect(listGaps(`${strategy}, x-overflow: reject-publish`)).toEqual([]);
  expect(listGaps(strategy)).toHaveLength(1);
});
