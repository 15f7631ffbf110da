/** The present state of a cluster as a whole, including what no single node can see. */
import type { Observation, ObservedQueue } from '../../../world/records/observation.ts';
import type { OpenRun } from '../../../engine/run-to-verdict.ts';
import type { NodePair, Scenario } from '../../../scenario/model.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';

export interface ClusterSnapshot extends Observation {
  /** Pairs of nodes whose link is cut. */
  readonly cuts: readonly NodePair[];
  readonly alarms: readonly { readonly node: string; readonly resource: string }[];
  /** The queues in a split-brain, as each of their leaders sees them. */
  readonly splitQueues: ReadonlyMap<string, readonly ObservedQueue[]>;
  /** For each of the scenario's own clients, in order, the nodes to which its workload is connected. */
  readonly clientNodes: ReadonlyMap<string, readonly string[]>;
}

export function takeSnapshot({ experiment, history }: OpenRun, { workloads }: Scenario): ClusterSnapshot {
  const observation = experiment.observe();
  const nodes = Object.keys(observation.nodes);
  const listSides = (queue: string): readonly ObservedQueue[] =>
    history.queues.listRivalLeaders(queue).flatMap((leader) => observation.seenBy[leader]?.[queue] ?? []);
  const listNodes = (workload: string): readonly string[] => {
    const connections = history.clients.get(workload).connections.lasting();
    return [...new Set(connections.map(({ node }) => node))];
  };
  return {
    ...observation,
    cuts: nodes.flatMap((a, index) =>
      nodes
        .slice(index + 1)
        .filter((b) => experiment.links.isCut(a, b))
        .map((b) => [a, b] as const),
    ),
    alarms: history.alarms.lasting().map(({ node, resource }) => ({ node, resource })),
    splitQueues: new Map(
      Object.keys(observation.queues)
        .map((queue) => [queue, listSides(queue)] as const)
        .filter(([, sides]) => sides.length > 1),
    ),
    clientNodes: new Map(
      workloads.flatMap(getWorkloadClients).map(({ name, spec }) => [name, listNodes(spec.name)]),
    ),
  };
}
