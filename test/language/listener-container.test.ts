// How Spring's listener container restarts its consumer, and what it does about missing queues (CLI-11).
import { expect, test } from 'vitest';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { listTimes, simulateResult } from './one-run.ts';

const DELETE = '{ at: 10s, amqp: { queue.delete: { queue: jobs } } }';
const declareAt = (time: string): string =>
  `{ at: ${time}, amqp: { queue.declare: { queue: jobs, durable: true } } }`;

function run(consumer: string, chaos: string, publisher = 'routing_key: mail, stop: 40s'): RunResult {
  return simulateResult(`rabbitmq: "4.2"
nodes: [mq]
queues: [{ name: jobs }, { name: mail }]
workloads:
  - { name: app, publish: { rate: 2/s, confirms: true, ${publisher} } }
  - { name: worker, consume: { ${consumer} } }
chaos: [${chaos}]
`);
}

const listStarts = (result: RunResult): readonly number[] =>
  listTimes(result, 'connection_opened', { workload: 'worker' });

test.each([
  ['client: spring', 0, 1],
  ['client: spring-3', 0, 1],
  ['client: spring-boot', 0, 1],
  ['client: spring-cloud-stream', 0, 1],
  ['client: spring-boot, settings: { listener.simple.receive-timeout: 3s }', 2, 3],
  ['client: spring-boot, settings: { listener.type: direct }', 5, 5],
  ['client: spring, reconnect: 8s', 8, 8],
])('a consumer with %s is back %i to %i s after a reset', (client, least, most) => {
  const [, back] = listStarts(run(`queue: mail, ${client}`, '{ at: 10.2s, reset_client: worker }'));
  expect(back! - 10.2).toBeGreaterThanOrEqual(least);
  expect(back! - 10.2).toBeLessThan(most + 0.1);
});

test('a restart that fails is repeated after the recovery interval', () => {
  const [, back] = listStarts(run('queue: mail, client: spring', '{ at: 10.2s, kill: mq, for: 1s }'));
  expect((back! - 11) % 5).toBeCloseTo(0, 1);
  expect(back).toBeGreaterThan(15);
});

test('a killed process does not restart like a consumer', () => {
  const [, back] = listStarts(run('queue: mail, client: spring', '{ at: 10.2s, kill_client: worker }'));
  expect(back).toBeCloseTo(15.2, 1);
});

const LATE_JOBS = 'routing_key: jobs, start: 30s, stop: 35s';

test.each([
  ['24s', 0],
  ['27s', 9],
])('if its only queue is back at %s, %i messages are stuck', (time, stuck) => {
  const result = run('queue: jobs, client: spring', `${DELETE}, ${declareAt(time)}`, LATE_JOBS);
  expect(result.scorecard.stuck).toBe(stuck);
});

const CONTAINERS = [
  'client: spring',
  'client: spring-boot, settings: { listener.simple.missing-queues-fatal: false }',
  'client: spring-boot, settings: { listener.simple.concurrency: 2 }',
];

test.each(CONTAINERS.flatMap((client) => ['[jobs, mail]', '[mail, jobs]'].map((queues) => [client, queues])))(
  'a container with %s goes on after 15 s without one of %s',
  (client, queues) => {
    const { scorecard } = run(`queue: ${queues}, ${client}`, DELETE);
    expect(scorecard).toMatchObject({ stuck: 0, not_recovered: 0 });
    expect(scorecard.outage.seconds).toBeGreaterThan(15);
    expect(scorecard.outage.seconds).toBeLessThan(17);
  },
);

test.each(CONTAINERS)('a container with %s finds the queue a minute later', (client) => {
  const { scorecard, availability } = run(
    `queue: [jobs, mail], ${client}`,
    `${DELETE}, ${declareAt('28s')}`,
    LATE_JOBS,
  );
  expect(scorecard.stuck).toBe(0);
  expect(availability.end_to_end_latency_max).toBeCloseTo(56, -0.5);
});

test('a container stops if none of its queues exists', () => {
  const chaos = `${DELETE}, ${DELETE.replace('jobs', 'mail')}, ${declareAt('28s')}`;
  expect(run('queue: [jobs, mail], client: spring', chaos, LATE_JOBS).scorecard.stuck).toBe(9);
});
