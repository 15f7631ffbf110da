/** The RabbitMQ binder of Spring Cloud Stream, which builds on Spring Boot's containers and template. */
import * as z from 'zod';
import type { ClientTopology } from '../../clients/workload-options.ts';
import {
  amount,
  collectArguments,
  type ConsumerParts,
  defineFramework,
  exchangeType,
  factor,
  formatPlain,
  type FrameworkContext,
  key,
  noteQueueLimit,
  noteQueueType,
  type KeyValues,
  listKeys,
  MILLISECOND_US,
  milliseconds,
  onlyDefault,
  text,
  unset,
  whole,
  word,
  yesNo,
} from './framework.ts';
import {
  acknowledgeMode,
  CONNECTION_DETAILS,
  CONNECTION_LIMITS,
  connectionKeys,
  listCodeNeeds,
  planConnection,
  planContainer,
  planRetries,
  planTemplate,
  RECEIVE_TIMEOUT_US,
  SPRING_NAMESPACE,
  up,
  writeAddresses,
} from './spring.ts';

const streamKeys = {
  ...connectionKeys,
  binding: unset(text),
  'error-handler-definition': unset(text, { decides: ['refuse_with'] }),
  destination: unset(text),
  group: unset(text, {
    decides: ['declare', 'declare.exclusive'],
    fix: { of: 'consumer', values: ['default'] },
  }),
  'producer.required-groups': unset(z.union([text.transform((all) => all.split(',')), z.array(text)])),
  'producer.error-channel-enabled': key(yesNo, false),
  'rabbit.producer.use-confirm-header': key(yesNo, false),
  'rabbit.producer.delivery-mode': key(word('NON_PERSISTENT', 'PERSISTENT'), 'PERSISTENT', {
    decides: ['persistent'],
    fix: { of: 'publisher', values: ['PERSISTENT'] },
  }),
  'rabbit.producer.exchange-type': unset(exchangeType),
  'rabbit.producer.binding-routing-key': key(text, '#'),
  'rabbit.producer.transacted': onlyDefault(false),
  'consumer.batch-mode': onlyDefault(false),
  'consumer.auto-startup': onlyDefault(true),
  'consumer.default-retryable': onlyDefault(true),
  'consumer.concurrency': key(whole(1, 1_000), 1, { decides: ['concurrency'], fix: { ...up, values: [4] } }),
  'consumer.max-attempts': key(whole(1), 3, { decides: ['retry.attempts'], fix: { ...up, values: [10] } }),
  'consumer.back-off-initial-interval': key(milliseconds, 1_000, {
    decides: ['retry.delay'],
    fix: { ...up, values: [5_000] },
  }),
  'consumer.back-off-multiplier': key(factor, 2, { fix: up }),
  'consumer.back-off-max-interval': key(milliseconds, 10_000, { fix: up }),
  'rabbit.consumer.acknowledge-mode': acknowledgeMode,
  'rabbit.consumer.prefetch': key(whole(0), 1, { decides: ['prefetch'], fix: { ...up, values: [10, 1] } }),
  'rabbit.consumer.quorum.enabled': key(yesNo, false, noteQueueType(true)),
  'rabbit.consumer.quorum.delivery-limit': unset(amount, noteQueueLimit('x-delivery-limit')),
  'rabbit.consumer.ttl': unset(amount, noteQueueLimit('x-message-ttl')),
  'rabbit.consumer.max-length': unset(amount, noteQueueLimit('x-max-length')),
  'rabbit.consumer.max-priority': unset(whole(0, 255)),
  'rabbit.consumer.single-active-consumer': key(yesNo, false),
  'rabbit.consumer.exchange-type': unset(exchangeType),
  'rabbit.consumer.binding-routing-key': key(text, '#'),
  'rabbit.consumer.bind-queue': key(yesNo, true),
  'rabbit.consumer.durable-subscription': key(yesNo, true, {
    decides: ['declare', 'declare.durable', 'declare.auto_delete'],
    fix: { of: 'consumer', values: [true] },
  }),
  'rabbit.consumer.missing-queues-fatal': onlyDefault(false),
  'rabbit.consumer.transacted': onlyDefault(false),
  'rabbit.consumer.declare-dlx': onlyDefault(true),
  'rabbit.consumer.dead-letter-queue-name': unset(text),
  'rabbit.consumer.dead-letter-routing-key': unset(text),
  'rabbit.consumer.auto-bind-dlq': key(yesNo, false, {
    decides: ['refuse_with', 'error_queue'],
    fix: { of: 'consumer', values: [true] },
  }),
  'rabbit.consumer.dead-letter-exchange': key(text, 'DLX'),
  'rabbit.consumer.dlq-ttl': unset(milliseconds),
  // Without a value, it names the default exchange.
  'rabbit.consumer.dlq-dead-letter-exchange': unset(z.union([text, z.null().transform(() => '')])),
  'rabbit.consumer.republish-to-dlq': key(yesNo, true, { decides: ['refuse_with'], fix: { of: 'consumer' } }),
  'rabbit.consumer.requeue-rejected': key(yesNo, false, { decides: ['requeue'], fix: { of: 'consumer' } }),
  'rabbit.consumer.recovery-interval': key(milliseconds, 5_000, {
    decides: ['reconnect'],
    fix: { ...up, values: [1_000], scale: 'down' },
  }),
};

