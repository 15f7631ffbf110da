// The state machine of quorum queues in 4.3: the order of deliveries, the failures that count, and the effects of
// time.
import { describe, expect, test } from 'vitest';
import type { ChannelPid } from '../../../../sim/rabbitmq/broker/queue-type.ts';
import { ConsumerId } from '../../../../sim/rabbitmq/queues/quorum/commands.ts';
import type { FifoConfig } from '../../../../sim/rabbitmq/queues/quorum/fifo-config.ts';
import { getQuorumParts } from '../../../../sim/rabbitmq/queues/quorum/quorum-parts.ts';
import { getVersion } from '../../../../sim/catalog/versions/versions.ts';
import { TestMachine, pid } from './machine.ts';

const SECOND = 1_000_000;
const SHOP = pid('a');

function queue(config: Partial<FifoConfig> = {}): TestMachine {
  const usual = { returnsGoFirst: true, deliveryLimit: 20, keepsForLostNodesUs: 60 * SECOND };
  return new TestMachine({ ...usual, ...config }, getQuorumParts(getVersion('4.3')).fifo);
}

/** A queue with this number of messages. */
function filled(messages: number, config: Partial<FifoConfig> = {}): TestMachine {
  const machine = queue(config);
  for (let sequence = 1; sequence <= messages; sequence += 1) machine.publish(SHOP, sequence);
  return machine;
}

function giveBack(
  machine: TestMachine,
  channel: ChannelPid,
  tag: string,
  id: number,
  isFailure: boolean,
  timeUs = 0,
): void {
  machine.do({ kind: 'return', consumer: new ConsumerId(tag, channel), ids: [id], isFailure }, timeUs);
}

describe('messages', () => {
  test('messages are delivered by priority, from 31 down to 0, and 4 is the default (Q4-25)', () => {
    const machine = queue();
    for (const [at, priority] of [0, undefined, 9, 4, 40, 31, 5].entries()) {
      machine.publish(SHOP, at + 1, undefined, priority);
    }
    machine.consume(pid('a'), 'c', 10);
    expect(machine.got('c')).toEqual([5, 6, 3, 7, 2, 4, 1]);
  });

  test('a returned message is delivered before all others, whatever their priority (Q4-26)', () => {
    const machine = queue();
    machine.publish(SHOP, 1, undefined, 0);
    const house = pid('a');
    machine.consume(house, 'c', 1);
    machine.publish(SHOP, 2, undefined, 9);
    giveBack(machine, house, 'c', 0, false);
    expect(machine.got('c')).toEqual([1, 1]);
  });

  test('messages expire only at the head of each priority (Q4-20)', () => {
    const machine = queue();
    machine.publish(SHOP, 1, undefined, 9);
    machine.publish(SHOP, 2, 10, 0);
    machine.publish(SHOP, 3, undefined, 0);
    machine.publish(SHOP, 4, 10, 0);
    expect(machine.state.dueUs).toBe(10_000);
    machine.do({ kind: 'expire' }, 10_000);
    expect(machine.notifications).toEqual(['expired 2']);
  });

  test('a full queue first drops the message that would be delivered next (Q4-19)', () => {
    const machine = queue({ maxLength: 2 });
    for (const [at, priority] of [0, 0, 9].entries()) machine.publish(SHOP, at + 1, undefined, priority);
    expect(machine.notifications).toEqual(['maxlen 3']);
  });
});

test('a delayed message counts against the length limit (Q4-19)', () => {
  const delayedRetry = { type: 'all', minUs: SECOND, maxUs: SECOND } as const;
  const machine = filled(1, { maxLength: 1, delayedRetry });
  const house = pid('a');
  machine.consume(house, 'c', 1);
  machine.do({ kind: 'cancel', consumer: new ConsumerId('c', house) });
  giveBack(machine, house, 'c', 0, true);
  machine.publish(SHOP, 2);
  expect(machine.notifications).toEqual(['maxlen 2']);
});

