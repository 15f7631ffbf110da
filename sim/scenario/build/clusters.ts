/** Checks scenarios with several clusters: clients use queues of the cluster to which they connect. */
import { toQueueKey } from '../../world/records/queue-key.ts';
import { findClusterKey, listClusters, type ScenarioCluster } from '../clusters.ts';
import type { Scenario, Workload } from '../model.ts';
import type { NodeSpec } from '../model-parts.ts';
import { didYouMean } from '../text/suggest.ts';
import { listClientSpecs } from '../workload-clients.ts';
import { describeRole, isPublisher, listOwnObjects } from '../workload-roles.ts';
import type { Checker } from '../checks/checker.ts';
import { FEDERATION_PREFIX, predeclaredExchanges } from '../checks/names.ts';

/** Checks the `cluster` of the nodes: either every node names its cluster, or no node does and there is one cluster. */
export function checkClusters(checker: Checker, nodes: readonly NodeSpec[]): void {
  if (nodes.every(({ cluster }) => cluster === undefined)) return;
  for (const { name, cluster } of nodes)
    if (cluster === undefined)
      checker.in('nodes', name).key.problem('this node needs a cluster name, because other nodes have one');
  for (const { nodes: own, name } of listClusters(nodes))
    if (!own.some(({ running }) => running))
      checker.in('nodes', own[0]!.name).problem(`no node of cluster "${name}" is running at the start`);
}

/** Clusters that a row of the topology names, or the first cluster if it names none. Unknown names are reported. */
export function findNamedClusters(
  row: Checker,
  nodes: readonly NodeSpec[],
  names: readonly string[] | undefined,
): readonly ScenarioCluster[] {
  const clusters = listClusters(nodes);
  if (names === undefined) return clusters.slice(0, 1);
  const known = nodes.flatMap(({ cluster }) => cluster ?? []);
  names.forEach((name, index) => {
    if (known.includes(name)) return;
    const at = names.length > 1 ? row.in('cluster', index) : row.in('cluster');
    at.problem(`unknown cluster "${name}"`, didYouMean(name, known));
  });
  return clusters.filter(({ name }) => names.includes(name));
}

/** Field of the model for declarations in this cluster. The first cluster needs no field. */
export function toClusterField({ key }: ScenarioCluster): { readonly cluster?: string } {
  return key === '' ? {} : { cluster: key };
}

type ScenarioParts = Pick<Scenario, 'topology' | 'proxies' | 'workloads' | 'chaos'>;

/** Checks that clients only use queues and exchanges of their cluster. With one cluster there is nothing to check. */
export function checkReach(checker: Checker, nodes: readonly NodeSpec[], parts: ScenarioParts): void {
  const clusters = listClusters(nodes);
  if (clusters.length < 2) return;
  const { topology, proxies, workloads, chaos } = parts;
  const findHostCluster = (host: string): string =>
    findClusterKey(nodes, proxies.find(({ name }) => name === host)?.servers[0] ?? host);
  proxies.forEach(({ servers, name }, index) => {
    if (servers.some((server) => findClusterKey(nodes, server) !== findHostCluster(name)))
      checker
        .in('proxies', index)
        .problem(`the servers of proxy "${name}" must all belong to the same cluster`);
  });
  const queues = new Set(topology.queues.map(({ cluster = '', name }) => toQueueKey(cluster, name)));
  const exchanges = new Set([
    ...clusters.flatMap(({ key }) => predeclaredExchanges.map((name) => toQueueKey(key, name))),
    ...topology.exchanges.map(({ cluster = '', name }) => toQueueKey(cluster, name)),
  ]);
  for (const workload of workloads.flatMap(listClientSpecs)) {
    const own = listOwnObjects(workload);
    const key = findHostCluster(workload.via[0]!.name);
    for (const { queue } of own.queues) queues.add(toQueueKey(key, queue));
    for (const { exchange } of own.exchanges) exchanges.add(toQueueKey(key, exchange));
  }
  for (const { action } of chaos) {
    if (action.verb !== 'amqp') continue;
    const { call, via } = action;
    if (call.method === 'queue.declare') queues.add(toQueueKey(findClusterKey(nodes, via), call.queue));
    if (call.method === 'exchange.declare')
      exchanges.add(toQueueKey(findClusterKey(nodes, via), call.exchange));
  }
  const { problems } = checker.file;
  workloads.forEach((each, index) => {
    const before = problems.length;
    // The clients of a workload have the same mistakes, so only the first client with problems is reported.
    for (const workload of listClientSpecs(each))
      if (problems.length === before)
        checkClient(checker.in('workloads', index, each.kind), workload, findHostCluster, {
          queues,
          exchanges,
        });
  });
}

function checkClient(
  at: Checker,
  workload: Workload,
  getKey: (host: string) => string,
  { queues, exchanges }: { readonly queues: ReadonlySet<string>; readonly exchanges: ReadonlySet<string> },
): void {
  const { via } = workload;
  const [first] = via;
  const key = getKey(first!.name);
  if (via.some(({ name }) => getKey(name) !== key))
    at.in('via').problem('a client can only fail over between nodes of the same cluster');
  const check = (what: 'queue' | 'exchange', name: string, declared: ReadonlySet<string>): void => {
    if (!declared.has(toQueueKey(key, name)))
      at.in(what).problem(
        `${what} "${name}" is not declared in the cluster of ${first!.name}`,
        `set "cluster" on the ${what}, or "via" on the client`,
      );
  };
  const { consumes, requestQueue } = describeRole(workload);
  const [queue] = requestQueue === null ? consumes : [];
  if (queue !== undefined && !queue.startsWith(FEDERATION_PREFIX)) check('queue', queue, queues);
  if (isPublisher(workload)) check('exchange', workload.exchange, exchanges);
}
