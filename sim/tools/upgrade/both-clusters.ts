/** The old cluster beside a new one: their names, nodes and addresses in the scenario of a trial. */
import type { DataMap } from '../../scenario/text/document.ts';
import type { Scenario } from '../../scenario/model.ts';
import { nameOfSecondSet, type Pods } from './pods.ts';
import { readNodes } from './wider-cluster.ts';

export interface BothClusters {
  /** Name of the old cluster in the scenario. */
  readonly old: string;
  /** Name of the new cluster in the scenario. */
  readonly new: string;
  /** Keys of the scenario that declare the nodes of both clusters. */
  readonly nodes: DataMap;
  /** Names of the old nodes. */
  readonly olds: readonly string[];
  /** Names of the new nodes. */
  readonly news: readonly string[];
  /** Hosts at which the new cluster reaches the old one. */
  readonly hosts: readonly string[];
  /** The old nodes, if they are pods. */
  readonly pods: Pods | undefined;
  /** Addresses in the new cluster in place of an address in the old one. */
  readonly moved: (address: string) => readonly string[];
}

/** Name of the proxy in front of the new cluster, beside a proxy of the old one. */
export function nameNewProxy(proxy: string): string {
  return `${proxy}-new`;
}

/** `to` is the version of the new cluster. */
export function buildBothClusters(
  baseline: Scenario,
  draft: DataMap,
  to: string,
  set: Pods | undefined,
): BothClusters {
  const { nodes, proxies } = baseline;
  const isProxy = (address: string): boolean => proxies.some(({ name }) => name === address);
  const olds = nodes.filter(({ cluster }) => cluster === nodes[0]?.cluster).map(({ name }) => name);
  if (set === undefined) {
    const own = Object.entries(readNodes(draft)).map(([name, each]) => [name, { ...each, cluster: 'old' }]);
    const news = olds.map((name) => `${name}b`);
    const added = news.map((name) => [name, { cluster: 'new', rabbitmq: to }]);
    return {
      old: 'old',
      new: 'new',
      nodes: { nodes: Object.fromEntries([...own, ...added]) as DataMap },
      olds,
      news,
      hosts: olds,
      pods: undefined,
      moved: (address) => [isProxy(address) ? nameNewProxy(address) : `${address}b`],
    };
  }
  // A scenario has one StatefulSet. The pods of the new one are plain nodes, since nothing happens to them.
  const second = nameOfSecondSet(set);
  const news = olds.map((_, ordinal) => `${second}-${ordinal}`);
  const added = Object.fromEntries(news.map((name) => [name, { rabbitmq: to }]));
  return {
    old: set.name,
    new: second,
    nodes: { other_clusters: { [second]: added } },
    olds,
    news,
    hosts: [set.name],
    pods: set,
    moved: (address) => (isProxy(address) ? [nameNewProxy(address)] : news),
  };
}
