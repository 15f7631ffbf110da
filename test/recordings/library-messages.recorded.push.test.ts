// The models of client libraries treat messages as the real ones did. `npm run bench -- libraries` prints the counts.
import { describe, expect, test } from 'vitest';
import { compareSituation, listFailures, NOTED_LOSS } from '../../bench/libraries/messages/compare.ts';
import { listCells } from '../../bench/libraries/messages/drivers.ts';
import { buildCellScenario } from '../../bench/libraries/messages/scenarios.ts';
import { LIBRARY_SITUATIONS } from '../../bench/libraries/messages/situations.ts';
import { simulate } from '../simulation.ts';

describe('each library loses, refuses, duplicates and leaves messages as recorded', () => {
  test.each(LIBRARY_SITUATIONS)('$name', (situation) => {
    const cells = compareSituation(situation);
    expect(cells.filter(({ real }) => real.length < 2)).toEqual([]);
    expect(listFailures(situation, cells)).toEqual([]);
  });
});

test('the run that misses a recorded loss says so in a note', () => {
  const situation = LIBRARY_SITUATIONS.find(({ name }) => name === NOTED_LOSS.situation)!;
  const cell = listCells(situation).find(({ driver }) => driver === NOTED_LOSS.driver)!;
  const { answer } = simulate(buildCellScenario(cell)).result;
  expect(answer.caveats).toContainEqual(expect.stringContaining('can return normally and be lost'));
});
