/** Spring Boot's listener containers and `RabbitTemplate`. */
import type { RetryPolicy, ShutdownPolicy } from '../../clients/workload-options.ts';
import { type DataMap, readField } from '../text/document.ts';
import {
  type CodeNeed,
  type ConnectionParts,
  type ConsumerParts,
  defineFramework,
  factor,
  formatPlain,
  key,
  type KeyValues,
  listKeys,
  MILLISECOND_US,
  milliseconds,
  onlyDefault,
  planSendRetry,
  type PublisherParts,
  seconds,
  unset,
  whole,
  word,
  yesNo,
} from './framework.ts';
import { SECOND_US } from '../../time.ts';

const SHUTDOWN_TIMEOUT_US = 5 * SECOND_US;
export const RECEIVE_TIMEOUT_US = SECOND_US;
export const up = { of: 'consumer', values: [], scale: 'up' } as const;

export const connectionKeys = {
  'publisher-confirm-type': key(word('none', 'simple', 'correlated'), 'none', {
    decides: ['confirms'],
    fix: {
      of: 'publisher',
      values: ['correlated'],
      cost: 'medium',
      drawback: 'the sender must await each confirm',
    },
  }),
  'publisher-confirms': key(yesNo, false),
  'publisher-returns': key(yesNo, false, {
    decides: ['mandatory'],
    fix: { of: 'publisher', values: [true] },
  }),
  'template.mandatory': unset(yesNo),
  'template.retry.enabled': key(yesNo, false, { fix: { of: 'publisher', values: [true] } }),
  'template.retry.max-attempts': key(whole(1), 3, {
    fix: { ...up, of: 'publisher', values: [10], needs: { 'template.retry.enabled': true } },
  }),
  'template.retry.max-retries': unset(whole(0)),
  'template.retry.initial-interval': key(milliseconds, '1s'),
  'template.retry.multiplier': key(factor, 1),
  'template.retry.max-interval': key(milliseconds, '10s'),
  'address-shuffle-mode': key(
    word('none', 'random', 'inorder', 'in_order', 'in-order').transform((mode) =>
      mode === 'none' || mode === 'random' ? mode : 'inorder',
    ),
    'none',
    {
      // Without it, a watchdog leads back to the node that it has just given up on.
      fix: {
        of: 'publisher',
        values: ['inorder'],
        standsFor: ['watchdog'],
        applies: ({ entry }) => readField(entry['publish'], 'watchdog') !== undefined,
      },
    },
  ),
  dynamic: onlyDefault(true),
  'requested-heartbeat': key(seconds, 60, { decides: ['heartbeat'], fix: { of: 'both', values: [10] } }),
};

type ConnectionValues = KeyValues<typeof connectionKeys>;

export const SPRING_NAMESPACE = /^spring[._](?:rabbitmq|cloud[._]stream)[._]/i;

export const CONNECTION_DETAILS = listKeys(`
  host port addresses username password virtual-host ssl cache requested-channel-max stream spring.cloud.function
  template.exchange template.routing-key template.default-receive-queue template.receive-timeout template.reply-timeout
  template.allowed-list-patterns *.observation-enabled`);

export const CONNECTION_LIMITS = listKeys(
  'connection-timeout channel-rpc-timeout max-inbound-message-body-size cache.connection cache.channel.checkout-timeout',
);

export const acknowledgeMode = key(word('auto', 'manual', 'none'), 'auto', {
  decides: ['ack'],
  fix: { of: 'consumer', values: ['auto'] },
});

export function planConnection(values: ConnectionValues): ConnectionParts {
  return {
    heartbeatUs: values['requested-heartbeat'],
    library: values['address-shuffle-mode'] === 'random' ? 'spring-3' : undefined,
    rotatesAddresses: values['address-shuffle-mode'] === 'inorder' || undefined,
  };
}

export function listCodeNeeds(values: ConnectionValues): Readonly<Record<CodeNeed, DataMap>> {
  return {
    confirms: planTemplate(values).confirms ? {} : { 'publisher-confirm-type': 'correlated' },
    nextNode: values['address-shuffle-mode'] === 'inorder' ? {} : { 'address-shuffle-mode': 'inorder' },
  };
}

