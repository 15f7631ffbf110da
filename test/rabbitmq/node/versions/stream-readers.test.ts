// What a stream's consumers and channels hold on to: a segment, a chunk and a writer.
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { selectEvents, simulateResult } from '../../../language/one-run.ts';

interface StreamCase {
  readonly rabbitmq: string;
  readonly limits?: object;
  readonly publish?: object;
  readonly consume?: object;
  readonly chaos?: readonly object[];
}

const SMALL_SEGMENTS = { 'x-stream-max-segment-size-bytes': 100_000 };
const PUBLISH = { routing_key: 'events', via: 'a', start: '2s', messages: 25, body: '10000B' };
const CONSUME = { queue: 'events', via: 'a', prefetch: 1, arguments: { 'x-stream-offset': 'first' } };

const run = ({ rabbitmq, limits, publish = { rate: '10/s', confirms: true }, consume, chaos }: StreamCase) =>
  simulateResult(
    stringify({
      rabbitmq,
      nodes: ['a', 'b', 'c'],
      queues: [{ name: 'events', type: 'stream', declare_on: 'b', arguments: limits }],
      workloads: [
        { name: 'shop', publish: { ...PUBLISH, ...publish } },
        { name: 'audit', consume: { ...CONSUME, ...consume } },
      ],
      chaos,
      settle: '40s',
    }),
  );

test.each(['3.10', '4.2'])(
  'a slow consumer on %s finishes its segment, and skips the next (S4-34)',
  (rabbitmq) => {
    const limits = { ...SMALL_SEGMENTS, 'x-max-length-bytes': 1 };
    expect(run({ rabbitmq, limits, consume: { processing_time: '1s' } }).messages.delivered).toBe(15);
  },
);

test.each([
  { rabbitmq: '3.13', body: '3000B', transaction: 25, crashes: false },
  { rabbitmq: '4.1', body: '20B', messages: 20, transaction: 20, crashes: true },
  { rabbitmq: '4.2', body: '20B', messages: 20, transaction: 20, crashes: false },
  { rabbitmq: '4.2', body: '3000B', transaction: 25, crashes: true },
  { rabbitmq: '4.2', body: '3000B', transaction: 1, crashes: false },
])(
  'a failover on $rabbitmq with chunks of $transaction x $body (S4-35)',
  ({ rabbitmq, crashes, ...publish }) => {
    const consume = { processing_time: '1s', track_offset: true };
    const result = run({ rabbitmq, publish, consume, chaos: [{ at: '10s', kill: 'b' }] });
    expect(selectEvents(result, 'connection_lost')).toHaveLength(Number(crashes));
    expect(result.messages.delivered_unique).toBe(result.messages.published);
  },
);

test.each([
  { rabbitmq: '3.12', restarts: false, delivered: 25 },
  { rabbitmq: '3.12', restarts: true, delivered: 5 },
  { rabbitmq: '3.13', restarts: true, delivered: 25 },
])('a later segment size on $rabbitmq, restart: $restarts (S4-36)', ({ rabbitmq, restarts, delivered }) => {
  const policy = JSON.stringify({ 'max-length-bytes': 1, 'stream-max-segment-size-bytes': 100_000 });
  const chaos = [
    { at: '1s', rabbitmqctl: `set_policy short events '${policy}'` },
    ...(restarts ? [{ at: '4s', kill: 'b' }] : []),
  ];
  const publish = { start: '15s', rate: '10/s', confirms: true };
  expect(run({ rabbitmq, publish, consume: { start: '20s' }, chaos }).messages.delivered).toBe(delivered);
});

test.each([
  { rabbitmq: '3.10', start: '61m', delivered: 25 },
  { rabbitmq: '3.11', start: '59m', delivered: 25 },
  { rabbitmq: '3.11', start: '61m', delivered: 5 },
])(
  'an idle stream on $rabbitmq has $delivered messages after $start (S4-37)',
  ({ rabbitmq, start, delivered }) => {
    const limits = { ...SMALL_SEGMENTS, 'x-max-age': '10m' };
    expect(run({ rabbitmq, limits, consume: { start, stop: '62m' } }).messages.delivered).toBe(delivered);
  },
);

test.each([
  { rabbitmq: '3.10', downFor: '20s', isLost: false },
  { rabbitmq: '3.13', downFor: '20s', isLost: true },
  { rabbitmq: '4.2', downFor: '20s', isLost: true },
  { rabbitmq: '4.2', downFor: '1s', isLost: false },
])(
  'a redeclared stream on $rabbitmq, with a node down for $downFor (S4-38)',
  ({ rabbitmq, downFor, isLost }) => {
    const declaration = { queue: 'events', durable: true, arguments: { 'x-queue-type': 'stream' } };
    const chaos = [
      { at: '1s', kill: 'c', for: downFor },
      { at: '15s', via: 'a', amqp: { 'queue.delete': { queue: 'events' } } },
      { at: '16s', via: 'a', amqp: { 'queue.declare': declaration } },
    ];
    const { causes } = run({ rabbitmq, publish: { rate: '1/s', confirms: true }, chaos });
    expect(causes.some(({ hazard }) => hazard === 'HAZ4-Q-60')).toBe(isLost);
  },
);
