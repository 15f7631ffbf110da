/** Runs the seeds of `verify`, and decides whether the expectations held, failed or could not be judged. */
import type { Advice } from '../../analysis/result/answer.ts';
import type { CheckedExpectation } from '../../analysis/result/checked-expectation.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { refuseOversized } from '../../engine/oversized.ts';
import { formatReplayCommand } from '../../engine/replay.ts';
import { planChecks } from '../../runner/plan.ts';
import { type AsyncFeature, runEach } from '../../runner/rounds.ts';
import type { Session } from '../../runner/runner.ts';
import {
  checkSurvival,
  SeedSet,
  listBrokenChecks,
  planAimedRuns,
  type VariedRun,
  waiveAcceptedHazards,
} from '../run/index.ts';
import { describeGridFix, loadGridSearch, type SurvivalCheck } from '../survival/index.ts';
import type { VerifiedScenario } from './subject.ts';
import { StepRemarks } from '../../output/notes/step-remarks.ts';
import { getCheckVerdict, isLeftOpen } from '../../analysis/result/check-verdict.ts';
import type { RunJob } from '../../runner/job.ts';
import { summariseChecks } from '../../output/checks/accepting-line.ts';
import { claimsNoLoss } from './kept-expectations.ts';
import type { ScenarioDefinition } from '../../scenario/scenario-definition.ts';
import { GUARANTEED_COLUMNS } from '../../analysis/checks/expect-guarantee.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import { describeRun, getStatedVerdict } from '../../output/describe-run.ts';
import { keepFailedChecks } from '../../analysis/checks/stated-verdict.ts';

type NamedExpectations = NonNullable<ScenarioDefinition['expect']>;

export type VerificationStatus = 'passed' | 'failed' | 'incomplete';

/** The runs of one scenario. */
export class VerifiedSet {
  readonly seeds: SeedSet;
  /** The run that explains the status: the first that failed, or else the first incomplete one, or else the first. */
  shownRun: ScenarioRun | null = null;

  /** The runs in which a fault is aimed at a message, and how many of them have failed. */
  aimed: readonly VariedRun[] = [];
  failedAims = 0;
  /** The aimed run that `shown` is; null if that is one of the seeds. */
  shownAim: VariedRun | null = null;

  readonly stepRemarks = new StepRemarks();

  /** True if an aimed run has met a limit of the model. */
  private hasOpenAim = false;
  /** The keys of `expect` that have failed in a run which proves something. */
  private readonly refutedKeys = new Set<unknown>();

  constructor(
    readonly subject: VerifiedScenario,
    wanted: { readonly seed: number | null; readonly seeds: number | null },
    /** False if the file's `expect` is replaced, so that a line for the file would have no effect. */
    hasOwnExpectations: boolean,
  ) {
    const { scenario, file } = subject;
    const [plan] = planChecks([{ file, scenarios: [scenario] }], wanted);
    this.seeds = new SeedSet(plan!, hasOwnExpectations);
  }

  get shown(): RunResult | null {
    return this.shownRun?.result ?? null;
  }

  add(run: ScenarioRun): void {
    const { result } = run;
    this.seeds.add(run);
    this.seeds.release();
    for (const { path } of listRefutations(run)) this.refutedKeys.add(path[1]);
    const order = ['passed', 'unknown', 'failed'];
    if (
      this.shown === null ||
      order.indexOf(getCheckVerdict(result)) > order.indexOf(getCheckVerdict(this.shown))
    )
      this.shownRun = run;
    this.stepRemarks.add(result);
  }

  /** Call this after all seeds. */
  addAimed(ended: ScenarioRun, aimed: VariedRun): void {
    if (ended.result.verdict === 'unknown') return;
    const { run: waived } = waiveAcceptedHazards(this.seeds.plan.scenario, ended);
    const run = describeRun(waived, { rejudged: keepFailedChecks(getStatedVerdict(waived)) });
    this.seeds.checkedRuns.push(summariseChecks(run.result, run.judgement));
    const broken = listBrokenChecks(run);
    if (broken.length === 0) return;
    if (isLeftOpen(broken)) {
      this.hasOpenAim = true;
      return;
    }
    this.failedAims += 1;
    for (const { path } of listRefutations(run)) this.refutedKeys.add(path[1]);
    if (getCheckVerdict(this.shown!) === 'failed') return;
    this.shownRun = run;
    this.shownAim = aimed;
  }

  get status(): VerificationStatus {
    const { counts } = this.seeds;
    // A run that was cut short might have satisfied an expectation across seeds.
    if (this.seeds.survival?.verdict === 'failed' || this.failedAims > 0) return 'failed';
    if (counts.failed > 0 || (counts.unknown === 0 && this.seeds.setFailures().length > 0)) return 'failed';
    return this.obstacle === null ? 'passed' : 'incomplete';
  }