export function writeAddresses(hosts: readonly string[]): string {
  return `spring.rabbitmq.addresses=${hosts.join(',')}`;
}

/** In `manual` mode, the listener acknowledges on success, and the container does nothing about an exception. */
export function planContainer(
  mode: 'auto' | 'manual' | 'none',
  forcesStop = false,
  timeoutUs = SHUTDOWN_TIMEOUT_US,
): ConsumerParts {
  const shutdown: ShutdownPolicy = { mode: forcesStop ? 'finish_running' : 'finish_prefetched', timeoutUs };
  return {
    ack: mode === 'none' ? 'auto' : 'manual',
    nacks: true,
    leavesUnanswered: mode === 'manual' || undefined,
    shutdown,
  };
}

export function planTemplate(values: ConnectionValues): PublisherParts {
  const retries = values['template.retry.max-retries'] ?? values['template.retry.max-attempts'] - 1;
  let nextUs = values['template.retry.initial-interval'];
  const takeDelayUs = (): number => {
    const delayUs = Math.min(Math.round(nextUs), values['template.retry.max-interval']);
    nextUs = delayUs * values['template.retry.multiplier'];
    return delayUs;
  };
  return {
    ...planConnection(values),
    confirms: values['publisher-confirm-type'] !== 'none' || values['publisher-confirms'],
    mandatory: values['template.mandatory'] ?? values['publisher-returns'],
    sendRetry: values['template.retry.enabled'] ? planSendRetry(retries, takeDelayUs) : undefined,
  };
}

export function planRetries(
  attempts: number,
  delayUs: number,
  multiplier: number,
  maxDelayUs: number,
): RetryPolicy {
  return { attempts, delaysUs: [delayUs], multiplier, maxDelayUs, jitter: 0, mode: 'in_process' };
}

const retrying = { 'listener.simple.retry.enabled': true };

