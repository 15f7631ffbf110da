// Promise: a framework's default is only reported if nothing in the repository may override it.
import { expect, test } from 'vitest';
import { compose, type Files, repository } from '../project/repository.ts';
import { auditStatically, listMistakes } from './audited.ts';

const spring = {
  'Mill.java': `import org.springframework.amqp.rabbit.core.RabbitTemplate;
class Mill {
  @RabbitListener(queues = "sacks") void grind(String sack) {
    rabbitTemplate.convertAndSend("flour", sack); webSocket.send(sack); } }`,
};
const nest = (options: string): Files => ({
  'main.ts': `NestFactory.createMicroservice(App, {\ntransport: Transport.RMQ,\noptions: { queue: 'sacks', ${options} } });`,
});
const celery = (broker: string, more = ''): Files => ({
  'tasks.py': `from celery import Celery\napp = Celery('mill', broker='${broker}://mq')\n${more}\n@app.task\ndef grind(): grind.delay()`,
});
const bus =
  'services.AddMassTransit(x => { x.AddConsumer<Mill>(); x.UsingRabbitMq((_, bus) => {}); });\nclass Mill : IConsumer<Sack> {}';
const queues = (declaration: string): Files => ({
  'Queues.java': `import org.springframework.amqp.core.*;\nclass Queues { Queue sacks() { return ${declaration}; } }`,
  'Names.java': 'class Names { static final String SACKS = "sacks"; static final boolean KEPT = false; }',
});
const symfony = (dsn: string, more = ''): Files => ({
  '.env': `# MQ=amqp://old\nMQ=${dsn}`,
  'config/packages/messenger.yaml': `framework:
  messenger:
    # failure_transport: failed
    transports:
      mill: '%env(MQ)%'
    routing: { App\\Sack: mill }
    ${more}`,
  'src/Mill.php': '<?php\n#[AsMessageHandler]\nclass Mill {}',
});

