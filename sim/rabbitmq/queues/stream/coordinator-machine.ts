/**
 * The coordinator of all streams of a cluster, as the machine of a Raft group with a member on every node
 * (`rabbit_stream_coordinator`, S4-5). It monitors writers and replicas, starts and stops them, and elects writers. Its
 * leader runs the actions that the state of a stream requires.
 */
import type { NodeContext } from '../../broker/node-context.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type {
  DownCommand,
  LogCommand,
  LogEntry,
  MembershipCommand,
  ReplyTo,
} from '../../../world/raft/raft-messages.ts';
import { changeMembers } from '../../../world/raft/leader-calls.ts';
import type { RaftSupervisorCall } from '../../../world/raft/member-supervisor.ts';
import type { Member } from '../../../world/raft/member.ts';
import { ANSWERED_LATER, StateMachine } from '../../../world/raft/state-machine.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { CoordinatorActions, evaluate } from './coordinator-actions.ts';
import { CoordinatorRecords } from './coordinator-records.ts';
import {
  findListenersToNotify,
  isDeletingRunningReplica,
  type StreamListener,
  type ListenerNews,
  type RegisterListener,
  type StreamCommand,
  type StreamNews,
  type StreamRecord,
  findWriter,
} from './coordinator-state.ts';
import { COORDINATOR_GROUP, COORDINATOR_SUPERVISOR } from './stream-identity.ts';
import { applyCommand, handleMemberDown, createStream, type CoordinatorMoment } from './stream-changes.ts';

const { S4_6, S4_8, S4_31 } = rulesByName;

/** Number of log entries after which a new snapshot is written. */
const SNAPSHOT_INTERVAL = 4_096;
const TICK_INTERVAL_US = 30_000_000;
const CHANGE_TIMEOUT_US = 5_000_000;
const STREAM_BYTES = 2_000;
const NEWS_BYTES = 100;

export class CoordinatorMachine extends StateMachine {
  private streams = new Map<string, StreamRecord>();
  /** Streams to which a process belongs or listens. Some of them may no longer know the process. */
  private readonly streamsOf = new Map<Pid, Set<string>>();
  private readonly actions: CoordinatorActions;
  private readonly records: CoordinatorRecords;
  private tickedAtUs = 0;

  constructor(
    readonly context: NodeContext,
    member: Member,
  ) {
    super(member);
    this.actions = new CoordinatorActions(context, member);
    this.records = new CoordinatorRecords(context);
    const { snapshot } = member.log;
    if (snapshot !== null) this.install(snapshot.state);
  }

  override get subject(): StateMachine['subject'] {
    return { group: 'stream_coordinator' };
  }

  /** The state of a stream as this member knows it. The leader may know a later one. */
  stream(id: string): StreamRecord | undefined {
    return this.streams.get(id);
  }

  // --- commands ----------------------------------------------------------------------------------------------

  apply(entry: LogEntry): unknown {
    const { member } = this;
    const { index, term, command } = entry;
    const answer = this.applyCommand(command, entry);
    const { log, members } = member.state;
    if (index - (log.snapshot?.index ?? 0) >= SNAPSHOT_INTERVAL)
      log.keepSnapshot({ index, term, members, state: new Map(this.streams) });
    return answer;
  }

  private applyCommand(command: LogCommand, entry: LogEntry): unknown {
    const moment: CoordinatorMoment = { vm: this.member.vm, timeUs: entry.timeUs, index: entry.index };
    switch (command.kind) {
      case 'down':
        this.down(command as DownCommand, moment);
        return 'ok';
      case 'nodeup':
        this.nodeUp((command as MembershipCommand).node);
        return 'ok';
      case 'nodedown':
        return 'ok';
      case 'register_listener':
        return this.register(command as RegisterListener);
      default:
        return this.applyStreamCommand(command as StreamCommand, entry, moment);
    }
  }

