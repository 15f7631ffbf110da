/** Compares runs with their baseline problem by problem, so that the figure of one service never hides another's. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { computeRange, compareSizes, getTimingNoise } from '../../analysis/result/compare-sizes.ts';
import { type ProblemKind, rankKind, findSummedKind } from '../../analysis/result/problem-order.ts';
import {
  isBadEnding,
  isDuration,
  measureProblem,
  type ProblemChange,
  type ProblemSize,
  rankProblem,
} from '../../analysis/result/problems.ts';
import { failoverCosts } from '../../analysis/checks/judge-damage.ts';
import type { ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import { formatNumber, formatSeconds, quote } from '../../text/phrases.ts';
import type { ProblemCost } from './report.ts';
import type { ServiceMatches } from './service-matches.ts';
import { identifyProblem, type StoredProblem } from './stored-problems.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';

/** The column of the scorecard that has the total of this kind. A bad ending is a state, so it has no total. */
export function findTotal(kind: ProblemKind): ScorecardColumn | undefined {
  return isBadEnding(kind) ? undefined : findProblemColumn(kind);
}

/** With other traffic, a count may grow by this further factor by chance. Grave columns get no such allowance. */
export const OTHER_TRAFFIC_NOISE = 2;
export const GRAVE_COLUMNS: readonly ScorecardColumn[] = ['lost', 'dropped', 'stuck', 'ends'];

/** The same seed in the baseline and now. */
export interface ProblemRuns {
  readonly seed: number;
  readonly before: readonly StoredProblem[];
  readonly after: readonly StoredProblem[];
}

export interface ProblemAllowances {
  /** True if a count may grow in proportion to its service's traffic. */
  readonly allowsForRates: boolean;
  /** The columns whose problems are ignored, because their totals moved only by chance or by design. */
  readonly ignoredColumns: readonly ScorecardColumn[];
  /** True if the cluster ends in a better state than it did. That excuses most problems that are less serious. */
  readonly endsBetter: boolean;
}

/** The size of one problem in each seed, in the baseline and now. */
interface ProblemSeries {
  readonly problem: StoredProblem;
  readonly before: readonly ProblemSize[];
  readonly after: readonly ProblemSize[];
}

interface JudgedProblem {
  readonly series: ProblemSeries;
  /** The change from the worst seed of the baseline to the worst seed now. */
  readonly change: ProblemChange;
  readonly isCost: boolean;
  /** Set for a cost that even a sound client can have after clients were added or removed. */
  readonly allowance: keyof typeof ALLOWANCE_TEXTS | undefined;
}

const ALLOWANCE_TEXTS = {
  peers: ', as another client did before',
  prefetch: ', which its prefetch limit allows',
} as const;

/** The problems that have appeared or grown, the worst first. */
export function listProblemCosts(
  runs: readonly ProblemRuns[],
  services: ServiceMatches,
  allowances: ProblemAllowances,
): readonly ProblemCost[] {
  const judged = listSeries(runs, services)
    .filter(({ problem }) => !allowances.ignoredColumns.some((each) => each === findTotal(problem.kind)))
    .flatMap((series) => judgeSeries(series, runs, services, allowances) ?? []);
  const gains = judged.filter(({ isCost, change }) => !isCost && findTotal(change.kind) !== undefined);
  return judged
    .filter(({ isCost }) => isCost)
    .toSorted((a, b) => rankChange(a) - rankChange(b) || b.change.after.size - a.change.after.size)
    .map((cost): ProblemCost => {
      const { kind, service, queue, before, after } = cost.change;
      const column = findTotal(kind);
      const isTraded =
        (allowances.endsBetter && (isBadEnding(kind) || rankChange(cost) > rankKind('circling'))) ||
        gains.some((gain) => outweighs(gain, cost, services));
      const canTrade = column !== 'dropped' && column !== 'unroutable';
      const excuse = cost.allowance ?? (isTraded && canTrade && 'trade');
      const read = (size: ProblemSize): number | null => (size.end === 'never' ? null : size.size);
      return {
        kind,
        ...(service !== '' && { service }),
        ...(queue !== undefined && { queue }),
        ...(column && { column }),
        was: read(before),
        is: read(after),
        ...(excuse && { excuse }),
        seed: runs[cost.series.after.indexOf(findWorst(cost.series.after))]!.seed,
        text:
          formatCost(cost, services.isNew(service)) + (cost.allowance ? ALLOWANCE_TEXTS[cost.allowance] : ''),
      };
    });
}

function listSeries(runs: readonly ProblemRuns[], services: ServiceMatches): readonly ProblemSeries[] {
  // The baseline's problems get today's service names. Those of a removed service are dropped, so that they do not
  // count as gains. The comparison of flows judges the removal.
  const rename = (problem: StoredProblem): readonly StoredProblem[] => {
    if (problem.service === undefined) return [problem];
    const service = services.findSuccessor(problem.service);
    return service === undefined ? [] : [{ ...problem, service }];
  };
  const before = runs.map((run) => groupBy(run.before.flatMap(rename), identifyProblem));
  const after = runs.map((run) => groupBy(run.after, identifyProblem));
  const all = groupBy(
    [...after, ...before].flatMap((run) => [...run.values()].flat()),
    identifyProblem,
  );
  return [...all].map(([key, own]) => ({
    problem: {
      ...own[0]!,
      ...(own.some(({ substantial }) => substantial) && { substantial: true }),
      ...(own.some(({ follows }) => follows) && { follows: true }),
    },
    before: before.map((run) => findWorst(run.get(key)?.map(toSize) ?? [])),
    after: after.map((run) => findWorst(run.get(key)?.map(toSize) ?? [])),
  }));
}

