/** The hosts in a client's address, and the nodes to which they lead. */
import type { BrokerRoute } from './cluster-answers.ts';
import type { ProjectCluster } from './project/project.ts';

/** The hosts in a list of URLs or of `host:port`, or in a connection string such as `host=a,b;username=c`. */
export function listHosts(value: string): readonly string[] {
  return value
    .split(/[\s,;"'[\]]+/)
    .flatMap((item) => /^(?:host=)?(?:\w+:\/\/)?(?:.*@)?([\w.-]+)(?:$|[:/?])/i.exec(item)?.[1] ?? []);
}

/** One unknown host may be any node, so it leaves the whole list open. */
export function joinRoutes(routes: readonly (BrokerRoute | undefined)[]): BrokerRoute {
  const known = routes.every((route) => route !== undefined) ? routes : [];
  const usesProxy = known.some((route) => route.usesProxy);
  return { nodes: usesProxy ? [] : [...new Set(known.flatMap(({ nodes }) => nodes))], usesProxy };
}

export function isRouteKnown({ nodes, usesProxy }: BrokerRoute): boolean {
  return usesProxy || nodes.length > 0;
}

/** In Kubernetes, the Service for clients has the name of the cluster. */
export function findHostRoute(
  host: string,
  { routes, nodes, platform, ownName }: ProjectCluster,
): BrokerRoute | undefined {
  if (routes !== undefined) return routes.get(host);
  const isKubernetes = platform === 'kubernetes';
  const nth = nodes.indexOf(isKubernetes ? host.split('.')[0]! : host);
  if (nth >= 0) return { nodes: [nth], usesProxy: false };
  const service = host.replace(/\.[\w-]+(?:\.svc(?:\..*)?)?$/, '');
  return isKubernetes && service === ownName ? { nodes: [], usesProxy: true } : undefined;
}
