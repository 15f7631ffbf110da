/** Makes the planned runs and collects them in their sets. An internal error costs only the run that has it. */
import type { RunAnswer } from '../../analysis/result/answer.ts';
import { SURVEYED_QUEUES_MIN } from '../../analysis/result/queue-risks.ts';
import type { RecoveryPlan } from '../../analysis/result/recovery.ts';
import type { Verdict } from '../../analysis/result/result.ts';
import type { SweepReport } from '../../analysis/sweep/sweep.ts';
import { ENGINE } from '../../runner/engine-key.ts';
import type { SeededRunOptions } from '../../runner/engine-types.ts';
import type { RunJob, JobEnd } from '../../runner/job.ts';
import { type AsyncFeature, type Rounds, runEach } from '../../runner/rounds.ts';
import type { BrokenRun, Session } from '../../runner/runner.ts';
import type { BrokenTrial } from './trial-command.ts';
import type { ScenarioError } from '../../scenario/problem.ts';
import type { InvestigatedRun, KnownAnswers } from './known-answers.ts';
import type { RunPlan, RunRequest } from './plan.ts';
import type { SeedSet } from './seed-set.ts';
import { type AddFixOptions, searchForFix } from './with-fix.ts';
import { WorstRuns } from './worst-runs.ts';
import { findBlame } from './check-blame.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import { applyFindings, describeRun, type FurtherFindings } from '../../output/describe-run.ts';
import { describeWrittenFault } from '../../runs/fault-lengths.ts';
import type { SurvivalCheck } from '../survival/index.ts';
import { markUnchecked } from '../../output/advice/check-outcome.ts';
import { adviseOnWholeCheck, runOwnGrid } from './added-faults.ts';
import { listSettingRisks } from './setting-risks.ts';

/** The events that let the command line print results as they arrive. A listener that throws ends the feature. */
export interface RunListener {
  /** True if a scenario is refused when it would stop at a default limit. */
  readonly needsVerdict?: boolean;
  /** True if somebody will read the comparison of a matrix, which is then worth extra seeds. */
  readonly showsComparison?: boolean;
  /** Called before the first run. */
  onPlan?(plan: RunPlan): void;
  /** Whether the fix for a set with this verdict would be shown. If not, the search is skipped. */
  showsFix?(set: SeedSet, verdict: Verdict): boolean;
  /** The only run has ended. The reruns that confirm its blame follow, and then the search for its fix. */
  onFirstRun?(set: SeedSet, run: ScenarioRun): void;
  /** The blame of the only run is known, and the search for its fix is about to start. It waits for the listener. */
  onSearchForFix?(set: SeedSet, run: ScenarioRun, isFixKnown: boolean): void | Promise<void>;
  /** A run that ends badly has its plan. Not called if the whole answer is in the cache. */
  onRecovery?(plan: RecoveryPlan, run: ScenarioRun): void;
  /** The seeds of the only set have their answer, and other fault lengths are about to be tried. */
  onVaryFaults?(sweep: SweepReport): Promise<void>;
  /** The only run was interrupted. Its answer follows after the analysis. */
  readonly onInterrupted?: SeededRunOptions['onInterrupted'];
  /** The cluster of a set cannot form. Called once for each such set. */
  onRefused?(error: ScenarioError): void;
  onBroken?(run: BrokenRun): void;
  /** All planned seeds of a set have run. Its runs are released afterwards. */
  onSet?(set: SeedSet): void;
}

interface SeedJob extends RunJob {
  readonly set: SeedSet;
}

/** A map makes the other runs itself, and shows no recovery. */
const SEARCH_SCOPES = { fixed: {}, fixed_alone: { variationsMax: 0, onlyPrevention: true } } as const;

type FixStage = keyof typeof SEARCH_SCOPES;

const WORST_RUNS_KEPT = 10;

