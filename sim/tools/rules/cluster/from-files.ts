/** Describes a cluster from the files that deploy it, from the code that uses it, or from both. */
import { loadText } from '../../../scenario/load.ts';
import { toScenarioData } from '../../../fixes/edits/reread.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { DEFAULT_VERSION, getVersion } from '../../../catalog/versions/versions.ts';
import type { Application, QueueName } from '../../readers/application-facts.ts';
import type { ProjectCluster } from '../../readers/project/project.ts';
import {
  createDefaultOrigin,
  readAt,
  createUnknownOrigin,
  type ValueOrigin,
} from '../../readers/value-origin.ts';
import type { ScenarioOfCluster } from '../../readers/cluster/scenario-of-cluster.ts';
import { findFeaturesInUse } from './version-in-use.ts';
import {
  type Cluster,
  type ClusterClient,
  type ClusterModel,
  type ClusterQueue,
  isInvented,
  NO_TARGET,
} from './cluster.ts';
import { hasKnownPattern } from './definitions.ts';
import {
  countNodes,
  findLiterals,
  findMetadataStore,
  findPartitionHandling,
  findVersionOrigin,
  locateGaps,
} from './file-origins.ts';
import { collectDefinitions, collectQueues } from './file-queues.ts';
import { describeNodes } from './from-scenario.ts';

const NO_QUEUES = 'No queue of this broker was recognised in definitions, code or framework settings.';
const NO_CLIENTS = 'No client of this broker was recognised in code or framework settings.';
const NO_RUNTIME = 'Files do not show the state of a running cluster, which "watership audit URL" reads.';
const NO_BROKER = 'The files do not show which broker the application uses.';

/** Only what an application states by itself. */
export function describeApplication(name: string, application: Application | null): Cluster {
  const placement = { version: getVersion(DEFAULT_VERSION), nodes: ['node'] };
  const definitions = collectDefinitions(null, application, placement.version);
  const queues = collectQueues(null, definitions, placement);
  const noBroker = createUnknownOrigin(NO_BROKER);
  const usual = createDefaultOrigin(null);
  return {
    ...placement,
    ...describeUsage(queues, application, placement.nodes),
    name,
    source: 'files',
    origins: {
      ...findUsageOrigins(queues, application),
      version: noBroker,
      nodes: noBroker,
      metadataStore: noBroker,
      partitionHandling: noBroker,
      policies: noBroker,
      deployment: noBroker,
      settings: usual,
      resources: usual,
      runtime: createUnknownOrigin(NO_RUNTIME),
      target: noBroker,
    },
    isProduction: false,
    isClustered: false,
    fullNodeNames: new Map(),
    settings: {},
    pods: null,
    proxies: [],
    metadataStore: 'mnesia',
    partitionHandling: 'ignore',
    netTicktimeSeconds: 60,
    definitions,
    model: null,
    upgradePath: [],
    location: null,
    deployment: null,
    runtime: null,
    scenario: null,
  };
}

/** `loaded` is the scenario of the files, if that has been loaded. */
export function describeFiles(
  files: ProjectCluster,
  application: Application | null = null,
  loaded?: Scenario,
): Cluster {
  const blank = describeApplication(files.ownName, null);
  const model = files.scenario && describeGenerated(files.scenario, loaded ?? loadGenerated(files.scenario));
  const simulated = model && describeNodes(model.load(), model.written);
  const { origin: nodesOrigin, isClustered, nodes: written } = countNodes(files);
  const { origin: storeOrigin, metadataStore } = findMetadataStore(files);
  const { origin: strategyOrigin, partitionHandling } = findPartitionHandling(
    files,
    isClustered && metadataStore === 'mnesia',
  );
  const version = simulated?.version ?? findFeaturesInUse(files) ?? blank.version;
  const nodes = simulated?.nodes.length === written.length ? simulated.nodes : written;
  const definitions = collectDefinitions(files, application, version);
  const queues = collectQueues(files, definitions, { version, nodes });
  return {
    ...blank,
    ...simulated,
    ...describeUsage(queues, application, nodes),
    origins: {
      ...blank.origins,
      ...findUsageOrigins(queues, application),
      version: findVersionOrigin(files),
      nodes: nodesOrigin,
      metadataStore: storeOrigin,
      partitionHandling: strategyOrigin,
      policies: findPoliciesOrigin(files, isClustered ? queues : []),
      settings: locateGaps(files, 'settings'),
      resources: locateGaps(files, 'resources'),
      deployment: readAt(files.location),
      target: NO_TARGET,
    },
    version,
    nodes,
    isClustered,
    metadataStore,
    partitionHandling,
    definitions,
    model,
    location: files.location,
    deployment: files,
  };
}

