/** Tells the `upgrade` steps that move nodes to an older version from the others. */
import { compareVersions, DEFAULT_VERSION } from '../../catalog/versions/versions.ts';
import type { ChaosRow, NodeSpec } from '../model.ts';

/** A step that waits for an event is taken to follow those with a time. */
export function markDowngrades(
  chaos: readonly ChaosRow[],
  nodes: readonly NodeSpec[],
  rabbitmq: string = DEFAULT_VERSION,
): readonly ChaosRow[] {
  const versions = new Map(nodes.map((node) => [node.name, node.rabbitmq ?? rabbitmq]));
  const getTimeUs = ({ when }: ChaosRow): number =>
    when.kind === 'at' ? when.atUs : Number.MAX_SAFE_INTEGER;
  const marked = new Map<ChaosRow, ChaosRow>();
  for (const row of chaos.toSorted((a, b) => getTimeUs(a) - getTimeUs(b))) {
    const { action } = row;
    if ((action.verb !== 'upgrade' && action.verb !== 'start') || action.to === undefined) continue;
    const { to } = action;
    const changes = action.nodes.map((node) => compareVersions(to, versions.get(node) ?? rabbitmq));
    if (action.verb === 'upgrade' && Math.min(...changes) < 0 && Math.max(...changes) <= 0)
      marked.set(row, { ...row, action: { ...action, isDowngrade: true } });
    for (const node of action.nodes) versions.set(node, to);
  }
  return chaos.map((row) => marked.get(row) ?? row);
}
