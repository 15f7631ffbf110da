/**
 * Makes a run smaller for the search for a fix: fewer queues, only the time around the faults, and lower rates. A
 * reduced scenario stands for the whole while it shows the same kinds of problems, with the same causes.
 */
import { SECOND_US } from '../../time.ts';
import { isUnfinished } from '../../analysis/result/ordering.ts';
import { type SummedKind, failureKinds } from '../../analysis/result/problem-order.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';
import { countColumns } from '../../analysis/result/scorecard-columns.ts';
import { selectAdverse } from '../../analysis/problems/problem.ts';
import { findScenarioObstacle } from '../../engine/run/fast-forward/obstacles.ts';
import { listTotalRates, lowerRates, type RateChooser, slowDown } from '../../runs/lower-rates.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listCitedPaths } from '../candidates/causes.ts';
import { type Change, toRereadOptions, tryIfValid } from '../edits/change.ts';
import { listNamedQueues } from '../edits/declarations.ts';
import { isLargeRun } from '../measures/needs-fix.ts';
import { needsRecovery } from '../recovery/end-state.ts';
import type { ReductionSavings } from '../trials/reduction-savings.ts';
import { hasReachableLimit, planLighterLoad } from '../trials/lighter-load.ts';
import { findWindow, limitToWindow } from '../trials/outage-alone.ts';
import { type Pausing, performBatch } from '../trials/perform-steps.ts';
import type { ScenarioRunner, TriedRun } from '../trials/trials.ts';
import { findCauseKind, measureTotals } from './sizes.ts';
import type { ProblemLimit } from './goals.ts';

export interface ScenarioReduction {
  readonly scenario: Scenario;
  readonly run: TriedRun;
  readonly runner: ScenarioRunner;
  /** The overrides that lead to it; null if it has fewer queues, which none express. */
  readonly changes: readonly Change[] | null;
  readonly savings: ReductionSavings;
}

export interface ReductionTools {
  readonly createRunner: (scenario: Scenario) => ScenarioRunner;
  /** Keeps one queue of each class. It reads files, so a page has none. */
  readonly keepQueues?: (scenario: Scenario, damaged: ReadonlySet<string>) => Scenario | null;
}

/** The publish rates to try, in order. Some damage needs messages in flight, so 4 per second is too low. */
const LOADS = [
  { ratePerSecond: 4, slowsHandlers: false },
  { ratePerSecond: 25, slowsHandlers: true },
  { ratePerSecond: Infinity, slowsHandlers: false },
];
/** Above this many events, a reduction may show only part of the problem, because full runs cost too much. */
const SEARCHABLE_EVENTS_MAX = 600_000;
/** The smallest form is tried with this many seeds, because other traffic can decide a race differently. */
const SEEDS = 4;
/** A reduced run is stopped at this share of the full run's events, because it would save too little. */
const EVENTS_SHARE_MAX = 0.5;
/** At the user's rate, fast-forward is used from this many messages on. Below, most events belong to faults. */
const FAST_FORWARD_MESSAGES = 50_000;
/** At a lower rate, it is used for a run of at least this length, most of which is steady. */
const FAST_FORWARD_SECONDS = 600;

/** `kinds` are the problems of the run, the most serious first. Null if it is small, or cannot be reduced. */
export function* reduceScenario(
  scenario: Scenario,
  run: TriedRun,
  kinds: readonly SummedKind[],
  tools: ReductionTools,
): Pausing<ScenarioReduction | null> {
  if (!isLargeRun(run) || kinds.length === 0) return null;
  let partial: ScenarioReduction | null = null;
  for (const [nth, form] of listForms(scenario, run, tools).entries()) {
    const { limits } = form.scenario;
    const events = Math.min(limits.events, Math.ceil(EVENTS_SHARE_MAX * run.events));
    let found: ScenarioReduction | null = null;
    for (let more = 0; more < (nth === 0 ? SEEDS : 1); more += 1) {
      const seed = run.result.seed + more;
      const scenarios = [{ ...form.scenario, seed, limits: { ...limits, events } }];
      const [small = null] = yield* performBatch({ scenarios, edits: [], events: 0 }, form.runner);
      // If this form hits its limit of events, the search for a form ends, because the later ones are larger.
      if (small?.result.verdict === 'unknown') return found ?? partial;
      if (small === null) break;
      const command: ScenarioRunner['command'] = (reading, own = seed) =>
        form.changes === null ? '' : form.runner.command(reading, own);
      const reduction = { ...form, run: small, runner: { ...form.runner, command } };
      const shows = (some: readonly SummedKind[]) => showsSameProblems(run.result, small.result, some);
      if (run.events > SEARCHABLE_EVENTS_MAX && kinds.some((kind) => shows([kind]))) partial ??= reduction;
      if (shows(kinds)) {
        if (!needsRecovery(run.result) || endsAlike(run.result, small.result)) return reduction;
        found ??= reduction;
      }
      if (isLargeRun(small)) break;
    }
    if (found !== null) return found;
  }
  return partial;
}

