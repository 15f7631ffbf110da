/**
 * `vm.why` answers why a process, a node or a connection is as it is. Each answer is a `because`: the number of the
 * record of the cause, or `NO_RECORD` if there is none. The answers only go into other records. No process makes
 * decisions based on them.
 *
 * An answer comes from the network, from the circumstances of the machine, or from one of the `note…` methods at the
 * end of this file. A process stores no cause itself. Any node can be asked about any process, also about a dead one.
 */
import type { NetworkHost, TcpEnd } from '../network/tcp.ts';
import type { Circumstances } from '../records/circumstances.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import type { ErlangProcess } from './erlang-process.ts';
import type { Pid } from './message.ts';

/** The connections of the VM to other nodes. */
interface PeerConnections {
  isConnected(node: string): boolean;
  socketTo(node: string): TcpEnd | undefined;
}

export class Why {
  /** The present circumstances of the machine. */
  readonly now: Circumstances;
  /** The latest request or slowdown of each process of this node. */
  private readonly motives = new WeakMap<ErlangProcess, RecordNumber>();
  /** The end of each process of this node that has ended or is about to end. */
  private readonly ends = new WeakMap<ErlangProcess, RecordNumber>();
  /** The latest loss of each other node. */
  private readonly losses = new Map<string, RecordNumber>();

  constructor(
    private readonly machine: NetworkHost,
    private readonly connections: PeerConnections,
  ) {
    this.now = machine.circumstances;
  }

  // --- answers about processes -------------------------------------------------------------------------------

  /** Why a process acts as it does now: the later one of `noteRequest` and `noteSlowdown`. */
  acts(process: ErlangProcess): RecordNumber {
    return process.vm.why.motives.get(process) ?? NO_RECORD;
  }

  /** Why a process has ended or is about to end: the record from `noteEnd` or `noteEndUnlessKnown`. */
  ended(process: ErlangProcess): RecordNumber {
    return process.vm.why.ends.get(process) ?? NO_RECORD;
  }

  /** Why a process gave up the messages that it held: its end, or else the cause of its present work. */
  gaveUp(process: ErlangProcess): RecordNumber {
    return this.ended(process) || this.acts(process);
  }

  /** Why a process is gone for this node: its own end, or else the loss of its node, which is dead or unreachable. */
  gone({ node, process }: Pid): RecordNumber {
    const wentWithNode = process.alive || !process.vm.isAlive;
    return this.ended(process) || (wentWithNode ? (this.losses.get(node) ?? NO_RECORD) : NO_RECORD);
  }

  /** Like `gone`, for a death that another of the `members` of a group may have noticed and reported. */
  goneForGroup(pid: Pid, members: readonly Pid[]): RecordNumber {
    const reports = members.map(({ process }) => process.vm.why.apart(pid.node));
    return this.gone(pid) || (reports.find((because) => because !== NO_RECORD) ?? NO_RECORD);
  }

  /** Why the client of a connection or a channel does not answer: the end or the fault of its socket. */
  silent(process: ErlangProcess): RecordNumber {
    return process.clientSocket?.because ?? NO_RECORD;
  }

  // --- answers about nodes -----------------------------------------------------------------------------------

  /** Why this node is separated from another node now: a fault that holds up their connection, or else its loss. */
  apart(node: string): RecordNumber {
    const socket = this.connections.socketTo(node);
    if (socket?.isHeldUp === true && socket.because !== NO_RECORD) return socket.because;
    const isLost = node !== this.machine.name && !this.connections.isConnected(node);
    return isLost ? (this.losses.get(node) ?? NO_RECORD) : NO_RECORD;
  }

  /** Why this node last lost its connection to another node, even if they are connected again. */
  lost(node: string): RecordNumber {
    return this.losses.get(node) ?? NO_RECORD;
  }

  /** The first answer of `apart` for these nodes that is not `NO_RECORD`. */
  apartFromAny(nodes: readonly string[]): RecordNumber {
    for (const node of nodes) {
      const because = this.apart(node);
      if (because !== NO_RECORD) return because;
    }
    return NO_RECORD;
  }

  // --- notes -------------------------------------------------------------------------------------------------

  /**
   * Notes the cause of a request to a process:
   * - A worker runs a command, or a connection and its channels serve a client, for a step of `chaos`.
   * - A queue applies a changed policy, or is deleted.
   * - A process is told to close, to stop or to crash.
   */
  noteRequest(process: ErlangProcess, because: RecordNumber): void {
    process.vm.why.motives.set(process, because);
  }

  /** Notes an exit signal as a request to end. Its cause is the reason why its sender acts. */
  noteExitSignal(process: ErlangProcess, from: Pid): void {
    this.noteRequest(process, this.acts(from.process));
  }

  /**
   * Notes that a channel becomes slow, because a queue does not answer. The cause is a fault that holds up any socket
   * of this machine, or else the separation from one of the queue's `members`.
   */
  noteSlowdown(channel: ErlangProcess, members: readonly string[] = []): void {
    const heldUp = this.machine.heldUpEnd?.because ?? NO_RECORD;
    channel.vm.why.motives.set(channel, heldUp || this.apartFromAny(members));
  }

  /** Notes why a process ends. The note replaces an earlier one. */
  noteEnd(process: ErlangProcess, because: RecordNumber): void {
    process.vm.why.ends.set(process, because);
  }

  /** Notes why a process ends, unless a cause of its end is known already. */
  noteEndUnlessKnown(process: ErlangProcess, because: RecordNumber): void {
    if (this.ended(process) === NO_RECORD) this.noteEnd(process, because);
  }

  /** Notes why this node has lost its connection to another node. */
  noteLoss(node: string, because: RecordNumber): void {
    this.losses.set(node, because);
  }
}
