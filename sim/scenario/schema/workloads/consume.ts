/** The keys of a consumer. */
import * as z from 'zod';
import type { DataMap } from '../../text/document.ts';
import { isLeftToCode } from '../../frameworks/frameworks.ts';
import {
  canFail,
  isNackEquivalent,
  listPrefetches,
  polls,
  listRequeueValues,
  listUnboundKeys,
  readsStream,
  sendsNacks,
} from '../../settings/alternatives.ts';
import { consumerArgumentSettings } from '../../settings/queue-keys.ts';
import {
  fact,
  IN_CLIENT,
  IN_CLIENT_CODE,
  IN_DECLARATION,
  setting,
  settingsTable,
  UNSET,
  type Setting,
} from '../../settings/setting.ts';
import { application, frameworkSettings } from '../application.ts';
import {
  count,
  duration,
  fieldTable,
  flag,
  size,
  name,
  oneOrMore,
  positiveTime,
  share,
  shortText,
} from '../../values/values.ts';
import { adviseWatchdog, client, ownQueue, prefetch } from './client.ts';
import { protocolConsumer } from './protocol.ts';

const table = fieldTable.default({});

const QUEUE = 'the queue to consume from; a list creates one consumer per queue, all on the same channel';

const ACK_MODES = ['manual', 'early', 'auto', 'never'] as const;
const ACK =
  'the acknowledgement mode: manual after processing, manual when processing starts (`early`), automatic on delivery (`auto`), or never';
const ackSetting: Setting = {
  ...IN_CLIENT_CODE,
  values: ['manual'],
  applies: isLeftToCode,
  advice: (context) =>
    canFail(context)
      ? 'let {name} acknowledge a message only after its handler has succeeded'
      : 'let {name} acknowledge each message after processing it',
};

