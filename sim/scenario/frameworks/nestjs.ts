/** The RabbitMQ transport of NestJS microservices. */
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
  release,
  text,
  texts,
  unset,
  whole,
  yesNo,
} from './framework.ts';

const keys = {
  ...queueKeys,
  version: key(release('11', '12'), 11, {
    decides: ['resubscribe'],
    fix: { of: 'consumer', values: [12], cost: 'medium', advice: 'upgrade {name} to NestJS {value}' },
  }),
  noAck: key(yesNo, true, {
    decides: ['ack'],
    fix: {
      of: 'consumer',
      values: [false],
      cost: 'medium',
      drawback: 'the handler must acknowledge or reject every message itself',
    },
  }),
  prefetchCount: key(whole(0), 0, {
    decides: ['prefetch'],
    fix: { of: 'consumer', values: [10], scale: 'up', needs: { noAck: false } },
  }),
  isGlobalPrefetchCount: key(yesNo, false),
  noAssert: key(yesNo, false),
  urls: addresses,
  queue: unset(text),
  exchange: unset(text),
  exchangeType: unset(exchangeType),
  routingKey: unset(text),
  wildcards: key(yesNo, false),
  // With `wildcards`, the patterns of the handlers are the binding keys.
  patterns: key(texts, '#'),
  persistent,
  enableShutdownHooks,
  gracefulShutdown: key(yesNo, false, {
    decides: ['shutdown'],
    fix: {
      of: 'consumer',
      values: [true],
      needs: { version: 12, enableShutdownHooks: true },
      cost: 'medium',
      advice: 'let {name} finish running handlers on SIGTERM, which needs NestJS 12',
    },
  }),
  gracePeriod: key(milliseconds, 10_000, {
    decides: ['shutdown_timeout'],
    fix: { of: 'consumer', values: [], scale: 'up' },
  }),
  'socketOptions.heartbeatIntervalInSeconds': heartbeat,
  'socketOptions.reconnectTimeInSeconds': reconnectTime,
};

export const nestjs = defineFramework({
  title: 'NestJS 11 and 12',
  wasRun: true,
  library: 'default',
  findFile: () => 'main.ts',
  keys,
  shortenings: [
    [/^(?:options|app)\./, ''],
    [/^queueOptions\.noAssert$/, 'noAssert'],
  ],
  irrelevant: listKeys(`
    name transport replyQueue consumerTag serializer deserializer headers socketOptions.connectionOptions
    socketOptions.noDelay socketOptions.clientProperties`),
  unmodelled: listKeys(`
    exchangeArguments maxMessageSize maxConnectionAttempts socketOptions.keepAlive* *.connectionOptions.timeout
    *.connectionOptions.keepAlive*`),
  leavesToCode: ['refuse_with', 'requeue', 'retry', 'republish_unconfirmed'],
  listCodeNeeds,
  writeAddresses: (hosts) => `urls: ${formatUrls(hosts)}`,
  write: writeOption,
  planConsumer(values, context) {
    const { noAck, prefetchCount } = values;
    const isGlobal = values.isGlobalPrefetchCount && prefetchCount > 0;
    const waits = values.version === '12' && values.gracefulShutdown && values.enableShutdownHooks;
    return {
      ...connect(values),
      declares: values.noAssert ? undefined : declareQueue(values),
      topology: bindQueue(values, context),
      ack: noAck ? 'auto' : 'manual',
      prefetch: isGlobal ? 0 : prefetchCount,
      globalPrefetch: isGlobal ? prefetchCount : undefined,
      concurrency: 0,
      leavesUnanswered: true,
      // A handler publishes through a ClientProxy, which has its own connection.
      ownConnection: {},
      resubscribe: values.version === '12',
      shutdown: waits ? { mode: 'finish_running', timeoutUs: values.gracePeriod } : undefined,
    };
  },
  planPublisher(values, { exchanges }) {
    const parts = { ...connect(values), confirms: true, persistent: values.persistent };
    // In any other case, a client sends straight to the queue, even if it has an exchange.
    const exchange =
      values.wildcards || values.exchangeType === 'fanout' ? (values.exchange ?? values.queue) : undefined;
    if (exchange === undefined)
      return { ...parts, declares: values.noAssert ? undefined : declareQueue(values) };
    const declared = { exchange, exchangeType: values.exchangeType ?? exchanges.get(exchange) ?? 'topic' };
    return { ...parts, exchange, topology: { exchanges: [declared], queues: [], bindings: [] } };
  },
});

function connect(values: KeyValues<typeof keys>): ConnectionParts {
  return planConnection(
    values['socketOptions.heartbeatIntervalInSeconds'],
    values['socketOptions.reconnectTimeInSeconds'],
    values.urls,
  );
}

function bindQueue(
  values: KeyValues<typeof keys>,
  { queue, exchanges }: FrameworkContext,
): ClientTopology | undefined {
  if (values.exchange === undefined && !values.wildcards) return undefined;
  const exchange = values.exchange ?? queue;
  const own = values.exchangeType === 'fanout' ? [''] : [values.routingKey ?? []].flat();
  const routingKeys = [...own, ...(values.wildcards ? values.patterns : [])];
  return {
    exchanges: [{ exchange, exchangeType: values.exchangeType ?? exchanges.get(exchange) ?? 'topic' }],
    queues: [],
    bindings: routingKeys.map((routingKey) => ({ queue, exchange, routingKey, arguments: {} })),
  };
}
