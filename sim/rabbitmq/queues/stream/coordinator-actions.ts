/**
 * Runs the actions of the coordinator's leader for streams. The leader asks the node of a member, and writes the result
 * into its own log. RabbitMQ has a process for each action. A failed action is tried again after a pause; the failure
 * is written into the log too.
 */
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitDurableQueue, rabbitQueue } from '../../broker/queue-record.ts';
import type { CallAnswer, ExitReason, Message, Pid } from '../../../world/erlang/message.ts';
import { Priority } from '../../../kernel/virtual-clock.ts';
import type { Member } from '../../../world/raft/member.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import { listQueueLocks, storeQueue } from '../shared/queue-store.ts';
import { findWriter, type MemberRecord, type StreamCommand, type StreamRecord } from './coordinator-state.ts';
import {
  getWriterPid,
  type LogMemberPid,
  type StreamSupervisorCall,
  type UpdateRetention,
} from './log-messages.ts';
import { drawSchedulingUs } from './replica.ts';
import { isStream, LOG_SUPERVISOR, getStreamIdentity } from './stream-identity.ts';

const { S4_32 } = rulesByName;

const NODE_DOWN_PAUSE_US = 10_000_000;
const NO_PROCESS_PAUSE_US = 5_000_000;

/** The pause before a failed action is tried again (`maybe_sleep`). */
function pauseUsAfter(reason: ExitReason): number {
  if (reason === 'noconnection') return NODE_DOWN_PAUSE_US;
  return reason === 'noproc' ? NO_PROCESS_PAUSE_US : 0;
}

/** An action for a member, as the coordinator calls it while it runs. `write_record` is for the queue's record. */
const ACTION_NAMES = {
  stop: 'stopping',
  delete: 'deleting',
  start_writer: 'starting',
  start_replica: 'starting',
  update_retention: 'updating',
} as const;

type MemberAction = keyof typeof ACTION_NAMES;

/** An action for the coordinator's leader. */
interface Action {
  readonly kind: MemberAction | 'write_record';
  readonly node: string;
  /** The writer that a new replica follows or that the record names, or the member whose settings have changed. */
  readonly pid: LogMemberPid | null;
  readonly stream: StreamRecord;
  /** The log entry that decided the action. */
  readonly index: number;
}

export class CoordinatorActions {
  constructor(
    private readonly context: NodeContext,
    private readonly member: Member,
  ) {}

  /** Starts an action. `because` is the record of the event for which the stream starts a new epoch, if it does. */
  run(action: Action, because: RecordNumber): void {
    const { kind, stream, node, pid, index } = action;
    if (kind === 'write_record') return this.writeRecord(stream, pid!);
    const { id, queue, epoch, retention } = stream;
    const of = { stream: id, node, index, epoch };
    const spec = { stream: id, queue, epoch, retention };
    const fail = (reason: ExitReason): void => {
      const failed: StreamCommand = { kind: 'action_failed', action: ACTION_NAMES[kind], ...of };
      const pauseUs = pauseUsAfter(reason);
      if (pauseUs === 0) this.tell(failed);
      else this.member.vm.simulation.after(pauseUs, Priority.timer, () => this.tell(failed));
    };
    const ask = <Type extends StreamSupervisorCall['type']>(
      request: StreamSupervisorCall & Message<Type>,
      reply: (answer: CallAnswer<StreamSupervisorCall, Type>) => void,
      failed = fail,
    ): void =>
      this.member.ask<StreamSupervisorCall, Type>({ node, name: LOG_SUPERVISOR }, request, { reply, failed });
    const started = (outcome: LogMemberPid | ExitReason): void => {
      if (typeof outcome === 'string') fail(outcome);
      else this.tell({ kind: 'member_started', pid: outcome, ...of });
    };
    switch (kind) {
      case 'start_writer': {
        const replicas = stream.nodes.filter((name) => name !== node);
        // A failed start is not repeated, because another election follows at once.
        return ask({ type: 'start_writer', spec, replicas }, started, () => fail(''));
      }
      case 'start_replica':
        return ask({ type: 'start_replica', spec, writer: getWriterPid(pid!) }, (outcome) => {
          if (typeof outcome === 'string' || !this.context.config.awaitsReplicaStart) started(outcome);
          else this.awaitReplica(outcome, started);
        });
      case 'stop': {
        const variesWriter = this.context.config.movesStreamWriters;
        return ask({ type: 'stop_member', stream: id, queue, epoch, because }, ({ tail }) =>
          this.tell({ kind: 'member_stopped', tail, variesWriter, ...of }),
        );
      }
      case 'delete': {
        const deleted = (): void => this.tell({ kind: 'member_deleted', ...of });
        // On a node that has left the cluster there is nothing to delete.
        const { config, database } = this.context;
        if (config.deletesUnreachableReplicas && !database.members().includes(node)) return deleted();
        return ask({ type: 'delete_member', stream: id, queue, withStream: stream.isDeleted }, deleted);
      }
      case 'update_retention': {
        const update: UpdateRetention = { type: 'update_retention', retention };
        const reply = (): void => this.tell({ kind: 'retention_updated', ...of });
        this.member.ask(pid!, update, { reply, failed: fail });
      }
    }
  }

