/** Describes a running cluster. It rests on the API's facts, not on what the derived scenario simulates. */
import { loadText } from '../../../scenario/load.ts';
import { toScenarioData } from '../../../fixes/edits/reread.ts';
import { toResourceName } from '../../../world/records/resource-name.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { getVersion, parseMinorVersion, type Version } from '../../../catalog/versions/versions.ts';
import { noteLacking } from '../../../catalog/versions/old-releases/needs.ts';
import type { ClientGroup, QueueFacts } from '../../readers/management/facts.ts';
import { areAlike } from '../../readers/management/targets.ts';
import type { DerivedScenario } from '../../readers/management/derived-data.ts';
import type { ProjectCluster } from '../../readers/project/project.ts';
import { createDefaultOrigin, readAt, createUnknownOrigin } from '../../readers/value-origin.ts';
import { locateGaps, locateStrategy } from './file-origins.ts';
import { formatScenarioData } from '../../readers/management/format-scenario-data.ts';
import { listDerivedCaveats } from '../../readers/read-cluster.ts';
import type { ClusterDefinitions } from './definitions.ts';
import { collectWrittenDefinitions } from './written-scenario.ts';
import { findOngoingLoss } from './ongoing-losses.ts';
import { createLocator } from './locations.ts';
import {
  readClusterSettings,
  createDeadLetterFinder,
  isTemporaryName,
  createOutrankedPolicyFinder,
  readPolicy,
  createRowFinder,
  toText,
} from './scenario-data.ts';
import {
  type Cluster,
  type ClusterClient,
  type ClusterModel,
  type ClusterQueue,
  type ModelledCluster,
  NO_TARGET,
} from './cluster.ts';

const DEFAULT_TICKTIME_S = 60;
const describeHiddenStrategy = (release: string): string =>
  `The management API does not show cluster_partition_handling. Add the cluster's rabbitmq.conf to the command line${noteLacking(release, 'rabbitmq.conf')}.`;
const NO_FILES = 'The files that deploy this cluster were not read. Add their folder to the command line.';

/** `files` are those that were combined with the cluster. `loaded` is its derived scenario, if that has been loaded. */
export function describeRunning(
  name: string,
  source: Cluster['source'],
  derived: DerivedScenario,
  files: ProjectCluster | null,
  loaded?: Scenario,
): ModelledCluster {
  const { data, facts } = derived;
  const version = getVersion(parseMinorVersion(toText(data['rabbitmq'])));
  const nodes = facts.nodes.map((node) => node.name);
  const queues = buildQueues(derived, { nodes, version }, files);
  const byName = new Map(queues.map((queue) => [toResourceName(queue.vhost, queue.name), queue]));
  const byVhost = groupBy(facts.clients, ({ vhost }) => vhost);
  const ticktimes = facts.nodes.flatMap(({ netTicktimeSeconds }) => netTicktimeSeconds ?? []);
  const metadataStore = facts.metadataStore ?? version.metadataStore;
  const hidesStrategy = facts.partitionHandling === null && nodes.length > 1 && metadataStore === 'mnesia';
  const reported = readAt(null);
  const model = describeDerivedScenario(derived, loaded);
  // Configuration alone has no name, version or nodes of its own.
  const identity = files?.platform === 'files' && {
    ownName: name,
    version: parseMinorVersion(facts.version) ?? null,
    nodes,
  };
  return {
    name,
    source,
    origins: {
      version: reported,
      nodes: reported,
      metadataStore: facts.metadataStore === null ? createDefaultOrigin(null) : reported,
      partitionHandling: hidesStrategy
        ? createUnknownOrigin(describeHiddenStrategy(facts.version))
        : readAt(files && locateStrategy(files)),
      queues: reported,
      policies: reported,
      clients: reported,
      settings:
        derived.settings === null && files === null
          ? createUnknownOrigin(NO_FILES)
          : locateGaps(files, 'settings'),
      resources: locateGaps(files, 'resources'),
      deployment: files === null ? createUnknownOrigin(NO_FILES) : readAt(files.location),
      runtime: reported,
      target: NO_TARGET,
    },
    isProduction: false,
    version,
    nodes,
    isClustered: nodes.length > 1,
    fullNodeNames: new Map(facts.nodes.map((node) => [node.name, node.fullName])),
    settings: readClusterSettings(data),
    pods: null,
    proxies: [],
    metadataStore,
    partitionHandling: facts.partitionHandling ?? 'ignore',
    netTicktimeSeconds: ticktimes[0] ?? DEFAULT_TICKTIME_S,
    queues,
    clients: facts.clients.map((client) =>
      buildClient(client, nodes, byName, findRivals(client, byVhost.get(client.vhost)!)),
    ),
    definitions: collectDefinitions(derived, model, version),
    model,
    upgradePath: [],
    location: files?.location ?? null,
    deployment: files && { ...files, ...identity },
    runtime: facts,
    application: null,
    scenario: null,
  };
}

