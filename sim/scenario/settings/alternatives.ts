/** Alternatives of schema keys that depend on the rest of the scenario. */
import { losesDependency } from '../dependency-outages.ts';
import { TopicTrie } from '../../rabbitmq/broker/routing/topic-trie.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { type Data, toList, toMap } from '../text/document.ts';
import { compilePattern } from '../../rabbitmq/broker/amqp/pattern.ts';
import { WATERMARK_SHARE } from '../predictions/container-limit.ts';
import { computeNodeSizes } from '../predictions/node-sizes.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { SECOND_US } from '../../time.ts';
import type { Proxy, Workload } from '../model.ts';
import { formatTime } from '../units.ts';
import { listClientSpecs } from '../workload-clients.ts';
import { computeLongestWorkUs, isSubscriber } from '../workload-roles.ts';
import { type SettingContext, UNSET } from './setting.ts';

/** Every node of the client's cluster, beginning with those that it knows. Nothing behind a proxy or Service. */
export function listEndpoints({ scenario: { nodes, statefulSet }, value }: SettingContext): readonly Data[] {
  if (value === undefined && statefulSet !== undefined) return [];
  const known = [value ?? nodes[0]?.name].flat();
  const own = known.flatMap((name) => nodes.filter((node) => node.name === name));
  if (own.length < known.length) return [];
  const others = nodes.filter(
    (node) => node.clustered && node.cluster === own[0]?.cluster && !own.includes(node),
  );
  return others.length === 0 ? [] : [[...own, ...others].map(({ name }) => name)];
}

/** The addresses for a client: every node, or for a client of proxies, every proxy in front of the same cluster. */
export function listAddresses(context: SettingContext): readonly Data[] {
  const { nodes, proxies } = context.scenario;
  const own = [context.value].flat().flatMap((name) => proxies.filter((proxy) => proxy.name === name));
  if (own.length < [context.value].flat().length || own.length === 0) return listEndpoints(context);
  const findCluster = ({ servers }: Proxy) => nodes.find(({ name }) => servers.includes(name))?.cluster;
  const others = proxies.filter((each) => !own.includes(each) && findCluster(each) === findCluster(own[0]!));
  return others.length === 0 ? [] : [[...own, ...others].map(({ name }) => name)];
}

export function usesProxy({ scenario: { proxies }, siblings }: SettingContext): boolean {
  return proxies.some(({ name }) => [siblings['via']].flat().includes(name));
}

/** Every node of the cluster behind a proxy. */
export function listServers(context: SettingContext): readonly Data[] {
  return context.value === undefined ? [] : listEndpoints(context);
}

/** Each key is a candidate for every binding of its exchange, and the search has no budget for many. */
const UNBOUND_KEYS_MAX = 10;
/** By exchange. Thousands of bindings can ask for the same list. */
const unboundKeys = new WeakMap<SettingContext['scenario'], Map<unknown, readonly Data[]>>();

/** The keys that are published to the exchange of a binding, and that no binding has. */
export function listUnboundKeys({ scenario, siblings }: SettingContext): readonly Data[] {
  const exchange = siblings['source'] ?? siblings['exchange'];
  if (!unboundKeys.has(scenario)) unboundKeys.set(scenario, new Map());
  return getOrInsert(unboundKeys.get(scenario)!, exchange, () => findUnboundKeys(scenario, exchange));
}

function findUnboundKeys(scenario: SettingContext['scenario'], exchange: unknown): readonly Data[] {
  const bindings = scenario.topology.bindings.filter(({ source }) => source === exchange);
  const bound = new Set(bindings.map(({ routingKey }) => routingKey));
  const patterns = new TopicTrie<string>();
  if (
    exchange === 'amq.topic' ||
    scenario.topology.exchanges.some(({ name, type }) => name === exchange && type === 'topic')
  )
    for (const key of bound) patterns.add(key, key);
  const published = scenario.workloads.flatMap((workload) => {
    const target = 'publish' in workload ? workload.publish : workload;
    return 'routingKeys' in target && target.exchange === exchange ? target.routingKeys : [];
  });
  return [...new Set(published)]
    .filter((key) => !bound.has(key) && patterns.match(key).length === 0)
    .slice(0, UNBOUND_KEYS_MAX);
}

