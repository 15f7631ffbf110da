/** Builds what holds for a whole cluster: its version, metadata store, partition handling, limits and timings. */
import type { ScenarioLimits, PartitionHandling, Timings } from '../model.ts';
import type { NodeSpec } from '../model-parts.ts';
import type { Written } from '../schema/scenario.ts';
import { onStore, getVersion, type Version } from '../../catalog/versions/versions.ts';
import { supportsStore } from '../../catalog/versions/feature-flags.ts';
import { SECOND_US } from '../../time.ts';
import { chooseMetadataStore } from '../predictions/metadata-store.ts';
import type { Checker } from '../checks/checker.ts';
import { listNodes, findWrittenSet } from './written-nodes.ts';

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
