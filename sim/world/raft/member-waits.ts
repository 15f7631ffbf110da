/** Announces what a member waits for: a majority for its entries, or a leader. None of it influences the member. */
import { announceWait, type MeasuredWaitKind, type WaitWatch } from '../records/measured-waits.ts';
import type { Member } from './member.ts';
import type { RaftRole } from './raft-state.ts';

export class MemberWaits {
  /** Runs while the leader has entries that are not committed. */
  readonly commit: WaitWatch;
  /** Runs while a follower waits for its election timer. */
  readonly electionTimeout: WaitWatch;
  private readonly votes: WaitWatch;
  /** The member whose answer, or whose own fsync, the leader is counting now. */
  private counted: string | null = null;

  constructor(private readonly member: Member) {
    const { state } = member;
    const watch = (kind: MeasuredWaitKind, listAwaited: () => readonly string[]): WaitWatch =>
      member.watchWaits(() => ({ kind, on: listAwaited(), ...member.servedGroup }));
    this.commit = watch('commit', () => this.listLagging());
    this.electionTimeout = watch('election_timeout', () => []);
    this.votes = watch('votes', () => state.peers());
  }

  /** The members that lack the oldest uncommitted entry, and the one that has just stored it. */
  private listLagging(): readonly string[] {
    const { member, counted } = this;
    const { state, leading } = member;
    return state.members.filter(
      (node) =>
        node === counted ||
        (state.isVoter(node) && leading.replicating.findStored(node) <= state.commitIndex),
    );
  }

  /** Ends the wait for a commit, because `node` has completed the majority. With `hasMore`, the next wait begins. */
  committed(node: string, hasMore: boolean): void {
    this.counted = node;
    this.commit.end();
    this.counted = null;
    if (hasMore) this.commit.begin();
  }

  /** Ends the wait for a commit, and begins or ends the one for votes. A pre-vote and its election are one wait. */
  roleChanges(role: RaftRole): void {
    this.commit.end('abandoned');
    if (role === 'pre_vote' || role === 'candidate') this.votes.begin();
    else this.votes.end();
  }

  /** Announces how long the failure detector took to suspect the leader, counted from when that was last heard. */
  suspect(leader: string): void {
    const { member } = this;
    const { netKernel, simulation } = member.vm;
    announceWait(simulation, netKernel.lastHeardUs(leader) ?? simulation.nowUs, 'done', () =>
      member.locateWait({ kind: 'suspicion', on: [leader], ...member.servedGroup }),
    );
  }
}
