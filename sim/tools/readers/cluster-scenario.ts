/** Makes a scenario from the files of a real cluster. */
import path from 'node:path';
import { isStream } from '../../scenario/files/named-file.ts';
import { readText } from '../../inputs/text-file.ts';
import { toMap } from '../../scenario/text/document.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import { compilePattern, PatternError } from '../../rabbitmq/broker/amqp/pattern.ts';
import { toShortNodeName } from '../../scenario/values/values.ts';
import { quoteFew } from '../../text/phrases.ts';
import {
  choose,
  readDefinitions,
  readTextField,
  type DefinitionLists,
  type DefinitionFields,
} from './cluster/definitions.ts';
import { parseVersion, type VersionNumber, parseOldRelease } from './cluster/broker-version.ts';
import type { DefinitionsSource } from './cluster/definition-sources.ts';
import { isNodeSetting } from './cluster/yaml-settings.ts';
import { isSeparate, type FoundSet } from './kubernetes/manifests/found-set.ts';
import { formatWeakness } from './kubernetes/weakness.ts';
import { findZoneWeaknesses } from './kubernetes/zones.ts';
import { type FlagStatement, locateKhepri, readFlagStatements } from './cluster/feature-flags.ts';
import { listGuesses } from './cluster/guesses.ts';
import { listRefusedSettings } from './cluster/refused-settings.ts';
import {
  joinSettings,
  readSettingsFiles,
  type SettingsFiles,
  listUnreadSettings,
} from './project/settings-file.ts';
import { chooseModelledVersion, type InitRequest, writeFirstScenario } from './cluster/write-scenario.ts';
import { asksForMirrors, writeForOldestFit } from './cluster/infer-version.ts';
import { addShovelDestinations } from './cluster/shovel-queues.ts';
import type { ScenarioOfCluster, ScenarioAdditions } from './cluster/scenario-of-cluster.ts';
import { describeOmittedClients, listCodeClients } from './cluster/code-clients.ts';
import { listCodeQueues, listQueueGuesses, permitTransientQueues } from './cluster/code-queues.ts';
import { createDefinitionResolver } from './cluster/queue-uses.ts';
import { getVersion, DEFAULT_VERSION } from '../../catalog/versions/versions.ts';
import {
  CONF_FILE,
  describeAddition,
  lacks,
  QUORUM_QUEUES,
} from '../../catalog/versions/old-releases/additions.ts';
import { addCodeBindings, routePublishers } from './cluster/code-routes.ts';
import type { FindingLocation } from '../../analysis/result/finding.ts';
import { listSettingGaps } from './cluster/unread-settings.ts';
import { citeLine, describeUnreadSources, type Guess } from './cluster/guess.ts';

/** The files of a real cluster. */
export interface ClusterFiles {
  /** The file that `rabbitmqctl export_definitions` wrote. */
  readonly definitions?: string | null | undefined;
  /** Settings: `rabbitmq.conf`, `advanced.config`, manifests, Helm values or a Compose file. */
  readonly conf?: readonly string[] | undefined;
  /** Node names, separated by commas; by default the nodes in the settings. */
  readonly nodes?: string | null | undefined;
  /** A pattern as in a policy. Only matching queues are read. */
  readonly queues?: string | null | undefined;
}

/** Makes the scenario of a cluster from its files, without writing it. Throws UsageError and ScenarioError. */
export function importClusterFiles({
  definitions: file = null,
  conf = [],
  nodes,
  queues = null,
  cluster,
}: ClusterFiles & { readonly cluster?: string }): ScenarioOfCluster {
  refuseSwapped(file, conf);
  if (/^\s*\d+\s*$/.test(nodes ?? ''))
    throw new UsageError(
      '--nodes expects node names, not a count',
      'for example, --nodes rabbit1,rabbit2,rabbit3',
    );
  const { kubernetes, settings } = readSettingsFiles(
    conf.map((each) => ({ file: each, text: readText(each) })),
    cluster,
  );
  const within = settings.findLast(({ definitions }) => definitions)?.definitions ?? null;
  const found = file === null ? within : { file, text: readText(file) };
  const hasBrokers = Boolean(kubernetes?.set) || settings.some(({ separate }) => separate !== undefined);
  const hasNamedNodes = Boolean(nodes) && joinSettings(settings).length > 0;
  if (found === null && !hasBrokers && !hasNamedNodes) {
    const empty = conf.find((each) => readText(each).trim() === '');
    if (empty !== undefined) throw new UsageError(`${empty} is empty`);
    throw new UsageError('--definitions is required', 'export them with rabbitmqctl export_definitions FILE');
  }
  const files = [...(file === null ? [] : [file]), ...conf];
  const scenario = assembleScenario({
    kubernetes,
    settings,
    definitions: found,
    nodes: (nodes?.split(',') ?? []).map((name) => toShortNodeName(name.trim())).filter(Boolean),
    queues,
    name: file === null || isStream(file) ? 'cluster' : path.parse(file).name,
    files,
    flags: files.flatMap((each) => readFlagStatements({ file: each, text: readText(each) })),
  });
  const unread = listSettingGaps(scenario.settings).map(
    ({ what, location }) => [what, citeLine(location)] as const,
  );
  return { ...scenario, guesses: [...scenario.guesses, ...describeUnreadSources(new Map(unread))] };
}

