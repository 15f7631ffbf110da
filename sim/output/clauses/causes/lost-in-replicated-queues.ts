/** The sentences for the causes of losses in quorum queues and streams. */
import { capitalise } from '../../../text/phrases.ts';
import type { CauseTexts } from './cause-phrases.ts';

export const replicatedQueueTexts = {
  deleted_while_published: ({ queue }) =>
    `${capitalise(queue)} was deleted before these messages were processed`,
  last_member_removed: ({ node, queue }) =>
    `The last replica of ${queue} that held these messages, on ${node}, was removed`,
  never_committed: ({ queue }) => `Messages that were routed to ${queue} were never committed`,
  no_majority: ({ queue }) => `No quorum of ${queue} committed these messages`,
  not_on_majority: ({ node, queue }) =>
    `${node} went down before a majority of replicas had written the latest messages in ${queue} to disk`,
  ignored_by_old_machine: ({ queue }) =>
    `${capitalise(queue)} was still running the old state machine version when its feature flag was enabled, so it confirmed new messages without storing them`,
  command_lost: ({ queue, words }) =>
    `A publish was lost on its way to the leader of ${queue}. The ${words.channel} never filled that gap, so the queue ignored its later messages too`,
  overtaken_by_close: ({ queue, words }) =>
    `The publisher closed its ${words.channel} without waiting for ${words.confirms}. The close overtook the last publishes to ${queue}, a quorum queue, which then dropped them`,
  expired_at_election: ({ queue }) =>
    `The new leader found ${queue} unused for too long, counting the time without a leader, and deleted it with its messages`,
  no_leader_found: ({ node }) => `${node} could not find the queue's leader and refused the messages`,
  over_limit: ({ node, queue }) =>
    `${capitalise(queue)} reached its length limit, so ${node} rejected new messages`,
  forced_to_one_member: ({ queue }) =>
    `An operator force-shrank ${queue} to a single replica, which did not have every message`,
  former_queue_back: ({ queue }) =>
    `${capitalise(queue)} was deleted and redeclared, but one node missed the deletion and replaced the new messages with its old ones`,
  member_astray: ({ queue }) =>
    `A former leader of ${queue} came back with uncommitted entries in place of confirmed messages, and was elected again`,
  confirmed_during_deletion: ({ queue }) => `${capitalise(queue)} never stored these confirmed messages`,
  sent_to_old_leader: ({ queue, words }) =>
    `A ${words.channel} kept publishing to the old leader of ${queue}, so its messages were never committed`,
  command_never_committed: ({ queue }) => `Messages that were routed to ${queue} were never committed`,
  writer_never_chosen: ({ queue }) =>
    `${capitalise(queue)} was restarted while its last leader was waiting for the other replicas, and has had no leader since`,
  dead_letter_ignored: ({ queue }) =>
    `Before RabbitMQ 3.12, a stream ignores at-most-once dead letters, so ${queue} never stored these messages`,
  sent_to_deleted_stream: ({ queue }) =>
    `${capitalise(queue)} was redeclared before a channel had heard of its deletion, which waits for every replica. The channel kept publishing to the deleted leader`,
  skipped_after_resend: ({ queue }) =>
    `Before RabbitMQ 4.0, a channel that also publishes elsewhere resends to a new leader with sequence numbers that are too high. The leader of ${queue} then treated the next messages as duplicates and confirmed them without storing them`,
  taken_for_repeat: ({ queue }) =>
    `The leader of ${queue} treated these messages as duplicates and confirmed them without storing them`,
  only_in_memory: ({ queue }) =>
    `Streams confirm without an fsync, and no node had yet flushed these messages in ${queue} to disk`,
  chosen_by_deleted_replica: ({ queue }) =>
    `${capitalise(queue)} was restarted while one of its replicas was being deleted. That replica came back and helped elect a leader that did not have every message`,
  left_behind: ({ queue }) =>
    `A former leader of ${queue} had not committed these messages, and the new leader carried on without them`,
  not_sent_again: ({ queue }) =>
    `${capitalise(queue)} never committed these messages, and they are not resent unless the publisher uses confirms`,
  writer_of_the_past: ({ queue }) => `The current leader of ${queue} never stored these messages`,
} satisfies CauseTexts;