function describeDerivedScenario(derived: DerivedScenario, loaded: Scenario | undefined): ClusterModel {
  let scenario = loaded;
  const clients = new Map(derived.workloads.map(({ name, client }) => [name, client]));
  return {
    load: () =>
      (scenario ??= loadText('twin.yaml', formatScenarioData(derived.data), { allowUnmodelled: true })[0]!),
    // Reading the text of a large derived scenario again takes a second.
    written: loaded?.source.overrides?.length ? toScenarioData(loaded) : derived.data,
    locate: () => null,
    findClient: (workload) => clients.get(workload) ?? null,
    assumptions: listDerivedCaveats(derived),
    generated: { text: derived.text, warnings: [], notes: [], leftOut: 0 },
  };
}

/** The derived scenario lacks the settings that are not modelled, and the lines of the others. */
function collectDefinitions(
  derived: DerivedScenario,
  { written, locate }: ClusterModel,
  version: Version,
): ClusterDefinitions {
  const definitions = collectWrittenDefinitions({ data: written, locate }, version);
  const inFiles = (derived.settings ?? []).flatMap(({ key, value, place }) =>
    place === undefined ? [] : { key, value, place },
  );
  const places = new Map(inFiles.map(({ key, place }) => [key, place]));
  const modelled = definitions.settings.map((each) => ({ ...each, place: places.get(each.key) ?? null }));
  const others = inFiles.filter(({ key }) => !modelled.some((each) => each.key === key));
  return { ...definitions, settings: [...modelled, ...others] };
}

function buildQueues(
  { data, facts }: DerivedScenario,
  { nodes, version }: Pick<Cluster, 'nodes' | 'version'>,
  files: ProjectCluster | null,
): ClusterQueue[] {
  const policyRow = createRowFinder(data.policies);
  const outrankedPolicyOf = createOutrankedPolicyFinder(data.policies);
  const deadLetterQueueOf = createDeadLetterFinder(data.bindings);
  const [placeOfQueue, placeOfPolicy] = [
    createLocator(files?.declared.queues),
    createLocator(files?.declared.policies),
  ];
  return facts.queues.flatMap((queue) => {
    const { name, vhost, type, durable, autoDelete, settings, replicas, policy } = queue;
    // A queue that is down shows no replicas, which is reported as an observation.
    const isPlaced = replicas.length > 0 && replicas.every((node) => nodes.includes(node));
    if (type === 'other' || queue.exclusive || isTemporaryName(name) || !isPlaced) return [];
    const row = policy === null ? undefined : policyRow(vhost, policy);
    return {
      name,
      vhost,
      type,
      durable,
      autoDelete,
      arguments: queue.arguments,
      policy: row === undefined ? null : readPolicy(row, placeOfPolicy(vhost, policy!)),
      settings,
      replicas,
      isSynchronised: replicas.length === 1 || queue.unsynchronised.length < replicas.length - 1,
      ...splitBacklog(queue),
      bodyBytes: queue.bodyBytes,
      rate: queue.rates?.publish ?? null,
      consumers: queue.consumers,
      location: placeOfQueue(vhost, name),
      deadLetterQueue: deadLetterQueueOf(vhost, name, settings),
      outrankedPolicy: outrankedPolicyOf(vhost, name, policy ?? undefined),
      ongoingLoss: findOngoingLoss(queue, version.hasUnlimitedDeliveries),
    };
  });
}

function splitBacklog({ backlog, transientShare }: QueueFacts) {
  const transientBacklog = Math.round((backlog ?? 0) * (transientShare ?? 0));
  return { transientBacklog, persistentBacklog: (backlog ?? 0) - transientBacklog };
}

function findRivals(
  { name, publishing }: ClientGroup,
  neighbours: readonly ClientGroup[],
): readonly string[] {
  if (publishing === null || publishing.queuesAreFact) return [];
  return neighbours
    .filter(
      (other) =>
        other.name !== name &&
        other.publishing?.queuesAreFact === false &&
        areAlike(publishing, other.publishing),
    )
    .map((other) => other.name);
}

function buildClient(
  { name, vhost, role, nodes, heartbeatSeconds, publishing, consuming }: ClientGroup,
  allNodes: readonly string[],
  queues: ReadonlyMap<string, ClusterQueue>,
  rivals: readonly string[],
): ClusterClient {
  const named = (names: readonly string[]) =>
    names.flatMap((each) => queues.get(toResourceName(vhost, each)) ?? []);
  const isRpc = role === 'rpc_client' || role === 'rpc_server';
  return {
    name,
    vhost,
    node: nodes.find((node) => allNodes.includes(node)) ?? allNodes[0]!,
    heartbeatSeconds,
    publishing:
      publishing === null || isRpc
        ? null
        : {
            rate: publishing.rate,
            confirms: publishing.confirms || publishing.transactional,
            persistent: publishing.persistent !== false,
            queues: named(publishing.queues),
            areQueuesGuessed: !publishing.queuesAreFact,
            rivals,
          },
    consuming: consuming && {
      isAutoAck: consuming.ack === 'auto',
      prefetch: consuming.prefetch || consuming.globalPrefetch,
      polls: consuming.polls,
      rejects: false,
      queues: consuming.queuesAreFact ? named(consuming.queues) : [],
    },
    location: null,
  };
}