type StreamValues = KeyValues<typeof streamKeys>;

const DURABLE = { durable: true, exclusive: false, autoDelete: false };

export const springCloudStream = defineFramework({
  title: 'Spring Cloud Stream 4.3',
  wasRun: false,
  library: 'spring',
  findFile: () => 'application.properties',
  keys: streamKeys,
  shortenings: [
    [SPRING_NAMESPACE, ''],
    [/^binders\.[^.]+\.environment\.spring\.rabbitmq\./, ''],
    [/^(rabbit\.)?(?:bindings\.[^.]+|default)\./i, '$1'],
  ],
  namespace: SPRING_NAMESPACE,
  sections: [
    {
      noun: 'binding',
      pattern: /(?:^|\.)bindings\.([^.]+)\./,
      selector: 'binding',
      describe(name, findValue) {
        const isOutput = /-out-\d+$|output$/i.test(name);
        const isInput = /-in-\d+$|input$/i.test(name);
        const parts = [
          findValue('destination') ?? name,
          ...(isOutput ? [] : [findValue('group') ?? []].flat()),
        ];
        const target = parts.map(formatPlain).join('.');
        if (isOutput) return { serves: 'publisher', target };
        return { serves: isInput ? 'consumer' : undefined, target };
      },
    },
  ],
  // Boot's listener keys do not apply to the binder.
  irrelevant: [
    ...CONNECTION_DETAILS,
    ...listKeys(`
      content-type binder default-binder function source *-bindings listener rabbit.binder kafka binders.*.type
      binders.*.default-candidate binders.*.inherit-environment *.prefix *.queue-name-group-only *.consumer-tag-prefix
      *.header-patterns *.declare-exchange *.use-native-*coding *.compress rabbit.producer.routing-key*`),
  ],
  unmodelled: [
    ...CONNECTION_LIMITS,
    ...listKeys(`
      rabbit.consumer.max-concurrency rabbit.consumer.dlq-max-length rabbit.consumer.delayed-exchange
      rabbit.producer.delayed-exchange rabbit.producer.auto-bind-dlq consumer.retryable-exceptions consumer.partitioned
      producer.partition-count producer.partition-key-expression instance-count instance-index
      *.declare-exchange`),
  ],
  leavesToCode: ['republish_unconfirmed'],
  listCodeNeeds,
  writeAddresses,
  write(name, value) {
    const prefix = name in connectionKeys ? 'spring.rabbitmq.' : 'spring.cloud.stream.';
    const path = name in connectionKeys ? name : name.replace(/^(rabbit\.)?/, '$1bindings.NAME.');
    return `${prefix}${path}=${formatPlain(value)}`;
  },
  planConsumer(values, context) {
    const { queue, exchanges } = context;
    const attempts = values['consumer.max-attempts'];
    const exchange = values['rabbit.consumer.dead-letter-exchange'];
    // A custom error handler gets the message, which is then acknowledged.
    const isCustom = values['error-handler-definition'] !== undefined;
    const republishes = values['rabbit.consumer.republish-to-dlq'] && !isCustom;
    const routingKey = values['rabbit.consumer.dead-letter-routing-key'] ?? queue;
    const hasExchange = values['rabbit.consumer.auto-bind-dlq'] || exchanges.has(exchange);
    return {
      ...planContainer(values['rabbit.consumer.acknowledge-mode']),
      ...planConnection(values),
      declares: declareStreamQueue(values, context),
      topology: declareStreamTopology(values, context),
      prefetch: values['rabbit.consumer.prefetch'],
      channels: values['consumer.concurrency'],
      retry: planRetries(
        attempts,
        values['consumer.back-off-initial-interval'],
        values['consumer.back-off-multiplier'],
        values['consumer.back-off-max-interval'],
      ),
      errorTarget: republishes && hasExchange ? { exchange, routingKey } : undefined,
      acksFailures: republishes || isCustom || undefined,
      requeue: values['rabbit.consumer.requeue-rejected'] && attempts === 1,
      receiveTimeoutUs: RECEIVE_TIMEOUT_US,
      ownConnection: {},
      reconnectUs: Math.max(values['rabbit.consumer.recovery-interval'], MILLISECOND_US),
    };
  },
  planPublisher(values, { exchanges }) {
    const { destination: exchange } = values;
    const template = planTemplate(values);
    const groups = values['producer.required-groups'] ?? [];
    const queues = groups.map((group) => `${exchange}.${group.trim()}`);
    return {
      ...template,
      exchange,
      persistent: values['rabbit.producer.delivery-mode'] === 'PERSISTENT',
      mandatory: values['producer.error-channel-enabled'] || values['rabbit.producer.use-confirm-header'],
      topology:
        exchange === undefined
          ? undefined
          : {
              exchanges: [
                {
                  exchange,
                  exchangeType: values['rabbit.producer.exchange-type'] ?? exchanges.get(exchange) ?? 'topic',
                },
              ],
              queues: queues.map((queue) => ({ queue, ...DURABLE, arguments: {} })),
              bindings: queues.map((queue) => ({
                queue,
                exchange,
                routingKey: values['rabbit.producer.binding-routing-key'],
                arguments: {},
              })),
            },
    };
  },
});

