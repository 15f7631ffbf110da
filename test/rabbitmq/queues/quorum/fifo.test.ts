// The state machine of a quorum queue, command by command (`rabbit_fifo`).
import { beforeEach, describe, expect, test } from 'vitest';
import type { ChannelPid } from '../../../../sim/rabbitmq/broker/queue-type.ts';
import { ConsumerId, type FifoCommand } from '../../../../sim/rabbitmq/queues/quorum/commands.ts';
import { TestMachine, pid } from './machine.ts';

let machine: TestMachine;
let shop: ChannelPid;
let house: ChannelPid;

beforeEach(() => {
  machine = new TestMachine();
  shop = pid('a');
  house = pid('b');
});

describe('enqueues', () => {
  test('enqueues of a channel are accepted once, in the order of their numbers', () => {
    expect(machine.publish(shop, 1)).toBe('ok');
    expect(machine.publish(shop, 1)).toBe('ok');
    expect(machine.publish(shop, 3)).toBe('not_enqueued');
    expect(machine.publish(shop, 2)).toBe('ok');
    expect(machine.state.messagesReady).toBe(2);
  });

  test('a full quorum queue drops its oldest message', () => {
    machine = new TestMachine({ maxLength: 2 });
    for (const sequence of [1, 2, 3]) machine.publish(shop, sequence);
    expect(machine.notifications).toEqual(['maxlen 1']);
  });

  test('a full quorum queue with reject-publish refuses messages until it is down to four fifths', () => {
    machine = new TestMachine({ maxLength: 5, overflow: 'reject-publish' });
    for (let sequence = 1; sequence <= 6; sequence += 1) machine.publish(shop, sequence);
    expect(machine.notifications).toEqual(['reject_publish']);
    machine.consume(house, 'c', 1);
    expect(machine.notifications).toEqual(['reject_publish']);
    machine.do({ kind: 'settle', consumer: new ConsumerId('c', house), ids: [0] });
    expect(machine.notifications).toContain('go');
  });

  test('a message at the head expires on time', () => {
    machine.publish(shop, 1, 5);
    machine.publish(shop, 2);
    machine.do({ kind: 'expire' }, 4_999);
    expect(machine.notifications).toEqual([]);
    machine.do({ kind: 'expire' }, 5_000);
    expect(machine.notifications).toEqual(['expired 1']);
    expect(machine.state.messagesReady).toBe(1);
  });
});

describe('consumers', () => {
  test('consumers are served in turn, by priority, as far as their credit goes', () => {
    machine.consume(house, 'low', 10, 0);
    machine.consume(house, 'one', 2, 5);
    machine.consume(house, 'two', 2, 5);
    for (let sequence = 1; sequence <= 6; sequence += 1) machine.publish(shop, sequence);
    expect(machine.got('one')).toEqual([1, 3]);
    expect(machine.got('two')).toEqual([2, 4]);
    expect(machine.got('low')).toEqual([5, 6]);
  });

  test('a consumer gets more messages when it settles, and a message that is settled twice counts once', () => {
    machine.consume(house, 'c', 1);
    for (const sequence of [1, 2, 3]) machine.publish(shop, sequence);
    const settle: FifoCommand = { kind: 'settle', consumer: new ConsumerId('c', house), ids: [0] };
    machine.do(settle);
    machine.do(settle);
    expect(machine.got('c')).toEqual([1, 2]);
    expect(machine.notifications).toEqual(['finished 1']);
  });

  test('the messages of a consumer on a lost node go to other consumers, and the consumer returns with the node', () => {
    const other = pid('c');
    machine.consume(house, 'c', 2);
    for (const sequence of [1, 2]) machine.publish(shop, sequence);
    machine.consume(other, 'd', 10);
    machine.do({ kind: 'down', pid: house, reason: 'noconnection' });
    expect(machine.got('d')).toEqual([1, 2]);
    expect(machine.delivered.at(-1)!.item.queued.deliveryCount).toBe(1);
    machine.do({ kind: 'settle', consumer: new ConsumerId('c', house), ids: [0, 1] });
    expect(machine.notifications).toEqual([]);
    machine.do({ kind: 'nodeup', node: 'b' });
    machine.publish(shop, 3);
    machine.publish(shop, 4);
    expect(machine.got('c')).toContain(3 + machine.got('d').filter((sequence) => sequence === 3).length);
  });

  test.each([
    ['has returned', () => machine.do({ kind: 'nodeup', node: 'b' })],
    ['has subscribed again', () => machine.consume(house, 'c', 2)],
    ['is new', () => machine.consume(house, 'd', 2)],
  ])('a second loss of its node takes the messages of a consumer that %s', (_, comeUp) => {
    machine.consume(house, 'c', 2);
    machine.do({ kind: 'down', pid: house, reason: 'noconnection' });
    comeUp();
    machine.publish(shop, 1);
    expect(machine.state.messagesReady).toBe(0);
    machine.do({ kind: 'down', pid: house, reason: 'noconnection' });
    expect(machine.state.messagesReady).toBe(1);
  });

  test('a consumer that ends returns its messages', () => {
    machine.consume(house, 'c', 2);
    for (const sequence of [1, 2]) machine.publish(shop, sequence);
    machine.do({ kind: 'down', pid: house, reason: 'normal' });
    expect(machine.state.messagesReady).toBe(2);
    expect(machine.state.consumerCount).toBe(0);
  });

  test('a cancelled consumer keeps its messages until it has settled them', () => {
    machine.consume(house, 'c', 2);
    machine.publish(shop, 1);
    machine.do({ kind: 'cancel', consumer: new ConsumerId('c', house) });
    machine.publish(shop, 2);
    expect(machine.got('c')).toEqual([1]);
    machine.do({ kind: 'settle', consumer: new ConsumerId('c', house), ids: [0] });
    expect(machine.state.consumerCount).toBe(0);
    expect(machine.state.total).toBe(1);
  });

  test('the next consumer replaces a single active consumer that ends', () => {
    machine = new TestMachine({ singleActive: true });
    const other = pid('c');
    machine.consume(house, 'c', 1);
    machine.consume(other, 'd', 1);
    machine.publish(shop, 1);
    machine.publish(shop, 2);
    expect([machine.got('c'), machine.got('d')]).toEqual([[1], []]);
    machine.do({ kind: 'down', pid: house, reason: 'normal' });
    expect(machine.got('d')).toEqual([1]);
  });
});

