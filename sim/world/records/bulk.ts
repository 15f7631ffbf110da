/**
 * Records that stand for many messages: those of a fast-forwarded period or a requeue loop, and a queue's starting
 * backlog. `message` is the first of `messages` messages of one publisher, whose sequence numbers are `stride` apart,
 * or else consecutive.
 */
import { record } from './record.ts';

/** A publisher has published the messages at an even pace, over the `elapsed` time that ends now. */
export const bulkPublished = record('bulk_published', 'workload message messages elapsed');
/** `latency` is -1 if there was no confirm to wait for. */
export const bulkConfirmed = record('bulk_confirmed', 'message messages latency');
export const bulkRouted = record('bulk_routed', 'message messages stride queue');
export const bulkStored = record('bulk_stored', 'message messages stride queue node');
/**
 * A consumer has received the messages for the first time and has finished them. `late` of them arrived out of order.
 * `latency` counts from the publish. It is -1 for messages from a backlog, whose publish times give the latency.
 */
export const bulkDelivered = record('bulk_delivered', 'workload message messages stride queue latency late');
/** Like `traced`: the messages are those with which the traces of a consumer's computed deliveries began. */
export const bulkTraced = record('bulk_traced', 'workload message messages stride');
export const bulkDrained = record('bulk_drained', 'message messages stride queue');
/**
 * A computed backlog is back in its queue, whose consumers now get `messages` at once to fill their prefetch windows.
 */
export const bulkRefilling = record('bulk_refilling', 'queue messages');
/** Like `followed`, but only announced. The outputs are consecutive, and their causes `stride` apart in `queue`. */
export const bulkFollowed = record('bulk_followed', 'workload message cause messages stride queue');
/** A consumer has received one message `rounds` more times, and has rejected and requeued it each time. */
export const bulkRedelivered = record('bulk_redelivered', 'workload message queue rounds');
