/** The results of one configuration over its seeds. To save memory, only metrics and the first failures are kept. */
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import { compareRuns, type RankedRun, rankRun } from '../../analysis/sweep/ranked-run.ts';
import type { Judgement } from '../../analysis/checks/expectations.ts';
import { keepForSeeds, type SeedsExpectation } from '../../analysis/checks/judge-seeds.ts';
import type { CountedFailure } from '../../analysis/sweep/sweep.ts';
import type { RunAnswer } from '../../analysis/result/answer.ts';
import type { Failure, RunResult, Verdict } from '../../analysis/result/result.ts';
import { availabilityMetrics, messageMetrics, type MessageMetric } from '../../scenario/results.ts';
import type { PlannedSet } from '../../runner/plan.ts';
import { type SetupEvidence, type SurvivalCheck, toSetupEvidence } from '../survival/index.ts';
import { DrawableRuns, toDrawnRun } from '../../output/sweep/endings.ts';
import { describeSeedChecks } from '../../output/checks/describe-check.ts';
import { type CheckedRunSummary, summariseChecks } from '../../output/checks/accepting-line.ts';
import { getCheckVerdict } from '../../analysis/result/check-verdict.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import { findWorstSummary, type ProblemSummary } from '../../analysis/result/problem-summary.ts';
import { type KeyedFailure, listKeyedFailures, locateFailure } from '../../analysis/checks/stated-verdict.ts';

/** Number of failing seeds that are listed with their failures. The rest are only counted. */
const failingSeedsListed = 5;

export interface FailingSeed {
  readonly seed: number;
  readonly verdict: Verdict;
  readonly sentence: string;
  readonly failures: readonly Failure[];
  /** The key of each failure. */
  readonly failure_keys: readonly string[];
}

/** Returns the command that repeats one run of a set. */
export type RerunCommand = (set: SeedSet, seed: number) => string;

export const setMetrics = [...messageMetrics, ...availabilityMetrics];
export type SetMetric = (typeof setMetrics)[number];

export class SeedSet {
  /** The verdicts of the planned seeds. */
  readonly counts: Record<Verdict, number> = { passed: 0, failed: 0, unknown: 0 };
  /** Each run that ended, in their order. */
  readonly runs: RankedRun[] = [];
  /** Number of runs that ended with an internal error. */
  defects = 0;
  /** Number of runs that could not start because the cluster cannot form. */
  refused = 0;
  readonly failing: FailingSeed[] = [];
  /** By line and expectation, over all runs that ended. */
  readonly runFailures = new Map<string, CountedFailure>();
  /** Empty without expectations. */
  readonly checkedRuns: CheckedRunSummary[] = [];
  /** What the first run shows about the setup; null without expectations. */
  setup: SetupEvidence | null = null;
  /** Set once all seeds have run, if the scenario expects `survives`. */
  survival: SurvivalCheck | null = null;
  /** The answer of the worst run. */
  worstAnswer: RunAnswer | null = null;
  worstRun: RankedRun | null = null;
  worstTraceHash = '';
  /** These follow the planned seeds. They make a comparison more reliable, and have no say in the verdict. */
  extraSeeds = 0;
  readonly drawable = new DrawableRuns();
  private readonly values = new Map<SetMetric, (number | null)[]>();
  private readonly judgements: Judgement[] = [];
  private firstRun: ScenarioRun | null = null;
  private firstBadRun: ScenarioRun | null = null;

  constructor(
    readonly plan: PlannedSet,
    /** Under `--fault`, the expectations are generated, so no line of the file would accept a failure. */
    readonly hasOwnExpectations = true,
  ) {}

  /** The number of seeds to run. */
  get size(): number {
    return this.plan.seeds + this.extraSeeds;
  }

  isExtra(seed: number): boolean {
    return this.extraSeeds > 0 && seed >= this.plan.firstSeed + this.plan.seeds;
  }

  add(run: ScenarioRun): void {
    const { result } = run;
    const ranked = rankRun(result);
    this.runs.push(ranked);
    this.drawable.add(ranked, toDrawnRun(result, ranked));
    if (this.worstRun === null || compareRuns(ranked, this.worstRun) < 0) {
      this.worstRun = ranked;
      this.worstTraceHash = result.trace_hash;
      this.worstAnswer = result.answer;
    }
    const metrics = { ...result.messages, ...result.availability };
    for (const metric of setMetrics) getOrInsert(this.values, metric, () => []).push(metrics[metric]);
    if (result.verdict === 'failed') this.countFailures(listKeyedFailures(result));
    if (!this.isExtra(result.seed)) this.judge(run);
  }