export class SetRunner {
  readonly worst = new WorstRuns(WORST_RUNS_KEPT);
  readonly refusals: ScenarioError[] = [];
  /** Internal errors in the search for a fix. The run itself still counts. */
  readonly brokenSearches: BrokenRun[] = [];
  /** Internal errors in the runs of the sets. */
  readonly brokenAsWritten: BrokenRun[] = [];
  /** The first set that did not pass, or else the first. Only it keeps its run. */
  shown: SeedSet | null = null;
  /** The grid of the only run, if its advice has needed it. */
  readonly grids = new Map<SeedSet, SurvivalCheck>();
  private failed = 0;
  private brokenTrial: BrokenTrial | null = null;

  constructor(
    private readonly plan: RunPlan,
    private readonly request: RunRequest,
    private readonly listener: RunListener,
    private readonly session: Session,
    private readonly answers: KnownAnswers,
  ) {}

  async *rounds(): AsyncFeature<void> {
    const { plan, request, session, answers } = this;
    const { forReport = false, onTraceLine, remedies = true } = request;
    const { onInterrupted } = this.listener;
    const isSingle = plan.total === 1;
    /** The only run, which is held back until its fix and its queues at risk are known. */
    const held: { readonly set: SeedSet; readonly run: ScenarioRun; findings: FurtherFindings }[] = [];
    session.announce({ total: plan.total, status: () => `${this.failed} failed` });
    const stage = remedies ? 'blamed' : 'simulated';
    const only = isSingle ? plan.sets[0] : undefined;
    const known = only ? answers.recall(stage, only.plan, only.plan.firstSeed) : null;
    // A report and a trace need more of a run than the cache has.
    if (only && known && !forReport && !onTraceLine) held.push({ set: only, ...known });
    try {
      yield* runEach(listJobs(held.length === 0 ? plan.sets : []), {
        observed: isSingle
          ? {
              forReport,
              takesInventory: remedies,
              ...(onTraceLine && { onTraceLine }),
              ...(onInterrupted && { onInterrupted }),
            }
          : undefined,
        getRerun: this.getRerun,
        onOutcome: (outcome, { set }) => {
          if (outcome.kind !== 'ended') return this.add(outcome, set);
          const run = set.plan.rejudge?.(outcome.run) ?? outcome.run;
          if (isSingle) held.push({ set, run: dropHistory(run), findings: known?.findings ?? {} });
          else this.add({ ...outcome, run }, set);
        },
      });
      for (const each of held) {
        const { set, run } = each;
        const note = (found: FurtherFindings): void => void (each.findings = { ...each.findings, ...found });
        if (remedies) this.listener.onFirstRun?.(set, describeRun(run));
        if (known === null) {
          if (remedies) note({ blame: yield* findBlame(set.plan.scenario, run) });
          answers.keep(stage, set.plan, each);
        }
        note({ settingRisks: await listSettingRisks(run, set.plan.scenario, session) });
        if (remedies) note(await this.findFix(each, set, note));
        note(yield* this.extendFix(each, set, note));
        note(await this.surveyQueues(each, set));
      }
    } finally {
      // If the search is cancelled, the run is still reported, with the steps so far.
      for (const { set, run, findings } of held)
        this.add({ kind: 'ended', run: describeRun(run, findings) }, set);
    }
    if (remedies && !isSingle) yield* this.fixWorstSeed();
  }

  /** Runs the extra seeds of a comparison for these sets, unless they have them. */
  *addComparisonSeeds(sets: readonly SeedSet[]): Rounds<void> {
    const lacking = sets.filter(({ extraSeeds }) => extraSeeds < this.plan.extraSeeds);
    if (lacking.length === 0) return;
    for (const set of lacking) set.extraSeeds = this.plan.extraSeeds;
    yield* runEach(listJobs(lacking), {
      getRerun: this.getRerun,
      onOutcome: (outcome, { set }) =>
        this.add(
          outcome.kind === 'ended'
            ? { ...outcome, run: set.plan.rejudge?.(outcome.run) ?? outcome.run }
            : outcome,
          set,
        ),
    });
  }

  private readonly getRerun =
    ({ set, seed }: SeedJob) =>
    (file?: string): string =>
      this.plan.rerun(set, seed, file);

