// Processes communicate only by signals: calls with exactly one outcome, monitors, links and exits.
import { describe, expect, test } from 'vitest';
import { defineName, type Message } from '../../../sim/world/erlang/message.ts';
import { waitMeasured } from '../../../sim/world/records/measured-waits.ts';
import { TestActor, pair } from './actor.ts';
import { SECOND, TICKTIME_US } from './world.ts';

describe('a call', () => {
  test('a call suspends the caller until the answer, and earlier messages wait', () => {
    const { world, caller, callee, toCallee } = pair();
    caller.callOut(toCallee, 'later');
    world.runUntil(2);
    caller.deliver({ type: 'earlier' });
    world.runUntil(3);
    expect(caller.words).toEqual([]);
    callee.answerAll();
    world.runUntil(4);
    expect(caller.words).toEqual(['late answer', 'earlier']);
  });

  test('a process makes one blocking call at a time, and its mailbox waits for all of them', () => {
    const { world, caller, callee, toCallee } = pair();
    caller.callOut(toCallee, 'later');
    caller.deliverUrgent(() => caller.callOut(toCallee, 'now'));
    caller.deliverUrgent(() => caller.nap(1000));
    caller.whenFree(() => caller.tell('free'));
    caller.deliver({ type: 'earlier' });
    caller.resume();
    world.runUntil(2);
    expect(caller.words).toEqual([]);
    callee.answerAll();
    world.runUntil(3);
    expect(caller.words).toEqual(['late answer', 'answer', 'awake', 'free', 'earlier']);
  });

  test('ask does not suspend the caller, which handles other messages before the answer', () => {
    const { world, caller, callee, toCallee } = pair();
    caller.askOut(toCallee, 'later');
    caller.deliver({ type: 'meanwhile' });
    world.runUntil(2);
    callee.answerAll();
    world.runUntil(3);
    expect(caller.words).toEqual(['meanwhile', 'late answer']);
  });

  test.each([
    ['never lived here', { node: 'a', name: 'nobody' }, 'failed: noproc'],
    ['never lived there', { node: 'b', name: 'nobody' }, 'failed: noproc'],
  ])('a call to a process that %s fails with noproc', (_where, to, outcome) => {
    for (const how of ['callOut', 'askOut'] as const) {
      const { world, caller } = pair();
      caller[how](to, 'now');
      caller.deliver({ type: 'next' });
      world.runUntil(2);
      expect(caller.words.toSorted()).toEqual([outcome, 'next'].toSorted());
    }
  });

  test('a call to a dead local process, and a monitor of it, fail with noproc', () => {
    const { world, a, caller } = pair();
    const dead = new TestActor(a, 'dead');
    dead.kill();
    world.runUntil(2);
    caller.callOut(dead.pid, 'now');
    caller.watchOutOfTurn(dead.pid);
    world.runUntil(3);
    expect(caller.words).toEqual(['failed: noproc', 'down: noproc']);
  });

  test('a call to a node without a connection fails at once if auto-connect is off', () => {
    const { world, a, caller } = pair();
    a.netKernel.setAutoConnect(false);
    caller.callOut({ node: 'c', name: 'callee' }, 'now');
    caller.watchOutOfTurn({ node: 'c', name: 'callee' });
    caller.deliver({ type: 'next' });
    world.runUntil(1.001);
    expect(caller.words).toEqual(['failed: noconnection', 'down: noconnection', 'next']);
  });

  test('a call fails once with the exit reason if the callee dies while it answers', () => {
    const { world, caller, toCallee } = pair();
    caller.callOut(toCallee, 'crash');
    world.runUntil(2);
    expect(caller.words).toEqual(['failed: crashed']);
  });

  test('NET-15: a call to a lost node fails with noconnection', () => {
    const { world, b, caller, toCallee } = pair();
    caller.callOut(toCallee, 'later');
    world.runUntil(2);
    b.kill();
    world.runUntil(3);
    expect(caller.words).toEqual(['failed: noconnection']);
  });

  test('a call that timed out ignores a late answer', () => {
    const { world, caller, callee, toCallee } = pair();
    caller.callOut(toCallee, 'later', 2 * SECOND);
    world.runUntil(4);
    callee.answerAll();
    world.runUntil(5);
    expect(caller.log).toEqual(['3 failed: timeout']);
  });

  test('a call that timed out ignores a late answer, also after a later call was answered', () => {
    const { world, caller, callee, toCallee } = pair();
    caller.callOut(toCallee, 'later', 2 * SECOND);
    world.runUntil(4);
    caller.callOut(toCallee, 'now');
    world.runUntil(5);
    callee.answerAll();
    world.runUntil(6);
    expect(caller.words).toEqual(['failed: timeout', 'answer']);
  });

  test('a call takes only the first of two answers', () => {
    const { world, caller, toCallee } = pair();
    caller.callOut(toCallee, 'twice');
    world.runUntil(3);
    expect(caller.words).toEqual(['first']);
  });

  test('a call during a short cut is answered after the heal', () => {
    const { world, caller, toCallee } = pair();
    world.cut('a', 'b');
    caller.callOut(toCallee, 'now');
    world.runUntil(4);
    world.heal('a', 'b');
    world.runUntil(10);
    expect(caller.words).toEqual(['answer']);
  });
});

