/**
 * Chooses nodes for the members of a new quorum queue or stream, by the members and leaders that nodes have already.
 */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { PLACEMENT_TAG } from '../../../catalog/versions/defaults.ts';
import { excludeDrained } from '../../broker/connections/maintenance.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';

const { V44_2 } = rulesByName;

type ZonesByNode = ReadonlyMap<string, string | undefined>;

/**
 * Up to `size` nodes, the leader's first. `listMembers` gives the nodes with a member of a queue of this type. With
 * `zones`, the members are spread over them, and the declaring node may get none.
 */
export function placeMembers(
  context: NodeContext,
  size: number,
  listMembers: (record: QueueRecord) => readonly string[],
  chooseLeader: (members: readonly string[]) => string,
  zones?: ZonesByNode,
): string[] {
  const { node, database } = context;
  const all = database.members();
  let members = all;
  if (all.length > size) {
    const byLoad = sortByLoad(context, listMembers);
    const preferred = zones
      ? alternateZones(byLoad, zones)
      : [node, ...byLoad.filter((name) => name !== node)];
    members = preferred.slice(0, size);
  }
  const leader = chooseLeader(members);
  return [leader, ...members.filter((name) => name !== leader)];
}

/** Takes the nodes in their order, but each from a zone with the fewest so far, while such a zone has one left. */
function alternateZones(nodes: readonly string[], zones: ZonesByNode): string[] {
  const taken = new Map([...zones.values()].map((zone) => [zone, 0]));
  const left = new Set(nodes);
  return nodes.map(() => {
    const fewest = Math.min(...taken.values());
    const candidates = [...left];
    const next = candidates.find((name) => taken.get(zones.get(name)) === fewest) ?? candidates[0]!;
    left.delete(next);
    taken.set(zones.get(next), taken.get(zones.get(next))! + 1);
    return next;
  });
}

/** The zones over which a new quorum queue spreads (V44-2); undefined if it names no tag that a node has. */
export function findZones(
  { config, database, vm }: NodeContext,
  record: QueueRecord,
): ZonesByNode | undefined {
  const tag =
    record.policy?.definition[PLACEMENT_TAG.policyKey] ??
    record.arguments[PLACEMENT_TAG.argument] ??
    config.memberPlacementTag;
  if (!config.placesMembersByTag || typeof tag !== 'string') return undefined;
  vm.markRule(V44_2);
  const zones = new Map(database.members().map((name) => [name, config.readNodeTags?.(name)?.[tag]]));
  return [...zones.values()].some((zone) => zone !== undefined) ? zones : undefined;
}

/** All nodes: running ones first, then those with the fewest members. */
function sortByLoad(
  { database }: NodeContext,
  listMembers: (record: QueueRecord) => readonly string[],
): string[] {
  const all = database.members();
  const isRunning = (name: string): number => Number(database.isRunning(name));
  const counts = countFor(
    all,
    [...database.entries(rabbitQueue)].flatMap(([, record]) => listMembers(record)),
  );
  return all.toSorted().toSorted((a, b) => isRunning(b) - isRunning(a) || counts.get(a)! - counts.get(b)!);
}

/** True if the leader begins on the node that leads the fewest queues, and not on the node that declares the queue. */
export function isBalanced(
  { config }: NodeContext,
  { arguments: declared, policy }: Pick<QueueRecord, 'arguments' | 'policy'>,
): boolean {
  const locator =
    policy?.definition['queue-leader-locator'] ??
    declared['x-queue-leader-locator'] ??
    policy?.definition['queue-master-locator'] ??
    declared['x-queue-master-locator'] ??
    config.queueLeaderLocator;
  return (
    typeof locator === 'string' &&
    locator !== 'client-local' &&
    config.queueOptions.leaderLocators.includes(locator)
  );
}

/**
 * The running node that leads the fewest queues, if possible not one under maintenance. `findLeader` gives the node
 * that leads a queue of this type.
 */
export function findLeastLeading(
  { node, database }: NodeContext,
  running: readonly string[],
  findLeader: (record: QueueRecord) => string | undefined,
): string {
  const leaders = [...database.entries(rabbitQueue)].flatMap(([, record]) => findLeader(record) ?? []);
  const serving = excludeDrained(database, running);
  const candidates = serving.length > 0 ? serving : running;
  const counts = countFor(candidates, leaders);
  return candidates.toSorted((a, b) => counts.get(a)! - counts.get(b)!)[0] ?? node;
}

function countFor(names: readonly string[], found: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map(names.map((name) => [name, 0]));
  for (const name of found) counts.set(name, (counts.get(name) ?? 0) + 1);
  return counts;
}
