/** The sentences for the causes of losses in classic queues, and in queues of any type. */
import { capitalise, list, chooseVerb } from '../../../text/phrases.ts';
import type { CauseTexts, CausePhrases } from './cause-phrases.ts';

export const classicQueueTexts = {
  expired_with_queue: ({ queue }) =>
    `${capitalise(queue)} went unused and expired, along with the messages in it`,
  unused_queue_deleted: ({ queue }) =>
    `${capitalise(queue)} is auto-delete, so it was deleted when its last consumer left`,
  metadata_overruled: ({ queue, home }) =>
    `${home} was forced to form a single-node cluster. When its former peers started, it lost the definition of ${queue}`,
  promoted_while_emptied: ({ queue, leader }) =>
    `${leader} became the leader of ${queue} before its mirror had finished resynchronising`,
  lost_beside_mirrors: ({ node, queue }) =>
    `${node} still hosted mirrors when it shut down. After the upgrade, the storage conversion left ${queue} empty`,
  lost_in_conversion: ({ node, queue }) =>
    `${node} was not shut down gracefully. After the upgrade, the storage conversion left ${queue} empty`,
  deleted_while_away: ({ queue, home }) =>
    `${capitalise(queue)} was deleted while its only node, ${home}, was unavailable`,
  record_without_process: ({ queue, node, words }) =>
    `${capitalise(queue)} still exists in the cluster's metadata but has no running process, so ${node} ${words.nacked} new messages`,
  deleted_after_promotion: ({ queue }) =>
    `The new leader of ${queue} deleted it on a late synchronisation request from the old leader`,
  leader_moved: ({ queue, leader }) =>
    `The leader of ${queue} was moved to ${leader}, whose mirror was not yet synchronised`,
  moved_to_nobody: ({ queue, node }) =>
    `The leader of ${queue} on ${node} was stopped to move the queue, but no mirror could be promoted`,
  promoted_on_shutdown: ({ queue, leader, synchronised }) =>
    `${leader} became the leader of ${queue} with an unsynchronised mirror${describeDespite(synchronised)}`,
  promoted_in_spite: ({ queue, leader, synchronised }) =>
    `${leader} became the leader of ${queue} with an unsynchronised mirror${describeDespite(synchronised)}`,
  promoted_unsynchronised: ({ queue, leader }) =>
    `${leader} became the leader of ${queue} with an unsynchronised mirror`,
  emptied_for_synchronisation: ({ node, queue }) =>
    `${node} had cleared its mirror of ${queue} for a synchronisation that never completed`,
  booted_without_leader: ({ node, queue }) =>
    `${node} started while the leader of ${queue} was down, and discarded its own mirror`,
  outdated: ({ node, queue }) =>
    `The split-brain of ${queue} ended in favour of the other leader, so ${node} replaced its copy, discarding the messages that only its side had`,
  became_empty_mirror: ({ node, queue, leader }) =>
    `${leader} was leading ${queue} without these messages, and ${node} discarded its own copy to become a mirror`,
  promotion_refused: ({ node, queue }) =>
    `The mirror of ${queue} on ${node} was not eligible for promotion and was discarded`,
  other_side: ({ holders, queue }) =>
    `${list(holders)} ${chooseVerb(holders, 'holds', 'hold')} a separate copy of ${queue}, which clients can no longer reach`,
  dead_letter_unflushed_by_process: ({ queue }) =>
    `The process of ${queue} had not yet written the newly dead-lettered messages to disk`,
  dead_letter_unflushed: ({ node, queue }) =>
    `${node} had not yet written the newly dead-lettered messages in ${queue} to disk`,
  transient_queue_deleted: ({ queue }) =>
    `${capitalise(queue)} is not durable, so its messages ended with it`,
  exclusive_queue_deleted: ({ queue }) =>
    `${capitalise(queue)} is exclusive, so it was deleted when its owner's connection closed`,
  deleted_or_purged: ({ queue }) =>
    `${capitalise(queue)} was deleted or purged before these messages were processed`,
  transient_in_process: ({ node, queue }) =>
    `Transient messages in ${queue} did not survive the end of its process on ${node}`,
  transient: ({ node, queue }) => `Transient messages in ${queue} did not survive ${node} going down`,
  unflushed: ({ node, queue }) => `${node} had not yet written the latest messages in ${queue} to disk`,
  not_on_disk: describeUnsynced,
  memory_of_the_last: ({ node, queue }) => `${node} had not written these messages in ${queue} to disk`,
  gone_before_mirrors_knew: ({ node, queue, leader }) =>
    `${node} lost its copy of these messages, and ${leader} led ${queue} without them`,
  unconfirmed: ({ node, queue, words }) =>
    `${node} lost these messages of ${queue} before they were ${words.confirmed}`,
  queue_unknown: ({ node, queue }) =>
    `${node} adopted its peers' metadata, which did not include ${queue}, and deleted the queue`,
  crashed_mirror_restarted: ({ queue, leader }) =>
    `The mirror of ${queue} on ${leader} crashed when a mirror that the old leader had dropped returned, and restarted as an empty leader`,
  dropped_mirror_promoted: ({ queue, leader, other }) =>
    `${leader} became the leader of ${queue} with an outdated mirror that the old leader had dropped, after the up-to-date mirror on ${other} crashed`,
  autoheal: ({ node, queue }) =>
    `${capitalise(queue)} had a leader on each side of the partition (split-brain). Autoheal then restarted ${node} and discarded its side`,
  autoheal_transient: describeNotDurable,
  autoheal_copy: ({ node, queue }) => `${node} discarded its copy of these messages in ${queue}`,
  paused_transient: describeNotDurable,
  paused_unconfirmed: ({ node, queue, words }) =>
    `${node} discarded its copy of ${queue}, which held these ${words.unconfirmed} messages`,
  paused_after_releasing: describeDiscardedConfirmed,
  paused_after_links_returned: ({ node, queue, words }) =>
    `${node} discarded its copy of ${queue}, although it had sent withheld ${words.confirms} when the links returned`,
  paused_after_new_channel: ({ node, queue, words }) =>
    `${node} discarded its copy of ${queue}, although it had confirmed messages on a new ${words.channel} after losing its peers`,
  paused_after_confirming_alone: describeDiscardedConfirmed,
  restarted_after_split: ({ node, queue }) =>
    `${capitalise(queue)} had a leader on each side of the partition (split-brain). ${node} was then restarted and discarded its side`,
  woke_up: ({ node, queue }) =>
    `After it had been unresponsive, ${node} discarded its copy of these messages in ${queue}`,
  node_joined: ({ node, queue }) =>
    `${node} joined another cluster, which wiped the messages it held for ${queue}`,
  metadata_taken: ({ queue }) =>
    `A node on a newer version had migrated the cluster's metadata to a store that the other nodes cannot read, so ${queue} disappeared`,
  disk_lost: ({ node, queue }) => `${node} lost its disk, and with it these messages in ${queue}`,
  node_reset: ({ node, queue }) => `Resetting ${node} wiped the messages it held for ${queue}`,
  forgotten_and_wiped: ({ node, queue }) =>
    `${node} was removed from the cluster and reset, which wiped the messages it held for ${queue}`,
  home_forgotten: ({ queue }) => `Removing its node from the cluster deleted ${queue} and its messages`,
  holder_forgotten: ({ holders, queue }) =>
    `${list(holders)} ${chooseVerb(holders, 'was', 'were')} removed from the cluster while holding these messages of ${queue}`,
  erased_after_forced_boot: ({ node, queue }) =>
    `Another node was force-booted first. ${node} then rejoined it and discarded its own copy of ${queue}`,
  forced_boot_without_holder: ({ leader, holders, queue }) =>
    `${leader} was force-booted without ${list(holders)}, and now leads ${queue} without the messages that exist only on ${chooseVerb(holders, 'that node', 'those nodes')}`,
  no_record: ({ queue }) => `The journal does not show what happened to these messages in ${queue}`,
  unknown_end: ({ node, queue }) => `${node} lost messages from ${queue}, and no known hazard explains why`,
} satisfies CauseTexts;

function describeUnsynced({ node, queue, words }: CausePhrases): string {
  return `${capitalise(queue)} ${words.confirmed} messages before ${node} had synced them to disk`;
}

function describeDespite(nodes: readonly string[]): string {
  if (nodes.length === 0) return '';
  return `, although ${list(nodes)} ${chooseVerb(nodes, 'was', 'were')} listed as synchronised`;
}

function describeDiscardedConfirmed({ node, queue, words }: CausePhrases): string {
  return `${node} discarded its copy of ${queue}, although these messages had been ${words.confirmed}`;
}

function describeNotDurable({ node, queue }: CausePhrases): string {
  return `${node} discarded messages of ${queue}: only persistent messages in a durable queue survive a stop`;
}
