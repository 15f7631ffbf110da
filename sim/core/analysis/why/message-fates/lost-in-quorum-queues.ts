/** Causes of losses in quorum queues. Most lost messages were never on a majority of members. */
import { CopyFlag } from '../../facts/messages/message-flags.ts';
import { indexByKind } from './cause.ts';
import { classicWords } from './lost-in-classic-queues.ts';
import {
  all,
  atEnd,
  atLastDeletion,
  atLossOfMajority,
  cites,
  confirmed,
  destroyed,
  endedAs,
  findDeletion,
  gone,
  isDeadLetter,
  isQuorum,
  isStuckWithOldLeader,
  lostBy,
  neverArrived,
  not,
  refused,
  type LossCauseRows,
  type LostCase,
  wasDeleted,
  wasStored,
  whileLeaderWasLost,
} from './lost-case.ts';
import { capitalise } from '../../../output/words/phrases.ts';

/** True if a channel refused the publish because no member answered. */
const foundNoLeader = cites('QQ-10');
const neverCommitted = all(isQuorum, neverArrived, not(isDeadLetter));

/** A member that is deleted by force, or when its node is back, does not know that its queue has expired. */
const hasExpired = all(
  isQuorum,
  destroyed,
  (message) =>
    lostBy('expired')(message) || (cites('BRK-52')(message) && findDeletion(message)?.why === 'expired'),
);
const findExpiringElection = (message: LostCase) => {
  const fact = message.history.at(findDeletion(message)?.because ?? 0);
  return fact?.kind === 'leadership' ? fact : null;
};

/** A publish that was only held up, or whose end has no record, ended with the queue. */
const atDeletionIfHeldUp: typeof atEnd = (message) =>
  (message.decision === null || message.decision.kind === 'held_up') && wasDeleted(message)
    ? atLastDeletion(message)
    : atEnd(message);

/** Words for causes that several rows have, here or in other tables. */
export const quorumWords = indexByKind({
  deleted_while_published: {
    identity: ['queue'],
    hazard: 'HAZ-29',
    rule: 'BRK-52',
    text: ({ queue }) => `${capitalise(queue)} was deleted before these messages were processed`,
    covers: 'deletion',
  },
  last_member_removed: {
    identity: ['node', 'queue'],
    hazard: 'HAZ-18',
    rule: 'QQ-2',
    text: ({ node, queue }) =>
      `The last replica of ${queue} that held these messages, on ${node}, was removed`,
  },
  never_committed: {
    identity: ['queue'],
    hazard: 'HAZ-21',
    rule: 'QQ-4',
    text: ({ queue }) => `Messages that were routed to ${queue} were never committed`,
  },
  no_majority: {
    identity: ['queue'],
    hazard: 'HAZ-62',
    rule: 'QQ-7',
    text: ({ queue }) => `No quorum of ${queue} committed these messages`,
    chain: { condition: 'lost_quorum' },
  },
  not_on_majority: {
    identity: ['node', 'queue'],
    hazard: 'HAZ-21',
    rule: 'QQ-7',
    text: ({ node, queue }) =>
      `${node} went down before a majority of replicas had written the latest messages in ${queue} to disk`,
  },
  ignored_by_old_machine: {
    identity: ['queue'],
    hazard: 'U-HAZ-1',
    rule: 'U-35',
    text: ({ queue }) =>
      `${capitalise(queue)} was still running the old state machine version when its feature flag was enabled, so it confirmed new messages without storing them`,
  },
  command_lost: {
    identity: ['queue'],
    hazard: 'HAZ-50',
    rule: 'QQ-13',
    text: ({ queue, words }) =>
      `A publish was lost on its way to the leader of ${queue}. The ${words.channel} never filled that gap, so the queue ignored its later messages too`,
  },
});

