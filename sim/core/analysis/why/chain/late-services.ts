/** The causes of the lateness in the service graph. */
import { compareByLength } from '../../facts/messages/gap-meter.ts';
import type { MeasuredSubscriber } from '../../facts/waits/settle-waits.ts';
import type { ServiceGraph, ServiceNode } from '../../result/services.ts';
import { isSubstantial } from '../../result/substantial.ts';
import type { LedgerMetrics } from '../ledger.ts';
import type { Explainer } from './explainer.ts';

/** Each needs a chain, and thousands of subscribers can be late. */
const WEIGHED_MAX = 20;

/** A node has one measurement for each of its queues. */
export function findLatestSubscriber(
  { workloads }: ServiceNode,
  subscribers: readonly MeasuredSubscriber[],
): MeasuredSubscriber | undefined {
  return subscribers
    .filter(
      ({ lateness, clients }) =>
        lateness && clients.some(({ workload }) => workloads.includes(workload.name)),
    )
    .toSorted((a, b) => compareByLength(a.lateness!, b.lateness!))[0];
}

/**
 * A consumer behind a slow link, or one that hoards the backlog, never stops working, so it measures like one that is
 * merely slow. Only its cause shows that such lateness is substantial.
 */
export function weighLatenessByCause(
  { services, subscribers, busy }: LedgerMetrics,
  explainer: Explainer,
): ServiceGraph {
  if (explainer.history.steps.all.length === 0) return services;
  const isAvoidable = (node: ServiceNode): boolean => {
    const latest = findLatestSubscriber(node, subscribers);
    return (
      latest !== undefined &&
      explainer
        .explainLateness(latest, busy)
        .links.some(({ fault, kind }) => fault !== undefined || kind === 'found_uneven_load')
    );
  };
  const open = services.nodes.filter(
    ({ lateness }) => lateness?.substantial === false && isSubstantial('outage', lateness.seconds),
  );
  const late = new Set(
    open
      .toSorted((a, b) => b.lateness!.seconds - a.lateness!.seconds)
      .slice(0, WEIGHED_MAX)
      .filter(isAvoidable)
      .map(({ name }) => name),
  );
  for (const { name, sources } of open) if (sources.some((source) => late.has(source.name))) late.add(name);
  const nodes = services.nodes.map((node) =>
    late.has(node.name) ? { ...node, lateness: { ...node.lateness!, substantial: true } } : node,
  );
  return { ...services, nodes };
}
