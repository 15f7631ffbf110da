/** `Checked` and `Remains`: runs exactly the patch in every case, and claims what those runs show. */
import type { TriedCheck } from '../../analysis/answer/index.ts';
import type { Claim } from '../../analysis/result/claim.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import {
  type Scorecard,
  type ScorecardColumn,
  contrastScorecards,
  createClaim,
  readMeasure,
} from '../../analysis/verdict/index.ts';
import { formatCounted } from '../../analysis/words/phrases.ts';
import { formatChanges } from './alternatives.ts';
import {
  type FixedRun,
  type Remainder,
  claimChecked,
  claimFewDuplicates,
  claimRemainder,
  exceeds,
  findGravest,
  keepWorst,
  listUnshown,
  listWaysOut,
} from './fix-claims.ts';
import { formatChange } from '../edits/change.ts';
import { type FixCase, type FixGoal, createFailureCase } from '../search/fix-case.ts';
import { findFirst } from '../search/minimise.ts';
import { findCauseKind, toScorecardColumn } from '../search/sizes.ts';
import { LONG_OUTAGE_S } from '../measures/run-metrics.ts';
import type { Safety } from '../safety/safety-gate.ts';
import { endsBadly } from '../trials/races.ts';
import { type Steps, type Trial, joinSteps } from '../trials/trials.ts';
import { type CureContext, formatEdits, listPatchedMoves, recordRun, toStepMeasure } from './context.ts';
import { remarkOnPlacement } from './placement-remark.ts';
import { isSetback } from './tables.ts';
import { findExplainedEffect } from '../../analysis/result/stated-effect.ts';
import { isSubstantial } from '../../analysis/result/substantial.ts';

interface PatchedRun extends FixedRun {
  readonly each: FixCase;
  readonly trial: Trial;
}

type PatchedRemainder = Remainder<PatchedRun>;

export interface CureEvidence {
  readonly claims: readonly Claim[];
  readonly caveats: readonly string[];
  readonly checks: readonly TriedCheck[];
  /** True if the main damage is gone with every seed and length. */
  readonly isCure: boolean;
}

export function* collectEvidence(context: CureContext, safety: Safety): Steps<CureEvidence> {
  const { cure, reduced } = context;
  const { searcher, cases } = cure;
  const plan = listPatchedMoves(cure);
  const wanted = [...new Set([...cases.deciding, ...cases.confirming])];
  const ofFailure = yield* runPatch(context, wanted);
  const own = ofFailure[0]!;
  const others = [...ofFailure.slice(1), ...(yield* runRaceCases(context, ofFailure))].filter(isSettled);
  const distinct = [...new Map(others.map((run) => [run.trial.run, run])).values()].filter(
    ({ trial }) => trial.run !== own.trial.run,
  );
  const ofOthers = [
    ...(yield* runPatch(context, cure.otherFaults)),
    ...(yield* runSetbacks(context, safety)),
  ].filter(isSettled);
  const main = yield* findMainDamage(context);
  const failing = new Set<FixCase>();
  for (const { each } of ofFailure)
    if (main && (yield* searcher.isLeft(plan, { damage: main, each }))) failing.add(each);
  const stillFailing = ofFailure.filter(isSettled).flatMap(({ each }) => (failing.has(each) ? each : []));
  // Its nodes may only be down because they had no time to rejoin.
  const isCutOff =
    !isSettled(own) && own.trial.run.result.unsettled?.ended_by === 'settle' && endsBadly(own.trial);
  const quotable = isCutOff ? distinct : [{ ...own, subject: 'this scenario' }, ...distinct];
  const ofSameFault = keepWorst([
    ...(yield* listLeft(context, quotable)),
    ...listUnshown(distinct, own.scorecard),
    ...[findGravest(distinct, own.scorecard) ?? []].flat(),
    ...listReturningWaits(searcher.trials.baseline.run.result.scorecard, own, distinct),
  ]);
  const remains: Claim[] = [];
  for (const each of ofSameFault) remains.push(yield* attribute(each, cases.compared));
  // The way out of another fault's hazard is part of hardening.
  const named = cure.hardening === null ? ofOthers.map((run) => ({ ...run, waysOut: {} })) : ofOthers;
  const ofOtherFault = findGravest(named, own.scorecard);
  // What is left of the user's own failure comes before any other fault.
  if (ofOtherFault && !remains.some(({ measure }) => measure === ofOtherFault.measure))
    remains.push(yield* attribute(ofOtherFault, []));
  const column = main && toScorecardColumn(main.measure);
  const isFew =
    column === 'duplicates' &&
    failing.size === 0 &&
    [own, ...distinct].some(({ scorecard }) => scorecard.duplicates > 0);
  const checked = isFew
    ? claimFewDuplicates(distinct)
    : claimChecked(distinct, own.scorecard, column ?? 'lost');
  const unproven = wanted.length - 1 - ofFailure.slice(1).filter(isSettled).length;
  return {
    claims: [
      ...(reduced?.confirmed ? [claimConfirmed(context, reduced.confirmed, column ?? 'lost')] : []),
      ...(checked ? [checked] : []),
      ...remains,
    ],
    caveats: [
      ...remarkOnPlacement(stillFailing),
      ...(main?.measure === 'latency' ? remarkOnLateness(stillFailing, searcher.own) : []),
      ...(isCutOff ? ['With the change, "settle" ends the run before the cluster has settled.'] : []),
      ...(unproven === 0 ? [] : [`${formatCounted(unproven, 'variation')} could not be run to the end.`]),
    ],
    checks: ofFailure.flatMap(({ each, trial, command }) => {
      const set = [...formatEdits(context, trial.edits).set, ...trial.variation.map(formatChange)];
      const holds = each === searcher.own || !failing.has(each);
      return each.check === undefined
        ? []
        : { kind: each.check, fault: each.subject, holds, set, command, result: trial.run.result };
    }),
    isCure: !cases.deciding.some(
      (each) => failing.has(each) && (each === searcher.own || main!.measure !== 'split'),
    ),
  };
}

