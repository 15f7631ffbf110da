/** Describes the cluster of a scenario. */
import { readSourceData } from '../../../scenario/reading/source-data.ts';
import { toScenarioData } from '../../../fixes/edits/reread.ts';
import { type DataMap, toList, toMap } from '../../../scenario/text/document.ts';
import { toResourceName } from '../../../world/records/resource-name.ts';
import { chooseMetadataStore } from '../../../scenario/predictions/metadata-store.ts';
import { listClusters } from '../../../scenario/clusters.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { DEFAULT_VERSION, getVersion } from '../../../catalog/versions/versions.ts';
import { createDefaultOrigin, readAt } from '../../readers/value-origin.ts';
import { type ClusterDefinitions, findQuorumSize } from './definitions.ts';
import { collectWrittenDefinitions, type WrittenScenario } from './written-scenario.ts';
import { addWorkloads } from './from-workloads.ts';
import {
  readClusterSettings,
  createDeadLetterFinder,
  isTemporaryName,
  createOutrankedPolicyFinder,
  toText,
} from './scenario-data.ts';
import { type Cluster, type ClusterQueue, type ModelledCluster, NO_TARGET } from './cluster.ts';

export function describeScenario(name: string, scenario: Scenario): ModelledCluster {
  const file = readSourceData(scenario);
  const cluster = buildBareCluster(name, scenario, file);
  return { ...cluster, ...addWorkloads(cluster, scenario, file) };
}

type Simulated = Pick<Cluster, 'settings' | 'pods' | 'proxies' | 'netTicktimeSeconds' | 'version' | 'nodes'>;

/** What a trial needs in order to build the same nodes. */
export function describeNodes(scenario: Scenario, data: DataMap): Simulated {
  const specs = listClusters(scenario.nodes)[0]!.nodes.filter(({ clustered }) => clustered);
  const version = getVersion(scenario.nodes[0]!.rabbitmq ?? scenario.rabbitmq);
  const { statefulSet, partitionHandling } = scenario;
  return {
    version,
    nodes: (specs.length > 0 ? specs : scenario.nodes.slice(0, 1)).map((node) => node.name),
    settings: {
      rabbitmq: version.name,
      // The operator and the charts set a strategy that the scenario does not spell out.
      ...(partitionHandling.kind !== 'ignore' && { cluster_partition_handling: partitionHandling.kind }),
      ...readClusterSettings(data),
    },
    pods: statefulSet === undefined ? null : { set: statefulSet, written: toMap(data['nodes']) },
    proxies: toList(data['proxies']).map(toMap),
    netTicktimeSeconds: scenario.netTicktimeUs / 1_000_000,
  };
}

function buildBareCluster(name: string, scenario: Scenario, file: WrittenScenario): ModelledCluster {
  const data = toScenarioData(scenario);
  const simulated = describeNodes(scenario, data);
  const definitions = collectWrittenDefinitions(file, simulated.version);
  const location = file.locate('nodes');
  const written = readAt(location);
  const isAssumed =
    scenario.isVersionAssumed === true && scenario.nodes.some(({ rabbitmq }) => rabbitmq === undefined);
  const reason = `RabbitMQ ${DEFAULT_VERSION} is assumed: the scenario does not specify a version.`;
  return {
    ...simulated,
    name,
    source: 'scenario',
    origins: {
      version: isAssumed ? { kind: 'assumed', reason } : written,
      nodes: written,
      metadataStore: written,
      partitionHandling:
        'cluster_partition_handling' in data
          ? readAt(file.locate('cluster_partition_handling'))
          : createDefaultOrigin(location),
      queues: written,
      policies: written,
      clients: written,
      settings: written,
      resources: written,
      deployment: written,
      runtime: written,
      target: NO_TARGET,
    },
    isProduction: false,
    isClustered: simulated.nodes.length > 1,
    fullNodeNames: new Map(),
    metadataStore: chooseMetadataStore(scenario),
    partitionHandling: scenario.partitionHandling.kind,
    queues: buildQueues(scenario, definitions, simulated, data),
    clients: [],
    definitions,
    model: {
      load: () => scenario,
      written: file.data,
      locate: file.locate,
      findClient: (workload) => workload,
      assumptions: [],
      generated: null,
    },
    upgradePath: [],
    location,
    deployment: null,
    runtime: null,
    application: null,
    scenario,
  };
}

type Placement = Pick<Cluster, 'nodes' | 'version'>;

function buildQueues(
  { topology }: Scenario,
  definitions: ClusterDefinitions,
  cluster: Placement,
  data: DataMap,
): ClusterQueue[] {
  const models = new Map(
    topology.queues.toReversed().map((queue) => [toResourceName(queue.vhost, queue.name), queue]),
  );
  const outrankedPolicyOf = createOutrankedPolicyFinder(data['policies']);
  const deadLetterQueueOf = createDeadLetterFinder(data['bindings']);
  const seen = new Set<string>();
  return definitions.queues.flatMap((queue) => {
    const { name, vhost, type, autoDelete, settings, policy, location } = queue;
    const key = toResourceName(vhost, name);
    const model = models.get(key);
    if (seen.has(key) || queue.exclusive || isTemporaryName(name) || model?.cluster !== undefined) return [];
    seen.add(key);
    const replicas =
      model?.members ?? placeReplicas(queue, model?.declareOn, cluster, findQuorumSize(definitions));
    return {
      name,
      vhost,
      type,
      durable: queue.durable || type !== 'classic',
      autoDelete,
      arguments: queue.arguments,
      policy,
      settings,
      replicas,
      isSynchronised: type !== 'classic' || replicas.length === 1 || model?.backlog?.synchronised !== false,
      persistentBacklog: model?.backlog?.messages ?? 0,
      transientBacklog: 0,
      bodyBytes: model?.backlog?.bodyBytes ?? null,
      rate: null,
      consumers: null,
      location,
      deadLetterQueue: deadLetterQueueOf(vhost, name, settings),
      outrankedPolicy: outrankedPolicyOf(vhost, name, policy?.name),
    };
  });
}

/** The broker chooses the followers. Any choice will do for a proof, so these are the nodes after the leader. */
export function placeReplicas(
  { type, settings }: Pick<ClusterQueue, 'type' | 'settings'>,
  leader: string | undefined,
  { nodes, version }: Placement,
  quorumSize: number,
): string[] {
  const first = Math.max(0, nodes.indexOf(leader ?? ''));
  const inOrder = [...nodes.slice(first), ...nodes.slice(0, first)];
  const some = (count: unknown): string[] => inOrder.slice(0, Math.max(1, Number(count) || 1));
  if (type === 'quorum') return some(settings['quorum-initial-group-size'] ?? quorumSize);
  if (type === 'stream') return some(settings['initial-cluster-size'] ?? nodes.length);
  const { 'ha-mode': mode, 'ha-params': params } = settings;
  if (mode === undefined || !version.mirrorsQueues) return some(1);
  if (mode !== 'nodes') return some(mode === 'all' ? nodes.length : params);
  const named = inOrder.filter((node) =>
    toList(params).some((each) => toText(each).split('@').at(-1) === node),
  );
  return named.length > 0 ? named : some(1);
}
