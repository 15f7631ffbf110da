// Promise: `audit` either judges a line or says that it did not, and finds only deployments that exist.
import path from 'node:path';
import { expect, test } from 'vitest';
import { check } from '../../../sim/tools/check/check.ts';
import { deriveScenario } from '../../../sim/tools/readers/management/derive-scenario.ts';
import { readProject } from '../../../sim/tools/readers/project/read-project.ts';
import { describeRunning } from '../../../sim/tools/rules/cluster/from-snapshot.ts';
import { listUnjudged } from '../../../sim/tools/rules/index.ts';
import { buildSnapshot, queue, type SnapshotParts } from '../readers/management/snapshots.ts';
import { auditStatically, listMistakes } from '../readers/application/audited.ts';
import { compose, type Files, kindsIn, repository } from '../readers/project/repository.ts';

const python = (...lines: string[]): string =>
  [
    'import pika',
    'channel = connection.channel()',
    "channel.queue_declare('wool', durable=True)",
    ...lines,
  ].join('\n');
const publish = (properties: string, key = "'wool'"): string =>
  `channel.basic_publish('', ${key}, b'7', pika.BasicProperties(delivery_mode=2, ${properties}))`;

/** The lines of remarks of this kind, none of which is essential. */
async function listSkipped(files: Files, wanted: string): Promise<readonly number[]> {
  const { data } = await auditStatically(repository(files));
  const own = data.skipped.filter(({ kind }) => kind === wanted);
  expect(own.filter(({ essential }) => essential)).toEqual([]);
  return own.map(({ location }) => location!.line);
}

test.each([
  python(publish("reply_to=''")),
  python(publish('reply_to=None')),
  python(`back = ''; ${publish('reply_to=back')}`),
  python(publish('priority=1', 'reply_topic')),
])('what only resembles RPC is judged: %s', async (text) => {
  expect(await listMistakes({ 'loom.py': text })).toContain('no_confirms loom.py:4');
});

test.each([
  publish('reply_to=back'),
  publish("reply_to='answers'"),
  publish("expiration='0'"),
  publish('priority=1', 'properties.reply_to'),
  "channel.basic_consume('', weave, auto_ack=True)",
  'channel.basic_nack(tag)',
])('an exempt line is listed: %s', async (line) => {
  expect(await listSkipped({ 'loom.py': python(line) }, 'exempt')).toEqual([4]);
});

test('a durable queue stays judged when it is named as a reply address', async () => {
  const text = python(
    publish("reply_to='wool'", "'yarn'"),
    "channel.basic_consume('wool', weave, auto_ack=True)",
  );
  expect(await listMistakes({ 'loom.py': text })).toContain('auto_ack loom.py:5');
});

const consume = "channel.basic_consume('wool', weave)";
const script = (options: string, call: string): string =>
  `import amqp from 'amqplib';\nchannel.assertQueue('wool', { ${options} });\nchannel.consume('wool', weave);\n${call}`;

test.each([
  [{ 'loom.py': python(consume, 'channel.basic_nack(tag, requeue=False)') }, 'loom.py:5'],
  [{ 'loom.py': python(consume), 'weave.py': 'ch.basic_reject(tag, False)' }, 'weave.py:1'],
  [{ 'loom.js': script('', 'channel.nack(message, false, false);') }, 'loom.js:4'],
  [{ 'loom.js': script("deadLetterExchange: 'scraps'", 'channel.reject(message, false);') }, undefined],
  [{ 'loom.js': script('', 'Promise.reject(error, false);') }, undefined],
])('a rejection is a finding without a dead-letter exchange: %j', async (files, place) => {
  const found = (await listMistakes(files)).find((each) => each.startsWith('failed_messages_dropped'));
  expect(found?.split(' ')[1]).toBe(place);
});

test('a rejection from a queue that is declared elsewhere is listed', async () => {
  const text = python("channel.basic_consume('yarn', weave)", 'channel.basic_nack(tag, requeue=False)');
  expect(await listSkipped({ 'loom.py': text }, 'failed_messages_dropped')).toEqual([5]);
});

const messenger = {
  'config/packages/messenger.yaml':
    'framework:\n  messenger:\n    transports:\n      wool: { dsn: "%env(WOOL_DSN)%", options: { exchange: { name: wool } } }\n    routing: { Shear: wool }\n',
};

test('an example address counts where there is no other, and a missing one is listed', async () => {
  const example = { ...messenger, '.env.dist': 'WOOL_DSN=amqp://loom/%2f' };
  expect((await listMistakes(example)).join()).toContain('no_confirms');
  const own = { ...example, '.env': 'WOOL_DSN=amqp://loom/%2f?confirm_timeout=5' };
  expect((await listMistakes(own)).join()).not.toContain('no_confirms');
  const { data } = await auditStatically(repository(messenger));
  expect(data.skipped.map(({ message }) => message).join()).toContain('set confirm_timeout');
});

