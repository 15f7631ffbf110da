// Advice for a failover is what the scenario lacks of the standard setup, measured over many runs and shown as a table.
import { expect, test } from 'vitest';
import { findFix } from '../../../sim/app/shared/find-fix.ts';
import { parse } from '../../../sim/inputs/load.ts';
import type { RunAnswer } from '../../../sim/analysis/result/answer.ts';
import { measureScorecard } from '../../../sim/analysis/scorecard/scorecard.ts';
import { describeVerdict } from '../../../sim/output/document/answer.ts';
import { fileWith, perform } from '../../app/cli/captured.ts';
import { listComparedRuns } from '../../../bench/checker/compared-runs.ts';
import { simulate } from '../../simulation.ts';
import { listHeadlines } from '../../analysis/problem-causes.ts';
import { nameHeadline } from '../../../sim/output/words/headline-kinds.ts';

function advise(text: string): RunAnswer {
  const [scenario] = parse(text);
  return findFix(scenario!, simulate(scenario!), {
    command: ({ overrides }) => JSON.stringify(overrides),
  }).result.answer;
}

const cluster = (settings: string, chaos: string, via = '[n1, n2, n3]'): string => `name: setup
rabbitmq: "3.13"
nodes: [n1, n2, n3]
net_ticktime: 8s
${settings}
workloads:
  - { name: desk, publish: { routing_key: q, via: ${via}, rate: 2/s, stop: 30s, confirms: true } }
  - { name: depot, consume: { queue: q, via: ${via}, prefetch: 10 } }
chaos: [${chaos}]
`;

const CLASSIC = 'queues: [{ name: q, declare_on: n1 }]';
const QUORUM = 'queues: [{ name: q, type: quorum, declare_on: n1 }]';

test('a partition that ends unnoticed is no all-clear', () => {
  const text = cluster(QUORUM, '{ at: 5s, partition: [n3], for: 2s }');
  const { gravity: rating, variations = [], do_this: advice } = advise(text);
  expect(rating).toBe('good');
  expect(variations.some(({ scorecard }) => scorecard.ends.includes('partitioned'))).toBe(true);
  expect(advice?.set?.join()).toContain('cluster_partition_handling');
});

test('pause_minority never comes without replicas and client failover', () => {
  const set = advise(cluster(CLASSIC, '{ at: 5s, cut: [n1, n2], for: 20s }', 'n1')).do_this!.set!.join();
  for (const part of ['type=quorum', 'pause_minority', 'via=']) expect(set).toContain(part);
});

test('a matrix over a setting of clients has a winner, which is also tried with other fault lengths', async () => {
  const text = `name: acks
nodes: [n1]
queues: [{ name: q, backlog: 20 }]
workloads: [{ name: depot, consume: { queue: q, ack: auto, processing_time: 1s } }]
chaos: [{ at: 2s, kill_client: depot }, { at: 4s, freeze_client: depot, for: 2s }]
matrix: { workloads.depot.consume.ack: [auto, manual] }
`;
  const { out } = await perform(['run', fileWith('acks.yaml', text), '--report', 'none']);
  expect(out).toMatch(/^RECOMMENDED +Use ack manual/);
  expect(out).toMatch(/^ +With ack auto: /m);
  expect(out).toMatch(/^> \S*.*manual +0 \/ .* 0 \/ /m);
});

test('an operator who stops all nodes at once is told to stop one at a time', () => {
  const steps = ['n1', 'n2', 'n3'].map((node) => `{ at: 5s, rolling_restart: [${node}], downtime: 15s }`);
  expect(advise(cluster(QUORUM, steps.join())).do_this?.sentence).toMatch(/^Stop one node at a time/);
});

test("a slow consumer's backlog takes neither the headline nor the advice from a failover", () => {
  const answer = advise(`name: behind
rabbitmq: "3.13"
nodes: [n1, n2, n3]
${CLASSIC}
policies: [{ name: ha, pattern: "^q$", definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: desk, publish: { routing_key: q, via: [n2, n3], rate: 80/s, stop: 10s, confirms: true } }
  - { name: depot, consume: { queue: q, via: [n2, n3], prefetch: 500, processing_time: 250ms } }
chaos: [{ at: 12s, kill: n1 }]
`);
  expect(listHeadlines(answer).map(nameHeadline)).toEqual(['duplicated', 'long_wait']);
  expect(describeVerdict(answer).text).toMatch(/^[^;]*\.$/);
  expect(listComparedRuns(answer.do_this)[0]!.after.scorecard.duplicates).toBe(0);
  expect(answer.do_this?.set?.join()).not.toMatch(/count|concurrency/);
});

