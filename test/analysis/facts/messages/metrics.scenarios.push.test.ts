/**
 * Promise: every metric of the result has the value that its description in the contract promises, on journals written
 * by hand.
 */
import { describe, expect, test } from 'vitest';
import { Ledger } from '../../../../sim/analysis/causes/ledger.ts';
import * as cluster from '../../../../sim/world/records/cluster.ts';
import * as messages from '../../../../sim/world/records/messages.ts';
import type { Observation, ObservedQueue } from '../../../../sim/world/records/observation.ts';
import type { Workload } from '../../../../sim/scenario/model.ts';
import { listWaits } from '../../list-waits.ts';
import { consumer, publisher, Script } from '../../script.ts';

const workloads = [publisher('shop', 1_000_000, 60_000_000), consumer('warehouse', 0)];

function open(): { script: Script; ledger: Ledger } {
  const script = new Script();
  return { script, ledger: new Ledger(script.journal, { workloads }) };
}

function close(ledger: Ledger) {
  return ledger.close({ endUs: 80_000_000, observation: null });
}

/** An observation with a single, empty queue `q`. */
function buildEndState(
  queue: Pick<ObservedQueue, 'state'> & { readonly master?: string; readonly messages_ready?: number },
): Observation {
  const seen: ObservedQueue = {
    type: 'classic',
    master: null,
    mirrors: [],
    synchronised_mirrors: [],
    messages_ready: 0,
    messages_unacknowledged: 0,
    ...queue,
  };
  return { timeUs: null, nodes: {}, members: {}, running: {}, queues: { q: seen }, seenBy: {}, clients: {} };
}