describe('a suspended process', () => {
  test('a suspended process handles its messages after it resumes', () => {
    const { world, caller } = pair();
    caller.nap(SECOND);
    caller.deliver({ type: 'mail' });
    world.runUntil(3);
    expect(caller.log).toEqual(['2 awake', '2 mail']);
  });

  test('a suspended process hears at once that a monitored process is down', () => {
    const { world, b, caller, toCallee } = pair();
    caller.watchOutOfTurn(toCallee);
    world.runUntil(2);
    caller.nap(5 * SECOND);
    b.kill();
    world.runUntil(10);
    expect(caller.words).toEqual(['down: noconnection', 'awake']);
  });

  test('a suspended process resumes with the result of its helper', () => {
    const { world, caller } = pair();
    let finish: (then: () => void) => void = () => {};
    caller.helped((resumeWith) => (finish = resumeWith));
    caller.deliver({ type: 'mail' });
    world.runUntil(2);
    expect(caller.words).toEqual([]);
    finish(() => caller.tell('helped'));
    world.runUntil(3);
    expect(caller.words).toEqual(['helped', 'mail']);
  });

  test('a suspended process that is killed never gets its answer', () => {
    const { world, caller, callee, toCallee } = pair();
    caller.callOut(toCallee, 'later');
    world.runUntil(2);
    caller.kill();
    world.runUntil(3);
    callee.answerAll();
    world.runUntil(4);
    expect(caller.words).toEqual(['exits: killed']);
  });
});

describe('the end of a process', () => {
  test('the end of a process fires local and remote monitors with its reason, and frees its name', () => {
    const { world, b, caller, callee, toCallee } = pair();
    const local = new TestActor(b, 'local');
    caller.monitor(toCallee);
    local.monitor(callee.pid);
    world.runUntil(2);
    callee.shutdown();
    world.runUntil(3);
    expect(caller.words).toEqual(['DOWN shutdown']);
    expect(local.words).toEqual(['DOWN shutdown']);
    expect(b.whereis('callee')).toBeUndefined();
    expect(b.isProcessAlive(callee.pid)).toBe(false);
  });

  test('a crash ends linked processes, or sends them an EXIT message if they trap exits', () => {
    for (const trapExit of [false, true]) {
      const { world, a, b } = pair();
      const one = new TestActor(a, 'one', { trapExit });
      const two = new TestActor(b, 'two');
      one.link(two.pid);
      world.runUntil(2);
      two.crash();
      world.runUntil(3);
      expect(one.words).toEqual([trapExit ? 'EXIT crash' : 'exits: crash']);
    }
  });

  test('a normal exit does not end linked processes', () => {
    const { world, a } = pair();
    const one = new TestActor(a, 'one');
    const two = new TestActor(a, 'two');
    one.link(two.pid);
    two.exit('normal');
    world.runUntil(2);
    expect(one.alive).toBe(true);
  });

  test('a crash does not affect processes that have unlinked or demonitored before', () => {
    const { world, a, b, caller, callee } = pair();
    const one = new TestActor(a, 'one');
    one.link(callee.pid);
    const ref = caller.monitor(callee.pid);
    world.runUntil(2);
    one.unlink(callee.pid);
    caller.demonitor(ref);
    world.runUntil(3);
    callee.crash();
    b.kill();
    world.runUntil(4);
    expect(one.words).toEqual([]);
    expect(caller.words).toEqual([]);
  });

  test('NET-15: links to a lost or unreachable node break with noconnection', () => {
    const { world, a, b, callee } = pair();
    const lost = new TestActor(a, 'lost', { trapExit: true });
    lost.link(callee.pid);
    world.runUntil(2);
    b.kill();
    world.runUntil(3);
    expect(lost.words).toEqual(['EXIT noconnection']);
    const late = new TestActor(a, 'late', { trapExit: true });
    late.link(callee.pid);
    world.runUntil(20);
    expect(late.words).toEqual(['EXIT noconnection']);
  });

  test('messages to a process of an earlier start of a node do not reach its successor (CLU-27)', () => {
    const { world, b, caller, callee } = pair();
    b.kill();
    world.runUntil(2);
    const again = new TestActor(world.vm('b'), 'callee');
    caller.send(callee.pid, { type: 'to the dead' });
    caller.send({ node: 'b', name: defineName<Message>('callee') }, { type: 'to the living' });
    caller.monitor(callee.pid);
    world.runUntil(3);
    expect(again.words).toEqual(['to the living']);
    expect(caller.words).toEqual(['DOWN noproc']);
  });
});

describe('a remote call', () => {
  test('a remote call runs on the other node and returns its value, or fails with nodedown', () => {
    const { world, a, b } = pair();
    const outcomes: unknown[] = [];
    const outcome = {
      reply: (value: unknown) => outcomes.push(value),
      failed: (reason: string) => outcomes.push(reason),
    };
    a.remoteCall('b', (vm) => vm.node, outcome);
    a.remoteCall('a', (vm) => vm.node, outcome);
    world.runUntil(2);
    expect(outcomes).toEqual(['a', 'b']);
    b.freeze();
    a.remoteCall('b', (vm) => vm.node, outcome);
    world.runUntil(2 + 1.25 * (TICKTIME_US / SECOND));
    expect(outcomes).toEqual(['a', 'b', 'nodedown']);
  });
});

test('a process announces its pending waits when it exits, and keeps no watch that it has dropped', () => {
  const { world, caller } = pair();
  const { journal } = world.simulation;
  const announced: string[] = [];
  journal.on(waitMeasured, ({ kind, ending }) =>
    announced.push(`${journal.text(kind)} ${journal.text(ending)}`),
  );
  const kept = caller.watchWaits(() => ({ kind: 'answer', on: [] }));
  const dropped = caller.watchWaits(() => ({ kind: 'credit', on: [] }));
  caller.dropWatch(dropped);
  for (const watch of [kept, dropped]) watch.begin();
  world.runUntil(5);
  caller.exit('normal');
  expect(announced).toEqual(['answer abandoned']);
});
