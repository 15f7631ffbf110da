/** Lists the other nodes or zones that a fault can strike, and the other nodes that clients can be on. */
import { getLibrary } from '../../clients/library.ts';
import { listHitSides } from '../../scenario/chaos/hit-nodes.ts';
import { findActionZone } from '../../scenario/chaos/action-nodes.ts';
import type { ChaosAction } from '../../scenario/chaos/actions.ts';
import { listWrittenRows } from '../../scenario/chaos/repeats.ts';
import { listSides } from '../../scenario/checks/link-ends.ts';
import type { FieldValue, Scenario, Workload } from '../../scenario/model.ts';
import { isOriginator, isReceiver } from '../../scenario/workload-roles.ts';
import { listZones } from '../../scenario/zones.ts';
import type { Change } from '../edits/change.ts';

/** The node or the zone that the fault hits instead, and the clients that start on another node. */
export interface PlacementTarget {
  readonly node?: string;
  readonly zone?: string;
  /** `node` is null if they start on several. */
  readonly clients?: { readonly names: readonly string[]; readonly node: string | null };
}

export interface FaultPlacement {
  readonly where: PlacementTarget;
  /** The changes for a form of the scenario, which may have more nodes or addresses. */
  readonly place: (scenario: Scenario) => readonly Change[];
}

/** No more placements are tried, because further ones mostly repeat the results. */
const PLACEMENTS_MAX = 3;

/**
 * Lists other nodes or zones for a fault to hit, never more than it spares. Null if it spares none, or is not a fault
 * of a node or a zone.
 */
export function listPlacements(scenario: Scenario, action: ChaosAction): readonly FaultPlacement[] | null {
  if ('zone' in action) {
    const zones = listOtherZones(scenario, action);
    return zones.length === 0 ? null : zones.slice(0, PLACEMENTS_MAX);
  }
  const members = scenario.nodes.filter(({ clustered }) => clustered);
  // An upgrade has its own order of nodes, and a side with clients cannot be swapped for another.
  if (action.verb === 'upgrade' || ('sides' in action && action.sides?.clients)) return null;
  const [named = []] = listHitSides(action);
  const first = members.find(({ name }) => named.includes(name));
  const nodes = members.filter(({ cluster }) => cluster === first?.cluster).map(({ name }) => name);
  const tenants = new Map(nodes.map((node) => [node, listTenants(scenario, node)]));
  const hit = nodes.filter((node) => named.includes(node));
  const spared = nodes
    .filter((node) => !named.includes(node))
    .toSorted((a, b) => tenants.get(b)!.length - tenants.get(a)!.length);
  if (hit.length === 0 || spared.length === 0) return null;

  // Nodes with the same clients and replicas count as one placement. Mostly these are the nodes without any.
  const isKnown = isPlacedAsWritten(scenario);
  const findAlike = (node: string): string =>
    isKnown && tenants.has(node)
      ? nodes.find((other) => String(tenants.get(other)) === String(tenants.get(node)))!
      : node;
  const seen = new Set([describeSteps(scenario, findAlike)]);
  const moved = new Map<string, FaultPlacement>();
  for (const to of spared)
    for (const from of hit) {
      const steps = describeSteps(scenario, (node) => findAlike(swap(node, from, to)));
      if (moved.has(to) || seen.has(steps)) continue;
      seen.add(steps);
      moved.set(to, { where: { node: to }, place: (each) => swapNodes(each, from, to) });
    }
  const [apart] = [...hit, ...moved.keys()].flatMap(
    (node) => separateClients(scenario, hit.includes(node) ? hit : [node], moved.get(node)) ?? [],
  );
  const select = (isBusy: boolean) =>
    [...moved].flatMap(([node, each]) => (tenants.get(node)!.length > 0 === isBusy ? each : []));
  return [...select(true), ...(apart ? [apart] : []), ...select(false)].slice(
    0,
    Math.min(PLACEMENTS_MAX, spared.length),
  );
}

function listOtherZones(scenario: Scenario, fault: ChaosAction): readonly FaultPlacement[] {
  const hit = findActionZone(fault);
  return listZones(scenario)
    .filter(({ name }) => name !== hit)
    .map(({ name: zone }) => ({
      where: { zone },
      place: ({ chaos }) =>
        listWrittenRows(chaos)
          .filter(({ action }) => findActionZone(action) === hit)
          .map(({ index, action }) => ({ path: `chaos.${index}.${action.verb}.zone`, value: zone })),
    }));
}

/** The clients and the leaders that start on a node, and the replicas that the scenario puts there. */
function listTenants({ workloads, topology }: Scenario, node: string): readonly string[] {
  return [
    ...workloads.filter(({ via }) => via[0]?.name === node).map(({ name }) => `client ${name}`),
    ...topology.queues.flatMap(({ declareOn, members = [declareOn] }, nth) =>
      members.includes(node) ? `${members[0] === node ? 'leader' : 'replica'} ${nth}` : [],
    ),
  ];
}

