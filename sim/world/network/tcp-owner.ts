/** What a TCP connection asks of the processes that own its ends, and what they can choose. */
import type { RecordNumber } from '../../kernel/record-values.ts';
import type { HeartbeatRhythm } from './heartbeat-rhythm.ts';

/** Reason for the end of a connection, as the other end sees it. */
export type CloseReason = 'fin' | 'reset' | 'timeout';

export interface TcpOwner {
  receive(payload: object): void;
  closed(reason: CloseReason): void;
  /** Called when an end that was full has fewer than `lowWatermarkBytes` waiting. */
  drained?(): void;
  /** Called when an end whose owner `awaitsRoom` takes data again. */
  roomMade?(): void;
  /**
   * True: while the owner does not read, it only gets what fits its receive buffer. Absent: it gets everything, as a
   * broker must, which records each publish that it never reads.
   */
  readonly hasReceiveWindow?: boolean;
  /** Called when a fault silences the connection, with the record of the wait. Only for citing settings. */
  silenced?(wait: RecordNumber): void;
  /** Called when a proxy at the other end gets no answer from `server`. Only for journal records. */
  serverAwaited?(server: string, because: RecordNumber): void;
  /** Time until the owner's next heartbeat. Undefined: any time within `chatterIntervalUs`. */
  untilChatterUs?(): number | undefined;
  /** Absent: `erlang`. */
  readonly heartbeatRhythm?: HeartbeatRhythm;
}

export interface TcpOptions {
  /**
   * Longest silence of an end whose owner works (heartbeats, ticks); 0 if it may be silent for ever. Such chatter is
   * only sent over links that lose packets. Elsewhere it just makes both ends notice a stall without other traffic.
   */
  readonly chatterIntervalUs: number;
  /** Size of the pieces in which the owner reads: only complete pieces are noticed. Absent: every byte is noticed. */
  readonly pieceBytes?: number;
  /**
   * Number of bytes at which an end is full. Counts bytes that have not arrived and bytes that a blocked owner has not
   * read. The end stays full until fewer than `lowWatermarkBytes` are left. Absent: the end is never full.
   */
  readonly highWatermarkBytes?: number;
  readonly lowWatermarkBytes?: number;
  /** Payloads of one instant share a segment up to this size, so that a reader can stop in a burst. */
  readonly segmentMaxBytes?: number;
  /**
   * True: packets that have left a host still arrive after its end is reset or loses power (NET-9). Absent: they are
   * dropped, for owners that count all of `bytesWaiting` as lost at that moment.
   */
  readonly keepsPacketsInFlight?: boolean;
  /** `TCP_USER_TIMEOUT` of the end that dials: it gives up this long after its first retransmission (CLI-34). */
  readonly userTimeoutUs?: number | undefined;
}

/** One end of the connection, as its two directions see it. */
export interface StreamEnd {
  readonly host: { readonly name: string };
  /** False if packets for this end get no answer, not even a reset. */
  readonly answers: boolean;
  readonly isOpen: boolean;
  readonly owner: TcpOwner;
  /** Called when the stream from this end stalls or goes on. */
  recordSilence(): void;
  /**
   * Ends the connection. `reset`: also if a packet was answered by a reset, because the other end does not know the
   * connection. `timeout`: the kernel has stopped retransmitting.
   */
  peerClosed(reason: CloseReason): void;
}
