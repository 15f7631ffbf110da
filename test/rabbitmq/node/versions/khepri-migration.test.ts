// Promise: `enable_feature_flag khepri_db` moves a running cluster from Mnesia to Khepri. Clients notice little, and
// from then on the cluster behaves as one that began with Khepri.
import { describe, expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';

const cluster = `rabbitmq: "4.2"
metadata_store: mnesia
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: jobs, declare_on: rabbit2 }
workloads:
  - { name: shop, publish: { routing_key: [orders, jobs], via: rabbit2, rate: 50/s, stop: 18s, confirms: true } }
  - { name: clerk, consume: { queue: orders, via: rabbit3 } }
`;

const declare = (at: string, queue: string, via: string): string =>
  `  - { at: ${at}, amqp: { queue.declare: { queue: ${queue}, durable: true } }, via: ${via} }\n`;

function replies(scenario: string): readonly [number, unknown][] {
  return simulateResult(scenario).timeline.flatMap(({ time, event, code }) =>
    event === 'amqp_reply' ? [[time, code]] : [],
  );
}

function outputs(scenario: string): readonly unknown[] {
  return simulateResult(scenario).timeline.flatMap(({ event, output }) =>
    event === 'operator' ? [output] : [],
  );
}

test('U-26: the migration to Khepri loses no message, and delays a declaration by less than half a second', () => {
  const result =
    simulateResult(`${cluster}  - { name: builder, declare: { via: rabbit3, rate: 20/s, stop: 15s } }
chaos:
  - { at: 4s, rabbitmqctl: enable_feature_flag khepri_db, on: rabbit1 }
settle: 5s\n`);
  const { confirmed, published, confirmed_lost: lost } = result.messages;
  expect({ confirmed, lost }).toEqual({ confirmed: published, lost: 0 });
  expect(result.availability.longest_without_confirm).toBeLessThan(0.1);
  const { declarations, longest_declaration: longest } = result.by_workload['builder']!;
  expect(declarations).toBeGreaterThan(800);
  expect(longest).toBeGreaterThan(0.2);
  expect(longest).toBeLessThan(0.4);
  expect(result.rules).toEqual(expect.arrayContaining(['U-25', 'U-26', 'K-2']));
});

describe('the rules of Khepri hold after the migration', () => {
  const cut = (before: string): string =>
    `${cluster}chaos:\n${before}  - { at: 10s, cut: [rabbit3, rabbit1], for: 60s }
  - { at: 10s, cut: [rabbit3, rabbit2], for: 60s }\n${declare('25s', 'new', 'rabbit3')}settle: 50s\nnet_ticktime: 5s\n`;

  test('K-3: after the migration, the minority of a partition cannot declare queues', () => {
    const [[, code] = []] = replies(
      cut('  - { at: 2s, rabbitmqctl: enable_feature_flag khepri_db, on: rabbit1 }\n'),
    );
    expect(code).not.toBe(200);
    expect(replies(cut(''))[0]?.[1]).toBe(200);
  });

  test('after the migration, a restarted node finds its queues and its cluster', () => {
    const result = simulateResult(`${cluster}chaos:
  - { at: 2s, rabbitmqctl: enable_feature_flag khepri_db, on: rabbit1 }
  - { at: 8s, kill: rabbit2 }
  - { at: 10s, start: rabbit2 }
  - { at: 16s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 18s, rabbitmqctl: start_app, on: rabbit1 }
settle: 20s\n`);
    expect(result.nodes).toMatchObject({ rabbit1: { state: 'running' }, rabbit2: { state: 'running' } });
    expect(result.running['rabbit3']).toHaveLength(3);
    expect(result.queues['jobs']).toMatchObject({ state: 'running', master: 'rabbit2' });
  });
});

test('U-21: khepri_db cannot be enabled while a node is down', () => {
  const [, refused, list] = outputs(`${cluster}chaos:
  - { at: 2s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 5s, rabbitmqctl: enable_feature_flag khepri_db, on: rabbit1 }
  - { at: 8s, rabbitmqctl: list_feature_flags name state, on: rabbit1 }
settle: 2s\n`);
  expect(refused).toContain('missing_clustered_nodes');
  expect(list).toContain('khepri_db\tdisabled');
});

test('U-28: enabling khepri_db fails if a node is unreachable, and the cluster goes on with Mnesia', () => {
  const scenario = `${cluster}net_ticktime: 8s
chaos:
  - { at: 2s, cut: [rabbit3, rabbit1], for: 60s }
  - { at: 2s, cut: [rabbit3, rabbit2], for: 60s }
  - { at: 3s, rabbitmqctl: enable_feature_flag khepri_db, on: rabbit1 }
${declare('30s', 'new', 'rabbit1')}settle: 20s\n`;
  expect(outputs(scenario)).toEqual([expect.stringContaining('all_mnesia_nodes_must_run')]);
  expect(replies(scenario)).toEqual([[expect.any(Number), 200]]);
});

test('U-29: the first node of 4.3 moves a cluster of 4.2 to Khepri', () => {
  const result = simulateResult(`${cluster}chaos:
  - { at: 2s, upgrade: [rabbit1, rabbit2, rabbit3], to: "4.3", pause: 3s }
  - { at: 45s, rabbitmqctl: list_feature_flags name state, on: rabbit3 }
settle: 10s\n`);
  expect(result.messages.confirmed_lost).toBe(0);
  expect(Object.values(result.nodes).map(({ state }) => state)).toEqual(['running', 'running', 'running']);
  expect(result.timeline.findLast(({ event }) => event === 'operator')?.['output']).toContain(
    'khepri_db\tenabled',
  );
});
