/**
 * Carries edits over from a scenario with one queue of each class to the whole scenario. For example, "orders-1" and
 * its clients stand for 200 similar queues, and the search on them finds four edits:
 *
 *   in the small scenario                  kind                           in the whole scenario
 *   confirms for its publisher             a part of the standard setup   that part, wherever it is missing
 *   make "orders-1" a quorum queue         a recipe                       that recipe, wherever it is a candidate
 *   another prefetch for its consumer      a setting of an entry          that value, for affected entries of its class
 *   pause_minority                         a setting of the cluster       unchanged
 */
import { standardPractices } from '../../catalog/rules/practices.ts';
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import { findAffected } from '../trials/affected.ts';
import { listCandidates } from '../candidates/candidates.ts';
import { type Edit, type Edits, identifyEdit, mergeEdits } from '../edits/edit.ts';
import { createSettingEdit } from '../candidates/setting-edits.ts';
import { classifySite, listSites } from '../edits/sites.ts';
import { listMissingParts } from '../candidates/standard-setup.ts';
import type { Trial } from '../trials/trials.ts';

type RanScenario = Pick<Trial, 'scenario' | 'run'>;

export function createExtender(small: RanScenario, { scenario, run }: RanScenario): (edits: Edits) => Edits {
  const [ofSmall, ofWhole] = [listMissingParts(small.scenario, small.run), listMissingParts(scenario, run)];
  const affected = findAffected(scenario, run);
  const classes = new Map(listSites(small.scenario, []).map((site) => [site.path, classifySite(site)]));
  const sites = groupBy(
    listSites(scenario, []).filter(({ entryName }) => affected.has(entryName)),
    classifySite,
  );
  let recipes: Edits | undefined;
  const extend = (edit: Edit): Edits => {
    const { target, recipe, entryName, changes } = edit;
    const part = standardPractices.find((each) =>
      ofSmall[each].some((own) => identifyEdit(own) === identifyEdit(edit)),
    );
    if (part !== undefined) return ofWhole[part];
    if (isStructural(edit) && entryName !== '') {
      recipes ??= Object.values<readonly Edits[]>({ ...listCandidates(scenario, run) }).flat(2);
      return recipes.filter((each) => each.recipe === recipe && isStructural(each));
    }
    const alike = /^(?:queues|workloads|bindings)\./.test(target) ? sites.get(classes.get(target) ?? '') : [];
    return (alike ?? []).map((site) => createSettingEdit(site, changes[0]!.value));
  };
  const extendedByEdit = new Map<string, Edits>();
  return (edits) =>
    mergeEdits(
      ...new Set(
        edits.map((edit) => {
          const extended = getOrInsert(extendedByEdit, identifyEdit(edit), () => extend(edit));
          return extended.length > 0 ? extended : [edit];
        }),
      ),
    );
}

/** True for a change of the topology, as opposed to one setting or an edit with a special purpose. */
function isStructural({ key, purpose }: Edit): boolean {
  return key === '' && purpose === undefined;
}
