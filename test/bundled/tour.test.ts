// The tour is the first run that anybody sees.
import { expect, test } from 'vitest';
import { buildChartData } from '../../reports/views/chart-data.ts';
import { placePins } from '../../reports/views/pin-band.ts';
import { frameWholeRun, pinWhy } from '../../reports/views/scene.ts';
import { loadFile, simulate } from '../simulation.ts';

const run = simulate(loadFile('scenarios/tour/tour.yaml')[0]!, { forReport: true });

test.each(['confirmed_lost', 'duplicated', 'redelivered'] as const)('it has %s messages', (count) => {
  expect(run.result.messages[count]).toBeGreaterThan(0);
});

test.each([
  [/rabbit3 lose contact/, /is promoted/],
  [/^Autoheal picks/, /no confirms for 1\.\d s/],
])('its key events have %s before %s', (cause, effect) => {
  const lines = run.story
    .map(({ sentence }) => sentence)
    .filter((line) => cause.test(line) || effect.test(line));
  expect(lines).toEqual([expect.stringMatching(cause), expect.stringMatching(effect)]);
});

test('only key events have numbers, and the steps of "Why" have letters', () => {
  const scene = { ...frameWholeRun(buildChartData(run.report!(''))), plotPx: 800 };
  expect(placePins(pinWhy(scene)).map(({ label }) => label)).toEqual(['A', 'B', 'C–D']);
  expect(placePins(scene)[0]!.label).toBe('1–3');
});
