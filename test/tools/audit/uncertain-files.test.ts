// Promise: an audit of files says that it cannot tell rather than guess, and its advice takes effect where it is given.
import { expect, test } from 'vitest';
import { auditStatically, listMistakes } from '../readers/application/audited.ts';
import { compose, type Files, repository } from '../readers/project/repository.ts';

/** Beside a broker without mistakes, so that code which is not understood is no error. */
async function auditFiles(files: Files) {
  const result = await auditStatically(repository({ 'compose.yaml': compose(), ...files }));
  const findings = result.findings.filter(({ severity }) => severity !== 'info');
  return {
    ...result,
    findings,
    kinds: findings.map(({ kind }) => kind).toSorted(),
    advice: findings.flatMap(({ fix }) => fix?.lines.map(({ text }) => text) ?? []).toSorted(),
    unread: result.skipped.filter(({ kind }) => kind === 'application'),
  };
}

test('NestJS options are neither a server nor a client until their file shows which', async () => {
  const options = "const options = { transport: Transport.RMQ, options: { queue: 'sacks', noAck: true } };";
  expect(await auditFiles({ 'mill.ts': options })).toMatchObject({
    kinds: [],
    unread: [{ location: { line: 1 } }],
  });
  const server = await auditFiles({ 'mill.ts': `${options}\napp.connectMicroservice(options);` });
  expect(server).toMatchObject({ kinds: ['auto_ack'], unread: [] });
});

test("Spring Boot's properties do not reach a factory that the application creates", async () => {
  const project = (code: string): Files => ({
    'application.properties': 'spring.rabbitmq.publisher-confirm-type=correlated',
    'Mill.java': `import org.springframework.amqp.rabbit.core.RabbitTemplate;
      class Mill { void grind() { ${code} rabbitTemplate.convertAndSend("flour", sack); } }`,
  });
  const factory = 'var factory = new CachingConnectionFactory();';
  expect(await auditFiles(project(factory))).toMatchObject({
    kinds: ['no_confirms'],
    advice: [expect.stringContaining('setPublisherConfirmType')],
  });
  for (const code of ['', `${factory} factory.setPublisherConfirmType(CORRELATED);`])
    expect((await auditFiles(project(code))).kinds).toEqual([]);
  const listeners = await auditFiles(project('new SimpleRabbitListenerContainerFactory();'));
  expect(listeners.unread).toHaveLength(1);
});

const celery = "from celery import Celery\napp = Celery('mill', broker='amqp://mq')\n";

test('Celery in Django gets, and reads, only upper-case names in its namespace', async () => {
  const project = (settings: readonly string[]): Files => ({
    'celery.py': `${celery}app.config_from_object('django.conf:settings', namespace='CELERY')`,
    'tasks.py': '@shared_task\ndef grind(): grind.delay()',
    'settings.py': settings.join('\n'),
  });
  const { advice } = await auditFiles(
    project(['task_acks_late = True', "broker_transport_options = {'confirm_publish': True}"]),
  );
  expect(advice).toEqual([
    "CELERY_BROKER_TRANSPORT_OPTIONS = {'confirm_publish': True}",
    'CELERY_TASK_ACKS_LATE = True',
  ]);
  expect((await auditFiles(project(advice))).kinds).toEqual([]);
});

test('a Celery application is a worker only if its module has tasks, and a publisher if it sends them', async () => {
  const files = {
    'shop/requirements.txt': 'celery',
    'shop/app.py': `${celery}app.send_task('grind')`,
    'mill/requirements.txt': 'celery',
    'mill/app.py': `${celery}@app.task\ndef grind(): pass`,
  };
  expect(await listMistakes(files)).toEqual(['early_ack mill/app.py:2', 'no_confirms shop/app.py:2']);
});

test.each([
  ['words.ts', "const words = ['rascal'];", []],
  ['mill.ts', "import { Broker } from 'rascal';", [{ message: expect.stringContaining('rascal') as string }]],
])('%s is named as unread only if it uses a library', async (file, text, unread) => {
  expect((await auditFiles({ [file]: text })).unread).toMatchObject(unread);
});

const amqplib = (code: string): Files => ({ 'mill.js': `import amqp from 'amqplib';\n${code}` });

test("a wrapper's parameter is not counted as another queue", async () => {
  const names = ["'rye'", "'oats'", "'wheat'", "'spelt'", 'name'];
  const code = names.map((name) => `channel.assertQueue(${name}, { durable: false });`).join('\n');
  expect((await auditFiles(amqplib(code))).findings).toMatchObject([
    { title: 'At least 4 queues are not durable' },
  ]);
});

test('a prefetch limit is not advised for a handler that may acknowledge before its work', async () => {
  const consume = (...steps: readonly string[]): Files =>
    amqplib(`channel.consume('sacks', (sack) => {\n${steps.join('\n')}\n});`);
  const early = await auditFiles(consume('channel.ack(sack);', 'grind(sack);'));
  expect(early).toMatchObject({ kinds: [], unread: [{ location: { line: 3 } }] });
  const late = await auditFiles(consume('grind(sack);', 'channel.ack(sack);'));
  expect(late).toMatchObject({ kinds: ['unlimited_prefetch'], unread: [] });
});

test('values that only the running application knows are listed as not checked', async () => {
  const { skipped } = await auditFiles(
    amqplib("channel.assertQueue('sacks', { durable });\nchannel.consume('sacks', grind, { noAck });"),
  );
  expect(skipped.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['non_durable_queue', 'auto_ack']));
});

test('a classic queue that an unread policy may mirror is only a note', async () => {
  const nodes = ['mq1', 'mq2', 'mq3'];
  const cluster = {
    'compose.yaml': compose(
      {
        image: 'rabbitmq:3.12',
        environment: { RABBITMQ_ERLANG_COOKIE: 'cookie' },
        volumes: ['./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf'],
      },
      nodes,
    ),
    'rabbitmq.conf': [
      'cluster_formation.peer_discovery_backend = classic_config',
      ...nodes.map((node, nth) => `cluster_formation.classic_config.nodes.${nth + 1} = rabbit@${node}`),
    ].join('\n'),
    ...amqplib("channel.assertQueue('sacks');"),
  };
  expect((await auditFiles(cluster)).kinds).toContain('unreplicated_queue');
  const readme = 'rabbitmqctl set_policy all "$PATTERN" \'{"ha-mode":"all"}\'';
  const { data } = await auditFiles({ ...cluster, 'readme.md': readme });
  expect(data.findings.filter(({ kind }) => kind === 'unreplicated_queue')).toMatchObject([
    { severity: 'info' },
  ]);
});

test('the advice on volumes asks for a hostname if any of the services lacks one', async () => {
  const services = compose({ volumes: null }, ['mq1', 'mq2']).replace('    hostname: "mq2"\n', '');
  expect((await auditFiles({ 'compose.yaml': services })).advice).toContain('hostname: mq2');
});

test('a partition strategy counts even if the rest of the deployment cannot be read', async () => {
  const { skipped, kinds } = await auditFiles({
    'compose.yaml': '',
    'install.sh':
      'apt-get install rabbitmq-server\nrabbitmqctl join_cluster rabbit@mq1\necho "cluster_partition_handling = autoheal" > /etc/rabbitmq/rabbitmq.conf',
  });
  expect([...kinds, ...skipped.map(({ kind }) => kind)]).not.toContain('partition_handling');
});
