/** The keys of a client that creates queue churn. */
import * as z from 'zod';
import { fact } from '../../settings/setting.ts';
import { rate } from '../../values/values.ts';
import { client } from './client.ts';

export const declare = z.strictObject({
  ...client,
  rate: fact(rate.describe('the rate at which the client declares, binds and deletes queues')),
});
