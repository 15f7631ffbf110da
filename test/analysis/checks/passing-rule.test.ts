// Promise: a run passes only if it proves something, and has no damage that its scenario does not name.
import { describe, expect, test } from 'vitest';
import { writeResult } from '../../../sim/output/document/json/write-result.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { summariseChecks } from '../../../sim/output/checks/accepting-line.ts';
import { simulate } from '../../simulation.ts';
import { formatAcceptingLine } from './accepting-line.ts';

const SOUND = `rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: orders, type: quorum, declare_on: mq1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: mq2, rate: 2/s, stop: 20s, confirms: true, republish_unconfirmed: true } }
  - { name: packer, consume: { queue: orders, via: mq2 } }`;

/** Each of its two queues drops all but two of ten messages: one by a TTL, and the other by a length limit. */
const DROPPING = `rabbitmq: "4.2"
nodes: [mq1]
exchanges: [{ name: quotes, type: fanout }]
queues:
  - { name: prices, arguments: { x-message-ttl: 2500 } }
  - { name: charts, arguments: { x-max-length: 2 } }
bindings: [{ source: quotes, destination: prices }, { source: quotes, destination: charts }]
workloads:
  - { name: feed, publish: { exchange: quotes, rate: 1/s, messages: 10, confirms: true } }
  - { name: ticker, consume: { queue: prices, start: 10s } }
  - { name: plotter, consume: { queue: charts, start: 10s } }`;

const TRANSIENT = `rabbitmq: "3.13"
nodes: [mq1]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, stop: 20s, confirms: true, persistent: false } }
  - { name: packer, consume: { queue: orders, start: 15s } }
chaos: [{ at: 8500ms, kill: mq1, for: 1s }]`;

const POISON = `rabbitmq: "4.2"
nodes: [mq1]
queues:
  - { name: orders, type: quorum, arguments: { x-delivery-limit: 2, x-dead-letter-exchange: "", x-dead-letter-routing-key: dead } }
  - { name: dead }
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 5/s, messages: 20, confirms: true } }
  - { name: packer, consume: { queue: orders, poison: 25%, requeue: false } }`;

const IDLE = 'rabbitmq: "4.2"\nnodes: [mq1]\nqueues: [{ name: orders }]';

const FULL = `rabbitmq: "4.2"
nodes: [mq1]
queues: [{ name: orders, arguments: { x-max-length: 0, x-overflow: reject-publish } }]
workloads: [{ name: shop, publish: { routing_key: orders, rate: 5/s, messages: 5, confirms: true } }]`;

/** The confirms come too late, so the publisher repeats messages that the queue already has. */
const REPEATING = `rabbitmq: "4.2"
nodes: [mq1, mq2]
queues: [{ name: orders, declare_on: mq2 }]
chaos: [{ at: 3s, delay: { between: [mq1, mq2], latency: 3s }, for: 4s }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 2/s, stop: 10s, via: mq1, confirms: true, confirm_timeout: 2s, republish_unconfirmed: true } }`;

function check(setup: string, expected: string) {
  const scenario = parse(`name: rule\n${setup}\n${expected}`)[0]!;
  const { result, judgement } = simulate(scenario);
  const failed = judgement.checked.filter(({ held }) => !held);
  return {
    failed: failed.map(({ gap, column, path }) => gap ?? column ?? path.at(-1)),
    accepting: formatAcceptingLine(scenario, [summariseChecks(result, judgement)]),
  };
}

/** Queue `mail` has no binding, so its consumer gets nothing. */
const UNBOUND = `${SOUND.replace('queues: [', 'queues: [{ name: mail }, ')}
  - { name: mailer, consume: { queue: mail } }`;

