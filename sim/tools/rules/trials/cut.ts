/** A cut is a small scenario: the cluster, a few flows and one failure. It stays fast whatever the cluster's size. */
import { loadText } from '../../../scenario/load.ts';
import { type Change, tryIfValid } from '../../../fixes/edits/change.ts';
import { UNSET } from '../../../scenario/settings/setting.ts';
import { type DataMap, readYaml, toMap } from '../../../scenario/text/document.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { formatCounted, formatNumber, list, quote } from '../../../text/phrases.ts';
import { formatScenarioData } from '../../readers/management/format-scenario-data.ts';
import { type Cluster, type ClusterQueue, isInvented } from '../cluster/cluster.ts';
import type { TrialFailure } from './failures.ts';
import { type TrialFlow, hasBacklog, rotateNodes } from './flow.ts';
import { buildPolicyRows, buildQueueRow } from './queue-rows.ts';
import { SECOND_US } from '../../../time.ts';
import { TRANSIENT_PERMIT } from '../../readers/cluster/code-queues.ts';
import { hasRefusedQueue } from '../cluster/version-in-use.ts';
import { findOldRelease } from '../cluster/known-bugs.ts';

export interface Cut {
  readonly cluster: Cluster;
  /** True to run the nodes as Kubernetes pods. Otherwise they are plain hosts, which is much faster. */
  readonly onPods?: boolean;
  readonly flows: readonly TrialFlow[];
  readonly failure: TrialFailure;
  /** For how long publishers go on after the failure begins; by default until shortly after it has ended. */
  readonly publishingS?: number;
  /** The time that the cluster gets to recover at the end. */
  readonly settleS?: number;
  /** The most messages per second of one flow. By default, the length of the run decides. */
  readonly rateMax?: number;
}

/** Clients work steadily by then. */
export const FAILURE_AT_S = 5;
const AFTERMATH_S = 10;
const SETTLE_S = 60;
/** These bound the work of one run. */
const MESSAGES_MAX = 2_000;
export const BACKLOG_MAX = 5_000;
/** The rate of a queue that is idle, or whose traffic no source shows. */
const ASSUMED_RATE = 20;
/** A slower publisher might send nothing during a failure. */
const RATE_MIN = 1;

/** Throws ScenarioError if the cluster has a setting that no scenario accepts. */
export function buildScenario(cut: Cut): Scenario {
  return loadText('audit.yaml', formatCut(cut), { allowUnmodelled: true })[0]!;
}

/** The changes that turn the scenario of one cut into that of another. */
export function compareCuts(cut: Cut, other: Cut): readonly Change[] {
  const readData = (each: Cut): DataMap => toMap(readYaml('audit.yaml', formatCut(each)));
  const before = readData(cut);
  // A fix that needs a later release says so, and is tried on one.
  const after: DataMap = {
    ...readData(other),
    ...(needsLaterRelease(other) && { rabbitmq: other.cluster.version.name }),
  };
  return Object.keys({ ...before, ...after })
    .filter((key) => JSON.stringify(before[key]) !== JSON.stringify(after[key]))
    .map((path) => ({ path, value: after[path] ?? UNSET }));
}

function needsLaterRelease(cut: Cut): boolean {
  if (findOldRelease(cut.cluster) === undefined) return false;
  const scenario = tryIfValid(() => buildScenario(cut));
  return scenario === null || scenario.lacking !== undefined;
}

export function formatCut(cut: Cut, name = 'audit', comments: readonly string[] = []): string {
  const { cluster, flows, failure, onPods = false } = cut;
  const { rabbitmq, ...settings } = cluster.settings;
  const vhosts = [...new Set(flows.map(({ queue }) => queue.vhost))].filter((vhost) => vhost !== '/');
  const workloads = flows.flatMap((flow) => buildWorkloadRows(cut, flow));
  const addresses = new Set(
    workloads.flatMap((row) => Object.values(row).flatMap((keys) => toMap(keys)['via'] ?? [])),
  );
  const data: DataMap = {
    name,
    ...(rabbitmq !== undefined && { rabbitmq }),
    nodes: onPods ? cluster.pods!.written : cluster.nodes,
    ...settings,
    ...(hasRefusedQueue(cluster) && { config: { ...toMap(settings['config']), [TRANSIENT_PERMIT]: true } }),
    vhosts: vhosts.map((vhost) => ({ name: vhost })),
    policies: buildPolicyRows(flows),
    queues: flows.map((flow) => buildQueueRow(flow, cluster.nodes, BACKLOG_MAX)),
    proxies: cluster.proxies.filter((proxy) => addresses.has(proxy['name']!)),
    workloads,
    chaos: failure.steps.map(({ afterUs, row }) => ({
      at: `${FAILURE_AT_S + afterUs / SECOND_US}s`,
      ...row,
    })),
    ...(!onPods && { settle: `${cut.settleS ?? SETTLE_S}s` }),
  };
  return formatScenarioData(data, comments);
}

