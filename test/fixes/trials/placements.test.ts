// Promise: a fault is tried wherever clients or leaders differ, and nowhere twice.
import { expect, test } from 'vitest';
import { reread } from '../../../sim/fixes/edits/reread.ts';
import { moveToOtherNodes } from '../../../sim/fixes/trials/variations.ts';
import { loadText } from '../../simulation.ts';
import { describePlacement } from '../../../sim/output/advice/case-names.ts';

const ALL = '[a, b, c]';

function load({ nodes = ALL, fault = 'partition: [a]', till = ALL, packer = ALL, queue = '' }) {
  return loadText(
    'bakery.yaml',
    `name: bakery
nodes: ${nodes}
queues: [{ name: loaves, declare_on: a${queue} }]
workloads:
  - { name: till, publish: { routing_key: loaves, rate: 1/s, stop: 9s, via: ${till} } }
  - { name: packer, consume: { queue: loaves, via: ${packer} } }
chaos: [{ at: 1s, ${fault}, for: 5s }]
`,
  )[0]!;
}

const APART = 'with "packer" connected to b';
const FIVE = '[a, b, c, d, e]';

test.each<[string, Parameters<typeof load>[0], readonly string[]]>([
  ['clients that share the isolated node', {}, [APART, 'on b']],
  ['clients that share the killed node', { fault: 'kill: a' }, [APART, 'on b']],
  ['clients that share a spared node', { fault: 'partition: [c]' }, ['on a', `on a ${APART}`]],
  ['clients that are apart', { packer: '[c, a]' }, ['on c', 'on b']],
  ['a consumer with one address', { packer: 'a' }, ['with "till" connected to b', 'on b']],
  ['clients with one address', { till: 'a', packer: 'a', nodes: FIVE }, ['on b']],
  ['a library that shuffles', { till: 'a', packer: `${ALL}, client: java` }, ['on b', 'on c']],
  [
    'a leader locator',
    {
      till: 'a',
      packer: 'a',
      nodes: FIVE,
      queue: ', type: quorum, arguments: { x-queue-leader-locator: balanced }',
    },
    ['on b', 'on c', 'on d'],
  ],
  ['the only partition of two nodes', { nodes: '[a, b]', till: 'a', packer: 'b' }, []],
  ['two nodes that share their clients', { nodes: '[a, b]', till: 'a', packer: '[a, b]' }, [APART]],
  [
    'a minority whose second node has the clients',
    { nodes: FIVE, till: 'b', packer: 'b', fault: 'partition: [[a, b], [c, d, e]]' },
    ['on c', 'on d'],
  ],
])('%s', (_, setup, expected) => {
  const scenario = load(setup);
  const placements = moveToOtherNodes(scenario);
  expect(placements.map(({ where }) => describePlacement(where))).toEqual(expected);
  const forms = [[], ...placements.map(({ changes }) => changes)].map((changes) => {
    const { chaos, workloads } = reread(scenario, changes);
    return JSON.stringify([chaos.map(({ action }) => action), workloads.map(({ via }) => via)]);
  });
  expect(new Set(forms).size).toBe(forms.length);
});

test('a client that is moved keeps the addresses that a fix has given it', () => {
  const [apart] = moveToOtherNodes(load({ packer: '[a, b]' }));
  expect(apart!.place(load({}))).toEqual([{ path: 'workloads.packer.consume.via', value: ['b', 'c', 'a'] }]);
});
