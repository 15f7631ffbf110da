// Settings in the forms in which applications keep them, with everything that surrounds them there.
import { expect, test } from 'vitest';
import { loadText, simulate } from '../../simulation.ts';

function load(client: string, settings: string, { queue = 'jobs', key = 'jobs' } = {}) {
  const pasted = settings.replaceAll('\n', '\n        ');
  const text = `name: pasted
rabbitmq: "4.2"
nodes: [mq]
queues: [{ name: ${queue} }]
workloads:
  - name: worker
    consume:
      client: ${client}
      queue: ${queue}
      settings: ${pasted}
  - name: shop
    publish:
      client: ${client}
      routing_key: ${key}
      start: 1s
      messages: 3
      settings: ${pasted}
`;
  const [scenario] = loadText('pasted.yaml', text);
  const [worker, shop] = scenario!.workloads;
  return { worker, shop, countProcessed: () => simulate(scenario!).result.work.processed_once };
}

test("Spring Boot's application.yml", () => {
  const { worker, shop } = load(
    'spring-boot',
    `
server: { port: 8080 }
billing: { currency: EUR }
spring:
  datasource: { url: "jdbc:postgresql://db/billing" }
  rabbitmq:
    host: \${RABBIT_HOST:localhost}
    publisher-confirm-type: correlated
    address-shuffle-mode: random
    template: { mandatory: true, observation-enabled: true, retry: { enabled: true, initial-interval: 2s } }
    listener:
      direct: { prefetch: 1 }
      simple:
        prefetch: \${PREFETCH:20}
        auto-startup: true
        max-concurrency: 8
        retry: { enabled: "true", max-attempts: 4, initial-interval: 1000ms, multiplier: 2.0 }
setShutdownTimeout: 30000`,
  );
  expect(worker).toMatchObject({
    prefetch: 20,
    library: 'spring-3',
    retry: { attempts: 4, multiplier: 2 },
    shutdown: { timeoutUs: 30e6 },
    framework: { ignored: ['listener.simple.max-concurrency'] },
  });
  expect(shop).toMatchObject({ confirms: true, mandatory: true, sendRetry: { patienceUs: 4e6 } });
});

const BINDINGS = `
spring.cloud:
  function.definition: bill;audit
  stream:
    default-binder: rabbit
    default.consumer.max-attempts: 2
    bindings:
      bill-in-0: { destination: sales, group: billing, content-type: application/json, consumer.max-attempts: 5 }
      audit-in-0: { destination: sales, group: audit, consumer.concurrency: 9 }
      sell-out-0: { destination: sales }
    rabbit.bindings.bill-in-0.consumer: { auto-bind-dlq: true, dead-letter-queue-name: unpaid, binding-routing-key: "sold.*" }`;

test('of several bindings, each client takes its own', () => {
  const { worker, shop, countProcessed } = load('spring-cloud-stream', BINDINGS, {
    queue: 'sales.billing',
    key: 'sold.book',
  });
  expect(worker).toMatchObject({
    channels: 1,
    retry: { attempts: 5 },
    topology: { queues: [{ queue: 'unpaid' }] },
  });
  expect(shop).toMatchObject({ exchange: 'sales' });
  expect(countProcessed()).toBe(3);
});

test("Celery's settings in Django, with the names of Celery 3", () => {
  const { worker } = load(
    'celery',
    `
CELERY_BROKER_URL: amqp://mq//
CELERY_RESULT_BACKEND: None
CELERY_ACCEPT_CONTENT: [json]
CELERY_ACKS_LATE: True
CELERYD_CONCURRENCY: 3
CELERYD_PREFETCH_MULTIPLIER: 1
CELERYD_TASK_SOFT_TIME_LIMIT: 240
CELERY_TASK_TIME_LIMIT: 300
CELERY_TASK_ALWAYS_EAGER: False
CELERY_TASK_RESULT_EXPIRES: 3600
CELERY_WORKER_MAX_TASKS_PER_CHILD: 500
CELERY_TASK_ROUTES: { shop.tasks.*: { queue: jobs }, mail.tasks.*: { queue: mail } }
CELERYBEAT_SCHEDULE: { sweep: { task: shop.sweep, schedule: 10.0 } }
BROKER_TRANSPORT_OPTIONS: { visibility_timeout: 3600, confirm_publish: True }
BROKER_HEARTBEAT: None`,
  );
  expect(worker).not.toHaveProperty('acksEarly');
  expect(worker).toMatchObject({
    globalPrefetch: 3,
    timeLimit: { us: 240e6 },
    confirms: true,
    heartbeatUs: 0,
    framework: { ignored: ['worker_max_tasks_per_child', 'task_routes'] },
  });
});

