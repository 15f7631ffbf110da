// Every run checks the promises of Raft, and ends with an error if one is broken.
import { describe, expect, test } from 'vitest';
import { InvariantError } from '../../../sim/kernel/invariant.ts';
import type { AppendReply, LogEntry } from '../../../sim/world/raft/raft-messages.ts';
import { Following } from '../../../sim/world/raft/following.ts';
import { Leading } from '../../../sim/world/raft/leading.ts';
import type { Member } from '../../../sim/world/raft/member.ts';
import { RaftLog } from '../../../sim/world/raft/raft-log.ts';
import { RaftSafety } from '../../../sim/world/raft/raft-safety.ts';
import { RaftState } from '../../../sim/world/raft/raft-state.ts';

function entry(index: number, term: number): LogEntry {
  return { index, term, command: { kind: 'noop' }, replyTo: null, timeUs: 0 };
}

function log(term: number, ...entries: readonly LogEntry[]): RaftLog {
  const made = new RaftLog(1, ['a', 'b', 'c']);
  made.term = term;
  for (const one of entries) made.append(one);
  return made;
}

describe('Raft safety checks', () => {
  test('a second leader in the same term is an error', () => {
    const safety = new RaftSafety();
    expect(safety.elected('q', log(1), 'a')).toBe(true);
    expect(safety.elected('q', log(2), 'b')).toBe(false);
    expect(() => safety.elected('q', log(2), 'c')).toThrow(InvariantError);
  });

  test('a leader without a committed entry is an error', () => {
    const safety = new RaftSafety();
    const committed = entry(1, 1);
    expect(safety.applied('q', 1, 'a', committed)).toBe(true);
    expect(() => safety.elected('q', log(2, entry(1, 1)), 'b')).toThrow('leader completeness');
    safety.elected('q', log(3, committed), 'b');
  });

  test('a late leader of an older term may lack entries that a newer term committed', () => {
    const safety = new RaftSafety();
    safety.applied('q', 1, 'a', entry(1, 3));
    safety.elected('q', log(2), 'b');
    expect(() => safety.elected('q', log(4), 'b')).toThrow('leader completeness');
  });

  test('a member that lost its log may elect a leader without a committed entry', () => {
    const safety = new RaftSafety();
    const first = log(1, entry(1, 1));
    safety.started('c', first);
    safety.applied('q', 1, 'a', entry(1, 1));
    safety.started('c', first);
    expect(() => safety.elected('q', log(2), 'b')).toThrow('leader completeness');
    safety.started('c', log(0));
    expect(safety.elected('q', log(3), 'b')).toBe(false);
  });

  test('a different entry at an applied index is an error, and so is an entry applied before its turn', () => {
    const safety = new RaftSafety();
    const first = entry(1, 1);
    safety.applied('q', 1, 'a', first);
    expect(safety.applied('q', 1, 'b', first)).toBe(false);
    expect(() => safety.applied('q', 1, 'c', entry(1, 2))).toThrow('state machine safety');
    expect(() => safety.applied('q', 1, 'a', entry(3, 1))).toThrow(InvariantError);
  });

  test('a member that gives up an applied entry is an error, unless the checks stopped after a lost disk', () => {
    const safety = new RaftSafety();
    safety.applied('q', 1, 'a', entry(1, 1));
    expect(() => safety.givesUp('q', 1, 'a', 0, 1)).toThrow(InvariantError);
    safety.stopChecks(1);
    safety.givesUp('q', 1, 'a', 0, 1);
    expect(safety.applied('q', 1, 'b', entry(1, 2))).toBe(true);
  });
});

describe('a log', () => {
  test('a log loses its unsynced entries when the VM dies', () => {
    const made = log(1, entry(1, 1), entry(2, 1), entry(3, 1));
    made.noteWritten(2, 1);
    expect(made.loseUnwritten().map(({ index }) => index)).toEqual([3]);
    expect([made.lastIndex, made.lastTerm, made.nextIndex]).toEqual([2, 1, 3]);
  });

  test('the sync of a replaced entry does not count for the new entry', () => {
    const made = log(2, entry(1, 1), entry(2, 1));
    made.truncateAfter(1);
    made.append(entry(2, 2));
    made.noteWritten(2, 1);
    expect(made.lastWritten).toBe(0);
    made.noteWritten(2, 2);
    expect(made.lastWritten).toBe(2);
  });
});

const ignored = (): void => {};
const applying = { applyTo: ignored };

describe('a follower', () => {
  function follower(made: RaftLog): { readonly following: Following; readonly replies: AppendReply[] } {
    const replies: AppendReply[] = [];
    const member = {
      rules: {},
      tell: (_node: string, reply: AppendReply): void => void replies.push(reply),
      cancelElectionTimer: ignored,
      followed: { follow: ignored },
      applying,
      state: new RaftState('q', 'b', made),
    };
    member.state.leader = 'a';
    return { following: new Following(member as unknown as Member), replies };
  }

  test('a follower acknowledges only synced entries, and asks for the entry after its last one (QQ-4)', () => {
    const made = log(1, entry(1, 1), entry(2, 1), entry(3, 1));
    made.noteWritten(2, 1);
    const { following, replies } = follower(made);
    following.acknowledge();
    expect(replies).toMatchObject([{ success: true, from: 'b', lastIndex: 2, lastTerm: 1, nextIndex: 4 }]);
  });

  test("a follower acknowledges no entry that was not compared with the leader's log (QQ-4)", () => {
    const entries = [entry(1, 1), entry(2, 1), entry(3, 1), entry(4, 1)];
    const made = log(2, ...entries);
    made.noteWritten(4, 1);
    const { following, replies } = follower(made);
    following.appendEntries({
      type: 'append_entries',
      cluster: 1,
      term: 2,
      leader: 'a',
      previousIndex: 1,
      previousTerm: 1,
      entries: [entries[1]!],
      commitIndex: 1,
    });
    expect(replies).toMatchObject([{ success: true, lastIndex: 2, nextIndex: 3 }]);
  });
});

describe('a leader', () => {
  test('a leader commits entries of an earlier term only together with an entry of its own term (QQ-3)', () => {
    const made = log(2, entry(1, 1));
    const state = new RaftState('q', 'a', made);
    state.role = 'leader';
    const member = {
      alive: true,
      rules: {},
      vm: { markRule: ignored },
      safety: { elected: () => true },
      stateMachine: { elected: ignored, settled: ignored, followerOnline: ignored, commandBytes: () => 0 },
      tell: ignored,
      waits: { commit: { begin: ignored }, committed: ignored },
      write: () => made.flush(),
      applying,
      state,
    };
    const leading = new Leading(member as unknown as Member);
    leading.begin();
    expect([made.lastIndex, made.lastTerm]).toEqual([2, 2]);
    const has = (lastIndex: number): AppendReply => ({
      type: 'append_reply',
      cluster: 1,
      from: 'b',
      term: 2,
      success: true,
      nextIndex: lastIndex + 1,
      lastIndex,
      lastTerm: lastIndex,
    });
    leading.appendReply(has(1));
    expect(state.commitIndex).toBe(0);
    leading.appendReply(has(2));
    expect(state.commitIndex).toBe(2);
  });
});
