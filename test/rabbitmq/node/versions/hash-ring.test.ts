// Consistent-hash exchanges: the buckets of keys, the ring as bindings change, and the stale bucket of 4.3.
import { describe, expect, test } from 'vitest';
import { chooseBucket } from '../../../../sim/rabbitmq/broker/routing/jump-hash.ts';
import { complaintsAbout, selectEvents, simulateResult } from '../../../language/one-run.ts';

// Computed by Erlang/OTP 25 with `erlang:phash2/1` and the generator `exs1024`, for 2, 10 and 1,000 buckets.
test.each([
  ['', [0, 9, 161]],
  ['k1', [0, 7, 913]],
  ['k2', [1, 5, 431]],
  ['customer-42', [0, 0, 244]],
  ['twelve-bytes', [0, 0, 707]],
  ['orders.europe.west.4711.created', [0, 5, 68]],
  ['größe', [1, 3, 547]],
])('BRK-62: the key %j has the buckets that Erlang computes', (key, buckets) => {
  expect([2, 10, 1000].map((count) => chooseBucket(key, count))).toEqual(buckets);
});

/** With two buckets, k1 goes to the first one and k2 to the second. With ten, they go to buckets 7 and 5. */
describe('BRK-62: the ring', () => {
  const scenario = ({
    weights = ['1', '1'],
    args = '{}',
    publish = 'routing_key: [k1, k2, k2]',
    chaos = '',
  }) => `
nodes: [n]
exchanges: [{ name: x, type: x-consistent-hash, arguments: ${args} }]
queues: [{ name: a }, { name: b }]
bindings:
  - { source: x, destination: a, routing_key: "${weights[0]}" }
  - { source: x, destination: b, routing_key: "${weights[1]}" }
workloads: [{ name: p, publish: { exchange: x, ${publish}, messages: 3, start: 20s, stop: 21s, confirms: true } }]
chaos: [${chaos}]
`;
  const depths = (parts: Parameters<typeof scenario>[0]) => {
    const { queues } = simulateResult(`${scenario(parts)}drain: false\n`);
    return ['a', 'b'].map((name) => queues[name]?.messages_ready);
  };
  const step = (method: string, key: string) =>
    `{ at: 1s, amqp: { queue.${method}: { queue: a, exchange: x, routing_key: "${key}" } } }`;

  test('each key has its queue, and weights move the border', () => {
    expect(depths({})).toEqual([1, 2]);
    expect(depths({ weights: ['6', '4'] })).toEqual([2, 1]);
  });

  test('hash-header hashes that header instead of the routing key', () => {
    const publish = 'routing_key: k1, headers: [{ tenant: k1 }, { tenant: k2 }, { tenant: k2 }]';
    expect(depths({ args: '{ hash-header: tenant }', publish })).toEqual([1, 2]);
  });

  test('an unbind and the deletion of a queue give its share to the others', () => {
    expect(depths({ chaos: step('unbind', '1') })).toEqual([0, 3]);
    expect(depths({ chaos: '{ at: 1s, amqp: { queue.delete: { queue: a } } }' })).toEqual([undefined, 3]);
  });

  test('a second binding to a queue adds no buckets', () => {
    expect(depths({ chaos: step('bind', '100') })).toEqual([1, 2]);
  });

  test('the ring survives a restart', () => {
    expect(depths({ chaos: '{ at: 1s, kill: n }, { at: 2s, start: n }' })).toEqual([1, 2]);
  });

  test('a binding key that is no weight is refused', () => {
    expect(complaintsAbout(scenario({ weights: ['#', '0'] }))).toEqual([
      expect.stringContaining('must be a weight'),
      expect.stringContaining('must be a weight'),
    ]);
    const result = simulateResult(scenario({ chaos: step('bind', 'all') }));
    expect(JSON.stringify(result.timeline)).toContain('must be an integer');
    expect(selectEvents(result, 'connection_lost')).toEqual([]);
  });

  test('hash-property is reported as not modelled', () => {
    expect(complaintsAbout(scenario({ args: '{ hash-property: message_id }' })).join()).toContain(
      'not modelled',
    );
  });
});

describe('B4-18: a bound exchange is deleted', () => {
  const DELETE = '{ at: 2s, amqp: { exchange.delete: { exchange: right } } }';
  const UNBIND = '{ at: 1s, amqp: { exchange.unbind: { source: x, destination: right, routing_key: "1" } } }';
  const run = (version: string, ...chaos: string[]) =>
    simulateResult(`rabbitmq: "${version}"
nodes: [n]
exchanges: [{ name: x, type: x-consistent-hash }, { name: left, type: fanout }, { name: right, type: fanout }]
queues: [{ name: q }]
bindings:
  - { source: x, destination: left, destination_type: exchange, routing_key: "1" }
  - { source: x, destination: right, destination_type: exchange, routing_key: "1" }
  - { source: left, destination: q }
  - { source: right, destination: q }
workloads: [{ name: p, publish: { exchange: x, routing_key: [k1, k2], messages: 8, start: 3s, confirms: true } }]
chaos: [${chaos.join(', ')}]
`);

  test('4.3.5 drops its share, and the answer names the exchange and the affected releases', () => {
    const { messages, answer } = run('4.3.5', DELETE);
    expect(messages.confirmed_lost).toBe(4);
    expect(answer.why).toContain('Exchange "right" was deleted');
    expect(answer.caveats).toEqual([expect.stringContaining('4.3.0 to 4.3.5')]);
  });

  test.for(['4.3', '4.3.6'])('%s has the fix, and the answer warns of the earlier releases', (version) => {
    const { messages, answer } = run(version, DELETE);
    expect(messages.confirmed_lost).toBe(0);
    expect(answer.caveats).toEqual([expect.stringContaining('4.3.0 to 4.3.5')]);
  });

  test('nothing is lost in 4.2, or after an unbind', () => {
    expect(run('4.2', DELETE).messages.confirmed_lost).toBe(0);
    expect(run('4.3.5', UNBIND, DELETE).messages.confirmed_lost).toBe(0);
  });
});
