/**
 * The expectations that also hold under other faults than the written ones: those that `survives` adds, and those of
 * `--vary-faults`. Times, events, exact counts and ranges describe the run as it is written.
 */
import type { Bound, ExpectBlock, MetricExpectation } from '../../../scenario/expect-model.ts';
import { isUpperLimit } from './expect-columns.ts';

type UpperLimits = Required<
  Pick<
    ExpectBlock,
    'scorecard' | 'services' | 'messages' | 'availability' | 'workloads' | 'queues' | 'resources' | 'outcomes'
  >
>;

export function selectUpperLimits(block: ExpectBlock): UpperLimits {
  return {
    scorecard: (block.scorecard ?? []).filter(isUpperLimit),
    services: (block.services ?? []).filter(isBoundedAbove),
    messages: block.messages.filter(isBoundedAbove),
    availability: block.availability.filter(isBoundedAbove),
    workloads: selectInScopes(block.workloads),
    queues: selectInScopes(block.queues),
    resources: selectInScopes(block.resources ?? []),
    outcomes: (block.outcomes ?? []).filter((limit) => limit.bounds.length === 0 || isBoundedAbove(limit)),
  };
}

function selectInScopes<Scope extends { readonly figures: readonly MetricExpectation[] }>(
  scopes: readonly Scope[],
): readonly Scope[] {
  return scopes
    .map((scope) => ({ ...scope, figures: scope.figures.filter(isBoundedAbove) }))
    .filter(({ figures }) => figures.length > 0);
}

function isBoundedAbove({ bounds }: { readonly bounds: readonly Bound[] }): boolean {
  const limiting = bounds.filter(({ comparison, than }) => comparison !== '>=' || than !== 0);
  return (
    limiting.length > 0 &&
    limiting.every(({ comparison, than }) => comparison.startsWith('<') || (comparison === '=' && than === 0))
  );
}
