/** Configurations side by side, for `run` and `compare`. */
import type { SetAnswer } from '../../analysis/result/answer.ts';
import { describeTable } from './tried-changes.ts';
import { type Blocks, countRest } from './blocks.ts';
import type { TextTone } from './document.ts';
import type { MapOutcome } from '../../analysis/sweep/map-outcomes.ts';

/** The terminal shows this many configurations. The page has all. */
export const CONFIGURATIONS_MAX = 24;

/** A row for each configuration, with the worst that any of its seeds showed. */
export function tabulateConfigurations({ table: trials }: SetAnswer): Blocks {
  if (trials === undefined) return null;
  const rows = trials.rows.filter(({ role }, nth) => nth < CONFIGURATIONS_MAX || role === 'advice');
  return [describeTable({ ...trials, rows }), countRest(trials.rows.length - rows.length, 'in the report')];
}

export const MAP_TONES: Readonly<Record<MapOutcome, TextTone>> = {
  lost: 'lost',
  dropped: 'lost',
  partitioned: 'fault',
  down: 'fault',
  stuck: 'stalled',
  stalled: 'stalled',
  at_stake: 'lost',
  unconfirmed: 'unconfirmed',
  unknown: 'muted',
  parked: 'unsure',
  clean: 'good',
  not_run: 'muted',
};
