/** The scorecards of many runs as tables. */
import { countUnfinishedRuns } from '../../analysis/sweep/measures.ts';
import { compareSeverity } from '../../analysis/scorecard/run-order.ts';
import { buildScorecardTable } from '../scorecard/scorecard-table.ts';
import type { SweepCell } from '../../analysis/sweep/sweep.ts';
import { formatCounted } from '../../text/phrases.ts';
import type { AnswerTable } from '../../analysis/result/answer.ts';

/** A row for each configuration, with the worst that any of its seeds showed. */
export function tabulateCells(cells: readonly SweepCell[], taken: number | null): AnswerTable {
  const countTried = ({ runs, defects, refused }: SweepCell): number => runs + defects + refused;
  const most = Math.max(...cells.map(countTried));
  return buildScorecardTable(
    cells.map((cell, nth) => {
      const unfinished = countUnfinishedRuns(cell);
      const fewer = countTried(cell) < most ? `only ${formatCounted(cell.runs, 'run')}` : '';
      const remark = unfinished === 0 ? fewer : `${formatCounted(unfinished, 'run')} did not finish`;
      return { name: cell.name, runs: cell.scorecards, role: nth === taken ? 'advice' : 'other', remark };
    }),
  );
}

/** The seeds of one configuration. */
export function tabulateSpread({ scorecards }: Pick<SweepCell, 'scorecards'>): AnswerTable {
  const sorted = scorecards.toSorted(compareSeverity);
  const middle = Math.floor(sorted.length / 2);
  const hasRecovered = sorted
    .slice(0, 1)
    .every(
      ({ outage, ends, not_recovered: clients }) =>
        outage.end !== 'never' && ends.length === 0 && clients === 0,
    );
  const rows = [
    { name: hasRecovered ? 'best run' : 'least damage', runs: sorted.slice(0, 1) },
    { name: 'median run', runs: sorted.slice(middle, middle + 1) },
    { name: 'worst of all', runs: sorted },
  ];
  return buildScorecardTable(rows, formatCounted(sorted.length, 'run'));
}