const MESSENGER = `
framework:
  messenger:
    failure_transport: failed
    default_bus: commands
    buses: { commands: { middleware: [validation] }, events: ~ }
    transports:
      sync: "sync://"
      async:
        dsn: "%env(MESSENGER_TRANSPORT_DSN)%"
        options:
          exchange: { name: work, type: direct }
          queues:
            jobs: { binding_keys: [job], arguments: { x-max-length: 7 } }
            mails: { arguments: { x-max-length: 9 } }
            idle: ~
        retry_strategy: { max_retries: 5 }
      failed: { dsn: "doctrine://default?queue_name=failed", retry_strategy: { max_retries: 0 } }
    routing: { App\\Message\\Invoice: async }
when@test: { framework: { messenger: { transports: { async: "in-memory://" } } } }`;

test("Symfony's messenger.yaml", () => {
  expect(load('symfony', MESSENGER).worker).toMatchObject({
    retry: { attempts: 6 },
    errorTarget: { routingKey: 'failed' },
    declare: { arguments: { 'x-max-length': 7 } },
    framework: { ignored: [] },
  });
});

test("a Symfony worker does not take the arguments of another worker's queue", () => {
  const queues = '{ options.queues: { jobs: ~, mails: { arguments: { x-max-length: 9 } } } }';
  expect(load('symfony', queues).worker).not.toHaveProperty(['declare', 'arguments', 'x-max-length']);
  expect(load('symfony', queues, { queue: 'mails', key: 'mails' }).worker).toHaveProperty(
    ['declare', 'arguments', 'x-max-length'],
    9,
  );
});

test("MassTransit's calls", () => {
  const { worker } = load(
    'masstransit',
    `
h.Username: shop
endpoint.PrefetchCount: 8
endpoint.SetQueueArgument: { x-max-length: 7 }
endpoint.UseInMemoryOutbox(): true
cfg.UseMessageRetry: |
  r => {
    r.Ignore<ArgumentException>();
    r.Incremental(retryLimit: 2, initialInterval: TimeSpan.FromSeconds(1), intervalIncrement: TimeSpan.FromSeconds(2));
  }
cfg.UseDelayedRedelivery: r => r.Intervals(TimeSpan.FromMinutes(5), TimeSpan.FromHours(1))
MassTransitHostOptions: { StopTimeout: TimeSpan.FromSeconds(20), ConsumerStopTimeout: 30 }`,
  );
  expect(worker).toMatchObject({
    prefetch: 8,
    declare: { arguments: { 'x-max-length': 7 } },
    retry: { delaysUs: [1e6, 3e6] },
    redelivery: { delaysUs: [300e6, 3_600e6] },
    shutdown: { timeoutUs: 20e6 },
  });
});

test.each([
  ['wildcards: true', 'sold.book', 3],
  ['wildcards: true, patterns: ["returned.*"]', 'sold.book', 0],
  ['exchangeType: fanout', 'sold.book', 3],
  ['routingKey: sold', 'jobs', 3],
])('NestJS with an exchange and %s, sent to %s, processes %d', (options, key, processed) => {
  const settings = `{ transport: Transport.RMQ, options: { urls: ["amqp://mq?heartbeat=30"], exchange: sales, ${options} } }`;
  const { worker, countProcessed } = load('nestjs', settings, { key });
  expect(worker!.heartbeatUs).toBe(30e6);
  expect(countProcessed()).toBe(processed);
});

test("golevelup's module and subscriber", () => {
  const { worker } = load(
    'golevelup',
    `
exchange: sales
routingKey: [sold, returned]
errorBehavior: MessageHandlerErrorBehavior.NACK
uri: amqp://mq
exchanges: [{ name: sales, type: direct, options: { durable: true } }]
connectionInitOptions: { wait: false }
defaultSubscribeErrorBehavior: REQUEUE
channels: { main: { prefetchCount: 15, default: true }, slow: { prefetchCount: 1 } }
prefetchCount: 5`,
  );
  expect(worker).toMatchObject({
    prefetch: 15,
    requeue: false,
    topology: {
      exchanges: [{ exchange: 'sales', exchangeType: 'direct' }],
      bindings: [{ routingKey: 'sold' }, { routingKey: 'returned' }],
    },
  });
});