export const consumer = {
  queue: fact(oneOrMore(name).describe(QUEUE)),
  ...client,
  settings: frameworkSettings,
  prefetch: setting(
    prefetch.meta({
      description:
        'the maximum number of unacknowledged deliveries; 0 means unlimited (2,000 for a quorum queue). Defaults to 250 for spring',
      default: 0,
    }),
    {
      ...IN_CLIENT,
      // The guide to acknowledgements: more than 300 gains no throughput, and 0 is no limit at all.
      recommended: { min: 1, max: 300 },
      values: listPrefetches,
      scale: 'up',
      // The broker ignores the prefetch of a consumer with automatic acknowledgements, and for `basic.get`.
      applies: (context) => isLeftToCode(context) && context.siblings['ack'] !== 'auto' && !polls(context),
      advice: 'give {name} a prefetch of {value}',
    },
  ),
  global_prefetch: setting(
    count(1, 65_535)
      .optional()
      .describe('a prefetch limit shared by all consumers on the channel (`basic.qos` with `global`)'),
    { ...IN_CLIENT, values: [UNSET], scale: 'up' },
  ),
  ack: setting(z.enum(ACK_MODES).optional().meta({ description: ACK, default: 'manual' }), ackSetting),
  processing_time: fact(
    duration.default({ kind: 'fixed', us: 0 }).describe('how long the consumer takes to process a message'),
  ),
  fail: fact(
    share
      .default(0)
      .describe(
        'the percentage of deliveries that fail. It is drawn for each delivery, so a redelivered message may succeed, except with `refuse_with: crash`',
      ),
  ),
  poison: fact(
    share
      .optional()
      .describe(
        'the percentage of messages that always fail: on every delivery, at every client of the workload, and after dead-lettering or republishing',
      ),
  ),
  fail_first: fact(
    count(1)
      .optional()
      .describe(
        'how many times the consumer rejects each message before processing it successfully, in addition to `fail`',
      ),
  ),
  requeue: setting(
    z.boolean().optional().meta({
      description: 'whether rejected messages are requeued; defaults to `true` for spring, pika and STOMP',
      default: false,
    }),
    {
      ...IN_CLIENT,
      values: listRequeueValues,
      applies: (context) => isLeftToCode(context) && canFail(context),
      needs: ({ siblings }): DataMap =>
        siblings['refuse_with'] === 'nothing' || siblings['refuse_with'] === 'ack'
          ? { refuse_with: 'reject' }
          : {},
      drawback: { true: 'a message that keeps failing is redelivered in a tight loop' },
      advice: {
        true: 'let {name} requeue failed messages',
        false: 'let {name} reject failed messages without requeueing',
      },
    },
  ),
  refuse_with: setting(
    z.enum(['reject', 'nack', 'ack', 'nothing', 'crash']).optional().meta({
      description:
        'how the consumer fails a message. `ack` drops it, `nothing` leaves it unacknowledged, and `crash` restarts the consumer after `reconnect`. The default for spring is `nack`. On RabbitMQ 4.3, quorum queues count only `reject` as a failed delivery. With `ack: auto`, a failed message is lost',
      default: 'reject',
    }),
    {
      ...IN_CLIENT_CODE,
      values: ['reject'],
      // A crash describes the workload: no code can catch a process that runs out of memory.
      applies: (context) =>
        isLeftToCode(context) && canFail(context) && context.value !== 'crash' && !isNackEquivalent(context),
      advice: (context) =>
        sendsNacks(context)
          ? 'let {name} use basic.reject instead of basic.nack'
          : 'let {name} reject each message on which its handler fails',
    },
  ),
  arguments: settingsTable(
    table.describe('consumer arguments, such as `x-priority`'),
    consumerArgumentSettings,
  ),
  exclusive: setting(flag(false, 'whether the client requests exclusive access to the queue'), {
    ...IN_CLIENT,
    values: [false],
    advice: 'let {name} consume without exclusive access',
  }),
  declare: ownQueue.optional().describe('declares the queues every time the client connects'),
  bind: z
    .array(
      z.strictObject({
        exchange: fact(name.clone()),
        routing_key: setting(shortText.default(''), { ...IN_DECLARATION, values: listUnboundKeys }),
        arguments: fact(table),
      }),
    )
    .optional()
    .describe('bindings for the declared queue, each with `exchange`, `routing_key` and `arguments`'),
  dedupe: setting(
    z
      .union([z.boolean(), z.enum(['shared', 'by_flag'])])
      .default(false)
      .describe(
        "`shared` stores each message ID for all of the queue's consumers, in one transaction with the handler's effect. That survives a crash and holds when two copies run at once. `true` only discards what this consumer has already finished; `by_flag` discards every redelivered message, processed or not",
      ),
    {
      ...IN_CLIENT_CODE,
      values: ['shared'],
      advice: 'let {name} deduplicate by message ID in a shared store',
      drawback: "the message ID and the handler's effect must be stored in one transaction",
      label: { '*': 'deduplication' },
    },
  ),
  resubscribe: setting(
    z
      .union([z.boolean(), z.literal('never')])
      .optional()
      .meta({
        description:
          'whether the consumer resubscribes after the broker cancels it; defaults to `false` for java, dotnet and bunny. With `never`, it does not subscribe on a new connection or channel either',
        default: true,
      }),
    {
      ...IN_CLIENT_CODE,
      values: [true],
      applies: isLeftToCode,
      advice: ({ value }) =>
        `let {name} resubscribe after a cancellation${value === 'never' ? ' or a reconnect' : ''}`,
    },
  ),
  max_body: fact(
    size
      .optional()
      .describe(
        'the largest message body that the client library accepts; a larger delivery closes the connection. Defaults to 64 MiB for the Java and .NET clients and their frameworks, and otherwise to no limit',
      ),
  ),
  consumer_cancel_notify: setting(
    flag(
      true,
      'whether the client supports consumer cancel notifications. If `false`, it is not notified, or its channel is closed',
    ),
    { ...IN_CLIENT, values: [true], advice: 'let {name} accept consumer cancel notifications' },
  ),
  track_offset: setting(
    flag(
      false,
      'for streams: resumes at the first message that the consumer has not settled; otherwise the consumer restarts from `x-stream-offset`',
    ),
    {
      ...IN_CLIENT_CODE,
      values: [true],
      applies: readsStream,
      advice: 'let {name} resume from the last stream offset',
    },
  ),
  acks_on_new_channel: setting(
    flag(
      false,
      'models a bug in some libraries: deliveries from a closed channel are acknowledged on its replacement. The broker either closes that channel (406) or applies the acknowledgement to a different message',
    ),
    {
      ...IN_CLIENT_CODE,
      values: [false],
      advice: 'let {name} acknowledge only on the channel of the delivery',
    },
  ),
  watchdog: setting(
    positiveTime
      .optional()
      .describe(
        'reconnects to the next address of `via` after this long without a delivery; by default, the client waits indefinitely',
      ),
    {
      ...IN_CLIENT_CODE,
      values: ['10s'],
      scale: 'up',
      applies: isLeftToCode,
      advice: (context) => adviseWatchdog(context, 'a delivery'),
      label: { '*': 'consumer watchdog' },
    },
  ),
};

export const consume = z.strictObject({
  ...consumer,
  queue: fact(oneOrMore(name).optional().describe(`${QUEUE}. Required unless there is a \`protocol\``)),
  ack: setting(
    z
      .enum([...ACK_MODES, 'client', 'client-individual'])
      .optional()
      .meta({
        description: `${ACK}. STOMP has \`auto\`, which is its default, \`client\` (cumulative) and \`client-individual\``,
        default: 'manual',
      }),
    {
      ...ackSetting,
      // STOMP acknowledges automatically even if the key is left out.
      standsFor: ['ack'],
      values: ({ siblings }) => {
        if (siblings['protocol'] === 'stomp') return ['client-individual'];
        return siblings['ack'] === undefined ? [] : ['manual'];
      },
    },
  ),
  ...application,
  ...protocolConsumer,
});
