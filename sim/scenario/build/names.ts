/** Collects declared names before validation, so that a mistake in a declaration does not spoil every use. */
import { DEFAULT_VHOST, formatDisplayName } from '../../world/records/resource-name.ts';
import { toQueueKey } from '../../world/records/queue-key.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { type Data, readField, toList, toMap } from '../text/document.ts';
import type { ConsumerParts } from '../frameworks/framework.ts';
import { configureFramework } from '../frameworks/frameworks.ts';
import { toShortNodeName } from '../values/values.ts';
import type { StepImport } from '../step-import.ts';
import { createBlankContext } from './frameworks.ts';
import { readWorkerNodes, readOtherClusters, readPodNames } from './written-nodes.ts';
import { CLIENT_NUMBER } from '../workload-clients.ts';
import { type ScenarioNames, predeclaredExchanges } from '../checks/names.ts';
import { listImpliedQueues } from '../protocols/protocols.ts';

/**
 * Collects the names from the data. `imports` has the definitions that steps import from files. See `Written` for
 * `podsMin`.
 */
export function collectNames(
  data: Data,
  imports: ReadonlyMap<string, StepImport> = new Map(),
  podsMin = 0,
): ScenarioNames {
  const { queues, numbered, exchanges, vhosts, users } = collectDeclared(data, imports);
  const pods = readPodNames(data, podsMin);
  const machines = readWorkerNodes(data, pods);
  const clusters = collectClusters(data, pods, machines.service);
  // Queues get a name for each cluster here. `build/clusters.ts` later checks which cluster really has the queue.
  const keys = ['', ...[...clusters.keys()].slice(1)];
  return {
    node: new Set(collectNodeNames(data, pods)),
    proxy: new Set(listNames(readRows(data, 'proxies'))),
    workload: new Set(listNames(readRows(data, 'workloads'))),
    queue: new Set(keys.flatMap((key) => queues.map((queue) => toQueueKey(key, queue)))),
    exchange: new Set(exchanges),
    vhost: new Set(vhosts),
    user: new Set(users),
    ...machines,
    federates: keys.length > 1 || setsUpstream(data),
    clusters,
    counts: collectCounts(data),
    numbered: new Map(
      keys.flatMap((key) => [...numbered].map(([queue, count]) => [toQueueKey(key, queue), count] as const)),
    ),
  };
}

function collectNodeNames(data: Data, pods: readonly string[] | undefined): readonly string[] {
  const nodes = readField(data, 'nodes');
  const own = Array.isArray(nodes)
    ? nodes.map((node: Data) => (typeof node === 'string' ? node : readField(node, 'name')))
    : (pods ?? Object.keys(toMap(nodes)));
  return [...selectTexts(own), ...[...readOtherClusters(data).values()].flat()].map(toShortNodeName);
}

/** The nodes of each cluster that has a name. Pods beside other clusters have the name of their Service. */
function collectClusters(
  data: Data,
  pods: readonly string[] | undefined,
  service: string | null,
): ScenarioNames['clusters'] {
  const clusters = new Map<string, string[]>();
  for (const [name, node] of Object.entries(toMap(readField(data, 'nodes')))) {
    const cluster = readField(node, 'cluster');
    if (typeof cluster === 'string') getOrInsert(clusters, cluster, () => []).push(toShortNodeName(name));
  }
  const others = readOtherClusters(data);
  if (pods !== undefined && service !== null && others.size > 0) clusters.set(service, [...pods]);
  for (const [cluster, own] of others) clusters.set(cluster, own.map(toShortNodeName));
  return clusters;
}

function collectCounts(data: Data): ScenarioNames['counts'] {
  const counts = new Map<string, number>();
  for (const workload of readRows(data, 'workloads')) {
    const name = readField(workload, 'name');
    const count = readField(workload, 'count');
    if (typeof name === 'string' && typeof count === 'number') counts.set(name, count);
  }
  return counts;
}

/** The names of all objects that exist at some time of a run. */
interface DeclaredNames {
  readonly queues: string[];
  /** Queues that each client of a workload declares for itself, with the maximum number of clients. */
  readonly numbered: Map<string, number>;
  readonly exchanges: string[];
  readonly vhosts: string[];
  readonly users: string[];
}

function collectDeclared(data: Data, imports: ReadonlyMap<string, StepImport>): DeclaredNames {
  const shownRows = (list: string): string[] =>
    readRows(data, list).flatMap((row) => listShownNames(row, readField(row, 'name')));
  const declared: DeclaredNames = {
    queues: shownRows('queues'),
    numbered: new Map(),
    exchanges: [...predeclaredExchanges, ...shownRows('exchanges')],
    vhosts: ['/', ...listNames(readRows(data, 'vhosts'))],
    users: ['guest', ...listNames(readRows(data, 'users'))],
  };
  for (const workload of readRows(data, 'workloads')) addOfWorkload(declared, workload);
  for (const step of readRows(data, 'chaos')) addOfStep(declared, step);
  for (const imported of imports.values()) addOfImport(declared, imported);
  return declared;
}

