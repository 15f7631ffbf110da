/** How many replicas a quorum queue should have. */
import type { Scenario } from '../../scenario/model.ts';
import type { Change } from '../edits/change.ts';
import { changeArguments, type NamedQueue } from '../edits/declarations.ts';

/** Each further replica slows every confirm. */
export const REPLICAS_MAX = 5;
export const GROUP_SIZE = 'x-quorum-initial-group-size';

/** Five replicas instead of the default of three. Empty if the cluster of the queue has no room for them. */
export function addReplicas(scenario: Scenario, queue: NamedQueue): readonly Change[] {
  const { nodes } = scenario;
  const members = nodes.filter(
    (node) => node.clustered && node.cluster === (queue.cluster ?? nodes[0]!.cluster),
  );
  if (GROUP_SIZE in queue.arguments || members.length < REPLICAS_MAX) return [];
  return changeArguments(scenario, queue, { [GROUP_SIZE]: REPLICAS_MAX });
}
