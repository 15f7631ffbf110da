// Links have directions, steps can repeat, and a partition can isolate a node or a whole site.
import { describe, expect, test } from 'vitest';
import { createLinkLookup } from '../../sim/engine/run/topology.ts';
import { separateOwnFaults } from '../../sim/commands/find/own-faults.ts';
import { reread } from '../../sim/fixes/edits/reread.ts';
import { listVariations, moveToOtherNodes } from '../../sim/fixes/trials/variations.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { fillRoles } from '../../sim/scenario/chaos/action-nodes.ts';
import type { ChaosTarget, DirectedLink, RunningStep } from '../../sim/scenario/chaos/target.ts';
import { getVerb } from '../../sim/scenario/chaos/verbs.ts';
import { loadText, simulate } from '../simulation.ts';
import { loaded, reported } from './a-file.ts';

const head = `name: t
nodes: [a, b, c]
queues: [{ name: q, declare_on: a }]
workloads:
  - { name: near, publish: { routing_key: q, via: a, rate: 5/s, stop: 4s, confirms: true } }
  - { name: far, count: 2, publish: { routing_key: q, via: a, rate: 5/s, stop: 4s, confirms: true } }
settle: 2s
`;

const loadSteps = (...steps: readonly string[]): Scenario =>
  loaded(`${head}chaos:\n${steps.map((step) => `  - { ${step} }\n`).join('')}`);

const listTimes = ({ chaos }: Scenario): readonly (readonly (number | null)[])[] =>
  chaos.map(({ when, forUs }) => [when.kind === 'at' ? when.atUs / 1e6 : null, forUs && forUs / 1e6]);

function listWaits(scenario: Scenario): readonly number[] {
  const { by_workload: workloads } = simulate(scenario, { seed: 1 }).result;
  return ['near', 'far.1'].map((name) => Math.round(workloads[name]!['longest_without_confirm'] ?? 0));
}

describe('directions', () => {
  test('a row of links with from and to leaves the way back alone', () => {
    const rows = `links:
  - { latency: 1ms }
  - { from: a, to: b, latency: 9ms, jitter: 2ms, loss: 10%, bandwidth: 1Mbit }
  - { from: a, clients: { latency: 5ms } }
  - { to: a, clients: { latency: 7ms } }
`;
    const link = createLinkLookup(loaded(head + rows));
    expect(link('a', 'b')).toMatchObject({ jitterUs: 2_000, loss: 0.1, bandwidthBps: 1_000_000 });
    expect(link('b', 'a')).toEqual(link('a', 'c'));
    const ways = [link('a', 'b'), link('b', 'a'), link('a', 'client-near'), link('client-near', 'a')];
    expect(ways.map(({ latency }) => latency.medianUs)).toEqual([9_000, 1_000, 5_000, 7_000]);
  });

  test('a throttle slows the messages only in the direction in which they flow', () => {
    const measureWait = (ends: string): number => {
      const text = `${head.replaceAll('via: a,', 'via: b, body: 20kB,')}chaos: [{ at: 1s, throttle: { ${ends}, bandwidth: 200kbit }, for: 3s }]`;
      return listWaits(loaded(text))[0]!;
    };
    expect(measureWait('from: b, to: a')).toBeGreaterThanOrEqual(2);
    expect(measureWait('from: a, to: b')).toBe(0);
  });
});

