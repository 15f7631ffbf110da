// Promise: init describes the deployment that matters with what audit reads, and marks everything else as a guess.
import path from 'node:path';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { parseScenario } from '../../../sim/inputs/load.ts';
import { check } from '../../../sim/tools/check/check.ts';
import { init } from '../../../sim/tools/init/init.ts';
import { upgrade } from '../../../sim/tools/upgrade/upgrade.ts';
import { simulate } from '../../simulation.ts';
import { fileWith, perform } from '../../app/cli/captured.ts';
import { auditStatically } from '../readers/application/audited.ts';
import { type Files, repository } from '../readers/project/repository.ts';

const NODES = ['mq1', 'mq2', 'mq3'];
const MEMBERS = NODES.map(
  (node, nth) => `cluster_formation.classic_config.nodes.${nth + 1} = rabbit@${node}\n`,
).join('');
const MOUNT = './rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf';

function deploy(fields: object = {}, others: object = {}): Files {
  const describeNode = (hostname: string) => ({
    image: 'rabbitmq:4.2',
    hostname,
    volumes: [MOUNT, `${hostname}:/var/lib/rabbitmq`],
    ...fields,
  });
  const services = { ...Object.fromEntries(NODES.map((node) => [node, describeNode(node)])), ...others };
  return { 'compose.yaml': stringify({ services }), 'rabbitmq.conf': MEMBERS };
}

const operate = (replicas: string): string =>
  `apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata:\n  name: kiln\nspec:\n  image: rabbitmq:4.2\n  replicas: ${replicas}\n`;
const usePika = (...calls: readonly string[]): string =>
  [
    'import pika',
    'channel = pika.BlockingConnection().channel()',
    ...calls.map((call) => `channel.${call}`),
  ].join('\n');

async function generate(files: Files, deployment?: string) {
  const result = await init({ sources: [repository(files)], deployment });
  const written = parse(result.scenario);
  return { ...result, written, assumed: written.assumed.join('; ') as string };
}

test('queues and clients come from the code, each with its line', async () => {
  const { written, scenario } = await generate({
    ...deploy(),
    'press.py': usePika('queue_declare("tiles", durable=True)', 'basic_publish("", "tiles", "x")'),
    'oven.py': usePika('basic_consume("tiles", print, auto_ack=True)'),
  });
  expect(written.queues).toEqual([{ name: 'tiles', durable: true, declare_on: 'mq1' }]);
  expect(written.workloads).toMatchObject([
    { publish: { client: 'pika', routing_key: 'tiles', confirms: false, persistent: false } },
    { consume: { client: 'pika', queue: 'tiles', ack: 'auto' } },
  ]);
  expect(scenario.match(/\w+\.py:\d/g)).toEqual(['press.py:3', 'press.py:4', 'oven.py:3']);
});

test('what the code leaves open is marked', async () => {
  const { assumed } = await generate({
    ...deploy(),
    'press.py': usePika(
      'queue_declare(name, durable=True, arguments=load())',
      'basic_publish("shop", "new", "x")',
    ),
  });
  for (const guess of ['the name of', 'the type and durability of', 'an invented consumer', 'the queues of'])
    expect(assumed).toContain(guess);
});

const QUORUM_QUEUE = {
  'kiln.yaml': `${operate('3')}---\n${stringify({
    apiVersion: 'rabbitmq.com/v1beta1',
    kind: 'Queue',
    metadata: { name: 'tiles' },
    spec: { name: 'tiles', type: 'quorum', durable: true, rabbitmqClusterReference: { name: 'kiln' } },
  })}`,
};

