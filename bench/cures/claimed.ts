/**
 * A damage that the table shows as gone has to stay away with fresh seeds, unless `Remains` cites a run that has it.
 */
import type { Scorecard } from '../../sim/analysis/result/measured-run.ts';
import { type ScorecardColumn, scorecardColumns } from '../../sim/analysis/result/scorecard-columns.ts';
import { isSubstantial } from '../../sim/analysis/result/substantial.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { readMetric } from '../checker/check-claims.ts';
import { askForCure, type CureScore } from './ask.ts';

const FRESH_SEEDS = Array.from({ length: 10 }, (_, nth) => 3_001 + nth);

export function scoreClaimedCures(scenario: Scenario): CureScore {
  const { advice, patched, text, cpuSeconds } = askForCure(scenario);
  const [before, after] = [advice?.step_table?.as_written, advice?.step_table?.rows.at(-1)?.run];
  const claimed = scorecardColumns.filter(
    (column) => before && after && has(before.scorecard, column) && !has(after.scorecard, column),
  );
  if (claimed.length === 0) return { problems: null, text, cpuSeconds };
  const fresh = FRESH_SEEDS.map((seed) => simulate(patched, { seed }).result);
  const problems = claimed
    .filter(
      (column) => !advice!.claims?.some(({ kind, measure }) => kind === 'remains' && measure === column),
    )
    .flatMap((column) => {
      const seeds = fresh.filter(({ scorecard }) => has(scorecard, column)).map(({ seed }) => seed);
      return seeds.length === 0 ? [] : `${column} is back with seeds ${seeds.join(', ')}`;
    });
  return { problems, text, cpuSeconds };
}

function has(scorecard: Scorecard, column: ScorecardColumn): boolean {
  return isSubstantial(column, readMetric(scorecard, column));
}
