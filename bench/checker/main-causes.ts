import type { ProblemCause } from '../../sim/analysis/result/problems.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { scorecardColumns, type ScorecardColumn } from '../../sim/analysis/result/scorecard-columns.ts';
import { isNoticeable } from '../../sim/analysis/result/key-metrics.ts';
import { hasProblem } from '../../sim/analysis/scorecard/scorecard.ts';
import { findMainCause } from '../../sim/analysis/diagnosis/main-cause.ts';

/** The main cause of each column of a run's scorecard that is not zero. */

export interface ColumnWithCause {
  readonly column: ScorecardColumn;
  readonly cause: ProblemCause | undefined;
}

export function listMainCauses({
  answer,
  scorecard,
}: Pick<RunResult, 'answer' | 'scorecard'>): readonly ColumnWithCause[] {
  return scorecardColumns
    .filter((column) =>
      column === 'outage' ? isNoticeable(scorecard.outage) : hasProblem(scorecard, column),
    )
    .map((column) => ({ column, cause: findMainCause(answer, column) }));
}
