/** Checks that the nodes of a scenario can start, and form their clusters. */
import type { NodeSpec } from '../model-parts.ts';
import type { Written } from '../schema/scenario.ts';
import { listClusters } from '../clusters.ts';
import type { Checker } from '../checks/checker.ts';
import { checkSizedNodes } from './hardware.ts';
import { checkClusters } from './clusters.ts';
import { listNodes, type WrittenNode, findWrittenSet } from './written-nodes.ts';
import { DEFAULT_COOKIE } from '../values/default-cookie.ts';

export function checkWrittenNodes(checker: Checker, written: Written): void {
  const at = checker.in('nodes');
  const { nodes } = written;
  const entries = listNodes(written);
  const set = findWrittenSet(written);
  checkSizedNodes(checker, written);
  if (Array.isArray(nodes)) at.distinct('node', nodes);
  if (entries.length === 0) at.problem('a cluster needs at least one node');
  checkDiscNodes(at, entries);
  if (set === undefined && Object.keys(written.other_clusters).length > 0)
    checker
      .in('other_clusters')
      .key.problem(
        'this key is only valid when nodes is a StatefulSet',
        'write nodes: { west1: { cluster: west } }',
      );
  if (set !== undefined) {
    const names = entries.map(([name]) => name);
    checker.distinct('node', names, (index) => checker.in(...entries[index]![2]));
    if (Object.hasOwn(written.other_clusters, set.name))
      checker
        .in('other_clusters', set.name)
        .key.problem("this is already the name of the StatefulSet's cluster");
  }
}

/** Maximum number of nodes in a cluster, because a queue has numbers for 30 replicas. */
const clusterNodesMax = 24;

const RESTORE_COOKIE = 'replace the REDACTED placeholder with the cookie';

/** Checks that the nodes can form their clusters at time 0, with every node running that has to. */
export function checkFormation(checker: Checker, nodes: readonly NodeSpec[]): void {
  const at = checker.in('nodes');
  if (nodes.length > 0 && nodes.every((node) => !node.running))
    at.problem('at least one node must be running at the start');
  checkClusters(checker, nodes);
  const cookies = nodes.map(({ cookie }) => cookie).filter((cookie) => cookie !== DEFAULT_COOKIE);
  const hasMixedCookies = new Set(cookies.map((cookie) => cookie.startsWith('REDACTED-'))).size > 1;
  if (hasMixedCookies) at.key.warn('a redacted Erlang cookie matches none of the real ones', RESTORE_COOKIE);
  for (const cluster of listClusters(nodes)) {
    if (cluster.nodes.length > clusterNodesMax)
      at.key.problem(`a cluster can have at most ${clusterNodesMax} nodes`);
    const members = cluster.nodes.filter((node) => node.clustered);
    const running = members.filter((node) => node.running);
    for (const { name, cookie } of running)
      if (cookie !== running[0]!.cookie)
        at.in(name, 'cookie').problem(
          `this node cannot join the cluster, because its Erlang cookie differs from that of ${running[0]!.name}`,
          hasMixedCookies ? RESTORE_COOKIE : 'set clustered: false to run it as a standalone node',
        );
    // Khepri has no leader without a majority of the members, and then no node boots (K-17).
    const needsMajority = checker.file.version.metadataStore === 'khepri' && members.length > 0;
    if (needsMajority && 2 * running.length <= members.length)
      at.problem(
        `only ${running.length} of ${members.length} members are running at the start, but booting requires a majority`,
        'stop them with a chaos step instead',
      );
  }
}

/** Checks that every cluster has a disc node at time 0, from which RAM nodes take their tables (CLU-5). */
function checkDiscNodes(at: Checker, entries: readonly WrittenNode[]): void {
  for (const [name, settings] of entries) {
    if (settings?.type !== 'ram') continue;
    const members = entries.filter(
      ([, other]) => other?.cluster === settings.cluster && other?.clustered !== false,
    );
    if (!settings.clustered || members.every(([, other]) => other?.type === 'ram'))
      at.in(name, 'type').problem('a cluster needs at least one disc node');
  }
}
