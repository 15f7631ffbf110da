/**
 * Queues that are unavailable. For example, two of the three replicas of a quorum queue are down, so it can elect no
 * leader: `lostQuorum`.
 */
import { capitalise, chooseVerb, formatCounted, list } from '../../../../text/phrases.ts';
import type { QueueTypeName } from '../../../../world/records/queue-types.ts';
import { type Citation, defineReason, type NodeNames } from './reason-row.ts';

/** Where replicas ran that clients could not reach. */
export type MissingPlace = { readonly zone: string } | 'other_side';

const NO_LEADER: Readonly<Record<QueueTypeName, Citation>> = {
  classic: ['HAZ-48', 'BRK-14'],
  quorum: ['HAZ-62', 'QQ-3'],
  stream: ['HAZ-62', 'S4-18'],
};

export const reasonsOfQueues = {
  noLeader: defineReason<{ queue: string; type: QueueTypeName }>({
    cites: ({ type }) => NO_LEADER[type],
    isUnavailable: true,
    say: ({ queue, type }, { nameQueue }) => `${capitalise(nameQueue(queue, type))} had no leader`,
  }),
  homeDown: defineReason<{ queue: string }>({
    cites: ['HAZ-48', 'BRK-14'],
    isUnavailable: true,
    say: ({ queue }, { nameQueue }) =>
      `${capitalise(nameQueue(queue))} is an unreplicated classic queue, so it went down with its node`,
  }),
  lostQuorum: defineReason<{
    queue: string;
    type: QueueTypeName;
    members: number;
    missing: NodeNames;
    place: MissingPlace | null;
  }>({
    cites: ({ type }) => ['HAZ-62', NO_LEADER[type][1]],
    isUnavailable: true,
    say: ({ queue, type, members, missing, place }, { nameQueue }) => {
      const subject = capitalise(nameQueue(queue, type));
      if (members === 1)
        return `${subject} has only one replica, on ${list(missing)}, which ${place === null ? 'was unavailable' : describeMissing(missing, place)}`;
      const share =
        missing.length === members
          ? 'all of its replicas'
          : `${missing.length} of its ${formatCounted(members, 'replica')} (${list(missing)})`;
      const loss = place === null ? 'lost quorum' : 'had no quorum that clients could reach';
      return `${subject} ${loss}: ${share} ${describeMissing(missing, place)}`;
    },
  }),
  recordWithoutProcess: defineReason<{ queue: string }>({
    cites: ['HAZ4-11', 'C4-14'],
    say: ({ queue }) => `Queue "${queue}" exists in the metadata but has no running process`,
  }),
  lostSight: defineReason<{ nodes: NodeNames; home: string }>({
    cites: ['HAZ-48', 'BRK-14'],
    say: ({ nodes, home }) =>
      `${list(nodes)} lost contact with ${home} and still ${chooseVerb(nodes, 'considers', 'consider')} its queues down`,
  }),
  notRejoined: defineReason<{ nodes: NodeNames; home: string }>({
    cites: ['HAZ-48', 'BRK-14'],
    say: ({ nodes, home }) =>
      `${list(nodes)} ${chooseVerb(nodes, 'has', 'have')} not rejoined ${home}, and ${chooseVerb(nodes, 'considers', 'consider')} its queues down`,
  }),
  deletedOnOneSide: defineReason<{ queue: string }>({
    cites: ['', 'PAR-5'],
    covers: ({ queue }) => ({ kind: 'deletion', queue }),
    say: ({ queue }) =>
      `Queue "${queue}" was deleted on one side of a network partition, but the other side still lists it`,
  }),
  appliesNothing: defineReason<{ node: string; queue: string }>({
    cites: ['U-HAZ-23', 'U-36'],
    say: ({ node, queue }) =>
      `Queue "${queue}" runs a newer state machine version than ${node} supports, so consumers on ${node} receive nothing until that node is upgraded`,
  }),
};

function describeMissing(nodes: readonly string[], place: MissingPlace | null): string {
  if (place === null) return `${chooseVerb(nodes, 'was', 'were')} down`;
  const where = place === 'other_side' ? 'on the other side of the partition' : `in zone ${place.zone}`;
  return `${chooseVerb(nodes, 'runs', 'run')} ${where}`;
}
