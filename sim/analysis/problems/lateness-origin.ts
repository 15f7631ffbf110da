/** Finds where the lateness of a service began: at the service itself, or at one upstream. */
import type { ServiceNode } from '../result/services.ts';
import { measureWait } from '../result/waits.ts';

type NodesByName = ReadonlyMap<string, ServiceNode>;

/** The longest wait or lateness, of the service or of a source, that accounts for most of its lateness. */
export function findLatenessOrigin(
  node: ServiceNode,
  nodes: NodesByName,
): { readonly kind: 'late' | 'wait'; readonly node: ServiceNode } | undefined {
  const waits = [node, ...listUpstream(node, nodes)].map(
    (each) => ({ kind: 'wait', node: each, seconds: measureWait(each.wait) }) as const,
  );
  const late = listLateSources(node, nodes).map(
    (each) => ({ kind: 'late', node: each, seconds: each.lateness!.seconds }) as const,
  );
  return [...waits, ...late]
    .filter(({ seconds }) => accountsFor(node, seconds))
    .toSorted((a, b) => Math.round(b.seconds) - Math.round(a.seconds))[0];
}

function listUpstream({ sources, workloads }: ServiceNode, nodes: NodesByName): readonly ServiceNode[] {
  return sources.flatMap(({ name }) => (workloads.includes(name) ? [] : (nodes.get(name) ?? [])));
}

export function listLateSources(node: ServiceNode, nodes: NodesByName): readonly ServiceNode[] {
  return listUpstream(node, nodes).filter(({ lateness }) => accountsFor(node, lateness?.seconds));
}

function accountsFor({ lateness }: ServiceNode, seconds = 0): boolean {
  return seconds > lateness!.seconds / 2;
}
