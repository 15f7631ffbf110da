// Promise: audit examines the model that init prints, marks its guesses, and reads every file that it is given.
import path from 'node:path';
import { expect, test } from 'vitest';
import { init } from '../../../sim/tools/init/init.ts';
import { auditStatically } from '../readers/application/audited.ts';
import { compose, type Files, repository } from '../readers/project/repository.ts';

const NODES = ['mq1', 'mq2', 'mq3'];
const DISCOVERY = [
  'cluster_formation.peer_discovery_backend = classic_config\n',
  ...NODES.map((node, nth) => `cluster_formation.classic_config.nodes.${nth + 1} = rabbit@${node}\n`),
].join('');

function createCluster(files: Files, image = 'rabbitmq:4.3'): string {
  const volumes = ['data:/var/lib/rabbitmq', './conf:/etc/rabbitmq'];
  const environment = { RABBITMQ_ERLANG_COOKIE: 'cookie' };
  return repository({
    'compose.yaml': compose({ image, volumes, environment }, NODES),
    'conf/rabbitmq.conf': DISCOVERY,
    ...files,
  });
}

async function findKind(root: string, wanted = 'unreplicated_queue') {
  return (await auditStatically(root)).findings.filter(({ kind }) => kind === wanted);
}

const python = (name: string, options = 'durable=True'): Files => ({
  'mill.py': `import pika\nNAME = ${name}\nchannel.queue_declare(queue=NAME, ${options})`,
});
const node = (name: string): Files => ({
  'mill.js': `import amqp from 'amqplib';\nconst name = ${name};\nchannel.assertQueue(name);`,
});

test.each<[string, Files, string]>([
  ['a default', python('os.getenv("Q", "sacks")'), 'sacks'],
  ['an alternative', node('process.env.Q ?? "sacks"'), 'sacks'],
  ['.env, before the default', { ...node('process.env.Q || "rye"'), '.env': 'Q=sacks' }, 'sacks'],
  ['an env_file', { ...python('os.environ["Q"]'), 'mill.env': 'KIND=sack\nQ=${KIND}s' }, 'sacks'],
  [
    'a default in YAML',
    { ...python('os.environ["Q"]'), 'mill.yaml': 'environment:\n  Q: ${Q:-sacks}' },
    'sacks',
  ],
  [
    'another module',
    { ...python('settings.QUEUE'), 'settings.py': 'QUEUE = os.environ.get("Q", "sacks")' },
    'sacks',
  ],
  [
    'a Spring placeholder',
    {
      'application.properties': 'mill.queue=${Q:sacks}',
      'Mill.java': `import org.springframework.amqp.core.Queue;
        class Mill { @Value("\${mill.queue}") String name; Queue queue() { return new Queue(name); } }`,
    },
    'sacks',
  ],
  ['files that disagree', { ...python('os.getenv("Q", "rye")'), 'a.env': 'Q=a', 'b.env': 'Q=b' }, '${NAME}'],
  ['a call', python('choose()'), '${NAME}'],
])('a queue that is named by %s is unreplicated', async (_, files, name) => {
  const root = createCluster(files);
  expect(await findKind(root)).toMatchObject([{ severity: 'critical', queues: [name] }]);
  expect((await init(root)).summary).toContain(`queue "${name}"`);
});

const UNREAD = { 'mill.rb': 'Bunny.new.start' };

test.each<[string, Files, readonly object[]]>([
  ['an unread library', UNREAD, [{ severity: 'critical', queues: [], assumes: { length: 1 } }]],
  [
    'unknown arguments',
    python('"sacks"', 'durable=True, arguments=load()'),
    [{ severity: 'critical', assumes: { length: 1 } }],
  ],
  ['a mention of quorum queues', { ...UNREAD, 'queues.rb': 'channel.quorum_queue(name)' }, []],
  ['quorum as the default', { ...UNREAD, 'conf/conf.d/a.conf': 'default_queue_type = quorum' }, []],
  [
    'a type among unknown arguments',
    python('"sacks"', 'durable=True, arguments={"x-queue-type": "quorum", "x-expires": load()}'),
    [],
  ],
  ['no code', {}, []],
])('the type of a queue, given %s', async (_, files, findings) => {
  expect(await findKind(createCluster(files))).toMatchObject(findings);
});