const FAILING = {
  'a guarantee and a consumer without messages': [UNBOUND, 'guarantee: at_least_once', 'idle_consumer'],
  'nothing but such a guarantee': [UNBOUND, 'guarantee: at_least_once, other_damage: any', 'idle_consumer'],
  'a guarantee although every message is poison': [
    POISON.replace('25%', '100%'),
    'guarantee: exactly_once',
    'nothing_consumed',
  ],
  'a guarantee although one of two consumers processes nothing': [
    `${POISON.replace('25%', '100%').replace('queues:', 'queues:\n  - { name: mail }')}
  - { name: web, publish: { routing_key: mail, messages: 5, confirms: true } }
  - { name: mailer, consume: { queue: mail } }`,
    'guarantee: at_least_once',
    'nothing_consumed',
  ],
  'a guarantee in a run that ends before a partition is noticed': [
    `${SOUND}\nsettle: 2s\nchaos: [{ at: 15s, partition: [mq3] }]`,
    'guarantee: at_least_once',
    'unsettled',
  ],
  'a fault without any message': [`${IDLE}\nchaos: [{ at: 5s, kill: mq1, for: 3s }]`, '', 'idle_fault'],
  'a limit on a queue without messages': [UNBOUND, 'queues: { mail: { lost: 0 } }', 'idle_expectation'],
  'a loss beside a limit on the outage': [TRANSIENT, 'outage: "< 1m"', 'lost'],
  'a misspelt routing key beside "lost: 0"': [
    SOUND.replace('routing_key: orders', 'exchange: amq.direct, routing_key: ordres'),
    'lost: 0',
    'dropped',
  ],
  'a consumer that never resubscribes': [
    `${SOUND}\n  - { name: spare, consume: { queue: orders, via: mq3, reconnect: never } }\nchaos: [{ at: 5s, kill: mq3, for: 3s }]`,
    'guarantee: at_least_once',
    'not_recovered',
  ],
  'a fault after the traffic': [`${SOUND}\nchaos: [{ at: 70s, kill: mq1, for: 3s }]`, '', 'idle_fault'],
  'no release': [SOUND.replace('rabbitmq: "4.2"', ''), '', 'no_version'],
  'an expectation that cannot fail': [SOUND, 'messages: { redelivered: ">= 0" }', 'idle_expectation'],
  'a guarantee without any client': [IDLE, 'guarantee: at_least_once', 'idle_expectation'],
  'a limit on losses beside others, without any client': [IDLE, 'lost: 0, ends: healthy', 'idle_expectation'],
  'nothing but a guarantee without any client': [
    IDLE,
    'guarantee: at_least_once, other_damage: any',
    'idle_expectation',
  ],
  'a guarantee although every message is nacked': [FULL, 'guarantee: at_least_once', 'idle_expectation'],
  'nothing but "other_damage: any"': [SOUND, 'other_damage: any', 'idle_expectation'],
  'nothing but allowances': [SOUND, 'other_damage: any, lost: any', 'idle_expectation'],
  'a latency of messages that never finish': [
    DROPPING,
    'dropped: any, availability: { end_to_end_latency_max: "< 30" }',
    'end_to_end_latency_max',
  ],
  'a limit on a counter': [DROPPING, 'dropped: any, messages: { expired: 0 }', 'expired'],
  'a limit of a queue': [DROPPING, 'dropped: any, queues: { charts: { dropped: "< 3" } }', 'dropped'],
} as const;

describe.each(Object.entries(FAILING))('with %s', (_, [setup, written, failure]) => {
  test('the check fails, and passes with the line that it prints', () => {
    const { failed, accepting } = check(setup, `expect: { ${written} }`);
    expect(failed).toContain(failure);
    expect(check(setup, accepting!).failed).toEqual([]);
  });
});

test.each([
  ['a failover with a wait', `${SOUND}\nchaos: [{ at: 5s, kill: mq2, for: 3s }]`],
  ['a node that the scenario leaves down', `${SOUND}\nchaos: [{ at: 5s, kill: mq1 }]`],
  ['messages that are queued without any consumer', SOUND.replace(/\n.*packer.*/, '')],
  ['poison messages in their dead-letter queue', POISON],
])('%s passes, unless the check is strict', (_, setup) => {
  expect(check(setup, 'expect: {}').failed).toEqual([]);
  expect(check(setup, 'expect: { strict: true }').failed).not.toEqual([]);
});

test.each([
  ['dropped: any', true],
  ['other_damage: any, lost: 0', true],
  ['queues: { prices: { dropped: any } }', false],
  ['queues: { charts: { dropped: any } }', false],
  ['queues: { prices: { dropped: any }, charts: { dropped: 8 } }', true],
  ['queues: { prices: { lost: any }, charts: { lost: any } }', false],
  ['workloads: { ticker: { dropped: any } }', false],
  ['workloads: { ticker: { dropped: any }, plotter: { unprocessed: any } }', true],
  ['workloads: { feed: { dropped: any } }', true],
  ['messages: { expired: ">= 1" }', false],
  ['messages: { dropped_by_limit: ">= 1" }', false],
  ['messages: { expired: ">= 1", dropped_by_limit: ">= 1" }', true],
  ['queues: { charts: { expired: "<= 10", dropped_by_limit: ">= 1" } }', false],
  ['any_of: [{ dropped: 0 }, { dropped: "> 0" }]', true],
  ['strict: true, outage: any, messages: { expired: ">= 1", dropped_by_limit: ">= 1" }', false],
])('where two queues drop messages, { %s } passes: %s', (written, passes) => {
  expect(check(DROPPING, `expect: { ${written} }`).failed).toEqual(passes ? [] : ['dropped']);
});

