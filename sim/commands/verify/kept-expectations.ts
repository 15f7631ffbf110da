/**
 * What stays of a scenario's `expect` when the option `expect` claims that no message is lost, as the matchers do. The
 * faults of `survives` are part of the experiment, so without them the claim would pass where `test` refutes it.
 */
import type { FieldTable, Scenario } from '../../scenario/model.ts';
import { addedFaultKinds, type UnavoidableHazardName } from '../../scenario/results.ts';
import { toMap } from '../../scenario/text/document.ts';

/** Accepting one of these would contradict the claim. */
const HAZARDS_WITH_LOSS: readonly unknown[] = [
  'duplicate_federation_link',
  'mirror_confirms_before_pause',
] satisfies UnavoidableHazardName[];

/** The keys of `under_faults` that cannot weaken the claim. */
const UNCLAIMED = new Set(['outage', 'not_recovered', 'ends', 'unconfirmed', 'refused']);

export function claimsNoLoss({
  guarantee,
  lost,
}: {
  readonly guarantee?: unknown;
  readonly lost?: unknown;
}): boolean {
  return guarantee !== undefined || lost === 0;
}

export function selectKeptExpectations({ expect }: Scenario): FieldTable {
  const { survives, accept = [], allow = [], under_faults: underFaults } = expect?.written ?? {};
  const accepted = [accept, allow].flat().filter((each) => !HAZARDS_WITH_LOSS.includes(each));
  const limits = selectUnclaimed(toMap(underFaults));
  return {
    ...(survives !== undefined && { survives }),
    ...(Object.keys(limits).length > 0 && { under_faults: limits }),
    ...(accepted.length > 0 && { accept: accepted }),
  };
}

function selectUnclaimed(limits: FieldTable): FieldTable {
  return Object.fromEntries(
    Object.entries(limits).flatMap(([key, value]) => {
      if (UNCLAIMED.has(key)) return [[key, value]];
      const ofKind = addedFaultKinds.some((kind) => kind === key) ? selectUnclaimed(toMap(value)) : {};
      return Object.keys(ofKind).length === 0 ? [] : [[key, ofKind]];
    }),
  );
}
