/** The states of a running cluster that trigger a rule. */
import { exchange, NODES, queue, stats } from '../readers/management/snapshots.ts';
import { CHURN, connect, inSnapshot, ownQueue, varyNodes, type RuleTrigger } from './rule-inputs.ts';

export const RUNNING_TRIGGERS: readonly RuleTrigger[] = [
  [
    [
      'node_down',
      'replicas_offline',
      'network_partition',
      'memory_alarm',
      'disk_alarm',
      'node_in_maintenance',
      'even_node_count',
      'ram_nodes',
    ],
    inSnapshot(
      varyNodes(
        { partitions: [NODES[1]!] },
        { mem_alarm: true, disk_free_alarm: true },
        { running: false },
        { being_drained: true, type: 'ram' },
      ),
    ),
  ],
  [
    [
      'memory_near_limit',
      'file_descriptors_near_limit',
      'sockets_near_limit',
      'processes_near_limit',
      'disk_near_limit',
      'low_disk_free_limit',
      'mixed_versions',
    ],
    inSnapshot(
      varyNodes(
        { mem_used: 3.9e9, fd_used: 9, fd_total: 10, rabbitmq_version: '4.3.0' },
        { sockets_used: 9, sockets_total: 10, proc_used: 9, proc_total: 10 },
        { disk_free: 6e7, disk_free_limit: 5e7, rabbitmq_version: '4.3.1' },
      ),
    ),
  ],
  [
    ['vhost_down', 'disabled_feature_flags', 'deprecated_features'],
    inSnapshot(
      {},
      {
        vhosts: [{ name: '/', cluster_state: { 'rabbit@mq2': 'stopped' } }],
        'feature-flags': [{ name: 'rabbitmq_4.3.0', state: 'disabled' }],
        'deprecated-features/used': [{ name: 'global_qos' }],
      },
    ),
  ],
  [
    [
      'queue_down',
      'queue_without_consumer',
      'unread_backlog',
      'slow_consumer',
      'standing_backlog',
      'queue_full',
      'high_redelivery_rate',
      'leaders_on_one_node',
    ],
    inSnapshot({
      queues: [
        queue('down', 0, { state: 'down' }),
        queue('growing', 5, { consumers: 0, messages: 90 }),
        queue('unread', 0, { consumers: 0, messages: 90 }),
        queue('slow', 5, { messages: 900, messages_details: { rate: 4 }, ...stats({ publish: 5, ack: 1 }) }),
        queue('full', 5, { messages: 900, arguments: { 'x-max-length': 900 } }),
        queue('looping', 5, stats({ publish: 5, ack: 5, deliver_get: 9, redeliver: 4 })),
      ],
    }),
  ],
  [
    [
      'connection_churn',
      'channel_churn',
      'queue_churn',
      'unroutable_dropped',
      'unroutable_returned',
      'transient_exchange',
      'unseen_publisher_without_confirms',
    ],
    inSnapshot(
      {
        exchanges: [exchange('brief', 'fanout', 5, { durable: false })],
        overview: {
          ...stats({ drop_unroutable: 2, return_unroutable: 2 }),
          churn_rates: Object.fromEntries(
            Object.entries(CHURN).map(([name, rate]) => [`${name}_details`, { rate }]),
          ),
        },
      },
      { vhosts: [{ name: '/', ...stats({ publish: 5, confirm: 0 }) }] },
    ),
  ],
  [
    [
      'consumer_never_acknowledges',
      'polling',
      'many_channels',
      'flow_control',
      'default_user',
      'idle_connections',
    ],
    inSnapshot({
      clients: [
        connect('stuck', { channel: { messages_unacknowledged: 10, message_stats: { deliver_get: 10 } } }),
        {
          name: 'cron',
          channel: stats({ get_empty: 4 }),
          connection: { channels: 300, state: 'flow', user: 'guest' },
        },
        ...Array.from({ length: 50 }, () => ({ name: 'leak' })),
      ],
    }),
  ],
  [
    ['exclusive_reply_queues', 'exclusive_queues'],
    inSnapshot({
      queues: [queue('jobs', 5), ownQueue('amq.gen-replies', 0), ownQueue('news', 1)],
      clients: [
        connect('caller', { consumes: 'amq.gen-replies', publishes: 5 }),
        connect('reader', { consumes: 'news' }),
        connect('server', { publishes: 5 }),
      ],
    }),
  ],
];
