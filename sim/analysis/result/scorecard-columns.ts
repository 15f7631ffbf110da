/** The names of the columns of a scorecard. */
import type { JobOutcome } from './job-outcomes.ts';
import { findMeasureTier, type Measure, measures, sortByProblem } from './problem-order.ts';

/** The columns that count messages, worst first. No outcome counts in two of them. */
export const countColumns = sortByProblem(
  ['lost', 'dropped', 'stuck', 'unconfirmed', 'parked', 'refused', 'unroutable', 'duplicates'],
  (column) => (column === 'refused' ? 'nacked' : column),
);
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

/** The column that shows a measure. Undefined for what the scorecard leaves out. */
export function toScorecardColumn(measure: Measure): ScorecardColumn | undefined {
  return measure === 'down' || measure === 'split'
    ? 'ends'
    : scorecardColumns.find((column) => column === measure);
}

/** All columns, worst first. */
export const rankedColumns: readonly ScorecardColumn[] = [
  ...new Set(measures.flatMap((measure) => toScorecardColumn(measure) ?? [])),
];

/** A lower tier is worse. */
export function findColumnTier(column: ScorecardColumn): number {
  return findMeasureTier(column === 'ends' ? 'down' : column);
}
