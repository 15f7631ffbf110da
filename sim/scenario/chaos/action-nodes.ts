/** The nodes that an action names, wherever its verb keeps them. */
import type { LinkSides, NodePair } from '../model-parts.ts';
import { parseRole } from '../values/roles.ts';
import type { ChaosAction } from './actions.ts';

export function mapNodes(action: ChaosAction, map: (node: string) => string): ChaosAction {
  const mapPair = ([a, b]: NodePair): NodePair => [map(a), map(b)];
  if ('sides' in action && action.sides) {
    const { sides, ...link } = action;
    const groups = sides.groups.map((group) => group.map(map));
    return Object.assign(mapNodes(link, map), { sides: { ...sides, groups } });
  }
  switch (action.verb) {
    case 'partition':
      return { ...action, groups: action.groups.map((group) => group.map(map)) };
    case 'cut_one_way':
      return { ...action, from: map(action.from), to: map(action.to) };
    case 'heal':
      return { ...action, pairs: action.pairs?.map(mapPair) ?? null };
    case 'amqp':
      return { ...action, via: map(action.via) };
    case 'upgrade': {
      const { followUp } = action;
      const command = followUp && { ...followUp.command, on: map(followUp.command.on) };
      return {
        ...action,
        nodes: action.nodes.map(map),
        ...(command && { followUp: { ...followUp, command } }),
      };
    }
    default:
      if ('between' in action) return { ...action, between: mapPair(action.between) };
      if ('node' in action) return { ...action, node: map(action.node) };
      if ('on' in action) return { ...action, on: map(action.on) };
      return 'nodes' in action ? { ...action, nodes: action.nodes.map(map) } : action;
  }
}

/** Names of hosts and texts of roles, each once. */
export function listActionNodes(action: ChaosAction): readonly string[] {
  const nodes = new Set<string>();
  mapNodes(action, (node) => (nodes.add(node), node));
  return [...nodes];
}

/** The texts of the roles in an action, such as `leader of orders`. */
export function listRoles(action: ChaosAction): readonly string[] {
  return listActionNodes(action).filter((node) => parseRole(node) !== null);
}

/** The action with a node in place of each role. Null if that leaves a link with one end, or a side without a host. */
export function fillRoles(action: ChaosAction, holders: ReadonlyMap<string, string>): ChaosAction | null {
  const filled = mapNodes(action, (node) => holders.get(node) ?? node);
  if (action.verb === 'partition') return fillSides(action, holders);
  if ('sides' in action && action.sides) {
    const sides = fillSides(action.sides, holders);
    return sides && Object.assign(filled, { sides });
  }
  if ('between' in filled || filled.verb === 'cut_one_way')
    return listActionNodes(filled).length === 2 ? filled : null;
  return 'nodes' in filled ? { ...filled, nodes: [...new Set(filled.nodes)] } : filled;
}

/** A role takes its node out of the group that names it. */
function fillSides<Given extends LinkSides>(
  sides: Given,
  holders: ReadonlyMap<string, string>,
): Given | null {
  const taken = new Set(holders.values());
  const groups = sides.groups.map((group) => [
    ...new Set(group.flatMap((node) => holders.get(node) ?? (taken.has(node) ? [] : node))),
  ]);
  const hosts = groups.flat();
  const isEmpty = (group: readonly string[], side: number): boolean =>
    group.length === 0 && (sides.clients?.[side] ?? []).length === 0;
  return new Set(hosts).size < hosts.length || groups.some(isEmpty) ? null : { ...sides, groups };
}

/** The zone that an action names; undefined if it names none. */
export function findActionZone(action: ChaosAction): string | undefined {
  if (action.verb === 'cut_off') return action.zone;
  return 'zone' in action ? action.zone?.name : undefined;
}
