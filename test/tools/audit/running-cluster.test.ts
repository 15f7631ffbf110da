// Promise: what a running cluster shows is stated once, truthfully, and as urgently as it deserves.
import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { deriveScenario } from '../../../sim/tools/readers/management/derive-scenario.ts';
import { readSources } from '../../../sim/tools/readers/sources.ts';
import type { DataMap } from '../../../sim/scenario/text/document.ts';
import { inFolder } from '../../file-folder.ts';
import {
  type SnapshotClient,
  node,
  NODES,
  type SnapshotParts,
  queue,
  sampled,
  sampledStats,
  snapshotFolder,
  buildSnapshot,
  stats,
} from '../readers/management/snapshots.ts';
import { examined, getOnlyFinding } from './examined.ts';

/** Without runs: these findings follow from the snapshot alone. */
function surveyed(parts: SnapshotParts) {
  const cluster = {
    source: 'snapshot',
    name: 'test',
    derived: deriveScenario(buildSnapshot(parts)),
    files: null,
  } as const;
  return examined({ clusters: [cluster], project: null }, { budget: { experiments: 0 } });
}

const worker: SnapshotClient = { name: 'worker', consumes: 'orders' };
const surveyOrders = (fields: DataMap, parts: Partial<SnapshotParts> = {}) =>
  surveyed({
    queues: [queue('orders', 5, fields)],
    clients: [{ name: 'shop', publishes: 5 }, worker],
    ...parts,
  });
const behind = {
  messages: 100,
  messages_details: sampled(() => 100),
  ...sampledStats({ publish: 5, ack: 2, deliver_get: 2 }),
};
const nothingHeld = { messages_unacknowledged_details: sampled(() => 0) };
const classic = { type: 'classic', members: [], online: [] };

test.each<[string, DataMap, string]>([
  ['length_limit', { ...behind, arguments: { 'x-max-length': 100 } }, 'about 3 messages/s are dropped'],
  ['message_ttl', { ...behind, arguments: { 'x-message-ttl': 20_000 } }, 'about 3 messages/s are dropped'],
  [
    'delivery_limit',
    { ...nothingHeld, ...sampledStats({ publish: 5, ack: 4.75, deliver: 8, deliver_get: 8, redeliver: 3 }) },
    'about 25 messages have been dropped',
  ],
  [
    'missing_dead_letter_exchange',
    {
      arguments: { 'x-dead-letter-exchange': 'dlx' },
      ...nothingHeld,
      ...sampledStats({ publish: 5, ack: 4.5, deliver: 5, deliver_get: 5 }),
    },
    'about 50 rejected messages have been lost',
  ],
])('a loss that is happening now is one critical finding: %s', async (kind, fields, rate) => {
  const { findings } = await surveyOrders(fields);
  expect(findings.filter(({ severity }) => severity !== 'info')).toMatchObject([
    { kind, severity: 'critical', message: expect.stringContaining(rate) as string },
  ]);
});

const brokenDeadLettering = { arguments: { 'x-dead-letter-exchange': 'dlx' } };
const counter = (name: string, valueAt: (seconds: number) => number): DataMap => ({
  [name]: valueAt(100),
  [`${name}_details`]: sampled(valueAt),
});

test.each<[string, DataMap]>([
  [
    'a count of unacknowledged messages that is one interval old',
    {
      ...brokenDeadLettering,
      ...sampledStats({ publish: 3, deliver: 3, ack: 1.8 }),
      messages_unacknowledged: 114,
      messages_unacknowledged_details: sampled((seconds) => 1.2 * Math.min(seconds, 95)),
    },
  ],
  [
    'a consumer that took messages and left',
    {
      ...brokenDeadLettering,
      ...nothingHeld,
      message_stats: counter('deliver', (seconds) => (seconds < 70 ? 0 : 50)),
    },
  ],
  ['counters without samples', { ...brokenDeadLettering, ...stats({ publish: 5, deliver: 5, ack: 4.5 }) }],
  [
    'a burst that the queue length does not show yet',
    {
      ...behind,
      arguments: { 'x-max-length': 105 },
      message_stats: counter('publish', (seconds) => (seconds < 100 ? 100 : 105)),
    },
  ],
  [
    'a consumer that rejects messages before they expire',
    {
      arguments: { 'x-message-ttl': 100 },
      messages_details: sampled(() => 0),
      ...sampledStats({ publish: 5, deliver_get: 5, ack: 2 }),
    },
  ],
])('no ongoing loss is claimed for %s', async (_title, fields) => {
  const { findings } = await surveyOrders(fields);
  const ofQueue = findings.filter(({ severity }) => severity !== 'info');
  expect(new Set(ofQueue.map(({ severity }) => severity))).toEqual(new Set(['warning']));
  expect(JSON.stringify(findings)).not.toContain('happening now');
});

test('a constant backlog is not said to grow because some messages are rejected', async () => {
  const { findings } = await surveyOrders(behind);
  expect(findings.map(({ kind }) => kind)).toEqual(['standing_backlog', 'default_delivery_limit']);
});

test('on a single node, the budget goes to a loss that is happening now', async () => {
  const alone = { members: [NODES[0]!], online: [NODES[0]!] };
  const snapshot = buildSnapshot({
    nodes: [node(NODES[0]!)],
    queues: [queue('orders', 5, { ...alone, ...behind, arguments: { 'x-max-length': 100 } })],
    clients: [{ ...worker, consumer: { ack_required: false } }],
  });
  const examination = await examined(
    {
      clusters: [{ source: 'snapshot', name: 'test', derived: deriveScenario(snapshot), files: null }],
      project: null,
    },
    { budget: { experiments: 1 } },
  );
  expect(getOnlyFinding(examination, 'length_limit')).toMatchObject({ severity: 'critical', proven: true });
  expect(getOnlyFinding(examination, 'auto_ack')).toMatchObject({ severity: 'warning', proven: false });
});

