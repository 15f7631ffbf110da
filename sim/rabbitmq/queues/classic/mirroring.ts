/**
 * The interface between the process of a classic queue and mirroring, which is in `queues/mirrored`. The two are
 * connected when the queue type is made. Without mirroring, no queue has mirrors.
 */
import type { CitedSettings } from '../../../world/records/reasons.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { CallFrom, Pid } from '../../../world/erlang/message.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import type { ChannelPid, QueueLeadership } from '../../broker/queue-type.ts';
import type { BackingQueue } from './backing-queue.ts';
import type { Leader } from './leader.ts';
import type { DeliverToQueue, QueueMailbox, QueueRequest } from './leader-messages.ts';
import type { QueueBehaviour, QueueProcess } from './queue-process.ts';

/** State with which a promoted mirror starts as leader (MIR-33). */
export interface Promotion {
  readonly backingQueue: BackingQueue;
  /** The queue's record when the mirror started, which a mirror never reads again (MIR-55). */
  readonly startedWith: QueueRecord;
  /** Publishes whose disk sync is outstanding: serial, channel and confirm number. */
  readonly awaitingConfirm: readonly { serial: number; channel: ChannelPid; confirmNumber: number }[];
  /** Direct copies from channels that never came through the ring, in order for each channel. */
  readonly unmatched: readonly DeliverToQueue[];
  /** Channels that the mirror monitored. The leader goes on monitoring them. */
  readonly senders: readonly Pid[];
}

/** The parts of a leader that mirroring uses. */
export type MirroredLeader = Readonly<
  Pick<Leader, 'backingQueue' | 'context' | 'crash' | 'deleteAsRival' | 'process' | 'record' | 'work'>
>;

export interface Mirroring {
  /** Moves leaders between replicas. */
  readonly leadership?: QueueLeadership;
  /** True if the effective policy asks for mirrors and the queue may have them (MIR-1, MIR-5). */
  isMirrored(record: QueueRecord): boolean;
  /** Nodes among which a leader may be placed at declare (MIR-7), or null for all running nodes. */
  eligibleLeaders(context: NodeContext, record: QueueRecord): readonly string[] | null;
  /**
   * Called in a leader that has just started. Takes over the backing queue and starts the mirrors; `done` is called
   * when they have started (MIR-9).
   */
  startMirroring(leader: MirroredLeader, done: () => void): void;
  /** Called when the leader learns that its policy has changed (MIR-25). */
  policyChanged(leader: MirroredLeader): void;
  /**
   * Handles a call or message that belongs to mirroring: `sync_mirrors`, `cancel_sync_mirrors`, `run_backing_queue`,
   * and `EXIT` and `DOWN` of mirroring's processes. Returns false for any other message. The leader passes on every
   * message that it does not know itself, at the priorities of OVR-2 (6 for `run_backing_queue`).
   */
  readonly handleLeaderMessage: (
    leader: MirroredLeader,
    message: QueueMailbox | QueueRequest,
    from?: CallFrom<QueueRequest>,
  ) => boolean;
  /**
   * Ends a running synchronisation for a shutdown. That can take long, or crash the leader instead of calling `done`.
   */
  endSynchronisation(leader: MirroredLeader, done: () => void): void;
  /** Called before the leader ends in order (MIR-21). `done` gets the settings by which no mirror may take over. */
  beforeShutdown(leader: MirroredLeader, done: (obstacles?: CitedSettings) => void): void;
  /** Called before the leader is deleted (MIR-22). Calls `done` when the mirrors have been handled. */
  beforeDelete(leader: MirroredLeader, done: () => void): void;
  /**
   * Makes a new, empty mirror in this process. It replaces a replica that crashed while a leader lives on another node
   * (MIR-50).
   */
  restartAsMirror(context: NodeContext, process: QueueProcess, record: QueueRecord): QueueBehaviour;
  virtualHostUp(context: NodeContext): void;
  /** Ends every mirror, ring and coordinator process on this node, because the application stops. */
  stop(context: NodeContext, caller: ErlangProcess, done: () => void): void;
}