  /** A replica whose writer is dead exits at once. If it does so before this call arrives, the call gets `noproc`. */
  private awaitReplica(replica: LogMemberPid, done: (outcome: LogMemberPid | ExitReason) => void): void {
    const { member } = this;
    const { vm } = member;
    const failed = (reason: ExitReason): void => {
      if (reason === 'noproc') vm.markRule(S4_32);
      done(reason);
    };
    const ask = (): void => member.ask(replica, { type: 'await' }, { reply: () => done(replica), failed });
    vm.simulation.after(drawSchedulingUs(vm), Priority.timer, () => member.deliverUrgent(ask));
  }

  /** Marks all running actions of the former leader as failed. */
  failAll({ id: stream, members, recorded }: StreamRecord): void {
    for (const [node, { current, roleEpoch: epoch }] of members) {
      if (current === null) continue;
      const { name: action, index } = current;
      this.tell({ kind: 'action_failed', stream, action, node, index, epoch });
    }
    if (recorded.isBeingWritten) this.tell({ kind: 'record_failed', stream });
  }

  /** Writes a command into the coordinator's log, if this member still leads. */
  private tell(command: StreamCommand): void {
    const { member } = this;
    member.deliverUrgent(() => {
      if (member.state.role === 'leader') member.leading.process(command);
    });
  }

  /**
   * Writes the stream's writer into the queue's record, unless the record belongs to a later queue of the same name.
   */
  private writeRecord({ id, queue, epoch, nodes }: StreamRecord, writer: Pid): void {
    this.context.database.transaction(
      this.member,
      { locks: listQueueLocks(queue), suspends: false },
      (transaction) => {
        const record = transaction.read(rabbitQueue, queue) ?? transaction.read(rabbitDurableQueue, queue);
        if (record === undefined || !isStream(record) || getStreamIdentity(record).id !== id) return;
        storeQueue(transaction, { ...record, pid: writer, state: 'live', typeState: { id, nodes } });
      },
      () => this.tell({ kind: 'record_written', stream: id, epoch }),
      () => this.tell({ kind: 'record_failed', stream: id }),
    );
  }
}

/** Finds the actions that a stream needs in its present state (`evaluate_stream`), unless they are running. */
export function evaluate(
  before: StreamRecord,
  index: number,
): { readonly stream: StreamRecord; readonly actions: readonly Action[] } {
  const found: Pick<Action, 'kind' | 'node' | 'pid'>[] = [];
  const writer = findRunningWriter(before);
  const members = new Map(
    [...before.members].map(([node, member]): [string, MemberRecord] => {
      const next = member.current === null ? chooseNextAction(before, member, writer) : null;
      if (next === null) return [node, member];
      found.push({ kind: next, node, pid: next === 'start_replica' ? writer : getPid(member) });
      return [node, { ...member, current: { name: ACTION_NAMES[next], index } }];
    }),
  );
  let { recorded } = before;
  if (writer !== null && !recorded.isBeingWritten && recorded.epoch < before.epoch) {
    recorded = { ...recorded, isBeingWritten: true };
    found.push({ kind: 'write_record', node: writer.node, pid: writer });
  }
  const stream = { ...before, members, recorded };
  return { stream, actions: found.map((action) => ({ ...action, stream, index })) };
}

/** The running writer of the present epoch; null if there is none or if it is to stop. */
function findRunningWriter(stream: StreamRecord): LogMemberPid | null {
  const [, writer] = findWriter(stream) ?? [];
  const isRunning = writer?.state.kind === 'running' && writer.state.epoch === stream.epoch;
  return isRunning && writer.target === 'running' ? getPid(writer) : null;
}

function getPid({ state }: MemberRecord): LogMemberPid | null {
  return 'pid' in state ? state.pid : null;
}

function chooseNextAction(
  { epoch, retention }: StreamRecord,
  member: MemberRecord,
  writer: Pid | null,
): MemberAction | null {
  const { state, target, isWriter } = member;
  if (target === 'deleted') return 'delete';
  // A stopped writer is not asked again and waits for the others. A stopped replica is asked again.
  if (target === 'stopped') return isWriter && state.kind === 'stopped' ? null : 'stop';
  if (isWriter) {
    if (state.kind === 'ready' && state.epoch === epoch) return 'start_writer';
  } else if ((state.kind === 'ready' || state.kind === 'down') && state.epoch === epoch && writer !== null) {
    return 'start_replica';
  }
  return state.kind === 'running' && member.retention !== retention ? 'update_retention' : null;
}
