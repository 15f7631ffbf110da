// Promise: a figure gets the cause of its own clients, in the state that they were in, and hides no subscriber.
import { describe, expect, test } from 'vitest';
import { listMainCauses } from '../../../../bench/checker/main-causes.ts';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import type { ScorecardColumn } from '../../../../sim/analysis/result/scorecard-columns.ts';
import { explainDeliveryCounts } from '../../../../sim/output/words/delivery-counts.ts';
import { loadText, simulate } from '../../../simulation.ts';
import { findMainCause } from '../../../../sim/analysis/diagnosis/main-cause.ts';

const run = (text: string): RunResult =>
  simulate(loadText('case.yaml', `name: case\nrabbitmq: "3.10"${text}`)[0]!).result;
const findCause = ({ answer }: RunResult, name: ScorecardColumn) => findMainCause(answer, name)!;

test.each([
  ['25s', false],
  ['25s', true],
  ['9s', true],
])(
  'a publisher without a connection is not held up by its queue (until %s, confirms: %s)',
  (until, confirms) => {
    const result = run(`
nodes: [mq1, mq2]
queues: [{ name: jobs, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq1, rate: 2/s, stop: 30s, confirms: ${confirms} } }
chaos: [{ at: 5s, rabbitmqctl: stop, on: mq1 }, { at: ${until}, start: mq1 }]`);
    expect(findCause(result, 'refused').text).toMatch(/^Client "web"/);
  },
);

test('a leader that no publisher reaches does not wait for its mirrors', () => {
  const result = run(`
nodes: [mq1, mq2]
policies: [{ name: ha, pattern: ".*", definition: { ha-mode: all } }]
queues: [{ name: jobs, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq2, rate: 2/s, stop: 25s } }
  - { name: worker, consume: { queue: jobs, via: mq1 } }
chaos: [{ at: 5s, cut: [mq1, mq2], for: 15s }]`);
  expect(findCause(result, 'outage').text).toContain('mq2, to which "web" was connected');
});

test('a node whose boot has failed is no longer waiting', () => {
  const result = run(`
nodes: [mq1, mq2]
chaos:
  - { at: 1s, rabbitmqctl: stop, on: mq1 }
  - { at: 5s, rabbitmqctl: stop, on: mq2 }
  - { at: 10s, start: mq1 }`);
  expect(findCause(result, 'ends').text).toMatch(/^mq1 gave up waiting for Mnesia tables .* failed to boot/);
});

describe('messages that bypass an unavailable queue of a fanout exchange', () => {
  const runFanOut = (chaos: string, republishes = false): RunResult =>
    run(`
nodes: [mq1, mq2]
net_ticktime: 4s
exchanges: [{ name: sales, type: fanout }]
queues: [{ name: bills, declare_on: mq1 }, { name: parcels, declare_on: mq2 }]
bindings: [{ source: sales, destination: bills }, { source: sales, destination: parcels }]
workloads:
  - { name: till, publish: { exchange: sales, via: mq2, rate: 2/s, stop: 30s, confirms: true, republish_unconfirmed: ${republishes} } }
  - { name: biller, consume: { queue: bills, via: mq1 } }
  - { name: packer, consume: { queue: parcels, via: mq2 } }
chaos: [${chaos}]`);

  test.each(['kill: mq1', 'kill: mq1, for: 15s', 'cut: [mq1, mq2]'])('are lost after %s', (fault) => {
    const result = runFanOut(`{ at: 5200ms, ${fault} }`);
    expect(result.work.by_consumer['biller']!.total).toBe(result.messages.published);
    expect(findCause(result, 'lost')).toMatchObject({
      text: 'Queue "bills" was unavailable, so the broker routed new messages without it.',
      faults: [{ time: 5.2 }],
    });
    expect(explainDeliveryCounts(result)).toContain('not every subscriber processed them');
  });

  test('are not said to be lost by their nack if they were republished', () => {
    const result = runFanOut('{ at: 25s, power_off: mq1 }', true);
    expect(findCause(result, 'lost').text).toMatch(/were republished, routed without it, and confirmed\.$/);
  });
});

describe('a fault that changes nothing', () => {
  const runWith = (policy: string, steps: string): RunResult =>
    run(`
nodes: [mq1, mq2, mq3]
net_ticktime: 5s
policies: [${policy}]
queues: [{ name: jobs, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq1, rate: 2/s, stop: 70s, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: mq2 } }
chaos: [${steps}]`);
  const listFaults = (result: RunResult) => findCause(result, 'outage').faults.map(({ text }) => text);

  test('is not blamed for completing a minority', () => {
    const result = runWith('', '{ at: 5s, partition: [mq1], for: 55s }, { at: 5300ms, power_off: mq3 }');
    expect(listFaults(result)).toEqual(['A network partition isolated mq1 for 55 s.']);
  });

  test('is not counted as a repetition', () => {
    const mirrors = '{ name: ha, pattern: ".*", definition: { ha-mode: all } }';
    const result = runWith(mirrors, '{ at: 5s, power_off: mq3 }, { at: 5300ms, power_off: mq3 }');
    expect(listFaults(result)).toEqual(['mq3 lost power.']);
  });
});

test('a consumer that is busy with its other queues has no outage to blame on a silent node', () => {
  const result = run(`
nodes: [mq1, mq2, mq3]
queues: [{ name: a, declare_on: mq1 }, { name: b, declare_on: mq1 }, { name: c, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: [a, b, c], via: mq1, rate: 100/s, messages: 90, start: 1s } }
  - { name: worker, consume: { queue: [a, b, c], via: mq2, prefetch: 10, processing_time: 1s } }
chaos: [{ at: 1s, power_off: mq3 }]`);
  expect(result.work.processed_once).toBe(90);
  expect(listMainCauses(result)).toEqual([]);
});

test('a client does not stay connected to a node that has paused', () => {
  const { answer } = run(`
nodes: [mq1, mq2, mq3]
cluster_partition_handling: pause_minority
policies: [{ name: ha, pattern: ".*", definition: { ha-mode: all } }]
queues: [{ name: jobs, declare_on: mq1 }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq3, rate: 2/s, stop: 3m, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: mq1 } }
chaos: [{ at: 30s, partition: [mq1], for: 120s }]`);
  expect(answer.why).toContain('Client "worker" could not connect to mq1');
  expect(answer.why).not.toContain('stayed connected');
});

test('a client whose hosts are all in a cluster that is down knew no other', () => {
  const result = run(`
nodes: { old1: { cluster: old }, old2: { cluster: old }, new1: { cluster: new } }
queues: [{ name: jobs, cluster: old }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: [old1, old2], rate: 2/s, stop: 40s } }
chaos: [{ at: 5s, kill: [old1, old2], for: 25s }]`);
  expect(findCause(result, 'refused').text).toContain('It knew no host outside cluster "old"');
});
