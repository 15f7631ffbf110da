/** State that one VM keeps of another: the connection, or the attempt to connect, and the signals that wait for it. */
import type { EventHandle } from '../../kernel/virtual-clock.ts';
import type { Dialling } from '../network/dial.ts';
import type { TcpEnd } from '../network/tcp.ts';

/** A signal to another VM. The VM defines its fields. */
export interface Signal {
  readonly kind: string;
  readonly message?: { readonly type: string; readonly outlastsReset?: true };
}

/** `+zdbbl 128000`, in units of 1,024 bytes. */
export const BUSY_LIMIT_BYTES = 131_072_000;
export const DRAINED_BYTES = BUSY_LIMIT_BYTES / 2;

export interface Suspendable {
  suspendBy(suspender: object): void;
  resumeBy(suspender: object): void;
}

interface Queued {
  readonly signal: Signal;
  readonly bytes: number;
}

/**
 * Longest time after which an attempt can still succeed. Linux repeats the first packet of a connection each second;
 * the fifth repeat comes after 5.1 to 5.3 s. Before the sixth, the attempt is given up. A connection that comes up
 * later has its time from the scenario (`reconnect`).
 */
const LAST_REPEAT_US = 5_400_000;
/**
 * Number of delayed ticker checks that end a connection as soon as it is up. The first check counts the bytes of the
 * handshake; the next four find no new bytes.
 */
const LOOKS_AT_ONCE = 5;

export class Peer {
  /** `gone`: this VM has given up the connection, and ignores everything that still comes from it. */
  state: 'pending' | 'up' | 'gone' = 'pending';
  end: TcpEnd | undefined;
  dialling: Dialling | undefined;
  setupTimeout: EventHandle = 0;
  /** True if the attempt was started by this VM. */
  ours = true;
  readonly queue: Queued[] = [];
  readonly waiting: ((connected: boolean) => void)[] = [];
  /** True if the connection was reset. Data that had arrived and was not read is lost. */
  isReset = false;
  readonly port = new BusyPort();
  /** Number of the connection. Distinguishes it from other connections to the same node. */
  connection = 0;
  looksWaiting = 0;
  silentLooks = 0;
  lastLookUs = 0;

  constructor(
    readonly node: string,
    /** Start of the attempt to connect. From then on, ticker checks wait for the process that connects (NET-23). */
    readonly beganUs: number,
  ) {}

  /** True if this VM's own attempt took so long that the connection ends as soon as it is up. */
  isWornOut(nowUs: number): boolean {
    return (
      this.dialling !== undefined &&
      nowUs - this.beganUs <= LAST_REPEAT_US &&
      this.looksWaiting >= LOOKS_AT_ONCE
    );
  }

  /** Takes over signals and pings that waited for another attempt to reach the same node. */
  inherit(attempt: Peer): void {
    this.queue.push(...attempt.queue);
    this.waiting.push(...attempt.waiting.splice(0));
  }
}

/**
 * The busy limit of a distribution connection (NET-14). If a process's message fills the VM's output queue for a peer,
 * the VM suspends the process until about half of the queue has drained or the connection is gone.
 *
 * The message itself is queued. Handling one message is atomic here, so other messages that the process sends in the
 * same turn are queued as well. Only messages suspend their senders; monitors, links and remote calls do not. The limit
 * is that of RabbitMQ's start script (RABBITMQ_DISTRIBUTION_BUFFER_SIZE), which scenarios cannot change. Bytes in the
 * socket count as queued.
 */
class BusyPort {
  private readonly suspended = new Set<Suspendable>();

  get hasSuspended(): boolean {
    return this.suspended.size > 0;
  }

  suspend(sender: Suspendable): void {
    this.suspended.add(sender);
    sender.suspendBy(this);
  }

  /** Resumes the suspended senders, because half of the queue has drained or the connection is gone. */
  resumeAll(): void {
    for (const sender of this.suspended) sender.resumeBy(this);
    this.suspended.clear();
  }
}
