// A patch changes the setup, and leaves the check as it is.
import { expect, test } from 'vitest';
import { growCluster } from '../../../sim/fixes/candidates/cluster-size.ts';
import { formatChange } from '../../../sim/fixes/edits/change.ts';
import { selectPatchable } from '../../../sim/fixes/patch-file/patchable.ts';
import { loadText } from '../../simulation.ts';

function loadPair(step: string) {
  return loadText('a.yaml', `name: a\nnodes: [a, b]\nchaos: [{ at: 5s, ${step} }]\n`)[0]!;
}

test("an operator's steps, expectations and seeds stay out of a patch", () => {
  const set = [
    'chaos=[{at: 5s, restart: a}]',
    'net_ticktime=20s',
    'chaos.0.at=9s',
    'expect.lost=any',
    'seeds=1',
  ];
  expect(selectPatchable(loadPair('kill: a'), set)).toEqual(['net_ticktime=20s']);
});

test.each([
  ['partition: [a]', []],
  ['kill: a', []],
  ['partition: [[a], [b]]', [expect.stringMatching(/^chaos\.0\.partition=.*node3/)]],
])('if the cluster grows, "%s" is only edited if it would lose its meaning', (step, edits) => {
  const scenario = loadPair(step);
  const set = growCluster(scenario)!.changes.map(formatChange);
  expect(selectPatchable(scenario, set)).toEqual(set);
  expect(set.filter((change) => change.startsWith('chaos'))).toEqual(edits);
});
