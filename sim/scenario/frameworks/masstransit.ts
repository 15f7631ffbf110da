/** MassTransit. Its settings are the properties and methods of the receive endpoint and the host. */
import * as z from 'zod';
import type { RetryPolicy } from '../../clients/workload-options.ts';
import { toMap } from '../text/document.ts';
import { formatValue, time } from '../values/values.ts';
import {
  defineFramework,
  formatPlain,
  key,
  listKeys,
  milliseconds,
  noteQueueType,
  queueArguments,
  queueFlag,
  seconds,
  unset,
  whole,
  yesNo,
} from './framework.ts';
import { SECOND_US } from '../../time.ts';

const RETRIES_MAX = 1_000;
const HEARTBEAT_S = 60;
const RECONNECT_BACKOFF_US = [1, 6, 9, 15, 27, 30].map((each) => each * SECOND_US);
const HOST_KEYS: readonly string[] = ['PublisherConfirmation', 'Heartbeat'];
const METHODS = /^(?:Heartbeat|SetQuorumQueue|\w+FaultedMessages)$/;
const TIME_SPAN_UNITS: Readonly<Record<string, string>> = {
  Milliseconds: 'ms',
  Seconds: 's',
  Minutes: 'm',
  Hours: 'h',
};

/** For each retry policy, its number of arguments and the delay before retry n, counted from 0. */
const DELAYS: Readonly<
  Record<string, readonly [times: number, (timesUs: number[], retry: number) => number]>
> = {
  Immediate: [0, () => 0],
  Interval: [1, ([intervalUs = 0]) => intervalUs],
  Incremental: [2, ([firstUs = 0, stepUs = 0], retry) => firstUs + retry * stepUs],
  Exponential: [
    3,
    ([minUs = 0, maxUs = 0, deltaUs = 0], retry) =>
      Math.min(minUs + deltaUs * (1 << Math.min(retry, 30)), maxUs),
  ],
};

function replaceTimeSpans(code: string): string {
  return code.replaceAll(
    /TimeSpan\.From(\w+)\(\s*([\d.]+)\s*\)/g,
    (_, unit: string, amount: string) => `${amount}${TIME_SPAN_UNITS[unit] ?? '?'}`,
  );
}

/** The delays of a call such as `r => r.Interval(5, TimeSpan.FromSeconds(2))`; undefined if it is none. */
function parseDelaysUs(call: string): readonly number[] | undefined {
  // Filters such as `r.Handle<T>()` are ignored: every failure counts as one that is retried.
  const [, policy = '', list = ''] =
    /\b(None|Intervals?|Immediate|Incremental|Exponential)\(([^()]*)\)/.exec(replaceTimeSpans(call)) ?? [];
  const words = list.split(',').map((each) => each.replace(/^\s*\w+:/, '').trim());
  const timesUs = words.map(
    (each) => milliseconds.safeParse(/^\d+$/.test(each) ? Number(each) : each).data ?? NaN,
  );
  if (policy === 'None') return [];
  if (timesUs.some(Number.isNaN)) return undefined;
  if (policy === 'Intervals') return timesUs;
  const retries = Number(words[0]);
  const [times, delayUs] = Object.hasOwn(DELAYS, policy) ? DELAYS[policy]! : [];
  if (delayUs === undefined || words.length - 1 !== times || !(retries <= RETRIES_MAX)) return undefined;
  return Array.from({ length: retries }, (_, retry) => delayUs(timesUs.slice(1), retry));
}

const timeSpan = z.union([seconds, z.string().transform(replaceTimeSpans).pipe(time)]);

const retryPolicy = z
  .string()
  .max(2_000)
  .refine((call) => parseDelaysUs(call) !== undefined, {
    error: ({ input }) =>
      `expected a retry policy such as "Interval(5, 2s)", with Immediate, Interval, Intervals, Incremental or Exponential, not ${formatValue(input)}`,
  })
  .transform((call): RetryPolicy | undefined => {
    const delaysUs = parseDelaysUs(call)!;
    if (delaysUs.length === 0) return undefined;
    const attempts = delaysUs.length + 1;
    return { attempts, delaysUs, multiplier: 1, maxDelayUs: null, jitter: 0, mode: 'in_process' };
  });

