/**
 * The practices: every change that can be advised, apart from undoing a mistake and sizing a value. Each is one row.
 *
 * For example, a publisher waits because it allows too few unconfirmed messages, so "Why" has a link of the kind
 * `found_confirm_window`. The row `wider_window` lists that kind in `causes`, so the search tries its `settings`: a
 * higher `max_in_flight`. Runs then confirm or drop it. `practice-row.ts` has the other columns.
 *
 * A hazard also calls for a practice by naming it in braces, with the row's words (`{quorum_queue}`) or with its own
 * (`{quorum_queue: a replicated queue}`).
 */
import type { Practice } from './practice-row.ts';

/**
 * The standard setup, in the order in which it is tried. Each setting covers every queue or client that is exposed, and
 * code goes to the clients that a run shows to need it. Rows without a call only come with others.
 */
const standardSetup = {
  persistent_volumes: {
    text: 'persistent volumes',
    settings: { volumes: 'any' },
    causes: ['found_foundedCluster'],
    signs: ['volume_lost'],
  },
  pause_minority: {
    text: '`pause_minority`',
    recipes: ['pause_minority'],
    signs: ['split_brain'],
    comesWith: ['three_or_five_nodes'],
    needsNoGain: true,
    preventsKnownRisk: true,
    strategy: 'pause_minority',
    // The standard setup keeps autoheal, which loses a side's declarations.
    isFallbackAgainstLoss: true,
  },
  autoheal: {
    text: '`autoheal`',
    signs: ['split_brain'],
    needsNoGain: true,
    strategy: 'autoheal',
  },
  // Quorum queues refuse a global prefetch.
  consumer_prefetch: { text: 'a prefetch per consumer', signs: ['prefetch_refused'] },
  quorum_queue: {
    text: 'a quorum queue',
    recipes: ['quorum_queue'],
    signs: ['queue_failed'],
    comesWith: ['three_or_five_nodes', 'consumer_prefetch', 'keep_exhausted'],
    convertsQueues: true,
    keepsQueueAvailable: true,
    preventsKnownRisk: true,
  },
  three_or_five_nodes: {
    text: 'three or five nodes',
    settings: { replicas: 'higher' },
    recipes: ['three_nodes', 'zones'],
    signs: ['queue_failed'],
    comesWith: ['quorum_queue', 'safe_delay_queues', 'failover'],
    preventsKnownRisk: true,
    growsCluster: true,
  },
  // The default delivery limit of a quorum queue drops the failed messages that a classic queue kept.
  keep_exhausted: { text: 'a dead-letter queue' },
  // Every message of a delay queue is dead-lettered, and by default is lost if its target has no leader just then.
  safe_delay_queues: {
    text: 'at-least-once dead-lettering for delay queues',
    signs: ['queue_failed'],
    comesWith: ['quorum_queue'],
  },
  closing_proxy: {
    text: 'a proxy that closes the sessions of a failed node',
    settings: { check: 'any' },
    signs: ['silent_peer'],
    comesWith: ['send_again'],
  },
  // A client that leaves its node has to know what its old connection has lost, and where it was in a stream.
  failover: {
    text: 'clients that switch to another node',
    recipes: ['failover'],
    signs: ['client_stalled'],
    beginsClientSteps: true,
    comesWith: ['send_again', 'track_offset', 'reopen_stream_channel'],
    preventsKnownRisk: true,
  },
  shorter_heartbeat: {
    text: 'a shorter heartbeat timeout',
    settings: { heartbeat: 'any' },
    causes: ['proxy_timed_out'],
    signs: ['silent_peer', 'deliveries_held'],
    comesWith: ['send_again', 'track_offset', 'reopen_stream_channel'],
    // A lower prefetch would only leave fewer messages with a dead consumer, for just as long.
    precedes: ['longer_idle_timeout', 'fair_dispatch', 'keep_up'],
    isAloneWithoutFailover: true,
  },
  // A reader that arrives during an election finds no running replica, and the broker closes its channel.
  reopen_stream_channel: { text: 'stream readers that reopen a closed channel' },
  connection_timeout: {
    text: 'a connection timeout',
    settings: { connection_timeout: 'lower' },
    signs: ['silent_peer'],
  },
  send_again: {
    text: 'publishers that republish unconfirmed messages',
    settings: { republish_unconfirmed: 'any' },
    signs: ['publish_failed'],
    preventsKnownRisk: true,
    mayRepeat: true,
  },
  connect_anew: {
    text: 'clients that reconnect after a period of inactivity',
    settings: { watchdog: 'any' },
    signs: ['publisher_stalled'],
    comesWith: ['failover', 'send_again'],
    mayRepeat: true,
    replacesConfirmTimeout: true,
  },
  keep_unsent: {
    text: 'a publisher that keeps each message in an outbox until it is confirmed',
    settings: { buffer: 'any' },
    outcomes: ['unsent', 'lost_in_buffer'],
    signs: ['never_sent', 'publish_failed'],
    mayRepeat: true,
  },
  manual_acks: {
    text: 'manual acknowledgements',
    settings: { ack: 'any' },
    signs: ['work_interrupted'],
    comesWith: ['confirmed_outputs'],
    // It is tried before a graceful shutdown, which saves the same messages in a deployment, but not in a crash.
    precedes: ['graceful_shutdown'],
    preventsKnownRisk: true,
    mayRepeat: true,
    hardensWithoutFailover: true,
  },
  confirmed_outputs: {
    text: 'services that acknowledge only after their output is confirmed',
    confirmsOutputs: true,
    settings: { confirms: 'any' },
    signs: ['publish_failed'],
    comesWith: ['manual_acks'],
    preventsKnownRisk: true,
    hardensWithoutFailover: true,
  },
  track_offset: {
    text: "storing the next offset together with the application's results",
    settings: { track_offset: 'any' },
    signs: ['work_interrupted'],
  },
  // A service that skips a repeated input never sends again an output that was lost.
  idempotent_consumer: {
    text: 'an idempotent consumer',
    settings: { dedupe: 'any' },
    signs: ['duplicates'],
    comesWith: ['confirmed_outputs'],
  },
  kept_ids: {
    text: 'services that pass on message IDs',
    settings: { keep_id: 'any' },
    signs: ['repeated_outputs'],
  },
} as const satisfies Record<string, Practice>;

