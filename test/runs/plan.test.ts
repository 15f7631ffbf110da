// Promise: a check runs five seeds if anything in its scenario is random, also without a fault.
import { expect, test } from 'vitest';
import { parse } from '../../sim/inputs/load.ts';
import { planChecks } from '../../sim/runner/plan.ts';

test.each([
  ['nothing random', {}, 1],
  ['poison messages, which are evenly spread', { consume: 'poison: 10%' }, 1],
  ['random failures', { consume: 'fail: 1%' }, 5],
  ['random failures and its own seeds', { consume: 'fail: 1%', more: 'seeds: 2' }, 2],
  ['a distribution of processing times', { consume: 'processing_time: { median: 10ms, p99: 1s }' }, 5],
  ['retries with jitter', { consume: 'poison: 10%, retry: { attempts: 3, delay: 1s, jitter: full }' }, 5],
  ['random arrivals', { publish: 'rate: 5/s, arrivals: random' }, 5],
  ['addresses in a fixed order', { consume: 'via: [mq1, mq2]' }, 1],
  ['addresses that the library shuffles', { consume: 'client: java, via: [mq1, mq2]' }, 5],
  ['packet loss', { more: 'links: [{ between: [mq1, mq2], loss: 1% }]' }, 5],
])(
  'a scenario with %s',
  (_, { publish = '', consume = '', more = '' }: Readonly<Record<string, string>>, seeds) => {
    const scenarios = parse(`name: seeds
nodes: [mq1, mq2]
queues: [{ name: jobs }]
workloads:
  - { name: shop, publish: { routing_key: jobs, messages: 5, ${publish} } }
  - { name: worker, consume: { queue: jobs, ${consume} } }
${more}`);
    expect(planChecks([{ file: 'seeds.yaml', scenarios }], { seed: null, seeds: null })).toMatchObject([
      { seeds },
    ]);
  },
);
