/** Runs the check of a scenario with `survives` as `test` would run it on the patched file. */
import { parse } from 'yaml';
import { keepForSeeds } from '../../analysis/checks/judge-seeds.ts';
import { keepFailedChecks } from '../../analysis/checks/stated-verdict.ts';
import { getCheckVerdict } from '../../analysis/result/check-verdict.ts';
import { listCheckedColumns } from '../../analysis/result/checked-expectation.ts';
import { tryIfValid } from '../../fixes/edits/change.ts';
import { createReader } from '../../fixes/edits/reread.ts';
import { selectPatchable } from '../../fixes/patch-file/patchable.ts';
import { fingerprint } from '../../fixes/trials/trials.ts';
import { type CheckedRunSummary, summariseChecks } from '../../output/checks/accepting-line.ts';
import { describeSeedChecks } from '../../output/checks/describe-check.ts';
import { getStatedVerdict } from '../../output/describe-run.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import type { RunJob } from '../../runner/job.ts';
import type { PlannedSet } from '../../runner/plan.ts';
import type { Rounds } from '../../runner/rounds.ts';
import { planCheckSeeds } from '../../runs/check-seeds.ts';
import type { RiskFinder } from '../../runs/setup-risks.ts';
import type { Scenario } from '../../scenario/model.ts';
import { parseOverride } from '../../scenario/settings/overrides.ts';
import { planAimedRuns } from '../aimed-runs.ts';
import { listBrokenChecks, waiveAcceptedHazards } from '../judge-added-run.ts';
import { type AcceptingLine, formatAcceptance } from './acceptance.ts';
import { assessCoverage, toSetupEvidence } from './coverage.ts';
import { SurvivalCheck } from './survival-check.ts';

export interface PatchedCheck {
  /** The grid and the risks of the patched file, with the seeds of the unpatched grid. Only these two compare. */
  readonly check: SurvivalCheck;
  /** The same with the seeds of `test`. Only this says how that command ends. */
  readonly ofTest: SurvivalCheck;
  /** Whether it passes as written, with the seed that was asked for. */
  readonly passesOwnRun: boolean;
  /** Whether that run breaks an upper limit on a measure of the scorecard. */
  readonly damagesOwnRun: boolean;
  /** The number of its seeds and instants that do not pass, as far as they were run. */
  readonly failedRuns: number;
  /** Null if it passes, or no line would do. */
  readonly accepting: AcceptingLine | null;
}

/** The runs of cells that a search has made, so that they are not made again. */
export class KnownCellRuns {
  private readonly runs = new Map<Scenario, Map<number, ScenarioRun>>();

  add(scenario: Scenario, run: ScenarioRun): void {
    // The search has a lower limit of events.
    if (run.result.unsettled?.ended_by === 'cap') return;
    this.runs.set(scenario, (this.runs.get(scenario) ?? new Map()).set(run.result.seed, run));
  }

  /** Returns a function that finds the run of a job, however its scenario is written. */
  index(): (job: RunJob) => ScenarioRun | undefined {
    const byContent = new Map([...this.runs].map(([scenario, runs]) => [fingerprint(scenario), runs]));
    return ({ scenario, seed }) => byContent.get(fingerprint(scenario))?.get(seed);
  }
}

interface PatchOptions {
  readonly findRisks: RiskFinder | undefined;
  readonly seed: number;
  /** Absent for the fix of a single run, whose search has tried the other seeds and instants itself. */
  readonly known?: KnownCellRuns;
}

/** Null unless `set` changes the setup, and the changed setup can run. */
export function* checkPatch(
  { plan }: SurvivalCheck,
  set: readonly string[],
  { findRisks, seed, known }: PatchOptions,
): Rounds<PatchedCheck | null> {
  const scenario = applyPatch(plan.scenario, set);
  const [own] = scenario ? yield* runJobs([{ scenario, seed }]) : [];
  if (!scenario || !own) return null;
  const recall = known?.index() ?? (() => undefined);
  const check = yield* runGrid({ ...plan, scenario }, own, findRisks, recall);
  const testPlan = planTestGrid({ ...plan, scenario });
  const [first] =
    seed === testPlan.firstSeed ? [own] : yield* runJobs([{ scenario, seed: testPlan.firstSeed }]);
  if (!first) return null;
  const isSame = first === own && plan.firstSeed === testPlan.firstSeed && plan.seeds === testPlan.seeds;
  const ofTest = isSame ? check : yield* runGrid(testPlan, first, findRisks, recall);

  const outcome = {
    check,
    ofTest,
    passesOwnRun: passes(own),
    damagesOwnRun: (own.check?.byLimits ?? own.judgement).checked.some(
      (each) => !each.held && listCheckedColumns(each).length > 0,
    ),
  };
  if (known === undefined && passes(first) && ofTest.verdict === 'passed')
    return { ...outcome, failedRuns: 0, accepting: null };
  const { failedRuns, checkedRuns } = yield* checkAsWritten(ofTest, first);
  const isPassed = failedRuns === 0 && ofTest.verdict === 'passed';
  const evidence = { checkedRuns, checks: [ofTest], flows: first.flows };
  return { ...outcome, failedRuns, accepting: isPassed ? null : formatAcceptance(scenario, evidence) };
}

