// NET-30: a firewall forgets a connection without packets, whoever holds it, and tells neither end.
import { describe, expect, test } from 'vitest';
import { PERFECT_LINK } from '../../../sim/world/network/network.ts';
import { simulateResult } from '../../language/one-run.ts';
import { SECOND, Wire } from './world.ts';

const parameters = { ...PERFECT_LINK, idleTimeoutUs: 10 * SECOND };

describe('NET-30: a connection behind a firewall', () => {
  test('works for as long as packets pass in either direction', () => {
    const wire = Wire.connected({ parameters });
    for (const seconds of [9, 18, 27]) {
      wire.run(seconds * SECOND);
      wire.answer('still there');
    }
    wire.run(36 * SECOND);
    wire.say('heard');
    wire.run(37 * SECOND);
    expect(wire.far.words).toEqual(['heard']);
  });

  test('is dead after the timeout, which only a sender finds out, when TCP gives up', () => {
    const wire = Wire.connected({ parameters });
    wire.run(11 * SECOND);
    wire.say('lost');
    wire.run(900 * SECOND);
    expect([wire.near.words, wire.far.words]).toEqual([[], []]);
    wire.run(2_000 * SECOND);
    expect([wire.near.words, wire.far.words]).toEqual([['closed: timeout'], []]);
  });

  test.each([
    [5, ['after']],
    [12, []],
  ])('with chatter, outlasts a cut of %i s only if that is shorter than the timeout', (seconds, words) => {
    const wire = Wire.connected({ parameters, chatterIntervalUs: SECOND });
    wire.run(30 * SECOND);
    wire.cut();
    wire.run((30 + seconds) * SECOND);
    wire.heal();
    wire.say('after');
    wire.run(100 * SECOND);
    expect(wire.far.words).toEqual(words);
  });

  test('is not idle while a long write crosses a narrow link', () => {
    const wire = Wire.connected({ parameters: { ...parameters, bandwidthBps: 8_000 } });
    wire.say('slow', 30_000);
    wire.run(40 * SECOND);
    expect(wire.far.words).toEqual(['slow']);
  });
});

const CLIENTS = 'links: [{ clients: { idle_timeout: 20s } }]';
const ZONES = 'links: [{ between: [{ zone: office }, { zone: cloud }], idle_timeout: 20s }]';

/** One message after a minute without traffic. */
function simulateQuietMinute(head: string, consume: string) {
  return simulateResult(`rabbitmq: "4.2"
${head}
workloads:
  - { name: till, publish: { routing_key: jobs, start: 60s, messages: 1, confirms: true, heartbeat: 5s } }
  - { name: clerk, zone: office, consume: { ${consume} } }
settle: 100s
`);
}

const ONE_NODE = 'nodes: [mq]\nqueues: [{ name: jobs }]';

test.each([
  ['queue: jobs, heartbeat: 0s', true],
  ['queue: jobs, heartbeat: 40s', true],
  ['queue: jobs, heartbeat: 19s', false],
  ['queue: jobs, client: pika, heartbeat: 30s', false],
  ['queue: jobs, client: java, heartbeat: 30s', true],
  ['queue: jobs, client: java, heartbeat: 40s', true],
  ['protocol: stomp, destination: /amq/queue/jobs', true],
  ['protocol: stomp, destination: /amq/queue/jobs, heartbeat: 10s', false],
  ['protocol: mqtt, topic: jobs, keepalive: 30s', true],
  ['protocol: mqtt, topic: jobs, keepalive: 10s', false],
  ['protocol: amqp10, address: /queues/jobs, heartbeat: 10s', false],
])('a consumer with %s is forgotten: %s', (keys, isForgotten) => {
  const { rules } = simulateQuietMinute(`${ONE_NODE}\n${CLIENTS}`, keys);
  expect(rules.includes('NET-30')).toBe(isForgotten);
});

// Each case ran on RabbitMQ 4.2.5, behind a packet filter.
test.each([
  [8, '7s', false],
  [8, '5s', true],
  [5, '5s', false],
])(
  'behind 6 s, with a heartbeat timeout of %i s, a message at %s is fatal: %s',
  (seconds, start, isForgotten) => {
    const { rules } = simulateResult(`${ONE_NODE}
links: [{ clients: { idle_timeout: 6s } }]
workloads:
  - { name: clerk, consume: { queue: jobs, heartbeat: ${seconds}s } }
  - { name: till, publish: { routing_key: jobs, start: ${start}, messages: 1, heartbeat: 2s } }
settle: 30s
`);
    expect(rules.includes('NET-30')).toBe(isForgotten);
  },
);

test.each([
  [CLIENTS, '0s', 0],
  [CLIENTS, '10s', 1],
  [ZONES, '0s', 0],
  [ZONES, '10s', 1],
])(
  'through a proxy with %s, a heartbeat of %s gets %i message, or Why has the line',
  (links, heartbeat, count) => {
    const head = `${links}\n${ONE_NODE}\nproxies: [{ name: lb, zone: cloud }]`;
    const result = simulateQuietMinute(head, `queue: jobs, via: lb, heartbeat: ${heartbeat}`);
    expect(result.by_workload['clerk']!.delivered).toBe(count);
    expect(
      JSON.stringify(result.answer.chain ?? '').match(/"key":"idle_timeout"[^}]*"line":3/) !== null,
    ).toBe(count === 0);
  },
);

