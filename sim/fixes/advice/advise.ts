/**
 * Measures the fix that the search has chosen: what each step gains, how it fares in the other runs, and what it leaves.
 * It may make further runs to get figures, but finds no new steps.
 */
import { failureKinds } from '../../analysis/result/problem-order.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import type { FixCase } from '../search/fix-case.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import { isSerious } from '../../analysis/scorecard/run-order.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listGrownQueues, listMigrations, leavesMirroring } from './migrations.ts';
import { findExplainedHazard, prefersProcedure, findOpenFactor, findProcedure } from './untested-advice.ts';
import { hasLeak } from '../candidates/causes.ts';
import { type Edit, type Edits, getPractice, isCorrection, listChanges, mayRepeat } from '../edits/edit.ts';
import { expandQueues } from '../edits/representatives.ts';
import type { ChosenFix } from '../search/choose-fix.ts';
import { type ProblemLimit, isFailure } from '../search/goals.ts';
import { movesMessages } from '../measures/moved-messages.ts';
import { needsFix } from '../measures/needs-fix.ts';
import { createPatch } from '../patch-file/patch.ts';
import { selectPatchable } from '../patch-file/patchable.ts';
import { showPatch } from '../patch-file/show-patch.ts';
import type { Steps, TriedRun } from '../trials/trials.ts';
import { findRemainders, findCheckedRuns, findUnfixed, isCovered } from './remainders.ts';
import { type PairedRuns, compareCases, returnsWithFault, collectEvidence } from './evidence.ts';
import { compareFixed } from './fixed-problems.ts';
import { measureSteps } from './step-effects.ts';
import type { WorseCase } from './worse-run.ts';
import { type FixContext, formatEdits, listPatchedMoves, recordRun } from './context.ts';
import { type FixRow, arrangeRows } from './rows.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';
import type { FoundAdvice, MeasuredEffect, Remainder, TestedPatch, TestedStep } from '../found-fix.ts';
import type { RefusedFix } from '../safety/objections.ts';
import { extendEdits, scopeEdits } from '../edits/scoped-edits.ts';
import { isIdempotent, isSubscriber } from '../../scenario/workload-roles.ts';
import { listUnconvertible } from '../candidates/to-quorum.ts';
import { isScored } from '../measures/scored-kinds.ts';
import { testChoices } from './choices.ts';
import { isAboutFailover } from '../candidates/standard-setup.ts';
import { hasDamage, testCheck } from './test-check.ts';
import { practices, standardPractices } from '../../catalog/rules/practices.ts';

/** Null if nothing went wrong and there is nothing to say. */
export function* adviseOnFix(context: FixContext, worse?: WorseCase): Steps<FoundAdvice | null> {
  const { fix, scenario, run, runner, reduced, options } = context;
  const { searcher, limits } = fix;
  const rows = yield* arrangeRows(context);
  const choices = yield* testChoices(context);
  const check = yield* testCheck(context);
  const failsCheck = check?.runs.some(({ checked }) => hasDamage(checked)) === true;
  const isHarmless = !needsFix(run.result) && findOpenFactor(run.result) === null && !failsCheck;
  if (rows.length === 0 && choices.length === 0 && isHarmless) return null;

  const patch = rows.length > 0 ? yield* testPatch(context, rows, worse) : null;
  const refused = selectRefused(searcher.refused);
  const tried = searcher.countTried();
  // A change that helps but costs too much is reported as refused, and not as useless.
  const hasTriedInVain = patch === null && tried > 0 && refused?.objection.kind !== 'tooCostly';
  const prefers = prefersProcedure(scenario, findExplainedHazard(run));
  return {
    scenario,
    representatives: runner.representatives,
    reduction: reduced?.savings ?? null,
    run,
    patch,
    choices,
    check,
    procedure: findProcedure(scenario, run, options.hasRecovery),
    // The manual procedure is shown beside a patch that leaves a leak, or if the catalog ranks it above any setting.
    isProcedureUrgent: patch
      ? leavesLeak(run, patch.edits) || (prefers && !hasPartition(scenario) && !options.hasRecovery)
      : prefers,
    openFactor: findOpenFactor(run.result, patch?.fixed.result),
    isMinor: !limits.some(({ isPresent }) => isPresent) && !isSerious(run.result.scorecard) && !failsCheck,
    unfixed: hasTriedInVain && !options.hasRecovery ? findUnfixed(context) : null,
    tried,
    refused,
    untested: searcher.untested,
    hasSkippedRuns: searcher.trials.hasSkippedRuns,
  };
}

