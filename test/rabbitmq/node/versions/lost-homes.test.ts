// Promise: a classic queue of 4.3 can lose messages if it is deleted, declared, routed to or forgotten at the wrong
// moment. The ledger names that step as the cause.
import { describe, expect, test } from 'vitest';
import { findVersionHazard, hazards } from '../../../../sim/catalog/rules/registry.ts';
import { simulateResult } from '../../../language/one-run.ts';

const three = 'rabbitmq: "4.3"\nnodes: [rabbit1, rabbit2, rabbit3]\n';
const queue = 'queues: [{ name: q, declare_on: rabbit1 }]\n';
const shop = (via: string, start: string): string =>
  `workloads: [{ name: shop, publish: { routing_key: q, via: ${via}, rate: 50/s, messages: 20, start: ${start}, confirms: true } }]\n`;
const remove = '{ queue.delete: { queue: q } }';

describe('C4-13: a queue that is deleted while its node is away', () => {
  const run = (chaos: string) =>
    simulateResult(`${three}${queue}${shop('rabbit2', '1s')}chaos:
  - { at: 5s, kill: rabbit1 }
  - { at: 7s, amqp: ${remove}, via: rabbit2 }
${chaos}settle: 5s
`);
  const cause = { hazard: 'HAZ4-12', rule: 'C4-13', outcome: 'lost', confirmed: 20 };

  test('a queue that was deleted while its node was away is erased when the node boots', () => {
    const result = run('  - { at: 9s, start: rabbit1 }\n');
    expect(result.causes).toMatchObject([cause]);
  });

  test('a queue that was deleted while its node was away is lost even if the node never boots', () => {
    expect(run('').causes).toMatchObject([cause]);
  });
});

describe('C4-14: a record without a process', () => {
  const cause = { hazard: 'HAZ4-11', rule: 'C4-14', outcome: 'lost', confirmed: 0, messages: 20 };

  test('a deletion without a majority leaves a record without a process', () => {
    const result = simulateResult(`${three}${queue}${shop('rabbit2', '60s')}chaos:
  - { at: 5s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 45s }
  - { at: 7s, amqp: ${remove}, via: rabbit1 }
settle: 20s
`);
    expect(result.causes).toMatchObject([cause]);
  });

  test('an auto-delete queue that loses its consumer in a minority refuses publishes until there is a majority', () => {
    const result = simulateResult(`${three}net_ticktime: 5s
queues: [{ name: q, declare_on: rabbit1, auto_delete: true }]
workloads:
  - { name: reader, consume: { queue: q, via: rabbit2, resubscribe: false } }
  - { name: shop, publish: { routing_key: q, via: rabbit1, rate: 50/s, messages: 20, start: 20s, confirms: true } }
chaos: [{ at: 5s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 45s }]
settle: 20s
`);
    expect(result.messages).toMatchObject({ confirmed: 0, nacked: 20 });
    expect(result.causes).toMatchObject([cause]);
  });

  test('a declaration that timed out and is committed later leaves a record without a process (K-5)', () => {
    const result = simulateResult(`${three}${shop('rabbit2', '60s')}chaos:
  - { at: 5s, kill: [rabbit2, rabbit3] }
  - { at: 7s, amqp: { queue.declare: { queue: q, durable: true } }, via: rabbit1 }
  - { at: 40s, start: [rabbit2, rabbit3] }
settle: 25s
`);
    expect(result.causes).toMatchObject([cause]);
  });
});

describe('K-6: a queue that the publisher’s node does not know', () => {
  const declare = 'amqp: { queue.declare: { queue: q, durable: true } }, via: rabbit2';
  const publish = 'amqp: { basic.publish: { routing_key: q } }, via: rabbit3';

  test('a publish is lost if its node has not yet heard of the new queue', () => {
    const result = simulateResult(`${three}links: [{ between: [rabbit1, rabbit3], latency: 20ms }]
chaos:
  - { at: 5s, ${declare} }
  - { at: 5010ms, ${publish} }
settle: 1s
`);
    expect(result.causes).toMatchObject([{ hazard: 'HAZ4-3', rule: 'K-6', confirmed: 1 }]);
  });

  test('a publish is lost if its node is cut off and cannot hear of the new queue (K-32)', () => {
    const result = simulateResult(`${three}chaos:
  - { at: 2s, partition: [[rabbit3], [rabbit1, rabbit2]], for: 40s }
  - { at: 20s, ${declare} }
  - { at: 30s, ${publish} }
settle: 5s
`);
    expect(result.causes).toMatchObject([{ hazard: 'HAZ4-4', rule: 'K-32', confirmed: 1 }]);
  });

  test('a publish to a queue that never existed is not blamed on a slow node', () => {
    const result = simulateResult(`${three}chaos: [{ at: 5s, ${publish} }]\nsettle: 1s\n`);
    expect(result.causes).toMatchObject([{ hazard: 'HAZ-1', rule: 'BRK-10' }]);
  });
});

describe('K-19: a rescued node whose old peers are started with their data', () => {
  const run = (chaos: string) =>
    simulateResult(`${three}${queue}${shop('rabbit1', '1s')}chaos:
  - { at: 5s, kill: [rabbit1, rabbit2, rabbit3] }
  - { at: 7s, start: rabbit1 }
  - { at: 15s, rabbitmqctl: force_standalone_khepri_boot, on: rabbit1 }
  - { at: 20s, amqp: { queue.declare: { queue: new, durable: true } }, via: rabbit1 }
  - { at: 21s, amqp: { basic.publish: { routing_key: new } }, via: rabbit1 }
  - { at: 30s, start: [rabbit2, rabbit3] }
${chaos}settle: 20s
`);

  test('a rescued node keeps its queues to itself when its old peers start with their data', () => {
    const cause = { hazard: 'HAZ4-15', rule: 'K-19', outcome: 'stuck', confirmed: 21 };
    expect(run('').causes).toMatchObject([cause]);
  });

  test('a rescued node erases its own new queues at its next boot', () => {
    const restart = '  - { at: 50s, kill: rabbit1 }\n  - { at: 52s, start: rabbit1 }\n';
    const cause = { hazard: 'HAZ4-15', rule: 'K-19', outcome: 'lost', confirmed: 1 };
    expect(run(restart).causes).toMatchObject([cause]);
  });
});

test('the texts of hazards in 4.3 do not mention features that 4.3 does not have', () => {
  // HAZ4-20 and the hazards of upgrades describe what a cluster inherits from an older version.
  const said = hazards
    .flatMap(({ id }) => findVersionHazard('4.3', id) ?? [])
    .filter(({ id }) => id !== 'HAZ4-20' && !id.startsWith('U-'));
  const stale = said.filter(({ conditions, outcome, preventedBy }) =>
    /mirror|pause_minority|autoheal|`ha-|synchronis/.test([conditions, outcome, preventedBy].join(' ')),
  );
  expect(stale.map(({ id }) => id)).toEqual([]);
  expect(findVersionHazard('3.10', 'HAZ-8')?.preventedBy).toContain('pause_minority');
});