  private applyStreamCommand(
    command: StreamCommand,
    { replyTo }: LogEntry,
    moment: CoordinatorMoment,
  ): unknown {
    const { stream: id } = command;
    const caller = getCaller(replyTo);
    const stream = this.streams.get(id);
    if (stream === undefined) {
      if (command.kind !== 'new_stream') return 'ok';
      this.settle(createStream(command, caller), moment);
      return ANSWERED_LATER;
    }
    if (command.kind === 'delete_replica') {
      const others = [...stream.members].filter(([, { target }]) => target !== 'deleted');
      if (others.length <= 1) return 'last_stream_member';
    }
    const next = applyCommand(moment, stream, command, caller);
    if (next === null) this.forget(stream);
    else
      this.change(stream, next, moment, caller === null ? NO_RECORD : moment.vm.why.acts(caller.pid.process));
    // While one caller waits for a writer, no other caller gets an answer.
    return next !== null && next.replyTo !== null ? ANSWERED_LATER : 'ok';
  }

  /** Stores a changed stream. `because` is the record of the event behind the change, or `NO_RECORD`. */
  private change(
    before: StreamRecord,
    next: StreamRecord,
    moment: CoordinatorMoment,
    because: RecordNumber,
  ): void {
    this.asLeader(() => this.records.changed(before, next, because));
    this.settle(next, moment);
  }

  /** Stores the stream, starts the actions that it needs, and informs its listeners. */
  private settle(stream: StreamRecord, { index }: CoordinatorMoment): void {
    const { stream: evaluated, actions } = evaluate(stream, index);
    const { stream: known, told } = this.notify(evaluated);
    const answered = this.answered(known);
    this.keep(answered);
    this.asLeader(() => {
      for (const action of actions) this.actions.run(action, this.records.findReason(stream));
      this.watch(answered);
    });
    this.tell(told);
  }

  private notify(stream: StreamRecord): ReturnType<typeof findListenersToNotify> {
    const { config, vm } = this.context;
    const isDeleting = isDeletingRunningReplica(stream);
    if (isDeleting && stream.listeners.some(({ about }) => about === 'local_member')) vm.markRule(S4_31);
    return findListenersToNotify(stream, isDeleting && config.cancelsOnReplicaDeletion);
  }

  /** Answers the caller that waits for a writer, if there is one now. */
  private answered(stream: StreamRecord): StreamRecord {
    const { replyTo } = stream;
    const [, writer] = findWriter(stream) ?? [];
    if (replyTo === null || writer?.state.kind !== 'running' || writer.target !== 'running') return stream;
    const { pid } = writer.state;
    const { member } = this;
    this.asLeader(() => member.reply(replyTo, { ok: pid, leader: member.node }));
    return { ...stream, replyTo: null };
  }

  private keep(stream: StreamRecord): void {
    this.streams.set(stream.id, stream);
    for (const { state } of stream.members.values()) if ('pid' in state) this.noteProcess(state.pid, stream);
  }

  private noteProcess(pid: Pid, { id }: StreamRecord): void {
    getOrInsert(this.streamsOf, pid, () => new Set<string>()).add(id);
  }

  /** Removes a deleted stream without members, and tells its channels. */
  private forget({ id, listeners }: StreamRecord): void {
    this.streams.delete(id);
    const news: StreamNews = { type: 'stream_news', stream: id, news: { kind: 'deleted' } };
    this.tell([...new Set(listeners.map(({ pid }) => pid))].map((pid) => ({ pid, news })));
  }

  private register({ stream: id, pid, about }: RegisterListener): string {
    const stream = this.streams.get(id);
    if (stream === undefined) return 'stream_not_found';
    const others = stream.listeners.filter((listener) => listener.pid !== pid || listener.about !== about);
    const listener: StreamListener = { pid, about, known: null };
    const { stream: known, told } = this.notify({ ...stream, listeners: [...others, listener] });
    this.keep(known);
    this.noteProcess(pid, known);
    this.asLeader(() => this.member.leading.monitor(pid));
    this.tell(told);
    return 'ok';
  }

