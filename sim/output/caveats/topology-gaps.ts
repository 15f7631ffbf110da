/** The conditions and notes of the known gaps in what a lost or removed node does to queues and bindings. */
import { noteLacking } from '../../catalog/versions/old-releases/needs.ts';
import { SECOND_US } from '../../time.ts';
import { getRoutingType } from '../../scenario/delayed-exchanges.ts';
import { findRelease } from '../../scenario/series.ts';
import { getWorkloadQueues } from '../../scenario/workload-clients.ts';
import { isPublisher, isSubscriber } from '../../scenario/workload-roles.ts';
import { formatNounWithNames } from '../words/phrases.ts';
import type { GapFacts } from './known-gaps.ts';

/** A real cleanup takes longer with more queues. This covers the delay with which most libraries reconnect. */
const CLEANUP_US = 10 * SECOND_US;

/** Mnesia removes topic routes and hash buckets only after all of a lost node's queues (CLU-17). */
export function describeBindingCleanupRace({
  scenario,
  explainer: { history },
  rules,
}: GapFacts): readonly string[] {
  if (scenario.nodes.length < 2 || !rules.includes('CLU-8')) return [];
  if (!rules.includes('BRK-3') && !rules.includes('BRK-62')) return [];
  const isIndexed = (exchange: string): boolean =>
    exchange === 'amq.topic' ||
    scenario.topology.exchanges.some(
      (each) => each.name === exchange && ['topic', 'x-consistent-hash'].includes(getRoutingType(each)),
    );
  const wasRedeclared = (name: string): boolean => {
    const { deletions, leaderships } = history.queue(name);
    return deletions.some(
      ({ why, timeUs }) =>
        why === 'node_down' &&
        [...leaderships.values()].some(
          (next) => next.how === 'declared' && next.timeUs >= timeUs && next.timeUs < timeUs + CLEANUP_US,
        ),
    );
  };
  const names = scenario.workloads
    .filter(isSubscriber)
    .filter(
      (each) =>
        (each.bind ?? []).some(({ exchange }) => isIndexed(exchange)) &&
        getWorkloadQueues(each).some(wasRedeclared),
    )
    .map(({ name }) => name);
  if (names.length === 0) return [];
  return [
    `Not modelled: with Mnesia, the cleanup after a lost node can break the new bindings of the transient queues that ${formatNounWithNames('consumer', names)} declared again, which then receive nothing. Durable queues, server-named queues or Khepri avoid this race${noteLacking(findRelease(scenario), 'Khepri as the default store')}.`,
  ];
}

/**
 * Warns of a loss that is not counted. The analysis learns a publisher's subscribers from the queues that
 * its messages reach, so it overlooks a queue that was deleted before the publisher started.
 */
export function describeRemovedSubscribers({
  scenario,
  explainer: { history },
  metrics,
}: GapFacts): readonly string[] {
  // No warning if the run already reports lost or returned messages, which include unroutable ones.
  if (metrics.messages.confirmed_lost + metrics.messages.unconfirmed_lost + metrics.messages.returned > 0)
    return [];
  for (const { source, destination } of scenario.topology.bindings) {
    const removal = history.queues
      .find(destination)
      ?.deletions.find(({ why }) => why === 'home_reset' || why === 'forget_cluster_node');
    if (removal === undefined) continue;
    const routed = metrics.byQueue.get(destination)?.published ?? 0;
    const publisher = scenario.workloads
      .filter(isPublisher)
      .find(
        ({ name, exchange, startUs }) =>
          exchange === source &&
          startUs > removal.timeUs &&
          routed < (metrics.byWorkload.get(name)?.published ?? 0),
      );
    if (publisher !== undefined)
      return [
        `Queue "${destination}" and its binding to exchange "${source}" were deleted when its node left the cluster. Publisher "${publisher.name}" started later, so what the queue missed is not counted as lost.`,
      ];
  }
  return [];
}

/** Warns that Khepri may keep a forgotten queue's hash buckets, as real Mnesia clusters do (CLU-33). */
export function describeForgottenBuckets({
  scenario: { topology },
  explainer: { history },
  rules,
}: GapFacts): readonly string[] {
  if (!rules.includes('K-22')) return [];
  const binding = topology.bindings.find(
    ({ source, destination }) =>
      history.queues.find(destination)?.deletions.some(({ why }) => why === 'forget_cluster_node') === true &&
      topology.exchanges.some((each) => each.name === source && getRoutingType(each) === 'x-consistent-hash'),
  );
  if (binding === undefined) return [];
  return [
    `Not modelled: exchange "${binding.source}" may keep the hash buckets of queue "${binding.destination}" after its node is forgotten, and drop that share of the messages.`,
  ];
}
