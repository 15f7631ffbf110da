/**
 * Every setting that a record can cite, and what advice does about a bad value of it. `cite` accepts only these keys,
 * so a new one needs a row here, and a bad value in test/fixes/repairs.search.test.ts.
 */
import type { PracticeName } from './practices.ts';

/**
 * What advice does about a bad value. A practice name: that practice repairs it. `default`: it goes back to the default
 * of RabbitMQ or the library. `choice`: it says what the application is meant to do, so another value is tested, but
 * left to the user. `given`: it describes the workload or its surroundings, and is not changed.
 */
export type Repair = PracticeName | 'default' | 'choice' | 'given';

export const repairs = {
  // Nodes
  cluster_partition_handling: 'pause_minority',
  net_ticktime: 'default',
  consumer_timeout: 'longer_consumer_timeout',
  consumer_disconnected_timeout: 'disconnected_timeout',
  'vm_memory_high_watermark.relative': 'default',
  'vm_memory_high_watermark.absolute': 'default',
  'disk_free_limit.relative': 'default',
  'disk_free_limit.absolute': 'default',
  mirroring_sync_max_throughput: 'default',
  'cluster_formation.node_cleanup.only_log_warning': 'default',
  cluster_queue_limit: 'choice',
  cluster_exchange_limit: 'choice',
  default_queue_type: 'lasting_session',
  'stomp.max_frame_size': 'default',
  'mqtt.durable_queue_type': 'quorum_sessions',
  'mqtt.mailbox_soft_limit': 'default',
  'mqtt.max_packet_size_authenticated': 'larger_packets',

  // Queues and exchanges
  type: 'quorum_queue',
  'x-queue-type': 'quorum_queue',
  durable: 'durable_queue',
  auto_delete: 'lasting_queue',
  exclusive: 'lasting_session',
  'x-expires': 'choice',
  'x-message-ttl': 'choice',
  'x-max-length': 'choice',
  'x-max-length-bytes': 'choice',
  'x-overflow': 'choice',
  'x-delivery-limit': 'dead_letter_exchange',
  'x-dead-letter-exchange': 'existing_name',
  'x-consumer-timeout': 'longer_consumer_timeout',
  'x-queue-version': 'given',
  'ha-sync-mode': 'sync_automatically',
  'ha-promote-on-failure': 'promote_when_synced',
  'ha-promote-on-shutdown': 'shut_down_when_synced',

  // Proxies, networks, shovels and federation
  options: 'longer_idle_timeout',
  servers: 'failover',
  idle_timeout: 'shorter_heartbeat',
  'ack-mode': 'on_confirm',
  'reconnect-delay': 'default',
  'resource-cleanup-mode': 'keep_upstream_queue',

  // Connections
  client: 'given',
  via: 'failover',
  heartbeat: 'shorter_heartbeat',
  keepalive: 'timely_pings',
  connection_timeout: 'connection_timeout',
  frame_max: 'default',
  reconnect: 'reconnect',
  reconnect_when_refused: 'retry_when_refused',
  reopen_channels: 'reopen_channel',
  supervisor: 'supervisor',
  'supervisor.delay': 'default',
  'supervisor.max_restarts': 'default',
  protocol: 'mqtt5_refusals',
  clean_session: 'clean_publisher',

  // Publishers
  confirms: 'send_again',
  republish_unconfirmed: 'idempotent_consumer',
  republish_nacked: 'republish_nacked',
  buffer: 'idempotent_consumer',
  persistent: 'persistent',
  expiration: 'choice',
  max_in_flight: 'wider_window',
  'publish.own_connection': 'confirmed_outputs',

  // Consumers
  ack: 'manual_acks',
  acks_on_new_channel: 'default',
  prefetch: 'prefetch_limit',
  global_prefetch: 'default',
  'batch.size': 'prefetch_limit',
  'batch.timeout': 'batch_timeout',
  blocks_heartbeats: 'steady_heartbeats',
  resubscribe: 'consume_again',
  track_offset: 'track_offset',
  shutdown: 'graceful_shutdown',
  time_limit: 'choice',
  processing_time: 'given',

  // Failed messages
  fail: 'given',
  fail_first: 'given',
  poison: 'given',
  handler: 'given',
  requeue: 'counted_tries',
  refuse_with: 'counted_tries',
  error_queue: 'given',
  error_queue_needs_dependency: 'default',
  retry: 'retry',
  'retry.attempts': 'choice',
  'retry.delay': 'longer_backoff',
  'retry.counter': 'default',
} as const satisfies Record<string, Repair>;

export type CitableSetting = keyof typeof repairs;
