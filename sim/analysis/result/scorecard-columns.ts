/** The names of the columns of a scorecard. */
import type { JobOutcome } from './job-outcomes.ts';
import { findTier, type ProblemKind, sortByProblem } from './problem-order.ts';

/** The columns that count messages, worst first. No outcome counts in two of them. */
export const countColumns = [
  'lost',
  'dropped',
  'stuck',
  'unconfirmed',
  'parked',
  'refused',
  'unroutable',
  'duplicates',
] as const;
export type CountColumn = (typeof countColumns)[number];

/** In the order in which tables show them. */
export const scorecardColumns = [...countColumns, 'outage', 'not_recovered', 'ends'] as const;
export type ScorecardColumn = (typeof scorecardColumns)[number];

const COLUMNS: Readonly<Record<JobOutcome, CountColumn>> = {
  lost: 'lost',
  unconfirmed: 'unconfirmed',
  dropped: 'dropped',
  stuck: 'stuck',
  circling: 'stuck',
  parked: 'parked',
  'timed out': 'refused',
  'failed calls': 'refused',
  nacked: 'refused',
  returned: 'refused',
  blocked: 'refused',
  'never sent': 'refused',
  duplicates: 'duplicates',
};

export function getColumn(outcome: JobOutcome): CountColumn {
  return COLUMNS[outcome];
}

/** All columns, worst first. */
export const rankedColumns: readonly ScorecardColumn[] = sortByProblem(scorecardColumns, findWorstKind);

/** A lower tier is worse. */
export function findColumnTier(column: ScorecardColumn): number {
  return findTier(findWorstKind(column));
}

/** The worst kind of problem that a column counts. */
function findWorstKind(column: ScorecardColumn): ProblemKind {
  if (column === 'ends') return 'cluster_down';
  if (column === 'refused') return 'timed out';
  return column === 'outage' ? 'wait' : column;
}