/** Lateness has no column, and so no claim. The table says if it is left in the user's own run. */
function remarkOnLateness([first]: readonly FixCase[], own: FixCase): readonly string[] {
  return first === undefined || first === own || first.check === 'other_node'
    ? []
    : [`With the fix, messages are still late with ${first.subject}.`];
}

/** The damage that `Checked` is about: that of the headline if the patch acts on it, or else the most serious one. */
function* findMainDamage({ cure, run }: CureContext): Steps<FixGoal[number] | undefined> {
  const { searcher, goal, steps } = cure;
  const explained = findExplainedEffect(run.result.answer)?.column;
  const ofHeadline = goal.filter(({ measure }) => explained && toScorecardColumn(measure) === explained);
  const main = yield* findFirst([...ofHeadline, ...goal], function* (damage) {
    if (damage.cases.length > 1 && steps.some((step) => step.damage === damage)) return true;
    const left = { damage, each: searcher.own };
    return (yield* searcher.isLeft([], left)) && !(yield* searcher.isLeft(listPatchedMoves(cure), left));
  });
  return main ?? steps[0]?.damage;
}

function isSettled({ trial }: PatchedRun): boolean {
  return isQuotable(trial.run.result);
}

function* runPatch(context: CureContext, cases: readonly FixCase[]): Steps<readonly PatchedRun[]> {
  const { cure, reduced } = context;
  const made = yield* joinSteps(cases.map((each) => cure.searcher.run(listPatchedMoves(cure), each)));
  return made.flatMap((trial, nth) => {
    if (trial === null) return [];
    const each = cases[nth]!;
    const traffic = reduced ? 'light' : each.traffic;
    return {
      ...recordRun(context, trial),
      each,
      trial,
      subject: each.subject,
      traffic,
      services: trial.run.result.services,
      waysOut: listWaysOut(trial.run),
    };
  });
}

/** So many have the lengths at which nodes react. The others only matter to a cure of a split. */
const REACTING_RACES = 4;

/** The variations were aimed at the setup as written, and can miss the races of this one. */
function* runRaceCases(context: CureContext, known: readonly PatchedRun[]): Steps<readonly PatchedRun[]> {
  const { cases, steps } = context.cure;
  if (steps.some(({ damage }) => damage.measure === 'split')) return yield* runPatch(context, cases.races);
  const runs: PatchedRun[] = [];
  for (const each of cases.races.slice(0, REACTING_RACES))
    if (![...known, ...runs].some(({ trial }) => endsBadly(trial)))
      runs.push(...(yield* runPatch(context, [each])));
  return runs;
}

