/** The keys of a publisher. */
import * as z from 'zod';
import { MESSAGE_HANDLING } from '../../../catalog/clients/message-handling.ts';
import { findFrameworkNeeds, isFrameworkName, isLeftToCode } from '../../frameworks/frameworks.ts';
import {
  fact,
  IN_CLIENT,
  IN_CLIENT_CODE,
  setting,
  type SettingContext,
  UNSET,
} from '../../settings/setting.ts';
import { frameworkSettings } from '../application.ts';
import {
  count,
  fieldTable,
  flag,
  oneOrMore,
  positiveTime,
  rate,
  share,
  shortText,
  size,
  time,
  timeOrNever,
} from '../../values/values.ts';
import { adviseWatchdog, client, hasNextNode, ownQueue } from './client.ts';
import { optionalFlag, protocolPublisher, requireConfirms, requireOutboxForMqtt } from './protocol.ts';

const transaction = z.union([
  count(1).transform((messages) => ({ messages, rollback: 0 })),
  z.strictObject({ messages: count(1), rollback: share.default(0) }),
]);

/** An application that republishes by itself awaits its own confirms, so it can also keep messages and time out. */
function awaitsOwnConfirms(context: SettingContext): boolean {
  return isLeftToCode({ ...context, key: 'republish_unconfirmed' });
}

function isRepublishingFramework(name: unknown): boolean {
  return isFrameworkName(name) && MESSAGE_HANDLING[name].unconfirmed.kind === 'republished';
}