/** Rows for quorum queues, from the particular to the general. */
export const inQuorumQueues: LossCauseRows = [
  {
    kind: 'overtaken_by_close',
    identity: ['queue'],
    when: all(endedAs('held_up'), cites('QQ-31')),
    hazard: 'HAZ-80',
    rule: 'QQ-31',
    text: ({ queue, words }) =>
      `The publisher closed its ${words.channel} without waiting for ${words.confirms}. The close overtook the last publishes to ${queue}, a quorum queue, which then dropped them`,
  },
  {
    ...quorumWords.ignored_by_old_machine,
    when: all(destroyed, cites('U-35')),
  },
  {
    kind: 'expired_at_election',
    identity: ['queue'],
    chain: { condition: 'earlier_lost_quorum' },
    when: all(hasExpired, (message) => findExpiringElection(message) !== null),
    at: (message) => gone(findDeletion(message)!)!,
    hazard: 'HAZ4-Q-58',
    rule: 'QQ-46',
    text: ({ queue }) =>
      `The new leader found ${queue} unused for too long, counting the time without a leader, and deleted it with its messages`,
    covers: 'expiry',
  },
  {
    ...classicWords.expired_with_queue,
    when: hasExpired,
    rule: 'BRK-17',
  },
  {
    ...classicWords.unused_queue_deleted,
    when: all(isQuorum, destroyed, cites('BRK-17')),
  },
  {
    ...quorumWords.deleted_while_published,
    when: all(foundNoLeader, ({ decision }) => decision!.because === 0, wasDeleted),
    at: atLastDeletion,
  },
  {
    kind: 'no_leader_found',
    identity: ['node'],
    chain: { condition: 'lost_quorum' },
    when: foundNoLeader,
    hazard: 'HAZ-62',
    rule: 'QQ-10',
    text: ({ node }) => `${node} could not find the queue's leader and refused the messages`,
  },
  {
    kind: 'over_limit',
    identity: ['node', 'queue'],
    chain: { follows: 'backlog' },
    when: cites('QQ-15', 'Q4-19'),
    hazard: 'HAZ-66',
    text: ({ node, queue }) =>
      `${capitalise(queue)} reached its length limit, so ${node} rejected new messages`,
  },
  {
    kind: 'forced_to_one_member',
    identity: ['queue'],
    when: (message) =>
      isQuorum(message) &&
      confirmed(message) &&
      message.queue!.forcedToOne !== null &&
      (message.decision === null || destroyed(message)),
    at: ({ queue }) => queue!.forcedToOne!,
    hazard: 'HAZ4-Q-9',
    rule: 'QQ-3',
    text: ({ queue }) =>
      `An operator force-shrank ${queue} to a single replica, which did not have every message`,
  },
  {
    kind: 'former_queue_back',
    identity: ['queue'],
    when: (message) =>
      isQuorum(message) && message.queue!.formerBackUs !== null && (message.copyFlags & CopyFlag.acked) === 0,
    at: ({ queue }) => ({
      timeUs: queue!.formerBackUs!,
      because: queue!.deletions.at(-1)?.number ?? 0,
    }),
    hazard: 'HAZ4-Q-1',
    rule: 'Q4-40',
    text: ({ queue }) =>
      `${capitalise(queue)} was deleted and redeclared, but one node missed the deletion and replaced the new messages with its old ones`,
    covers: 'deletion',
  },
  {
    kind: 'member_astray',
    identity: ['queue'],
    when: (message) =>
      isQuorum(message) &&
      message.queue!.astray !== null &&
      wasStored(message) &&
      (message.decision === null || endedAs('finished')(message) || cites('QQ-29')(message)),
    at: ({ queue }) => queue!.astray!,
    hazard: 'HAZ-75',
    rule: 'QQ-29',
    text: ({ queue }) =>
      `A former leader of ${queue} came back with uncommitted entries in place of confirmed messages, and was elected again`,
  },
  {
    ...quorumWords.deleted_while_published,
    when: (message) =>
      isQuorum(message) &&
      wasDeleted(message) &&
      (refused(message) || neverCommitted(message) || destroyed(message)),
    at: atDeletionIfHeldUp,
  },
  // The members had ended, and their channels took the publishes for done, before the queue's record was deleted.
  {
    ...quorumWords.deleted_while_published,
    when: all(isQuorum, confirmed, not(isDeadLetter), not(wasStored)),
    text: ({ queue }) => `${capitalise(queue)} never stored these confirmed messages`,
    covers: undefined,
    at: atDeletionIfHeldUp,
  },
  {
    ...quorumWords.last_member_removed,
    when: all(isQuorum, lostBy('removed'), ({ history, heldBy }) => history.forgetting(heldBy) === null),
  },
  {
    ...quorumWords.command_lost,
    when: endedAs('held_up'),
  },
  {
    kind: 'sent_to_old_leader',
    identity: ['queue'],
    chain: { dependsOn: 'via' },
    when: (message) =>
      lostBy('uncommitted')(message) && message.queueIsReadable && isStuckWithOldLeader(message.queue),
    at: ({ queue }) => queue!.leaderAskedOnce!,
    hazard: 'HAZ-77',
    rule: 'QQ-30',
    text: ({ queue, words }) =>
      `A ${words.channel} kept publishing to the old leader of ${queue}, so its messages were never committed`,
  },
  {
    ...quorumWords.no_majority,
    when: (message) =>
      lostBy('uncommitted')(message) || (neverCommitted(message) && !message.queueIsReadable),
    at: atLossOfMajority,
  },
  {
    ...quorumWords.never_committed,
    when: all(neverCommitted, endedAs('connection_lost')),
    at: whileLeaderWasLost,
  },
  {
    ...quorumWords.command_lost,
    when: neverCommitted,
    text: quorumWords.never_committed.text,
  },
  {
    ...quorumWords.not_on_majority,
    when: all(isQuorum, not(confirmed), destroyed, cites('BRK-23')),
  },
];
