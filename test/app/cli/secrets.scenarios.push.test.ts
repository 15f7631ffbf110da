// A marker is planted wherever a user's file can hold a secret. No output of any command may contain it.
import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { redactCommand } from '../../../sim/inputs/manifests/allowed-commands.ts';
import { redactUri } from '../../../sim/scenario/redaction/values.ts';
import { loadFile } from '../../simulation.ts';
import { fileWith, inFolder, perform } from './captured.ts';

/** It looks like a keyword, so only the key beside it can keep it out. */
const S = 'hushhush';
const uris = [`amqp://u:${S}@a`, `amqps://u:x/${S}@y@a/v?password=${S}&keyfile=${S}`, `amqp://u:${S}`];

const definitions = JSON.stringify({
  rabbit_version: '3.10.8',
  description: S,
  vendor: { token: S },
  vhosts: [{ name: '/', description: S, metadata: { description: S } }],
  users: [{ name: 'u', password: S, password_hash: S, tags: '', api_key: S }],
  global_parameters: [
    { name: 'g', value: S },
    { name: 'cluster_tags', value: [['token', S]] },
  ],
  parameters: [
    {
      component: 'shovel',
      vhost: '/',
      name: 's',
      value: {
        'src-uri': uris,
        'src-queue': 'q',
        'dest-uri': uris[0],
        'dest-queue': 'q',
        'dest-publish-properties': { headers: { key: S } },
        'dest-application-properties': { key: S },
      },
    },
    {
      component: 'federation-upstream',
      vhost: '/',
      name: 'f',
      value: [
        ['uri', uris[1]],
        ['key', S],
      ],
    },
    { component: 'plugin', vhost: '/', name: 'p', value: { queue: S, list: [S, S] } },
  ],
  policies: [{ name: 'p', vhost: '/', pattern: '.*', definition: { 'ha-mode': 'all', key: S } }],
  exchanges: [{ name: 'x', vhost: '/', type: 'direct', durable: true, arguments: { 'x-key': S, key: S } }],
  queues: [{ name: 'q', vhost: '/', durable: true, arguments: { 'x-key': S, key: { deep: [S] } }, owner: S }],
  bindings: [
    {
      source: 'x',
      vhost: '/',
      destination: 'q',
      destination_type: 'queue',
      routing_key: 'q',
      arguments: { key: S },
      properties_key: S,
    },
  ],
});

const conf = [
  ...['default_pass', 'auth_oauth2.signing_keys.a', 'defualt_pas', 'plugin.key', 'mqtt.default_pass'].map(
    (key) => `${key} = ${S}`,
  ),
  `auth_http.user_path = https://u:${S}@auth/user`,
  `management.uaa_location = https://auth/?token=${S}`,
  `load_definitions = https://u:${S}@host/d.json`,
  `heartbeat = 30 default_pass = ${S}`,
  `consumer_timeout = soon # ${S}`,
  `ssl_options.key = '''\n${S}\n'''`,
  '',
].join('\n');

const advanced = `[{rabbit, [{default_pass, <<"${S}">>}, {other, "${S}"}]},
 {rabbitmq_shovel, [{shovels, [{s, [{source, [{uris, ${JSON.stringify(uris)}}, {queue, <<"q">>}, {key, "${S}"}]},
   {destination, [{uris, ["${uris[0]}"]}, {publish_properties, [{headers, [{<<"key">>, longstr, <<"${S}">>}]}]}]}]}]}]}].\n`;