  private add(outcome: JobEnd, set: SeedSet): void {
    const { listener } = this;
    if (outcome.kind !== 'ended' || outcome.run.result.verdict !== 'passed') this.failed += 1;
    if (outcome.kind === 'ended') {
      set.add(outcome.run);
      this.worst.add(set, outcome.run);
      const { result } = outcome.run;
      const { scenario, file } = set.plan;
      // Programs get a matrix run by run, without its map, so each of those answers has the caveat of the comparison.
      if (!set.isExtra(result.seed))
        this.request.onResult?.(
          this.plan.isComparison
            ? describeRun(outcome.run, { writtenFault: { fault: describeWrittenFault(scenario) } }).result
            : result,
          file,
        );
    } else if (outcome.kind === 'broken') {
      set.defects += 1;
      this.brokenAsWritten.push(this.session.brokenRuns.at(-1)!);
      // Extra seeds would mostly repeat the same error.
      if (set.defects === 1 || set.extraSeeds === 0) listener.onBroken?.(this.session.brokenRuns.at(-1)!);
    } else if ((set.refused += 1) === 1) {
      this.refusals.push(outcome.error);
      listener.onRefused?.(outcome.error);
    }
    if (set.ended === set.plan.seeds) this.complete(set);
  }

  private complete(set: SeedSet): void {
    const { shown } = this;
    this.listener.onSet?.(set);
    const replacesShown = shown === null || (shown.verdict() === 'passed' && set.verdict() !== 'passed');
    if (set.shownRun === null || !replacesShown) return set.release();
    shown?.release();
    this.shown = set;
  }

  private async findFix(
    found: InvestigatedRun,
    set: SeedSet,
    onCancelled: (soFar: FurtherFindings) => void,
  ): Promise<FurtherFindings> {
    const { listener, answers } = this;
    const { verdict, seed } = found.run.result;
    if (listener.showsFix?.(set, verdict) === false) return {};
    const known = answers.recall('fixed', set.plan, seed);
    const early = describeRun(found.run, found.findings);
    await listener.onSearchForFix?.(set, early, known !== null);
    if (known !== null) return { search: known.findings.search };
    return this.tryToFind(seed, set, () =>
      this.searchFix(found, set.plan, 'fixed', {
        onRecovery: (recovery) => listener.onRecovery?.(recovery, early),
        onCancelled: (advice) => onCancelled({ search: { do_this: advice } }),
      }),
    );
  }

  private async searchFix(
    { run, findings }: InvestigatedRun,
    plan: SeedSet['plan'],
    stage: FixStage,
    options: Pick<AddFixOptions, 'onRecovery' | 'onCancelled'> = {},
  ): Promise<FurtherFindings> {
    const { goal } = this.answers;
    const madeTrials = this.answers.recallTrials(plan, run.result.seed);
    const search = await searchForFix(applyFindings(run, findings), plan, this.session, {
      goal,
      madeTrials,
      ...SEARCH_SCOPES[stage],
      ...options,
      onBrokenTrial: (trial) => void (this.brokenTrial = trial),
    });
    if (goal !== 'hardening') this.answers.keepTrials(plan, run.result.seed, madeTrials);
    this.answers.keep(stage, plan, { run, findings: { ...findings, search } });
    return { search };
  }

  /** With `survives`, the advice and its patch are for the whole check. */
  private async *extendFix(
    { run, findings }: InvestigatedRun,
    set: SeedSet,
    onSoFar: (soFar: FurtherFindings) => void,
  ): AsyncFeature<FurtherFindings> {
    const { answers, session, plan } = this;
    const { verdict, seed } = run.result;
    const hasGrid = set.plan.scenario.expect?.survival !== undefined;
    if (!hasGrid || findings.search === undefined || verdict === 'unknown') return {};
    const known = answers.recall('extended', set.plan, seed);
    if (known !== null) return known.findings;
    const described = describeRun(run, findings);
    // This advice stays if the search is cancelled, or has an internal error.
    onSoFar({ gridAdvice: markUnchecked(described.result.answer.do_this) });
    const check = yield* runOwnGrid(set, described, session, plan.rerun);
    this.grids.set(set, check);
    try {
      const gridAdvice = yield* adviseOnWholeCheck(check, described, session);
      answers.keep('extended', set.plan, { run, findings: { gridAdvice } });
      return { gridAdvice };
    } catch (error) {
      await this.reportBrokenSearch(error, seed, set);
      return {};
    }
  }

