/** Puts everything that could be changed into the order in which it is tried: what the catalog proposes comes first. */
import { groupBy } from '../../model/kernel/get-or-insert.ts';
import type { Scenario } from '../scenario/model.ts';
import { findAffected, listChainPaths, listShortages } from './affected.ts';
import type { Edit, Edits } from './edit.ts';
import { realisePreventions } from './preventions.ts';
import { listRecipes } from './recipes.ts';
import { listEdits } from './setting-edits.ts';
import { classifySite, listSites, type SettingSite } from './sites.ts';
import type { Trial, TriedRun } from './trials.ts';

/** Each candidate is one trial. It makes the same edit wherever that applies. */
export interface Candidates {
  /** The catalog's preventions of the hazards of the run. */
  readonly preventions: readonly Edits[];
  readonly onChain: readonly Edits[];
  /** The other settings that the scenario sets. */
  readonly written: readonly Edits[];
  /** Recipes, and the other settings of the affected queues and clients. */
  readonly others: readonly Edits[];
  readonly longShots: readonly Edits[];
}

export const COSTS = ['low', 'medium', 'high'] as const;

interface RankedEdit {
  readonly edit: Edit;
  readonly site: SettingSite;
  /** The place of the edit among those of its setting. */
  readonly rank: number;
}

/** The edits of all settings, by how near they are to the damage. */
function sortOffers(scenario: Scenario, run: TriedRun) {
  const affected = findAffected(scenario, run);
  const chain = listChainPaths(run.result);
  const sites = listSites(scenario, listShortages(run.result));
  // A chain cites one queue or client, which stands for the affected ones with the same value.
  const cited = new Map(
    sites.filter((site) => findOnChain(chain, site) >= 0).map((site) => [classifySite(site), site]),
  );
  const findLink = (site: SettingSite): number =>
    findOnChain(chain, (affected.has(site.entryName) && cited.get(classifySite(site))) || site);
  const onChain: RankedEdit[] = [];
  const written: RankedEdit[] = [];
  const writtenElsewhere: RankedEdit[] = [];
  const absent: RankedEdit[] = [];
  const longShots: RankedEdit[] = [];
  const elsewhere: RankedEdit[] = [];
  for (const site of sites) {
    const own = listEdits(site);
    const offer = (edits: Edits, suspicion?: Edit['suspicion']): readonly RankedEdit[] =>
      edits.map((edit, rank) => ({ edit: { ...edit, suspicion }, site, rank }));
    const isAffected = site.entryName === '' || affected.has(site.entryName);
    if (findLink(site) >= 0)
      onChain.push(
        ...offer([...own.edits, ...own.longShots], site.context.value === undefined ? 'default' : 'chain'),
      );
    else if (site.context.value !== undefined)
      (isAffected ? written : writtenElsewhere).push(...offer(own.edits, 'written'));
    else if (isAffected) {
      absent.push(...offer(own.edits));
      longShots.push(...offer(own.longShots));
    } else elsewhere.push(...offer(own.edits));
  }
  const firstChoices = [...onChain, ...written, ...absent]
    .filter(({ rank }) => rank === 0)
    .map(({ edit }) => edit);
  const ingredients = { scenario, run, affected, edits: firstChoices };
  return { ingredients, findLink, onChain, written, writtenElsewhere, absent, longShots, elsewhere };
}

export function listCandidates(scenario: Scenario, run: TriedRun): Candidates {
  const offers = sortOffers(scenario, run);
  const { ingredients, findLink, onChain, written, writtenElsewhere, absent, longShots, elsewhere } = offers;
  const recipes = listRecipes(ingredients);
  const ofAffected = [onChain, written, absent, longShots].flatMap(groupOffers);
  const [forShortage, usual] = [true, false].map((wanted) =>
    absent.filter(({ edit }) => edit.addsRoom === wanted),
  );
  return {
    preventions: realisePreventions(ingredients, ofAffected),
    onChain: groupOffers(onChain.toSorted((a, b) => findLink(a.site) - findLink(b.site))),
    written: [...groupOffers(written), ...groupOffers(writtenElsewhere)],
    others: [...groupOffers(forShortage!), ...recipes.likely, ...groupOffers(usual!)],
    longShots: [...recipes.lastResorts, ...groupOffers([...longShots, ...elsewhere])],
  };
}

/** The edits of the cheap settings that apply, or are on the causal chain, only since the changes of `after`. */
export function listSequels(before: Trial, after: Trial): readonly Edits[] {
  const known = new Set(listSites(before.scenario, []).map(({ path }) => path));
  const [oldChain, newChain] = [listChainPaths(before.run.result), listChainPaths(after.run.result)];
  const sites = listSites(after.scenario, [])
    .filter(
      ({ path, setting }) => setting.cost !== 'high' && !after.edits.some(({ target }) => target === path),
    )
    .filter(
      (site) =>
        !known.has(site.path) || (findOnChain(newChain, site) >= 0 && findOnChain(oldChain, site) < 0),
    );
  return groupOffers(
    sites.flatMap((site) => listEdits(site).edits.map((edit, rank) => ({ edit, site, rank }))),
  );
}

/** The edits of the cheap settings in the same map as an edit of a fix, the mildest value of each first. */
export function listNeighbours(fixed: Scenario, edits: Edits): Edits {
  const parents = edits.map(({ target, key }) => target.slice(0, target.length - key.length));
  return listSites(fixed, [])
    .filter(
      ({ path, context, setting }) =>
        parents.some((parent) => path === parent + context.key) && setting.cost !== 'high',
    )
    .filter(({ path }) => !edits.some((edit) => edit.target === path))
    .map(listEdits)
    .flatMap((own) => [...own.edits, ...own.longShots])
    .flatMap((edit) => [...(edit.milder ?? []), edit]);
}

function findOnChain(chain: readonly string[], { path, numberedPath }: SettingSite): number {
  return chain.findIndex((each) =>
    [path, numberedPath].some((own) => each === own || each.startsWith(`${own}.`)),
  );
}

/** Every setting gets its first choice before any gets its second, and cheap changes come before costly ones. */
function groupOffers(offers: readonly RankedEdit[]): readonly Edits[] {
  const sorted = offers.toSorted(
    (a, b) => a.rank - b.rank || COSTS.indexOf(a.edit.cost) - COSTS.indexOf(b.edit.cost),
  );
  const groups = groupBy(sorted, ({ edit, rank }) => `${rank} ${edit.key} ${edit.instruction}`);
  return [...groups.values()].map((group) => group.map(({ edit }) => edit));
}
