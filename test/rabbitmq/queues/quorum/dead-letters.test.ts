// QQ-25, command by command, for a queue with at-least-once dead lettering: the dead letters that it keeps, the
// consumer that gets them, and the moment at which it drops them (`rabbit_fifo_dlx`).
import { beforeEach, describe, expect, test } from 'vitest';
import type { ChannelPid } from '../../../../sim/rabbitmq/broker/queue-type.ts';
import { ConsumerId } from '../../../../sim/rabbitmq/queues/quorum/commands.ts';
import type { DeadLetterWorkerPid } from '../../../../sim/rabbitmq/queues/quorum/dead-letter-worker.ts';
import type { FifoConfig } from '../../../../sim/rabbitmq/queues/quorum/fifo-config.ts';
import { buildFifoConfig } from '../../../../sim/rabbitmq/queues/quorum/fifo-config.ts';
import type { QueueRecord } from '../../../../sim/rabbitmq/broker/queue-record.ts';
import { TestMachine, NOTHING, pid } from './machine.ts';

const KEEPING: Partial<FifoConfig> = {
  overflow: 'reject-publish',
  deadLetter: { exchange: 'morgue', routingKey: null },
  keepsDeadLetters: true,
};

let machine: TestMachine;
let shop: ChannelPid;
let worker: DeadLetterWorkerPid;

function keeping(config: Partial<FifoConfig> = {}): void {
  machine = new TestMachine({ ...KEEPING, ...config });
}

/** Publishes messages that expire at once. */
function die(...sequences: readonly number[]): void {
  for (const sequence of sequences) machine.publish(shop, sequence, 1);
  machine.do({ kind: 'expire' }, 1_000_000);
}

function attach(process: DeadLetterWorkerPid = worker, prefetch = 32): void {
  machine.do({ kind: 'dead_letter_checkout', pid: process, prefetch });
}

function settle(...ids: readonly number[]): void {
  machine.do({ kind: 'dead_letter_settle', ids });
}

beforeEach(() => {
  keeping();
  shop = pid('a');
  worker = pid('a');
});

describe('dead messages (QQ-25)', () => {
  test('a queue keeps rejected, expired and too often returned messages as dead letters', () => {
    keeping({ deliveryLimit: 0 });
    machine.consume(shop, 'c', 1);
    machine.publish(shop, 1);
    machine.do({ kind: 'settle', consumer: new ConsumerId('c', shop), ids: [0], discards: 'failed' });
    machine.publish(shop, 2);
    machine.do({ kind: 'return', consumer: new ConsumerId('c', shop), ids: [1], isFailure: true });
    machine.do({ kind: 'cancel', consumer: new ConsumerId('c', shop) });
    die(3);
    expect(machine.notifications).toEqual(['kept rejected 1', 'kept delivery_limit 2', 'kept expired 3']);
    expect([machine.state.total, machine.state.deadLetters.count]).toEqual([0, 3]);
  });

  test('the dead-letter worker gets the oldest dead letters first, and no more than its prefetch', () => {
    die(1, 2, 3);
    expect(machine.toWorker).toEqual([]);
    attach(worker, 2);
    expect(machine.toWorker).toEqual(['0: 1', '1: 2']);
    settle(1);
    expect(machine.toWorker).toEqual(['0: 1', '1: 2', '2: 3']);
    expect(machine.notifications.slice(3)).toEqual(['passed on 2']);
  });

  test('a dead letter leaves the queue only when it is settled', () => {
    attach();
    die(1, 2);
    settle(0, 0, 7);
    expect(machine.notifications).toEqual(['kept expired 1', 'kept expired 2', 'passed on 1']);
    expect(machine.state.deadLetters.count).toBe(1);
    settle(1);
    expect([machine.state.deadLetters.count, machine.state.deadLetters.bytes]).toEqual([0, 0]);
  });

  test('a new dead-letter worker gets all open dead letters again, with new numbers', () => {
    attach(worker, 2);
    die(1, 2, 3);
    const next = pid('b');
    attach(next, 2);
    expect(machine.toWorker).toEqual(['0: 1', '1: 2', '0: 1', '1: 2']);
    expect(machine.state.deadLetters.workerPid).toBe(next);
    settle(0, 1);
    expect(machine.toWorker.at(-1)).toBe('2: 3');
  });

  test('dead letters count against the limits of the queue', () => {
    keeping({ maxLength: 2 });
    die(1, 2);
    expect(machine.notifications).not.toContain('reject_publish');
    die(3);
    expect(machine.notifications).toContain('reject_publish');
    attach();
    settle(0);
    expect(machine.notifications).not.toContain('go');
    settle(1);
    expect(machine.notifications).toContain('go');
    keeping({ maxLengthBytes: 25 });
    die(1, 2);
    expect(machine.notifications).not.toContain('reject_publish');
    die(3);
    expect(machine.notifications).toContain('reject_publish');
  });

  test('a purge does not delete dead letters', () => {
    die(1);
    machine.publish(shop, 2);
    expect(machine.do({ kind: 'purge' })).toEqual({ purged: 1 });
    expect([...machine.state.all()].map(({ sequence }) => sequence)).toEqual([1]);
  });

  test('a dead letter keeps its place in the log until it is settled', () => {
    die(1);
    expect(machine.released).toEqual([]);
    expect(machine.state.smallestIndex).toBe(1);
    attach();
    settle(0);
    expect(machine.released).toHaveLength(1);
    expect(machine.state.smallestIndex).toBeUndefined();
  });

  test('a copy of the state has the dead letters, and does not change with the queue', () => {
    die(1, 2);
    attach(worker, 1);
    const copy = machine.state.copy();
    settle(0);
    die(3);
    expect([...copy.all()].map(({ sequence }) => sequence)).toEqual([2, 1]);
    expect(copy.deadLetters.settle([0])).toHaveLength(1);
  });
});

