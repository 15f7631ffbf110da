/** Finds the damage that only the aimed runs of a case show, and that its baseline did not have. */
import { failoverCosts } from '../../analysis/checks/judge-damage.ts';
import { rankedColumns } from '../../analysis/result/scorecard-columns.ts';
import { hasProblem } from '../../analysis/scorecard/scorecard.ts';
import { formatColumn } from '../../output/scorecard/scorecard-words.ts';
import { describeAim } from '../../output/words/fault-aim.ts';
import type { BaselineEntry } from './baseline-file.ts';
import type { BaselineShortfall, CaseReport } from './report.ts';
import { readScorecard } from './stored-scorecard.ts';

/**
 * An aimed run differs from its seed by a message or two, and an edit can move a stage. So only a kind of damage counts
 * that no run of the baseline had. A baseline without aimed runs cannot tell.
 */
export function listStageShortfalls(
  { runs, stages }: BaselineEntry,
  { runs: seeds, aimed_runs: aimed = [] }: CaseReport,
): readonly BaselineShortfall[] {
  if (stages === undefined) return [];
  const known = [...runs, ...stages, ...seeds].map(readScorecard);
  return rankedColumns
    .filter((column) => !failoverCosts.includes(column) && !known.some((each) => hasProblem(each, column)))
    .flatMap((column): BaselineShortfall | [] => {
      const run = aimed.find((each) => hasProblem(readScorecard(each), column));
      if (run === undefined) return [];
      const damage = formatColumn([readScorecard(run)], column);
      const text = `If ${describeAim({ ...run, atSeconds: run.at })}: ${damage}, which the baseline did not have`;
      return { kind: 'stage', was: 0, is: 1, text };
    });
}
