/** Finds what a snapshot does not show, so that missing data never looks like a healthy cluster. */
import { type Data, type DataMap, isDataMap, readField } from '../../../scenario/text/document.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import {
  chooseVerb,
  formatCounted,
  formatNounWithNames,
  formatNumber,
  listFew,
  quote,
} from '../../../text/phrases.ts';
import { quoteShellWord } from '../../../scenario/text/shell-words.ts';
import type { ClusterFacts, SnapshotRemark } from './facts.ts';
import {
  readNumber,
  type ReplyName,
  readRows,
  readSampledRows,
  type ManagementSnapshot,
  readText,
  readTexts,
  readVhost,
  UNKNOWN_TO_BROKER,
} from './snapshot.ts';

/** The totals and the lists are from different moments, so this share of objects may come and go between them. */
const CHURN_SHARE = 0.1;

/** The command replaces all tags, so it repeats those that the user has. */
export function formatMonitoringHint(user: string, tags: readonly string[] = []): string {
  const words = [user, ...tags, 'monitoring'].map(quoteShellWord);
  return `give it the monitoring tag: rabbitmqctl set_user_tags ${words.join(' ')}`;
}

/** The command for the first of these virtual hosts. A snapshot without `whoami` does not name the user. */
function formatPermissionCommand(
  { whoami }: ManagementSnapshot,
  [vhost = 'VHOST', ...others]: readonly string[],
): string {
  const names = [vhost, readText(whoami, 'name') ?? 'USER'].map(quoteShellWord).join(' ');
  const rest = others.length === 0 ? '' : ` (repeat for ${formatNounWithNames('virtual host', others)})`;
  return `rabbitmqctl set_permissions -p ${names} '^$' '^$' '^$'${rest}`;
}

export function isOverview(reply: Data | undefined): reply is DataMap {
  return isDataMap(reply) && /^v?\d+\.\d+/.test(readVersion(reply));
}

export function readVersion(overview: DataMap): string {
  return readText(overview, 'rabbitmq_version') ?? readText(overview, 'management_version') ?? '';
}

/** Without the tag, even the totals cover only the user's own objects. Throws UsageError. */
export function checkMonitoringTag(whoami: Data | undefined): void {
  if (readField(whoami, 'tags') === undefined) return;
  // Older versions join the tags with commas.
  const tags = readText(whoami, 'tags')?.split(',') ?? readTexts(whoami, 'tags');
  if (tags.some((tag) => ['monitoring', 'administrator'].includes(tag.trim()))) return;
  const user = readText(whoami, 'name') ?? '';
  throw new UsageError(
    `user ${quote(user)} cannot see the nodes or other users' connections`,
    formatMonitoringHint(user, tags.map((tag) => tag.trim()).filter(Boolean)),
  );
}

/** Throws UsageError if the cluster has queues, but none is visible. */
export function checkQueuesVisible(snapshot: ManagementSnapshot): void {
  const queues = readSampledRows(snapshot, 'queues');
  if (queues === null)
    throw new UsageError(
      `the list of queues is missing from the replies of the management API${describeFailure(snapshot, 'queues')}`,
    );
  const total = readTotal(snapshot, 'queues');
  const vhosts = (readRows(snapshot.vhosts) ?? []).flatMap((row) => readText(row, 'name') ?? []);
  if (queues.length === 0 && total > 0)
    throw new UsageError(
      `the cluster has ${formatCounted(total, 'queue')}, but this user has no permission to see any`,
      `an empty permission in each virtual host is enough: ${formatPermissionCommand(snapshot, vhosts)}`,
    );
}

export function findGaps(snapshot: ManagementSnapshot, facts: ClusterFacts): readonly SnapshotRemark[] {
  return [
    ...findQueueGaps(snapshot, facts),
    ...findStatisticsGaps(snapshot, facts),
    ...findMissingLists(snapshot),
    ...findFailedLists(snapshot),
    ...findNodeGaps(facts),
    ...findClientGaps(facts),
  ];
}

