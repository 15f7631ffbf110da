/**
 * Builds claims, which are an answer's sentences about other runs. Each takes its figure from the runs that it cites.
 */
import type { Claim, ClaimedMeasure, RunWithScorecard } from '../result/claim.ts';
import { rankedColumns } from '../result/scorecard-columns.ts';
import { compareScorecards } from './compare-scorecards.ts';
import { compareSeverity } from './run-order.ts';
import { type Scorecard, type AnyScorecard, type ScorecardColumn, hasProblem } from './scorecard.ts';

/** Reads one measure from a scorecard. An outage that never ends is Infinity. */
export function readMeasure(run: AnyScorecard, measure: ClaimedMeasure): number {
  if (measure === 'at_stake') return run.atStake ?? 0;
  if (measure === 'ends') return Number(run.ends.length > 0);
  if (measure === 'outage') return run.outage.end === 'never' ? Infinity : run.outage.seconds;
  return run[measure];
}

/** Creates a claim from the runs that show it. `runs` must not be empty. */
export function createClaim(
  kind: Claim['kind'],
  text: string,
  measure: ClaimedMeasure,
  runs: readonly RunWithScorecard[],
): Claim {
  const value = Math.max(...runs.map(({ scorecard }) => readMeasure(scorecard, measure)));
  return {
    kind,
    text,
    measure,
    value: Number.isFinite(value) ? value : null,
    runs: runs.map(({ seed, command }) => ({ seed, command })),
  };
}

/** The gravest column of `run`, if `own` has nothing as grave. More of the same is no other kind. */
export function findWorseKind(run: Scorecard, own: Scorecard): ScorecardColumn | undefined {
  const column = rankedColumns.find((each) => hasProblem(run, each) || hasProblem(own, each));
  if (column === undefined || !compareScorecards([own], [run]).worse.includes(column)) return undefined;
  if (!hasProblem(own, column)) return column;
  if (column === 'ends')
    return compareSeverity(run, own) > 0 && run.ends[0] !== own.ends[0] ? column : undefined;
  return column === 'outage' && run.outage.end === 'never' && own.outage.end !== 'never' ? column : undefined;
}
