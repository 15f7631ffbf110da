/** Plans, applies and records the variations of a scenario: other seeds, and other lengths of its fault. */
import { measureScorecard } from '../../analysis/scorecard/scorecard.ts';
import type { TriedVariation } from '../../analysis/result/measured-run.ts';
import { formatReplayCommand } from '../../engine/replay.ts';
import { aimVariations, type VariationBudget } from '../../runs/aim-variations.ts';
import { type FaultVariation, markMoreTraffic } from '../../runs/fault-lengths.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import { toRereadOptions, tryIfValid } from '../edits/change.ts';
import { reread } from '../edits/reread.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';

/** `aimVariations` for a scenario that can be read again from its file. */
export function planVariations(
  scenario: Scenario,
  seed: number,
  budget: VariationBudget,
): ReturnType<typeof aimVariations> {
  return aimVariations(scenario, seed, budget, (changes) => tryIfValid(() => reread(scenario, changes)));
}

/** The scenario of a variation, with its seed; null if it is not valid. */
export function applyVariation(scenario: Scenario, { seed, changes }: FaultVariation): Scenario | null {
  return tryIfValid(() => ({ ...(changes.length === 0 ? scenario : reread(scenario, changes)), seed }));
}

/** `scenario` is the one that was varied, and `file` its name on the command line. */
export function recordVariation(
  { scenario, file }: { readonly scenario: Scenario; readonly file: string },
  { seed, fault, faultSeconds, changes }: FaultVariation,
  result: AnalysedResult,
): TriedVariation {
  const { allowUnmodelled = false } = scenario.source;
  return {
    configuration: '',
    fault,
    faultSeconds,
    isResized: changes.length > 0,
    ...markMoreTraffic({ changes }),
    ...(!isQuotable(result) && { isUnsettled: true }),
    seed,
    scorecard: measureScorecard(result),
    command: formatReplayCommand({ file, seed, ...toRereadOptions(scenario, changes), allowUnmodelled }),
  };
}
