/** Metrics of a node itself: its clients in numbers, its alarms, its peers and its machine. */
import { rabbitRoute } from '../../../rabbitmq/broker/routing/binding.ts';
import { rabbitExchange } from '../../../rabbitmq/broker/routing/exchange.ts';
import { listVhosts } from '../../../rabbitmq/broker/access/virtual-hosts.ts';
import { listRecords } from '../../../rabbitmq/metadata/database.ts';
import { toPlainName, getVhost } from '../../../world/records/resource-name.ts';
import { family, notModelled, type MetricFamily, type MetricAvailability } from '../family.ts';
import type { Labels } from '../sample.ts';
import type { ScrapedNode } from '../scraped-node.ts';
import { SECOND_US } from '../../../time.ts';

const itself = (node: ScrapedNode): readonly ScrapedNode[] => [node];

function listExchanges({
  application,
}: ScrapedNode): readonly { readonly labels: Labels; readonly bindings: number }[] {
  const { database } = application.context;
  const routes = listRecords(database, rabbitRoute);
  return listRecords(database, rabbitExchange)
    .filter(({ name, internal }) => toPlainName(name) !== '' && !internal)
    .map(({ name, type }) => ({
      labels: { vhost: getVhost(name), exchange: toPlainName(name), type },
      bindings: routes.filter(({ source }) => source === name).length,
    }));
}

/** States of a connection between two Erlang VMs. */
const LINK_PENDING = 1;
const LINK_UP = 3;

