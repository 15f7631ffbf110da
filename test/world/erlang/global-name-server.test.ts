// The name servers of two VMs can get out of step (NET-23, NET-24). These tests show when, and how they get back in
// step.
import { describe, expect, it } from 'vitest';
import { startNameServer } from '../../../sim/world/erlang/global-name-server.ts';
import { Recorder, SECOND, TestWorld } from './world.ts';

const CUT_S = 1;
const PING_S = 6.95;

/**
 * Two VMs with a cut link. `a` has noticed the loss of `b` and dials it again; `b`, with its long ticktime, has
 * noticed nothing. The link works again `afterS` seconds after the dial.
 */
function redial(afterS: number, netTicktimeS = 4) {
  const world = new TestWorld();
  const a = world.vm('a', { netTicktimeUs: netTicktimeS * SECOND });
  const b = world.vm('b', { netTicktimeUs: 60 * SECOND });
  const [namesA, namesB] = [startNameServer(a), startNameServer(b)];
  const atA = new Recorder(a);
  a.monitorNodes(atA);
  a.netKernel.ping('b', () => {});
  world.runUntil(CUT_S);
  world.cut('a', 'b');
  world.runUntil(PING_S);
  a.netKernel.ping('b', () => {});
  world.runUntil(PING_S + afterS);
  world.heal('a', 'b');
  world.runUntil(15);
  return { world, a, namesA, namesB, atA };
}

describe('the global name servers of two nodes', () => {
  it('global name servers are in step on a first connection, and on a connection that replaces a lost one', () => {
    const { namesA, namesB, atA } = redial(1);
    expect(atA.types()).toEqual(['nodeup', 'nodedown', 'nodeup']);
    let synced = 0;
    for (const names of [namesA, namesB]) names.sync(() => synced++);
    expect(synced).toBe(2);
  });

  it('NET-23, NET-24: global name servers stay out of step after a dial across five ticks, until the connection is lost', () => {
    const { world, a, namesA, namesB, atA } = redial(3.3);
    expect(atA.types()).toEqual(['nodeup', 'nodedown', 'nodeup', 'nodedown', 'nodeup']);
    expect([namesA.blockedBy, namesB.blockedBy]).toEqual([['b'], ['a']]);
    let synced = 0;
    for (const names of [namesA, namesB]) names.sync(() => synced++);
    world.runUntil(100);
    expect(synced).toBe(0);
    a.netKernel.disconnect('b');
    world.runUntil(101);
    expect(synced).toBe(2);
    a.netKernel.ping('b', () => {});
    world.runUntil(102);
    expect([namesA.blockedBy, namesB.blockedBy]).toEqual([[], []]);
  });

  it('NET-23: global name servers stay in step if ticks are further apart', () => {
    const { namesA, atA } = redial(3.3, 5);
    expect(atA.types()).toEqual(['nodeup', 'nodedown', 'nodeup']);
    expect(namesA.blockedBy).toEqual([]);
  });

  it('NET-25: global waits for a peer that it knows from a third node, if that peer had not noticed the loss', () => {
    expect(reunite({ patientS: 60 })).toEqual({ a: ['b'], b: [], c: [] });
    expect(reunite({ patientS: 4 })).toEqual({ a: [], b: [], c: [] });
  });
});

/**
 * Cuts `a` off from `b` and `c`. `a` notices both losses and reconnects to `c` first. Returns, for each node, the
 * nodes that block it in the end. `b` has a ticktime of `patientS` seconds.
 */
function reunite({ patientS }: { readonly patientS: number }) {
  const world = new TestWorld();
  const vms = [
    world.vm('a', { netTicktimeUs: 4 * SECOND }),
    world.vm('b', { netTicktimeUs: patientS * SECOND }),
    world.vm('c', { netTicktimeUs: 4 * SECOND }),
  ] as const;
  const names = vms.map(startNameServer);
  const [a, b] = vms;
  for (const [vm, peer] of [
    [a, 'b'],
    [a, 'c'],
    [b, 'c'],
  ] as const)
    vm.netKernel.ping(peer, () => {});
  world.runUntil(5);
  for (const peer of ['b', 'c']) world.cut('a', peer);
  world.runUntil(12);
  world.heal('a', 'c');
  a.netKernel.ping('c', () => {});
  world.runUntil(14);
  world.heal('a', 'b');
  a.netKernel.ping('b', () => {});
  world.runUntil(30);
  return Object.fromEntries(names.map(({ vm, blockedBy }) => [vm.node, blockedBy]));
}