test.each([
  ['queues: { prices: { dropped: any } }', 'plotter', 'charts'],
  ['queues: { charts: { dropped: any } }', 'ticker', 'prices'],
])('with { %s }, the failure and its line are about "%s" alone', (written, consumer, queue) => {
  const { accepting } = check(DROPPING, `expect: { ${written} }`);
  expect(accepting).toBe(`expect: { ${written.slice(0, -2)}, ${queue}: { dropped: "< 15" } } }`);
  expect(check(DROPPING, accepting!).failed).toEqual([]);
  const { problems } = simulate(parse(`name: rule\n${DROPPING}\nexpect: { ${written} }`)[0]!).result.answer;
  expect(problems.filter(({ fails }) => fails).map(({ service }) => service)).toEqual([consumer]);
});

test.each([
  ['queues: { prices: { dropped: any } }', 'charts', 'prices'],
  ['queues: { charts: { dropped: any } }', 'prices', 'charts'],
  ['dropped: any, queues: { charts: { dropped: 0 } }', 'charts', 'prices'],
  ['dropped: any, workloads: { ticker: { dropped: 0 } }', 'prices', 'charts'],
])('with { %s }, "Why" begins with queue "%s"', (written, failing, accepted) => {
  const { why } = simulate(parse(`name: rule\n${DROPPING}\nexpect: { ${written} }`)[0]!).result.answer;
  expect([why.includes(`"${failing}"`), why.includes(`"${accepted}"`)]).toEqual([true, false]);
});

test.each([
  [IDLE, 'ends: healthy'],
  [IDLE, ''],
  [FULL, 'guarantee: at_least_once, refused: 5'],
  [FULL, 'guarantee: at_least_once, refused: any'],
])('a run without accepted messages passes a check that does not need any: %#', (setup, written) => {
  expect(check(setup, `expect: { ${written} }`).failed).toEqual([]);
});

const WITHOUT_POISON = POISON.replace('poison: 25%, ', '');

test.each([
  ['an idle consumer without a guarantee', UNBOUND, 'lost: 0'],
  [
    'an idle consumer of dead letters',
    `${WITHOUT_POISON}\n  - { name: undertaker, consume: { queue: dead } }`,
    'guarantee: at_least_once',
  ],
  [
    'a standby consumer',
    `${SOUND.replace('declare_on: mq1', 'arguments: { x-single-active-consumer: true }')}
  - { name: standby, consume: { queue: orders, start: 1s } }`,
    'guarantee: at_least_once',
  ],
  ['a guarantee without any consumer', SOUND.replace(/\n.*packer.*/, ''), 'guarantee: at_least_once'],
  ['a guarantee under endless traffic', SOUND.replace('stop: 20s, ', ''), 'guarantee: at_least_once'],
  [
    'dead letters whose TTL outlasts the run',
    POISON.replace('{ name: dead }', '{ name: dead, arguments: { x-message-ttl: 86400000 } }'),
    'guarantee: at_least_once',
  ],
  ['a limit on an empty dead-letter queue', WITHOUT_POISON, 'queues: { dead: { lost: 0 } }'],
  ['a queue that is meant to stay empty', UNBOUND, 'queues: { mail: { published: 0, lost: 0 } }'],
  ['a check of the cluster alone', `${IDLE}\nchaos: [{ at: 5s, kill: mq1, for: 3s }]`, 'ends: healthy'],
])('%s is no gap', (_, setup, written) => {
  expect(check(setup, `expect: { ${written} }`).failed).toEqual([]);
});

test('exactly_once fails on copies that still wait, until a consumer has skipped them', () => {
  const once = 'expect: { guarantee: exactly_once }';
  const consumer = '  - { name: packer, consume: { queue: orders, via: mq2, start: 12s, dedupe: true } }';
  expect(check(REPEATING, once).failed).toEqual(['guarantee']);
  expect(check(`${REPEATING}\n${consumer}`, once).failed).toEqual([]);
});

test('each failure in the result for programs has the cause of its damage', () => {
  const { result } = simulate(parse(`name: rule\n${TRANSIENT}\nexpect: { guarantee: at_least_once }`)[0]!);
  const cause = expect.stringMatching(/transient|persistent/);
  expect(writeResult(result).failures).toMatchObject([
    { expected: 'guarantee: at_least_once', columns: ['lost'], cause },
    { by_default: true, columns: ['lost'], cause },
  ]);
});

test('the keys of stored scenarios keep their meaning', () => {
  const stored =
    'work: { total: 20, gone: "> 10", by_consumer: { plotter: { gone: 8, processed_once: 2 } } }';
  expect(check(DROPPING, `expect: { ${stored} }`).failed).toEqual([]);
  expect(check(DROPPING, 'expect: { work: { gone: 0 } }').failed).toEqual(['gone']);
  expect(check(POISON, 'expect: { work: { parked: "> 0", parked_healthy: 0 } }').failed).toEqual([]);
  const late = `${SOUND}\nchaos: [{ at: 70s, kill: mq1, for: 3s }]`;
  expect(check(late, 'expect: { allow: idle_fault }').failed).toEqual([]);
});
