/** Derives the scenario of a running cluster from a snapshot of its management API. */
import { SCENARIO_CHARACTERS_MAX, type DataMap, isDataMap } from '../../../scenario/text/document.ts';
import { formatFlowValue, formatKey } from '../../../scenario/text/flow-text.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { capitalise, formatCounted, formatNumber, quote } from '../../../text/phrases.ts';
import { toPrintable } from '../../../text/printable.ts';
import type { ConfSetting } from '../cluster/conf-file.ts';
import { ScenarioDraft } from '../cluster/draft.ts';
import { DraftRow } from '../cluster/row.ts';
import { listAssumptions, listUnsimulated } from './assumptions.ts';
import { readFacts } from './cluster-facts.ts';
import { checkMonitoringTag, checkQueuesVisible, findGaps, isOverview } from './coverage.ts';
import type { ClusterFacts, SnapshotRemark } from './facts.ts';
import { buildSettingsRows } from './settings-rows.ts';
import { type ManagementSnapshot, readText } from './snapshot.ts';
import { buildTopologyRows } from './topology-rows.ts';
import type { DerivedScenario, DerivedData, DerivedList } from './derived-data.ts';
import { buildWorkloads } from './workloads.ts';
import { findClientFailover } from '../client-failover.ts';
import { type ClientFailover, toFailoverKeys } from '../failover-keys.ts';
import type { ClusterAnswers } from '../cluster-answers.ts';

const NODES_MAX = 24;
const REASONS_SHOWN_MAX = 3;

/**
 * `settings` come from the cluster's configuration files; null if there are none. Unless they are complete, a missing
 * setting does not imply its default. Throws UsageError.
 */
export function deriveScenario(
  snapshot: ManagementSnapshot,
  settings: readonly ConfSetting[] | null = null,
  areComplete = true,
  answers: ClusterAnswers = {},
): DerivedScenario {
  if (!isOverview(snapshot.overview))
    throw new UsageError("the snapshot's overview.json is not a reply of RabbitMQ's management API");
  checkMonitoringTag(snapshot.whoami);
  checkQueuesVisible(snapshot);
  const stated = settings?.find(({ key }) => key === 'cluster_partition_handling')?.value;
  const handling = stated ?? (settings !== null && areComplete ? 'ignore' : null);
  const { facts: read, traffic } = readFacts(snapshot, handling);
  const nodes = read.nodes.map(({ name }) => name);
  if (nodes.length === 0) throw new UsageError('the replies of the management API name no node');
  if (nodes.length > NODES_MAX)
    throw new UsageError(`the cluster has ${nodes.length} nodes, but at most ${NODES_MAX} are supported`);

  const assumesLoad = read.queues.every(({ rates }) => (rates?.publish ?? 0) === 0);
  const wanted = buildWorkloads(traffic, nodes, assumesLoad);
  const failover = findClientFailover(answers, nodes.length);
  const { head, top, config, advanced } = buildSettingsRows(snapshot, read, settings);
  const lists = Object.entries({
    ...buildTopologyRows(snapshot, read),
    workloads: wanted.map(({ row }) => limitFailover(row, failover)),
  }).map(([key, rows]) => ({
    key: key as DerivedList,
    rows: rows.map((row) => DraftRow.fromList(row)),
    remarks: [],
  }));
  const draft = new ScenarioDraft(
    Object.entries(head).map(([key, value]) => `${formatKey(key)} ${formatFlowValue(value)}`),
    [
      { key: null, continuesHead: true, rows: top, remarks: [] },
      { key: 'config', rows: config, remarks: [] },
      { key: 'advanced_config', rows: advanced, remarks: [] },
      ...lists,
    ],
    [],
  );
  if (draft.length > SCENARIO_CHARACTERS_MAX)
    throw new UsageError(
      `the cluster is too large: its scenario would be ${formatNumber(draft.length)} characters long, but the limit is ${formatNumber(SCENARIO_CHARACTERS_MAX)}`,
      'use a user with permissions in only some virtual hosts',
    );
  const text = draft.settle();

  const data = {
    ...head,
    ...mergeSettings(top),
    ...(config.some((row) => row.isActive) && { config: mergeSettings(config) }),
    ...(advanced.some((row) => row.isActive) && { advanced_config: mergeSettings(advanced) }),
    ...Object.fromEntries(lists.map(({ key, rows }) => [key, selectAccepted(rows)])),
  } as DerivedData;
  const names = new Set(data.workloads.map((row) => row['name']));
  const workloads = wanted.filter(({ name }) => names.has(name));
  const ofClient = groupBy(workloads, ({ of }) => of);
  const facts: ClusterFacts = {
    ...read,
    partitionHandling: 'cluster_partition_handling' in data ? handling : null,
    clients: traffic
      .flatMap(({ clients }) => clients)
      .map((client) => ({
        ...client.facts,
        workloads: (ofClient.get(client) ?? []).map(({ name }) => name),
      })),
  };
  const assumed = listAssumptions(facts, workloads, assumesLoad, answers);
  const skipped = [
    ...findGaps(snapshot, facts),
    ...listUnsimulated(facts),
    ...lists.flatMap(({ key, rows }) => listRefusals(key, rows)),
  ];
  const comments = [
    'The twin of a running cluster, derived from its management API.',
    ...[...assumed, ...skipped].map(({ message }) => message),
  ];
  return {
    data,
    text: comments.map((comment) => `# ${toPrintable(comment)}\n`).join('') + text,
    workloads: workloads.map(({ row: _row, of: _of, ...workload }) => workload),
    facts,
    settings,
    assumed,
    skipped,
  };
}