/** True if `test` makes all runs of this grid too, which it need not after `run --seed`. */
export function isPartOfTest({ plan }: SurvivalCheck): boolean {
  const { firstSeed, seeds } = planTestGrid(plan);
  return plan.firstSeed >= firstSeed && plan.firstSeed + plan.seeds <= firstSeed + seeds;
}

/** `test` takes the seeds of the cells from the file. `plan` has more after `--seeds`. */
function planTestGrid(plan: PlannedSet): PlannedSet {
  const seeds = Math.max(plan.seeds, plan.scenario.seeds ?? 1);
  return { ...plan, firstSeed: plan.scenario.seed, seeds, baseSeeds: seeds };
}

/** `written` is a run of the scenario as written. The runs that `recall` finds are not made again. */
function* runGrid(
  plan: PlannedSet,
  written: ScenarioRun,
  findRisks: RiskFinder | undefined,
  recall: (job: RunJob) => ScenarioRun | undefined,
): Rounds<SurvivalCheck> {
  const check = new SurvivalCheck(plan);
  check.coverage = assessCoverage(plan.scenario, toSetupEvidence(written), findRisks);
  const jobs = [...check.jobs()].map((job) => ({ ...job, run: recall(job) }));
  const made = (yield* runJobs(jobs.filter(({ run }) => run === undefined))).values();
  for (const { cell, run = made.next().value } of jobs)
    if (run) check.add(cell, run);
    else cell.counts.not_applied += 1;
  return check;
}

/** True if the patched file passes, as far as `checkPatch` has run its check. */
export function passesTest({ ofTest, failedRuns }: PatchedCheck): boolean {
  return failedRuns === 0 && ofTest.verdict === 'passed';
}

function applyPatch(scenario: Scenario, set: readonly string[]): Scenario | null {
  const { source, matrix } = scenario;
  const changes = selectPatchable(scenario, set).map((each) => parseOverride(each));
  if (changes.length === 0) return null;
  const overrides = [...(source.overrides ?? []), ...changes];
  // The values of a matrix are set last, so they would undo a change of their own paths.
  const cellValues = changes.filter(([path]) => path in matrix).map(([path, value]) => [path, parse(value)]);
  const reading = { overrides, matrix: { ...matrix, ...Object.fromEntries(cellValues) } };
  return tryIfValid(() => createReader(scenario)(reading)[0]!);
}

/** Runs the seeds and the instants of the scenario's own faults. `first` is the run with its first seed. */
function* checkAsWritten(
  { plan: { file, scenario, seeds: cellSeeds } }: SurvivalCheck,
  first: ScenarioRun,
): Rounds<{ readonly failedRuns: number; readonly checkedRuns: readonly CheckedRunSummary[] }> {
  const usual = planCheckSeeds(scenario);
  const plan = { ...usual, file, seeds: Math.max(usual.seeds, cellSeeds) };
  const further = Array.from({ length: plan.seeds }, (_, nth) => ({ scenario, seed: plan.firstSeed + nth }));
  const seeds = [first, ...(yield* runJobs(further.slice(1)))];
  const aims = (yield* planAimedRuns(plan)).map((each) => ({ ...each, seed: each.variation.seed }));
  const aimed = (yield* runJobs(aims)).flatMap((run) =>
    run && run.result.verdict !== 'unknown' ? waiveAcceptedHazards(scenario, run).run : [],
  );
  const judgements = seeds.flatMap((run) => (run ? keepForSeeds(run.judgement) : []));
  // An expectation of all seeds together fails each of them.
  const failsSet = describeSeedChecks(scenario.expect, judgements).some(
    ({ judged, held }) => !judged || !held,
  );
  return {
    failedRuns:
      seeds.filter((run) => failsSet || !run || !passes(run)).length +
      aimed.filter((run) => listBrokenChecks(run).length > 0).length,
    checkedRuns: [
      ...seeds.flatMap((run) => (run ? summariseChecks(run.result, run.judgement) : [])),
      ...aimed.map((run) => {
        const { failures } = keepFailedChecks(getStatedVerdict(run));
        return summariseChecks({ ...run.result, failures }, run.judgement);
      }),
    ],
  };
}

function passes({ result }: ScenarioRun): boolean {
  return getCheckVerdict(result) === 'passed';
}

function* runJobs(jobs: readonly RunJob[]): Rounds<readonly (ScenarioRun | null)[]> {
  const runs: (ScenarioRun | null)[] = [];
  yield {
    scenarios: jobs.map(({ scenario }) => scenario),
    getSeed: (nth) => jobs[nth]!.seed,
    onRun: (_, run) => void runs.push(run),
  };
  return runs;
}