  /** True if the runs show that an expectation does not hold. With `named`, it must be one of these. */
  isRefuted(named: NamedExpectations | null): boolean {
    const { seeds, refutedKeys } = this;
    const keys = named && Object.keys(named);
    const hasFailed = keys === null ? refutedKeys.size > 0 : keys.some((key) => refutedKeys.has(key));
    return (
      this.status === 'failed' && (hasFailed || this.isRefutedByGrid(named) || seeds.setFailures().length > 0)
    );
  }

  /** A claim that no message is lost is not refuted by a slow failover, or by a risk that no run shows. */
  private isRefutedByGrid(named: NamedExpectations | null): boolean {
    const { survival } = this.seeds;
    if (survival?.verdict !== 'failed') return false;
    if (named === null || named.survives !== undefined || !claimsNoLoss(named)) return true;
    const claimed = [
      ...Object.keys(named),
      ...(named.guarantee === undefined ? [] : GUARANTEED_COLUMNS[named.guarantee]),
    ];
    return survival.cells.some(({ outcome }) =>
      outcome.failedColumns.some((column) => claimed.includes(column)),
    );
  }

  /** Why the runs prove nothing; null if they do. */
  get obstacle(): string | null {
    if (this.seeds.counts.unknown > 0)
      return isLeftOpen(this.shown!.failures)
        ? 'a run met a limit of the model'
        : 'a run hit a limit before it ended';
    if (this.hasOpenAim) return 'a run met a limit of the model';
    if (this.seeds.survival?.verdict === 'unknown')
      return isLeftOpen(this.seeds.survival.listFailures())
        ? 'a run met a limit of the model'
        : 'not every fault of "survives" could be applied';
    return this.seeds.notJudged().length > 0 ? 'an expectation across seeds needs more than one seed' : null;
  }

  /** The command for one seed, without the `pipe` of its subject. */
  rerun(seed: number, fault?: string): string {
    const { file, scenario } = this.subject;
    const { overrides = [], allowUnmodelled = false } = scenario.source;
    return formatReplayCommand({ file, seed, fault, matrix: scenario.matrix, overrides, allowUnmodelled });
  }
}

/** The failed checks of a run. None if it has a gap, or if a step never started, because it then proves nothing. */
function listRefutations({ result, judgement }: ScenarioRun): readonly CheckedExpectation[] {
  const failed = judgement.checked.filter(({ held }) => !held);
  const hasOtherFailures = result.failures.length > failed.length;
  if (result.verdict !== 'failed' || hasOtherFailures || failed.some(({ gap }) => gap !== undefined))
    return [];
  return failed.filter(({ isUndecided }) => !isUndecided);
}

/** Throws the error of a scenario that is too large or whose cluster cannot form, and internal errors. */
export async function* runSets(sets: readonly VerifiedSet[], session: Session): AsyncFeature<void> {
  refuseOversized(sets.map(({ subject }) => subject.scenario));
  for (const set of sets) set.aimed = yield* planAimedRuns(set.seeds.plan);
  yield* runEach(listJobs(sets), {
    getRerun:
      ({ set, seed, aimed }) =>
      () =>
        aimed?.replay ?? set.rerun(seed),
    onOutcome: (outcome, { set, aimed }) => {
      if (outcome.kind !== 'ended') throw outcome.error;
      if (aimed === undefined) set.add(outcome.run);
      else set.addAimed(outcome.run, aimed);
    },
  });
  const owners = new Map(
    sets.filter((set) => set.subject.scenario.expect?.survival).map((set) => [set.seeds, set]),
  );
  if (owners.size > 0)
    yield* checkSurvival([...owners.keys()], session, (own, seed, _, fault) =>
      owners.get(own)!.rerun(seed, fault),
    );
  if (session.brokenRuns[0] !== undefined) throw session.brokenRuns[0].error;
}

/** The first of `caveats` says how the failed cells fare with the fix. */
export async function* adviseOnGrid(
  check: SurvivalCheck,
  session: Session,
  effort: number,
): AsyncFeature<Advice | null> {
  const { findGridFix } = await loadGridSearch();
  const fix = yield* findGridFix(check, { effort, findRisks: await session.loadRules?.() });
  return fix && describeGridFix(fix, { isCoverageCaveat: true });
}

interface VerifyJob extends RunJob {
  readonly set: VerifiedSet;
  readonly aimed?: VariedRun;
}

function* listJobs(sets: readonly VerifiedSet[]): Iterable<VerifyJob> {
  for (const set of sets) {
    const { scenario, firstSeed, seeds } = set.seeds.plan;
    for (let nth = 0; nth < seeds; nth++) yield { set, scenario, seed: firstSeed + nth };
    for (const aimed of set.aimed) yield { set, scenario: aimed.scenario, seed: aimed.variation.seed, aimed };
  }
}