export const familiesOfNode: readonly MetricFamily[] = [
  family({
    rows: itself,
    metrics: [
      ['connections', 'gauge', ({ connections }) => connections.length],
      ['channels', 'gauge', ({ channels }) => channels.length],
      ['consumers', 'gauge', ({ reportedConsumers }) => reportedConsumers],
      ['queues', 'gauge', ({ queues }) => queues.length],
    ],
  }),
  family({
    name: 'connection_churn_metrics',
    rows: ({ counters }) => [counters],
    metrics: [
      ['connections_opened_total', 'counter', ({ connectionsOpened }) => connectionsOpened],
      ['connections_closed_total', 'counter', ({ connectionsClosed }) => connectionsClosed],
      ['channels_opened_total', 'counter', ({ channelsOpened }) => channelsOpened],
      ['channels_closed_total', 'counter', ({ channelsClosed }) => channelsClosed],
      ['queues_declared_total', 'counter', ({ queuesDeclared }) => queuesDeclared],
      ['queues_created_total', 'counter', ({ queuesCreated }) => queuesCreated],
      ['queues_deleted_total', 'counter', ({ queuesDeleted }) => queuesDeleted],
    ],
  }),
  family({
    name: 'auth_attempt_metrics',
    rows: ({ counters }) => (counters.loginsAccepted + counters.loginsRefused === 0 ? [] : [counters]),
    labels: () => ({ protocol: 'amqp091' }),
    isNeverSummed: true,
    metrics: [
      ['auth_attempts_total', 'counter', (counters) => counters.loginsAccepted + counters.loginsRefused],
      ['auth_attempts_succeeded_total', 'counter', ({ loginsAccepted }) => loginsAccepted],
      ['auth_attempts_failed_total', 'counter', ({ loginsRefused }) => loginsRefused],
    ],
  }),
  ...warnings({ at: ['aggregated'] }),
  ...warnings({ at: ['per-object'], in: 'warnings_per_object' }),
  family({
    prefix: 'erlang_vm_dist_',
    rows: listLinks,
    labels: ({ peer }) => ({ peer: `rabbit@${peer}` }),
    isNeverSummed: true,
    // A peer to which the node neither has a connection nor tries to connect has no line.
    metrics: [
      ['node_state', 'gauge', ({ state }) => state],
      ...notModelled(
        'gauge',
        'node_queue_size_bytes port_input_bytes port_memory_bytes port_output_bytes port_queue_size_bytes',
        'proc_heap_size_words proc_memory_bytes proc_message_queue_len proc_min_bin_vheap_size_words',
        'proc_min_heap_size_words proc_reductions proc_stack_size_words proc_status proc_total_heap_size_words',
        'recv_avg_bytes recv_bytes recv_cnt recv_dvi_bytes recv_max_bytes',
        'send_avg_bytes send_bytes send_cnt send_max_bytes send_pend_bytes',
      ),
    ],
  }),
  family({
    name: 'node_coarse_metrics',
    rows: itself,
    metrics: [
      ['process_open_fds', 'gauge', null],
      ['process_open_tcp_sockets', 'gauge', null, { in: 'sockets' }],
      ['process_resident_memory_bytes', 'gauge', ({ node }) => node.resources.usedMemoryBytes],
      ['disk_space_available_bytes', 'gauge', ({ node }) => node.resources.freeDiskBytes],
      ['erlang_processes_used', 'gauge', null],
      ['erlang_gc_runs_total', 'counter', null],
      ['erlang_gc_reclaimed_bytes_total', 'counter', null],
      ['erlang_scheduler_context_switches_total', 'counter', null],
    ],
  }),
  family({
    name: 'node_metrics',
    rows: itself,
    metrics: [
      ['process_max_fds', 'gauge', null],
      ['process_max_tcp_sockets', 'gauge', null, { in: 'sockets' }],
      [
        'resident_memory_limit_bytes',
        'gauge',
        ({ application }) => application.resourceMonitors.memoryLimitBytes,
      ],
      [
        'disk_space_available_limit_bytes',
        'gauge',
        ({ application }) => application.resourceMonitors.diskLimitBytes,
      ],
      ['erlang_processes_limit', 'gauge', null],
      ['erlang_scheduler_run_queue', 'gauge', null],
      ['erlang_net_ticktime_seconds', 'gauge', ({ node }) => node.settings.netTicktimeUs / SECOND_US],
      [
        'erlang_uptime_seconds',
        'gauge',
        ({ vm }) => Math.floor((vm.simulation.nowUs - vm.startedUs) / 1_000) / 1_000,
      ],
    ],
  }),
  family({
    name: 'node_persister_metrics',
    rows: itself,
    metrics: notModelled(
      'counter',
      'io_read_ops_total io_read_bytes_total io_write_ops_total io_write_bytes_total io_sync_ops_total',
      'io_seek_ops_total io_reopen_ops_total schema_db_ram_tx_total schema_db_disk_tx_total',
      'msg_store_read_total msg_store_write_total queue_index_read_ops_total queue_index_write_ops_total',
      'io_read_time_seconds_total io_write_time_seconds_total io_sync_time_seconds_total',
      'io_seek_time_seconds_total',
    ),
  }),
  family({
    prefix: '',
    rows: itself,
    metrics: [['process_start_time_seconds', 'gauge', null]],
  }),
  family({
    name: 'vhost_status',
    prefix: 'rabbitmq_cluster_',
    at: ['detailed'],
    rows: ({ application }) => listVhosts(application.context.database),
    labels: (vhost) => ({ vhost }),
    metrics: [['vhost_status', 'gauge', () => 1]],
  }),
  family({
    name: 'exchange_bindings',
    prefix: 'rabbitmq_cluster_',
    at: ['detailed'],
    rows: listExchanges,
    labels: ({ labels }) => labels,
    metrics: [['exchange_bindings', 'gauge', ({ bindings }) => bindings]],
  }),
  family({
    name: 'exchange_names',
    prefix: 'rabbitmq_cluster_',
    at: ['detailed'],
    rows: listExchanges,
    labels: ({ labels }) => labels,
    metrics: [['exchange_name', 'gauge', () => 1]],
  }),
];

/** The connections to other VMs, and where the version shows them, the attempts to connect. */
function listLinks({ node, vm: { netKernel } }: ScrapedNode): readonly { peer: string; state: number }[] {
  const showsAttempts = node.settings.version.metrics.includes('pending_links');
  return [
    ...netKernel.connectedNodes().map((peer) => ({ peer, state: LINK_UP })),
    ...(showsAttempts ? netKernel.nodesBeingDialled() : []).map((peer) => ({ peer, state: LINK_PENDING })),
  ];
}

/** Alarms and lost peers. Older versions do not show them at `/metrics/per-object`. */
function warnings(place: MetricAvailability): readonly MetricFamily[] {
  return [
    family({
      ...place,
      rows: ({ application }) => [application.broker.alarms],
      metrics: [
        ['alarms_memory_used_watermark', 'untyped', (alarms) => (alarms.isSet('memory') ? 1 : 0)],
        ['alarms_free_disk_space_watermark', 'untyped', (alarms) => (alarms.isSet('disk') ? 1 : 0)],
        ['alarms_file_descriptor_limit', 'untyped', null, { in: 'file_alarm' }],
      ],
    }),
    family({
      ...place,
      rows: itself,
      metrics: [
        [
          'unreachable_cluster_peers_count',
          'gauge',
          ({ unreachablePeers }) => unreachablePeers.length,
          { in: 'unreachable_peers' },
        ],
      ],
    }),
  ];
}
