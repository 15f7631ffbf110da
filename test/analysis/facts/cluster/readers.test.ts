// Promise: the report and the result name the same leaders, running nodes and active faults as the history, at every
// second. test/analysis/facts/cluster/agreement.fuzz.test.ts does the same for bundled scenarios and for random
// experiments.
import { expect, test } from 'vitest';
import { loadFile } from '../../../simulation.ts';
import { differences } from './readers.ts';

test.each([
  'hazards/HAZ-30-two-consumers-work-on-one-message',
  'hazards/HAZ-52-even-split-pauses-everybody',
  'partitions/quorum-leader-in-minority',
  'partitions/should-i-migrate',
  'failover/power-off',
])('the report and the result agree with the history of %s', (name) => {
  for (const scenario of loadFile(`scenarios/${name}.yaml`)) expect(differences(scenario)).toEqual([]);
});
