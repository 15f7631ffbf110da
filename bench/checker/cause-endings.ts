/** How a message can have ended if it has a given cause. `check-causes.ts` looks for that ending in its trace. */
import type { FateCauseKind } from '../../sim/analysis/causes/evidence/cause-kinds.ts';
import type { JobReason } from '../../sim/analysis/result/work.ts';

/**
 * `taken`: its queue handed it out for good. `destroyed`: a replica lost it. `stranded`: it was stored, and no queue
 * finished or discarded it. `vanished`: an attempt to publish or pass it on was never stored. `discarded`: a broker
 * dropped the publish. `refused`: a full queue did, or the publisher got a nack. The others are named after records.
 */
export type CopyEnding =
  | 'taken'
  | 'destroyed'
  | 'stranded'
  | 'vanished'
  | 'discarded'
  | 'refused'
  | 'unroutable'
  | 'letter_dropped'
  | 'delay_lost'
  | 'set_aside'
  | 'expired'
  | 'dropped_by_limit'
  | 'dropped_by_delivery_limit'
  | 'rejected'
  | 'purged';

/** How a message came to be delivered once more. `unacknowledged`: a new or restarted leader did not know better. */
export type Repetition = 'requeued' | 'republished' | 'passed_on' | 'unacknowledged';

type CauseName = FateCauseKind | JobReason;
type Table<Value> = readonly (readonly [readonly Value[], readonly CauseName[]])[];

const ENDINGS: Table<CopyEnding> = [
  [
    ['taken'],
    [
      'auto_acked',
      'discarded_by_library',
      'skipped_by_flag',
      'acked_by_mistake',
      'qos_0_delivery',
      'settled_when_sent',
      'covered_by_later_ack',
      'taken_by_link',
      'beyond_max_hops',
      'discarded',
    ],
  ],
  [
    ['destroyed'],
    [
      'expired_with_queue',
      'unused_queue_deleted',
      'lost_beside_mirrors',
      'lost_in_conversion',
      'deleted_after_promotion',
      'moved_to_nobody',
      'emptied_for_synchronisation',
      'booted_without_leader',
      'outdated',
      'became_empty_mirror',
      'promotion_refused',
      'dead_letter_unflushed_by_process',
      'dead_letter_unflushed',
      'transient_in_process',
      'transient',
      'unflushed',
      'not_on_disk',
      'memory_of_the_last',
      'gone_before_mirrors_knew',
      'queue_unknown',
      'autoheal',
      'paused_transient',
      'paused_unconfirmed',
      'paused_after_releasing',
      'paused_after_links_returned',
      'paused_after_new_channel',
      'paused_after_confirming_alone',
      'restarted_after_split',
      'woke_up',
      'node_joined',
      'metadata_taken',
      'disk_lost',
      'node_reset',
      'forgotten_and_wiped',
      'erased_after_forced_boot',
      'unknown_end',
      'only_in_memory',
      'unsafe_behind_link',
      'dead_letter_ignored',
    ],
  ],
  [
    ['destroyed', 'stranded'],
    [
      'promoted_while_emptied',
      'leader_moved',
      'promoted_on_shutdown',
      'promoted_in_spite',
      'promoted_unsynchronised',
      'other_side',
      'crashed_mirror_restarted',
      'dropped_mirror_promoted',
      'home_forgotten',
      'holder_forgotten',
      'forced_boot_without_holder',
      'chosen_by_deleted_replica',
      'left_behind',
      'last_member_removed',
    ],
  ],
  [
    ['destroyed', 'stranded', 'vanished', 'refused'],
    [
      'metadata_overruled',
      'deleted_while_away',
      'transient_queue_deleted',
      'exclusive_queue_deleted',
      'deleted_or_purged',
      'unconfirmed',
      'not_on_majority',
      'ignored_by_old_machine',
      'expired_at_election',
      'forced_to_one_member',
      'deleted_with_subscription',
    ],
  ],
  [
    ['destroyed', 'stranded', 'vanished', 'taken'],
    ['former_queue_back', 'member_astray'],
  ],
  [
    ['destroyed', 'vanished', 'discarded', 'refused'],
    [
      'deleted_while_published',
      'never_committed',
      'no_majority',
      'command_lost',
      'overtaken_by_close',
      'no_leader_found',
      'sent_to_old_leader',
      'sent_to_deleted_stream',
      'skipped_after_resend',
      'taken_for_repeat',
      'not_sent_again',
      'writer_of_the_past',
    ],
  ],
  [
    ['vanished'],
    [
      'cut_off_from_replicas',
      'never_reached_home',
      'never_reached_replicas',
      'unread',
      'reply_to_nobody',
      'dead_letter_home_out_of_reach',
      'dead_letter_never_arrived',
      'delay_target_out_of_reach',
      'sent_by_link',
      'qos_0_publish',
      'qos_0_subscriber_away',
      'discarded_without_session',
    ],
  ],
  [
    ['discarded', 'vanished'],
    [
      'held_up_without_majority',
      'blocked_to_the_end',
      'held_up_by_old_leader',
      'blocked_after_resend',
      'forgotten_by_stream',
      'held_up_to_the_end',
      'blocked',
      'unsent',
      'unconfirmed_at_end',
    ],
  ],
  [
    ['discarded'],
    [
      'close_missed',
      'channel_closed',
      'uncommitted_transaction',
      'connection_ended',
      'unwritten_at_exit',
      'stranded_in_library',
      'will_never_published',
      'mqtt_publish_failed',
      'puback_withheld',
      'refused_with_connection',
      'sent_on_ended_link',
    ],
  ],
  [
    ['refused'],
    [
      'full_in_silence',
      'full',
      'record_without_process',
      'queue_went_with_user',
      'queue_went_with_node',
      'no_mirror_after_shutdown',
      'no_mirror_after_death',
      'home_refused',
      'home_out_of_reach',
      'process_ended',
      'dead_letter_refused',
      'full_without_puback',
      'full_with_error_puback',
      'puback_with_error',
      'nacked',
    ],
  ],
  [
    ['unroutable'],
    [
      'deleted_while_silent',
      'deleted_by_late_removal',
      'stale_bucket',
      'deleted_in_partition',
      'namesake_deleted',
      'not_imported',
      'queue_went_with_link',
      'queue_deleted_by_link',
      'queue_expired',
      'stream_without_record',
      'queue_down_unroutable',
      'queue_gone',
      'unbound',
      'transient_unroutable',
      'not_heard_of',
      'cut_off_from_metadata',
      'queue_on_other_side',
      'unbound_by_duplicate_link',
      'returned',
    ],
  ],
  [['refused', 'discarded'], ['over_limit']],
  [['unroutable', 'taken'], ['routed_nowhere_by_link']],
  [
    ['unroutable', 'destroyed', 'vanished', 'refused'],
    ['session_expired', 'clean_session_ended'],
  ],
  [
    ['letter_dropped'],
    ['dead_letter_in_circle', 'dead_letter_unrouted', 'dead_letter_cycle', 'dead_letter_unroutable'],
  ],
  [
    ['delay_lost'],
    [
      'delay_unsynced',
      'delay_plugin_disabled',
      'delay_table_migrated',
      'delay_table_wiped',
      'delay_node_away',
    ],
  ],
  [
    ['stranded'],
    [
      'overtaken_by_retention',
      'began_behind',
      'no_majority_at_end',
      'transfer_pending',
      'members_too_old',
      'erased_and_leader_gone',
      'leader_back_in_vain',
      'waits_for_old_leader',
      'home_away',
      'home_emptied',
      'locked_up',
      'left_out',
      'never_handed_over',
      'awaited_in_vain',
      'everybody_late',
      'still_synchronising',
      'unread_at_end',
      'pods_never_created',
      'pod_is_no_majority',
      'paused_pod_blocks',
      'unready_pod_blocks',
      'pods_without_names',
      'machine_not_given_up',
      'hook_awaits_others',
      'startup_probe_in_vain',
      'no_room_for_pod',
      'volume_in_use',
      'volume_on_machine',
      'liveness_probe_in_vain',
      'alarm_closes_service',
      'readiness_probe_in_vain',
      'out_of_memory',
      'out_of_memory_at_boot',
      'disk_full_of_wal',
      'disk_full',
    ],
  ],
  [['stranded', 'vanished'], ['writer_never_chosen']],
  [['set_aside'], ['set_aside', 'misrouted']],
  [['expired'], ['expired']],
  [['dropped_by_limit'], ['dropped_by_limit']],
  [['dropped_by_delivery_limit'], ['dropped_by_delivery_limit']],
  [['rejected'], ['rejected']],
  [['purged'], ['purged']],
];

