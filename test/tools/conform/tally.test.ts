// The tally of the real clients counts as the result format describes.

import { expect, test } from 'vitest';
import { Simulation } from '../../../sim/kernel/virtual-clock.ts';
import { MessageTally } from '../../../sim/tools/conform/tally.ts';
import * as records from '../../../sim/world/records/messages.ts';
import {
  recordAcked,
  recordConfirmed,
  recordDelivered,
  recordPublished,
} from '../../../sim/world/records/message-path.ts';
import { watchWorkloads } from '../../../sim/tools/adapters/events/workload-events.ts';

/** A journal in which the application `shop` publishes and the application `reader` consumes. */
function tallied() {
  const simulation = new Simulation({ seed: 'tally' });
  const { journal } = simulation;
  const [shop, reader, node, q] = [
    journal.intern('shop'),
    journal.intern('reader'),
    journal.intern('rabbit1'),
    journal.intern('q'),
  ];
  const message = (sequence: number) => ({ publisher: shop, sequence });
  const tally = new MessageTally();
  watchWorkloads(journal, (event) => tally.add(event));
  return {
    tally,
    at: (timeUs: number) => simulation.run({ untilUs: timeUs, maxEvents: 1 }),
    publish: (sequence: number) => recordPublished(journal, shop, sequence, node, 1),
    confirm: (sequence: number) => recordConfirmed(journal, shop, sequence, node),
    giveBack: (sequence: number) =>
      journal.record(records.returned, { workload: shop, message: message(sequence), node, code: 312 }),
    deliver: (sequence: number, redelivered = 0, queue = 'q') =>
      recordDelivered(journal, reader, message(sequence), journal.intern(queue), node, redelivered === 1),
    ack: (sequence: number) => recordAcked(journal, reader, message(sequence), q),
    drop: (sequence: number) =>
      journal.record(records.deduplicated, { workload: reader, message: message(sequence), queue: q }),
    drain: (sequence: number) =>
      journal.record(records.drained, { message: message(sequence), queue: q, node, redelivered: false }),
  };
}

test('the tally counts repeated, late, lost and returned messages', () => {
  const { tally, at, publish, confirm, giveBack, deliver, ack } = tallied();
  for (const sequence of [1, 2, 3, 4, 5]) {
    at(sequence * 1_000);
    publish(sequence);
  }
  at(9_000);
  publish(2);
  at(10_000);
  for (const sequence of [1, 2, 3, 4]) confirm(sequence);
  giveBack(4);
  deliver(2);
  ack(2);
  deliver(1);
  deliver(2, 1);
  expect(tally.summarise()).toEqual({
    published: 5,
    publishes: 6,
    skipped_while_disconnected: 0,
    confirmed: 4,
    nacked: 0,
    returned: 1,
    delivered: 3,
    delivered_unique: 2,
    redelivered: 1,
    acked: 1,
    delivered_after_ack: 1,
    duplicated: 1,
    drained_deliveries: 0,
    confirmed_lost: 1,
    unconfirmed_lost: 1,
    never_seen: 3,
    delivered_out_of_order: 1,
  });
  // The latency of a message that was published again is counted from its last publish, as in the simulator.
  expect(tally.confirmLatencies()).toEqual([0.001, 0.006, 0.007, 0.009]);
});

test('messages that only the drain finds are not lost, and do not count as delivered', () => {
  const { tally, publish, confirm, drain } = tallied();
  publish(1);
  confirm(1);
  drain(1);
  expect(tally.summarise()).toMatchObject({ confirmed_lost: 0, delivered: 0, drained_deliveries: 1 });
});

test('a repeat that an idempotent consumer drops counts as delivered, not as duplicated', () => {
  const { tally, publish, deliver, drop } = tallied();
  publish(1);
  deliver(1);
  deliver(1, 1);
  drop(1);
  expect(tally.summarise()).toMatchObject({ delivered: 2, duplicated: 0 });
  expect(tally.byQueue().get('q')).toEqual({ delivered: 2, drained_deliveries: 0, duplicated: 0 });
});

test('deliveries of one message to two queues are not duplicates', () => {
  const { tally, publish, deliver } = tallied();
  publish(1);
  deliver(1, 0, 'a');
  deliver(1, 0, 'b');
  expect(tally.summarise()).toMatchObject({ delivered: 2, delivered_unique: 1, duplicated: 0 });
});