export const massTransit = defineFramework({
  title: 'MassTransit 8.5',
  wasRun: false,
  library: 'masstransit',
  findFile: () => 'Program.cs',
  keys: {
    // The real default is twice the number of processors, if that is more.
    PrefetchCount: key(whole(0), 16, {
      decides: ['prefetch'],
      fix: { of: 'consumer', values: [16], scale: 'up' },
    }),
    ConcurrentMessageLimit: unset(whole(1), {
      decides: ['concurrency'],
      fix: { of: 'consumer', values: [], scale: 'up' },
    }),
    UseMessageRetry: unset(retryPolicy, {
      decides: ['retry', 'retry.attempts'],
      fix: {
        of: 'consumer',
        values: ['Interval(5, 2000)', 'Intervals(1000, 5000, 15000, 60000)'],
        advice: 'let {name} retry failed messages with {value}',
      },
    }),
    UseDelayedRedelivery: unset(retryPolicy, {
      decides: ['retry.attempts'],
    }),
    DiscardFaultedMessages: key(yesNo, false, {
      decides: ['refuse_with'],
      fix: { of: 'consumer', values: [false] },
    }),
    RethrowFaultedMessages: key(yesNo, false, {
      decides: ['requeue'],
      fix: { of: 'consumer', values: [false] },
    }),
    Durable: key(yesNo, true, {
      decides: ['persistent', 'declare.durable'],
      fix: { of: 'both', values: [true] },
    }),
    // Its argument is the number of replicas.
    SetQuorumQueue: key(z.union([yesNo, whole(1)]), false, noteQueueType(true)),
    SetQueueArgument: queueArguments,
    AutoDelete: queueFlag('auto_delete'),
    Exclusive: queueFlag('exclusive'),
    SingleActiveConsumer: key(yesNo, false),
    Mandatory: key(yesNo, false, { decides: ['mandatory'], fix: { of: 'publisher', values: [true] } }),
    PublisherConfirmation: key(yesNo, true, { decides: ['confirms'], fix: { of: 'both', values: [true] } }),
    SetAwaitAck: key(yesNo, true, { decides: ['confirms'] }),
    // Zero does not turn heartbeats off: it leaves the .NET client's default in place.
    Heartbeat: key(
      timeSpan.transform((us) => us || HEARTBEAT_S * SECOND_US),
      HEARTBEAT_S,
      { decides: ['heartbeat'], fix: { of: 'both', values: [10] } },
    ),
    StopTimeout: unset(timeSpan, {
      decides: ['shutdown_timeout'],
      fix: { of: 'consumer', values: [], scale: 'up' },
    }),
    ConsumerStopTimeout: unset(timeSpan, {
      decides: ['shutdown_timeout'],
      fix: { of: 'consumer', values: [], scale: 'up' },
    }),
  },
  shortenings: [
    [/^(?:[a-z]\w*|MassTransitHostOptions)\./, ''],
    [/\(\)$/, ''],
    [/^UseRetry$/, 'UseMessageRetry'],
    [/^UseScheduledRedelivery$/, 'UseDelayedRedelivery'],
    [/^UseConcurrencyLimit$/, 'ConcurrentMessageLimit'],
    [/^RequestedHeartbeat$/, 'Heartbeat'],
  ],
  irrelevant: listKeys(`
    Host Port VirtualHost Username Password UseSsl UseCluster ConnectionName WaitUntilStarted StartTimeout
    DiscardSkippedMessages Consumer ExchangeType Use*Serializer Use*Deserializer UseInstrumentation
    UseInMemoryOutbox UseMessageScope UseDelayedMessageScheduler Set*EndpointNameFormatter PublishFaults`),
  unmodelled: listKeys(`
    UseKillSwitch UseCircuitBreaker UseRateLimit UseTimeout UseEntityFrameworkOutbox UseBusOutbox BindDeadLetterQueue
    PurgeOnStartup RequestedConnectionTimeout Bind Lazy Configure*`),
  leavesToCode: [],
  listCodeNeeds: (values) => ({
    confirms: {
      ...(!values.PublisherConfirmation && { PublisherConfirmation: true }),
      ...(!values.SetAwaitAck && { SetAwaitAck: true }),
    },
    nextNode: {},
  }),
  writeAddresses: (hosts) => `h.UseCluster(c => { ${hosts.map((host) => `c.Node("${host}");`).join(' ')} });`,
  write(name, value, role) {
    if (name === 'Mandatory' || (name === 'Durable' && role === 'publisher'))
      return `await bus.Publish(message, context => context.${name} = ${formatPlain(value)});`;
    if (name === 'SetAwaitAck')
      return `await bus.Publish(message, context => context.SetAwaitAck(${formatPlain(value)}));`;
    if (name === 'SetQueueArgument')
      return `e.SetQueueArgument(${JSON.stringify(Object.entries(toMap(value)).flat()).slice(1, -1)});`;
    const owner = HOST_KEYS.includes(name) ? 'h' : 'e';
    if (name === 'UseMessageRetry') return `e.UseMessageRetry(r => r.${formatPlain(value)});`;
    if (name.endsWith('StopTimeout')) return `options.${name} = TimeSpan.FromSeconds(${formatPlain(value)});`;
    if (!METHODS.test(name)) return `${owner}.${name} = ${formatPlain(value)};`;
    if (value === false) return `// Remove ${owner}.${name}();`;
    return `${owner}.${name}(${value === true ? '' : formatPlain(value)});`;
  },
  planConsumer(values, { queue }) {
    const keepsFaults = !values.DiscardFaultedMessages && !values.RethrowFaultedMessages;
    const { SetQuorumQueue: replicas, UseMessageRetry: retry, UseDelayedRedelivery: delayed } = values;

    const redelivery = delayed && ({ ...delayed, mode: 'delayed_exchange' } as const);
    const stopUs = Math.min(values.StopTimeout ?? Infinity, values.ConsumerStopTimeout ?? Infinity);
    return {
      declares: {
        durable: values.Durable ? undefined : false,
        autoDelete: values.AutoDelete,
        exclusive: values.Exclusive,
        arguments: {
          ...(replicas !== false && { 'x-queue-type': 'quorum' }),
          ...(typeof replicas === 'number' && { 'x-quorum-initial-group-size': replicas }),
          ...(values.SingleActiveConsumer && { 'x-single-active-consumer': true }),
          ...values.SetQueueArgument,
        },
      },
      prefetch: values.PrefetchCount,
      concurrency: values.ConcurrentMessageLimit ?? 0,
      retry: retry ?? redelivery,
      redelivery: retry && redelivery,
      errorQueue: keepsFaults ? `${queue}_error` : undefined,
      acksFailures: values.DiscardFaultedMessages || undefined,
      requeue: true,
      nacks: true,
      confirms: values.PublisherConfirmation || undefined,
      shutdown: { mode: 'finish_running', timeoutUs: stopUs === Infinity ? null : stopUs },
      reconnectUs: RECONNECT_BACKOFF_US[0],
      reconnectBackoffUs: RECONNECT_BACKOFF_US,
      heartbeatUs: values.Heartbeat,
    };
  },
  planPublisher: (values) => ({
    confirms: values.PublisherConfirmation && values.SetAwaitAck,
    persistent: values.Durable,
    mandatory: values.Mandatory,
    delayQueueType: 'classic',
    reconnectUs: RECONNECT_BACKOFF_US[0],
    reconnectBackoffUs: RECONNECT_BACKOFF_US,
    heartbeatUs: values.Heartbeat,
  }),
});
