// Promise: a statement about a repository rests on evidence in its files.
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { audit } from '../../../../sim/tools/audit/audit.ts';
import { listStaticFindings } from '../../../../sim/tools/check/static-findings.ts';
import { readProject } from '../../../../sim/tools/readers/project/read-project.ts';
import { compose, type Files, kindsIn, repository } from './repository.ts';

const clustersIn = (files: Files) => readProject([repository(files)]).clusters;
const namesIn = (files: Files) => clustersIn(files).map(({ name }) => name);
const getFinding = (kind: string, files: Files) =>
  clustersIn(files)
    .flatMap((cluster) => listStaticFindings(cluster))
    .find((each) => each.kind === kind);

const ports = ['5672:5672'];

function workload(
  name: string,
  { container = {}, spec = {}, ...fields }: Record<string, unknown> = {},
): object {
  const broker = {
    name,
    image: 'rabbitmq:4.3',
    env: [{ name: 'RABBITMQ_ERLANG_COOKIE', value: 'oat' }],
    volumeMounts: [{ name: 'data', mountPath: '/var/lib/rabbitmq' }],
    ...(container as object),
  };
  const template = {
    metadata: { annotations: { 'pod.beta.kubernetes.io/hostname': name } },
    spec: { containers: [broker], volumes: [{ name: 'data', hostPath: { path: '/srv/post' } }] },
  };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: { template, ...(spec as object) },
    ...fields,
  };
}

test.each<[Record<string, unknown>, boolean]>([
  [{ image: 'haproxy-rabbitmq-front:1.7', ports }, false],
  [{ image: 'acme/billing-rabbitmq:3.1.0' }, false],
  [{ image: 'acme/rabbitmq-init:3.12' }, false],
  [{ image: null, build: 'unseen', environment: ['RABBITMQ_SERVER_HOST=post'] }, false],
  [{ image: null, build: '.', ports }, false],
  [{ image: 'acme/rabbitmq-cluster:3.12' }, true],
  [{ image: 'acme/billing-rabbitmq:1.7', ports }, true],
])('a service with %j is a broker: %s', (fields, isBroker) => {
  const files = {
    'compose.yaml': compose({ volumes: null, ...fields }, ['rabbit']),
    Dockerfile: 'FROM python:3\n',
  };
  expect(clustersIn(files)).toHaveLength(Number(isBroker));
});

test('a tag of an own image is not taken for an impossible version', () => {
  const [cluster] = clustersIn({ 'compose.yaml': compose({ image: 'acme/rabbitmq:1.7' }) });
  expect(cluster!.scenario!.guesses[0]!.sentence).toContain('could not be determined');
});

test('workloads that share a cookie are not single nodes, and their common finding appears once', async () => {
  const root = repository({ 'a.json': workload('post-a'), 'b.json': workload('post-b') });
  const { findings, skipped } = await audit({ sources: root }, { jobs: 1 });
  expect(findings.map(({ kind }) => kind)).toEqual(['host_names']);
  expect(skipped.map(({ kind }) => kind)).toContain('single_node');
  expect(findings[0]!.message).toMatch(/does not use the data on its volume.*annotation/);
  expect(findings[0]!.clusters).toEqual(['post-a', 'post-b']);
  expect(findings[0]!.fix!.summary).toMatch(/hostname: post-a.*different hostname/);
});

test.each<[Files, string | undefined]>([
  [{ 'compose.yaml': compose() }, 'failed'],
  [{ 'a.json': workload('post') }, 'failed'],
  [{ 'compose.yaml': compose({ deploy: { mode: 'global' } }) }, 'skipped'],
  [{ 'up.sh': 'docker run -e AUTOCLUSTER_TYPE=aws rabbitmq:4.3\n' }, 'skipped'],
  [{ 'up.sh': 'docker run rabbitmq:4.3\n' }, undefined],
])('a single node needs a stated count and no sign of a cluster (%#)', (files, status) => {
  expect(getFinding('single_node', files)?.status).toBe(status);
});

test.each([
  ['apps/v1', true],
  ['apps/v1beta1', false],
])('a StatefulSet of %s has rolling updates: %s', (apiVersion, isRolling) => {
  const container = { env: [{ name: 'AUTOCLUSTER_TYPE', value: 'k8s' }] };
  const set = workload('post', { apiVersion, kind: 'StatefulSet', container, spec: { replicas: 3 } });
  const findings = clustersIn({ 'set.json': set }).flatMap((cluster) => listStaticFindings(cluster));
  expect(findings.some(({ hazard }) => hazard === 'KB-HAZ-14')).toBe(isRolling);
});

test.each([
  ['3.7', false],
  ['3.8', true],
])('RabbitMQ %s has a WAL: %s', (version, hasWal) => {
  const files = {
    Dockerfile: `FROM rabbitmq:${version}\nCOPY rabbitmq.conf /etc/rabbitmq/\n`,
    'rabbitmq.conf': 'vm_memory_high_watermark.absolute = 400MB\n',
  };
  expect(kindsIn(files).includes('wal_above_watermark')).toBe(hasWal);
});

