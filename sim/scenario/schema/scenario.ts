/** Schema of a whole scenario file. `build/` checks the rules between different parts of a file. */
import * as z from 'zod';
import { fact } from '../settings/setting.ts';
import { DEFAULT_VERSION, joinAlternatives, versions } from '../../catalog/versions/versions.ts';
import { chaosRow } from '../chaos/row.ts';
import { intendedLosses } from '../results.ts';
import { clusterKeys } from './cluster.ts';
import { expect } from './expect.ts';
import { proxyKeys } from './proxies.ts';
import { topologyKeys } from './topology.ts';
import { count, fieldValue, flag, name, oneOrMore, rabbitmqVersion, rows, time } from '../values/values.ts';
import { workload } from './workloads/workload.ts';

export const scenario = z.strictObject({
  name: fact(name.describe('the name of the scenario in results and reports')),
  description: fact(
    z
      .string()
      .nullable()
      .default('')
      .meta({ title: 'text' })
      .describe('what the scenario is about, in a sentence or two'),
  ),
  assumed: fact(
    z
      .array(z.string().min(1).meta({ title: 'text' }))
      .optional()
      .describe(
        'what the scenario guesses about your system, in a few words each. Every verdict repeats the list, which does not affect the run',
      ),
  ),
  rabbitmq: fact(
    rabbitmqVersion.optional().meta({
      description: `the RabbitMQ version: ${joinAlternatives(versions.map(({ name }) => name))}. A patch release runs as its series, with the rules that changed within it, and 3.5 to 3.9 run as 3.10 with their own defaults and features`,
      default: DEFAULT_VERSION,
    }),
  ),
  seed: fact(
    z
      .int()
      .default(1)
      .describe('the seed of the first run; the same file and seed always produce the same run'),
  ),
  seeds: fact(
    count(1, 1_000_000)
      .optional()
      .describe(
        'the number of runs, with consecutive seeds. By default 1, and 5 in a test of a scenario with a fault',
      ),
  ),
  ...clusterKeys,
  ...topologyKeys,
  ...proxyKeys,
  workloads: rows(
    workload,
    'the client applications, such as publishers, consumers, services and RPC clients',
  ),
  chaos: fact(rows(chaosRow, 'the faults and operator actions, and when they occur')),
  intended_loss: fact(
    z
      .record(name, oneOrMore(z.enum(intendedLosses)))
      .optional()
      .describe(
        'by queue, the ways in which its messages may end unprocessed, such as `{ prices: expired }`; or `unroutable` for an exchange to which nobody has to listen. They count as `intended`',
      ),
  ),
  settle: fact(
    time.optional().meta({
      description:
        'how long the run continues after the last step and the last `stop` of a client. Without it, the run ' +
        'continues until the cluster and the clients are quiet: at least 20s and at most 15m, or longer for long tasks and retries with limited attempts. With pods it ' +
        'continues for at least 15m',
    }),
  ),
  drain: fact(flag(true, 'whether to drain the queues at the end, to find out which messages survived')),
  fast_forward: fact(
    flag(
      false,
      'whether to compute steady traffic in bulk; messages around faults, alarms and limits are still simulated one by one',
    ),
  ),
  expect: fact(expect.optional().describe('checks of the result, and the damage that `test` accepts')),
  matrix: fact(
    z
      .record(z.string(), z.array(fieldValue).min(1, { error: 'the list must not be empty' }))
      .optional()
      .describe('values to try, by key path; every combination is run'),
  ),
});

export type Written = z.output<typeof scenario> & {
  /** The least number of pods that have a name, even if no step starts them. `migrate.ts` sets it. */
  readonly podsMin?: number;
};
export type WrittenWorkload = z.output<typeof workload>;