test.each<[string, Files, object]>([
  [
    'spring-boot',
    {
      'Oven.java':
        'import org.springframework.amqp.rabbit.annotation.RabbitListener;\nclass Oven { @RabbitListener(queues = "tiles") void fire(String tile) { rabbitTemplate.convertAndSend("tiles", tile); } }',
      'application.properties':
        'spring.rabbitmq.password=hunter2\nspring.rabbitmq.listener.simple.prefetch=7\n',
    },
    { settings: { 'listener.simple.prefetch': 7 } },
  ],
  [
    'celery',
    {
      'tasks.py':
        'from celery import Celery\napp = Celery(broker="amqp://a:hunter2@mq")\n@app.task\ndef fire(): pass\nfire.delay()',
    },
    {},
  ],
  [
    'masstransit',
    { 'Bus.cs': 'class Bus : IConsumer<Tile> { void Add() { x.AddConsumer<Bus>(); x.UsingRabbitMq(); } }' },
    {},
  ],
  [
    'nestjs',
    {
      'main.ts':
        'NestFactory.createMicroservice(App, { transport: Transport.RMQ, options: { queue: "tiles", noAck: false } });',
    },
    { settings: { noAck: false } },
  ],
])('the clients of %s keep their settings, and work without a fault', async (client, code, keys) => {
  const { written, scenario } = await generate({ ...QUORUM_QUEUE, ...code });
  expect(written.workloads.at(-1).consume).toMatchObject({ client, ...keys });
  expect(scenario).not.toContain('hunter2');
  const file = fileWith(
    'faultless.yaml',
    stringify({ ...written, chaos: [], settle: '5s', expect: undefined }),
  );
  const { out } = await perform(['run', file, '--answer', 'json', '--no-remedies']);
  expect(JSON.parse(out).headline.gravity).toBe('good');
});

const LAPTOP_AND_CLUSTER = {
  'app/compose.yaml': 'services:\n  laptop: { image: "rabbitmq:4.2", hostname: laptop }\n',
  'app/press.py': usePika('queue_declare("tiles")'),
  'deploy/kiln.yaml': operate('3'),
};

test('the cluster is preferred to the single broker, and gets the queues of the code', async () => {
  const { summary, notes } = await generate(LAPTOP_AND_CLUSTER);
  expect(summary).toMatch(/^"kiln": 3 nodes.*"tiles"/);
  expect(notes[0]).toMatch(/also found "laptop".*--deployment/);
  const { data } = await upgrade({ cluster: repository(LAPTOP_AND_CLUSTER), to: '4.3', rehearse: false });
  expect(data.before).toContainEqual(
    expect.objectContaining({ subject: 'queue "tiles"', weight: 'refused' }),
  );
});

test.each(['laptop', 'app/compose.yaml'])('--deployment %s selects in each command', async (deployment) => {
  expect((await generate(LAPTOP_AND_CLUSTER, deployment)).written.nodes).toEqual(['laptop']);
  const folder = repository(LAPTOP_AND_CLUSTER);
  expect((await auditStatically(folder, { deployment })).data.clusters).toMatchObject([{ name: 'laptop' }]);
  expect((await check({ files: [folder], deployment })).project.clusters).toMatchObject([{ name: 'laptop' }]);
});

test('a misspelt deployment is refused', async () => {
  const { code, err } = await perform(['init', repository(LAPTOP_AND_CLUSTER), '--deployment', 'klin']);
  expect(code).toBe(2);
  expect(err).toContain('"kiln"');
});

test('a values file selects its release, alone or beside its chart', async () => {
  const folder = repository({
    'Chart.yaml': 'apiVersion: v2\nname: kiln\nversion: 1.0.0\n',
    'templates/kiln.yaml': operate('{{ .Values.pods }}'),
    'values.yaml': 'pods: 5\n',
    'values-east.yaml': 'pods: 3\n',
  });
  const values = path.join(folder, 'values-east.yaml');
  for (const request of [values, { sources: [folder, values] }, { sources: [folder], deployment: values }])
    expect((await init(request)).summary).toContain('3 nodes');
});

test('values of an unknown chart are refused with the option that reads them', async () => {
  const folder = repository({ 'rabbitmq/values.yaml': 'replicaCount: 3\nclustering: { enabled: true }\n' });
  expect((await perform(['init', folder])).err).toContain('init --conf');
});

test.each([
  String.raw`rabbitmqctl set_policy --priority 2 copies "^tiles$" '{"ha-mode":"all"}'`,
  String.raw`sh -c "rabbitmqctl -n rabbit@mq1 set_policy copies '^tiles$' '{\"ha-mode\":\"all\"}' --priority=2"`,
])('the policy of %s is imported as a guess', async (command) => {
  const { written, assumed } = await generate({ ...deploy({ image: 'rabbitmq:3.13' }), 'setup.sh': command });
  expect(written.policies).toMatchObject([
    { pattern: '^tiles$', priority: 2, definition: { 'ha-mode': 'all' } },
  ]);
  expect(assumed).toContain('setup.sh:1) was run');
});

