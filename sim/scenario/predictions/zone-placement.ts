/** The worst placement that the broker may choose for the replicas of a queue. */
import { PLACEMENT_TAG } from '../../catalog/versions/defaults.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { NodeSpec } from '../model-parts.ts';

interface PlacedQueue {
  readonly type: string;
  /** Arguments and policies together, under the policy's key names. */
  readonly settings: Readonly<Record<string, unknown>>;
  readonly size: number;
}

/** The most replicas that can end up on the nodes in `inside`. */
export function countMostReplicas(
  { type, settings, size }: PlacedQueue,
  nodes: readonly NodeSpec[],
  inside: readonly string[],
): number {
  const tag = type === 'quorum' && (settings[PLACEMENT_TAG.policyKey] ?? nodes[0]!.config.memberPlacementTag);
  const groups = [
    ...groupBy(nodes, ({ config }) => typeof tag === 'string' && config.nodeTags?.[tag]).values(),
  ];
  // Each value of the tag gets a member in turn, until one has run out of nodes (V44-2).
  const evenRounds = Math.min(...groups.map(({ length }) => length)) + 1;
  const isInside = ({ name }: NodeSpec): number => Number(inside.includes(name));
  const turns = groups.flatMap((group) =>
    group
      .map(isInside)
      .toSorted((a, b) => b - a)
      .map((count, round) => ({ count, round: Math.min(round, evenRounds) })),
  );
  const chosen = turns.toSorted((a, b) => a.round - b.round || b.count - a.count).slice(0, size);
  return chosen.reduce((sum, { count }) => sum + count, 0);
}