  private down(command: DownCommand, moment: CoordinatorMoment): void {
    const { pid, reason } = command;
    if (reason === 'noconnection') this.asLeader(() => this.member.leading.monitorNode(pid.node));
    const ids = this.streamsOf.get(pid) ?? [];
    this.streamsOf.delete(pid);
    for (const id of ids) {
      const stream = this.streams.get(id);
      if (stream === undefined) continue;
      if (stream.listeners.some((listener) => listener.pid === pid)) {
        if (reason === 'noconnection') moment.vm.markRule(S4_8);
        if (reason === 'noconnection') this.asLeader(() => this.records.droppedListener(stream, pid));
        this.keep({ ...stream, listeners: stream.listeners.filter((listener) => listener.pid !== pid) });
      } else {
        const next = handleMemberDown(stream, command);
        if (next === stream) continue;
        if (reason === 'noconnection') moment.vm.markRule(S4_6);
        this.change(stream, next, moment, moment.vm.why.gone(pid));
      }
    }
  }

  /** Monitors the replicas on a node that has returned, to learn whether they are still alive. */
  private nodeUp(node: string): void {
    this.asLeader(() => {
      for (const { members } of this.streams.values()) {
        const state = members.get(node)?.state;
        if (state?.kind === 'disconnected') this.member.leading.monitor(state.pid);
      }
    });
  }

  // --- leading -----------------------------------------------------------------------------------------------

  /** Runs `act` after all entries at hand are applied, if this member leads and is not replaying old entries. */
  private asLeader(act: () => void): void {
    const { member } = this;
    if (!member.state.isLeader || member.applying.isReplay) return;
    member.applying.later(() => {
      if (member.state.role === 'leader') act();
    });
  }

  private tell(told: readonly ListenerNews[]): void {
    const { vm } = this.member;
    for (const { pid, news } of told) this.asLeader(() => vm.sendIfConnected(pid, news, NEWS_BYTES));
  }

  private watch({ members }: StreamRecord): void {
    const { leading } = this.member;
    for (const { state } of members.values()) {
      if (state.kind !== 'running') continue;
      leading.monitor(state.pid);
      leading.monitorNode(state.pid.node);
    }
  }

  /** Starts all actions again, because the new leader does not know their results under the former leader. */
  override elected(): void {
    const { leading } = this.member;
    const watched = new Set<Pid>();
    for (const stream of this.streams.values()) {
      for (const node of stream.members.keys()) leading.monitorNode(node);
      for (const { pid } of stream.listeners) watched.add(pid);
      this.watch(stream);
      this.actions.failAll(stream);
    }
    for (const pid of watched) leading.monitor(pid);
  }

  override tick(): void {
    const { member, context } = this;
    if (member.nowUs - this.tickedAtUs < TICK_INTERVAL_US) return;
    this.tickedAtUs = member.nowUs;
    resize(context, member);
  }

  // --- the rest ----------------------------------------------------------------------------------------------

  install(state: unknown): void {
    this.streams = new Map(state as ReadonlyMap<string, StreamRecord>);
    this.streamsOf.clear();
    for (const stream of this.streams.values()) {
      this.keep(stream);
      for (const { pid } of stream.listeners) this.noteProcess(pid, stream);
    }
  }

  stateBytes(state: unknown): number {
    return STREAM_BYTES * (state as ReadonlyMap<string, StreamRecord>).size;
  }
}

function getCaller(replyTo: ReplyTo | null): StreamRecord['replyTo'] {
  return replyTo?.mode === 'applied' ? replyTo.from : null;
}

/**
 * Gives the coordinator a member on each node that has joined the cluster, and removes the members of nodes that have
 * left. Each check adds and removes at most one member (`maybe_resize_coordinator_cluster`).
 */
function resize({ database }: NodeContext, member: Member): void {
  const { members, log, node } = member.state;
  const known = database.members();
  const group = COORDINATOR_GROUP;
  const call = { caller: member, group, members: [node], timeoutUs: CHANGE_TIMEOUT_US, suspends: false };
  const joined = known.find((name) => !members.includes(name) && database.isRunning(name));
  if (joined !== undefined) {
    const spec = { group, cluster: log.cluster, members: [...members, joined], config: null };
    const start: RaftSupervisorCall = { type: 'start_member', spec };
    member.ask({ node: joined, name: COORDINATOR_SUPERVISOR }, start, {
      reply: () => changeMembers(call, 'join', joined, () => {}),
      failed: () => {},
      timeoutUs: CHANGE_TIMEOUT_US,
    });
  }
  const left = members.find((name) => !known.includes(name));
  if (left !== undefined && known.length > 0) changeMembers(call, 'leave', left, () => {});
}