/** The pattern for all queues, if the policy's own matches nothing. */
export function listWiderPatterns({ scenario: { topology }, value }: SettingContext): readonly Data[] {
  const pattern = compilePattern(typeof value === 'string' ? value : '');
  const isUsed = [...topology.queues, ...topology.exchanges].some(({ name }) => pattern.matches(name));
  return isUsed ? [] : ['.*'];
}

/** The lines of a proxy with one kind of line changed. */
export function listProxyOptions({ value }: SettingContext): readonly Data[] {
  const lines = toList(value).filter((line) => typeof line === 'string');
  const replace = (pattern: RegExp, text: string): readonly string[] =>
    lines.map((line) => line.replace(pattern, text));
  return [
    replace(/^\s*timeout\s+(client|server|tunnel)\s.*/, 'timeout $1 3h'),
    replace(/^\s*timeout\s+connect\s.*/, 'timeout connect 2s'),
    ...(lines.some((line) => line.includes('redispatch')) ? [] : [[...lines, 'option redispatch']]),
  ];
}

export const USUAL_PREFETCH = 10;
/**
 * From this processing time on, advice lowers the prefetch to the number of handlers. A further delivery would only
 * wait in the buffer while its consumer timeout runs.
 */
const LONG_WORK_US = 60 * SECOND_US;

/** A consumer that collects batches needs room for one batch while it handles another. */
export function listPrefetches(context: SettingContext): readonly Data[] {
  const { batch, concurrency } = context.siblings;
  const size = toMap(batch)['size'];
  if (typeof size === 'number') return [2 * size];
  const workload = findWorkload(context);
  const hasLongWork = workload !== undefined && computeLongestWorkUs(workload) >= LONG_WORK_US;
  return hasLongWork ? [typeof concurrency === 'number' ? concurrency : 1] : [USUAL_PREFETCH, 1];
}

const HOUR_MS = 3_600_000;

/**
 * The highest consumer timeout to advise: twice the longest work, rounded up to whole hours, and at least two hours. A
 * longer one would only hide a backlog or a leak.
 */
export function findLongestConsumerTimeout({ scenario }: SettingContext): number {
  const workMs =
    scenario.workloads.reduce((most, each) => Math.max(most, computeLongestWorkUs(each)), 0) / 1_000;
  return HOUR_MS * Math.max(2, Math.ceil((2 * workMs) / HOUR_MS));
}

export function isConsumer({ entry }: SettingContext): boolean {
  return 'consume' in entry || 'service' in entry || toMap(entry['rpc'])['role'] === 'server';
}

/** True if the handler of this consumer ever fails. */
export function canFail({ siblings, scenario, entry }: SettingContext): boolean {
  return (
    ['fail', 'fail_first', 'poison', 'handler'].some((key) => key in siblings) ||
    losesDependency(scenario, entry['name'])
  );
}

/** The workload with the defaults of its library or framework. */
function findWorkload({ scenario, entry }: SettingContext): Workload | undefined {
  return scenario.workloads.find(({ name }) => name === entry['name']);
}

/** The opposite of what the consumer does, which its library may decide. Requeueing never helps a poison message. */
export function listRequeueValues(context: SettingContext): readonly Data[] {
  const consumer = findWorkload(context);
  const requeues = consumer !== undefined && 'requeue' in consumer && consumer.requeue;
  const { poison: _poison, ...siblings } = context.siblings;
  if (requeues) return [false];
  return canFail({ ...context, siblings }) ? [true, false] : [];
}

/** True for a consumer that fetches with `basic.get`. */
export function polls(context: SettingContext): boolean {
  const consumer = findWorkload(context);
  return consumer !== undefined && isSubscriber(consumer) && consumer.pollUs !== undefined;
}

export function sendsNacks(context: SettingContext): boolean {
  const consumer = findWorkload(context) ?? {};
  return 'nacks' in consumer && !('leavesUnanswered' in consumer) && !('acksFailures' in consumer);
}

/** True if `basic.reject` would change nothing: only the delivery count of a quorum queue tells the two apart. */
export function isNackEquivalent(context: SettingContext): boolean {
  return sendsNacks(context) && !getVersion(context.scenario.rabbitmq).tellsNackFromReject;
}

function listRpcPeers({ scenario, siblings }: SettingContext) {
  return scenario.workloads
    .flatMap(listClientSpecs)
    .flatMap((each) => (each.kind === 'rpc' && each.queue === siblings['queue'] ? [each] : []));
}

