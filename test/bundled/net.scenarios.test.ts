// Promise: what the analysis finds in the bundled scenarios changes only on purpose. bench/README.md says how to see a
// difference, and how to store the new result.
import { expect, test } from 'vitest';
import { listCases, nameCase } from '../../bench/net/cases.ts';
import { recordCase } from '../../bench/net/record.ts';
import { listChangedKinds, readStoredNet } from '../../bench/net/stored.ts';
import { bundledPaths } from '../../bench/shared/bundled-file.ts';

const stored = readStoredNet();

test.for(bundledPaths)('%s has its stored problems, causes, verdict and advice', async (file) => {
  for (const each of listCases(file, 1))
    expect.soft(listChangedKinds(await recordCase(each), stored[nameCase(each)]), nameCase(each)).toEqual([]);
});
