// Streams in a cluster: what publishers, consumers and operators notice when nodes fail, and which requests are
// refused.
import { expect, test } from 'vitest';
import { consumer, elections, publisher, run, type QuorumExperiment } from '../quorum/run.ts';

const stream = (more: object = {}) => ({
  name: 'q',
  declare_on: 'rabbit1',
  arguments: { 'x-queue-type': 'stream', ...more },
});

const onStream = (experiment: QuorumExperiment) =>
  run({ rabbitmq: '4.3', queues: [stream()], ...experiment });

/** A consumer that begins at this offset. */
const from = (offset: string | number, via: string, more: object = {}) =>
  consumer(via, { arguments: { 'x-stream-offset': offset }, ...more });

test('every consumer of a stream reads all messages, and the messages stay (S4-1)', () => {
  const result = onStream({
    workloads: [publisher('rabbit1', { messages: 100 }), from('first', 'rabbit2'), from('first', 'rabbit3')],
  });
  expect(result.messages).toMatchObject({
    confirmed: 100,
    delivered: 200,
    delivered_unique: 100,
    duplicated: 0,
  });
  const unread = onStream({ workloads: [publisher('rabbit1', { messages: 100 })] });
  expect(unread.messages).toMatchObject({ confirmed_lost: 0, unreachable: 0, drained: 0 });
});

test('a stream consumer begins at an offset, or at first, last or next (S4-10)', () => {
  const begun = (offset: string | number) =>
    onStream({
      workloads: [publisher('rabbit1', { messages: 100 }), from(offset, 'rabbit2', { start: '5s' })],
    }).messages.delivered;
  expect([begun('first'), begun(40), begun('next'), begun(1000)]).toEqual([100, 60, 0, 0]);
  // At fifty messages a second, each message is its own chunk.
  expect(begun('last')).toBe(1);
});

test('a stream whose writer is killed goes on within a second, without losses or duplicates (S4-5, S4-12)', () => {
  const result = onStream({
    workloads: [publisher('rabbit2'), from('first', 'rabbit3')],
    chaos: [{ at: '5s', kill: 'rabbit1' }],
  });
  const { published } = result.messages;
  expect(elections(result)).toHaveLength(1);
  expect(result.messages).toMatchObject({ confirmed: published, delivered: published, duplicated: 0 });
  expect(result.availability.longest_without_confirm).toBeLessThan(1);
});

test('a stream whose writer is cut off waits for the net tick, and loses what the old writer stored alone (S4-6, S4-7)', () => {
  const result = onStream({
    workloads: [
      publisher('rabbit1', { confirms: false, stop: '30s' }),
      publisher('rabbit2', { stop: '30s' }),
    ],
    chaos: [{ at: '5s', partition: [['rabbit1'], ['rabbit2', 'rabbit3']], for: '40s' }],
    settle: '20s',
  });
  expect(result.availability.longest_without_confirm).toBeGreaterThan(8);
  expect(result.availability.longest_without_confirm).toBeLessThan(30);
  expect(result.by_workload['to-rabbit1']!.unconfirmed_lost).toBeGreaterThan(1000);
  expect(result.by_workload['to-rabbit2']!).toMatchObject({ confirmed_lost: 0, unconfirmed_lost: 0 });
  expect(result.causes).toContainEqual(expect.objectContaining({ outcome: 'lost', rule: 'S4-7' }));
});

test('a stream without a majority confirms nothing, and its consumers get only committed messages (S4-18)', () => {
  const late = { ...from('first', 'rabbit1', { start: '15s' }), name: 'late' };
  const result = onStream({
    workloads: [
      publisher('rabbit1', { stop: '20s' }),
      // This consumer is slower than the publisher, so it still has messages to read when the other nodes are down.
      from('first', 'rabbit1', { processing_time: '30ms' }),
      late,
    ],
    chaos: [{ at: '5s', kill: ['rabbit2', 'rabbit3'] }],
  });
  const { confirmed } = result.messages;
  expect(confirmed).toBeGreaterThan(190);
  expect(confirmed).toBeLessThan(210);
  expect(result.by_workload['from-rabbit1']!.delivered).toBe(confirmed);
  expect([0, confirmed]).toContain(result.by_workload['late']!.delivered);
});

test('a stream over its size limit drops its oldest segments (S4-15)', () => {
  const result = onStream({
    queues: [stream({ 'x-max-length-bytes': 20_000, 'x-stream-max-segment-size-bytes': 5_000 })],
    workloads: [
      publisher('rabbit1', { body: '1kB', messages: 100 }),
      from('first', 'rabbit2', { start: '5s' }),
    ],
  });
  const { delivered, dropped_by_limit: dropped } = result.messages;
  expect(delivered + dropped).toBe(100);
  // The last segment is kept in addition to the size limit.
  expect(delivered).toBeGreaterThanOrEqual(15);
  expect(delivered).toBeLessThanOrEqual(25);
});

