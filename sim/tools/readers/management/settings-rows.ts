/**
 * Writes the nodes and settings of a derived scenario: what the API shows, and from the cluster's files what it hides.
 */
import type { Data, DataMap } from '../../../scenario/text/document.ts';
import { getVersion } from '../../../catalog/versions/versions.ts';
import { listInitialFlags, supportsStore } from '../../../catalog/versions/feature-flags.ts';
import { parseVersion, parseOldRelease } from '../cluster/broker-version.ts';
import { translateSettings } from '../cluster/cluster-rows.ts';
import type { ConfSetting } from '../cluster/conf-file.ts';
import { DraftRow } from '../cluster/row.ts';
import { chooseModelledVersion } from '../cluster/write-scenario.ts';
import type { ClusterFacts, NodeFacts } from './facts.ts';
import { readNumber, readRows, type ManagementSnapshot, sum } from './snapshot.ts';
import { isLocator, isSimulated, computeStartingBacklog } from './topology-rows.ts';

export interface SettingsRows {
  /** `name`, `rabbitmq` and `nodes`, which the loader always accepts. */
  readonly head: DataMap;
  readonly top: readonly DraftRow[];
  readonly config: readonly DraftRow[];
  readonly advanced: readonly DraftRow[];
}

/** Roughly what a stored message needs beside its body. */
const STORED_OVERHEAD_BYTES = 400;
const DEFAULT_HEARTBEAT_SECONDS = 60;
const DEFAULT_CONSUMER_TIMEOUT_MS = 1_800_000;
/**
 * These describe how the real nodes find each other and load their definitions, which the derived scenario has already
 * done.
 */
const OF_FIRST_BOOT =
  /^(?:cluster_formation\.|cluster_name$|(?:management\.)?load_definitions$|definitions\.)/;

export function chooseSimulatedSeries(version: string): string {
  return chooseModelledVersion(parseVersion(version));
}

export function buildSettingsRows(
  snapshot: ManagementSnapshot,
  facts: ClusterFacts,
  settings: readonly ConfSetting[] | null,
): SettingsRows {
  const series = chooseSimulatedSeries(facts.version);
  const [common, ...ownLimits] = listLimits(facts.nodes);
  const observed = { ...common, ...inferClientSettings(snapshot, facts) };
  const toKeyPrefix = (key: string): string => key.replace(/\.(?:relative|absolute)$/, '');
  const shown = new Set([observed, ...ownLimits].flatMap((each) => Object.keys(each)).map(toKeyPrefix));
  const ofFiles = translateSettings(
    (settings ?? []).filter(
      ({ key }) => !shown.has(toKeyPrefix(key)) && !OF_FIRST_BOOT.test(key) && !isLocator(key),
    ),
    parseVersion(facts.version),
  );
  const ticktime = facts.nodes.find((node) => node.netTicktimeSeconds !== null)?.netTicktimeSeconds ?? null;
  const top = {
    ...(ticktime !== null && { net_ticktime: `${ticktime}s` }),
    ...buildVersionKeys(snapshot, facts, series),
    ...describeDisks(facts),
  };
  const isStated = ({ settingKey: key }: DraftRow): boolean =>
    key === 'net_ticktime' ? settings !== null && ticktime === null : facts.partitionHandling !== null;
  const toRows = (keys: DataMap, indent = ''): DraftRow[] =>
    Object.entries(keys).map(([key, value]) => DraftRow.setting(key, value, indent));
  return {
    head: {
      name: facts.name.slice(0, 200),
      rabbitmq: parseOldRelease(facts.version) ?? series,
      nodes: facts.nodes.map((node, index) => buildNodeRow(node, series, ownLimits[index] ?? {}, ticktime)),
    },
    top: [...toRows(top), ...ofFiles.top.filter(isStated)],
    config: [...toRows(observed, '  '), ...ofFiles.config],
    advanced: ofFiles.advanced,
  };
}

