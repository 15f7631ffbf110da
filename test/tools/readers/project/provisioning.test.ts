// Promise: code that sets up a broker is never skipped silently, and only what it states for certain is reported.
import path from 'node:path';
import { expect, test } from 'vitest';
import { listStaticFindings } from '../../../../sim/tools/check/static-findings.ts';
import { readProject } from '../../../../sim/tools/readers/project/read-project.ts';
import { computeNodeSizes } from '../../../../sim/scenario/predictions/node-sizes.ts';
import { loadText } from '../../../simulation.ts';
import { compose, type Files, findingsIn, kindsIn, repository } from './repository.ts';

const clustersIn = (files: Files) => readProject([repository(files)]).clusters;
const getFinding = (kind: string, files: Files) =>
  clustersIn(files)
    .flatMap((cluster) => listStaticFindings(cluster))
    .find((each) => each.kind === kind);

function unreadIn(files: Files): readonly string[] {
  const root = repository(files);
  return readProject([root]).unread.map(
    ({ location }) => `${path.relative(root, location.file)}:${location.line}`,
  );
}

const install = 'apt-get install -y rabbitmq-server\n';
const mirror = `rabbitmqctl set_policy -p shop spare '.*' '{"ha-mode":"all"}'\n`;
const policyTask = '- name: mirror\n  rabbitmq_policy:\n    name: spare\n    tags:\n      ha-mode: all\n';
const amazon = (more: string): string =>
  `resource "aws_mq_broker" "post" {\n  engine_type = "RabbitMQ"\n${more}}\n`;
const deployment = (container: object): object => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'post' },
  spec: { template: { spec: { containers: [{ name: 'post', image: 'rabbitmq:4.3', ...container }] } } },
});

test.each<[string, Files, readonly string[]]>([
  [
    'docker run',
    { 'up.sh': 'set -e\ndocker run -d --name post \\\n -p 5673:5672 rabbitmq:3.12 > /dev/null\n' },
    ['no_data_volume up.sh:2', 'default_user up.sh:2', 'end_of_life up.sh:2'],
  ],
  [
    'a sound docker run',
    { Makefile: 'up:\n\tdocker run -h post -v $(PWD)/data:/var/lib/rabbitmq rabbitmq:4.3\n' },
    [],
  ],
  ['options in a variable', { 'up.sh': 'docker run $OPTIONS rabbitmq:3.12\n' }, []],
  ['a loop', { 'up.sh': 'for n in 1 2; do\n docker run rabbitmq:3.12\ndone\n' }, []],
  ['a shell in the image', { 'up.sh': 'docker run -it rabbitmq:3.12 bash\n' }, []],
  ['a printed command', { 'up.sh': 'echo try docker run rabbitmq:3.12\n' }, []],
  ['a policy', { 'up.sh': install + mirror }, ['mirroring_policy up.sh:2']],
  ['a policy under a condition', { 'up.sh': `${install}if [ "$HA" ]; then\n${mirror}fi\n# ${mirror}` }, []],
  [
    'a policy after the end of a condition',
    { 'up.sh': `${install}if [ "$DNS" ]; then\n  sleep 1\nfi; ${mirror}` },
    ['mirroring_policy up.sh:4'],
  ],
  [
    'a policy under the next condition',
    { 'up.sh': `${install}if [ "$DNS" ]; then\n  sleep 1\nfi; if [ "$HA" ]; then ${mirror}fi\n` },
    [],
  ],
  ['a policy task', { 'tasks/main.yml': policyTask }, ['mirroring_policy tasks/main.yml:2']],
  ['a policy task under a condition', { 'tasks/main.yml': `${policyTask}  when: wants_ha\n` }, []],
  [
    'a conditional include',
    { 'tasks/ha.yml': policyTask, 'tasks/main.yml': '- include_tasks: ha.yml\n  when: rabbitmq_ha\n' },
    [],
  ],
  [
    'a cluster in a template',
    { 'rabbitmq.conf.j2': 'cluster_formation.peer_discovery_backend = {{ how }}\nloopback_users = none\n' },
    ['partition_handling rabbitmq.conf.j2:1', 'default_user rabbitmq.conf.j2:2'],
  ],
  [
    'partition handling in a variable',
    {
      'rabbitmq.conf.j2':
        'cluster_formation.peer_discovery_backend = dns\ncluster_partition_handling = {{ how }}\n',
    },
    ['?partition_handling rabbitmq.conf.j2:1'],
  ],
  ['a pinned package', { 'up.sh': 'apt-get install rabbitmq-server=3.8.9-1\n' }, ['end_of_life up.sh:1']],
  ['an old Amazon MQ broker', { 'mq.tf': amazon('  engine_version = "3.11.28"\n') }, ['end_of_life mq.tf:3']],
  [
    'a transient queue',
    {
      'mq.tf':
        'resource "rabbitmq_queue" "q" {\n  name = "mail"\n  settings {\n    durable = false\n  }\n}\n',
    },
    ['non_durable_queue mq.tf:4'],
  ],
  [
    'a Helm release',
    {
      'mq.tf':
        'resource "helm_release" "mq" {\n  chart = "rabbitmq"\n  set {\n    name = "persistence.enabled"\n    value = "false"\n  }\n}\n',
    },
    ['volumes mq.tf:4'],
  ],
  [
    'helm install of an unknown chart',
    { 'up.sh': 'helm install post acme/rabbitmq --set replicaCount=2\n' },
    ['two_nodes up.sh:1'],
  ],
])('findings for %s', (_, files, expected) => {
  expect(findingsIn(files)).toEqual(expected);
});

