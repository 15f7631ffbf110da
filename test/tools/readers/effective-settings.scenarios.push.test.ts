// What `init` states about a deployment is what its nodes would read, or else is marked as assumed. The order of the
// files and flags in the Compose cases was observed on RabbitMQ 3.13.7.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { readYaml, toList, toMap } from '../../../sim/scenario/text/document.ts';
import { init } from '../../../sim/tools/init/init.ts';
import { inFolder } from '../../app/cli/captured.ts';

const conf = (strategy: string, ticktime: number | string): string =>
  `cluster_partition_handling = ${strategy}\nnet_ticktime = ${ticktime}\n`;
const terms = (strategy: string, ticktime: number): string =>
  `[{rabbit, [{cluster_partition_handling, ${strategy}}]}, {kernel, [{net_ticktime, ${ticktime}}]}].\n`;
const flags = (strategy: string, ticktime: number): string =>
  `-rabbit cluster_partition_handling ${strategy} -kernel net_ticktime ${ticktime}`;
const [PAUSE, HEAL] = ['pause_minority', 'autoheal'];
const ARGS = 'RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS';

type Texts = Readonly<Record<string, string>>;

/** Three brokers. Each file is mounted below `/etc/rabbitmq`, unless its name is absolute. */
function compose(files: Texts, environment: Texts = {}, more: object = {}): Texts {
  const volumes = Object.keys(files).map(
    (name, nth) => `./mounted-${nth}:${path.posix.resolve('/etc/rabbitmq', name)}`,
  );
  const services = ['r1', 'r2', 'r3'].map((hostname) => {
    const variables = { ...environment, RABBITMQ_CLUSTER_NODE_NAME: 'rabbit@r1' };
    return [
      hostname,
      { image: 'rabbitmq:3.13', hostname, volumes, environment: variables, ...more },
    ] as const;
  });
  return {
    'compose.yaml': `services: ${JSON.stringify(Object.fromEntries(services))}\n`,
    ...Object.fromEntries(Object.values(files).map((text, nth) => [`mounted-${nth}`, text])),
  };
}

function bitnami(values: object): Texts {
  const usual =
    'replicaCount: 3\nimage: { repository: bitnami/rabbitmq, tag: 3.13.7 }\nauth: { username: shop }';
  const lines = Object.entries(values).map(([key, value]) => `${key}: ${JSON.stringify(value)}`);
  return { 'values.yaml': [usual, 'clustering: { enabled: true }', ...lines].join('\n') };
}

function operator(spec: object): Texts {
  const whole = JSON.stringify({ replicas: 3, image: 'rabbitmq:3.13.7', ...spec });
  return {
    'mq.yaml': `apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: { name: mq }\nspec: ${whole}`,
  };
}

const override = (container: object): object => ({
  override: {
    statefulSet: { spec: { template: { spec: { containers: [{ name: 'rabbitmq', ...container }] } } } },
  },
});

async function readDeployment(name: string, files: Texts) {
  const folder = inFolder(name.replaceAll(/\W/g, '-'));
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    writeFileSync(path.join(folder, file), text);
  }
  const { scenario, summary, notes } = await init(folder);
  const data = toMap(readYaml('', scenario));
  const assumed = toList(data['assumed']).map(String);
  return {
    values: [data['cluster_partition_handling'] ?? 'ignore', data['net_ticktime'] ?? '60s'],
    marked: assumed.flatMap((entry) => /^(?:partition handling|net_ticktime)/.exec(entry) ?? []),
    assumed: assumed.join('\n'),
    summary,
    notes: notes.join('\n'),
  };
}

