/** Records about applications: calls, answers, messages that result from others, and applications that give up. */
import { record, takes } from './record.ts';
import type { ClientName } from './names.ts';

/** An application has ended for good although it was not stopped. */
export const clientStopped = record('client_stopped', 'workload client reason because');
/** An application connects to other hosts from now on. `node` is the first of them. */
export const clientMoved = record('client_moved', 'workload client node because');
/** The broker has refused a client's connection. Not written if the latest refusal of this client had the same text. */
export const clientRefused = record('client_refused', 'workload client node text');
/**
 * A consumer no longer waits for the answer to a request, such as `basic.consume`, and stays connected without it.
 * `latency` is the time that the consumer waited.
 */
export const requestAbandoned = record('request_abandoned', 'workload client node queue request latency');
/** A consumer has waited for the answer to `basic.consume` for longer than some client libraries would wait. */
export const subscribedLate = record('subscribed_late', 'workload client node queue latency');
/** The process of a consumer has died of a message. Its connection ends, and the application starts again. */
export const consumerDied = record('consumer_died', 'workload client message queue');
/**
 * A message is published because the application has handled another one (`cause`). Examples are the output of a
 * service and a reply. Written before the `published` record of the message.
 */
export const followed = record('followed', 'workload message cause');
/**
 * A message is published that carries on the job of `cause`, as a copy for a retry, a delay or an error queue does.
 * Written instead of `followed`, before the `published` record of the message.
 */
export const republished = record('republished', 'workload message cause');
/**
 * An attempt to process a message has failed. Written before the rejection, crash or retry that follows. `poison`: no
 * attempt on this message can succeed. `because` is the record of the fault that made it fail, or 0.
 */
export const handlerFailed = record('handler_failed', 'workload message queue poison because');
/**
 * What a consumer does about a failure that it does not report to the broker. `uncounted` is a retry whose attempt the
 * consumer has lost count of, because `x-death` has not grown. `republished` is a copy that a handler module has made.
 */
export type FailureOutcome = 'dropped' | 'retried' | 'uncounted' | 'set_aside' | 'republished';
/** Explains the end of a failed delivery. `because` is the failed attempt. */
export const failureHandled = record(
  'failure_handled',
  'workload message queue outcome because',
  takes<{ outcome: FailureOutcome }>(),
);
/** A handler was ended before it had finished, with its process or its channel. */
export const handlerInterrupted = record('handler_interrupted', 'workload message queue because');
/**
 * Announced after `worked` if the handler's output cannot be published. `duration` is how long it has waited behind a
 * commit or a declaration, and `because` is why its channel was lost.
 */
export const outputUnsent = record('output_unsent', 'workload message queue duration because');
/** A delivery is answered on a later channel, where its tag is invalid. `because` is why its own channel was lost. */
export const answeredStale = record('answered_stale', 'workload message queue because');
/**
 * A client's handler module has thrown this for the first time. It may be a simulated failure, or a bug in the module.
 */
export const handlerThrew = record('handler_threw', 'workload text');
/** A client's handler module has written this line to its console. */
export const handlerLogged = record('handler_logged', 'workload text');
/** An application has ended by itself, and its supervisor starts it again. */
export const clientExited = record('client_exited', 'workload client reason because');
/**
 * Why an acknowledgement does not mean a success. `early`: it precedes the work, and `worked` or `forgotten` follows.
 * `done`: `worked` was already written for this delivery. `gave_up`: the message is dropped after a failure.
 * `republished`: a copy carries the job on.
 */
export type UnprocessedReason = 'early' | 'done' | 'gave_up' | 'republished';
/** Written immediately before an `acked` that does not mean a success. */
export const settledUnprocessed = record(
  'settled_unprocessed',
  'workload message queue reason',
  takes<{ reason: UnprocessedReason }>(),
);
/** A workload has received a message of a trace. `message` is the one with which the trace began. */
export const traced = record('traced', 'workload message');
/**
 * A message has arrived with the counts that quorum queues of 4.3 put into its headers (Q4-27). `failed` counts the
 * failed deliveries, and `acquired` counts all deliveries.
 */
export const returnsCounted = record('returns_counted', 'workload message failed acquired');
/** A call and its result: answered after `latency`, timed out, or failed because the connection ended. */
export const callMade = record('call_made', 'workload message');
export const callAnswered = record('call_answered', 'workload message latency');
export const callTimedOut = record('call_timed_out', 'workload message');
export const callFailed = record('call_failed', 'workload message');
/** A handler has begun a long task on the thread that sends its client's heartbeats (CLI-23). */
export const handlerBlocking = record('handler_blocking', 'client duration');
/** An MQTT subscriber's keep-alive has run out while PINGRESP waited behind unprocessed deliveries (MJ-7). */
export const pingHeldUp = record('ping_held_up', 'client');
/** A consumer has begun to hold deliveries until they are due, the first of them for `duration`. */
export const deliveryDeferred = record('delivery_deferred', 'client duration');
/** A consumer has left the first delivery of a channel unsettled for good. `because` is its failure, if it had one. */
export const deliveryIgnored = record('delivery_ignored', 'client because');
/** The same for a redelivery that the handler left unsettled without failing. */
export const redeliveryIgnored = record('redelivery_ignored', 'client queue');
/** A client that polls has got its first answer on a channel, with a message or without. */
export const pollingStarted = record('polling_started', 'workload queue', takes<{ workload: ClientName }>());
/** A client has declared, bound or deleted something, and was answered after `latency`. */
export const declarationAnswered = record(
  'declaration_answered',
  'workload latency',
  takes<{ workload: ClientName }>(),
);
/** An answer has arrived after its call had ended. */
export const lateReply = record('late_reply', 'workload', takes<{ workload: ClientName }>());
/** A publisher leaves its library idle for `duration`, so that it sends no heartbeats (CLI-39). */
export const publisherIdle = record('publisher_idle', 'client duration');
/** A library closes its connection, because a delivery has a body of `bytes`, which is too large for it (CLI-36). */
export const bodyRefused = record('body_refused', 'client bytes');
