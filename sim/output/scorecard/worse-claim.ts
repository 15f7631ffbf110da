/** Words the claim that another run of the same scenario is worse. */
import type { Claim, ClaimedMeasure } from '../../analysis/result/claim.ts';
import type { TriedVariation } from '../../analysis/result/measured-run.ts';
import { capitalise, formatNumber } from '../../text/phrases.ts';
import { nameAmount } from './scorecard-table.ts';
import { describeFaultLengths, findWorstVariation, formatColumn } from './scorecard-words.ts';
import type { Scorecard } from '../../analysis/scorecard/scorecard.ts';
import { findWorseKind, createClaim, readMeasure } from '../../analysis/scorecard/claims.ts';
import { describeAim } from '../words/fault-aim.ts';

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

type VariedFault = Pick<TriedVariation, 'fault' | 'faultSeconds' | 'aim' | 'seed'>;

/** `a partition of 70 s, seed 4`. */
function nameVariation({ fault, faultSeconds, aim, seed }: VariedFault): string {
  if (aim !== undefined) return `if ${describeAim(aim)}`;
  return `${faultSeconds === null ? '' : `${describeFaultLengths(fault, [faultSeconds])}, `}seed ${seed}`;
}
