/** Writes a first scenario of a real cluster, with a plausible load, one fault, and common expectations. */
import { findHeapShortage, MORE_HEAP } from '../../../inputs/heap-room.ts';
import { SCENARIO_CHARACTERS_MAX, toMap } from '../../../scenario/text/document.ts';
import { selectsKubernetesDiscovery } from '../../../scenario/build/config.ts';
import { formatFlowValue } from '../../../scenario/text/flow-text.ts';
import type { Problem } from '../../../scenario/problem.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import { DEFAULT_VERSION, getVersion, knownVersions } from '../../../catalog/versions/versions.ts';
import { formatNumber } from '../../../text/phrases.ts';
import { redactSetting } from './allowed-settings.ts';
import { translateSettings, type ClusterSettings } from './cluster-rows.ts';
import type { ConfSetting } from './conf-file.ts';
import { readTextField, type DefinitionLists, type DefinitionFields } from './definitions.ts';
import { ScenarioDraft, type DraftSection, type InvalidRow } from './draft.ts';
import type { FoundSet } from '../kubernetes/manifests/found-set.ts';
import { canBeSet, setHead, setRows } from './set-rows.ts';
import { createDefinitionResolver, guessQueueUses, isUntested, type QueueUse } from './queue-uses.ts';
import { DraftRow } from './row.ts';
import { parseVersion, type VersionNumber } from './broker-version.ts';
import { type ClientNodes, generateTraffic, type ClientOrigin, type FurtherMessage } from './traffic.ts';
import { isNodeSetting } from './yaml-settings.ts';
import { type FlagStatement, translateFlags } from './feature-flags.ts';
import type { CodeClients } from './code-clients.ts';
import { citeLine } from './guess.ts';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import { toLoadedSections } from './loaded-sections.ts';
import { listRefusedParts } from './refused-parts.ts';
import { type ClientFailover, toFailoverKeys } from '../failover-keys.ts';

const nodesMax = 24;
const nodePattern = /^[A-Za-z0-9_][A-Za-z0-9_.-]{0,99}$/;

/** What only the scenario of `init` needs, because it becomes a check. */
export interface CheckAdditions {
  /** With it, `expect` accepts nothing on the strength of a guess. */
  readonly isCheck?: true;
  readonly furtherMessages?: readonly FurtherMessage[];
  /** False for a binding that the scenario leaves out, so that no publisher may rely on it. */
  readonly hasBinding?: (binding: DefinitionFields) => boolean;
  /** The path by which the scenario can load the definitions. */
  readonly loadedFile?: string | undefined;
}

export interface InitRequest extends CheckAdditions {
  readonly definitions: DefinitionLists;
  /** The rows of `definitions` that `loadedFile` has. */
  readonly exportedRows?: ReadonlySet<DefinitionFields>;
  readonly settings: readonly ConfSetting[];
  /** Version of the brokers; null if no file gives it. */
  readonly version?: VersionNumber | null;
  /** True if no file gives `version`, which is then the oldest that accepts them. */
  readonly isVersionInferred?: boolean;
  /** Their patch release, if it is an old one. */
  readonly release?: string | undefined;
  /** Names of the nodes; empty: those in the settings. */
  readonly nodes: readonly string[];
  readonly name: string;
  /** Names of the input files, without their folders. */
  readonly sources: readonly string[];
  /** The StatefulSet whose pods are the nodes. Absent if the nodes are not pods, or were named explicitly. */
  readonly set?: FoundSet | null;
  /** The memory limit of the nodes' containers, if they are not pods. */
  readonly memoryBytes?: number | undefined;
  readonly flags?: readonly FlagStatement[];
  /** The queues that are declared while the first node is still alone. */
  readonly earlyQueues?: ReadonlySet<DefinitionFields>;
  readonly codeClients?: CodeClients | undefined;
  readonly failover?: ClientFailover | undefined;
  /** Where the application declares the queues that come from its code. */
  readonly queueLocations?: ReadonlyMap<DefinitionFields, FindingLocation>;
  /** The incident that the scenario repeats. Without one, the scenario gets a fault and expectations to begin with. */
  readonly incident?: ReplayedIncident;
}

