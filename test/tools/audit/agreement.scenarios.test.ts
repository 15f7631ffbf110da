// Promise: an audit gives no all-clear that its findings or a test deny, and reports no guess as a fact.
import { expect, test } from 'vitest';
import { audit } from '../../../sim/tools/audit/audit.ts';
import { describeOutcome, isSurvived } from '../../../sim/tools/audit/failure-table.ts';
import { init } from '../../../sim/tools/init/init.ts';
import { auditStatically } from '../readers/application/audited.ts';
import { compose, type Files, repository } from '../readers/project/repository.ts';

const NODES = ['mq1', 'mq2', 'mq3'];
const PAUSE = 'cluster_partition_handling = pause_minority\n';
const MOUNT = './rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf';
const MIRRORING = { 'start.sh': `rabbitmqctl set_policy ha "" '{"ha-mode":"all"}'` };

function listPeers(nodes: readonly string[]): string {
  const peers = nodes.map(
    (node, nth) => `cluster_formation.classic_config.nodes.${nth + 1} = rabbit@${node}\n`,
  );
  return `cluster_formation.peer_discovery_backend = classic_config\n${peers.join('')}`;
}

function deploy(version: string, conf = '', volumes = ['data:/var/lib/rabbitmq']) {
  return {
    'compose.yaml': compose({ image: `rabbitmq:${version}`, volumes: [...volumes, MOUNT] }, NODES),
    'rabbitmq.conf': listPeers(NODES) + conf,
  };
}

async function simulate(files: Files) {
  const { data } = await audit({ sources: repository(files), diffs: false }, { jobs: 1 });
  return { ...data, rows: Object.fromEntries(data.clusters[0]!.tried.map((row) => [row.failure, row])) };
}

test('findings and hazards deny the survival of the failures on which they bear, and of no others', async () => {
  const { rows } = await simulate(deploy('3.13', PAUSE, []));
  expect(rows['a rolling restart']).toMatchObject({ harmful: false, risks: ['no_data_volume'] });
  expect(isSurvived(rows['a rolling restart']!)).toBe(false);
  expect(rows['a network partition isolates a node']!.risks).toEqual(['mnesia_split_brain']);
  expect(describeOutcome(rows['a node is killed and restarts']!)).toMatch(/^survived.*assumed quorum queue/);
});

test('waiting for a killed node is no survival, and the risks of the model are named', async () => {
  const { rows, skipped } = await simulate({
    ...deploy('4.3', 'heartbeat = 900\n'),
    'mill.js':
      "import amqp from 'amqplib';\nchannel.assertQueue('sacks');\nchannel.consume('sacks', (sack) => channel.ack(sack));",
  });
  expect(describeOutcome(rows['a node is killed and restarts']!)).toMatch(/^no failover/);
  expect(skipped.map(({ kind }) => kind)).toContain('long_heartbeat');
});

test('with an unknown release, the table is about the one that was simulated, and Mnesia is not ruled out', async () => {
  const { rows, skipped } = await simulate({
    'cluster.yaml': `apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: { name: mill }
spec:
  replicas: 3
  rabbitmq: { additionalConfig: "cluster_partition_handling = autoheal" }`,
  });
  expect(rows['a node freezes']!.risks).toBeUndefined();
  expect(skipped.map(({ kind }) => kind)).toEqual(
    expect.arrayContaining(['idle_setting', 'unavoidable_hazard']),
  );
});

