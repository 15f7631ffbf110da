/** Causes of losses in classic queues, mirrored or not. */
import { syncCrashed } from '../../../../model/world/records/cluster.ts';
import type { LeaderLost, Leadership, DecisionMoment, QueueGone } from '../../facts/cluster/fact.ts';
import { capitalise, list, chooseVerb } from '../../../output/words/phrases.ts';
import { type CauseNames, type CauseRow, indexByKind } from './cause.ts';
import {
  all,
  atEnd,
  citedOr,
  cites,
  confirmed,
  destroyed,
  gone,
  isDeadLetter,
  lostBy,
  type LostCase,
  not,
  refused,
  refusedFor,
  type LossCauseRows,
  type Test,
  UNFLUSHED,
  wasDeleted,
} from './lost-case.ts';
import { unnoticedDeletions } from './lost-unroutable.ts';
import {
  atSuccession,
  inOutage,
  inPartitions,
  promotedUnsynchronised,
  wasSplit,
} from './lost-in-partitions.ts';

const atDeletion = (message: LostCase): DecisionMoment =>
  message.decision ?? gone(message.nextDeletion ?? message.queue?.deletions[0] ?? null) ?? atEnd(message);
/** True if the message stayed in a queue process whose record was deleted for this reason. */
const wasLeftBehindBy =
  (why: string): Test =>
  ({ decision, nextDeletion, queue }) =>
    decision === null && (nextDeletion ?? queue?.deletions.at(-1))?.why === why;
const deletedWhileAway = (message: LostCase): QueueGone | undefined =>
  wasDeleted(message) ? message.queue!.deletions.find(({ why }) => why === 'home_away') : undefined;
/** The deletion by a promoted mirror (MIR-61), which also makes the other nodes give up their copies. */
const findRivalDeletion = (message: LostCase): QueueGone | undefined =>
  lostBy('rival_leader', 'mirrors_stopped', 'queue_unknown')(message) || message.heldBy.length > 0
    ? message.queue?.deletions.find(({ why }) => why === 'rival_leader')
    : undefined;
const followsSyncCrash: Test = ({ history, successor }) =>
  history.records.get(successor!.because)?.causes.some(({ type }) => type === syncCrashed) === true;
const wasReplaced = lostBy('mirror_ended', 'erased', 'mirror_stopped');
/** A leader that stops on a running node gives up what is no longer on disk, whether or not it was persistent. */
const steppedDown = all(lostBy('transient'), ({ outage }) => outage === null);
const leaderLost = ({ history, successor }: LostCase): LeaderLost | null => {
  const lost = history.at(successor?.because ?? 0);
  return lost?.kind === 'leader_lost' ? lost : null;
};
/** The promotion of a node that still has the copy, while the first leader went on. */
const partedBy = ({ heldBy, queue }: LostCase): Leadership | undefined =>
  queue?.promotions.findLast(({ node }) => heldBy.includes(node));
const yieldedToRival = all(steppedDown, ({ queue, decision }) =>
  queue!.replicas.claimants.at(decision!.timeUs).some(({ node }) => node !== decision!.node),
);

/** A mirrored queue only ends with its leader if no mirror takes over, and its outage says why none did. */
function atRefusedPromotion(message: LostCase): DecisionMoment {
  const { queue, replica } = message;
  const outage = queue?.outages.find((each) => queue.mirrored && each.gone.because === replica?.number);
  return gone(outage?.gone ?? null) ?? atEnd(message);
}

/** Words for causes that several rows have, here or in other tables. */
export const classicWords = indexByKind({
  expired_with_queue: {
    identity: ['queue'],
    chain: { follows: 'absence' },
    hazard: 'HAZ-24',
    text: ({ queue }) => `${capitalise(queue)} went unused and expired, along with the messages in it`,
  },
  unused_queue_deleted: {
    identity: ['queue'],
    hazard: 'HAZ-24',
    text: ({ queue }) => `${capitalise(queue)} is auto-delete, so it was deleted when its last consumer left`,
  },
  metadata_overruled: {
    identity: ['home', 'queue'],
    hazard: 'HAZ4-15',
    rule: 'K-19',
    text: ({ queue, home }) =>
      `${home} was forced to form a single-node cluster. When its former peers started, it lost the definition of ${queue}`,
  },
});