/** True if calls arrive faster than the servers answer them, so that they outgrow any timeout. */
export function overloadsServers(context: SettingContext): boolean {
  const peers = listRpcPeers(context);
  const callsPerSecond = peers.reduce((sum, { ratePerSecond }) => sum + (ratePerSecond ?? 0), 0);
  const repliesPerSecond = peers
    .filter(({ role }) => role === 'server')
    .map(
      ({ concurrency = 1, processingTime: time }) =>
        ((concurrency ?? Infinity) * SECOND_US) / (time.kind === 'fixed' ? time.us : time.medianUs),
    )
    .reduce((sum, each) => sum + each, 0);
  return callsPerSecond > repliesPerSecond;
}

/** No caller waits for more than a minute, unless the work itself takes about that long. */
export function findLongestRpcTimeout(context: SettingContext): string {
  const workUs = listRpcPeers(context).map(computeLongestWorkUs);
  return formatTime(Math.max(60 * SECOND_US, 2 * Math.max(...workUs)));
}

export function isWritten({ value }: SettingContext): boolean {
  return value !== undefined;
}

export function readsStream({ scenario, entry }: SettingContext): boolean {
  const read = Object.values(entry).flatMap((role) => toMap(role)['queue'] ?? []);
  return scenario.topology.queues.some(
    ({ name, arguments: table }) => table['x-queue-type'] === 'stream' && read.includes(name),
  );
}

/** The same worker nodes in three zones, if they are in fewer. The first keeps its zone. */
export function listSpreadWorkerNodes({ scenario: { statefulSet } }: SettingContext): readonly Data[] {
  const machines = statefulSet?.machines ?? [];
  const present = [...new Set(machines.flatMap(({ zone }) => zone ?? []))];
  if (present.length === 0 || present.length >= 3 || machines.length < 3) return [];
  const zones = [...new Set([...present, 'a', 'b', 'c'])].slice(0, 3);
  return [Object.fromEntries(machines.map(({ name }, index) => [name, { zone: zones[index % 3]! }]))];
}

/** What the annotation `rabbitmq.com/legacy-startup-probe` makes the cluster operator use. */
const LEGACY_STARTUP_PROBE = {
  exec: { command: ['rabbitmqctl', 'eval', 'true = rabbit_nodes:reached_target_cluster_size().'] },
  periodSeconds: 10,
  timeoutSeconds: 5,
  failureThreshold: 30,
};

export function listStartupProbes({ scenario: { statefulSet }, value }: SettingContext): readonly Data[] {
  if (value !== undefined) return [UNSET];
  const hasOperatorProbe =
    statefulSet?.builtBy?.kind === 'operator' && statefulSet.template.startupProbe !== null;
  return hasOperatorProbe ? [LEGACY_STARTUP_PROBE] : [];
}

/** If a disk filled up: half of the room on the smallest one, in whole MB. */
export function listBacklogLimits(context: SettingContext): readonly Data[] {
  const { scenario } = context;
  const rooms = scenario.nodes.map((node) => {
    const { disk_bytes: diskBytes, disk_free_limit_bytes: limitBytes } = computeNodeSizes(scenario, node);
    return (diskBytes ?? Infinity) - limitBytes;
  });
  const megabytes = Math.floor(Math.min(...rooms) / 2 / 1_000_000);
  return lacksDisk(context) && Number.isFinite(megabytes) && megabytes > 0 ? [megabytes * 1_000_000] : [];
}

export function lacksMemory({ shortages }: SettingContext): boolean {
  return shortages.includes('memory');
}

export function lacksDisk({ shortages }: SettingContext): boolean {
  return shortages.includes('disk');
}

/** True if nodes can lose contact with each other. */
export function canPartition({ scenario: { nodes, chaos }, value }: SettingContext): boolean {
  return nodes.length > 1 && (chaos.length > 0 || value !== undefined);
}

/** A watermark that fits the memory that the node really has, which may be the limit of its container. */
export function listWatermarks(context: SettingContext): readonly Data[] {
  const { scenario } = context;
  const bytes = Math.min(...scenario.nodes.map((node) => computeNodeSizes(scenario, node).memory_bytes));
  return lacksMemory(context) ? [`${Math.floor((WATERMARK_SHARE * bytes) / 1_000_000)}MB`] : [];
}
