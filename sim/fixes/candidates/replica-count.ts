/** Counts the replicas of a quorum queue, and plans how to add more. */
import type { Scenario } from '../../scenario/model.ts';
import type { Change } from '../edits/change.ts';
import { changeArguments, type NamedQueue } from '../edits/declarations.ts';
import { type LineSource, makeLineSource } from '../edits/edit-kinds.ts';

/** No more are advised, because each replica slows every confirm. */
export const REPLICAS_MAX = 5;
const DEFAULT_REPLICAS = 3;
export const GROUP_SIZE = 'x-quorum-initial-group-size';

/** Five replicas instead of the default of three. Empty if the cluster of the queue has no room for them. */
export function addReplicas(scenario: Scenario, queue: NamedQueue): readonly Change[] {
  if (GROUP_SIZE in queue.arguments || listHosts(scenario, queue).length < REPLICAS_MAX) return [];
  return changeArguments(scenario, queue, { [GROUP_SIZE]: REPLICAS_MAX });
}

export function isQuorum(queue: NamedQueue): boolean {
  return queue.arguments['x-queue-type'] === 'quorum';
}

/** Counts the replicas that a quorum queue gets when it is declared. */
export function countReplicas(scenario: Scenario, queue: NamedQueue): number {
  const { members } = scenario.topology.queues.find((each) => each === queue) ?? {};
  const wanted = members?.length ?? Number(queue.arguments[GROUP_SIZE] ?? DEFAULT_REPLICAS);
  return Math.min(wanted, listHosts(scenario, queue).length);
}

/**
 * Stands for the commands that give an existing queue this many replicas. Its argument only counts when it is created, and a
 * client that declared it with another value would be refused.
 */
export function planGrowth(scenario: Scenario, queue: NamedQueue, replicas: number): LineSource {
  return makeLineSource('growQueue', queue, listHosts(scenario, queue), replicas);
}

function listHosts({ nodes }: Scenario, queue: NamedQueue): readonly string[] {
  return nodes
    .filter((node) => node.clustered && node.cluster === (queue.cluster ?? nodes[0]!.cluster))
    .map(({ name }) => name);
}
