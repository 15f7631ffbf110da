// Promise: an audit of files proves what follows from the files, once, and names nothing that it made up.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { readAuditSources } from '../../../sim/tools/readers/audit-sources.ts';
import { readSources } from '../../../sim/tools/readers/sources.ts';
import { inFolder } from '../../file-folder.ts';
import { auditStatically } from '../readers/application/audited.ts';
import { compose, repository } from '../readers/project/repository.ts';
import { examined, getOnlyFinding } from './examined.ts';

async function writeSources(folder: string, files: Readonly<Record<string, string>>) {
  const root = inFolder(folder);
  mkdirSync(root);
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(root, name), text);
  return readSources([root]);
}

const service = (name: string): string => `  ${name}:
    image: rabbitmq:4.3
    hostname: ${name}
    environment: { RABBITMQ_ERLANG_COOKIE: cookie }
    volumes: ["./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf", "./definitions.json:/etc/rabbitmq/definitions.json"]
`;

test('static findings are proven once, with their place in the files', async () => {
  const nodes = ['mq1', 'mq2', 'mq3'];
  const sources = await writeSources('cluster', {
    'compose.yaml': `services:\n${nodes.map(service).join('')}`,
    'rabbitmq.conf': [
      'load_definitions = /etc/rabbitmq/definitions.json',
      'cluster_formation.peer_discovery_backend = classic_config',
      ...nodes.map((node, nth) => `cluster_formation.classic_config.nodes.${nth + 1} = rabbit@${node}`),
    ].join('\n'),
    'definitions.json':
      '{ "queues": [\n{ "name": "orders", "vhost": "/", "durable": true, "arguments": {} }\n] }',
  });
  const examination = await examined(sources, { budget: { experiments: 4 } });
  const unreplicated = getOnlyFinding(examination, 'unreplicated_queue');
  expect(unreplicated).toMatchObject({
    proven: true,
    queues: ['orders'],
    clients: [],
    location: { line: 2 },
  });
  expect(unreplicated.proof!.trigger).toMatch(/^its node is lost/);
  expect(unreplicated.proof!.cost.text).not.toMatch(/\d/);
  expect(getOnlyFinding(examination, 'no_data_volume')).toMatchObject({ proven: true, queues: [] });
});

test('a lone container gets no proven or critical finding, and its gaps are named', async () => {
  const sources = await writeSources('lone', {
    'compose.yaml': 'services:\n  mq:\n    image: rabbitmq:4.3\n',
  });
  const examination = await examined(sources);
  expect(getOnlyFinding(examination, 'single_node').severity).toBe('info');
  expect(examination.findings.filter(({ proven, severity }) => proven || severity === 'critical')).toEqual(
    [],
  );
  expect(examination.skipped.map(({ kind }) => kind)).toEqual(
    expect.arrayContaining(['clients', 'failures']),
  );
  // Nothing was simulated, so no queue or client was assumed.
  expect(examination.assumed).toEqual([]);
});

test.each([
  ['', false],
  ['channel.confirm_delivery()', true],
])(
  'with %j, a publisher whose queue is unknown lets a power loss count as harmless: %s',
  async (call, survives) => {
    const root = repository({
      'compose.yaml': compose(),
      'mill.py': `import pika
${call}
channel.queue_declare('sacks', durable=True, arguments={'x-queue-type': 'quorum'})
channel.basic_publish('chute', 'rye', body, pika.BasicProperties(delivery_mode=2))`,
    });
    const { clusters } = await examined(await readAuditSources([root], {}));
    expect(clusters[0]!.tried.find(({ failure }) => failure === 'a node loses power')!.harmful).toBe(
      !survives,
    );
  },
);

test('images of one old series are one finding', async () => {
  const root = repository({
    'mill/compose.yaml': compose({ image: 'rabbitmq:3-alpine' }),
    'oven/compose.yaml': compose({ image: 'rabbitmq:3.13' }),
  });
  const { data } = await auditStatically(root);
  expect(getOnlyFinding(data, 'end_of_life').locations).toHaveLength(2);
});
