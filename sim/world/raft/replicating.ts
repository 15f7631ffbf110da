/**
 * Copies a leader's log to its followers. Entries are sent at once, without waiting for answers. A follower that misses
 * lost entries asks for them, or the next tick sends them again. A follower that is too far behind gets a snapshot.
 */
import { TaskProcess } from '../erlang/task-process.ts';
import { MemberPart } from './raft-state.ts';
import {
  addressMember,
  type AppendEntries,
  type AppendReply,
  type InstallSnapshot,
  type SnapshotResult,
} from './raft-messages.ts';

/** Limits for entries in a message, and on their way (`AER_CHUNK_SIZE`, `DEFAULT_MAX_PIPELINE_COUNT`). */
const CHUNK = 128;
const PIPELINE_MAX = 4096;
const RPC_BYTES = 150;

interface PeerProgress {
  readonly node: string;
  nextIndex: number;
  matchIndex: number;
  commitSent: number;
  /** When the sender of a snapshot ends, unless the follower answers earlier. It gets no entries until then. */
  senderEndsUs: number;
  /** True if this follower has answered the leader. */
  isOnline: boolean;
}

/** Time after which a snapshot counts as lost (`install_snap_rpc_timeout`). */
const SNAPSHOT_TIMEOUT_US = 120_000_000;
/** A sender that fails for another reason waits this long before it ends. */
const SNAPSHOT_RETRY_US = 5_000_000;

export class Replicating extends MemberPart<'crash' | 'pid'> {
  private peers: PeerProgress[] = [];

  /** Starts for a new leader. It first assumes that every follower has its whole log. */
  begin(): void {
    this.peers = this.state.peers().map((node) => this.peer(node, this.state.log.nextIndex));
  }

  membersChanged(): void {
    const known = new Map(this.peers.map((peer) => [peer.node, peer]));
    this.peers = this.state.peers().map((node) => known.get(node) ?? this.peer(node, 1));
  }

  private peer(node: string, nextIndex: number): PeerProgress {
    return { node, nextIndex, matchIndex: 0, commitSent: 0, senderEndsUs: 0, isOnline: false };
  }

  /** The last index up to which more than half of the voting members have all entries on disk. */
  agreedIndex(): number {
    const own = this.state.log.lastWritten;
    let agreed = this.isAgreed(own, own) ? own : 0;
    for (const { matchIndex } of this.peers) {
      if (matchIndex > agreed && this.isAgreed(matchIndex, own)) agreed = matchIndex;
    }
    return agreed;
  }

  private isAgreed(index: number, own: number): boolean {
    const { state, peers } = this;
    let have = own >= index ? 1 : 0;
    for (const { node, matchIndex } of peers) if (matchIndex >= index && state.isVoter(node)) have += 1;
    return have * 2 > peers.length + 1 - state.learners.length;
  }

  /** The last entry that this member is known to have on disk. */
  findStored(node: string): number {
    return node === this.state.node ? this.state.log.lastWritten : (this.find(node)?.matchIndex ?? 0);
  }

  isFullyReplicated(): boolean {
    const { commitIndex } = this.state;
    return this.peers.every((peer) => peer.matchIndex >= commitIndex && peer.commitSent >= commitIndex);
  }

  /** True if all entries of the log have been sent to this member. */
  hasSentAll(node: string): boolean {
    return this.find(node)?.nextIndex === this.state.log.nextIndex;
  }

  /** Handles a positive answer of a follower. Returns the index up to which the follower has all entries. */
  accepted({ from, nextIndex, lastIndex }: AppendReply): number {
    const peer = this.find(from);
    if (peer === undefined) return 0;
    peer.matchIndex = Math.max(peer.matchIndex, lastIndex);
    peer.nextIndex = Math.max(peer.nextIndex, nextIndex);
    if (!peer.isOnline) {
      peer.isOnline = true;
      this.member.stateMachine.followerOnline(from);
    }
    return peer.matchIndex;
  }

