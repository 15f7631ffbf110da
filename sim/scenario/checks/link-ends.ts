/** The ends of a link as a file writes them: `between` for both directions, or `from` and `to` for one. */
import type * as z from 'zod';
import type { Checker } from './checker.ts';
import type { LinkEnds, LinkSides } from '../model-parts.ts';

export function defineDirectionKeys(node: z.ZodType<string>) {
  return {
    from: node.optional().describe('the sender, to affect one direction only; an alternative to `between`'),
    to: node.optional().describe('with `from`: the receiver'),
  };
}

export type WrittenGroups = readonly (readonly string[] | { readonly zone: string })[];

interface WrittenEnds {
  readonly between?: WrittenGroups | 'all' | undefined;
  readonly from?: string | undefined;
  readonly to?: string | undefined;
}

const BOTH_FORMS = 'write between: [a, b] for both directions, or from: a, to: b for one';

/** Returns undefined if the keys do not name a link; the checker then has the problem. */
export function checkLinkEnds(at: Checker, { between, from, to }: WrittenEnds): LinkEnds | undefined {
  // An invalid key has been reported and removed, so it would seem to be missing.
  if (['between', 'from', 'to'].some((key) => at.in(key).isIncomplete)) return undefined;
  if (from === undefined && to === undefined) {
    if (between !== undefined) return checkBetween(at.in('between'), between);
    at.key.problem('no link is named', BOTH_FORMS);
    return undefined;
  }
  const given = from === undefined ? 'to' : 'from';
  if (between !== undefined)
    at.in(given).key.problem(`"between" and "${given}" cannot be used together`, BOTH_FORMS);
  else if (from === undefined || to === undefined)
    at.in(given).key.problem(`"${given}" needs "${given === 'to' ? 'from' : 'to'}"`, BOTH_FORMS);
  else if (from === to) at.in('to').problem('expected two different nodes', `"from" is already ${from}`);
  else {
    at.in('from').hosts(from);
    at.in('to').hosts(to);
    return { between: [from, to], isOneWay: true };
  }
  return undefined;
}

export function checkBetween(
  at: Checker,
  written: WrittenGroups | 'all',
  isOfNodes = false,
): LinkEnds | undefined {
  const named = written === 'all' ? [...at.file.names.node].map((node) => [node]) : written;
  const sides = checkLinkGroups(at, named, isOfNodes);
  const members = listSides(sides);
  if (!checkOccupied(at, named, members)) return undefined;
  const [a, b] = members.map(([first]) => first);
  if (a === undefined || b === undefined) return undefined;
  return { between: [a, b], ...((members.flat().length > 2 || sides.clients) && { sides }) };
}

/** Reports a zone in which a step has nothing to act on. An unknown zone has been reported already. */
export function checkOccupied(at: Checker, written: WrittenGroups, members: LinkSides['groups']): boolean {
  const empty = written.find((_, index) => members[index]!.length === 0);
  if (empty && 'zone' in empty && at.file.zones.some(({ name }) => name === empty.zone))
    at.problem(`no RabbitMQ node starts in zone "${empty.zone}"`);
  return empty === undefined;
}

/** `[a, b]` is two groups of one. With `isOfNodes`, no proxy may be named. */
export function checkLinkGroups(at: Checker, written: WrittenGroups, isOfNodes: boolean): LinkSides {
  const zones = written.map((group, index) => ('zone' in group ? at.in(index).findZone(group) : undefined));
  const groups = written.map((group, index) => {
    if ('zone' in group) return zones[index]?.nodes.concat(zones[index].proxies) ?? [];
    if (isOfNodes) at.in(index).eachKnown(group, 'node');
    else at.in(index).hosts(...group);
    return group;
  });
  const clients = zones.map((zone) => zone?.workloads ?? []);
  const hosts = [...groups.flat(), ...clients.flat().map((name) => `client-${name}`)];
  if (groups.length < 2)
    at.problem('expected two nodes, or groups of nodes', 'write [a, b], or [[a], [b, c]]');
  else if (new Set(hosts).size < hosts.length)
    at.problem(hosts.length === 2 ? 'expected two different nodes' : 'a node can be in only one group');
  return { groups, ...(clients.flat().length > 0 && { clients }) };
}

/** The groups as a partition would name them. */
export function listSides({ groups, clients }: LinkSides): LinkSides['groups'] {
  return groups.map((group, index) => [...group, ...(clients?.[index] ?? [])]);
}