describe('repeats', () => {
  const flap = 'at: 1s, cut: [a, b], for: 1s, every: 3s, repeat: 3';

  test('a matrix varies the period', () => {
    const cells = loadText('t.yaml', `${head}chaos: [{ ${flap} }]\nmatrix: { chaos.0.every: [2s, 5s] }`);
    expect(cells.map((cell) => listTimes(cell).map(([atS]) => atS))).toEqual([
      [1, 3, 5],
      [1, 6, 11],
    ]);
  });

  test('a step that waits for an event repeats from that event, and the next step waits from its first time', () => {
    const scenario = loadSteps(
      'at: 1s, kill: c',
      'after: { event: nodedown, plus: 1s }, cut: [a, b], for: 1s, every: 10s, repeat: 3',
      'after: { event: node_started }, freeze_client: near, for: 1s',
      'at: 2.5s, start: c',
    );
    const { faults = [], result } = simulate(scenario, { seed: 1 });
    const listStarts = (step: number): readonly number[] =>
      faults.flatMap(({ fault }) =>
        fault!.line === scenario.chaos[0]!.line + step ? Math.round(fault!.time) : [],
      );
    expect(listStarts(1)).toEqual([2, 12, 22]);
    const started = result.timeline.findLast(({ event }) => event === 'node_started')!;
    expect(listStarts(2)).toEqual([Math.round(started.time)]);
  });

  test('the check of a fix with a longer fault prolongs each repetition, and keeps the pauses', () => {
    const scenario = loadSteps(
      'at: 1s, freeze_client: near, for: 1s, every: 3s, repeat: 3',
      'at: 9s, kill: c',
    );
    const { changes } = listVariations(scenario, undefined).find(({ kind }) => kind === 'longer_fault')!;
    expect(listTimes(reread(scenario, changes))).toEqual([
      [1, 2],
      [5, 2],
      [9, 2],
      [12, null],
    ]);
  });

  test('find takes a repeated step for one step of the file', () => {
    expect(separateOwnFaults(loadSteps(flap)).written).toHaveLength(1);
  });
});

describe('partition', () => {
  test.each([
    ['a', { groups: [['a'], ['b', 'c']] }],
    ['[a]', { groups: [['a'], ['b', 'c']] }],
    ['[[a, c]]', { groups: [['a', 'c'], ['b']] }],
    ['[a, near]', { groups: [['a'], ['b', 'c']], clients: [['near'], ['far']] }],
    ['[a, far.2]', { groups: [['a'], ['b', 'c']], clients: [['far.2'], ['near', 'far.1']] }],
    ['[[a, near], [b]]', { groups: [['a'], ['b']], clients: [['near'], []], bystanders: ['c'] }],
  ])('%s has these sides', (value, sides) => {
    expect(loadSteps(`at: 1s, partition: ${value}`).chaos[0]!.action).toEqual({
      verb: 'partition',
      ...sides,
    });
  });

  test('clients reach only the nodes of their own site', () => {
    const measure = (value: string) =>
      listWaits(loadSteps(`at: 1s, partition: ${value}, for: 2s`)).map((s) => s >= 2);
    expect(measure('[a, near]')).toEqual([false, true]);
    expect(measure('[near]')).toEqual([true, false]);
  });
});

test.each([
  ['delay: { from: a, latency: 1s }', '"from" needs "to" | write between: [a, b] for both directions'],
  ['drop: { between: [a, b], to: c, loss: 1% }', '"between" and "to" cannot be used together | write'],
  ['drop: { loss: 1% }', 'no link is named | write between'],
  ['throttle: { from: a, to: a, bandwidth: 1Mbit }', 'expected two different nodes | "from" is already a'],
  ['drop: { from: a, to: d, loss: 1% }', 'unknown node "d"'],
  ['cut: [a, b], repeat: 6', '"repeat" needs a period | add one, such as every: 30s'],
  ['cut: [a, b], every: 6s', '"every" needs a count | add one, such as repeat: 5'],
  ['cut: [a, b], every: 6s, repeat: 1001', 'a step can run at most 1000 times'],
  [
    'cut: [a, b], for: 6s, every: 6s, repeat: 2',
    'never ends between repetitions | "every" counts from one start',
  ],
  ['cut: [a, b], repeat: { count: 2 }', 'expected a count: write repeat: 5, every: 30s'],
  ['partition: "a, b"', 'write several nodes as a list, such as [a, b]'],
  ['start: a, every: 6s, repeat: 9', 'before 1s'],
  ['partition: [a, b, c]', 'no node is left on the other side of this partition | write [[a], [b, c]]'],
  ['partition: [a, naer]', 'unknown node or workload "naer" | did you mean "near"?'],
  [
    'partition: [[a, far], [b, far.1]]',
    '"far.1" is already part of "far" | name the workload or its clients',
  ],
])('%s is refused at its line', (step, text) => {
  const found = reported(`${head}chaos: [{ at: 1s, ${step} }]`);
  expect(found).toEqual([expect.stringContaining(text)]);
  expect(found[0]).toMatch(/^8:/);
});

