/** Messages between members, and from other processes to them. `cluster` distinguishes groups of the same name. */
import type { RecordNumber } from '../../kernel/record-values.ts';
import {
  defineName,
  type CallFrom,
  type CallRequest,
  type ExitReason,
  type Message,
  type NamedRecipient,
  type Pid,
} from '../erlang/message.ts';
import type { RaftSnapshot } from './raft-log.ts';

/** A message between members. Dropped if there is no connection. */
interface RaftMemberMessage {
  readonly cluster: number;
  readonly term: number;
}

/** Entries from the leader to a follower. */
export interface AppendEntries extends RaftMemberMessage {
  readonly type: 'append_entries';
  readonly leader: string;
  readonly previousIndex: number;
  readonly previousTerm: number;
  readonly entries: readonly LogEntry[];
  readonly commitIndex: number;
}

export interface AppendReply extends RaftMemberMessage {
  readonly type: 'append_reply';
  readonly from: string;
  readonly success: boolean;
  /** The entry that the follower needs next. */
  readonly nextIndex: number;
  /** The last entry that is on the follower's disk, or that it has compared with the leader's log. */
  readonly lastIndex: number;
  readonly lastTerm: number;
}

export interface InstallSnapshot extends RaftMemberMessage, CallRequest<'install_snapshot', SnapshotResult> {
  readonly leader: string;
  readonly snapshot: RaftSnapshot;
}

export type LeaderMessage = AppendEntries | InstallSnapshot;

export interface SnapshotResult extends RaftMemberMessage {
  readonly type: 'snapshot_result';
  readonly from: string;
  readonly lastIndex: number;
}

/** Some receivers do not answer. */
export interface VoteRequest extends RaftMemberMessage, CallRequest<'request_vote' | 'pre_vote', Vote> {
  readonly candidate: string;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The newest machine version that the candidate can run; absent: all members run the same. */
  readonly machineVersion?: number | undefined;
}

export interface Vote {
  readonly term: number;
  readonly granted: boolean;
}

/** A command for the leader. Commands of low priority are written in batches, after other messages. */
export interface RaftCommand extends Message {
  readonly type: 'ra_command';
  readonly priority: 'normal' | 'low';
  readonly command: LogCommand;
  readonly replyTo: ReplyTo | null;
}

/** A command whose caller waits for the result. */
export interface CallCommand extends CallRequest<'ra_call', CommandAnswer> {
  readonly command: LogCommand;
  /** The member that answers after it has applied the command: the leader, or the member on the caller's node. */
  readonly answeredBy: 'leader' | 'nearest';
}

/** Adds or removes a member. The leader answers when the change is in its log. */
export interface ChangeMembers extends CallRequest<'ra_join' | 'ra_leave', CommandAnswer> {
  readonly node: string;
}

/** Hands the leader's role to another member. `because` is the record of the event behind the call. */
export interface TransferLeadership extends CallRequest<'transfer_leadership', CommandAnswer> {
  readonly to: string;
  readonly because: RecordNumber;
}

/** Calls that only the leader answers. */
export type LeaderRequest =
  | CallCommand
  | ChangeMembers
  /** Asks for the members of the group. The caller also learns who leads. */
  | CallRequest<'ra_members', CommandAnswer>
  | TransferLeadership;

/** Calls that any member handles by itself. */
export type LocalQuery =
  | CallRequest<'ra_status', RaftStatus>
  /** Lets the member stand for election. */
  | CallRequest<'trigger_election', 'ok'>
  /** Makes it the only member of its group. `because` is the record of the event behind the call. */
  | (CallRequest<'force_shrink', 'ok'> & { readonly because: RecordNumber });

/** What other processes send to a member of any group. */
export type ToRaftMember =
  | AppendEntries
  | AppendReply
  | SnapshotResult
  | RaftCommand
  | Message<'try_become_leader'>;

export type RaftCall = VoteRequest | InstallSnapshot | LeaderRequest | LocalQuery;

export type CommandAnswer<T = unknown> =
  | { readonly ok: T; readonly leader: string }
  | { readonly redirect: string }
  | { readonly error: ChangeRefusal | TransferRefusal };

type ChangeRefusal = 'cluster_change_not_permitted' | 'already_member' | 'not_member';

/** Reason for which a leader does not hand over its role. */
export type TransferRefusal = 'unknown_member' | 'non_voter' | 'not_up_to_date';

export interface RaftStatus {
  readonly role: string;
  /** The leader as this member knows it. */
  readonly leader: string | null;
  readonly term: number;
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly snapshotIndex: number;
}

// --- to processes that send commands without waiting ------------------------------------------------------------

export interface Applied<Reply = unknown> {
  /** The sender's number for the command. */
  readonly commandNumber: number;
  readonly reply: Reply;
}

/** Result of commands. `applied`: they were applied. `not_leader`: they came to a member that does not lead. */
export type CommandEvent<Reply = unknown> =
  | { readonly kind: 'applied'; readonly commands: readonly Applied<Reply>[] }
  | { readonly kind: 'not_leader'; readonly leader: string };

/** News for such a process. Dropped if there is no connection. */
export interface RaEvent<Event = CommandEvent> extends Message {
  readonly type: 'ra_event';
  readonly group: string;
  /** The node of the member that sends the event. */
  readonly from: string;
  /** A `CommandEvent`, or an event of the machine. */
  readonly event: Event;
}

/** The registered name of the member on a node. */
export function addressMember(node: string, group: string): NamedRecipient<ToRaftMember, RaftCall> {
  return { node, name: defineName(group) };
}

// --- the log --------------------------------------------------------------------------------------------------

/** Reason for the end of a member whose machine cannot read a command. */
export const UNREADABLE: ExitReason = 'function_clause';

/** A command of a log. The machine defines all fields except `kind`. */
export interface LogCommand {
  readonly kind: string;
}

/**
 * The change of a group's members. It is one of Raft's own commands, which the machine does not see. The others are
 * `noop`, which begins a term, and `delete`, which deletes the group.
 */
export interface MembersCommand extends LogCommand {
  readonly kind: 'members';
  readonly members: readonly string[];
  /** Members that do not vote yet; absent: all members vote. */
  readonly learners?: readonly Learner[];
}

/** A new member. It does not vote until it has all entries up to `target`. */
export interface Learner {
  readonly node: string;
  readonly target: number;
}

/** News of a process or a node that the machine monitors (builtin commands of `ra_machine`). */
export interface DownCommand extends LogCommand {
  readonly kind: 'down';
  readonly pid: Pid;
  readonly reason: ExitReason;
}

export interface MembershipCommand extends LogCommand {
  readonly kind: 'nodeup' | 'nodedown';
  readonly node: string;
}

export const NOOP: LogCommand = { kind: 'noop' };
export const DELETE: LogCommand = { kind: 'delete' };

/**
 * The receiver of a command's answer. `applied`: the caller gets the answer from the leader, after the command was
 * applied. `applied_nearby`: the caller gets it from the member on its own node. `appended`: the caller gets it as soon
 * as the command is in the log. `notify`: a process that does not wait gets a message with its own number for the
 * command.
 */
export type ReplyTo =
  | { readonly mode: 'applied' | 'applied_nearby' | 'appended'; readonly from: CallFrom<LeaderRequest> }
  | { readonly mode: 'notify'; readonly pid: Pid<RaEvent>; readonly commandNumber: number };

export interface LogEntry {
  readonly index: number;
  readonly term: number;
  readonly command: LogCommand;
  readonly replyTo: ReplyTo | null;
  /** Time at which the leader appended the entry. */
  readonly timeUs: number;
}
