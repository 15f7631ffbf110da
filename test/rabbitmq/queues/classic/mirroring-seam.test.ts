import { describe, expect, it } from 'vitest';
import { assumePid, type Message, type Pid } from '../../../../sim/world/erlang/message.ts';
import { VariableQueue } from '../../../../sim/rabbitmq/queues/classic/variable-queue.ts';
import { openMirror, promoteMirror } from '../../../../sim/rabbitmq/queues/classic/classic-queue-type.ts';
import type { DeliverToQueue } from '../../../../sim/rabbitmq/queues/classic/leader-messages.ts';
import type { Leader } from '../../../../sim/rabbitmq/queues/classic/leader.ts';
import type { MirroredLeader, Mirroring } from '../../../../sim/rabbitmq/queues/classic/mirroring.ts';
import { QueueProcess, type QueueBehaviour } from '../../../../sim/rabbitmq/queues/classic/queue-process.ts';
import { QueueWorld, TestChannel } from './world.ts';
import { copyWithMirrors } from '../../../../sim/rabbitmq/queues/classic/mirror-lists.ts';

const NOTHING: QueueBehaviour = {
  handleMessage() {},
  handleCall() {},
  getPriority: () => 0,
  costUs: () => 0,
  onIdle() {},
  onExit() {},
  onShutdown() {},
  onVmDeath() {},
};

/** Mirroring without mirrors. It logs the calls, and tests replace its answers. */
class StubMirroring implements Mirroring {
  readonly asked: string[] = [];
  /** The time that mirrors take to start. */
  startUs = 0;

  isMirrored(): boolean {
    return true;
  }

  eligibleLeaders(): null {
    return null;
  }

  startMirroring({ process }: Leader, done: () => void): void {
    this.asked.push('start');
    if (this.startUs === 0) done();
    else
      process.ask(
        assumePid<Pid<never, Message>>(process.pid),
        { type: 'never' },
        { reply: done, failed: done, timeoutUs: this.startUs },
      );
  }

  policyChanged(): void {
    this.asked.push('policy');
  }

  handleLeaderMessage(leader: MirroredLeader, message: { type: string }): boolean {
    if (message.type === 'sync_mirrors')
      leader.process.receiveOnly(({ type }) => type === 'info' || type === 'cancel_sync_mirrors');
    else if (message.type === 'cancel_sync_mirrors') leader.process.receiveAll();
    else return false;
    return true;
  }

  endSynchronisation(_leader: Leader, done: () => void): void {
    done();
  }

  beforeShutdown(_leader: Leader, done: () => void): void {
    this.asked.push('shutdown');
    done();
  }

  beforeDelete(_leader: Leader, done: () => void): void {
    this.asked.push('delete');
    done();
  }

  restartAsMirror(): QueueBehaviour {
    this.asked.push('mirror');
    return NOTHING;
  }

  virtualHostUp(): void {}

  stop(_context: unknown, _caller: unknown, done: () => void): void {
    done();
  }
}

