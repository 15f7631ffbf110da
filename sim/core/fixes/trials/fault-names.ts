/** Names the fault of a rerun, with its length if it has one. */
import type { StagedFailure } from '../../faults/selections/fixes.ts';
import type { Scenario } from '../../scenario/model.ts';
import { describeOwnRun, type FaultVariation } from '../../experiments/fault-lengths.ts';
import { describeFaultLengths, formatLength } from '../../output/index.ts';

export function nameVariedFault(variation: FaultVariation): string {
  const { delaySeconds, changes, seed } = variation;
  if (delaySeconds !== undefined) return `${nameLength(variation)} during a publish`;
  return nameLength(variation) + (changes.length === 0 ? ` (seed ${seed})` : '');
}

/** `the same fault on mq2` becomes `a freeze of 20 s on mq2`. */
export function specifyFault(phrase: string, scenario: Scenario): string {
  return phrase.replace(/^the same fault/, nameLength(describeOwnRun(scenario)));
}

export function nameFailure({ name, plainName = name, lastsS }: StagedFailure): string {
  return lastsS === undefined ? name : `${plainName} for ${formatLength(lastsS)}`;
}

function nameLength({ fault, faultSeconds }: FaultVariation): string {
  return faultSeconds === null ? 'the same fault' : describeFaultLengths(fault, [faultSeconds]);
}
