// Clients beside a silent node, and on its return, in each release. "Real" figures were recorded on real clusters.
import { expect, test } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { simulateResult } from '../../../language/one-run.ts';

const QUORUM = 'queues: [{ name: jobs, declare_on: a, type: quorum }]';
const CLASSIC = 'queues: [{ name: jobs, declare_on: a }]';

function run(version: string, ...lines: readonly string[]): RunResult {
  return simulateResult([`rabbitmq: "${version}"`, 'nodes: [a, b, c]', ...lines].join('\n'));
}

const publish = (options: string, name = 'sender'): string =>
  `{ name: ${name}, publish: { routing_key: jobs, ${options} } }`;
const consume = (options: string): string => `{ name: worker, consume: { queue: jobs, ${options} } }`;
const workloads = (...all: readonly string[]): string => `workloads: [${all.join(', ')}]`;

test.each([
  ['3.11', false],
  ['3.12.4', false],
  ['3.12.5', true],
  ['3.13', true],
  ['4.0', true],
  ['4.1', true],
  ['4.2', true],
])(
  'Q4-13: on %s, new channels reach the new leader while the old one is silent: %s',
  (version, isReached) => {
    const { messages, availability } = run(
      version,
      QUORUM,
      workloads(publish('via: b, start: 25s, messages: 10, confirms: true'), consume('via: c, start: 25s')),
      'chaos: [{ at: 5s, power_off: a }]',
      'settle: 30s',
    );
    expect(messages.delivered).toBe(isReached ? 10 : 0);
    expect((availability.confirm_latency_p99 ?? Infinity) < 1).toBe(isReached);
  },
);

test.each([
  ['3.12.4', 0],
  ['3.13', 10],
  ['4.2', 10],
])('QQ-10: on %s, a channel that opens during an election gets %i confirms', (version, confirmed) => {
  const { messages } = run(
    version,
    QUORUM,
    workloads(publish('via: b, start: 5010ms, messages: 10, confirms: true')),
    'chaos: [{ at: 5s, kill: a }]',
  );
  expect(messages).toMatchObject({ confirmed, nacked: 10 - confirmed });
});

test.each([
  ['4.1', true],
  ['4.2', true],
  ['4.3', false],
])('Q4-16: on %s, a consumer whose acknowledgements were lost stays stuck: %s', (version, isStuck) => {
  const { messages } = run(
    version,
    QUORUM,
    workloads(
      publish('via: a, messages: 400, confirms: true'),
      consume('via: c, prefetch: 50, processing_time: 100ms'),
    ),
    'chaos: [{ at: 5s, partition: [c], for: 100s }]',
    'settle: 2m',
  );
  expect(messages.delivered_unique < 400).toBe(isStuck);
});

test('Q4-8: after resets, the election waits for the net tick (real 3.13.7: 62, 68 and 75 s)', () => {
  const { availability } = run(
    '3.13',
    QUORUM,
    workloads(
      publish('via: b, rate: 50/s, stop: 15s', 'second'),
      publish('via: c, rate: 50/s, stop: 15s', 'third'),
      publish('via: b, rate: 5/s, start: 16s, stop: 110s, confirms: true'),
    ),
    'chaos: [{ at: 5s, reset: [a, b] }, { at: 11s, reset: [a, c] }, { at: 25s, power_off: a }]',
  );
  expect(availability.longest_without_confirm).toBeGreaterThan(59);
  expect(availability.longest_without_confirm).toBeLessThan(77);
});

test('K-30: before 4.3, pause_minority withholds confirms on Khepri, and the answer names that', () => {
  const runAlone = (version: string): RunResult =>
    run(
      version,
      CLASSIC,
      'cluster_partition_handling: pause_minority',
      workloads(publish('via: a, rate: 1/s, messages: 30, confirms: true'), consume('via: a')),
      'chaos: [{ at: 9500ms, kill: [b, c] }]',
    );
  const [guarded, unguarded] = [runAlone('4.2'), runAlone('4.3')];
  expect([guarded.messages.confirmed, unguarded.messages.confirmed]).toEqual([10, 30]);
  expect(guarded.answer.rule).toBe('K-30');
  const isCalledIgnored = ({ notes }: RunResult): boolean =>
    notes.some(({ kind }) => kind === 'setting_without_effect');
  expect([guarded, unguarded].map(isCalledIgnored)).toEqual([false, true]);
});

test('QQ-2: a declaration waits until a silent member is declared down (real 4.2.5: 57 and 58 s)', () => {
  const { availability } = run(
    '4.2',
    workloads(publish('via: a, declare: { type: quorum }, start: 7s, stop: 100s, rate: 1/s, confirms: true')),
    'chaos: [{ at: 5s, power_off: c }]',
  );
  expect(availability.confirm_latency_p99).toBeGreaterThan(55);
  expect(availability.confirm_latency_p99).toBeLessThan(73);
});

// Real 3.13.7, twice each: 199 confirms for a client that waits 30 s for its connection, and none for one that
// waits 4 s.
test.each([
  ['3.13', 'go', 199],
  ['3.13', 'default', 0],
  ['3.11', 'go', 0],
])(
  'CLU-30: on %s, with a connection limit and a silent node, %s gets %i confirms',
  (version, client, confirmed) => {
    const { messages } = run(
      version,
      'vhosts: [{ name: shop, limits: { max-connections: 9 } }]',
      'queues: [{ name: jobs, vhost: shop, declare_on: a }]',
      workloads(
        publish(`client: ${client}, vhost: shop, via: a, start: 12s, stop: 42s, rate: 10/s, confirms: true`),
      ),
      'chaos: [{ at: 10s, power_off: c }]',
    );
    expect(messages.confirmed).toBe(confirmed);
  },
);

// Real 3.13.7, twice: 84 of 89 lost.
test.each([
  ['3.13', 84],
  ['4.1.4', 84],
  ['4.1.5', 0],
])('QQ-13: on %s, a gap costs a publisher without confirms %i messages', (version, lost) => {
  const { messages } = run(
    version,
    QUORUM,
    'net_ticktime: 8s',
    workloads(publish('via: c, rate: 1/s, stop: 90s'), consume('via: a')),
    'chaos: [{ at: 5100ms, partition: [c], for: 15s }]',
  );
  expect(messages.unconfirmed_lost).toBe(lost);
});

test.each([
  ['4.0.4', false],
  ['4.0.5', true],
])('C4-15: on %s, a silent classic queue blocks its publishers: %s', (version, blocks) => {
  const { rules } = run(
    version,
    CLASSIC,
    workloads(publish('via: b, rate: 100/s, stop: 8s')),
    'chaos: [{ at: 1s, freeze: a, for: 8s }]',
  );
  expect(rules.includes('C4-15')).toBe(blocks);
});
