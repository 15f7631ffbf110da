/** The sentences for the causes of messages that came out of order. */
import { capitalise } from '../../../text/phrases.ts';
import type { CauseTexts } from './cause-phrases.ts';

export const reorderedTexts = {
  late: ({ queue }) => `${capitalise(queue)} delivered these messages out of order`,
  priorities: ({ queue }) => `${capitalise(queue)} delivers higher-priority messages first`,
  late_by_takeover: ({ node, queue, words }) =>
    `${node} became the leader of ${queue}, and a failover does not preserve the order between ${words.channel}s`,
  late_by_return: ({ queue }) => `Messages were requeued in ${queue} and then delivered after newer ones`,
  quicker_consumer: ({ queue }) =>
    `${capitalise(queue)} has competing consumers, between which it keeps no order`,
  earlier_channel: ({ queue }) => `These messages reached ${queue} after newer ones of their publisher`,
  late_by_delay: ({ queue }) =>
    `Delayed messages reach ${queue} in the order in which their nodes find them due`,
  late_after_retained: ({ queue }) =>
    `The subscriber got the retained message first, and then older ones from ${queue}`,
  late_by_link: ({ queue }) =>
    `A shovel or federation link forwarded messages to ${queue} after newer ones had arrived`,
  late_by_retry: ({ queue }) => `A publisher republished messages, which reached ${queue} after newer ones`,
  both_led_in_their_order: ({ other, node, queue }) =>
    `${other} and ${node} both led ${queue}, each with its own message order`,
  late_dead_letter: ({ queue }) => `Dead-lettered messages reached ${queue} after newer ones`,
  overtaken_on_delegate: ({ node, queue }) =>
    `Messages for several queues on ${node} went through a delegate process, and messages sent directly to ${queue} overtook them`,
  overtaken_by_reconnection: ({ queue }) =>
    `A publisher reconnected, and the last messages from its old connection reached ${queue} after those from the new one`,
  dead_in_order: ({ queue }) =>
    `${capitalise(queue)} received messages in the order they were dead-lettered, not the order they were published`,
  refused_to_the_back: ({ queue }) => `Rejected messages were requeued at the back of ${queue}`,
} satisfies CauseTexts;
