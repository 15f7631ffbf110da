// NET-14: a process that fills the output queue of a connection is suspended until half of the queue has drained.
// Messages that must not suspend their sender are dropped.
import { describe, expect, test } from 'vitest';
import { BUSY_LIMIT_BYTES } from '../../../sim/world/erlang/peer.ts';
import { PERFECT_LINK } from '../../../sim/world/network/network.ts';
import { pair } from './actor.ts';

const HALF = BUSY_LIMIT_BYTES / 2;

/** A pair of processes on a cut link. The data that wait for the link are 100 bytes below the limit. */
function nearlyFull() {
  const pairUp = pair();
  const { world, caller, toCallee } = pairUp;
  world.cut('a', 'b');
  caller.send(toCallee, { type: 'large' }, BUSY_LIMIT_BYTES - 100);
  return pairUp;
}

describe('NET-14: a busy connection', () => {
  test('a process that fills a busy connection to its limit is suspended, also for urgent messages', () => {
    const { world, caller, toCallee } = nearlyFull();
    caller.deliver({ type: 'free' });
    world.runUntil(2);
    expect(caller.words).toEqual(['free']);
    caller.send(toCallee, { type: 'last' }, 100);
    caller.deliver({ type: 'message' });
    caller.deliverUrgent(() => caller.tell('urgent'));
    world.runUntil(3);
    expect(caller.words).toEqual(['free']);
  });

  test('a sender on a busy connection resumes after half of the data have drained, and its data arrive', () => {
    const { world, caller, callee, toCallee } = nearlyFull();
    caller.send(toCallee, { type: 'last' }, 100);
    caller.deliver({ type: 'message' });
    world.runUntil(3);
    world.heal('a', 'b');
    world.runUntil(8);
    expect(callee.words).toEqual(['large', 'last']);
    expect(caller.words).toEqual(['message']);
  });

  test('a sender on a busy connection stays suspended while more than half of the data wait', () => {
    const { world, caller, callee, toCallee } = pair();
    // Each half takes two seconds, one after the other.
    world.network.link('a', 'b').configure({ ...PERFECT_LINK, bandwidthBps: HALF * 4 });
    caller.send(toCallee, { type: 'first half' }, HALF);
    world.runUntil(1.001);
    caller.send(toCallee, { type: 'second half' }, HALF);
    caller.deliver({ type: 'message' });
    world.runUntil(2.9);
    expect([callee.words, caller.words]).toEqual([[], []]);
    world.runUntil(3.1);
    expect([callee.words, caller.words]).toEqual([['first half'], ['message']]);
    world.runUntil(6);
    expect([callee.words, caller.words]).toEqual([['first half', 'second half'], ['message']]);
  });

  test('a suspended sender resumes when the busy connection is given up, and its data are lost', () => {
    const { world, caller, callee, toCallee } = nearlyFull();
    caller.send(toCallee, { type: 'last' }, 100);
    caller.deliver({ type: 'message' });
    world.runUntil(20);
    expect(caller.words).toEqual(['message']);
    expect(callee.words).toEqual([]);
  });

  test('a busy connection drops messages that must not suspend their sender', () => {
    const { world, a, caller, callee, toCallee } = nearlyFull();
    expect(a.sendIfConnected(toCallee, { type: 'raft' }, 10)).toBe(true);
    caller.send(toCallee, { type: 'last' }, 100);
    expect(a.sendIfConnected(toCallee, { type: 'refused' }, 10)).toBe(false);
    world.heal('a', 'b');
    world.runUntil(8);
    expect(callee.words).toEqual(['large', 'raft', 'last']);
  });

  test('a process that an operator has suspended, too, does not resume when the busy connection drains', () => {
    const { world, caller, toCallee } = nearlyFull();
    const operator = {};
    caller.suspendBy(operator);
    caller.send(toCallee, { type: 'last' }, 100);
    caller.deliver({ type: 'message' });
    world.heal('a', 'b');
    world.runUntil(8);
    expect(caller.words).toEqual([]);
    caller.resumeBy(operator);
    world.runUntil(9);
    expect(caller.words).toEqual(['message']);
  });
});
