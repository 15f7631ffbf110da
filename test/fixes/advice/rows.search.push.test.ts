// Each step of the advice earns its row.
import { expect, test } from 'vitest';
import { adviseInSteps } from './advise-in-steps.ts';

const cluster = (publish: string, consume: string, rest: string): string => `rabbitmq: "4.2"
nodes: [n1, n2, n3]
queues: [{ name: q, type: quorum, declare_on: n1 }]
workloads:
  - { name: desk, publish: { routing_key: q, via: [n1, n2, n3], rate: 1/s, stop: 40s, ${publish} } }
  - { name: depot, consume: { queue: q, ${consume} } }
${rest}`;

test('the steps meet a failed expectation, and no step contradicts another', () => {
  const { step_table: table, set } = adviseInSteps(
    cluster(
      'confirms: true, confirm_timeout: 4s, republish_unconfirmed: true',
      'via: [n2, n3, n1], prefetch: 10',
      'chaos: [{ at: 5s, freeze: n1, for: 25s }]\nexpect: { duplicates: 0 }',
    ),
  );
  expect(table!.rows.at(-1)!.run!.scorecard.duplicates).toBe(0);
  expect(set!.filter((change) => /publish\.(?:confirm_timeout|watchdog)=\d/.test(change))).toHaveLength(1);
});

test('a step for another fault follows the cure', () => {
  const { step_table: table } = adviseInSteps(
    cluster('confirms: true', 'via: [n2, n3, n1], ack: auto', 'chaos: [{ at: 5s, power_off: n1, for: 30s }]'),
  );
  expect(table!.rows[0]!.role).toBe('cure');
  const acks = table!.rows.find(({ changes }) => changes.includes('workloads.depot.consume.ack=manual'));
  expect(acks!.role).toBe('optional');
});

test('confirms that would only rename a loss come with the outbox that cures it', () => {
  const { set, step_table: table } = adviseInSteps(`nodes: [n1]
queues: [{ name: q }]
workloads:
  - { name: desk, publish: { routing_key: q, rate: 2/s, stop: 30s } }
  - { name: depot, consume: { queue: q } }
chaos: [{ at: 2s, fill_disk: n1, for: 40s }, { at: 22s, restart_client: desk }]`);
  expect(set).toContain('workloads.desk.publish.buffer=outbox');
  expect(table!.as_written.scorecard.lost).toBeGreaterThan(0);
  expect(table!.rows[0]!.run!.scorecard).toMatchObject({ lost: 0, unconfirmed: 0 });
});

test('a number is raised no further than the run needs, with some headroom', () => {
  const { set } = adviseInSteps(`nodes: [n1]
queues: [{ name: q }]
workloads:
  - { name: desk, publish: { routing_key: q, rate: 5/s, stop: 90s, confirms: true } }
  - { name: depot, consume: { queue: q, prefetch: 30, concurrency: 4, processing_time: 1100ms } }`);
  expect(set).toEqual(['workloads.depot.consume.concurrency=8']);
});

test.each([
  ['3.7.28', true],
  ['3.9.29', false],
])('on %s, a cure by a delivery limit shares its row with an upgrade: %s', (release, upgrades) => {
  const { step_table: table } = adviseInSteps(`rabbitmq: "${release}"
nodes: [n1, n2, n3]
queues: [{ name: q }]
workloads:
  - { name: desk, publish: { routing_key: q, messages: 20, confirms: true } }
  - { name: depot, consume: { queue: q, prefetch: 1, poison: 10%, refuse_with: crash } }`);
  const { changes } = table!.rows[0]!;
  expect(changes).toContain('queues.q.type=quorum');
  expect(changes.includes('rabbitmq="3.13"')).toBe(upgrades);
});

test('a client that reconnects by default is not told to', () => {
  const { set } = adviseInSteps(`rabbitmq: "4.2"
nodes: [n1, n2, n3]
queues: [{ name: q, declare_on: n1 }]
workloads:
  - { name: desk, publish: { routing_key: q, via: n2, rate: 1/s, stop: 30s, confirms: true } }
  - { name: depot, consume: { queue: q, via: n2, reconnect: never } }
chaos: [{ at: 5s, kill: n2, for: 3s }]`);
  expect(set!.filter((change) => change.includes('.reconnect='))).toEqual([
    'workloads.depot.consume.reconnect=1s',
  ]);
});

test('mirrors are replaced, although timeouts alone cure a fault beside their leader', () => {
  const { set } = adviseInSteps(`rabbitmq: "3.12"
seed: 35
nodes: [mq1, mq2, mq3, mq4, mq5]
cluster_partition_handling: autoheal
net_ticktime: 10s
queues: [{ name: payments, declare_on: mq1 }]
policies: [{ name: ha, pattern: payments, definition: { ha-mode: all } }]
workloads:
  - { name: checkout, publish: { routing_key: payments, via: [mq4, mq3, mq1], rate: 2/s, stop: 60s, confirms: true, republish_unconfirmed: true } }
  - { name: ledger, consume: { queue: payments, via: [mq4, mq3, mq1], prefetch: 10, processing_time: 50ms } }
chaos: [{ at: 15s, freeze: mq4, for: 25s }]`);
  expect(set).toContain('queues.payments.type=quorum');
});

test('each change has one row, and the rows of a step add up to it', () => {
  const { step_table: table } = adviseInSteps(`rabbitmq: "4.2"
nodes: [n1, n2, n3]
queues: [{ name: a, declare_on: n1 }, { name: b, declare_on: n1 }]
workloads:
  - { name: web, publish: { client: spring-boot, routing_key: a, via: n1, rate: 1/s, stop: 15s } }
  - { name: cron, publish: { routing_key: b, via: n1, rate: 1/s, stop: 15s } }
  - { name: depot, consume: { queue: a, via: n2 } }
  - { name: mail, consume: { queue: b, via: n1 } }
chaos: [{ at: 5s, power_off: n1, for: 30s }]`);
  const changes = table!.rows.flatMap(({ role, parts }) =>
    parts.map(({ instruction }) => `${role} ${instruction.replaceAll(/"\w+"(?:, | and )?/g, '')}`),
  );
  expect(changes.length).toBeGreaterThan(table!.rows.length);
  expect(changes).toEqual([...new Set(changes)]);
  for (const { parts, changes: own } of table!.rows)
    expect(new Set(parts.flatMap((part) => part.changes))).toEqual(new Set(own));
});
