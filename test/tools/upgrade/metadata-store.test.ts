// Promise: `upgrade` finds the feature flags in a cluster's files, and says when it assumes the metadata store.
import path from 'node:path';
import { expect, test } from 'vitest';
import { upgrade } from '../../../sim/tools/upgrade/upgrade.ts';
import { compose, type Files, repository } from '../readers/project/repository.ts';

const image = 'rabbitmq:3.13.7';
const service = (fields: Readonly<Record<string, unknown>> = {}): Files => ({
  'compose.yaml': compose({ image, ...fields }),
});
const mounted = (name: string, text: string): Files => ({
  ...service({ volumes: [`./${name}:/etc/rabbitmq/${name}`] }),
  [name]: text,
});
const operator = (lines: string): Files => ({
  'hive.yaml': `apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: { name: hive }\nspec:\n  image: ${image}\n${lines}\n`,
});
const envConfig = operator('  rabbitmq:\n    envConfig: FEATURE_FLAGS=stream_queue,khepri_db');

async function plan(files: Files, operand = '') {
  const cluster = path.join(repository(files), operand);
  const { data, answer } = await upgrade({ cluster, to: '4.2', rehearse: false });
  return {
    kinds: data.before.map(({ kind }) => kind).filter((kind) => kind !== 'single_node'),
    caveats: answer.caveats.join(' '),
  };
}

test.each<readonly [string, Files]>([
  ['a variable', service({ environment: ['RABBITMQ_FEATURE_FLAGS=khepri_db'] })],
  ['env_file', { ...service({ env_file: 'mq.env' }), 'mq.env': 'RABBITMQ_FEATURE_FLAGS=khepri_db' }],
  ['.env', { ...service({ environment: { RABBITMQ_FEATURE_FLAGS: '${BEES}' } }), '.env': 'BEES=khepri_db' }],
  ['rabbitmq-env.conf', mounted('rabbitmq-env.conf', 'FEATURE_FLAGS="khepri_db"')],
  [
    'advanced.config',
    mounted('advanced.config', '[{rabbit,[{forced_feature_flags_on_init,\n[khepri_db]}]}].'),
  ],
  ['a Dockerfile', { Dockerfile: `FROM ${image}\nENV RABBITMQ_FEATURE_FLAGS khepri_db` }],
  [
    'a script',
    { ...service(), 'bin/up.sh': 'for f in khepri_db; do rabbitmqctl enable_feature_flag $f; done' },
  ],
  ['an answer of the API', { ...service(), 'flags.json': [{ name: 'khepri_db', state: 'enabled' }] }],
  ['envConfig', envConfig],
  [
    'an Ansible task, beside files without a version,',
    {
      'roles/rabbitmq/files/rabbitmq.conf': 'cluster_formation.classic_config.nodes.1 = rabbit@hive',
      'roles/rabbitmq/tasks/main.yml':
        '- apt:\n    name: rabbitmq-server=3.13.7-1\n- rabbitmq_feature_flag:\n    name: khepri_db\n',
    },
  ],
  [
    'chart values',
    {
      'rabbitmq-values.yaml':
        'image: { repository: bitnami/rabbitmq, tag: 3.13.7 }\nreplicaCount: 3\nclustering: { forceBoot: false }\nauth: { existingErlangSecret: hive }\nfeatureFlags: khepri_db\n',
    },
  ],
])('Khepri in %s forbids a rolling upgrade', async (_, files) => {
  const { kinds, caveats } = await plan(files);
  expect(kinds).toContain('khepri_too_early');
  expect(caveats).toMatch(/Khepri is taken to be enabled, because of \S+:\d/);
});

test.each<readonly [string, Files]>([
  ['nothing', service()],
  ['a comment', { ...service(), 'up.sh': '# rabbitmqctl enable_feature_flag khepri_db' }],
  ['prose', { ...service(), 'README.md': 'Never run rabbitmqctl enable_feature_flag khepri_db' }],
  ['a question', { ...service(), 'up.sh': 'rabbitmqctl list_feature_flags | grep khepri_db' }],
  ['an exclusion', service({ environment: ['RABBITMQ_FEATURE_FLAGS=-khepri_db'] })],
  ['a disabled flag', { ...service(), 'flags.json': [{ name: 'khepri_db', state: 'disabled' }] }],
  ["an application's flags", { ...service(), 'up.sh': 'FEATURE_FLAGS=honey,wax ./rabbit-feeder' }],
  [
    'another broker',
    {
      'compose.yaml': `${compose({ image })}  next:\n    image: rabbitmq:4.1\n    environment: [RABBITMQ_FEATURE_FLAGS=khepri_db]\n`,
    },
  ],
])('with %s, Mnesia is a declared assumption', async (_, files) => {
  const { kinds, caveats } = await plan(files);
  expect(kinds).toEqual([]);
  expect(caveats).toMatch(/Mnesia is assumed.*list_feature_flags/);
});

test('a manifest that is named by itself is searched, too', async () => {
  expect((await plan(envConfig, 'hive.yaml')).kinds).toContain('khepri_too_early');
});

test('a list for the first boot leaves the other flags disabled, until a command enables them', async () => {
  const files = service({ environment: { RABBITMQ_FEATURE_FLAGS: 'quorum_queue,stream_queue' } });
  expect((await plan(files)).kinds).toEqual(['missing_feature_flag']);
  expect((await plan({ ...files, 'up.sh': 'rabbitmqctl enable_feature_flag all' })).kinds).toEqual([]);
});