test.each([
  ['spring-boot', '{ SPRING_RABBITMQ_LISTENER_SIMPLE_PREFETCH: "7" }', { prefetch: 7 }],
  [
    'spring-boot',
    '{ listener: { type: direct, direct.consumers-per-queue: 3, simple.concurrency: 9 } }',
    { channels: 3 },
  ],
  ['spring-boot', '{ dynamic: false }', { framework: { ignored: ['dynamic'] } }],
  ['spring-cloud-stream', `${BINDINGS}\nbinding: audit-in-0`, { channels: 9, retry: { attempts: 2 } }],
  ['spring-boot', '{ SPRING_RABBITMQ_SSL_ENABLED: true }', { framework: { ignored: [] } }],
  [
    'spring-boot',
    '{ address-shuffle-mode: IN_ORDER }',
    { rotatesAddresses: true, framework: { ignored: [] } },
  ],
  ['spring-boot', '{ requested-heartbeat: PT1M30S }', { heartbeatUs: 90_000_000 }],
  [
    'spring-boot',
    '{ listener.simple: { default-requeue-rejected: "off", retry: { enabled: yes, max-interval: 1d } } }',
    { requeue: false, retry: { maxDelayUs: 86_400_000_000 } },
  ],
  [
    'spring-cloud-stream',
    '{ rabbit.consumer.dlqQuorum.enabled: true }',
    { framework: { ignored: ['rabbit.consumer.dlqQuorum.enabled'] } },
  ],
  [
    'celery',
    '{ autoretry_for: [OSError], retry_kwargs: { countdown: 7 }, default_retry_delay: 9 }',
    { retry: { delaysUs: [7_000_000] } },
  ],
  [
    'celery',
    '{ s3_bucket: b, worker_eta_task_limit: 5 }',
    { framework: { ignored: ['worker_eta_task_limit'] } },
  ],
  [
    'celery',
    '{ CELERY_WORKER_CONCURRENCY: 2, DEBUG: true, RETRY_BACKOFFS: 1 }',
    { framework: { ignored: [] } },
  ],
  ['celery', '{ --pool: solo }', { concurrency: 1, blocksHeartbeats: true }],
  [
    'symfony',
    '{ options.queues.jobs.arguments.x-max-length: 7 }',
    { declare: { arguments: { 'x-max-length': 7 } } },
  ],
  ['symfony', '{ stop_worker_on_signals: [SIGINT] }', { shutdown: { mode: 'immediate' } }],
])('%s reads case %#', (client, settings, worker) => {
  expect(load(client, settings).worker).toMatchObject(worker);
});

test.each([
  ['spring-cloud-stream', 'more than one binding: bill-in-0, audit-in-0', BINDINGS],
  ['symfony', 'did you mean "async"?', `${MESSENGER}\ntransport: asinc`],
  [
    'spring-boot',
    'did you mean "listener.simple.prefetch"?',
    '{ spring.rabbitmq.host: mq, listener.simple.prefech: 1 }',
  ],
  ['celery', 'did you mean "task_acks_late"?', '{ task_ack_late: true }'],
  ['spring-boot', 'is not one of', '{ address-shuffle-mode: sorted }'],
  ['spring-boot', 'expected', '{ listener.simple.prefetch: "${PREFETCH:many}" }'],
])('%s refuses settings with: %s', (client, message, settings) => {
  expect(() => load(client, settings)).toThrow(message);
});

test.each([
  ['spring-boot', 'listener.simple.prefetch', '"${PREFETCH}"'],
  ['celery', 'worker_concurrency', '0'],
  ['celery', 'worker_pool', '"shop.pools:Pool"'],
])('%s: %s is listed as ignored if the host decides its value', (client, key, value) => {
  const { worker, countProcessed } = load(client, `{ ${key}: ${value} }`);
  expect(JSON.stringify(worker)).toContain(`"ignored":["${key}"]`);
  expect(countProcessed()).toBe(3);
});