test.each([
  ['local-path', 'skipped'],
  ['block', 'failed'],
])('a small volume of storage class %s is %s', (storageClassName, status) => {
  const spec = { persistence: { storageClassName, storage: '1Gi' } };
  const cluster = {
    apiVersion: 'rabbitmq.com/v1beta1',
    kind: 'RabbitmqCluster',
    metadata: { name: 'post' },
    spec,
  };
  expect(getFinding('free_limit_above_volume', { 'post.json': cluster })?.status).toBe(status);
});

test('a Dockerfile belongs to the workload whose image a Makefile builds through variables', () => {
  const clusters = clustersIn({
    Makefile: 'NAME=acme/rabbitmq\nIMAGE=$(NAME):$(TAG)\nall:\n\t@docker build -t $(IMAGE) .\n',
    Dockerfile: 'FROM rabbitmq:3.12\n',
    'a.json': workload('post', { container: { image: 'acme/rabbitmq:7' } }),
  });
  expect(clusters.map(({ version }) => version)).toEqual(['3.12']);
});

test('a chart is rendered with a values file beside its own, even if that adds keys', () => {
  const [cluster] = clustersIn({
    'post/Chart.yaml': 'name: post\n',
    'post/values.yaml': 'broker: { name: post }\n',
    'post/values-live.yaml': 'broker: { image: { tag: "4.1" } }\ningress: true\n',
    'post/templates/cluster.yaml':
      'apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: { name: post }\nspec:\n  image: rabbitmq:{{ .Values.broker.image.tag }}\n',
  });
  expect(cluster).toMatchObject({ platform: 'kubernetes', version: '4.1' });
});

test('clusters are named after the Compose project or file, and spare definitions after their file', () => {
  const joined = compose({ environment: ['CLUSTER_WITH=node1'] }, ['node1', 'node2']);
  const spare = { queues: [{ name: 'orders', vhost: '/', durable: true }] };
  expect(namesIn({ 'compose.yaml': `name: post\n${joined}` })).toEqual(['post']);
  expect(namesIn({ 'compose.yaml': joined, 'old/definitions.json': spare })).toEqual([
    'compose.yaml',
    'file old/definitions.json',
  ]);
});

test.each([
  ['guest', true],
  ['barley', false],
])('an imported administrator "guest" with the password %s is reported: %s', (password, isReported) => {
  const salt = Buffer.from('salt');
  const hash = Buffer.concat([salt, createHash('sha256').update(salt).update(password).digest()]).toString(
    'base64',
  );
  const volumes = ['./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf', './all.json:/etc/rabbitmq/all.json'];
  const files = {
    'compose.yaml': compose({ ports, volumes }),
    'rabbitmq.conf': 'load_definitions = /etc/rabbitmq/all.json\n',
    'all.json': { users: [{ name: 'guest', password_hash: hash, tags: ['administrator'] }], queues: [] },
  };
  expect(kindsIn(files).includes('default_user')).toBe(isReported);
  expect(JSON.stringify(clustersIn(files).flatMap((cluster) => listStaticFindings(cluster)))).not.toContain(
    hash,
  );
});

test.each([
  ['rabbit_peer_discovery_k8s', true],
  ['rabbitmq_peer_discovery_k8s', false],
])('the plugin %s is unknown: %s', (plugin, isUnknown) => {
  const map = { kind: 'ConfigMap', metadata: { name: 'post' }, data: { enabled_plugins: `[${plugin}].` } };
  expect(kindsIn({ 'a.json': workload('post'), 'map.json': map }).includes('unknown_plugin')).toBe(isUnknown);
});

test.each([true, false])('node cleanup is reported unless it only warns (%s)', (onlyWarns) => {
  const environment = ['AUTOCLUSTER_CLEANUP=true', `CLEANUP_WARN_ONLY=${onlyWarns}`];
  expect(kindsIn({ 'compose.yaml': compose({ environment }) }).includes('node_cleanup')).toBe(!onlyWarns);
});

test.each([
  ['50MB', 'critical'],
  ['125MB', 'warning'],
])('a watermark of %s is %s, because the memory of an idle node is an estimate', (size, severity) => {
  const files = {
    Dockerfile: 'FROM rabbitmq:4.1\nCOPY rabbitmq.conf /etc/rabbitmq/\n',
    'rabbitmq.conf': `vm_memory_high_watermark.absolute = ${size}\n`,
  };
  expect(getFinding('watermark_below_idle', files)?.severity).toBe(severity);
});

test("a chart's version comes from the command that installs these values", () => {
  const install = (values: string): string =>
    `helm upgrade -i mq bitnami/rabbitmq \\\n  --version v12.1.4 \\\n  -f ${values}`;
  const findVersion = (values: string) =>
    clustersIn({
      'rabbitmq-values.yaml': 'auth: { username: miller }',
      'README.md': install(values),
    })[0]!.scenario!.set!.keys.find(({ key }) => key === 'chart')!.value;
  expect(findVersion('rabbitmq-values.yaml')).toBe('12.1.4');
  expect(findVersion('other.yaml')).not.toBe('12.1.4');
});

test("a plugin's setting is not taken for a typo of another plugin's", () => {
  const kinds = (key: string) => kindsIn({ 'rabbitmq.conf': `heartbeat = 30\n${key} = 1000` });
  expect(kinds('auth_amqp.timeout')).toEqual(['?unknown_setting']);
  expect(kinds('auth_ldpa.timeout')).toEqual(['lint']);
});
