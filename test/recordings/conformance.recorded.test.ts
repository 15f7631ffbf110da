// The simulator behaves like a real cluster: each experiment that was recorded on a real cluster runs here with a few
// seeds. The test fails for a difference for which the notes have no reason. `npm run bench -- conformance` does the
// same with more seeds and prints the table.

import { describe, expect, test } from 'vitest';
import { readExperiment } from '../../bench/conformance/experiments.ts';
import { experimentNames } from '../../bench/conformance/experiment-files.ts';
import { collectEvidence } from '../../sim/tools/conform/conformance/evidence.ts';
import { judge, type ConformanceRow } from '../../sim/tools/conform/conformance/judge.ts';
import { sumPublishingRate } from '../../sim/tools/conform/conformance/tolerance.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { claimsNotHeld } from '../../bench/rules/claims.ts';
import { simulate } from '../simulation.ts';
import { isWhole } from '../share.ts';
import type { RunWithHistory } from '../../sim/output/scenario-run.ts';

/**
 * Numbers of seeds. A few seeds agree with most recordings. Where they do not, more seeds show the full range of
 * outcomes.
 */
const seedCounts = isWhole ? [8] : [2, 4, 8];
/** The first ten seeds of v61 all have the pause of S4-32, which its real runs did not have. */
const listSeedCounts = (name: string): readonly number[] =>
  name.startsWith('v61-') ? [...seedCounts, 16] : seedCounts;

const experiments = experimentNames().map(readExperiment);

test('all recorded experiments are found', () => {
  expect(experiments.length).toBeGreaterThanOrEqual(78);
});

test('at most 15 experiments use a part that is not modelled, and each of them names that part', () => {
  const waiting = experiments.filter(({ scenario }) => scenario === null);
  expect(waiting.every(({ unmodelled }) => unmodelled.length > 0)).toBe(true);
  expect(waiting.length).toBeLessThanOrEqual(15);
});

const modelled = experiments.flatMap(({ scenario, ...rest }) =>
  scenario === null ? [] : [[rest.name, { ...rest, scenario }] as const],
);

describe('experiments on a real cluster', () => {
  test.each(modelled)(
    '%s agrees with the real cluster, or the notes explain the difference',
    (name, { scenario, recordings, note }) => {
      const runs: { readonly scenario: Scenario; readonly run: RunWithHistory }[] = [];
      const ratePerSecond = sumPublishingRate(scenario.workloads);
      let rows: readonly ConformanceRow[] = [];
      let unexplained: readonly ConformanceRow[] = [];
      for (const count of listSeedCounts(name)) {
        while (runs.length < count)
          runs.push({ scenario, run: simulate(scenario, { seed: runs.length + 1 }) });
        const evidence = runs.map(({ run }) => collectEvidence(run.result));
        rows = recordings.flatMap((recording, index) =>
          judge({ recording, isSuperseded: index > 0, note, evidence, ratePerSecond, isSpotCheck: true }),
        );
        unexplained = rows.filter(({ verdict }) => verdict === 'unexplained');
        if (unexplained.length === 0 && claimsNotHeld(name, runs).length === 0) break;
      }
      expect(unexplained.map((row) => `${row.name}: real ${row.real}, simulated ${row.simulated}`)).toEqual(
        [],
      );
      expect(rows.length).toBeGreaterThan(20);
      expect(claimsNotHeld(name, runs)).toEqual([]);
    },
  );
});
