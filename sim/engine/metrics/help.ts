/** The `# HELP` text of each modelled metric, by its name without `rabbitmq_` or `rabbitmq_detailed_`. */

/** Counters that exist for each channel and for each exchange. */
const PUBLISHES = {
  messages_published_total: 'Messages published',
  messages_confirmed_total: 'Publisher confirms sent',
  messages_unroutable_returned_total: 'Mandatory messages that matched no queue and were returned',
  messages_unroutable_dropped_total: 'Messages that matched no queue and were dropped',
};

/** Counters that exist for each channel and for each queue. */
const DELIVERIES = {
  get_ack_total: 'basic.get deliveries that need an acknowledgement',
  get_total: 'basic.get deliveries with automatic acknowledgement',
  get_empty_total: 'basic.get calls that found the queue empty',
  messages_delivered_ack_total: 'Consumer deliveries that need an acknowledgement',
  messages_delivered_total: 'Consumer deliveries with automatic acknowledgement',
  messages_redelivered_total: 'Deliveries flagged as redelivered',
  messages_acked_total: 'Deliveries that consumers acknowledged',
};

/** Counters since the node started. */
const GLOBAL = {
  received_total: 'Messages that publishers sent to this node',
  received_confirm_total: 'Messages that publishers sent in confirm mode',
  routed_total: 'Messages placed in queues',
  unroutable_dropped_total: PUBLISHES.messages_unroutable_dropped_total,
  unroutable_returned_total: PUBLISHES.messages_unroutable_returned_total,
  confirmed_total: PUBLISHES.messages_confirmed_total,
  delivered_total: 'Deliveries of all kinds',
  delivered_consume_manual_ack_total: DELIVERIES.messages_delivered_ack_total,
  delivered_consume_auto_ack_total: DELIVERIES.messages_delivered_total,
  delivered_get_manual_ack_total: DELIVERIES.get_ack_total,
  delivered_get_auto_ack_total: DELIVERIES.get_total,
  get_empty_total: DELIVERIES.get_empty_total,
  redelivered_total: DELIVERIES.messages_redelivered_total,
  acknowledged_total: DELIVERIES.messages_acked_total,
  dead_lettered_expired_total: 'Messages removed from a queue because their TTL ran out',
  dead_lettered_rejected_total: 'Messages that a consumer rejected without requeueing',
  dead_lettered_maxlen_total: 'Messages removed from a queue by its length limit',
  dead_lettered_delivery_limit_total: 'Messages removed from a queue by its delivery limit',
  dead_lettered_confirmed_total: 'At-least-once dead letters that their target queues confirmed',
};

const RAFT = {
  term: 'Raft term that the member is in',
  snapshot_index: "Log index of the member's latest snapshot",
  last_applied: 'Highest log index that the member has applied',
  commit_index: 'Highest log index that the member knows to be committed',
  last_written_index: 'Highest log index that the member has on disk',
  last_index: "Highest index in the member's log",
};

function prefixed(prefix: string, texts: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(texts).map(([name, text]) => [`${prefix}${name}`, text]));
}

const HELP: Readonly<Record<string, string>> = {
  build_info: 'Always 1; the labels give the versions that the node runs',
  identity_info: 'Always 1; the labels name the node and its cluster',
  connections: 'Open client connections on this node',
  channels: 'Open channels on this node',
  consumers: 'Consumers that this node reports',
  queues: 'Queues whose leader runs on this node',
  connections_opened_total: 'Connections opened since the node started',
  connections_closed_total: 'Connections closed since the node started',
  channels_opened_total: 'Channels opened since the node started',
  channels_closed_total: 'Channels closed since the node started',
  queues_declared_total: 'Queue declarations, including those of existing queues',
  queues_created_total: 'Queues created since the node started',
  queues_deleted_total: 'Queues deleted since the node started',
  auth_attempts_total: 'Logins attempted',
  auth_attempts_succeeded_total: 'Logins accepted',
  auth_attempts_failed_total: 'Logins refused',
  alarms_memory_used_watermark: '1 while this node has a memory alarm',
  alarms_free_disk_space_watermark: '1 while this node has a disk alarm',
  unreachable_cluster_peers_count: 'Cluster members to which this node has no connection',
  erlang_vm_dist_node_state: 'Distribution link to a peer: 1 while connecting, 3 when up',
  process_resident_memory_bytes: 'Resident memory of the node',
  resident_memory_limit_bytes: 'Resident memory above which the memory alarm is raised',
  disk_space_available_bytes: 'Free space on the data volume',
  disk_space_available_limit_bytes: 'Free space below which the disk alarm is raised',
  erlang_net_ticktime_seconds: 'The net_ticktime setting',
  erlang_uptime_seconds: 'Time since the Erlang VM started',
  cluster_vhost_status: '1 for each running virtual host',
  cluster_exchange_bindings: 'Bindings whose source is this exchange',
  cluster_exchange_name: 'Always 1; the labels name an exchange',
  connection_channels: 'Channels open on the connection',
  channel_consumers: 'Consumers registered on the channel',
  channel_messages_unacked: 'Deliveries that wait for an acknowledgement',
  channel_messages_unconfirmed: 'Publishes that wait for a confirm',
  consumer_prefetch: 'Prefetch count for consumers on the channel',
  ...prefixed('channel_', { ...PUBLISHES, ...DELIVERIES }),
  ...prefixed('exchange_', PUBLISHES),
  ...prefixed('queue_', DELIVERIES),
  queue_messages_published_total: 'Messages that a channel routed to a queue',
  queue_exchange_messages_published_total: 'Messages that an exchange routed to a queue',
  queue_messages_ready: 'Messages that wait for a consumer',
  queue_messages_unacked: 'Messages that consumers hold and have not acknowledged',
  queue_messages: 'All messages in the queue, ready or unacknowledged',
  queue_consumers: 'Consumers subscribed to the queue',
  queue_info: "Always 1; the labels give the queue's type and this node's role in it",
  ...prefixed('global_messages_', GLOBAL),
  global_publishers: 'Open channels that have published',
  global_consumers: 'Consumers on the channels of this node',
  message_size_bytes: 'Body sizes of published messages',
  ...prefixed('raft_', RAFT),
  raft_term_total: RAFT.term,
  raft_log_snapshot_index: RAFT.snapshot_index,
  raft_log_last_applied_index: RAFT.last_applied,
  raft_log_commit_index: RAFT.commit_index,
  raft_log_last_written_index: RAFT.last_written_index,
};

/** Undefined for a metric that is not modelled. */
export function findHelp(name: string): string | undefined {
  return HELP[name.replace(/^rabbitmq_(?:detailed_)?/, '')];
}
