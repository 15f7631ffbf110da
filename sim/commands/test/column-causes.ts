/** For each column of the scorecard, the seed in which it is worst and its cause there. */
import type { RunResult } from '../../analysis/result/result.ts';
import {
  badEndings,
  type Scorecard,
  type ScorecardColumn,
  scorecardColumns,
  hasProblem,
} from '../../analysis/scorecard/scorecard.ts';
import type { CaseReport } from './report.ts';
import { formatMainCause } from '../../output/words/main-cause.ts';

type WorstCause = NonNullable<CaseReport['column_causes']>[number];

export class ColumnCauses {
  private readonly worst = new Map<ScorecardColumn, { readonly size: number; readonly cause: WorstCause }>();

  add({ seed, answer }: RunResult, scorecard: Scorecard): void {
    for (const column of scorecardColumns) {
      const size = measureColumn(scorecard, column);
      if (hasProblem(scorecard, column) && size > (this.worst.get(column)?.size ?? 0))
        this.worst.set(column, { size, cause: { column, seed, text: formatMainCause(answer, column) } });
    }
  }

  list(): readonly WorstCause[] {
    return scorecardColumns.flatMap((column) => this.worst.get(column)?.cause ?? []);
  }
}

function measureColumn(scorecard: Scorecard, column: ScorecardColumn): number {
  const { outage, ends } = scorecard;
  if (column === 'outage') return outage.end === 'never' ? Infinity : outage.seconds;
  return column === 'ends' ? badEndings.length - badEndings.indexOf(ends[0]!) : scorecard[column];
}