function createEssentialRemark(kind: string, message: string): SnapshotRemark {
  return { kind, message, essential: true };
}

function readTotal({ overview }: ManagementSnapshot, objects: string): number {
  return readNumber(readField(overview, 'object_totals'), objects) ?? 0;
}

function findQueueGaps(
  snapshot: ManagementSnapshot,
  { queues, exchanges, vhosts }: ClusterFacts,
): readonly SnapshotRemark[] {
  if (queues.length === 0)
    return [
      createEssentialRemark(
        'no_queues',
        'The cluster has no queues, so there was nothing to test failures on.',
      ),
    ];
  // A visible virtual host lists at least its default exchange.
  const visible = new Set([...queues, ...(exchanges ?? [])].map(({ vhost }) => vhost));
  const hidden = vhosts.map(({ name }) => name).filter((name) => !visible.has(name));
  const total = readTotal(snapshot, 'queues');
  const missing = total - queues.length;
  const isInUse = (row: DataMap): boolean => hidden.includes(readVhost(row));
  if (hidden.length > 0 && (missing > 0 || total === 0 || readRows(snapshot.connections)?.some(isInUse)))
    return [
      createEssentialRemark(
        'hidden_vhosts',
        `The queues of ${formatNounWithNames('virtual host', hidden)} were not checked, because this user has no permission there. An empty permission is enough: ${formatPermissionCommand(snapshot, hidden)}`,
      ),
    ];
  if (missing <= 0) return [];
  const message = `The API listed only ${formatNumber(queues.length)} of the cluster's ${formatCounted(total, 'queue')}. The others were not checked.`;
  const comeAndGo = queues.filter(({ exclusive, autoDelete }) => exclusive || autoDelete).length;
  return [{ kind: 'missing_queues', message, ...(missing > CHURN_SHARE * comeAndGo && { essential: true }) }];
}

function findStatisticsGaps(
  snapshot: ManagementSnapshot,
  { queues }: ClusterFacts,
): readonly SnapshotRemark[] {
  if (readField(snapshot.overview, 'disable_stats') === true)
    return [
      createEssentialRemark(
        'statistics_disabled',
        'Clients, message rates and resource usage were not checked, because management statistics are disabled (management.disable_stats or management_agent.disable_metrics_collector).',
      ),
    ];
  const gaps: SnapshotRemark[] = [];
  if (readField(snapshot.overview, 'rates_mode') === 'none')
    gaps.push(
      createEssentialRemark(
        'rates_disabled',
        'Publishers, message rates and queue growth were not checked, because management.rates_mode is none.',
      ),
    );
  const unmeasured = queues.filter(({ backlog, exclusive }) => backlog === null && !exclusive);
  if (unmeasured.length > 0) {
    const queuesText = formatNounWithNames(
      'queue',
      unmeasured.map(({ name }) => name),
    );
    gaps.push(
      createEssentialRemark(
        'queue_statistics',
        `The API has no statistics for ${queuesText}, so backlog and rates were not checked there. This happens while a queue is down, and for a few seconds after it was declared.`,
      ),
    );
  }
  return gaps;
}

const LISTS: readonly (readonly [list: ReplyName, unchecked: string, isOfStatistics?: true])[] = [
  ['nodes', 'alarms, partitions and resource limits'],
  ['exchanges', 'routing and dead-lettering'],
  ['bindings', 'routing and dead-lettering'],
  ['policies', 'mirroring and queue limits'],
  ['connections', 'heartbeats and client libraries', true],
  ['channels', 'publishers and their confirms', true],
  ['consumers', 'acknowledgements and prefetch', true],
];

/** The reason in parentheses, after a space; empty if none was recorded. */
function describeFailure({ failures }: ManagementSnapshot, list: ReplyName): string {
  const reason = readText(failures, list);
  return reason === null ? '' : ` (${reason})`;
}

/** A snapshot or an older broker may lack these lists, so only a failed request counts. */
const LATER_LISTS: readonly (readonly [list: ReplyName, unchecked: string, isEssential: boolean])[] = [
  ['vhosts', 'stopped and hidden virtual hosts', true],
  ['operator-policies', 'the mirroring and the limits that they set', true],
  ['deprecated-features/used', 'deprecated features', false],
];

