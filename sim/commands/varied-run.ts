/** A run that a check adds to its own, with another seed or with its faults at other times. */
import { type FaultVariation } from '../runs/fault-lengths.ts';
import type { PlannedSet } from '../runner/plan.ts';
import { formatReplayCommand } from '../engine/replay.ts';
import { toRereadOptions } from '../fixes/edits/change.ts';
import { applyVariation } from '../fixes/trials/try-variations.ts';
import type { Expectations, Scenario } from '../scenario/model.ts';
import { describeFaultLengths } from '../output/scorecard/scorecard-words.ts';
import { describeAim } from '../output/words/fault-aim.ts';

export interface VariedRun {
  readonly variation: FaultVariation;
  /** With only those expectations that hold for any fault. */
  readonly scenario: Scenario;
  readonly replay: string;
}

/** Null if the scenario is not valid with these changes. */
export function planVariedRun(
  { file, scenario }: PlannedSet,
  variation: FaultVariation,
  expect: Expectations,
): VariedRun | null {
  const { seed, changes } = variation;
  const { allowUnmodelled = false } = scenario.source;
  const varied = applyVariation(scenario, variation);
  const replay = formatReplayCommand({ file, seed, ...toRereadOptions(scenario, changes), allowUnmodelled });
  return varied && { variation, scenario: { ...varied, expect }, replay };
}

/** `with seed 4 and a partition of 75 s`. */
export function describeVariation({ seed, fault, faultSeconds, aim, changes }: FaultVariation): string {
  if (aim !== undefined) return `if ${describeAim(aim)}`;
  if (changes.length === 0) return `with seed ${seed}`;
  return `with seed ${seed} and ${describeFaultLengths(fault, [faultSeconds!])}`;
}
