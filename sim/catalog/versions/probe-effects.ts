/**
 * When the commands and pages that probes and proxies use fail, by release. `check` predicts a probe from this table,
 * and `run` executes it by the same rows. They follow the modules of `rabbitmq_cli` and `rabbit_mgmt_dispatcher`.
 */
import { CLI_COMMANDS, type CliTool } from './cli-commands.ts';
import { hasClusterSizePage, isFromRelease } from './in-kubernetes.ts';
import { findLacking } from './old-releases/additions.ts';
import { PROMETHEUS_PORTS } from './ports.ts';

/** `alarm` means an alarm on any node. `partition` means one that the probed node itself has noticed. */
export type ProbedCondition = 'local_alarm' | 'alarm' | 'partition' | 'maintenance';

export interface ProbeEffect {
  /** What must run on the node. */
  readonly needs: 'nothing' | 'vm' | 'application';
  /** The release has no such command or page, so the check always fails. */
  readonly isMissing?: true;
  /** It waits for the application, instead of failing at once. */
  readonly awaitsBoot?: true;
  readonly failsOn?: readonly ProbedCondition[];
  /** It can fail on a healthy node because another node is down. */
  readonly dependsOnPeers?: true;
  /** It first asks every connected member whether it runs, and so waits for a silent one (CLI-41). */
  readonly asksPeers?: true;
  /** It passes once the cluster has its target number of members (KB-44). */
  readonly countsMembers?: true;
  /** For a page: the command of `rabbitmq-diagnostics` that makes the same check. */
  readonly command?: string;
  /** What else can make it fail on a real node, as the object of "fails because of". */
  readonly unmodelled?: string;
}

interface ProbeRow extends Partial<Omit<ProbeEffect, 'asksPeers'>> {
  readonly asksPeersIn?: { readonly since: string; readonly before?: string };
  readonly since?: string;
  readonly removedIn?: string;
  /** From this release on, it only needs the application, and checks nothing else. */
  readonly idleSince?: string;
}

const NEEDS_APPLICATION: ProbeEffect = { needs: 'application' };
const MISSING: ProbeEffect = { ...NEEDS_APPLICATION, isMissing: true };

const OLD_HEALTH_CHECK: ProbeRow = { failsOn: ['alarm', 'partition'] };
const CERTIFICATES: ProbeRow = { unmodelled: 'certificates that expire' };
const LEADERLESS_QUEUES: ProbeRow = { dependsOnPeers: true, unmodelled: 'queues without a leader' };
const CONNECTION_LIMIT: ProbeRow = { since: '4.1.1', unmodelled: 'the connection limit' };

/** The rows of the commands. A key lists one or more names. A command without a row only needs the application. */
const COMMANDS = indexRows({
  [`autocomplete decode encode hash_password help list_ciphers list_hashes version directories list
    erlang_cookie_sources`]: { needs: 'nothing' },
  [`ping is_booting is_running environment erlang_version server_version erlang_cookie_hash certificates
    cipher_suites command_line_arguments list_network_interfaces log_location log_tail resolver_info
    start_app stop_app stop shutdown force_gc`]: { needs: 'vm' },
  'await_startup wait': { awaitsBoot: true },
  check_alarms: { failsOn: ['alarm'] },
  check_local_alarms: { failsOn: ['local_alarm'], idleSince: '4.3' },
  node_health_check: { ...OLD_HEALTH_CHECK, idleSince: '3.13' },
  'await_online_nodes await_online_quorum_plus_one check_if_node_is_quorum_critical cluster_status list_queues':
    {
      dependsOnPeers: true,
    },
  await_online_synchronized_mirror: { dependsOnPeers: true, removedIn: '4.0' },
  check_if_node_is_mirror_sync_critical: { dependsOnPeers: true, idleSince: '4.0' },
  has_reached_target_cluster_size: { countsMembers: true, since: '4.2.4' },
  'check_if_metadata_store_is_initialized check_if_metadata_store_is_initialized_with_data': {
    since: '4.0.6',
  },
  check_for_quorum_queues_without_an_elected_leader: { ...LEADERLESS_QUEUES, since: '4.0.8' },
  check_if_new_quorum_queue_replicas_have_finished_initial_sync: {
    since: '3.13',
    unmodelled: 'replicas that catch up',
  },
  check_if_any_deprecated_features_are_used: { since: '3.13', unmodelled: 'deprecated features' },
  check_if_cluster_has_classic_queue_mirroring_policy: { unmodelled: 'mirroring policies' },
  check_certificate_expiration: { ...CERTIFICATES, needs: 'vm' },
  authenticate_user: { unmodelled: 'a wrong password' },
  is_enabled: { needs: 'nothing', unmodelled: 'a disabled plugin' },
  resolve_hostname: { needs: 'vm', unmodelled: 'an unknown host name' },
  'eval eval_file exec': { needs: 'vm', unmodelled: 'its expression' },
  'consume_event_stream log_tail_stream observer remote_shell': { needs: 'vm', unmodelled: 'never ending' },
});

