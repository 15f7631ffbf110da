/** `survives` in `run`: the whole grid after the scenario as it is written, or one fault instead of its steps. */
import type { AsyncFeature } from '../../runner/rounds.ts';
import type { FeatureOptions, Session } from '../../runner/runner.ts';
import type { LoadedFile } from '../../inputs/scenario-files.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { Advice } from '../../analysis/result/answer.ts';
import type { RiskFinder } from '../../runs/setup-risks.ts';
import {
  assessCoverage,
  extendAdviceToGrid,
  formatFaultId,
  loadGridSearch,
  planCell,
  runGrids,
  type SetupEvidence,
  SurvivalCheck,
  toSetupEvidence,
} from '../survival/index.ts';
import type { RunPlan } from './plan.ts';
import { repeatForReport } from './repeat-for-report.ts';
import { listSurvivalFailures, type SeedSet } from './seed-set.ts';
import { type PlannedSet, planRuns } from '../../runner/plan.ts';
import { planFault } from './plan-fault.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import { describeRun, getStatedVerdict } from '../../output/describe-run.ts';

/** `--fault`. Throws UsageError if a scenario has no such fault. */
export function planAddedFault(
  loaded: readonly LoadedFile[],
  id: string,
  seeds: Parameters<typeof planRuns>[1],
): { readonly files: readonly LoadedFile[]; readonly plans: readonly PlannedSet[] } {
  const cells = new Map<Scenario, ReturnType<typeof planFault>>();
  const stage = (scenario: Scenario): Scenario => {
    const cell = planFault(scenario, id);
    cells.set(cell.scenario, cell);
    return cell.scenario;
  };
  const files = loaded.map((each) =>
    'error' in each ? each : { ...each, scenarios: each.scenarios.map(stage) },
  );
  return { files, plans: planRuns(files, seeds).map((plan) => ({ ...plan, ...cells.get(plan.scenario) })) };
}

/** Gives each set that expects `survives` its check, unless `made` has it already. */
export async function* checkSurvival(
  sets: readonly SeedSet[],
  session: Session,
  rerun: (set: SeedSet, seed: number, file?: string, fault?: string) => string,
  made: ReadonlyMap<SeedSet, SurvivalCheck> = new Map(),
): AsyncFeature<void> {
  const findRisks = await session.loadRules?.();
  const owners = new Map<SurvivalCheck, SeedSet>();
  for (const set of sets) {
    if (set.setup === null || set.plan.scenario.expect?.survival === undefined) continue;
    set.survival = made.get(set) ?? createCheck(set.plan, set.setup, findRisks);
    if (!made.has(set)) owners.set(set.survival, set);
  }
  yield* runGrids([...owners.keys()], (check, { seed, fault }, file) =>
    rerun(owners.get(check)!, seed, file, fault),
  );
}

function createCheck(
  plan: PlannedSet,
  setup: SetupEvidence,
  findRisks: RiskFinder | undefined,
): SurvivalCheck {
  return Object.assign(new SurvivalCheck(plan), {
    coverage: assessCoverage(plan.scenario, setup, findRisks),
  });
}

/** Runs the grid of a set's only run. */
export async function* runOwnGrid(
  set: SeedSet,
  run: ScenarioRun,
  session: Session,
  rerun: RunPlan['rerun'],
): AsyncFeature<SurvivalCheck> {
  const check = createCheck(set.plan, toSetupEvidence(run), await session.loadRules?.());
  yield* runGrids([check], (_, { seed, fault }, file) => rerun(set, seed, file, fault));
  return check;
}

/** Extends the advice of a run to the whole check. */
export async function* adviseOnWholeCheck(
  check: SurvivalCheck,
  run: ScenarioRun,
  session: Session,
): AsyncFeature<Advice | null> {
  const findRisks = await session.loadRules?.();
  const { do_this: own } = run.result.answer;
  const { extendFixToGrid } = await loadGridSearch();
  // The `set` of a repair has the steps of a recovery.
  const fix = yield* extendFixToGrid(check, (own?.kind !== 'repair' && own?.set) || [], run, { findRisks });
  return fix ? extendAdviceToGrid(own, fix) : own;
}

interface PageRun {
  readonly run: ScenarioRun;
  readonly scenario: Scenario;
  readonly command: string;
}

/** A page lists the failures of `survives`. If the written run passes, it shows the worst cell instead. */
export async function showSurvival(
  written: PageRun,
  { sets, rerun }: RunPlan,
  options: FeatureOptions,
): Promise<PageRun> {
  const set = sets.find(({ plan }) => plan.scenario === written.scenario);
  const failures = set === undefined ? [] : listSurvivalFailures(set);
  if (set === undefined || failures.length === 0) return written;
  const worst = written.run.result.verdict === 'passed' ? set.survival!.shown : null;
  const { run, ...place } =
    worst === null
      ? written
      : {
          scenario: worst.cell.scenario,
          command: rerun(set, worst.run.result.seed, undefined, formatFaultId(worst.cell.added)),
          run: await repeatForReport(
            { ...set.plan, ...planCell(set.plan.scenario, formatFaultId(worst.cell.added)) },
            worst.run.result,
            {
              ...options,
              remedies: false,
            },
          ),
        };
  const checks = failures.map(({ line, expected, observed }, nth) => ({
    key: `survives ${nth}`,
    line,
    path: [],
    expected,
    observed,
    held: false,
  }));
  const own = getStatedVerdict(run);
  // The expectations of a cell are derived, and have no line in the file.
  const checked = [...(worst === null ? own.judgement.checked : []), ...checks];
  const failed = checked.filter(({ held }) => !held).length;
  const expectations = { held: checked.length - failed, failed, undecided: 0 };
  const verdict = own.verdict === 'passed' ? 'failed' : own.verdict;
  const rejudged = { ...own, verdict, expectations, judgement: { ...own.judgement, checked } };
  return { ...place, run: describeRun(run, { rejudged }) };
}