export interface ReplayedIncident {
  /** Comment lines at the top, and the description. */
  readonly remarks: readonly string[];
  readonly description: string;
  /** The metadata store, if it is not that of a new cluster. */
  readonly store?: string;
  readonly chaos: readonly DefinitionFields[];
  readonly timings: DefinitionFields;
  /** The time at which clients stop. */
  readonly stop: string;
  readonly settle: string;
  /** The nodes on which the queues were led, in the order of the definitions. */
  readonly homes: readonly string[];
  /** The clients of the cluster; null: clients are invented that publish at `rate` together, in messages per second. */
  readonly clients: readonly DefinitionFields[] | null;
  readonly rate: number;
  readonly clientNodes: ClientNodes;
}

export interface FirstScenario {
  readonly text: string;
  /** The same scenario with `definitions: FILE`, if the request has such a file. It has not been loaded. */
  readonly loadingText: string | undefined;
  readonly invalidRows: readonly InvalidRow[];
  /** The number of settings that only a later version is known to have. */
  readonly newerSettings: number;
  /** The text without the guessed fault, the time to settle and the expectations. */
  readonly withoutGuessedFault: string;
  /** The number of rows that could not be imported from the files, and appear as comments. */
  readonly leftOut: number;
  /** Problems of settings that RabbitMQ itself refuses, by the keys of the settings. */
  readonly invalidSettings: ReadonlyMap<string, Problem>;
  readonly queueUses: readonly QueueUse[];
  /** The definitions, or their keys, that became comments because the broker or the simulator refuses them. */
  readonly refusedParts: readonly string[];
}

interface TopologySections {
  readonly sections: readonly DraftSection[];
  /** The rows that repeat `exportedRows`. */
  readonly repeated: ReadonlySet<DraftRow>;
  readonly origins: readonly ClientOrigin[];
  /** True if one of `earlyQueues` would otherwise be replicated. */
  readonly hasLoneReplicas: boolean;
}

/** Addresses by which pods find each other. A StatefulSet in a scenario needs none. */
const addressesOfPods = /^cluster_formation\.(?:k8s|dns)\./;

/** True for settings that a StatefulSet implies. */
function isImpliedByPods({ key, value }: ConfSetting): boolean {
  return addressesOfPods.test(key) || selectsKubernetesDiscovery(key, value);
}