/** What has been read from the files of a cluster. */
export interface ClusterParts extends SettingsFiles, ScenarioAdditions {
  readonly definitions: DefinitionsSource | null;
  /** Empty: the nodes in the settings. */
  readonly nodes: readonly string[];
  readonly queues: string | null;
  readonly name: string;
  readonly files: readonly string[];
  readonly flags?: readonly FlagStatement[];
  /** The command that joins the nodes, if the definitions are imported before it. */
  readonly lateJoin?: FindingLocation | undefined;
  /** What to assume where the files are silent, instead of refusing them or leaving the scenario without traffic. */
  readonly assumed?: {
    readonly node: string;
    readonly queue: string;
    /** The version that a floating image tag stands for; null if there is no such tag. */
    readonly version: VersionNumber | null;
  };
}

/** Throws UsageError and ScenarioError. */
export function assembleScenario(parts: ClusterParts): ScenarioOfCluster {
  const { kubernetes, settings, definitions: found, queues, assumed, application, flags = [] } = parts;
  const set = kubernetes?.set ?? null;
  const ofImage = settings.find((each) => each.version !== null)?.version ?? null;
  const ofExport = parseVersion(readRelease(found));
  // The version in an export is a fact. The default image of a chart or the operator is only a guess.
  const isDefaultImage = set?.isDefaultImage === true;
  const stated = isDefaultImage ? (ofExport ?? ofImage) : (ofImage ?? ofExport);
  const version = assumed?.version ?? stated;
  const isFloating = (assumed?.version ?? null) !== null;
  const hasQuorum = !lacks(chooseModelledVersion(version), QUORUM_QUEUES);
  const exported = found ?? guessDefinitions(hasQuorum);
  const zones = kubernetes?.zones ?? null;
  const dangers = settings.flatMap((each) => each.conf.filter(({ isWarning }) => isWarning === true));
  const read = readDefinitions(exported.file, exported.text, chooseModelledVersion(version));
  const defined = found === null ? [] : read.queues;
  const policies = [...read.policies, ...(parts.policies ?? [])];
  const isMirrored = assumed !== undefined && wouldMirror({ ...read, policies }, assumed.queue, version);
  const expectsQuorum =
    hasQuorum && !isMirrored && (Boolean(application?.quorumMentions?.length) || defined.some(isQuorum));
  const codeQueues = (application ? listCodeQueues(application, { ...read, queues: defined }) : []).map(
    (queue) =>
      expectsQuorum && queue.doubts.declaration
        ? { ...queue, fields: { ...queue.fields, arguments: { 'x-queue-type': 'quorum' } } }
        : queue,
  );
  const permit = permitTransientQueues(codeQueues, chooseModelledVersion(version), joinSettings(settings));
  const known = [...defined, ...codeQueues.map(({ fields }) => fields)];
  const bound = addCodeBindings({ ...read, queues: known }, codeQueues);
  const codeClients = application && listCodeClients(routePublishers(application, bound));
  const hasQueues = known.length > 0 || (found !== null && assumed === undefined);
  // A framework declares its queues without a type. With no code at all, only the cluster is put to the test.
  const hasClients = Boolean(
    codeClients?.consumers.length || codeClients?.publishers.length || application?.unread.length,
  );
  const standIn =
    !expectsQuorum && (!hasQuorum || hasClients || parts.hasClientCode || isMirrored) ? 'default' : 'quorum';
  const invented = assumed === undefined ? read.queues : [createStandIn(read, assumed.queue, standIn)];
  const definitions = {
    ...bound,
    queues: hasQueues ? known : invented,
    policies,
  };
  const hasNodes =
    assumed === undefined || parts.nodes.length > 0 || joinSettings(settings).some(isNodeSetting);
  const request: InitRequest = {
    definitions: selectQueues(definitions, queues),
    settings: [...joinSettings(settings), ...(permit === null ? [] : [permit.setting])],
    version,
    release:
      settings.find(({ release }) => release !== undefined)?.release ?? parseOldRelease(readRelease(found)),
    nodes: hasNodes ? parts.nodes : [assumed.node],
    set: set !== null && isDefaultImage && ofExport !== null ? removeImage(set) : set,
    memoryBytes: settings.find(({ memoryBytes }) => memoryBytes !== undefined)?.memoryBytes,
    flags,
    earlyQueues: new Set(parts.lateJoin ? defined : []),
    codeClients,
    failover: parts.failover,
    queueLocations: new Map(codeQueues.map(({ fields, location }) => [fields, location])),
    name: parts.name,
    sources: parts.files.map((input) => (input === '-' ? 'standard input' : path.basename(input))),
  };
  const write = (own: InitRequest) => ({ ...writeFirstScenario(own), fitted: own });
  const { origins, hasLoneReplicas, fitted, ...scenario } =
    version === null
      ? writeForOldestFit(definitions, request.settings, (series) =>
          write(
            series === DEFAULT_VERSION
              ? request
              : { ...request, version: parseVersion(series), isVersionInferred: true },
          ),
        )
      : write(request);
  const isReduced = request.definitions.queues.length < definitions.queues.length;
  const others = kubernetes?.others ?? [];
  return {
    ...scenario,
    writeCheck: (nodes, additions) =>
      writeFirstScenario({
        ...fitted,
        ...additions,
        definitions: isReduced ? fitted.definitions : addShovelDestinations(fitted.definitions, nodes),
        exportedRows: new Set(Object.values(read).flat()),
      }),
    isReduced,
    files: parts.files,
    hasConfiguration: settings.length > 0,
    set,
    settings: joinSettings(settings),
    exported: found,
    khepriLocation: locateKhepri(flags),
    namedFlags: flags.flatMap(({ names }) => names),
    strayBudget: kubernetes?.strayBudget ?? null,
    isVersionGuessed: version === null || isFloating || (isDefaultImage && ofExport === null),
    asksForMirrors: asksForMirrors(definitions, request.settings),
    warnings: [
      ...(kubernetes?.warnings ?? []),
      ...listRefusedSettings(joinSettings(settings), scenario.invalidSettings),
    ],
    zones,
    standIn: hasQueues || assumed === undefined ? null : invented[0]!,
    guesses: [
      ...describeUnreadConf(settings, chooseModelledVersion(version)),
      ...(parts.lateJoin && hasLoneReplicas ? [describeLateJoin(parts.lateJoin)] : []),
      ...(permit === null ? [] : [permit.guess]),
      ...listQueueGuesses(codeQueues),
      ...(codeClients ? describeOmittedClients(codeClients) : []),
      ...listGuesses({
        version,
        simulated: chooseModelledVersion(fitted.version ?? null),
        isDefaultImage: isDefaultImage && ofExport === null,
        isFloating,
        standIn: hasQueues ? null : standIn,
        hasNodes,
        queueUses: scenario.queueUses,
        refusedParts: scenario.refusedParts,
        origins,
        failover: parts.failover,
        settings: joinSettings(settings),
      }),
    ],
    notes: [
      ...separateNotes(settings),
      ...(set !== null && isSeparate(set)
        ? [
            `"${set.name}" has no peer discovery configured, so its pods are standalone nodes; this scenario treats them as a cluster`,
          ]
        : []),
      ...(set?.clustering === 'unknown' && set.replicas > 1 ? [`${set.name}: ${unknownClustering}`] : []),
      ...findZoneWeaknesses(zones ?? []).map(
        (weakness) =>
          `${formatWeakness(weakness)}. The simulation spreads pods across the zones of all worker nodes`,
      ),
      ...others.map(
        (name) => `the files define another cluster, "${name}", which is not part of this scenario`,
      ),
      ...(kubernetes?.unused ?? []).map((file) => `${file} was not used: it does not describe RabbitMQ pods`),
      ...new Set(dangers.map(({ remark = '' }) => remark)),
    ],
  };
}