  private async surveyQueues({ run, findings }: InvestigatedRun, set: SeedSet): Promise<FurtherFindings> {
    const { loadRules, interruptibly } = this.session;
    const { scenario } = set.plan;
    const isShown = !this.plan.isSweep && this.listener.showsFix?.(set, run.result.verdict) !== false;
    if (!isShown || !loadRules || scenario.topology.queues.length < SURVEYED_QUEUES_MIN) return {};
    const [findRisks, { findQueueRisks }] = await Promise.all([loadRules(), import('./queue-risks.ts')]);
    return this.tryToFind(run.result.seed, set, async () =>
      interruptibly(() => ({
        queueRisks: findQueueRisks(applyFindings(run, findings), scenario, findRisks),
      })),
    );
  }

  /** After an internal error, the run is reported without these findings. */
  private async tryToFind(
    seed: number,
    set: SeedSet,
    find: () => Promise<FurtherFindings>,
  ): Promise<FurtherFindings> {
    try {
      return await find();
    } catch (error) {
      await this.reportBrokenSearch(error, seed, set);
      return {};
    }
  }

  /** Throws if the search has ended because it was cancelled. */
  private async reportBrokenSearch(error: unknown, seed: number, set: SeedSet): Promise<void> {
    const { listener, session, brokenTrial: trial } = this;
    session.signal.throwIfAborted();
    this.brokenTrial = null;
    const { formatTrialCommand } = await import('./trial-command.ts');
    const rerun = (file?: string): string =>
      (trial && formatTrialCommand(trial, set.plan.scenario, file ?? set.plan.file)) ??
      this.plan.rerun(set, seed, file);
    const broken = { error, rerun, text: set.plan.scenario.source.text };
    this.brokenSearches.push(broken);
    listener.onBroken?.(broken);
  }

  /** Several configurations are compared with each other, so only a single one needs a search. */
  private async *fixWorstSeed(): AsyncFeature<void> {
    const [set, other] = this.plan.sets;
    if (set === undefined || other !== undefined) return;
    if (set.problems.every(({ kind }) => kind === 'none')) return;
    if (this.listener.showsFix?.(set, set.verdict()) === false) return;
    set.worstAnswer = (yield* this.adviseOnWorstRun(set)) ?? set.worstAnswer;
  }

  /** Null if no run of the set ended. */
  async *adviseOnWorstRun(
    { plan, worstSeed: seed }: Pick<SeedSet, 'plan' | 'worstSeed'>,
    stage: FixStage = 'fixed',
  ): AsyncFeature<RunAnswer | null> {
    if (seed === null) return null;
    const known = this.answers.recall(stage, plan, seed);
    if (known !== null) return describeRun(known.run, known.findings).result.answer;
    const onProgress = this.session.trackProgress('Testing fixes', plan.scenario, seed);
    const ended = await this.session[ENGINE]
      .simulateInSlices(plan.scenario, { seed, onProgress })
      .then(dropHistory);
    const run = plan.rejudge?.(ended) ?? ended;
    const blame = yield* findBlame(plan.scenario, run);
    const { search } = await this.searchFix({ run, findings: { blame } }, plan, stage);
    return describeRun(run, { blame, search }).result.answer;
  }
}

/** The history keeps the whole simulated cluster alive, which would stay in memory beside that of each trial. */
function dropHistory(
  run: ScenarioRun & { readonly history?: unknown; readonly outcomes?: unknown },
): ScenarioRun {
  const { history: _, outcomes: __, ...rest } = run;
  return rest;
}

/** The seeds that have not run yet. */
function* listJobs(sets: readonly SeedSet[]): Iterable<SeedJob> {
  for (const set of sets) {
    const { scenario, firstSeed } = set.plan;
    for (let nth = set.ended; nth < set.size; nth++) yield { set, scenario, seed: firstSeed + nth };
  }
}