test('a stream refuses each impossible request with its code (S4-9)', () => {
  const closed = (more: object, chaos: object[] = []) =>
    onStream({ workloads: [consumer('rabbit2', more)], chaos })
      .timeline.filter(({ event }) => /^(channel_closed|connection_lost)$/.test(event))
      .map(({ event, code }) => [event, code])[0];
  expect(closed({ prefetch: 0 })).toEqual(['channel_closed', 406]);
  expect(closed({ ack: 'auto' })).toEqual(['connection_lost', 540]);
  const answers = onStream({
    chaos: [
      { at: '2s', amqp: { 'basic.get': { queue: 'q' } }, via: 'rabbit1' },
      { at: '3s', amqp: { 'queue.purge': { queue: 'q' } }, via: 'rabbit1' },
    ],
  }).timeline.flatMap(({ event, code }) => (event === 'amqp_reply' ? [code] : []));
  expect(answers).toEqual([540, 540]);
});

test('messages that a channel sends again to the next writer are stored once (S4-3)', () => {
  const result = onStream({
    links: [{ between: ['rabbit1', 'rabbit2'], latency: '30ms' }],
    workloads: [
      publisher('rabbit2', { rate: '500/s', stop: '8s' }),
      from('first', 'rabbit3', { prefetch: 500 }),
    ],
    chaos: [{ at: '5s', kill: 'rabbit1' }],
  });
  const { published } = result.messages;
  expect(result.messages).toMatchObject({ confirmed: published, delivered: published, duplicated: 0 });
});

test('a stream without a majority soon blocks its publishers, also for other queues (S4-4)', () => {
  const list = { rabbitmqctl: 'list_queues -q --no-table-headers name messages' };
  const { timeline } = onStream({
    queues: [stream(), { name: 'log' }],
    workloads: [publisher('rabbit1', { routing_key: ['q', 'log'], rate: '200/s', stop: '15s' })],
    chaos: [
      { at: '2s', kill: ['rabbit2', 'rabbit3'] },
      { at: '3s', ...list },
      { at: '10s', ...list },
      { at: '14s', ...list },
    ],
  });
  const [soon, later, last] = timeline.flatMap(({ event, output }) => (event === 'operator' ? [output] : []));
  expect(later).not.toBe(soon);
  expect(last).toBe(later);
});

test('a stream consumer on a node that was lost for a moment gets no more messages, a new consumer does (S4-8)', () => {
  const result = onStream({
    workloads: [
      publisher('rabbit1', { stop: '30s' }),
      from('first', 'rabbit3'),
      { ...from('first', 'rabbit3', { start: '20s' }), name: 'new' },
    ],
    chaos: [{ at: '5s', reset: ['rabbit1', 'rabbit3'] }],
  });
  const { 'from-rabbit3': old, new: fresh } = result.by_workload;
  expect(fresh!.delivered).toBe(result.messages.confirmed);
  expect(old!.delivered).toBeGreaterThan(100);
  expect(old!.delivered).toBeLessThan(250);
});

test('a power loss of all nodes loses the messages that a stream confirmed in the last half minute (S4-2)', () => {
  const all = ['rabbit1', 'rabbit2', 'rabbit3'];
  const result = onStream({
    workloads: [
      { ...publisher('rabbit1', { messages: 50 }), name: 'old' },
      { ...publisher('rabbit1', { messages: 50, start: '50s', stop: '55s' }), name: 'young' },
    ],
    chaos: [
      { at: '60s', power_off: all },
      { at: '65s', start: all },
    ],
    settle: '30s',
  });
  const { old, young } = result.by_workload;
  expect(old).toMatchObject({ confirmed: 50, confirmed_lost: 0 });
  expect(young).toMatchObject({ confirmed: 50, confirmed_lost: 50 });
});

test('a stream reports a number of messages that is counted every five seconds (S4-19)', () => {
  const ask = (second: number) => ({
    at: `${second}s`,
    amqp: { 'queue.declare': { queue: 'q', passive: true } },
    via: 'rabbit2',
  });
  const { timeline } = onStream({
    workloads: [publisher('rabbit1', { stop: '20s' })],
    chaos: [6, 7, 8, 9, 10, 11, 12, 13, 14, 15].map(ask),
  });
  const answers = timeline.flatMap(({ event, text }) => (event === 'amqp_reply' ? [text] : []));
  expect(answers).toHaveLength(10);
  expect(new Set(answers).size).toBeGreaterThanOrEqual(2);
  expect(new Set(answers).size).toBeLessThanOrEqual(3);
});

test.for([
  { rabbitmq: '3.10', causes: [{ hazard: 'HAZ-27', rule: 'S4-25' }], delivered: 0 },
  { rabbitmq: '3.12', causes: [], delivered: 10 },
])('messages that are dead-lettered to a stream on $rabbitmq (S4-25)', ({ rabbitmq, causes, delivered }) => {
  const expiring = { 'x-message-ttl': 100, 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'q' };
  const result = run({
    rabbitmq,
    queues: [stream(), { name: 'delay', declare_on: 'rabbit1', arguments: expiring }],
    workloads: [publisher('rabbit1', { routing_key: 'delay', messages: 10 }), from('first', 'rabbit1')],
  });
  expect(result.messages.delivered).toBe(delivered);
  expect(result.causes).toMatchObject(causes);
  expect(result.work.gone).toBe(10 - delivered);
});
