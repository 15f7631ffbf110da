// Promise: code is reported for what its lines state, and never for a value that is only known at run time.
import { expect, test } from 'vitest';
import { compose, repository } from '../project/repository.ts';
import { auditStatically, listMistakes } from './audited.ts';
import { PROGRAMS } from './programs.ts';

test.each(PROGRAMS)(
  '$file: each mistake has its line, and its fix removes only that finding',
  async ({ file, lines, mistakes }) => {
    const text = lines.join('\n');
    const expected = Object.entries(mistakes)
      .map(([kind, [line]]) => `${kind} ${file}:${line}`)
      .toSorted();
    expect(await listMistakes({ [file]: text })).toEqual(expected);
    for (const [kind, [, wrong, right]] of Object.entries(mistakes))
      expect(await listMistakes({ [file]: text.replace(wrong, right) })).toEqual(
        expected.filter((each) => !each.startsWith(kind)),
      );
  },
);

const js = (code: string): string =>
  `import amqp from 'amqplib';\nconst channel = await connection.createConfirmChannel();\nchannel.assertQueue('sacks');\n${code}`;
const python = (code: string): string =>
  `import pika\nchannel.confirm_delivery()\nchannel.queue_declare('sacks', durable=True)\n${code}`;

test.each([
  ['a comment', 'a.js', js("// channel.assertQueue('chaff', { durable: false });")],
  ['a string', 'a.js', js('log("channel.assertQueue(\'chaff\', { durable: false })");')],
  [
    'a parameter that hides a constant',
    'a.js',
    js("const durable = false; function f(durable) { channel.assertQueue('chaff', { durable }); }"),
  ],
  [
    'a variable that changes',
    'a.js',
    js("let durable = false; function f() { durable = true; } channel.assertQueue('chaff', { durable });"),
  ],
  [
    'a spread',
    'a.js',
    js(
      "channel.assertQueue('chaff', { durable: false, ...options }); channel.sendToQueue('sacks', b, { ...more });",
    ),
  ],
  [
    'options that another function gets',
    'a.js',
    js("const options = {}; complete(options); channel.sendToQueue('sacks', b, options);"),
  ],
  [
    'a conditional property',
    'a.js',
    js("const options = {}; if (x) options.persistent = true; channel.sendToQueue('sacks', b, options);"),
  ],
  [
    "another library's method",
    'a.js',
    js("redis.publish('a', 'b', 'c'); stream.consume('a', f, { noAck: true });"),
  ],
  [
    'an exclusive queue',
    'a.js',
    js(
      "const { queue } = await channel.assertQueue('', { exclusive: true }); channel.consume(queue, f, { noAck: true });",
    ),
  ],
  [
    'an option that the library ignores',
    'a.js',
    js("channel.prefetch(1); channel.consume('sacks', (m) => channel.ack(m), { no_ack: true });"),
  ],
  [
    'an RPC reply through a variable',
    'a.js',
    js('const target = message.properties.replyTo; channel.sendToQueue(target, b);'),
  ],
  ['an RPC reply', 'a.js', js('channel.sendToQueue(message.properties.replyTo, b);')],
  [
    'a wrapper with the name of a method',
    'a.js',
    js("const outbox = { sendToQueue(queue, body) {} }; outbox.sendToQueue('sacks', b);"),
  ],
  [
    'a named argument before positional ones',
    'A.cs',
    'using RabbitMQ.Client;\nclass A { void Run() { channel.QueueDeclare(queue: "chaff", true, false, false, arguments: null); } }',
  ],
  ['keyword arguments', 'a.py', python("channel.queue_declare('chaff', **options)")],
  [
    'a value from a branch',
    'a.py',
    python("if x:\n    durable = False\nchannel.queue_declare('chaff', durable=durable)"),
  ],
  [
    'a reply queue',
    'a.py',
    python(
      "channel.queue_declare(slips)\nchannel.basic_consume(slips, read, True)\nchannel.basic_publish('', 'sacks', b, pika.BasicProperties(reply_to=slips))",
    ),
  ],
  ['a message that expires at once', 'a.js', js("channel.sendToQueue('sacks', b, { expiration: 0 });")],
  [
    'a prefetch for the whole channel after the consumer',
    'a.js',
    js("channel.consume('sacks', (m) => channel.ack(m)); channel.prefetch(5, true);"),
  ],
  ['a passive declaration', 'a.py', python("channel.queue_declare('chaff', passive=True)")],
])('%s is no finding', async (_, file, text) => {
  expect(await listMistakes({ [file]: text })).toEqual([]);
});

const go = (code: string): string =>
  `package mill\nimport amqp "github.com/rabbitmq/amqp091-go"\nfunc Grind(ch *amqp.Channel, own bool) {\n${code}\n}`;
const goPublisher = go(
  'ch.Publish("", "sacks", false, false, amqp.Publishing{DeliveryMode: amqp.Persistent})',
);