/** A client with one address has that of its present node, which comes first. */
function limitFailover(workload: DataMap, failover: ClientFailover): DataMap {
  const limit = (keys: DataMap): DataMap => ({
    ...keys,
    ...toFailoverKeys(failover, keys['via'] as readonly string[], null),
  });
  return Object.fromEntries(
    Object.entries(workload).map(([key, value]) => [
      key,
      isDataMap(value) && 'via' in value ? limit(value) : value,
    ]),
  );
}

function selectAccepted(rows: readonly DraftRow[]): readonly DataMap[] {
  return rows.filter((row) => row.isActive).map((row) => row.data);
}

function mergeSettings(settings: readonly DraftRow[]): DataMap {
  return Object.fromEntries(selectAccepted(settings).flatMap((setting) => Object.entries(setting)));
}

const NOUNS: Readonly<Record<DerivedList, readonly [one: string, many?: string]>> = {
  vhosts: ['virtual host'],
  policies: ['policy', 'policies'],
  operator_policies: ['operator policy', 'operator policies'],
  exchanges: ['exchange'],
  queues: ['queue'],
  bindings: ['binding'],
  workloads: ['client'],
};

/** What the scenario format refused of one list. */
function listRefusals(list: DerivedList, rows: readonly DraftRow[]): readonly SnapshotRemark[] {
  const refused = rows.filter((row) => row.remarks.length > 0);
  if (refused.length === 0) return [];
  const reasons = refused.slice(0, REASONS_SHOWN_MAX).map(({ data, remarks }) => {
    const name = readText(data, 'name') ?? readText(data, 'destination') ?? '';
    return `${quote(name)} (${remarks.join('; ')})`;
  });
  const more = refused.length > reasons.length ? ', and more' : '';
  const subject = capitalise(formatCounted(refused.length, ...NOUNS[list]));
  const isEssential = list === 'queues' && refused.some((row) => !row.isActive);
  return [
    {
      kind: `unmodelled_${list}`,
      message: `${subject} could not be simulated in full: ${reasons.join(', ')}${more}.`,
      ...(isEssential && { essential: true }),
    },
  ];
}