/** False if a proxy, a library or a locator chooses nodes. Any two nodes may then differ. */
function isPlacedAsWritten({ workloads, topology: { queues, policies } }: Scenario): boolean {
  const settings = [
    ...queues.map((queue) => queue.arguments),
    ...policies.map(({ definition }) => definition),
  ];
  return (
    workloads.every(startsOnFirstAddress) &&
    settings
      .flatMap((each) => Object.entries(each))
      .every(([key, value]) => !key.endsWith('-locator') || value === 'client-local')
  );
}

function startsOnFirstAddress(client: Workload): boolean {
  const isInOrder = client.via.length === 1 || ['one', 'all-listed'].includes(getLibrary(client).addresses);
  return isInOrder && client.via[0]?.kind === 'node';
}

/**
 * Separates publishers and consumers that share a node, as any reconnect can, but no other placement does. The
 * consumers start on their next address, or else the publishers do. A client with one address stays.
 */
function separateClients(
  { workloads }: Scenario,
  side: readonly string[],
  fault: FaultPlacement | undefined,
): FaultPlacement | undefined {
  const present = workloads.filter((each) => startsOnFirstAddress(each) && side.includes(each.via[0]!.name));
  const groups = [
    present.filter((each) => isReceiver(each) && !isOriginator(each)),
    present.filter(isOriginator),
  ];
  if (groups.some(({ length }) => length === 0)) return undefined;
  const findNext = ({ via }: Workload): number => via.findIndex(({ name }) => !side.includes(name));
  const leaving = groups
    .map((group) => group.filter((each) => findNext(each) > 0))
    .find(({ length }) => length > 0);
  if (leaving === undefined) return undefined;
  const names = leaving.map(({ name }) => name);
  const [target, otherTarget] = new Set(leaving.map((each) => each.via[findNext(each)]!.name));
  return {
    where: { ...fault?.where, clients: { names, node: otherTarget ? null : target! } },
    place: (scenario) => [
      ...(fault?.place(scenario) ?? []),
      ...scenario.workloads
        .filter((each) => names.includes(each.name) && findNext(each) > 0)
        .map((each) => {
          const hosts = each.via.map(({ name }) => name);
          const value = [...hosts.slice(findNext(each)), ...hosts.slice(0, findNext(each))];
          return { path: `workloads.${each.name}.${each.kind}.via`, value };
        }),
    ],
  };
}

/** Equal for steps that do the same once their nodes are renamed. The sides of a partition have no order. */
function describeSteps({ chaos }: Scenario, rename: (name: string) => string): string {
  return JSON.stringify(
    listWrittenRows(chaos).map(({ action }) =>
      action.verb === 'partition'
        ? listSides(action)
            .map((side) => String(side.map(rename).toSorted()))
            .toSorted()
        : renameNodes(action, rename),
    ),
  );
}

function swap(name: string, a: string, b: string): string {
  if (name === a) return b;
  return name === b ? a : name;
}

/** Swaps two nodes in all steps, so that the steps still fit together. */
function swapNodes({ chaos }: Scenario, from: string, to: string): readonly Change[] {
  return listWrittenRows(chaos).flatMap((row) => {
    const written = renameNodes(row.action, (name) => name);
    return Object.entries(renameNodes(row.action, (name) => swap(name, from, to)))
      .filter(([key, value]) => JSON.stringify(value) !== JSON.stringify(written[key]))
      .map(([key, value]) => ({ path: `chaos.${row.index}.${key}`, value }));
  });
}

const WORDS = /[\w.-]+/g;

/** The keys of a written step that name nodes, with each name replaced. */
function renameNodes(
  action: ChaosAction,
  rename: (name: string) => string,
): Readonly<Record<string, FieldValue>> {
  const all = (names: readonly string[]): readonly string[] => names.map(rename);
  const { verb } = action;
  if ('sides' in action && action.sides) {
    const key = ['cut', 'cut_one_way', 'reset'].includes(verb) ? verb : `${verb}.between`;
    // Sides that name clients come from a zone, so they are not renamed.
    return action.sides.clients ? {} : { [key]: action.sides.groups.map(all) };
  }
  switch (action.verb) {
    case 'partition':
      return { partition: listSides(action).map(all) };
    case 'cut':
    case 'reset':
      return { [verb]: all(action.between) };
    case 'cut_one_way':
      return { cut_one_way: all([action.from, action.to]) };
    case 'heal':
      return action.pairs === null ? {} : { heal: action.pairs.map(all) };
    case 'amqp':
      return { via: rename(action.via) };
    case 'move_clients':
      return { 'move_clients.to': all(action.target) };
    case 'kubectl':
      return { kubectl: action.command.replaceAll(WORDS, rename) };
    default:
      if ('words' in action)
        return { [verb]: action.command.replaceAll(WORDS, rename), on: rename(action.on) };
      if ('between' in action)
        return 'isOneWay' in action && action.isOneWay
          ? { [`${verb}.from`]: rename(action.between[0]), [`${verb}.to`]: rename(action.between[1]) }
          : { [`${verb}.between`]: all(action.between) };
      if ('node' in action) return { [`${verb}.node`]: rename(action.node) };
      if ('on' in action) return { [`${verb}.on`]: rename(action.on) };
      return 'nodes' in action ? { [verb]: all(action.nodes) } : {};
  }
}
