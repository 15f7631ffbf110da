/**
 * The coordinator's state of streams (`rabbit_stream_coordinator`), and the commands that change it. These objects are
 * replaced, never changed.
 */
import type { CallFrom, Message, Pid } from '../../../world/erlang/message.ts';
import type { LeaderRequest, LogCommand } from '../../../world/raft/raft-messages.ts';
import type { ChannelPid } from '../../broker/queue-type.ts';
import type { LogMemberPid } from './log-messages.ts';
import type { Tail } from './stream-log.ts';
import type { StreamRetention } from './retention.ts';

/** State of a member in an epoch. The usual order is `down`, `stopped`, `ready`, `running`. */
export type MemberState =
  | { readonly kind: 'down' | 'ready'; readonly epoch: number }
  | { readonly kind: 'stopped'; readonly epoch: number; readonly tail: Tail }
  /** `disconnected`: the coordinator has lost the node of a replica, which may still run. */
  | { readonly kind: 'running' | 'disconnected'; readonly epoch: number; readonly pid: LogMemberPid };

export type ActionName = 'starting' | 'stopping' | 'deleting' | 'updating';

/** The running action for a member. `index` is the log entry that started it. */
export interface CurrentAction {
  readonly name: ActionName;
  readonly index: number;
}

export interface MemberRecord {
  readonly state: MemberState;
  readonly isWriter: boolean;
  /** Epoch in which the member got its present role. */
  readonly roleEpoch: number;
  /** True if this member is to win the next election among members with equally long logs. */
  readonly isPreferred: boolean;
  readonly current: CurrentAction | null;
  readonly target: 'running' | 'stopped' | 'deleted';
  /** The retention settings that the running member uses. */
  readonly retention: StreamRetention;
}

/** A channel that is told when the writer changes, or the member on the channel's node. */
export interface StreamListener {
  readonly pid: ChannelPid;
  readonly about: 'writer' | 'local_member';
  /** The process that the listener was last told of. */
  readonly known: Pid | null;
}

export interface StreamRecord {
  readonly id: string;
  readonly queue: string;
  readonly epoch: number;
  readonly nodes: readonly string[];
  readonly members: ReadonlyMap<string, MemberRecord>;
  readonly listeners: readonly StreamListener[];
  /** The caller that waits until the stream has a writer. */
  readonly replyTo: CallFrom<LeaderRequest> | null;
  /** The epoch of the writer in the queue's record, and whether the record is being written. */
  readonly recorded: { readonly epoch: number; readonly isBeingWritten: boolean };
  readonly isDeleted: boolean;
  readonly retention: StreamRetention;
}

/** The present or chosen writer, with its node. */
export function findWriter({ members }: StreamRecord): readonly [string, MemberRecord] | undefined {
  return [...members].find(([, member]) => member.isWriter && member.target !== 'deleted');
}

/**
 * True if the last writer has stopped and is marked to stop. The coordinator does not ask such a writer again for the
 * length of its log, so the writer does not count for any election (S4-20).
 */
export function isWedged(stream: StreamRecord): boolean {
  const [, writer] = findWriter(stream) ?? [];
  return writer?.state.kind === 'stopped' && writer.target === 'stopped';
}

export function mapMembers(
  { members }: StreamRecord,
  change: (member: MemberRecord, node: string) => MemberRecord,
): ReadonlyMap<string, MemberRecord> {
  return new Map([...members].map(([node, member]) => [node, change(member, node)]));
}

export function setMember(stream: StreamRecord, node: string, member: MemberRecord): StreamRecord {
  return { ...stream, members: new Map([...stream.members, [node, member]]) };
}

export function isMajority(of: number, count: number): boolean {
  return count >= Math.floor(of / 2) + 1;
}

/** Identifies an action on a member, so that its result can be assigned. */
interface ActionOf {
  readonly node: string;
  readonly index: number;
  readonly epoch: number;
}

