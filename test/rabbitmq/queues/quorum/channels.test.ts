// The channels of a quorum queue when the link to its leader fails (QQ-10 to QQ-14, QQ-17, QQ-20 to QQ-24).
import { describe, expect, test } from 'vitest';
import { consumer, publisher, run } from './run.ts';

describe('a publisher', () => {
  test('a publisher that first publishes without a majority gets a nack (HAZ-62)', () => {
    const chaos = [{ at: '500ms', kill: ['rabbit1', 'rabbit2'] }];
    const result = run({ workloads: [publisher('rabbit3', { stop: '2s' })], chaos });
    expect(result.messages.nacked).toBeGreaterThan(0);
    expect(result.messages.confirmed).toBe(0);
    expect(result.causes).toContainEqual(expect.objectContaining({ hazard: 'HAZ-62', rule: 'QQ-10' }));
  });
});

describe('messages on a link that was reset, with the same leader', () => {
  const links = [{ between: 'all', latency: '20ms' }];
  const chaos = [{ at: '2010ms', reset: ['rabbit1', 'rabbit3'] }];
  const confirmed = (messages: number) => {
    const more = { messages, stop: undefined, confirm_timeout: 'never' };
    const result = run({ links, chaos, workloads: [publisher('rabbit3', more)], settle: '40s' });
    const { messages: counts, availability } = result;
    return {
      confirmed: counts.confirmed,
      published: counts.published,
      stored: counts.drained,
      waited: availability.longest_without_confirm ?? 0,
    };
  };

  test('fewer than 32 lost messages are not sent again, and later messages wait with them (QQ-13)', () => {
    const few = confirmed(70);
    expect(few.published - few.confirmed).toBeGreaterThan(15);
    expect(few.published - few.confirmed).toBeLessThanOrEqual(32);
  });

  test('a reset link loses at most one confirm (QQ-4)', () => {
    const { confirmed: known, stored } = confirmed(70);
    expect(known).toBeGreaterThan(40);
    // A message is sent every 20 ms and takes 20 ms on the link, so at most one confirm is lost.
    expect(stored - known).toBeLessThanOrEqual(1);
  });

  test('lost messages are sent again ten seconds after 32 of them are open (QQ-12, QQ-14)', () => {
    const many = confirmed(200);
    expect(many.confirmed).toBe(many.published);
    expect(many.waited).toBeGreaterThan(10);
    expect(many.waited).toBeLessThan(12);
  });
});

describe('a consumer', () => {
  test('a consumer without a prefetch gets 2000 messages at a time (QQ-26)', () => {
    const workloads = [
      publisher('rabbit1', { rate: '2000/s', stop: '2500ms' }),
      consumer('rabbit2', { prefetch: 0, ack: 'never' }),
    ];
    expect(run({ workloads, drain: false }).messages.delivered).toBe(2000);
  });

  test('a consumer without a delivery limit gets refused messages again', () => {
    const workloads = [
      publisher('rabbit1', { rate: '100/s', stop: '2s' }),
      consumer('rabbit2', { fail: '10%', requeue: true, start: '3s' }),
    ];
    const result = run({ workloads });
    expect(result.messages.redelivered).toBeGreaterThan(0);
    expect(result.causes).toContainEqual(expect.objectContaining({ hazard: 'HAZ-34', rule: 'QQ-23' }));
  });

  test('a consumer gets a refused message no more often than the delivery limit allows', () => {
    const args = { 'x-queue-type': 'quorum', 'x-delivery-limit': 2 };
    const workloads = [
      publisher('rabbit1', { stop: '2s' }),
      consumer('rabbit2', { fail: '100%', requeue: true, start: '3s' }),
    ];
    const result = run({ queues: [{ name: 'q', declare_on: 'rabbit1', arguments: args }], workloads });
    expect(result.messages.delivered).toBe(3 * result.messages.published);
    expect(result.messages.dropped_by_delivery_limit).toBe(result.messages.published);
  });

  test('a consumer on a node that the leader has lost causes duplicates, because its late acknowledgements do not count', () => {
    const chaos = [{ at: '4s', cut: ['rabbit1', 'rabbit3'], for: '20s' }];
    const workloads = [
      publisher('rabbit1', { stop: '5s' }),
      consumer('rabbit3', { processing_time: '200ms' }),
      consumer('rabbit2', { start: '14s' }),
    ];
    const result = run({ cluster_partition_handling: 'ignore', workloads, chaos, settle: '30s' });
    expect(result.messages.duplicated).toBeGreaterThan(0);
    expect(result.causes).toContainEqual(expect.objectContaining({ hazard: 'HAZ-35', rule: 'QQ-20' }));
    expect(result.messages).toMatchObject({ confirmed_lost: 0, unconfirmed_lost: 0 });
  });
});