test('a file that another one extends is no deployment of its own', async () => {
  const { data } = await auditStatically(
    repository({
      'compose.yaml': compose({ extends: { file: 'parts.yaml', service: 'quiet' } }),
      'parts.yaml': 'services:\n  quiet: { logging: { driver: local } }\n',
    }),
  );
  expect(data.clusters.map(({ name }) => name)).toEqual(['mq']);
});

test.each(['x-node', 'x-rabbitmq'])('check reads a Compose file with the anchor %s', async (key) => {
  const text = `${key}: &node\n  image: rabbitmq:4.3-management\nservices:\n  mq: { <<: *node }\n`;
  const { findings } = await check({ files: [path.join(repository({ 'stack.yaml': text }), 'stack.yaml')] });
  expect(findings.map(({ kind }) => kind)).toContain('single_node');
});

test.each([
  ['1.6.0', [], 'By default, version 1.6.0 of the operator runs RabbitMQ 3.8,'],
  ['2.3.0', [], 'RabbitMQ 3.11,'],
  [
    '2.22.0',
    [],
    'RabbitMQ 4.2, which no longer gets open source bug fixes or security patches. Its community support ended on 2026-07-31',
  ],
  ['1.6.0', [{ name: 'DEFAULT_RABBITMQ_IMAGE', value: 'rabbitmq:3.12.1' }], 'The image runs RabbitMQ 3.12,'],
])('operator %s with %j decides the version of a cluster without an image', async (version, env, says) => {
  const containers = [{ name: 'operator', image: `rabbitmqoperator/cluster-operator:${version}`, env }];
  const { findings } = await auditStatically(
    repository({
      'loom.yaml':
        'apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: { name: loom }\nspec: { replicas: 1 }\n',
      'operator.yaml': `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: operator }\nspec: ${JSON.stringify({ template: { spec: { containers } } })}\n`,
    }),
  );
  expect(findings.find(({ kind }) => kind === 'end_of_life')?.message).toContain(says);
});

const resource = (kind: string, spec: object): string =>
  `apiVersion: v1\nkind: ${kind}\nmetadata: { name: operator }\nspec: ${JSON.stringify(spec)}\n`;
const upstream = 'https://github.com/rabbitmq/cluster-operator';
const chart = 'rabbitmq-cluster-operator';
const values = { rabbitmqImage: { tag: '3.11.9-debian-11-r1' } };
const running = (image: string): string =>
  resource('Deployment', { template: { spec: { containers: [{ name: 'operator', image }] } } });

test.each([
  ['operator.yaml', running(`bitnami/${chart}:2.3.0-debian-11-r2`), '3.11'],
  ['operator.yaml', running('acme/kafka-cluster-operator:2.3.0'), undefined],
  [
    'kustomization.yaml',
    `resources: [loom.yaml, "${upstream}/releases/download/v2.3.0/cluster-operator.yml"]`,
    '3.11',
  ],
  ['system/kustomization.yaml', `resources: ["${upstream}/config/installation?ref=v2.3.0"]`, '3.11'],
  [
    'system/kustomization.yaml',
    `resources: ["${upstream}/releases/latest/download/cluster-operator.yml"]`,
    undefined,
  ],
  ['flux.yaml', resource('GitRepository', { url: upstream, ref: { tag: 'v2.3.0' } }), '3.11'],
  ['flux.yaml', resource('HelmRelease', { chart: { spec: { chart, version: '3.2.0' } }, values }), '3.11'],
  ['flux.yaml', resource('HelmRelease', { chart: { spec: { chart, version: '3.2.0' } } }), undefined],
  [
    'argo.yaml',
    resource('Application', { source: { repoURL: `${upstream}.git`, targetRevision: 'v2.3.0' } }),
    '3.11',
  ],
  ['argo.yaml', resource('Application', { source: { chart, helm: { valuesObject: values } } }), '3.11'],
  ['operator/values.yaml', 'rabbitmqImage:\n  tag: 3.11.9\n', '3.11'],
])('the operator is found in %s: %s', async (file, text, series) => {
  const { findings } = await auditStatically(
    repository({
      'loom.yaml':
        'apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: { name: loom }\nspec: { replicas: 1 }\n',
      [file]: text,
    }),
  );
  const message = findings.find(({ kind }) => kind === 'end_of_life')?.message ?? '';
  expect(/RabbitMQ (\d+\.\d+)/.exec(message)?.[1]).toBe(series);
});

test.each([
  [
    'loom.go',
    'package loom\nimport amqp "github.com/rabbitmq/amqp091-go"\nfunc weave() {\n  ch.Get("wool", true)\n  cache.Get("yarn", true)\n}',
  ],
  [
    'loom.js',
    "import amqp from 'amqplib';\nchannels.get('wool');\ncache.get('yarn', { noAck: true });\nchannel.get('wool', { noAck: true });",
  ],
])('a consumer that polls is judged: %s', async (file, text) => {
  expect(await listMistakes({ [file]: text })).toEqual([`auto_ack ${file}:4`]);
});

