// Promise: a guess gets no verdict, and the printed lines answer every question for audit and init alike.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import type { RecordedProblem } from '../../../sim/analysis/problems/problem.ts';
import { init } from '../../../sim/tools/init/init.ts';
import { FACTS_FILE, QUEUE_TYPES } from '../../../sim/tools/readers/cluster-answers.ts';
import { auditStatically } from '../readers/application/audited.ts';
import { compose, type Files, repository } from '../readers/project/repository.ts';
import { listLeadingGuesses } from '../../../sim/commands/test/guessed-failure.ts';
import { loadText } from '../../simulation.ts';

function deploy(services: object = {}, image = 'rabbitmq:4.3'): Files {
  const lines = Object.entries(services).map(([name, keys]) => `  ${name}: ${JSON.stringify(keys)}\n`);
  return {
    'compose.yaml': compose({ image }, ['mq1', 'mq2', 'mq3']) + lines.join(''),
    'join.sh': 'rabbitmqctl join_cluster rabbit@mq1',
  };
}

const connect = (environment: object, build = '.') => ({ build, environment });
const proxy = (folder: string) => ({ image: 'haproxy', volumes: [`./${folder}/haproxy.cfg:/haproxy.cfg`] });
const java = (line = ''): Files => ({
  'Mill.java': `import com.rabbitmq.client.*;
    class Mill { void run(Channel channel) { ${line}
      channel.queueDeclare("sacks", true, false, false, null);
      channel.basicConsume("sacks", false, grind, stop); } }`,
});
const python = (queue = 'sacks'): string =>
  `import pika\nchannel.basic_consume("${queue}", grind)\nchannel.basic_ack(tag)`;
const UNREAD = { 'mill.rb': 'Bunny.new.start' };
const EVERY_NODE = deploy({ mill: connect({ RABBITMQ_HOSTS: 'mq1,mq2,mq3' }) });
const OPERATOR =
  'apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: { name: mill }\nspec: { replicas: 3 }';
const TWO_LEVELS =
  'replicaCount: 3\nauth: { username: a }\nclustering: { enabled: true }\nrabbitmq: { extraConfiguration: "" }';
const EXPORT = {
  queues: [{ name: 'rye', vhost: '/', durable: true, arguments: { 'x-queue-type': 'quorum' } }],
};
const ALL = ['nodes', 'queues', 'addresses', 'reconnect'];

const examine = async (files: Files) => (await auditStatically(repository(files))).data;

test.each<[string, Files, readonly string[]]>([
  ['all four facts', { ...EVERY_NODE, ...java() }, []],
  [
    'disabled recovery',
    { ...EVERY_NODE, ...java('factory.setAutomaticRecoveryEnabled(false);') },
    ['reconnect'],
  ],
  ['an undeclared queue', { ...EVERY_NODE, 'mill.py': python() }, ['queues', 'reconnect']],
  ['unread code', { ...deploy(), ...UNREAD }, ALL.slice(1)],
  ['partly read code', { ...EVERY_NODE, ...java(), ...UNREAD }, ['queues', 'reconnect']],
  ['the operator', { 'mill.yaml': OPERATOR }, ALL.slice(1)],
  ['one node', { 'compose.yaml': compose() }, ['queues', 'reconnect']],
  ['a variable scale', { 'compose.yaml': compose({ scale: '${N}' }) }, ALL],
  ['only definitions', { 'definitions.json': EXPORT }, ['nodes', 'addresses', 'reconnect']],
  ['values at two levels', { 'rabbitmq-values.yaml': TWO_LEVELS }, ALL],
  [
    'helm --set',
    {
      'values.yaml': 'replicaCount: 2',
      'up.sh': 'helm install mq bitnami/rabbitmq -f values.yaml --set replicaCount=$N',
    },
    ALL,
  ],
])('the printed lines answer the questions about %s', async (_, files, open) => {
  const root = repository(files);
  const { questions } = (await auditStatically(root)).data;
  expect(questions.map(({ fact }) => fact)).toEqual(open);
  expect((await init(root)).questions.map(({ fact }) => fact)).toEqual(open);
  for (const { file, line } of questions) writeFileSync(file!, `${line}\n`, { flag: 'a' });
  const { data } = await auditStatically(root);
  const facts = Object.fromEntries(open.map((fact) => [fact, { origin: 'answered' }]));
  expect(data).toMatchObject({ undecided: false, questions: [], clusters: [{ facts }] });
  const written = await init(root);
  expect(written.questions).toEqual([]);
  expect(loadText('mill.yaml', written.scenario)[0]!.nodes).toHaveLength(
    data.clusters[0]!.facts!.nodes.value,
  );
});