function findFailedLists(snapshot: ManagementSnapshot): readonly SnapshotRemark[] {
  return LATER_LISTS.flatMap(([list, unchecked, isEssential]) => {
    const reason = readText(snapshot.failures, list);
    if (reason === null || (list !== 'vhosts' && UNKNOWN_TO_BROKER.has(reason))) return [];
    const kind = `missing_${list.replaceAll(/[-/]/g, '_')}`;
    const message = `The list of ${list} was not available (${reason}), so ${unchecked} were not checked.`;
    return isEssential ? createEssentialRemark(kind, message) : { kind, message };
  });
}

function findMissingLists(snapshot: ManagementSnapshot): readonly SnapshotRemark[] {
  const hasStatistics = readField(snapshot.overview, 'disable_stats') !== true;
  return LISTS.flatMap(([list, unchecked, isOfStatistics]) => {
    if (isOfStatistics && !hasStatistics) return [];
    const rows = readRows(snapshot[list]);
    const kind = `missing_${list}`;
    // A cluster always has a node, and each queue has a binding to the default exchange.
    const cannotBeEmpty =
      list === 'nodes' || (!isOfStatistics && list !== 'policies' && readTotal(snapshot, 'queues') > 0);
    if (rows === null || (rows.length === 0 && cannotBeEmpty))
      return [
        createEssentialRemark(
          kind,
          `The list of ${list} was not available${describeFailure(snapshot, list)}, so ${unchecked} were not checked.`,
        ),
      ];
    const total = isOfStatistics ? readTotal(snapshot, list) : 0;
    const comeAndGo = rows.length === 0 ? 0 : Math.max(2, CHURN_SHARE * total);
    if (total - rows.length <= comeAndGo) return [];
    return [
      createEssentialRemark(
        kind,
        `The API listed only ${formatNumber(rows.length)} of the cluster's ${formatNumber(total)} ${list}, so ${unchecked} were not fully checked.`,
      ),
    ];
  });
}

function findNodeGaps({ nodes, disabledFeatureFlags }: ClusterFacts): readonly SnapshotRemark[] {
  const gaps: SnapshotRemark[] = [];
  const stopped = nodes.filter(({ running }) => !running).map(({ name }) => name);
  if (stopped.length > 0)
    gaps.push(
      createEssentialRemark(
        'stopped_nodes',
        `The resources and usual clients of ${listFew(stopped, 'nodes')} were not checked, because ${chooseVerb(stopped, 'it is', 'they are')} not running. The simulation starts with every node running.`,
      ),
    );
  if (nodes.some(({ plugins }) => plugins.some((plugin) => /^rabbitmq_(?:shovel|federation)/.test(plugin))))
    gaps.push({
      kind: 'links',
      message: 'Shovel and federation settings were not checked: a monitoring user cannot read them.',
    });
  if (disabledFeatureFlags === null)
    gaps.push({
      kind: 'feature_flags',
      message: 'Feature flags were not checked: the API did not show them to this user.',
    });
  return gaps;
}

function findClientGaps({ connections, rates }: ClusterFacts): readonly SnapshotRemark[] {
  if (connections.length === 0 && rates !== null)
    return [
      {
        kind: 'no_clients',
        message:
          'No client was connected, so confirms, acknowledgements, prefetch and heartbeats were not checked.',
      },
    ];
  const foreign = connections.filter(({ protocol }) => protocol !== null && !protocol.includes('0-9'));
  if (foreign.length === 0) return [];
  const protocols = [...new Set(foreign.map(({ protocol }) => protocol ?? ''))].toSorted();
  return [
    {
      kind: 'other_protocols',
      message: `Only AMQP 0-9-1 clients are modelled, so the settings of ${formatCounted(foreign.length, 'connection')} (${protocols.join(', ')}) were not checked.`,
    },
  ];
}