test("the time between a publisher's own messages is no outage, but a missed turn is", () => {
  const measure = (chaos: string): number => {
    const [scenario] = parse(cluster(CLASSIC, chaos).replace('2/s', '1/s'));
    return measureScorecard(simulate(scenario!).result).outage.seconds;
  };
  expect(measure('')).toBe(0);
  expect(measure('{ at: 5s, freeze: n1, for: 3s }')).toBeGreaterThan(2);
});

test('a third pod comes with the settings without which it would be a critical finding', () => {
  const [scenario] = parse(`name: pair
rabbitmq: "3.13"
nodes: { kind: StatefulSet, replicas: 2, podManagementPolicy: Parallel, publishNotReadyAddresses: true }
cluster_partition_handling: pause_minority
queues: [{ name: q, type: quorum }]
workloads: [{ name: desk, publish: { routing_key: q, rate: 1/s, stop: 60s, confirms: true } }]
chaos: [{ at: 30s, kubectl: delete pod rabbitmq-1 }]
seed: 2
expect: { outage: "< 3s" }
`);
  const { set = [] } = findFix(scenario!, simulate(scenario!), { goal: 'damage' }).result.answer.do_this!;
  expect(set).toContain('nodes.replicas=3');
  expect(set.join()).toMatch(/preStop.*podDisruptionBudget/s);
});

test('an even split that leaves a majority of the replicas on one side is cured without pausing it', () => {
  const text = cluster(
    `cluster_partition_handling: pause_minority\n${QUORUM}`,
    '{ at: 5s, partition: [[n1, n2], [n3, n4]], for: 30s }',
  ).replace('nodes: [n1, n2, n3]', 'nodes: [n1, n2, n3, n4]');
  const { before, after } = listComparedRuns(advise(text).do_this)[0]!;
  expect(before.scorecard.outage.seconds).toBeGreaterThan(10);
  expect(after.scorecard.outage.seconds).toBeLessThan(2);
  expect(after.scorecard).toMatchObject({ lost: 0, refused: 0, ends: [] });
});

test('an even split of the replicas gets an odd number of nodes first', () => {
  const text = cluster(
    `cluster_partition_handling: pause_minority\n${QUORUM}`,
    '{ at: 5s, partition: [[n1, n2], [n3, n4]], for: 30s }',
  )
    // With Mnesia, five nodes stay partitioned more often than four, which outweighs the shorter wait.
    .replace('"3.13"', '"4.2"')
    .replace('nodes: [n1, n2, n3]', 'nodes: [n1, n2, n3, n4]')
    .replace('type: quorum', 'type: quorum, arguments: { x-quorum-initial-group-size: 4 }');
  expect(advise(text).do_this?.step_table?.rows[0]?.changes.join()).toContain('nodes=[n1, n2, n3, n4, n5]');
});

test('a strategy that loses a race in one run does not hide the timeout that shortens the others', () => {
  const { set = [] } = advise(`name: minority
rabbitmq: "4.1"
nodes: [n1, n2, n3, n4, n5]
cluster_partition_handling: autoheal
${QUORUM}
workloads:
  - { name: desk, publish: { routing_key: q, via: n2, rate: 2/s, stop: 2m } }
  - { name: depot, consume: { queue: q, via: n4, prefetch: 10 } }
chaos: [{ at: 20s, partition: [n5, n2], for: 90s }]
`).do_this!;
  expect(set).toContain('workloads.desk.publish.watchdog=10s');
  expect(set.join()).not.toContain('cluster_partition_handling');
});

const MIRRORED = `${CLASSIC}
policies: [{ name: ha, pattern: "^q$", definition: { ha-mode: all, ha-sync-mode: automatic } }]`;

test("a quorum queue is advised for the publishers' sake, although a consumer's longer wait is the outage", () => {
  const { set = [] } = advise(`name: hidden
rabbitmq: "3.10"
nodes: [n1, n2, n3]
cluster_partition_handling: pause_minority
${MIRRORED}
workloads:
  - { name: desk, publish: { routing_key: q, via: n3, rate: 1/s, stop: 3m, confirms: true } }
  - { name: depot, consume: { queue: q, via: n1, prefetch: 10 } }
chaos: [{ at: 30s, partition: [n1], for: 2m }]
`).do_this!;
  expect(set.join()).toMatch(/type=quorum.*via=/);
  expect(set.join()).not.toContain('net_ticktime');
});

