/** Schema of the parts of an application around its handler: concurrency, batches, retries and the process. */
import * as z from 'zod';
import { readField } from '../text/document.ts';
import { declareSettings, isLeftToCode } from '../frameworks/frameworks.ts';
import { canFail, isWritten } from '../settings/alternatives.ts';
import {
  fact,
  IN_CLIENT,
  IN_CLIENT_CODE,
  setting,
  type SettingContext,
  settingsTable,
  UNSET,
} from '../settings/setting.ts';
import {
  count,
  fieldTable,
  name,
  oneOrMore,
  positiveTime,
  share,
  time,
  timeOrNever,
} from '../values/values.ts';

const unlimited = z.literal('unlimited').transform(() => null);

function mayHandleFailures(context: SettingContext): boolean {
  return isLeftToCode(context) && canFail(context) && context.siblings['refuse_with'] !== 'crash';
}

export const frameworkSettings = settingsTable(
  fieldTable
    .optional()
    .describe("with a framework as `client`: the framework's own settings, nested or with dotted keys"),
  declareSettings,
);

export const supervisor = setting(
  z
    .strictObject({
      delay: setting(
        positiveTime
          .default(1_000_000)
          .meta({ description: 'the time until the process runs again', default: '1s' }),
        {
          ...IN_CLIENT,
          owner: 'operator',
          values: ['1s'],
          advice: 'restart {name} after {value}',
        },
      ),
      max_restarts: setting(
        count(0)
          .optional()
          .describe('the number of restarts after which the supervisor gives up; unlimited by default'),
        { ...IN_CLIENT, owner: 'operator', values: [UNSET], advice: 'restart {name} without a limit' },
      ),
    })
    .optional()
    .describe(
      'restarts the process whenever it crashes or exits. With `reconnect: never`, losing the connection ends the process',
    ),
  {
    ...IN_CLIENT,
    owner: 'operator',
    values: [{ delay: '1s' }],
    applies: (context) =>
      context.value === undefined &&
      'client' in context.siblings &&
      isLeftToCode(context) &&
      canExit(context),
    advice: 'run {name} under a supervisor with automatic restarts',
    drawback: 'the process still exits each time',
    write: () => 'restart: always',
  },
);

/** If the prefetch is below the size of a batch, no batch ever fills. Smaller batches would only hide that. */
function canFillBatch({ siblings, entry }: SettingContext): boolean {
  const prefetch = Number(readField(entry['consume'] ?? entry['service'], 'prefetch') ?? 0);
  return prefetch === 0 || prefetch >= Number(siblings['size']);
}

function canExit({ scenario, entry }: SettingContext): boolean {
  const workload = scenario.workloads.find((each) => each.name === entry['name']);
  return workload?.maxReconnects !== undefined || workload?.exitsOnChannelError === true;
}

const retry = z.strictObject({
  attempts: setting(
    z
      .union([count(1), unlimited])
      .default(3)
      .describe('the number of attempts including the first, or `unlimited`'),
    {
      ...IN_CLIENT,
      values: ({ value }) => (value === 'unlimited' ? [3, 10] : [10]),
      // Hundreds of attempts would only make up for a delay that is too short.
      scale: 'down',
      advice: 'give {name} {value} attempts for each message',
    },
  ),
  delay: setting(
    oneOrMore(time).optional().meta({
      description: 'the delay before the second attempt, or a list with one delay for each retry',
      default: '1s',
    }),
    {
      ...IN_CLIENT,
      values: ['1s', '10s'],
      scale: 'both',
      applies: ({ siblings }) => !('queue' in siblings),
      advice: 'let {name} wait {value} before trying again',
    },
  ),
  multiplier: setting(
    z.number().min(1).max(1_000).default(1).describe('the factor by which each further delay grows'),
    {
      ...IN_CLIENT,
      values: [2],
      applies: ({ siblings }) => !('queue' in siblings),
      advice: 'let {name} multiply the retry delay by {value} each time',
    },
  ),
  max_delay: setting(positiveTime.optional().describe('the longest delay; unlimited by default'), {
    ...IN_CLIENT,
    values: [],
    scale: 'both',
  }),
  jitter: fact(
    z
      .union([z.literal('full'), share])
      .optional()
      .describe(
        'the percentage by which a delay varies either way, or `full` for anything from zero to the delay',
      ),
  ),
  mode: setting(
    z.enum(['in_process', 'delay_queue', 'countdown']).optional().meta({
      description:
        'where a message waits: in its handler, which does nothing else meanwhile; as a copy in a TTL queue that the client declares for each delay; or as a copy with a due time, which a consumer holds unacknowledged',
      default: 'in_process',
    }),
    { ...IN_CLIENT_CODE, values: ['delay_queue'], advice: 'let {name} retry through a delay queue' },
  ),
  queue: fact(
    name
      .optional()
      .describe('an existing queue to send copies to, whose TTL and dead-letter exchange bring them back'),
  ),
  counter: setting(
    z
      .enum(['header', 'x-death'])
      .default('header')
      .describe(
        "how attempts are counted with a delay queue: in a header of the application's own, or by the broker's `x-death` count",
      ),
    { ...IN_CLIENT_CODE, values: ['header'], advice: 'let {name} count attempts in a custom header' },
  ),
});

export const concurrency = z
  .union([count(1, 100_000), unlimited])
  .optional()
  .meta({
    description: 'the number of handlers that run at once on each channel, or `unlimited`',
    default: 1,
  });

export const concurrencySetting = {
  ...IN_CLIENT_CODE,
  values: [],
  scale: 'up',
  applies: isWritten,
  advice: 'let {name} handle {value} messages at once',
} as const;

