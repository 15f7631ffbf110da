// A frozen VM does nothing until it wakes up, and only then notices lost connections. A deliberate disconnect ends a
// connection in order.
import { describe, expect, test } from 'vitest';
import { TestActor, pair } from './actor.ts';
import { Recorder, SECOND, TestWorld } from './world.ts';

describe('a frozen VM', () => {
  test('a frozen VM handles messages, timers and answers only after the thaw', () => {
    const { world, a, caller, callee, toCallee } = pair();
    caller.callOut(toCallee, 'later');
    const sleeper = new TestActor(a, 'sleeper');
    sleeper.startTimer(SECOND, { type: 'timer' });
    world.runUntil(1.5);
    a.freeze();
    callee.answerAll();
    world.runUntil(4);
    expect([...caller.log, ...sleeper.log]).toEqual([]);
    a.thaw();
    world.runUntil(5);
    expect(caller.log).toEqual([expect.stringMatching(/^4\.0\d+ late answer$/)]);
    expect(sleeper.log).toEqual([expect.stringMatching(/^4\.0\d+ timer$/)]);
  });

  test('NET-10: a dial of a frozen VM fails only after the thaw', () => {
    const world = new TestWorld();
    const a = world.vm('a');
    const recorder = new Recorder(a);
    world.cut('a', 'c');
    recorder.watch({ node: 'c', name: 'x' });
    world.runUntil(1);
    a.freeze();
    world.runUntil(30);
    expect(recorder.received).toEqual([]);
    a.thaw();
    world.runUntil(31);
    expect(recorder.received).toMatchObject([{ message: { type: 'DOWN', reason: 'noconnection' } }]);
    expect(recorder.received[0]!.atS).toBeGreaterThanOrEqual(30);
    expect(recorder.received[0]!.atS).toBeLessThan(30.03);
  });

  test('NET-9, t08: a thawed VM sees its two peers go down and come up again within 30 ms', () => {
    const world = new TestWorld();
    const vms = ['a', 'b', 'c'].map((node, index) => world.vm(node, { tickPhaseUs: index * 100_000 }));
    const recorders = vms.map((vm) => new Recorder(vm));
    vms.forEach((vm, index) => vm.monitorNodes(recorders[index]!));
    const [a, b, c] = recorders as [Recorder, Recorder, Recorder];
    for (const from of [b, c]) from.tell({ node: 'a', name: 'recorder' }, { type: 'hello' });
    world.runUntil(1);
    a.vm.freeze();
    world.runUntil(14);
    for (const from of [b, c]) from.tell({ node: 'a', name: 'recorder' }, { type: 'again' });
    world.runUntil(16);
    a.received.length = 0;
    a.vm.thaw();
    world.runUntil(16.1);
    const news = a.types().filter((type) => type !== 'again');
    expect(news).toEqual(['nodedown', 'nodedown', 'nodeup', 'nodeup']);
    expect(a.received.at(-1)!.atS).toBeLessThan(16.03);
  });

  test('a VM that thaws before its detection only answers late, without a nodedown', () => {
    const { world, b, caller, callee, toCallee } = pair();
    const watcher = new Recorder(caller.vm);
    caller.vm.monitorNodes(watcher);
    b.freeze();
    caller.send(toCallee, { type: 'patience' });
    world.runUntil(5);
    b.thaw();
    world.runUntil(20);
    expect(callee.log).toEqual([expect.stringMatching(/^5\.0\d+ patience$/)]);
    expect(watcher.received).toEqual([]);
  });

  test('a frozen VM that is killed never handles its waiting messages', () => {
    const { world, b, caller, callee, toCallee } = pair();
    b.freeze();
    caller.send(toCallee, { type: 'too late' });
    world.runUntil(2);
    b.kill();
    world.runUntil(4);
    expect(callee.log).toEqual([]);
  });
});

describe('a deliberate disconnect', () => {
  test('PAR-14: a deliberate disconnect delivers earlier messages, and both ends see nodedown at once', () => {
    const { world, a, b, caller, callee, toCallee } = pair();
    const atB = new Recorder(b);
    b.monitorNodes(atB);
    caller.send(toCallee, { type: 'farewell' });
    a.netKernel.disconnect('b');
    expect(a.connectedNodes()).toEqual([]);
    world.runUntil(1.01);
    expect(callee.words).toEqual(['farewell']);
    expect(atB.types()).toEqual(['nodedown']);
  });

  test('NET-19: a disconnect by reset loses messages that had arrived and were not read', () => {
    const { world, a, b, caller, callee, toCallee } = pair();
    b.freeze();
    caller.send(toCallee, { type: 'unread' });
    world.runUntil(1.5);
    a.netKernel.disconnect('b', 'connection_closed');
    world.runUntil(2);
    b.thaw();
    world.runUntil(3);
    expect(callee.words).toEqual([]);
  });

  test('NET-19: a disconnect by reset loses messages on the way', () => {
    const { world, a, caller, callee, toCallee } = pair();
    caller.send(toCallee, { type: 'lost' });
    a.netKernel.disconnect('b', 'connection_closed');
    world.runUntil(2);
    expect(callee.words).toEqual([]);
  });
});