function isQuorum(queue: DefinitionFields): boolean {
  return (queue['type'] ?? toMap(queue['arguments'])['x-queue-type']) === 'quorum';
}

function describeUnreadConf(settings: SettingsFiles['settings'], series: string): readonly Guess[] {
  const unread = listUnreadSettings(settings);
  if (unread.length === 0) return [];
  const keys = [...new Set(unread.map(({ key }) => key.split('.')[0]!))];
  const joined = unread.some(isNodeSetting) ? ', and that the nodes were joined in another way' : '';
  const entry = `no effect of ${quoteFew(keys, 'settings')}${joined}: ${describeAddition(CONF_FILE, series)}, and ${series} does not read it`;
  return [{ kind: 'refused', entry, sentence: `The scenario assumes ${entry}.` }];
}

function describeLateJoin(join: FindingLocation): Guess {
  const entry = 'one replica for each imported quorum queue or stream';
  const reason = `the nodes join (${citeLine(join)}) only after the definitions are imported`;
  return { kind: 'declarations', entry, sentence: `The scenario assumes ${entry}: ${reason}.` };
}

/** A policy that mirrors a queue of any name shows that the cluster is meant for classic queues. */
function wouldMirror(definitions: DefinitionLists, name: string, stated: VersionNumber | null): boolean {
  const version = getVersion(chooseModelledVersion(stated));
  const resolve = createDefinitionResolver(definitions, version);
  return version.mirrorsQueues && 'ha-mode' in resolve(createStandIn(definitions, name, 'default')).settings;
}

