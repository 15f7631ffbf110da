/**
 * Finds doubts: reasons why a subscriber may have missed or repeated more work than was counted. They also apply to the
 * services downstream.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { mayHideDrops, mayHideDuplicates, type ServiceDoubt } from '../../result/services.ts';
import type { Inheritance } from './inheritance.ts';
import { nameNode, type OpenSubscriber } from './open-graph.ts';

export type OwnDoubt = readonly [subscriber: OpenSubscriber, doubt: ServiceDoubt];

/**
 * Lists the doubts about whether messages stand for the same work. A doubt about IDs needs a service with `keep_id`.
 */
export function listSameWorkDoubts({ order }: Inheritance, keepsIds: boolean): readonly OwnDoubt[] {
  return order
    .flatMap((each): readonly OwnDoubt[] => [
      [each, { kind: 'shared_ids', origin: nameNode(each), count: each.mistakenForRepeats }],
      [each, { kind: 'repeated_ids', origin: nameNode(each), count: each.repeatedIds }],
      [each, { kind: 'replayed', origin: nameNode(each), count: each.replayed }],
    ])
    .filter(([, { kind, count }]) => count > 0 && (keepsIds || kind === 'replayed'));
}

/** A subscriber keeps one doubt of each kind: the one that may hide the most damage, or else the first. */
export function inheritDoubts(
  doubts: readonly OwnDoubt[],
  inheritance: Inheritance,
): ReadonlyMap<OpenSubscriber, readonly ServiceDoubt[]> {
  const bySubscriber = new Map<OpenSubscriber, ServiceDoubt[]>();
  const gravestFirst = doubts.toSorted(([, a], [, b]) => countAtRisk(b) - countAtRisk(a));
  for (const [origin, doubt] of gravestFirst) {
    // The set grows while it is read.
    const reached = new Set([origin]);
    for (const subscriber of reached) {
      const subscriberDoubts = getOrInsert(bySubscriber, subscriber, () => []);
      if (subscriberDoubts.some(({ kind }) => kind === doubt.kind)) continue;
      subscriberDoubts.push(doubt);
      for (const next of inheritance.findAudience(subscriber).keys()) reached.add(next);
    }
  }
  return bySubscriber;
}

function countAtRisk(doubt: ServiceDoubt): number {
  return mayHideDrops(doubt) || mayHideDuplicates(doubt) ? doubt.count : 0;
}
