// More nodes come with their replicas and zones.
import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { listGrownQueues, listMigrations } from '../../../sim/fixes/advice/migrations.ts';
import { growCluster, growQueue, splitsEvenly } from '../../../sim/fixes/candidates/cluster-size.ts';
import { type Edits, listChanges } from '../../../sim/fixes/edits/edit.ts';
import { reread } from '../../../sim/fixes/edits/reread.ts';
import { selectStepFaults } from '../../../sim/faults/selections/fixes.ts';
import { listEdits } from '../../../sim/fixes/candidates/setting-edits.ts';
import { listSites } from '../../../sim/fixes/edits/sites.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { listLines } from '../../../sim/output/fix-text/edit-lines.ts';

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
  const partitions = selectStepFaults(scenario, ['a'])
    .flatMap(
      ({ listSteps }) => reread(scenario, [...changes, { path: 'chaos', value: listSteps(scenario) }]).chaos,
    )
    .map(({ action }) => action)
    .filter(({ verb }) => verb === 'partition' || verb === 'cut');
  const isolation = { verb: 'partition', groups: [['a'], ['b', 'node3']] };
  expect(partitions).toEqual([isolation]);
});

test.each([
  ['[mq1, mq2]', 'mq3'],
  ['[oslo1, oslo2, rome1, rome2]', 'tiebreaker'],
  ['[left, right]', 'node3'],
])('%s is joined by %s', (nodes, name) => {
  expect(grow(`nodes: ${nodes}`).nodes.at(-1)!.name).toBe(name);
});

test.each([
  ['[oslo1, oslo2, rome1, rome2]', '[[oslo1, oslo2], [rome1, rome2]]'],
  ['{ n1: { zone: oslo }, n2: { zone: rome } }', '[{ zone: oslo }, { zone: rome }]'],
])('a third site is as far from %s as they are from each other', (nodes, between) => {
  const grown = grow(`nodes: ${nodes}\nlinks: [{ between: ${between}, latency: 21ms }]`);
  const [added, ...others] = grown.nodes.map(({ name }) => name).toReversed();
  const findLatency = (other: string) =>
    grown.links.findLast(({ pairs }) => pairs.some((pair) => pair.includes(added!) && pair.includes(other)))!
      .latency;
  expect(others.map(findLatency)).toEqual(others.map(() => ({ kind: 'fixed', us: 21_000 })));
});

test.each([
  ['3.11', false],
  ['3.13', false],
  ['4.2', true],
])('on %s, the lines form the cluster in the way that was tested', (version, discovers) => {
  const edit = growCluster(load(`rabbitmq: "${version}"\nnodes: [a]`))!;
  const count = (pattern: RegExp) => listLines([edit]).filter(({ text }) => pattern.test(text)).length;
  expect({
    tested: edit.changes.filter(({ path }) => path.includes('cluster_formation')).length,
    printed: count(/^cluster_formation/),
    joins: count(/join_cluster rabbit@a /),
  }).toEqual(discovers ? { tested: 4, printed: 4, joins: 0 } : { tested: 0, printed: 0, joins: 2 });
});

const addNodes = (scenario: Scenario): Edits => [growCluster(scenario)!];
const addReplicas = (scenario: Scenario): Edits => [growQueue(scenario, scenario.topology.queues[0]!)!];
const raiseGroupSize = (scenario: Scenario): Edits =>
  listSites(scenario, [])
    .filter(({ path }) => path.endsWith('x-quorum-initial-group-size'))
    .flatMap((site) => listEdits(site).edits.slice(0, 1));
const growOn = (nodes: string, options = '') =>
  nodes.split(' ').map((node) => `rabbitmq-queues grow rabbit@${node} all${options}`);
const ONLY_FEES = ` --vhost-pattern '^/$' --queue-pattern '^fees$'`;
const UNREPLICATED = 'type: quorum, arguments: { x-quorum-initial-group-size: 1 }';

test.each([
  ['a, b', 'type: quorum', addNodes, growOn('a b node3')],
  ['a, b', `type: quorum }, { name: scratch, ${UNREPLICATED}`, addNodes, growOn('a b node3', ONLY_FEES)],
  ['a, b, c, d', 'type: quorum', addNodes, growOn('a b c d node5')],
  ['a, b, c, d, e', 'type: quorum', addReplicas, growOn('a b c d e', ONLY_FEES)],
  ['a, b, c', UNREPLICATED, raiseGroupSize, growOn('a b c', ONLY_FEES)],
  [
    'a, b, c, d, e, f',
    'type: quorum',
    addNodes,
    ['# until it has 5 replicas: rabbitmq-queues add_member fees NODE'],
  ],
])('on %s, a queue with %s grows online', (nodes, traits, offer, commands) => {
  const scenario = load(`rabbitmq: "4.2"\nnodes: [${nodes}]\nqueues: [{ name: fees, ${traits} }]`);
  const edits = offer(scenario);
  const fixed = reread(scenario, listChanges(edits));
  const lines = listLines(edits).filter(({ place }) => place !== 'rabbitmq.conf');
  expect(lines.map(({ text }) => text)).toEqual(commands);
  expect([listMigrations(scenario, fixed), listGrownQueues(scenario, fixed)]).toEqual([[], ['fees']]);
});
