// Compares test/catalog/rules/evidence.json with the runs of a scenario or an experiment.

import type { Scenario } from '../../sim/scenario/model.ts';
import { tables } from './evidence.ts';
import type { ScenarioRun } from '../../sim/output/scenario-run.ts';

/**
 * The rules and hazards that the tables claim for every seed, but that some seed of these runs did not exercise, one
 * per line. A seed counts as exercising a rule if any cell of the matrix did. For a name without an entry in the
 * tables, the list is empty.
 */
export function claimsNotHeld(
  name: string,
  runs: readonly { readonly scenario: Scenario; readonly run: ScenarioRun }[],
): readonly string[] {
  const table = tables.scenarios[name] ?? tables.experiments[name]?.exercised ?? '';
  const claimed = table.split(' ').filter((id) => id !== '' && !id.endsWith('?'));
  const bySeed = new Map<number, Set<string>>();
  for (const { scenario, run } of runs) {
    const ids = bySeed.get(run.result.seed) ?? new Set();
    for (const id of listExercisedIds(scenario, run)) ids.add(id);
    bySeed.set(run.result.seed, ids);
  }
  return [...bySeed].flatMap(([seed, ids]) =>
    claimed
      .filter((id) => !ids.has(id))
      .map(
        (id) => `seed ${seed} does not exercise ${id}: \`npm run bench -- rules\` writes the evidence anew`,
      ),
  );
}

/** The rules that a run exercised, and the hazards that its ledger names as causes. */
export function listExercisedIds(
  { expect }: Scenario,
  { result, judgement }: ScenarioRun,
): readonly string[] {
  const hazards: string[] = result.causes.map(({ hazard }) => hazard).filter((id) => id.includes('HAZ'));
  // A hazard that affects no message is recognised by the condition that its gallery scenario states.
  if (expect?.hazard !== undefined && judgement.hazard === true) hazards.push(expect.hazard.id);
  return [...result.rules, ...hazards];
}
