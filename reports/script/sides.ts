/** Finds the nodes that agree on the members of the cluster. In a split each side has its own view. */
import type { NodeSnapshot } from '../../sim/output/report-data/format/run-report.ts';
import { sortInNodeOrder } from '../page/node-order.ts';

export interface PartitionSide {
  readonly nodes: readonly string[];
  /** The peers that these nodes regard as running. Null if the nodes run no application. */
  readonly running: readonly string[] | null;
  /** True if another side has members in common with this one, so that both belong to one cluster. */
  readonly disagrees: boolean;
  /**
   * True if it and such a side each miss a running member of the other. A node that is still joining makes no split,
   * and neither does one that has formed a cluster of its own.
   */
  readonly isSplit: boolean;
}

/**
 * Groups nodes by the peers that they regard as running, in the order of the scenario. Nodes without a running
 * application come last.
 */
export function groupSides(views: ReadonlyMap<string, NodeSnapshot>): PartitionSide[] {
  const found = new Map<
    string,
    { nodes: string[]; running: readonly string[] | null; members: Set<string> }
  >();
  for (const [node, { running, members }] of views) {
    const key = running === null ? '' : JSON.stringify(running.toSorted());
    const side = found.get(key) ?? {
      nodes: [],
      running: running === null ? null : sortInNodeOrder(running, [...views.keys()]),
      members: new Set(),
    };
    side.nodes.push(node);
    for (const member of members ?? []) side.members.add(member);
    found.set(key, side);
  }
  const sides = [...found.values()].toSorted(
    (a, b) => Number(a.running === null) - Number(b.running === null),
  );
  return sides.map(({ nodes, running, members }) => {
    const others = sides.filter(
      (other) =>
        running !== null &&
        other.running !== null &&
        other.members !== members &&
        [...other.members].some((member) => members.has(member)),
    );
    const isSplit = others.some(
      (other) =>
        other.nodes.some((node) => members.has(node) && !running!.includes(node)) &&
        nodes.some((node) => other.members.has(node) && !other.running!.includes(node)),
    );
    return { nodes, running, disagrees: others.length > 0, isSplit };
  });
}

/**
 * Queues on which nodes disagree: they name different leaders or mirrors. Nodes that know nothing of a queue do not
 * count.
 */
export function findDisputedQueues(views: ReadonlyMap<string, NodeSnapshot>): ReadonlySet<string> {
  const said = new Map<string, string>();
  const disputed = new Set<string>();
  for (const { running, queues } of views.values()) {
    if (running === null) continue;
    for (const [queue, { leader, replicas, inSync }] of Object.entries(queues)) {
      const text = JSON.stringify([leader, replicas.toSorted(), inSync.toSorted()]);
      if ((said.get(queue) ?? text) !== text) disputed.add(queue);
      said.set(queue, text);
    }
  }
  return disputed;
}
