/** The cases of one failure: other seeds, lengths and nodes. And the other faults that hardening is for. */
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import { findWorseKind } from '../../analysis/verdict/index.ts';
import { RUN_BUDGET, aimVariations } from '../../experiments/aim-variations.ts';
import { type FaultVariation, markMoreTraffic } from '../../experiments/fault-lengths.ts';
import { selectFixFaults, selectStepFaults } from '../../faults/selections/fixes.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import type { Scenario } from '../../scenario/model.ts';
import { chooseMetadataStore } from '../../scenario/predictions/metadata-store.ts';
import { listCandidates } from '../candidates/candidates.ts';
import { isAboutFailover } from '../candidates/standard-setup.ts';
import type { Change } from '../edits/change.ts';
import { isCorrection, isOfClients } from '../edits/edit.ts';
import { isSmallRun, needsFix } from '../measures/needs-fix.ts';
import { chooseNode } from '../trials/affected.ts';
import { nameVariedFault, specifyFault } from '../trials/fault-names.ts';
import { listRaces } from '../trials/races.ts';
import {
  CASE_SEED,
  type Steps,
  type Trial,
  type TrialCase,
  type Trials,
  joinSteps,
} from '../trials/trials.ts';
import { alignWithPublish, findBlamedLine, listVariations, moveToOtherNodes } from '../trials/variations.ts';
import { type FixCase, createCase, createFailureCase } from './fix-case.ts';

const VARIATIONS = {
  most: RUN_BUDGET.aimed + RUN_BUDGET.asWritten + 2,
  /** What one run of every variation may take. */
  budgetShare: 0.15,
  /** Every cure meets so many: one aimed length, another seed and a longer fault. */
  first: 3,
  /** In a system, which takes longer to run, so many of those have the user's traffic. */
  ofSystem: 1,
  /** And the whole fix so many. */
  confirming: 7,
};
/** Further nodes mostly repeat these. */
const NODES_MAX = 3;

export interface RunCases {
  /** The variations that were run as written, after the user's own run. */
  readonly compared: readonly FixCase[];
  /** A step is only a cure if it holds in these. The user's own run is the first. */
  readonly deciding: readonly FixCase[];
  /** Further seeds and lengths, some with the user's traffic, and the fault on other nodes. */
  readonly confirming: readonly FixCase[];
  /** Short runs in which a partition handling strategy may lose its race. */
  readonly races: readonly FixCase[];
}

/**
 * `needsTraffic` is true if light traffic would hide the damage. `most` limits the variations. With 0, the caller
 * varies the fault itself. With `inParts`, candidates meet the deciding cases on a part of the system, and only the
 * whole fix meets them as they are.
 */
export function* prepareRunCases(
  trials: Trials,
  own: FixCase,
  needsTraffic: boolean,
  most = Infinity,
  inParts = false,
): Steps<RunCases> {
  const { scenario, baseline } = trials;
  const loses = (trial: Trial | null): boolean => (trial?.run.result.scorecard.lost ?? 0) > 0;
  const affordable = trials.countRunsLeft(VARIATIONS.budgetShare);
  const aimed = yield* aim(
    trials,
    Math.min(most, affordable, loses(baseline) ? VARIATIONS.confirming : VARIATIONS.most),
  );
  const isLight = !needsTraffic && !isSmallRun(baseline.run);
  const withTraffic = inParts && isLight ? VARIATIONS.ofSystem : VARIATIONS.first;
  const compared: FixCase[] = [];
  const confirming: FixCase[] = [];
  // Runs as written look for something worse than the user's, and nothing is worse than a loss.
  let hasLoss = loses(baseline);
  // A system that needs a fix anyway meets further seeds only with that fix.
  const sparesSeeds = inParts && isLight && needsFix(baseline.run.result);
  for (const [nth, variation] of aimed.entries()) {
    const isWanted = nth < VARIATIONS.confirming || variation.delaySeconds !== undefined;
    const each = createVariedCase(trials, variation);
    const isSpareSeed = sparesSeeds && variation.changes.length === 0;
    if ((hasLoss || isSpareSeed) && nth >= withTraffic && variation.delaySeconds === undefined) {
      if (isWanted) confirming.push(createLightCase(trials, each.subject, variation));
      continue;
    }
    const trial = yield* each.run([]);
    if (trial === null || trial.run === baseline.run) continue;
    if (isQuotable(baseline.run.result) && !isQuotable(trial.run.result)) continue;
    hasLoss ||= loses(trial);
    compared.push(each);
    const isWorse = findWorseKind(trial.run.result.scorecard, baseline.run.result.scorecard) !== undefined;
    const isFurther =
      inParts && isLight && compared.length > withTraffic && variation.delaySeconds === undefined;
    if (isWorse || (isWanted && !isFurther)) confirming.push(each);
    else if (isWanted) confirming.push(createLightCase(trials, each.subject, variation));
  }
  const first = (inParts ? confirming : compared).slice(0, VARIATIONS.first);
  const varied =
    isLight && !inParts
      ? first.map(({ subject, variation }) => createLightCase(trials, subject, variation!))
      : first;
  return {
    compared: [own, ...compared],
    deciding: [own, ...varied, ...(affordable === 0 ? [] : listLongerCases(trials, isLight))],
    confirming: [
      ...confirming.filter((each) => !varied.includes(each)),
      ...(aimed.length === 0 ? [] : listOtherNodes(trials, isLight)),
    ],
    races: aimed.length > 0 && mayLoseRace(scenario) ? listRaceCases(trials) : [],
  };
}

