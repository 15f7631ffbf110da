/**
 * Promise: mirrors have the same messages as the leader, whatever the leader drops. A promoted mirror keeps the same
 * limits (MIR-10, MIR-33).
 */
import { describe, expect, it } from 'vitest';
import { rabbitExchange } from '../../../../sim/rabbitmq/broker/routing/exchange.ts';
import { recoverTopology } from '../../../../sim/rabbitmq/broker/declarations/recovery.ts';
import { held, MirrorWorld, getMirror, range, TestChannel } from './world.ts';

const ALL = { 'ha-mode': 'all' };

/** A cluster whose metadata has the default exchanges of every virtual host. */
function cluster(): MirrorWorld {
  const world = new MirrorWorld();
  const { context } = world.node('a');
  const caller = new TestChannel(world.node('a'));
  caller.do(() => recoverTopology(context, caller, () => {}));
  world.settle(1);
  expect(context.database.read(rabbitExchange, '')).toBeDefined();
  return world;
}

function replicas(world: MirrorWorld, queue = 'q'): number[][] {
  const { pid, slavePids } = world.at('b', queue);
  return [pid!, ...slavePids].map(held);
}

describe('a mirrored queue with limits', () => {
  it('all replicas of a mirrored queue drop the same messages at the length limit', () => {
    const world = cluster();
    const record = world.mirrored(world.node('a'), 'q', { ...ALL, 'max-length': 10 });
    const channel = new TestChannel(world.node('c'));
    world.publishMany(channel, world.at('c'), 1, 30);
    world.settle(2);
    expect(replicas(world)).toEqual([range(21, 10), range(21, 10), range(21, 10)]);
    expect(channel.settledNumbers.toSorted((x, y) => x - y)).toEqual(range(1, 30));
    expect(record.policy?.definition['max-length']).toBe(10);
  });

  it('all replicas of a mirrored queue expire the same messages, also after a promotion', () => {
    const world = cluster();
    world.mirrored(world.node('a'), 'q', { ...ALL, 'message-ttl': 4000 });
    const channel = new TestChannel(world.node('c'));
    world.publishMany(channel, world.at('c'), 1, 20);
    world.settle(1);
    world.kill(world.node('a'));
    world.settle(2);
    expect(world.at('c').pid!.node).toBe('b');
    expect(replicas(world)).toEqual([range(1, 20), range(1, 20)]);
    world.settle(2);
    expect(replicas(world)).toEqual([[], []]);
  });

  it('a mirrored queue can dead-letter into another mirrored queue without unmatched copies', () => {
    const world = cluster();
    world.mirrored(world.node('b'), 'dead');
    const args = { 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'dead' };
    world.mirrored(world.node('a'), 'q', { ...ALL, 'max-length': 5 }, { arguments: args });
    const channel = new TestChannel(world.node('c'));
    world.publishMany(channel, world.at('c'), 1, 500);
    world.settle(3);
    expect(replicas(world)).toEqual([range(496, 5), range(496, 5), range(496, 5)]);
    const sorted = replicas(world, 'dead');
    expect(sorted).toEqual([range(1, 495), range(1, 495), range(1, 495)]);
    const source = world.at('a').pid!;
    for (const pid of world.at('b', 'dead').slavePids)
      expect(getMirror(pid).copyMatcher.senders.get(source)?.unmatched.length ?? 0).toBe(0);
  });

  it('a full mirrored queue sends nacks, but a refused message without confirms blocks the mirrors (MIR-38)', () => {
    const world = cluster();
    world.mirrored(world.node('a'), 'q', { ...ALL, 'max-length': 5, overflow: 'reject-publish' });
    const careful = new TestChannel(world.node('c'));
    world.publishMany(careful, world.at('c'), 1, 8);
    world.settle(1);
    expect(careful.settledNumbers.toSorted((x, y) => x - y)).toEqual(range(1, 5));
    expect(careful.rejectedNumbers).toEqual([6, 7, 8]);
    const careless = new TestChannel(world.node('c'));
    careless.publish(world.at('c'), world.message(9), false);
    world.settle(1);
    const { slavePids } = world.at('c');
    expect(
      slavePids.map((pid) => getMirror(pid).copyMatcher.senders.get(careful.pid)?.unmatched.length ?? 0),
    ).toEqual([0, 0]);
    expect(
      slavePids.map((pid) => getMirror(pid).copyMatcher.senders.get(careless.pid)?.unmatched.length ?? 0),
    ).toEqual([1, 1]);
  });

  it('a new mirror gets the expiry times with the messages (MIR-28)', () => {
    const world = cluster();
    world.declare(world.node('a'), 'q', { arguments: { 'x-message-ttl': 8000 } });
    const channel = new TestChannel(world.node('a'));
    world.publishMany(channel, world.at('a'), 1, 10);
    world.settle(1);
    world.setPolicy('a', { 'ha-mode': 'all', 'ha-sync-mode': 'automatic' });
    world.settle(2);
    expect(replicas(world)).toEqual([range(1, 10), range(1, 10), range(1, 10)]);
    world.kill(world.node('a'));
    world.settle(1);
    expect(replicas(world)).toEqual([range(1, 10), range(1, 10)]);
    world.settle(4);
    expect(replicas(world)).toEqual([[], []]);
  });
});
