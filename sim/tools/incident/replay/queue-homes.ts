/** The queues that logs name, and the nodes that led them before an incident. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { Logs, TimedEvent } from '../logs/log-book.ts';
import { findImplication } from '../evidence/implications.ts';
import type { Incident } from '../faults/incidents.ts';

export interface LoggedQueue {
  readonly name: string;
  readonly vhost: string;
  readonly type: 'classic' | 'quorum';
  readonly isMirrored: boolean;
  /** The full name of the node that led the queue before the incident; null if the logs do not tell. */
  readonly home: string | null;
  /** True if the incident moved the queue, or otherwise affected it. */
  readonly isHit: boolean;
}

/** Queues that clients make for themselves come and go. */
const isOwn = (name: string): boolean => !name.startsWith('amq.');

export function listLoggedQueues(incident: Incident, { events }: Logs): readonly LoggedQueue[] {
  const named = events.filter(({ queue }) => queue !== undefined && isOwn(queue));
  const byQueue = groupBy(named, ({ vhost = '/', queue }) => `${vhost}\n${queue}`);
  return [...byQueue.values()].map((its) => {
    const { queue = '', vhost = '/' } = its[0]!;
    const before = its.filter(({ atMs }) => atMs < incident.fromMs);
    const during = its.filter(({ atMs }) => atMs >= incident.fromMs && atMs <= incident.toMs);
    const taken = during.find(({ event }) => event === 'queue_promoted' || event === 'leader_elected');
    const lostLeader = taken === undefined ? undefined : guessLostLeader(taken.node, incident);
    // A queue can be deleted and declared again as another type, so the lines closest to the incident count.
    const kinds = [...during, ...before.toReversed(), ...its].map((event) => findImplication(event).queue);
    const type = kinds[0] === 'quorum' ? 'quorum' : 'classic';
    return {
      name: queue,
      vhost,
      type,
      isMirrored: type === 'classic' && kinds.includes('mirrored'),
      home:
        before.map(readLeader).findLast((leader) => leader !== null) ??
        lostLeader ??
        during.map(readLeader).find((leader) => leader !== null) ??
        null,
      isHit:
        taken !== undefined ||
        during.some(({ event }) => event === 'queue_down' || event === 'queue_crashed'),
    };
  });
}

/**
 * The likeliest leader of a queue that moved to `taker`: a node that was lost, or one on the other side of a partition.
 */
function guessLostLeader(taker: string, { faults }: Incident): string | undefined {
  return faults
    .flatMap(({ node, groups }) => [
      ...(node === '' ? [] : [node]),
      ...groups
        .filter((group) => !group.includes(taker))
        .toSorted((a, b) => a.length - b.length)
        .flat(),
    ])
    .find((node) => node !== taker);
}

/** The leader of the queue according to a line. */
function readLeader({ event, node, peer, reason, queueType }: TimedEvent): string | null {
  if (event === 'queue_promoted' || event === 'leader_elected') return node;
  if (event !== 'leader_known') return null;
  if (queueType === 'quorum') return peer ?? null;
  // The leader writes about mirrors elsewhere. A node that returns writes about its own mirror.
  return reason === node ? null : node;
}