function* testPatch(
  context: FixContext,
  rows: readonly FixRow[],
  worse: WorseCase | undefined,
): Steps<TestedPatch> {
  const { reduced, ...whole } = context;
  const { fix, run } = whole;
  const { searcher, cases } = fix;
  const edits = rows.at(-1)!.applied;
  const userRuns = {
    each: searcher.own,
    before: searcher.trials.baseline,
    after: (yield* searcher.run(listPatchedMoves(fix)))!,
  };
  const others = yield* compareCases(context, cases.others);
  const asWritten = reduced?.confirmed
    ? { each: fix.fullSize!.each, before: context, after: reduced.confirmed }
    : userRuns;
  const { after } = asWritten;
  const main = findMainProblem(fix, run.result);
  const returns = yield* returnsWithFault(context, [userRuns, ...others], main);
  const remainders = yield* listRemains(
    context,
    isQuotable(after.run.result) ? [asWritten, ...others] : others,
  );
  const steps = recordSteps(context, rows, yield* measureSteps(context, rows, worse));
  const onlyMoves = movesMessages(run.result, after.run.result);
  const leavesCause = leavesLeak(run, edits) || edits.some(({ isStopgap }) => isStopgap);
  const mitigates = leavesCause || returns || onlyMoves || after.run.result.scorecard.outage.end === 'never';
  const first = reduced ? whole : searcher.trials.baseline;
  return {
    kind: mitigates ? 'mitigation' : 'fix',
    ...recordChanges(context, edits, after.scenario),
    steps,
    asWritten: { run: first.run, record: recordRun(whole, first) },
    fixed: after.run,
    unmet: after.run.result.failure_keys.flatMap((key, nth) =>
      run.result.failure_keys.includes(key) ? nth : [],
    ),
    searched: rows.at(-1)!.trial?.run ?? null,
    problems: compareFixed(run.result, after, edits, reduced !== undefined && rows.length > 1),
    compared: [userRuns, ...others].map((pair) => ({
      before: pair.before.run.result,
      after: pair.after.run.result,
    })),
    evidence: collectEvidence(context, others),
    checked: findCheckedRuns(context, others, main && isScored(main.kind) ? main.kind : 'lost'),
    remainders,
    unconfirmedServices: listUnconfirmedServices(fix, edits),
    onlyMoves,
    leavesCause,
    isAboutMetric: rows.some(({ steps: [{ need } = {}] }) => need && !isScored(need.kind)),
    isCutOff: isCutOff(userRuns.after.run.result),
    isUnproven: others.length === 0 && cases.others.length > 0,
    isAudited: searcher.gate.isAudited(edits),
  };
}

/** After a search on a smaller scenario, only the last step has a run at full size. */
function recordSteps(
  context: FixContext,
  rows: readonly FixRow[],
  effects: readonly (readonly MeasuredEffect[])[],
): readonly TestedStep[] {
  const { reduced, ...whole } = context;
  const { trials, own } = whole.fix.searcher;
  const apply = (edits: Edits = []) => trials.apply(listChanges(edits)) ?? trials.scenario;
  const toleratesRepeats = apply(rows.at(-1)!.applied).workloads.filter(isSubscriber).every(isIdempotent);
  return rows.map(({ role, steps: [{ need } = {}], edits, applied, trial }, nth) => {
    const between = reduced ? null : trial;
    const after = nth === rows.length - 1 ? (reduced?.confirmed ?? trial) : between;
    return {
      role,
      edits: scopeEdits(edits, reduced?.extend),
      set: formatEdits(context, applied).set,
      effects: effects[nth]!,
      after: after && { run: after.run, record: recordRun(whole, after) },
      neededBy: need && need.each !== own ? need.each.subject : null,
      migrations: listMigrations(apply(rows[nth - 1]?.applied), apply(applied)),
      needsIdempotence: mayRepeat(edits) && !toleratesRepeats,
    };
  });
}

