// Promise: a call that may belong to one of several consumers is not stated of each.
import { describe, expect, test } from 'vitest';
import { type Files, repository } from '../project/repository.ts';
import { auditStatically } from './audited.ts';

async function findRisk(files: Files, wanted = 'failed_messages_dropped') {
  const { findings } = await auditStatically(repository(files));
  return findings.find(({ kind }) => kind === wanted);
}

const python = (queue: string, head = '', handler = 'work'): string =>
  `import pika\n${head}\nchannel = connection.channel()\nchannel.queue_declare('${queue}', durable=True)\nchannel.basic_consume('${queue}', ${handler})\n`;
const script = (queue: string, head = ''): string =>
  `import amqp from 'amqplib';\n${head}\nchannel.assertQueue('${queue}');\nchannel.consume('${queue}', work);\n`;
const java = (queue: string, handler = 'Other'): string =>
  `import com.rabbitmq.client.Channel;\nclass Main { void run(Channel channel) { channel.queueDeclare("${queue}", true, false, false, null); channel.basicConsume("${queue}", false, new ${handler}()); } }`;
const go = (queue: string): string =>
  `package main\nimport amqp "github.com/rabbitmq/amqp091-go"\nfunc run(ch *amqp.Channel) {\nch.QueueDeclare("${queue}", true, false, false, false, nil)\nch.Consume("${queue}", "", false, false, false, false, nil)\n}\n`;
const REJECT = 'def drop(ch, method):\n    ch.basic_reject(method.delivery_tag, False)\n';

describe('a rejection in a file without consumers', () => {
  test.each([
    ['py', python, 'ch.basic_reject(tag, False)'],
    ['py', python, 'ch.basic_nack(tag, requeue=False)'],
    ['js', script, 'channel.nack(message, false, false);'],
    ['js', script, 'channel.nackAll(false);'],
    ['js', script, "import amqp from 'amqplib';\nchannel.reject(message, false);"],
    ['java', java, 'class Drop { void run() { channel.basicNack(tag, false, false); } }'],
    ['java', java, 'class Drop { void run() { channel.basicReject(tag, false); } }'],
    ['go', go, 'package main\nfunc drop() {\nd.Nack(false, false)\n}\n'],
    ['go', go, 'package main\nfunc drop() {\nd.Reject(false)\n}\n'],
  ])('belongs to the service in whose folder it is: %s %#', async (ending, consume, call) => {
    const files = {
      [`loom/weave.${ending}`]: consume('wool'),
      [`loom/errors/drop.${ending}`]: call,
      [`vat/dye.${ending}`]: consume('cloth'),
    };
    expect(await findRisk(files)).toMatchObject({ queues: ['wool'], clients: [`weave.${ending}`] });
  });

  test.each<Files>([
    { 'weave.py': python('wool', 'from errors import drop'), 'dye.py': python('cloth'), 'errors.py': REJECT },
    { 'weave.py': python('wool'), 'dye.py': python('cloth'), 'errors.py': `import weave\n${REJECT}` },
    {
      'loom/weave.py': python('wool', 'from vat import errors'),
      'vat/dye.py': python('cloth'),
      'vat/errors.py': REJECT,
    },
    {
      'loom/weave.py': python('wool', 'import errors'),
      'loom/errors.py': REJECT,
      'vat/dye.py': python('cloth', 'import errors'),
      'vat/errors.py': 'LIMIT = 3',
    },
    {
      'weave.js': script('wool', "import { work } from './on-error/index.js';"),
      'dye.js': script('cloth'),
      'on-error/index.js': 'channel.nack(message, false, false);',
    },
    {
      'Weave.java': java('wool', 'Drop'),
      'Dye.java': java('cloth'),
      'Drop.java': 'class Drop { void run() { channel.basicReject(tag, false); } }',
    },
  ])('belongs to the consumer that an import links to it: %#', async (files) => {
    expect(await findRisk(files)).toMatchObject({ queues: ['wool'] });
  });

  test('is stated of one of the consumers that remain', async () => {
    const files = {
      'loom/weave.py': python('wool'),
      'vat/dye.py': python('cloth'),
      'shared/errors.py': REJECT,
    };
    expect(await findRisk(files)).toMatchObject({
      title: expect.stringMatching(/^At least one of consumers "weave.py" and "dye.py" rejects/),
      queues: ['wool', 'cloth'],
    });
  });

  test('is not stated of another consumer beside one that certainly rejects', async () => {
    const files = {
      'loom/weave.py': python('wool', REJECT),
      'vat/dye.py': python('cloth'),
      'shared/errors.py': REJECT,
    };
    expect(await findRisk(files)).toMatchObject({
      title: expect.stringMatching(/^Consumer "weave.py" rejects/),
      message: expect.stringContaining('cannot tell from which of these queues'),
    });
  });
});

