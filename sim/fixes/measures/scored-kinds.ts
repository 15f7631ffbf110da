/** Reads the size of a kind of problem from a scorecard, and judges it by the thresholds of the scorecard's columns. */
import { findProblemColumn } from '../../analysis/result/problem-column.ts';
import type { SummedKind } from '../../analysis/result/problem-order.ts';
import { isSubstantial } from '../../analysis/result/substantial.ts';
import { readMeasure } from '../../analysis/scorecard/claims.ts';
import type { Scorecard, ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';

/** A kind of problem that a scorecard shows. Lateness, for example, has no column. */
export type ScoredKind = Exclude<SummedKind, 'shortage' | 'expectations' | 'late' | 'redelivered'>;

export function isScored(kind: SummedKind): kind is ScoredKind {
  return findProblemColumn(kind) !== undefined;
}

export function getKindColumn(kind: ScoredKind): ScorecardColumn {
  return findProblemColumn(kind)!;
}

/** A wait that never ends is Infinity. */
export function readScore(scorecard: Scorecard, kind: ScoredKind): number {
  return readMeasure(scorecard, getKindColumn(kind));
}

/** The search counts the messages that a split-brain puts at stake as lost. True if there are no others. */
export function isOnlyAtStake(scorecard: Scorecard, kind: SummedKind): boolean {
  return kind === 'lost' && scorecard.lost === 0;
}

/** With `countsAny`, the smallest number of messages is substantial. */
export function isSubstantialSize(kind: SummedKind, size: number, countsAny = false): boolean {
  if (kind === 'wait' || kind === 'late') return isSubstantial(getKindColumn('wait'), size);
  if (kind === 'redelivered') return isSubstantial(kind, size);
  return isScored(kind) ? isSubstantial(getKindColumn(kind), size, countsAny) : size > 0;
}
