// A rerun command sets each key once, unless leaving a value out would change the scenario.
import { expect, test } from 'vitest';
import { formatReplayCommand } from '../../sim/engine/replay.ts';
import { parseOverride } from '../../sim/scenario/settings/overrides.ts';

function listSet(given: readonly string[]): readonly string[] {
  const overrides = given.map(parseOverride);
  const command = formatReplayCommand({
    file: 'a.yaml',
    seed: 1,
    matrix: {},
    overrides,
    allowUnmodelled: false,
  });
  return command.replaceAll(/['"]/g, '').split(' --set ').slice(1);
}

test('the last value of a key is the only one', () => {
  const given = ['chaos.0.for=9s', 'settle=5s', 'chaos.0.for=20s', 'chaos.0.for=7s'];
  expect(listSet(given)).toEqual(['settle=5s', 'chaos.0.for=7s']);
});

test.each([
  ['added elements', ['nodes.+=d', 'nodes.+=e']],
  ['removed elements', ['chaos.0=!unset', 'chaos.0=!unset']],
  ['an element that has moved', ['chaos.1.for=1s', 'chaos.0=!unset', 'chaos.1.for=2s']],
  ['a value that is changed in part', ['links=[{}]', 'links.0.latency=1ms', 'links=[]']],
])('%s stay', (_, given) => expect(listSet(given)).toEqual(given));
