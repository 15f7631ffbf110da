/** The nodes that a step takes away or cuts off. */
import type { ChaosAction } from './actions.ts';
import { getVerb } from './verbs.ts';

/** The nodes that a step hits. */
export function listHitNodes(action: ChaosAction): readonly string[] {
  return listHitSides(action).flat();
}

/**
 * The same by side, the smallest first. The nodes on the largest side of a partition carry on, unless another side is
 * as large. Any other step has one side.
 */
export function listHitSides(action: ChaosAction): readonly (readonly string[])[] {
  if ('sides' in action && action.sides)
    return action.sides.clients
      ? [action.sides.groups.flat()]
      : listHitSides({ verb: 'partition', ...action.sides });
  if (action.verb !== 'partition') return [listTargets(action)];
  const sides = action.groups.toSorted((a, b) => a.length - b.length);
  return (sides.at(-1)?.length ?? 0) > (sides.at(-2)?.length ?? 0) ? sides.slice(0, -1) : sides;
}

function listTargets(action: ChaosAction): readonly string[] {
  if (action.verb === 'cut_one_way') return [action.from, action.to];
  if (action.verb === 'kubectl') return action.command.match(/[\w.-]+/g) ?? [];
  if ('node' in action) return [action.node];
  if ('between' in action) return action.between;
  if ('nodes' in action) return action.nodes;
  // Of the commands, only those that take a node down or reset it are faults of that node.
  return 'words' in action && getVerb(action).purpose(action) === 'fault' ? [action.on] : [];
}

/** True for a command that ends the node, which a later `start` brings back. */
export function shutsDown(action: ChaosAction): action is ChaosAction<'rabbitmqctl'> {
  return action.verb === 'rabbitmqctl' && ['stop', 'shutdown'].includes(action.words[0]!);
}