const READ: Readonly<Record<string, readonly [Texts, strategy: string, ticktimeS: number]>> = {
  'the old format beside the new': [
    compose({
      'rabbitmq.conf': conf(PAUSE, 11),
      'advanced.config': terms(HEAL, 22),
      'rabbitmq.config': '[].',
    }),
    'ignore',
    60,
  ],
  'custom.conf in the official image': [compose({ 'custom.conf': conf(PAUSE, 11) }), 'ignore', 60],
  'conf.d, sorted as text': [
    compose({
      'rabbitmq.conf': conf('ignore', 5),
      'conf.d/9.conf': conf(PAUSE, 11),
      'conf.d/10.conf': conf(HEAL, 22),
    }),
    PAUSE,
    11,
  ],
  'a pattern for further files': [
    compose(
      { '/config/a.conf': conf(PAUSE, 11), 'conf.d/b.conf': conf(HEAL, 22) },
      { RABBITMQ_CONFIG_FILES: '/config/*.conf' },
    ),
    PAUSE,
    11,
  ],
  'an included file': [
    compose({
      'rabbitmq.conf': `net_ticktime = 11\ninclude more/*.conf\ncluster_partition_handling = ${HEAL}\n`,
      'more/a.conf': conf(PAUSE, 22),
    }),
    HEAL,
    22,
  ],
  'variables in rabbitmq.conf': [
    compose({ 'rabbitmq.conf': conf('$(MODE)', '$(TICK)') }, { MODE: PAUSE, TICK: '11' }),
    PAUSE,
    11,
  ],
  'flags against a file': [
    compose({ 'advanced.config': terms(PAUSE, 11) }, { [ARGS]: flags(HEAL, 22) }),
    HEAL,
    11,
  ],
  'flags in two variables': [
    compose({}, { RABBITMQ_SERVER_START_ARGS: flags(HEAL, 22), [ARGS]: flags(PAUSE, 11) }),
    HEAL,
    22,
  ],
  'several settings after one flag': [
    compose({}, { ERL_FLAGS: `-rabbit heartbeat 5 cluster_partition_handling ${HEAL} +A 4` }),
    HEAL,
    60,
  ],
  'a short name in rabbitmq-env.conf': [
    compose(
      { 'rabbitmq-env.conf': `SERVER_ADDITIONAL_ERL_ARGS="${flags(PAUSE, 11)}"` },
      { [ARGS]: flags(HEAL, 22) },
    ),
    HEAL,
    22,
  ],
  'a long name in rabbitmq-env.conf': [
    compose(
      {
        'rabbitmq-env.conf': 'RABBITMQ_CONFIG_FILE=/a',
        '/a.conf': conf(PAUSE, 11),
        '/b.conf': conf(HEAL, 22),
      },
      { RABBITMQ_CONFIG_FILE: '/b.conf' },
    ),
    PAUSE,
    11,
  ],
  "a file in place of the variables of Bitnami's image": [
    compose(
      { '/bitnami/rabbitmq/conf/rabbitmq.conf': 'net_ticktime = 11' },
      { RABBITMQ_CLUSTER_PARTITION_HANDLING: HEAL },
      { image: 'bitnami/rabbitmq:3.13.7' },
    ),
    'ignore',
    11,
  ],
  "a configuration in place of the chart's": [
    bitnami({ configuration: 'net_ticktime = 11', extraConfiguration: conf(PAUSE, 22) }),
    'ignore',
    11,
  ],
  "a copy of the chart's template": [
    bitnami({
      configuration: `{{- if .Values.clustering.enabled }}
cluster_name = {{ include "common.names.fullname" . }}
cluster_partition_handling = {{ .Values.clustering.partitionHandling }}
{{- end }}
{{- if .Values.ldap.enabled }}
auth_ldap.port = {{ .Values.ldap.port }}
{{- end }}
{{ tpl .Values.extraConfiguration . }}`,
      extraConfiguration: 'net_ticktime = 22',
    }),
    HEAL,
    22,
  ],
  'a templated line': [
    bitnami({ mode: PAUSE, extraConfiguration: conf('{{ .Values.mode }}', 11) }),
    PAUSE,
    11,
  ],
  "the chart's variables": [bitnami({ extraEnvVars: [{ name: ARGS, value: flags(PAUSE, 11) }] }), PAUSE, 11],
  envConfig: [
    operator({ rabbitmq: { envConfig: `SERVER_ADDITIONAL_ERL_ARGS="${flags(HEAL, 11)}"` } }),
    HEAL,
    11,
  ],
  "the operator's override": [
    operator(override({ env: [{ name: ARGS, value: flags(HEAL, 11) }] })),
    HEAL,
    11,
  ],
};

test.each(Object.entries(READ))('%s', async (name, [files, strategy, ticktimeS]) => {
  expect(await readDeployment(name, files)).toMatchObject({
    values: [strategy, `${ticktimeS}s`],
    marked: [],
  });
});

const BOTH = ['partition handling', 'net_ticktime'];
const STATED = { 'rabbitmq.conf': conf(PAUSE, 11) };