export const springBoot = defineFramework({
  title: 'Spring Boot 3.5',
  wasRun: false,
  library: 'spring',
  findFile: (name) => (name.startsWith('set') ? 'RabbitConfig.java' : 'application.properties'),
  keys: {
    ...connectionKeys,
    'listener.type': key(word('simple', 'direct'), 'simple', { unmodelledWords: ['stream'] }),
    'listener.simple.acknowledge-mode': acknowledgeMode,
    'listener.simple.prefetch': key(whole(0), 250, {
      decides: ['prefetch'],
      fix: { ...up, values: [10, 1] },
    }),
    'listener.simple.concurrency': key(whole(1, 1_000), 1, {
      decides: ['concurrency'],
      fix: { ...up, values: [4] },
    }),
    'listener.simple.default-requeue-rejected': key(yesNo, true, {
      decides: ['requeue'],
      fix: { of: 'consumer' },
    }),
    'listener.simple.retry.enabled': key(yesNo, false, {
      decides: ['retry'],
      fix: { of: 'consumer', values: [true] },
    }),
    'listener.simple.retry.max-attempts': key(whole(1), 3, {
      decides: ['retry.attempts'],
      fix: { ...up, values: [10], needs: retrying },
    }),
    'listener.simple.retry.max-retries': unset(whole(0), { decides: ['retry.attempts'], fix: up }),
    'listener.simple.retry.initial-interval': key(milliseconds, '1s', {
      decides: ['retry.delay'],
      fix: { ...up, values: ['5s'], needs: retrying },
    }),
    'listener.simple.retry.multiplier': key(factor, 1, { fix: { ...up, values: [2], needs: retrying } }),
    'listener.simple.retry.max-interval': key(milliseconds, '10s', { fix: up }),
    'listener.simple.consumer-batch-enabled': key(yesNo, false),
    'listener.simple.batch-size': key(whole(1), 1, {
      decides: ['batch.size'],
      fix: { ...up, scale: 'down' },
    }),
    'listener.simple.receive-timeout': key(milliseconds, '1s', {
      decides: ['batch.timeout', 'receive_timeout'],
    }),
    'listener.simple.auto-startup': onlyDefault(true),
    'listener.simple.retry.stateless': onlyDefault(true),
    setUsePublisherConnection: key(yesNo, false, {
      decides: ['own_connection'],
      fix: { of: 'consumer', values: [true], applies: ({ entry }) => 'service' in entry },
    }),
    setShutdownTimeout: key(milliseconds, 5_000, { decides: ['shutdown_timeout'], fix: up }),
    setRecoveryInterval: key(milliseconds, 5_000, {
      decides: ['reconnect'],
      fix: { ...up, values: [1_000], scale: 'down' },
    }),
    'listener.simple.force-stop': key(yesNo, false, { decides: ['shutdown'], fix: { of: 'consumer' } }),
    'listener.simple.missing-queues-fatal': unset(yesNo, {
      decides: ['client'],
      fix: { of: 'consumer', values: [false] },
    }),
  },
  shortenings: [
    [/^spring[._]rabbitmq[._]/i, ''],
    [/^listener[._]direct[._]consumers[-_]?per[-_]?queue$/i, 'listener.simple.concurrency'],
    [/^listener[._]direct[._]/i, 'listener.simple.'],
    [/^(shutdown-?timeout|recovery-?interval|use-?publisher-?connection)$/i, 'set$1'],
  ],
  namespace: SPRING_NAMESPACE,
  sections: [{ noun: 'container', pattern: /listener[._](simple|direct)[._]/i, selector: 'listener.type' }],
  irrelevant: [
    ...CONNECTION_DETAILS,
    ...listKeys('listener.simple.idle-event-interval listener.simple.de-batching-enabled listener.stream'),
  ],
  unmodelled: [...CONNECTION_LIMITS, 'listener.simple.max-concurrency'],
  leavesToCode: ['error_queue', 'republish_unconfirmed'],
  listCodeNeeds,
  writeAddresses,
  rename: (name, values) =>
    values['listener.type'] === 'direct'
      ? name.replace('.simple.concurrency', '.direct.consumers-per-queue').replace('.simple.', '.direct.')
      : name,
  write: (name, value) =>
    name.startsWith('set')
      ? `${name === 'setUsePublisherConnection' ? 'rabbitTemplate' : 'container'}.${name}(${formatPlain(value)});`
      : `spring.rabbitmq.${name}=${formatPlain(value)}`,
  planConsumer(values) {
    const retries = values['listener.simple.retry.max-retries'];
    const isRetrying = values['listener.simple.retry.enabled'];
    const size = values['listener.simple.batch-size'];
    const prefetch = values['listener.simple.prefetch'];
    const isSimple = values['listener.type'] === 'simple';
    const isFatal = values['listener.simple.missing-queues-fatal'] ?? isSimple;
    const timeoutUs = Math.max(values['listener.simple.receive-timeout'], MILLISECOND_US);
    return {
      ...planContainer(
        values['listener.simple.acknowledge-mode'],
        values['listener.simple.force-stop'],
        values.setShutdownTimeout,
      ),
      ...planConnection(values),
      prefetch: prefetch === 0 ? 0 : Math.max(prefetch, size),
      channels: values['listener.simple.concurrency'],
      batch: values['listener.simple.consumer-batch-enabled'] ? { size, timeoutUs } : undefined,
      // The default recoverer rejects a message whose attempts are used up.
      requeue: values['listener.simple.default-requeue-rejected'] && !isRetrying,
      retry: isRetrying
        ? planRetries(
            retries === undefined ? values['listener.simple.retry.max-attempts'] : retries + 1,
            values['listener.simple.retry.initial-interval'],
            values['listener.simple.retry.multiplier'],
            values['listener.simple.retry.max-interval'],
          )
        : undefined,
      receiveTimeoutUs: isSimple ? timeoutUs : undefined,
      ownConnection: values.setUsePublisherConnection ? {} : undefined,
      waitsForMissingQueue: !isFatal || undefined,
      reconnectUs: Math.max(values.setRecoveryInterval, MILLISECOND_US),
    };
  },
  planPublisher: planTemplate,
});