/** Writes the scenario. Throws UsageError if the nodes are not known, or if the cluster is too large for one file. */
export function writeFirstScenario(
  request: InitRequest,
): FirstScenario & Omit<TopologySections, 'sections' | 'repeated'> {
  const isOfPods = request.nodes.length === 0 && (request.set ?? null) !== null;
  const settings = translateSettings(
    request.settings.filter((setting) => !isOfPods || !isImpliedByPods(setting)).map(redactSetting),
    request.version ?? null,
  );
  if (request.nodes.length === 0) checkListedNodes(request.settings, settings.nodes);
  const nodes = checkNodes(request.nodes.length > 0 ? request.nodes : settings.nodes);
  const set = request.nodes.length === 0 && request.set && canBeSet(request.set) ? request.set : null;
  const nodeOutsideSet =
    set && nodes.find((node) => node.replace(/-\d+$/, '') !== set.name || nodes.length > set.replicas);
  if (nodeOutsideSet && request.incident === undefined)
    throw new UsageError(
      `the configuration lists other nodes than the pods of "${set.name}"`,
      'name all nodes with --nodes',
    );
  // An unreachable node is detected after at most 1.25 times `net_ticktime`. A shorter partition would have no effect.
  const lastsS = Math.max(30, Math.ceil(settings.netTicktimeS * 1.5));
  const { incident, loadedFile, hasBinding = () => true } = request;
  const stop = incident?.stop ?? `${10 + lastsS + 20}s`;
  const clusterName = settings.clusterName ?? request.definitions.clusterName;
  const guessedUses = guessQueueUses(
    { ...request.definitions, bindings: request.definitions.bindings.filter(hasBinding) },
    getVersion(chooseModelledVersion(request.version ?? null)),
  );
  // An incident's queues get no invented backlog, or its loss would be blamed on the incident.
  const queueUses = incident === undefined ? guessedUses : guessedUses.map((use) => ({ ...use, backlog: 0 }));
  const { sections, repeated, ...topology } = buildSections(
    request,
    queueUses,
    { ...settings, clusterName },
    nodes,
    set,
    stop,
  );
  const draft = new ScenarioDraft(
    [
      ...formatHeader(clusterName ?? request.name, nodes, set !== null, request),
      ...(set === null ? [formatNodesLine(nodes, settings, request.version ?? null)] : setHead(set)),
    ],
    [
      ...(set === null ? [] : [{ key: null, continuesHead: true, rows: setRows(set), remarks: [] } as const]),
      ...buildFlagsSection(request),
      ...buildMemorySection(request.memoryBytes),
      ...sections,
    ],
    incident === undefined
      ? formatFooter(
          nodes,
          `${lastsS}s`,
          set !== null,
          request.isCheck !== true || hasKnownConfirms(topology.origins),
        )
      : [`settle: ${incident.settle}`],
  );
  if (draft.length > SCENARIO_CHARACTERS_MAX)
    throw new UsageError(
      `the scenario would be ${formatNumber(draft.length)} characters long, but the limit is ${formatNumber(SCENARIO_CHARACTERS_MAX)}`,
      'use --queues PATTERN to include only the matching queues and their related definitions',
    );
  const shortage = findHeapShortage(draft.withoutFoot);
  if (shortage !== null)
    throw new UsageError(
      `the scenario would be too large: ${shortage}`,
      `use --queues PATTERN, or ${MORE_HEAP}`,
    );
  const text = draft.settle();
  return {
    text,
    loadingText: loadedFile && draft.formatWith((all) => toLoadedSections(all, repeated, loadedFile)),
    invalidRows: draft.invalidRows,
    newerSettings: draft.newerSettings.size,
    withoutGuessedFault: draft.withoutFoot,
    leftOut: draft.leftOut,
    invalidSettings: draft.invalidSettings,
    queueUses,
    refusedParts: listRefusedParts(sections),
    ...topology,
  };
}

function buildFlagsSection({ flags = [], version = null, incident }: InitRequest): readonly DraftSection[] {
  const keys = Object.entries(
    incident?.store === undefined
      ? translateFlags(flags, getVersion(chooseModelledVersion(version)))
      : { metadata_store: incident.store },
  );
  const rows = keys.map(([key, value]) => DraftRow.setting(key, value));
  return rows.length === 0 ? [] : [{ key: null, remarks: [], rows }];
}

function buildMemorySection(bytes: number | undefined): readonly DraftSection[] {
  if (bytes === undefined) return [];
  const remark = "The container's limit. A node only knows it from total_memory_available_override_value.";
  return [
    {
      key: null,
      remarks: [remark],
      rows: [DraftRow.setting('memory_limit', `${Math.ceil(bytes / 1_048_576)}MiB`)],
    },
  ];
}

/** `names` are the short names of the nodes that the settings list, in the same order. */
function checkListedNodes(settings: readonly ConfSetting[], names: readonly string[]): void {
  const invalid = settings.filter(isNodeSetting)[names.findIndex((name) => !nodePattern.test(name))];
  if (invalid?.place === undefined) return;
  const { file, line, column } = invalid.place;
  throw new UsageError(
    `${file}:${line}:${column}: the value of ${invalid.key} is not a valid node name`,
    invalid.hint ?? 'write a name such as rabbit@mq1, or name the nodes with --nodes mq1,mq2,mq3',
  );
}

