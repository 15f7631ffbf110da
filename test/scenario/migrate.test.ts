// Promise: a scenario of an earlier release still loads, with all that it meant. `test/tools/serve/replay.test.ts` and
// `test/app/cli/test/released-baselines.scenarios.push.test.ts` open the stored files of 2.2.0.
import { describe, expect, test } from 'vitest';
import { seedNemesesByLine } from '../../sim/scenario/migrate.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { ScenarioError } from '../../sim/scenario/problem.ts';
import { loadText, simulate } from '../simulation.ts';

const load = (text: string): Scenario => loadText('old.yaml', text)[0]!;

describe('a file that init wrote without `assumed`', () => {
  const HEADER = '# Written by watership init from compose.yaml.\n';
  const GUESSED = `name: kiln
rabbitmq: "4.2" # assumed
nodes: [assumed-node]
queues: [{ name: assumed-queue }]
workloads:
  - { name: tile-consumer, consume: { queue: assumed-queue } }
`;

  test('still has its guesses', () => {
    expect(load(HEADER + GUESSED).assumed).toEqual([
      'the RabbitMQ version',
      'a single node',
      'queue "assumed-queue" and its type',
      expect.stringMatching(/^the clients /),
    ]);
  });

  test('has none once it has the key, or without the comment of init', () => {
    expect(load(`${HEADER}${GUESSED}assumed: []\n`).assumed).toBeUndefined();
    expect(load(GUESSED).assumed).toBeUndefined();
  });

  test('marks the example queue that init wrote without definitions', () => {
    const queue = '{ name: orders, durable: true, arguments: { x-queue-type: quorum } }';
    expect(load(`${HEADER}name: cluster\nnodes: [mq1]\nqueues:\n  - ${queue}\n`).assumed).toEqual([
      expect.stringContaining('queue "orders"'),
    ]);
  });
});

describe('a file that scales another workload', () => {
  const scale = (step: string): string => `name: scaled
rabbitmq: "4.2"
nodes: { kind: StatefulSet, name: mq, replicas: 1 }
chaos:
  - { at: 1s, kubectl: scale deployment/printer --replicas=3 }
  - { at: 2s, ${step} }
settle: 5s
`;
  const listNodes = ({ nodes }: Scenario) => nodes.map(({ name }) => name);

  test('keeps the pods that it names', () => {
    const scenario = load(scale('kubectl: delete pod mq-1'));
    expect(listNodes(scenario)).toEqual(['mq-0', 'mq-1']);
  });

  test('gets no pod that it does not name', () => {
    expect(listNodes(load(scale('kubectl: delete pod mq-0')))).toEqual(['mq-0']);
  });

  test('cannot name a pod that never existed', () => {
    expect(() => load(scale('kubectl: delete pod mq-3'))).toThrow(ScenarioError);
  });
});

test('the line of a nemesis only changes its faults in the replay of an old recording', () => {
  const text = `name: monkey
nodes: [a, b, c]
chaos:
  - { at: 0s, nemesis: { kinds: [kill], every: 5s, lasting: [1s, 3s], until: 12s } }
settle: 1s
`;
  const [first, moved] = [load(text), load(`\n${text}`)];
  const hash = (scenario: Scenario): string => simulate(scenario).result.trace_hash;
  expect(hash(moved)).toBe(hash(first));
  expect(hash(seedNemesesByLine(moved))).not.toBe(hash(seedNemesesByLine(first)));
});
