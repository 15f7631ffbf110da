/** Runs a trial: the failure first, and the fix only if the failure has an impact. */
import { defineProbe } from '../../../runner/probe.ts';
import type { Change } from '../../../fixes/edits/change.ts';
import { testGivenFix } from '../../../fixes/given-fix.ts';
import { type Cost, isFixed, measureCost, showsCost, type TrialMeasure } from '../../rules/index.ts';

export interface TrialInput {
  readonly measure: TrialMeasure;
  readonly fix: readonly Change[];
}

export interface TrialCosts {
  readonly cost: Cost;
  /** Null if the failure had no impact. */
  readonly withFix: Cost | null;
  /** True if the fix removes most of the cost, and does no greater damage of another kind. */
  readonly helps: boolean;
}

export const trialProbe = defineProbe<TrialInput, TrialCosts>(
  'audit-trial',
  async (scenario, { measure, fix }, { simulate }) => {
    const before = await simulate(scenario);
    if (before.result.verdict === 'unknown') throw new Error('the run reached a limit of the simulator');
    const cost = measureCost(measure, before.result);
    if (!showsCost(measure, before.result)) return { cost, withFix: null, helps: false };
    if (fix.length === 0) return { cost, withFix: cost, helps: false };
    const outcome = await testGivenFix(scenario, before, fix, (fixed) => simulate(fixed));
    if (outcome === null) throw new Error('the run with the fix could not be completed');
    const withFix = measureCost(measure, outcome.run.result);
    return { cost, withFix, helps: isFixed(cost, withFix) && !outcome.isWorse };
  },
);
