// The votes of a member, and its pre-vote before it stands for election (QQ-5). These rules keep the logs of two
// members from diverging.
import { describe, expect, test } from 'vitest';
import type { CallFrom } from '../../../sim/world/erlang/message.ts';
import { Electing } from '../../../sim/world/raft/electing.ts';
import type { Member } from '../../../sim/world/raft/member.ts';
import { RaftLog } from '../../../sim/world/raft/raft-log.ts';
import type { Vote, VoteRequest } from '../../../sim/world/raft/raft-messages.ts';
import { RaftState, type RaftRole } from '../../../sim/world/raft/raft-state.ts';

const NOBODY = {} as CallFrom<VoteRequest>;

/** The member `b` of three, with only the parts that elections use. Its log has entries with the given terms. */
class Voter {
  readonly log = new RaftLog(1, ['a', 'b', 'c']);
  readonly state = new RaftState('q', 'b', this.log);
  readonly replies: string[] = [];
  private readonly electing: Electing;

  constructor(term: number, ...terms: readonly number[]) {
    this.log.term = term;
    terms.forEach((entryTerm, at) => {
      const entry = { index: at + 1, term: entryTerm, replyTo: null, timeUs: 0 };
      this.log.append({ ...entry, command: { kind: 'noop' } });
    });
    const { state, replies } = this;
    const member = {
      rules: {},
      stateMachine: { versions: null },
      vm: { markRule: () => {} },
      state,
      leading: { replicating: { sendToAll: () => void replies.push('here I am') } },
      enter: (role: RaftRole) => void (state.role = role),
      stepDown: (newer: number) => {
        state.updateTerm(newer);
        state.role = 'follower';
      },
      timer: { setElection: (length: string) => void replies.push(`timer ${length}`) },
      reply: (_from: CallFrom, { granted }: Vote) => void replies.push(granted ? 'yes' : 'no'),
      // Requests for votes get no answer.
      ask: ({ node }: { node: string }, { type, term: asked }: VoteRequest) =>
        void replies.push(`${type} of ${node} for term ${asked}`),
    };
    this.electing = new Electing(member as unknown as Member);
  }

  callPreVote(): void {
    this.electing.callPreVote();
  }

  /** The answer to a candidate whose log ends with this index and term. */
  asked(
    type: VoteRequest['type'],
    candidate: string,
    term: number,
    lastIndex: number,
    lastTerm: number,
  ): string {
    const request: VoteRequest = { type, cluster: 1, term, candidate, lastIndex, lastTerm };
    if (type === 'pre_vote') this.electing.preVote(request, NOBODY);
    else this.electing.requestVote(request, NOBODY);
    return this.replies.at(-1) ?? 'nothing';
  }
}

describe('a vote (QQ-5)', () => {
  test('a member votes only for a candidate whose log is at least as up to date', () => {
    expect(new Voter(2, 1, 2, 2).asked('request_vote', 'a', 3, 2, 2)).toBe('no');
    expect(new Voter(2, 1, 2).asked('request_vote', 'a', 3, 5, 1)).toBe('no');
    expect(new Voter(2, 1, 2, 2).asked('request_vote', 'a', 3, 3, 2)).toBe('yes');
    expect(new Voter(2, 1, 1, 1).asked('request_vote', 'a', 3, 1, 2)).toBe('yes');
  });

  test('a member votes once in a term, and remembers its vote', () => {
    const voter = new Voter(2, 1);
    expect(voter.asked('request_vote', 'a', 3, 1, 1)).toBe('yes');
    expect(voter.asked('request_vote', 'c', 3, 4, 2)).toBe('no');
    expect(voter.asked('request_vote', 'a', 3, 1, 1)).toBe('yes');
    expect([voter.log.term, voter.log.votedFor]).toEqual([3, 'a']);
    expect(voter.asked('request_vote', 'c', 2, 4, 2)).toBe('no');
  });
});

describe('a pre-vote (QQ-5)', () => {
  test('a candidate asks for pre-votes first, and does not raise the term', () => {
    const voter = new Voter(2, 1);
    voter.callPreVote();
    expect(voter.replies).toEqual(['pre_vote of a for term 2', 'pre_vote of c for term 2']);
    expect([voter.state.role, voter.log.term]).toEqual(['pre_vote', 2]);
  });

  test('a member with a longer log does not grant a pre-vote, and sets its own election timer', () => {
    const voter = new Voter(2, 1, 2, 2);
    expect(voter.asked('pre_vote', 'a', 2, 2, 2)).toBe('timer long');
    expect(voter.asked('pre_vote', 'a', 2, 3, 2)).toBe('yes');
    expect(voter.log.votedFor).toBeNull();
  });

  test('a leader answers a pre-vote with a message to its followers', () => {
    const voter = new Voter(2, 1);
    voter.state.role = 'leader';
    expect(voter.asked('pre_vote', 'a', 2, 9, 2)).toBe('here I am');
    expect(voter.state.role).toBe('leader');
  });
});