export const application = {
  handler: fact(
    z
      .string()
      .max(1_000)
      .optional()
      .describe(
        'a TypeScript or JavaScript module beside the scenario, whose default export handles each message',
      ),
  ),
  concurrency: setting(concurrency.clone(), concurrencySetting),
  channels: setting(
    count(1, 1_000).optional().meta({
      description:
        'the number of channels on the connection, each with its own consumer, prefetch and handlers',
      default: 1,
    }),
    {
      ...IN_CLIENT,
      values: [],
      scale: 'up',
      applies: isWritten,
      advice: 'let {name} consume on {value} channels',
    },
  ),
  batch: z
    .strictObject({
      size: setting(count(1, 100_000).describe('the number of messages in a full batch'), {
        ...IN_CLIENT,
        scale: 'both',
        applies: canFillBatch,
        advice: 'let {name} collect batches of {value}',
      }),
      timeout: setting(timeOrNever.default(null).describe('how long an incomplete batch waits'), {
        ...IN_CLIENT,
        values: ['1s'],
        scale: 'down',
        applies: canFillBatch,
        advice: 'let {name} handle an incomplete batch after {value}',
      }),
    })
    .optional()
    .describe(
      'handles messages in batches, each in one `processing_time`. If one message fails, its whole batch does',
    ),
  failure_time: fact(
    time
      .optional()
      .describe(
        'how long a failed attempt takes, which sets the speed of a requeue loop; `processing_time` by default',
      ),
  ),
  time_limit: setting(
    positiveTime.optional().describe('fails an attempt that has run this long; no limit by default'),
    {
      ...IN_CLIENT,
      values: [],
      scale: 'up',
      advice: 'give the handler of {name} a time limit of {value}',
    },
  ),
  retry: setting(
    retry.optional().describe('tries a failed message again; `refuse_with` applies after the last attempt'),
    {
      ...IN_CLIENT_CODE,
      values: [{ attempts: 6, delay: '1s', multiplier: 2 }],
      applies: (context) => !isWritten(context) && mayHandleFailures(context),
      advice: 'let {name} retry failed messages with a growing delay',
    },
  ),
  error_queue: setting(
    name
      .optional()
      .describe(
        'republishes a message to this queue after its last attempt, and declares the queue if the scenario does not',
      ),
    {
      ...IN_CLIENT_CODE,
      values: ({ siblings, value }) =>
        value === undefined && typeof siblings['queue'] === 'string' ? [`${siblings['queue']}.errors`] : [],
      applies: mayHandleFailures,
      advice: 'let {name} move failed messages to queue "{value}"',
    },
  ),
  error_queue_needs_dependency: setting(
    z.boolean().optional().meta({
      description:
        "whether the error queue stands for a table in the handler's own database, such as a Doctrine failure transport. During `dependency_down`, storing a message there fails and ends the process",
      default: false,
    }),
    {
      ...IN_CLIENT_CODE,
      values: [false],
      applies: isWritten,
      advice: 'let {name} keep failed messages in RabbitMQ instead of the database',
    },
  ),
  confirm_copies: setting(
    z.boolean().optional().meta({
      description:
        'whether a delivery is settled only once the copy for a retry or the error queue, or what `handler` publishes, is confirmed',
      default: false,
    }),
    {
      ...IN_CLIENT_CODE,
      values: [true],
      applies: ({ siblings }) => ['retry', 'error_queue', 'handler'].some((key) => key in siblings),
      advice: 'let {name} wait for the confirm of each republished message',
    },
  ),
  blocks_heartbeats: setting(
    z.boolean().optional().meta({
      description:
        'whether the client sends no heartbeats while a handler runs; defaults to `true` for pika and symfony',
      default: false,
    }),
    {
      ...IN_CLIENT_CODE,
      values: [false],
      applies: ({ value, siblings }) => value === true || siblings['client'] === 'pika',
      advice:
        'let {name} run handlers on a separate thread, which leaves the connection free to send heartbeats',
    },
  ),
  finish_after_disconnect: fact(
    z
      .boolean()
      .optional()
      .describe(
        'what running handlers do when their channel is lost. `true`: they finish before others start; `false`: they are cancelled. By default they finish beside the handlers of the next channel, without publishing',
      ),
  ),
  poll: setting(
    positiveTime
      .optional()
      .describe(
        'polls with `basic.get` instead of subscribing, and sleeps this long when the queues are empty',
      ),
    { ...IN_CLIENT, values: [], scale: 'down', advice: 'let {name} poll every {value}' },
  ),
  shutdown: setting(
    z.enum(['immediate', 'finish_running', 'finish_prefetched']).optional().meta({
      description:
        'what the process finishes on `stop` and SIGTERM; defaults to `finish_prefetched` within 5 s for spring',
      default: 'immediate',
    }),
    {
      ...IN_CLIENT_CODE,
      values: ['finish_running', 'finish_prefetched'],
      applies: (context) =>
        isLeftToCode(context) &&
        (isWritten(context) || context.scenario.chaos.some(({ action }) => action.verb === 'restart_client')),
      advice: {
        finish_running: 'let {name} finish running handlers on SIGTERM',
        finish_prefetched: 'let {name} finish all received messages on SIGTERM',
      },
    },
  ),
  shutdown_timeout: setting(
    positiveTime
      .optional()
      .describe('how long the process waits for that work; by default, until it is killed'),
    { ...IN_CLIENT, values: [], scale: 'up', advice: 'give {name} {value} to shut down' },
  ),
};
