/**
 * Messages between ring processes, and the interface between a ring process and its replica. A mirror and a leader's
 * coordinator both implement that interface; a promotion exchanges one for the other.
 */
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { CallRequest, DownMessage, ExitReason, Message, Pid } from '../../../world/erlang/message.ts';
import type { RingGroup } from './gm-group.ts';
import type { ActivityEntry, Members } from './gm-members.ts';
import type { Batch, Instruction } from './instructions.ts';

/** Exit reason of a ring process whose queue ends. Its neighbours ignore this exit. */
export const RING_SHUTDOWN = '{shutdown, ring_shutdown}';

/**
 * The replica's side of a ring process: a mirror or a leader's coordinator. It changes at a promotion. `gm` is the ring
 * process, in whose turn the methods run.
 */
export interface GmCallback {
  joined(gm: ErlangProcess): void;
  /** Handles one flush of another member. The batch has no instructions for ring processes. */
  takeBatch(gm: ErlangProcess, batch: Batch): void;
  /**
   * Handles one instruction, also of this member itself. If a reason is returned, the ring process ends with it once no
   * publication is unacknowledged.
   */
  takeOne(gm: ErlangProcess, instruction: Instruction): ExitReason | undefined;
  /** Handles the death of members whose broadcasts are all delivered (MIR-53). `then` may get a new callback. */
  deaths(
    gm: ErlangProcess,
    deaths: readonly Pid[],
    downReason: ExitReason,
    then: (next?: GmCallback) => void,
  ): void;
  terminated(gm: ErlangProcess, reason: ExitReason): void;
}

/** `version` is the view of the sender. */
export type RingMessage = Readonly<{ type: '$gm'; version: number }> &
  Readonly<
    | { kind: 'check_neighbours' }
    /** `members` is a copy that is never changed. */
    | { kind: 'catchup'; left: Pid; members: Members }
    | { kind: 'activity'; left: Pid; entries: readonly ActivityEntry[] }
  >;

export interface AddOnRight extends CallRequest<'add_on_right', RingGroup | 'not_ready'> {
  readonly newcomer: GmPid;
}

type ValidateMembers = Readonly<{ type: 'validate_members'; members: readonly Pid[] }>;

/** The mailbox of a ring process. It broadcasts each instruction that it gets. */
export type GmMailbox =
  | Instruction
  | RingMessage
  | ValidateMembers
  | DownMessage
  | Message<'join' | 'leave' | 'acks_due'>;

export type GmPid = Pid<GmMailbox, AddOnRight>;
