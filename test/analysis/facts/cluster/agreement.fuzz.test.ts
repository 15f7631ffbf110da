// Promise: in bundled scenarios and random experiments (a thousand with WATERSHIP_EVERY_CASE=1), the report and the
// result name the same leaders, running nodes and active faults as the history, at every second.
import { readdirSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Scenario } from '../../../../sim/scenario/model.ts';
import { ScenarioError } from '../../../../sim/scenario/problem.ts';
import { differences } from './readers.ts';
import { randomExperiment } from '../../../../bench/random/random-experiment.ts';
import { loadFile, loadText } from '../../../simulation.ts';
import { isWhole, share } from '../../../share.ts';

const RANDOM_EXPERIMENTS = isWhole ? 1_000 : 50;

test('the reports and results of bundled scenarios agree with the history', () => {
  const files = readdirSync('scenarios', { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.yaml'),
  );
  const found = share(files, 8).flatMap((file) =>
    loadFile(`scenarios/${file}`).flatMap((scenario) =>
      differences(scenario).map((difference) => `${file}: ${difference}`),
    ),
  );
  expect(found).toEqual([]);
});

test('the reports and results of random experiments agree with the history', () => {
  const found = fc
    .sample(randomExperiment, { numRuns: RANDOM_EXPERIMENTS, seed: 1 })
    .flatMap((drawn, nth) =>
      loadText('random.yaml', JSON.stringify(drawn)).flatMap((scenario) =>
        differencesIfFormed(scenario).map((difference) => `${nth}: ${difference}`),
      ),
    );
  expect(found).toEqual([]);
});

/** Some random links are so slow that the cluster never forms. Such an experiment has no history. */
function differencesIfFormed(scenario: Scenario): readonly string[] {
  try {
    return differences(scenario);
  } catch (error) {
    if (error instanceof ScenarioError && error.message.includes('did not form')) return [];
    throw error;
  }
}
