/** Searches for the fewest changes with which a scenario passes `survives`, and runs its check with them. */
import { listCheckedColumns } from '../../analysis/result/checked-expectation.ts';
import type { ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import { formatFaultId } from '../../faults/selections/survives.ts';
import { isAboutFailover, listMissingParts } from '../../fixes/candidates/standard-setup.ts';
import { fixFailures, type JudgedFailure } from '../../fixes/fix-failures.ts';
import type { FoundAdvice, TestedPatch } from '../../fixes/found-fix.ts';
import { createPatch } from '../../fixes/patch-file/patch.ts';
import { selectPatchable } from '../../fixes/patch-file/patchable.ts';
import { showPatch } from '../../fixes/patch-file/show-patch.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import type { Rounds } from '../../runner/rounds.ts';
import { listFailingRisks, listForbiddenGaps } from './coverage.ts';
import { type GridSearchOptions, isAvoidable, listGridFailures, listLessening } from './grid-failures.ts';
import { checkPatch, KnownCellRuns, passesTest, type PatchedCheck } from './patched-check.ts';
import type { SurvivalCheck } from './survival-check.ts';

interface FoundGridFix {
  readonly kind: 'found';
  readonly advice: FoundAdvice;
  /** The check with the patch. If that fails, it also has the values that are the user's to choose. */
  readonly patched: PatchedCheck;
  /** Present if `patched` has such values: the check without them, or null if nothing else is changed. */
  readonly withoutChoices?: PatchedCheck | null;
  /** The cell whose run the steps quote; null for the scenario as written. */
  readonly fault: string | null;
  /** For the user's file, whereas that of `advice` may be for the scenario of a cell. */
  readonly patch: Pick<TestedPatch, 'set' | 'diff'>;
}

export type GridFix = { readonly check: SurvivalCheck } & (
  | FoundGridFix
  /** The fix of the run as written is the best that was found. */
  | { readonly kind: 'kept'; readonly patched: PatchedCheck }
  /** No change helps, or none with which the scenario as written passes too. */
  | { readonly kind: 'none'; readonly failsOwnRun?: true }
);

/** Null if neither a cell nor a gap fails the check. */
export function* findGridFix(check: SurvivalCheck, options: GridSearchOptions): Rounds<GridFix | null> {
  if (check.verdict !== 'failed') return null;
  const found = mayImprove(check) ? yield* searchGrid(check, options) : null;
  const helps = found !== null && countFailures(found.patched.check) < countFailures(check);
  return helps ? { ...found, check } : { kind: 'none', check };
}

/**
 * Runs the check with `set`, the fix for `run` of the scenario as written. If it still fails, this searches for one fix
 * of the grid and that run, and returns the one that leaves fewer failures. Null if there is nothing to say.
 * `isVaried` means that `run` has its fault at another time or of another length than the file.
 */
export function* extendFixToGrid(
  check: SurvivalCheck,
  set: readonly string[],
  run: ScenarioRun,
  { isVaried = false, ...options }: GridSearchOptions & { readonly isVaried?: boolean },
): Rounds<GridFix | null> {
  const patched = yield* checkPatch(check, set, { findRisks: options.findRisks, seed: run.result.seed });
  if (patched === null && check.verdict !== 'failed') return null;
  const kept: GridFix = patched ? { kind: 'kept', check, patched } : { kind: 'none', check };
  const left = patched?.check ?? check;
  // The search runs the faults as written, so its steps cannot quote a varied run.
  const written = { seed: run.result.seed, fails: !isVaried && run.result.verdict === 'failed' };
  const wider = mayImprove(left) ? yield* searchGrid(check, options, written) : null;
  if (wider === null) return kept;
  // The wider fix has no steps for an operator, so it only replaces those if the run passes without them.
  const hasOperatorStep = selectPatchable(check.plan.scenario, set).length < set.length;
  const hasPassed = patched?.passesOwnRun ?? run.result.verdict === 'passed';
  // An exact count that only the cure breaks is no reason to have no fix at all.
  const isWorse = hasPassed && (patched !== null || wider.patched.damagesOwnRun);
  if (!wider.patched.passesOwnRun && (isWorse || hasOperatorStep))
    return patched ? kept : { kind: 'none', check, failsOwnRun: true };
  // Without a patch, only the first run of the scenario as written is known.
  const addedRuns = patched ? wider.patched.failedRuns - patched.failedRuns : 0;
  return countFailures(wider.patched.check) + addedRuns < countFailures(left) ? { ...wider, check } : kept;
}

/** The search has no edit for most weaknesses of pods. */
function mayImprove(check: SurvivalCheck): boolean {
  const risks = listFailingRisks(check.plan.scenario, check.coverage?.setup);
  return (
    check.failedCells.some(isAvoidable) || mayLessen(check) || risks.some(({ isAboutPods }) => !isAboutPods)
  );
}

/** True if the setup lacks a practice that lessens a hazard of its failed cells. */
function mayLessen({ failedCells, shown }: SurvivalCheck): boolean {
  const lessening = listLessening(failedCells.flatMap(({ failures }) => failures));
  const parts = lessening.length > 0 && shown && listMissingParts(shown.cell.scenario, shown.run);
  return parts ? lessening.some((name) => parts[name].length > 0) : false;
}

/** Counts what a better setup would avoid. */
function countFailures(check: SurvivalCheck): number {
  const { failedCells, coverage } = check;
  return (
    failedCells.filter(isAvoidable).length + listForbiddenGaps(coverage).length + Number(mayLessen(check))
  );
}

/** `written` has to pass too. The advice quotes it if it fails, and otherwise the worst cell. */
function* searchGrid(
  check: SurvivalCheck,
  options: GridSearchOptions,
  written?: { readonly seed: number; readonly fails: boolean },
): Rounds<FoundGridFix | null> {
  const { plan, cells, failedCells } = check;
  const { scenario } = plan;
  const avoidable = failedCells.filter(isAvoidable);
  const first = avoidable.length > 0 ? avoidable : [...failedCells, ...cells].slice(0, 1);
  if (first.length === 0) return null;
  const known = new KnownCellRuns();
  const request = listGridFailures(check, first, options, (cell, run) => known.add(cell.scenario, run));
  const seed = written?.seed ?? plan.firstSeed;
  const own = {
    name: 'the scenario as written',
    seed,
    stage: (fixed) => fixed,
    judge: judgeAsWritten,
  } satisfies JudgedFailure<ScenarioRun>;
  // The first failure decides which queues and clients get the practices. Only the failure of a node calls for all.
  const leads = written?.fails === true && isAboutFailover(scenario);
  const found = yield* fixFailures(
    leads
      ? { ...request, failed: [own, ...request.failed] }
      : { ...request, passed: [own, ...request.passed] },
  );
  const advice = found && (yield* found.advise());
  if (advice === null) return null;
  const checking = { findRisks: options.findRisks, seed, known };
  const alone = yield* checkPatch(check, advice.patch?.set ?? [], checking);
  const chosen = alone && passesTest(alone) ? undefined : advice.choices.at(-1)?.set;
  const patched = chosen ? yield* checkPatch(check, chosen, checking) : alone;
  // A setup to which the faults cannot be added has no failed cell, but it is no fix.
  if (patched === null || patched.check.cells.length === 0) return null;
  const patchable = selectPatchable(scenario, advice.patch?.set ?? []);
  const file = createPatch(scenario, patchable);
  const fault = leads ? null : formatFaultId(first[0]!.added);
  return {
    kind: 'found',
    advice,
    patched,
    ...(chosen && { withoutChoices: alone }),
    fault,
    patch: { set: patchable, diff: file && showPatch(file) },
  };
}

function judgeAsWritten(_: unknown, { judgement }: ScenarioRun): readonly (ScorecardColumn | null)[] {
  return judgement.checked
    .filter(({ held }) => !held)
    .map(listCheckedColumns)
    .flatMap<ScorecardColumn | null>((columns) => (columns.length > 0 ? columns : [null]));
}