const promotedWhileEmptied: CauseRow<LostCase> = {
  kind: 'promoted_while_emptied',
  identity: ['leader', 'queue'],
  when: (message) => promotedUnsynchronised(message) && leaderLost(message)?.emptied === true,
  at: atSuccession,
  hazard: 'HAZ-6',
  rule: 'MIR-29',
  text: ({ queue, leader }) =>
    `${leader} became the leader of ${queue} before its mirror had finished resynchronising`,
  covers: 'promotion',
};

/** Rows for classic queues, from the particular to the general. */
export const inClassicQueues: LossCauseRows = [
  // Classic queues with a single replica.
  {
    kind: 'lost_beside_mirrors',
    identity: ['node', 'queue'],
    when: all(inOutage('stopped'), cites('U-41')),
    hazard: 'U-HAZ-38',
    rule: 'U-41',
    text: ({ node, queue }) =>
      `${node} still hosted mirrors when it shut down. After the upgrade, the storage conversion left ${queue} empty`,
  },
  {
    kind: 'lost_in_conversion',
    identity: ['node', 'queue'],
    when: all(destroyed, cites('U-41')),
    hazard: 'U-HAZ-37',
    rule: 'U-41',
    text: ({ node, queue }) =>
      `${node} was not shut down gracefully. After the upgrade, the storage conversion left ${queue} empty`,
  },
  {
    kind: 'deleted_while_away',
    identity: ['home', 'queue'],
    when: (message) =>
      (message.decision === null || cites('C4-13')(message)) && deletedWhileAway(message) !== undefined,
    at: (message) => gone(deletedWhileAway(message)!)!,
    hazard: 'HAZ4-12',
    rule: 'C4-13',
    text: ({ queue, home }) =>
      `${capitalise(queue)} was deleted while its only node, ${home}, was unavailable`,
    covers: 'deletion',
  },
  {
    kind: 'record_without_process',
    identity: ['node', 'queue'],
    when: all(refused, refusedFor('deleted', 'never_recorded', 'outlived_by_record')),
    at: ({ history, decision }) => history.behind(decision!.because, 'replica_ended')!,
    hazard: 'HAZ4-11',
    rule: 'C4-14',
    text: ({ queue, node, words }) =>
      `${capitalise(queue)} still exists in the cluster's metadata but has no running process, so ${node} ${words.nacked} new messages`,
  },
  // Partitions.
  {
    ...classicWords.metadata_overruled,
    when: all(
      lostBy('queue_unknown'),
      ({ history, decision }) => history.node(decision!.node).overruled !== null,
    ),
    at: ({ history, decision }) => ({
      timeUs: decision!.timeUs,
      because: history.node(decision!.node).overruled!.number,
    }),
  },
  ...inPartitions,
  // Mirrors that take over.
  {
    kind: 'deleted_after_promotion',
    identity: ['queue'],
    when: (message) => findRivalDeletion(message) !== undefined,
    at: (message) => gone(findRivalDeletion(message)!)!,
    hazard: 'HAZ-99',
    rule: 'MIR-61',
    text: ({ queue }) =>
      `The new leader of ${queue} deleted it on a late synchronisation request from the old leader`,
    covers: 'deletion',
  },
  {
    kind: 'leader_moved',
    identity: ['leader', 'queue'],
    when: all(promotedUnsynchronised, ({ successor }) => successor!.why === 'policy'),
    at: atSuccession,
    hazard: 'HAZ-19',
    rule: (message) => (cites('MIR-51')(message) ? 'MIR-51' : 'MIR-25'),
    text: ({ queue, leader }) =>
      `The leader of ${queue} was moved to ${leader}, whose mirror was not yet synchronised`,
  },
  {
    kind: 'moved_to_nobody',
    identity: ['node', 'queue'],
    when: all(destroyed, cites('MIR-51'), ({ successor }) => successor === null),
    hazard: 'HAZ-19',
    rule: 'MIR-51',
    text: ({ queue, node }) =>
      `The leader of ${queue} on ${node} was stopped to move the queue, but no mirror could be promoted`,
  },
  {
    ...promotedWhileEmptied,
    when: all(promotedWhileEmptied.when, followsSyncCrash),
    hazard: 'HAZ-97',
    rule: 'MIR-58',
  },
  promotedWhileEmptied,
  {
    kind: 'promoted_on_shutdown',
    identity: ['leader', 'queue', 'synchronised'],
    chain: { condition: 'empty_mirror', dependsOn: 'ha-promote-on-shutdown' },
    when: all(promotedUnsynchronised, ({ successor }) => successor!.why === 'shutdown'),
    at: atSuccession,
    hazard: 'HAZ-5',
    rule: 'MIR-21',
    text: ({ queue, leader, synchronised }) =>
      `${leader} became the leader of ${queue} with an unsynchronised mirror${describeDespite(synchronised)}`,
    covers: 'promotion',
  },
  {
    kind: 'promoted_in_spite',
    identity: ['leader', 'queue', 'synchronised'],
    chain: { condition: 'empty_mirror' },
    when: (message) => promotedUnsynchronised(message) && leaderLost(message)?.promote === 'when-synced',
    at: atSuccession,
    hazard: 'HAZ-4',
    rule: 'MIR-17',
    text: ({ queue, leader, synchronised }) =>
      `${leader} became the leader of ${queue} with an unsynchronised mirror${describeDespite(synchronised)}`,
    covers: 'promotion',
  },
  {
    kind: 'promoted_unsynchronised',
    identity: ['leader', 'queue'],
    chain: { condition: 'empty_mirror' },
    when: promotedUnsynchronised,
    at: atSuccession,
    hazard: 'HAZ-3',
    rule: 'MIR-18',
    text: ({ queue, leader }) => `${leader} became the leader of ${queue} with an unsynchronised mirror`,
    covers: 'promotion',
  },
  {
    kind: 'emptied_for_synchronisation',
    identity: ['node', 'queue'],
    when: lostBy('purged_for_sync', 'sync_interrupted'),
    hazard: 'HAZ-6',
    rule: 'MIR-29',
    text: ({ node, queue }) =>
      `${node} had cleared its mirror of ${queue} for a synchronisation that never completed`,
  },
  {
    kind: 'booted_without_leader',
    identity: ['node', 'queue'],
    chain: { condition: 'lost_leader' },
    when: lostBy('leader_away'),
    hazard: 'HAZ-7',
    rule: 'MIR-49',
    text: ({ node, queue }) =>
      `${node} started while the leader of ${queue} was down, and discarded its own mirror`,
  },
  {
    kind: 'outdated',
    identity: ['node', 'queue'],
    when: (message) =>
      ((wasReplaced(message) || steppedDown(message)) && wasSplit(message)) || yieldedToRival(message),
    hazard: 'HAZ-9',
    rule: 'CLU-11',
    text: ({ node, queue }) =>
      `The split-brain of ${queue} ended in favour of the other leader, so ${node} replaced its copy, discarding the messages that only its side had`,
  },
  {
    kind: 'became_empty_mirror',
    identity: ['node', 'queue', 'leader'],
    when: all(destroyed, cites('MIR-23')),
    hazard: 'HAZ-3',
    rule: 'MIR-23',
    text: ({ node, queue, leader }) =>
      `${leader} was leading ${queue} without these messages, and ${node} discarded its own copy to become a mirror`,
  },
  {
    kind: 'promotion_refused',
    identity: ['node', 'queue'],
    when: lostBy('promotion_refused'),
    hazard: 'HAZ-2',
    rule: 'MIR-17',
    text: ({ node, queue }) =>
      `The mirror of ${queue} on ${node} was not eligible for promotion and was discarded`,
  },
  {
    kind: 'other_side',
    identity: ['holders', 'queue'],
    when: (message) =>
      message.decision === null && (message.successor !== null || partedBy(message) !== undefined),
    at: (message) => message.successor ?? partedBy(message) ?? atEnd(message),
    hazard: 'HAZ-10',
    rule: 'MIR-48',
    text: ({ holders, queue }) =>
      `${list(holders)} ${chooseVerb(holders, 'holds', 'hold')} a separate copy of ${queue}, which clients can no longer reach`,
  },
  // The state of the message or the queue: transient, not flushed, deleted.
  {
    kind: 'dead_letter_unflushed_by_process',
    identity: ['queue'],
    when: all(isDeadLetter, destroyed, cites('MIR-50')),
    hazard: 'HAZ-27',
    rule: 'BRK-40',
    text: ({ queue }) =>
      `The process of ${queue} had not yet written the newly dead-lettered messages to disk`,
  },
  {
    kind: 'dead_letter_unflushed',
    identity: ['node', 'queue'],
    when: all(isDeadLetter, destroyed, UNFLUSHED),
    hazard: 'HAZ-27',
    rule: 'BRK-40',
    text: ({ node, queue }) =>
      `${node} had not yet written the newly dead-lettered messages in ${queue} to disk`,
  },
  {
    kind: 'transient_queue_deleted',
    identity: ['queue'],
    when: all(destroyed, cites('BRK-13', 'BRK-15')),
    at: atRefusedPromotion,
    hazard: 'HAZ-25',
    rule: 'BRK-15',
    text: ({ queue }) => `${capitalise(queue)} is not durable, so its messages ended with it`,
  },
  {
    kind: 'exclusive_queue_deleted',
    identity: ['queue'],
    when: all(destroyed, cites('BRK-16')),
    hazard: 'HAZ-24',
    rule: 'BRK-16',
    text: ({ queue }) =>
      `${capitalise(queue)} is exclusive, so it was deleted when its owner's connection closed`,
  },
  {
    ...classicWords.expired_with_queue,
    when: all(lostBy('expired'), cites('BRK-17')),
  },
  {
    ...classicWords.unused_queue_deleted,
    when: all(destroyed, cites('BRK-17')),
  },
  {
    ...unnoticedDeletions.deleted_while_silent,
    when: wasLeftBehindBy('node_silent'),
    at: atDeletion,
  },
  {
    ...unnoticedDeletions.deleted_by_late_removal,
    when: wasLeftBehindBy('late_removal'),
    at: atDeletion,
  },
  {
    kind: 'deleted_or_purged',
    identity: ['queue'],
    when: (message) =>
      cites('BRK-52', 'MIR-32', 'Q4-38')(message) || (message.decision === null && wasDeleted(message)),
    at: atDeletion,
    hazard: 'HAZ-29',
    rule: citedOr('BRK-52'),
    text: ({ queue }) => `${capitalise(queue)} was deleted or purged before these messages were processed`,
    covers: 'deletion',
  },
  {
    kind: 'transient_in_process',
    identity: ['node', 'queue'],
    when: all(
      destroyed,
      cites('BRK-19', 'BRK-21'),
      ({ replica, outage }) => replica !== null && outage === null,
    ),
    hazard: 'HAZ-2',
    text: ({ node, queue }) =>
      `Transient messages in ${queue} did not survive the end of its process on ${node}`,
  },
  {
    kind: 'transient',
    identity: ['node', 'queue'],
    chain: { dependsOn: 'persistent' },
    when: all(destroyed, cites('BRK-19', 'BRK-21')),
    hazard: 'HAZ-2',
    text: ({ node, queue }) => `Transient messages in ${queue} did not survive ${node} going down`,
  },
  {
    kind: 'unflushed',
    identity: ['node', 'queue'],
    when: all(destroyed, not(confirmed), UNFLUSHED),
    hazard: 'HAZ-22',
    rule: (message) => (cites('C4-5', 'BRK-88')(message) ? message.decision!.rule! : 'BRK-23'),
    text: ({ node, queue }) => `${node} had not yet written the latest messages in ${queue} to disk`,
  },
  {
    kind: 'not_on_disk',
    identity: ['node', 'queue'],
    when: all(destroyed, confirmed, cites('C4-5')),
    hazard: 'HAZ4-1',
    rule: 'C4-4',
    text: describeUnsynced,
  },
  {
    kind: 'not_on_disk',
    identity: ['node', 'queue'],
    when: all(destroyed, confirmed, cites('BRK-88')),
    hazard: 'HAZ-98',
    text: describeUnsynced,
  },
  {
    kind: 'memory_of_the_last',
    identity: ['node', 'queue'],
    when: all(destroyed, confirmed, UNFLUSHED),
    hazard: 'HAZ-2',
    rule: 'BRK-19',
    text: ({ node, queue }) => `${node} had not written these messages in ${queue} to disk`,
  },
  {
    kind: 'gone_before_mirrors_knew',
    identity: ['leader', 'node', 'queue'],
    when: all(destroyed, not(confirmed), ({ successor }) => successor !== null),
    hazard: 'HAZ-21',
    rule: 'MIR-53',
    text: ({ node, queue, leader }) =>
      `${node} lost its copy of these messages, and ${leader} led ${queue} without them`,
  },
  {
    kind: 'unconfirmed',
    identity: ['node', 'queue'],
    when: all(destroyed, not(confirmed)),
    hazard: 'HAZ-21',
    rule: citedOr('BRK-42'),
    text: ({ node, queue, words }) =>
      `${node} lost these messages of ${queue} before they were ${words.confirmed}`,
  },
];

function describeUnsynced({ node, queue, words }: CauseNames): string {
  return `${capitalise(queue)} ${words.confirmed} messages before ${node} had synced them to disk`;
}

function describeDespite(nodes: readonly string[]): string {
  if (nodes.length === 0) return '';
  return `, although ${list(nodes)} ${chooseVerb(nodes, 'was', 'were')} listed as synchronised`;
}