const UNREAD: Readonly<Record<string, readonly [Texts, source: string, marked: readonly string[]]>> = {
  'a variable without a value': [
    compose({ 'rabbitmq.conf': conf('$(MODE)', 11) }),
    'the value of cluster_partition_handling',
    ['partition handling'],
  ],
  'a missing file in conf.d': [
    compose({}, {}, { volumes: ['./gone.conf:/etc/rabbitmq/conf.d/x.conf'] }),
    'conf.d/x.conf',
    BOTH,
  ],
  'a missing included file': [
    compose({ 'rabbitmq.conf': `${conf(PAUSE, 11)}include /x/*.conf` }),
    '/x/*.conf',
    BOTH,
  ],
  'flags from the shell': [compose(STATED, { [ARGS]: '${FLAGS}' }), ARGS, BOTH],
  'a missing env_file': [compose(STATED, {}, { env_file: 'gone.env' }), 'gone.env', BOTH],
  'a script as rabbitmq-env.conf': [
    compose({ ...STATED, 'rabbitmq-env.conf': '. /x.sh' }),
    'rabbitmq-env.conf',
    BOTH,
  ],
  'a Secret in place of the configuration': [bitnami({ configurationExistingSecret: 'own' }), '"own"', BOTH],
  'a Secret that adds to it': [bitnami({ extraConfigurationExistingSecret: 'own' }), '"own"', BOTH],
  'a template that needs the chart': [
    bitnami({ extraConfiguration: 'net_ticktime = {{ include "tick" . }}' }),
    'the value of net_ticktime',
    ['net_ticktime'],
  ],
  'a mount in the override': [
    operator(override({ volumeMounts: [{ name: 'x', mountPath: '/etc/rabbitmq/conf.d/99.conf' }] })),
    'conf.d/99.conf',
    BOTH,
  ],
};

test.each(Object.entries(UNREAD))('%s', async (name, [files, source, marked]) => {
  expect(await readDeployment(name, files)).toMatchObject({
    marked,
    assumed: expect.stringContaining(source),
  });
});

test('a file that the node ignores is named', async () => {
  const { notes } = await readDeployment('ignored', compose({ ...STATED, 'rabbitmq.config': '[].' }));
  expect(notes).toContain('/etc/rabbitmq/rabbitmq.conf has no effect');
});

test('among loose files, conf.d overrides rabbitmq.conf', async () => {
  const { values } = await readDeployment('loose', { ...STATED, 'conf.d/10.conf': conf(HEAL, 22) });
  expect(values).toEqual([HEAL, '22s']);
});

test('advanced.config is read around a function reference, also without definitions', async () => {
  const file = inFolder('fun.config');
  writeFileSync(
    file,
    terms(PAUSE, 11).replace('[{cluster', '[{ssl_options, [{verify_fun, {fun a:b/3, []}}]}, {cluster'),
  );
  const { scenario } = await init({ conf: [file], nodes: 'a,b,c' });
  expect(readYaml('', scenario)).toMatchObject({ cluster_partition_handling: PAUSE, net_ticktime: '11s' });
});

test('brokers that need a profile make the number of nodes a guess', async () => {
  const files = compose(STATED);
  const text = files['compose.yaml']!.replace('"hostname":"r3"', '$&,"profiles":["all"]');
  const read = (name: string, more: Texts) =>
    readDeployment(name, { ...files, 'compose.yaml': text, ...more });
  expect((await read('profile', {})).summary).toContain('3 nodes (assumed)');
  expect((await read('active profile', { '.env': 'COMPOSE_PROFILES=all' })).summary).toContain('3 nodes,');
});

test.each([
  ['1.5', false],
  ['${FACTOR}', true],
])("Spring's multiplier %s is imported or assumed", async (multiplier, isAssumed) => {
  const { assumed } = await readDeployment(`spring ${multiplier}`, {
    ...compose(STATED),
    'src/main/resources/application.properties': `spring.rabbitmq.listener.simple.retry.multiplier=${multiplier}`,
    'src/main/java/Clerk.java': `import org.springframework.amqp.rabbit.annotation.RabbitListener;
class Clerk { @RabbitListener(queues = "jobs") void handle(String job) {} }`,
  });
  expect(assumed.includes('retry.multiplier')).toBe(isAssumed);
});