test('a third node does not hide that the cluster can then stay partitioned', () => {
  const { set, claims } = advise(`name: pair
rabbitmq: "4.0"
seed: 61
nodes: [n1, n2]
net_ticktime: 20s
cluster_partition_handling: pause_minority
${QUORUM}
workloads:
  - { name: desk, publish: { routing_key: q, via: [n1, n2], rate: 5/s, stop: 60s, confirms: true, republish_unconfirmed: true } }
  - { name: depot, consume: { queue: q, via: [n2, n1], prefetch: 50 } }
chaos: [{ at: 20s, partition: [n1], for: 45s }]
`).do_this!;
  expect(set).toContain('nodes=[n1, n2, n3]');
  expect(set!.join()).not.toContain('autoheal');
  expect(claims).toContainEqual(expect.objectContaining({ kind: 'remains', measure: 'ends' }));
});

test('a flapping cut under ignore gets a strategy with which no run of the check ends partitioned', () => {
  const flapping = '{ at: 5s, cut: [n1, n3], for: 8s, every: 13s, repeat: 3 }';
  const text = cluster(QUORUM, flapping).replace('net_ticktime: 8s', 'net_ticktime: 5s');
  const { set = [], check } = advise(text).do_this!;
  expect(set.join()).toMatch(/cluster_partition_handling=(?:pause_minority|autoheal)/);
  expect(check?.sentence).not.toContain('partitioned');
});

test('a queue that becomes a quorum queue gets no advice on its mirrors', () => {
  const flapping = '{ at: 5s, partition: [n1], for: 7s, every: 12s, repeat: 3 }';
  const { set = [] } = advise(
    cluster(`cluster_partition_handling: autoheal\n${MIRRORED}`, flapping, 'n1'),
  ).do_this!;
  expect(set).toContain('queues.q.type=quorum');
  expect(set.join()).not.toContain('ha-');
});

const standby = (first: string): string => `name: standby
rabbitmq: "4.3"
nodes: [n1, n2, n3]
config: { consumer_disconnected_timeout: 60000 }
queues: [{ name: q, type: quorum, declare_on: n1, arguments: { x-single-active-consumer: true } }]
workloads:
  - { name: desk, publish: { routing_key: q, via: n1, rate: 2/s, start: 1s, stop: 80s, confirms: true } }
  - { name: first, consume: { queue: q, prefetch: 10, ${first} } }
  - { name: second, consume: { queue: q, via: n2, prefetch: 10, start: 2s } }
chaos: [{ at: 10s, kill: n3 }]
settle: 5s
`;

test('nothing but the standard setup joins a correction', () => {
  const { set } = advise(standby('via: [n3, n1]')).do_this!;
  expect(set).toEqual([
    'config.consumer_disconnected_timeout=6000',
    'workloads.desk.publish.via=[n1, n2, n3]',
    'workloads.second.consume.via=[n2, n1, n3]',
    'workloads.desk.publish.republish_unconfirmed=true',
  ]);
});

test('a consumer that never recovers is brought back, although another one takes its work', () => {
  const { set, step_table: table } = advise(standby('via: n3, reconnect: never')).do_this!;
  expect(set).toContain('workloads.first.consume.reconnect=1s');
  expect(
    [table!.as_written, table!.rows.at(-1)!.run!].map(({ scorecard }) => scorecard.not_recovered),
  ).toEqual([1, 0]);
});

test('a publisher that only knows a stopped node is cured by addresses, without a quorum queue', () => {
  const { step_table: table } = advise(`name: address
rabbitmq: "3.13"
nodes: [a, b]
queues: [{ name: q }]
policies: [{ name: ha, pattern: ^q$, definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: desk, publish: { routing_key: q, via: a, messages: 5, confirms: true } }
  - { name: depot, consume: { queue: q, via: b, prefetch: 10 } }
chaos: [{ at: 5s, rabbitmqctl: stop_app, on: a }]`).do_this!;
  const cure = table!.rows.filter(({ role }) => role === 'cure').flatMap(({ changes }) => changes);
  expect(cure).toContain('workloads.desk.publish.via=[a, b]');
  expect(cure).not.toContain('queues.q.type=quorum');
});

test('a publisher whose confirms never come gets an outbox, and its cluster a strategy', () => {
  const { set = [] } = advise(`name: glitch
nodes: [n1, n2, n3]
links: [{ between: all, latency: 20ms }]
${QUORUM}
workloads:
  - { name: desk, publish: { routing_key: q, via: n3, rate: 50/s, stop: 30s, confirms: true, max_in_flight: 20 } }
  - { name: depot, consume: { queue: q, via: n1, prefetch: 10 } }
chaos: [{ at: 2010ms, reset: [n1, n3] }]
settle: 1s
`).do_this!;
  expect(set.join()).toContain('buffer=outbox');
  expect(set.join()).toContain('cluster_partition_handling');
  expect(set.join()).not.toContain('max_in_flight');
});

