/** Runs scenario files: once each (`run`), over many seeds (`seeds`), or to compare configurations (`matrix`). */
import { compareRuns, rankRun } from '../../analysis/sweep/ranked-run.ts';
import { isSerious } from '../../analysis/scorecard/run-order.ts';
import type { SweepReport } from '../../analysis/sweep/sweep.ts';
import type { ReportForm } from '../../../reports/write-report.ts';
import type { RunAnswer, SetAnswer } from '../../analysis/result/answer.ts';
import type { Failure, RunResult, Scalar, Verdict } from '../../analysis/result/result.ts';
import { formatCellValues } from '../../runner/plan.ts';
import type { AsyncFeature } from '../../runner/rounds.ts';
import {
  type BrokenRun,
  type CommandOptions,
  type FeatureOptions,
  runFeature,
  type Session,
} from '../../runner/runner.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { ScenarioError } from '../../scenario/problem.ts';
import { KnownAnswers } from './known-answers.ts';
import {
  buildRunPlan,
  requireMatrix,
  type RunKind,
  type RunPlan,
  type RunRequest,
  type SweepRequest,
} from './plan.ts';
import { checkSurvival, showSurvival } from './added-faults.ts';
import { repeatForReport } from './repeat-for-report.ts';
import { type RunListener, SetRunner } from './run-sets.ts';
import type { RunbookStep } from './runbook/try-runbook.ts';
import { listSurvivalFailures, type SeedSet } from './seed-set.ts';
import { refuseOversized } from '../../engine/oversized.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import { describeRun } from '../../output/describe-run.ts';
import { compareSummaries } from '../../analysis/result/problem-summary.ts';
import { ENGINE } from '../../runner/engine-key.ts';

/** One scenario, or one cell of its matrix, over all its seeds. */
export interface ConfigurationResult {
  readonly file: string;
  readonly scenario: string;
  readonly matrix: { readonly [path: string]: Scalar };
  /** `unknown` if nothing failed, but a run hit a limit or could not be made. */
  readonly verdict: Verdict;
  /** The number of runs with each verdict. */
  readonly runs: Readonly<Record<Verdict, number>>;
  /** The failed expectations of the first failing seeds, and those across seeds. */
  readonly failures: readonly Failure[];
  /** The seed with the worst outcome, and its answer; null if no run ended. */
  readonly worstSeed: number | null;
  readonly answer: RunAnswer | null;
}

export interface RunsResult {
  /** True if the command would exit with 0. Message loss fails a run only if `expect` forbids it. */
  readonly passed: boolean;
  /** With several seeds, the answer of all runs together; otherwise that of `result`. Null if no run ended. */
  readonly answer: RunAnswer | SetAnswer | null;
  /** The first run that did not pass, or else the first run. Null if no run ended. */
  readonly result: RunResult | null;
  readonly configurations: readonly ConfigurationResult[];
  /** Invalid files, and clusters that cannot form. The other scenarios still run. */
  readonly errors: readonly ScenarioError[];
  readonly brokenRuns: readonly BrokenRun[];
  /** What became of each command of the runbook; null without one. */
  readonly runbook: readonly RunbookStep[] | null;
  /** Renders the page that `--report` writes; null if there is no run to show. It may repeat a run. */
  report(options?: CommandOptions & { readonly form?: ReportForm }): Promise<string | null>;
}

/** Adds what the command's own text and pages need. */
export interface InternalRunsResult extends RunsResult {
  readonly internal: {
    readonly sweep: SweepReport | null;
    /** The SVG that `--picture` writes; null if there is no run to show. It may repeat runs. */
    readonly drawPicture: (options?: FeatureOptions) => Promise<string | null>;
    /** The run that a report shows, and the command that reruns it. */
    readonly shown: {
      readonly scenario: Scenario;
      readonly command: string;
      readonly load: (options?: FeatureOptions) => Promise<ScenarioRun>;
    } | null;
  };
}

/** Runs each scenario with the seeds that it asks for. Rejects with UsageError if the request is invalid. */
export function run(request: RunRequest, options?: FeatureOptions): Promise<InternalRunsResult> {
  return runScenarios('run', request, options);
}

/** Like `run`, with at least 100 seeds by default. */
export function seeds(request: SweepRequest, options?: FeatureOptions): Promise<InternalRunsResult> {
  return runScenarios('seeds', request, options);
}

