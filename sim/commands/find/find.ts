/** Searches a cluster for the failures that cost messages, and for their remedies. */
import { ENGINE } from '../../runner/engine-key.ts';
import { type AsyncFeature, type Rounds, runUntil } from '../../runner/rounds.ts';
import {
  type BrokenRun,
  type Budget,
  type FeatureOptions,
  getClock,
  runFeature,
  type Session,
} from '../../runner/runner.ts';
import type { Advice, ToolAnswer } from '../../analysis/result/answer.ts';
import { formatCommandLine } from '../../engine/replay.ts';
import type { Deadline } from '../../runner/deadline.ts';
import { guardPlanning, guardRuns, startDeadline } from './time-limit.ts';
import { buildSearchAnswer, buildUnreadAnswer } from './answer-of-search.ts';
import type { Scenario } from '../../scenario/model.ts';
import { expandResult, expandFinding } from './result-for-all.ts';
import { runWithin } from './run-within.ts';
import { findData } from './data.ts';
import { formatChange, tryIfValid } from '../../fixes/edits/change.ts';
import { seekAdvice } from '../remedy-probe.ts';
import { reread } from '../../fixes/edits/reread.ts';
import { type SearchRequest, planSearch, type SearchHooks, type SearchPlan } from './search-plan.ts';
import {
  draftUnminimisedFiles,
  examine,
  type Exploration,
  explore,
  type SearchOptions,
  type SearchResult,
} from './search.ts';
import { Stage } from './stage.ts';
import { listGaps } from './wording.ts';
import { listSearchFindings } from './findings.ts';
import { createSkippedFinding, type Finding } from '../../analysis/result/finding.ts';
import { describeOmittedFaults } from '../../output/caveats/omitted-faults.ts';
import { selectSearchFaults } from '../../faults/selections/search.ts';
import { countErrors } from './try-all.ts';
import { listOldReleaseCaveats } from '../../output/caveats/version-caveats.ts';
import { rateProblem } from './counted-problem.ts';
import { describeGrouping } from '../../output/fix-text/grouped-queues.ts';

/** The work on the findings gets this share of a time budget, but rarely needs more than three minutes. */
const FOLLOW_UP_SHARE = 0.6;
const FOLLOW_UP_MS_MAX = 180_000;
/** The rest of that time is for the answer and its page. */
const WORK_SHARE = 0.95;
/** Even the shortest budget leaves time to report a mistake in an ordinary file. */
const READING_MS_MIN = 1_000;
/** The seed of a scenario that names none. */
const DEFAULT_SEED = 1;

/** The share of the whole budget at which this share of the time after the search has passed. */
function toBudgetShare({ budget }: SearchPlan, share: number): number {
  const reserved = 'ms' in budget ? Math.min(FOLLOW_UP_SHARE, FOLLOW_UP_MS_MAX / budget.ms) : 0;
  return 1 - reserved * (1 - share);
}

export interface FindResult {
  readonly answer: ToolAnswer;
  /** True if nothing was found, and no experiment is missing because of an internal error. */
  readonly passed: boolean;
  /** False if experiments were left out, as when the budget runs out. `passed` is then no all-clear. */
  readonly complete: boolean;
  /** What `watership find --json` prints. */
  readonly data: ReturnType<typeof findData> & { readonly complete: boolean };
  /** The findings, and the parts of the search that were skipped. */
  readonly findings: readonly Finding[];
  readonly brokenRuns: readonly BrokenRun[];
}

/** Adds what the command's own text and pages need. */
export interface InternalFindResult extends FindResult {
  readonly internal: {
    /** Only the name is known if the budget ran out while the cluster was read. */
    readonly plan: Pick<SearchPlan, 'name' | 'commandWords'> & Partial<SearchPlan>;
    readonly found: SearchResult;
    /** The command that searches again with the best change; null if there is no such change, or no scenario file. */
    readonly commandWithBest: string | null;
  };
}

/** Rejects with UsageError or ScenarioError if the request is wrong. */
export async function find(request: SearchRequest, options?: FeatureOptions): Promise<InternalFindResult> {
  const nowMs = getClock(options ?? {});
  const beganMs = nowMs();
  const { budget } = request;
  const isTimed = typeof budget === 'object' && 'ms' in budget && budget.ms > 0;
  const deadline = isTimed ? startDeadline(Math.max(budget.ms, READING_MS_MIN), options) : undefined;
  const plan = await planSearch(request, options?.signal, deadline).catch((error: unknown) => {
    // A reader of a running cluster may report the abort in its own words.
    if (deadline?.signal.aborted !== true || options?.signal?.aborted === true) throw error;
    return null;
  });
  if (plan === null) return buildUnreadResult(request);
  return runSearch(plan, request.hooks ?? {}, options, deductTime(plan.budget, nowMs() - beganMs));
}