test('files are judged by what the running cluster shows, and a named file is used or reported', async () => {
  const files = Object.entries({
    'rabbitmq.conf': 'vm_memory_high_watermark.absolute = 512MB\n',
    'flow.yml': 'groups:\n- name: a\n  rules:\n  - {alert: Down, expr: up == 0}\n',
    'rules.json': '{"groups":[{"name":"b","rules":[{"alert":"Long","expr":"rabbitmq_queue_messages > 9"}]}]}',
    'dashboard.json': '{"panels":[{"alert":{"name":"Long"},"targets":[{"expr":"rabbitmq_queue_messages"}]}]}',
  }).map(([name, text]) => {
    writeFileSync(inFolder(name), text);
    return inFolder(name);
  });
  const sources = await readSources([snapshotFolder('parcels'), ...files]);
  expect(sources.project!.alertRules).toEqual(files.slice(1, 3));
  const examination = await examined(sources, { budget: { experiments: 0 } });
  expect(examination.skipped.filter(({ kind }) => kind === 'unused_file')).toMatchObject([
    { location: { file: files[3] } },
  ]);
  expect(getOnlyFinding(examination, 'wal_above_watermark')).toMatchObject({
    severity: 'warning',
    title: expect.stringContaining('"parcels"') as string,
    message: expect.stringMatching(/^The WAL/) as string,
  });
});

test('a limit that is not reached stays a warning', async () => {
  const examination = await surveyOrders({
    ...behind,
    messages_details: { rate: 3 },
    arguments: { 'x-message-ttl': 600_000 },
  });
  expect(getOnlyFinding(examination, 'message_ttl').severity).toBe('warning');
  expect(getOnlyFinding(examination, 'slow_consumer').message).toContain('keeps growing');
});

test('a backlog that a limit holds constant is not said to grow', async () => {
  const examination = await surveyOrders({
    ...behind,
    arguments: { 'x-max-length': 100, 'x-overflow': 'reject-publish' },
  });
  expect(getOnlyFinding(examination, 'slow_consumer').message).toContain('only the length limit keeps');
});

test('a stream needs a retention limit', async () => {
  const stream = (table: DataMap) => surveyOrders({ type: 'stream', arguments: table });
  expect(getOnlyFinding(await stream({}), 'stream_without_retention').queues).toEqual(['orders']);
  expect((await stream({ 'x-max-age': '1D' })).findings).toEqual([]);
});

test('publishers that cannot be told apart are all named, and none as the likely one', async () => {
  const examination = await surveyed({
    queues: [
      queue('scores', 5, { ...classic, messages: 60, messages_persistent: 0, message_bytes: 30_000 }),
      queue('clock', 5),
    ],
    clients: ['alpha', 'beta'].map((name) => ({ name, publishes: 5 })),
  });
  const { clients, message } = getOnlyFinding(examination, 'transient_messages');
  expect(clients.toSorted()).toEqual(['alpha', 'beta']);
  expect(message).toContain('at least one of');
  expect(getOnlyFinding(examination, 'unreplicated_queue').clients).toEqual([]);
});

test('a client without known queues still has its virtual host', async () => {
  const examination = await surveyOrders(
    {},
    { clients: [worker, { name: 'idle', connection: { timeout: 0 } }] },
  );
  expect(getOnlyFinding(examination, 'no_heartbeat')).toMatchObject({
    clients: ['idle'],
    queues: [],
    vhost: '/',
  });
});

test('mirroring is one obstacle to an upgrade, and a policy that outranks it is named', async () => {
  const vhost = 'a/b';
  const mirroring = { 'ha-mode': 'all', 'ha-sync-mode': 'automatic' };
  const mirrors = { slave_nodes: NODES.slice(1), synchronised_slave_nodes: NODES.slice(1) };
  const snapshot = buildSnapshot({
    overview: { rabbitmq_version: '3.13.7' },
    policies: [
      { name: 'ha', vhost, pattern: '.*', priority: 0, definition: mirroring },
      { name: 'lazy', vhost, pattern: '^plain', priority: 1, definition: { 'queue-mode': 'lazy' } },
    ],
    queues: [
      queue('safe', 0, {
        ...classic,
        ...mirrors,
        vhost,
        policy: 'ha',
        effective_policy_definition: mirroring,
      }),
      queue('plain', 0, { ...classic, vhost, policy: 'lazy' }),
    ],
  });
  const derived = deriveScenario({
    ...snapshot,
    'feature-flags': [],
    'deprecated-features/used': [{ name: 'classic_queue_mirroring' }],
  });
  const examination = await examined(
    { clusters: [{ source: 'snapshot', name: 'test', derived, files: null }], project: null },
    { budget: { experiments: 0 } },
  );
  expect(examination.findings.filter(({ severity }) => severity !== 'info').map(({ kind }) => kind)).toEqual([
    'upgrade_mirroring',
    'unreplicated_queue',
  ]);
  expect(getOnlyFinding(examination, 'upgrade_mirroring').evidence.join(' ')).toContain(
    '"ha" in vhost "a/b"',
  );
  expect(getOnlyFinding(examination, 'unreplicated_queue').message).toContain('policy "lazy" outranks it');
});
