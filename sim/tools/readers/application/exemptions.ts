/** Whatever a rule is not applied to is listed, so that its silence is not taken for an all-clear. */
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import type { MissingEvidence } from '../value-origin.ts';

/** `reason` is a clause without a full stop. */
export function exempt(reason: string, location: FindingLocation): MissingEvidence {
  return { reason: `Not judged: ${reason}.`, location };
}