function* aim(trials: Trials, count: number): Steps<readonly FaultVariation[]> {
  if (count === 0) return [];
  const { scenario, baseline } = trials;
  const aimed = Math.ceil((RUN_BUDGET.aimed * count) / VARIATIONS.most);
  const rounds = aimVariations(scenario, CASE_SEED, { ...RUN_BUDGET, aimed }, (changes) =>
    trials.apply(changes),
  );
  let round = rounds.next();
  for (; round.done !== true; round = rounds.next()) {
    const pilots = yield* joinSteps(round.value.scenarios.map((pilot) => trials.run(pilot, '', null)));
    for (const [nth, pilot] of pilots.entries()) round.value.onRun(nth, pilot);
  }
  const variations = round.value.slice(0, count);
  if (variations.length === 0) return [];
  const freeSeed = Math.max(...variations.map(({ seed }) => seed)) + 1;
  return variations.concat(alignWithPublish(scenario, findBlamedLine(baseline.run), freeSeed) ?? []);
}

function createVariedCase(trials: Trials, variation: FaultVariation): FixCase {
  const subject = specifyFault(nameVariedFault(variation), trials.scenario);
  const traffic = markMoreTraffic(variation).hasMoreTraffic ? 'extended' : 'own';
  return createCase(trials, { subject, traffic, variation }, () => variation);
}

function createLightCase(trials: Trials, subject: string, each: TrialCase): FixCase {
  const light = trials.lighten(each);
  return createCase(trials, { subject, traffic: light.isLight ? 'light' : 'own' }, () => light);
}

/** A timer or a limit that merely outlasts the written fault, or else the written traffic, fails in these. */
function listLongerCases(trials: Trials, isLight: boolean): readonly FixCase[] {
  const all = listVariations(trials.scenario, findBlamedLine(trials.baseline.run));
  const ofFaults = all.filter(({ kind }) => kind === 'longer_fault');
  return (ofFaults.length > 0 ? ofFaults : all.filter(({ kind }) => kind !== 'other_node')).map(
    ({ kind, fault, changes }) =>
      createCase(trials, { subject: fault, traffic: isLight ? 'light' : 'extended', check: kind }, () =>
        placeVariation(trials, changes, isLight),
      ),
  );
}

/** A timer may only be reached on another node, so a cited one meets the longer fault there too. */
function listOtherNodes(trials: Trials, isLight: boolean): readonly FixCase[] {
  const { scenario, baseline } = trials;
  const line = findBlamedLine(baseline.run);
  const mayRaise = listCandidates(scenario, baseline.run).cited.some(
    ([edit]) => isCorrection(edit!) && isOfClients(edit!) && edit!.direction === 'higher',
  );
  const longer = mayRaise ? listVariations(scenario, line).filter(({ kind }) => kind === 'longer_fault') : [];
  return [undefined, ...longer.slice(0, 1)].flatMap((length) =>
    moveToOtherNodes(scenario, line).map(({ fault, kind, place }) => {
      const traffic = length ? 'extended' : 'own';
      const subject = specifyFault(fault, (length && trials.apply(length.changes)) ?? scenario);
      return createCase(trials, { subject, traffic: isLight ? 'light' : traffic, check: kind }, (fixed) =>
        placeVariation(trials, [...place(fixed), ...(length?.changes ?? [])], isLight),
      );
    }),
  );
}

function placeVariation(trials: Trials, changes: readonly Change[], isLight: boolean): TrialCase {
  const each = { seed: trials.own.seed, changes };
  return isLight ? trials.lighten(each) : each;
}

function mayLoseRace(scenario: Scenario): boolean {
  const { chaos, nodes } = scenario;
  const separates = chaos.some(({ action }) => getVerb(action).threat === 'partition');
  return separates && nodes.length > 1 && chooseMetadataStore(scenario) === 'mnesia';
}

function listRaceCases(trials: Trials): readonly FixCase[] {
  const { written, reacting } = listRaces(trials);
  return [...reacting, ...written].map((race) => createLightCase(trials, race.fault, race));
}

/**
 * The usual faults of the affected node. For hardening also those of the clients' nodes, and some that meet a backlog.
 */
export function listOtherFaults(trials: Trials, isForHardening: boolean): readonly FixCase[] {
  const { scenario, baseline } = trials;
  if (!isAboutFailover(scenario)) return [];
  const node = chooseNode(scenario, baseline.run);
  const names = scenario.nodes.map(({ name }) => name);
  // Behind a proxy, a client may be on any node.
  const ofClients = scenario.workloads.flatMap(
    ({ via }) => names.find((name) => name === via[0]?.name) ?? names,
  );
  const failures = isForHardening
    ? [
        ...selectStepFaults(scenario, [...new Set([node, ...ofClients])].slice(0, NODES_MAX)),
        ...selectFixFaults(scenario, scenario, node).filter(({ kind }) => kind !== 'lost_disk'),
      ]
    : selectStepFaults(scenario, [node]);
  return failures.map((failure) => createFailureCase(trials, failure));
}
