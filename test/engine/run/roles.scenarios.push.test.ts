// Promise: a step that names a role hits the node that has the role at that moment, or the run fails and says why.
import { describe, expect, test } from 'vitest';
import { findExternalObstacle } from '../../../sim/tools/adapters/clients/external-target.ts';
import { missesFault } from '../../../sim/analysis/result/skipped-steps.ts';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { ScenarioError } from '../../../sim/scenario/problem.ts';
import { loadText, simulate } from '../../simulation.ts';

const QUORUM = 'rabbitmq: "4.2"\nqueues: [{ name: orders, type: quorum, declare_on: mq2 }]';
const STREAM = 'rabbitmq: "4.2"\nqueues: [{ name: orders, type: stream, declare_on: mq2 }]';
const CLASSIC = 'rabbitmq: "3.13"\nqueues: [{ name: orders, declare_on: mq2 }]';
const MIRRORED = `${CLASSIC}\npolicies: [{ name: ha, pattern: orders, definition: { ha-mode: all } }]`;

function load(setup: string, ...steps: readonly string[]): Scenario {
  const text = `name: roles
nodes: [mq1, mq2, mq3]
net_ticktime: 4s
settle: 15s
${setup}
workloads: [{ name: shop, publish: { routing_key: orders, via: [mq3, mq1], rate: 1/s, stop: 30s } }]
chaos: [${steps.map((step) => `{ ${step} }`).join(', ')}]
`;
  return loadText('roles.yaml', text)[0]!;
}

const run = (setup: string, ...steps: readonly string[]): RunResult => simulate(load(setup, ...steps)).result;

function listNodes({ timeline }: RunResult, ...events: readonly string[]): readonly unknown[] {
  return timeline.filter(({ event, time }) => events.includes(event) && time > 0).map(({ node }) => node);
}

describe('the leader and then its successor', () => {
  test.each([
    ['mirrored', MIRRORED],
    ['quorum', QUORUM],
    ['stream', STREAM],
  ])('are killed and restarted: %s', (_, setup) => {
    for (const seed of [1, 2, 3]) {
      const scenario = load(setup, 'at: 2s, kill: { leader_of: orders }, for: 5s, every: 20s, repeat: 2');
      const { result } = simulate({ ...scenario, seed });
      const [successor] = listNodes(result, 'queue_promoted', 'leader_elected');
      expect(result.failures).toEqual([]);
      expect(listNodes(result, 'node_killed')).toEqual(['mq2', successor]);
      expect(listNodes(result, 'node_started')).toEqual(['mq2', successor]);
    }
  });

  test('are each started once if only the successor is killed with `for`', () => {
    const result = run(
      MIRRORED,
      'at: 2s, kill: { leader_of: orders }',
      'at: 6s, kill: { leader_of: orders }, for: 2s',
      'at: 20s, start: { leader_of: orders }',
    );
    expect(listNodes(result, 'node_killed')).toHaveLength(2);
    expect(listNodes(result, 'node_started')).toEqual(listNodes(result, 'node_killed').toReversed());
  });

  test('are started again in the reverse order', () => {
    const result = run(
      MIRRORED,
      'at: 2s, kill: { leader_of: orders }',
      'after: { event: queue_promoted, plus: 1s }, kill: { leader_of: orders }',
      'at: 10s, start: { leader_of: orders }',
      'at: 20s, start: { leader_of: orders }',
    );
    expect(listNodes(result, 'node_killed')).toHaveLength(2);
    expect(listNodes(result, 'node_started')).toEqual(listNodes(result, 'node_killed').toReversed());
  });
});

