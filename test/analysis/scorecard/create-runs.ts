import type { Scorecard } from '../../../sim/analysis/scorecard/scorecard.ts';

const SOUND: Scorecard = {
  lost: 0,
  unconfirmed: 0,
  dropped: 0,
  stuck: 0,
  unroutable: 0,
  parked: 0,
  refused: 0,
  duplicates: 0,
  outage: { seconds: 0, end: 'recovered' },
  not_recovered: 0,
  ends: [],
  isIncomplete: false,
};

export const createRuns = (...runs: readonly Partial<Scorecard>[]): Scorecard[] =>
  runs.map((run) => ({ ...SOUND, ...run }));
