// Promise: work that exists nowhere is lost, even if a client was told, and work that never ends is stuck.
import { expect, test } from 'vitest';
import { run } from './run-jobs.ts';

function runService(output: string, service = '', chaos = '[]') {
  return run(`nodes: [mq1]
exchanges: [{ name: events, type: direct }]
queues: [{ name: jobs }, { name: out }, { name: full, arguments: { x-max-length: 0, x-overflow: reject-publish } }]
bindings: [{ source: events, destination: out, routing_key: done }]
workloads:
  - { name: shop, publish: { routing_key: jobs, rate: 1/s, messages: 10, confirms: true } }
  - { name: stage, service: { queue: jobs, publish: { ${output} }, ${service} } }
  - { name: sink, consume: { queue: out } }
chaos: ${chaos}`);
}

const UNBIND =
  '[{ at: 3500ms, amqp: { queue.unbind: { queue: out, exchange: events, routing_key: done } } }]';
const MANDATORY = 'exchange: events, routing_key: done, mandatory: true';

test.each([
  ['returned', MANDATORY, '', UNBIND, 6],
  ['nacked, with automatic acks', 'routing_key: full, confirms: true', 'ack: auto', '[]', 10],
])('an acknowledged input is lost if its output was %s', (_, output, service, chaos, lost) => {
  const { scorecard, answer } = runService(output, service, chaos);
  expect(scorecard).toMatchObject({ lost, refused: 0 });
  expect(answer.why).toContain('Service "stage" acknowledged its inputs');
});

function runKilledPublisher(buffer: string) {
  return run(`nodes: [mq1]
queues: [{ name: jobs }]
workloads:
  - { name: shop, publish: { routing_key: jobs, rate: 1/s, start: 2s, stop: 40s, confirms: true, buffer: ${buffer} } }
  - { name: worker, consume: { queue: jobs } }
chaos: [{ at: 1s, kill: mq1, for: 11s }, { at: 11500ms, kill_client: shop }]`);
}

test.each([
  ['1000', { lost: 10, refused: 0 }],
  ['8', { lost: 8, refused: 2 }],
  ['outbox', { lost: 0, refused: 0 }],
])('a publisher with buffer %s is killed when ten messages are due', (buffer, counts) => {
  expect(runKilledPublisher(buffer).scorecard).toMatchObject(counts);
});

test('buffered messages are lost when their publisher is killed, and for that reason', () => {
  const { work, answer } = runKilledPublisher('1000');
  expect(work.groups).toMatchObject([{ state: 'gone', reason: 'lost_in_buffer', from: 11.5 }]);
  expect(answer.why).toContain('buffered in memory');
});

test.each([
  ['jobs', 3],
  ['[jobs, done]', 0],
])('two services that pass messages back to %s leave %i stuck', (keys, stuck) => {
  const { scorecard } = run(`nodes: [mq1]
queues: [{ name: jobs }, { name: back }, { name: done }]
workloads:
  - { name: shop, publish: { routing_key: jobs, messages: 3, confirms: true } }
  - { name: ping, service: { queue: jobs, processing_time: 500ms, publish: { routing_key: back, confirms: true } } }
  - { name: pong, service: { queue: back, processing_time: 500ms, publish: { routing_key: ${keys}, confirms: true } } }
  - { name: sink, consume: { queue: done } }`);
  expect(scorecard.stuck).toBe(stuck);
});

test('no caveat calls the loss of a removed subscriber uncounted if it is counted', () => {
  const { scorecard, answer } = run(
    `nodes: [mq1, mq2, mq3]
queues: [{ name: jobs, declare_on: mq1 }, { name: mail, declare_on: mq3 }]
bindings: [{ source: amq.fanout, destination: jobs }, { source: amq.fanout, destination: mail }]
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: mq1, rate: 1/s, start: 20s, messages: 5, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: mq1 } }
  - { name: mailer, consume: { queue: mail, via: mq1, start: 15s, declare: { durable: true } } }
chaos: [{ at: 2s, kill: mq3 }, { at: 6s, rabbitmqctl: forget_cluster_node rabbit@mq3, on: mq1 }]`,
    '4.2',
  );
  expect(scorecard.lost).toBe(5);
  expect(answer.caveats).toEqual([]);
});
