// Promise: quorum queues of 4.0 deliver two messages with high priority for each other message, like `rabbit_fifo_q`
// of that version.
import { expect, test } from 'vitest';
import { getQuorumParts } from '../../../../sim/rabbitmq/queues/quorum/quorum-parts.ts';
import { getVersion } from '../../../../sim/catalog/versions/versions.ts';
import { TestMachine, pid } from './machine.ts';

const SHOP = pid('shop');

/** The order in which a consumer gets messages with these priorities. The messages are numbered from 1. */
function findDeliveryOrder(...priorities: readonly (number | undefined)[]): readonly number[] {
  const machine = new TestMachine({}, getQuorumParts(getVersion('4.0')).fifo);
  for (const [at, priority] of priorities.entries()) machine.publish(SHOP, at + 1, undefined, priority);
  machine.consume(pid('till'), 'c', priorities.length);
  return machine.got('c');
}

test('V40-3: a queue delivers two messages with high priority, then one with normal priority', () => {
  expect(findDeliveryOrder(0, 4, undefined, 5, 9, 255, 6, 5)).toEqual([4, 5, 1, 6, 7, 2, 8, 3]);
});

test('V40-3: a queue keeps the order of messages with the same high priority', () => {
  expect(findDeliveryOrder(9, 9, 9, 0)).toEqual([1, 2, 3, 4]);
});