test('a risk on a guess keeps its exit code, but does not decide the verdict', async () => {
  expect(await examine({ ...deploy(), ...UNREAD })).toMatchObject({
    passed: false,
    undecided: true,
    answer: { kind: 'undecided', gravity: 'unsure', do_this: null },
    findings: [{ kind: 'unreplicated_queue', depends_on: ['queues'] }],
  });
  const certain = await examine({ ...deploy(), [FACTS_FILE]: 'queues: classic' });
  expect(certain).toMatchObject({ undecided: false, questions: { length: 2 } });
});

test.each(QUEUE_TYPES)('the rules see queues of the answered type %s', async (type) => {
  for (const code of [UNREAD, { 'mill.py': python() }]) {
    const { clusters, findings } = await examine({
      ...deploy({}, 'rabbitmq:3.13'),
      ...code,
      [FACTS_FILE]: `queues: ${type}`,
    });
    expect(clusters[0]!.facts!.queues).toMatchObject({ value: [type], origin: 'answered' });
    expect(findings.some(({ kind }) => kind === 'unreplicated_queue')).toBe(type === 'classic');
    expect(findings.filter(({ assumes }) => assumes)).toEqual([]);
  }
});

test.each([
  ['definitions: export.dump', 'read', ['quorum']],
  ['queues: { rye: stream }', 'guessed', ['stream']],
  ['queues: { rye: stream, "*": quorum }', 'answered', ['quorum', 'stream']],
  ['queues: classic\ndeployments: { compose.yaml: { queues: stream } }', 'answered', ['stream']],
])('%s', async (text, origin, value) => {
  const { clusters } = await examine({
    ...deploy(),
    'mill.py': python(),
    'export.dump': EXPORT,
    [FACTS_FILE]: text,
  });
  expect(clusters).toMatchObject([{ facts: { queues: { origin, value } } }]);
});

test('an answer that the files overrule is named', async () => {
  const { skipped } = await examine({ ...deploy(), ...java(), [FACTS_FILE]: 'nodes: 5\nqueues: quorum' });
  expect(skipped.filter(({ kind }) => kind === 'unused_answer')).toHaveLength(2);
});

test.each<[object, string | null]>([
  [{ URL: 'amqp://mq2:hush@mq1:5672/mq3' }, 'one'],
  [{ SPRING_RABBITMQ_ADDRESSES: 'mq1:5672,mq2:5672,mq3:5672' }, 'all'],
  [{ RABBIT_HOST_1: 'mq1', RABBIT_HOST_2: 'mq2' }, 'some'],
  [{ ConnectionStrings__Rabbit: 'host=mq2;username=mq1;password=hush' }, 'one'],
  [{ RABBITMQ_HOST: 'lb', RABBITMQ_VHOST: 'mill', RABBITMQ_API_URL: 'http://mq1:15672' }, 'load_balancer'],
  [{ RABBITMQ_HOST: 'mq1', RABBITMQ_BACKUP_HOST: '${OTHER}' }, null],
  [{ RABBITMQ_HOST: 'mq1', FALLBACK: 'mq2,mq3' }, null],
  [{ RABBITMQ_HOSTS: 'mq1,elsewhere' }, null],
  [{ RABBITMQ_HOST: 'narrow' }, null],
  [{ RABBITMQ_HOST: 'unseen' }, null],
  [{ WAIT_FOR: 'mq1:5672' }, null],
])('the addresses in %j are %s', async (environment, value) => {
  const others = {
    lb: proxy('all'),
    narrow: proxy('one'),
    unseen: proxy('none'),
    setup: connect({ RABBITMQ_HOST: 'mq1' }),
  };
  const data = await examine({
    ...deploy({ mill: connect(environment), ...others }),
    'all/haproxy.cfg': ['mq1', 'mq2', 'mq3'].map((host) => `  server ${host} ${host}:5672 check`).join('\n'),
    'one/haproxy.cfg': 'server a mq1:5672\n# server b mq2:5672\n# server c mq3:5672',
  });
  expect(data.clusters[0]!.facts!.addresses).toMatchObject(
    value ? { value, origin: 'read' } : { origin: 'guessed' },
  );
  expect(data.findings.some(({ kind }) => kind === 'single_address')).toBe(value === 'one');
  expect(JSON.stringify(data)).not.toContain('hush');
});