test('Why does not cite a row that is about the way to another zone', () => {
  const { answer } = simulateResult(`nodes: { mq: { zone: cloud } }
queues: [{ name: jobs }]
links:
  - { clients: { idle_timeout: 20s } }
  - { between: [{ zone: office }, { zone: cloud }], idle_timeout: 1h }
workloads:
  - { name: till, zone: office, publish: { routing_key: jobs, start: 60s, messages: 5, heartbeat: 5s } }
  - { name: clerk, zone: cloud, consume: { queue: jobs, heartbeat: 0s } }
settle: 100s`);
  const cited = answer
    .chain!.links.flatMap(({ settings }) => settings)
    .filter(({ key }) => key === 'idle_timeout');
  expect(cited.map(({ value }) => value)).toEqual(['20s']);
});

test.each([
  [10, false],
  [50, true],
])('a shovel with a heartbeat timeout of %i s is forgotten: %s', (seconds, isForgotten) => {
  const head = `nodes: { a: { cluster: a }, b: { cluster: b } }
links: [{ between: [a, b], idle_timeout: 20s }]
queues: [{ name: jobs, cluster: [a, b] }]
parameters:
  - { component: shovel, name: move, value: { src-uri: "amqp://", src-queue: jobs, dest-uri: "amqp://b?heartbeat=${seconds}", dest-queue: jobs } }`;
  expect(simulateQuietMinute(head, 'queue: jobs, via: b').rules.includes('NET-30')).toBe(isForgotten);
});

test('NET-4: nodes keep their connections, whatever their net_ticktime', () => {
  const head = 'nodes: [a, b, c]\nqueues: [{ name: jobs }]\nlinks: [{ between: all, idle_timeout: 2s }]';
  expect(simulateQuietMinute(head, 'queue: jobs, via: c').rules).not.toContain('NET-30');
});

test('the replicas of an idle stream lose their connections, and its consumer is not blamed', () => {
  const head =
    'nodes: [a, b, c]\nqueues: [{ name: jobs, type: stream }]\nlinks: [{ between: all, idle_timeout: 20s }]';
  const { by_workload: workloads, answer } = simulateQuietMinute(head, 'queue: jobs, prefetch: 10');
  expect(workloads['till']!.confirmed).toBe(0);
  const kinds = answer.chain!.links.map(({ kind }) => kind);
  expect(kinds).toContain('connection_forgotten');
  expect(kinds).not.toContain('note_began_at_end');
});

test.each([
  ['0s', false, 'mq'],
  ['10s', true, 'mq'],
  ['30s', true, 'lb'],
  ['0s', true, 'lb'],
])('fast-forward forgets no busy connection with a heartbeat of %s', (heartbeat, hasPeriods, via) => {
  const result = simulateResult(`${ONE_NODE}
${via === 'mq' ? CLIENTS : 'proxies: [{ name: lb, options: [timeout client 20s] }]'}
fast_forward: true
settle: 5s
workloads:
  - { name: till, publish: { routing_key: jobs, rate: 10/s, stop: 2m, confirms: true, heartbeat: 10s } }
  - { name: clerk, consume: { queue: jobs, via: ${via}, heartbeat: ${heartbeat} } }
`);
  expect(result.rules).not.toContain(via === 'mq' ? 'NET-30' : 'CLI-18');
  expect(result.fast_forward!.periods.length > 0).toBe(hasPeriods);
});

test.each([
  'consume: { queue: rare, via: lb, heartbeat: 0s }',
  'publish: { routing_key: rare, via: lb, rate: 0.13/s, stop: 90s, confirms: true, heartbeat: 8s }',
])('fast-forward hides no drop of a quiet client by a proxy: %s', (role) => {
  const [fast, exact] = [true, false].map((isFast) =>
    simulateResult(`nodes: [mq]
queues: [{ name: jobs }, { name: rare }]
proxies: [{ name: lb, options: [timeout client 6s] }]
fast_forward: ${isFast}
settle: 1s
workloads:
  - { name: till, publish: { routing_key: jobs, via: lb, rate: 10/s, stop: 90s, heartbeat: 0s } }
  - { name: quiet, ${role} }
`).timeline.filter(({ event }) => event === 'connection_lost'),
  );
  expect(exact).not.toEqual([]);
  expect(fast).toHaveLength(exact!.length);
});

// The cases of amqplib also ran on RabbitMQ 3.8.9, behind HAProxy 2.6.
describe.each([
  ['NET-30', 'mq', 'links: [{ clients: { idle_timeout: 6s } }]'],
  ['CLI-18', 'lb', 'proxies: [{ name: lb, options: [timeout client 6s] }]'],
])('%s: a skipped heartbeat', (rule, via, device) => {
  test.each([
    ['amqplib', 8, '5s', true],
    ['amqplib', 8, '7s', false],
    ['amqplib', 5, '5200ms', false],
    ['java', 8, '5s', true],
    ['java', 8, '7s', false],
    ['spring', 8, '5s', true],
    ['go', 8, '5s', true],
    ['pika', 8, '5s', false],
  ])('%s with %i s and a message at %s is dropped: %s', (client, seconds, start, isDropped) => {
    const { rules } = simulateResult(`${ONE_NODE}
${device}
workloads:
  - { name: clerk, consume: { queue: jobs, via: ${via}, client: ${client}, heartbeat: ${seconds}s } }
  - { name: till, publish: { routing_key: jobs, via: mq, start: ${start}, messages: 1, heartbeat: 2s } }
settle: 15s
`);
    expect(rules.includes(rule)).toBe(isDropped);
  });
});

test('a proxy with timeouts of 0 drops nobody', () => {
  const head = `${ONE_NODE}\nproxies: [{ name: lb, options: [timeout connect 0, timeout client 0, timeout server 0] }]`;
  const { rules, by_workload } = simulateQuietMinute(head, 'queue: jobs, via: lb, heartbeat: 0s');
  expect([rules.includes('CLI-18'), by_workload['clerk']!.delivered]).toEqual([false, 1]);
});
