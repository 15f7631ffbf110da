// Each setting that a record can cite has a repair, or is the user's choice.
import { assert, expect, test } from 'vitest';
import { createCluster } from '../../sim/engine/run/create-cluster.ts';
import { runExperiment } from '../../sim/engine/run/experiment.ts';
import { addRemedies } from '../../sim/commands/with-remedies.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { type Repair, repairs } from '../../sim/catalog/rules/repairs.ts';
import { settingRead } from '../../sim/world/records/reasons.ts';
import { loadText, simulate } from '../simulation.ts';
import { type PlantedValue, badValues } from './bad-values.ts';

/** The keys that the records of a run cite. A framework's key counts as the general ones that it stands for. */
function listCitedKeys(scenario: Scenario): readonly string[] {
  const cited = new Set<string>();
  runExperiment(scenario, {
    seed: scenario.seed,
    createCluster,
    prepare: ({ journal }) => journal.on(settingRead, (read) => cited.add(journal.text(read.key))),
  });
  const aliases = scenario.workloads.flatMap(({ citedAs = {} }) => Object.entries(citedAs));
  return [...cited].flatMap((key) => [
    key,
    ...aliases.flatMap(([general, own]) => (key in own ? general : [])),
  ]);
}

const changeable = Object.entries<Repair>(repairs).filter(([, repair]) => repair !== 'given');

test.each(changeable)('a bad value of %s gets its repair: %s', (key, repair) => {
  const bad = (badValues as Readonly<Record<string, PlantedValue>>)[key];
  assert(bad, `add a bad value of ${key} to bad-values.ts`);
  const scenario = loadText('bad.yaml', `name: bad\n${bad.text}`)[0]!;
  const run = simulate(scenario);
  const { links = [], factors = [] } = run.result.answer.chain ?? {};
  const ofWhy = [...links, ...factors].flatMap(({ settings }) => settings.map((each) => each.key));
  expect([...listCitedKeys(scenario), ...ofWhy]).toContain(key);

  const options = { goal: 'damage', onlyPrevention: true, variationsMax: 0 } as const;
  const { set = [], choice } = addRemedies(scenario, run, options).result.answer.do_this ?? {};
  const { change = `${key}=` } = bad;
  // The trailing space lets `change` end with a space, to match the end of an override.
  const steps = `${set.join(' ')} `;
  if (repair !== 'choice') return expect(steps, `as a choice: ${choice?.set.join(' ')}`).toContain(change);
  expect(choice?.set.join(' ') ?? '', `as steps: ${steps}`).toContain(change);
  expect(steps).not.toContain(change);
});
