// The faults and the traffic of a map depend only on the set of configurations.
import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { concerns, planColumns, findUnmappedRace } from '../../../sim/commands/run/map/plan-columns.ts';
import { stageLength } from '../../../sim/commands/run/map/stage-length.ts';
import { reread } from '../../../sim/fixes/edits/reread.ts';

function load({
  length = '50s',
  stop = '2m',
  rate = 10,
  matrix = 'net_ticktime: [20s, 60s]',
  more = '',
} = {}) {
  return parse(`name: plan
nodes: [a, b, c]
queues: [{ name: q }]
workloads: [{ name: web, publish: { routing_key: q, rate: ${rate}/s, stop: ${stop} } }]
chaos: [{ at: 10s, partition: [a], for: ${length} }${more}]
matrix: { ${matrix} }
`);
}

test('there is a brief fault, the window of each tick time, and a long fault with the written traffic', () => {
  const columns = planColumns(load(), 'all_but_longest')!;
  expect(columns.map(({ seconds }) => seconds)).toEqual([7, 20, 23, 60, 68, 150]);
  expect(columns.filter(({ hasLightTraffic }) => !hasLightTraffic)).toEqual(columns.slice(-1));
  expect(planColumns(load({ length: '9m', matrix: 'net_ticktime: [60s, 20s]' }), 'all_but_longest')).toEqual(
    columns,
  );
});

test('a length that is aimed at one tick time does not concern a configuration with another', () => {
  const scenarios = load();
  const columns = planColumns(scenarios, 'none')!;
  expect(
    scenarios.map((scenario) =>
      columns.filter((each) => concerns(each, scenario)).map(({ seconds }) => seconds),
    ),
  ).toEqual([
    [7, 20, 23, 150],
    [7, 60, 68, 150],
  ]);
});

test.each(['5s', '60s', '9m'])('a run of the map is the same if the fault is written with %s', (length) => {
  const [scenario] = load({ length, stop: length === '9m' ? '10m' : '30s' });
  expect(reread(scenario!, stageLength(scenario!, 60_000_000, true)!)).toMatchObject({
    chaos: [{ forUs: 60_000_000 }],
    workloads: [{ stopUs: 110_000_000, ratePerSecond: 1 }],
  });
});

test('a large matrix loses lengths, but no tick time its window', () => {
  const matrix = 'net_ticktime: [20s, 60s], config.heartbeat: [5, 10, 15, 20, 30, 40, 50, 60]';
  expect(planColumns(load({ matrix }), 'all_but_longest')!.map(({ seconds }) => seconds)).toEqual([
    7, 20, 60, 150,
  ]);
});

test('a window that a later step rules out is known to be missing', () => {
  const scenarios = load({ more: ', { at: 50s, kill: b }' });
  const columns = planColumns(scenarios, 'all_but_longest')!;
  expect(scenarios.map((each) => findUnmappedRace(each, columns)?.seconds)).toEqual([20, undefined]);
});

test('a matrix that varies the length has no map', () => {
  expect(planColumns(load({ matrix: 'chaos.0.for: [5s, 50s]' }), 'all')).toBeNull();
});

test('traffic that is too heavy to repeat costs no length and no seed if all columns are light', () => {
  expect(planColumns(load({ rate: 5_000 }), 'all_but_longest')).toBeNull();
  expect(planColumns(load({ rate: 5_000 }), 'all')).toEqual(
    planColumns(load(), 'all_but_longest')!.map((column) => ({ ...column, hasLightTraffic: true })),
  );
});