test.each<[string, Files]>([
  [
    'not read: the set_policy command',
    { ...deploy(), 'setup.sh': `rabbitmqctl set_policy cap "$NAME" '{"max-length":5}'` },
  ],
  ['not read: the proxy', deploy({}, { front: { image: 'haproxy:3' } })],
  ['rabbitmq_delayed_message_exchange', deploy({ image: 'acme/rabbitmq-delayed:4.2-management' })],
  ['the value of nodes.operator', QUORUM_QUEUE],
  ['critical finding of audit', deploy({ volumes: [MOUNT] })],
])('the scenario marks "%s"', async (guess, files) => {
  expect((await generate(files)).assumed).toContain(guess);
});

test("upgrade says that it has not checked the image's plugin", async () => {
  const cluster = repository(deploy({ image: 'acme/rabbitmq-delayed:4.2-management' }));
  const { findings, answer } = await upgrade({ cluster, to: '4.3', rehearse: false });
  expect(findings.map(({ kind }) => kind)).toContain('image_plugin');
  expect(answer.assumed).toContain('an invented quorum queue');
});

test('a configuration that is not mounted joins no nodes, and the fix is to mount it', async () => {
  const files = deploy({ volumes: [] });
  expect((await generate(files)).assumed).toMatch(/nothing joins.*the unmounted configuration/);
  const { findings } = await auditStatically(repository(files));
  expect(findings.find(({ kind }) => kind === 'never_join')?.fix?.summary).toMatch(/^Mount .*rabbitmq\.conf/);
});

test.each([
  ['amq.topic', 'amq.topic'],
  ['$(EXCHANGE)', undefined],
])('mqtt.exchange = %s never becomes a redacted setting', async (value, expected) => {
  const { written } = await generate({
    ...deploy(),
    'rabbitmq.conf': `${MEMBERS}mqtt.exchange = ${value}\n`,
  });
  expect(written.config?.['mqtt.exchange']).toBe(expected);
});

test('every command knows the settings with which no node starts', async () => {
  const files = {
    'rabbitmq.conf': `${MEMBERS}mqtt.subscription_ttl = 1000\nmax_message_size = 4096\n`,
    'definitions.json': { rabbit_version: '4.2.5', vhosts: [{ name: '/' }] },
  };
  const folder = repository(files);
  const results = [
    await auditStatically(folder),
    await check({ files: [folder] }),
    await upgrade({ cluster: folder, to: '4.3', rehearse: false }),
  ];
  for (const { findings } of results)
    expect(findings.filter(({ hazard }) => hazard === 'U-HAZ-19')).toHaveLength(2);
  expect((await generate(files)).assumed).toMatch(/subscription_ttl.*max_message_size/);
});

test('a transient queue that the version denies stays in the scenario, with a marked permit', async () => {
  const files = { ...deploy({ image: 'rabbitmq:4.3' }), 'press.py': usePika('queue_declare("tiles")') };
  const { written, assumed } = await generate(files);
  expect(written.queues).toMatchObject([{ name: 'tiles', durable: false }]);
  expect(assumed).toContain('a permit for transient queues');
  const { data } = await upgrade({ cluster: repository(files), from: '4.2', to: '4.3', rehearse: false });
  expect(data.before).toContainEqual(
    expect.objectContaining({ subject: 'queue "tiles"', weight: 'refused' }),
  );
});

test('the fix for the MQTT packet limit keeps the message size limit', async () => {
  const files = { ...deploy(), 'rabbitmq.conf': `${MEMBERS}mqtt.prefetch = 5\nmax_message_size = 4096\n` };
  const { patch } = await auditStatically(repository(files), { diffs: true });
  expect(patch.match(/^[-+]\w.*/gm)).toEqual(['+mqtt.max_packet_size_authenticated = 4096']);
});

const define = (definitions: object): Files => ({
  'rabbitmq.conf': MEMBERS,
  'definitions.json': { rabbit_version: '3.13.7', vhosts: [{ name: '/' }], ...definitions },
});

