/** The keys of a client that only polls. */
import * as z from 'zod';
import { fact, IN_CLIENT, IN_CLIENT_CODE, setting } from '../../settings/setting.ts';
import { name, positiveTime } from '../../values/values.ts';
import { client } from './client.ts';

const ack = z.enum(['manual', 'auto', 'never']).default('manual');

export const get = z.strictObject({
  queue: fact(name.describe('the queue to poll')),
  ...client,
  every: setting(positiveTime.describe('the interval between polls'), {
    ...IN_CLIENT,
    values: [],
    scale: 'down',
    advice: 'let {name} poll every {value}',
  }),
  ack: setting(ack.describe('the acknowledgement mode: manual, automatic on delivery (`auto`), or never'), {
    ...IN_CLIENT_CODE,
    values: ['manual'],
    advice: 'let {name} acknowledge each message after processing it',
  }),
});