const script = [
  `curl -f --user admin:${S} -H 'Authorization: ${S}' http://u:${S}@localhost:15672/api/health/checks/alarms?key=${S}`,
  `wget localhost:15672/${S}`,
  `rabbitmq-diagnostics --erlang-cookie ${S} -q ping --erlang-cookie=${S}`,
  `rabbitmqadmin -u admin -p '1;${S}' list queues`,
  `KEY=${S} rabbitmqctl status`,
  `until rabbitmqctl add_user app ${S}; do sleep 1; done`,
  `rabbitmqctl eval 'login("${S}").' # ${S}`,
  `echo ${S} > /tmp/${S}`,
].join(' && ');
const exec = { exec: { command: ['sh', '-c', script, S] } };
const httpGet = {
  httpGet: { path: `/${S}?key=${S}`, port: 15_672, httpHeaders: [{ name: 'Key', value: S }] },
};
const container = {
  name: 'rabbitmq',
  image: 'rabbitmq:3.10',
  env: [{ name: 'RABBITMQ_DEFAULT_PASS', value: S }],
  readinessProbe: exec,
  livenessProbe: { exec: { command: ['check', '--key', S] } },
  startupProbe: httpGet,
  lifecycle: { preStop: exec, postStart: exec },
};
const spec = { replicas: 3, template: { spec: { containers: [container] } } };
const metadata = { name: 'mq', annotations: { key: S } };
const documents = (...each: object[]): string => each.map((one) => JSON.stringify(one)).join('\n---\n');

const files = {
  'rabbitmq.conf': conf,
  'advanced.config': advanced,
  'compose.yaml': `services:\n  a: { image: "rabbitmq:3.10", environment: { RABBITMQ_DEFAULT_PASS: ${S} } }\n`,
  'set.yaml': documents(
    { kind: 'StatefulSet', metadata, spec },
    {
      kind: 'ConfigMap',
      metadata,
      data: { 'rabbitmq.conf': conf, 'advanced.config': advanced, 'd.json': definitions },
    },
  ),
  'operator.yaml': documents({
    kind: 'RabbitmqCluster',
    metadata,
    spec: {
      image: 'rabbitmq:3.10',
      rabbitmq: { additionalConfig: conf },
      override: { statefulSet: { spec } },
    },
  }),
  'values.yaml': documents({
    image: { tag: '3.10.8' },
    auth: { password: S },
    replicaCont: 3,
    extraConfiguration: conf,
    customReadinessProbe: exec,
    livenessProbe: { ...httpGet, key: S },
    lifecycleHooks: { preStop: exec },
  }),
};

const broken = {
  'no-equals.conf': `heartbeat = 30\ndefault_pass ${S}\n${S}==\nhttps://u:${S}@host/?a=b\n`,
  'open.conf': `heartbeat = 30\ndefault_pass = '''${S}\n`,
  'unquoted.config': `[{rabbit, [{default_pass, a ${S}}]}].`,
  'variable.config': `[{rabbit, [{default_pass, X${S}}]}].`,
  'open-values.yaml': `clustering: {}\nauth: { password: "${S} }\n`,
  'header-values.yaml': `clustering: {}\npassword: |${S}\n`,
  'alias-values.yaml': `clustering: {}\npassword: *${S}\n`,
  'broken-compose.yaml': `name: shop\nservices:\n  a: { environment: [PASS=${S} }\n`,
  'kind.json': JSON.stringify({ key: S, kind: 'Statefulset' }),
};

const exported = fileWith('definitions.json', definitions);
const log = fileWith(
  'rabbit@b.log',
  [
    '10:00.000000+00:00 [info] <0.1.0> rabbit on node rabbit@a up',
    '11:00.000000+00:00 [info] <0.1.0> node rabbit@a down: connection_closed',
  ]
    .map((line) => `2026-03-01 15:${line}\n`)
    .join(''),
);

/** Everything that a command prints and writes. */
async function captureOutput(args: readonly string[], code?: number): Promise<string> {
  const ended = await perform(args);
  expect(code === undefined ? [0, 1, 2] : [code]).toContain(ended.code);
  const written = args.filter((arg) => arg.includes('written.') && existsSync(arg));
  return [ended.out, ended.err, ...written.map((file) => readFileSync(file, 'utf8'))].join('\n');
}

