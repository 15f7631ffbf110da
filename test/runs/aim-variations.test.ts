// The window of detection is tried, or said to be untried, even where pilot runs cannot aim at it.
import { expect, test } from 'vitest';
import { aimVariations, isDetectionUntried, RUN_BUDGET } from '../../sim/runs/aim-variations.ts';
import { parseScenario } from '../../sim/inputs/load.ts';

const parse = (moreSteps = '') =>
  parseScenario(
    `name: window\nnodes: [a, b, c]\nchaos: [{ at: 10s, partition: [a], for: 120s }${moreSteps}]`,
  );

test('without any pilot that reaches detection, ends are aimed by net_ticktime', () => {
  const scenario = parse();
  const failures = [{ line: 1, expected: 'an end', observed: null, limit: 'events' } as const];
  const rounds = aimVariations(scenario, 1, RUN_BUDGET, () => scenario);
  let next = rounds.next();
  for (; next.done !== true; next = rounds.next())
    for (const nth of next.value.scenarios.keys())
      next.value.onRun(nth, { result: { timeline: [], failures } });
  const inWindow = next.value.filter(({ faultSeconds }) => faultSeconds! > 55 && faultSeconds! < 80);
  expect(inWindow).toHaveLength(RUN_BUDGET.aimed);
});

test('only a step after the window keeps the fault from ending in it', () => {
  expect(isDetectionUntried(parse(', { at: 100s, kill: b }'))).toBe(true);
  expect(isDetectionUntried(parse(', { at: 20s, kill: b }'))).toBe(false);
});
