/**
 * Lists the candidates for a fix: changes of the settings that a recorded cause cites, and the preventions that the
 * catalog names for its hazard. Later runs only confirm these, and discover no others.
 */
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import type { Scenario } from '../../scenario/model.ts';
import { findAffected, listIdleQueues, listShortages } from '../trials/affected.ts';
import { hasLeak, isBeyondSettings, listCitedPaths } from './causes.ts';
import type { Edit, Edits } from '../edits/edit.ts';
import { realisePreventions } from './own-preventions.ts';
import { listEdits } from './setting-edits.ts';
import { classifySite, listSites, type SettingSite } from '../edits/sites.ts';
import type { TriedRun } from '../trials/trials.ts';
import { isBypass } from './bypasses.ts';

/** Each candidate makes the same edit wherever that applies. */
export interface Candidates {
  readonly preventions: readonly Edits[];
  /** The nearest to the worst problem first. */
  readonly cited: readonly Edits[];
}

const COSTS = ['low', 'medium', 'high'] as const;

interface RankedEdit {
  readonly edit: Edit;
  readonly site: SettingSite;
  /** The edit's index among the edits of its setting; 0 is the most promising. */
  readonly rank: number;
}

export function listCandidates(scenario: Scenario, run: TriedRun): Candidates {
  if (isBeyondSettings(run.result)) return { preventions: [], cited: [] };
  const affected = findAffected(scenario, run);
  const paths = listCitedPaths(run.result);
  const idle = listIdleQueues(scenario, run);
  const sites = listSites(scenario, listShortages(run.result)).filter(
    (site) =>
      !(site.path.startsWith('queues.') && idle.has(site.entryName)) || findCitation(paths, site) >= 0,
  );
  // A chain cites only one queue or client, so affected ones with the same value count as cited too.
  const examples = new Map(
    sites.filter((site) => findCitation(paths, site) >= 0).map((site) => [classifySite(site), site]),
  );
  const offers = sites
    .map((site) => {
      const example = (affected.has(site.entryName) && examples.get(classifySite(site))) || site;
      return { site, place: findCitation(paths, example) };
    })
    .filter(({ site: { entryName }, place }) => place >= 0 || entryName === '' || affected.has(entryName))
    .flatMap(({ site, place }) => {
      const isCited = place >= 0;
      const { edits, rescaled } = listEdits(site);
      return [...edits, ...rescaled].map((edit, rank) => ({
        edit: { ...edit, isCited },
        site,
        rank,
        place,
        isFirstChoice: rank === 0 && (isCited || edits.length > 0),
      }));
    });
  const cited = offers.filter(({ place }) => place >= 0).toSorted((a, b) => a.place - b.place);
  const others = offers.filter(({ place }) => place < 0);
  const edits = [...cited, ...others].filter(({ isFirstChoice }) => isFirstChoice).map(({ edit }) => edit);
  // More capacity is not offered against a leak or a purge, where it would only hide the problem.
  const mayNeedRoom =
    !hasLeak(run.result) && !run.result.diagnosis.lead?.groups?.some(({ reason }) => reason === 'purged');
  const isRealFix = ([edit]: Edits): boolean =>
    (mayNeedRoom || edit!.purpose !== 'room') && !isBypass(scenario, run, edit!);
  return {
    preventions: realisePreventions(
      { scenario, run, affected, edits },
      [cited, others].flatMap(groupOffers),
    ).filter(isRealFix),
    cited: groupOffers(cited).filter(isRealFix),
  };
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
    .flatMap((own) => [...own.edits, ...own.rescaled])
    .flatMap((edit) => [...(edit.milder ?? []), edit]);
}

function findCitation(paths: readonly string[], { path, numberedPath }: SettingSite): number {
  return paths.findIndex((each) =>
    [path, numberedPath].some((own) => each === own || each.startsWith(`${own}.`)),
  );
}

/** Groups equal edits. All first choices come before any second one, and cheap changes before costly ones. */
function groupOffers(offers: readonly RankedEdit[]): readonly Edits[] {
  const sorted = offers.toSorted(
    (a, b) => a.rank - b.rank || COSTS.indexOf(a.edit.cost) - COSTS.indexOf(b.edit.cost),
  );
  const settings = new Map<unknown, number>();
  const groups = groupBy(sorted, ({ edit: { key, direction, changes }, site, rank }) => {
    const setting = getOrInsert(
      settings,
      site.table ? site.setting.place : site.setting,
      () => settings.size,
    );
    const { value } = changes[0]!;
    // The direction is part of the key, because one value can shorten one client's delay and lengthen another's.
    return JSON.stringify([rank, setting, key, direction, typeof value === 'object' || value]);
  });
  return [...groups.values()].map((group) => group.map(({ edit }) => edit));
}
