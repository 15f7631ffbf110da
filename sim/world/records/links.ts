/** Records about shovels and federation links: their start and end, and the messages that they have carried. */
import { record } from './record.ts';

/**
 * A link is connected at both ends and consumes, or is ready to. `link` is its name, `node` the node on which it runs,
 * and `rule` the registry's index for the kind of link.
 */
export const linkRunning = record('link_running', 'link type node queue ackMode rule');
/**
 * A running link has ended: it could not connect, lost a connection, or was stopped. `because` is the record of the
 * cause for the loss of its connection.
 */
export const linkTerminated = record('link_terminated', 'link type node reason because');
/** A link publishes although its node knows of an alarm for `resource`, because no alarm blocks the link (BRK-60). */
export const linkPassesAlarm = record('link_passes_alarm', 'link node resource');
/**
 * A link has published a message from `queue` to its destination. `rule` is the registry's index for the kind of link.
 * The record does not tell whether the message has arrived.
 */
export const forwarded = record('forwarded', 'message queue link node ackMode rule');
/** A message that a link took from queue `from` is about to be routed to `queue`. */
export const linkRouted = record('link_routed', 'message queue from');
/** A link deletes an exchange or a binding that leads to its source queue. `because` is why it started or ends. */
export const linkUnbinding = record('link_unbinding', 'link node queue because');
/** A broker has closed a channel of a link, with this reply. */
export const linkRefused = record('link_refused', 'link code text');
/** A federation link that is stopping asks the upstream to delete its queue there. `because` is why it stops. */
export const linkCleanedUp = record('link_cleaned_up', 'link node queue because');
/** The destination has nacked a message, which the link therefore requeues in its source `queue`. */
export const linkRequeued = record('link_requeued', 'message link queue because');
/** A link removes a message from its source `queue` without forwarding it. `rule` says why. */
export const linkDropped = record('link_dropped', 'message link node queue rule because');
/** A change that stops federation links. `reason` says of what: `policy`, `upstream` or `upstream_set` (BRK-90). */
export const federationChanged = record('federation_changed', 'node reason because');
/** A node could not record the takeover of a lost peer's links in time, and stops its own (BRK-94). */
export const linkTakeoverFailed = record('link_takeover_failed', 'node because');
/** A node stops its links. `reason` is `minority`, or `owned_elsewhere` if another node has taken them over (BRK-95). */
export const linksStopped = record('links_stopped', 'node reason because');