test.each<[string, Record<string, string>, readonly string[]]>([
  [
    "a prompt's Confirm",
    { 'a.go': goPublisher, 'ask.go': 'package mill\nfunc Ask(q string) { prompt.Confirm(q) }' },
    ['no_confirms a.go:4'],
  ],
  [
    "a channel's Confirm",
    { 'a.go': goPublisher, 'open.go': 'package mill\nfunc Open() { c.Confirm(false) }' },
    [],
  ],
  [
    'a named queue beside an exclusive one',
    {
      'a.py':
        "import pika\nch.confirm_delivery()\nch.queue_declare('', exclusive=True)\nch.basic_publish('', 'sacks', b)",
    },
    ['transient_messages a.py:4'],
  ],
  [
    'an unknown flag beside a known one',
    { 'a.go': go('ch.QueueDeclare("sacks", false, false, own, false, nil)') },
    ['non_durable_queue a.go:4'],
  ],
  [
    'a prefetch after the consumer',
    { 'a.js': js("channel.consume('sacks', (m) => channel.ack(m));\nchannel.prefetch(5);") },
    ['unlimited_prefetch a.js:4'],
  ],
  [
    'a consumer that is a generator',
    { 'a.py': python("for each in channel.consume('sacks', auto_ack=True): grind(each)") },
    ['auto_ack a.py:4'],
  ],
  [
    'a cancellation token after the body',
    { 'A.cs': 'using RabbitMQ.Client;\nawait ch.BasicPublishAsync("", "sacks", true, body, stoppingToken);' },
    ['no_confirms A.cs:2', 'transient_messages A.cs:2'],
  ],
])('%s', async (_, files, expected) => {
  expect(await listMistakes(files)).toEqual(expected);
});

test('an unknown delivery mode is listed as not checked', async () => {
  const { skipped } = await auditStatically(
    repository({ 'a.js': js("channel.sendToQueue('sacks', b, options);") }),
  );
  expect(skipped.map(({ kind }) => kind)).toContain('transient_messages');
});

test('a reply queue is reported if the broker refuses to declare it', async () => {
  const code = python(
    "channel.queue_declare('slips')\nchannel.basic_publish('', 'sacks', b, pika.BasicProperties(reply_to='slips'))",
  );
  const audit = (image: string) => listMistakes({ 'a.py': code, 'compose.yaml': compose({ image }) });
  expect(await audit('rabbitmq:4.2')).not.toContain('non_durable_queue a.py:4');
  expect(await audit('rabbitmq:4.3')).toContain('non_durable_queue a.py:4');
});

test('a missing call is only claimed if no file that can reach the channel has it', async () => {
  const worker = "import pika\ndef run(channel):\n    channel.basic_consume('sacks', handle)";
  expect(await listMistakes({ 'worker.py': worker })).toEqual(['consumer_never_acknowledges worker.py:3']);
  expect(await listMistakes({ 'worker.py': worker, 'end.py': 'c.basic_ack(tag)' })).toEqual([
    'unlimited_prefetch worker.py:3',
  ]);
  const setup = 'def prepare(c):\n    c.basic_qos(prefetch_count=limit)\n    return partial(c.basic_ack)';
  expect(await listMistakes({ 'worker.py': worker, 'setup.py': setup })).toEqual([]);
});

test.each([
  ['a.py', "import pika\nchannel.basic_get('sacks', auto_ack=True)"],
  ['A.java', 'import com.rabbitmq.client.*;\nclass A { void f() { channel.basicGet("sacks", true); } }'],
  ['A.cs', 'using RabbitMQ.Client;\nchannel.BasicGetAsync("sacks", autoAck: true);'],
])('%s: a polling consumer needs acknowledgements, but no prefetch', async (file, text) => {
  expect(await listMistakes({ [file]: text })).toEqual([`auto_ack ${file}:2`]);
  expect(await listMistakes({ [file]: text.replace('True', 'False').replace('true', 'false') })).toEqual([]);
});

test('queue arguments reach the rules for limits', async () => {
  const code = python(
    "arguments = {'x-message-ttl': 5000}\nchannel.queue_declare('chaff', durable=True, arguments=arguments)",
  );
  expect(await listMistakes({ 'a.py': code })).toEqual(['message_ttl a.py:5']);
  expect(
    await listMistakes({
      'a.py': code.replace(
        "\nchannel.queue_declare('chaff",
        "\narguments['x-dead-letter-exchange'] = 'dead'$&",
      ),
    }),
  ).toEqual([]);
});

test('code of a library that is not read is never an all-clear', async () => {
  await expect(listMistakes({ 'a.py': 'import aio_pika' })).rejects.toThrow('nothing could be checked');
});

test.each([
  ['parameters', 'queue_name', 'queue_name'],
  ['formatted strings', 'f"news-{host}"', 'f"sacks-{mill}"'],
])('a temporary queue excuses no other queue that is named by %s', async (_, temporary, lasting) => {
  const code = `def listen(queue_name):
  channel.queue_declare(${temporary}, exclusive=True)
  channel.basic_consume(${temporary}, show, auto_ack=True)
def grind(queue_name):
  channel.queue_declare(${lasting}, durable=True)
  channel.basic_consume(${lasting}, work, auto_ack=True)`;
  expect(await listMistakes({ 'a.py': python(code) })).toEqual(['auto_ack a.py:9']);
});

test('a variable does not name the queue that another file declares with its namesake', async () => {
  const root = repository({
    'a.py': python(
      "def a(name): channel.queue_declare(name, durable=True, arguments={'x-queue-type': 'quorum'})",
    ),
    'b.py': python("def b(name): channel.basic_publish('', name, body)"),
  });
  const { findings } = await auditStatically(root);
  expect(findings).toMatchObject([{ kind: 'transient_messages', queues: [], clients: ['b.py'] }]);
});

test('code that is too large is named as not read, unlike lock files and unrelated data', async () => {
  const padding = '# padding\n'.repeat(50_001);
  const root = repository({
    'compose.yaml': compose(),
    'large.py': python(padding),
    'pnpm-lock.yaml': `${padding}amqplib: 1`,
    'data.xml': padding,
  });
  const { skipped } = await auditStatically(root);
  expect(skipped.filter(({ kind }) => kind === 'application')).toMatchObject([
    { location: { file: expect.stringContaining('large.py') as string } },
  ]);
});