describe('a returned message', () => {
  test('every returned message counts as acquired, but only rejects and dead clients count as failures (Q4-27)', () => {
    const machine = filled(1);
    const house = pid('a');
    machine.consume(house, 'c', 1);
    giveBack(machine, house, 'c', 0, false);
    giveBack(machine, house, 'c', 1, true);
    machine.do({ kind: 'down', pid: house, reason: 'killed' });
    machine.consume(pid('b'), 'd', 1);
    const counts = machine.delivered.map(({ item }) => [
      item.queued.acquiredCount,
      item.queued.deliveryCount,
    ]);
    expect(counts).toEqual([
      [0, 0],
      [1, 0],
      [2, 1],
      [3, 2],
    ]);
  });

  test('a message is dropped when its failures exceed the delivery limit, and other returns do not count (Q4-28)', () => {
    const machine = filled(1, { deliveryLimit: 2 });
    const house = pid('a');
    machine.consume(house, 'c', 1);
    for (let id = 0; id < 10; id += 1) giveBack(machine, house, 'c', id, false);
    expect(machine.notifications).toEqual([]);
    for (let id = 10; id < 13; id += 1) giveBack(machine, house, 'c', id, true);
    expect(machine.notifications).toEqual(['delivery_limit 1']);
  });

  test('a delayed retry waits longer with each failure (Q4-29)', () => {
    const machine = filled(1, { delayedRetry: { type: 'failed', minUs: SECOND, maxUs: 3 * SECOND } });
    const house = pid('a');
    machine.consume(house, 'c', 1);
    const waits: number[] = [];
    let nowUs = 0;
    for (let id = 0; id < 5; id += 1) {
      giveBack(machine, house, 'c', id, id > 0, nowUs);
      const { dueUs } = machine.state;
      waits.push(dueUs === 0 ? 0 : (dueUs - nowUs) / SECOND);
      if (dueUs > 0) machine.do({ kind: 'expire' }, (nowUs = dueUs));
    }
    expect(waits).toEqual([0, 1, 2, 3, 3]);
    expect(machine.retryDelaysUs).toEqual([SECOND, 2 * SECOND, 3 * SECOND, 3 * SECOND]);
    expect(machine.got('c')).toHaveLength(6);
  });
});