test.each<[string, Files, readonly string[]]>([
  ["Spring's defaults", spring, ['no_confirms Mill.java:4', 'requeue_loop Mill.java:3']],
  [
    'safe Spring settings',
    {
      ...spring,
      'application.properties':
        'spring.rabbitmq.publisherConfirmType=simple\nspring.rabbitmq.listener.simple.retry.enabled=true',
    },
    [],
  ],
  [
    "Spring's defaults, written out",
    {
      ...spring,
      'application.properties':
        'spring.rabbitmq.listener.simple.default-requeue-rejected=true\nspring.rabbitmq.listener.simple.acknowledge-mode=auto',
    },
    ['no_confirms Mill.java:4', 'requeue_loop Mill.java:3'],
  ],
  [
    'a default that is spelt as a word, and a sentence that names a remedy',
    {
      ...spring,
      'application.properties': 'spring.rabbitmq.listener.simple.default-requeue-rejected=yes',
      'Notes.java': 'class Notes { void warn() { log.warn("no RetryInterceptor yet"); } }',
    },
    ['no_confirms Mill.java:4', 'requeue_loop Mill.java:3'],
  ],
  [
    'a container that a placeholder selects',
    {
      'application.properties':
        'spring.rabbitmq.listener.type=${KIND}\nspring.rabbitmq.listener.direct.acknowledge-mode=none',
    },
    ['auto_ack application.properties:2'],
  ],
  [
    'the keys of a container that is not selected',
    {
      ...spring,
      'application.properties':
        'spring.rabbitmq.listener.direct.acknowledge-mode=none\nspring.rabbitmq.listener.direct.retry.enabled=true',
    },
    ['no_confirms Mill.java:4', 'requeue_loop Mill.java:3'],
  ],
  [
    'a template that only its type identifies',
    {
      'Mill.java': `import org.springframework.amqp.rabbit.core.RabbitTemplate;
class Mill { RabbitTemplate chute; JmsTemplate post;
  void grind() { chute.convertAndSend("flour", sack); }
  void bill() { post.convertAndSend("bills", sack); } }`,
    },
    ['no_confirms Mill.java:3'],
  ],
  [
    'Redis as the result backend, and in a comment',
    celery(
      'amqp',
      "app.conf.update(broker_pool_limit=1, result_backend='redis://cache') # the broker was redis",
    ),
    ['early_ack tasks.py:2', 'no_confirms tasks.py:2'],
  ],
  [
    'a broker from the environment',
    {
      'tasks.py': (celery('redis')['tasks.py'] as string).replace(
        "'redis://mq'",
        "os.getenv('MQ', 'redis://mq')",
      ),
      '.env': 'MQ=amqp://mq',
    },
    ['early_ack tasks.py:2', 'no_confirms tasks.py:2'],
  ],
  ['a configuration server', { ...spring, 'application.yml': 'spring.config.import: "configserver:"' }, []],
  [
    'unsafe Spring settings',
    {
      'application.yml':
        'spring:\n  rabbitmq:\n    publisher-confirm-type: none\n    listener.simple.acknowledge-mode: NONE',
    },
    ['auto_ack application.yml:4', 'no_confirms application.yml:3'],
  ],
  [
    'Spring Cloud Stream',
    {
      'pom.xml': 'spring-cloud-starter-stream-rabbit',
      'application.properties': 'spring.cloud.stream.bindings.grind-in-0.group=mill',
    },
    ['failed_messages_dropped application.properties:1'],
  ],
  [
    'a group on an output binding',
    {
      'pom.xml': 'spring-cloud-starter-stream-rabbit',
      'application.properties':
        'spring.cloud.stream.bindings.grind-out-0.group=mill\nspring.cloud.stream.bindings.sift-in-0.group=mill',
    },
    ['failed_messages_dropped application.properties:2'],
  ],
  [
    'an input binding with a name of its own',
    {
      'pom.xml': 'spring-cloud-starter-stream-rabbit',
      'application.properties':
        'spring.cloud.stream.function.bindings.sift-in-0=flour\nspring.cloud.stream.bindings.flour.group=mill',
    },
    ['failed_messages_dropped application.properties:2'],
  ],
  [
    'a NestJS module that nothing imports',
    {
      'main.ts': 'NestFactory.create(Mill);',
      'mill.ts': '@Module({ imports: [Sacks /* , Chaff */] }) export class Mill {}',
      ...Object.fromEntries(
        ['Sacks', 'Chaff'].map((name) => [
          `${name}.ts`,
          `@Module({ imports: [ClientsModule.register([{ transport: Transport.RMQ, options: { queue: '${name.toLowerCase()}', queueOptions: { durable: false } } }])] }) export class ${name} {}`,
        ]),
      ),
    },
    ['non_durable_queue Sacks.ts:1'],
  ],
  [
    "NestJS's defaults",
    nest('queueOptions: { durable: false }'),
    ['auto_ack main.ts:2', 'non_durable_queue main.ts:3'],
  ],
  ['NestJS options from elsewhere', nest('...options'), []],
  ['safe NestJS options', nest('noAck: false, prefetchCount: 5'), []],
  ["Celery's defaults", celery('amqp'), ['early_ack tasks.py:2', 'no_confirms tasks.py:2']],
  ['late acknowledgements', celery('amqp', 'app.conf.task_acks_late = True'), ['no_confirms tasks.py:2']],
  [
    "another library's tasks",
    { 'tasks.py': (celery('amqp')['tasks.py'] as string).replace('@app.task', '@sieve.task') },
    ['no_confirms tasks.py:2'],
  ],
  ['MassTransit', { 'Program.cs': bus }, ['no_retries Program.cs:1']],
  ['MassTransit with retries', { 'Program.cs': bus.replace('{}', 'bus.UseMessageRetry(Retry)') }, []],
  [
    'a bus that only publishes',
    { 'Program.cs': bus.replace('x.AddConsumer<Mill>();', ''), ...nest('noAck: false, prefetchCount: 5') },
    [],
  ],
  [
    'a listener that catches everything',
    {
      'Mill.java': spring['Mill.java'].replace(
        'webSocket.send(sack);',
        'try { sift(); } catch (Exception e) {}',
      ),
    },
    ['no_confirms Mill.java:4'],
  ],
  [
    'a builder with a TTL',
    queues('QueueBuilder.durable(Names.SACKS).ttl(500).build()'),
    ['message_ttl Queues.java:2'],
  ],
  [
    'a builder that dead-letters',
    queues('QueueBuilder.durable("a").ttl(500).deadLetterExchange("b").build()'),
    [],
  ],
  [
    'a builder with an unknown argument',
    queues('QueueBuilder.durable("a").ttl(500).withArguments(more).build()'),
    [],
  ],
  ['a constant from another file', queues('new Queue("a", Names.KEPT)'), ['non_durable_queue Queues.java:2']],
  ["another type's constant", queues('new Queue("a", Others.KEPT)'), []],
  [
    "Symfony's defaults",
    symfony('amqp://mq'),
    [
      'failed_messages_dropped config/packages/messenger.yaml:5',
      'no_confirms config/packages/messenger.yaml:5',
    ],
  ],
  ['safe Symfony settings', symfony('amqp://mq?confirm_timeout=5', 'failure_transport: failed'), []],
  [
    'Symfony on another broker',
    { ...symfony('doctrine://default'), ...nest('noAck: false, prefetchCount: 5') },
    [],
  ],
])('%s', async (_, files, expected) => {
  expect(await listMistakes(files)).toEqual(expected);
});

test('Celery on another broker is named, and not audited', async () => {
  const { findings, skipped } = await auditStatically(
    repository({ ...celery('redis'), 'compose.yaml': compose() }),
  );
  expect(findings.map(({ kind }) => kind)).toEqual(['single_node']);
  expect(skipped.find(({ kind }) => kind === 'application')?.message).toContain('its broker is redis');
});

test('the advice names the keys of the selected listener container', async () => {
  const settings = 'spring.rabbitmq.listener: { type: direct, direct.acknowledge-mode: none }';
  const { findings } = await auditStatically(repository({ 'application.yml': settings }));
  expect(findings[0]!.fix!.lines[0]!.text).toBe('spring.rabbitmq.listener.direct.acknowledge-mode=auto');
});

test('a bus whose consumers are registered elsewhere is named as not checked', async () => {
  const files = { 'Program.cs': bus.replace('x.AddConsumer<Mill>()', 'Wiring.Attach(x)') };
  await expect(listMistakes(files)).rejects.toThrow('nothing could be checked');
});