test.each(Object.entries(files))('no command shows a secret of %s', async (name, text) => {
  const file = fileWith(name, text);
  const cluster = ['--definitions', exported, '--conf', file];
  const nodes = name.endsWith('.yaml') ? [] : ['--nodes', 'a,b'];
  const page = ['--report', inFolder('written.html')];
  const outputs = [
    await captureOutput(['init', ...cluster, ...nodes], 0),
    await captureOutput(['init', '--conf', file, ...nodes]),
    await captureOutput(['check', file]),
    await captureOutput(
      ['upgrade', ...cluster, ...nodes, '--to', '4.2', '--no-rehearsal', '--json', ...page],
      1,
    ),
    await captureOutput(
      ['incident', log, ...cluster, '--no-runs', '--out', inFolder('written.yaml'), ...page],
      0,
    ),
  ];
  expect(
    outputs
      .join('\n')
      .split('\n')
      .filter((line) => line.includes(S)),
  ).toEqual([]);
});

test.each(Object.entries(broken))('the error in %s has a position and no secret', async (name, text) => {
  const file = fileWith(name, text);
  for (const args of [
    ['init', '--definitions', exported, '--conf', file],
    ['check', file],
  ]) {
    const output = await captureOutput(args, 2);
    expect(output).toMatch(/:\d+:\d+: /);
    expect(output).not.toContain(S);
  }
});

test('errors in a definitions file show no secret', async () => {
  const cut = fileWith('cut.json', `{"users": [{"name": "u", "token": "${S}" "password": ${S}}]}`);
  const incident = ['incident', log, '--no-runs', '--out', 'none', '--rename'];
  for (const args of [
    ['init', '--nodes', 'a', '--definitions', cut],
    [...incident, '--definitions', cut],
  ])
    expect(await captureOutput(args, 2)).not.toContain(S);
  expect(await captureOutput(['check', exported], 0)).not.toContain(S);
});

test('a scenario keeps no secret of the definitions that it imports, for pages and kept searches', () => {
  const shovel = { 'src-uri': uris[0], 'src-queue': 'q', 'dest-uri': 'amqp://', 'dest-queue': 'r' };
  const parameters = [{ component: 'shovel', name: 's', value: shovel }];
  fileWith('valid.json', JSON.stringify({ ...(JSON.parse(definitions) as object), parameters }));
  const [scenario] = loadFile(
    fileWith('imports.yaml', 'name: imports\nnodes: [a]\ndefinitions: valid.json\n'),
  );
  expect(JSON.stringify(scenario)).toContain('amqp://u@a');
  expect(JSON.stringify(scenario)).not.toContain(S);
});

describe('what the model needs stays', () => {
  test.each([
    ['amqp://', 'amqp://'],
    ['amqp:///%2f', 'amqp:///%2f'],
    ['amqp://u:p@h:5673/v?heartbeat=5', 'amqp://u@h:5673/v?heartbeat=5'],
    ['amqp://u:p@s/s?@h/v', 'amqp://u@h/v'],
    ['amqps://h?password=p@s&s=s&verify=verify_none', 'amqps://h?password=&verify='],
  ])('of the URI %s', (uri, kept) => {
    expect(redactUri(uri)).toBe(kept);
  });

  test.each([
    ['rabbitmq-upgrade await_online_quorum_plus_one -t 600 || true; sleep 5s', null],
    ['rabbitmq-diagnostics -q check_port_listener 5672 && exit 0', null],
    ['until rabbitmqctl await_startup; do sleep 2; done', null],
    ['curl -u admin:1234 127.0.0.1:15692/metrics', 'curl http://localhost:15692/metrics'],
    ['gosu app rabbitmqctl node_health_check', 'other-command rabbitmqctl node_health_check'],
    ['nc -z db 5672', 'nc 5672'],
  ])('of the command %s', (command, kept) => {
    expect(redactCommand(command)).toBe(kept ?? command);
    expect(redactCommand(kept ?? command)).toBe(kept ?? command);
  });
});