export const publish = z.strictObject({
  exchange: fact(
    shortText.default('').describe('the exchange to publish to; an empty name means the default exchange'),
  ),
  routing_key: fact(
    oneOrMore(shortText).default(['']).describe('the routing key, or a list of keys to use in rotation'),
  ),
  declare: ownQueue
    .optional()
    .describe(
      'redeclares the queue named by the routing key before every publish; requires the default exchange',
    ),
  ...client,
  settings: frameworkSettings,
  stop: fact(
    positiveTime
      .optional()
      .describe(
        'when the client stops publishing; at the end of the run by default. Without `rate`, confirms or transactions, it also closes its connection at that time',
      ),
  ),
  rate: fact(
    rate
      .optional()
      .describe('the publishing rate; by default, all `messages` are published as fast as possible'),
  ),
  arrivals: fact(
    z
      .enum(['even', 'random'])
      .default('even')
      .describe(
        'how messages are spaced at that `rate`: evenly, or at random (a Poisson process), with the bursts and lulls of independent users',
      ),
  ),
  messages: fact(
    count(1)
      .optional()
      .describe('the number of messages to publish; at least one of `rate` and `messages` is required'),
  ),
  exit: fact(
    flag(
      false,
      'ends the process after the last of its `messages`, as a script does. It waits for its confirms or its commit, if it uses any, but does not close its connection',
    ),
  ),
  confirms: setting(optionalFlag(false, 'whether to use publisher confirms'), {
    ...IN_CLIENT_CODE,
    values: [true],
    applies: isLeftToCode,
    advice: 'let {name} use publisher confirms',
  }),
  persistent: setting(optionalFlag(true, 'whether messages are published as persistent'), {
    ...IN_CLIENT,
    values: [true],
    applies: isLeftToCode,
    advice: 'let {name} publish persistent messages',
  }),
  mandatory: setting(optionalFlag(false, 'whether unroutable messages are returned to the publisher'), {
    ...IN_CLIENT_CODE,
    values: [true],
    applies: isLeftToCode,
    advice: 'let {name} publish with the mandatory flag',
    drawback: 'the publisher must handle returned messages',
  }),
  body: fact(size.default(100).describe('the message size')),
  headers: fact(
    oneOrMore(fieldTable)
      .default([])
      .describe('the message headers, or a list of header maps to use in rotation'),
  ),
  expiration: setting(time.optional().describe('the per-message TTL'), {
    ...IN_CLIENT,
    values: [UNSET],
    scale: 'up',
  }),
  countdown: fact(
    positiveTime
      .optional()
      .describe(
        "delays each message by this time, like Celery's `countdown`: a consumer holds it unacknowledged until it is due, unless the publisher's framework uses a delay queue. It is added to the default of `settle`",
      ),
  ),
  priority: fact(
    oneOrMore(z.int().min(0).max(255))
      .default([])
      .describe('the message priority, from 0 to 255, or a list of priorities to use in rotation'),
  ),
  confirm_timeout: setting(timeOrNever.default(null).describe('how long the client waits for a confirm'), {
    ...IN_CLIENT_CODE,
    values: ['10s'],
    scale: 'up',
    needs: requireConfirms,
    applies: isLeftToCode,
    advice: 'let {name} wait {value} for {aConfirm}',
  }),
  republish_unconfirmed: setting(
    optionalFlag(
      false,
      'whether the application republishes unconfirmed messages, which includes nacked ones unless `republish_nacked` says otherwise',
    ),
    {
      ...IN_CLIENT_CODE,
      values: [true],
      needs: requireConfirms,
      applies: (context) => isLeftToCode(context) && context.siblings['buffer'] !== 'outbox',
      advice: 'let {name} republish unconfirmed messages',
      label: { '*': 'republishing' },
    },
  ),
  republish_nacked: setting(
    z
      .boolean()
      .optional()
      .describe(
        'whether the application republishes the messages that the broker nacks; by default, only with `republish_unconfirmed: true` or an outbox',
      ),
    {
      ...IN_CLIENT_CODE,
      values: [true],
      needs: requireConfirms,
      // Advice only changes this key if it is written, or if a framework republishes by itself. Otherwise it sets
      // `republish_unconfirmed`, which covers nacks.
      applies: ({ value, siblings }) =>
        value !== undefined ||
        (siblings['republish_unconfirmed'] === undefined &&
          siblings['buffer'] !== 'outbox' &&
          isRepublishingFramework(siblings['client'])),
      advice: 'let {name} republish nacked messages',
      label: { '*': 'republishing after nacks' },
    },
  ),
  buffer: setting(
    z
      .union([count(1), z.literal('outbox')])
      .optional()
      .describe(
        'keeps the messages that the client cannot send yet: at most this many in memory, or all in a durable `outbox`, which also republishes each message until it is confirmed',
      ),
    {
      ...IN_CLIENT_CODE,
      values: ['outbox'],
      needs: requireConfirms,
      applies: (context) => awaitsOwnConfirms(context) || isLeftToCode(context),
      advice: { outbox: 'let {name} keep each message in an outbox until it is {confirmed}' },
      label: { outbox: 'outbox' },
    },
  ),
  max_in_flight: setting(
    count(1).optional().describe('the maximum number of outstanding confirms; unlimited by default'),
    { ...IN_CLIENT, values: [], scale: 'up', drawbackIfRaised: 'a failure leaves more messages unconfirmed' },
  ),
  transaction: fact(
    transaction
      .optional()
      .describe(
        'publishes in transactions of this many messages; `{ messages: 10, rollback: 5% }` rolls some of them back',
      ),
  ),
  watchdog: setting(
    positiveTime
      .optional()
      .describe(
        'reconnects to the next address of `via` after waiting this long for a confirm; by default, the client waits indefinitely. With Spring Boot, `address-shuffle-mode` chooses the address',
      ),
    {
      ...IN_CLIENT_CODE,
      values: ['10s'],
      scale: 'up',
      needs: (context) => ({
        ...requireConfirms(context),
        ...requireOutboxForMqtt(context),
        ...(hasNextNode(context) && findFrameworkNeeds(context, 'nextNode')),
      }),
      applies: awaitsOwnConfirms,
      advice: (context) => adviseWatchdog(context, '{aConfirm}'),
      label: { '*': 'publisher watchdog' },
    },
  ),
  blocks_heartbeats: setting(
    z.boolean().optional().meta({
      description:
        'whether the client sends no heartbeats between two publishes; defaults to `true` for pika, celery and symfony',
      default: false,
    }),
    {
      ...IN_CLIENT_CODE,
      values: [false],
      applies: ({ value, siblings }) => value === true || siblings['client'] === 'pika',
      advice: 'let {name} send heartbeats while it waits for its next message',
    },
  ),
  trace: fact(flag(false, 'starts a new trace in the headers of each message, as Spring Cloud Sleuth does')),
  ...protocolPublisher,
});
