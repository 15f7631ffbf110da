/** Makes claims from runs, so that none can state a figure which its runs lack. */
import type { Claim, ClaimedMeasure, RunWithScorecard } from '../../result/claim.ts';
import type { TriedVariation } from '../../result/measured-run.ts';
import { capitalise, formatNumber, formatSeconds } from '../../../output/words/phrases.ts';
import { rankedColumns } from '../../result/scorecard-columns.ts';
import { compareScorecards } from './compare-scorecards.ts';
import { compareSeverity } from './run-order.ts';
import { hasImpact, nameAmount } from '../../../output/scorecard/scorecard-table.ts';
import {
  describeFaultLengths,
  findWorstVariation,
  formatColumn,
} from '../../../output/scorecard/scorecard-words.ts';
import type { Scorecard, ScorecardColumn } from './scorecard.ts';

/** Infinity for an outage that never ends. */
export function readMeasure(run: Scorecard, measure: ClaimedMeasure): number {
  if (measure === 'at_stake') return run.atStake ?? 0;
  if (measure === 'ends') return Number(run.ends.length > 0);
  if (measure === 'outage') return run.outage.end === 'never' ? Infinity : run.outage.seconds;
  return run[measure];
}

/** Needs at least one run. */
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
  const column = rankedColumns.find((each) => hasImpact(run, each) || hasImpact(own, each));
  if (column === undefined || !compareScorecards([own], [run]).worse.includes(column)) return undefined;
  if (!hasImpact(own, column)) return column;
  if (column === 'ends')
    return compareSeverity(run, own) > 0 && run.ends[0] !== own.ends[0] ? column : undefined;
  return column === 'outage' && run.outage.end === 'never' && own.outage.end !== 'never' ? column : undefined;
}

/** The worst variation with a worse kind of outcome than the first; null if there is none. */
export function findWorseClaim([own, ...others]: readonly TriedVariation[]): Claim | null {
  if (own === undefined) return null;
  const worst = findWorstVariation(
    others.filter(({ scorecard, isUnsettled }) => !isUnsettled && findWorseKind(scorecard, own.scorecard)),
  );
  return worst ? claimWorse(worst, findWorseKind(worst.scorecard, own.scorecard)!) : null;
}

function claimWorse(variation: TriedVariation, measure: ClaimedMeasure): Claim {
  const isCount = measure !== 'ends' && measure !== 'outage' && measure !== 'not_recovered';
  const traffic = isCount ? remarkOnTraffic(variation) : '';
  const { scorecard } = variation;
  const loss = measure !== 'lost' && scorecard.lost > 0 ? `${formatMeasure(scorecard, 'lost')}, ` : '';
  const text = `${nameVariation(variation)}: ${loss}${formatMeasure(scorecard, measure)}${traffic}.`;
  return createClaim('worse', capitalise(text), measure, [variation]);
}

function remarkOnTraffic({ isLight, hasMoreTraffic }: TriedVariation): string {
  if (isLight) return ', in light traffic';
  return hasMoreTraffic ? ', with traffic extended to match' : '';
}

function formatMeasure(run: Scorecard, measure: ClaimedMeasure): string {
  if (measure === 'ends' || measure === 'outage') return formatColumn([run], measure);
  const amount = formatNumber(readMeasure(run, measure));
  return measure === 'at_stake'
    ? `a split-brain, with ${nameAmount(amount, 'lost')} if the other side wins`
    : nameAmount(amount, measure, [run]);
}

type VariedFault = Pick<TriedVariation, 'fault' | 'faultSeconds' | 'delaySeconds' | 'seed'>;

/** `a partition of 70 s, seed 4`. */
function nameVariation({ fault, faultSeconds, delaySeconds, seed }: VariedFault): string {
  if (delaySeconds !== undefined) return `the fault ${formatSeconds(delaySeconds)} later, during a publish`;
  return `${faultSeconds === null ? '' : `${describeFaultLengths(fault, [faultSeconds])}, `}seed ${seed}`;
}
