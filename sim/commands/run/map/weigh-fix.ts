/** Weighs the choice of a matrix against the fix for it, so that the answer advises one value for each setting. */
import type { Advice } from '../../../analysis/result/answer.ts';
import { tryIfValid } from '../../../fixes/edits/change.ts';
import { hasDrawback, isConclusive, type RankedCells } from '../../../analysis/sweep/judge-choice.ts';
import type { Objection } from '../../../output/comparison/objections.ts';
import { formatCellValues } from '../../../runner/plan.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { applyAdvice } from '../apply-advice.ts';

/**
 * A fix that changes an axis of the matrix is an objection to the choice, and any other goes with it. Null if it changes
 * an axis of a choice without a drawback: the fix is then left out.
 */
export function weighFix(
  ranked: RankedCells,
  winner: Scenario,
  fix: Pick<Advice, 'set'> | null,
): { readonly objection?: Objection } | null {
  const fixed = tryIfValid(() => applyAdvice(winner, fix?.set ?? [])) ?? winner;
  const [before, values] = [formatCellValues(winner.matrix), formatCellValues(fixed.matrix)];
  if (Object.keys(before).every((path) => before[path] === values[path])) return {};
  if (isConclusive(ranked.recommendations[0]!, ranked) && !hasDrawback(ranked)) return null;
  return { objection: { kind: 'overruled', values } };
}
