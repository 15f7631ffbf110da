/** Symfony Messenger's AMQP transport, with `messenger:consume` as the worker. */
import * as z from 'zod';
import {
  defineFramework,
  factor,
  formatPlain,
  key,
  listKeys,
  MILLISECOND_US,
  milliseconds,
  release,
  seconds,
  queueArguments,
  text,
  unset,
  whole,
  yesNo,
} from './framework.ts';
import { SECOND_US } from '../../time.ts';

const DELAY_QUEUE_LINGER_US = 10 * SECOND_US;
const up = { of: 'consumer', values: [], scale: 'up' } as const;

const secondsInQuery = z
  .string()
  .regex(/^\d{1,6}(?:\.\d+)?$/, { error: 'expected a number of seconds in the DSN' })
  .transform((digits) => Math.round(Number(digits) * SECOND_US));

/** The options in the query of a DSN, which take precedence over those under `options`. */
const dsn = z
  .string()
  .transform((url) => Object.fromEntries(new URLSearchParams(url.split('?')[1])))
  .refine((query) => !Object.keys(query).some((name) => name.includes('[arguments]')), {
    error: 'queue arguments in the DSN are not read: write them under options',
  })
  .pipe(
    z.object({
      auto_setup: z.stringbool().optional(),
      confirm_timeout: secondsInQuery.optional(),
      heartbeat: secondsInQuery.optional(),
    }),
  );

export const symfony = defineFramework({
  title: 'Symfony Messenger 5.4 and 7.1',
  wasRun: true,
  library: 'php-amqp',
  findFile: () => 'config/packages/messenger.yaml',
  keys: {
    version: key(release('5.4', '7.1'), '5.4'),
    transport: unset(text),
    dsn: unset(dsn),
    'retry_strategy.max_retries': key(whole(0), 3, {
      decides: ['retry.attempts'],
      fix: { ...up, values: [6] },
    }),
    'retry_strategy.delay': key(milliseconds, 1_000, {
      decides: ['retry.delay'],
      fix: { ...up, values: [5_000] },
    }),
    'retry_strategy.multiplier': key(factor, 2, { fix: up }),
    'retry_strategy.max_delay': key(milliseconds, 0, { fix: up }),
    'retry_strategy.jitter': unset(z.number().min(0).max(1)),
    failure_transport: unset(text.min(1), {
      decides: ['requeue', 'error_queue'],
      fix: { of: 'consumer', values: ['failed'], advice: 'give {name} a failure transport' },
    }),
    'options.auto_setup': key(yesNo, true),
    'options.queues.NAME.arguments': queueArguments,
    'options.confirm_timeout': unset(seconds, { decides: ['confirms'], fix: { of: 'both', values: [5] } }),
    'options.heartbeat': key(seconds, 0, { decides: ['heartbeat'], fix: { ...up, values: [0, 60] } }),
    stop_worker_on_signals: key(z.array(z.union([text, whole(1)])), ['SIGTERM'], { decides: ['shutdown'] }),
    pcntl: key(yesNo, true, { decides: ['shutdown'] }),
    sleep: key(seconds, 1, { decides: ['poll'], fix: { ...up, scale: 'down' } }),
  },
  shortenings: [
    [/^(?:framework\.)?(?:messenger\.)?/, ''],
    [/^transports\.[^.]+$/, 'dsn'],
    [/^transports\.[^.]+\.|^--/, ''],
    [/^options\.queues\..+\.arguments(?=\.|$)/, 'options.queues.NAME.arguments'],
  ],
  namespace: /^framework\.messenger\./,
  sections: [
    {
      noun: 'transport',
      pattern: /^(?:framework\.)?(?:messenger\.)?transports\.([^.]+)/,
      selector: 'transport',
      describe(name, findValue) {
        const isOfOtherBroker = /^(?!amqps?:)[\w-]+:/.test(formatPlain(findValue('dsn') ?? ''));
        return isOfOtherBroker || findValue('failure_transport') === name ? { serves: 'nobody' } : {};
      },
    },
    {
      noun: 'queue',
      pattern: /options\.queues\.(.+?)(?:\.(?:arguments|binding_keys|binding_arguments|flags)\b|$)/,
    },
  ],
  // The last three options are those of the Doctrine transport, which Symfony's recipe leaves in many files.
  irrelevant: listKeys(`
    serializer routing reset_on_message default_bus buses when@* options.exchange options.delay options.host
    options.port options.vhost options.user options.login options.password options.cacert options.cert options.key
    options.verify options.sasl_method options.connection_name options.persistent options.channel_max
    options.prefetch_count options.queues.*.binding_keys options.queues.*.binding_arguments
    options.use_notify options.check_delayed_interval options.queue_name`),
  unmodelled: listKeys(`
    buses.*.default_middleware rate_limiter limit time-limit memory-limit failure-limit options.queues.*.flags
    options.read_timeout options.write_timeout options.connect_timeout options.rpc_timeout options.persistent`),
  leavesToCode: ['supervisor'],
  writeAddresses: (hosts) => `# a DSN has one host: use a load balancer for ${hosts.join(', ')}`,
  write(name, value) {
    if (name === 'pcntl') return '# Install the pcntl extension of PHP.';
    if (name === 'sleep') return `bin/console messenger:consume --sleep=${formatPlain(value)}`;
    return name.split('.').reduceRight((inner, step, place, all) => {
      const isLast = place === all.length - 1;
      return `${step}: ${isLast ? inner : `{ ${inner} }`}`;
    }, formatPlain(value));
  },
  planConsumer(values) {
    const isNew = values.version === '7.1';
    const trapsSigterm =
      values.pcntl && values.stop_worker_on_signals.some((signal) => signal === 15 || signal === 'SIGTERM');
    return {
      declares:
        (values.dsn?.auto_setup ?? values['options.auto_setup'])
          ? { arguments: values['options.queues.NAME.arguments'] }
          : undefined,
      pollUs: Math.max(values.sleep, MILLISECOND_US),
      retry: {
        attempts: values['retry_strategy.max_retries'] + 1,
        delaysUs: [values['retry_strategy.delay']],
        multiplier: values['retry_strategy.multiplier'],
        maxDelayUs: values['retry_strategy.max_delay'] || null,
        jitter: values['retry_strategy.jitter'] ?? (isNew ? 0.1 : 0),
        mode: 'delay_queue',
        delayQueueLingerUs: DELAY_QUEUE_LINGER_US,
      },
      errorQueue: values.failure_transport,
      rejectsOriginals: true,
      nacks: true,
      failsRedelivered: true,
      confirms: (values.dsn?.confirm_timeout ?? values['options.confirm_timeout']) !== undefined || undefined,
      shutdown: { mode: trapsSigterm ? 'finish_running' : 'immediate', timeoutUs: null },
      reconnectUs: MILLISECOND_US,
      maxReconnects: isNew ? 1 : 0,
      exitsOnChannelError: true,
      heartbeatUs: values.dsn?.heartbeat ?? values['options.heartbeat'],
    };
  },
  planPublisher(values) {
    const timeoutUs = values.dsn?.confirm_timeout ?? values['options.confirm_timeout'];
    return {
      declares:
        (values.dsn?.auto_setup ?? values['options.auto_setup'])
          ? { arguments: values['options.queues.NAME.arguments'] }
          : undefined,
      delayQueueType: 'classic',
      confirms: timeoutUs !== undefined,
      confirmTimeoutUs: timeoutUs || null,
      maxInFlight: timeoutUs === undefined ? null : 1,
      heartbeatUs: values.dsn?.heartbeat ?? values['options.heartbeat'],
    };
  },
});
