// Expectations about other things than metrics: the moment before the drain, results that depend on chance, and
// queues that brokers declare for themselves.
import { expect, test } from 'vitest';
import { describeSeedChecks } from '../../sim/output/checks/describe-check.ts';
import { loadText, simulate } from '../simulation.ts';
import { complaintsAbout, simulateResult } from './one-run.ts';

test('before_drain sees ready and unacknowledged messages that are gone at the end', () => {
  const result = simulateResult(`nodes: [rabbit1]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 10/s, messages: 10 } }
  - { name: stuck, consume: { queue: orders, prefetch: 3, processing_time: 1h } }
settle: 5s
expect:
  at:
    - { time: before_drain, queues: { orders: { messages_ready: 7, messages_unacknowledged: 3 } }, clients: { stuck: connected } }
    - { time: end, queues: { orders: { messages_ready: 0, messages_unacknowledged: 0 } } }
    - { time: before_drain, queues: { orders: { messages_ready: 10 } } }
`);
  expect(result.failures).toEqual([
    { line: 12, expected: 'before the drain: orders messages_ready = 10', observed: 7 },
  ]);
});

test('each block of a list under `sometimes` has to hold for some seed, but not all for the same seed', () => {
  const [scenario] = loadText(
    'luck.yaml',
    `name: luck
nodes: [rabbit1, rabbit2]
queues: [{ name: q }]
chaos: [{ at: 1s, nemesis: { kinds: [kill], every: 1s, lasting: [1s, 2s], until: 2500ms } }]
settle: 5s
expect:
  sometimes:
    - { timeline: [{ event: nodedown, peer: rabbit1 }] }
    - { timeline: [{ event: nodedown, peer: rabbit2 }] }
    - { timeline: [{ event: nodedown, peer: rabbit1 }, { event: nodedown, peer: rabbit2 }] }
`,
  );
  const seeds = [1, 2, 3, 4, 5, 6, 7, 8];
  const judgements = seeds.map((seed) => simulate(scenario!, { seed }).judgement);
  const about = describeSeedChecks(scenario!.expect, judgements);
  expect(about.map(({ line, held }) => [line, held])).toEqual([
    [8, true],
    [9, true],
    [10, false],
  ]);
});

const federated = (queue: string, upstream: string): string => `nodes: [rabbit1]
exchanges: [{ name: news, type: topic }, { name: copy, type: topic }]
policies: [{ name: fed, pattern: "^copy$", apply-to: exchanges, definition: { federation-upstream: head } }]
${upstream}
settle: 5s
expect: { at: [{ time: 4s, queues: { "${queue}": { state: running } } }] }
`;
const upstream =
  'parameters: [{ component: federation-upstream, name: head, value: { uri: "amqp://rabbit1", exchange: news } }]';

test('a queue that federation declares can be expected in a single cluster', () => {
  const queue = 'federation: news -> rabbit@rabbit1:copy';
  expect(simulateResult(federated(queue, upstream)).failures).toEqual([]);
  expect(complaintsAbout(federated(queue, ''))).toContain(`7: unknown queue "${queue}"`);
});

test('a command or a method can be expected to fail or succeed, and to have a text in its output', () => {
  const expected = (row: string): readonly unknown[] =>
    simulateResult(`nodes: [rabbit1]
chaos:
  - { at: 1s, rabbitmqctl: delete_queue nowhere }
  - { at: 2s, amqp: { queue.declare: { queue: nowhere, passive: true } } }
  - { at: 3s, rabbitmqctl: list_vhosts }
settle: 3s
expect: { timeline: [{ ${row} }] }
`).failures;
  expect(expected('event: operator, fails: true, count: 1')).toEqual([]);
  expect(expected('event: operator, fails: false, command: list_vhosts, count: 1')).toEqual([]);
  expect(expected('event: operator, fails: true, contains: Queue not found')).toEqual([]);
  expect(expected('event: operator, fails: true, contains: timed out')).toMatchObject([{ observed: 0 }]);
  expect(expected('event: operator, fails: false, contains: Queue not found')).toHaveLength(1);
  expect(expected("event: amqp_reply, fails: true, contains: no queue 'nowhere'")).toEqual([]);
  expect(expected('event: amqp_reply, fails: false')).toHaveLength(1);
});

test('an event without a result or an output cannot be expected to fail or to contain a text', () => {
  const about = (row: string): readonly string[] =>
    complaintsAbout(`nodes: [rabbit1]\nexpect: { timeline: [{ ${row} }] }\n`);
  expect(about('event: node_killed, fails: true')).toMatchInlineSnapshot(`
    [
      "3: the node_killed event has no success or failure status",
    ]
  `);
  expect(about('event: node_killed, contains: x')).toEqual(['3: the node_killed event has no text to match']);
});
