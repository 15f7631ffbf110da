/**
 * Selects the expectations that also apply under other faults than the written ones, which `survives` and
 * `--vary-faults` add. Only upper limits do: times, events, exact counts and ranges describe the run as it is written.
 */
import type { Bound, ExpectBlock, MetricExpectation } from '../../scenario/expect-model.ts';
import { isUpperLimit } from './expect-columns.ts';
import { countsDamage } from './named-damage.ts';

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

/**
 * Keeps the upper limits. Other bounds on outcomes and on counters of damage lose their numbers, which were written for
 * one fault, but stay to name the kind of damage that the scenario expects.
 */
export function openExactLimits(block: ExpectBlock): UpperLimits {
  const open = <Limit extends MetricExpectation>(limit: Limit): Limit =>
    isBoundedAbove(limit) ? limit : { ...limit, bounds: [] };
  const keep = <Limit extends MetricExpectation>(figures: readonly Limit[]): readonly Limit[] =>
    figures.filter((limit) => isBoundedAbove(limit) || countsDamage(limit.figure)).map(open);
  return {
    ...selectUpperLimits(block),
    messages: keep(block.messages),
    workloads: block.workloads.map((scope) => ({ ...scope, figures: keep(scope.figures) })),
    queues: block.queues.map((scope) => ({ ...scope, figures: keep(scope.figures) })),
    outcomes: (block.outcomes ?? []).map(open),
  };
}

/** Keeps the bounds that allow some damage, and so name it. */
export function omitBans(block: ExpectBlock): ExpectBlock {
  const keep = <Limit extends { readonly bounds: readonly Bound[] }>(limits: readonly Limit[] = []) =>
    limits.filter(({ bounds }) => !allowsNone(bounds));
  return {
    ...block,
    scorecard: (block.scorecard ?? []).filter((each) => !('bounds' in each && allowsNone(each.bounds))),
    services: keep(block.services),
    messages: keep(block.messages),
    workloads: block.workloads.map((scope) => ({ ...scope, figures: keep(scope.figures) })),
    queues: block.queues.map((scope) => ({ ...scope, figures: keep(scope.figures) })),
    outcomes: keep(block.outcomes),
    causes: (block.causes ?? []).filter(({ messages }) => !allowsNone(messages ?? [])),
  };
}

/** True for a limit of 0. */
export function allowsNone(bounds: readonly Bound[]): boolean {
  return bounds.some(({ comparison, than }) =>
    comparison === '<' ? than === 1 : than === 0 && (comparison === '=' || comparison === '<='),
  );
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