describe('returned messages', () => {
  test('a failed message returns to the front, a requeued one to the back', () => {
    machine.consume(house, 'c', 1);
    for (const sequence of [1, 2, 3]) machine.publish(shop, sequence);
    machine.do({ kind: 'return', consumer: new ConsumerId('c', house), ids: [0], isFailure: true });
    machine.do({ kind: 'requeue', consumer: new ConsumerId('c', house), id: 1 });
    expect(machine.got('c')).toEqual([1, 1, 2]);
    expect(machine.delivered[1]!.item.queued.deliveryCount).toBe(1);
  });

  test('a message is dropped after it was returned more often than the limit', () => {
    machine = new TestMachine({ deliveryLimit: 1 });
    machine.consume(house, 'c', 1);
    machine.publish(shop, 1);
    for (const id of [0, 1])
      machine.do({ kind: 'return', consumer: new ConsumerId('c', house), ids: [id], isFailure: true });
    expect(machine.got('c')).toEqual([1, 1]);
    expect(machine.notifications).toEqual(['delivery_limit 1']);
    expect(machine.state.total).toBe(0);
  });
});

describe('the log of a quorum queue', () => {
  test('the log is released once the queue is empty', () => {
    machine.consume(house, 'c', 1);
    machine.publish(shop, 1);
    expect(machine.released).toEqual([]);
    machine.do({ kind: 'settle', consumer: new ConsumerId('c', house), ids: [0] });
    expect(machine.released).toEqual([3]);
  });

  test('the log is released up to a snapshot when all messages in it are settled', () => {
    machine.consume(house, 'c', 1);
    const count = 5_000;
    for (let sequence = 1; sequence <= count; sequence += 1) machine.publish(shop, sequence);
    for (let id = 0; id < 2_100; id += 1)
      machine.do({ kind: 'settle', consumer: new ConsumerId('c', house), ids: [id] });
    expect(machine.released).toHaveLength(1);
    const [released] = machine.released;
    expect(released).toBeLessThan(machine.state.smallestIndex!);
    expect(released).toBeGreaterThan(2_000);
  });

  test('a copy of the state does not change with the queue', () => {
    machine.consume(house, 'c', 1);
    for (const sequence of [1, 2, 3]) machine.publish(shop, sequence);
    const copy = machine.state.copy();
    machine.do({ kind: 'settle', consumer: new ConsumerId('c', house), ids: [0] });
    machine.do({ kind: 'purge' });
    expect([copy.total, copy.messagesReady]).toEqual([3, 2]);
    expect([...copy.all()].map(({ sequence }) => sequence)).toEqual([2, 3, 1]);
  });
});
