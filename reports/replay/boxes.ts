/**
 * Chooses the boxes of the picture. Up to five nodes have a box each. Of more nodes, those of one cluster on one side
 * of the cut are one box; a single leader has a box of its own.
 */
import type { QueueLane, RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { formatShortList } from '../../sim/text/phrases.ts';

/** A box of the picture, with the nodes that it stands for. */
export interface NodeBox {
  readonly name: string;
  readonly nodes: readonly string[];
  readonly side: 0 | 1;
}

const SINGLE_MAX = 5;

/** `losing`: nodes that lost messages. They go on the left, so that a loss is always in the same place. */
export function arrangeBoxes(
  report: RunReport,
  lanes: readonly QueueLane[],
  losing: ReadonlySet<string>,
): readonly NodeBox[] {
  const { nodes } = report;
  const left = chooseLeftSide(report, losing);
  const pickSide = (node: string): 0 | 1 => (left.has(node) ? 0 : 1);
  if (nodes.length <= SINGLE_MAX) return nodes.map((name) => ({ name, nodes: [name], side: pickSide(name) }));
  const parts = ([0, 1] as const).flatMap((side) =>
    (report.clusters ?? [nodes]).map((members) => ({
      side,
      own: members.filter((node) => pickSide(node) === side),
    })),
  );
  const boxes = parts.flatMap(({ side, own }) => {
    const leaders = own.filter((node) =>
      lanes.some((lane) => lane.leaders.some((span) => span.node === node)),
    );
    const [leader] = leaders;
    const others = leaders.length === 1 ? own.filter((node) => node !== leader) : own;
    const alone = leaders.length === 1 ? [{ name: leader!, nodes: [leader!], side }] : [];
    return [...alone, ...(others.length === 0 ? [] : [{ name: groupName(others), nodes: others, side }])];
  });
  // Cuts and connections refer to boxes by name, so no two may share one.
  return boxes.map((box) =>
    boxes.some((other) => other !== box && other.name === box.name)
      ? { ...box, name: `nodes ${formatShortList(box.nodes, 2)}` }
      : box,
  );
}

/** True if a queue had leaders in both boxes. Queues of the same name in two clusters are two queues. */
export function haveSameQueue(a: NodeBox, b: NodeBox, lanes: readonly QueueLane[]): boolean {
  const leads = ({ nodes }: NodeBox, { leaders }: QueueLane): boolean =>
    leaders.some(({ node }) => nodes.includes(node));
  return lanes.some((lane) => leads(a, lane) && leads(b, lane));
}

function groupName(nodes: readonly string[]): string {
  return nodes.length === 1 ? nodes[0]! : `${nodes.length} nodes`;
}

/** The nodes on the left: the smaller side of the widest cut, or else the nodes that failed. */
function chooseLeftSide(report: RunReport, losing: ReadonlySet<string>): ReadonlySet<string> {
  const { nodes, partitions, nodeLanes, queueLanes } = report;
  const [parts = []] = partitions.map(({ sides }) => sides).toSorted((a, b) => b.length - a.length);
  if (parts.length > 1) {
    const bySize = parts.toSorted((a, b) => a.length - b.length);
    return new Set(bySize.find((part) => part.some((node) => losing.has(node))) ?? bySize[0]!);
  }
  const failed = nodeLanes
    .filter(({ spans }) => spans.some(({ state }) => state !== 'running'))
    .map(({ node }) => node);
  if (failed.length > 0 && failed.length < nodes.length) return new Set(failed);
  if (losing.size > 0 && losing.size < nodes.length) return losing;
  const [leader = nodes[0]!] = queueLanes.flatMap(({ leaders }) => leaders.map(({ node }) => node));
  return new Set([leader]);
}