function buildNodeRow(
  { name, version, netTicktimeSeconds }: NodeFacts,
  series: string,
  config: DataMap,
  usualTicktimeSeconds: number | null,
): Data {
  const own = version === null || parseVersion(version) === null ? series : chooseSimulatedSeries(version);
  const keys = {
    ...(own !== series && { rabbitmq: own }),
    ...(Object.keys(config).length > 0 && { config }),
    ...(netTicktimeSeconds !== null &&
      netTicktimeSeconds !== usualTicktimeSeconds && { net_ticktime: `${netTicktimeSeconds}s` }),
  };
  return Object.keys(keys).length === 0 ? name : { name, ...keys };
}

/** The limits of the first node that shows any, and then for each node those that differ. */
function listLimits(nodes: readonly NodeFacts[]): readonly DataMap[] {
  const limits = nodes.map(({ memoryBytes, diskBytes }): DataMap => ({
    ...(memoryBytes !== null && { 'vm_memory_high_watermark.absolute': Math.round(memoryBytes.limit) }),
    ...(diskBytes !== null &&
      diskBytes.limit > 0 && { 'disk_free_limit.absolute': Math.round(diskBytes.limit) }),
  }));
  const common = limits.find((each) => Object.keys(each).length > 0) ?? {};
  const differing = (own: DataMap): DataMap =>
    Object.fromEntries(Object.entries(own).filter(([key, value]) => common[key] !== value));
  return [common, ...limits.map(differing)];
}

/** A disk that is already in alarm is left unlimited: it would block every publisher before any failure. */
function describeDisks({ nodes, queues }: ClusterFacts): DataMap {
  const disks = nodes.flatMap(({ name, diskBytes }) => {
    if (diskBytes === null || diskBytes.free <= diskBytes.limit) return [];
    // In a scenario, `free` is the space before the backlog is stored.
    const backlogBytes = sum(
      queues.filter((queue) => isSimulated(queue) && queue.replicas.includes(name)),
      (queue) => computeStartingBacklog(queue) * ((queue.bodyBytes ?? 0) + STORED_OVERHEAD_BYTES),
    );
    return [[name, { free: `${Math.ceil((diskBytes.free + backlogBytes) / 1_000_000)}MB` }] as const];
  });
  return disks.length === 0 ? {} : { disks: Object.fromEntries(disks) };
}

function buildVersionKeys(
  snapshot: ManagementSnapshot,
  { metadataStore }: ClusterFacts,
  series: string,
): DataMap {
  const version = getVersion(series);
  const flags = readRows(snapshot['feature-flags']) ?? [];
  const disabled = new Set(flags.filter((row) => row['state'] === 'disabled').map((row) => row['name']));
  const usual = listInitialFlags({ ...version, metadataStore: metadataStore ?? version.metadataStore });
  const enabled = usual.filter((name) => !disabled.has(name));
  const knowsKhepri = supportsStore(version, 'khepri');
  return {
    ...(metadataStore !== null && knowsKhepri && { metadata_store: metadataStore }),
    ...(enabled.length < usual.length && { feature_flags: enabled }),
  };
}

function inferClientSettings(snapshot: ManagementSnapshot, { clients, queues }: ClusterFacts): DataMap {
  // The API shows the negotiated heartbeat. With 0 on the broker's side, each client gets the value that it requests.
  const needsOwnHeartbeat = clients.some(
    ({ heartbeatSeconds: seconds }) =>
      seconds !== null && (seconds === 0 || seconds > DEFAULT_HEARTBEAT_SECONDS),
  );
  const timeouts = new Set(
    (readRows(snapshot.consumers) ?? []).flatMap((row) => readNumber(row, 'consumer_timeout') ?? []),
  );
  const [timeoutMs = DEFAULT_CONSUMER_TIMEOUT_MS] = timeouts;
  const isBrokerWide = timeouts.size === 1 && !queues.some(({ settings }) => 'consumer-timeout' in settings);
  return {
    ...(needsOwnHeartbeat && { heartbeat: 0 }),
    ...(isBrokerWide && timeoutMs !== DEFAULT_CONSUMER_TIMEOUT_MS && { consumer_timeout: timeoutMs }),
  };
}