test('each client gets the addresses of the service that is built from its code', async () => {
  const { scenario } = await init(
    repository({
      ...deploy({ a: connect({ AMQP_HOST: 'mq2' }, 'a'), b: connect({ AMQP_HOST: 'mq3,mq1' }, 'b') }),
      'a/mill.py': python('rye'),
      'b/oven.py': python('dough'),
      'c/shop.py': python('buns'),
    }),
  );
  expect(scenario).toContain('queue: rye, via: [mq2]');
  expect(scenario).toContain('queue: dough, via: [mq3, mq1]');
  expect(scenario).toMatch(/queue: buns, via: \[mq\d, mq\d, mq\d\]/);
});

const spring = (setting: string): Files => ({
  'application.properties': `spring.rabbitmq.${setting}`,
  'Mill.java': `import org.springframework.amqp.rabbit.annotation.RabbitListener;
    class Mill { @RabbitListener(queues = "rye") void grind(String sack) {} }`,
});
const CELERY = 'from celery import Celery\napp = Celery(broker="amqp://a:hush@mq2//")\ngrind.delay()';
const pin = (name: string): Files =>
  deploy({ mill: connect({ AMQP_HOST: 'mq1,mq2,mq3' }), [name]: connect({ AMQP_HOST: 'mq1' }) });

test.each<[string, string | null, Files]>([
  ['a worker', 'one', pin('import-worker')],
  ['a setup job', 'all', pin('init-rabbitmq')],
  ['what may be a job', null, pin('order-import')],
  [
    'code of no service',
    null,
    { ...deploy({ ui: { image: 'ui', environment: { AMQP_HOST: 'mq1,mq2,mq3' } } }), ...java() },
  ],
  ['a list in Spring', 'all', { ...deploy(), ...spring('addresses=mq1:5672,mq2:5672,mq3:5672') }],
  ['a placeholder', null, { ...deploy(), ...spring('host=${HOST:mq1}') }],
  [
    'two profiles',
    null,
    { ...deploy(), ...spring('host=mq1'), 'application-prod.properties': 'spring.rabbitmq.host=lb' },
  ],
  ['a variable over a setting', 'all', { ...EVERY_NODE, ...spring('host=mq1') }],
  ['a Service', 'load_balancer', { 'mill.yaml': OPERATOR, ...spring('host=mill.farm.svc') }],
  ['a pod', 'one', { 'mill.yaml': OPERATOR, ...spring('host=mill-server-0.mill-nodes') }],
  ['a foreign host', null, { 'mill.yaml': OPERATOR, ...spring('host=mill.farm.example') }],
  ['a URL in Celery', 'one', { ...deploy(), 'mill.py': CELERY }],
])('with %s, the addresses are %s', async (_, value, files) => {
  const data = await examine(files);
  expect(data.clusters[0]!.facts!.addresses).toMatchObject(
    value ? { value, origin: 'read' } : { origin: 'guessed' },
  );
  expect(JSON.stringify(data)).not.toContain('hush');
});

test('an answer that overrules the files is named', async () => {
  const { assumed } = await examine({ ...pin('oven'), [FACTS_FILE]: 'addresses: all' });
  expect(assumed.map(({ kind }) => kind)).toContain('overruling_answer');
});

test('a finding that rests on .env.example fails the audit', async () => {
  const files = {
    ...deploy({}, '${RABBITMQ_IMAGE}'),
    '.env.example': 'RABBITMQ_IMAGE=rabbitmq:3.12',
    [FACTS_FILE]: 'queues: quorum\naddresses: all\nreconnect: true',
  };
  const { findings } = await examine(files);
  expect(findings.filter(({ fails }) => fails)).toContainEqual(
    expect.objectContaining({ kind: 'end_of_life', depends_on: ['env_example'] }),
  );
});

test('no secret of .env.example is repeated', async () => {
  const environment = {
    RABBITMQ_DEFAULT_PASS: '${A}',
    RABBITMQ_ERLANG_COOKIE: '${A}',
    UPSTREAM: '${B}',
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '${C}',
  };
  const root = repository({
    'compose.yaml': compose({ environment }),
    '.env.example': 'A=hush\nB=amqp://a:hush@far\nC=-setcookie hush -rabbit default_pass hush',
  });
  expect(JSON.stringify([await auditStatically(root), await init(root)])).not.toContain('hush');
});