test.each([
  ['power_off: { follower_of: orders }, for: 5s', 'power off mq1'],
  ['freeze: { node_of: shop }, for: 1s', 'freeze mq3 for 1 s'],
  ['kill: { leader_of: metadata_store }', 'kill mq1'],
  ['kill: [mq1, { follower_of: metadata_store }]', 'kill mq1, mq2'],
  ['partition: { leader_of: orders }', 'partition: mq2 | mq1 mq3'],
  ['partition: [[{ leader_of: orders }, mq1], [mq2, mq3]]', 'partition: mq2 mq1 | mq3'],
  ['cut: [mq1, { follower_of: orders }]', 'cut the link between mq1 and mq3'],
  ['drop: { from: { leader_of: orders }, to: mq1, loss: 1% }', 'loss of 1 % from mq2 to mq1'],
  ['rabbitmqctl: stop_app, on: { leader_of: orders }', 'rabbitmqctl stop_app on mq2'],
  ['stop_member: { queue: orders, on: { leader_of: orders } }', 'stop the member of orders on mq2'],
])('%s', (step, label) => {
  const { faults } = simulate(load(QUORUM, `at: 2s, ${step}`), { forReport: true }).report!('');
  expect(faults.map((fault) => fault.label)).toEqual([label]);
});

test.each([
  ['[mq1, mq3]', 'A network partition isolated mq2'],
  ['[mq1]', 'A partial partition separated mq2 from mq1'],
  ['[{ follower_of: orders }]', 'A partial partition separated mq2 from mq1'],
])('the node that holds a role decides whether a partition from %s is partial', (others, past) => {
  const step = `at: 2s, partition: [[{ leader_of: orders }], ${others}]`;
  const { faults } = simulate(load(QUORUM, step), { forReport: true }).report!('');
  expect(faults.map((fault) => fault.past)).toEqual([past]);
});

test.each([
  [CLASSIC, 'kill: mq2', 'kill: { leader_of: orders }', 'none at 0:20'],
  [CLASSIC, 'freeze: mq1, for: 1s', 'kill: { follower_of: orders }', 'none at 0:20'],
  [MIRRORED, 'partition: [mq2]', 'kill: { leader_of: orders }', /^mq\d and mq\d at 0:20$/],
  [
    CLASSIC,
    'freeze: mq1, for: 1s',
    'cut: [mq2, { leader_of: orders }]',
    'mq2 as the leader of orders at 0:20',
  ],
  [CLASSIC, 'kill: [mq1, mq3]', 'kill: { node_of: shop }', 'none at 0:20'],
])(
  'a step without its one node fails the run, and the answer says so: %#',
  (setup, first, second, observed) => {
    const result = run(setup, `at: 2s, ${first}`, `at: 20s, ${second}`);
    expect(result.verdict).toBe('failed');
    expect(result.failures).toHaveLength(1);
    expect(result.failures[0]!.observed).toMatch(observed);
    expect(result.answer.caveats.join(' ')).toContain('The step at 0:20 did not run');
    expect(missesFault(result, { failures: [] })).toBe(true);
  },
);

test('a node can be started by its name after a role has hit it', () => {
  const result = run(QUORUM, 'at: 2s, kill: { leader_of: orders }', 'at: 5s, start: [mq1, mq2, mq3]');
  expect(listNodes(result, 'node_started')).toEqual(['mq2']);
});

test('a real cluster refuses the roles that only the simulator can look up', () => {
  const findObstacle = (step: string) => findExternalObstacle(load(QUORUM, `at: 1s, ${step}`).chaos[0]!);
  expect(findObstacle('kill: { leader_of: orders }')).toContain('leader of orders');
  expect(findObstacle('kill: { node_of: shop }, for: 5s')).toBeNull();
});

test('groups in links stand for every link from one group to another', () => {
  const { links } = load(`${QUORUM}\nlinks: [{ between: [[mq1], [mq2, mq3]], latency: 20ms }]`);
  expect(links.at(-1)!.pairs.map((pair) => pair.join('-'))).toEqual(['mq1-mq2', 'mq1-mq3']);
});

function listProblems(setup: string, step: string): string {
  try {
    load(setup, `at: 1s, ${step}`);
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return error.problems.map(({ line, message, hint }) => `${line}: ${message}: ${hint}`).join('\n');
  }
  return 'accepted';
}

