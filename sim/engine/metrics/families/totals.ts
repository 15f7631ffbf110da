/** Totals of a node since its application started, for each protocol and type of queue (`rabbit_global_counters`). */
import type {
  DeadLetterStrategy,
  DeliveryCounts,
  NodeCounters,
  PublishTotals,
} from '../../../rabbitmq/broker/counters.ts';
import {
  DeliveryCounts as NoDeliveries,
  PublishTotals as NoPublishes,
  SIZES,
} from '../../../rabbitmq/broker/counters.ts';
import { queueTypes, type QueueTypeName } from '../../../world/records/queue-types.ts';
import { family, type MetricFamily } from '../family.ts';
import type { ScrapedNode } from '../scraped-node.ts';

const TYPES = Object.keys(queueTypes) as QueueTypeName[];
const OF_AMQP_1: { readonly published: PublishTotals; readonly delivered: DeliveryCounts } = {
  published: new NoPublishes(),
  delivered: new NoDeliveries(),
};

/** The protocols that a node counts from its start. Nobody speaks AMQP 1.0 with a simulated node. */
function listProtocols({ node }: ScrapedNode): readonly string[] {
  return node.settings.version.metrics.includes('amqp10') ? ['amqp091', 'amqp10'] : ['amqp091'];
}

interface Size {
  readonly protocol: string;
  readonly le: string;
  readonly count: number;
}

function listSizeBuckets(node: ScrapedNode): readonly Size[] {
  const { sizes } = node.counters;
  return listProtocols(node).flatMap((protocol) => {
    let count = 0;
    return [...SIZES, Infinity].map((limit) => {
      if (protocol === 'amqp091') count += sizes.get(limit) ?? 0;
      return { protocol, le: limit === Infinity ? '+Inf' : String(limit), count };
    });
  });
}

/** The strategies of each queue type that can have dead letters. */
const STRATEGIES: readonly (readonly [QueueTypeName, DeadLetterStrategy])[] = [
  ['classic', 'disabled'],
  ['classic', 'at_most_once'],
  ['quorum', 'disabled'],
  ['quorum', 'at_most_once'],
  ['quorum', 'at_least_once'],
];

interface Dead {
  readonly type: QueueTypeName;
  readonly strategy: DeadLetterStrategy;
  readonly counters: NodeCounters;
}

function dead({ type, strategy, counters }: Dead, reason: string): number {
  return counters.dead.get(`${type} ${strategy} ${reason}`) ?? 0;
}

export const familiesOfTotals: readonly MetricFamily[] = [
  family({
    rows: (node) =>
      listProtocols(node).map((protocol) => ({
        protocol,
        published: protocol === 'amqp091' ? node.counters.published : OF_AMQP_1.published,
        consumers: protocol === 'amqp091' ? node.consumers : 0,
      })),
    labels: ({ protocol }) => ({ protocol }),
    isNeverSummed: true,
    metrics: [
      ['global_messages_received_total', 'counter', ({ published }) => published.received],
      ['global_messages_received_confirm_total', 'counter', ({ published }) => published.receivedForConfirm],
      ['global_messages_routed_total', 'counter', ({ published }) => published.routed],
      ['global_messages_unroutable_dropped_total', 'counter', ({ published }) => published.dropped],
      ['global_messages_unroutable_returned_total', 'counter', ({ published }) => published.returned],
      ['global_messages_confirmed_total', 'counter', ({ published }) => published.confirmed],
      ['global_publishers', 'gauge', ({ published }) => published.publishers],
      ['global_consumers', 'gauge', ({ consumers }) => consumers],
    ],
  }),
  family({
    rows: (node) =>
      listProtocols(node).flatMap((protocol) =>
        TYPES.map((type) => ({
          protocol,
          type,
          counts: protocol === 'amqp091' ? node.counters.getTypeCounts(type) : OF_AMQP_1.delivered,
        })),
      ),
    labels: ({ protocol, type }) => ({ protocol, queue_type: queueTypes[type].module }),
    isNeverSummed: true,
    metrics: [
      [
        'global_messages_delivered_total',
        'counter',
        ({ counts }) =>
          counts.deliveredManual + counts.deliveredAutomatic + counts.getManual + counts.getAutomatic,
      ],
      [
        'global_messages_delivered_consume_manual_ack_total',
        'counter',
        ({ counts }) => counts.deliveredManual,
      ],
      [
        'global_messages_delivered_consume_auto_ack_total',
        'counter',
        ({ counts }) => counts.deliveredAutomatic,
      ],
      ['global_messages_delivered_get_manual_ack_total', 'counter', ({ counts }) => counts.getManual],
      ['global_messages_delivered_get_auto_ack_total', 'counter', ({ counts }) => counts.getAutomatic],
      ['global_messages_get_empty_total', 'counter', ({ counts }) => counts.getEmpty],
      ['global_messages_redelivered_total', 'counter', ({ counts }) => counts.redelivered],
      ['global_messages_acknowledged_total', 'counter', ({ counts }) => counts.acknowledged],
    ],
  }),
  family({
    rows: ({ counters }) => STRATEGIES.map(([type, strategy]): Dead => ({ type, strategy, counters })),
    labels: ({ type, strategy }) => ({
      queue_type: queueTypes[type].module,
      dead_letter_strategy: strategy,
    }),
    isNeverSummed: true,
    metrics: [
      ['global_messages_dead_lettered_expired_total', 'counter', (row) => dead(row, 'expired')],
      ['global_messages_dead_lettered_rejected_total', 'counter', (row) => dead(row, 'rejected')],
      [
        'global_messages_dead_lettered_maxlen_total',
        'counter',
        (row) => (row.strategy === 'at_least_once' ? null : dead(row, 'maxlen')),
      ],
      [
        'global_messages_dead_lettered_confirmed_total',
        'counter',
        (row) => (row.strategy === 'at_least_once' ? dead(row, 'confirmed') : null),
      ],
      [
        'global_messages_dead_lettered_delivery_limit_total',
        'counter',
        (row) => (row.type === 'quorum' ? dead(row, 'delivery_limit') : null),
      ],
    ],
  }),
  family({
    in: 'message_sizes',
    rows: listSizeBuckets,
    labels: ({ protocol, le }) => ({ protocol, le }),
    isNeverSummed: true,
    metrics: [['message_size_bytes_bucket', 'histogram', ({ count }) => count]],
  }),
  family({
    in: 'message_sizes',
    rows: (node) => {
      const { published, sizeSum } = node.counters;
      return listProtocols(node).map((protocol) =>
        protocol === 'amqp091'
          ? { protocol, count: published.received, sizeSum }
          : { protocol, count: 0, sizeSum: 0 },
      );
    },
    labels: ({ protocol }) => ({ protocol }),
    isNeverSummed: true,
    metrics: [
      ['message_size_bytes_count', 'histogram', ({ count }) => count],
      ['message_size_bytes_sum', 'histogram', ({ sizeSum }) => sizeSum],
    ],
  }),
];