test.each<[Files, readonly string[]]>([
  [{ 'mill.py': python('wool', REJECT, 'drop') + python('cloth') }, ['wool']],
  [
    {
      'mill.py':
        python('wool', `${REJECT}def work(ch, method):\n    drop(ch, method)\n`, 'drop') + python('cloth'),
    },
    ['wool', 'cloth'],
  ],
  [
    { 'mill.js': script('wool').replace('work', '(m) => channel.nack(m, false, false)') + script('cloth') },
    ['wool'],
  ],
  [
    {
      'mill.js':
        script('wool', 'const drop = (m) => channel.nack(m, false, false);').replace('work', 'drop') +
        script('cloth'),
    },
    ['wool'],
  ],
])(
  'a rejection in a file with two consumers belongs to those whose handler may reach it: %#',
  async (files, queues) => {
    expect(await findRisk(files)).toMatchObject({ queues });
  },
);

test.each([
  ['ch.basic_qos(prefetch_count=0)', 'unlimited_prefetch'],
  ['ch.basic_qos(prefetch_count=5)', 'unlimited_prefetch'],
  ['ch.confirm_delivery()', 'no_confirms'],
])('the stray call %s decides nothing about a client with a channel of its own', async (call, kind) => {
  const client = `${python('wool')}channel.basic_publish('', 'wool', b'7')\n`;
  const files = { 'loom/weave.py': client, 'vat/setup.py': `import pika\n${call}\nch.basic_ack(tag)` };
  expect((await findRisk(files, kind))?.locations).toMatchObject([
    { file: expect.stringMatching(/weave\.py$/) },
  ]);
});

test('a stray acknowledgement may be that of any consumer, so none is said to lack one', async () => {
  const files = { 'loom/weave.py': python('wool') };
  const kind = 'consumer_never_acknowledges';
  expect(await findRisk(files, kind)).toBeDefined();
  expect(await findRisk({ ...files, 'vat/setup.py': 'ch.basic_ack(tag)' }, kind)).toBeUndefined();
});

test.each([
  ['channel', true],
  ['other', false],
])('a prefetch on "%s" is stated of the consumer on "channel": %s', async (receiver, isStated) => {
  const head = `import pika\nchannel = connection.channel()\nother = connection.channel()\n${receiver}.basic_qos(prefetch_count=0)`;
  const text = `${head}\nchannel.basic_consume('wool', work)\nchannel.basic_ack(tag)\n`;
  expect((await findRisk({ 'weave.py': text }, 'unlimited_prefetch')) !== undefined).toBe(isStated);
});

test.each(['', ", arguments={'x-dead-letter-exchange': 'scraps'}"])(
  'a rejection counts for the queue of its own folder, whatever another queue has: %j',
  async (table) => {
    const other = python('cloth').replace('durable=True', `durable=True${table}`);
    const found = await findRisk({
      'loom/weave.py': python('wool'),
      'loom/errors.py': REJECT,
      'vat/dye.py': other,
    });
    expect(found?.queues).toEqual(['wool']);
  },
);