test('a description may be empty', () => {
  expect(loaded(`${head}description:\n`).description).toBe('');
});

describe.each([
  'partition: GROUPS',
  'cut: GROUPS',
  'cut_one_way: GROUPS',
  'reset: GROUPS',
  'delay: { between: GROUPS, latency: 1s }',
  'drop: { between: GROUPS, loss: 5% }',
  'throttle: { between: GROUPS, bandwidth: 1Mbit }',
])('%s', (form) => {
  const zoned = head
    .replace('[a, b, c]', '{ a: { zone: x }, b: { zone: x }, c: { zone: y } }')
    .replace('name: near,', 'name: near, zone: x,');
  const write = (groups: string): string =>
    `${zoned}chaos: [{ at: 1s, ${form.replace('GROUPS', groups)} }]\n`;
  const findHit = ({ chaos: [row] }: Scenario): readonly string[] => {
    const hit: DirectedLink[] = [];
    const add = (links: readonly DirectedLink[]) => hit.push(...links);
    const target = {
      links: { cut: add, degrade: add },
      node: (from: string) => ({ resetConnection: (to: string) => add([[from, to]]) }),
      clients: (names: readonly string[]) => names.map((name) => ({ name })),
    };
    const action = fillRoles(
      row!.action,
      new Map(row!.text.includes('leader') ? [['leader of q', 'c']] : []),
    )!;
    getVerb(action).begin(
      action,
      target as unknown as ChaosTarget,
      { report() {} } as unknown as RunningStep,
    );
    return hit.map(String).toSorted();
  };

  test.each([
    '[[a, b], [c]]',
    '[c, [a, b]]',
    '[{ zone: x }, { zone: y }]',
    '[c, { zone: x }]',
    ...(form.startsWith('cut_one_way') ? [] : ['[[a], [b], [c]]']),
    ...(/^(?:cut_one_way|partition)/.test(form) ? [] : ['all', '[a, b, c]']),
  ])('hits the links that %s names under links', (groups) => {
    const scenario = loaded(`${write(groups)}links: [{ between: ${groups}, latency: 1ms }]`);
    const pairs = scenario.links
      .at(-1)!
      .pairs.filter((pair) => !form.startsWith('reset') || !pair.includes('client-near'));
    const back = /^(?:cut_one_way|reset)/.test(form) ? [] : pairs.map((pair) => pair.toReversed());
    expect(findHit(scenario)).toEqual([...pairs, ...back].map(String).toSorted());
  });

  test('takes a role out of the other group', () => {
    expect(findHit(loaded(write('[{ leader_of: q }, [a, b, c]]')))).toEqual(
      findHit(loaded(write('[c, [a, b]]'))),
    );
  });

  test('keeps its groups when it is tried on another node', () => {
    const scenario = loaded(write('[c, [a, b]]'));
    const { changes } = moveToOtherNodes(scenario)[0]!;
    expect(findHit(reread(scenario, changes))).toEqual(findHit(loaded(write('[a, [c, b]]'))));
  });

  test.each([
    ['[a, [b, d]]', /unknown node.* "d"/],
    ['[a, { zone: z }]', /unknown zone "z"/],
    ['[a, { zone: x }]', /only one group|"a"/],
  ])('refuses %s', (groups, problem) => {
    expect(reported(write(groups))).toEqual([expect.stringMatching(problem)]);
  });
});
