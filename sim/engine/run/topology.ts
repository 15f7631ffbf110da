/**
 * Links of a scenario as parameters of the network. Later rows override earlier rows, key by key. The link of a client
 * has the parameters of the node at its end.
 */
import { PERFECT_LINK, type LinkParameters } from '../../world/network/network.ts';
import type { ClientLinkRow, Duration, LinkProperties, Scenario } from '../../scenario/model.ts';

/**
 * Name of the client that declares the set-up. Workloads have no empty names, so this client's host belongs to no
 * workload.
 */
export const SET_UP_CLIENT = '';
const SET_UP_HOST = `client-${SET_UP_CLIENT}`;

/**
 * Returns a function that gives the parameters of the link between two hosts (nodes or clients). The client of the
 * set-up has perfect links.
 */
export function createLinkLookup(scenario: Scenario): (from: string, to: string) => LinkParameters {
  const nodes = new Set(scenario.nodes.map((node) => node.name));
  const between = new Map<string, LinkParameters>();
  for (const row of scenario.links) {
    for (const [a, b] of row.pairs) {
      for (const key of row.isOneWay ? [`${a}/${b}`] : [`${a}/${b}`, `${b}/${a}`])
        between.set(key, overrideParameters(between.get(key), row));
    }
  }
  const toClients = mapClientLinks(scenario, 'to_clients');
  const fromClients = mapClientLinks(scenario, 'from_clients');
  return (from, to) => {
    const own = between.get(`${from}/${to}`);
    if (own !== undefined) return own;
    if (nodes.has(from) && nodes.has(to)) return PERFECT_LINK;
    if (from === SET_UP_HOST || to === SET_UP_HOST) return PERFECT_LINK;
    return (nodes.has(from) ? toClients.get(from) : fromClients.get(to)) ?? PERFECT_LINK;
  };
}

function mapClientLinks(
  { clientLinks }: Scenario,
  direction: ClientLinkRow['direction'],
): ReadonlyMap<string, LinkParameters> {
  const byNode = new Map<string, LinkParameters>();
  for (const row of clientLinks) {
    if ((row.direction ?? direction) !== direction) continue;
    for (const node of row.nodes) byNode.set(node, overrideParameters(byNode.get(node), row));
  }
  return byNode;
}

function overrideParameters(earlier: LinkParameters = PERFECT_LINK, row: LinkProperties): LinkParameters {
  return {
    latency: row.latency === undefined ? earlier.latency : toLatency(row.latency),
    jitterUs: row.jitterUs ?? earlier.jitterUs,
    bandwidthBps:
      row.bandwidthBitsPerSecond === undefined ? earlier.bandwidthBps : (row.bandwidthBitsPerSecond ?? 0),
    loss: row.loss ?? earlier.loss,
    idleTimeoutUs: row.idleTimeoutUs ?? earlier.idleTimeoutUs,
  };
}

/** Converts a duration to the latency of a link. */
export function toLatency(duration: Duration): LinkParameters['latency'] {
  return duration.kind === 'fixed'
    ? { medianUs: duration.us, p99Us: duration.us }
    : { medianUs: duration.medianUs, p99Us: duration.p99Us };
}
