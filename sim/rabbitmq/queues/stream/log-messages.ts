/** Messages between the processes of a stream's log, and from them to channels. */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import {
  assumePid,
  type CallRequest,
  type ExitReason,
  type Message,
  type Pid,
} from '../../../world/erlang/message.ts';
import type { Chunk, StreamEntry, Tail } from './stream-log.ts';
import type { StreamRetention } from './retention.ts';

/** The data of a stream that a new member needs. */
export interface LogSpec {
  /** The unique name of the stream. It is never used again. */
  readonly stream: string;
  readonly queue: string;
  readonly epoch: number;
  readonly retention: StreamRetention;
}

/** Calls to the supervisor of a node's members (`osiris_server_sup`). */
export type StreamSupervisorCall =
  /** Starts the writer. `replicas` are the nodes of the other members. */
  | (CallRequest<'start_writer', LogMemberPid | 'already_started'> &
      Readonly<{ spec: LogSpec; replicas: readonly string[] }>)
  /**
   * Starts a replica. The answer is its pid at once (S4-32). In older releases, the answer is its pid when it follows
   * the writer, or the reason of the failure.
   */
  | (CallRequest<'start_replica', LogMemberPid | ExitReason> & Readonly<{ spec: LogSpec; writer: WriterPid }>)
  /**
   * Ends the member, if it runs. `epoch` is the present epoch of the stream; the member's epoch may be an earlier one.
   * `because` is the record of the event for which the stream starts a new epoch, or `NO_RECORD`.
   */
  | (CallRequest<'stop_member', StoppedLog> & Omit<LogSpec, 'retention'> & { readonly because: RecordNumber })
  /** Ends the member and deletes its log, alone or with the whole stream. */
  | (CallRequest<'delete_member', 'ok'> &
      Pick<LogSpec, 'stream' | 'queue'> & { readonly withStream: boolean })
  | StartReader;

export interface StoppedLog {
  readonly tail: Tail;
}

/**
 * Starts a reader on the writer's node, which sends the writer's log to a replica. The replica listens on `port`.
 * The answer is the reader's pid, or null after a failure.
 */
export interface StartReader extends CallRequest<'start_reader', Pid | null> {
  readonly writer: Pid;
  readonly replica: Pid<ToReplica>;
  readonly port: number;
  readonly from: number;
}

export type ToWriter =
  /** A publish, from a channel or from a queue that sends a dead letter. */
  | { readonly type: 'stream_write'; readonly entry: StreamEntry }
  /** Registers the reader of a replica with the writer. The reader gets `MORE` when the log has new entries. */
  | { readonly type: 'stream_serve'; readonly reader: Pid<typeof MORE> }
  /** The replica on this node has all chunks up to `chunk`. */
  | { readonly type: 'stream_ack'; readonly node: string; readonly chunk: number }
  | Listen;

export type ToReplica =
  /** A chunk. It comes over the replica's own connection. */
  | { readonly type: 'stream_chunk'; readonly chunk: Chunk }
  /** A majority has all chunks up to `chunk`. */
  | { readonly type: 'stream_committed'; readonly chunk: number }
  | Listen;

/** Request of a reader to be told once, when entries from this offset on can be read. */
export interface Listen extends Message {
  readonly type: 'stream_listen';
  readonly pid: Pid<StreamOffset>;
  readonly offset: number;
}

/** Message of the writer to the reader of a replica: the log has new entries. */
export const MORE: Message<'stream_more'> = { type: 'stream_more' };

/** Call to a member: the retention settings of the stream have changed. */
export interface UpdateRetention extends CallRequest<'update_retention', 'ok'> {
  readonly retention: StreamRetention;
}

/** Calls to a member. It answers `await` once it has started. */
export type LogMemberCall = UpdateRetention | CallRequest<'await', 'ok'>;

/** Messages to channels. */
export type ReaderMessage =
  /** The publishes with these numbers are in the memory of a majority. */
  | { readonly type: 'stream_written'; readonly stream: string; readonly sequences: readonly number[] }
  | StreamOffset;

/** There are new entries to read, as requested by `stream_listen`. */
export type StreamOffset = { readonly type: 'stream_offset'; readonly stream: string };

/** A writer or a replica. */
export type LogMemberPid = Pid<Listen, LogMemberCall>;

export type WriterPid = Pid<ToWriter, LogMemberCall>;

/** The writer in a stream's record or in the coordinator's state, which hold other kinds of pids too. */
export function getWriterPid(writer: Pid): WriterPid {
  return assumePid<WriterPid>(writer);
}