function checkNodes(nodes: readonly string[]): readonly string[] {
  const example = 'name them with --nodes rabbit1,rabbit2,rabbit3';
  if (nodes.length === 0) throw new UsageError('the files do not list the nodes of the cluster', example);
  if (nodes.length > nodesMax)
    throw new UsageError(`the cluster has ${nodes.length} nodes, but at most ${nodesMax} are supported`);
  for (const node of nodes)
    if (!nodePattern.test(node)) throw new UsageError(`"${node}" is not a valid node name`, example);
  if (new Set(nodes).size < nodes.length) throw new UsageError('duplicate node name', example);
  return nodes;
}

function formatHeader(
  name: string,
  nodes: readonly string[],
  arePods: boolean,
  { sources, version = null, isVersionInferred = version === null, release, incident }: InitRequest,
): readonly string[] {
  const about = incident?.description ?? `${describeFault(nodes, arePods)} while every queue is in use.`;
  const remarks = incident?.remarks.map((remark) => `# ${remark}`) ?? [
    `# Generated by watership init from ${sources.map(formatFlowValue).join(' and ')}. Comments list what is not modelled, and why.`,
    '# The workloads, the fault and the expectations are only a starting point: adjust them to your system.',
  ];
  return [
    ...remarks,
    `name: ${formatFlowValue(name.slice(0, 200))}`,
    `description: ${incident === undefined ? about : formatFlowValue(about)}`,
    formatVersionLine(version, isVersionInferred, release),
  ];
}

function describeFault([first = '', ...others]: readonly string[], arePods: boolean): string {
  if (arePods) return 'All pods are deleted';
  return others.length > 0
    ? `A network partition isolates node ${formatFlowValue(first)}`
    : 'The only node is killed';
}

function formatNodesLine(
  nodes: readonly string[],
  { versions, ownTicktimesS }: ClusterSettings,
  version: VersionNumber | null,
): string {
  const usual = chooseModelledVersion(version);
  const rows = nodes.map((node) => {
    const own = chooseModelledVersion(versions.get(node) ?? version);
    const ticktimeS = ownTicktimesS.get(node);
    const keys = {
      ...(own !== usual && { rabbitmq: own }),
      ...(ticktimeS !== undefined && { net_ticktime: `${ticktimeS}s` }),
    };
    return Object.keys(keys).length === 0 ? node : { name: node, ...keys };
  });
  return `nodes: ${formatFlowValue(rows)}`;
}

function formatVersionLine(version: VersionNumber | null, isInferred: boolean, release = ''): string {
  const series = chooseModelledVersion(version);
  return `rabbitmq: "${release.startsWith(`${series}.`) ? release : series}"${isInferred ? ' # assumed: no version was found in the files' : ''}`;
}

/** Returns the version that the scenario asks for: the nearest older one that is modelled, or else the oldest. */
export function chooseModelledVersion(version: VersionNumber | null): string {
  if (version === null) return DEFAULT_VERSION;
  return knownVersions.filter((each) => parseVersion(each)! <= version).at(-1) ?? knownVersions[0]!;
}