/** The smallest first. */
function listForms(
  whole: Scenario,
  run: TriedRun,
  { createRunner, keepQueues }: ReductionTools,
): readonly Omit<ScenarioReduction, 'run'>[] {
  const { duration, messages, fast_forward: computed } = run.result;
  const damaged = selectAdverse(run.problems).flatMap(({ evidence }) => evidence.queues);
  const base =
    (Object.keys(whole.matrix).length === 0 ? keepQueues?.(whole, new Set(damaged)) : null) ?? whole;
  const runner = createRunner(base);
  const window = findWindow(base, duration * SECOND_US);
  const fastest = Math.max(0, ...listTotalRates(base));
  const mayCompute = computed === undefined && findScenarioObstacle(base) === null;
  const isBusy = messages.published >= FAST_FORWARD_MESSAGES;
  const seconds = window === null ? duration : (window.untilUs - window.fromUs) / SECOND_US;
  // Fast-forward simulates each message that a queue drops, and then costs more than it saves.
  const isLong = seconds >= FAST_FORWARD_SECONDS && messages.expired + messages.dropped_by_limit === 0;
  // A limit that this run has reached keeps its value, because the search sizes it. A form then has to reach it too.
  const lowersLimits =
    hasReachableLimit(base) && !listCitedPaths(run.result).some((path) => /max-?length/i.test(path));
  return LOADS.filter(
    ({ ratePerSecond: rate }) => rate === Infinity || rate <= EVENTS_SHARE_MAX * fastest,
  ).flatMap(({ ratePerSecond: rate, slowsHandlers }) => {
    const lighter = lowerLoad(base, rate, slowsHandlers, lowersLimits);
    if (lighter === null) return [];
    const computes = mayCompute && (rate === Infinity ? isBusy : isLong);
    const changes = [
      ...(window === null ? [] : limitToWindow(base, window)),
      ...lighter,
      ...(computes ? [{ path: 'fast_forward', value: true }] : []),
    ];
    const scenario = tryIfValid(() => runner.read(toRereadOptions(base, changes))[0]!);
    if (scenario === null || (base === whole && changes.length === 0)) return [];
    const savings = {
      queues:
        base === whole ? null : { kept: listNamedQueues(base).length, all: listNamedQueues(whole).length },
      isFaultAlone: window !== null,
      ratePerSecond: rate < Infinity ? listTotalRates(scenario).reduce((sum, each) => sum + each, 0) : null,
      hasSlowerHandlers: changes.some(({ path }) => path.endsWith('.processing_time')),
      isFastForwarded: computes,
    };
    return {
      scenario,
      runner,
      changes: base === whole ? changes : null,
      savings,
    };
  });
}

/** Caps the rate of each publisher. Null if that would keep a longer fault from filling a queue to its limit. */
function lowerLoad(
  scenario: Scenario,
  ratePerSecondMax: number,
  slowsHandlers: boolean,
  lowersLimits: boolean,
): readonly Change[] | null {
  if (ratePerSecondMax === Infinity) return [];
  if (slowsHandlers) return lowersLimits ? null : slowDown(scenario, ratePerSecondMax);
  const choose: RateChooser = (_, count) => ratePerSecondMax / count;
  if (!lowersLimits) return lowerRates(scenario, choose);
  const { rates, lowerLimits, share } = planLighterLoad(scenario, choose);
  return share > EVENTS_SHARE_MAX ? null : [...rates, ...lowerLimits(scenario)];
}

/** True if the reduced run has the main problem and each further failure that scales to a message, caused alike. */
function showsSameProblems(
  whole: AnalysedResult,
  small: AnalysedResult,
  kinds: readonly SummedKind[],
): boolean {
  const [all, part] = [measureTotals(whole), measureTotals(small, whole)];
  const share = small.work.total / Math.max(1, whole.work.total);
  return kinds.every((kind, nth) => {
    const isInFlight = isCount(kind) && all[kind] * share < 1;
    if (nth > 0 && (isInFlight || !failureKinds.includes(kind))) return true;
    return part[kind] > 0 && findCauseKind(whole, kind) === findCauseKind(small, kind);
  });
}

/** Scales the limits to the reduced run's counts. Expectations are dropped, because they only fit the full run. */
export function scaleLimits(
  limits: readonly ProblemLimit[],
  whole: AnalysedResult,
  small: AnalysedResult,
): readonly ProblemLimit[] {
  const [all, part] = [measureTotals(whole), measureTotals(small, whole)];
  return limits
    .filter(({ kind }) => kind !== 'expectations')
    .map((limit) => {
      const { kind, isPresent, isTolerated } = limit;
      if (!isPresent || !isCount(kind) || part[kind] === 0) return limit;
      return {
        ...limit,
        needsProblem: false,
        isTolerated: (size) => isTolerated((size * all[kind]) / part[kind]),
      };
    });
}

function isCount(kind: SummedKind): boolean {
  return countColumns.some((column) => column === findProblemColumn(kind));
}

/** True if an operator would find the same state, with messages in the same queues. One plan then recovers both. */
export function endsAlike(whole: AnalysedResult, small: AnalysedResult): boolean {
  const describe = ({
    nodes,
    members,
    running,
    queues,
    clients,
    scorecard,
    work,
    at_stake: stakes = [],
  }: AnalysedResult): string =>
    JSON.stringify(
      [
        nodes,
        members,
        running,
        queues,
        clients,
        scorecard.ends,
        stakes,
        [...new Set(work.groups.filter(isUnfinished).map(({ queue }) => queue))].toSorted(),
      ],
      (_, value: unknown) => (typeof value === 'number' ? value > 0 : value),
    );
  return describe(whole) === describe(small);
}
