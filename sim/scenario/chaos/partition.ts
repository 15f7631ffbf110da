/** `partition` and `cut_off`. A side holds nodes and proxies, and clients where a whole site is cut off. */
import * as z from 'zod';
import type { Checker } from '../checks/checker.ts';
import { checkOccupied, listSides, type WrittenGroups } from '../checks/link-ends.ts';
import { isClient, type ScenarioNames } from '../checks/names.ts';
import { parseRole, stepGroups, stepNodes } from '../values/roles.ts';
import type { ChaosAction } from './actions.ts';
import { joinNames } from './phrases.ts';
import type { ChaosTarget, DirectedLink } from './target.ts';
import { defineVerb, LINKS_OF_CLIENTS, type StepText, toLinkKey } from './verb.ts';
import { zoneReference } from '../values/values.ts';
import { CUTS_LINKS } from './traits.ts';

type PartitionGroups = readonly (readonly string[])[];
type Sides = Omit<ChaosAction<'partition'>, 'verb'>;

const MEMBER_KINDS = ['node', 'proxy', 'machine', 'workload'] as const;

export const partition = defineVerb('partition', {
  traits: { ...CUTS_LINKS, fastForward: 'once_detected' },
  example: { value: '[NODE]', words: 'isolate split brain wan site' },
  schema: z.union([stepNodes, stepGroups]).meta({
    title: 'nodes, or groups of nodes',
    description:
      'creates a network partition. `[a]` isolates these nodes from the others, and `[[a], [b, c]]` separates groups. A cluster stands for its nodes, and `{ zone: a }` is a group. Name clients or proxies beside nodes to cut off a whole site',
  }),
  takesFor: true,
  notOnRealCluster: null,
  check(written: readonly string[] | WrittenGroups, { at }): Sides | undefined {
    const { names } = at.file;
    const isFlat = typeof written[0] === 'string';
    const listed = (isFlat ? [written] : written) as WrittenGroups;
    const named = listed.map((group, index) => {
      if (!('zone' in group)) return group;
      const zone = at.in(index).findZone(group);
      return zone ? [...zone.nodes, ...zone.proxies, ...zone.workloads] : [];
    });
    if (!checkOccupied(at, listed, named)) return undefined;
    checkMembers(at, named, isFlat);
    const given = expandClusters(at, named);
    const sides = given.length > 1 ? given : [given[0]!, listOthers(given[0]!, names)];
    if (sides[1]!.length === 0) {
      const [first, ...others] = given[0]!;
      const hint =
        others.length === 0 ? 'add a node, or use cut_clients' : `write [[${first}], [${others.join(', ')}]]`;
      at.problem('no node is left on the other side of this partition', hint);
      return undefined;
    }
    const groups = sides.map((side) => side.filter((name) => !isClientName(name, names)));
    const clients = sides.map((side) => side.filter((name) => isClientName(name, names)));
    const bystanders = listBystanders(groups.flat(), names);
    return {
      groups,
      ...(clients.flat().length > 0 && { clients }),
      ...(bystanders.length > 0 && { bystanders }),
    };
  },
  breaks: listSideKeys,
  describe(action) {
    const sides = listSides(action)
      .map((side) => side.join(' '))
      .join(' | ');
    return {
      began: `partition: ${sides}`,
      lane: `partition ${listSides(action)
        .toSorted((a, b) => a.length - b.length)
        .slice(0, -1)
        .map((side) => side.join(', '))
        .join(' | ')}`,
      ended: `the partition ${sides} ends`,
      ...describePartition(action),
    };
  },
  begin: (action, target, step) => target.links.cut(listSideLinks(action, target), step),
});

function checkMembers(at: Checker, groups: PartitionGroups, isFlat: boolean): void {
  const { names } = at.file;
  const locate = (index: number, nth: number): Checker => {
    if (!isFlat) return at.in(index, nth);
    return groups[0]!.length > 1 ? at.in(nth) : at;
  };
  const members = groups.flatMap((group, index) =>
    group.flatMap((written, nth) =>
      listHosts(written, names).map((name) => ({ name, place: locate(index, nth) })),
    ),
  );
  const kinds = MEMBER_KINDS.filter((kind) => kind === 'node' || names[kind].size > 0);
  const all = members.map(({ name }) => name);
  for (const { name, place } of members) {
    if (!isClientName(name, names)) place.known(name, ...kinds);
    else if (isClient(names, name) && all.includes(toWorkloadName(name)))
      place.problem(
        `"${name}" is already part of "${toWorkloadName(name)}"`,
        'name the workload or its clients, not both',
      );
  }
  at.distinct('node', all, (index) => members[index]!.place);
}

/** Any host or workload wins over a cluster of the same name. */
function isClusterName(name: string, names: ScenarioNames): boolean {
  return names.clusters.has(name) && !MEMBER_KINDS.some((kind) => names[kind].has(name));
}

function listHosts(name: string, names: ScenarioNames): readonly string[] {
  return isClusterName(name, names) ? names.clusters.get(name)! : [name];
}

/** Replaces clusters by their nodes. A single list of all clusters can only mean that they are separated. */
function expandClusters(at: Checker, groups: PartitionGroups): PartitionGroups {
  const { names } = at.file;
  const [first = [], second] = groups;
  if (second !== undefined || first.length < 2 || !first.every((name) => isClusterName(name, names)))
    return groups.map((group) => group.flatMap((name) => listHosts(name, names)));
  const clusters = first.map((name) => listHosts(name, names));
  const others = listOthers(clusters.flat(), names);
  if (others.length > 0)
    at.problem(
      'this list of clusters has two meanings',
      `[[${first.join('], [')}]] separates them from each other, and [[${first.join(', ')}], [${others.join(', ')}]] from the other nodes`,
    );
  return clusters;
}

