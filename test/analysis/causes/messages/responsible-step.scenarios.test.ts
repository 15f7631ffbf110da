// Promise: a cause names the step that did the harm. test/bundled/causes.ts checks this for the bundled scenarios.
import { describe, expect, test } from 'vitest';
import type { CauseSummary } from '../../../../sim/analysis/result/result.ts';
import type { Scenario } from '../../../../sim/scenario/model.ts';
import { loadText, simulate } from '../../../simulation.ts';

const findCauses = (scenario: Scenario): readonly CauseSummary[] =>
  simulate(scenario, { seed: 1 }).result.causes;

describe('causes of a kill, a full queue and a nemesis', () => {
  const PLAIN = `
name: before
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
queues: [{ name: plain, durable: true, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: plain, via: rabbit2, rate: 10/s, start: 40s, stop: 45s, confirms: true, persistent: false } }
settle: 20s
chaos:
  - { at: 50s, kill: rabbit1 }
  - { at: 55s, start: rabbit1 }
`;

  test.each([
    ['nothing', ''],
    ['a refused reset', '- { at: 5s, rabbitmqctl: reset, on: rabbit1 }'],
    [
      'a forced boot elsewhere',
      `- { at: 2s, rabbitmqctl: stop_app, on: rabbit3 }
  - { at: 5s, rabbitmqctl: force_boot, on: rabbit3 }
  - { at: 8s, rabbitmqctl: start_app, on: rabbit3 }`,
    ],
    ['a cut that no node noticed', '- { at: 5s, cut: [rabbit1, rabbit2], for: 500ms }'],
    ['a partition that was healed', '- { at: 2s, partition: [[rabbit3], [rabbit1, rabbit2]], for: 15s }'],
    ['clients cut off that have no traffic', '- { at: 5s, cut_clients: rabbit3, for: 5s }'],
    [
      'another queue',
      '- { at: 5s, amqp: { queue.declare: { queue: other } }, via: rabbit1 }\n  - { at: 6s, amqp: { queue.delete: { queue: other } }, via: rabbit1 }',
    ],
  ])('an earlier event is not the cause of messages that a kill loses: %s', (_what, rows) => {
    const [scenario] = loadText('before.yaml', `${PLAIN}  ${rows}\n`);
    const { causes } = simulate(scenario!, { seed: 1 }).result;
    expect(causes).toMatchObject([{ hazard: 'HAZ-2', rule: 'BRK-21', fault: { line: 10, time: 50 } }]);
  });

  test('messages that a full quorum queue drops are lost by the limit, not by a refused publish', () => {
    const [scenario] = loadText(
      'full.yaml',
      `name: full
nodes: [rabbit1]
queues:
  - name: orders
    arguments: { x-queue-type: quorum, x-max-length: 5, x-dead-letter-exchange: "", x-dead-letter-routing-key: orders }
workloads: [{ name: shop, publish: { routing_key: orders, messages: 20, rate: 10/s, confirms: true } }]
`,
    );
    expect(findCauses(scenario!)).toMatchObject([{ hazard: 'HAZ-74', messages: 15, confirmed: 15 }]);
  });

  test('the cause of a step that a nemesis drew is the nemesis', () => {
    const [scenario] = loadText(
      'drawn.yaml',
      `name: drawn
nodes: [rabbit1]
queues: [{ name: orders, durable: false }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 10/s, stop: 20s, confirms: true, persistent: false } }
chaos:
  - { at: 1s, nemesis: { kinds: [kill], every: 5s, lasting: [1s, 1s], until: 8s } }
`,
    );
    expect(findCauses(scenario!)).toContainEqual(expect.objectContaining({ fault: { line: 7, time: 6 } }));
  });
});

// Publishes follow each other within a round trip, so that one is in flight whenever the connection closes.
describe('commands that close the connections of clients', () => {
  test.each([
    ['3.10', 'rabbitmq-upgrade: drain'],
    ['4.3', 'rabbitmq-upgrade: drain'],
    ['4.3', 'rabbitmqctl: delete_user guest'],
    ['4.3', 'rabbitmqctl: delete_vhost /'],
  ])('in %s, the command is the cause of lost messages on closed connections: %s', (version, command) => {
    const [scenario] = loadText(
      'closed.yaml',
      `name: closed
rabbitmq: "${version}"
nodes: [rabbit1, rabbit2]
queues: [{ name: orders, declare_on: rabbit2, arguments: { x-queue-type: quorum } }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 10000/s, start: 9.8s, stop: 11s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit1, prefetch: 10, processing_time: 20ms } }
chaos: [{ at: 10s, ${command}, on: rabbit1 }]
settle: 5s
`,
    );
    const causes = findCauses(scenario!);
    expect(causes.map(({ outcome, rule }) => `${outcome} ${rule}`)).toContain('lost BRK-37');
    for (const { fault } of causes) expect(fault).toEqual({ line: 8, time: 10 });
  });
});