test('a matrix that tries no other lengths explains its configurations, and prefers none', async () => {
  const text = cluster(
    `cluster_partition_handling: autoheal\n${MIRRORED}`,
    '{ at: 5s, partition: [n3], for: 20s }',
    '[n1, n2]',
  ).replace('net_ticktime: 8s', 'matrix: { net_ticktime: [10s, 60s] }');
  const { out } = await perform(['run', fileWith('ticks.yaml', text), '--no-remedies']);
  expect(out).not.toMatch(/(?:Prefer|Use) net_ticktime/);
  expect(out).toMatch(/^(?:Why)? +With net_ticktime 10s: /m);
});

test('a strategy that pauses a majority is replaced', () => {
  const strategy = 'cluster_partition_handling: { pause_if_all_down: { nodes: [n1], recover: ignore } }';
  const text = cluster(`${strategy}\n${MIRRORED}`, '{ at: 5s, partition: [n1], for: 20s }', '[n2, n1]');
  expect(advise(text).do_this!.set).toContain('cluster_partition_handling=pause_minority');
});

test('a loss that persistent messages would leave in one run is cured, although the consumer is slow', () => {
  const { step_table: table } = advise(`name: transient
rabbitmq: "3.10"
nodes: [n1, n2, n3]
cluster_partition_handling: pause_minority
${MIRRORED}
workloads:
  - { name: desk, publish: { routing_key: q, via: [n1, n2, n3], rate: 10/s, stop: 70s, persistent: false } }
  - { name: depot, consume: { queue: q, via: [n1, n2, n3], prefetch: 10, processing_time: 200ms } }
chaos: [{ at: 20s, kill: [n2, n3], for: 10s }]
`).do_this!;
  expect(table!.as_written.scorecard.lost).toBeGreaterThan(0);
  expect(table!.rows.at(-1)!.run!.scorecard.lost).toBe(0);
});

const dropConfirms = (text: string): string => text.replace(', confirms: true', '');

test('a split-brain without confirms gets a strategy with confirms, although its clients have every address', () => {
  const text = dropConfirms(cluster(MIRRORED, '{ at: 5s, partition: [n1], for: 20s }'));
  const { set = [] } = advise(text).do_this!;
  expect(set.join()).toMatch(/cluster_partition_handling=.*republish_unconfirmed=true/);
});

test('a quorum queue comes with confirms and manual acknowledgements', () => {
  const restart = '{ at: 5s, rolling_restart: [n1], downtime: 10s }';
  const text = dropConfirms(cluster(CLASSIC, restart, '[n2, n3, n1]')).replace('prefetch: 10', 'ack: auto');
  expect(advise(text).do_this!.set).toEqual(
    expect.arrayContaining([
      'queues.q.type=quorum',
      'workloads.desk.publish.confirms=true',
      'workloads.depot.consume.ack=manual',
    ]),
  );
});

test('a stream consumer that a strategy makes reconnect is told to store its offset', () => {
  const text = cluster(
    'queues: [{ name: q, type: stream, declare_on: n1 }]',
    '{ at: 5s, partition: [n1], for: 20s }',
  );
  const { set = [] } = advise(text.replace('via: [n1, n2, n3], rate', 'via: [n2, n1, n3], rate')).do_this!;
  expect(set.join()).toMatch(/cluster_partition_handling/);
  expect(set).toContain('workloads.depot.consume.track_offset=true');
});

test('without a mirrored queue, autoheal only goes if a run of the check ends partitioned', () => {
  const scenario = parse(`name: races
rabbitmq: "4.1"
seed: 95
nodes: [mq1, mq2, mq3]
cluster_partition_handling: autoheal
net_ticktime: 5s
queues: [{ name: payments, type: quorum, declare_on: mq1 }]
workloads:
  - { name: checkout, publish: { routing_key: payments, via: [mq2, mq1, mq3], rate: 10/s, stop: 30s, confirms: true } }
  - { name: ledger, consume: { queue: payments, via: [mq3, mq1, mq2], prefetch: 1, processing_time: 10ms } }
chaos: [{ at: 10s, partition: [[mq1], [mq2, mq3]], for: 25s }]
`)[0]!;
  const listChanges = (check?: null): string =>
    findFix(scenario, simulate(scenario), { goal: 'damage', check }).result.answer.do_this!.set!.join();
  expect(listChanges(null)).not.toContain('cluster_partition_handling');
  expect(listChanges()).toContain('cluster_partition_handling=pause_minority');
});