test.each([
  ['rabbitmq:3.4', 'RabbitMQ 3.4 (simulated as 3.10)', 'RabbitMQ 3.4 behaves as 3.10'],
  ['rabbitmq:3.9.14', 'RabbitMQ 3.9.14 (simulated as 3.10)', 'RabbitMQ 3.9 behaves as 3.10'],
  ['acme/rabbitmq', '3.10 (assumed), partition handling ignore (assumed)', 'partition handling ignore'],
])('what stands in for the facts of %s is marked', async (image, inSummary, entry) => {
  const { summary, assumed } = await generate(deploy({ image }));
  expect(summary).toContain(inSummary);
  expect(assumed).toContain(entry);
});

test('init and audit name a refused argument', async () => {
  const files = define({
    queues: [{ name: 'tiles', vhost: '/', durable: true, arguments: { 'x-max-length': '5' } }],
  });
  expect((await generate(files)).assumed).toContain('without x-max-length of queue "tiles"');
  expect(JSON.stringify((await auditStatically(repository(files))).data)).toContain('refuses x-max-length');
});

test.each([
  ['.*', undefined],
  ['^tiles', 'quorum'],
])('with mirroring for %s, the invented queue has the type %s', async (pattern, type) => {
  const policies = [{ name: 'copies', vhost: '/', pattern, definition: { 'ha-mode': 'all' } }];
  const { written } = await generate(define({ policies }));
  expect(written.queues[0].arguments?.['x-queue-type']).toBe(type);
});

test('a load generator is not taken for a broker', async () => {
  const { notes } = await generate({
    ...deploy(),
    'load.sh': 'docker run --rm pivotalrabbitmq/perf-test:latest\n',
  });
  expect(notes).toEqual([]);
});

test('audit can simulate a transient queue that the version denies', async () => {
  const files = {
    ...deploy({ image: 'rabbitmq:4.3' }),
    'press.py': usePika('queue_declare("tiles", auto_delete=True)'),
  };
  const { findings } = await auditStatically(repository(files), { budget: { experiments: 2 } });
  expect(findings.find(({ kind }) => kind === 'auto_delete_queue')).toMatchObject({
    proven: true,
    message: expect.stringContaining('refuses to declare'),
  });
});

test('the probe of a dead-letter queue gets into a virtual host that is closed to guest', async () => {
  const vhost = 'kiln';
  const deadLetters = { 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'shards' };
  const queues = [
    { name: 'tiles', vhost, durable: true, arguments: deadLetters },
    { name: 'shards', vhost, durable: true },
  ];
  const { scenario } = await generate(define({ vhosts: [{ name: vhost }], queues }));
  const file = fileWith('closed.yaml', scenario);
  const { out } = await perform(['run', file, '--fault', 'kill:mq3', '--json', '--no-remedies']);
  expect(out).toContain('dead-letter-probe');
  expect(out).not.toContain('NOT_ALLOWED');
});

const useSpring = (body: string): Files => ({
  'Kiln.java': `import org.springframework.amqp.core.*;\nclass Kiln { ${body}\nvoid press() { rabbitTemplate.convertAndSend("shop", "new", tile); } }`,
  'Names.java': '@ConfigurationProperties(prefix = "kiln") record Names(String workQueue) {}',
  'application.properties': 'kiln.work-queue=tiles\n',
});
const SPRING_BEANS = useSpring(`Names names;
  Queue work() { return QueueBuilder.durable(names.workQueue()).build(); }
  Queue spare() { return new Queue("spare"); }
  TopicExchange shop() { return new TopicExchange("shop"); }
  Binding link(Queue work, TopicExchange any) { return BindingBuilder.bind(work).to(any).with("new"); }
  @RabbitListener(queues = "\${kiln.work-queue}") void fire(String tile) {}`);

