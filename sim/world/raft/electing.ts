/** Elections. A member first asks whether it would win (pre-vote). So without a chance it disturbs nobody. */
import type { CallFrom, Message } from '../erlang/message.ts';
import { MemberPart } from './raft-state.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';
import { addressMember, type Vote, type VoteRequest } from './raft-messages.ts';

const { U_33 } = rulesByName;

/** Time to wait for a vote: the interval of the failure detector. */
const VOTE_TIMEOUT_US = 5_000_000;

/** A vote, passed on by the process that asked for it. So a leader's message of the same time is handled first. */
export interface VoteHandedOn extends Message {
  readonly type: 'vote';
  /** The role in which the member has asked. */
  readonly role: 'pre_vote' | 'candidate';
  readonly round: number;
  readonly vote: Vote;
}

export class Electing extends MemberPart<
  'ask' | 'deliver' | 'enter' | 'leading' | 'stepDown' | 'timer',
  'leader' | 'updateTerm' | 'vote'
> {
  private votes = 0;
  /** Number of the present vote. Answers to earlier votes are ignored. */
  private round = 0;

  /** Asks whether the other members would vote for this member. */
  callPreVote(): void {
    const { member, state } = this;
    if (!state.isVoter(state.node)) return;
    member.vm.markRule(member.rules.election);
    this.stand('pre_vote', state.term);
  }

  /** Starts a new term and asks for votes. */
  callElection(): void {
    this.stand('candidate', this.state.term + 1);
  }

  private stand(role: VoteHandedOn['role'], term: number): void {
    const { member, state } = this;
    const { log, node, group } = state;
    state.vote(term, node);
    state.leader = null;
    if (state.role === role) member.timer.setElection(role === 'pre_vote' ? 'long' : 'medium');
    else member.enter(role);
    this.round += 1;
    this.votes = 0;
    const { round } = this;
    const { cluster, lastIndex, lastTerm } = log;
    const type = role === 'pre_vote' ? 'pre_vote' : 'request_vote';
    const machineVersion = member.stateMachine.versions?.own;
    const request: VoteRequest = {
      type,
      cluster,
      term,
      candidate: node,
      lastIndex,
      lastTerm,
      machineVersion,
    };
    for (const peer of state.peers()) {
      member.ask(addressMember(peer, group), request, {
        reply: (vote) => {
          const answer: VoteHandedOn = { type: 'vote', role, round, vote };
          member.deliver(answer);
        },
        failed: () => {},
        timeoutUs: VOTE_TIMEOUT_US,
      });
    }
    this.answered({ type: 'vote', role, round, vote: { term, granted: true } });
  }

  answered({ role, round, vote: { term, granted } }: VoteHandedOn): void {
    const { member, state } = this;
    if (state.role !== role || round !== this.round) return;
    if (term > state.term) {
      state.updateTerm(term);
      return member.enter('follower');
    }
    if (!granted || term !== state.term) return;
    this.votes += 1;
    member.vm.markRule(member.rules.majority);
    if (this.votes !== state.majority) return;
    if (role === 'pre_vote') return this.callElection();
    state.leader = state.node;
    member.enter('leader');
  }

  preVote(request: VoteRequest, from: CallFrom<VoteRequest>): void {
    const { member, state } = this;
    const { term } = request;
    if (state.role === 'terminating' || !state.isVoter(state.node)) return;
    if (state.role === 'leader' || state.role === 'candidate') {
      if (term > state.term && state.peers().includes(request.candidate)) member.stepDown(term);
      else {
        // A leader sends entries to all members instead of an answer, which shows them that it leads. A candidate does
        // not answer.
        if (state.role === 'leader') member.leading.replicating.sendToAll();
        return;
      }
    }
    if (term < state.term) return this.reply(from, false);
    state.updateTerm(term);
    if (!this.couldFollow(request)) this.reply(from, false);
    else if (this.isUpToDate(request)) this.reply(from, true);
    else if (state.role === 'follower') member.timer.setElection('long');
    else this.reply(from, false);
  }

  /**
   * True if the candidate's machine version is allowed. It must not be older than the group's version, and not newer
   * than both the group's version and the newest that this member can run (U-33).
   */
  private couldFollow({ machineVersion }: VoteRequest): boolean {
    const { versions } = this.member.stateMachine;
    // A leader that hands over its role has chosen this candidate itself.
    const isHandingOver = this.state.role === 'await_condition';
    if (versions === null || machineVersion === undefined || isHandingOver) return true;
    const { own, effective } = versions;
    const fits = machineVersion >= effective && machineVersion <= Math.max(own, effective);
    if (!fits) this.member.vm.markRule(U_33);
    return fits;
  }

  requestVote(request: VoteRequest, from: CallFrom<VoteRequest>): void {
    const { state } = this;
    if (!state.isVoter(state.node)) return;
    if (state.role === 'terminating') this.reply(from, false);
    else if (state.role === 'follower' || this.yields(request, from)) this.decide(request, from);
  }

  /** True if a member in another role than follower accepts the candidate's request. It then becomes a follower. */
  private yields({ term, candidate }: VoteRequest, from: CallFrom<VoteRequest>): boolean {
    const { member, state } = this;
    if (state.role === 'await_condition') member.enter('follower');
    else if (term > state.term && (state.role !== 'leader' || state.peers().includes(candidate))) {
      member.stepDown(term);
    } else {
      if (state.role !== 'pre_vote') this.reply(from, false);
      return false;
    }
    return true;
  }

  private decide(request: VoteRequest, from: CallFrom<VoteRequest>): void {
    const { state } = this;
    const { term, candidate } = request;
    const { votedFor } = state.log;
    if (term < state.term || (term === state.term && votedFor !== null && votedFor !== candidate))
      return this.reply(from, false);
    state.updateTerm(term);
    const granted = this.isUpToDate(request);
    if (granted) state.vote(term, candidate);
    this.reply(from, granted);
  }

  /** True if the candidate's log has everything that this member's log has. */
  private isUpToDate({ lastIndex, lastTerm }: VoteRequest): boolean {
    const { log } = this.state;
    return lastTerm > log.lastTerm || (lastTerm === log.lastTerm && lastIndex >= log.lastIndex);
  }

  private reply(from: CallFrom<VoteRequest>, granted: boolean): void {
    const vote: Vote = { term: this.state.term, granted };
    this.member.reply(from, vote);
  }
}
