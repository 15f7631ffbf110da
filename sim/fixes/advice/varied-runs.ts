/** Lists the runs with variations of the user's fault and without the fix, which an answer shows beside its advice. */
import type { TriedVariation } from '../../analysis/result/measured-run.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import { isResized, markMoreTraffic } from '../../runs/fault-lengths.ts';
import type { FixCase } from '../search/fix-case.ts';
import type { Steps } from '../trials/trials.ts';
import { type FixContext, recordRun } from './context.ts';

/** The user's own run comes first, at full size. */
export function* listVariedRuns(context: FixContext): Steps<readonly TriedVariation[]> {
  const { reduced: _reduced, ...whole } = context;
  const { cases } = whole.fix;
  const [first, ...others] = yield* recordVariations(context, [cases.own, ...cases.varied]);
  const { isLight: _, ...written } = first!;
  return [{ ...written, ...recordRun(whole, whole) }, ...others];
}

function* recordVariations(context: FixContext, cases: readonly FixCase[]): Steps<readonly TriedVariation[]> {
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