export function loadGenerated({ withoutGuessedFault }: ScenarioOfCluster): Scenario {
  return loadText('cluster.yaml', `${withoutGuessedFault}\n`)[0]!;
}

function describeGenerated(generated: ScenarioOfCluster, scenario: Scenario): ClusterModel {
  return {
    load: () => scenario,
    written: toScenarioData(scenario),
    locate: () => null,
    findClient: () => null,
    assumptions: generated.guesses.map(({ kind, sentence }) => ({ kind, message: sentence })),
    generated,
  };
}

export function isLoneClassicQueue({ type, durable, replicas }: ClusterQueue): boolean {
  return type === 'classic' && durable && replicas.length === 1;
}

/** A policy that was not read matters only if it could mirror one of these queues. */
function findPoliciesOrigin(files: ProjectCluster, queues: readonly ClusterQueue[]): ValueOrigin {
  const { mentions, declared, ownName, location, appliedScript, unreadParts } = files;
  const definitions = locateGaps(files, 'definitions');
  if (definitions.kind === 'unknown') return definitions;
  const mayBeMirrored = findFeaturesInUse(files)?.mirrorsQueues !== false && queues.some(isLoneClassicQueue);
  const scripted =
    appliedScript === undefined
      ? (mentions.policies ?? findLiterals(files, 'mirroring')[0]?.location.file)
      : unreadParts.find((part) => part.kind === 'command' && part !== appliedScript)?.location.file;
  const unread = scripted ?? declared.policies.find((policy) => !hasKnownPattern(policy))?.location.file;
  if (!mayBeMirrored || unread === undefined) return readAt(location);
  return createUnknownOrigin(
    `Cannot tell whether the classic queues of "${ownName}" are mirrored. Policies may be set as described in ${unread}.`,
    location,
  );
}

function findUsageOrigins(
  queues: readonly ClusterQueue[],
  application: Application | null,
): Pick<Cluster['origins'], 'queues' | 'clients'> {
  const [client] = [...(application?.publishers ?? []), ...(application?.consumers ?? [])];
  return {
    queues: queues.every(isInvented) ? createUnknownOrigin(NO_QUEUES) : readAt(queues[0]!.location),
    clients: client === undefined ? createUnknownOrigin(NO_CLIENTS) : readAt(client.location),
  };
}

function describeUsage(
  queues: readonly ClusterQueue[],
  application: Application | null,
  [node = '']: readonly string[],
): Pick<Cluster, 'queues' | 'clients' | 'application'> {
  const byName = groupBy(queues, ({ name }) => name);
  const findQueues = (name: QueueName | null): readonly ClusterQueue[] => {
    const namesakes = (name && byName.get(name.text)) ?? [];
    if (name?.variable === undefined) return namesakes.slice(0, 1);
    const declared = application?.queues.find((each) => each.name.variable === name.variable);
    return namesakes.filter(
      ({ location, redeclarations }) =>
        declared && (location === declared.location || redeclarations?.includes(declared)),
    );
  };
  const usual = {
    vhost: '/',
    node,
    heartbeatSeconds: null,
    publishing: null,
    consuming: null,
  };
  const publishers = (application?.publishers ?? []).map(
    ({ name, location, queue, confirms = null, persistent = null }): ClusterClient => ({
      ...usual,
      name,
      location,
      publishing: {
        rate: 0,
        confirms: confirms?.value ?? null,
        persistent: persistent?.value ?? null,
        queues: findQueues(queue),
        areQueuesGuessed: false,
        rivals: [],
      },
      stated: { confirms, persistent },
    }),
  );
  const consumers = (application?.consumers ?? []).map(
    ({ name, location, queue, polls = false, autoAck = null, prefetch = null }): ClusterClient => ({
      ...usual,
      name,
      location,
      consuming: {
        isAutoAck: autoAck?.value ?? null,
        prefetch: prefetch?.value ?? null,
        polls,
        rejects: false,
        queues: findQueues(queue),
      },
      stated: { autoAck, prefetch },
    }),
  );
  return { queues, clients: [...publishers, ...consumers], application };
}
