/** Searches for the fewest changes with which the failed cells pass, and finds out which of them do. */
import { parse } from 'yaml';
import type { FoundAdvice, FoundFix } from '../../fixes/found-fix.ts';
import type { AsyncFeature, Rounds } from '../../runner/rounds.ts';
import { tryIfValid } from '../../fixes/edits/change.ts';
import { createReader } from '../../fixes/edits/reread.ts';
import type { UnavoidableHazardName } from '../../scenario/results.ts';
import { parseOverride } from '../../scenario/settings/overrides.ts';
import { formatFaultId } from '../../faults/selections/survives.ts';
import { findWorstFailure } from './failure-order.ts';
import type { GridCell } from './grid-cell.ts';
import { SurvivalCheck } from './survival-check.ts';
import type { ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import { findRelease } from '../../scenario/series.ts';
import { type GridSearchOptions, listGridFailures } from './grid-failures.ts';
import { listCheckedColumns } from '../../analysis/result/checked-expectation.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { FixForFailures, JudgedFailure } from '../../fixes/fix-failures.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

export interface JudgedFix {
  /** The number of cells that fail without the fix. */
  readonly failedCount: number;
  /** With the fix. */
  readonly scenario: Scenario;
  /** The cells that still fail for a reason that the setup could avoid, the worst first. */
  readonly remaining: readonly GridCell[];
  /** The other cells that still fail, which only `accept` makes pass. */
  readonly unavoidable: readonly GridCell[];
  /** What fails besides. */
  readonly hazards: readonly UnavoidableHazardName[];
}

export type GridFix =
  | { readonly kind: 'found'; readonly advice: FoundAdvice; readonly judged: JudgedFix }
  /** Another setting would only change the odds of these hazards. */
  | {
      readonly kind: 'unavoidable';
      readonly hazards: readonly UnavoidableHazardName[];
      readonly release: ReturnType<typeof findRelease>;
    }
  /** No change makes a failed cell pass. */
  | { readonly kind: 'none' };

/** Null if no cell has failed. `others` have to pass too, and the advice quotes the first of them. */
export async function* findGridFix(
  check: SurvivalCheck,
  options: GridSearchOptions,
  others: readonly JudgedFailure<ScenarioRun>[] = [],
): AsyncFeature<GridFix | null> {
  const avoidable = check.failedCells.filter(({ failures }) =>
    failures.some(({ hazards }) => hazards.length === 0),
  );
  if (avoidable.length === 0) return findUnavoidable(check);
  // Loaded on demand, because passing tests do not need it.
  const { fixFailures } = await import('../../fixes/fix-failures.ts');
  const failures = listGridFailures(check, avoidable, options);
  return yield* judgeOnCells(
    check,
    yield* fixFailures({ ...failures, failed: [...others, ...failures.failed] }),
  );
}

/** The cells are judged with the values that are the user's to choose, because they may only pass with those. */
function* judgeOnCells(check: SurvivalCheck, found: FixForFailures<ScenarioRun> | null): Rounds<GridFix> {
  const advice = found && (yield* found.advise());
  const judged = advice && (yield* judgeFix(check, advice.choices.at(-1)?.set ?? advice.patch?.set ?? []));
  return advice === null || judged === null || judged.remaining.length === check.failedCells.length
    ? { kind: 'none' }
    : { kind: 'found', advice, judged };
}

/**
 * How the failed cells fare with `set`, the fix for the run as written; null if there is nothing to say. If it leaves
 * some, one fix for them and that run is returned instead, provided that it passes more cells, and that run too.
 */
export async function* extendFixToGrid(
  check: SurvivalCheck,
  set: FoundFix['set'],
  seed: number,
  options: GridSearchOptions,
): AsyncFeature<
  Extract<GridFix, { kind: 'found' }> | { readonly kind: 'kept'; readonly judged: JudgedFix } | null
> {
  const judged = check.failedCells.length === 0 ? null : yield* judgeFix(check, set);
  if (judged === null) return null;
  const kept = { kind: 'kept', judged } as const;
  if (judged.remaining.length === 0) return kept;
  const written = {
    name: 'the scenario as written',
    seed,
    stage: (fixed: Scenario) => fixed,
    judge: judgeAsWritten,
  };
  const wider = yield* findGridFix(check, options, [written]);
  if (wider?.kind !== 'found' || wider.judged.remaining.length >= judged.remaining.length) return kept;
  const { scenario } = wider.judged;
  const [run] = yield* runSeeds([scenario], () => seed);
  return run && judgeAsWritten(scenario, run).length === 0 ? wider : kept;
}

function judgeAsWritten(
  _: Scenario,
  { judgement }: ScenarioRun,
): ReturnType<JudgedFailure<ScenarioRun>['judge']> {
  return judgement.checked
    .filter(({ held }) => !held)
    .map(listCheckedColumns)
    .flatMap<ScorecardColumn | null>((columns) => (columns.length > 0 ? columns : [null]));
}

function findUnavoidable({ failedCells, plan }: SurvivalCheck): GridFix | null {
  const hazards = [
    ...new Set(failedCells.flatMap(({ failures }) => failures.flatMap((each) => each.hazards))),
  ];
  return hazards.length === 0 ? null : { kind: 'unavoidable', hazards, release: findRelease(plan.scenario) };
}

/** Null unless `set` changes the setup. An operator's step belongs to one run. */
function* judgeFix(check: SurvivalCheck, set: FoundFix['set']): Rounds<JudgedFix | null> {
  const { plan, failedCells, coverage } = check;
  const { source, matrix } = plan.scenario;
  const changes = set.map((each) => parseOverride(each)).filter(([path]) => !/^chaos\b/.test(path));
  if (changes.length === 0) return null;
  const overrides = [...(source.overrides ?? []), ...changes];
  // The values of a matrix are set last, so they would undo a change of their own paths.
  const cellValues = changes.filter(([path]) => path in matrix).map(([path, value]) => [path, parse(value)]);
  const reading = { overrides, matrix: { ...matrix, ...Object.fromEntries(cellValues) } };
  const scenario = tryIfValid(() => createReader(plan.scenario)(reading)[0]!);
  if (scenario === null) return null;
  const fixed = new SurvivalCheck({ ...plan, scenario });
  fixed.coverage = coverage;
  const fixedCells = failedCells.map((cell) =>
    fixed.cells.find(({ added }) => formatFaultId(added) === formatFaultId(cell.added)),
  );
  if (!fixedCells.every((cell) => cell !== undefined)) return null;
  const runs = yield* runSeeds(
    fixedCells.map((cell) => cell.scenario),
    (nth) => findWorstFailure(failedCells[nth]!.failures)!.seed,
  );
  const failures = runs.map((run, nth) => run && fixed.judge(fixedCells[nth]!, run).failures);
  const remaining = failedCells.filter(
    (_, nth) => failures[nth]?.some(({ hazards }) => hazards.length === 0) ?? true,
  );
  return {
    failedCount: failedCells.length,
    scenario,
    remaining,
    unavoidable: failedCells.filter((cell, nth) => !remaining.includes(cell) && failures[nth]!.length > 0),
    hazards: [...new Set(failures.flatMap((own) => own?.flatMap(({ hazards }) => hazards) ?? []))],
  };
}

function* runSeeds(
  scenarios: readonly Scenario[],
  getSeed: (nth: number) => number,
): Rounds<readonly (ScenarioRun | null)[]> {
  const runs: (ScenarioRun | null)[] = [];
  yield { scenarios, getSeed, onRun: (_, run) => void runs.push(run) };
  return runs;
}
