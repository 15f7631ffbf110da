/** Passes the node's heartbeats on to a real client, and reports to the node when the client falls silent. */
import type { TcpEnd } from '../../../world/network/tcp.ts';
import { type EventHandle, Priority, type Simulation } from '../../../kernel/virtual-clock.ts';

export class Heartbeats {
  private timer: EventHandle = 0;
  /** When the client last sent something. */
  private clientUs: number;
  /** The node's latest sign of life that the client has received. */
  private nodeUs = 0;
  private isSilent = false;

  constructor(private readonly simulation: Simulation) {
    this.clientUs = simulation.nowUs;
  }

  /** Checks both directions twice per `timeoutUs`. `send` passes a heartbeat on to the client. */
  start(end: TcpEnd, timeoutUs: number, send: () => void): void {
    const { simulation } = this;
    const periodUs = Math.floor(timeoutUs / 2);
    const check = (): void => {
      const heardUs = end.lastHeardUs();
      if (heardUs > this.nodeUs) {
        this.nodeUs = heardUs;
        send();
      }
      if (!this.isSilent && !end.isFull && simulation.nowUs - this.clientUs > timeoutUs) {
        this.isSilent = true;
        end.silentSince(this.clientUs);
      }
      this.timer = simulation.after(periodUs, Priority.timer, check);
    };
    end.agreeOnChatter(periodUs);
    this.timer = simulation.after(periodUs, Priority.timer, check);
  }

  stop(): void {
    this.simulation.cancel(this.timer);
  }

  /** The client has sent data. */
  received(end: TcpEnd | undefined): void {
    this.resetTimeout();
    if (!this.isSilent) return;
    this.isSilent = false;
    end?.silentSince(null);
  }

  /** The client was not read from while the connection was full, so that time does not count as silence. */
  resetTimeout(): void {
    this.clientUs = this.simulation.nowUs;
  }
}
