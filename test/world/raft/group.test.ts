// The promises of the Raft group for any state machine: the node's own member answers, calls wait for a leader, and
// members can change.
import { describe, expect, test } from 'vitest';
import type { RaftStatus } from '../../../sim/world/raft/raft-messages.ts';
import { TestGroup, TrustingGroup } from './group.ts';

function elected(): TestGroup {
  const group = new TestGroup('a', 'b', 'c');
  group.world.runUntil(1);
  group.ask('a', 'trigger_election');
  group.world.runUntil(2);
  return group;
}

describe('a Raft group', () => {
  test('all members of a group apply the same commands in the same order', () => {
    const group = elected();
    group.say('a', 'one');
    group.say('b', 'two');
    group.world.runUntil(3);
    for (const node of ['a', 'b', 'c']) expect(group.words(node)).toEqual(['one', 'two']);
  });

  test('the member beside the caller can answer, after it has applied the command', () => {
    const group = elected();
    group.say('b', 'far');
    group.world.runUntil(3);
    group.say('b', 'near', 'nearest');
    group.world.runUntil(4);
    expect(group.replies).toEqual(['far: a, not seen', 'near: a, seen']);
  });

  test('a command that comes before the first election is answered after it', () => {
    const group = new TestGroup('a', 'b', 'c');
    group.world.runUntil(1);
    group.say('c', 'early');
    group.world.runUntil(5);
    expect(group.replies).toEqual([]);
    group.ask('a', 'trigger_election');
    group.world.runUntil(6);
    expect(group.replies).toEqual(['early: a, not seen']);
  });

  test('each member reports its role, its leader and its term', () => {
    const group = elected();
    const seen: Partial<RaftStatus>[] = [];
    for (const node of ['a', 'b'])
      group.ask(node, 'ra_status', ({ role, leader, term }) => seen.push({ role, leader, term }));
    group.world.runUntil(3);
    expect(seen).toEqual([
      { role: 'leader', leader: 'a', term: 1 },
      { role: 'follower', leader: 'a', term: 1 },
    ]);
  });

  test('a member that was away gets a snapshot for the truncated log, and then the later entries (QQ-27)', () => {
    const group = elected();
    group.vms.get('c')!.kill();
    group.say('a', 'one');
    group.world.runUntil(3);
    group.shorten('a');
    group.say('a', 'two');
    group.world.runUntil(4);
    group.start('c', ['a', 'b', 'c']);
    group.world.runUntil(15);
    expect(group.words('c')).toEqual(['one', 'two']);
  });

  // Beyond 4,096 unanswered entries, the leader turns to its snapshot while the member is still away.
  test.each(['its node is down', 'only its process is down', 'its node dies before it answers'] as const)(
    'a member catches up without waiting for the timeout of a snapshot that was due while %s',
    (absence) => {
      const group = elected();
      const vm = group.vms.get('c')!;
      if (absence === 'its node is down') vm.kill();
      else if (absence === 'only its process is down') group.member('c').exit('normal');
      else vm.freeze();
      for (let word = 0; word < 5_000; word += 1) group.say('a', `${word}`);
      group.world.runUntil(4);
      group.shorten('a');
      group.world.runUntil(12);
      if (absence !== 'its node is down') vm.kill();
      group.start('c', ['a', 'b', 'c']);
      group.world.runUntil(25);
      expect(group.words('c')).toHaveLength(5_000);
    },
  );

  test('a group removes a member, and refuses to remove it again', () => {
    const group = elected();
    group.change('b', 'leave', 'c');
    group.world.runUntil(3);
    group.change('b', 'leave', 'c');
    group.world.runUntil(4);
    expect(group.replies).toEqual(['c leaves', 'not_member']);
    expect(group.member('a').state.members).toEqual(['a', 'b']);
  });
});

describe('an old leader that was cut off with unacknowledged entries', () => {
  /** Runs a cut of the leader `c`. `c` takes in words of its own while `a` and `b` go on without it. */
  function afterTheCut(group: TestGroup): TestGroup {
    group.world.runUntil(1);
    group.ask('c', 'trigger_election');
    group.world.runUntil(2);
    for (const node of ['a', 'b']) group.slowDown(node, 3_000_000);
    for (let number = 0; number < 200; number += 1) group.say('c', `shared ${number}`);
    group.world.runUntil(3);
    group.cut('c');
    for (let number = 0; number < 50; number += 1) group.say('c', `lonely ${number}`);
    for (const node of ['a', 'b']) group.slowDown(node, 2_000);
    group.world.runUntil(30);
    for (let number = 0; number < 20; number += 1) group.say('a', `agreed ${number}`);
    group.world.runUntil(32);
    group.heal('c');
    for (const node of ['a', 'b']) group.vms.get('c')!.netKernel.ping(node, () => {});
    group.world.runUntil(60);
    return group;
  }

  test('an old leader replaces its uncommitted entries by the entries of the new leader', () => {
    const group = afterTheCut(new TestGroup('a', 'b', 'c'));
    expect(group.words('a')).toHaveLength(220);
    expect(group.words('c')).toEqual(group.words('a'));
  });

  test('up to Ra 2.15, an old leader applies its own uncommitted entries until its process restarts (QQ-29)', () => {
    const group = afterTheCut(new TrustingGroup('a', 'b', 'c'));
    expect(group.words('a')).toHaveLength(220);
    expect(group.words('c')).toContain('lonely 0');
    expect(group.words('c')).not.toContain('agreed 0');
    group.vms.get('c')!.kill();
    group.start('c', ['a', 'b', 'c']);
    group.world.runUntil(75);
    expect(group.words('c')).toEqual(group.words('a'));
  });
});

describe('a member whose peers are lost', () => {
  test('the last member becomes the whole group after force_shrink, and keeps its entries', () => {
    const group = elected();
    group.say('a', 'kept');
    group.world.runUntil(3);
    group.vms.get('a')!.kill();
    group.vms.get('c')!.kill();
    group.world.runUntil(10);
    group.say('b', 'alone');
    group.world.runUntil(12);
    expect(group.replies).toEqual(['kept: a, seen']);
    group.ask('b', 'force_shrink');
    group.world.runUntil(13);
    expect(group.replies).toEqual(['kept: a, seen', 'alone: b, seen']);
    expect(group.member('b').state.members).toEqual(['b']);
    expect(group.words('b')).toEqual(['kept', 'alone']);
  });

  test('old members that return after force_shrink form a group without the shrunk member', () => {
    const group = elected();
    group.vms.get('a')!.kill();
    group.vms.get('c')!.kill();
    group.world.runUntil(10);
    group.ask('b', 'force_shrink');
    group.world.runUntil(12);
    group.say('b', 'alone');
    group.world.runUntil(13);
    group.start('a', ['a', 'b', 'c']);
    group.start('c', ['a', 'b', 'c']);
    group.world.runUntil(80);
    group.say('a', 'together');
    group.world.runUntil(120);
    expect(group.replies).toEqual(['alone: b, seen', 'together: a, seen']);
    expect(group.words('a')).toEqual(['together']);
    expect(group.words('c')).toEqual(['together']);
    expect(group.words('b')).toEqual(['alone']);
  });
});
