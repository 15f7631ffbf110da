// Promise: nodes in one rack fail together. The user names the racks, or the scenario shows them.
import { expect, test } from 'vitest';
import { selectSearchFaults } from '../../../sim/faults/selections/search.ts';
import { ProblemFilter } from '../../../sim/commands/find/problem-filter.ts';
import type { Racks } from '../../../sim/faults/racks.ts';
import { computeSettledUs, Stage } from '../../../sim/commands/find/stage.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';
import { clusterWith, quorumQueue } from './find-in.ts';

const plain = clusterWith({ queues: quorumQueue });
const placed = plain.replaceAll(/rabbit([12])/g, 'west-$1').replaceAll('rabbit3', 'east-1');

/** The groups of nodes whose joint failure has a problem. */
function findRiskyRacks(text: string, racks: Racks | null): readonly (readonly string[])[] {
  const [scenario] = parse(text);
  const faults = selectSearchFaults(scenario!, racks).filter(({ words }) => words.startsWith('the rack'));
  const stage = new Stage(scenario!, faults);
  const filter = new ProblemFilter(scenario!, { maxOutage: null, duplicates: false });
  return faults
    .map((fault) => [{ fault, atUs: computeSettledUs(scenario!) }])
    .filter((each) => filter.select(simulate(stage.with(each)), each).length > 0)
    .map(([each]) => each!.fault.gone);
}

test.each([
  ['the racks follow from the names of nodes', placed, null, [['west-1', 'west-2']]],
  ['the user names the racks', plain, [['rabbit3', 'rabbit1']], [['rabbit1', 'rabbit3']]],
  ['the racks of the user count more than the names of nodes', placed, [['west-1'], ['west-2']], []],
])('the search only reports racks whose loss has an impact: %s', (_, text, racks, gone) => {
  expect(findRiskyRacks(text, racks)).toEqual(gone);
});
