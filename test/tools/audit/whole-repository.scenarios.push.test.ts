// Promise: structure decides what is read, an unknown value hides only what depends on it, and a baseline lasts.
import { renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { auditStatically, hasFailingFinding } from '../readers/application/audited.ts';
import { compose, type Files, kindsIn, repository } from '../readers/project/repository.ts';

const audit = async (files: Files) => (await auditStatically(repository(files), { diffs: true })).data;
const findKind = async (files: Files, kind: string) =>
  (await audit(files)).findings.find((each) => each.kind === kind);

const operated = (spec: object = {}): string =>
  stringify({
    apiVersion: 'rabbitmq.com/v1beta1',
    kind: 'RabbitmqCluster',
    metadata: { name: 'kiln' },
    spec: { replicas: 3, image: 'rabbitmq:4.3', ...spec },
  });

test('values are read whatever the indentation of their lists, and with the command that names them', () => {
  const files = {
    'README.md': 'helm install kiln bitnami/rabbitmq -f prod-values.yaml',
    'prod-values.yaml': 'replicaCount: 2\ntolerations:\n- key: hot\n',
  };
  expect(kindsIn(files)).toContain('replicas');
});

test.each<[string, Files]>([
  [
    'the release of another chart',
    {
      'shelf.yaml': stringify({
        kind: 'HelmRelease',
        spec: { chart: { spec: { chart: 'shelf' } }, values: { persistence: { enabled: true } } },
      }),
    },
  ],
  [
    'an image that only installs the package',
    {
      'shelf/compose.yaml': 'services:\n  shelf: { build: . }\n',
      'shelf/Dockerfile': 'FROM debian\nRUN apt-get install rabbitmq-server\nCMD ["shelf"]\n',
    },
  ],
  ['a service without replicas', { 'compose.yaml': compose({ scale: 0 }) }],
])('%s is no broker and no caveat', async (_, files) => {
  const { clusters, skipped } = await audit({ 'kiln.yaml': operated(), ...files });
  expect(clusters.map(({ name }) => name)).toEqual(['kiln']);
  expect(skipped.filter(({ essential }) => essential)).toEqual([]);
});

test('a file that Compose refuses is named, and is no deployment', async () => {
  const { clusters, skipped } = await audit({
    'compose.yaml': compose(),
    'compose.old.yaml': 'services:\n  rabbitmq:\n  image: rabbitmq:4.3\n',
  });
  expect(clusters).toHaveLength(1);
  expect(skipped[0]).toMatchObject({ kind: 'invalid_file', location: { line: 2 } });
});

test.each([
  ['/run/secrets', true],
  ['/etc/rabbitmq/conf.d', false],
])('with a missing Secret at %s, the memory limit is reported: %s', async (mountPath, isReported) => {
  const container = {
    image: 'rabbitmq:4.3',
    resources: { limits: { memory: '1Gi' } },
    envFrom: [{ secretRef: { name: 'login' } }],
    volumeMounts: [{ name: 'glaze', mountPath }],
  };
  const pod = { containers: [container], volumes: [{ name: 'glaze', secret: { secretName: 'glaze' } }] };
  const manifest = { kind: 'StatefulSet', metadata: { name: 'kiln' }, spec: { template: { spec: pod } } };
  const finding = await findKind({ 'kiln.yaml': stringify(manifest) }, 'memory');
  expect(/1Gi.*unless.*"login"/.test(finding?.message ?? '')).toBe(isReported);
});

test('two reasons for a longer grace period ask for one value', async () => {
  const { findings } = await audit({ 'kiln.yaml': operated({ terminationGracePeriodSeconds: 20 }) });
  const lines = findings.flatMap(({ fix }) => fix!.lines).filter(({ text }) => text.includes('Grace'));
  expect(lines).toHaveLength(1);
});

test('resources that replace a preset repeat it, and never lower its limit', async () => {
  const values = 'resourcesPreset: large\nimage: { repository: bitnami/rabbitmq }\n';
  const { fix } = (await findKind({ 'rabbitmq-values.yaml': values }, 'memory_with_limit'))!;
  expect(fix).toMatchObject({ diffs: [], summary: expect.stringContaining('replace') as string });
  expect(fix!.lines[0]!.text).toMatch(/requests: .*2048Mi.*limits: .*3072Mi/);
});

test.each([
  ['kiln', /^Add spare\.yaml to the resources/],
  ['shelf', /^Add a PodDisruptionBudget/],
])('a PodDisruptionBudget for "%s" that the kustomization does not list', async (name, advice) => {
  const selector = { matchLabels: { 'app.kubernetes.io/name': name } };
  const files = {
    'kustomization.yaml': 'resources: [kiln.yaml]',
    'kiln.yaml': operated(),
    'spare.yaml': stringify({ kind: 'PodDisruptionBudget', spec: { maxUnavailable: 1, selector } }),
  };
  expect((await findKind(files, 'budget'))?.fix?.summary).toMatch(advice);
});

test('the command for a chart with a missing dependency fetches it', async () => {
  const { skipped } = await audit({
    'Chart.yaml': 'name: kiln\ndependencies: [{ name: bricks, repository: "file://../bricks" }]\n',
    'templates/kiln.yaml': `${operated()}{{ include "bricks.labels" . }}`,
  });
  expect(skipped[0]!.message).toContain('helm template --dependency-update');
});

const POTTER = "import pika\nchannel.basic_consume('jugs', fire, auto_ack=True)";

test('code is reported once, with its worst outcome among the deployments that it may use', async () => {
  const files = { 'app/potter.py': POTTER, 'app/compose.yaml': compose(), 'k8s/kiln.yaml': operated() };
  const { findings } = await audit(files);
  expect(findings.filter(({ kind }) => kind === 'auto_ack')).toMatchObject([
    { severity: 'critical', clusters: ['kiln', 'mq'], in_code: true },
  ]);
});

test('a baseline covers a renamed source file, but not another file with the mistake', async () => {
  const root = repository({ 'potter.py': POTTER, 'compose.yaml': compose() });
  const at = (name: string): string => path.join(root, name);
  const passes = async (): Promise<boolean> => !(await hasFailingFinding(root, { baseline: at('known') }));
  writeFileSync(at('known'), (await auditStatically(root)).baseline);
  renameSync(at('potter.py'), at('thrower.py'));
  expect(await passes()).toBe(true);
  writeFileSync(at('potter.py'), POTTER.replace('True', 'mode'));
  expect(await passes()).toBe(false);
});

test('an entry of a baseline covers neither of two deployments that it could mean', async () => {
  const forgetful = compose({ volumes: null });
  const root = repository({
    known: (await auditStatically(repository({ 'compose.yaml': forgetful }))).baseline,
    'a/compose.yaml': forgetful,
    'b/compose.yaml': forgetful,
  });
  const { findings } = await auditStatically(root, { baseline: path.join(root, 'known') });
  expect(findings.filter(({ kind }) => kind === 'no_data_volume').map(({ state }) => state)).toEqual([
    'open',
  ]);
});

test.each([
  ['mq', { dev: false, prod: true }, ['accepted']],
  ['mq', { dev: false, prod: false }, ['open']],
  ['mq in dev/compose.yaml', { dev: false, prod: false }, ['open', 'accepted']],
  ['mq in dev/compose.yaml', { dev: false }, ['accepted']],
  ['mq in dev/compose.yaml', { prod: false }, ['open']],
])('a risk accepted for "%s" covers one deployment of %j', async (cluster, hasVolume, states) => {
  const deployments = Object.entries(hasVolume).map(([folder, has]) => [
    `${folder}/compose.yaml`,
    compose(has ? {} : { volumes: null }),
  ]);
  const accepted = `accepted: [{ kind: no_data_volume, cluster: ${cluster}, reason: Only for tests. }]`;
  const root = repository({ accepted, ...Object.fromEntries(deployments) });
  const { findings } = await auditStatically(root, { accept: path.join(root, 'accepted') });
  expect(findings.filter(({ kind }) => kind === 'no_data_volume').map(({ state }) => state)).toEqual(states);
});

test.each(['application', 'mq'])(
  'stored files that put code in cluster "%s" still apply',
  async (cluster) => {
    const names = { vhost: '/', queues: [], clients: ['potter.py'], nodes: [] };
    const findings = [{ cluster, kind: 'auto_ack', severity: 'warning', proven: false, ...names }];
    const root = repository({
      'potter.py': POTTER,
      'compose.yaml': compose(),
      'compose.ci.yaml': compose(),
      known: { watership_audit_baseline: 1, findings },
      accepted: `accepted: [{ kind: auto_ack, cluster: ${cluster}, reason: no }]`,
    });
    expect(await hasFailingFinding(root, { baseline: path.join(root, 'known') })).toBe(false);
    const accepted = await auditStatically(root, { accept: path.join(root, 'accepted') });
    expect(accepted.findings.at(-1)).toMatchObject({ kind: 'auto_ack', accepted_because: 'no' });
  },
);

test('an image of unknown make is not called a single node beside a script that forms a cluster', async () => {
  const files = { 'first/compose.yaml': compose({ image: 'kiln/rabbitmq-node' }) };
  const script = { 'image/start.sh': 'rabbitmqctl join_cluster rabbit@mq\n' };
  expect(await findKind(files, 'single_node')).toBeDefined();
  expect(await findKind({ ...files, ...script }, 'single_node')).toBeUndefined();
});
