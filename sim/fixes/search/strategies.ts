/**
 * Chooses the partition strategy of a fix. A race decides each run, so all runs are ranked together, as in a matrix.
 */
import { practiceNames, practices, standardPractices } from '../../catalog/rules/practices.ts';
import { compareByRisks } from '../../analysis/sweep/risk-order.ts';
import { compareCells } from '../../analysis/sweep/measures.ts';
import { computeStatistics } from '../../analysis/sweep/statistics.ts';
import { rankRun } from '../../analysis/sweep/ranked-run.ts';
import { readTraits } from '../../runs/read-traits.ts';
import { MAJORITY_NODES } from '../candidates/cluster-size.ts';
import type { Plan } from '../candidates/complete.ts';
import { STRATEGY_KEY, switchStrategy } from '../candidates/recipes.ts';
import { listMirroredQueues } from '../candidates/upgrade-edits.ts';
import type { Edit, Edits } from '../edits/edit.ts';
import { type Steps, type Trial, joinSteps } from '../trials/trials.ts';
import { type FixStep, listMoves } from './choose-steps.ts';
import type { FixCase } from './fix-case.ts';
import type { FixSearcher } from './searcher.ts';
import { type CheckCase, listForbidden } from './check-runs.ts';
import { DEFAULT_NET_TICKTIME_US } from '../../scenario/schema/cluster.ts';
import { SECOND_US } from '../../time.ts';
import { createSettingEdit } from '../candidates/setting-edits.ts';
import { listSites } from '../edits/sites.ts';

const TICKTIME_KEY = 'net_ticktime';

/** If the steps leave a run partitioned, returns them with the strategy that ranks best. */
export function* chooseStrategy(
  searcher: FixSearcher,
  steps: readonly FixStep[],
  cases: readonly FixCase[],
): Steps<readonly FixStep[]> {
  const needy = steps.length === 0 ? undefined : yield* findSplit(searcher, listMoves(steps), cases);
  if (needy === undefined) return steps;
  // The user's pause_minority is kept if the fixed cluster has a majority, or if the run as written also ends
  // partitioned. A few lost races do not justify autoheal, which discards a side's declarations.
  if (pausesAsWritten(searcher)) {
    const { scenario: fixed } = (yield* searcher.run(listMoves(steps), needy))!;
    if (fixed.nodes.length >= MAJORITY_NODES || endsPartitioned(yield* searcher.run([], needy))) return steps;
  }
  let best = steps;
  for (const rival of yield* listRivals(searcher, steps, needy))
    if (yield* ranksAbove(searcher, rival, best, cases)) best = rival;
  return best;
}

/**
 * If the steps leave a run of the check partitioned, returns them with a strategy that does better there. Autoheal has
 * to heal every run, and never replaces the user's own pause_minority: the check has only one length of the fault.
 */
export function* chooseStrategyForCheck(
  searcher: FixSearcher,
  steps: readonly FixStep[],
  cases: readonly CheckCase[],
): Steps<readonly FixStep[]> {
  const splits = pausesAsWritten(searcher) ? [] : yield* listSplits(searcher, steps, cases, 0);
  if (splits.length === 0) return steps;
  for (const rival of yield* listRivals(searcher, steps, splits[0]!.plain)) {
    if ((yield* listSplits(searcher, rival, [...new Set([...splits, ...cases])], 0)).length === 0)
      return rival;
    if ((yield* searcher.run(listMoves(rival)))?.scenario.partitionHandling.kind !== 'pause_minority')
      continue;
    const { length } = yield* listSplits(searcher, steps, cases);
    if ((yield* listSplits(searcher, rival, cases, length - 1)).length < length) return rival;
  }
  return steps;
}

/** True if the user's `net_ticktime` is below the default, and no step changes it. */
export function hasShortTicktime(searcher: FixSearcher, steps: readonly FixStep[]): boolean {
  const isChanged = listMoves(steps)
    .flat()
    .some(({ key }) => key === TICKTIME_KEY);
  return searcher.trials.scenario.netTicktimeUs < DEFAULT_NET_TICKTIME_US && !isChanged;
}

/**
 * If a short `net_ticktime` makes runs of the check end partitioned, adds a step back to the default. The race remains
 * for longer faults, but those are rarer.
 */
export function* restoreTicktime(
  searcher: FixSearcher,
  steps: readonly FixStep[],
  cases: readonly CheckCase[],
): Steps<readonly FixStep[]> {
  const { scenario } = searcher.trials;
  const [split] = yield* listSplits(searcher, steps, cases, 0);
  if (split === undefined) return steps;
  const practice = practiceNames.find((name) => practices[name].settings?.[TICKTIME_KEY] === 'higher')!;
  const move = listSites(scenario, [])
    .filter(({ path }) => path === TICKTIME_KEY)
    .map((site) => createSettingEdit(site, `${DEFAULT_NET_TICKTIME_US / SECOND_US}s`))
    .map((edit): Edit => ({ ...edit, practice, direction: 'higher' }));
  const rival = [
    ...steps,
    { moves: [move], need: { kind: 'partitioned', each: split.plain, checked: split } } as const,
  ];
  if (!(yield* searcher.isSafe(listMoves(rival)))) return steps;
  const splits = yield* listSplits(searcher, rival, [...new Set([split, ...cases])], 0);
  return splits.length === 0 ? rival : steps;
}

