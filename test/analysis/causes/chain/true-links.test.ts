// Promise: each line of "Why" is true of the run, and the chain begins with every fault that the impact needed.
import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import type { ScorecardColumn } from '../../../../sim/analysis/result/scorecard-columns.ts';
import { compileHandler } from '../../../../sim/scenario/files/compile-handler.ts';
import { loadText, simulate } from '../../../simulation.ts';
import { findMainCause } from '../../../../sim/analysis/diagnosis/main-cause.ts';

const run = (text: string): RunResult => simulate(loadText('case.yaml', `name: case${text}`)[0]!).result;
const listLinks = ({ answer }: RunResult) => answer.chain!.links.filter(({ key }) => key);
const listKinds = (result: RunResult) => listLinks(result).map(({ kind }) => kind);
const listFaultTimes = (result: RunResult) => listLinks(result).flatMap(({ fault }) => fault?.time ?? []);
const findCause = ({ answer }: RunResult, name: ScorecardColumn) => findMainCause(answer, name)!;

test('messages that a publisher could not send have the cause of that period, not of the whole stall', () => {
  const result = run(`
rabbitmq: "3.10"
nodes: [oak, elm, ash]
net_ticktime: 20s
cluster_partition_handling: pause_minority
queues: [{ name: jobs }]
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: [oak, elm, ash], rate: 4/s, stop: 55s, confirms: true } }
chaos: [{ at: 5s, partition: [[oak], [elm], [ash]], for: 42s }]`);
  expect(findCause(result, 'refused')).toMatchObject({
    kind: 'wait_server',
    text: expect.stringContaining('all of them had paused'),
  });
});

describe('a quorum queue in a partition of five nodes', () => {
  const split = (members: string): RunResult =>
    run(`
rabbitmq: "3.13"
nodes: [east1, east2, east3, west1, west2]
net_ticktime: 8s
cluster_partition_handling: pause_minority
queues: [{ name: jobs, type: quorum, members: [${members}] }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: east2, rate: 1/s, stop: 50s, confirms: true } }
chaos: [{ at: 5s, partition: [[east1, east2, east3], [west1, west2]], for: 40s }]`);

  test('stalls because of where its members are, although its leader keeps a quorum', () => {
    const result = split('west1, west2, east1');
    const link = listLinks(result).find(({ role }) => role === 'impact')!;
    expect(link).toMatchObject({ kind: 'found_lostQuorum', settings: [{ key: 'members' }] });
    expect(result.answer.why).not.toContain('without a quorum');
  });

  test('does not blame its members if most of them are on the side of the clients', () => {
    expect(split('west1, east1, east3').answer.why).not.toContain('other side');
  });
});

test('a step to an older version is a downgrade, and the step before it an upgrade', () => {
  const { answer } = run(`
rabbitmq: "3.12"
nodes: [oak]
chaos:
  - { at: 30s, upgrade: [oak], to: "3.12", give_up: 10s }
  - { at: 1s, upgrade: [oak], to: "3.13" }`);
  expect(answer.why).toContain('oak was downgraded to 3.12');
  expect(answer.why).not.toContain('downgraded to 3.13');
});

describe('a mirrored queue whose nodes go down one after the other', () => {
  const stop = (steps: string): RunResult =>
    run(`
rabbitmq: "3.10"
nodes: [oak, elm]
queues: [{ name: jobs, declare_on: oak }]
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads: [{ name: shop, publish: { routing_key: jobs, via: [oak, elm], rate: 1/s, stop: 60s, confirms: true } }]
chaos: [${steps}, { at: 20s, rabbitmqctl: stop, on: oak }, { at: 30s, start: elm }]`);

  test('names the fault that took its mirror, and the node that a boot waits for', () => {
    const result = stop('{ at: 10s, kill: elm }');
    expect(listFaultTimes(result)).toEqual([10, 20]);
    expect(findCause(result, 'ends').text).toContain('from oak, which may have newer data');
  });

  test('names the fault that took its leader if the mirror starts first', () => {
    expect(listFaultTimes(stop('{ at: 10s, power_off: elm }'))).toEqual([10, 20]);
  });
});

describe('a handler that leaves messages unacknowledged', () => {
  const handle = (condition: string): RunResult => {
    const text = `name: case
rabbitmq: "3.13"
nodes: [oak, elm, ash]
queues: [{ name: jobs, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: elm, rate: 10/s, stop: 30s, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: [oak, elm], prefetch: 3, handler: job.ts } }
chaos: [{ at: 5s, kill: oak, for: 5s }]`;
    const code = `export default ({ redelivered }) => (${condition} ? { settle: 'none' } : { durationMs: 200 });`;
    return simulate(
      loadText('case.yaml', text, { handlers: { 'job.ts': compileHandler('job.ts', code) } })[0]!,
    ).result;
  };

  test('is traced to the fault that redelivered them, and is not said to have failed', () => {
    const result = handle('redelivered');
    expect(listKinds(result)).toEqual(['fault_began', 'redelivery_ignored', 'wait_prefetch']);
    expect(result.answer.why).not.toContain('fail');
  });

  test('needs no fault if it ignores first deliveries too', () => {
    expect(listFaultTimes(handle('true'))).toEqual([]);
  });
});

test('a message that a mirror lost and got back has the cause of the messages around it', () => {
  const { causes } = run(`
rabbitmq: "3.10"
nodes: [ a, b, c, d ]
net_ticktime: 8s
cluster_partition_handling: ignore
policies:
  - { name: ha, pattern: ^q, definition: { ha-mode: all, ha-sync-mode: automatic, ha-promote-on-shutdown: always } }
queues:
  - { name: q0, durable: true, declare_on: c, arguments: { x-queue-type: classic, x-message-ttl: 17824 } }
  - { name: q1, durable: true, declare_on: a, arguments: { x-queue-type: classic, x-single-active-consumer: true } }
  - { name: dead, durable: true, declare_on: b }
workloads:
  - { name: p0, publish: { routing_key: q0, via: [ a ], rate: 7/s, start: 5s, stop: 46s, persistent: true, confirms: true } }
  - { name: c0, consume: { queue: q0, via: d, prefetch: 24, processing_time: 14ms, start: 12s } }
  - { name: p1, publish: { routing_key: q1, via: d, rate: 49/s, start: 0s, stop: 48s, persistent: true, confirms: false } }
  - { name: c1, consume: { queue: q1, via: [ a, b ], prefetch: 25, processing_time: 54ms, start: 12s } }
  - { name: p2, publish: { routing_key: dead, via: a, rate: 11/s, start: 0s, stop: 24s, persistent: false, confirms: true } }
  - { name: c2, consume: { queue: dead, via: [ b, c, d ], prefetch: 19, processing_time: 5ms, start: 20s } }
chaos:
  - { at: 12.1s, freeze: d, for: 15s }
  - { at: 27.7s, kill: c }
  - { at: 45s, start: c }
settle: 20s`);
  expect(causes.map(({ hazard }) => hazard)).toEqual(['HAZ-3']);
});