describe('figures of messages', () => {
  test('a message with a normal life counts once in every figure', () => {
    const { script, ledger } = open();
    for (let n = 1; n <= 5; n += 1) script.at(n).wholeLife(`shop-${n}`, 'q');
    const { messages, byWorkload, byQueue, causes } = close(ledger);
    expect(messages).toMatchObject({
      published: 5,
      publishes: 5,
      confirmed: 5,
      delivered: 5,
      delivered_unique: 5,
      acked: 5,
      duplicated: 0,
      confirmed_lost: 0,
      unconfirmed_lost: 0,
      delivered_out_of_order: 0,
    });
    expect(byWorkload.get('shop')).toMatchObject({ published: 5, confirmed: 5, delivered: 0 });
    expect(byWorkload.get('warehouse')).toMatchObject({ published: 0, delivered: 5, acked: 5 });
    expect(byQueue.get('q')).toMatchObject({ published: 5, confirmed: 5, delivered: 5 });
    expect(causes).toEqual([]);
  });

  test('a republished message counts as one message with two publishes, and its second delivery as a duplicate', () => {
    const { script, ledger } = open();
    script.at(1).publish('shop-1', 'q').store('shop-1', 'q', 'rabbit1');
    script.at(2).publish('shop-1', 'q', 'rabbit2', 2).store('shop-1', 'q', 'rabbit1').confirm('shop-1');
    for (const _ of [1, 2]) {
      script.at(3).take('shop-1', 'q', 'rabbit1').deliver('shop-1', 'q').ack('shop-1', 'q');
      script.finish('shop-1', 'q', 'rabbit1');
    }
    const { messages, causes } = close(ledger);
    expect(messages).toMatchObject({
      published: 1,
      publishes: 2,
      delivered: 2,
      delivered_unique: 1,
      duplicated: 1,
      delivered_after_ack: 1,
    });
    expect(causes).toEqual([
      { hazard: 'HAZ-32', rule: 'CLI-19', outcome: 'duplicated', messages: 1, confirmed: 1, first: 'shop-1' },
    ]);
  });

  test('a repeat that an idempotent consumer drops counts as delivered, but not as duplicated', () => {
    const { script, ledger } = open();
    script.at(1).wholeLife('shop-1', 'q').take('shop-1', 'q', 'rabbit1').deliver('shop-1', 'q');
    script.write(messages.deduplicated, { workload: 'warehouse', message: 'shop-1', queue: 'q' });
    const { messages: counts, byWorkload } = close(ledger);
    expect(counts).toMatchObject({ delivered: 2, duplicated: 0, delivered_after_ack: 1 });
    expect(byWorkload.get('warehouse')).toMatchObject({ duplicated: 0 });
  });

  test('drained counts messages that only the drain saw, and drained_deliveries all messages that it took', () => {
    const { script, ledger } = open();
    script.at(1).wholeLife('shop-1', 'q').drain('shop-1', 'q');
    script.publish('shop-2', 'q').store('shop-2', 'q', 'rabbit1').drain('shop-2', 'q').drain('shop-2', 'q');
    expect(close(ledger).messages).toMatchObject({ drained: 1, drained_deliveries: 3, unconfirmed_lost: 0 });
  });

  test('a returned message counts as confirmed and not as lost; an unroutable one without mandatory is confirmed_lost', () => {
    const { script, ledger } = open();
    for (const id of ['shop-1', 'shop-2']) {
      script.at(1).write(messages.published, { workload: 'shop', message: id, attempt: 1, node: 'rabbit1' });
      script.write(messages.unroutable, { message: id, node: 'rabbit1', rule: 'BRK-10' });
    }
    script.write(messages.returned, { workload: 'shop', message: 'shop-1', node: 'rabbit1', code: 312 });
    script.confirm('shop-1').confirm('shop-2');
    const { messages: counts, causes } = close(ledger);
    expect(counts).toMatchObject({ returned: 1, confirmed: 2, confirmed_lost: 1 });
    expect(causes).toMatchObject([{ hazard: 'HAZ-1', rule: 'BRK-10', first: 'shop-2' }]);
  });

  test('messages that a policy ended count by their ends, and not as lost', () => {
    const { script, ledger } = open();
    const ways = ['expired', 'dropped_by_limit', 'dropped_by_delivery_limit', 'rejected', 'purged'];
    ways.forEach((how, index) => {
      const id = `shop-${index + 1}`;
      script.at(1).publish(id, 'q').store(id, 'q', 'rabbit1').confirm(id);
      script.write(messages.copyEnded, { message: id, queue: 'q', node: 'rabbit1', how, rule: 'BRK-39' });
    });
    const { messages: counts } = close(ledger);
    for (const how of ways) expect(counts).toMatchObject({ [how]: 1 });
    expect(counts).toMatchObject({ confirmed_lost: 0, unconfirmed_lost: 0 });
  });

  test('a dead letter lives on in its new queue, and is lost if no queue took it', () => {
    const { script, ledger } = open();
    for (const id of ['shop-1', 'shop-2']) {
      script.at(1).publish(id, 'q').store(id, 'q', 'rabbit1').confirm(id);
      const fields = { message: id, queue: 'q', node: 'rabbit1', how: 'dead_lettered', rule: 'BRK-40' };
      script.write(messages.copyEnded, fields);
    }
    script.write(messages.routed, { message: 'shop-1', queue: 'dlq', node: 'rabbit1' });
    script.store('shop-1', 'dlq', 'rabbit1').drain('shop-1', 'dlq');
    const { messages: counts, causes } = close(ledger);
    expect(counts).toMatchObject({ dead_lettered: 2, confirmed_lost: 1, drained: 1 });
    expect(causes).toMatchObject([{ hazard: 'HAZ-27', first: 'shop-2' }]);
  });

  test('a first delivery after a later message of the same publisher is out of order, but a repeat is not', () => {
    const { script, ledger } = open();
    for (const id of ['shop-2', 'shop-1', 'shop-1']) {
      script.at(1).publish(id, 'q').store(id, 'q', 'rabbit1').take(id, 'q', 'rabbit1').deliver(id, 'q');
    }
    script.confirm('shop-1');
    const { messages, causes } = close(ledger);
    expect(messages.delivered_out_of_order).toBe(1);
    expect(causes.find(({ outcome }) => outcome === 'reordered')).toMatchObject({
      messages: 1,
      confirmed: 1,
    });
  });

  test('a publish that was skipped without a connection counts for its publisher', () => {
    const { script, ledger } = open();
    script.at(1).write(messages.publishSkipped, { workload: 'shop' });
    const { messages: counts, byWorkload } = close(ledger);
    expect(counts.skipped_while_disconnected).toBe(1);
    expect(byWorkload.get('shop')?.skipped_while_disconnected).toBe(1);
  });
});

