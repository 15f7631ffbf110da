/** The links of causal chains that rule out some advice, by their kinds. */

/** Deliveries that are never settled, or that always come back, fill any amount of room in the end. */
export const leaks: ReadonlySet<string> = new Set([
  'wait_prefetch',
  'consumer_died',
  'found_refused_with_requeue',
]);

/** Only the instruction of such a link repairs it. Changing a setting would bypass what the user has built. */
export const beyondSettings: ReadonlySet<string> = new Set(['found_retry_never_returns']);

/** By the kind of a link in the chain of causes: the settings that would only work around its defect. */
export const bypasses: Readonly<Record<string, readonly string[]>> = {
  dead_letter_unrouted: ['requeue', 'retry', 'error_queue'],
  found_shared_connection: ['prefetch'],
};