test('mistakes get a line and a hint', () => {
  const steps = [
    'kill: leader',
    'kill: orders',
    'kill: { leader: orders }',
    'kill: { leader_of: order }',
    'kill: { leader_of: metadata }',
    'kill: { leader_of: metadata_store }',
    'kill: { node_of: shops }',
    'kill: { node_of: orders }',
    'kill: { leader_of: orders, node_of: shop }',
    'kill: {}',
    'partition: [{ follower: orders }]',
    'cut: [mq1, { leader_of: 5 }]',
    'kill: mq1, for: 30',
    'pause: mq1, for: 10s',
    'delay: { between: [[mq1], [mq2, mq1]], latency: 1s }',
  ];
  const groups = ['[[mq1], [mq1, mq2]]', '[[mq1, mq2]]', '[[mq1], [mq2, mq4]]', '[[mq1], []]'];
  expect([
    ...steps.map((step) => `${step}  ${listProblems(CLASSIC, step)}`),
    ...groups.map(
      (each) =>
        `${each}  ${listProblems(`${CLASSIC}\nlinks: [{ between: ${each}, loss: 1% }]`, 'kill: mq1')}`,
    ),
  ]).toMatchInlineSnapshot(`
    [
      "kill: leader  8: unknown node "leader": write { leader_of: orders }",
      "kill: orders  8: unknown node "orders": for the node of its leader, write { leader_of: orders }",
      "kill: { leader: orders }  8: unknown key "leader": did you mean "leader_of" (a queue or stream, or "metadata_store": the node of its leader)?",
      "kill: { leader_of: order }  8: unknown queue "order": did you mean "orders"?",
      "kill: { leader_of: metadata }  8: unknown queue "metadata": write metadata_store",
      "kill: { leader_of: metadata_store }  8: this cluster uses Mnesia, which has no leader: name a node or a queue, or set metadata_store: khepri",
      "kill: { node_of: shops }  8: unknown workload "shops": did you mean "shop"?",
      "kill: { node_of: orders }  8: unknown workload "orders": "orders" is a queue: write { leader_of: orders }",
      "kill: { leader_of: orders, node_of: shop }  8: expected one role: { leader_of: QUEUE }, { follower_of: QUEUE } or { node_of: CLIENT }: "kill" kills the process ("kill -9"); peers see its connections close immediately:
        { at: 20s, kill: mq1, for: 30s }",
      "kill: {}  8: expected one role: { leader_of: QUEUE }, { follower_of: QUEUE } or { node_of: CLIENT }: "kill" kills the process ("kill -9"); peers see its connections close immediately:
        { at: 20s, kill: mq1, for: 30s }",
      "partition: [{ follower: orders }]  8: unknown key "follower": did you mean "follower_of" (a queue or stream, or "metadata_store": the node of a follower, or of the oldest mirror)?",
      "cut: [mq1, { leader_of: 5 }]  8: expected a string, not 5: add quotes to make it a string",
      "kill: mq1, for: 30  8: expected a time such as 250ms, 8s, 2m or 1h, but 30 has no unit: undefined",
      "pause: mq1, for: 10s  8: expected a time such as 250ms, 8s, 2m or 1h, not "mq1": did you mean "freeze" (freezes the process ("SIGSTOP"); its connections stay open)?",
      "delay: { between: [[mq1], [mq2, mq1]], latency: 1s }  8: a node can be in only one group: undefined",
      "[[mq1], [mq1, mq2]]  7: a node can be in only one group: undefined",
      "[[mq1, mq2]]  7: expected two nodes, or groups of nodes: write [a, b], or [[a], [b, c]]",
      "[[mq1], [mq2, mq4]]  7: unknown node "mq4": did you mean "mq1"?",
      "[[mq1], []]  7: the list must not be empty: about "between" (two nodes or proxies, or groups such as "[[a, b], [c, d]]" for every link from one group to another)",
    ]
  `);
});
