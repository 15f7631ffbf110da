// Promise: a diff is the whole fix in the team's own file, applies with git, and shows no secret.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { auditStatically } from '../readers/application/audited.ts';
import { compose, repository } from '../readers/project/repository.ts';
import { spawnSync } from '../../../bench/shared/processes.ts';

const auditWithDiffs = (root: string) => auditStatically(root, { diffs: true });

const WORKER = [
  'import pika',
  "channel.queue_declare('sacks')",
  "channel.basic_publish('', 'sacks', body)",
  "channel.basic_consume('sacks', lambda c, m, p, b: c.basic_ack(m.delivery_tag))",
].join('\n');

const limited = (limit: string, more: object = {}): string =>
  compose({
    mem_limit: limit,
    volumes: ['mq:/var/lib/rabbitmq', '../rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf'],
    ...more,
  });
const CONF = { 'rabbitmq.conf': 'heartbeat = 30\n' };

test.each([
  ['a declaration that an existing queue would refuse', 'non_durable_queue', { 'mill.py': WORKER }],
  ['a prefetch that only the owner can choose', 'unlimited_prefetch', { 'mill.py': WORKER }],
  ['a new node name', 'unstable_node_name', { 'compose.yaml': compose({ hostname: null }) }],
  ['a new volume', 'no_data_volume', { 'compose.yaml': compose({ volumes: null }) }],
  [
    'a line that needs two values',
    'memory',
    { ...CONF, 'a/compose.yaml': limited('2g'), 'b/compose.yaml': limited('4g') },
  ],
  [
    'a setting that unread variables may make',
    'memory',
    { ...CONF, 'a/compose.yaml': limited('2g', { env_file: 'absent.env' }) },
  ],
  [
    'two nodes that would both pause',
    'partition_handling',
    {
      'compose.yaml': compose(
        { image: 'rabbitmq:3.13', volumes: ['./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf'] },
        ['mq1', 'mq2'],
      ),
      'rabbitmq.conf': 'cluster_formation.peer_discovery_backend = dns',
    },
  ],
])('there is no diff for %s', async (_, kind, files) => {
  const { findings } = await auditWithDiffs(repository(files));
  expect(findings.find((each) => each.kind === kind)?.fix?.diffs).toEqual([]);
});

const MANIFEST = `# The oven's broker.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: oven }
spec:
  replicas: 3
  podManagementPolicy: OrderedReady # the default
  selector:
    matchLabels: { app: oven }
  template:
    metadata:
      labels: { app: oven }
    spec:
      containers:
        - name: rabbitmq
          image: rabbitmq:3.13
          volumeMounts:
            - { name: conf, mountPath: /etc/rabbitmq }
      volumes:
        - { name: conf, configMap: { name: oven } }
---
kind: ConfigMap
metadata: { name: oven }
data:
  enabled_plugins: '[rabbitmq_peer_discovery_k8s].'
  rabbitmq.conf: |
    cluster_formation.peer_discovery_backend = k8s`;

test('one patch holds the diffs of all findings, and keeps comments and line ends', async () => {
  const root = repository({
    'k8s/oven.yaml': MANIFEST,
    'a/compose.yaml': limited('2g'),
    'rabbitmq.conf': '\uFEFFheartbeat = 30\r\n',
  });
  const before = await auditWithDiffs(root);
  const repaired = before.findings.filter(({ fix }) => fix!.diffs!.length > 0).map(({ kind }) => kind);
  expect(repaired).toEqual(
    expect.arrayContaining(['budget', 'readiness_probe_and_parallel', 'partition_handling', 'memory']),
  );
  const input = before.patch.replaceAll(`${path.relative('.', root)}/`, '');
  expect(
    spawnSync('git', ['apply', '--whitespace=nowarn'], { cwd: root, input, encoding: 'utf8' }).stderr,
  ).toBe('');
  const { findings } = await auditWithDiffs(root);
  expect(findings.filter(({ kind }) => repaired.includes(kind))).toEqual([]);
  expect(readFileSync(path.join(root, 'k8s/oven.yaml'), 'utf8')).toContain('Parallel # the default');
  expect(readFileSync(path.join(root, 'rabbitmq.conf'), 'utf8')).not.toMatch(/[^\r]\n/);
});

const PERSISTENT = MANIFEST.replace(
  '  replicas: 3',
  '$&\n  serviceName: oven\n  volumeClaimTemplates: [{ metadata: { name: data } }]',
).replace('volumeMounts:', '$&\n            - { name: data, mountPath: /var/lib/rabbitmq }');
const HEADLESS = `${PERSISTENT}
    cluster_formation.k8s.address_type = hostname
---
kind: Service
metadata: { name: oven }
spec:
  clusterIP: None
  selector: { app: oven }
`;