describe('a consumer', () => {
  test('a consumer that times out loses the late message, and gets new ones after it has settled it (Q4-30, Q4-31)', () => {
    const machine = filled(1, { consumerTimeoutUs: 10 * SECOND });
    const [slow, house] = [pid('a'), pid('a')];
    machine.consume(slow, 'slow', 2);
    machine.do({ kind: 'expire' }, 4 * SECOND);
    machine.publish(SHOP, 2, undefined, undefined, 5 * SECOND);
    machine.do({ kind: 'expire' }, 10 * SECOND);
    expect(machine.notifications).toEqual(['slow timed out', 'a left out']);
    machine.consume(house, 'house', 5);
    expect([machine.got('slow'), machine.got('house')]).toEqual([[1, 2], [1]]);
    machine.do({ kind: 'cancel', consumer: new ConsumerId('house', house) }, 11 * SECOND);
    machine.publish(SHOP, 3, undefined, undefined, 12 * SECOND);
    expect(machine.got('slow')).toEqual([1, 2]);
    machine.do({ kind: 'settle', consumer: new ConsumerId('slow', slow), ids: [0] }, 13 * SECOND);
    expect(machine.got('slow')).toEqual([1, 2, 3]);
  });

  test('a consumer on a lost node keeps its messages for a minute, or for good if the node returns (Q4-32)', () => {
    const machine = filled(2);
    const [far, near] = [pid('b'), pid('a')];
    machine.consume(far, 'far', 1);
    machine.do({ kind: 'down', pid: far, reason: 'noconnection' }, 0);
    machine.consume(near, 'near', 5);
    machine.do({ kind: 'expire' }, 59 * SECOND);
    expect(machine.got('near')).toEqual([2]);
    machine.do({ kind: 'nodeup', node: 'b' }, 59 * SECOND);
    machine.do({ kind: 'expire' }, 70 * SECOND);
    expect(machine.got('near')).toEqual([2]);
    expect(machine.notifications).toEqual(['leader to b']);
    machine.do({ kind: 'down', pid: far, reason: 'noconnection' }, 80 * SECOND);
    machine.do({ kind: 'expire' }, 140 * SECOND);
    expect(machine.got('near')).toEqual([2, 1]);
  });

  test('a consumer that is reported lost twice keeps its messages locked until its process ends (Q4-33)', () => {
    const machine = filled(1);
    const [far, near] = [pid('b'), pid('a')];
    machine.consume(far, 'far', 2);
    machine.consume(near, 'near', 5, -1);
    machine.do({ kind: 'down', pid: far, reason: 'noconnection' }, 0);
    machine.do({ kind: 'down', pid: far, reason: 'noconnection' }, 9 * SECOND);
    machine.do({ kind: 'expire' }, 60 * SECOND);
    machine.do({ kind: 'nodeup', node: 'b' }, 70 * SECOND);
    machine.publish(SHOP, 2, undefined, undefined, 71 * SECOND);
    expect([machine.got('far'), machine.got('near')]).toEqual([[1], [2]]);
    machine.do({ kind: 'down', pid: far, reason: 'noproc' }, 80 * SECOND);
    expect(machine.got('near')).toEqual([2, 1]);
  });

  test('a consumer that is reported lost three times loses its messages after a minute, and gets no new ones (Q4-33)', () => {
    const machine = filled(1);
    const [far, near] = [pid('b'), pid('a')];
    machine.consume(far, 'far', 2);
    for (const atUs of [0, 1, 2]) machine.do({ kind: 'down', pid: far, reason: 'noconnection' }, atUs);
    expect(machine.notifications).toEqual(['b left out', '1 locked up']);
    machine.do({ kind: 'expire' }, 61 * SECOND);
    machine.do({ kind: 'nodeup', node: 'b' }, 70 * SECOND);
    machine.consume(near, 'near', 1);
    machine.publish(SHOP, 2);
    expect([machine.got('far'), machine.got('near')]).toEqual([[1], [1]]);
  });

  test('a cancelled consumer returns its messages when its node stays lost (Q4-32)', () => {
    const machine = filled(1);
    const [far, near] = [pid('b'), pid('a')];
    machine.consume(far, 'far', 1);
    machine.do({ kind: 'cancel', consumer: new ConsumerId('far', far) });
    machine.do({ kind: 'down', pid: far, reason: 'noconnection' }, 0);
    machine.do({ kind: 'expire' }, 61 * SECOND);
    machine.consume(near, 'near', 1);
    expect(machine.got('near')).toEqual([1]);
    expect(machine.state.consumerCount).toBe(1);
  });

  test('a single active consumer gives way to a higher priority when it has settled its messages (Q4-34)', () => {
    const machine = filled(1, { singleActive: true });
    const [first, urgent] = [pid('a'), pid('b')];
    machine.consume(first, 'first', 5);
    machine.consume(urgent, 'urgent', 5, 3);
    machine.publish(SHOP, 2);
    expect([machine.got('first'), machine.got('urgent')]).toEqual([[1], []]);
    machine.do({ kind: 'settle', consumer: new ConsumerId('first', first), ids: [0] });
    expect([machine.got('first'), machine.got('urgent')]).toEqual([[1], [2]]);
  });

  test('a single active consumer gives way to a higher priority when it has returned its messages (Q4-34)', () => {
    const machine = filled(1, { singleActive: true });
    const [first, urgent] = [pid('a'), pid('b')];
    machine.consume(first, 'first', 5);
    machine.consume(urgent, 'urgent', 5, 3);
    giveBack(machine, first, 'first', 0, true);
    expect([machine.got('first'), machine.got('urgent')]).toEqual([[1], [1]]);
  });

  test('in 4.0, a single active consumer that returns its messages gives way only when another consumer comes', () => {
    const machine = new TestMachine(
      { singleActive: true, returnsGoFirst: true },
      getQuorumParts(getVersion('4.0')).fifo,
    );
    const [first, urgent] = [pid('a'), pid('b')];
    machine.publish(SHOP, 1);
    machine.consume(first, 'first', 5);
    machine.consume(urgent, 'urgent', 5, 3);
    giveBack(machine, first, 'first', 0, true);
    machine.publish(SHOP, 2);
    expect([machine.got('first'), machine.got('urgent')]).toEqual([[1], []]);
    machine.consume(pid('c'), 'third', 5);
    expect([machine.got('first'), machine.got('urgent')]).toEqual([[1], [1, 2]]);
  });

  test('a single active consumer goes on if the consumer with a higher priority has left (Q4-34)', () => {
    const machine = filled(1, { singleActive: true });
    const [first, urgent] = [pid('a'), pid('b')];
    machine.consume(first, 'first', 1);
    machine.consume(urgent, 'urgent', 5, 3);
    machine.do({ kind: 'down', pid: urgent, reason: 'noproc' });
    machine.publish(SHOP, 2);
    machine.do({ kind: 'settle', consumer: new ConsumerId('first', first), ids: [0] });
    expect(machine.got('first')).toEqual([1, 2]);
  });

  test('a single active consumer on a lost node keeps its messages until the consumer timeout (Q4-34)', () => {
    const machine = filled(1, { singleActive: true, consumerTimeoutUs: 100 * SECOND });
    const [far, urgent] = [pid('b'), pid('a')];
    machine.consume(far, 'far', 5);
    machine.do({ kind: 'down', pid: far, reason: 'noconnection' }, 0);
    machine.consume(urgent, 'urgent', 5, 3);
    expect(machine.notifications).toEqual(['b left out', '1 locked up']);
    machine.do({ kind: 'expire' }, 60 * SECOND);
    machine.do({ kind: 'nodeup', node: 'b' }, 70 * SECOND);
    expect(machine.got('urgent')).toEqual([]);
    machine.do({ kind: 'expire' }, 100 * SECOND);
    expect(machine.got('urgent')).toEqual([1]);
  });

  test('a single active consumer that times out is replaced, and waits for its next turn (Q4-31, Q4-34)', () => {
    const machine = filled(1, { singleActive: true, consumerTimeoutUs: 10 * SECOND });
    const [first, second] = [pid('a'), pid('b')];
    machine.consume(first, 'first', 1);
    machine.consume(second, 'second', 1);
    machine.do({ kind: 'expire' }, 10 * SECOND);
    machine.publish(SHOP, 2, undefined, undefined, 11 * SECOND);
    machine.do({ kind: 'settle', consumer: new ConsumerId('first', first), ids: [0] }, 12 * SECOND);
    expect([machine.got('first'), machine.got('second')]).toEqual([[1], [1]]);
    machine.do({ kind: 'expire' }, 20 * SECOND);
    expect([machine.got('first'), machine.got('second')]).toEqual([[1, 1], [1]]);
    expect(machine.notifications).toEqual(['first timed out', 'second timed out']);
    machine.do({ kind: 'expire' }, 30 * SECOND);
    machine.publish(SHOP, 3, undefined, undefined, 31 * SECOND);
    expect(machine.notifications).toEqual([
      'first timed out',
      'second timed out',
      'first timed out',
      'a left out',
    ]);
    expect([machine.got('first'), machine.got('second')]).toEqual([[1, 1], [1]]);
  });

  test('a single active consumer stays active for a minute after its node is lost (Q4-34)', () => {
    const machine = filled(1, { singleActive: true });
    const far = pid('b');
    machine.consume(far, 'far', 5);
    machine.consume(pid('a'), 'near', 5);
    machine.do({ kind: 'down', pid: far, reason: 'noconnection' }, 0);
    machine.consume(pid('c'), 'late', 5);
    machine.publish(SHOP, 2);
    expect([machine.got('near'), machine.got('late')]).toEqual([[], []]);
    machine.do({ kind: 'expire' }, 60 * SECOND);
    expect(machine.got('near')).toEqual([1, 2]);
  });
});

test('in 4.3, a purge deletes delayed messages and kept dead letters, too (Q4-38)', () => {
  const machine = filled(3, {
    delayedRetry: { type: 'all', minUs: SECOND, maxUs: SECOND },
    keepsDeadLetters: true,
  });
  const house = pid('a');
  machine.consume(house, 'c', 2);
  machine.do({ kind: 'cancel', consumer: new ConsumerId('c', house) });
  giveBack(machine, house, 'c', 0, true);
  machine.do({ kind: 'settle', consumer: new ConsumerId('c', house), ids: [1], discards: 'failed' });
  expect(machine.do({ kind: 'purge' })).toEqual({ purged: 3 });
  expect(machine.state.messagesHeld).toBe(0);
});