function findWorst(sizes: readonly ProblemSize[]): ProblemSize {
  return sizes.reduce((a, b) => (measureProblem(b) > measureProblem(a) ? b : a), sizes[0] ?? { size: 0 });
}

function toSize({ size, end }: StoredProblem): ProblemSize {
  return { size, ...(end && { end }) };
}

/** Null if the problem has stayed as it was, or if chance explains the difference. */
function judgeSeries(
  series: ProblemSeries,
  runs: readonly ProblemRuns[],
  services: ServiceMatches,
  { allowsForRates }: ProblemAllowances,
): JudgedProblem | null {
  const { kind, service = '', queue, substantial = false, follows } = series.problem;
  const column = findTotal(kind);
  // True for a problem that any failover can cause. Its size depends on the node that a client happens to use.
  const isOfFailover = column === undefined || failoverCosts.includes(column);
  const isNew = services.isNew(service);
  // Interrupted work of a new consumer is ignored, because any lost connection interrupts its handlers.
  const isUnavoidable = isNew && kind === 'interrupted';
  const needsSubstance = column === undefined || (isOfFailover && services.dependsOnLuck(service));
  if ((kind === 'late' && follows) || isUnavoidable || (needsSubstance && !substantial)) return null;
  const peers = new Set(isOfFailover ? services.listPeers(service) : []);
  const growth = allowsForRates && !isDuration(kind) ? services.measureGrowth(service) : 1;
  const noise = growth === 1 || GRAVE_COLUMNS.some((each) => each === column) ? 1 : OTHER_TRAFFIC_NOISE;
  const withPeers = series.before.map((own, nth) => {
    const ofPeers = runs[nth]!.before.filter((each) => each.kind === kind && peers.has(each.service ?? ''));
    return findWorst([own, ...ofPeers.map(toSize)]);
  });
  const timingNoise = getTimingNoise(findSummedKind(kind));
  const compareWith = (sizes: readonly ProblemSize[]): number =>
    compareSizes(sizes.map(measureProblem), series.after.map(measureProblem), timingNoise);
  const exceeds = (sizes: readonly ProblemSize[]): boolean => {
    const allowed = sizes.map((each) => ({ ...each, size: each.size * Math.max(1, growth) * noise }));
    return compareWith(allowed) > 0;
  };
  const isCost = exceeds(series.before);
  if (!isCost && (growth < 1 || compareWith(series.before) >= 0)) return null;
  const sizes = { before: findWorst(series.before), after: findWorst(series.after) };
  const isPrefetched =
    isNew && kind === 'duplicates' && sizes.after.size <= services.countPrefetched(service);
  const ownAllowance = isPrefetched ? 'prefetch' : undefined;
  return {
    series,
    isCost,
    allowance: isCost && !exceeds(withPeers) ? 'peers' : ownAllowance,
    change: { key: kind, kind, service, ...(queue !== undefined && { queue }), ...sizes },
  };
}

function rankChange({ change: { kind, before, after }, isCost }: JudgedProblem): number {
  return rankProblem({ kind, ...(isCost ? after : before) });
}

/**
 * True if the gain excuses the cost. Their services must be connected by messages. The gain must be of a more serious
 * kind, or of the same rank and at least as large as a cost that stays minor.
 */
function outweighs(gain: JudgedProblem, cost: JudgedProblem, services: ServiceMatches): boolean {
  const [own, other] = [gain, cost].map(({ change }) => change.service) as [string, string];
  if (own !== '' && other !== '' && services.findSystem(own) !== services.findSystem(other)) return false;
  if (rankChange(gain) !== rankChange(cost)) return rankChange(gain) < rankChange(cost);
  // A cost without a service also counts as minor if a problem without one has vanished. That may be a renamed queue,
  // which cannot be matched to its new name without a subscriber.
  const isMinor =
    cost.series.problem.substantial !== true || (own === '' && other === '' && gain.change.after.size === 0);
  return isMinor && gain.change.before.size >= cost.change.after.size;
}

/** Formats a cost as `client "packer" waits 43 s (was 1.2 s)`. It shows the means if the worst seed is no worse. */
function formatCost({ change, series }: JudgedProblem, isNew: boolean): string {
  const { kind, service, queue } = change;
  const isOfMeans = measureProblem(change.after) <= measureProblem(change.before);
  const format = (all: readonly ProblemSize[]): string => {
    const { size, end } = isOfMeans
      ? { size: computeRange(all.map((each) => each.size))!.mean, end: undefined }
      : findWorst(all);
    if (end === 'never') return 'without end';
    return isDuration(kind) ? formatSeconds(size) : formatNumber(Math.round(size));
  };
  const is = format(series.after);
  const state =
    kind === 'wait' ? `waits ${is}` : `${kind === 'late' ? 'is' : 'has'} ${is} ${kind.replace('_', ' ')}`;
  const holder = queue === undefined ? 'the run' : `queue ${quote(queue)}`;
  const owner = service === '' ? holder : `client ${quote(service)}`;
  return `${isNew ? 'new ' : ''}${owner} ${state}${isOfMeans ? ' on average' : ''}${isNew ? '' : ` (was ${format(series.before)})`}`;
}