describe('availability', () => {
  test('a gap in confirms counts only while a publisher waits for confirms', () => {
    const { script, ledger } = open();
    script.at(2).wholeLife('shop-1', 'q').at(12).wholeLife('shop-2', 'q').at(59).wholeLife('shop-3', 'q');
    const { availability } = close(ledger);
    // The wait lasts from 12 s to 59 s. The twenty seconds after the publisher's stop do not count.
    expect(availability.longest_without_confirm).toBe(47);
    expect(availability.longest_without_delivery).toBe(47);
  });

  test('a stopped publisher waits until its last publish is confirmed', () => {
    const { script, ledger } = open();
    script.at(2).wholeLife('shop-1', 'q').at(59).publish('shop-2', 'q').store('shop-2', 'q', 'rabbit1');
    script.at(75).confirm('shop-2');
    const { availability, waits } = close(ledger);
    expect(availability.longest_without_confirm).toBe(73);
    expect(listWaits({ waits }, 'confirm')).toMatchObject([
      { clients: ['shop'], from: 2, until: 75, end: 'recovered' },
    ]);
  });

  test('a publisher without an answer waits to the end of the run, and so does its consumer', () => {
    const { script, ledger } = open();
    script.at(2).wholeLife('shop-1', 'q').at(59).publish('shop-2', 'q').store('shop-2', 'q', 'rabbit1');
    const { waits, byWorkload } = close(ledger);
    expect(listWaits({ waits }, 'confirm')).toMatchObject([
      { clients: ['shop'], from: 2, until: 80, end: 'cut_short' },
    ]);
    expect(byWorkload.get('warehouse')?.longest_without_delivery).toBe(78);
  });

  test('a publisher without confirms does not lengthen the wait of a publisher that has finished', () => {
    const script = new Script();
    const shop = { ...publisher('shop', 1_000_000, 60_000_000), stopUs: null, messages: 2 };
    const silent = { ...publisher('silent', 1_000_000, 60_000_000), confirms: false } as Workload;
    const ledger = new Ledger(script.journal, { workloads: [shop, silent, consumer('warehouse', 0)] });
    script.at(2).wholeLife('shop-1', 'q').at(5).wholeLife('shop-2', 'q');
    expect(close(ledger).availability.longest_without_confirm).toBe(3);
  });

  test('confirm latency runs from publish to confirm, with an error below half a percent', () => {
    const { script, ledger } = open();
    for (let n = 1; n <= 100; n += 1)
      script
        .at(n / 10)
        .publish(`shop-${n}`, 'q')
        .store(`shop-${n}`, 'q', 'rabbit1');
    for (let n = 1; n <= 100; n += 1) script.at(10 + n / 10).confirm(`shop-${n}`);
    const { availability } = close(ledger);
    expect(Math.abs(availability.confirm_latency_p50! - 10)).toBeLessThan(0.05);
  });

  test('a run without clients has no figures of availability', () => {
    const script = new Script();
    const ledger = new Ledger(script.journal, { workloads: [] });
    expect(close(ledger).availability).toEqual({
      longest_without_confirm: null,
      longest_without_delivery: null,
      confirm_latency_p50: null,
      confirm_latency_p99: null,
      end_to_end_latency_p50: null,
      end_to_end_latency_p99: null,
      end_to_end_latency_max: null,
    });
  });
});