export function computeStopS({
  failure,
  publishingS = failure.lastsUs / SECOND_US + AFTERMATH_S,
}: Cut): number {
  return FAILURE_AT_S + publishingS;
}

/** The messages per second that a flow publishes in this cut. */
export function computeRate(cut: Cut, { rate }: TrialFlow): number {
  const most = Math.min(cut.rateMax ?? Infinity, MESSAGES_MAX / computeStopS(cut) / cut.flows.length);
  return roundRate(Math.max(RATE_MIN, Math.min(rate || ASSUMED_RATE, most)));
}

function roundRate(rate: number): number {
  return Number(rate.toPrecision(2));
}

function buildWorkloadRows(cut: Cut, flow: TrialFlow): readonly DataMap[] {
  const { cluster, onPods = false } = cut;
  const { queue, publishers, consumers } = flow;
  const rate = computeRate(cut, flow);
  const inVhost: DataMap = queue.vhost === '/' ? {} : { vhost: queue.vhost };
  const via = onPods ? cluster.pods!.set.name : rotateNodes(cluster, queue.replicas[0]!);
  const publish = {
    ...inVhost,
    routing_key: queue.name,
    via,
    ...(queue.bodyBytes !== null && { body: `${Math.max(1, Math.round(queue.bodyBytes))}B` }),
    confirms: true,
  };
  const paced = {
    rate: `${roundRate(rate / Math.max(1, publishers.length))}/s`,
    stop: `${computeStopS(cut)}s`,
  };
  const { durable, autoDelete } = queue;
  const consume = {
    ...inVhost,
    queue: queue.name,
    via,
    prefetch: 10,
    ...(hasBacklog(queue) && { processing_time: `${Math.round(1_000 / rate)}ms` }),
    ...((!durable || autoDelete) && { declare: { durable, auto_delete: autoDelete } }),
  };
  // A queue's `backlog` is persistent, so transient messages need a publisher.
  const transient = { messages: Math.min(queue.transientBacklog, BACKLOG_MAX), persistent: false };
  return [
    ...(transient.messages > 0
      ? [{ name: `${queue.name}-transient`, publish: { ...publish, ...transient } }]
      : []),
    ...publishers.map(({ name, keys }) => ({
      name,
      publish: {
        ...publish,
        ...paced,
        ...(keys['confirms'] !== false && { republish_unconfirmed: true }),
        ...keys,
      },
    })),
    ...consumers.map(({ name, keys }) => ({ name, consume: { ...consume, ...keys } })),
  ];
}

export function describeTrialQueue(queue: ClusterQueue): string {
  return isInvented(queue) ? `an assumed ${queue.type} queue` : `queue ${quote(queue.name)}`;
}

/** Says what a cost was measured on. */
export function describeBasis(cut: Cut): string {
  const flow = cut.flows[0]!;
  const { queue, publishers, consumers } = flow;
  const real = [...publishers, ...consumers].flatMap((client) => client.real?.name ?? []);
  const parts = [
    ...[...new Set(real)].map((name) => `client ${quote(name)}`),
    ...(publishers.length > 0
      ? [`${flow.rate ? '' : 'an assumed '}${rateText(computeRate(cut, flow))}`]
      : []),
  ];
  return `Measured on ${describeTrialQueue(queue)}${parts.length === 0 ? '' : `, with ${list(parts)}`}.`;
}

/** Without a known rate or backlog, a number of messages would only repeat what the simulation assumed. */
export function hasKnownLoad({ flows: [flow] }: Cut): boolean {
  return (flow!.rate ?? 0) > 0 || hasBacklog(flow!.queue);
}

/** How the messages at risk in a cut differ from those in the cluster; null if they do not. */
export function describeScale(cut: Cut): { readonly text: string; readonly isSmaller: boolean } | null {
  const flow = cut.flows[0]!;
  const { persistentBacklog, transientBacklog } = flow.queue;
  if (Math.max(persistentBacklog, transientBacklog) > BACKLOG_MAX)
    return { text: `the queue holds ${formatNumber(persistentBacklog + transientBacklog)}`, isSmaller: true };
  const isBacklogAlone = hasBacklog(flow.queue) && cut.publishingS === 0;
  if (flow.publishers.length === 0 || isBacklogAlone) return null;
  const [simulated, real] = [computeRate(cut, flow), roundRate(flow.rate ?? 0)];
  if (real === 0 || real === simulated) return null;
  return {
    text: `simulated at ${formatNumber(simulated)} instead of ${rateText(real)}`,
    isSmaller: simulated < real,
  };
}

function rateText(rate: number): string {
  return `${formatCounted(rate, 'message')}/s`;
}