/** Reading and grouping a large cluster counts against a time budget, too. */
function deductTime(budget: Budget, spentMs: number): Budget {
  return 'ms' in budget ? { ms: Math.max(1, budget.ms - spentMs) } : budget;
}

function buildUnreadResult({ cluster, seed = DEFAULT_SEED }: SearchRequest): InternalFindResult {
  const name = typeof cluster === 'string' ? cluster : 'cluster';
  const answer = buildUnreadAnswer();
  const found = { findings: [], covered: [], harmless: 0, remedies: [], best: null, unfinished: [] };
  return {
    answer,
    passed: true,
    complete: false,
    data: { ...findData(answer, name, seed, found, null), complete: false },
    findings: [createSkippedFinding('find', 'budget_spent', answer.sentence)],
    brokenRuns: [],
    internal: { plan: { name, commandWords: null }, found, commandWithBest: null },
  };
}

/** Undefined without a time budget. What is left of the budget after it is for the answer and its page. */
function startSearchDeadline(
  plan: SearchPlan,
  { budget }: Session,
  options?: FeatureOptions,
): Deadline | undefined {
  const leftMs = budget.leftMs(toBudgetShare(plan, WORK_SHARE));
  return leftMs === Infinity ? undefined : startDeadline(Math.max(0, leftMs), options);
}

/** Makes a planned search. With the results of shards as its memory, it merges them. */
export function runSearch(
  plan: SearchPlan,
  hooks: SearchHooks,
  options?: FeatureOptions,
  budget = plan.budget,
): Promise<InternalFindResult> {
  return runFeature(
    (session) => searchAndAdvise(plan, hooks, session, startSearchDeadline(plan, session, options)),
    options,
    budget,
  );
}

/** Makes the experiments of one shard, whose results go to the memory. Remedies are left to the merge. */
export async function findInShard(
  request: SearchRequest,
  options?: FeatureOptions,
): Promise<{ readonly findings: number; readonly brokenRuns: readonly BrokenRun[] }> {
  const nowMs = getClock(options ?? {});
  const beganMs = nowMs();
  // The merge needs the plan of each shard, so reading is not abandoned here.
  const plan = await planSearch(request, options?.signal);
  const left = deductTime(plan.budget, nowMs() - beganMs);
  const deadline = 'ms' in left ? startDeadline(left.ms, options) : undefined;
  return runFeature((session) => exploreShard(plan, request.hooks ?? {}, session, deadline), options, left);
}

async function* exploreShard(
  plan: SearchPlan,
  hooks: SearchHooks,
  session: Session,
  deadline: Deadline | undefined,
) {
  const options = {
    ...(await buildSearchOptions(plan, hooks, session, deadline)),
    isOver: () => deadline?.hasExpired === true || session.budget.isSpent(1),
  };
  const { findings } = yield* guardRuns(explore(getSearchedCluster(plan), options), deadline);
  return { findings: findings.length, brokenRuns: session.brokenRuns };
}

