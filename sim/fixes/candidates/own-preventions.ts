/** Turns the catalog's preventions of the hazards of a run into candidates. Trials decide whether they help. */
import type { WantedValue } from '../../catalog/rules/practice-row.ts';
import {
  type Prevention,
  type PracticeName,
  practiceNames,
  practices,
  standardPractices,
} from '../../catalog/rules/practices.ts';
import { type Repair, repairs } from '../../catalog/rules/repairs.ts';
import { endsInSetting } from '../../catalog/rules/setting-purposes.ts';
import { listWaitCauses } from '../../analysis/result/wait-cause.ts';
import { listLinkKinds, listOutcomes, listProblemCauses } from './causes.ts';
import { findVersionHazard, hazards, listValidVersions } from '../../catalog/rules/registry.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { Edit, Edits } from '../edits/edit.ts';
import { listCausesToRemedy } from './causes-to-remedy.ts';
import { onlyLacksDurability } from './denied-features.ts';
import { applyRecipe, type Ingredients } from './recipes.ts';
import type { TriedRun } from '../trials/trials.ts';

/** Lesser hazards get their turn in a later step, if the fix of the worst ones leaves them. */
const HAZARDS_MAX = 3;

/** The hazards behind the headline, and then behind the other causes and wait causes. */
function listHazards(scenario: Scenario, run: TriedRun): readonly string[] {
  const { answer } = run.result;
  const waitCauses = listWaitCauses(run.result);

  const cited = [answer, ...listCausesToRemedy(run), ...waitCauses, ...listProblemCauses(answer)].map(
    ({ hazard = '' }) => hazard,
  );
  return [...new Set(cited)].filter((id) => listPreventions(scenario, id).length > 0).slice(0, HAZARDS_MAX);
}

/** The preventions of a hazard in the scenario's version, with those of the hazards that results cite by its id. */
export function listPreventions(scenario: Scenario, id: string): readonly Prevention[] {
  const version = getVersion(scenario.rabbitmq).name;
  const variants = hazards.filter(
    (each) => each.toldAs === id && (listValidVersions(each)?.includes(version) ?? true),
  );
  // If this version has no such hazard, the general entry is used, because a result can still cite it.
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
  // A consumer that never settles deliveries is found here, because no cause names it until its prefetch is full.
  const leavesUnsettled =
    run.result.scorecard.stuck > 0 &&
    scenario.workloads.some((each) => 'leavesUnanswered' in each && each.leavesUnanswered);
  // The first three are always candidates: a bug, a misspelling or a link's unreplicated queue can cause any hazard.
  const main: readonly PracticeName[] = [
    'patch_release',
    'existing_name',
    'upstream_replicas',
    ...ofHeadline,
    ...(onlyLacksDurability(scenario) ? ['durable_queue' as const] : []),
    ...listLinkPreventions(run),
    ...(leavesUnsettled ? ['counted_tries' as const] : []),
  ];
  // A costly change is only offered for the main causes, because a lesser hazard does not justify a migration.
  const isInProportion = ([edit]: Edits): boolean => edit!.cost !== 'high' || main.includes(edit!.practice!);
  const postponed = listLinkPreventions(run).flatMap((kind) => {
    const { precedes } = practices[kind];
    // A practice displaces those that it precedes. A standard one may not help, so `offers.ts` only tries them later.
    const isOwn = !standardPractices.some((name) => name === kind);
    return precedes !== undefined && isOwn && realise(kind, ingredients, offers).length > 0 ? precedes : [];
  });
  const called = [...new Set([...main, ...ofOthers.flat(), 'second_instance' as const])];
  return [
    ...called.flatMap((kind) => realise(kind, ingredients, offers)),
    ...repairCited(offers, called),
  ].filter((move) => !postponed.includes(move[0]!.practice!) && isInProportion(move));
}

/**
 * Offers the practice that repairs each cited setting, even if no hazard of the run names that practice. A number is
 * skipped unless it is zero or out of range, because a chain cites every timer that ran, however sound its value.
 */
function repairCited(offers: readonly Edits[], called: readonly PracticeName[]): readonly Edits[] {
  const isBad = ({ isCited, direction, replacesZero, entersRange }: Edit): boolean =>
    isCited === true && (direction === undefined || replacesZero === true || entersRange === true);
  return Object.entries<Repair>(repairs).flatMap(([key, repair]) => {
    const practice = practiceNames.find((name) => name === repair && !called.includes(name));
    if (practice === undefined) return [];
    return realiseSettings(practice, offers)
      .filter(([edit]) => isBad(edit!) && realises(edit!, key.replace(/^x-/, ''), 'any'))
      .map((edits) => edits.map((edit) => ({ ...edit, practice })));
  });
}

function realise(kind: PracticeName, ingredients: Ingredients, offers: readonly Edits[]): readonly Edits[] {
  const ofRecipes = (practices[kind].recipes ?? []).flatMap((name) => applyRecipe(name, ingredients));
  return [...realiseSettings(kind, offers), ...ofRecipes].map((edits) =>
    edits.map((edit) => ({ ...edit, practice: kind })),
  );
}

function realiseSettings(kind: PracticeName, offers: readonly Edits[]): readonly Edits[] {
  const { settings = {}, isWhole = false } = practices[kind];
  const bySetting = Object.entries(settings).map(([name, wanted]) =>
    offers.filter(([edit]) => realises(edit!, name, wanted)),
  );
  const [own = [], ...others] = bySetting.filter(({ length }) => length > 0);
  return isWhole ? own.map((edits) => [...edits, ...others.flatMap(([first]) => first!)]) : bySetting.flat();
}

function realises(
  { target, standsFor, direction, changes }: Edit,
  name: string,
  wanted: WantedValue,
): boolean {
  // A framework's key matches by name alone, because its values differ from those of the general key.
  if (standsFor !== undefined) return standsFor.includes(name);
  if (!endsInSetting(target, name)) return false;
  if (typeof wanted === 'object') return changes[0]?.value === wanted.is;
  return wanted === 'any' || (direction ?? wanted) === wanted;
}