function buildSections(
  {
    definitions,
    exportedRows,
    furtherMessages,
    incident,
    codeClients,
    queueLocations,
    earlyQueues,
    failover,
    settings: conf,
    version = null,
  }: InitRequest,
  uses: readonly QueueUse[],
  settings: ClusterSettings,
  nodes: readonly string[],
  set: FoundSet | null,
  stop: string,
): TopologySections {
  const repeated = new Set<DraftRow>();
  const track = (fields: DefinitionFields, row: DraftRow): DraftRow => {
    if (exportedRows?.has(fields)) repeated.add(row);
    return row;
  };
  const rows = (list: readonly DefinitionFields[]): DraftRow[] =>
    list.map((fields) => track(fields, DraftRow.fromList(omitDefaults(fields))));
  const nodeType = conf.findLast(({ key }) => key === 'default_queue_type')?.value;
  const resolve = createDefinitionResolver(definitions, getVersion(chooseModelledVersion(version)), nodeType);
  const lone = definitions.queues.map((queue) =>
    earlyQueues?.has(queue) ? placeAlone(queue, resolve(queue).type, nodes[0]!) : null,
  );
  const queues = definitions.queues.map((queue, index) => {
    const use = uses[index]!;
    const row = DraftRow.fromList({
      ...omitDefaults(queue),
      ...(lone[index] ?? { declare_on: incident?.homes[index] ?? nodes[index % nodes.length] ?? '' }),
      ...(use.backlog > 0 && { backlog: use.backlog }),
    });
    const location = queueLocations?.get(queue);
    if (location !== undefined) row.remark(citeLine(location));
    if (incident === undefined && isUntested(use)) row.remark('not tested: this queue gets no messages');
    return track(queue, row);
  });
  // Clients connect to the Service in front of the pods, which has the name of the set.
  const hosts = set === null ? nodes : [set.name];
  const traffic = generateTraffic(definitions, queues, uses, hosts, stop, {
    rate: incident?.rate,
    clientNodes: incident?.clientNodes,
    codeClients,
    furtherMessages,
    limitFailover: failover && ((code) => toFailoverKeys(failover, nodes, code)),
  });
  const { publishers, consumers, invented, clients } = traffic;
  const own = incident?.clients?.map((client) => DraftRow.fromList(client)) ?? null;
  const section = (key: string | null, its: readonly DraftRow[], ...remarks: string[]): DraftSection => ({
    key,
    rows: its,
    remarks,
  });
  const sections = [
    section(null, settings.top),
    section('config', [
      ...(settings.clusterName === null
        ? []
        : [DraftRow.setting('cluster_name', settings.clusterName, '  ')]),
      ...settings.config,
    ]),
    section('advanced_config', settings.advanced),
    section(
      'vhosts',
      definitions.vhosts.map((vhost) =>
        track(vhost, buildVhostRow(omitDefaults(vhost), clients.get(readTextField(vhost, 'name')) ?? 0)),
      ),
    ),
    section(
      'users',
      rows([...definitions.users, ...invented.users]),
      'Passwords are omitted: simulated clients do not need them.',
      ...invented.users.map(
        (user) =>
          `User "${readTextField(user, 'name')}" was added because no existing user has the permissions that some clients need.`,
      ),
    ),
    section('permissions', rows([...definitions.permissions, ...invented.permissions])),
    section('topic_permissions', rows(definitions.topicPermissions)),
    section('policies', rows(definitions.policies)),
    section('operator_policies', rows(definitions.operatorPolicies)),
    section('parameters', rows(definitions.parameters)),
    section('exchanges', rows(definitions.exchanges)),
    section(
      'queues',
      queues,
      ...(incident === undefined
        ? [
            'Definitions do not record leader placement, so the queues are spread across the nodes round-robin.',
          ]
        : []),
    ),
    section('bindings', rows(definitions.bindings)),
    section('shovels', settings.shovels),
    section(null, [...settings.others, ...definitions.others], 'Not supported in scenarios:'),
    own === null
      ? section(
          'workloads',
          [...publishers, ...consumers],
          codeClients === undefined
            ? 'Rates, message sizes and prefetch counts are assumed.'
            : 'Rates, message sizes and routing are assumed.',
        )
      : section('workloads', own),
    ...(incident === undefined
      ? []
      : [
          section(null, [DraftRow.setting('timings', incident.timings)]),
          section('chaos', rows(incident.chaos)),
        ]),
  ];
  return {
    sections,
    repeated,
    origins: traffic.origins,
    hasLoneReplicas: lone.some((keys) => keys !== null),
  };
}

/** The keys that keep a replicated queue on one node; null for a classic queue. */
function placeAlone(queue: DefinitionFields, type: string, node: string): DefinitionFields | null {
  if (type === 'classic') return null;
  if (type === 'quorum') return { members: [node] };
  return { declare_on: node, arguments: { ...toMap(queue['arguments']), 'x-initial-cluster-size': 1 } };
}