test.each([
  ['pods', () => repository({ 'mill.yaml': OPERATOR })],
  ['a running cluster', () => 'test/tools/readers/management/snapshots/shop'],
])('the answers reach every client of %s', async (_, createSource) => {
  const facts = path.join(repository({ answers: 'addresses: one\nreconnect: no' }), 'answers');
  const { scenario } = await init({ sources: [createSource()], facts });
  const { workloads } = loadText('mill.yaml', scenario)[0]!;
  expect(workloads).not.toEqual([]);
  for (const workload of workloads)
    expect(workload).toMatchObject({ via: [{ kind: 'node' }], reconnectUs: null });
});

test.each<[string, Files]>([
  ['an invented classic queue', UNREAD],
  ['a guessed classic queue', { 'mill.py': python() }],
  ['an answered one', { ...UNREAD, [FACTS_FILE]: 'queues: classic' }],
  ['a likely quorum queue', { 'mill.py': `${python()}\ndeclare("quorum")` }],
])('init checks the messages of %s', async (_, files) => {
  const { scenario } = await init(repository({ ...deploy(), ...files }));
  expect(scenario).toMatch(/^ {2}guarantee:/m);
  expect(scenario).not.toMatch(/^ {2}lost: any/m);
  expect(scenario).toMatch(/^ {2}survives:/m);
});

test.each([
  ['nodes: 3\nadresses: all', 2, 'addresses'],
  ['queues: quorom', 1, 'quorum'],
  ['queues: [a]', 1, 'quorum'],
  ['nodes: 0', 1, 'number'],
  ['reconnect:', 1, 'true'],
  ['nodes: 3\nnodes: 5', 2, 'duplicate'],
  ['nodes 3', 1, 'keys'],
  ['definitions: join.sh', 1, 'export'],
  ['deployments:\n  compose.yml: { nodes: 3 }', 2, 'compose.yaml'],
])('%j is refused', async (text, line, word) => {
  const audited = examine({ ...deploy(), [FACTS_FILE]: text });
  await expect(audited).rejects.toMatchObject({
    problems: [{ file: expect.stringContaining(FACTS_FILE), line }],
  });
  await expect(audited).rejects.toSatisfy(({ problems: [first] }) =>
    `${first.message} ${first.hint}`.includes(word),
  );
});

test('.env.example is a guess that yields to .env', async () => {
  const files = { ...deploy({}, '${RABBITMQ_IMAGE}'), '.env.example': 'RABBITMQ_IMAGE=rabbitmq:3.12' };
  const root = repository(files);
  const { data } = await auditStatically(root);
  expect(data).toMatchObject({ clusters: [{ version: '3.12' }] });
  expect(data.assumed.map(({ kind }) => kind)).toContain('env_example');
  expect(data.answer.sentence).toContain('.env.example');
  expect((await examine({ ...files, '.env': 'RABBITMQ_IMAGE=rabbitmq:4.2' })).clusters[0]!.version).toBe(
    '4.2',
  );
});

test.each([
  [UNREAD, 'outage', ['assumed-queue'], ['invented queue']],
  [UNREAD, 'outage', ['assumed-queue', 'own'], []],
  [UNREAD, 'ends', [], []],
  [{ 'mill.py': python() }, 'lost', ['sacks'], ['the type']],
  [java(), 'outage', ['sacks'], []],
  [java(), 'unconfirmed', ['sacks'], ['invented publisher']],
  [{}, 'not_recovered', ['assumed-queue'], ['invented clients']],
] as const)(
  'a failure names only the guesses of init that concern all of it: %#',
  async (files, column, queues, words) => {
    const { scenario } = await init(repository({ ...deploy(), ...files }));
    const kinds: Record<string, string> = { outage: 'wait', ends: 'queue_down' };
    const evidence = {
      weight: 'adverse',
      queues: column === 'outage' ? [] : queues,
      clients: queues.map((queue) => `${queue}-publisher`),
    };
    const problem = { kind: kinds[column] ?? column, evidence } as unknown as RecordedProblem;
    expect(listLeadingGuesses(loadText('mill.yaml', scenario)[0]!, [problem], [column])).toEqual(
      words.map((word) => expect.stringContaining(word)),
    );
  },
);

