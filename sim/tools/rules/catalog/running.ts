/** Rules about the state and the traffic of a running cluster. */
import { REHEARSE_RESTART } from '../../../catalog/rules/instructions.ts';
import { detect, FIRST_SET, defineRules, detectOnUpgrade } from './define.ts';
import { NODE_FAULTS } from './fault-groups.ts';
import { observeClients } from '../running/clients.ts';
import {
  observeDeprecatedFeatures,
  observeDisabledFlags,
  observeMixedVersions,
  observeNodes,
  observeRamNodes,
} from '../running/nodes.ts';
import { observeRuntime } from '../running/observation.ts';
import { observeQueues } from '../running/queues.ts';
import { checkRamNodesOnKhepri, checkRequiredFlags, checkUnfinishedUpgrade } from '../upgrade/nodes.ts';

const watch = (...observers: Parameters<typeof observeRuntime>) =>
  detect('alarms, backlogs, capacity', ['runtime'], observeRuntime(...observers));

export const TRAFFIC = watch(observeQueues, observeClients);

const NO_STATE = 'It is judged by the statistics of a running cluster.';
const OBSERVED = { ...FIRST_SET, exceptions: { scenario: NO_STATE, files: NO_STATE } };
const NEAR_LIMIT = {
  impact: 'outage',
  severity: 'warning',
  fix: 'Find out what uses it, and reduce that or raise the limit.',
} as const;

const OF_NODES = { ...OBSERVED, detectors: [watch(observeNodes)] };

export const nodeStateRules = defineRules(OF_NODES, {
  node_down: {
    impact: 'malfunction',
    severity: 'critical',
    fix: 'Start the node, or remove it with rabbitmqctl forget_cluster_node if it is gone for good.',
    bearsOn: NODE_FAULTS,
  },
  network_partition: {
    impact: 'malfunction',
    severity: 'critical',
    fix: `Choose the side to keep. ${REHEARSE_RESTART}`,
    bearsOn: NODE_FAULTS,
  },
  vhost_down: {
    impact: 'malfunction',
    severity: 'critical',
    fix: "Find the cause in the node's log, then run rabbitmqctl restart_vhost.",
    fixNeeds: ['rabbitmqctl restart_vhost'],
  },
  node_in_maintenance: {
    impact: 'disruption',
    severity: 'warning',
    fix: 'Revive the node when the maintenance is over.',
  },
  memory_alarm: { impact: 'malfunction', severity: 'critical' },
  disk_alarm: { impact: 'malfunction', severity: 'critical' },
  memory_near_limit: NEAR_LIMIT,
  file_descriptors_near_limit: NEAR_LIMIT,
  sockets_near_limit: NEAR_LIMIT,
  processes_near_limit: NEAR_LIMIT,
  disk_near_limit: {
    impact: 'outage',
    severity: 'warning',
    fix: 'Free some disk space, or enlarge the volume.',
  },
  low_disk_free_limit: {
    impact: 'disruption',
    severity: 'info',
    fix: 'Set disk_free_limit to a few gigabytes, or to about the memory high watermark.',
  },
  even_node_count: { impact: 'disruption', needsPeers: true, severity: 'warning' },
  leaders_on_one_node: {
    impact: 'disruption',
    needsPeers: true,
    severity: 'warning',
    fix: 'Rebalance the leaders of replicated queues, and set a balanced leader locator for new ones.',
  },
  mixed_versions: {
    impact: 'upkeep',
    severity: 'warning',
    fix: 'Finish the upgrade.',
    detectors: [{ ...watch(observeMixedVersions), onUpgrade: detectOnUpgrade([], checkUnfinishedUpgrade) }],
  },
  disabled_feature_flags: {
    impact: 'upkeep',
    severity: 'warning',
    fix: 'Enable all stable feature flags once every node runs the same version.',
    detectors: [{ ...watch(observeDisabledFlags), onUpgrade: detectOnUpgrade([], checkRequiredFlags) }],
  },
  deprecated_features: {
    impact: 'upkeep',
    severity: 'warning',
    fix: 'Migrate away from them before the next upgrade.',
    detectors: [watch(observeDeprecatedFeatures)],
  },
  ram_nodes: {
    impact: 'upkeep',
    severity: 'info',
    fix: 'Convert them with rabbitmqctl change_cluster_node_type disc.',
    detectors: [{ ...watch(observeRamNodes), onUpgrade: detectOnUpgrade([], checkRamNodesOnKhepri) }],
  },
});