/** Requests for a stream, and results of the coordinator's own actions. */
export type StreamCommand = LogCommand & { readonly stream: string } & (
    | {
        readonly kind: 'new_stream';
        readonly queue: string;
        /** Nodes of the members, the first writer's node first. */
        readonly nodes: readonly string[];
        readonly retention: StreamRetention;
      }
    | { readonly kind: 'delete_stream' }
    | { readonly kind: 'restart_stream'; readonly preferred: string | null }
    | { readonly kind: 'add_replica' | 'delete_replica'; readonly node: string }
    | { readonly kind: 'update_config'; readonly retention: Partial<StreamRetention> }
    | ({ readonly kind: 'member_started'; readonly pid: LogMemberPid } & ActionOf)
    | ({
        readonly kind: 'member_stopped';
        readonly tail: Tail;
        /**
         * False: of several equally long logs, the same one always wins an election (S4-30). The leader's release
         * decides this (`machine_version`), so that a member of any release elects the same writer from this entry.
         */
        readonly variesWriter: boolean;
      } & ActionOf)
    | ({ readonly kind: 'member_deleted' | 'retention_updated' } & ActionOf)
    | ({ readonly kind: 'action_failed'; readonly action: ActionName } & ActionOf)
    | { readonly kind: 'record_written'; readonly epoch: number }
    | { readonly kind: 'record_failed' }
  );

export interface RegisterListener extends LogCommand {
  readonly kind: 'register_listener';
  readonly stream: string;
  readonly pid: ChannelPid;
  readonly about: 'writer' | 'local_member';
}

/** The new process of the writer, or of the member on the channel's node. */
export interface MovedTo {
  readonly kind: 'writer' | 'local_member';
  readonly pid: Pid;
}

/** Message of the coordinator to a channel. Dropped if there is no connection. */
export interface StreamNews extends Message {
  readonly type: 'stream_news';
  readonly stream: string;
  readonly news: MovedTo | { readonly kind: 'deleted' | 'replica_deleted' };
}

/** A message, and the channel to which it goes. */
export interface ListenerNews {
  readonly pid: ChannelPid;
  readonly news: StreamNews;
}

/** True if a replica other than the writer is marked for deletion and still runs. */
export function isDeletingRunningReplica({ members }: StreamRecord): boolean {
  return [...members.values()].some(
    ({ isWriter, state, target }) => !isWriter && state.kind === 'running' && target === 'deleted',
  );
}

/**
 * Finds the listeners that must be notified of a change. Returns the stream with updated listeners, and the messages.
 * `cancelsConsumers` applies to the consumers on all nodes, whichever replica they read from (S4-31).
 */
export function findListenersToNotify(
  stream: StreamRecord,
  cancelsConsumers: boolean,
): {
  readonly stream: StreamRecord;
  readonly told: readonly ListenerNews[];
} {
  const told: ListenerNews[] = [];
  const tell = (pid: ChannelPid, news: StreamNews['news']): void =>
    void told.push({ pid, news: { type: 'stream_news', stream: stream.id, news } });
  const listeners = stream.listeners.map((listener): StreamListener => {
    const { pid, about, known } = listener;
    if (about === 'local_member' && cancelsConsumers) {
      tell(pid, { kind: 'replica_deleted' });
      return { ...listener, known: null };
    }
    const [, writer] = findWriter(stream) ?? [];
    const writerPid = writer?.state.kind === 'running' ? writer.state.pid : null;
    const now = about === 'writer' ? writerPid : findMemberPid(stream, pid.node);
    if (now === null || now === known) return listener;
    tell(pid, { kind: about, pid: now });
    return { ...listener, known: now };
  });
  return { stream: told.length === 0 ? stream : { ...stream, listeners }, told };
}

/** The running member on this node, as far as the coordinator knows. */
export function findMemberPid({ members }: StreamRecord, node: string): Pid | null {
  const member = members.get(node);
  return member?.state.kind === 'running' && member.target !== 'deleted' ? member.state.pid : null;
}
