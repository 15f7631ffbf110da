import { expect, test } from 'vitest';
import { nameConfigurations } from '../../../sim/output/words/configuration-names.ts';

test.each([
  [
    'cluster_partition_handling',
    ['ignore', 'autoheal', '{"pause_if_all_down":{"nodes":["a"]}}'],
    ['ignore', 'autoheal', 'pause_if_all_down'],
  ],
  ['links.0.latency', ['5ms', '{"median":"5ms"}', null], ['latency 5ms', 'median 5ms', 'no median']],
])('a plain value of %s keeps its name beside a map', (path, values, names) => {
  expect(nameConfigurations(values.map((value) => ({ [path]: value })))).toEqual(names);
});

test('a list of plain values is named with its key', () => {
  const names = nameConfigurations([{ 'workloads.0.via': '["a"]' }, { 'workloads.0.via': '["a","b"]' }]);
  expect(names).toEqual(['via a', 'via a + b']);
});

test.each<[string, readonly unknown[], readonly string[]]>([
  [
    'chaos.0',
    [
      { at: '5s', partition: ['a'], for: '15s', every: '20s', repeat: 2 },
      { at: '5s', cut: ['a', 'b'], for: '15s' },
    ],
    ['partition a for 15s every 20s repeat 2', 'cut a + b for 15s'],
  ],
  [
    'chaos.1',
    [
      { at: '5s', kill: 'a' },
      { at: '9s', kill: 'a' },
    ],
    ['at 5s kill a', 'at 9s kill a'],
  ],
  [
    'chaos',
    [
      [],
      [
        { at: '1s', partition: [['a'], ['b', 'c']] },
        { at: '2s', kill: 'c' },
      ],
    ],
    ['no fault', 'partition a | b + c, kill c'],
  ],
  [
    'chaos',
    [
      [{ at: '1s', kill: 'a' }],
      [
        { at: '1s', kill: 'a' },
        { at: '2s', kill: 'b' },
      ],
    ],
    ['no further fault', 'kill b'],
  ],
])('the faults at %s are named by their own words: %j', (path, values, names) => {
  expect(nameConfigurations(values.map((value) => ({ [path]: JSON.stringify(value) })))).toEqual(names);
});
