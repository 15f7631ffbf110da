// Changes of the metadata need a majority, and every node reads its own copy (K-2 to K-6, K-11, K-12).
import { describe, expect, test } from 'vitest';
import { METADATA_GROUP } from '../../../../sim/rabbitmq/metadata/khepri/request.ts';
import { changeMembers } from '../../../../sim/world/raft/leader-calls.ts';
import { SECOND } from '../../../world/erlang/world.ts';
import { cluster } from './world.ts';

describe('K-2, K-6: a change of the metadata', () => {
  test('the node that asked for a change sees it at once, the other nodes a moment later', () => {
    const { world, nodes } = cluster();
    const [a, b, c] = nodes;
    let seen: (string | undefined)[] = [];
    const outcome = a!.write('binding', 'new', () => {
      seen = nodes.map((node) => node.read('binding'));
    });
    world.runUntil(10.1);
    expect(outcome.is).toBe('made');
    expect(seen).toEqual(['new', undefined, undefined]);
    expect([b!, c!].map((node) => node.read('binding'))).toEqual(['new', 'new']);
  });

  test('a node also sees its own change at once if it does not lead', () => {
    const { world, nodes } = cluster();
    const [, , c] = nodes;
    let seen: string | undefined;
    c!.write('binding', 'new', () => (seen = c!.read('binding')));
    world.runUntil(10.1);
    expect(seen).toBe('new');
  });

  test('a change succeeds although the leader is killed before it answers', () => {
    const { world, nodes } = cluster();
    const [a, b, c] = nodes;
    // b's own member gives the answer. It knows the result as soon as a has heard from one follower.
    const outcome = b!.write('k', '1');
    world.runUntil(10.0022);
    a!.vm.kill();
    world.runUntil(14);
    expect(outcome.is).toBe('made');
    expect([b!, c!].map((node) => node.read('k'))).toEqual(['1', '1']);
  });
});

describe('K-3: without a majority', () => {
  test('a change without a majority fails after 30 s, and old data can still be read', () => {
    const { world, nodes } = cluster();
    const [a, b, c] = nodes;
    a!.write('old', 'here');
    world.runUntil(11);
    b!.vm.kill();
    c!.vm.kill();
    const outcome = a!.write('k', '1');
    world.runUntil(40.9);
    expect(outcome.is).toBe('open');
    world.runUntil(41.1);
    expect(outcome).toEqual({ is: 'timed out', atS: 41 });
    expect(a!.read('old')).toBe('here');
  });

  test('K-5: a change that timed out is still made when its leader gets a majority back', () => {
    const { world, nodes } = cluster();
    const [a, b, c] = nodes;
    b!.vm.kill();
    c!.vm.kill();
    const outcome = a!.write('k', '1');
    world.runUntil(48);
    expect(outcome.is).toBe('timed out');
    b!.start();
    world.runUntil(58);
    c!.start();
    world.runUntil(68);
    expect(nodes.map((node) => node.read('k'))).toEqual(['1', '1', '1']);
  });

  test('K-5, K-11: a change that timed out is lost if the other nodes have elected another leader', () => {
    const { world, nodes } = cluster();
    const [a, b, c] = nodes;
    world.cut('a', 'b');
    world.cut('a', 'c');
    const lost = a!.write('k', 'of the minority');
    world.runUntil(28);
    const made = c!.write('k', 'of the majority');
    world.runUntil(48);
    expect([lost.is, made.is]).toEqual(['timed out', 'made']);
    expect([b!, c!].map((node) => node.khepri.member!.state.isLeader)).toContain(true);
    world.heal('a', 'b');
    world.heal('a', 'c');
    world.runUntil(78);
    expect(nodes.map((node) => node.read('k'))).toEqual(Array(3).fill('of the majority'));
    expect(a!.khepri.member!.state.isLeader).toBe(false);
  });
});

describe('K-3, K-10: while the leader changes', () => {
  test('a change waits for the next leader if the old leader is known to be dead', () => {
    const { world, nodes } = cluster();
    const [a, b] = nodes;
    a!.vm.kill();
    const outcome = b!.write('k', '1');
    world.runUntil(13);
    expect(outcome.is).toBe('made');
    expect(outcome.atS).toBeLessThan(11.5);
  });

  test('a change that went to a silent leader times out, although a new leader is elected within seconds', () => {
    const { world, nodes } = cluster();
    const [, b] = nodes;
    world.cut('a', 'b');
    world.cut('a', 'c');
    const early = b!.write('k', 'early');
    world.runUntil(24);
    const later = b!.write('k', 'later');
    world.runUntil(25);
    expect(later.is).toBe('made');
    world.runUntil(48);
    expect(early).toEqual({ is: 'timed out', atS: 40 });
  });
});

test('K-12: with one of three links cut, the node that cannot reach the leader cannot change the metadata', () => {
  const { world, nodes } = cluster();
  const [a, b, c] = nodes;
  world.cut('a', 'c');
  for (let second = 10; second < 50; second += 1) {
    b!.write('clock', String(second));
    world.runUntil(second + 1);
  }
  const outcome = c!.write('k', '1');
  for (let second = 50; second < 81; second += 1) {
    b!.write('clock', String(second));
    world.runUntil(second + 1);
  }
  expect(outcome.is).toBe('timed out');
  expect([a!.read('clock'), b!.read('clock')]).toEqual(['80', '80']);
  expect(Number(c!.read('clock') ?? 0)).toBeLessThan(20);
});

test('K-14: a restarted node has the changes from before and during its absence', () => {
  const { world, nodes } = cluster();
  const [a, , c] = nodes;
  a!.write('before', '1');
  world.runUntil(11);
  c!.vm.kill();
  a!.write('meanwhile', '2');
  world.runUntil(12);
  c!.start();
  world.runUntil(20);
  expect([c!.read('before'), c!.read('meanwhile')]).toEqual(['1', '2']);
});

test('K-19: force_shrink makes a member its own cluster, and a waiting change succeeds', () => {
  const { world, nodes } = cluster();
  const [a, b, c] = nodes;
  a!.write('before', '1');
  world.runUntil(11);
  for (const node of nodes) node.vm.kill();
  b!.start();
  world.runUntil(20);
  const waiting = b!.write('k', '2');
  world.runUntil(30);
  expect(waiting.is).toBe('open');
  b!.ask('force_shrink');
  world.runUntil(31);
  expect(waiting.is).toBe('made');
  expect([b!.khepri.members(), b!.read('before'), b!.read('k')]).toEqual([['b'], '1', '2']);
  expect(c!.vm.isAlive).toBe(false);
});

test('K-23: a node that was forgotten while down finds no leader after its start', () => {
  const { world, nodes } = cluster();
  const [a, , c] = nodes;
  c!.vm.kill();
  const call = {
    caller: a!.worker,
    group: METADATA_GROUP,
    members: ['a'],
    timeoutUs: SECOND,
    suspends: false,
  };
  let answer: unknown;
  changeMembers(call, 'leave', 'c', (given) => (answer = given));
  world.runUntil(12);
  expect(answer).toMatchObject({ leader: 'a' });
  c!.start();
  world.runUntil(300);
  expect([c!.khepri.member!.state.leader, a!.khepri.members()]).toEqual([null, ['a', 'b']]);
});
