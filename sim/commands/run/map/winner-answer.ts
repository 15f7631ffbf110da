/** Joins the choice of a matrix and the fix for it, so that the answer advises one value for each setting. */
import type { Answer } from '../../../analysis/result/answer.ts';
import type { SweepReport } from '../../../analysis/sweep/sweep.ts';
import { list } from '../../../text/phrases.ts';
import { formatCellValues } from '../../../runner/plan.ts';
import { tryIfValid } from '../../../fixes/edits/change.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { applyAdvice } from '../apply-advice.ts';

/** A fix that changes an axis overrules the choice. Null if the choice is good enough to overrule the fix instead. */
export function addWinnerAnswer(
  sweep: SweepReport,
  winnerAnswer: Answer,
  winner: Scenario,
): SweepReport | null {
  const fixed = tryIfValid(() => applyAdvice(winner, winnerAnswer.do_this?.set ?? [])) ?? winner;
  const [before, after] = [formatCellValues(winner.matrix), formatCellValues(fixed.matrix)];
  if (Object.keys(before).every((path) => before[path] === after[path])) return { ...sweep, winnerAnswer };
  const { answer } = sweep;
  if (answer.label === 'Recommended') return null;
  const settings = Object.entries(after).map(([path, value]) => `${path} = ${String(value)}`);
  const sentence = `Use the fix below, with ${list(settings)}, instead of any configuration as it is.`;
  const trials = answer.table && {
    ...answer.table,
    rows: answer.table.rows.map((row) => ({ ...row, role: 'other' as const })),
  };
  return {
    ...sweep,
    winnerAnswer,
    isOverruled: true,
    answer: {
      ...answer,
      ...(trials && { table: trials }),
      label: 'No clear winner',
      sentence,
      heading: undefined,
      remarks: [],
      do_this: null,
    },
  };
}
