/** Findings for Compose files. Each must be true of the files, so most cases come with one that must stay silent. */
import { describe, expect, test } from 'vitest';
import { listStaticFindings } from '../../../../sim/tools/check/static-findings.ts';
import { readProject } from '../../../../sim/tools/readers/project/read-project.ts';
import { perform } from '../../../app/cli/captured.ts';
import { compose, type Files, findingsIn, kindsIn, repository } from './repository.ts';

const data = 'mq:/var/lib/rabbitmq';
const conf = './rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf:ro';
const exported = './definitions.json:/etc/rabbitmq/definitions.json';
const three = ['mq1', 'mq2', 'mq3'];
const discovery = 'cluster_formation.peer_discovery_backend = classic_config\n';
const ports = ['5672:5672'];

test.each<[Record<string, unknown>, string[]]>([
  [{}, []],
  [{ volumes: null }, ['no_data_volume']],
  [{ volumes: ['/var/lib/rabbitmq'] }, ['no_data_volume']],
  [{ volumes: ['mq:/data'] }, ['no_data_volume']],
  [{ volumes: ['mq:/data'], environment: { RABBITMQ_MNESIA_BASE: '/data/mnesia' } }, []],
  [{ volumes: [{ type: 'bind', source: './mq', target: '/var/lib/rabbitmq/mnesia/' }] }, []],
  [{ volumes: ['${DATA}/mq:/var/lib/rabbitmq'] }, []],
  [{ volumes: null, tmpfs: '/var/lib/rabbitmq:uid=999' }, ['no_data_volume']],
  [{ hostname: null, container_name: 'mq' }, ['unstable_node_name']],
  [{ hostname: null, environment: ['RABBITMQ_NODENAME=rabbit@mq'] }, []],
  [{ hostname: null, environment: ['RABBITMQ_NODENAME'] }, ['?unstable_node_name']],
  [{ image: 'bitnami/rabbitmq:4.3', hostname: null, volumes: ['mq:/bitnami'] }, []],
  [{ image: 'bitnami/rabbitmq:4.3' }, ['no_data_volume']],
  [{ image: 'rabbitmq:management' }, ['unpinned_image']],
  [{ image: 'rabbitmq:4-alpine' }, ['unpinned_image']],
  [{ image: 'rabbitmq:3-management' }, ['end_of_life']],
  [{ image: 'rabbitmq:${TAG:-3.12}' }, ['end_of_life']],
  [{ image: 'rabbitmq:${TAG}' }, ['?end_of_life']],
  [
    { image: 'acme/rabbitmq:3.1.0', volumes: ['mq:/data'] },
    ['?no_data_volume', '?end_of_life', '?missing_configuration'],
  ],
  [{ environment: { RABBITMQ_VM_MEMORY_HIGH_WATERMARK: 0.5 } }, ['refused_variable']],
  [{ environment: { RABBITMQ_VM_MEMORY_HIGH_WATERMARK: 0.5 }, image: 'rabbitmq:3.8' }, ['end_of_life']],
  [{ environment: { RABBITMQ_DISK_FREE_LIMIT: '2GB' } }, ['ignored_variable']],
  [{ ports }, ['default_user']],
  [{ ports, environment: { RABBITMQ_DEFAULT_PASS: '${PASSWORD:-guest}' } }, ['default_user']],
  [{ ports: ['127.0.0.1:5672:5672'] }, []],
  [{ ports, environment: { RABBITMQ_DEFAULT_PASS: '${PASSWORD}' } }, []],
  [{ ports, env_file: 'secrets.env' }, ['?missing_configuration']],
  [{ ports, volumes: [data, conf] }, ['?missing_configuration']],
])('a service with %j has the findings %j', (fields, kinds) => {
  expect(kindsIn({ 'compose.yaml': compose(fields) })).toEqual(kinds);
});