describe('a change of the settings (QQ-25)', () => {
  const sentOnce: FifoConfig = { ...NOTHING, deadLetter: { exchange: 'morgue', routingKey: null } };
  const kept: FifoConfig = { ...NOTHING, ...KEEPING };

  test('a change to at-most-once drops the kept dead letters and ends the worker', () => {
    attach(worker, 1);
    die(1, 2);
    machine.do({ kind: 'update_config', config: sentOnce });
    expect(machine.notifications.slice(2)).toEqual(['worker: end', 'purged 2', 'purged 1']);
    expect(machine.state.deadLetters.count).toBe(0);
    machine.publish(shop, 3, 1);
    machine.do({ kind: 'expire' }, 2_000_000);
    expect(machine.notifications.at(-1)).toBe('expired 3');
    settle(0);
    attach();
    expect(machine.state.deadLetters.workerPid).toBeNull();
  });

  test('a change to at-least-once starts a worker, and a later change makes the worker read the topology again', () => {
    machine = new TestMachine(sentOnce);
    machine.do({ kind: 'update_config', config: kept });
    expect(machine.notifications).toEqual(['start worker']);
    attach();
    machine.do({ kind: 'update_config', config: kept });
    expect(machine.notifications).toEqual(['start worker', 'worker: topology']);
  });
});

describe('a queue keeps its dead letters (QQ-25)', () => {
  const args = {
    'x-queue-type': 'quorum',
    'x-dead-letter-exchange': 'morgue',
    'x-dead-letter-strategy': 'at-least-once',
    'x-overflow': 'reject-publish',
  };
  const keeps = (
    queueArguments: QueueRecord['arguments'],
    definition?: QueueRecord['arguments'],
  ): boolean => {
    const policy = definition === undefined ? null : { name: 'p', definition };
    const record: Partial<QueueRecord> = { name: 'q', arguments: queueArguments, policy };
    return buildFifoConfig(record as QueueRecord).keepsDeadLetters;
  };

  test('a queue keeps dead letters only with at-least-once, an exchange and reject-publish', () => {
    expect(keeps(args)).toBe(true);
    for (const missing of ['x-dead-letter-exchange', 'x-dead-letter-strategy', 'x-overflow'])
      expect([missing, keeps({ ...args, [missing]: undefined! })]).toEqual([missing, false]);
    expect(keeps({ ...args, 'x-overflow': 'drop-head' })).toBe(false);
  });

  test('a policy can turn on at-least-once, but the argument wins for the strategy, and the policy for the overflow', () => {
    const { 'x-dead-letter-strategy': _, 'x-overflow': __, ...others } = args;
    const policy = { 'dead-letter-strategy': 'at-least-once', overflow: 'reject-publish' };
    expect(keeps(others, policy)).toBe(true);
    expect(keeps({ ...others, 'x-dead-letter-strategy': 'at-most-once' }, policy)).toBe(false);
    expect(keeps(args, { overflow: 'drop-head' })).toBe(false);
  });
});
