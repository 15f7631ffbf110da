/** A member that follows (`ra_server:handle_follower`): it stores the leader's entries and asks for missing ones. */
import { fail, invariant } from '../../kernel/invariant.ts';
import type { Rule } from '../../catalog/rules/registry.ts';
import type { CallFrom } from '../erlang/message.ts';
import {
  type AppendEntries,
  type AppendReply,
  type InstallSnapshot,
  type LeaderMessage,
  type LogEntry,
  type SnapshotResult,
} from './raft-messages.ts';
import { MemberPart } from './raft-state.ts';

export class Following extends MemberPart<
  | 'applying'
  | 'cancelElectionTimer'
  | 'crash'
  | 'enter'
  | 'followed'
  | 'isAwaited'
  | 'stepDown'
  | 'waitFor'
  | 'whenFree'
  | 'write',
  'commitIndex' | 'takeBackMembers' | 'takeMembers' | 'updateTerm'
> {
  appendEntries(message: AppendEntries): void {
    const { member, state } = this;
    if (message.term < state.term) {
      if (state.role === 'await_condition' || state.role === 'terminating') return;
      return this.reply(message.leader, false);
    }
    if (state.role === 'await_condition' && !member.isAwaited(message)) return;
    if (state.role !== 'follower') {
      if (state.isLeader && message.term === state.term) return this.seesAnotherLeader(message);
      if (state.role === 'terminating') return;
      // The leader has sent the entries for which this member waited.
      if (state.role === 'await_condition') member.enter('follower');
      else {
        // A deposed leader stores the new term first.
        member.stepDown(message.term);
        return member.whenFree(() => this.appendEntries(message));
      }
    }
    member.cancelElectionTimer();
    state.updateTerm(message.term);
    member.followed.follow(message.leader);
    const trustsOwnLog = member.rules.trustsOwnLog !== undefined;
    if (trustsOwnLog) state.commitIndex = message.commitIndex;
    const { previousIndex, previousTerm } = message;
    const term = state.log.termAt(previousIndex);
    if (term === previousTerm) this.accept(message);
    else if (term === undefined) this.waitFor('missing', this.answer(false));
    else {
      member.vm.markRule(member.rules.oldLeader);
      const lastTerm = state.log.termAt(state.lastApplied) ?? 0;
      const { lastApplied } = state;
      this.waitFor('mismatch', {
        ...this.answer(false),
        nextIndex: lastApplied + 1,
        lastIndex: lastApplied,
        lastTerm,
      });
    }
  }

  /** Handles a second leader in this term, after Raft's conditions were broken. Ra's leader then crashes. */
  private seesAnotherLeader({ leader, term }: AppendEntries): void {
    const { member, state } = this;
    invariant(
      member.safety.isUnchecked(state.log.cluster),
      `${leader} and ${state.node} both lead ${state.group} in term ${term}`,
    );
    member.crash();
  }

  private accept({ entries, previousIndex, leader, commitIndex }: AppendEntries): void {
    const { member, state } = this;
    const { log } = state;
    let known = 0;
    while (known < entries.length && this.has(entries[known]!)) known += 1;
    const lastCompared = previousIndex + entries.length;
    const hasMore = known === entries.length && log.lastIndex > lastCompared;
    if (hasMore && entries.length > 0) {
      if (member.rules.trustsOwnLog === undefined)
        return this.reportUpTo(Math.max(lastCompared, state.lastApplied));
      this.trustOwnLog(member.rules.trustsOwnLog, commitIndex);
    }
    state.commitIndex = commitIndex;
    if (known < entries.length) {
      for (let at = known; at < entries.length; at += 1) this.append(entries[at]!);
      // The leader gets its answer from `acknowledge`, when the entries are on disk.
      member.write();
      return this.member.applying.applyTo(Math.min(log.lastIndex, state.commitIndex));
    }
    // The leader's log ends here. Later entries of this member come from a former leader and were never committed.
    if (hasMore && entries.length === 0) this.cutOff(previousIndex);
    this.member.applying.applyTo(Math.min(log.lastIndex, state.commitIndex));
    if (member.alive) this.reply(leader, true);
  }

  /**
   * Ra 2 applies entries up to the leader's commit index, and reports all entries on its disk, although its own last
   * entries may come from an older leader. In that case its state differs from the others' from now on, and its leader
   * counts on entries that no other member has.
   */
  private trustOwnLog(rule: Rule, commitIndex: number): void {
    const { member, state } = this;
    const { safety } = member;
    const { log } = state;
    if (safety.leaderHas(log.cluster, state.term, log.lastIndex, log.lastTerm)) return;
    member.vm.markRule(rule);
    safety.stopChecks(log.cluster);
    const last = Math.min(log.lastIndex, commitIndex);
    if (safety.leaderHas(log.cluster, state.term, last, log.termAt(last)) || last <= state.lastApplied)
      return;
    this.diverge();
    this.member.applying.applyUncommitted(last);
  }

  /** Notes that this member has applied entries that the others do not have (`member_went_astray`). */
  private diverge(): void {
    const { member, state } = this;
    state.log.hasDiverged = true;
    member.stateMachine.diverged();
  }

  /**
   * Notifies the leader that this member has the entries up to `index`. Later entries of this member have not been
   * compared with the leader's.
   */
  private reportUpTo(index: number): void {
    const { member, state } = this;
    const lastTerm = state.log.termAt(index) ?? 0;
    const answer: AppendReply = { ...this.answer(true), nextIndex: index + 1, lastIndex: index, lastTerm };
    member.tell(state.leader!, answer);
  }

  /** True if the log has the entry already. Checks log matching: the same index and term mean the same entry. */
  private has(entry: LogEntry): boolean {
    const { member, state } = this;
    const { log } = state;
    if (log.termAt(entry.index) !== entry.term) return false;
    const own = log.entry(entry.index);
    if (own !== undefined && own !== entry && !member.safety.isUnchecked(log.cluster))
      fail(
        `log matching: ${state.node} has another entry ${entry.index} of term ${entry.term} of ${state.group}`,
      );
    return true;
  }

  /** Puts an entry into the log, and removes entries that stand at its place or after it. */
  append(entry: LogEntry): void {
    const { state } = this;
    const { log } = state;
    if (entry.index <= log.lastIndex) this.cutOff(entry.index - 1);
    log.append(entry);
    if (entry.command.kind === 'members') state.takeMembers(entry);
  }

  /** Removes entries after `index`. They come from a leader that could not commit them. */
  private cutOff(index: number): void {
    const { member, state } = this;
    member.vm.markRule(member.rules.oldLeader);
    member.safety.givesUp(state.group, state.log.cluster, state.node, index, state.lastApplied);
    const { log, lastApplied } = state;
    // Ra 2 does not notice that it removes entries that it has applied. Ra 3 notices it and crashes; its next process
    // starts again from the log.
    const notices = member.rules.trustsOwnLog === undefined;
    const from = notices ? index : Math.max(index, lastApplied);
    member.stateMachine.uncommittedLost(log.take(from + 1, log.lastIndex - from));
    log.truncateAfter(index);
    if (index < lastApplied) {
      if (notices) return member.crash();
      this.diverge();
    }
    if (state.membersIndex > index) state.takeBackMembers();
  }

  /** Tells the leader which entries are on this member's disk. */
  acknowledge(): void {
    const { leader } = this.state;
    if (leader !== null) this.reply(leader, true);
  }

  /** Reports missing entries to the leader and accepts no others until they come. Reports again after 30 s. */
  private waitFor(reason: 'missing' | 'mismatch', answer: AppendReply): void {
    const { member, state } = this;
    const { leader } = state;
    if (leader === null) return;
    member.tell(leader, answer);
    member.waitFor(
      (message) => this.fits(message, reason),
      () => {
        member.enter('follower');
        member.tell(leader, answer);
      },
    );
  }

  private fits(message: LeaderMessage, reason: 'missing' | 'mismatch'): boolean {
    const { log } = this.state;
    if (message.type === 'install_snapshot') return message.snapshot.index >= log.nextIndex;
    const term = log.termAt(message.previousIndex);
    return term === message.previousTerm || (term !== undefined && reason === 'missing');
  }

  // --- snapshots ---------------------------------------------------------------------------------------------

  installSnapshot(message: InstallSnapshot, sender: CallFrom<InstallSnapshot>): void {
    const { member, state } = this;
    const { term, leader, snapshot, cluster } = message;
    if (state.role === 'terminating') return;
    // The leader gets no answer, and sends this member nothing until its call has timed out.
    if (state.role === 'await_condition' && !member.isAwaited(message))
      return member.stateMachine.snapshotIgnored(leader);
    const { index } = snapshot;
    if (term >= state.term && index > state.lastApplied) {
      if (state.role !== 'follower') member.stepDown(term);
      member.cancelElectionTimer();
      state.updateTerm(term);
      member.followed.follow(leader);
      this.noteReplacedEntries();
      this.member.applying.install(snapshot);
    }
    const { node: from } = state;
    const result: SnapshotResult = {
      type: 'snapshot_result',
      cluster,
      from,
      term: state.term,
      lastIndex: index,
    };
    member.reply(sender, result);
  }

  /** A snapshot replaces the whole log, with the entries that former leaders could not commit. */
  private noteReplacedEntries(): void {
    const { member, state } = this;
    const { log, lastApplied, term } = state;
    const replaced = log
      .take(lastApplied + 1, log.lastIndex - lastApplied)
      .filter((entry) => entry.term < term && member.safety.isUncommitted(log.cluster, entry));
    if (replaced.length === 0) return;
    member.vm.markRule(member.rules.oldLeader);
    member.stateMachine.uncommittedLost(replaced);
  }

  // --- answers -----------------------------------------------------------------------------------------------

  private reply(leader: string, success: boolean): void {
    this.member.tell(leader, this.answer(success));
  }

  private answer(success: boolean): AppendReply {
    const { log, term, node } = this.state;
    const lastIndex = log.lastWritten;
    return {
      type: 'append_reply',
      cluster: log.cluster,
      from: node,
      term,
      success,
      nextIndex: log.nextIndex,
      lastIndex,
      lastTerm: log.termAt(lastIndex) ?? 0,
    };
  }
}
