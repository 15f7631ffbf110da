/**
 * The state machine that a group replicates (`ra_machine`). Each member makes a machine of its own when its process
 * starts. All machines get the same commands in the same order. For effects other than the new state, a machine uses
 * its member, which knows whether it leads. Subclasses override the methods that they need.
 */
import type { RecordNumber } from '../../kernel/record-values.ts';
import type { CallFrom, ExitReason } from '../erlang/message.ts';
import type { WaitParties } from '../records/measured-waits.ts';
import type { LogCommand, LogEntry } from './raft-messages.ts';
import type { MemberEnd } from './member-supervisor.ts';
import type { Member } from './member.ts';

/** Result of a command whose answer the machine sends later. */
export const ANSWERED_LATER = Symbol('answered later');

const COMMAND_BYTES = 200;
const REPLY_BYTES = 100;

/** A machine adds its messages and calls to these two interfaces, because this folder imports no machine. */
export interface MachineMessages {}
export interface MachineCalls {}

export type MachineMessage = MachineMessages[keyof MachineMessages];
export type MachineCall = MachineCalls[keyof MachineCalls];

export abstract class StateMachine {
  constructor(readonly member: Member) {}

  /** What the group stores. Only for the records of waits. */
  get subject(): Pick<WaitParties, 'queue' | 'group'> {
    return {};
  }

  /** The newest version that this member can run, and the version of all members now; null: there is only one. */
  get versions(): { readonly own: number; readonly effective: number } | null {
    return null;
  }

  /**
   * True if the group runs a newer version than this member can. The member then stores entries and applies none
   * (U-36).
   */
  get isOutdated(): boolean {
    return false;
  }

  /** Called when the group's first entry is applied. Its time is the start of the machine. */
  begin(_timeUs: number): void {}

  /**
   * Applies a command and returns the answer for its sender. `isFirst`: no member has applied the command before.
   * `isReplay`: this member had applied it before its process restarted.
   */
  abstract apply(entry: LogEntry, isFirst: boolean, isReplay: boolean): unknown;

  /** Called on every member when it has applied the entries at hand. */
  batchApplied(): void {}

  /** Replaces the state by that of another member. The given object must not be changed. */
  abstract install(state: unknown): void;

  /** Called when this member leaves a snapshot unanswered, because it waits for entries. */
  snapshotIgnored(_leader: string): void {}

  /** Called when the group is deleted. */
  eol(_command: LogCommand, _isFirst: boolean, _isReplay: boolean): void {}

  /** Called when this member has become leader and has told the other members. */
  elected(_isFirstLeader: boolean): void {}

  /** Called when this leader has begun to wait for its successor. */
  transferBegan(_to: string, _because: RecordNumber): void {}

  /** Called when this leader goes on after a transfer of its role has failed. */
  resumed(): void {}

  /** Called when this leader has changed the members. */
  membersChanged(): void {}

  /** Called when this leader has applied all entries that can be committed now. */
  settled(): void {}

  /** Called at the end of each change of role. */
  roleEntered(): void {}

  /** Called when this member no longer leads. */
  leadershipEnded(): void {}

  /** Called at each tick of a leader (`tickIntervalUs`). */
  tick(): void {}

  /** Called when a follower has answered this leader for the first time. */
  followerOnline(_node: string): void {}

  /** Called once if this member belongs to a deleted group and takes part in the next group of that name. */
  joinedNextGroup(): void {}

  /** Called when this member has applied entries that its leader does not have, and goes on with them. */
  diverged(): void {}

  /** Called when the state was rebuilt from the log, after the member had applied entries that were never committed. */
  rebuilt(): void {}

  /**
   * Handles a message that Raft does not know: timers of the machine, and messages of other processes (`handle_aux`).
   */
  handleMessage(message: MachineMessage): void {
    this.member.unknown(message);
  }

  /** Answers a call from this member's own state. */
  handleCall(request: MachineCall, _from: CallFrom<MachineCall>): void {
    this.member.unknown(request);
  }

  /** Called when uncommitted entries of a former leader are removed. */
  uncommittedLost(_entries: readonly LogEntry[]): void {}

  /** Called when the member's process ends and the VM lives on. */
  terminate(_reason: ExitReason): void {}

  /** Called when the VM has died. `unsynced` are the entries that had not reached the disk. */
  perish(_unsynced: readonly LogEntry[]): void {}

  /**
   * Called when the member is deleted with its data. `because` is the record of the event behind it, or `NO_RECORD`.
   */
  destroyed(_why: MemberEnd, _because: RecordNumber): void {}

  /** Size of a command on the wire. The next two methods give the sizes of an answer and of a snapshot's state. */
  commandBytes(_command: LogCommand): number {
    return COMMAND_BYTES;
  }

  replyBytes(_reply: unknown): number {
    return REPLY_BYTES;
  }

  abstract stateBytes(state: unknown): number;
}
