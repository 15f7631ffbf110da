/**
 * The named preventions of hazards, and how a simulation realises each. A hazard refers to one in braces, with the
 * usual words (`{quorum_queue}`) or with its own (`{quorum_queue: a replicated queue}`). A prevention without a name is
 * background, unless `instructions.ts` makes it advice. One with a name is only advised after a test.
 */

/** The structural changes of `sim/core/fixes/candidates/recipes.ts`. */
export type RecipeName =
  | 'alternate_exchange'
  | 'at_least_once'
  | 'back_pressure'
  | 'binding'
  | 'consumer'
  | 'dead_letter_queue'
  | 'delivery_limit'
  | 'failover'
  | 'no_delivery_limit'
  | 'patch_release'
  | 'pause_minority'
  | 'predeclared_queue'
  | 'quorum_queue'
  | 'replicas'
  | 'shovel_source'
  | 'three_nodes'
  | 'upgrade'
  | 'upstream_replicas'
  | 'zones';

/** Which of the values that a setting declares: all, those in one direction, or just this one. */
export type WantedValue = 'any' | 'higher' | 'lower' | { readonly is: string | boolean };

/** Each setting and each recipe is one alternative. */
export interface NamedPrevention {
  /** A noun phrase. */
  readonly text: string;
  /** By the end of their paths. `max-length` also stands for the argument `x-max-length`. */
  readonly settings?: Readonly<Record<string, WantedValue>>;
  readonly recipes?: readonly RecipeName[];
  /** True if the settings are no alternatives, but only work together. */
  readonly isWhole?: true;
  /** True if messages still fail, and are only kept or reported. That hides a value which makes them fail. */
  readonly onlyContains?: true;
  /** True if its lack is a defect wherever "Why" cites it, which other changes would only keep from showing. */
  readonly isEssential?: true;
  /** Preventions that only report what this one prevents. They wait while it can still remove a link of the chain. */
  readonly precedes?: readonly string[];
}

