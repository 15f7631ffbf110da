/** Names the fault of a rerun, with its length if it has one. */
import type { StagedFailure } from '../../faults/selections/fixes.ts';
import type { Scenario } from '../../scenario/model.ts';
import { describeOwnRun, type FaultVariation } from '../../runs/fault-lengths.ts';
import { describeFaultLengths, formatLength } from '../../output/scorecard/scorecard-words.ts';
import { describeStage } from '../../output/words/fault-aim.ts';

export function nameVariedFault(variation: FaultVariation, scenario: Scenario): string {
  const { aim, changes, seed } = variation;
  const fault = nameLength(variation) ?? nameOwnFault(scenario);
  if (aim !== undefined) return `${fault} ${describeStage(aim)}`;
  return fault + (changes.length === 0 ? ` (seed ${seed})` : '');
}

/** `a freeze of 20 s`, or `the same fault` if it has no length. */
export function nameOwnFault(scenario: Scenario): string {
  return nameLength(describeOwnRun(scenario)) ?? 'the same fault';
}

export function nameFailure({ name, plainName = name, lastsS }: StagedFailure): string {
  return lastsS === undefined ? name : `${plainName} for ${formatLength(lastsS)}`;
}

function nameLength({ fault, faultSeconds }: FaultVariation): string | null {
  return faultSeconds === null ? null : describeFaultLengths(fault, [faultSeconds]);
}
