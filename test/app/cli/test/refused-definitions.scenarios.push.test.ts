/** What RabbitMQ refuses in imported definitions fails a strict check. What only lacks a model does not. */
import { expect, test } from 'vitest';
import { policyKeyNames } from '../../../../sim/scenario/checks/arguments.ts';
import { loadFile } from '../../../simulation.ts';
import { fileWith, perform } from '../captured.ts';

function writeScenario(definitions: object, expected = '{ strict: true }', version = '4.3'): string {
  fileWith('export.json', JSON.stringify(definitions, null, 2));
  return fileWith(
    'imported.yaml',
    `name: imported
rabbitmq: "${version}"
nodes: [mq]
definitions: export.json
queues: [{ name: jobs }]
workloads:
  - { name: shop, publish: { routing_key: jobs, messages: 3, confirms: true } }
  - { name: worker, consume: { queue: jobs, prefetch: 5 } }
expect: ${expected}
`,
  );
}

const exportPolicy = (definition: object, list = 'policies') => ({
  [list]: [{ vhost: '/', name: 'limit', pattern: '^jobs$', definition }],
});
const exportQueue = (table: object) => ({
  queues: [{ vhost: '/', name: 'other', durable: true, arguments: table }],
});

function isRefused(definitions: object, version?: string): boolean {
  const { warnings = [], leftOut = [] } = loadFile(writeScenario(definitions, undefined, version))[0]!;
  expect(leftOut).not.toEqual([]);
  return warnings.some((warning) => warning.isRefused);
}

test('a refused value fails every strict check, and is only a warning otherwise', async () => {
  const quoted = exportPolicy({ 'max-length': '20' });
  const start = (command: string, expected: string) =>
    perform([command, writeScenario(quoted, expected), '--no-remedies', '--jobs', '1']);
  const plain = await start('run', '{ lost: 0 }');
  expect([plain.code, plain.err]).toEqual([
    0,
    expect.stringMatching(/export\.json:\d+:\d+: warning: RabbitMQ refuses/),
  ]);
  expect((await start('test', '{ strict: true }')).code).toBe(1);
  expect((await start('test', '{ survives: any_node, accept: too_few_nodes, allow: risk }')).out).toContain(
    'RabbitMQ refuses',
  );
  expect((await start('test', '{ strict: true, allow: refused_definition }')).code).toBe(0);
  expect((await perform(['check', writeScenario(quoted)])).code).toBe(0);
});

test.each(policyKeyNames.filter((key) => !key.startsWith('ha-')))(
  'a list is refused for policy key %s',
  (key) => {
    expect(isRefused(exportPolicy({ [key]: [1] }))).toBe(true);
  },
);

test.each([
  ['a negative TTL', exportPolicy({ 'message-ttl': -1 })],
  ['a misspelt keyword', exportPolicy({ overflow: 'reject_publish' })],
  ['a misspelt key', exportPolicy({ 'max-lenght': 5 })],
  ['an argument as a policy key', exportPolicy({ 'x-message-ttl': 5 })],
  [
    'a key that operator policies lack',
    exportPolicy({ 'dead-letter-exchange': 'failed' }, 'operator_policies'),
  ],
  ['a queue type in capitals', exportQueue({ 'x-queue-type': 'CLASSIC' })],
  ['a quoted delivery limit', exportQueue({ 'x-queue-type': 'quorum', 'x-delivery-limit': '5' })],
])('%s is refused', (_, definitions) => {
  expect(isRefused(definitions)).toBe(true);
});

test('a misspelt mirroring mode is refused', () => {
  expect(isRefused(exportPolicy({ 'ha-mode': 'al' }), '3.10')).toBe(true);
});

test.each([
  ["a plugin's policy key", exportPolicy({ 'shards-per-node': 2 })],
  ["a plugin's queue type", exportQueue({ 'x-queue-type': 'jms' })],
  ['an unknown queue argument', exportQueue({ 'x-message-deduplication': true })],
  ["a plugin's exchange type", { exchanges: [{ vhost: '/', name: 'later', type: 'x-delayed-message' }] }],
])('%s is only left out', (_, definitions) => {
  expect(isRefused(definitions)).toBe(false);
});

test('a keyword in capitals is named, and other text stays withheld', () => {
  const readReason = (type: string) =>
    loadFile(writeScenario(exportQueue({ 'x-queue-type': type })))[0]!.leftOut![0]!.why;
  expect(readReason('CLASSIC')).toContain('"CLASSIC" is not one of');
  expect(readReason('Zq8!t4Lx')).toContain('"***" is not one of');
});
