/** The keys of an RPC client or server. */
import * as z from 'zod';
import {
  findLongestRpcTimeout,
  isConsumer,
  isWritten,
  overloadsServers,
} from '../../settings/alternatives.ts';
import { fact, IN_CLIENT, IN_CLIENT_CODE, setting } from '../../settings/setting.ts';
import { concurrency, concurrencySetting } from '../application.ts';
import { count, duration, flag, name, rate, share, size, timeOrNever } from '../../values/values.ts';
import { client, prefetch } from './client.ts';

export const rpc = z.strictObject({
  role: fact(
    z
      .enum(['client', 'server'])
      .default('client')
      .describe('whether the application is the RPC client or the server'),
  ),
  queue: fact(name.describe('the request queue')),
  ...client,
  rate: fact(
    rate.optional().describe('the request rate; by default, each call waits for the previous one to finish'),
  ),
  messages: fact(count(1).optional().describe('the number of calls; unlimited by default')),
  timeout: setting(
    timeOrNever.optional().describe('how long the client waits for a reply; indefinitely by default'),
    {
      ...IN_CLIENT,
      values: (context) => (isConsumer(context) || isWritten(context) ? [] : ['30s']),
      scale: 'up',
      ceiling: findLongestRpcTimeout,
      applies: (context) => !overloadsServers(context),
      advice: 'let {name} wait {value} for a reply',
    },
  ),
  direct_reply_to: setting(
    flag(
      false,
      'client only: uses direct reply-to (`amq.rabbitmq.reply-to`) instead of a reply queue; modelled for RabbitMQ 4.2 and later, with Khepri',
    ),
    { ...IN_CLIENT_CODE, values: [false] },
  ),
  body: fact(size.default(100).describe('the message size')),
  confirms: setting(
    flag(false, 'server only: whether to acknowledge a request only after the reply is confirmed'),
    {
      ...IN_CLIENT_CODE,
      values: [true],
      applies: isConsumer,
      advice: 'let {name} wait for the confirm of each reply before acknowledging',
    },
  ),
  prefetch: setting(prefetch.describe('server only: the maximum number of unacknowledged requests'), {
    ...IN_CLIENT,
    values: [10, 1],
    scale: 'up',
    advice: 'give {name} a prefetch of {value}',
    applies: isConsumer,
  }),
  processing_time: fact(duration.optional().describe('server only: how long it takes to process a request')),
  concurrency: setting(
    concurrency.describe('server only: the number of requests that are handled at once, or `unlimited`'),
    concurrencySetting,
  ),
  poison: fact(
    share
      .optional()
      .describe('server only: the percentage of requests that always fail, and are rejected without a reply'),
  ),
});
