/** Finds why services processed their messages late. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { compareByLength } from '../../facts/messages/gap-meter.ts';
import type { MeasuredSubscriber } from '../../facts/waits/settle-waits.ts';
import type { ServiceGraph, ServiceNode } from '../../result/services.ts';
import { isSubstantial } from '../../result/substantial.ts';
import type { LedgerMetrics } from '../ledger.ts';
import type { Explainer } from './explainer.ts';

/** Returns a lookup for the measurement with the greatest lateness among a service's queues. */
export function createLatestLookup(
  subscribers: readonly MeasuredSubscriber[],
): (node: ServiceNode) => MeasuredSubscriber | undefined {
  const byWorkload = groupBy(
    subscribers
      .filter(({ lateness }) => lateness !== null)
      .flatMap((subscriber) => subscriber.clients.map(({ workload }) => ({ subscriber, workload }))),
    ({ workload }) => workload.name,
  );
  return ({ workloads }) =>
    workloads
      .flatMap((name) => byWorkload.get(name) ?? [])
      .map(({ subscriber }) => subscriber)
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
  const findLatest = createLatestLookup(subscribers);
  const isAvoidable = (node: ServiceNode): boolean => {
    const latest = findLatest(node);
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
  const late = new Set(open.filter(isAvoidable).map(({ name }) => name));
  for (const { name, sources } of open) if (sources.some((source) => late.has(source.name))) late.add(name);
  const nodes = services.nodes.map((node) =>
    late.has(node.name) ? { ...node, lateness: { ...node.lateness!, substantial: true } } : node,
  );
  return { ...services, nodes };
}