describe('conservation of messages', () => {
  test.each([
    ['its node is down', true, 'HAZ-48'],
    ['no record shows why', false, ''],
  ])('a message in a queue that is down at the end is unreachable: %s', (_, isNodeDown, hazard) => {
    const { script, ledger } = open();
    script.at(1).write(cluster.queueDeclared, { queue: 'q', node: 'rabbit1', type: 'classic', durable: 1 });
    script.publish('shop-7', 'q').store('shop-7', 'q', 'rabbit1').confirm('shop-7');
    if (isNodeDown) script.at(2).write(cluster.nodeState, { node: 'rabbit1', state: 'down' });
    const observation = buildEndState({ state: 'down' });
    const { messages, causes } = ledger.close({ endUs: 1, observation });
    expect(messages).toMatchObject({ unreachable: 1, confirmed_lost: 1 });
    expect(causes).toMatchObject([{ outcome: 'stuck', hazard, messages: 1 }]);
  });

  test('messages behind an unfinished synchronisation are unreachable after a drain; without a drain they wait', () => {
    const ends = [true, false].map((drains) => {
      const { script, ledger } = open();
      script.at(1).publish('shop-1', 'q').store('shop-1', 'q', 'rabbit1').confirm('shop-1');
      if (drains) script.at(5).write(cluster.phase, { phase: 'drain' });
      const observation = buildEndState({ state: 'syncing', master: 'rabbit1', messages_ready: 1 });
      return ledger.close({ endUs: 1, observation });
    });
    expect(ends.map(({ messages }) => messages.unreachable)).toEqual([1, 0]);
    expect(ends.map(({ messages }) => messages.confirmed_lost)).toEqual([1, 0]);
    expect(ends[0]!.causes).toMatchObject([{ outcome: 'stuck', hazard: 'HAZ-51', rule: 'MIR-28' }]);
  });

  test('a stored message that is missing in its empty queue is an internal error', () => {
    const { script, ledger } = open();
    script.at(1).write(cluster.queueDeclared, { queue: 'q', node: 'rabbit1', type: 'classic', durable: 1 });
    script.publish('shop-1', 'q').store('shop-1', 'q', 'rabbit1').confirm('shop-1');
    const observation = buildEndState({ state: 'running', master: 'rabbit1' });
    expect(() => ledger.close({ endUs: 1, observation })).toThrow('conservation: shop-1 stored in q');
  });

  test('messages of a former leader that became a mirror are lost', () => {
    const { script, ledger } = open();
    script.at(1).write(cluster.queueDeclared, { queue: 'q', node: 'rabbit1', type: 'classic', durable: 1 });
    script.publish('shop-1', 'q').store('shop-1', 'q', 'rabbit1').confirm('shop-1');
    script
      .at(5)
      .write(cluster.mirrorAdded, { queue: 'q', node: 'rabbit1', by: 'rabbit1', leader: 'rabbit2' });
    script.at(6).write(cluster.queuePromoted, { queue: 'q', node: 'rabbit1', why: 'failure' });
    const observation = buildEndState({ state: 'running', master: 'rabbit1' });
    const { messages } = ledger.close({ endUs: 1, observation });
    expect(messages).toMatchObject({ confirmed_lost: 1, unreachable: 0 });
  });
});

describe('size of the ledger', () => {
  test('the ledger keeps as many pages for an hour of normal traffic as for three minutes', () => {
    const sizes = [6_000, 120_000].map((count) => {
      const { script, ledger } = open();
      for (let n = 1; n <= count; n += 1) script.at(n / 33).wholeLife(`shop-${n}`, 'q');
      close(ledger);
      return ledger.size.distinctPages;
    });
    expect(sizes[1]).toBeLessThanOrEqual(sizes[0]! + 2);
  });

  test('the ledger needs less than 40 bytes for each of a hundred thousand waiting messages', () => {
    const { script, ledger } = open();
    const count = 100_000;
    for (let n = 1; n <= count; n += 1) {
      const id = `shop-${n}`;
      script
        .at(n / 1_000)
        .publish(id, 'q')
        .store(id, 'q', 'rabbit1')
        .store(id, 'q', 'rabbit2', 'mirror')
        .confirm(id);
    }
    const { openPages, words } = ledger.size;
    expect((words * 4) / count).toBeLessThan(40);
    expect(openPages).toBeLessThanOrEqual(1_024);
  });
});
