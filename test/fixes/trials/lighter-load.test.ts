// Lighter traffic reaches a limit when the real traffic does.
import { expect, test } from 'vitest';
import { formatChange } from '../../../sim/fixes/edits/change.ts';
import { reread } from '../../../sim/fixes/edits/reread.ts';
import { planLighterLoad } from '../../../sim/fixes/trials/lighter-load.ts';
import { loadText, simulate } from '../../simulation.ts';

const load = ({ queue = '', more = '', consume = '', nodes = '[n1]' }) =>
  loadText(
    'load.yaml',
    `name: load
nodes: ${nodes}
queues: [{ name: tiles, ${queue} }]
workloads:
  - { name: survey, publish: { routing_key: tiles, rate: 200/s, body: 10kB, stop: 30s } }
  - { name: painter, consume: { queue: tiles, ${consume} } }
${more}`,
  )[0]!;
const LIMITED = 'arguments: { x-max-length: 4000 }';

function lighten(scenario: ReturnType<typeof load>) {
  const { rates, lowerLimits } = planLighterLoad(scenario, () => 1);
  return [...rates, ...lowerLimits(scenario)];
}

test.each([
  ['no limit', {}, 'rate=1/s'],
  ['a limit out of reach', { queue: 'arguments: { x-max-length: 9000000 }' }, 'rate=1/s'],
  ['a length limit', { queue: LIMITED }, 'rate=2.5/s x-max-length=50'],
  [
    'a byte limit in a policy',
    { more: 'policies: [{ name: cap, pattern: ".*", definition: { max-length-bytes: 200000000 } }]' },
    'rate=1/s max-length-bytes=1000000',
  ],
  ['a small limit', { queue: 'arguments: { x-max-length: 40 }' }, ''],
  ['a limit and a backlog', { queue: `${LIMITED}, backlog: 3000` }, ''],
  ['a limit and slow handlers', { queue: LIMITED, consume: 'processing_time: 10ms' }, ''],
  ['a small disk', { nodes: '[{ name: n1, disk: 500MB }]' }, ''],
])('the changes for %s', (_, parts, changes) => {
  const keys = lighten(load(parts)).map((change) =>
    formatChange({ ...change, path: change.path.split('.').at(-1)! }),
  );
  expect(keys.join(' ')).toBe(changes);
});

test('a limit that a fix has raised is lowered from its new value', () => {
  const scenario = load({ queue: LIMITED });
  const path = 'queues.tiles.arguments.x-max-length';
  const fixed = reread(scenario, [{ path, value: 8000 }]);
  expect(planLighterLoad(scenario, () => 1).lowerLimits(fixed)).toEqual([{ path, value: 100 }]);
});

test.each([
  ['18s', false],
  ['23s', true],
])(
  'the real traffic fills the queue in 20 s, so a consumer that starts after %s sees drops: %s',
  (start, drops) => {
    const scenario = load({ queue: LIMITED, consume: `start: ${start}` });
    expect(simulate(reread(scenario, lighten(scenario))).result.messages.dropped_by_limit > 0).toBe(drops);
  },
);