/** Like `run`, with at least 20 seeds of each matrix cell by default. It only runs the faults as written. */
export function matrix(request: SweepRequest, options?: FeatureOptions): Promise<InternalRunsResult> {
  return runScenarios('matrix', request, options);
}

export function runScenarios(
  kind: RunKind,
  given: RunRequest,
  options?: FeatureOptions,
  listener: RunListener = {},
): Promise<InternalRunsResult> {
  const request = { ...given, remedies: kind !== 'matrix' && given.remedies !== false };
  return runFeature(async function* (session): AsyncFeature<InternalRunsResult> {
    const plan = await buildRunPlan(kind, request, session, listener.showsComparison);
    if (listener.needsVerdict === true) refuseOversized(plan.sets.map((set) => set.plan.scenario));
    listener.onPlan?.(plan);
    if (kind === 'matrix') requireMatrix(plan);
    const cache =
      request.cache === true ? (await import('../../runner/answer-cache.ts')).openAnswerCache() : null;
    const answers = new KnownAnswers(cache, session, request.harden === false ? 'damage' : 'hardening');
    const runner = new SetRunner(plan, request, listener, session, answers);
    yield* runner.rounds();
    // The statistics are loaded on demand, because a single run does not need them.
    const { sweep, brokenInMap } =
      (plan.isSweep || plan.isComparison) && plan.sets.length > 0
        ? yield* (await import('./answer-sweep.ts')).answerSweep(kind, plan, request, {
            runner,
            listener,
            session,
          })
        : { sweep: null, brokenInMap: [] as readonly BrokenRun[] };
    if (plan.sets.some((set) => set.plan.scenario.expect?.survival))
      yield* checkSurvival(plan.sets, session, plan.rerun, runner.grids);
    const shown = getShownRun(plan, runner, request.remedies, session, answers);
    const isOfMany = kind !== 'run' || plan.isComparison;
    const drawPicture = async (own?: FeatureOptions): Promise<string | null> => {
      if (isOfMany) {
        if (sweep === null) return null;
        const { drawPictureOfSweep } = await import('./sweep-page.ts');
        const { inlineColours } = await import('../../../reports/picture/colours.ts');
        const svg = await drawPictureOfSweep(sweep, plan.sets, own);
        return svg && inlineColours(svg);
      }
      const { drawPictureFile } = await import('../../../reports/picture/picture-of-report.ts');
      const loaded = await shown?.load(own);
      return loaded ? drawPictureFile(loaded.report!(''), loaded.reportFixed?.()) : null;
    };
    // The map never decides the exit code.
    const broken = session.brokenRuns.filter((each) => !brokenInMap.includes(each));
    return {
      ...summariseRuns(plan, runner, sweep, broken),
      report: async ({ form, ...own } = {}) => {
        if (isOfMany) {
          if (sweep === null) return null;
          const { renderSweepPage } = await import('./sweep-page.ts');
          return renderSweepPage(sweep, plan.sets, { form, ...own });
        }
        if (shown === null) return null;
        const written = { ...shown, run: showVariations(await shown.load(own), sweep) };
        const page = await showSurvival(written, plan, {
          loadRules: session.loadRules,
          ...own,
        });
        // The run of an added fault is none of the seeds.
        const isAmongSeeds = plan.sets.length === 1 && plan.total > 1 && page.scenario === shown.scenario;
        return runPage(page.run, page.scenario, page.command, isAmongSeeds ? sweep : null, { form, ...own });
      },
      internal: { sweep, shown, drawPicture },
    };
  }, options);
}

/** The page of one of several seeds has the other runs of all, as the terminal has. */
function showVariations(run: ScenarioRun, sweep: SweepReport | null): ScenarioRun {
  const { variations } = sweep ?? {};
  return variations ? describeRun(run, { variations }) : run;
}