/** The gate's runs have no command, so those that the change makes worse are made again from overrides. */
function* runSetbacks(context: CureContext, { runs = [] }: Safety): Steps<readonly PatchedRun[]> {
  const { trials } = context.cure.searcher;
  const made: PatchedRun[] = [];
  for (const { failure } of runs.filter(isSetback)) {
    // A single node loses whatever its disk holds, with or without the change.
    if (failure.kind === 'lost_disk' && trials.scenario.nodes.length === 1) continue;
    made.push(...(yield* runPatch(context, [createFailureCase(trials, failure)])));
  }
  return made;
}

/** Each damage of the goal that is left, in every run that has it. */
function* listLeft({ cure }: CureContext, runs: readonly PatchedRun[]): Steps<readonly PatchedRemainder[]> {
  const left: PatchedRemainder[] = [];
  for (const damage of cure.goal)
    for (const run of runs) {
      const { each } = run;
      const measure = toStepMeasure(damage.measure, run.trial);
      if (measure === 'expectations' || measure === 'other_metric') continue;
      if (readMeasure(run.scorecard, measure) === 0) continue;
      if (!damage.cases.includes(each) && damage.cases.length === 1) continue;
      if (measure === 'outage' && isExpectedWait(run, each === cure.searcher.own)) continue;
      if (yield* cure.searcher.isLeft(listPatchedMoves(cure), { damage, each })) left.push({ run, measure });
    }
  return left;
}

/** A table that shows an outage as gone must not owe that to its seed. */
function listReturningWaits(
  before: Scorecard,
  own: PatchedRun,
  others: readonly PatchedRun[],
): readonly PatchedRemainder[] {
  const waits = (scorecard: Scorecard): boolean => isSubstantial('outage', readMeasure(scorecard, 'outage'));
  if (!waits(before) || waits(own.scorecard)) return [];
  return others.flatMap((run) => (waits(run.scorecard) ? { run, measure: 'outage' } : []));
}

/**
 * Tells what the change leaves from what it causes. `compared` begins with the user's run, and has been run as written
 * already. If one of those fares as badly, the damage is not new, and the change may only have reshuffled a race.
 */
function* attribute(remainder: PatchedRemainder, compared: readonly FixCase[]): Steps<Claim> {
  let asWritten: Scorecard | undefined;
  // A wait follows from the length of the fault, and a count from the traffic.
  const alike = compared.filter(
    ({ traffic }, nth) => nth === 0 || (traffic === 'own' && remainder.measure !== 'outage'),
  );
  for (const each of [...alike, remainder.run.each]) {
    const result = (yield* each.run([]))?.run.result;
    asWritten = result?.scorecard;
    if (asWritten !== undefined && !exceeds(remainder, asWritten)) break;
    // The figures of a run that has not settled could still grow.
    if (result !== undefined && !isQuotable(result)) asWritten = undefined;
  }
  return claimRemainder(remainder, asWritten);
}

/** Neither the downtime that the scenario gives to a client, nor a quick failover in another run, is news. */
function isExpectedWait({ scorecard, trial }: PatchedRun, isOwn: boolean): boolean {
  return (
    findCauseKind(trial.run.result, 'outage') === 'wait_process_restart' ||
    (!isOwn && readMeasure(scorecard, 'outage') < LONG_OUTAGE_S)
  );
}

/** For a search that found nothing, not even an option. */
export function claimUncured(context: CureContext): readonly Claim[] {
  const { reduced: _, ...whole } = context;
  const own = recordRun(whole, whole);
  const column = whole.cure.goal
    .flatMap(({ measure }) => toScorecardColumn(measure) ?? [])
    .find((each) => readMeasure(own.scorecard, each) > 0);
  if (column === undefined || whole.cure.options.length > 0) return [];
  return [{ ...createClaim('remains', 'No tested change prevents this.', column, [own]), as_written: true }];
}

/** The one run of the whole fix on the scenario as written. */
function claimConfirmed(context: CureContext, { edits, run }: Trial, column: ScorecardColumn): Claim {
  const { seed, scorecard } = run.result;
  const { command } = formatChanges(context.scenario, context.runner, edits);
  const text = `At full size: ${contrastScorecards([context.run.result.scorecard], [scorecard])}.`;
  const size = readMeasure(scorecard, column);
  const isGone = column === 'duplicates' ? !isSubstantial(column, size) : size === 0;
  const kind = column === 'outage' || isGone ? 'checked' : 'remains';
  return createClaim(kind, text, column, [{ seed, scorecard, command }]);
}