test('Amazon MQ is a single instance unless a variable may say otherwise', () => {
  expect(getFinding('single_node', { 'mq.tf': amazon('') })?.location?.line).toBe(1);
  expect(getFinding('single_node', { 'mq.tf': amazon('  deployment_mode = var.mode\n') })).toBeUndefined();
});

test('files that set up a broker are named, and others are not', () => {
  expect(
    unreadIn({
      'boot/user-data.sh': `set -e\n${install}`,
      'run/up.sh': 'docker run $OPTIONS rabbitmq:3.12\n',
      'k8s/pod.yaml': 'apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - image: rabbitmq:4.3\n',
      'network.tf': 'resource "aws_security_group" "rabbitmq" {}\n',
      'README.md': install,
      'test/up.sh': install,
    }).toSorted(),
  ).toEqual(['boot/user-data.sh:2', 'k8s/pod.yaml:2', 'run/up.sh:1']);
});

test.each<[string, Files]>([
  [
    'a lower-case dockerfile',
    { 'compose.yaml': compose({ image: null, build: './mq' }), 'mq/dockerfile': 'FROM rabbitmq:3.12' },
  ],
  [
    'docker build',
    {
      'compose.yaml': compose({ image: 'acme/rabbitmq-node:7' }),
      'mq/Dockerfile': 'FROM rabbitmq:3.12',
      'build.sh': 'docker build -t acme/rabbitmq-node:7 mq',
    },
  ],
  [
    'Skaffold',
    {
      'post.json': deployment({ image: 'rabbitmq:latest' }),
      'mq/Dockerfile': 'FROM rabbitmq:3.12',
      'skaffold.yaml':
        'apiVersion: skaffold/v3\nbuild:\n  artifacts:\n  - { image: rabbitmq, context: mq }\n',
    },
  ],
  [
    'a script and a fixture',
    {
      'compose.yaml': compose({ image: 'rabbitmq:3.12' }),
      'ha.sh': mirror,
      'src/test/definitions.json': { queues: [{ name: 'mail', vhost: '/', durable: true }] },
    },
  ],
])('a deployment with %s is one cluster', (_, files) => {
  expect(clustersIn(files).map(({ version, nodes }) => [version, nodes.length])).toEqual([['3.12', 1]]);
});

test('invalid definitions are critical if a strict parser imports them on boot', () => {
  const files = (image: string): Files => ({
    'compose.yaml': compose({ image, volumes: ['./mq:/etc/rabbitmq', 'data:/var/lib/rabbitmq'] }),
    'mq/rabbitmq.conf': 'load_definitions = /etc/rabbitmq/definitions.json',
    'mq/definitions.json': '{ "queues": [\n{ "name": "mail" },\n] }',
  });
  expect(findingsIn(files('rabbitmq:4.3'))).toEqual([
    'invalid_definitions mq/definitions.json:3',
    '?missing_configuration mq/definitions.json:1',
  ]);
  expect(kindsIn(files('rabbitmq:3.9'))).toEqual(['end_of_life', '?missing_configuration']);
});

test("a node does not know its container's memory limit", () => {
  const files = { 'compose.yaml': compose({ mem_limit: '1g' }) };
  const [scenario] = loadText('cluster', clustersIn(files)[0]!.scenario!.text);
  const sizes = computeNodeSizes(scenario!, scenario!.nodes[0]!);
  expect(sizes.memory_bytes).toBe(2 ** 30);
  expect(sizes.memory_watermark_bytes).toBeGreaterThan(2 ** 30);
  expect(kindsIn(files)).toContain('memory');
  expect(kindsIn(files)).not.toContain('watermark_above_limit');
});

test('fixes and reasons are complete', () => {
  expect(getFinding('volumes', { 'post.json': deployment({}) })?.fix?.summary).toMatch(
    /StatefulSet.*hostname/,
  );
  const replicated = compose({ volumes: null, hostname: null, deploy: { replicas: 2 } });
  expect(getFinding('no_data_volume', { 'compose.yaml': replicated })?.fix?.summary).toContain(
    'one service for each node',
  );

  expect(
    getFinding('default_user', { 'compose.yaml': compose({ ports: ['5680:5672'] }) })?.message,
  ).toContain('as 5680');
});

test('default credentials of pods are found', () => {
  const buildPasswordFiles = (value: string): Files => ({
    'post.json': deployment({
      env: [
        { name: 'RABBITMQ_DEFAULT_USER', value: 'guest' },
        { name: 'RABBITMQ_DEFAULT_PASS', value },
      ],
    }),
  });
  expect(kindsIn(buildPasswordFiles('guest'))).toContain('default_user');
  expect(kindsIn(buildPasswordFiles('plum'))).not.toContain('default_user');
});