const namedPreventions = {
  none: { text: 'none' },

  quorum_queue: { text: 'a quorum queue', recipes: ['quorum_queue'] },
  durable_queue: { text: 'a durable queue', settings: { durable: 'any' } },
  lasting_queue: {
    text: 'a durable named queue',
    settings: { auto_delete: 'any', exclusive: 'any', durable: 'any' },
    precedes: ['mandatory'],
  },
  binding: {
    text: 'a binding for every routing key',
    settings: { routing_key: 'any' },
    recipes: ['binding'],
  },
  predeclared_queue: { text: 'declaring queues before publishers start', recipes: ['predeclared_queue'] },
  alternate_exchange: {
    text: 'an alternate exchange',
    settings: { 'alternate-exchange': 'any' },
    recipes: ['alternate_exchange'],
  },
  matching_policy: {
    text: 'a policy whose pattern matches its queues or exchanges',
    settings: { pattern: 'any' },
  },
  shovel_queue: { text: 'a durable source queue for the shovel', recipes: ['shovel_source'] },
  lasting_shovel: {
    text: 'a shovel that does not delete itself',
    settings: { 'src-delete-after': 'any', 'delete-after': 'any' },
  },
  keep_upstream_queue: {
    text: '`resource-cleanup-mode: never` on the upstream',
    settings: { 'resource-cleanup-mode': 'any' },
  },
  upstream_replicas: {
    text: 'a replicated queue for the federation link',
    recipes: ['upstream_replicas'],
  },
  no_delivery_limit: { text: 'a source queue without a delivery limit', recipes: ['no_delivery_limit'] },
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
  more_connections: { text: 'a higher connection limit', settings: { 'max-connections': 'any' } },
  larger_messages: { text: 'a higher `max_message_size`', settings: { max_message_size: 'any' } },
  permitted_features: {
    text: 'permitting the deprecated features that clients declare',
    settings: {
      'deprecated_features.permit.queue_master_locator': 'any',
      'deprecated_features.permit.transient_nonexcl_queues': 'any',
    },
    isWhole: true,
  },
  longer_retention: {
    text: 'longer retention',
    settings: { 'max-age': 'any', 'max-length-bytes': 'higher' },
  },
  reject_publish: { text: '`overflow: reject-publish`', recipes: ['back_pressure'] },
  byte_limit: { text: '`max-length-bytes` with `reject-publish`', settings: { 'max-length-bytes': 'any' } },
  delivery_limit: { text: 'a higher `delivery-limit`', settings: { 'delivery-limit': 'higher' } },
  dead_letter_exchange: {
    text: 'a dead-letter exchange',
    recipes: ['dead_letter_queue'],
    onlyContains: true,
  },
  dead_letter_route: {
    text: 'a dead-letter route that ends in a queue',
    settings: { 'dead-letter-routing-key': 'any', 'dead-letter-exchange': 'any' },
  },
  at_least_once: {
    text: 'a quorum queue with at-least-once dead-lettering',
    settings: { 'dead-letter-strategy': 'any' },
    recipes: ['at_least_once'],
  },
  retry: { text: 'retries with a growing delay', settings: { retry: 'any' } },
  longer_backoff: {
    text: 'more attempts, with a growing delay',
    settings: { 'retry.attempts': 'higher', 'retry.multiplier': 'any' },
    isWhole: true,
  },
  counted_tries: {
    text: 'dead-lettering after a few attempts',
    settings: { requeue: { is: false }, refuse_with: 'any', error_queue: 'any' },
    recipes: ['dead_letter_queue', 'delivery_limit'],
    onlyContains: true,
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
  },
  three_or_five_nodes: {
    text: 'three or five nodes',
    settings: { replicas: 'higher' },
    recipes: ['three_nodes', 'zones'],
  },
  pause_minority: { text: '`pause_minority`', recipes: ['pause_minority'] },
  lower_net_ticktime: {
    text: 'a lower `net_ticktime`',
    settings: { net_ticktime: 'lower' },
  },
  default_net_ticktime: {
    text: 'a `net_ticktime` that outlasts short stalls, such as the default',
    settings: { net_ticktime: 'higher' },
  },
  upgrade: { text: 'a later version of RabbitMQ', recipes: ['upgrade'] },
  patch_release: { text: 'the patch release that fixes the bug', recipes: ['patch_release'] },

  lasting_session: {
    text: 'a persistent session with QoS 1',
    settings: { clean_session: { is: false }, qos: 'any' },
    isWhole: true,
  },
  longer_session: {
    text: 'a longer session expiry',
    settings: { session_expiry: 'higher', max_session_expiry_interval_seconds: 'any' },
  },
  quorum_sessions: {
    text: '`mqtt.durable_queue_type = quorum`',
    settings: { durable_queue_type: 'any' },
  },
  clean_publisher: { text: 'a clean start for publishers', settings: { clean_session: { is: true } } },
  puback_watchdog: { text: 'reconnecting when a PUBACK is overdue', settings: { watchdog: 'any' } },
  timely_pings: {
    text: 'a keep-alive of more than twice the time to process `mqtt.prefetch` messages',
    settings: { keepalive: 'higher' },
  },
  larger_packets: {
    text: 'a higher MQTT packet size limit',
    settings: { 'mqtt.max_packet_size_authenticated': 'any' },
  },
  permitted_addresses: {
    text: 'permitting the AMQP 1.0 addresses of the plugin',
    settings: { 'deprecated_features.permit.amqp_address_v1': 'any' },
  },
  delivery_watchdog: {
    text: 'reconnecting when no message has arrived for a while',
    settings: { watchdog: 'any' },
  },
  mqtt5_refusals: { text: 'MQTT 5, which reports refusals', settings: { protocol: 'any' } },
  retry_when_refused: { text: '`reconnectOnConnackError`', settings: { reconnect_when_refused: 'any' } },
  own_client_id: { text: 'a client ID for each client', settings: { client_id: 'any' } },

  persistent: { text: 'persistent messages', settings: { persistent: 'any' } },
  mandatory: { text: 'the mandatory flag', settings: { mandatory: 'any' }, onlyContains: true },
  confirms: {
    text: 'publisher confirms',
    settings: { republish_unconfirmed: 'any', confirms: 'any' },
  },
  send_again: {
    text: 'publishers that republish unconfirmed messages',
    settings: { republish_unconfirmed: 'any' },
  },
  confirm_timeout: {
    text: 'publishers that republish after a short confirm timeout',
    settings: { confirm_timeout: 'lower', republish_unconfirmed: 'any' },
    isWhole: true,
  },
  longer_confirm_timeout: {
    text: 'a confirm timeout that is longer than a failover',
    settings: { confirm_timeout: 'higher' },
  },
  keep_unsent: {
    text: 'a publisher that keeps each message in an outbox until it is confirmed',
    settings: { buffer: 'any' },
  },
  failover: { text: 'clients that switch to another node', recipes: ['failover'] },
  manual_acks: { text: 'manual acknowledgements', settings: { ack: 'any' } },
  prefetch_limit: { text: 'a prefetch limit', settings: { prefetch: 'any' } },
  keep_up: {
    text: 'consumers that keep up with the publishers',
    settings: { prefetch: 'higher', concurrency: 'higher', channels: 'higher', count: 'higher' },
  },
  fair_dispatch: {
    text: 'manual acknowledgements with a prefetch limit, so that a slow consumer cannot take every message',
    settings: { ack: 'any', prefetch: 'any' },
  },
  faster_links: { text: 'links with enough bandwidth for the traffic', settings: { bandwidth: 'higher' } },
  frequent_polls: { text: 'a shorter pause between polls', settings: { poll: 'lower' } },
  consumer: { text: 'a consumer for every queue', recipes: ['consumer'] },
  consume_again: {
    text: 'consumers that resubscribe after a cancellation',
    settings: { resubscribe: 'any', consumer_cancel_notify: 'any' },
    isEssential: true,
  },
  reconnect: { text: 'clients that reconnect', settings: { reconnect: 'any' }, isEssential: true },
  longer_idle_timeout: {
    text: 'a proxy timeout above the heartbeat interval',
    settings: { options: 'any' },
    isEssential: true,
  },
  connect_anew: {
    text: 'clients that reconnect after a period of inactivity',
    settings: { watchdog: 'any' },
  },
  idempotent_consumer: { text: 'an idempotent consumer', settings: { dedupe: 'any' } },
  track_offset: {
    text: "storing the next offset together with the application's results",
    settings: { track_offset: 'any' },
  },
  shorter_heartbeat: {
    text: 'a shorter heartbeat timeout',
    settings: { heartbeat: 'lower' },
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
  },
  on_confirm: { text: 'the on-confirm ack mode', settings: { 'ack-mode': 'any', ack_mode: 'any' } },
  cluster_name: {
    text: '`cluster_name` in rabbitmq.conf or `rabbitmqctl set_cluster_name`',
    settings: { cluster_name: 'any' },
  },

  smaller_wal: { text: 'a smaller WAL', settings: { wal_max_size_bytes: 'any' } },
  more_memory: { text: 'more memory', settings: { memory: 'any', memory_limit: 'any' } },
  larger_disk: { text: 'a larger disk', settings: { disk: 'any', 'disk.size': 'any', storage: 'any' } },
  fitting_watermark: {
    text: 'a watermark below the limit',
    settings: { total_memory_available_override_value: 'any', 'vm_memory_high_watermark.absolute': 'any' },
  },

  parallel_pods: { text: '`podManagementPolicy: Parallel`', settings: { podManagementPolicy: 'any' } },
  names_for_all_pods: {
    text: '`publishNotReadyAddresses: true` in the headless Service',
    settings: { publishNotReadyAddresses: 'any' },
  },
  readiness_by_port: { text: 'a readiness probe on the AMQP port', settings: { readinessProbe: 'any' } },
  no_liveness_probe: { text: 'a `ping` liveness probe, or none', settings: { livenessProbe: 'any' } },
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
  persistent_volumes: { text: 'persistent volumes', settings: { volumes: 'any' } },
  longer_grace_period: {
    text: '`terminationGracePeriodSeconds: 600` or more',
    settings: { terminationGracePeriodSeconds: 'higher' },
  },
} as const satisfies Record<string, NamedPrevention>;

export type PreventionKind = keyof typeof namedPreventions;

export const preventions: Readonly<Record<PreventionKind, NamedPrevention>> = namedPreventions;

/** One way to prevent a hazard, in the hazard's words. `kind` is null if it has no name. */
export interface Prevention {
  readonly kind: PreventionKind | null;
  readonly text: string;
}
