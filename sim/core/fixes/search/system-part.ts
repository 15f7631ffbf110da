/** The part of a system that the damage of some services needs: what feeds them, and what they feed. */
import { toPlainName, toResourceName } from '../../../model/world/records/resource-name.ts';
import type { ServiceGraph, ServiceNode } from '../../analysis/result/services.ts';
import type { ChaosRow, Scenario, Workload } from '../../scenario/model.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import { type ClientRoutes, findRoutes } from '../large-clusters/flows.ts';
import type { ScenarioStage } from '../trials/trials.ts';

export interface SystemPart {
  /** The names of the workloads and queues that it lacks. */
  readonly omitted: ReadonlySet<string>;
  /** Works on the scenario with any edits. The part keeps the source of the whole, so causes cite the same settings. */
  readonly extract: ScenarioStage;
}

export function findSystemPart(whole: Scenario, graph: ServiceGraph, places: readonly string[]): SystemPart {
  const needed = new Set(listNeededNodes(graph, places).flatMap(({ workloads }) => workloads));
  const workloads = new Set(
    graph.nodes.flatMap((node) => node.workloads).filter((name) => !needed.has(name)),
  );
  const { clients } = findRoutes(whole);
  const listConsumed = (isOmitted: boolean): readonly string[] =>
    clients.flatMap(({ workload, queues }) => (workloads.has(workload.name) === isOmitted ? queues : []));
  const consumed = new Set(listConsumed(false));
  // Steps, shovels and upstreams name their queues under many keys.
  const mentions = JSON.stringify([whole.chaos, whole.topology.parameters, whole.topology.shovels]);
  const queues = new Set(
    listConsumed(true).filter(
      (queue) => !consumed.has(queue) && !mentions.includes(JSON.stringify(toPlainName(queue))),
    ),
  );
  const keeps = (vhost: string, name: string): boolean => !queues.has(toResourceName(vhost, name));
  // Edits name their entry without its kind or vhost.
  const kept = new Set([...needed, ...[...consumed].map(toPlainName)]);
  return {
    omitted: new Set([...workloads, ...[...queues].map(toPlainName)].filter((name) => !kept.has(name))),
    extract: ({ topology, ...scenario }) => ({
      ...scenario,
      topology: {
        ...topology,
        queues: topology.queues.filter(({ vhost, name }) => keeps(vhost, name)),
        bindings: topology.bindings.filter(
          ({ vhost, destination, destinationType }) =>
            destinationType !== 'queue' || keeps(vhost, destination),
        ),
      },
      workloads: scenario.workloads
        .filter(({ name }) => !workloads.has(name))
        .map((workload) => omitRoutes(workload, clients, queues)),
      chaos: omitClients(
        scenario.chaos,
        scenario.workloads.filter(({ name }) => workloads.has(name)),
      ),
      expect: null,
    }),
  };
}

/** These services, and the other subscribers of their sources. Without those, a message can meet another fate. */
export function addSiblings({ nodes }: ServiceGraph, places: readonly string[]): readonly string[] {
  const listSources = ({ sources }: ServiceNode): readonly string[] => sources.map(({ name }) => name);
  const shared = new Set(nodes.filter(({ name }) => places.includes(name)).flatMap(listSources));
  return nodes.flatMap((node) =>
    places.includes(node.name) || listSources(node).some((name) => shared.has(name)) ? node.name : [],
  );
}

function listNeededNodes({ nodes }: ServiceGraph, places: readonly string[]): readonly ServiceNode[] {
  const hit = nodes.filter(({ name }) => places.includes(name));
  // In a fan-out, the queue that refused a message may belong to another subscriber.
  const blamed = new Set(hit.flatMap(({ own }) => own.map(({ queue }) => queue)));
  const readers = nodes.filter(({ sources }) =>
    sources.some(({ queues }) => queues.some((each) => blamed.has(each))),
  );
  const feeds = (source: ServiceNode, { sources }: ServiceNode): boolean =>
    sources.some(({ name }) => name === source.name);
  const follow = (from: readonly ServiceNode[], leads: typeof feeds): readonly ServiceNode[] => {
    // The set grows while it is walked.
    const reached = new Set(from);
    for (const node of reached) for (const other of nodes) if (leads(node, other)) reached.add(other);
    return [...reached];
  };
  return [...follow([...hit, ...readers], (node, other) => feeds(other, node)), ...follow(hit, feeds)];
}

/** A publisher skips the routing keys that only lead to omitted queues, and keeps the rate of each other key. */
function omitRoutes(
  workload: Workload,
  clients: readonly ClientRoutes[],
  omitted: ReadonlySet<string>,
): Workload {
  // Headers take turns together with the routing keys.
  if (!isPublisher(workload) || workload.numbered === true || workload.headers.length > 1) return workload;
  const { name, routingKeys: all, ratePerSecond, messages } = workload;
  const { targets = [] } = clients.find((each) => each.workload.name === name) ?? {};
  const routingKeys = all.filter((_, nth) => {
    const reached = targets[nth] ?? [];
    return reached.length === 0 || reached.some((queue) => !omitted.has(queue));
  });
  const share = routingKeys.length / all.length;
  if (share === 0 || share === 1) return workload;
  return {
    ...workload,
    routingKeys,
    ratePerSecond: ratePerSecond && share * ratePerSecond,
    messages: messages && Math.ceil(share * messages),
  };
}

function omitClients(chaos: readonly ChaosRow[], omitted: readonly Workload[]): readonly ChaosRow[] {
  const names = new Set([...omitted, ...omitted.flatMap(getWorkloadClients)].map(({ name }) => name));
  return chaos.flatMap((row) => {
    const { action } = row;
    if (!('workloads' in action)) return row;
    const workloads = action.workloads.filter((name) => !names.has(name));
    return workloads.length === 0 ? [] : { ...row, action: { ...action, workloads } };
  });
}