/** The cases that fail their check because they end partitioned. It stops once there are more than `most`. */
function* listSplits(
  searcher: FixSearcher,
  steps: readonly FixStep[],
  cases: readonly CheckCase[],
  most = Infinity,
): Steps<readonly CheckCase[]> {
  const splits: CheckCase[] = [];
  for (const each of cases) {
    const trial = yield* searcher.run(listMoves(steps), each);
    if (endsPartitioned(trial) && listForbidden(trial!, each).includes('ends') && splits.push(each) > most)
      break;
  }
  return splits;
}

/** The steps with each other strategy that is safe for the cluster. `needy` is a run that ends partitioned. */
function* listRivals(
  searcher: FixSearcher,
  steps: readonly FixStep[],
  needy: FixCase,
): Steps<readonly (readonly FixStep[])[]> {
  const { scenario: fixed } = (yield* searcher.run(listMoves(steps), needy))!;
  const others = steps
    .map((step) => ({
      ...step,
      moves: step.moves.filter((move) => !move.every(({ key }) => key === STRATEGY_KEY)),
    }))
    .filter(({ moves }) => moves.length > 0);
  const rivals: (readonly FixStep[])[] = [];
  for (const practice of standardPractices) {
    const { strategy } = practices[practice];
    if (strategy === undefined) continue;
    // A strategy is skipped where it does damage: two nodes would both pause, and autoheal would discard one side of a
    // mirrored queue.
    const isUnfit =
      strategy === 'autoheal' ? listMirroredQueues(fixed).length > 0 : fixed.nodes.length < MAJORITY_NODES;
    if (isUnfit || fixed.partitionHandling.kind === strategy) continue;
    const move = switchStrategy(searcher.trials.scenario, strategy).map((edit) => ({ ...edit, practice }));
    const rival = move.length === 0 ? others : yield* joinCause(searcher, others, move, needy);
    if (yield* searcher.isSafe(listMoves(rival))) rivals.push(rival);
  }
  return rivals;
}

function pausesAsWritten({ trials }: FixSearcher): boolean {
  return trials.scenario.partitionHandling.kind === 'pause_minority';
}

function endsPartitioned(trial: Trial | null): boolean {
  return trial?.run.result.scorecard.ends.includes('partitioned') === true;
}

/**
 * The first run that the plan leaves partitioned. Unless the user's run is one of them, they only count if the plan has
 * more such runs than the scenario as written, because every strategy loses some races.
 */
function* findSplit(
  searcher: FixSearcher,
  plan: Plan,
  cases: readonly FixCase[],
): Steps<FixCase | undefined> {
  const fixed = yield* joinSteps(cases.map((each) => searcher.run(plan, each)));
  const splits = cases.filter((_, nth) => endsPartitioned(fixed[nth]!));
  if (splits.length === 0 || splits.includes(searcher.own)) return splits[0];
  const written = yield* joinSteps(cases.map((each) => searcher.run([], each)));
  return splits.length > written.filter(endsPartitioned).length ? splits[0] : undefined;
}

/**
 * Adds the move to the first step after which the run ends partitioned, so that nobody applies that step without it.
 */
function* joinCause(
  searcher: FixSearcher,
  steps: readonly FixStep[],
  move: Edits,
  needy: FixCase,
): Steps<readonly FixStep[]> {
  for (const [nth, step] of steps.entries()) {
    const trial = yield* searcher.run(listMoves(steps.slice(0, nth + 1)), needy);
    if (endsPartitioned(trial)) return steps.with(nth, { ...step, moves: [...step.moves, move] });
  }
  return [...steps, { moves: [move], need: { kind: 'partitioned', each: needy } }];
}

function* ranksAbove(
  searcher: FixSearcher,
  rival: readonly FixStep[],
  steps: readonly FixStep[],
  cases: readonly FixCase[],
): Steps<boolean> {
  const runAll = (some: readonly FixStep[]) =>
    joinSteps(cases.map((each) => searcher.run(listMoves(some), each)));
  const [ofRival, ofSteps] = [yield* runAll(rival), yield* runAll(steps)];
  const isPaired = (trial: Trial | null, nth: number): trial is Trial =>
    Boolean(trial && ofRival[nth] && ofSteps[nth]);
  const [a, b] = [ofRival.filter(isPaired), ofSteps.filter(isPaired)];
  if (a.length < 2) return false;
  const [first, second] = [a, b].map((trials) => ({
    ...computeStatistics(trials.map(({ run }) => rankRun(run.result))),
    ...readTraits(trials[0]!.scenario, undefined),
    name: '',
  }));
  return (compareCells(first!, second!) || compareByRisks(first!, second!)) < 0;
}
