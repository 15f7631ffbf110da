/** The sentences for the causes of duplicates and redeliveries. */
import { capitalise, list } from '../../../text/phrases.ts';
import type { CauseTexts } from './cause-phrases.ts';

export const repeatedTexts = {
  handed_out_again: ({ queue, node }) => `The leader of ${queue} on ${node} redelivered messages`,
  consumer_moved: ({ client, source, queue }) =>
    `Consumer "${client}" moved to another cluster before its acknowledgements reached ${source}, so the messages followed it to ${queue}`,
  published_again_elsewhere: ({ client, source, queue, words }) =>
    `A publisher got no ${words.confirms} from ${source} and republished the messages to ${queue}, so consumer "${client}" received both copies`,
  published_again: ({ queue, words }) =>
    `${capitalise(queue)} delivered further copies of messages that a publisher had republished for lack of ${words.aConfirm}`,
  refused_with_requeue: ({ queue, refusedBy }) =>
    refusedBy === ''
      ? `A consumer of ${queue} rejected messages and requeued them`
      : `Queue "${refusedBy}" did not accept a service's output, so the service requeued its input in ${queue}`,
  dead_letter_returned: ({ queue }) =>
    `Messages were dead-lettered back into ${queue}, which had already held them`,
  channel_lost: ({ node, queue, consumerWords }) =>
    `A consumer of ${queue} lost its ${consumerWords.channel}, so ${node} requeued its unacknowledged messages`,
  took_over: ({ node, queue }) =>
    `${node} became the leader of ${queue} and redelivered messages for which it had no acknowledgement`,
  published_after_timeout: ({ queue }) =>
    `${capitalise(queue)} delivered further copies of messages that a publisher had republished after its confirm timeout`,
  delay_replayed: ({ queue }) =>
    `The delayed message plugin had not yet recorded on disk that it had routed these messages, so it sent them to ${queue} again after the boot`,
  dead_letter_replayed: ({ source, queue }) =>
    `${capitalise(source)} replayed the last seconds of its log, and dead-lettered the same messages to ${queue} again`,
  dead_letter_sent_again: ({ source, queue }) =>
    `${capitalise(source)} got no confirm for the messages it had dead-lettered to ${queue}, so it sent them again`,
  link_sent_again: ({ link, source, queue }) =>
    `${capitalise(link)} got messages from ${source} again, and forwarded them to ${queue} again`,
  link_joined_routes: ({ link, source, queue }) =>
    `${capitalise(link)} forwarded messages from ${source} to ${queue}, which also got them by another route`,
  refused_by_another_queue: ({ queue, target }) =>
    `Messages ${target === '' ? 'for several queues' : `that queue "${target}" had not accepted`} were nacked and republished, so ${queue} delivered further copies`,
  acked_too_late: ({ other, queue, consumerWords }) =>
    `A consumer of ${queue} did not acknowledge its deliveries within consumer_timeout, so ${other} closed the ${consumerWords.channel} and the messages were redelivered`,
  consumer_taken_for_dead: ({ other, queue }) =>
    `${other} considered a consumer of ${queue} dead, so its unacknowledged messages were requeued`,
  acked_on_new_channel: ({ queue }) =>
    `A consumer of ${queue} used the delivery tags of a closed channel on its new one, so the broker closed that too and requeued its messages`,
  unpaired_copies: ({ node, queue }) =>
    `${node} became the leader of ${queue} without knowing that these messages had already been consumed`,
  both_led: ({ holders, queue }) => `${list(holders)} both led ${queue}, and each delivered these messages`,
  acked_on_paused: ({ other, node, queue }) =>
    `${node} had no acknowledgement for messages of ${queue} that ${other} had delivered before it paused, and redelivered them`,
  consumer_unreachable: ({ node, other, queue }) =>
    `${node} lost contact with a consumer of ${queue} on ${other}, and requeued its unacknowledged messages`,
  recovered: ({ node, queue }) =>
    `${node} had recovered ${queue} from disk without acknowledgements for these messages, and redelivered them`,
  consumer_suspected: ({ queue }) =>
    `${capitalise(queue)} lost contact with a consumer's node and requeued that consumer's unacknowledged messages`,
  held_too_long: ({ queue }) =>
    `A consumer of ${queue} did not acknowledge its deliveries within the consumer timeout, so they were requeued`,
  channel_gone: ({ queue, consumerWords }) =>
    `A consumer of ${queue} lost its ${consumerWords.channel}, so its unacknowledged messages were requeued`,
  former_queue_replayed: ({ queue }) =>
    `${capitalise(queue)} was declared anew, but a member of the former queue replayed its log into it, including messages that had been consumed`,
  read_again: ({ client, queue, offset }) =>
    `Consumer "${client}" resubscribed to ${queue} at offset ${offset} and received the same messages again`,
  stored_again_after_resend: ({ queue }) =>
    `Before RabbitMQ 4.0, a channel that also publishes elsewhere resends to a new leader with sequence numbers that are too high, so ${queue} stored messages that it already had`,
  retained_again: ({ queue }) =>
    `Each SUBSCRIBE gets the retained message, even if the subscriber of ${queue} also receives it in another way`,
  resent_by_mqtt: ({ queue }) =>
    `An MQTT publisher had resent messages for which it had no PUBACK, and ${queue} delivered each copy. QoS 1 allows duplicates`,
  flagged_after_promotion: ({ queue }) =>
    `A promoted mirror of ${queue} flagged its backlog, which no consumer had seen, as redelivered`,
  flagged_after_recovery: ({ queue }) =>
    `Recovery from disk flagged the backlog of ${queue}, which no consumer had seen, as redelivered`,
} satisfies CauseTexts;