async function* searchAndAdvise(
  plan: SearchPlan,
  hooks: SearchHooks,
  session: Session,
  deadline: Deadline | undefined,
): AsyncFeature<InternalFindResult> {
  const { scenario, name, commandWords, groups } = plan;
  const options = await buildSearchOptions(plan, hooks, session, deadline);
  const explored = yield* guardRuns(explore(getSearchedCluster(plan), options), deadline);
  session.announce({ total: 0, status: 'testing fixes' });
  // The fix for the worst finding comes first. The other work shares the time that it leaves.
  const measureLeftMs = (): number => session.budget.leftMs(toBudgetShare(plan, WORK_SHARE));
  const isLate = (): boolean => deadline?.hasExpired === true || measureLeftMs() <= 0;
  const advising = findAdviceForWorst(explored, plan, measureLeftMs());
  const advice = yield* guardRuns(runUntil(guardPlanning(advising, deadline), isLate), deadline);
  const isAdviceLate = advice === null && explored.findings.length > 0 && isLate();
  const leftMs = measureLeftMs();
  const limit = leftMs < Infinity && {
    isLate: (share: number) => isLate() || measureLeftMs() <= (1 - share) * leftMs,
  };
  const tested = yield* guardRuns(examine(explored, { ...options, ...limit }), deadline);
  const expanded = groups === null ? tested : expandResult(groups.representatives, tested);
  const found: SearchResult = isAdviceLate
    ? { ...expanded, unfinished: [...expanded.unfinished, 'advice'] }
    : expanded;
  const changes = found.best?.changes.flatMap((change) => ['--set', formatChange(change)]);
  const commandWithBest = commandWords && changes ? formatCommandLine([...commandWords, ...changes]) : null;
  const { brokenRuns } = session;
  // A resumed or merged search also has the errors of other processes.
  const errors = Math.max(brokenRuns.length, countErrors(found.covered));
  const gaps = listGaps(found.covered, errors);
  const ofGroups = groups === null ? [] : [describeGrouping(groups.representatives)];
  const omitted = describeOmittedFaults(plan.scenario, selectSearchFaults(plan.scenario, plan.racks));
  const answer = buildSearchAnswer(found, {
    ofWorst: advice,
    command: commandWithBest ?? '',
    gaps,
    scenario: plan.scenario,
    ofPlan: [...ofGroups, ...plan.caveats],
    ofScope: [...omitted, ...listOldReleaseCaveats(scenario, true)],
  });
  const complete = gaps.length === 0;
  return {
    answer,
    passed: found.findings.length === 0 && errors === 0,
    complete,
    data: { ...findData(answer, name, scenario.seed, found, groups?.representatives ?? null), complete },
    findings: listSearchFindings(found, plan, errors),
    brokenRuns,
    internal: { plan, found, commandWithBest },
  };
}

function getSearchedCluster({ scenario, groups }: SearchPlan): Scenario {
  return groups?.scenario ?? scenario;
}

async function buildSearchOptions(
  plan: SearchPlan,
  { memoryOf, onFindings }: SearchHooks,
  { [ENGINE]: engine, budget, announce }: Session,
  deadline: Deadline | undefined,
): Promise<SearchOptions> {
  const simulate = await engine.load();
  const { maxOutage, duplicates, racks, groups, ownFaults } = plan;
  let countFindings = (): number => 0;
  const isLate = (share: number): boolean =>
    deadline?.hasExpired === true || budget.isSpent(toBudgetShare(plan, share));
  return {
    deadline,
    experiments: budget.experiments,
    maxOutage,
    duplicates,
    racks,
    ownFaults,
    ...(memoryOf && { memory: memoryOf(plan) }),
    // Without a finding, there is no work to keep time for.
    isOver: () => isLate(countFindings() === 0 ? WORK_SHARE : 0),
    listen: (baseline, onJournal) =>
      runWithin(
        baseline,
        () => budget.leftMs(toBudgetShare(plan, WORK_SHARE)),
        (onProgress) => simulate(baseline, { seed: baseline.seed, onJournal, onProgress }),
      ),
    onProgress: (total, findings) => {
      countFindings = () => findings.count;
      announce({ total, status: () => `${findings.count} found` });
      onFindings?.(
        () =>
          findings
            .ranked()
            .map((each) => (groups === null ? each : expandFinding(groups.representatives, each))),
        () => draftUnminimisedFiles(getSearchedCluster(plan), findings.ranked()),
      );
    },
  };
}

/** The advice that `run` gives for a scenario with the worst failure; null if no tested fix is about that finding. */
function* findAdviceForWorst(
  { findings: [worst] }: Exploration,
  plan: SearchPlan,
  withinMs: number,
): Rounds<Advice | null, unknown> {
  if (worst === undefined || withinMs <= 0) return null;
  const cluster = getSearchedCluster(plan);
  const scenario = tryIfValid(() => reread(cluster, new Stage(cluster, []).changesFor(worst.placed)));
  if (scenario === null) return null;
  const { hazard, messages } = worst.problem;
  // What a subscriber misses has no hazard in a finding, although the run may name one.
  const isMissingWork = hazard === '' && messages > 0 && rateProblem(worst.problem) === 'critical';
  const advice = yield* seekAdvice(scenario, {
    seed: cluster.seed,
    // The file has clients that the smaller cluster lacks, so no command repeats a trial on representatives.
    ...(plan.groups === null ? { file: plan.file } : { representatives: plan.groups.representatives }),
    onlyPrevention: true,
    ...(withinMs < Infinity && { withinMs }),
    // A finding can be a lesser effect of its experiment, and the advice of a run is about its headline.
    ...(!isMissingWork && { hazard }),
  });
  return advice?.set === undefined ? null : advice;
}
