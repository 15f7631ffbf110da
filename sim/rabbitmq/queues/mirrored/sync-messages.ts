/** Messages between leader, syncer and mirrors during an eager synchronisation (MIR-28). */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { DownMessage, Message, Pid } from '../../../world/erlang/message.ts';
import type { ConserveResources } from '../../broker/channel-messages.ts';
import type { HeldMessage } from '../classic/backing-queue.ts';
import type { BumpCredit } from '../classic/credit-flow.ts';
import type { QueuePid } from '../classic/leader-messages.ts';

/** The identity of a round. */
export interface SyncRound {
  /** The record of what has asked for the round. Only the journal uses it. */
  readonly request: RecordNumber;
  /** The record of what keeps the round from completing; `NO_RECORD` if there is none. Only the journal uses it. */
  obstacle: RecordNumber;
}

/** A message of the leader. `pending`: the message is unacknowledged there. */
export type SyncItem = Pick<HeldMessage, 'message' | 'pending' | 'expiresAtUs'>;

/** A batch of messages, from the leader to its syncer and from there to each mirror. */
export type SyncMessages = Readonly<{
  type: 'sync_messages';
  round: SyncRound;
  items: readonly SyncItem[];
  bytes: number;
}>;

/** Syncer to mirrors: all messages have been sent. */
export type SyncComplete = Readonly<{ type: 'sync_complete'; round: SyncRound }>;

/** A mirror's answer to the announcement of a round. */
export type SyncAnswer = Readonly<{ type: 'sync_ready' | 'sync_deny'; round: SyncRound; mirror: QueuePid }>;

/** Syncer to leader. `syncer_ready` is sent once, if a mirror takes part; `syncer_next` asks for a batch. */
export type SyncerSignal = Readonly<{ type: 'syncer_ready' | 'syncer_next'; round: SyncRound }>;

/** Leader to syncer: the round is complete, or cancelled. */
export type SyncerOrder = Readonly<{ type: 'syncer_done' | 'syncer_cancel' }>;

export type SyncerMailbox =
  | Message<'start'>
  | SyncAnswer
  | SyncMessages
  | SyncerOrder
  | BumpCredit
  | ConserveResources
  | DownMessage<QueuePid>;

export type SyncerPid = Pid<SyncerMailbox>;
