/** The nodes that a step takes away or cuts off. */
import type { ChaosAction } from './actions.ts';
import { getVerb } from './verbs.ts';

/** The nodes that a step hits. For a partition, these are the nodes of its smallest side. */
export function listHitNodes(action: ChaosAction): readonly string[] {
  if (action.verb === 'partition') return action.groups.toSorted((a, b) => a.length - b.length)[0] ?? [];
  if ('sides' in action && action.sides)
    return action.sides.clients ? [] : listHitNodes({ verb: 'partition', ...action.sides });
  if (action.verb === 'cut_one_way') return [action.from, action.to];
  if (action.verb === 'kubectl') return action.command.match(/[\w.-]+/g) ?? [];
  if ('node' in action) return [action.node];
  if ('between' in action) return action.between;
  if ('nodes' in action) return action.verb === 'upgrade' ? [] : action.nodes;
  // Of the commands, only those that take a node down are faults of that node.
  return 'words' in action && (getVerb(action).breaks(action).length > 0 || shutsDown(action))
    ? [action.on]
    : [];
}

/** True for a command that ends the node, which a later `start` brings back. */
export function shutsDown(action: ChaosAction): action is ChaosAction<'rabbitmqctl'> {
  return action.verb === 'rabbitmqctl' && ['stop', 'shutdown'].includes(action.words[0]!);
}
