/** Turns the catalog's preventions of the hazards of a run into candidates. Trials decide whether they help. */
import {
  type Prevention,
  type PracticeName,
  practiceNames,
  practices,
  standardPractices,
  type WantedValue,
} from '../../../model/catalog/rules/practices.ts';
import { endsInSetting } from '../../../model/catalog/rules/setting-purposes.ts';
import { listLinkKinds, listOutcomes } from './causes.ts';
import { findVersionHazard, hazards, listValidVersions } from '../../../model/catalog/rules/registry.ts';
import { getVersion } from '../../../model/catalog/versions/versions.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { Edit, Edits } from '../edits/edit.ts';
import { listCausesToRemedy } from './causes-to-remedy.ts';
import { onlyLacksDurability } from './denied-features.ts';
import { applyRecipe, type Ingredients } from './recipes.ts';
import type { TriedRun } from '../trials/trials.ts';

/** Lesser hazards get their turn in a later step, if the fix of the worst ones leaves them. */
const HAZARDS_MAX = 3;

/** The hazards behind the headline, and then behind the other causes and stalls. */
function listHazards(scenario: Scenario, run: TriedRun): readonly string[] {
  const { answer, standstills: stalls } = run.result;
  const ofColumns = (answer.columns ?? []).flatMap(({ cause }) => cause ?? []);
  const cited = [answer, ...listCausesToRemedy(run), ...stalls, ...ofColumns].map(({ hazard }) => hazard);
  return [...new Set(cited)].filter((id) => listPreventions(scenario, id).length > 0).slice(0, HAZARDS_MAX);
}

/** The preventions of a hazard in the scenario's version, with those of the hazards that results cite by its id. */
export function listPreventions(scenario: Scenario, id: string): readonly Prevention[] {
  const version = getVersion(scenario.rabbitmq).name;
  const variants = hazards.filter(
    (each) => each.toldAs === id && (listValidVersions(each)?.includes(version) ?? true),
  );
  // A result may cite a hazard that its version has only in part.
  const own = (findVersionHazard(version, id) ?? hazards.find((each) => each.id === id))?.ways ?? [];
  const further = variants
    .flatMap(({ ways }) => ways)
    .filter(({ kind }) => kind !== null && !own.some((each) => each.kind === kind));
  return [...own, ...further].filter(({ kind }) => kind !== 'none');
}

/** The preventions of the causes that belong to no hazard. */
function listLinkPreventions({ result }: TriedRun): readonly PracticeName[] {
  const ofLinks = listLinkKinds(result).flatMap((kind) =>
    practiceNames.filter((name) => practices[name].causes?.includes(kind)),
  );
  const ofMessages = listOutcomes(result).flatMap((outcome) =>
    practiceNames.filter((name) => practices[name].outcomes?.includes(outcome)),
  );
  return [...new Set([...ofLinks, ...ofMessages])];
}

/** `offers` are the candidates of the single settings that concern the affected queues and clients. */
export function realisePreventions(ingredients: Ingredients, offers: readonly Edits[]): readonly Edits[] {
  const { scenario, run } = ingredients;
  const [ofHeadline = [], ...ofOthers] = listHazards(scenario, run).map((id) =>
    listPreventions(scenario, id).flatMap(({ kind }) => kind ?? []),
  );
  // Until such deliveries fill the prefetch, no wait records them as a cause.
  const leavesUnsettled =
    run.result.scorecard.stuck > 0 &&
    scenario.workloads.some((each) => 'leavesUnanswered' in each && each.leavesUnanswered);
  // A simulated bug, or the unreplicated queue of a link, can be behind any hazard.
  const main: readonly PracticeName[] = [
    'patch_release',
    'upstream_replicas',
    ...ofHeadline,
    ...(onlyLacksDurability(scenario) ? ['durable_queue' as const] : []),
    ...listLinkPreventions(run),
    ...(leavesUnsettled ? ['counted_tries' as const] : []),
  ];
  // A lesser hazard is no reason for a migration.
  const isInProportion = ([edit]: Edits): boolean => edit!.cost !== 'high' || main.includes(edit!.practice!);
  const postponed = listLinkPreventions(run).flatMap((kind) => {
    const { precedes } = practices[kind];
    // A practice of the standard setup may not help, so what it precedes is only tried later, and not left out.
    const isOwn = !standardPractices.some((name) => name === kind);
    return precedes !== undefined && isOwn && realise(kind, ingredients, offers).length > 0 ? precedes : [];
  });
  return [...new Set([...main, ...ofOthers.flat()])]
    .filter((kind) => !postponed.includes(kind))
    .flatMap((kind) => realise(kind, ingredients, offers))
    .filter(isInProportion);
}

function realise(kind: PracticeName, ingredients: Ingredients, offers: readonly Edits[]): readonly Edits[] {
  const { settings = {}, recipes = [], isWhole = false } = practices[kind];
  const bySetting = Object.entries(settings).map(([name, wanted]) =>
    offers.filter(([edit]) => realises(edit!, name, wanted)),
  );
  const [own = [], ...others] = bySetting.filter(({ length }) => length > 0);
  const ofSettings = isWhole
    ? own.map((edits) => [...edits, ...others.flatMap(([first]) => first!)])
    : bySetting.flat();
  const ofRecipes = recipes.flatMap((name) => applyRecipe(name, ingredients));
  return [...ofSettings, ...ofRecipes].map((edits) => edits.map((edit) => ({ ...edit, practice: kind })));
}

function realises(
  { target, standsFor, direction, changes }: Edit,
  name: string,
  wanted: WantedValue,
): boolean {
  // A framework's key has values of its own.
  if (standsFor !== undefined) return standsFor.includes(name);
  if (!endsInSetting(target, name)) return false;
  if (typeof wanted === 'object') return changes[0]?.value === wanted.is;
  return wanted === 'any' || (direction ?? wanted) === wanted;
}
