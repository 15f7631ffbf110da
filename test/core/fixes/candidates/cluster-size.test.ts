// More nodes come with their replicas and zones.
import { expect, test } from 'vitest';
import { parse } from '../../../../sim/app/api/index.ts';
import { growCluster, splitsEvenly } from '../../../../sim/core/fixes/candidates/cluster-size.ts';
import { reread } from '../../../../sim/core/fixes/edits/reread.ts';
import { selectFixFaults, selectStepFaults } from '../../../../sim/core/faults/selections/fixes.ts';

const load = (text: string) => parse(`name: size\n${text}`)[0]!;

function grow(text: string, least?: number) {
  const scenario = load(text);
  return reread(scenario, growCluster(scenario, least)!.changes);
}

test.each([
  ['partition: [a, b]', true],
  ['kill: [a, c]', true],
  ['partition: [a]', false],
  ['power_off: a', false],
  ['cut: [a, b]', false],
])('whether %s takes half of four nodes', (fault, isEven) => {
  expect(splitsEvenly(load(`nodes: [a, b, c, d]\nchaos: [{ at: 5s, ${fault} }]`))).toBe(isEven);
});

test('a fifth node gives every quorum queue five replicas', () => {
  const { topology } = grow('nodes: [a, b, c, d]\nqueues: [{ name: q, type: quorum }, { name: plain }]');
  expect(topology.queues.map((queue) => queue.arguments['x-quorum-initial-group-size'])).toEqual([
    5,
    undefined,
  ]);
});

test.each([
  [['east', 'west'], 3, ['tiebreaker']],
  [['east', 'east', 'west', 'west'], 5, ['tiebreaker']],
  [['east', 'west', 'north'], 5, ['east', 'west']],
])('nodes in %j keep their zones, and %i get a majority without any one', (zones, size, added) => {
  const written = zones.map((zone, nth) => `n${nth + 1}: { zone: ${zone} }`);
  expect(grow(`nodes: { ${written.join(', ')} }`, size).nodes.map(({ zone }) => zone)).toEqual([
    ...zones,
    ...added,
  ]);
});

test.each([
  ['[a, b]', 'partition: [a]', { groups: [['a'], ['b', 'node3']] }],
  [
    '[a, b]',
    'partition: [[a, b], [reader]]',
    { groups: [['a', 'b', 'node3'], []], clients: [[], ['reader']] },
  ],
  ['[a, b]', 'cut: [a, b]', { sides: { groups: [['a'], ['b', 'node3']] } }],
  ['[a, b]', 'rolling_restart: [b, a]', { nodes: ['b', 'a', 'node3'] }],
  ['[a, b]', 'power_off: [a, b], for: 5s', { nodes: ['a', 'b', 'node3'] }],
  ['[a, b]', 'kill: [a, b] }, { at: 8s, start: a }, { at: 9s, start: b', { nodes: ['a', 'b'] }],
  ['[a, b]', 'kill: a', { nodes: ['a'] }],
  ['[a]', 'kill: a', { nodes: ['a'] }],
])('a larger cluster than %s meets the same fault: %s', (nodes, fault, action) => {
  const { chaos } = grow(`nodes: ${nodes}
queues: [{ name: q }]
workloads: [{ name: reader, consume: { queue: q } }]
chaos: [{ at: 5s, ${fault} }]`);
  expect(chaos[0]!.action).toMatchObject(action);
});

test('a new node bridges none of the partitions that test a fix', () => {
  const scenario = load('nodes: [a, b]');
  const { changes } = growCluster(scenario)!;
  const partitions = [...selectStepFaults(scenario, ['a']), ...selectFixFaults(scenario, scenario, 'a')]
    .flatMap(
      ({ listSteps }) => reread(scenario, [...changes, { path: 'chaos', value: listSteps(scenario) }]).chaos,
    )
    .map(({ action }) => action)
    .filter(({ verb }) => verb === 'partition' || verb === 'cut');
  const isolation = { verb: 'partition', groups: [['a'], ['b', 'node3']] };
  expect(partitions).toEqual([isolation, isolation]);
});