/** Makes the row of a virtual host, without a `max-connections` that the generated clients would exceed. */
function buildVhostRow(vhost: DefinitionFields, clients: number): DraftRow {
  const { limits, ...others } = vhost;
  const { 'max-connections': max, ...rest } = toMap(limits);
  if (typeof max !== 'number' || max < 0 || max >= clients) return DraftRow.fromList(vhost);
  const row = DraftRow.fromList({ ...others, ...(Object.keys(rest).length > 0 && { limits: rest }) });
  row.remark(
    `skipped: max-connections: ${max} (each of the ${clients} clients below opens its own connection)`,
  );
  return row;
}

/** Order of fields as people write them. Exports have them in alphabetical order. */
const order = 'name component user vhost source type destination destination_type routing_key durable'.split(
  ' ',
);
const last = ['arguments', 'definition', 'value', 'limits'];

/** Returns the fields without defaults, in the order in which people write them. */
function omitDefaults(fields: DefinitionFields): DefinitionFields {
  const isDefault = (key: string, value: DefinitionFields[string]): boolean =>
    (key === 'vhost' && value === '/') ||
    (key === 'arguments' && typeof value === 'object' && value !== null && Object.keys(value).length === 0) ||
    (key === 'auto_delete' && value === false) ||
    (key === 'destination_type' && value === 'queue');
  const rank = ([key]: readonly [string, unknown]): number => {
    if (last.includes(key)) return order.length + 1 + last.indexOf(key);
    return order.includes(key) ? order.indexOf(key) : order.length;
  };
  const entries = Object.entries(fields).filter(([key, value]) => !isDefault(key, value));
  return Object.fromEntries(entries.toSorted((a, b) => rank(a) - rank(b)));
}

/** Time in which a cluster either starts after its pods were deleted, or shows that it never will. */
const restart = '480s';

function formatFaultRows([first = '', ...others]: readonly string[], lasts: string, arePods: boolean) {
  if (arePods) return ['  - { at: 10s, kubectl: "delete pod --all" }'];
  if (others.length > 0)
    return [`  - { at: 10s, partition: ${formatFlowValue([[first], others])}, for: ${lasts} }`];
  return [
    `  - { at: 10s, kill: ${formatFlowValue(first)} }`,
    `  - { at: ${lasts}, start: ${formatFlowValue(first)} }`,
  ];
}

const HEALTHY_ENDING =
  '  ends: healthy # every node is back in the cluster. If a fault never ends, write: degraded';
const GUARANTEE =
  '  guarantee: at_least_once # every message is processed, unless its publisher was told that it failed';

const UNCONFIRMED = '  unconfirmed: any # replace "any" with your limit, such as "< 50"';
const UNCONFIRMED_ONCE_KNOWN = [
  '  # Confirms are only assumed, and without them an unconfirmed message is lost. If your publishers use them, but',
  '  # do not republish ("republish_unconfirmed"), enable this line:',
  '  # unconfirmed: any',
];

/** Only the publishers that were found in code count, because the invented ones republish what is unconfirmed. */
function hasKnownConfirms(origins: readonly ClientOrigin[]): boolean {
  const found = origins.flatMap(({ role, code }) => (role === 'publisher' ? (code ?? []) : []));
  return found.length > 0 && !found.some(({ guessed }) => guessed.includes('confirms'));
}

function formatFooter(
  nodes: readonly string[],
  lasts: string,
  arePods: boolean,
  acceptsUnconfirmed: boolean,
): readonly string[] {
  return [
    '',
    'chaos:',
    ...formatFaultRows(nodes, lasts, arePods),
    ...(arePods ? [`settle: ${restart}`] : []),
    '',
    '# The outcome of a fault can depend on timing. Enable this line to make every run and test try ten seeds:',
    '# seeds: 10',
    '',
    'expect:',
    HEALTHY_ENDING,
    GUARANTEE,
    ...(acceptsUnconfirmed ? [UNCONFIRMED] : UNCONFIRMED_ONCE_KNOWN),
    '  # Other damage fails. Waits, duplicates and refusals pass unless you limit them, for example with outage: "< 3m".',
  ];
}
