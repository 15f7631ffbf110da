/** Lists the runs with variations of the user's fault and without the fix, which an answer shows beside its advice. */
import { describeStakes } from '../../output/caveats/luck-caveats.ts';
import { buildRangesField } from '../../output/scorecard/risk-ranges.ts';
import { findWorseClaim } from '../../output/scorecard/worse-claim.ts';
import type { RunAnswer } from '../../analysis/result/answer.ts';
import type { TriedVariation } from '../../analysis/result/measured-run.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import { createClaim } from '../../analysis/scorecard/claims.ts';
import { isResized, markMoreTraffic } from '../../runs/fault-lengths.ts';
import type { FixCase } from '../search/fix-case.ts';
import type { Steps } from '../trials/trials.ts';
import { type CureContext, recordRun, toWorded } from './context.ts';

export function* describeVariedRuns(
  context: CureContext,
): Steps<Pick<RunAnswer, 'variations' | 'risk_ranges' | 'claims'>> {
  const { reduced, ...whole } = context;
  const { result } = whole.run;
  const { cases } = whole.cure;
  const userRun = recordRun(whole, whole);
  const [first, ...others] = yield* recordVariations(context, [cases.own, ...cases.varied]);
  const { isLight: _, ...written } = first!;
  const all = [{ ...written, ...userRun }, ...others];
  // Variations that ran on fewer queues are not listed, because no command can repeat them.
  const variations = reduced?.changes === null ? [] : all;
  const worse = findWorseClaim(all);
  const claims = [
    ...describeStakes(result.at_stake ?? [])
      .filter((text) => toWorded(result).answer.caveats.includes(text))
      .map((text) => createClaim('could_lose', text, 'at_stake', [userRun])),
    ...(worse === null ? [] : [worse]),
  ];
  return {
    ...(variations.length > 1 && { variations, ...buildRangesField(variations) }),
    ...(claims.length > 0 && { claims }),
  };
}

function* recordVariations(
  context: CureContext,
  cases: readonly FixCase[],
): Steps<readonly TriedVariation[]> {
  const variations: TriedVariation[] = [];
  for (const each of cases) {
    const [trial, variation] = [(yield* each.run([]))!, each.variation!];
    const { fault, faultSeconds, aim } = variation;
    variations.push({
      configuration: '',
      fault,
      faultSeconds,
      isResized: isResized(variation),
      ...(aim && { aim }),
      ...markMoreTraffic(variation),
      ...((each.traffic === 'light' || context.reduced) && { isLight: true }),
      ...(!isQuotable(trial.run.result) && { isUnsettled: true }),
      ...recordRun(context, trial),
    });
  }
  return variations;
}
