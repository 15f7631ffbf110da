/** Metrics of connections and channels, of publishes and of deliveries. Those of a channel begin at 0. */
import { toPlainName, getVhost } from '../../../world/records/resource-name.ts';
import type { DeliveryCounts, ExchangeCounts } from '../../../rabbitmq/broker/counters.ts';
import { family, type MetricFamily, type Metric } from '../family.ts';
import type { Labels } from '../sample.ts';
import { buildQueueLabels } from './queues.ts';

function buildExchangeLabels(exchange: string): Labels {
  return { vhost: getVhost(exchange), exchange: toPlainName(exchange) };
}

/** The metrics of publishes to an exchange. `of` is the object whose name they carry. */
function publishes(of: 'channel' | 'exchange'): readonly Metric<{ readonly counts: ExchangeCounts }>[] {
  return [
    [`${of}_messages_published_total`, 'counter', ({ counts }) => counts.published],
    [`${of}_messages_confirmed_total`, 'counter', ({ counts }) => counts.confirmed],
    [`${of}_messages_unroutable_returned_total`, 'counter', ({ counts }) => counts.returned],
    [`${of}_messages_unroutable_dropped_total`, 'counter', ({ counts }) => counts.dropped],
  ];
}

/** The metrics of deliveries from a queue. */
function deliveries(of: 'channel' | 'queue'): readonly Metric<{ readonly counts: DeliveryCounts }>[] {
  return [
    [`${of}_get_ack_total`, 'counter', ({ counts }) => counts.getManual],
    [`${of}_get_total`, 'counter', ({ counts }) => counts.getAutomatic],
    [`${of}_messages_delivered_ack_total`, 'counter', ({ counts }) => counts.deliveredManual],
    [`${of}_messages_delivered_total`, 'counter', ({ counts }) => counts.deliveredAutomatic],
    [`${of}_messages_redelivered_total`, 'counter', ({ counts }) => counts.redelivered],
    [`${of}_messages_acked_total`, 'counter', ({ counts }) => counts.acknowledged],
    [`${of}_get_empty_total`, 'counter', ({ counts }) => counts.getEmpty],
  ];
}

export const familiesOfTraffic: readonly MetricFamily[] = [
  family({
    name: 'connection_coarse_metrics',
    rows: (node) => node.connections,
    labels: (connection) => ({ channel: formatPid(connection) }),
    metrics: [
      ['connection_incoming_bytes_total', 'counter', null],
      ['connection_outgoing_bytes_total', 'counter', null],
      ['connection_process_reductions_total', 'counter', null],
    ],
  }),
  family({
    name: 'connection_metrics',
    rows: (node) => node.connections,
    labels: (connection) => ({ channel: formatPid(connection) }),
    metrics: [
      ['connection_incoming_packets_total', 'counter', null],
      ['connection_outgoing_packets_total', 'counter', null],
      ['connection_pending_packets', 'gauge', null],
      ['connection_channels', 'gauge', ({ channelCount }) => channelCount],
    ],
  }),
  family({
    name: 'channel_metrics',
    rows: (node) => node.channels,
    labels: (channel) => ({ channel: formatPid(channel) }),
    metrics: [
      ['channel_consumers', 'gauge', ({ consumers }) => consumers.size],
      ['channel_messages_unacked', 'gauge', ({ delivering }) => delivering.unacked.size],
      ['channel_messages_unconfirmed', 'gauge', ({ publishing }) => publishing.confirms.unconfirmed],
      ['channel_messages_uncommitted', 'gauge', null],
      ['channel_acks_uncommitted', 'gauge', null],
      ['consumer_prefetch', 'gauge', ({ prefetch }) => prefetch],
      ['channel_prefetch', 'gauge', null],
    ],
  }),
  family({
    name: 'channel_process_metrics',
    rows: (node) => node.channels,
    labels: (channel) => ({ channel: formatPid(channel) }),
    metrics: [['channel_process_reductions_total', 'counter', null]],
  }),
  family({
    name: 'channel_exchange_metrics',
    rows: (node) =>
      node.channels.flatMap((channel) =>
        [...channel.counters!.traffic.exchanges].map(([exchange, counts]) => ({ channel, exchange, counts })),
      ),
    labels: ({ channel, exchange }) => ({ channel: formatPid(channel), ...buildExchangeLabels(exchange) }),
    metrics: publishes('channel'),
  }),
  family({
    name: 'channel_queue_metrics',
    rows: (node) =>
      node.channels.flatMap((channel) =>
        [...channel.counters!.traffic.queues].map(([queue, counts]) => ({ channel, queue, counts })),
      ),
    labels: ({ channel, queue }) => ({ channel: formatPid(channel), ...buildQueueLabels(queue) }),
    metrics: deliveries('channel'),
  }),
  family({
    name: 'channel_queue_exchange_metrics',
    rows: (node) =>
      node.channels.flatMap((channel) =>
        [...channel.counters!.traffic.routes.values()].map((route) => ({ channel, route })),
      ),
    labels: ({ channel, route }) => ({
      channel: formatPid(channel),
      queue_vhost: getVhost(route.queue),
      queue: toPlainName(route.queue),
      exchange_vhost: getVhost(route.exchange),
      exchange: toPlainName(route.exchange),
    }),
    metrics: [['queue_messages_published_total', 'counter', ({ route }) => route.published]],
  }),
  family({
    name: 'exchange_metrics',
    in: 'traffic_of_queues',
    rows: ({ counters }) => [...counters.traffic.exchanges].map(([name, counts]) => ({ name, counts })),
    labels: ({ name }) => buildExchangeLabels(name),
    metrics: publishes('exchange'),
  }),
  family({
    name: 'queue_delivery_metrics',
    in: 'traffic_of_queues',
    rows: ({ counters }) => [...counters.traffic.queues].map(([name, counts]) => ({ name, counts })),
    labels: ({ name }) => buildQueueLabels(name),
    metrics: deliveries('queue'),
  }),
  family({
    name: 'queue_exchange_metrics',
    in: 'traffic_of_queues',
    rows: ({ counters }) => [...counters.traffic.routes.values()],
    labels: ({ exchange, queue }) => ({ ...buildExchangeLabels(exchange), queue: toPlainName(queue) }),
    metrics: [['queue_exchange_messages_published_total', 'counter', ({ published }) => published]],
  }),
  family({
    name: 'stream_consumer_metrics',
    in: 'traffic_of_queues',
    rows: () => [],
    metrics: [['stream_consumer_max_offset_lag', 'gauge', null]],
  }),
];

/** The name of a process in metrics: its number on the node. */
function formatPid({ execution }: { readonly execution: { readonly id: number } }): string {
  return `<0.${execution.id}.0>`;
}
