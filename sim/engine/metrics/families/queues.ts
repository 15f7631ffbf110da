/** Metrics of queues. Only the node of a queue's leader has them, so they vanish with this node. */
import { toPlainName, getVhost } from '../../../world/records/resource-name.ts';
import { queueTypes, toReportedType } from '../../../world/records/queue-types.ts';
import { family, type MetricFamily } from '../family.ts';
import type { Labels } from '../sample.ts';

export function buildQueueLabels(queue: string): Labels {
  return { vhost: getVhost(queue), queue: toPlainName(queue) };
}

export const familiesOfQueues: readonly MetricFamily[] = [
  family({
    name: 'queue_coarse_metrics',
    rows: (node) => node.queues,
    labels: ({ record }) => buildQueueLabels(record.name),
    metrics: [
      ['queue_messages_ready', 'gauge', ({ ready }) => ready],
      ['queue_messages_unacked', 'gauge', ({ unacknowledged }) => unacknowledged],
      ['queue_messages', 'gauge', ({ messages }) => messages],
      ['queue_process_reductions_total', 'counter', null],
    ],
  }),
  family({
    name: 'queue_consumer_count',
    rows: (node) => node.queues,
    labels: ({ record }) => buildQueueLabels(record.name),
    at: ['detailed'],
    metrics: [['queue_consumers', 'gauge', ({ consumers }) => consumers]],
  }),
  family({
    name: 'queue_metrics',
    rows: (node) => node.queues,
    labels: ({ record }) => buildQueueLabels(record.name),
    metrics: [
      ['queue_consumers', 'gauge', ({ consumers }) => consumers],
      ['queue_consumer_capacity', 'gauge', null, { at: ['per-object', 'detailed'] }],
      ['queue_consumer_utilisation', 'gauge', null],
      ['queue_process_memory_bytes', 'gauge', null],
      ['queue_messages_ram', 'gauge', null],
      ['queue_messages_ram_bytes', 'gauge', null],
      ['queue_messages_ready_ram', 'gauge', null],
      ['queue_messages_unacked_ram', 'gauge', null],
      ['queue_messages_persistent', 'gauge', null],
      ['queue_messages_persistent_bytes', 'gauge', null, { at: ['per-object', 'detailed'] }],
      ['queue_messages_bytes', 'gauge', null],
      ['queue_messages_ready_bytes', 'gauge', null],
      ['queue_messages_unacked_bytes', 'gauge', null],
      ['queue_messages_paged_out', 'gauge', null, { in: 'paged_out' }],
      ['queue_messages_paged_out_bytes', 'gauge', null, { in: 'paged_out' }],
      ['queue_head_message_timestamp', 'gauge', null, { at: ['per-object', 'detailed'] }],
      ['queue_disk_reads_total', 'counter', null],
      ['queue_disk_writes_total', 'counter', null],
      ['stream_segments', 'counter', null, { in: 'stream_segments' }],
    ],
  }),
  family({
    name: 'queue_info',
    rows: (node) => node.memberships,
    labels: ({ record, membership }) => ({
      ...buildQueueLabels(record.name),
      queue_type: queueTypes[toReportedType(record.type)].module,
      membership,
    }),
    in: 'queue_info',
    at: ['per-object', 'detailed'],
    metrics: [['queue_info', 'gauge', () => 1]],
  }),
];
