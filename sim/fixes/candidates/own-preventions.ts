/**
 * Proposes changes that prevent the hazards of a run. Later runs decide whether they help.
 *
 * A hazard is a known way in which RabbitMQ does damage, and the catalog lists the practices that prevent it. A
 * practice is general advice, such as "use durable queues". This file turns each practice into edits of the user's
 * scenario. A candidate is a list of edits that are tested together.
 */
import type { PracticeOccasion, WantedValue } from '../../catalog/rules/practice-row.ts';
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
import { onlyLacksDurability } from './denied-features.ts';
import { applyRecipe, type Ingredients } from './recipes.ts';
import type { TriedRun } from '../trials/trials.ts';

/** How many hazards one step of a fix considers. A later step considers the others, if they are still there. */
const HAZARDS_MAX = 3;

/** Lists the IDs of the run's worst preventable hazards, beginning with the hazard behind the headline. */
function listHazards(scenario: Scenario, run: TriedRun): readonly string[] {
  const { diagnosis } = run.result;
  const waitCauses = listWaitCauses(run.result);
  // If a setting dropped the messages, the problem has no cause, and names the hazard itself.
  const ofProblems = run.problems
    .filter(({ evidence }) => evidence.weight !== 'slight')
    .flatMap<{ readonly hazard: string }>(({ evidence }) =>
      evidence.causes.length === 0 ? evidence : evidence.causes,
    );
  const cited = [diagnosis, ...ofProblems, ...run.causes, ...waitCauses, ...listProblemCauses(diagnosis)].map(
    ({ hazard = '' }) => hazard,
  );
  return [...new Set(cited)].filter((id) => listPreventions(scenario, id).length > 0).slice(0, HAZARDS_MAX);
}

/**
 * Lists the ways to prevent a hazard in the scenario's version. Results cite some hazards of newer versions under the
 * ID of an older equivalent (`toldAs`), so the preventions of those newer hazards are included.
 */
export function listPreventions(scenario: Scenario, id: string): readonly Prevention[] {
  const version = getVersion(scenario.rabbitmq).name;
  const equivalents = hazards.filter(
    (each) => each.toldAs === id && (listValidVersions(each)?.includes(version) ?? true),
  );
  // If this version has no such hazard, the general entry is used, because a result can still cite it.
  const ofHazard = (findVersionHazard(version, id) ?? hazards.find((each) => each.id === id))?.ways ?? [];
  const ofEquivalents = equivalents
    .flatMap(({ ways }) => ways)
    .filter(({ kind }) => kind !== null && !ofHazard.some((each) => each.kind === kind));
  return [...ofHazard, ...ofEquivalents].filter(
    ({ kind }) => kind === null || !practices[kind].isPlaceholder,
  );
}

/** Lists the practices that an event of the causal chain, or an outcome of messages, calls for without any hazard. */
function listPracticesForCauses({ result }: TriedRun): readonly PracticeName[] {
  const forChainLinks = listLinkKinds(result).flatMap((kind) =>
    practiceNames.filter((name) => practices[name].causes?.includes(kind)),
  );
  const forOutcomes = listOutcomes(result).flatMap((outcome) =>
    practiceNames.filter((name) => practices[name].outcomes?.includes(outcome)),
  );
  return [...new Set([...forChainLinks, ...forOutcomes])];
}

function listPracticesOn(occasion: PracticeOccasion): readonly PracticeName[] {
  const rank = (name: PracticeName): number => (practices[name].comesFirst ? 0 : 1);
  return practiceNames
    .filter((name) => practices[name].occasion === occasion)
    .toSorted((a, b) => rank(a) - rank(b));
}

/**
 * Builds the candidates for all practices that the run calls for. `settingEdits` has the possible changes of single
 * settings for the affected queues and clients, from which each practice selects.
 */