test('code with only one side says that the other was not checked', async () => {
  const tell = async (...lines: string[]): Promise<string> => {
    const { data } = await auditStatically(repository({ 'loom.py': python(...lines) }));
    return data.skipped.map(({ message }) => message).join();
  };
  expect(await tell(publish(''))).toContain('No consumer was recognised');
  expect(await tell(consume)).toContain('No publisher was recognised');
  expect(await tell(publish(''), consume)).not.toContain('was recognised');
});

test('a listener container that the code builds is listed', async () => {
  const text =
    'import org.springframework.amqp.rabbit.listener.*;\nclass Loom { Object build() { return new DirectMessageListenerContainer(); } }';
  expect(await listSkipped({ 'Loom.java': text, 'compose.yaml': compose() }, 'exempt')).toEqual([2]);
});

const classic = { type: 'classic' };
const careless = { name: 'weaver', consumer: { ack_required: false } };

test.each<[string, SnapshotParts, readonly RegExp[]]>([
  [
    'traffic that looks like RPC',
    {
      queues: [queue('wool', 5), queue('amq.gen-1', 5, { ...classic, exclusive: true })],
      clients: [
        { name: 'shop', publishes: 5, channel: { confirm: false } },
        { name: 'shop', consumes: 'amq.gen-1' },
        { name: 'weaver', consumes: 'wool' },
        { name: 'weaver', publishes: 5 },
      ],
    },
    [/publisher "shop.*RPC/],
  ],
  [
    'a lasting queue with a generated name, and its consumer',
    {
      queues: [queue('wool.anonymous.7', 5, classic)],
      clients: [{ ...careless, consumes: 'wool.anonymous.7' }],
    },
    [/queue "wool.anonymous.7"/, /consumer "weaver"/],
  ],
  ['a queue of an unknown type', { queues: [queue('wool', 0, { type: 'spindle' })] }, [/queue "wool"/]],
  [
    'nothing for an exclusive queue',
    {
      queues: [queue('amq.gen-1', 5, { ...classic, exclusive: true })],
      clients: [{ ...careless, consumes: 'amq.gen-1' }],
    },
    [],
  ],
])('a running cluster lists %s', (_title, parts, wanted) => {
  const cluster = describeRunning('test', 'snapshot', deriveScenario(buildSnapshot(parts)), null);
  expect(listUnjudged(cluster).map(({ message }) => message)).toEqual(
    wanted.map((pattern): unknown => expect.stringMatching(pattern)),
  );
});

test.each([
  [{ environment: { RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '+S 2:2' } }, 'memory'],
  [
    { environment: { RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '-rabbit vm_memory_high_watermark {absolute,9}' } },
    'watermark_below_idle',
  ],
  [{ environment: { RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '${SPINDLE}' } }, '?memory'],
  [{ command: '/spin.sh' }, '?memory'],
])('a memory limit is judged or listed: %j', (fields, kind) => {
  expect(kindsIn({ 'compose.yaml': compose({ mem_limit: '1g', ...fields }) })).toContain(kind);
});

const workload = (name: string, container: object) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: { template: { spec: { containers: [{ name, ...container }] } } },
});

test.each<readonly [Files, number]>([
  [{ 'compose.yaml': compose({ image: 'mill/wool-rmq:7', volumes: null }) }, 1],
  [{ 'compose.yaml': compose({ image: 'mill/bus', volumes: null, ports: ['5672:5672'] }) }, 1],
  [
    { 'compose.yaml': compose({ image: 'mill/bus', volumes: null, environment: ['RABBITMQ_NODENAME=a'] }) },
    1,
  ],
  [{ 'compose.yaml': compose({ image: 'haproxy', volumes: null, ports: ['5672:5672'] }) }, 0],
  [{ 'compose.yaml': compose({ image: 'mill/rabbitmq-loom', volumes: null }) }, 0],
  [{ 'bus.yaml': workload('bus', { image: 'mill/wool-rabbit-mq:7' }) }, 1],
  [{ 'bus.yaml': workload('bus', { image: 'mill/bus', env: [{ name: 'RABBITMQ_ERLANG_COOKIE' }] }) }, 1],
  [{ 'bus.yaml': workload('loom', { image: 'mill/loom', env: [{ name: 'RABBITMQ_HOST' }] }) }, 0],
])('a probable broker with an image of its own is listed: %j', (files, count) => {
  const { unread } = readProject([repository(files)]);
  expect(unread.filter(({ message }) => message.includes('was not judged'))).toHaveLength(count);
});

test('a probable broker that was not judged fails check', async () => {
  const sound = { 'rabbitmq.conf': 'heartbeat = 30\n' };
  const files = { ...sound, 'bus.yaml': workload('bus', { image: 'mill/wool-rabbit-mq:7' }) };
  expect(await listSkipped(files, 'unjudged_broker')).toHaveLength(1);
  const { passed, findings } = await check({ files: [repository(files)] });
  expect(findings.map(({ kind }) => kind)).toContain('unjudged_broker');
  expect(passed).toBe(false);
  expect((await check({ files: [repository(sound)] })).passed).toBe(true);
});
