import { describe, expect, it } from 'vitest';
import { held, MirrorWorld, getMirror, listNodes, range, TestChannel } from './world.ts';
import { rabbitQueue } from '../../../../sim/rabbitmq/broker/queue-record.ts';
import { getLeaderPid } from '../../../../sim/rabbitmq/queues/classic/mirror-lists.ts';

/**
 * A queue with a leader on a and a backlog of 50 messages. The mirror on c was added later and only has the next 10.
 */
function lateMirror(definition = {}): MirrorWorld {
  const world = new MirrorWorld(['a', 'b', 'c'], 'late', ['c']);
  world.mirrored(world.node('a'), 'q', { 'ha-mode': 'nodes', 'ha-params': ['a', 'c'], ...definition });
  const channel = new TestChannel(world.node('b'));
  world.publishMany(channel, world.at('b'), 1, 50);
  world.settle(1);
  world.restart('c');
  world.publishMany(channel, world.at('b'), 51, 10);
  world.settle(1);
  return world;
}

describe('promotion', () => {
  it('MIR-18, MIR-23: a promoted mirror that was not synchronised loses exactly the older messages', () => {
    const world = lateMirror();
    expect(listNodes(world.at('a').syncSlavePids)).toEqual([]);
    expect(getMirror(world.at('a').slavePids[0]!).depthDelta).toBe(50);
    world.kill(world.node('a'));
    world.settle(2);
    const record = world.at('c');
    expect(record.pid!.node).toBe('c');
    expect(held(record.pid!)).toEqual(range(51, 10));
  });

  it('MIR-17, MIR-20: with when-synced, an unsynchronised mirror is not promoted, and the old leader returns', () => {
    const world = lateMirror({ 'ha-promote-on-failure': 'when-synced' });
    const destroyed = world.watch('copy_destroyed');
    const old = world.at('b').pid!;
    world.kill(world.node('a'));
    world.settle(2);
    expect(world.at('b').pid).toBe(old);
    expect(
      destroyed.filter(({ why }) => why === 'promotion_refused').map(({ sequence }) => sequence),
    ).toEqual(range(51, 10));
    world.restart('a');
    expect(world.at('b').pid!.node).toBe('a');
    expect(world.at('b').pid).not.toBe(old);
    expect(held(world.at('b').pid!)).toEqual(range(1, 60));
  });

  it('MIR-17: with when-synced, an empty mirror is promoted if a synchronised mirror died with the leader (HAZ-4)', () => {
    const world = new MirrorWorld();
    world.mirrored(world.node('a'), 'q', { 'ha-mode': 'all', 'ha-promote-on-failure': 'when-synced' });
    const channel = new TestChannel(world.node('a'));
    world.publishMany(channel, world.at('a'), 1, 10);
    world.settle(1);
    world.kill(world.node('b'));
    world.settle(2);
    world.restart('b');
    expect(listNodes(world.at('a').syncSlavePids)).toEqual(['c']);
    world.kill(world.node('a'));
    world.kill(world.node('c'));
    world.settle(3);
    expect(world.at('b').pid!.node).toBe('b');
    expect(held(world.at('b').pid!)).toEqual([]);
  });

  it('MIR-33: unacknowledged messages of a dead leader return to their places in the queue', () => {
    const world = new MirrorWorld();
    const record = world.mirrored(world.node('a'), 'q');
    const consumer = new TestChannel(world.node('b'));
    world.publishMany(new TestChannel(world.node('b')), world.at('b'), 1, 10);
    world.settle(1);
    consumer.consume(record, { prefetch: 4 });
    world.settle(1);
    expect(consumer.sequences()).toEqual(range(1, 4));
    consumer.settle('complete', consumer.deliveries[1]!);
    world.settle(1);
    const requeued = world.watch('copy_requeued');
    world.kill(world.node('a'));
    world.settle(2);
    expect(world.at('b').pid!.node).toBe('b');
    expect(requeued.map(({ sequence }) => sequence)).toEqual([1, 3, 4, 5]);
    expect(held(world.at('b').pid!)).toEqual([1, ...range(3, 8)]);
    expect(held(world.at('b').slavePids[0]!)).toEqual([1, ...range(3, 8)]);
  });

  it('MIR-15: a mirror is promoted between 100 and 500 ms after the death of the leader', () => {
    const world = new MirrorWorld();
    world.mirrored(world.node('a'), 'q');
    const killedAtS = world.nowS;
    world.kill(world.node('a'));
    while (world.at('b').pid!.node === 'a') world.settle(0.001);
    expect(world.nowS - killedAtS).toBeGreaterThan(0.1);
    expect(world.nowS - killedAtS).toBeLessThan(0.5);
  });

  it('MIR-21: a synchronised mirror takes over from a leader that stops', () => {
    const world = new MirrorWorld();
    world.mirrored(world.node('a'), 'q');
    world.publishMany(new TestChannel(world.node('c')), world.at('c'), 1, 5);
    world.settle(1);
    const promoted = world.watch('queue_promoted');
    world.stop(world.node('a'));
    expect(world.at('b').pid!.node).toBe('b');
    expect(promoted.map(({ why }) => why)).toEqual(['shutdown']);
    expect(held(world.at('b').pid!)).toEqual(range(1, 5));

    const two = new MirrorWorld(['a', 'b']);
    two.mirrored(two.node('a'), 'q');
    const promotedOfTwo = two.watch('queue_promoted');
    two.stop(two.node('a'));
    expect(promotedOfTwo.map(({ node, why }) => [node, why])).toEqual([['b', 'shutdown']]);
  });

  it('CLU-22: a node that stops its replicas starts no new mirror, and does stop', () => {
    const world = lateMirror();
    world.declare(world.node('b'), 'r');
    const { type, context } = world.node('a');
    const caller = new TestChannel(world.node('a'));
    let ended = false;
    // The queue's leader on a waits for a mirror that it cannot reach. In the meantime, another queue's leader wants
    // to add a mirror on a.
    world.cut('a', 'c');
    caller.do(() => type.stop(context, caller, () => (ended = true)));
    world.settle(1);
    expect(ended).toBe(false);
    world.setPolicy('b', { 'ha-mode': 'nodes', 'ha-params': ['a', 'b'] }, 'r');
    world.settle(40);
    expect(ended).toBe(true);
    expect(world.at('b', 'r').slavePids).toEqual([]);
  });

  it('MIR-21: a leader that stops without a synchronised mirror removes its mirrors, unless ha-promote-on-shutdown is always', () => {
    const world = lateMirror();
    const destroyed = world.watch('copy_destroyed');
    world.stop(world.node('a'));
    expect(world.at('b').slavePids).toEqual([]);
    expect(world.at('b').pid!.node).toBe('a');
    expect(destroyed.map(({ node, why }) => [node, why])).toContainEqual(['c', 'mirrors_stopped']);
    world.restart('a');
    expect(held(world.at('b').pid!)).toEqual(range(1, 60));

    const always = lateMirror({ 'ha-promote-on-shutdown': 'always' });
    always.stop(always.node('a'));
    expect(always.at('c').pid!.node).toBe('c');
    expect(held(always.at('c').pid!)).toEqual(range(51, 10));
  });

  it('MIR-23, MIR-49: an old leader that returns becomes an empty, unsynchronised mirror', () => {
    const world = new MirrorWorld();
    world.mirrored(world.node('a'), 'q');
    world.publishMany(new TestChannel(world.node('c')), world.at('c'), 1, 5);
    world.settle(1);
    world.kill(world.node('a'));
    world.settle(2);
    const destroyed = world.watch('copy_destroyed');
    world.restart('a');
    const record = world.at('b');
    expect(listNodes(record.slavePids)).toEqual(['c', 'a']);
    expect(listNodes(record.syncSlavePids)).toEqual(['c']);
    expect(held(record.slavePids[1]!)).toEqual([]);
    world.kill(world.node('c'));
    world.settle(2);
    world.restart('c');
    const losses = new Set(destroyed.map(({ node, role, why }) => [node, role, why].join(' ')));
    expect([...losses]).toEqual(['a leader erased', 'c mirror erased']);
  });

  it('MIR-14: all mirrors learn of a promotion, not only the neighbours of the dead leader', () => {
    const world = new MirrorWorld(['a', 'b', 'c', 'd', 'e']);
    world.mirrored(world.node('a'), 'q');
    world.kill(world.node('a'));
    // This is before the first message that an idle coordinator sends by itself.
    world.settle(0.6);
    const record = world.at('e');
    expect(record.pid!.node).toBe('b');
    expect(listNodes(record.slavePids)).toEqual(['c', 'd', 'e']);
    for (const pid of record.slavePids) {
      expect(getMirror(pid).gm.viewMembers.length).toBe(4);
      expect(getMirror(pid).leader).toBe(record.pid);
    }
  });

  it('MIR-14: in a quiet ring, all mirrors learn of a death from the next message of an idle coordinator', () => {
    const world = new MirrorWorld(['a', 'b', 'c', 'd', 'e']);
    world.mirrored(world.node('a'), 'q');
    world.kill(world.node('c'));
    world.settle(3);
    const { slavePids } = world.at('a');
    expect(listNodes(slavePids).toSorted()).toEqual(['b', 'd', 'e']);
    for (const pid of slavePids) expect(getMirror(pid).gm.viewMembers.length).toBe(4);
  });

  it('MIR-48: each side of a cut has its own leader', () => {
    const world = new MirrorWorld();
    world.mirrored(world.node('a'), 'q');
    world.publishMany(new TestChannel(world.node('c')), world.at('c'), 1, 5);
    world.settle(1);
    world.cut('a', 'b');
    world.cut('a', 'c');
    world.settle(30);
    expect(world.at('a').pid!.node).toBe('a');
    expect(world.at('b').pid!.node).toBe('b');
    expect(held(world.at('a').pid!)).toEqual(range(1, 5));
    expect(held(world.at('b').pid!)).toEqual(range(1, 5));
  });
});