/** The problem that the fix is for: the headline's if a step addresses it, or else the first step's. */
function findMainProblem(
  { steps, limits }: ChosenFix,
  { diagnosis }: AnalysedResult,
): ProblemLimit | undefined {
  const kinds = steps.flatMap(({ need }) => need?.kind ?? []);
  const explained = diagnosis.lead?.column;
  const main = kinds.find((kind) => explained && findProblemColumn(kind) === explained) ?? kinds[0];
  return limits.find(({ kind }) => kind === main);
}

/** Lists the problems that the user's fault still causes. After hardening, it adds the worst from another fault. */
function* listRemains(context: FixContext, compared: readonly PairedRuns[]): Steps<readonly Remainder[]> {
  const { limits, hardening, searcher } = context.fix;
  // A fix for one expectation has no limit for other failures, and its answer still has to name them.
  const unlimited = failureKinds
    .filter((kind) => limits.every((limit) => limit.kind !== kind))
    .map((kind) => ({ kind, isPresent: false, isTolerated: (size: number) => size === 0 }));
  const remainders = yield* findRemainders(context, compared, [...limits, ...unlimited]);
  const open = limits.filter(
    (limit) => isFailure(limit) && !(isScored(limit.kind) && isCovered(limit.kind, remainders)),
  );
  const failing: FixCase[] = [];
  for (const each of hardening?.faults ?? [])
    for (const limit of open)
      if (yield* searcher.isLeft(listPatchedMoves(context.fix), limit, each)) failing.push(each);
  const ofOthers = yield* findRemainders(context, yield* compareCases(context, failing), open);
  return [...remainders, ...ofOthers.slice(0, 1)];
}

/** A fix for a failing node is incomplete while a service publishes without confirms, even if no run has lost by it. */
function listUnconfirmedServices({ searcher }: ChosenFix, patch: Edits): readonly string[] {
  if (!isAboutFailover(searcher.trials.scenario)) return [];
  const changed = listChanges(patch).map(({ path }) => path);
  return standardPractices
    .flatMap((name) => (practices[name].confirmsOutputs ? searcher.parts[name] : []))
    .filter(({ target }) => !changed.includes(target))
    .map(({ entryName }) => entryName);
}

/** True if `settle` cut the run short with a bad ending. Its nodes may just have had no time to rejoin. */
function isCutOff({ unsettled, scorecard }: AnalysedResult): boolean {
  return unsettled?.ended_by === 'settle' && scorecard.ends.length > 0;
}

function hasPartition({ chaos }: Scenario): boolean {
  return chaos.some(({ action }) => getVerb(action).threat === 'partition');
}

function endsLeak(edit: Edit): boolean {
  const { key, standsFor = [key] } = edit;
  return isCorrection(edit) || getPractice(edit).endsLeak === true || standsFor.includes('refuse_with');
}

function leavesLeak({ result }: TriedRun, edits: Edits): boolean {
  return hasLeak(result) && !edits.some(endsLeak);
}

/** The change as overrides and as a diff, and what it takes on a real cluster. */
function recordChanges(context: FixContext, patch: Edits, fixed: Scenario) {
  const { scenario, runner, reduced } = context;
  const { representatives } = runner;
  const edits = scopeEdits(patch, reduced?.extend);
  const { set, command } = formatEdits(context, patch);
  const expand = (names: readonly string[]) =>
    representatives ? expandQueues(representatives, names) : names;
  const file = representatives ? null : createPatch(scenario, selectPatchable(scenario, set));
  return {
    edits,
    set,
    command,
    diff: file && showPatch(file),
    migrations: expand(listMigrations(scenario, fixed)),
    grownQueues: expand(listGrownQueues(scenario, fixed)),
    leavesMirroring: leavesMirroring(scenario, fixed),
    unconvertible: listUnconvertible(fixed, extendEdits(edits)).map((each) => ({
      ...each,
      queues: expand(each.queues),
    })),
  };
}

/** Selects one change that was refused for its cost or by the safety gate, because the user may think of it too. */
function selectRefused(refused: readonly RefusedFix[]): RefusedFix | null {
  const costly = refused.find(({ objection }) => objection.kind === 'tooCostly');
  return costly ?? refused[0] ?? null;
}
