/** Builds nodes with settings and disks, partition handling, links, limits and timings. */
import type {
  BrokerConfig,
  ClientLinkRow,
  ScenarioLimits,
  LinkProperties,
  LinkRow,
  PartitionHandling,
  Timings,
  Workload,
} from '../model.ts';
import type { LinkSides, NodePair, NodeSpec } from '../model-parts.ts';
import type { Written } from '../schema/scenario.ts';
import {
  onStore,
  convertSettings,
  getVersion,
  type Version,
} from '../../../model/catalog/versions/versions.ts';
import { supportsStore } from '../../../model/catalog/versions/feature-flags.ts';
import { SECOND_US } from '../../../model/time.ts';
import { listClusters } from '../clusters.ts';
import { checkLinkEnds, checkLinkGroups } from '../checks/link-ends.ts';
import { chooseMetadataStore } from '../predictions/metadata-store.ts';
import type { Checker } from '../checks/checker.ts';
import { checkSizedNodes, buildHardware } from './hardware.ts';
import { checkClusters } from './clusters.ts';
import type { WrittenStatefulSet } from '../../../model/world/kubernetes/written.ts';
import { choosePodDiscovery } from '../../../model/catalog/versions/in-kubernetes.ts';
import { listNodes, type WrittenNode, findWrittenSet } from './written-nodes.ts';
import {
  applyAdvancedConfig,
  buildBrokerConfig,
  DISCOVERY_BACKEND,
  isBackend,
  isKubernetes,
} from './config.ts';
import { DEFAULT_COOKIE } from '../values/default-cookie.ts';
import { readImageRelease, findRelease } from '../series.ts';
import { getWorkloadClients } from '../workload-clients.ts';
import { applyFormerDefaults } from '../../../model/catalog/versions/old-releases/releases.ts';

export function buildNodes(checker: Checker, written: Written, statedRelease?: string): readonly NodeSpec[] {
  const nodes = buildNodeSpecs(checker, written, { rabbitmq: written.rabbitmq, statedRelease });
  if (!checker.in('nodes').isIncomplete) checkFormation(checker, nodes);
  return nodes;
}

/** The scenario's version, with the metadata store that the file names or that the versions of its nodes need. */
export function resolveClusterVersion(checker: Checker, written: Written): Version {
  const { rabbitmq, metadata_store: metadataStore } = written;
  const rows: readonly { readonly rabbitmq?: string }[] = listNodes(written).map(([, node]) => node ?? {});
  if (
    metadataStore !== undefined &&
    ![checker.in('nodes'), checker.in('rabbitmq')].some((at) => at.isIncomplete)
  )
    checkStore(
      checker.in('metadata_store'),
      metadataStore,
      rows.map((node) => getVersion(node.rabbitmq ?? rabbitmq)),
    );
  return onStore(getVersion(rabbitmq), chooseMetadataStore({ rabbitmq, metadataStore, nodes: rows }));
}

/**
 * Khepri needs nodes that all know Khepri. Mnesia needs a node that keeps Mnesia, or else newer nodes move the
 * metadata.
 */
function checkStore(at: Checker, store: Version['metadataStore'], versions: readonly Version[]): void {
  const isKhepri = store === 'khepri';
  const unfit = versions.filter((version) => !supportsStore(version, store));
  const [wrong] = unfit;
  if (wrong !== undefined && (isKhepri || unfit.length === versions.length))
    at.problem(
      `RabbitMQ ${wrong.name} only supports ${isKhepri ? 'Mnesia' : 'Khepri'} as its metadata store`,
    );
}

/** Maximum number of nodes in a cluster, because a queue has numbers for 30 replicas. */
const clusterNodesMax = 24;

const RESTORE_COOKIE = 'replace the REDACTED placeholder with the cookie';

