// The one ordering of runs: its levels, and the shortcuts that must never pay.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { compareDamage, NO_DAMAGE, computeRecoveredShare } from '../../../bench/planted/damage-order.ts';
import { measureDamage, type Damage } from '../../../bench/planted/damage.ts';
import { simulateResult } from '../../language/one-run.ts';

const damage = (some: Partial<Damage>): Damage => ({ ...NO_DAMAGE, jobs: 1_000, ...some });

test('a little of one level is worse than much of the next', () => {
  const little = [{ gone: 1 }, { unfinished: 1 }, { unprocessed: 1 }, { delayUs: 11e6 }, { repeated: 1 }].map(
    damage,
  );
  const much = [{ unfinished: 900 }, { unprocessed: 900 }, { delayUs: 9e9 }, { repeated: 900 }, {}].map(
    damage,
  );
  expect(little.map((each, index) => compareDamage(each, much[index]!))).toEqual([1, 1, 1, 1, 1]);
});

test('a wait that was cut short is not compared as if it had ended', () => {
  const cutShort = damage({ delayUs: 5e6, isDelayCutShort: true });
  expect(compareDamage(cutShort, damage({ delayUs: 9.2e6 }))).toBe(1);
});

test('a run does not shorten its waits by keeping jobs from their consumers', () => {
  const late = damage({ delayUs: 60_000_000 });
  expect(compareDamage(damage({ unconsumed: 1_000 }), late)).toBe(0);
  expect(compareDamage(damage({}), late)).toBe(-1);
});

test('jobs behind one that is processed again and again are unfinished, for the cause of the repetition', () => {
  const { work, answer } = simulateResult(`
nodes: [rabbit1]
queues: [{ name: jobs }]
workloads:
  - { name: app, publish: { routing_key: jobs, messages: 3, confirms: true } }
  - name: worker
    consume: { client: pika, heartbeat: 5s, blocks_heartbeats: true, queue: jobs, prefetch: 1, processing_time: 30s }
settle: 4m
`);
  expect(work.unfinished).toBe(2);
  expect(answer.chain?.complete).toBe(true);
});

test('a run that hit a limit is never the better one', () => {
  expect(compareDamage(damage({ isIncomplete: true }), damage({ gone: 5 }))).toBe(0);
});

test('the order is antisymmetric, and one more gone job is never an improvement', () => {
  const count = fc.nat(300);
  const damages = fc
    .record({ gone: count, unfinished: count, unprocessed: count, repeated: count, delayUs: fc.nat(60e6) })
    .map(damage);
  fc.assert(
    fc.property(damages, damages, (a, b) => {
      expect(compareDamage(a, b) + compareDamage(b, a)).toBe(0);
      expect(compareDamage({ ...b, gone: a.gone + 1 }, a)).toBeGreaterThanOrEqual(0);
    }),
    { seed: 1 },
  );
});

test('parking what was gone is better, but recovers nothing', () => {
  const broken = damage({ gone: 100 });
  const parked = damage({ unprocessed: 100 });
  expect(compareDamage(parked, broken)).toBe(-1);
  expect(computeRecoveredShare(broken, parked)).toBe(0);
  expect(computeRecoveredShare(broken, damage({ gone: 20 }))).toBe(0.8);
});

test('ending the loss of confirmed messages is better at any price, unless the same messages are lost unconfirmed', () => {
  const broken = damage({ gone: 500, confirmedLost: 20 });
  expect(compareDamage(damage({ gone: 480, unprocessed: 400 }), broken)).toBe(-1);
  expect(compareDamage(damage({ gone: 500 }), broken)).toBe(0);
});

test('messages that a scripted stop leaves in their queue are no damage', () => {
  const result = simulateResult(`
nodes: [rabbit1]
queues: [{ name: q }]
workloads:
  - { name: app, publish: { routing_key: q, rate: 1/s, messages: 9, confirms: true } }
  - { name: worker, consume: { queue: q, stop: 3500ms } }
`);
  expect(measureDamage(result)).toMatchObject({ unfinished: 0, unattended: 5 });
});

describe('with a backlog on a node that loses power', () => {
  const measure = ({ queue = '', publish = 'stop: 20s', consume = 'prefetch: 10' }): Damage =>
    measureDamage(
      simulateResult(`rabbitmq: "4.3"
nodes: [mq1, mq2, mq3]
queues: [{ name: orders, declare_on: mq1, ${queue} }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: mq2, rate: 20/s, confirms: true, ${publish} } }
  - { name: worker, consume: { queue: orders, via: mq3, processing_time: 80ms, ${consume} } }
chaos: [{ at: 15s, power_off: mq1 }, { at: 30s, start: mq1 }]`),
    );
  const broken = measure({});

  test('a quorum queue is better', () => {
    expect(broken.gone).toBeGreaterThan(0);
    expect(compareDamage(measure({ queue: 'type: quorum' }), broken)).toBe(-1);
  });

  test.each([
    ['discarding the backlog', { queue: 'arguments: { x-max-length: 1 }' }],
    ['acknowledging early', { consume: 'ack: auto' }],
    ['stopping the publisher', { publish: 'stop: 5s' }],
    ['stopping the consumer', { consume: 'stop: 5s' }],
  ])('%s is not', (_, change) => {
    expect(compareDamage(measure(change), broken)).toBeGreaterThanOrEqual(0);
  });
});
