/** Promise: a wait lasts as long as a client waited, and has no cause that the records do not tie to it. */
import { expect, test } from 'vitest';
import { simulateResult } from '../../../../language/one-run.ts';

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
  expect(runWithBacklog('2s').answer.effects![0]!.sentence).toContain('(1/s published, 0.5/s processed)');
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
  expect(answer.columns!.find(({ column }) => column === 'outage')!.cause).toMatchObject({ actor: 'clerk' });
});

test('a node has not founded a cluster because another one failed to join it', () => {
  const { standstills: stalls, answer } = simulateResult(`rabbitmq: "4.1"
nodes: { oak: { cookie: one }, ash: { cookie: two, clustered: false } }
queues: [{ name: orders, declare_on: oak }]
workloads: [{ name: till, publish: { routing_key: orders, via: ash, start: 15s, messages: 3, confirms: true } }]
chaos:
  - { at: 1s, rabbitmqctl: stop_app, on: ash }
  - { at: 4s, rabbitmqctl: join_cluster rabbit@oak, on: ash }
  - { at: 9s, rabbitmqctl: start_app, on: ash }`);
  expect(stalls).toEqual([]);
  expect(answer.why).toContain('ash never joined');
});