const HEALTH_CHECKS = '/api/health/checks/';
const OLD_HEALTH_PAGE = '/api/healthchecks/node';
const HEALTH_CHECKS_SINCE = '3.8.10';

/** By the first part of the path after `HEALTH_CHECKS`. */
const HEALTH_PAGES = indexRows({
  alarms: { failsOn: ['alarm'] },
  'local-alarms': { failsOn: ['local_alarm'] },
  'virtual-hosts': {},
  'port-listener': { command: 'check_port_listener', asksPeersIn: { since: '3.11' } },
  'protocol-listener': {
    command: 'check_protocol_listener',
    asksPeersIn: { since: '3.11', before: '4.1.1' },
  },
  'certificate-expiration': CERTIFICATES,
  'node-is-quorum-critical': { dependsOnPeers: true, command: 'check_if_node_is_quorum_critical' },
  'node-is-mirror-sync-critical': {
    dependsOnPeers: true,
    command: 'check_if_node_is_mirror_sync_critical',
    removedIn: '4.0',
  },
  'metadata-store': { since: '4.0.6' },
  'quorum-queues-without-elected-leaders': { ...LEADERLESS_QUEUES, since: '4.1' },
  'is-in-service': { failsOn: ['maintenance'], since: '4.1.1' },
  'below-node-connection-limit': CONNECTION_LIMIT,
  'ready-to-serve-clients': { ...CONNECTION_LIMIT, failsOn: ['maintenance'] },
  // This row has no `since`, because `hasClusterSizePage` decides which releases have the page.
  'reached-target-cluster-size': { countsMembers: true },
});

/** By the start of the path. Any other page only needs the application. */
const OTHER_PAGES = indexRows({
  [OLD_HEALTH_PAGE]: OLD_HEALTH_CHECK,
  '/api/aliveness-test': { dependsOnPeers: true, unmodelled: 'its test queue', idleSince: '4.1' },
});

/** The path of each page that has a row. */
export const PROBE_PAGES: readonly string[] = [
  ...[...HEALTH_PAGES.keys()].map((name) => HEALTH_CHECKS + name),
  ...OTHER_PAGES.keys(),
];

function indexRows(rows: Readonly<Record<string, ProbeRow>>): ReadonlyMap<string, ProbeRow> {
  return new Map(
    Object.entries(rows).flatMap(([names, row]) => names.split(/\s+/).map((name) => [name, row] as const)),
  );
}

/** Returns the effect of a row in this release. A series such as 4.1 counts as its latest patch release. */
function resolveRow(
  { since, removedIn, idleSince, asksPeersIn, ...effect }: ProbeRow,
  release: string,
): ProbeEffect {
  const hasCome = (first: string | undefined): boolean =>
    first !== undefined && isFromRelease(release, first) !== false;
  if ((since !== undefined && !hasCome(since)) || hasCome(removedIn)) return MISSING;
  if (hasCome(idleSince)) return NEEDS_APPLICATION;
  const asksPeers = hasCome(asksPeersIn?.since) && !hasCome(asksPeersIn?.before);
  return { ...NEEDS_APPLICATION, ...effect, ...(asksPeers && { asksPeers }) };
}