test.each<[string, Files]>([
  ['Spring beans', SPRING_BEANS],
  [
    '@Value',
    useSpring(`@Value("\${kiln.work-queue}") private String name;
    Queue work() { return new Queue(name); }
    Binding link() { return BindingBuilder.bind(work()).to(new TopicExchange("shop")).with("new"); }`),
  ],
  [
    '@QueueBinding',
    useSpring(`@RabbitListener(bindings = @QueueBinding(value = @Queue("tiles"), key = "new",
    exchange = @Exchange(name = "shop", type = ExchangeTypes.TOPIC))) void fire(String tile) {}`),
  ],
  [
    'pika',
    {
      'press.py': usePika(
        'exchange_declare("shop", "topic")',
        'queue_declare("tiles", durable=True)',
        'queue_bind("tiles", "shop", "new")',
        'basic_publish("shop", "new", "x")',
      ),
    },
  ],
  [
    'Go',
    {
      'press.go': `package main
import amqp "github.com/rabbitmq/amqp091-go"
func main() {
  ch.ExchangeDeclare("shop", amqp.ExchangeTopic, true, false, false, false, nil)
  q, err := ch.QueueDeclare("tiles", true, false, false, false, nil)
  ch.QueueBind(q.Name, "new", "shop", false, nil)
}`,
    },
  ],
])('names and bindings are read from %s', async (_, code) => {
  const { written, assumed } = await generate({ ...deploy(), ...code });
  expect(written.exchanges).toMatchObject([{ name: 'shop', type: 'topic' }]);
  expect(written.bindings).toEqual([{ source: 'shop', destination: 'tiles', routing_key: 'new' }]);
  expect(assumed).not.toMatch(/the (?:name|queues) of/);
});

test('a name on which the profiles differ stays a guess', async () => {
  const files = { ...deploy(), ...SPRING_BEANS, 'application-east.properties': 'kiln.workQueue=bricks\n' };
  expect((await generate(files)).assumed).toContain('the name of');
});

test.each([
  ['', 'celery'],
  ['app.conf.task_routes = load()', 'assumed-queue'],
])('Celery with "%s" uses queue %s', async (line, name) => {
  const code = `from celery import Celery\napp = Celery(broker="amqp://mq")\n${line}\n@app.task\ndef fire(): pass`;
  expect((await generate({ ...deploy(), 'tasks.py': code })).written.queues).toMatchObject([{ name }]);
});

test('the clients of an exclusive queue are named, and not connected to another queue', async () => {
  const { scenario, assumed } = await generate({
    ...deploy(),
    'oven.py': usePika('queue_declare("tiles")'),
    'gauge.py': usePika('basic_publish("heat", "", "x")'),
    'dial.py': usePika(
      'queue_declare("dial", exclusive=True)',
      'queue_bind("dial", "heat")',
      'basic_consume("dial", print)',
    ),
  });
  expect(assumed).toMatch(/without the temporary queues.*"gauge.py" and "dial.py"/);
  expect(scenario).not.toContain('gauge.py:');
});

test('the policy of a README is a guess, and yields to that of a script', async () => {
  const command = (name: string): string => `rabbitmqctl set_policy ${name} "^" '{\n"max-length":5}'\n`;
  const files = { ...deploy(), 'README.md': `# rabbitmqctl set_policy old\n${command('documented')}` };
  const { written, assumed } = await generate(files);
  expect(written.policies).toMatchObject([{ name: 'documented' }]);
  expect(assumed).toContain('README.md:2) was run');
  const scripted = await generate({ ...files, 'setup.sh': command('scripted') });
  expect(scripted.written.policies).toMatchObject([{ name: 'scripted' }]);
});

const useNest = (options: string): Files => ({
  'main.ts': `NestFactory.createMicroservice(App, { transport: Transport.RMQ, options: { queue: 'tiles', ${options} } });`,
});

test.each([
  ['', {}],
  ['queueOptions: { durable: true }', {}],
  [
    "queueOptions: { messageTtl: 900000, arguments: { 'x-queue-type': 'quorum' } }",
    { 'x-message-ttl': 900_000, 'x-queue-type': 'quorum' },
  ],
])('the queue of a NestJS server with the options {%s} is known', async (options, table) => {
  const { written, assumed, scenario } = await generate({ ...deploy(), ...useNest(options) });
  expect(assumed).not.toMatch(/type|properties/);
  expect(written.expect.guarantee).toBe('at_least_once');
  const loaded = parseScenario(scenario, { set: { chaos: [] } });
  expect(loaded.topology.queues[0]!.arguments).toEqual(table);
  expect(simulate(loaded).result.verdict).toBe('passed');
});

test.each([
  '...rest',
  'queueOptions: load()',
  'queueOptions: { ...rest }',
  'queueOptions: { arguments: load() }',
])('the type of its queue is a guess with %s', async (options) => {
  expect((await generate({ ...deploy(), ...useNest(options) })).assumed).toMatch(
    /the type and durability of|an invented queue of the default type/,
  );
});