/** The nodes in no group, of the clusters that the partition touches. Roles alone may touch any cluster. */
function listBystanders(members: readonly string[], { node, clusters }: ScenarioNames): readonly string[] {
  if (members.every((name) => parseRole(name) !== null)) return [...node];
  const named = [...clusters.values()];
  const unnamed = [...node].filter((name) => !named.flat().includes(name));
  return [...named, unnamed]
    .filter((nodes) => nodes.some((name) => members.includes(name)))
    .flatMap((nodes) => nodes.filter((name) => !members.includes(name)));
}

/** A node or proxy wins over a workload of the same name. */
function isClientName(name: string, names: ScenarioNames): boolean {
  const isHost = names.node.has(name) || names.proxy.has(name) || names.machine.has(name);
  return !isHost && (names.workload.has(name) || isClient(names, name));
}

function toWorkloadName(client: string): string {
  return client.slice(0, client.lastIndexOf('.'));
}

/** The other side of a single group: the other nodes, and all other hosts if the group has more than nodes. */
function listOthers(side: readonly string[], names: ScenarioNames): readonly string[] {
  const clients = [...names.workload].flatMap((workload) => {
    const isSplit = side.some((name) => isClient(names, name) && toWorkloadName(name) === workload);
    const length = names.counts.get(workload) ?? 1;
    return isSplit ? Array.from({ length }, (_, index) => `${workload}.${index + 1}`) : [workload];
  });
  const isSite = side.some((name) => names.proxy.has(name) || isClientName(name, names));
  const all = new Set([...names.node, ...(isSite ? [...names.proxy, ...clients] : [])]);
  return [...all].filter((name) => !side.includes(name));
}

export function listSideKeys({ groups, clients }: Sides): readonly string[] {
  return [...new Set(listLinksAcross(groups).map(toLinkKey)), ...(clients ? [LINKS_OF_CLIENTS] : [])];
}

/** Both directions of every link from one side to another. */
export function listSideLinks({ groups, clients }: Sides, target: ChaosTarget): readonly DirectedLink[] {
  const ofClients = (clients ?? []).flatMap((names, side) => {
    const others = groups.filter((_, index) => index !== side).flat();
    const hosts = target.clients(names).map(({ name }) => `client-${name}`);
    return [...listLinks(hosts, others), ...listLinks(others, hosts)];
  });
  return [...listLinksAcross(groups), ...ofClients];
}

/** Names the isolated side, if there is one: the one with fewer nodes, or the first of two equal sides. */
function describePartition({ groups, clients, bystanders = [] }: Sides): Pick<StepText, 'past' | 'outage'> {
  const nameSide = (index: number): string =>
    [
      joinNames(groups[index]!),
      joinNames(
        (clients?.[index] ?? []).map((name) => `"${name}"`),
        'workloads',
      ),
    ]
      .filter((text) => text !== '')
      .join(' with ');
  // A role may have put one of them into a group.
  if (bystanders.some((name) => !groups.flat().includes(name))) {
    const sides =
      groups.length > 2 ? `${groups.length} groups of nodes` : `${nameSide(0)} from ${nameSide(1)}`;
    return { past: `A partial partition separated ${sides}`, outage: null };
  }
  if (groups.length > 2)
    return { past: `A network partition split the cluster into ${groups.length} groups`, outage: null };
  const [first, second] = groups as readonly [readonly string[], readonly string[]];
  const isolated = second.length < first.length ? 1 : 0;
  const nodes = groups[isolated]!;
  const from = first.length === second.length && second.length > 0 ? ` from ${joinNames(second)}` : '';
  return {
    past: `A network partition isolated ${nameSide(isolated)}${from}`,
    outage: nodes.length === 0 ? null : { nodes, how: 'cut_off' },
  };
}

export function listLinksAcross(groups: PartitionGroups): DirectedLink[] {
  return groups.flatMap((group) =>
    groups.filter((other) => other !== group).flatMap((other) => listLinks(group, other)),
  );
}

function listLinks(senders: readonly string[], receivers: readonly string[]): DirectedLink[] {
  return senders.flatMap((from) => receivers.map((to): DirectedLink => [from, to]));
}

export const cutOff = defineVerb('cut_off', {
  traits: { ...CUTS_LINKS, actsOn: 'other', allowsGrouping: false },
  example: { value: '{ zone: a }', words: 'zone az outage failure down', needsKubernetes: true },
  schema: zoneReference.describe(
    'partitions a zone, with its nodes, pods, proxies and clients, from everything else, including the Kubernetes control plane',
  ),
  takesFor: true,
  notOnRealCluster: 'the real nodes have no zones: name the nodes instead',
  check: (written, { at }) => at.findZone(written) && written,
  breaks: () => [LINKS_OF_CLIENTS],
  describe: ({ zone }) => ({
    began: `cut off zone ${zone}`,
    ended: `zone ${zone} is reached again`,
    past: `A network partition isolated zone ${zone}`,
    now: `A network partition isolates zone ${zone}`,
  }),
  begin: ({ zone }, target, step) => target.cutOffZone(zone, step),
});
