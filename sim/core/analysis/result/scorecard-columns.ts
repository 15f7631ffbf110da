/** The names of the columns of a scorecard. */
import type { JobOutcome } from './job-outcomes.ts';

/** The columns that count messages, worst first. No fate counts in two of them. */
export const countColumns = [
  'lost',
  'unconfirmed',
  'dropped',
  'unroutable',
  'stuck',
  'parked',
  'refused',
  'duplicates',
] as const;
export type CountColumn = (typeof countColumns)[number];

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
