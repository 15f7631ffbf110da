// Each cell of the table in the guide to partitions has real runs of the bundled scenario that the guide names.
import { expect, test } from 'vitest';
import { formatPartitionCell, TABLE_FOLDER } from '../../bench/docs/partition-table.ts';
import { readRaces } from '../../bench/races/folder.ts';
import { toScenarioData } from '../../sim/fixes/edits/reread.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { loadFile } from '../simulation.ts';

function extractSetup(scenario: Scenario): object {
  const {
    name: _name,
    description: _description,
    expect: _expect,
    matrix: _matrix,
    ...setup
  } = toScenarioData(scenario);
  return setup;
}

test('the recorded scenarios are the configurations of the bundled matrices', () => {
  const bundled = ['mirrored', 'quorum', 'khepri']
    .flatMap((name) => loadFile(`scenarios/partitions/strategies-${name}.yaml`))
    .map(extractSetup);
  const recorded = readRaces(TABLE_FOLDER).map(({ scenario }) => extractSetup(scenario));
  expect(recorded).toHaveLength(bundled.length);
  for (const setup of bundled) expect(recorded).toContainEqual(setup);
});

test.each([
  [['kept', 'kept'], ['kept'], 'recovers<br>*1 real: recovers*'],
  [['kept'], ['kept', 'lost'], 'recovers<br>*2 real: recovers (1), loss (1)*'],
  [
    ['lost, partitioned', 'kept, partitioned', 'queue down, partitioned'],
    ['lost, partitioned'],
    'loss (1), queue down (1), partitioned<br>*1 real: loss, partitioned*',
  ],
] as const)('seeds with %j and real runs with %j give "%s"', (seeds, real, text) => {
  expect(formatPartitionCell(seeds, real)).toBe(text);
});