/** The page of a run. If the run was too long to keep the steps of its messages, this repeats it. */
function runPage(
  run: ScenarioRun,
  scenario: Scenario,
  command: string,
  ofSeeds: SweepReport | null,
  { form = 'scripted', ...options }: FeatureOptions & { readonly form: ReportForm | undefined },
): Promise<string> {
  // oxlint-disable-next-line require-yield
  return runFeature(async function* ({ interruptibly, trackProgress }): AsyncFeature<string> {
    const { renderReport } = await import('../../../reports/write-report.ts');
    const onProgress = trackProgress('Writing the report', scenario, run.result.seed);
    onProgress(0);
    return interruptibly(() =>
      renderReport(
        run.report!(command, onProgress),
        form,
        run.reportFixed?.(onProgress),
        run.reportRecovered?.(onProgress),
        ofSeeds,
      ),
    );
  }, options);
}

function summariseRuns(
  { files, sets, runbook, isSweep }: RunPlan,
  runner: SetRunner,
  sweep: SweepReport | null,
  broken: readonly BrokenRun[],
): Omit<RunsResult, 'report'> {
  const result = runner.shown?.shownRun?.result ?? null;
  const configurations = sets.map(toConfigurationResult);
  const errors = [
    ...files.flatMap((loaded) => ('error' in loaded ? [loaded.error] : [])),
    ...runner.refusals,
  ];
  const brokenRuns = [...broken, ...runner.brokenSearches];
  const passed =
    errors.length + brokenRuns.length === 0 &&
    configurations.every(({ verdict }) => verdict === 'passed') &&
    !(runbook ?? []).some(({ status }) => status === 'hangs');
  const answer = result && (isSweep ? sweep!.answer : result.answer);
  return { passed, answer, result, configurations, errors, brokenRuns, runbook };
}

function toConfigurationResult(set: SeedSet): ConfigurationResult {
  const { plan, counts, failing, worstSeed, worstAnswer } = set;
  const verdict = set.verdict();
  return {
    file: plan.file,
    scenario: plan.scenario.name,
    matrix: formatCellValues(plan.scenario.matrix),
    verdict: verdict === 'passed' && set.defects + set.refused > 0 ? 'unknown' : verdict,
    runs: counts,
    failures: [
      ...failing.flatMap(({ failures }) => failures),
      ...set.setFailures(),
      ...listSurvivalFailures(set),
    ],
    worstSeed,
    answer: worstAnswer,
  };
}

function getShownRun(
  { rerun, sets }: RunPlan,
  { shown }: SetRunner,
  remedies: boolean,
  { loadRules, [ENGINE]: engine }: Session,
  answers: KnownAnswers,
): InternalRunsResult['internal']['shown'] {
  if (shown === null) return null;
  const first = shown.shownRun!;
  // The terminal leads with the worst run, so a page must not open with a better one.
  const worst = sets
    .filter(({ worstRun }) => worstRun !== null)
    .toSorted((a, b) => compareRuns(a.worstRun!, b.worstRun!))[0]!;
  const [own, other] = [rankRun(first.result), worst.worstRun!];
  const isWorse =
    other.scorecard.lost > own.scorecard.lost ||
    (worst === shown && other.verdict === own.verdict && compareRuns(other, own) < 0) ||
    (own.verdict === 'passed' &&
      compareRuns(other, own) < 0 &&
      (compareSummaries(other.problem, own.problem) !== 0 || isSerious(other.scorecard)));
  const [set, result] = isWorse
    ? [worst, { seed: other.seed, trace_hash: worst.worstTraceHash }]
    : [shown, first.result];
  const repeat = async (options?: FeatureOptions): Promise<ScenarioRun> => {
    const known = remedies ? answers.recall('fixed', set.plan, result.seed) : null;
    const run = await repeatForReport(set.plan, result, {
      loadRules,
      ...options,
      goal: answers.goal,
      remedies: remedies && known === null,
    });
    // A single run that is repeated for its page has the same queues at risk, and the same fix for its grid.
    const { gridAdvice } = first.basis.findings;
    return describeRun(run, { ...known?.findings, gridAdvice, queueRisks: first.result.queue_risks });
  };
  const load = async (options?: FeatureOptions): Promise<ScenarioRun> => {
    const run = isWorse || first.report === null ? await repeat(options) : first;
    if (run.basis.findings.search === undefined) return run;
    const { offerFixedRun } = await import('./fixed-run.ts');
    return offerFixedRun(set.plan.scenario, run, await engine.load());
  };
  let loaded: ScenarioRun | undefined;
  return {
    scenario: set.plan.scenario,
    command: rerun(set, result.seed),
    load: async (options) => (loaded ??= await load(options)),
  };
}
