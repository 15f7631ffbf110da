/** The socket of a real client, and the output that waits to be written to it. */
import type { DialFailure } from '../../../world/network/dial.ts';

/** The part of a real client's socket that its connection uses. */
export interface ClientSocket {
  /**
   * Called when the simulated connection is established. Sockets of the operating system are connected from the start.
   */
  opened?(): void;
  /** Called before `reset` if the node has refused the connection or did not answer. */
  failed?(reason: DialFailure): void;
  write(bytes: readonly Buffer[]): void;
  /** Closes the socket after everything written has been sent. */
  end(): void;
  /** Resets the connection at once, as an operating system does for a connection that it does not know. */
  reset(): void;
  read(reads: boolean): void;
}

/** Collects frames, so that one turn of the cluster causes one write. */
export class SocketOutput {
  private waiting: Buffer[] = [];
  private ending: 'end' | 'reset' | undefined;

  constructor(private readonly socket: ClientSocket) {}

  add(bytes: readonly Buffer[]): void {
    this.waiting.push(...bytes);
  }

  /** Makes the next `flush` close the socket after writing. */
  closeWith(how: 'end' | 'reset'): void {
    this.ending = how;
  }

  /** Returns the number of bytes written. */
  flush(): number {
    const { waiting, socket } = this;
    if (waiting.length > 0) {
      this.waiting = [];
      socket.write(waiting);
    }
    if (this.ending === 'end') socket.end();
    else if (this.ending === 'reset') socket.reset();
    this.ending = undefined;
    return waiting.reduce((sum, { length }) => sum + length, 0);
  }
}
