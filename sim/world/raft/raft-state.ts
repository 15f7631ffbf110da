/**
 * The state of a member: its log with term and vote, its role and leader, the members of the group, and the indexes of
 * the last committed and the last applied entry. Term and vote are on disk at once.
 */
import { invariant } from '../../kernel/invariant.ts';
import type { AppliedIndexes } from './applied-indexes.ts';
import type { Learner, LogEntry, MembersCommand } from './raft-messages.ts';
import type { Member } from './member.ts';
import type { RaftLog, RaftSnapshot } from './raft-log.ts';

export type RaftRole = 'follower' | 'pre_vote' | 'candidate' | 'leader' | 'await_condition' | 'terminating';

interface RaftMembership {
  /** Index of the entry that changed the members; 0 for the members with which the group or its snapshot begins. */
  readonly index: number;
  readonly members: readonly string[];
  readonly learners: readonly Learner[];
}

export class RaftState {
  role: RaftRole = 'follower';
  /** The leader of this term; null if it is not known. */
  leader: string | null = null;
  /** Index of the last committed entry. A leader finds it by counting; a follower gets it from its leader. */
  commitIndex = 0;
  lastApplied: number;
  /** True if a leader may change the members: an entry of its term is committed, and no other change is running. */
  isChangePermitted = false;
  private membership: RaftMembership;
  private formerMembership: RaftMembership;

  constructor(
    readonly group: string,
    readonly node: string,
    readonly log: RaftLog,
    private readonly appliedIndexes?: AppliedIndexes,
  ) {
    const { members = log.initialMembers, learners = [], index: lastApplied = 0 } = log.snapshot ?? {};
    this.membership = { index: 0, members, learners };
    this.formerMembership = this.membership;
    this.lastApplied = lastApplied;
  }

  get term(): number {
    return this.log.term;
  }

  get isLeader(): boolean {
    return this.role === 'leader' || this.role === 'terminating';
  }

  /** Takes over a newer term. The vote of the old term no longer counts. */
  updateTerm(term: number): void {
    if (term > this.term) this.vote(term, null);
  }

  vote(term: number, candidate: string | null): void {
    invariant(term >= this.term, 'the term of a member never falls');
    this.log.term = term;
    this.log.votedFor = candidate;
    this.appliedIndexes?.sync();
  }

  noteApplied(index: number): void {
    invariant(index === this.lastApplied + 1, 'a member applies its entries in order, each once');
    this.lastApplied = index;
    this.log.appliedIndex = index;
  }

  /** Replaces the log by another member's snapshot. */
  install(snapshot: RaftSnapshot): void {
    this.log.install(snapshot);
    this.lastApplied = snapshot.index;
    this.commitIndex = snapshot.index;
    const { members, learners = [] } = snapshot;
    this.membership = { index: this.membership.index, members, learners };
  }

  /** All members, including this one unless it was removed. A change is valid as soon as it is in the log. */
  get members(): readonly string[] {
    return this.membership.members;
  }

  /** Members that do not vote yet. */
  get learners(): readonly Learner[] {
    return this.membership.learners;
  }

  /** Index of the last change of the members. */
  get membersIndex(): number {
    return this.membership.index;
  }

  /** Number of votes for a majority: more than half of the members that vote. */
  get majority(): number {
    return Math.floor((this.members.length - this.learners.length) / 2) + 1;
  }

  peers(): string[] {
    return this.members.filter((node) => node !== this.node);
  }

  isVoter(node: string): boolean {
    return this.learners.length === 0 || !this.learners.some((learner) => learner.node === node);
  }

  /** Applies a change of the members that is in the log. */
  takeMembers({ index, command }: Pick<LogEntry, 'index' | 'command'>): void {
    const { members, learners = [] } = command as MembersCommand;
    this.formerMembership = this.membership;
    this.membership = { index, members, learners };
  }

  /** Undoes the last change of the members, because its entry was removed from the log. */
  takeBackMembers(): void {
    this.membership = this.formerMembership;
  }
}

/** Methods and fields that change the state. */
type RaftMutableKey =
  | 'commitIndex'
  | 'install'
  | 'isChangePermitted'
  | 'lastApplied'
  | 'leader'
  | 'noteApplied'
  | 'role'
  | 'takeBackMembers'
  | 'takeMembers'
  | 'updateTerm'
  | 'vote';
type RaftMutator = Exclude<
  RaftMutableKey,
  'commitIndex' | 'isChangePermitted' | 'lastApplied' | 'leader' | 'role'
>;
/** Members of the process that all parts use. */
type Common = 'alive' | 'nowUs' | 'reply' | 'rules' | 'safety' | 'stateMachine' | 'tell' | 'vm';

/**
 * A part of a member. `Uses` names what the part uses of the member's process, and `Changes` what it may change in the
 * state that all parts share. It may read all of the state.
 */
export abstract class MemberPart<Uses extends keyof Member = never, Changes extends RaftMutableKey = never> {
  protected readonly member: Pick<Member, Common | Uses>;
  protected readonly state: Readonly<Omit<RaftState, RaftMutator>> & Pick<RaftState, Changes>;

  constructor(member: Member) {
    this.member = member;
    this.state = member.state;
  }
}