export function realisePreventions(
  ingredients: Ingredients,
  settingEdits: readonly Edits[],
): readonly Edits[] {
  const { scenario, run } = ingredients;
  const [forWorstHazard = [], ...forOtherHazards] = listHazards(scenario, run).map((id) =>
    listPreventions(scenario, id).flatMap(({ kind }) => kind ?? []),
  );
  // A consumer that never acknowledges is detected here, because no cause names it until its prefetch is full.
  const leavesUnacked =
    run.result.scorecard.stuck > 0 &&
    scenario.workloads.some((each) => 'leavesUnanswered' in each && each.leavesUnanswered);
  const mainPractices: readonly PracticeName[] = [
    ...listPracticesOn('always'),
    ...forWorstHazard,
    ...(onlyLacksDurability(scenario) ? listPracticesOn('lacks_durability') : []),
    ...listPracticesForCauses(run),
    ...(leavesUnacked ? listPracticesOn('leaves_unacked') : []),
  ];
  // A costly change is only offered for the main causes, because a lesser hazard does not justify a migration.
  const isInProportion = ([edit]: Edits): boolean =>
    edit!.cost !== 'high' || mainPractices.includes(edit!.practice!);
  const postponedPractices = listPracticesForCauses(run).flatMap((practice) => {
    const { precedes } = practices[practice];
    // A practice that applies postpones the practices that it `precedes`. A standard practice does not, because it may
    // not help: `../search/offers.ts` only tries the others later.
    const isStandard = standardPractices.some((name) => name === practice);
    return precedes !== undefined &&
      !isStandard &&
      buildCandidates(practice, ingredients, settingEdits).length > 0
      ? precedes
      : [];
  });
  const wantedPractices = [
    ...new Set([...mainPractices, ...forOtherHazards.flat(), ...listPracticesOn('last')]),
  ];
  return [
    ...wantedPractices.flatMap((practice) => buildCandidates(practice, ingredients, settingEdits)),
    ...repairCitedSettings(settingEdits, wantedPractices),
  ].filter((edits) => !postponedPractices.includes(edits[0]!.practice!) && isInProportion(edits));
}

/**
 * Builds candidates for the settings that the causal chain cites, even if no hazard names the practice that repairs
 * them. A number is skipped unless it is zero or out of range, because a chain cites every timer that ran, however
 * sound its value. `../search/offers.ts` tries those last.
 */
function repairCitedSettings(
  settingEdits: readonly Edits[],
  wantedPractices: readonly PracticeName[],
): readonly Edits[] {
  const fixesBadValue = ({ isCited, direction, replacesZero, entersRange }: Edit): boolean =>
    isCited === true && (direction === undefined || replacesZero === true || entersRange === true);
  return listRepairs(settingEdits).filter(
    ([edit]) => fixesBadValue(edit!) && !wantedPractices.includes(edit!.practice!),
  );
}

/** Selects the edits that the catalog names as the repair of their setting, and gives each that practice. */
export function listRepairs(settingEdits: readonly Edits[]): readonly Edits[] {
  return Object.entries<Repair>(repairs).flatMap(([key, repair]) => {
    const practice = practiceNames.find((name) => name === repair);
    if (practice === undefined) return [];
    return selectSettingEdits(practice, settingEdits)
      .filter(([edit]) => setsWantedValue(edit!, key.replace(/^x-/, ''), 'any'))
      .map((edits) => edits.map((edit) => ({ ...edit, practice })));
  });
}

/** Builds the candidates for one practice: changes of single settings, and recipes, which are structural changes. */
function buildCandidates(
  practice: PracticeName,
  ingredients: Ingredients,
  settingEdits: readonly Edits[],
): readonly Edits[] {
  const ofRecipes = (practices[practice].recipes ?? []).flatMap((name) => applyRecipe(name, ingredients));
  return [...selectSettingEdits(practice, settingEdits), ...ofRecipes].map((edits) =>
    edits.map((edit) => ({ ...edit, practice })),
  );
}

/** Selects the candidates that give the practice's settings the values that it wants. */
function selectSettingEdits(practice: PracticeName, settingEdits: readonly Edits[]): readonly Edits[] {
  const { settings = {}, isWhole = false } = practices[practice];
  const bySetting = Object.entries(settings).map(([name, wanted]) =>
    settingEdits.filter(([edit]) => setsWantedValue(edit!, name, wanted)),
  );
  if (!isWhole) return bySetting.flat();
  // The settings only work together, so each candidate for the first one also changes all the others.
  const [forFirstSetting = [], ...forOtherSettings] = bySetting.filter(({ length }) => length > 0);
  const companions = forOtherSettings.flatMap(([first]) => first!);
  return forFirstSetting.map((edits) => [...edits, ...companions]);
}

/** True if the edit changes the setting `name` as wanted: to an exact value, in a direction, or in any way. */
function setsWantedValue(
  { target, standsFor, direction, changes }: Edit,
  name: string,
  wanted: WantedValue,
): boolean {
  // A key of a client framework matches by name alone, because each framework has its own values.
  if (standsFor !== undefined) return standsFor.some((key) => endsInSetting(key, name));
  if (!endsInSetting(target, name)) return false;
  if (typeof wanted === 'object') return changes[0]?.value === wanted.is;
  return wanted === 'any' || (direction ?? wanted) === wanted;
}
