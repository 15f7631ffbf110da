/** Tracks which nodes are on each side of a partition. A cluster can stay split after the network has healed. */
import type { History } from './history.ts';
import { type NodeSeparation, separates } from './separations.ts';
import { deriveSpans, type Span } from './spans.ts';

/** Two nodes detect a partition within this time after they have reconnected. */
const DETECTED_US = 1_000_000;

export interface PartitionState {
  /** The pairs of nodes that cannot reach each other, or of which one considers the other partitioned. */
  readonly apart: readonly (readonly [string, string])[];
  /** The groups of nodes that reach each other. A partial partition has only one. */
  readonly sides: readonly (readonly string[])[];
  /** The nodes that are partitioned from their own cluster. */
  readonly partitioned: readonly string[];
}

/** Covers the time in which any two nodes are apart. */
export function listPartitionStates(
  history: History,
  clusters: readonly (readonly string[])[],
): readonly (Span & PartitionState)[] {
  const nodes = clusters.flat();
  const pairs = nodes.flatMap((a, nth) => nodes.slice(nth + 1).map((b) => [a, b] as const));
  const splits = history.partitions.listings.all.map((each) => ({
    ...each,
    fromUs: findSplitUs(history, each),
  }));
  return deriveSpans({ cuts: [...history.separations.all, ...splits] }, ({ cuts }) => {
    const apart = pairs.filter((pair) => cuts.some((cut) => separates(cut, ...pair)));
    if (apart.length === 0) return null;
    const partitioned = clusters.flatMap((members) => listPartitioned(members, apart));
    return { apart, sides: groupConnectedNodes(nodes, apart), partitioned };
  });
}

/** Nodes that disconnected during a partition stay apart until they reconnect, and only then detect the partition. */
function findSplitUs({ separations, peers }: History, { between: [a, b], fromUs }: NodeSeparation): number {
  const cut = separations.all.findLast((each) => separates(each, a, b) && each.untilUs <= fromUs);
  if (cut === undefined) return fromUs;
  const stayedLost = (node: string, peer: string): boolean =>
    peers.of(node, cut.untilUs).some((lost) => lost.peer === peer && lost.untilUs >= fromUs - DETECTED_US);
  return stayedLost(a, b) || stayedLost(b, a) ? cut.untilUs : fromUs;
}

/** The largest side carries on as the cluster. In a partial partition, both ends of each broken link are affected. */
function listPartitioned(members: readonly string[], apart: PartitionState['apart']): readonly string[] {
  const cutPairs = apart.filter((pair) => pair.every((node) => members.includes(node)));
  const [largest = [], second] = groupConnectedNodes(members, cutPairs).toSorted(
    (a, b) => b.length - a.length,
  );
  if (second === undefined) return members.filter((node) => cutPairs.some((pair) => pair.includes(node)));
  return second.length === largest.length ? members : members.filter((node) => !largest.includes(node));
}

/** The groups of nodes that reach each other, directly or through others. `cuts` are the pairs without a link. */
export function groupConnectedNodes(
  nodes: readonly string[],
  cuts: readonly (readonly [string, string])[],
): readonly (readonly string[])[] {
  const isCut = (a: string, b: string): boolean => cuts.some((pair) => pair.includes(a) && pair.includes(b));
  const left = new Set(nodes);
  const parts: string[][] = [];
  for (const first of nodes) {
    if (!left.delete(first)) continue;
    const part = [first];
    for (const node of part)
      for (const other of [...left]) if (!isCut(node, other) && left.delete(other)) part.push(other);
    parts.push(part.toSorted((a, b) => nodes.indexOf(a) - nodes.indexOf(b)));
  }
  return parts;
}
