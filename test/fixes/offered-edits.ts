/** The edits that the search would try, without a search. */
import { listNamedQueues } from '../../sim/fixes/edits/declarations.ts';
import type { Edits } from '../../sim/fixes/edits/edit.ts';
import { applyRecipe } from '../../sim/fixes/candidates/recipes.ts';
import { listEdits } from '../../sim/fixes/candidates/setting-edits.ts';
import { listSites } from '../../sim/fixes/edits/sites.ts';
import type { TriedRun } from '../../sim/fixes/trials/trials.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import type { RecipeName } from '../../sim/catalog/rules/practice-row.ts';

/** The last choice of each matching setting, which is a new value wherever there is one. */
export function offerSettings(scenario: Scenario, paths: RegExp): Edits {
  return listSites(scenario, ['disk'])
    .filter(({ path }) => paths.test(path))
    .flatMap((site) => listEdits(site).edits.slice(-1));
}

const POISONED = { result: { messages: { redelivered: 1 }, work: { gone: 1, groups: [{ poison: true }] } } };

export function offerRecipe(scenario: Scenario, name: RecipeName, ...queues: readonly string[]): Edits {
  const affected = new Set(queues.length > 0 ? queues : listNamedQueues(scenario).map((queue) => queue.name));
  return offerRecipeWith(scenario, name, affected, []);
}

export function offerRecipeWith(
  scenario: Scenario,
  name: RecipeName,
  affected: ReadonlySet<string>,
  edits: Edits,
): Edits {
  return applyRecipe(name, { scenario, run: POISONED as unknown as TriedRun, affected, edits })[0]!;
}
