/** Promise: a wait lasts as long as a client waited, and has no cause that the records do not tie to it. */
import { expect, test } from 'vitest';
import { listLongestWaits } from '../../../../sim/analysis/result/waits.ts';
import { simulateResult } from '../../../language/one-run.ts';
import { summariseWaitCauses } from '../../summarise-wait-causes.ts';
import { findMainCause } from '../../../../sim/analysis/diagnosis/main-cause.ts';

test.each([1, 2])(
  '%i publishers do not wait for the confirms of a channel that the broker closed',
  (count) => {
    const { scorecard } = simulateResult(`rabbitmq: "3.10"
nodes: [oak, ash]
queues: [{ name: orders, declare_on: ash }]
workloads:
  - { name: till, count: ${count}, publish: { routing_key: orders, declare: { durable: true }, via: oak, rate: 1/s, stop: 40s, confirms: true } }
chaos: [{ at: 5s, rabbitmqctl: stop_app, on: ash }, { at: 20s, rabbitmqctl: start_app, on: ash }]
settle: 5m`);
    expect(scorecard.outage).toEqual({ seconds: expect.closeTo(16, -1), end: 'recovered' });
  },
);

test.each([
  ['40m', 'stalled'],
  ['25m', 'draining'],
])('work of %s beside the default consumer_timeout leaves a %s backlog', (time, reason) => {
  const { work } = simulateResult(`rabbitmq: "3.13"
nodes: [oak]
queues: [{ name: orders, backlog: 9 }]
workloads: [{ name: packer, consume: { queue: orders, prefetch: 1, processing_time: ${time} } }]
settle: 90m`);
  expect(work.groups.filter(({ state }) => state === 'waiting')).toMatchObject([{ reason }]);
  expect(work.time_to_drain > 0).toBe(reason === 'draining');
});

const runWithBacklog = (processingTime: string) =>
  simulateResult(`nodes: [oak]
queues: [{ name: orders, backlog: 400 }]
workloads:
  - { name: till, publish: { routing_key: orders, rate: 1/s, confirms: true } }
  - { name: packer, consume: { queue: orders, prefetch: 1, processing_time: ${processingTime} } }
settle: 60s`);

test('a starting backlog is no traffic', () => {
  expect(runWithBacklog('2s').answer.sentence).toContain('(1/s published, 0.5/s processed)');
  expect(runWithBacklog('500ms').work.time_to_drain).toBeCloseTo(340, -2);
});

test('an error queue that nobody needs at the time is not blamed', () => {
  const { answer } = simulateResult(`rabbitmq: "4.1"
nodes: [oak, ash, elm]
queues: [{ name: orders, type: quorum }, { name: bills, type: quorum }]
workloads:
  - { name: till, publish: { routing_key: orders, via: ash, rate: 20/s, stop: 12s, confirms: true } }
  - { name: clerk, service: { queue: orders, via: [oak, ash], prefetch: 20, concurrency: 20, processing_time: 150ms, error_queue: failed, publish: { routing_key: bills } } }
  - { name: books, consume: { queue: bills, via: elm } }
chaos: [{ at: 1s, dependency_down: clerk, for: 500ms }, { at: 6s, kill: oak, for: 10s }]`);
  expect(findMainCause(answer, 'outage')).toMatchObject({ actor: 'clerk' });
});

test('a node has not founded a cluster because another one failed to join it', () => {
  const result = simulateResult(`rabbitmq: "4.1"
nodes: { oak: { cookie: one }, ash: { cookie: two, clustered: false } }
queues: [{ name: orders, declare_on: oak }]
workloads: [{ name: till, publish: { routing_key: orders, via: ash, start: 15s, messages: 3, confirms: true } }]
chaos:
  - { at: 1s, rabbitmqctl: stop_app, on: ash }
  - { at: 4s, rabbitmqctl: join_cluster rabbit@oak, on: ash }
  - { at: 9s, rabbitmqctl: start_app, on: ash }`);
  const { answer } = result;
  const waitCauses = summariseWaitCauses(result);
  expect(waitCauses).toEqual([]);
  expect(answer.why).toContain('ash never joined');
});

test('an outbox owes every turn, also the one at its start', () => {
  const { work } = simulateResult(`nodes: [oak]
queues: [{ name: orders }]
workloads: [{ name: till, publish: { routing_key: orders, rate: 1/s, stop: 9s, confirms: true, buffer: outbox, reconnect: never } }]
chaos: [{ at: 3500ms, kill: oak, for: 1s }]`);
  expect(work).toMatchObject({ total: 9, refused: 5 });
});