test('a patch includes what its changes need, so that it brings no critical finding', async () => {
  const root = repository({ 'oven.yaml': HEADLESS });
  const before = await auditWithDiffs(root);
  expect(before.patch).toMatch(/preStop[^]*publishNotReadyAddresses/);
  const input = before.patch.replaceAll(`${path.relative('.', root)}/`, '');
  expect(spawnSync('git', ['apply'], { cwd: root, input, encoding: 'utf8' }).stderr).toBe('');
  const { findings } = await auditStatically(root);
  expect(findings.filter(({ severity }) => severity === 'critical')).toEqual([]);
});

test('a diff that cannot be completed is withheld, with the reason', async () => {
  const shared = HEADLESS.replace('spec:\n  clusterIP', 'spec: &shared\n  clusterIP');
  const { findings, patch } = await auditWithDiffs(repository({ 'oven.yaml': shared }));
  const { fix } = findings.find(({ kind }) => kind === 'readiness_probe_and_parallel')!;
  expect(fix).toMatchObject({ diffs: [], summary: expect.stringContaining('no DNS records') as string });
  expect(patch).toContain('PodDisruptionBudget');
  expect(patch).not.toMatch(/readinessProbe|preStop/);
});

test('the context of a patch ends before a secret', async () => {
  const root = repository({
    'a/compose.yaml': limited('2g'),
    'rabbitmq.conf': 'default_pass = sourdough\nheartbeat = 30\nchannel_max = 64\n',
  });
  const { patch } = await auditWithDiffs(root);
  expect(patch).not.toContain('sourdough');
  const input = patch.replaceAll(`${path.relative('.', root)}/`, '');
  expect(spawnSync('git', ['apply'], { cwd: root, input, encoding: 'utf8' }).stderr).toBe('');
  expect(readFileSync(path.join(root, 'rabbitmq.conf'), 'utf8')).toContain('= 64\ntotal_memory_available');
});

test('a change that an overlay undoes is not offered', async () => {
  const findDiffs = async (patch: readonly object[]) => {
    const patches = [{ target: { kind: 'StatefulSet' }, patch: JSON.stringify(patch) }];
    const files = { 'oven.yaml': MANIFEST, 'kustomization.yaml': { resources: ['oven.yaml'], patches } };
    const { findings } = await auditWithDiffs(repository(files));
    return findings.find(({ kind }) => kind === 'readiness_probe_and_parallel')?.fix?.diffs;
  };
  expect(await findDiffs([{ op: 'replace', path: '/spec/replicas', value: 5 }])).toHaveLength(1);
  const policy = { op: 'replace', path: '/spec/podManagementPolicy', value: 'OrderedReady' };
  const probe = { op: 'remove', path: '/spec/template/spec/containers/0/readinessProbe' };
  expect(await findDiffs([policy, probe])).toEqual([]);
});

test.each([false, true])(
  'an export on one line is patched without its secrets; below a git root: %s',
  async (inGit) => {
    const vhosts = ['mill', 'bäckerei'];
    const formatExport = (more: object): string =>
      JSON.stringify({
        rabbit_version: '3.13.7',
        users: [{ name: 'miller', password_hash: 'hush'.repeat(500), tags: [] }],
        vhosts: vhosts.map((name) => ({ name })),
        policies: vhosts.map((vhost) => ({
          vhost,
          name: 'ha',
          pattern: '',
          definition: { 'ha-mode': 'all', ...more },
        })),
        queues: vhosts.map((vhost) => ({ vhost, name: 'sacks', durable: true })),
      });
    const root = repository({
      'mq/definitions.json': formatExport({}),
      'mq/rabbitmq.conf': [1, 2, 3]
        .map((nth) => `cluster_formation.classic_config.nodes.${nth} = rabbit@mq${nth}\n`)
        .join(''),
    });
    if (inGit) spawnSync('git', ['init'], { cwd: root });
    const cwd = path.join(root, 'mq');
    vi.spyOn(process, 'cwd').mockReturnValue(cwd);
    onTestFinished(() => void vi.restoreAllMocks());
    const { patch, findings } = await auditWithDiffs(cwd);
    expect(patch + JSON.stringify(findings)).not.toContain('hush');
    expect(patch.length).toBeLessThan(1_500);
    expect(spawnSync('git', ['apply'], { cwd, input: patch, encoding: 'utf8' }).stderr).toBe('');
    expect(JSON.parse(readFileSync(path.join(cwd, 'definitions.json'), 'utf8'))).toEqual(
      JSON.parse(formatExport({ 'ha-sync-mode': 'automatic' })),
    );
    expect(readFileSync(path.join(cwd, 'rabbitmq.conf'), 'utf8')).toContain('pause_minority');
  },
);
