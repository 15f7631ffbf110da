// Promise: each check proves its risk with the fix that it recommends, and stays quiet without it.
import { expect, test } from 'vitest';
import { loadText, simulate } from '../../simulation.ts';
import { examined, getOnlyFinding, headlinesFor, provenIn, scenarioSource } from './examined.ts';
import { nameHeadline } from '../../../sim/output/words/headline-kinds.ts';

const THREE = 'rabbitmq: "3.13"\nnodes: [mq1, mq2, mq3]\ncluster_partition_handling: pause_minority\n';
const SLOW =
  'workloads: [{ name: shop, publish: { routing_key: q, rate: 2/s, stop: 1s, confirms: true } }]\n';
const mirrored = (definition: string): string =>
  `queues: [{ name: q }]\npolicies: [{ name: ha, pattern: q, definition: { ha-mode: all${definition} } }]\n`;
const quorum = (table: string): string => `queues: [{ name: q, type: quorum, arguments: { ${table} } }]\n`;
const pods = (keys: string): string =>
  `rabbitmq: "4.2"\nnodes: { kind: StatefulSet, operator: "2.21", ${keys} }\n${quorum('')}`;

const cases: readonly (readonly [kind: string, cluster: string])[] = [
  ['non_durable_queue', `${THREE}queues: [{ name: q, durable: false }]\n${SLOW}`],
  ['auto_delete_queue', `${THREE}queues: [{ name: q, auto_delete: true }]\n${SLOW}`],
  ['manual_synchronisation', THREE + mirrored('') + SLOW],
  [
    'partition_handling',
    THREE.replace('pause_minority', 'ignore') + mirrored(', ha-sync-mode: automatic') + SLOW,
  ],
  ['two_nodes', THREE.replace(', mq3', '') + quorum('')],
  [
    'two_replicas',
    `${THREE}queues: [{ name: q, type: stream, arguments: { x-initial-cluster-size: 2 } }]\n${SLOW}`,
  ],
  ['length_limit', THREE + quorum('x-max-length: 30') + SLOW],
  ['message_ttl', THREE + quorum('x-message-ttl: 5000') + SLOW],
  ['queue_ttl', THREE + quorum('x-expires: 5000') + SLOW],
  ['delivery_limit', THREE + quorum('x-delivery-limit: 2') + SLOW],
  [
    'at_most_once_dead_lettering',
    `${THREE}queues:
  - { name: q, type: quorum, arguments: { x-message-ttl: 5000, x-dead-letter-exchange: "", x-dead-letter-routing-key: dead } }
  - { name: dead, type: quorum }\n${SLOW}`,
  ],
  [
    'long_heartbeat',
    `${THREE}${quorum('')}workloads: [{ name: worker, consume: { queue: q, prefetch: 5, client: pika, heartbeat: 1h } }]`,
  ],
  ['parallel', `rabbitmq: "3.13"\nnodes: { kind: StatefulSet, chart: "14.6.6" }\n${quorum('')}`],
  ['volumes', pods('volumes: emptyDir')],
  ['zones', pods('machines: { m1: { zone: a }, m2: { zone: a }, m3: { zone: b } }')],
];

test.each(cases)('%s is proven, and its fix helps', async (kind, cluster) => {
  // Two runs are one proof, which leaves the general sweep out.
  const examination = await examined(scenarioSource(cluster), { budget: { experiments: 2 } });
  expect(provenIn(examination).map((each) => each.kind)).toEqual([kind]);
  const { proof, fix, location, queues } = getOnlyFinding(examination, kind);
  expect(proof!.cost_with_fix!.amount).toBeLessThan(proof!.cost.amount / 5);
  expect(fix!.tested).toBe(true);
  const { headline } = simulate(loadText('proof.yaml', proof!.scenario)[0]!).result;
  expect(headlinesFor(kind, proof!.cost)).toContain(nameHeadline(headline));
  expect(location!.file).toBe('cluster.yaml');
  expect(queues.filter((name) => name !== 'q')).toEqual([]);
});

test('a sound cluster has no proven risk, after every usual failure was tried', async () => {
  const examination = await examined(
    scenarioSource(`rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues:
  - { name: q, type: quorum, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: dead } }
  - { name: dead, type: quorum }
  - { name: events, type: stream, arguments: { x-max-age: 7D } }
workloads:
  - { name: shop, publish: { routing_key: q, via: [mq1, mq2, mq3], rate: 50/s, stop: 1s, confirms: true } }
  - { name: worker, consume: { queue: q, via: [mq1, mq2, mq3], prefetch: 10, client: java, heartbeat: 0s } }`),
  );
  expect(examination.findings.filter(({ proven, severity }) => proven || severity !== 'info')).toEqual([]);
  expect(examination.clusters[0]!.tried.map(({ harmful }) => harmful)).toEqual(
    Array.from({ length: 7 }, () => false),
  );
  expect(examination.cut_short).toBe(false);
});