  /** Handles a refusal: the follower lacks entries, or has others. The leader goes back towards the last common one. */
  refused({ from, nextIndex, lastIndex, lastTerm }: AppendReply): void {
    const { member, state } = this;
    const peer = this.find(from);
    if (peer === undefined) return;
    member.vm.markRule(member.rules.replication);
    const term = state.log.termAt(lastIndex);
    if (term === undefined || (term === lastTerm && lastIndex >= peer.matchIndex)) {
      peer.matchIndex = term === undefined ? Math.min(peer.matchIndex, lastIndex) : lastIndex;
      peer.nextIndex = nextIndex;
    } else if (lastIndex < peer.matchIndex) {
      peer.matchIndex = lastIndex;
      peer.nextIndex = lastIndex + 1;
    } else peer.nextIndex = Math.max(Math.min(peer.nextIndex - 1, lastIndex), peer.matchIndex, 1);
    this.pipeline();
  }

  installed({ from, lastIndex }: SnapshotResult): void {
    const peer = this.find(from);
    if (peer === undefined) return;
    peer.senderEndsUs = 0;
    peer.matchIndex = Math.max(peer.matchIndex, lastIndex);
    peer.commitSent = lastIndex;
    peer.nextIndex = lastIndex + 1;
    this.pipeline();
  }

  private find(node: string): PeerProgress | undefined {
    return this.peers.find((peer) => peer.node === node);
  }

  /** Sends new entries, or a new commit index, to all followers that need them. */
  pipeline(): void {
    const { log, commitIndex } = this.state;
    for (const peer of this.peers) {
      while (
        (peer.nextIndex < log.nextIndex || peer.commitSent < commitIndex) &&
        peer.nextIndex - peer.matchIndex < PIPELINE_MAX
      ) {
        if (!this.send(peer)) break;
        peer.commitSent = commitIndex;
      }
    }
  }

  sendToAll(): void {
    for (const peer of this.peers) this.send(peer);
  }

  /** Sends again to followers that have not confirmed everything. Called at each tick. */
  sendToStale(): void {
    const { commitIndex } = this.state;
    for (const peer of this.peers) {
      const isStale = peer.matchIndex < peer.nextIndex - 1 || peer.commitSent < commitIndex;
      if (isStale) this.send(peer);
    }
  }

  /** Returns false if the follower needs a snapshot first. */
  private send(peer: PeerProgress): boolean {
    const { member, state } = this;
    if (member.nowUs < peer.senderEndsUs) return false;
    const { log } = state;
    const previousIndex = peer.nextIndex - 1;
    const previousTerm = log.termAt(previousIndex);
    if (previousTerm === undefined || (previousIndex === 0 && log.snapshot !== null)) {
      this.sendSnapshot(peer);
      return false;
    }
    const entries = log.take(peer.nextIndex, CHUNK);
    peer.nextIndex += entries.length;
    const message: AppendEntries = {
      type: 'append_entries',
      cluster: log.cluster,
      term: state.term,
      leader: state.node,
      previousIndex,
      previousTerm,
      entries,
      commitIndex: state.commitIndex,
    };
    let bytes = RPC_BYTES;
    for (const entry of entries) bytes += member.stateMachine.commandBytes(entry.command);
    member.tell(peer.node, message, bytes);
    return true;
  }

  private sendSnapshot(peer: PeerProgress): void {
    const { member, state } = this;
    const { cluster, snapshot } = state.log;
    if (snapshot === null) {
      // A member that returns to the role of follower may still have entries of an older leader. When they are written
      // to its disk, it reports them as entries of the present leader. Ra's leader believes that, looks for a snapshot
      // that reaches as far, and crashes with `case_clause`.
      member.vm.markRule(member.rules.replication);
      return member.crash();
    }
    // Until it has the snapshot, the follower is stale at every tick.
    peer.commitSent = 0;
    if (!member.vm.netKernel.isConnected(peer.node)) return;
    peer.senderEndsUs = member.nowUs + SNAPSHOT_TIMEOUT_US;
    const { term, node: leader } = state;
    const message: InstallSnapshot = { type: 'install_snapshot', cluster, term, leader, snapshot };
    const bytes = RPC_BYTES + member.stateMachine.stateBytes(snapshot.state);
    TaskProcess.start(member.vm, 'snapshot_sender', (sender) => {
      const reply = (result: SnapshotResult): void => {
        sender.send(member.pid, result);
        sender.finish();
      };
      const failed = (reason: string): void => {
        if (reason !== 'timeout') peer.senderEndsUs = member.nowUs + SNAPSHOT_RETRY_US;
        sender.finish();
      };
      const outcome = { reply, failed, timeoutUs: SNAPSHOT_TIMEOUT_US };
      sender.call(addressMember(peer.node, state.group), message, outcome, bytes);
    });
  }
}