test('a scripted policy mirrors a queue of any name, which autoheal puts at risk', async () => {
  const files = {
    'conf/conf.d/a.conf': 'cluster_partition_handling = autoheal',
    'start.sh': `rabbitmqctl set_policy ha "" '{"ha-mode":"all"}'`,
  };
  const { findings } = await auditStatically(createCluster(files, 'rabbitmq:3.12'));
  const guessed = findings.filter(({ assumes }) => assumes?.join().includes('start.sh:1'));
  expect(guessed.map(({ kind }) => kind).toSorted()).toEqual([
    'manual_synchronisation',
    'partition_handling',
  ]);
  expect(JSON.stringify(findings)).not.toContain('assumed-queue');
});

const JOIN = 'rabbitmqctl join_cluster rabbit@mq1\n';
const IMPORT = 'rabbitmqctl import_definitions /etc/rabbitmq/definitions.json\n';
const ON_BOOT = 'load_definitions = /etc/rabbitmq/definitions.json\n';
const DEFINITIONS = {
  queues: [{ name: 'sacks', vhost: '/', durable: true, arguments: { 'x-queue-type': 'quorum' } }],
};

test.each([
  ['on boot', ON_BOOT, JOIN, true],
  ['before the join', '', IMPORT + JOIN, true],
  ['after the join', '', JOIN + IMPORT, false],
  ['and then grown', ON_BOOT, `${JOIN}rabbitmq-queues grow rabbit@mq2 all`, false],
  ['with peer discovery', ON_BOOT + DISCOVERY, JOIN, false],
])('the members of a quorum queue that is imported %s', async (_, conf, script, isAlone) => {
  const root = createCluster({
    'conf/rabbitmq.conf': conf,
    'conf/definitions.json': DEFINITIONS,
    'join.sh': script,
  });
  expect(await findKind(root, 'single_replica')).toHaveLength(Number(isAlone));
  expect((await init(root)).scenario.includes('members: [mq1]')).toBe(isAlone);
});

test('an accepted risk may name a queue by its expression', async () => {
  const root = createCluster({
    ...python('os.getenv("Q", "sacks")', 'durable=False'),
    accepted: 'accepted: [{ kind: non_durable_queue, queues: ["${NAME}"], reason: no }]',
  });
  const { findings } = await auditStatically(root, { accept: path.join(root, 'accepted') });
  expect(findings.filter(({ state }) => state === 'accepted')).toMatchObject([
    { kind: 'non_durable_queue', queues: ['sacks'] },
  ]);
});

test.each([
  ['rabbitmq.conf.prod', '# Ours\nheartbeat = 17'],
  ['timeouts.conf', 'heartbeat = 17'],
  ['terms.txt', '% Ours\n[{rabbit, [{heartbeat, 17}]}].'],
])('%s is read, as an option or as an operand', async (name, text) => {
  const root = repository({ 'mq/definitions.json': DEFINITIONS, [name]: text });
  const file = path.join(root, name);
  for (const source of [path.join(root, 'mq'), path.join(root, 'mq/definitions.json')])
    for (const request of [{ sources: [source], conf: [file] }, { sources: [source, file] }])
      expect((await init(request)).scenario).toMatch(/heartbeat: 17[^]*sacks/);
});

test.each(['Remember the flour.', 'flour: rye'])('--conf refuses a file that says "%s"', async (notes) => {
  const root = repository({ 'definitions.json': DEFINITIONS, notes });
  await expect(init({ sources: [root], conf: [path.join(root, 'notes')] })).rejects.toThrow(/notes/);
});

test.each<[string, Files]>([
  ['rabbitmq_sharding', { 'definitions.json': DEFINITIONS, enabled_plugins: '[rabbitmq_sharding].' }],
  ['rabbitmq_mqtt', { Dockerfile: 'FROM rabbitmq:4.3\nRUN rabbitmq-plugins enable rabbitmq_mqtt' }],
  [
    'replica count',
    {
      'values.yaml': 'replicaCount: 1',
      'up.sh': 'helm install mq bitnami/rabbitmq -f values.yaml \\\n --set a=b,replicaCount=$N',
    },
  ],
])('init and audit name what they did not read: %s', async (words, files) => {
  const root = repository(files);
  expect((await init(root)).caveats.join()).toContain(words);
  expect(JSON.stringify((await auditStatically(root)).skipped)).toContain(words);
});