/** Checks that the nodes can form their clusters at time 0, with every node running that has to. */
function checkFormation(checker: Checker, nodes: readonly NodeSpec[]): void {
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

export function buildMetadataLeader(
  checker: Checker,
  { metadata_leader: leader }: Written,
  nodes: readonly NodeSpec[],
): { readonly metadataLeader?: string } {
  if (leader === undefined) return {};
  const at = checker.in('metadata_leader');
  at.known(leader, 'node');
  if (nodes.find(({ name }) => name === leader)?.running === false)
    at.problem(`${leader} is not running at the start`);
  return { metadataLeader: leader };
}

export function checkTicktime(owner: Checker, ticktimeUs: number | undefined): void {
  if (ticktimeUs !== undefined && ticktimeUs < SECOND_US)
    owner
      .in('net_ticktime')
      .problem('net_ticktime must be at least 1s, because Erlang counts it in whole seconds');
}

export function findLongestTicktimeUs(written: Written): number {
  const ticktimesUs = listNodes(written).map(([, own]) => own?.net_ticktime ?? written.net_ticktime);
  return ticktimesUs.length === 0 ? written.net_ticktime : Math.max(...ticktimesUs);
}

function buildNodeSpecs(
  checker: Checker,
  written: Written,
  stated: Parameters<typeof findRelease>[0],
): readonly NodeSpec[] {
  const version = applyFormerDefaults(checker.file.version, findRelease(stated));
  const advanced = applyAdvancedConfig(
    checker.in('advanced_config'),
    written.advanced_config,
    version.defaults,
  );
  const set = findWrittenSet(written);
  const { [DISCOVERY_BACKEND]: backend, ...others } = written.config;
  // Pods look for each other in every version.
  const isOfPods = set !== undefined && isBackend(backend);
  const config = buildBrokerConfig(checker.in('config'), isOfPods ? others : written.config, advanced);
  const at = checker.in('nodes');
  const { nodes } = written;
  const entries = listNodes(written);
  const pods = entries.filter(([, , [list]]) => list === 'nodes').map(([name]) => name);
  const isSeeded = isKubernetes(backend);
  /** Pods of Kubernetes look for the first pod, and only that pod may begin a cluster (K-20). */
  const setSeedNode = (own: BrokerConfig, name: string): BrokerConfig => {
    if (set !== undefined && pods.includes(name)) {
      const discovery = choosePodDiscovery(
        findPodRelease(set, version),
        name,
        pods,
        isSeeded || backend === undefined,
      );
      return { ...own, discovery };
    }
    if (!isSeeded || own.discovery === undefined) return own;
    const [seed] = entries[0]!;
    return { ...own, discovery: { ...own.discovery, nodes: [...new Set([seed, name])] } };
  };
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
  const longestTicktimeUs = findLongestTicktimeUs(written);
  return entries.map((entry) => {
    const [name, settings, path] = entry;
    const place = checker.in(...path);
    const base =
      settings?.rabbitmq === written.rabbitmq ? config : convertConfig(version, settings?.rabbitmq, config);
    const own = setSeedNode(buildBrokerConfig(place.in('config'), settings?.config ?? {}, base), name);
    const looksForCluster = own.discovery?.nodes.includes(name) === true;
    if (settings?.clustered === false && !settings.running && !looksForCluster && set === undefined)
      place.in('running').key.problem('an unclustered node must be running at the start');
    checkTicktime(place, settings?.net_ticktime);
    const netTicktimeUs = settings?.net_ticktime ?? written.net_ticktime;
    return {
      name,
      ...(settings?.rabbitmq !== undefined && { rabbitmq: settings.rabbitmq }),
      type: settings?.type ?? 'disc',
      cookie: settings?.cookie ?? DEFAULT_COOKIE,
      ...(settings?.cluster !== undefined && { cluster: settings.cluster }),
      ...(settings?.zone !== undefined && { zone: settings.zone }),
      clustered: settings?.clustered ?? true,
      ...(settings?.feature_flags !== undefined && { featureFlags: settings.feature_flags }),
      running: settings?.running ?? true,
      config: own,
      ...(netTicktimeUs !== longestTicktimeUs && { netTicktimeUs }),
      ...buildHardware(checker, written, entry, own),
      line: place.line,
    };
  });
}

/** Release in the image of a StatefulSet, or that of the simulated version. */
function findPodRelease({ image }: WrittenStatefulSet, { release }: Version): string {
  return readImageRelease(image) ?? release.rabbitmq;
}

/** Configuration of all nodes, converted for a node of another version. */
function convertConfig(version: Version, minor: string | undefined, config: BrokerConfig): BrokerConfig {
  if (minor === undefined) return config;
  const own = applyFormerDefaults(onStore(getVersion(minor), version.metadataStore), minor);
  return own === version ? config : convertSettings(own, config, version);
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

/** The operator and the chart have a partition handling of their own. */
function findDefaultHandling(written: Written): 'ignore' | 'pause_minority' | 'autoheal' {
  const { operator, chart } = findWrittenSet(written) ?? {};
  if (operator !== undefined) return 'pause_minority';
  return chart === undefined ? 'ignore' : 'autoheal';
}

export function buildPartitionHandling(checker: Checker, written: Written): PartitionHandling {
  const handling = written.cluster_partition_handling ?? findDefaultHandling(written);
  if (typeof handling === 'string') return { kind: handling };
  const { nodes, recover } = handling.pause_if_all_down;
  const at = checker.in('cluster_partition_handling', 'pause_if_all_down', 'nodes');
  nodes.forEach((name, index) => at.in(index).known(name, 'node'));
  return { kind: 'pause_if_all_down', nodes, recover };
}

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

export function buildLimits({ limits }: Written): ScenarioLimits {
  return {
    events: limits.events ?? 500_000_000,
    virtualTimeUs: limits.virtual_time ?? 48 * 3_600_000_000,
    messages: limits.messages ?? 20_000_000,
  };
}

export function buildTimings(checker: Checker, { timings }: Written): Timings {
  const { timings: defaults } = checker.file.version;
  for (const key of Object.keys(timings)) checker.in('timings', key).key.uses(`timing ${key}`);
  return {
    vmBoot: timings.vm_boot ?? defaults.vmBoot,
    appBoot: timings.app_boot ?? defaults.appBoot,
    appStop: timings.app_stop ?? defaults.appStop,
    cli: timings.cli ?? defaults.cli,
    reconnect: timings.reconnect ?? null,
    ...(timings.answer !== undefined && { answerUs: timings.answer }),
  };
}