test('the scenario of init names the warnings that only audit can give', async () => {
  const root = repository(deploy('3.12', PAUSE));
  expect((await init(root)).scenario).toMatch(/warnings of audit separately \(.*RabbitMQ 3\.12/);
});

test('a finding on a guess is not proven', async () => {
  const { findings } = await simulate({ ...deploy('3.12'), ...MIRRORING });
  expect(findings.filter(({ assumes }) => assumes).map(({ proven }) => proven)).toEqual([false, false]);
});

test.each<[string, Files]>([
  ['unreplicated_queue', deploy('3.12')],
  ['manual_synchronisation', { ...deploy('3.12'), ...MIRRORING }],
  ['partition_handling', { ...deploy('3.12', 'cluster_partition_handling = autoheal'), ...MIRRORING }],
])('%s is not checked if an unknown library may declare quorum queues', async (wanted, files) => {
  const root = repository({ ...files, 'mill.rs': 'table.insert("x-queue-type", "quorum");' });
  const { findings, skipped, data } = await auditStatically(root);
  expect(findings.filter(({ kind, severity }) => kind === wanted || severity === 'critical')).toEqual([]);
  expect(data.questions[0]!.reason).toContain('mill.rs');
  // Only a mirroring policy keeps the stand-in a classic queue.
  if ('start.sh' in files) expect(skipped.find(({ kind }) => kind === wanted)?.message).toContain('mill.rs');
});

test.each([
  ["const { queue } = await channel.assertQueue('', { exclusive: true });", []],
  ['const queue = chooseQueue();', ['unreplicated_queue']],
])(
  'an invented queue is unreplicated unless the code has only temporary ones: %s',
  async (declaration, kinds) => {
    const code = `import amqp from 'amqplib';\n${declaration}\nchannel.consume(queue, grind, { noAck: false });`;
    const { findings } = await auditStatically(repository({ ...deploy('4.3'), 'mill.js': code }));
    expect(findings.map(({ kind }) => kind).filter((kind) => kind === 'unreplicated_queue')).toEqual(kinds);
  },
);

test.each(['README.md', 'setup.sh'])('a policy in %s belongs to the nearest deployment', async (file) => {
  const inner = Object.entries({ ...deploy('3.12'), [file]: MIRRORING['start.sh'] });
  const root = repository({
    ...deploy('3.12'),
    ...Object.fromEntries(inner.map(([name, text]) => [`staging/${name}`, text])),
  });
  const { findings } = await auditStatically(root);
  const clusters = findings.filter(({ kind }) => kind === 'mirroring_policy').map(({ cluster }) => cluster);
  expect(clusters).toEqual([expect.stringContaining('staging')]);
});

test.each<Files>([{}, { 'mill.py': 'import pika\nchannel.basic_consume(choose(), grind)' }])(
  'a WAL that would not fit is a note, whatever type is guessed for the queues (%#)',
  async (code) => {
    const files = { ...deploy('4.3', 'vm_memory_high_watermark.absolute = 300MB\n'), ...code };
    const { findings } = await auditStatically(repository(files));
    expect(findings).toContainEqual(
      expect.objectContaining({ kind: 'wal_above_watermark', severity: 'info' }),
    );
  },
);

test("a second cluster gets neither a quorum queue nor the benefit of its neighbour's strategy", async () => {
  const { findings, assumed } = await auditStatically(
    repository({
      ...deploy('3.12', PAUSE),
      'spare/rabbitmq.conf': listPeers(['oven1', 'oven2', 'oven3']),
      'mill.py': "import pika\nchannel.queue_declare('sacks', durable=True)",
    }),
  );
  expect(findings.filter(({ cluster }) => cluster.includes('spare'))).toMatchObject([
    { kind: 'partition_handling' },
  ]);
  expect(assumed.find(({ kind }) => kind === 'queues')?.message).toContain('default type');
});

test('a setting that misses a node is neither offered nor trusted', async () => {
  const shared = deploy('3.12');
  const partial = { 'compose.yaml': shared['compose.yaml'].replace(MOUNT, 'logs:/var/log') };
  const read = (files: Files) => auditStatically(repository(files), { diffs: true });
  expect((await read(shared)).patch).toContain(PAUSE);
  expect((await read({ ...shared, ...partial })).patch).toBe('');
  const { skipped } = await read({ ...deploy('3.12', PAUSE), ...partial });
  expect(skipped.find(({ kind }) => kind === 'partition_handling')?.message).toContain('service "mq1"');
});
