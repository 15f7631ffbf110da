/** Follows which nodes lead, mirror or are members of each queue. */
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import * as records from '../../../world/records/cluster.ts';
import {
  leaderListed,
  memberEnded,
  membersChanged,
  memberStarted,
  mirrorChanged,
  mirrorEnded,
} from '../../../world/records/announcements.ts';
import type { QueueTypeName } from '../../../world/records/queue-types.ts';
import type { QueueMembers } from './members.ts';
import type { NodeHistories } from './node-history.ts';
import type { QueueLookup } from './queue-history.ts';
import type { Replicas } from './replicas.ts';

export function watchReplicaRoles(journal: Journal, queues: QueueLookup, nodes: NodeHistories): void {
  const text = (name: number): string => journal.text(name);
  const getReplicas = (queue: number): Replicas => queues.get(text(queue)).replicas;
  journal.on(records.nodeState, ({ timeUs, node, state }) => {
    const isRunning = text(state) === 'running';
    if (text(state) === 'frozen') return;
    for (const { replicas } of queues.known) {
      if (isRunning) replicas.comeBack(timeUs, text(node));
      else replicas.leave(timeUs, text(node));
    }
  });
  journal.on(records.queueDeclared, ({ timeUs, queue, node, type }) => {
    getReplicas(queue).type = text(type) as QueueTypeName;
    getReplicas(queue).lead(timeUs, text(node));
  });
  journal.on(records.queueRecovered, ({ timeUs, queue, node }) =>
    getReplicas(queue).lead(timeUs, text(node)),
  );
  // Another leader may go on at its own side of a partition. The span of that leader ends with its own record or with
  // its node.
  journal.on(records.queuePromoted, ({ timeUs, queue, node, mirrors }) => {
    if (getReplicas(queue).type === 'classic') return getReplicas(queue).lead(timeUs, text(node));
    // The new leader still counts on a node that lost its power, until the net tick times out.
    const alive = parseNodes(text(mirrors)).filter((mirror) => nodes.get(mirror).isUp);
    getReplicas(queue).elect(timeUs, text(node), alive);
  });
  journal.on(records.queueDeleted, ({ timeUs, queue, node }) =>
    getReplicas(queue).delete(timeUs, text(node)),
  );
  for (const type of [records.mirrorAdded, records.mirrorSynchronised, records.followerOnline])
    journal.on(type, ({ timeUs, queue, node, leader }) => {
      const { isUp, states } = nodes.get(text(node));
      // A node starts its mirrors while it boots.
      if (!isUp && (type === records.followerOnline || states.latest?.state !== 'booting')) return;
      getReplicas(queue).mirror(timeUs, text(node), text(leader), type !== records.mirrorAdded);
    });
  journal.on(mirrorChanged, ({ timeUs, queue, node, explains, leader, state }) =>
    getReplicas(queue).changeMirror(timeUs, explains, {
      node: text(node),
      leader: text(leader),
      synchronised: text(state) === 'synchronised',
    }),
  );
  let endOfMirror = NO_RECORD;
  journal.on(mirrorEnded, ({ timeUs, queue, node, explains }) => {
    endOfMirror = journal.nextRecord;
    getReplicas(queue).endMirror(timeUs, explains, text(node));
  });
  // A writer that the coordinator stops for a new epoch leaves no record.
  journal.on(memberEnded, ({ timeUs, queue, node }) => {
    const history = queues.find(text(queue));
    if (history?.type === 'stream' && history.isLedBy(text(node))) history.replicas.leave(timeUs, text(node));
  });
  journal.on(records.memberRemoved, ({ queue, node }) => getReplicas(queue).forget(text(node)));
  journal.on(records.mirrorRemoved, ({ queue, node, why, by }) => {
    // The mirror is unreachable if its node is up and the mirror did not report its own end.
    const isCutOff = by !== node && text(why) === 'failure' && nodes.get(text(node)).isUp;
    const { droppedMirrors } = queues.get(text(queue));
    if (isCutOff && !droppedMirrors.has(text(node))) droppedMirrors.set(text(node), '');
  });
  journal.on(records.mirrorAdded, ({ queue, node }) =>
    queues.get(text(queue)).crashedMirrors.delete(text(node)),
  );
  journal.on(records.ringCrashed, ({ queue, node }) => {
    const { droppedMirrors, crashedMirrors } = queues.get(text(queue));
    crashedMirrors.add(text(node));
    for (const dropped of droppedMirrors.keys())
      if (dropped !== text(node)) droppedMirrors.set(dropped, text(node));
  });
  journal.on(records.queueDown, ({ timeUs, queue, node, why }) => {
    const replicas = getReplicas(queue);
    // A node that lost the leader's node considers the queue down. A leader that is up serves its own side.
    if (text(why) === 'node_down' && nodes.get(text(node)).isUp && replicas.leading().includes(text(node)))
      return;
    replicas.leave(timeUs, text(node));
    if (replicas.leading().length === 0) replicas.enter(timeUs, text(why) === 'crash' ? 'crashed' : 'down');
  });
  journal.on(records.replicaEnded, ({ timeUs, number, queue, node }) => {
    if (number !== endOfMirror) getReplicas(queue).leave(timeUs, text(node));
  });
  journal.on(records.queueUp, ({ timeUs, queue }) => getReplicas(queue).enter(timeUs, 'running'));
}

export function watchMembers(journal: Journal, queues: QueueLookup): void {
  const text = (name: number): string => journal.text(name);
  const getMembers = (queue: number): QueueMembers => queues.getMembers(text(queue));
  journal.on(membersChanged, ({ timeUs, queue, node, type, term, members, voters }) =>
    getMembers(queue).change(timeUs, {
      type: text(type),
      leader: text(node),
      term,
      members: parseNodes(text(members)).toSorted(),
      voters: parseNodes(text(voters)).toSorted(),
    }),
  );
  journal.on(memberStarted, ({ timeUs, queue, node }) => getMembers(queue).start(timeUs, text(node)));
  journal.on(memberEnded, ({ timeUs, queue, node }) => getMembers(queue).end(timeUs, text(node)));
  journal.on(records.queueDeclared, ({ timeUs, queue, type }) => {
    if (text(type) === 'classic') getMembers(queue).dissolve(timeUs);
  });
  journal.on(leaderListed, ({ timeUs, queue, node, leader }) =>
    queues.find(text(queue))?.replicas.noteListing(timeUs, text(node), text(leader)),
  );
}

function parseNodes(list: string): string[] {
  return list.split(' ').filter((name) => name !== '');
}