describe('the messages from the queue process to mirroring', () => {
  it('MIR-28: a leader that synchronises its mirrors answers only info', () => {
    const world = new QueueWorld();
    const node = world.boot('a', new StubMirroring());
    const record = world.declare(node, 'q');
    const publisher = new TestChannel(node);
    const operator = new TestChannel(node);
    const call = (type: string): unknown[] => {
      const answers: unknown[] = [];
      const outcome = { reply: (value: unknown) => answers.push(value), failed: () => {} };
      operator.do(() => operator.ask(assumePid<Pid<never, Message>>(record.pid!), { type }, outcome));
      return answers;
    };
    publisher.publish(record, world.message(1));
    world.settle(0.000_05);
    // The second publish and the request wait for the first fsync. Then the second publish needs its own fsync.
    publisher.publish(record, world.message(2));
    call('sync_mirrors');
    world.settle(0.01);
    publisher.publish(record, world.message(3));
    world.settle();
    const info = call('info');
    const stat = call('stat');
    world.settle();
    expect(info).toMatchObject([{ messagesReady: 2 }]);
    expect(publisher.settledNumbers).toEqual([1]);
    expect(stat).toEqual([]);
    expect((record.pid!.process as QueueProcess).look()?.syncing).toBe(true);
    call('cancel_sync_mirrors');
    world.settle();
    // The answer comes before the third publish, because publishes have no priority (OVR-2).
    expect(stat).toMatchObject([{ messagesReady: 2 }]);
    expect(publisher.settledNumbers).toEqual([1, 2, 3]);
    expect((record.pid!.process as QueueProcess).look()?.syncing).toBe(false);
  });

  it('MIR-9: publishes wait until the mirrors of a new queue have started', () => {
    const world = new QueueWorld();
    const mirroring = new StubMirroring();
    mirroring.startUs = 100_000;
    const node = world.boot('a', mirroring);
    const caller = new TestChannel(node);
    const publisher = new TestChannel(node);
    const stored = world.watch('copy_stored');
    let declared = false;
    const record = { ...world.declare(node, 'other'), name: 'q', pid: null };
    caller.do(() => node.type.declare(node.context, caller, record, () => (declared = true)));
    world.settle(0.05);
    publisher.publish(world.record(node, 'q')!, world.message(1));
    world.settle(0.01);
    expect(declared).toBe(false);
    expect(stored).toEqual([]);
    world.settle();
    expect(declared).toBe(true);
    expect(publisher.settledNumbers).toEqual([1]);
  });

  it('MIR-50: a crashed leader waits while a mirror may be promoted, and becomes a mirror of the new leader', () => {
    const world = new QueueWorld();
    const mirroring = new StubMirroring();
    const a = world.boot('a', mirroring);
    const b = world.boot('b');
    const record = world.declare(a, 'q');
    const mirror = new QueueProcess(b.vm, 'mirror', () => NOTHING);
    const queues = world.metadata.table('rabbit_queue');
    queues.set('q', copyWithMirrors(record, { slavePids: [mirror.pid] }));
    world.settle();
    record.pid!.process.exit('crash');
    world.settle(20);
    expect(mirroring.asked).toEqual(['start']);
    queues.set('q', { ...record, pid: mirror.pid });
    world.settle(0.1);
    expect(mirroring.asked).toEqual(['start', 'mirror']);
  });

  it('MIR-22: a dropped leader erases its messages, and keeps the record of the queue', () => {
    const world = new QueueWorld();
    const node = world.boot('a', new StubMirroring());
    const record = world.declare(node, 'q');
    const publisher = new TestChannel(node);
    publisher.publish(record, world.message(1));
    world.settle();
    const destroyed = world.watch('copy_destroyed');
    record.pid!.process.shutdown('{shutdown, dropped}');
    world.settle();
    expect(destroyed).toMatchObject([{ sequence: 1, why: 'dropped' }]);
    expect(world.disks.get('a')!.list('')).toEqual([]);
    expect(world.record(node, 'q')).toBeDefined();
  });

  it('MIR-33: a promoted mirror keeps its pid, sends the open confirms and enqueues the unmatched messages', () => {
    const world = new QueueWorld();
    const node = world.boot('a');
    const record = world.declare(node, 'other');
    const publisher = new TestChannel(node);
    const process = new QueueProcess(node.vm, 'mirror', () => NOTHING);
    const content = openMirror(node.context, process, record, null);
    const channel = publisher.pid;
    const [held, late] = [world.message(1), world.message(2)];
    content.publish(held, { needsConfirming: true, expiresAtUs: 0 }, true, channel);
    const delivery = { message: late, confirmNumber: 8, mandatory: false };
    const unmatched: DeliverToQueue = { type: 'deliver', delivery, channel, asMirror: true };
    publisher.do(() => {
      publisher.client.deliver([{ ...record, pid: process.pid }], {
        ...delivery,
        message: held,
        confirmNumber: 7,
      });
      publisher.client.deliver([{ ...record, pid: process.pid }], { ...delivery, confirmNumber: 8 });
    });
    world.settle();
    process.become(
      promoteMirror(node.context, process, record, null, {
        backingQueue: content,
        startedWith: record,
        awaitingConfirm: [{ serial: held.serial, channel, confirmNumber: 7 }],
        unmatched: [unmatched],
        senders: [channel],
      }),
    );
    world.settle();
    // The process has got no message since it became the leader, so its sync timer has sent the confirms.
    expect(publisher.settledNumbers).toEqual([7, 8]);
    const consumer = new TestChannel(node);
    consumer.consume({ ...record, pid: process.pid });
    world.settle();
    expect(consumer.deliveries.map(({ message, redelivered }) => [message.sequence, redelivered])).toEqual([
      [1, true],
      [2, true],
    ]);
    expect(content).toBeInstanceOf(VariableQueue);
  });
});