describe('related files are read together', () => {
  const bare = compose({ volumes: null });
  const withVolume = `services:\n  mq:\n    volumes: ["${data}"]\n`;
  const removed = 'heartbeat = 30\nmqtt.default_user = a\n';
  test.each<[string, Files, string[]]>([
    [
      'an ignored override',
      { 'compose.yaml': bare, 'compose.override.yaml': withVolume, '.gitignore': '*.override.*' },
      [],
    ],
    [
      'a reset',
      { 'compose.yaml': compose(), 'compose.override.yaml': 'services:\n  mq:\n    volumes: !reset []\n' },
      ['no_data_volume compose.override.yaml:2'],
    ],
    [
      'a variant',
      { 'compose.yaml': compose(), 'compose.prod.yaml': 'services:\n  mq:\n    ports: ["5672"]\n' },
      ['default_user compose.prod.yaml:3'],
    ],
    [
      'extends',
      {
        'base/mq.yaml': bare,
        'compose.yaml': `${withVolume}    extends: { file: base/mq.yaml, service: mq }\n`,
      },
      [],
    ],
    [
      '.env',
      { 'compose.yaml': compose({ image: 'rabbitmq:${TAG:-4.2}' }), '.env': 'TAG="3.13"\n' },
      ['end_of_life compose.yaml:3'],
    ],
    [
      'conf.d',
      { 'compose.yaml': compose({ volumes: [data, './etc:/etc/rabbitmq/conf.d'] }), 'etc/20.conf': removed },
      ['refused_setting etc/20.conf:2'],
    ],
    [
      'inline configuration',
      {
        'compose.yaml': `${compose({ configs: [{ source: 'c', target: '/etc/rabbitmq/rabbitmq.conf' }] })}configs:\n  c:\n    content: |\n      mqtt.default_user = a\n`,
      },
      ['refused_setting compose.yaml:10'],
    ],
    [
      'a Dockerfile',
      {
        'compose.yaml': compose({ image: 'shop/broker', build: { context: 'mq', args: ['TAG=4.1'] } }),
        'mq/Dockerfile':
          'ARG TAG=4.2\nFROM rabbitmq:$TAG\nCOPY --chown=999 \\\n  rabbitmq.conf /etc/rabbitmq/\n',
        'mq/rabbitmq.conf': removed,
      },
      ['refused_setting mq/rabbitmq.conf:2', 'end_of_life mq/Dockerfile:2'],
    ],
  ])('%s', (_, files, findings) => {
    expect(findingsIn(files)).toEqual(findings);
  });
});

describe('several brokers', () => {
  const old = { image: 'rabbitmq:3.13', volumes: [data, conf] };
  const listKindsExceptSupport = (files: Files): readonly string[] =>
    kindsIn(files).filter((kind) => kind !== 'end_of_life');
  test.each<[string, Files, string[]]>([
    [
      'Mnesia splits',
      { 'compose.yaml': compose(old, three), 'rabbitmq.conf': discovery },
      ['partition_handling'],
    ],
    [
      'unless it pauses',
      {
        'compose.yaml': compose(old, three),
        'rabbitmq.conf': `${discovery}cluster_partition_handling = pause_minority`,
      },
      [],
    ],
    [
      'Khepri needs no strategy',
      { 'compose.yaml': compose({ volumes: [data, conf] }, three), 'rabbitmq.conf': discovery },
      [],
    ],
    [
      'a missing file may have one',
      { 'compose.yaml': compose(old, three) },
      ['?never_join', '?missing_configuration', '?partition_handling'],
    ],
    ['numbered services never join', { 'compose.yaml': compose({}, three) }, ['never_join']],
    [
      'a script may join them',
      { 'compose.yaml': compose({}, three), 'join.sh': 'rabbitmqctl join_cluster mq1' },
      ['?never_join'],
    ],
    ['unrelated brokers need not join', { 'compose.yaml': compose({}, ['shop', 'partner']) }, []],
    [
      'two nodes',
      { 'compose.yaml': compose({ volumes: [data, conf] }, ['a', 'b']), 'rabbitmq.conf': discovery },
      ['two_nodes'],
    ],
  ])('%s', (_, files, kinds) => {
    expect(listKindsExceptSupport(files)).toEqual(kinds);
  });
});

describe('definitions', () => {
  const queue = { name: 'parcels', vhost: '/', durable: true };
  const quorum = { ...queue, arguments: { 'x-queue-type': 'quorum' } };
  const mirror = { name: 'ha', vhost: '/', pattern: '^par', definition: { 'ha-mode': 'all' } };
  const dead = { ...queue, arguments: { ...quorum.arguments, 'x-dead-letter-exchange': 'dead' } };
  const binding = { vhost: '/', source: 'dead', destination: 'parcels', destination_type: 'queue' };
  const exchanges = [{ name: 'dead', vhost: '/', type: 'fanout', durable: true }];
  const loading = `${discovery}load_definitions = /etc/rabbitmq/definitions.json\n`;
  const healing = `${loading}cluster_partition_handling = autoheal\n`;
  const filesWith = (definitions: object, fields = {}, settings = loading): Files => ({
    'compose.yaml': compose({ volumes: [data, conf, exported], ...fields }, three),
    'rabbitmq.conf': settings,
    'definitions.json': definitions,
  });
  test.each<[Files, string[]]>([
    [filesWith({ queues: [quorum] }), []],
    [filesWith({ queues: [quorum] }, {}, healing), ['idle_setting']],
    [filesWith({ queues: [queue] }), ['unreplicated_queue']],
    [filesWith({ vhosts: [{ name: '/', default_queue_type: 'quorum' }], queues: [queue] }), []],
    [filesWith({ queues: [{ ...queue, durable: false }] }), ['non_durable_queue']],
    [
      filesWith({ queues: [queue], policies: [mirror] }, { image: 'rabbitmq:3.13' }, healing),
      ['partition_handling', 'manual_synchronisation', 'end_of_life', 'mirroring_policy'],
    ],
    [filesWith({ queues: [queue], policies: [mirror] }), ['mirroring_policy', 'unreplicated_queue']],
    [filesWith({ queues: [dead] }), ['missing_dead_letter_exchange']],
    [filesWith({ queues: [dead], exchanges }), ['missing_dead_letter_exchange']],
    [filesWith({ queues: [dead], exchanges, bindings: [binding] }), []],
    [filesWith({ queues: [quorum], bindings: [binding] }), ['dangling_binding']],
    [filesWith({ queues: [quorum] }, {}, discovery), ['definitions_not_loaded']],
    [filesWith({ queues: [quorum] }, { environment: ['RABBITMQ_DEFAULT_USER=shop'] }), ['no_users']],
  ])('case %#', (files, kinds) => {
    expect(kindsIn(files).filter((kind) => kind !== 'default_delivery_limit')).toEqual(kinds);
  });
});