const OF_TRAFFIC = { ...OBSERVED, detectors: [TRAFFIC] };

export const trafficRules = defineRules(OF_TRAFFIC, {
  queue_down: {
    impact: 'outage',
    severity: 'critical',
    fix: 'Bring back the nodes that hold its replicas.',
    bearsOn: NODE_FAULTS,
  },
  replicas_offline: {
    impact: 'outage',
    needsPeers: true,
    severity: 'warning',
    fix: 'Start the missing nodes, or replace their replicas with rabbitmq-queues grow and shrink.',
    bearsOn: NODE_FAULTS,
  },
  queue_without_consumer: {
    impact: 'outage',
    severity: 'warning',
    fix: 'Start its consumer or delete the queue, and set a length limit or a message TTL.',
  },
  unread_backlog: {
    impact: 'disruption',
    severity: 'info',
    fix: 'Check whether a consumer is missing, or whether the messages are still needed.',
  },
  slow_consumer: {
    impact: 'outage',
    severity: 'warning',
    fix: 'Add consumers or make them faster, and set a length limit.',
    exceptions: { files: NO_STATE, scenario: 'It takes the flows of a run, so only "survives" reports it.' },
  },
  standing_backlog: {
    impact: 'disruption',
    severity: 'info',
    fix: 'Add consumers until the backlog is gone.',
  },
  queue_full: { impact: 'discard', severity: 'warning', fix: 'Consume faster, or raise the limit.' },
  high_redelivery_rate: { impact: 'disruption', severity: 'warning' },
  polling: {
    impact: 'disruption',
    severity: 'warning',
    fix: 'Subscribe with basic.consume and a prefetch limit.',
  },
  exclusive_reply_queues: {
    impact: 'discard',
    severity: 'warning',
    fix: 'Give each call a timeout and retry it, or use a durable reply queue.',
    bearsOn: NODE_FAULTS,
  },
  exclusive_queues: {
    impact: 'discard',
    severity: 'info',
    fix: 'Use a durable queue or a stream if the client must see every message.',
    fixNeeds: ['streams'],
  },
  connection_churn: {
    impact: 'disruption',
    severity: 'warning',
    fix: 'Keep one long-lived connection for each process, or put an AMQP proxy in front of clients that cannot.',
  },
  channel_churn: {
    impact: 'disruption',
    severity: 'warning',
    fix: 'Reuse channels, and check the logs for channel exceptions.',
  },
  queue_churn: {
    impact: 'disruption',
    severity: 'warning',
    fix: 'Reuse queues. For RPC, use direct reply-to or one reply queue for each client.',
  },
  unseen_publisher_without_confirms: {
    impact: 'message_loss',
    damages: ['lost'],
    severity: 'warning',
    fix: 'Enable publisher confirms, and wait for them before closing the channel.',
    bearsOn: NODE_FAULTS,
  },
  many_channels: {
    impact: 'disruption',
    severity: 'warning',
    fix: 'Close channels after use, or keep a small pool.',
  },
  idle_connections: {
    impact: 'upkeep',
    severity: 'info',
    fix: 'Close connections after use, or share one in each process.',
  },
  flow_control: {
    impact: 'disruption',
    severity: 'info',
    fix: 'Spread the load over more queues, or give the nodes faster disks.',
  },
  unroutable_dropped: {
    impact: 'malfunction',
    severity: 'critical',
    fix: 'Fix the routing key or the binding, and publish with the mandatory flag or add an alternate exchange.',
  },
  unroutable_returned: {
    impact: 'discard',
    severity: 'info',
    fix: 'Fix the routing key or the binding, and make sure that publishers handle returns.',
  },
  transient_exchange: { impact: 'discard', severity: 'info', fix: 'Declare the exchange as durable.' },
});