describe('deletion', () => {
  it('MIR-22: a deleted queue takes its mirrors with it, and can be declared again', () => {
    const world = new MirrorWorld();
    const record = world.mirrored(world.node('a'), 'q');
    world.publishMany(new TestChannel(world.node('c')), world.at('c'), 1, 5);
    world.settle(1);
    const mirrors = world.at('a').slavePids;
    const caller = new TestChannel(world.node('b'));
    let answer: unknown;
    const node = world.node('b');
    caller.do(() =>
      node.type.delete(
        node.context,
        caller,
        record,
        { ifUnused: false, ifEmpty: false },
        (a) => (answer = a),
      ),
    );
    world.settle(2);
    expect(answer).toEqual({ messageCount: 5 });
    expect(world.node('b').mnesia.read(rabbitQueue, 'q')).toBeUndefined();
    for (const pid of mirrors) expect(pid.process.alive).toBe(false);
    world.mirrored(world.node('b'), 'q');
    expect(listNodes(world.at('a').syncSlavePids).toSorted()).toEqual(['a', 'c']);
  });
});

it('MIR-61: a leader crashes on an instruction from the ring, and its mirror takes over', () => {
  const world = lateMirror();
  const batch = { type: 'gm', number: 0, instructions: [], bytes: 0, hasControl: false } as const;
  world.node('a').context.vm.send(getLeaderPid(world.at('a'))!, batch, 0);
  world.settle(3);
  expect(world.at('a').pid?.node).toBe('c');
});
