/** Applies committed entries in order, then sends the results. Unsent answers are kept for the next tick. */
import { appendTo } from '../../kernel/append-to.ts';
import { assumePid, type CallFrom, type Pid } from '../erlang/message.ts';
import type { Applied, CommandEvent, LeaderRequest, LogEntry, RaEvent, ReplyTo } from './raft-messages.ts';
import { ANSWERED_LATER } from './state-machine.ts';
import { MemberPart } from './raft-state.ts';
import type { RaftSnapshot } from './raft-log.ts';

export const EVENT_BYTES = 100;
const ANSWER_BYTES = 20;

export class Applying extends MemberPart<
  'endForGood' | 'enter' | 'following' | 'system',
  'install' | 'isChangePermitted' | 'noteApplied' | 'takeMembers'
> {
  /** Messages and other effects, in order. They wait until all entries at hand are applied. */
  private outbox: (() => void)[] | undefined;
  private answers = new Map<Pid<RaEvent>, Applied[]>();
  /** Answers whose receivers were unreachable. */
  private unsent = new Map<Pid<RaEvent>, Applied[]>();
  /** True while the member replays entries that an earlier process had applied. They have no effects any more. */
  isReplay = false;
  /** True while uncommitted entries are applied. They do not count as applied for the first time. */
  private isUncommitted = false;
  /** Effects of replayed entries that a leader runs again with its first commit. */
  private repeats: (() => void)[] | undefined;

  /** Applies all entries up to `index`. */
  applyTo(index: number): void {
    const { member, state } = this;
    const { log, lastApplied } = state;
    if (index > (log.savedIndex ?? lastApplied)) this.saveProgress();
    while (state.lastApplied < index && state.role !== 'terminating') {
      if (member.stateMachine.isOutdated) break;
      const entry = state.log.entry(state.lastApplied + 1);
      if (entry === undefined) break;
      this.apply(entry);
      if (!member.alive) return;
    }
    if (state.lastApplied > lastApplied) member.stateMachine.batchApplied();
    this.flush();
  }

  private saveProgress(): void {
    const { log, lastApplied, isLeader } = this.state;
    this.member.system.appliedIndexes?.update(log, log.savedIndex ?? lastApplied);
    if (isLeader) this.repeats?.forEach((effect) => this.later(effect));
    this.repeats = undefined;
    log.savedIndex = undefined;
  }

  /**
   * Keeps a leader's effect of a replayed entry if a crash has erased the note that it was applied (QQ-47). Ra applies
   * such entries anew. Here the state is replayed in full, because the journal already has their records.
   */
  repeatIfUnsaved(effect: () => void): void {
    const { log, lastApplied } = this.state;
    if (lastApplied > (log.savedIndex ?? Infinity)) this.repeats = appendTo(this.repeats, effect);
  }

  /** Applies uncommitted entries of this member's own log, as Ra 2 can do. */
  applyUncommitted(index: number): void {
    this.isUncommitted = true;
    this.applyTo(index);
    this.isUncommitted = false;
  }

  /** Applies all entries up to the commit index at a start, without effects. */
  replay(): void {
    const { member, state } = this;
    this.isReplay = true;
    while (state.lastApplied < state.commitIndex && !member.stateMachine.isOutdated) {
      this.apply(state.log.entry(state.lastApplied + 1)!);
    }
    this.isReplay = false;
    this.outbox = undefined;
    this.answers.clear();
  }

  /** Replaces the state by another member's snapshot. */
  install(snapshot: RaftSnapshot): void {
    const { member, state } = this;
    member.vm.markRule(member.rules.restart);
    state.install(snapshot);
    member.stateMachine.install(snapshot.state);
  }

  private apply(entry: LogEntry): void {
    const { member, state, isReplay } = this;
    const { index, command, replyTo } = entry;
    // `safety` knows the entries that other members have applied. The first member writes the records of an entry.
    const isFirst =
      !this.isUncommitted &&
      member.safety.applied(state.group, state.log.cluster, state.node, entry) &&
      !isReplay;
    state.noteApplied(index);
    switch (command.kind) {
      case 'noop':
        if (index === 1) member.stateMachine.begin(entry.timeUs);
        if (entry.term === state.term) state.isChangePermitted = true;
        return this.answer(replyTo, 'ok');
      case 'members':
        if (index > state.membersIndex) state.takeMembers(entry);
        state.isChangePermitted = true;
        return this.answer(replyTo, 'ok');
      case 'delete':
        member.stateMachine.eol(command, isFirst, isReplay);
        return this.deleted(replyTo);
      default: {
        const reply = member.stateMachine.apply(entry, isFirst, isReplay);
        this.answer(replyTo, reply);
      }
    }
  }

  /** Handles the deletion of the group. The leader ends when all members know of it. */
  private deleted(replyTo: ReplyTo | null): void {
    const { member, state } = this;
    if (state.isLeader) {
      this.answer(replyTo, 'ok');
      this.flush();
      return member.enter('terminating');
    }
    state.log.flush();
    member.following.acknowledge();
    member.endForGood();
  }

  private answer(replyTo: ReplyTo | null, reply: unknown): void {
    const { state } = this;
    if (replyTo === null || this.isReplay || reply === ANSWERED_LATER) return;
    if (!state.isLeader && replyTo.mode !== 'applied_nearby') return;
    if (replyTo.mode === 'notify') {
      const applied: Applied = { commandNumber: replyTo.commandNumber, reply };
      const answers = this.answers.get(replyTo.pid);
      if (answers === undefined) this.answers.set(replyTo.pid, [applied]);
      else answers.push(applied);
    } else if (
      replyTo.mode === 'applied' ||
      (replyTo.mode === 'applied_nearby' && this.isNearest(replyTo.from.pid.node))
    )
      this.answerCall(replyTo.from, reply);
  }

  private answerCall(from: CallFrom<LeaderRequest>, reply: unknown): void {
    const { member, state } = this;
    const leader = state.leader ?? state.node;
    const bytes = member.stateMachine.replyBytes(reply);
    this.later(() => member.reply(from, { ok: reply, leader }, bytes));
  }

  /** True if this member serves processes on this node: it votes there, or it leads and no voter is there. */
  isNearest(node: string): boolean {
    const { state } = this;
    if (node === state.node) return state.isLeader || state.isVoter(node);
    return state.isLeader && !(state.members.includes(node) && state.isVoter(node));
  }

  /** Runs `say` after all entries at hand are applied. */
  later(say: () => void): void {
    this.outbox = appendTo(this.outbox, say);
  }

  /** The number of actions that wait for the entries at hand. */
  get deferredCount(): number {
    return this.outbox?.length ?? 0;
  }

  /** Like `later`, but with only `position` waiting actions ahead of it. */
  laterAt(position: number, say: () => void): void {
    (this.outbox ??= []).splice(position, 0, say);
  }

  /** Sends the results of the applied entries, answers first. */
  private flush(): void {
    if (this.answers.size > 0) this.sendNotices();
    const { outbox } = this;
    if (outbox === undefined) return;
    this.outbox = undefined;
    for (const say of outbox) say();
  }

  /** Sends the answers, including those that could not be sent before. */
  sendNotices(): void {
    const { answers, unsent } = this;
    if (answers.size > 0) this.answers = new Map();
    if (unsent.size > 0) {
      this.unsent = new Map();
      for (const [pid, commands] of unsent) {
        const later = answers.get(pid) ?? [];
        answers.delete(pid);
        this.notify(pid, [...commands, ...later]);
      }
    }
    for (const [pid, commands] of answers) this.notify(pid, commands);
  }

  /** Sends the answers to these commands to their sender, which learns that they are applied. */
  private notify(pid: Pid<RaEvent>, commands: Applied[]): void {
    const bytes = EVENT_BYTES + ANSWER_BYTES * commands.length;
    const event: CommandEvent = { kind: 'applied', commands };
    if (!this.send(pid, event, bytes)) this.unsent.set(pid, commands);
  }

  /** Drops the unsent answers to one process, or to all. */
  forgetNotices(pid?: Pid): void {
    if (pid === undefined) this.unsent.clear();
    else this.unsent.delete(assumePid<Pid<RaEvent>>(pid));
  }

  notLeader(pid: Pid<RaEvent>, leader: string): void {
    const event: CommandEvent = { kind: 'not_leader', leader };
    this.send(pid, event, EVENT_BYTES);
  }

  /** Sends a message of the group to a process. Returns false if its node is not connected. */
  send<Event>(pid: Pid<RaEvent<Event>>, event: Event, bytes: number): boolean {
    const { member, state } = this;
    const message: RaEvent<Event> = { type: 'ra_event', group: state.group, from: state.node, event };
    return member.vm.sendIfConnected(pid, message, bytes);
  }
}
