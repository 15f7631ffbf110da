/** Builds the links between nodes, and those of their clients. */
import type { ClientLinkRow, LinkProperties, LinkRow, Workload } from '../model.ts';
import type { LinkSides, NodePair } from '../model-parts.ts';
import type { Written } from '../schema/scenario.ts';
import { checkLinkEnds, checkLinkGroups } from '../checks/link-ends.ts';
import type { Checker } from '../checks/checker.ts';
import { getWorkloadClients } from '../workload-clients.ts';

type WrittenLink = Written['links'][number];

export function buildLinks(
  checker: Checker,
  written: Written,
  nodes: readonly string[],
  workloads: readonly Workload[],
): { readonly links: readonly LinkRow[]; readonly clientLinks: readonly ClientLinkRow[] } {
  const defaultLink = {
    latency: { kind: 'fixed', us: 100 },
    jitterUs: 0,
    bandwidthBitsPerSecond: null,
    loss: 0,
  } as const;
  const everyPair = nodes.flatMap((a, index) => nodes.slice(index + 1).map((b): NodePair => [a, b]));
  const links: LinkRow[] = [{ pairs: everyPair, ...defaultLink }];
  const clientLinks: ClientLinkRow[] = [{ nodes, ...defaultLink }];
  written.links.forEach((row, index) => {
    const { between = 'all', from, to, clients } = row;
    const at = checker.in('links', index);
    const properties = buildLinkProperties(row);
    const isEmpty = Object.keys(properties).length === 0;
    if (from === undefined && to === undefined) {
      const groups =
        between === 'all'
          ? null
          : listSideHosts(checkLinkGroups(at.in('between'), between, clients !== undefined), workloads);
      if (!isEmpty)
        links.push({ pairs: groups === null ? everyPair : listPairsAcross(groups, nodes), ...properties });
      if (clients)
        clientLinks.push({
          nodes: groups?.flat().filter((host) => nodes.includes(host)) ?? nodes,
          ...buildLinkProperties(clients),
        });
    } else {
      // The links of clients have only one end to name.
      const link =
        isEmpty && row.between === undefined
          ? undefined
          : checkLinkEnds(at, { from, to, between: row.between && 'all' });
      if (link) links.push({ pairs: [link.between], isOneWay: true, ...properties });
      if (clients) clientLinks.push(...buildOneWayClientLinks(at, row, buildLinkProperties(clients)));
    }
    if (isEmpty && !clients)
      at.problem('this entry has no effect', 'add latency, jitter, bandwidth, loss, idle_timeout or clients');
  });
  return { links, clientLinks };
}

function listSideHosts({ groups, clients }: LinkSides, workloads: readonly Workload[]): LinkSides['groups'] {
  return groups.map((group, side) => {
    const own = workloads.filter(({ name }) => clients?.[side]!.includes(name)).flatMap(getWorkloadClients);
    return [...group, ...own.map(({ name }) => `client-${name}`)];
  });
}

/** Clients have no links to each other. */
function listPairsAcross(
  groups: readonly (readonly string[])[],
  nodes: readonly string[],
): readonly NodePair[] {
  const isClientHost = (host: string): boolean => host.startsWith('client-') && !nodes.includes(host);
  return groups.flatMap((group, index) => {
    const others = groups.slice(index + 1).flat();
    const servers = others.filter((host) => !isClientHost(host));
    return group.flatMap((a) => (isClientHost(a) ? servers : others).map((b): NodePair => [a, b]));
  });
}

function buildOneWayClientLinks(
  at: Checker,
  row: WrittenLink,
  properties: LinkProperties,
): readonly ClientLinkRow[] {
  return (['from', 'to'] as const).flatMap((key) => {
    const node = row[key];
    if (node === undefined) return [];
    at.in(key).known(node, 'node');
    return { nodes: [node], direction: key === 'from' ? 'to_clients' : 'from_clients', ...properties };
  });
}

function buildLinkProperties(row: NonNullable<WrittenLink['clients']>): LinkProperties {
  return {
    ...(row.latency && { latency: row.latency }),
    ...(row.jitter !== undefined && { jitterUs: row.jitter }),
    ...(row.bandwidth !== undefined && { bandwidthBitsPerSecond: row.bandwidth }),
    ...(row.loss !== undefined && { loss: row.loss }),
    ...(row.idle_timeout !== undefined && { idleTimeoutUs: row.idle_timeout }),
  };
}
