/** @golevelup/nestjs-rabbitmq. The options of its module and of `@RabbitSubscribe` share one table. */
import * as z from 'zod';
import type { ClientTopology } from '../../clients/workload-options.ts';
import {
  addresses,
  declareQueue,
  enableShutdownHooks,
  heartbeat,
  listCodeNeeds,
  persistent,
  planConnection,
  queueKeys,
  reconnectTime,
  writeOption,
} from './connection-manager.ts';
import {
  type ConnectionParts,
  defineFramework,
  formatUrls,
  exchangeType,
  type FrameworkContext,
  key,
  type KeyValues,
  listKeys,
  milliseconds,
  text,
  texts,
  unset,
  whole,
  word,
  yesNo,
} from './framework.ts';

const keys = {
  ...queueKeys,
  prefetchCount: key(whole(0), 10, {
    decides: ['prefetch'],
    fix: { of: 'consumer', values: [10], scale: 'up' },
  }),
  errorBehavior: key(word('REQUEUE', 'NACK', 'ACK'), 'REQUEUE', {
    decides: ['requeue', 'refuse_with'],
    fix: { of: 'consumer', values: ['NACK', 'REQUEUE'] },
  }),
  uri: addresses,
  exchanges: key(z.array(z.object({ name: text, type: exchangeType.optional() })), []),
  defaultExchangeType: key(exchangeType, 'topic'),
  exchange: unset(text),
  routingKey: key(texts, []),
  'queueOptions.channel': unset(text),
  'channels.NAME.default': key(yesNo, false),
  'batchOptions.size': unset(whole(1), {
    decides: ['batch.size'],
    fix: { of: 'consumer', values: [], scale: 'down' },
  }),
  'batchOptions.timeout': key(milliseconds, 200, { decides: ['batch.timeout'] }),
  createQueueIfNotExists: key(yesNo, true),
  recoverFromBrokerCancellation: key(yesNo, false, {
    decides: ['resubscribe'],
    fix: { of: 'consumer', values: [true] },
  }),
  'defaultPublishOptions.persistent': persistent,
  enableShutdownHooks,
  'connectionManagerOptions.heartbeatIntervalInSeconds': heartbeat,
  'connectionManagerOptions.reconnectTimeInSeconds': reconnectTime,
};

export const golevelup = defineFramework({
  title: '@golevelup/nestjs-rabbitmq 9.3',
  wasRun: true,
  library: 'default',
  findFile: () => 'app.module.ts',
  keys,
  shortenings: [
    [/^defaultSubscribeErrorBehavior$/, 'errorBehavior'],
    [/^app\./, ''],
    [/^channels\..+\.prefetchCount$/, 'prefetchCount'],
    [/^channels\..+\.default$/, 'channels.NAME.default'],
  ],
  sections: [
    // The subscriber's own behaviour takes precedence over the module's.
    { noun: 'subscriber', pattern: /^(errorBehavior)$/ },
    {
      noun: 'channel',
      pattern: /^channels\.(.+)\.\w+$/,
      selector: 'queueOptions.channel',
      describe: (_name, findValue) =>
        findValue('channels.NAME.default') === true ? {} : { serves: 'nobody' },
    },
  ],
  irrelevant: listKeys(`
    name connection queue enableControllerDiscovery enableDirectReplyTo usePersistentReplyTo
    defaultRpc* logger serializer deserializer allowNonJsonMessages
    connectionManagerOptions.connectionOptions queueOptions.consumerOptions.consumerTag`),
  unmodelled: listKeys(`
    errorHandler batchOptions.errorHandler assertQueueErrorHandler queues bindings exchangeBindings handlers
    queueOptions.bindQueueArguments connectionInitOptions registerHandlers *.connectionOptions.timeout
    *.connectionOptions.keepAlive*`),
  leavesToCode: ['retry', 'republish_unconfirmed'],
  listCodeNeeds,
  writeAddresses: (hosts) => `uri: ${formatUrls(hosts)}`,
  write: writeOption,
  planConsumer(values, context) {
    const size = values['batchOptions.size'];
    return {
      topology: declareExchanges(values, context, values.routingKey),
      batch: size === undefined ? undefined : { size, timeoutUs: values['batchOptions.timeout'] },
      ...connect(values),
      declares: values.createQueueIfNotExists ? declareQueue(values) : undefined,
      prefetch: values.prefetchCount,
      concurrency: 0,
      nacks: true,
      requeue: values.errorBehavior === 'REQUEUE',
      acksFailures: values.errorBehavior === 'ACK' || undefined,
      resubscribe: values.recoverFromBrokerCancellation,
      shutdown: values.enableShutdownHooks ? { mode: 'finish_running', timeoutUs: null } : undefined,
    };
  },
  planPublisher: (values, context) => ({
    topology: declareExchanges(values, context, []),
    ...connect(values),
    confirms: true,
    persistent: values['defaultPublishOptions.persistent'],
  }),
});

function connect(values: KeyValues<typeof keys>): ConnectionParts {
  return planConnection(
    values['connectionManagerOptions.heartbeatIntervalInSeconds'],
    values['connectionManagerOptions.reconnectTimeInSeconds'],
    values.uri,
  );
}

/** The module's exchanges, and a subscriber's bindings. Its exchange counts as one of the module's. */
function declareExchanges(
  values: KeyValues<typeof keys>,
  { queue, exchanges }: FrameworkContext,
  routingKeys: readonly string[],
): ClientTopology | undefined {
  const { exchange = '' } = values;
  const types = new Map([
    [exchange, undefined],
    ...values.exchanges.map(({ name, type }) => [name, type] as const),
  ]);
  types.delete('');
  if (types.size === 0) return undefined;
  return {
    exchanges: [...types].map(([name, type]) => ({
      exchange: name,
      exchangeType: type ?? exchanges.get(name) ?? values.defaultExchangeType,
    })),
    queues: [],
    bindings:
      exchange === ''
        ? []
        : routingKeys.map((routingKey) => ({ queue, exchange, routingKey, arguments: {} })),
  };
}
