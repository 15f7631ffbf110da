/** The sentences for the causes of losses on the way to a queue, between queues, or to a consumer. */
import { capitalise } from '../../../text/phrases.ts';
import type { CauseTexts, CausePhrases } from './cause-phrases.ts';

export const onTheWayTexts = {
  held_up_without_majority: heldUp,
  full_in_silence: ({ queue, words }) =>
    `${capitalise(queue)} reached its length limit and rejected new messages without ${words.aNack}`,
  full: ({ queue, words }) =>
    `${capitalise(queue)} reached its length limit and ${words.nacked} new messages`,
  discarded_by_library: ({ queue }) =>
    `When a consumer of ${queue} lost its channel, its client library discarded deliveries that were acknowledged but not yet processed`,
  auto_acked: ({ queue }) =>
    `A consumer of ${queue} acknowledged messages before it had processed them, so the broker could not redeliver the interrupted ones`,
  acked_on_delivery: ({ queue }) =>
    `A consumer of ${queue} uses automatic acknowledgement, so the broker deletes each message as it sends it. The consumer never processed these messages`,
  skipped_by_flag: ({ queue }) =>
    `A consumer of ${queue} acknowledged these messages without processing them`,
  acked_by_mistake: ({ queue, node }) =>
    `Acknowledgements of other deliveries removed these messages from ${queue} on ${node}`,
  close_missed: ({ node }) =>
    `A publisher did not read that ${node} had closed its channel or connection, and went on sending. Each send returned normally, and ${node} discarded the message`,
  channel_closed: describeClosedChannel,
  uncommitted_transaction: ({ node }) => `A channel on ${node} closed before its transaction was committed`,
  blocked_to_the_end: ({ node }) =>
    `A resource alarm blocked publishers until the end of the run, so ${node} never read their last messages`,
  held_up_by_old_leader: ({ queue, node }) =>
    `${node} was still waiting for the old leader of ${queue} when the run ended, so it never read its publishers' last messages`,
  blocked_after_resend: ({ queue, node }) =>
    `${node} resent messages to the new leader of ${queue} with the wrong sequence numbers. It got no confirms for them, and never read its publishers' last messages`,
  forgotten_by_stream: ({ queue, node }) =>
    `${capitalise(queue)} lost track of its publishers on ${node} when another node went away. ${node} got no more confirms for them, and never read their last messages`,
  held_up_to_the_end: heldUp,
  connection_ended: ({ node, target }) =>
    target === ''
      ? `A connection closed, and ${node} dropped the publishes from it that it had not yet processed`
      : `Queue "${target}" held a connection in flow control until it closed, so ${node} dropped the publishes that it had not yet read`,
  queue_went_with_user: ({ queue, node, words }) =>
    `${capitalise(queue)} was deleted, and ${node} ${words.nacked} the messages in flight to it`,
  queue_went_with_node: ({ queue, node, words }) =>
    `${capitalise(queue)} went down with its node, and ${node} ${words.nacked} the messages in flight to it`,
  no_mirror_after_shutdown: ({ queue, node, words }) =>
    `Mirrored ${queue} had no leader, so ${node} ${words.nacked} these messages`,
  replica_shut_down: ({ queue, node, words }) =>
    `A replica of mirrored ${queue} went down, and ${node} ${words.nacked} these messages`,
  no_mirror_after_death: ({ queue, node, words }) =>
    `Mirrored ${queue} had no leader, so ${node} ${words.nacked} these messages`,
  replica_died: ({ queue, node, words }) =>
    `A replica of mirrored ${queue} went down, and ${node} ${words.nacked} these messages`,
  home_refused: ({ queue, home, words }) =>
    `${capitalise(queue)} exists only on ${home}, which was unavailable. Its ${words.nacked} messages were republished, routed without it, and ${words.confirmed}`,
  home_went_down: ({ queue, node, home, words }) =>
    `${capitalise(queue)} exists only on ${home}, which went down, so ${node} ${words.nacked} these messages`,
  home_out_of_reach: ({ queue, node, home, words }) =>
    `${capitalise(queue)} exists only on ${home}. ${node} could not reach that node and ${words.nacked} these messages`,
  process_ended: ({ queue, node, words }) =>
    `${node} lost contact with ${queue}, and ${words.nacked} the messages in flight to it`,
  cut_off_from_replicas: ({ queue }) =>
    `New messages for ${queue} never reached the other side of the partition`,
  never_reached_home: ({ queue }) => `Messages that were routed to ${queue} never reached it`,
  never_reached_replicas: ({ queue }) => `Messages that were routed to ${queue} never reached a replica`,
  unread: ({ node }) => `Messages were still in flight when the connection to ${node} was lost`,
  unwritten_at_exit: () => 'A publisher exited before its library had written these messages to the socket',
  stranded_in_library: () =>
    'The send buffer of rhea had overflowed, after which its session accepts messages but never sends them',
  beyond_max_hops: ({ link }) => `${capitalise(link)} dropped messages that had already used up its max-hops`,
  reply_to_nobody: () => 'These replies never reached their caller, and Direct Reply-To does not queue them',
  routed_nowhere_by_link: ({ link }) =>
    `${capitalise(link)} published messages to an exchange that routes them to no queue`,
  sent_by_link: ({ link, ackMode }) =>
    `${capitalise(link)} acknowledged messages to their source (${ackMode}), but they never reached the destination`,
  unsafe_behind_link: ({ queue, link, ackMode }) =>
    `${capitalise(link)} acknowledged messages before ${queue} had stored them safely (${ackMode}). They were lost when the queue's node went down`,
  taken_by_link: ({ queue, link }) =>
    `${capitalise(link)} consumed messages from ${queue} without acknowledgements and never republished them`,
  dead_letter_in_circle: ({ queue }) =>
    `Messages dead-lettered from ${queue} would have returned to a queue that they had been in. The broker drops messages in such a cycle unless a consumer has rejected them`,
  dead_letter_unrouted: ({ queue, missingRoute }) =>
    missingRoute === ''
      ? `Messages dead-lettered from ${queue} are not routed to any queue`
      : `${missingRoute}, so messages dead-lettered from ${queue} were dropped`,
  dead_letter_refused: ({ queue }) =>
    `${capitalise(queue)} was at its length limit and rejected the messages dead-lettered to it`,
  dead_letter_home_out_of_reach: ({ queue, node, home }) =>
    `Messages that ${node} dead-lettered never reached ${queue} on ${home}`,
  dead_letter_never_arrived: ({ queue }) => `Messages dead-lettered to ${queue} never arrived`,
  delay_target_out_of_reach: ({ node, exchange, queue }) =>
    `The delayed messages that ${node} held for exchange "${exchange}" did not reach ${queue} when they were due. The plugin sends each only once, without a confirm`,
  delay_unsynced: ({ node, exchange }) =>
    `${node} had not yet written the latest delayed messages of exchange "${exchange}" to disk, and no other node had them`,
  delay_plugin_disabled: ({ node, exchange }) =>
    `Disabling the plugin deleted the delayed messages that ${node} held for exchange "${exchange}"`,
  delay_table_migrated: ({ node, exchange }) =>
    `The migration to Khepri deleted the Mnesia table in which ${node} held the delayed messages of exchange "${exchange}"`,
  delay_table_wiped: ({ node, exchange }) =>
    `The delayed messages of exchange "${exchange}" that ${node} held were erased with its data, and no other node had them`,
  delay_node_away: ({ node, exchange }) =>
    `The delayed messages that ${node} took for exchange "${exchange}" exist only on that node, where the plugin is no longer running`,
} satisfies CauseTexts;

function heldUp({ queue, node }: CausePhrases): string {
  return `${capitalise(queue)} held its publishers in flow control until the end of the run, so ${node} never read their last messages`;
}

function describeClosedChannel({ node, reply, words }: CausePhrases): string {
  return `${node} closed the publisher's ${words.channel}${reply && ` (${reply})`}, so these messages never reached a queue`;
}
