/** Searches for the fewest changes with which the failed cells pass, and says which of them do. */
import { parse } from 'yaml';
import type { Advice } from '../../analysis/result/answer.ts';
import { formatCounted, list, listFew } from '../../text/phrases.ts';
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
import { unavoidableHazards } from '../../analysis/problems/unavoidable-hazards.ts';
import { findRelease } from '../../scenario/series.ts';
import { type GridSearchOptions, listGridFailures } from './grid-failures.ts';
import { listCheckedColumns } from '../../analysis/result/checked-expectation.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { CuredFailures, JudgedFailure } from '../../fixes/cure-failures.ts';
import { adviseOnHazard } from '../../output/words/unavoidable-hazards.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import { describeFoundAdvice } from '../../output/advice/describe-advice.ts';

interface JudgedFix {
  /** With the fix. */
  readonly scenario: Scenario;
  /** The cells that still fail for a reason that the setup could avoid, the worst first. */
  readonly remaining: readonly GridCell[];
  /** The other cells that still fail, which only `accept` makes pass. */
  readonly unavoidable: readonly GridCell[];
  /** What fails besides. */
  readonly hazards: readonly UnavoidableHazardName[];
}

const NONE_FOUND = 'No change was found with which a failed cell passes.';

/**
 * `coverage` says how the failed cells fare with the change. Null if no cell has failed. `others` have to pass too, and
 * the advice quotes the first of them.
 */
export async function* findGridFix(
  check: SurvivalCheck,
  options: GridSearchOptions,
  others: readonly JudgedFailure<ScenarioRun>[] = [],
): AsyncFeature<Advice | null> {
  const avoidable = check.failedCells.filter(({ failures }) =>
    failures.some(({ hazards }) => hazards.length === 0),
  );
  if (avoidable.length === 0) return adviseOnHazards(check);
  // Loaded on demand, because passing tests do not need it.
  const { cureFailures } = await import('../../fixes/cure-failures.ts');
  const failures = listGridFailures(check, avoidable, options);
  return yield* adviseOnCells(
    check,
    yield* cureFailures({ ...failures, failed: [...others, ...failures.failed] }),
  );
}

/** A value that is the user's to choose is named with the change, because the cells only pass with both. */
function* adviseOnCells(check: SurvivalCheck, cured: CuredFailures<ScenarioRun> | null): Rounds<Advice> {
  const found = cured && (yield* cured.advise());
  const advice = found && describeFoundAdvice(found);
  const judged = advice && (yield* judgeFix(check, { ...advice, ...advice.choice }));
  if (advice === null || judged === null || judged.remaining.length === check.failedCells.length)
    return toUntestedAdvice(NONE_FOUND);
  const choice = advice.kind === 'choice' ? '' : (advice.choice?.sentence ?? '');
  return {
    ...advice,
    sentence: `${advice.sentence} ${choice}`.trim(),
    coverage: describeJudgement(check, judged),
  };
}

/**
 * How the failed cells fare with `advice`, the fix for the run as written; empty if there is nothing to say. If it
 * leaves some, one fix for them and that run is returned instead, provided that it passes more cells, and that run
 * too.
 */
export async function* extendFixToGrid(
  check: SurvivalCheck,
  advice: Advice,
  seed: number,
  options: GridSearchOptions,
): AsyncFeature<Advice | string> {
  const judged = check.failedCells.length === 0 ? null : yield* judgeFix(check, advice);
  if (judged === null) return '';
  const judgement = describeJudgement(check, judged);
  if (judged.remaining.length === 0) return judgement;
  const written = {
    name: 'the scenario as written',
    seed,
    stage: (fixed: Scenario) => fixed,
    judge: judgeAsWritten,
  };
  const wider = yield* findGridFix(check, options, [written]);
  const whole = wider && { ...wider, ...wider.choice };
  const left = whole && (yield* judgeFix(check, whole));
  if (left === null || left.remaining.length >= judged.remaining.length) return judgement;
  const [run] = yield* runSeeds([left.scenario], () => seed);
  return run && judgeAsWritten(left.scenario, run).length === 0 ? wider! : judgement;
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

/** Another setting would only change the odds of these hazards. */
function adviseOnHazards({ failedCells, plan }: SurvivalCheck): Advice | null {
  const names = [
    ...new Set(failedCells.flatMap(({ failures }) => failures.flatMap(({ hazards }) => hazards))),
  ];
  if (names.length === 0) return null;
  const sentences = names.map((name) => adviseOnHazard(name, findRelease(plan.scenario)));
  const allowsLoss = names.some((name) => unavoidableHazards[name].lossCause !== undefined);
  const purpose = allowsLoss ? 'To allow these lost messages' : 'To live with it';
  return toUntestedAdvice(`${sentences.join(' ')} ${purpose}, expect "accept: [${names.join(', ')}]".`);
}

function toUntestedAdvice(sentence: string): Advice {
  return { sentence, gain: '', price: '', lines: [], command: '' };
}

/** Null unless the advice changes the setup. An operator's step belongs to one run. */
function* judgeFix(check: SurvivalCheck, advice: Advice): Rounds<JudgedFix | null> {
  const { plan, failedCells, coverage } = check;
  const { source, matrix } = plan.scenario;
  const changes = (advice.set ?? [])
    .map((each) => parseOverride(each))
    .filter(([path]) => !/^chaos\b/.test(path));
  if (changes.length === 0 || advice.kind === 'repair') return null;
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

function describeJudgement(
  { failedCells: { length } }: SurvivalCheck,
  { remaining, unavoidable, hazards }: JudgedFix,
): string {
  const cells = `the ${length === 1 ? 'failed cell' : formatCounted(length, 'failed cell')}`;
  const failing = [...remaining, ...unavoidable];
  if (failing.length === 0) return `This fixes ${cells}.`;
  const judgement =
    failing.length === length
      ? `This does not fix ${cells}.`
      : `This fixes ${length - failing.length} of ${cells}, but not ${nameCells(failing)}.`;
  if (hazards.length === 0) return judgement;
  const where = remaining.length === 0 || unavoidable.length === 0 ? '' : ` in ${nameCells(unavoidable)}`;
  return `${judgement} No setting prevents ${list(hazards)}${where}. To live with that, expect "accept: [${hazards.join(', ')}]".`;
}

function nameCells(cells: readonly GridCell[]): string {
  return listFew(
    cells.map(({ added }) => formatFaultId(added)),
    'cells',
  );
}
