/**
 * Records of the delayed message plugin. `node` holds the message. A delayed message has no copy in a queue until it is
 * due, so the records of one that never gets there name each `queue` to which its bindings led, or an empty one. `from`
 * is the queue from which it came as a dead letter or over a link, or else empty.
 */
import type { QueueId } from './names.ts';
import { record, takes } from './record.ts';

type DelayOrigin = { readonly from: QueueId | '' };

export const delayBegan = record('delay_began', 'message node exchange delay rule');
/** Follows the record that routes a message to `queue` when it is due. */
export const delayEnded = record('delay_ended', 'message queue node exchange rule');
/** Follows `delay_ended` if the node had routed the message before the crash in `because` (DM-5). */
export const delayRepeated = record('delay_repeated', 'message queue node rule because');
/** The node's table has lost the message. */
export const delayLost = record(
  'delay_lost',
  'message queue from node exchange rule because',
  takes<DelayOrigin>(),
);
/** The run has ended before the message was due. */
export const delayPending = record(
  'delay_pending',
  'message queue from node exchange rule',
  takes<DelayOrigin>(),
);
/** The run has ended while the node or its plugin was down, and the message is still on its disk. */
export const delayStranded = record(
  'delay_stranded',
  'message queue from node exchange rule because',
  takes<DelayOrigin>(),
);
/** An announcement: `node` has routed a message `elapsed` after it was due, or still had it that late at the end. */
export const delayOverdue = record('delay_overdue', 'queue node elapsed because');
/** An announcement that follows `delay_lost`: the message would have been due after `duration`. */
export const delayMissed = record('delay_missed', 'queue node duration because');
