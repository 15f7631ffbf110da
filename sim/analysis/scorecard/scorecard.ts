/**
 * Computes the scorecard, a run's row of totals: lost, duplicates, outage and so on. Every table and comparison of runs
 * uses these columns.
 */
import { isNoticeable, pickLongerOutage, type MeasuredResult } from '../result/key-metrics.ts';
import type { BadEnding, AnyScorecard, Scorecard, WorstScorecard } from '../result/measured-run.ts';
import {
  classifyGroup,
  countJobOutcomes,
  type JobOutcome,
  refusalOutcomes,
  type RoutingCounts,
} from '../result/job-outcomes.ts';
import { problemKinds } from '../result/problem-order.ts';
import { isBadEnding } from '../result/problems.ts';
import type { AnalysedResult, WaitCauseKind } from '../result/result.ts';
import { type MeasuredWaitCause, type MeasuredDisruption, isDisruption } from '../result/wait-cause.ts';
import {
  type CountColumn,
  countColumns,
  getColumn,
  type ScorecardColumn,
} from '../result/scorecard-columns.ts';
import type { JobGroup } from '../result/work.ts';
import { measureOutage } from '../result/waits.ts';
import { type WordedResult, NACKED, findPublisherDialect } from '../result/dialects.ts';

export type { BadEnding, AnyScorecard, Scorecard, WorstScorecard };
export {
  type CountColumn,
  countColumns,
  getColumn,
  type ScorecardColumn,
  scorecardColumns,
} from '../result/scorecard-columns.ts';

/** Worst first. */
export const badEndings: readonly BadEnding[] = problemKinds.filter(isBadEnding);

const ENDINGS: Partial<Record<WaitCauseKind, BadEnding>> = {
  cluster_down: 'cluster_down',
  queue_down: 'queue_down',
  cluster_split: 'partitioned',
  partitioned: 'partitioned',
  node_down: 'node_down',
};

/** Returns the column that counts a group of jobs. Undefined if nothing is wrong with them. */
export function findGroupColumn(group: JobGroup, messages: RoutingCounts): CountColumn | undefined {
  const outcome = classifyGroup(group, messages);
  return outcome === null ? undefined : getColumn(outcome);
}

/** Returns the bad ending that a disruption of the cluster amounts to. Undefined unless it lasts to the end. */
export function findEnding(waitCause: MeasuredWaitCause): BadEnding | undefined {
  return isDisruption(waitCause) && waitCause.until === null ? ENDINGS[waitCause.kind] : undefined;
}

export type ClusterAtEnd = Pick<AnalysedResult, 'nodes' | 'members' | 'running'>;

/**
 * Finds the members that running nodes miss, as `cluster_status` shows them. In a partition, that is the smallest side.
 */
function findAbsentNodes({ nodes, members, running }: ClusterAtEnd): readonly string[] | undefined {
  const isRunning = (node: string): boolean => nodes[node]?.state === 'running';
  return Object.entries(members)
    .filter(([node]) => isRunning(node))
    .map(([node, peers]) => peers.filter((peer) => !isRunning(peer) || !running[node]?.includes(peer)))
    .filter(({ length }) => length > 0)
    .toSorted((a, b) => a.length - b.length)[0];
}

export function measureScorecard(
  result: MeasuredResult &
    WordedResult &
    ClusterAtEnd &
    Pick<AnalysedResult, 'at_stake' | 'verdict' | 'clients'> & {
      readonly disruptions: readonly MeasuredDisruption[];
    },
): Scorecard {
  const messages = countJobOutcomes(result, 'messages');
  const counts = Object.fromEntries(countColumns.map((column) => [column, 0])) as Record<CountColumn, number>;
  for (const [outcome, count] of Object.entries(messages)) counts[getColumn(outcome as JobOutcome)] += count;
  counts.unroutable = result.work.unroutable ?? 0;
  const ends = badEndings.filter((ending) =>
    result.disruptions.some((waitCause) => findEnding(waitCause) === ending),
  );
  const atStake = result.at_stake?.reduce((sum, each) => sum + each.messages, 0);
  const isIncomplete = result.verdict === 'unknown';
  const absentNodes = ends.length > 0 || isIncomplete ? undefined : findAbsentNodes(result);
  const unrecovered = Object.values(result.clients ?? {}).filter((ending) => ending === 'not_recovered');
  const refusals = refusalOutcomes
    .filter((outcome) => getColumn(outcome) === 'refused' && (messages[outcome] ?? 0) > 0)
    .map((outcome) => {
      if (outcome === 'nacked') return NACKED[findPublisherDialect(result)];
      return outcome === 'failed calls' ? 'failed' : outcome;
    });
  return {
    ...counts,
    ...(refusals.length > 0 && { refusals }),
    outage: measureOutage(result),
    not_recovered: unrecovered.length,
    ends,
    ...(absentNodes && { absentNodes }),
    ...(atStake !== undefined && { atStake }),
    isIncomplete,
  };
}

/** True if messages are lost or stuck, or the cluster ends partitioned or down. */
export function isGrave({ lost, stuck, ends }: AnyScorecard): boolean {
  return lost > 0 || stuck > 0 || ends.length > 0;
}

/** The worst of each column, which may come from different runs. Needs at least one run. */
export function mergeScorecards(runs: readonly AnyScorecard[]): WorstScorecard {
  const merged = runs.reduce((a, b) => ({
    ...(Object.fromEntries(countColumns.map((key) => [key, Math.max(a[key], b[key])])) as Record<
      CountColumn,
      number
    >),
    ...((a.refusals ?? b.refusals) && { refusals: listRefusals([a, b]) }),
    outage: pickLongerOutage(a.outage, b.outage),
    not_recovered: Math.max(a.not_recovered, b.not_recovered),
    ends: badEndings.filter((ending) => a.ends.includes(ending) || b.ends.includes(ending)),
    ...((a.absentNodes ?? b.absentNodes) && { absentNodes: a.absentNodes ?? b.absentNodes! }),
    ...((a.atStake ?? b.atStake) !== undefined && { atStake: Math.max(a.atStake ?? 0, b.atStake ?? 0) }),
    isIncomplete: a.isIncomplete || b.isIncomplete,
  }));
  return merged as WorstScorecard;
}

/** True if the run has anything to show in this column. */
export function hasProblem(scorecard: AnyScorecard, column: ScorecardColumn): boolean {
  if (column === 'ends') return scorecard.ends.length > 0;
  // An outage without end already says that clients have not recovered.
  if (column === 'not_recovered' && scorecard.outage.end === 'never') return false;
  return column === 'outage' ? isNoticeable(scorecard.outage) : scorecard[column] > 0;
}

export function listRefusals(sources: WithRefusals): readonly string[] {
  return [...new Set(sources.flatMap(({ refusals = [] }) => refusals))].toSorted();
}

/** Scorecards, or cells of their table. */
export type WithRefusals = readonly Pick<Scorecard, 'refusals'>[];
