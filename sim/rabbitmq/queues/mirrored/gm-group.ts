/**
 * The membership of a ring. The metadata has a record of the group, whose version grows with every change. Each member
 * derives its view from the record: the neighbours of each member, and the dead members whose broadcasts a living one
 * finishes (its aliases).
 *
 * Members stand in ring order. A dead member stays in the record until the first living member to its right has
 * finished its broadcasts and erases it (MIR-15).
 */
import { defineTable } from '../../metadata/database.ts';
import type { ExitReason, Pid } from '../../../world/erlang/message.ts';
import { invariant } from '../../../kernel/invariant.ts';
import type { GmPid } from './gm-messages.ts';

export interface GroupMember {
  readonly pid: GmPid;
  readonly dead: boolean;
  /** Exit reason of a dead member, as seen by the neighbour that recorded the death. Only used for the journal. */
  readonly reason?: ExitReason;
}

export interface RingGroup {
  readonly version: number;
  readonly members: readonly GroupMember[];
}

/** Table of groups. The key is the name of the queue. */
export const gmGroup = defineTable<RingGroup>('gm_group', 'ram');

export function groupLock(name: string): string {
  return `${gmGroup.name}/${name}`;
}

export interface ViewMember {
  readonly left: GmPid;
  readonly right: GmPid;
  /** Dead members whose broadcasts this member finishes. */
  readonly aliases: ReadonlySet<Pid>;
}

export interface RingView {
  readonly version: number;
  /** Exit reasons of the dead members that are not erased yet. */
  readonly deathReasons: ReadonlyMap<Pid, ExitReason>;
  /** Living members, in ring order. */
  readonly members: ReadonlyMap<Pid, ViewMember>;
}

/** True if the group lists the member as alive. */
export function isListed(group: RingGroup | undefined, pid: Pid): boolean {
  return group?.members.find((member) => member.pid === pid)?.dead === false;
}

/** The ring of the living members. At least one member must be alive. */
export function computeView(group: RingGroup): RingView {
  const alive = group.members.filter((member) => !member.dead);
  invariant(alive.length > 0, 'a ring has a living member');
  const aliases = alive.map(() => new Set<Pid>());
  // A dead member becomes an alias of the next living member to its right. After the last member the ring starts again.
  let next = 0;
  const deathReasons = new Map<Pid, ExitReason>();
  for (const member of group.members) {
    if (member.dead) {
      aliases[next % alive.length]!.add(member.pid);
      deathReasons.set(member.pid, member.reason ?? 'noconnection');
    } else next++;
  }
  const members = new Map<Pid, ViewMember>();
  alive.forEach((member, index) => {
    members.set(member.pid, {
      left: alive[(index + alive.length - 1) % alive.length]!.pid,
      right: alive[(index + 1) % alive.length]!.pid,
      aliases: aliases[index]!,
    });
  });
  return { version: group.version, deathReasons, members };
}

/** Living members and the dead ones that are not erased yet. */
export function listKnownMembers(view: RingView): Set<Pid> {
  return new Set([...view.members].flatMap(([pid, { aliases }]) => [pid, ...aliases]));
}

/** Members, dead or alive, that are missing in the view. */
export function listUnknownMembers(view: RingView, members: Iterable<Pid>): Pid[] {
  const known = listKnownMembers(view);
  return [...members].filter((pid) => !known.has(pid));
}

/** The first exit reason that the view has for one of these members; `noconnection` if it has none. */
export function findDeathReason({ deathReasons }: RingView, deaths: readonly Pid[]): ExitReason {
  return deaths.map((pid) => deathReasons.get(pid)).find((reason) => reason !== undefined) ?? 'noconnection';
}

/** The group with a new member to the right of `left`. */
export function insertAfter(group: RingGroup, left: Pid, newcomer: GmPid): RingGroup {
  if (isListed(group, newcomer)) return group;
  const members = group.members.flatMap((member) =>
    member.pid === left ? [member, { pid: newcomer, dead: false }] : [member],
  );
  return { version: group.version + 1, members };
}

export function recordDead(group: RingGroup, dead: GmPid, reason: ExitReason): RingGroup {
  if (!isListed(group, dead)) return group;
  const members = group.members.map((member) =>
    member.pid === dead ? { pid: dead, dead: true, reason } : member,
  );
  return { version: group.version + 1, members };
}

export function eraseDead(group: RingGroup, erased: readonly Pid[]): RingGroup {
  const members = group.members.filter((member) => !(member.dead && erased.includes(member.pid)));
  return members.length === group.members.length ? group : { version: group.version + 1, members };
}