function createStandIn(
  { vhosts }: DefinitionLists,
  name: string,
  type: 'quorum' | 'default',
): DefinitionFields {
  const vhost = vhosts[0]?.['name'] ?? '/';
  return { name, vhost, durable: true, arguments: type === 'default' ? {} : { 'x-queue-type': type } };
}

/** A `rabbitmq.conf` beside the Compose file may join its services. */
function separateNotes(settings: SettingsFiles['settings']): readonly string[] {
  const services = settings.flatMap(({ separate = [] }) => separate);
  const beside = joinSettings(settings.filter(({ separate }) => separate === undefined));
  if (services.length < 2 || beside.some(({ key }) => key.startsWith('cluster_formation.'))) return [];
  return [
    `nothing joins ${quoteFew(services, 'services')}, so they are separate brokers; this scenario treats them as a cluster`,
  ];
}

function removeImage(set: FoundSet): FoundSet {
  return { ...set, image: '', keys: set.keys.filter(({ key }) => key !== 'image') };
}

/** Refuses an export behind `--conf`, and settings behind `--definitions`. Throws UsageError. */
function refuseSwapped(definitions: string | null, conf: readonly string[]): void {
  const text = definitions === null ? '' : readText(definitions).trimStart();
  if (definitions !== null && /^(?:#|[a-z][\w.]*\s*[=:])/.test(text))
    throw new UsageError(
      `${definitions} is not a definitions export (expected JSON)`,
      `pass it as --conf ${definitions}`,
    );
  const exported = conf.find((each) =>
    /^\s*\{[^]*"(?:rabbit_version|rabbitmq_version)"\s*:/.test(readText(each)),
  );
  if (exported !== undefined)
    throw new UsageError(`${exported} is a definitions export`, `pass it as --definitions ${exported}`);
}

export const unknownClustering =
  'no peer discovery configuration found: include the ConfigMap that holds rabbitmq.conf';

/** A queue for a cluster whose manifests come without definitions. */
function guessDefinitions(hasQuorum: boolean): DefinitionsSource {
  const queue = {
    name: 'orders',
    vhost: '/',
    durable: true,
    arguments: hasQuorum ? { 'x-queue-type': 'quorum' } : {},
  };
  return { file: 'definitions', text: JSON.stringify({ queues: [queue] }) };
}

function readRelease(exported: DefinitionsSource | null): string {
  return /"rabbit(?:mq)?_version"\s*:\s*"([^"]*)"/.exec(exported?.text ?? '')?.[1] ?? '';
}

function selectQueues(definitions: DefinitionLists, pattern: string | null): DefinitionLists {
  if (pattern === null) return definitions;
  try {
    const compiled = compilePattern(pattern);
    const some = choose(definitions, (name) => compiled.matches(name), pattern);
    if (some.queues.length > 0 || definitions.queues.length === 0) return some;
    const names = definitions.queues.slice(0, 3).map((queue) => readTextField(queue, 'name'));
    throw new UsageError(
      `no queue matches --queues ${pattern}`,
      'the pattern is a regular expression, as in a policy; the file has ' +
        `${names.join(', ')}${definitions.queues.length > 3 ? ' ...' : ''}`,
    );
  } catch (error) {
    if (error instanceof PatternError) throw new UsageError(`--queues: ${error.message}`);
    throw error;
  }
}