function declareStreamQueue(
  values: StreamValues,
  { queue, listed }: FrameworkContext,
): ConsumerParts['declares'] {
  if (listed === undefined && values.destination !== undefined && values.group === undefined)
    return { durable: false, exclusive: true, autoDelete: true };
  // A republished message needs no arguments, so a listed queue counts as having them.
  const isCovered = listed !== undefined && values['rabbit.consumer.republish-to-dlq'];
  const deadLettering = {
    'x-dead-letter-exchange': values['rabbit.consumer.dead-letter-exchange'],
    'x-dead-letter-routing-key': values['rabbit.consumer.dead-letter-routing-key'] ?? queue,
  };
  return {
    ...(!values['rabbit.consumer.durable-subscription'] && { durable: false, autoDelete: true }),
    arguments: {
      ...(values['rabbit.consumer.quorum.enabled'] &&
        collectArguments({
          'x-queue-type': 'quorum',
          'x-delivery-limit': values['rabbit.consumer.quorum.delivery-limit'],
        })),
      ...collectArguments({
        'x-message-ttl': values['rabbit.consumer.ttl'],
        'x-max-length': values['rabbit.consumer.max-length'],
        'x-max-priority': values['rabbit.consumer.max-priority'],
        'x-single-active-consumer': values['rabbit.consumer.single-active-consumer'] || undefined,
      }),
      ...(values['rabbit.consumer.auto-bind-dlq'] && !isCovered && deadLettering),
    },
  };
}

function declareStreamTopology(values: StreamValues, { queue, exchanges }: FrameworkContext): ClientTopology {
  const ttlUs = values['rabbit.consumer.dlq-ttl'];
  const onward = values['rabbit.consumer.dlq-dead-letter-exchange'];
  const table = {
    ...(ttlUs !== undefined && { 'x-message-ttl': Math.round(ttlUs / MILLISECOND_US) }),
    ...(onward !== undefined && { 'x-dead-letter-exchange': onward }),
  };
  const deadLetters = {
    queue: values['rabbit.consumer.dead-letter-queue-name'] ?? `${queue}.dlq`,
    ...DURABLE,
    arguments: table,
  };
  const hasDeadLetters = values['rabbit.consumer.auto-bind-dlq'];
  const exchange = values['rabbit.consumer.dead-letter-exchange'];
  const routes = [
    ...(values.destination === undefined || !values['rabbit.consumer.bind-queue']
      ? []
      : [
          {
            queue,
            exchange: values.destination,
            type: values['rabbit.consumer.exchange-type'] ?? 'topic',
            key: values['rabbit.consumer.binding-routing-key'],
          },
        ]),
    ...(hasDeadLetters
      ? [
          {
            queue: deadLetters.queue,
            exchange,
            type: 'direct',
            key: values['rabbit.consumer.dead-letter-routing-key'] ?? queue,
          },
        ]
      : []),
  ];
  return {
    exchanges: routes.map((each) => ({
      exchange: each.exchange,
      exchangeType: exchanges.get(each.exchange) ?? each.type,
    })),
    queues: hasDeadLetters ? [deadLetters] : [],
    bindings: routes.map((each) => ({
      queue: each.queue,
      exchange: each.exchange,
      routingKey: each.key,
      arguments: {},
    })),
  };
}