/** Each of these prevents particular causes. */
const ownPreventions = {
  none: { text: 'none', isPlaceholder: true },

  existing_name: { text: 'names that exist', recipes: ['nearest_name'], occasion: 'always' },
  separate_connections: {
    text: 'separate connections for publishing and consuming',
    settings: { own_connection: 'any' },
    causes: ['found_shared_connection'],
  },
  durable_queue: { text: 'a durable queue', settings: { durable: 'any' }, occasion: 'lacks_durability' },
  lasting_queue: {
    text: 'a durable named queue',
    settings: { auto_delete: 'any', exclusive: 'any', durable: 'any' },
    precedes: ['mandatory'],
    causes: ['queue_deleted'],
  },
  binding: {
    text: 'a binding for every routing key',
    settings: { routing_key: 'any' },
    recipes: ['binding'],
    causes: ['found_unroutable'],
  },
  predeclared_queue: {
    text: 'declaring queues before publishers start',
    recipes: ['predeclared_queue'],
    causes: ['found_unroutable'],
  },
  alternate_exchange: {
    text: 'an alternate exchange',
    settings: { 'alternate-exchange': 'any' },
    recipes: ['alternate_exchange'],
  },
  matching_policy: {
    text: 'a policy whose pattern matches its queues or exchanges',
    settings: { pattern: 'any' },
    causes: ['found_unroutable'],
  },
  delay_queues: { text: 'delay queues of quorum type instead of the plugin', recipes: ['delay_queues'] },
  shovel_queue: {
    text: 'a durable source queue for the shovel',
    recipes: ['shovel_source'],
    causes: ['found_queue_went_with_link'],
  },
  lasting_shovel: {
    text: 'a shovel that does not delete itself',
    settings: { 'src-delete-after': 'any', 'delete-after': 'any' },
    causes: ['link_terminated'],
  },
  keep_upstream_queue: {
    text: '`resource-cleanup-mode: never` on the upstream',
    settings: { 'resource-cleanup-mode': 'any' },
    causes: ['link_cleaned_up'],
  },
  upstream_replicas: {
    text: 'a replicated queue for the federation link',
    recipes: ['upstream_replicas'],
    occasion: 'always',
  },
  no_delivery_limit: {
    text: 'a source queue without a delivery limit',
    recipes: ['no_delivery_limit'],
    causes: ['link_requeued'],
  },
  longer_expiry: { text: 'a longer queue TTL', settings: { expires: 'higher' } },
  larger_limits: {
    text: 'higher limits',
    settings: {
      'max-length': 'higher',
      'max-length-bytes': 'higher',
      'message-ttl': 'higher',
      expiration: 'higher',
    },
  },
  more_connections: {
    text: 'a higher connection limit',
    settings: { 'max-connections': 'any' },
    causes: ['client_refused'],
  },
  larger_messages: {
    text: 'a higher `max_message_size`',
    settings: { max_message_size: 'any' },
    // Without confirms, the next message above the limit is lost just as silently.
    raisesSizeLimit: true,
    causes: ['channel_closed', 'found_channel_closed', 'link_refused'],
  },
  permitted_features: {
    text: 'permitting the deprecated features that clients declare',
    settings: {
      'deprecated_features.permit.queue_master_locator': 'any',
      'deprecated_features.permit.transient_nonexcl_queues': 'any',
    },
    isWhole: true,
    causes: ['connection_lost'],
  },
  longer_retention: {
    text: 'longer retention',
    settings: { 'max-age': 'any', 'max-length-bytes': 'higher' },
  },
  reject_publish: { text: '`overflow: reject-publish`', recipes: ['back_pressure'] },
  byte_limit: {
    text: '`max-length-bytes` with `reject-publish`',
    settings: { 'max-length-bytes': 'any' },
    addsLimit: true,
  },
  delivery_limit: {
    text: 'a higher `delivery-limit`',
    settings: { 'delivery-limit': 'higher' },
    comesWith: ['keep_exhausted'],
    addsAttempts: true,
  },
  dead_letter_exchange: {
    text: 'a dead-letter exchange',
    recipes: ['dead_letter_queue'],
    onlyContains: true,
  },
  dead_letter_route: {
    text: 'a dead-letter route that ends in a queue',
    settings: { 'dead-letter-routing-key': 'any', 'dead-letter-exchange': 'any' },
    causes: ['dead_letter_unrouted'],
  },
  at_least_once: {
    text: 'a quorum queue with at-least-once dead-lettering',
    settings: { 'dead-letter-strategy': 'any' },
    recipes: ['at_least_once'],
  },
  retry: { text: 'retries with a growing delay', settings: { retry: 'any' }, causes: ['handler_failed'] },
  longer_backoff: {
    text: 'more attempts, with a growing delay',
    settings: { 'retry.attempts': 'higher', 'retry.multiplier': 'any' },
    // A poison message or a longer failure outlasts any number of attempts.
    comesWith: ['keep_exhausted'],
    addsAttempts: true,
    isWhole: true,
    causes: ['handler_failed'],
  },
  counted_tries: {
    text: 'dead-lettering after a few attempts',
    settings: { requeue: { is: false }, refuse_with: 'any', error_queue: 'any' },
    recipes: ['dead_letter_queue', 'delivery_limit'],
    onlyContains: true,
    causes: ['handler_failed', 'consumer_died'],
    occasion: 'leaves_unacked',
    endsLeak: true,
  },

  // Only a policy that exists is corrected: new mirrors are advised only on releases without quorum queues.
  mirrors: { text: 'mirrors', settings: { 'ha-params': 'any', 'ha-mode': 'any', pattern: 'any' } },
  promote_when_synced: {
    text: '`ha-promote-on-failure: when-synced`',
    settings: { 'ha-promote-on-failure': { is: 'when-synced' } },
  },
  shut_down_when_synced: {
    text: 'the default, `when-synced`',
    settings: { 'ha-promote-on-shutdown': { is: 'when-synced' } },
  },
  sync_automatically: {
    text: '`ha-sync-mode: automatic`',
    settings: { 'ha-sync-mode': { is: 'automatic' } },
  },
  more_replicas: {
    text: 'three or five replicas',
    settings: {
      'quorum-initial-group-size': 'higher',
      'initial-cluster-size': 'higher',
      members: 'any',
    },
    recipes: ['replicas', 'three_nodes', 'zones'],
    causes: ['found_hook_awaits_others'],
  },
  lower_net_ticktime: {
    text: 'a lower `net_ticktime`',
    settings: { net_ticktime: 'lower' },
  },
  default_net_ticktime: {
    text: 'a `net_ticktime` that outlasts short stalls, such as the default',
    settings: { net_ticktime: 'higher' },
  },
  upgrade: { text: 'a later version of RabbitMQ', recipes: ['upgrade'], outcomes: ['disk'] },
  patch_release: {
    text: 'the patch release that fixes the bug',
    recipes: ['patch_release'],
    occasion: 'always',
    comesFirst: true,
  },

  lasting_session: {
    text: 'a persistent session with QoS 1',
    settings: { clean_session: { is: false }, qos: 'any' },
    isWhole: true,
    causes: ['queue_deleted', 'client_dismissed'],
  },
  longer_session: {
    text: 'a longer session expiry',
    settings: { session_expiry: 'higher', max_session_expiry_interval_seconds: 'any' },
  },
  quorum_sessions: {
    text: '`mqtt.durable_queue_type = quorum`',
    settings: { durable_queue_type: 'any' },
    // A real cluster keeps the sessions that it has, and their clients are refused until they are deleted.
    comesWith: ['retry_when_refused'],
  },
  clean_publisher: { text: 'a clean start for publishers', settings: { clean_session: { is: true } } },
  puback_watchdog: { text: 'reconnecting when a PUBACK is overdue', settings: { watchdog: 'any' } },
  timely_pings: {
    text: 'a keep-alive of more than twice the time to process `mqtt.prefetch` messages',
    settings: { keepalive: 'higher' },
    causes: ['ping_held_up'],
  },
  larger_packets: {
    text: 'a higher MQTT packet size limit',
    settings: { 'mqtt.max_packet_size_authenticated': 'any' },
    causes: ['found_unsent_too_large'],
  },
  permitted_addresses: {
    text: 'permitting the AMQP 1.0 addresses of the plugin',
    settings: { 'deprecated_features.permit.amqp_address_v1': 'any' },
    causes: ['channel_closed'],
  },
  mqtt5_refusals: { text: 'MQTT 5, which reports refusals', settings: { protocol: 'any' } },
  retry_when_refused: { text: '`reconnectOnConnackError`', settings: { reconnect_when_refused: 'any' } },
  own_client_id: {
    text: 'a client ID for each client',
    settings: { client_id: 'any' },
    causes: ['found_clean_session_ended'],
  },

  persistent: { text: 'persistent messages', settings: { persistent: 'any' } },
  mandatory: { text: 'the mandatory flag', settings: { mandatory: 'any' }, onlyContains: true },
  confirms: {
    text: 'publisher confirms',
    settings: { republish_unconfirmed: 'any', confirms: 'any' },
  },
  republish_nacked: {
    text: 'publishers that republish nacked messages',
    settings: { republish_nacked: 'any' },
  },
  confirm_timeout: {
    text: 'publishers that republish after a short confirm timeout',
    settings: { confirm_timeout: 'lower', republish_unconfirmed: 'any' },
    isFallback: true,
    isWhole: true,
  },
  wider_window: {
    text: 'more unconfirmed messages in flight',
    settings: { max_in_flight: 'higher' },
    causes: ['found_confirm_window'],
  },
  prefetch_limit: {
    text: 'a prefetch limit',
    settings: { prefetch: 'any' },
    causes: ['channel_closed'],
    outcomes: ['memory'],
  },
  batch_timeout: { text: 'a timeout for incomplete batches', settings: { 'batch.timeout': 'any' } },
  fair_dispatch: {
    text: 'manual acknowledgements with a prefetch limit, so that a slow consumer cannot take every message',
    settings: { ack: 'any', prefetch: 'any' },
    outcomes: ['late'],
    speedsUpConsumers: true,
  },
  keep_up: {
    text: 'consumers that keep up with the publishers',
    settings: { prefetch: 'higher', concurrency: 'higher', channels: 'higher', count: 'higher' },
    causes: ['note_calls_time_out', 'note_slow_consumers'],
    outcomes: ['growing', 'late'],
    speedsUpConsumers: true,
    addsCapacity: true,
  },
  faster_links: {
    text: 'links with enough bandwidth for the traffic',
    settings: { bandwidth: 'higher' },
    outcomes: ['late'],
    speedsUpConsumers: true,
  },
  frequent_polls: {
    text: 'a shorter pause between polls',
    settings: { poll: 'lower' },
    outcomes: ['waited'],
  },
  subscribe_instead: {
    text: 'a subscription instead of polling',
    recipes: ['subscription'],
    outcomes: ['waited', 'growing'],
    speedsUpConsumers: true,
  },
  consumer: { text: 'a consumer for every queue', recipes: ['consumer'] },
  consume_again: {
    text: 'consumers that resubscribe after a cancellation',
    settings: { resubscribe: 'any', consumer_cancel_notify: 'any' },
    isEssential: true,
  },
  reconnect: {
    text: 'clients that reconnect',
    settings: { reconnect: 'any' },
    isEssential: true,
    causes: ['wait_no_reconnect'],
  },
  reopen_channel: {
    text: 'clients that open a new channel after a channel error',
    settings: { reopen_channels: 'any', exit_on_channel_error: 'any' },
  },
  graceful_shutdown: { text: 'handlers that finish on SIGTERM', settings: { shutdown: 'any' } },
  rolling_deployment: {
    text: 'deploying one instance at a time',
    recipes: ['rolling_deployment'],
    causes: ['wait_process_restart'],
    shortensPlannedWaits: true,
  },
  second_instance: {
    text: 'a second instance on another node or in another zone',
    recipes: ['second_instance'],
    occasion: 'last',
    isFallback: true,
    addsStandby: true,
  },
  supervisor: {
    text: 'a supervisor that restarts a client that gives up',
    settings: { supervisor: 'any' },
    causes: ['client_stopped'],
  },
  longer_idle_timeout: {
    text: 'a proxy timeout above the heartbeat interval',
    settings: { options: 'any' },
    isEssential: true,
    causes: ['proxy_timed_out'],
  },
  steady_heartbeats: {
    text: 'handlers that do not block heartbeats',
    settings: { blocks_heartbeats: 'any', heartbeat: 'higher' },
  },
  longer_consumer_timeout: {
    text: 'a consumer timeout above the longest processing time',
    settings: { consumer_timeout: 'higher', 'consumer-timeout': 'higher' },
  },
  shorter_consumer_timeout: {
    text: 'a shorter consumer timeout',
    settings: { consumer_timeout: 'lower', 'consumer-timeout': 'lower' },
  },
  disconnected_timeout: {
    text: 'another `consumer_disconnected_timeout`',
    settings: { consumer_disconnected_timeout: 'any', 'consumer-disconnected-timeout': 'any' },
    causes: ['consumer_kept'],
  },
  on_confirm: { text: 'the on-confirm ack mode', settings: { 'ack-mode': 'any', ack_mode: 'any' } },
  cluster_name: {
    text: '`cluster_name` in rabbitmq.conf or `rabbitmqctl set_cluster_name`',
    settings: { cluster_name: 'any' },
  },

  smaller_sync_batches: {
    text: 'a lower `ha-sync-batch-size`',
    settings: { 'ha-sync-batch-size': 'lower' },
    outcomes: ['mirror_sync'],
  },
  smaller_wal: {
    text: 'a smaller WAL',
    settings: { wal_max_size_bytes: 'lower' },
    outcomes: ['memory', 'disk'],
  },
  more_memory: {
    text: 'more memory',
    settings: { memory: 'any', memory_limit: 'any' },
    outcomes: ['memory'],
  },
  larger_disk: {
    text: 'a larger disk',
    settings: { disk: 'any', 'disk.size': 'any', storage: 'any' },
    outcomes: ['disk'],
  },
  fitting_watermark: {
    text: 'a watermark below the limit',
    settings: { total_memory_available_override_value: 'any', 'vm_memory_high_watermark.absolute': 'any' },
  },

  names_for_all_pods: {
    text: '`publishNotReadyAddresses: true` in the headless Service',
    settings: { publishNotReadyAddresses: 'any' },
    causes: ['found_no_majority_at_end'],
  },
  parallel_pods: {
    text: '`podManagementPolicy: Parallel`',
    settings: { podManagementPolicy: 'any' },
    causes: ['found_no_majority_at_end'],
  },
  readiness_by_port: { text: 'a readiness probe on the AMQP port', settings: { readinessProbe: 'any' } },
  no_liveness_probe: {
    text: 'a `ping` liveness probe, or none',
    settings: { livenessProbe: 'any' },
    causes: ['probe_failed'],
  },
  legacy_startup_probe: {
    text: 'setting the `rabbitmq.com/legacy-startup-probe` annotation before upgrading the operator',
    settings: { startupProbe: 'any' },
  },
  evict_unready: {
    text: '`unhealthyPodEvictionPolicy: AlwaysAllow`',
    settings: { unhealthyPodEvictionPolicy: 'any' },
  },
  disruption_budget: {
    text: 'a PodDisruptionBudget with `maxUnavailable: 1`, and one pod per worker node',
    settings: { podDisruptionBudget: 'any', podAntiAffinity: 'any' },
  },
  wait_for_quorum: { text: 'a preStop hook that waits for quorum plus one', settings: { preStop: 'any' } },
  longer_grace_period: {
    text: '`terminationGracePeriodSeconds: 600` or more',
    settings: { terminationGracePeriodSeconds: 'higher' },
  },
} as const satisfies Record<string, Practice>;

export type StandardPractice = keyof typeof standardSetup;
export type PracticeName = StandardPractice | keyof typeof ownPreventions;

export const practices: Readonly<Record<PracticeName, Practice>> = { ...ownPreventions, ...standardSetup };
export const practiceNames = Object.keys(practices) as readonly PracticeName[];
export const standardPractices = Object.keys(standardSetup) as readonly StandardPractice[];

/** One way to prevent a hazard, in the hazard's words. `kind` is null if it has no name. */
export interface Prevention {
  readonly kind: PracticeName | null;
  readonly text: string;
}