test('a failure is tried with a backlog, and surviving it names the outage', async () => {
  const findPowerLoss = async (type: string) => {
    const cluster = `rabbitmq: "4.3"\nnodes: [mq]\nqueues: [{ name: q, type: ${type} }]`;
    const { tried } = (await examined(scenarioSource(cluster))).clusters[0]!;
    return tried.find(({ failure }) => failure === 'a node loses power');
  };
  expect((await findPowerLoss('classic'))?.harmful).toBe(true);
  const survived = await findPowerLoss('quorum');
  expect(survived?.harmful).toBe(false);
  expect(survived?.outage_s).toBeGreaterThanOrEqual(15);
});

test.each(['classic', 'quorum'])(
  'a large prefetch hides nothing that a power loss does to a %s queue',
  async (type) => {
    const { clusters } = await examined(
      scenarioSource(`rabbitmq: "4.2"
nodes: [mq]
queues: [{ name: q, type: ${type} }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 1/s, stop: 5s, confirms: true, republish_unconfirmed: true } }
  - { name: worker, consume: { queue: q, prefetch: 250 } }`),
    );
    const harmful = clusters[0]!.tried.filter((each) => each.harmful).map(({ failure }) => failure);
    expect(harmful).toEqual(type === 'classic' ? ['a node loses power'] : []);
  },
);

test('a rolling restart still meets a backlog on the last node', async () => {
  const { clusters } = await examined(
    scenarioSource(`rabbitmq: "3.13"
nodes: [mq1, mq2]
queues: [{ name: q, type: classic, declare_on: mq2 }]
workloads: [{ name: shop, publish: { routing_key: q, messages: 1, confirms: true, persistent: false } }]`),
  );
  expect(clusters[0]!.tried).toContainEqual(
    expect.objectContaining({ failure: 'a rolling restart', harmful: true }),
  );
});

test('without a queue, a risk is reported but nothing is simulated', async () => {
  const examination = await examined(scenarioSource(THREE.replace(', mq3', '')));
  expect(getOnlyFinding(examination, 'two_nodes').proven).toBe(false);
  expect(examination.clusters[0]!.tried).toEqual([]);
});

test('a single node is not critical for being one', async () => {
  const examination = await examined(
    scenarioSource('rabbitmq: "3.13"\nnodes: [mq]\nqueues: [{ name: q, type: quorum }]'),
  );
  expect(examination.findings.map(({ kind, severity, proven }) => [kind, severity, proven])).toEqual([
    ['single_node', 'info', false],
  ]);
});

test('the sweep finds a stall that no check foresees, with its cause and a tested fix', async () => {
  const examination = await examined(
    scenarioSource(`rabbitmq: "3.13"
nodes: [mq]
queues: [{ name: spare }, { name: q, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 2/s, stop: 1s, confirms: true } }
  - { name: worker, consume: { queue: q, prefetch: 10, reconnect: never } }`),
  );
  expect(provenIn(examination)).toMatchObject([
    {
      kind: 'consumer_starved',
      queues: ['q'],
      fix: { tested: true, summary: expect.stringMatching(/reconnect/i) as string },
    },
  ]);
  const { scenario } = getOnlyFinding(examination, 'consumer_starved').proof!;
  expect(scenario).not.toContain('spare');
  expect(simulate(loadText('proof.yaml', scenario)[0]!).result.scorecard.not_recovered).toBe(1);
});

test('a cost says if it comes from one of several queues, and from less traffic', async () => {
  const examination = await examined(
    scenarioSource(`${THREE}queues: [{ name: quiet, auto_delete: true }, { name: q, auto_delete: true }]
workloads: [{ name: shop, publish: { routing_key: q, rate: 5000/s, stop: 1s, confirms: true } }]`),
    { budget: { experiments: 2 } },
  );
  const { queues, proof } = getOnlyFinding(examination, 'auto_delete_queue');
  expect(queues).toEqual(['q', 'quiet']);
  expect(proof!.cost.text).toMatch(
    /^at least .* \("q" alone, simulated at 130 instead of 5,000 messages\/s\)$/,
  );
});