  private countFailures(failures: readonly KeyedFailure[]): void {
    for (const [key, [failure]] of groupBy(failures, locateFailure)) {
      const known = this.runFailures.get(key) ?? { ...failure!, runs: 0 };
      this.runFailures.set(key, { ...known, runs: known.runs + 1 });
    }
  }

  private judge(run: ScenarioRun): void {
    const { seed, failures, failure_keys } = run.result;
    const verdict = getCheckVerdict(run.result);
    this.counts[verdict] += 1;
    this.firstRun ??= run;
    this.judgements.push(keepForSeeds(run.judgement));
    if (this.plan.scenario.expect) this.checkedRuns.push(summariseChecks(run.result, run.judgement));
    if (this.plan.scenario.expect) this.setup ??= toSetupEvidence(run);
    if (verdict === 'passed') return;
    this.firstBadRun ??= run;
    if (this.failing.length < failingSeedsListed)
      this.failing.push({ seed, verdict, sentence: run.verdictSentence, failures, failure_keys });
  }

  get ended(): number {
    return this.runs.length + this.defects + this.refused;
  }

  get worstSeed(): number | null {
    return this.worstRun?.seed ?? null;
  }

  /** The worst problem of each run that ended. */
  get problems(): readonly ProblemSummary[] {
    return this.runs.map(({ problem }) => problem);
  }

  get worstProblem(): ProblemSummary | null {
    return findWorstSummary(this.problems) ?? null;
  }

  /** Run to show: the first that did not pass, else the first; null if no run ended. */
  get shownRun(): ScenarioRun | null {
    return this.firstBadRun ?? this.firstRun;
  }

  /** Releases the runs themselves, when they have been shown and no report needs them. */
  release(): void {
    this.firstRun = null;
    this.firstBadRun = null;
  }

  /** Returns a metric of each run that ended, in their order; null where it could not be measured. */
  listValues(metric: SetMetric): readonly (number | null)[] {
    return this.values.get(metric) ?? [];
  }

  sorted(metric: SetMetric): readonly number[] {
    return this.listValues(metric)
      .filter((value) => value !== null)
      .toSorted((a, b) => a - b);
  }

  /** Returns the smallest, median (of two, the lower) and largest value of the runs that ended. */
  spread(metric: SetMetric): { readonly min: number; readonly median: number; readonly max: number } {
    const sorted = this.sorted(metric);
    const middle = sorted[Math.floor((sorted.length - 1) / 2)] ?? 0;
    return { min: sorted[0] ?? 0, median: middle, max: sorted.at(-1) ?? 0 };
  }

  setFailures(): readonly Failure[] {
    return this.keyedSetFailures().map(omitKey);
  }

  keyedSetFailures(): readonly KeyedFailure[] {
    return this.aboutTheSet(({ judged, held }) => judged && !held);
  }

  /** Expectations across seeds that a single seed cannot decide. */
  notJudged(): readonly Failure[] {
    return this.aboutTheSet(({ judged }) => !judged).map(omitKey);
  }

  /** Returns the verdict of all runs together. It is `unknown` only if nothing failed. */
  verdict(): Verdict {
    const ofSurvival = this.survival?.verdict ?? 'passed';
    if (this.counts.failed > 0 || this.setFailures().length > 0 || ofSurvival === 'failed') return 'failed';
    return this.counts.unknown > 0 ? 'unknown' : ofSurvival;
  }

  private aboutTheSet(matches: (each: SeedsExpectation) => boolean): readonly KeyedFailure[] {
    return describeSeedChecks(this.plan.scenario.expect, this.judgements)
      .filter(matches)
      .map(({ key, line, expected, observed }) => ({ key, line, expected, observed }));
  }
}

function omitKey({ key: _key, ...failure }: KeyedFailure): Failure {
  return failure;
}

export function listDamageCounts({ messages }: RunResult): readonly (readonly [MessageMetric, number])[] {
  return problemMetrics.filter((metric) => messages[metric] > 0).map((metric) => [metric, messages[metric]]);
}

/** Metrics that count affected messages, worst first. */
const problemMetrics = [
  'confirmed_lost',
  'unconfirmed_lost',
  'unreachable',
  'missed',
  'duplicated',
  'delivered_after_ack',
  'delivered_out_of_order',
] as const satisfies readonly MessageMetric[];

export function listSurvivalFailures({ survival }: SeedSet): readonly Failure[] {
  return (survival?.listFailures() ?? []).map(
    ({ run: _run, sentence: _sentence, subject: _subject, workload: _workload, ...failure }) => failure,
  );
}
