/** Schema of a scenario's clients. A workload has exactly one key of `kinds`, which decides its kind. */
import * as z from 'zod';
import { isConsumer } from '../../settings/alternatives.ts';
import { fact, setting } from '../../settings/setting.ts';
import { count, name } from '../../values/values.ts';
import { consume } from './consume.ts';
import { declare } from './declare.ts';
import { get } from './get.ts';
import { publish } from './publish.ts';
import { rpc } from './rpc.ts';
import { service } from './service.ts';

const kinds = {
  publish: publish.optional().describe('a publisher'),
  consume: consume.optional().describe('a consumer'),
  get: get.optional().describe('a consumer that polls with `basic.get`'),
  service: service
    .optional()
    .describe('a service that consumes messages and publishes one for each delivery'),
  rpc: rpc.optional().describe('an RPC client or server'),
  declare: declare
    .optional()
    .describe('an application that creates queue churn by repeatedly declaring, binding and deleting queues'),
};

/** The keys under which a written workload has the settings of its client, such as `publish`. */
export const workloadKinds = Object.keys(kinds) as (keyof typeof kinds)[];

export const workload = z.strictObject({
  name: fact(name.describe('the workload name, used in results, `expect` and `chaos`')),
  zone: fact(name.optional().describe('the zone with which these clients fail; none by default')),
  count: setting(
    count(1, 100_000, 'at most 100,000 clients are supported')
      .default(1)
      .describe(
        'the number of clients, named NAME.1, NAME.2 and so on; `{n}` in a name is replaced by the client number',
      ),
    {
      owner: 'operator',
      place: 'clients',
      cost: 'high',
      values: [],
      scale: 'up',
      applies: isConsumer,
      advice: 'run {value} instances of {name}',
    },
  ),
  ...kinds,
});