test('a leftover key does not hide the values around it', async () => {
  const { summary, caveats } = await init(repository({ 'rabbitmq-values.yaml': TWO_LEVELS }));
  expect(summary).toContain('3 nodes (assumed)');
  expect(caveats.join()).toContain('rabbitmq-values.yaml:4');
});

test('neither a schema nor definitions under another name are unread setup', async () => {
  const schema = 'kind: CustomResourceDefinition\ndescription: for rabbitmq_web_mqtt';
  const policies = [{ name: 'ha', vhost: '/', pattern: '.', definition: { 'ha-mode': 'all' } }];
  const root = repository({
    'mill.yaml': `${schema}\n---\n${OPERATOR}`,
    'export.JSON': { ...EXPORT, policies },
  });
  const { caveats } = await init({ sources: [root, path.join(root, 'export.JSON')] });
  expect(caveats.join()).not.toContain('not read');
});

test('definitions in a code fence are refused as such', async () => {
  const root = repository({ 'export.json': `\`\`\`json\n${JSON.stringify(EXPORT)}\n\`\`\`` });
  await expect(init(path.join(root, 'export.json'))).rejects.toThrow(/code fence/);
});

test('no queue is invented for a type that a named queue has', async () => {
  const files = { ...deploy(), ...UNREAD, [FACTS_FILE]: 'queues: { rye: classic, "*": classic }' };
  const text = JSON.stringify((await examine(files)).findings);
  expect(text).toContain('rye');
  expect(text).not.toContain('your-queue');
});

const SCRIPTED = {
  ...deploy({}, 'rabbitmq:3.13'),
  ...java(),
  'oven.py': python('dough'),
  'policy.sh': 'curl -XPUT -d @all.json \\\n  "$API/api/policies/%2f/all"',
};

test.each(QUEUE_TYPES)(
  'beside a script with a policy, "queues: %s" settles only what it says',
  async (type) => {
    const { findings, questions } = await examine({ ...SCRIPTED, [FACTS_FILE]: `queues: ${type}` });
    expect(findings.some(({ kind, severity }) => kind === 'unreplicated_queue' && severity !== 'info')).toBe(
      type === 'classic',
    );
    expect(questions.some(({ fact }) => fact === 'queues')).toBe(type === 'quorum' || type === 'stream');
  },
);

test('the line that settles mirroring keeps the earlier answer', async () => {
  const { questions } = await examine({ ...SCRIPTED, [FACTS_FILE]: 'queues: quorum' });
  const { clusters } = await examine({ ...SCRIPTED, [FACTS_FILE]: questions[0]!.line });
  expect(clusters[0]!.facts!.queues).toMatchObject({ origin: 'answered', value: ['mirrored', 'quorum'] });
});

test.each([
  ['Map.of("x-delivery-limit", limit(), "x-queue-type", "quorum")', ['quorum']],
  ['java.util.Map.<String, Object>of("x-queue-type", "stream")', ['stream']],
  ['ImmutableMap.of("x-queue-type", "quorum")', ['quorum']],
  ['Map.ofEntries(Map.entry("x-queue-type", "quorum"))', ['quorum']],
  ['Collections.singletonMap("x-queue-type", "quorum")', ['quorum']],
  ['new HashMap<>(Map.of("x-queue-type", "quorum"))', ['quorum']],
  ['Collections.emptyMap()', ['classic']],
  ['Map.of(key(), "quorum")', []],
  ['Map.ofEntries(entries)', []],
  ['Defaults.of("x-max-length", 5)', []],
])('%s shows the types %j', async (table, value) => {
  const code = (java()['Mill.java'] as string).replace('null', table);
  expect((await examine({ ...deploy(), 'Mill.java': code })).clusters[0]!.facts!.queues.value).toEqual(value);
});

test.each([
  ['type: quorum', true],
  ['about: we use quorum queues', true],
  ['template: if quorum', true],
  ['USE_QUORUM: true', true],
  ['about: three nodes keep a quorum', false],
  ['probe: /api/health/checks/node-is-quorum-critical', false],
  ['kind: CustomResourceDefinition\nabout: waits for quorum queues', false],
])('whether %j hints at quorum queues: %s', async (text, isHint) => {
  const { findings } = await examine({ ...deploy(), 'mill.py': python(), 'other.yaml': text });
  expect(findings.some(({ kind }) => kind === 'unreplicated_queue')).toBe(!isHint);
});