const NAMES_BY_TOOL = new Map(
  Object.entries(CLI_COMMANDS).map(([tool, table]) => [
    tool,
    new Set(Object.values(table).join(' ').split(/\s+/)),
  ]),
);

/** Returns when a command fails in `release`, which is a series or a patch release. */
export function findCommandEffect(tool: CliTool, name: string, release: string): ProbeEffect {
  const lacking = findLacking(release, `${tool} ${name}`) ?? findLacking(release, tool);
  if (!NAMES_BY_TOOL.get(tool)!.has(name) || lacking !== undefined) return MISSING;
  return resolveRow(COMMANDS.get(name) ?? {}, release);
}

/** Returns when an HTTP page fails. `argument` is what follows the name of a health check, such as its port. */
export function findPageEffect(path: string, release: string): ProbeEffect & { readonly argument?: string } {
  if (!path.startsWith(HEALTH_CHECKS))
    return resolveRow([...OTHER_PAGES].find(([start]) => path.startsWith(start))?.[1] ?? {}, release);
  const [name = '', argument = ''] = path.slice(HEALTH_CHECKS.length).replace(/\?.*/, '').split('/');
  const row = HEALTH_PAGES.get(name);
  return row === undefined
    ? MISSING
    : { ...resolveRow({ since: HEALTH_CHECKS_SINCE, ...row }, release), argument };
}

export interface HttpRequest {
  readonly method: string;
  readonly path: string;
  /** True if it has an `Authorization` header. */
  readonly hasCredentials: boolean;
}

export const HTTP_STATUS = { ok: 200, unauthorized: 401, notFound: 404, unavailable: 503 } as const;

/**
 * The status with which a running node answers without making a check (CLI-40). Null: it makes the check of the page,
 * and answers `ok` or `unavailable`.
 */
export function findFixedStatus(
  { method, path, hasCredentials }: HttpRequest,
  port: number,
  release: string,
): number | null {
  if (PROMETHEUS_PORTS.includes(port))
    return path.startsWith('/metrics') ? HTTP_STATUS.ok : HTTP_STATUS.notFound;
  if (method === 'OPTIONS' || !path.startsWith('/api/')) return HTTP_STATUS.ok;
  if (lacksPage(path, release)) return HTTP_STATUS.notFound;
  return hasCredentials || findPageEffect(path, release).countsMembers ? null : HTTP_STATUS.unauthorized;
}

/** True if the page works with queues, so that their state decides it in ways that are not modelled. */
export function dependsOnQueues(path: string, release: string): boolean {
  const { dependsOnPeers = false, unmodelled } = findPageEffect(path, release);
  return path.startsWith(OLD_HEALTH_PAGE) || (dependsOnPeers && unmodelled !== undefined);
}

/** Pages of the HTTP API that no probe asks, and that not every release has. */
const NEWER_PAGES: Readonly<Record<string, string>> = {
  '/api/queues/detailed': '3.13',
  '/api/deprecated-features/used': '3.13',
};

/** True if the HTTP API of a patch release answers 404 for a path that other releases serve. */
export function lacksPage(path: string, release: string): boolean {
  const since = NEWER_PAGES[path];
  if (since !== undefined) return isFromRelease(release, since) === false;
  const { isMissing = false, countsMembers = false } = findPageEffect(path, release);
  return isMissing || (countsMembers && hasClusterSizePage(release) === false);
}

/** The deprecated features whose use a release can detect: those with an `is_feature_used` callback. */
export function listDetectedFeatures(
  release: string,
): readonly ('classic_queue_mirroring' | 'transient_nonexcl_queues')[] {
  if (isFromRelease(release, '4.0') === false) return ['classic_queue_mirroring'];
  return isFromRelease(release, '4.0.4') === false ? [] : ['transient_nonexcl_queues'];
}
