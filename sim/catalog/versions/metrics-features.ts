/**
 * Groups of metrics of `rabbitmq_prometheus` that only some versions have. `sim/engine/metrics/families` has the
 * metrics.
 */
export type MetricsFeature =
  /** Publishes to the default exchange are counted for a queue even if no such queue exists. */
  | 'missing_queues'
  /** Whether sockets are reported in addition to file descriptors. */
  | 'sockets'
  /** The alarm for file descriptors. */
  | 'file_alarm'
  /** Messages that classic queues have moved to the disk to free memory. */
  | 'paged_out'
  /** `erlang_vm_dist_node_state` has a line for a peer that the node tries to reach. 4.3.6 had none. */
  | 'pending_links'
  /** Logs of quorum queues under `raft_log_`. */
  | 'raft_log'
  /** Metrics of all Raft groups under `raft_`. */
  | 'raft'
  /** Alarms and lost peers are also at `/metrics/per-object`. */
  | 'warnings_per_object'
  /** The number of members that a node cannot reach. */
  | 'unreachable_peers'
  | 'stream_segments'
  /** Publishes and deliveries of each exchange and queue, which stay when the channel is closed. */
  | 'traffic_of_queues'
  /** Clients that speak AMQP 1.0 are counted from the start. */
  | 'amqp10'
  /** The endpoint names itself in `identity_info`. */
  | 'endpoint_label'
  /** The endpoint `/metrics/memory-breakdown`. */
  | 'memory_breakdown'
  | 'message_sizes'
  /** The type of each queue, and the part that the node has in the queue. */
  | 'queue_info'
  /** `/metrics/detailed` shows only queues with certain names. */
  | 'queue_filter';

const of3: readonly MetricsFeature[] = ['sockets', 'file_alarm', 'paged_out', 'raft_log', 'pending_links'];
const of310: readonly MetricsFeature[] = [...of3, 'missing_queues'];
const of312: readonly MetricsFeature[] = [...of310, 'unreachable_peers'];
const of313: readonly MetricsFeature[] = [...of3, 'unreachable_peers', 'stream_segments'];

/** Metrics that all versions of RabbitMQ 4 have and 3.13 does not. */
const of4: readonly MetricsFeature[] = [
  'unreachable_peers',
  'stream_segments',
  'traffic_of_queues',
  'amqp10',
  'endpoint_label',
  'memory_breakdown',
];
const of40: readonly MetricsFeature[] = [...of4, 'file_alarm', 'paged_out', 'raft_log'];
const of41: readonly MetricsFeature[] = [...of40, 'message_sizes', 'queue_info'];
const of42: readonly MetricsFeature[] = [
  ...of4,
  'file_alarm',
  'paged_out',
  'raft',
  'warnings_per_object',
  'message_sizes',
  'queue_info',
];
const of43: readonly MetricsFeature[] = [
  ...of4,
  'raft',
  'warnings_per_object',
  'message_sizes',
  'queue_info',
  'queue_filter',
];

/** Read in the sources of the plugin; those of 3.10.8 and 4.3.6 were measured. */
export const metricsOf = { of310, of312, of313, of40, of41, of42, of43 };

/** The version of the Prometheus client in Erlang that comes with a release. Nodes report this version. */
export function getPrometheusClientVersion(features: readonly MetricsFeature[]): string {
  if (features.includes('raft')) return '6.1.1';
  return features.includes('unreachable_peers') ? '4.11.0' : '4.9.1';
}