function addOfWorkload({ queues, numbered, exchanges }: DeclaredNames, workload: Data): void {
  const count = readField(workload, 'count');
  const [consume, service, publish] = ['consume', 'service', 'publish'].map((kind) =>
    readField(workload, kind),
  );
  const addQueues = (client: Data | undefined, names: Data | undefined): void => {
    for (const queue of listShownNames(client, names)) {
      if (typeof count === 'number' && queue.includes(CLIENT_NUMBER))
        numbered.set(queue, Math.max(count, numbered.get(queue) ?? 0));
      else queues.push(queue);
    }
  };
  addQueues(consume, listImpliedQueues(workload, 'consume'));
  addQueues(publish, listImpliedQueues(workload, 'publish'));
  // Each map that can have `declare`: its client, the map itself, and the key that names the queue.
  const declaring = [
    [consume, consume, 'queue'],
    [service, service, 'queue'],
    [service, readField(service, 'publish'), 'routing_key'],
    [publish, publish, 'routing_key'],
  ] as const;
  for (const [client, map, key] of declaring) {
    const parts = planFramework(map, key);
    const namesQueues = key === 'queue' || (readField(map, 'exchange') ?? '') === '';
    if (readField(map, 'declare') !== undefined || (parts.declares && namesQueues))
      addQueues(client, readField(map, key));
    addQueues(client, readField(map, 'error_queue') ?? parts.errorQueue);
    for (const { queue } of parts.topology?.queues ?? []) addQueues(client, queue);
    for (const { exchange } of parts.topology?.exchanges ?? [])
      exchanges.push(...listShownNames(client, exchange));
  }
}

function planFramework(
  map: Data | undefined,
  key: 'queue' | 'routing_key',
): Pick<ConsumerParts, 'declares' | 'topology' | 'errorQueue'> {
  const [queue = ''] = selectTexts([readField(map, key) ?? ''].flat());
  const configured = configureFramework(toMap(map));
  const plan = key === 'queue' ? 'planConsumer' : 'planPublisher';
  return configured?.framework[plan](configured.values, createBlankContext(queue)) ?? {};
}

function addOfStep({ queues, exchanges, vhosts, users }: DeclaredNames, step: Data): void {
  const [, kind, added] = /\badd_(vhost|user)\s+["']?([^"'\s]+)/.exec(readCommand(step)) ?? [];
  if (added !== undefined) (kind === 'vhost' ? vhosts : users).push(added);
  const amqp = readField(step, 'amqp');
  queues.push(...listShownNames(step, readField(readField(amqp, 'queue.declare'), 'queue')));
  exchanges.push(...listShownNames(step, readField(readField(amqp, 'exchange.declare'), 'exchange')));
}

function addOfImport({ queues, exchanges, vhosts, users }: DeclaredNames, { definitions }: StepImport): void {
  queues.push(...definitions.queues.map(({ vhost, name }) => formatDisplayName(vhost, name)));
  exchanges.push(...definitions.exchanges.map(({ vhost, name }) => formatDisplayName(vhost, name)));
  vhosts.push(...definitions.vhosts.map(({ name }) => name));
  users.push(...definitions.users.map(({ name }) => name));
}

/** True if a parameter or a command sets an upstream of federation. */
function setsUpstream(data: Data): boolean {
  const upstream = 'federation-upstream';
  return (
    readRows(data, 'parameters').some((row) => readField(row, 'component') === upstream) ||
    readRows(data, 'chaos').some((step) => readCommand(step).includes(upstream))
  );
}

/** The `rabbitmqctl` command of a step; empty if the step has none. */
function readCommand(step: Data): string {
  const command = readField(step, 'rabbitmqctl');
  return typeof command === 'string' ? command : '';
}

function readRows(data: Data, list: string): readonly Data[] {
  return toList(readField(data, list));
}

/** Names as in results: `vhost/name`, or only the name in the default virtual host. */
function listShownNames(row: Data | undefined, name: Data | undefined): readonly string[] {
  const vhost = readField(row, 'vhost');
  return selectTexts(Array.isArray(name) ? name : [name]).map((text) =>
    formatDisplayName(typeof vhost === 'string' ? vhost : DEFAULT_VHOST, text),
  );
}

function selectTexts(values: readonly (Data | undefined)[]): readonly string[] {
  return values.filter((value) => typeof value === 'string');
}

function listNames(rows: readonly Data[]): readonly string[] {
  return selectTexts(rows.map((row) => readField(row, 'name')));
}
