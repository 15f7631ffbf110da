/**
 * Detection of a silent peer by heartbeats, as the server (BRK-48) and clients in Erlang do it. The monitor checks once
 * in every heartbeat interval. Two checks in a row without new data end the connection, which is two to three intervals
 * after the last byte.
 *
 * Heartbeats are not sent one by one. The network knows when an end last heard from a healthy peer.
 */
import { Priority, type EventHandle } from '../../../kernel/virtual-clock.ts';
import type { TcpEnd } from '../../../world/network/tcp.ts';
import type { Vm } from '../../../world/erlang/vm.ts';

const LOOKS_WITHOUT_NEWS = 2;

export class HeartbeatMonitor {
  private timer: EventHandle = 0;
  private lastLookUs = 0;
  private looksWithoutNews = 0;

  /** Calls `expired` once when the peer has been silent for too long. With an interval of 0 it is never called. */
  constructor(
    private readonly vm: Vm,
    private readonly end: Pick<TcpEnd, 'lastHeardUs'> & Partial<Pick<TcpEnd, 'hasTimedOut'>>,
    private readonly intervalUs: number,
    private readonly expired: () => void,
  ) {
    this.resume();
  }

  /** Starts to watch the peer, also after a pause. */
  resume(): void {
    if (this.intervalUs === 0) return;
    this.lastLookUs = this.vm.simulation.nowUs;
    this.looksWithoutNews = 0;
    this.startTimer();
  }

  /** Stops the watch while the connection does not read its socket, where heartbeats may wait unread. */
  pause(): void {
    this.vm.simulation.cancel(this.timer);
    this.timer = 0;
  }

  private startTimer(): void {
    this.timer = this.vm.simulation.after(this.intervalUs, Priority.timer, () =>
      this.vm.whenRunning(() => this.look()),
    );
  }

  private look(): void {
    if (this.timer === 0) return;
    const hasNews = this.end.lastHeardUs() > this.lastLookUs;
    this.lastLookUs = this.vm.simulation.nowUs;
    this.looksWithoutNews = hasNews ? 0 : this.looksWithoutNews + 1;
    if (this.looksWithoutNews < LOOKS_WITHOUT_NEWS) return this.startTimer();
    this.end.hasTimedOut = true;
    this.expired();
  }
}
