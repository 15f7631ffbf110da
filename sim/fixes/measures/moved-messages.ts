/** Detects changes after which the same messages still fail, and are only counted in another column. */
import { NOISE_SHARE } from '../../analysis/result/compare-sizes.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import type { CountColumn } from '../../analysis/result/scorecard-columns.ts';
import { countConfirmedLost } from '../../analysis/result/work-done.ts';

/** True if messages that were lost without a confirm are only counted as unconfirmed now. */
export function relabelsLoss(before: AnalysedResult, after: AnalysedResult): boolean {
  return countConfirmedLost(before) === 0 && movesWithin(before, after, ['lost', 'unconfirmed']);
}

/** True if as many messages go unprocessed as before, but in other columns. */
export function movesMessages(before: AnalysedResult, after: AnalysedResult): boolean {
  return movesWithin(before, after, ['lost', 'unconfirmed', 'dropped', 'unroutable', 'stuck', 'refused']);
}

function movesWithin(
  before: AnalysedResult,
  after: AnalysedResult,
  columns: readonly CountColumn[],
): boolean {
  const changes = columns.map((column) => after.scorecard[column] - before.scorecard[column]);
  const sum = (sign: number): number => changes.reduce((all, change) => all + Math.max(0, sign * change), 0);
  return sum(-1) > 0 && sum(1) >= (1 - NOISE_SHARE) * sum(-1);
}