test.each([
  ['orders', 'recovered'],
  ['spare', 'never'],
])('with queue "spare" down for good, the outage of a consumer of "%s" ends as %s', (queue, end) => {
  const { scorecard } = simulateResult(`nodes: [oak, ash, elm]
queues: [{ name: orders, declare_on: oak }, { name: spare, declare_on: ash }]
workloads:
  - { name: till, publish: { routing_key: orders, via: oak, rate: 1/s, stop: 5s } }
  - { name: packer, consume: { queue: ${queue}, via: oak } }
chaos: [{ at: 2s, kill: ash }]`);
  expect(scorecard).toMatchObject({ ends: ['queue_down'], outage: { end } });
});

test.each([
  ['stays', 4, '', ''],
  ['stops', 0, 'stop: 6s', ''],
  ['is replaced', 0, '', '{ at: 3s, amqp: { queue.bind: { queue: next, exchange: amq.fanout } } },'],
])('an unbound subscriber that %s loses %i messages', (_, lost, keys, step) => {
  const { scorecard } = simulateResult(`nodes: [oak]
queues: [{ name: orders }, { name: bills }, { name: next }]
bindings: [{ source: amq.fanout, destination: orders }, { source: amq.fanout, destination: bills }]
workloads:
  - { name: till, publish: { exchange: amq.fanout, rate: 1/s, stop: 10s, confirms: true } }
  - { name: packer, consume: { queue: orders } }
  - { name: books, consume: { queue: bills, ${keys} } }
chaos: [${step} { at: 5500ms, amqp: { queue.unbind: { queue: bills, exchange: amq.fanout } } }]`);
  expect(scorecard.lost).toBe(lost);
});

test('a run goes on while a channel slowly nacks its way through an outbox', () => {
  const { messages, answer } = simulateResult(`rabbitmq: "3.10"
seed: 10
nodes: [ mq1, mq2, mq3 ]
cluster_partition_handling: autoheal
net_ticktime: 10s
exchanges:
  - { name: events, type: fanout }
queues:
  - { name: orders, type: classic, declare_on: mq1 }
  - { name: audit, type: quorum, declare_on: mq1 }
bindings:
  - { source: events, destination: orders }
  - { source: events, destination: audit }
policies:
  - { name: orders, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic } }
workloads:
  - { name: shop, publish: { exchange: events, via: [ mq2, mq3, mq1 ], heartbeat: 10s, rate: 1/s, stop: 60s, confirms: true, buffer: outbox } }
  - { name: shipper, consume: { queue: orders, via: mq1, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20, channels: 10 } }
  - { name: auditor, consume: { queue: audit, via: [ mq3, mq1, mq2 ], heartbeat: 10s, ack: manual, prefetch: 20, processing_time: 2s, concurrency: 20, resubscribe: true } }
chaos:
  - { at: 9s, partition: [ mq1 ] }
  - { at: 20s, kill_handler: shop }
  - { at: 32s, kill: [ mq1 ], for: 8s }`);
  expect(messages).toMatchObject({ published: 60, confirmed: 9, nacked: 51 });
  expect(findMainCause(answer, 'refused')!.faults).toMatchObject([{ time: 9 }]);
});

test('only the instance whose new subscription hangs has not recovered', () => {
  const { clients } = simulateResult(`rabbitmq: "4.1"
nodes: [mq1, mq2, mq3]
queues: [{ name: orders, type: quorum, declare_on: mq1 }]
workloads: [{ name: packer, count: 3, consume: { queue: orders, via: "mq{n}" } }]
chaos: [{ at: 2s, partition: [mq3] }, { at: 3s, kill_handler: packer.3 }]
settle: 20s`);
  expect(clients).toEqual({ 'packer.1': 'working', 'packer.2': 'working', 'packer.3': 'not_recovered' });
});

test('the longest wait of competing consumers names their queue', () => {
  const result = simulateResult(`nodes: [oak]
queues: [{ name: jobs }]
workloads:
  - { name: site, publish: { routing_key: jobs, rate: 2/s, stop: 10s } }
  - { name: north, consume: { queue: jobs } }
  - { name: south, consume: { queue: jobs } }
chaos: [{ at: 2s, freeze: oak, for: 5s }]`);
  expect(listLongestWaits(result).at(-1)).toMatchObject({
    queue: 'jobs',
    clients: ['north', 'south'],
  });
});

test('a reader that starts over on a quiet stream has not waited for what the stream lost long before', () => {
  const { scorecard } = simulateResult(`rabbitmq: "4.2"
nodes: [oak, elm, ash]
queues: [{ name: feed, type: stream, declare_on: oak }]
workloads:
  - { name: site, publish: { routing_key: feed, via: elm, rate: 2/s, stop: 12s } }
  - { name: index, consume: { queue: feed, via: ash, prefetch: 50, arguments: { x-stream-offset: first } } }
chaos: [{ at: 2s, kill: oak }, { at: 40s, restart_client: index }]`);
  expect(scorecard.lost).toBeGreaterThan(0);
  expect(scorecard.outage.seconds).toBeLessThan(10);
});
