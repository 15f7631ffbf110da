// Promise: a publisher's buffer keeps what it can, and each message that it drops has a fate and a cause (CLI-28).
import { expect, test } from 'vitest';
import { countJobOutcomes } from '../../sim/analysis/result/job-outcomes.ts';
import { loadText, simulate } from '../simulation.ts';

const AMQP = 'routing_key: jobs, confirms: true';
/** Lasts beyond the publisher's `stop`. Of its 20 messages, 15 are due meanwhile. */
const OUTAGE = '{ at: 2250ms, kill: rabbit1, for: 20s }';

function run(keys: string, chaos = OUTAGE, { pace = 'rate: 2/s, stop: 9900ms', more = '' } = {}) {
  const text = `name: buffer
rabbitmq: "4.2"
nodes: [rabbit1]
queues: [{ name: jobs, arguments: { x-queue-type: quorum } }]
bindings: [{ source: amq.topic, destination: jobs, routing_key: jobs }]
workloads:
  - { name: shop, publish: { ${keys}, ${pace} } }
  - { name: worker, consume: { queue: jobs } }
chaos: [${chaos}]
${more}`;
  const { result } = simulate(loadText('buffer.yaml', text)[0]!);
  return {
    result,
    processed: result.messages.delivered_unique,
    unsent: countJobOutcomes(result)['never sent'],
  };
}

test('without a buffer, a blocked publisher catches up, unless it stops first', () => {
  const block = (seconds: number) =>
    run(`${AMQP}, max_in_flight: 1`, `{ at: 1s, fill_disk: rabbit1, for: ${seconds}s }`, {
      pace: 'rate: 2/s, stop: 59900ms',
    });
  expect(block(30)).toMatchObject({ processed: 119, unsent: 0 });
  const { processed, unsent } = block(90);
  expect(unsent).toBeGreaterThan(90);
  // What it still owes is derived from its rate, and is one short.
  expect(processed + unsent).toBe(118);
});

test.each([
  AMQP,
  `${AMQP}, client: spring`,
  'routing_key: jobs, transaction: 3',
  'protocol: mqtt, topic: jobs',
  'protocol: stomp, destination: /amq/queue/jobs, receipts: true',
  'protocol: amqp10, address: /queues/jobs',
])('an outbox drains after the publisher has stopped: %s', (keys) => {
  expect(run(`${keys}, buffer: outbox`)).toMatchObject({ processed: 20, unsent: 0 });
});

test('a full buffer drops new messages', () => {
  const { result, ...counts } = run(`${AMQP}, buffer: 4`);
  expect(counts).toEqual({ processed: 9, unsent: 11 });
  expect(JSON.stringify(result.answer)).toContain('was full');
});

test('messages that are kept for republishing take room', () => {
  const freeze = '{ at: 2250ms, freeze: rabbit1, for: 10s }';
  expect(run(`${AMQP}, buffer: 4`, freeze).unsent).toBe(0);
  expect(run(`${AMQP}, buffer: 4, republish_unconfirmed: true`, freeze).unsent).toBe(11);
});

test.each(['kill_client', 'restart_client'])('only an outbox survives %s', (verb) => {
  const chaos = `${OUTAGE}, { at: 12s, ${verb}: shop }`;
  const { result, ...counts } = run(`${AMQP}, buffer: 100`, chaos);
  expect({ ...counts, lost: result.scorecard.lost }).toEqual({ processed: 5, unsent: 0, lost: 15 });
  expect(JSON.stringify(result.answer)).toContain('lost with its process');
  expect(run(`${AMQP}, buffer: outbox`, chaos)).toMatchObject({ processed: 20, unsent: 0 });
});

test('an outbox keeps unconfirmed messages through a crash, but gets none while the process is down', () => {
  const chaos = '{ at: 2250ms, power_off: rabbit1, for: 20s }, { at: 5250ms, kill_client: shop }';
  expect(run(`${AMQP}, buffer: outbox, supervisor: { delay: 2s }`, chaos)).toMatchObject({
    processed: 16,
    unsent: 4,
  });
});

test.each([
  ['outbox', false],
  ['20', true],
])('fast-forward fills buffer: %s during an alarm as an exact run does', (buffer, overflows) => {
  const keys = `${AMQP}, max_in_flight: 1, buffer: ${buffer}`;
  const alarm = `{ at: 5s, rabbitmqctl: set_vm_memory_high_watermark 0, on: rabbit1 },
    { at: 6m, rabbitmqctl: set_vm_memory_high_watermark 0.6, on: rabbit1 }`;
  const pace = 'rate: 1/s, stop: 299500ms';
  const { processed, unsent } = run(keys, alarm, { pace });
  expect(unsent > 0).toBe(overflows);
  expect(run(keys, alarm, { pace, more: 'fast_forward: true' })).toMatchObject({ processed, unsent });
});

test.each([
  ['routing_key: jobs, buffer: outbox', /requires confirms/],
  ['protocol: mqtt, topic: jobs, qos: 0, buffer: outbox', /requires qos: 1/],
  ['routing_key: jobs, buffer: 10', /requires rate/],
])('%s is refused', (keys, message) => {
  expect(() => run(keys, OUTAGE, { pace: 'messages: 5' })).toThrow(message);
});