const REPETITIONS: Table<Repetition> = [
  [
    ['requeued'],
    [
      'refused_with_requeue',
      'channel_lost',
      'acked_too_late',
      'consumer_taken_for_dead',
      'acked_on_new_channel',
      'consumer_unreachable',
      'consumer_suspected',
      'held_too_long',
      'channel_gone',
    ],
  ],
  [
    ['republished'],
    ['published_again', 'published_again_elsewhere', 'refused_by_another_queue', 'resent_by_mqtt'],
  ],
  [
    ['passed_on'],
    [
      'consumer_moved',
      'dead_letter_returned',
      'delay_replayed',
      'dead_letter_replayed',
      'dead_letter_sent_again',
      'link_sent_again',
      'link_joined_routes',
      'retained_again',
    ],
  ],
  [
    ['unacknowledged'],
    [
      'took_over',
      'unpaired_copies',
      'both_led',
      'acked_on_paused',
      'recovered',
      'former_queue_replayed',
      'stored_again_after_resend',
    ],
  ],
];

function indexByCause<Value>(table: Table<Value>): ReadonlyMap<string, readonly Value[]> {
  return new Map(table.flatMap(([values, causes]) => causes.map((cause) => [cause, values])));
}

export const endingsByCause = indexByCause(ENDINGS);
export const repetitionsByCause = indexByCause(REPETITIONS);

/** These say that no record shows a cause, or only repeat the outcome. So they claim no particular ending. */
export const WITHOUT_CLAIM: ReadonlySet<string> = new Set<CauseName | ''>([
  '',
  'no_record',
  'handed_out_again',
  'read_again',
  'unroutable',
  'skipped',
  'stalled',
  'unattended',
  'unreachable',
  'growing',
  'delayed',
  'no_consumer',
  'circling',
  'no_reply',
  'timed_out',
  'call_failed',
]);
