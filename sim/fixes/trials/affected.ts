/** Finds the parts of a scenario that the problem of a run involves: queues, clients, nodes and resources. */
import type { AnalysedResult } from '../../analysis/result/result.ts';
import { compilePattern } from '../../rabbitmq/broker/amqp/pattern.ts';
import { selectAdverse } from '../../analysis/problems/problem.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { SettingContext } from '../../scenario/settings/setting.ts';
import { getWorkloadClients, getWorkloadQueues } from '../../scenario/workload-clients.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { findPolicy } from '../../scenario/queries/queue-policy.ts';
import type { Workload } from '../../scenario/workload-model.ts';
import { listNamedQueues, type NamedQueue } from '../edits/declarations.ts';
import type { TriedRun } from './trials.ts';

/** The names of the affected and like queues, and of their workloads, policies, exchanges, links and proxies. */
export function findAffected(scenario: Scenario, run: TriedRun): ReadonlySet<string> {
  const { workloads, topology, proxies, nodes } = scenario;

  // Results put the cluster or virtual host before the name of a queue.
  const named = new Set([
    ...selectAdverse(run.problems)
      .flatMap(({ evidence: { queues, clients } }) => [...queues, ...clients])
      .flatMap((name) => [name, name.replace(/^.*[/:]/, '')]),
    ...(run.result.diagnosis.chain?.links ?? []).map(({ actor }) => actor),
  ]);
  const used = new Map(workloads.map((workload) => [workload, listUsedQueues(scenario, workload)]));
  const suffering = workloads.filter((workload) =>
    getWorkloadClients(workload).some(({ name }) => named.has(name)),
  );
  const all = [...new Set([...topology.queues.map(({ name }) => name), ...[...used.values()].flat()])];
  const affectedQueues = [
    ...all.filter((name) => named.has(name)),
    ...suffering.flatMap((each) => used.get(each)!),
  ];
  const queues = new Set(
    affectedQueues.length === 0
      ? all
      : [...affectedQueues, ...listLikeQueues(scenario, new Set(affectedQueues))],
  );
  const governs = (pattern: string): boolean => {
    const compiled = compilePattern(pattern);
    // A pattern that matches no queue also counts, because it may be a typo that was meant for these.
    return [...queues].some((name) => compiled.matches(name)) || !all.some((name) => compiled.matches(name));
  };
  return new Set([
    ...queues,
    ...[
      ...suffering,
      ...workloads.filter((each) => used.get(each)!.some((name) => queues.has(name))),
      ...[...topology.policies, ...(topology.operatorPolicies ?? [])].filter(({ pattern }) =>
        governs(pattern),
      ),
      ...topology.exchanges,
      ...(topology.vhosts ?? []),
      ...(topology.users ?? []),
      ...topology.parameters,
      ...(topology.shovels ?? []),
      ...proxies,
      ...nodes,
    ].map(({ name }) => name),
  ]);
}

/** Queues that differ only in their names, nodes and rates are one class, and a change covers all of them. */
export function listQueueClasses(scenario: Scenario): readonly (readonly NamedQueue[])[] {
  const consumed = new Set(scenario.workloads.flatMap(getWorkloadQueues));
  const classes = groupBy(listNamedQueues(scenario), (queue) =>
    JSON.stringify([
      queue.cluster,
      'durable' in queue && queue.durable,
      'autoDelete' in queue && queue.autoDelete,
      Object.entries(queue.arguments)
        .map(([key, value]) => JSON.stringify([key, key.startsWith('x-dead-letter') || value]))
        .toSorted(),
      findPolicy(scenario, queue)?.definition,
      consumed.has(queue.name),
    ]),
  );
  return [...classes.values()];
}

function listLikeQueues(scenario: Scenario, names: ReadonlySet<string>): readonly string[] {
  return listQueueClasses(scenario)
    .map((queues) => queues.map(({ name }) => name))
    .flatMap((members) => (members.some((name) => names.has(name)) ? members : []));
}

/** The queues that a workload reads, or to which it may publish. */
function listUsedQueues({ topology }: Scenario, workload: Workload): readonly string[] {
  const target = 'publish' in workload ? workload.publish : workload;
  if (!('routingKeys' in target)) return getWorkloadQueues(workload);
  const bound = topology.bindings.filter(({ source }) => source === target.exchange);
  const byKey = bound.filter(({ routingKey }) => target.routingKeys.includes(routingKey));
  const reached = (byKey.length > 0 ? byKey : bound).map(({ destination }) => destination);
  return [...getWorkloadQueues(workload), ...(target.exchange === '' ? target.routingKeys : reached)];
}

/** The queues that hold no messages, and to which no client, dead-letter route or link leads. */
export function listIdleQueues(scenario: Scenario, { result }: TriedRun): ReadonlySet<string> {
  const { workloads, topology } = scenario;
  const { queues, bindings, policies, parameters, shovels } = topology;
  const tables = [
    ...listNamedQueues(scenario).map((each) => each.arguments),
    ...policies.map((each) => each.definition),
  ];
  const routes = new Set(tables.flatMap((table) => Object.values(table)));
  const used = new Set([
    ...workloads.flatMap((workload) => listUsedQueues(scenario, workload)),
    ...bindings.flatMap(({ source, destination }) => (routes.has(source) ? destination : [])),
    ...Object.entries(result.by_queue).flatMap(([name, counts]) =>
      counts['published'] ? [name, name.replace(/^.*[/:]/, '')] : [],
    ),
  ]);
  // Any mention of a queue's name counts as a use, because retries, shovels and upstreams have many keys for one.
  const mentions = JSON.stringify([workloads, parameters, shovels]);
  const idle = queues.filter(
    ({ name, backlog }) =>
      !backlog && !used.has(name) && !routes.has(name) && !mentions.includes(JSON.stringify(name)),
  );
  // If a scenario has no clients and only idle queues, none counts as idle, because it is about those queues.
  return new Set(idle.length === queues.length && workloads.length === 0 ? [] : idle.map(({ name }) => name));
}

/** Lists the resources, memory or disk, that the workload used up on some node. */
export function listShortages({ resources = {} }: AnalysedResult): SettingContext['shortages'] {
  const shortages = Object.values(resources).flatMap(({ alarms, oom, disk_full: full }) => [
    ...alarms.filter(({ cause }) => cause !== null).map(({ resource }) => resource),
    ...(oom === 'reached' ? ['memory' as const] : []),
    ...(full === 'reached' ? ['disk' as const] : []),
  ]);
  return [...new Set(shortages)];
}

/** The node of the first affected queue, where a failure hurts most. */
export function chooseNode(scenario: Scenario, run: TriedRun): string {
  const affected = findAffected(scenario, run);
  return (
    scenario.topology.queues.find(({ name }) => affected.has(name))?.declareOn ?? scenario.nodes[0]!.name
  );
}

/** The nodes that count towards that node's majority. Where a cluster only forms during the run, all do. */
export function listAffectedCluster(scenario: Scenario, run: TriedRun): readonly string[] {
  const { nodes } = scenario;
  const chosen = chooseNode(scenario, run);
  const { cluster } = nodes.find(({ name }) => name === chosen) ?? nodes[0]!;
  const named = nodes.filter((node) => node.cluster === cluster);
  const formed = named.filter(({ clustered }) => clustered);
  const mayGrow = scenario.chaos.some(
    ({ action }) => action.verb === 'rabbitmqctl' && action.words[0] === 'join_cluster',
  );
  return (formed.length > 1 && !mayGrow ? formed : named).map(({ name }) => name);
}
