/** What the catalog knows about the links of causal chains that belong to no hazard, by the kinds of the links. */
import type { PreventionKind } from './preventions.ts';

export const linkPreventions: Readonly<Record<string, readonly PreventionKind[]>> = {
  handler_failed: ['counted_tries', 'retry', 'longer_backoff'],
  consumer_died: ['counted_tries'],
  found_queue_went_with_link: ['shovel_queue'],
  link_cleaned_up: ['keep_upstream_queue'],
  link_requeued: ['no_delivery_limit'],
  queue_deleted: ['lasting_queue', 'lasting_session'],
  dead_letter_unrouted: ['dead_letter_route'],
  proxy_timed_out: ['longer_idle_timeout'],
  wait_no_reconnect: ['reconnect'],
  found_clean_session_ended: ['own_client_id'],
  note_calls_time_out: ['keep_up'],
  client_dismissed: ['lasting_session'],
  link_terminated: ['lasting_shovel'],
  channel_closed: ['larger_messages', 'permitted_addresses', 'prefetch_limit'],
  found_channel_closed: ['larger_messages'],
  client_refused: ['more_connections'],
  connection_lost: ['permitted_features'],
  link_refused: ['larger_messages'],
  found_unroutable: ['binding', 'predeclared_queue', 'matching_policy'],
  found_foundedCluster: ['persistent_volumes'],
  found_hook_awaits_others: ['more_replicas'],
  found_no_majority_at_end: ['names_for_all_pods', 'parallel_pods'],
  ping_held_up: ['timely_pings'],
  found_unsent_too_large: ['larger_packets'],
  note_slow_consumers: ['keep_up'],
};

/**
 * By what became of the messages, whatever the cause. `waited`: they were processed after a long time. `late`: after a
 * much longer time than any outage lasted. `memory` and `disk`: they filled a node.
 */
export const outcomePreventions: Readonly<Record<string, readonly PreventionKind[]>> = {
  unsent: ['keep_unsent'],
  growing: ['keep_up'],
  memory: ['smaller_wal', 'more_memory'],
  disk: ['smaller_wal', 'larger_disk', 'upgrade'],
  late: ['fair_dispatch', 'keep_up', 'faster_links'],
  waited: ['frequent_polls'],
};

/** Deliveries that are never settled, or that always come back, fill any amount of room in the end. */
export const leaks: ReadonlySet<string> = new Set([
  'wait_prefetch',
  'consumer_died',
  'found_refused_with_requeue',
]);

/** Only the instruction of such a link repairs it. Changing a setting would bypass what the user has built. */
export const beyondSettings: ReadonlySet<string> = new Set(['found_retry_never_returns']);

/** These settings would keep messages away from the broken route of such a link, and leave it broken. */
export const bypasses: Readonly<Record<string, readonly string[]>> = {
  dead_letter_unrouted: ['requeue', 'retry', 'error_queue'],
};