test.each([
  ['advanced.config', '[{my_plugin, [{include_body, true}]}].', true],
  ['advanced.config', '[{my_definitions, [{depth, 2}]}].', true],
  ['enabled_plugins', '[rabbitmq_management, my_definitions].', true],
  ['advanced.config', '[{rabbit, [{load_definitions, "/etc/rabbitmq/definitions.json"}]}].', false],
  [
    'advanced.config',
    '[{rabbitmq_management, [{load_definitions, "/etc/rabbitmq/definitions.json"}]}].',
    false,
  ],
  [
    'advanced.config',
    '[{rabbit, [{definitions, [{local_path, "/etc/rabbitmq/definitions.json"}]}]}].',
    false,
  ],
  ['rabbitmq.conf', 'include more/*.conf', false],
])('with the %s `%s`, definitions are known not to be imported: %s', (file, text, isReported) => {
  const volumes = [file, 'definitions.json'].map((name) => `./${name}:/etc/rabbitmq/${name}`);
  const kinds = kindsIn({
    'compose.yaml': `services:\n  mq: ${JSON.stringify({ image: 'rabbitmq:4.2', volumes })}\n`,
    'definitions.json': JSON.stringify({ queues: [{ name: 'jobs', vhost: '/', durable: true }] }),
    [file]: `${text}\n`,
  });
  expect(kinds.includes('definitions_not_loaded')).toBe(isReported);
});

test('applications and one-off jobs are not brokers', () => {
  const services = `services:
  sender: { image: "shop/rabbitmq-sender:1.0", environment: [RABBITMQ_HOST=mq] }
  setup: { image: "rabbitmq:4.3", command: [rabbitmqadmin, import, d.json] }
`;
  expect(readProject([repository({ 'compose.yaml': services })]).clusters).toEqual([]);
});

test('an invented queue is marked as a guess, and the memory limit reaches the scenario', () => {
  const [cluster] = readProject([
    repository({ 'compose.yaml': compose({ image: 'rabbitmq', mem_limit: '1g' }) }),
  ]).clusters;
  expect(cluster).toMatchObject({ version: null, nodes: ['mq'], declared: { queues: [] } });
  expect(cluster!.scenario!.guesses.map(({ kind }) => kind)).toEqual([
    'version',
    'queues',
    'clients',
    'clients',
  ]);
  expect(cluster!.scenario!.text).toMatch(
    /rabbitmq: "4\.4"[^]*memory_limit: "1024MiB"[^]*name: assumed-queue/,
  );
});

test.each(['e2e', 'production'])('a single node in folder %s has no critical finding', (folder) => {
  const [cluster] = readProject([
    repository({ [`${folder}/compose.yaml`]: compose({ volumes: null }) }),
  ]).clusters;
  expect(listStaticFindings(cluster!).map(({ severity }) => severity)).toEqual(['warning', 'info']);
});

test('no secret reaches the project or the output of `check`', async () => {
  const secret = 'Zq9-hunter-Xv';
  const root = repository({
    'compose.yaml': compose({
      volumes: [conf, exported],
      env_file: '.env',
      environment: { RABBITMQ_DEFAULT_PASS: secret, RABBITMQ_SSL_KEYFILE: secret },
    }),
    '.env': `RABBITMQ_ERLANG_COOKIE=${secret}\n`,
    'rabbitmq.conf': `default_pass = ${secret}\nmqtt.default_pass = ${secret}\n`,
    'definitions.json': `{"users":[{"name":"a","password":"${secret}"}],"queues":[{"name":"q","vhost":"/","durable":false}]}`,
    'other/rabbitmq.conf': `heartbeat = 1\n${secret}\n`,
  });
  const { clusters, unread } = readProject([root]);
  const printed = await perform(['check', root]);
  const json = await perform(['check', root, '--json']);
  expect([printed.code, json.code, unread.length]).toEqual([1, 1, 1]);
  expect(printed.out).toContain('Queue "q" is not durable');
  expect(JSON.stringify([clusters, unread, printed, json])).not.toContain(secret);
});

test('a missing file that a service extends is listed as not read', () => {
  const files = { 'compose.yaml': compose({ extends: { file: 'base.yaml', service: 'mq' } }) };
  expect(readProject([repository(files)])).toMatchObject({
    clusters: [{ brokers: [{ name: 'mq' }] }],
    unread: [{ location: { line: 6 }, message: expect.stringContaining('"mq" extends') as string }],
  });
  expect(readProject([repository({ ...files, 'base.yaml': compose() })]).unread).toEqual([]);
});
