/**
 * A socket of a broker's VM. Payloads that arrive while the VM is paused wait in the kernel. The reader takes them in
 * order when processes run again, and only then sees a close that came behind them (NET-28).
 */
import { RingQueue } from '../../../kernel/ring-queue.ts';
import { Priority } from '../../../kernel/virtual-clock.ts';
import { CLIENT_SEND_BUFFER_BYTES } from '../../../world/network/socket-buffer.ts';
import type { CloseReason, TcpEnd, TcpOwner } from '../../../world/network/tcp.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { drawNoticeDelayUs, holdsPublish, takeOverflow } from './departed-publisher.ts';
import { ReadBuffer } from './read-buffer.ts';
import { PUBLISH_COST_US, SLICE_US } from '../channels/time-slice.ts';

const { NET_28, NET_32 } = rulesByName;

/** On a faster network, a reset arrives before a real channel has its next confirms ready (`h14-blip-quorum`). */
const LOCAL_ROUND_TRIP_US = 1_000;

export interface SocketReader {
  /** True if the reader's buffer starts small. Otherwise one read returns all that the kernel holds. */
  readonly hasDynamicBuffer?: boolean;
  readonly usesClassicQueue?: boolean;
  /** Processor time to parse a payload of a backlog, if that is not negligible. A close is only seen afterwards. */
  readonly parseCostUs?: number;
  read(payload: object): void;
  socketDrained?(): void;
  socketClosed(reason: CloseReason): void;
}

export class BrokerSocket implements TcpOwner {
  /** The receiver of payloads. Set before the VM reads anything from the socket. */
  reader: SocketReader | undefined;
  private readonly waiting = new RingQueue<object>();
  /** The close that waits behind the unread payloads. */
  private ending: CloseReason | undefined;
  /** When the reset of the peer's host arrives, from which on writes fail (NET-32). */
  private resetUs = Infinity;
  private writesAfterClose = 0;
  private hasPeerClosed = false;
  private wroteUs = 0;
  private parsingUs = 0;
  /** When the reader can learn that a publisher has left during a freeze. 0: none has. */
  private noticeAtUs = 0;
  /** What that publisher had written, but could no longer send. */
  private overflow: object[] = [];

  constructor(
    private readonly vm: Vm,
    readonly end: TcpEnd,
  ) {
    end.owner = this;
  }

  receive(payload: object): void {
    if (this.vm.runnable) return this.reader?.read(payload);
    this.waiting.push(payload);
    if (this.waiting.length === 1) this.vm.whenScheduled(() => this.readWaiting());
  }

  /** Hands all waiting payloads to the reader, also if the VM is paused again: the VM has already read them. */
  private readWaiting(): void {
    if (!this.end.isOpen) {
      this.vm.markRule(NET_28);
      const hasDynamicBuffer = this.reader?.hasDynamicBuffer === true;
      if (holdsPublish(this.waiting)) {
        this.overflow = takeOverflow(this.waiting, this.kernelBytes);
        const floodsClassicQueue = !hasDynamicBuffer && this.reader?.usesClassicQueue === true;
        this.noticeAtUs = this.vm.simulation.nowUs + drawNoticeDelayUs(this.vm, floodsClassicQueue);
      }
      // The size of a read only matters if the end of the connection can overtake the backlog.
      if (hasDynamicBuffer && this.waiting.length > 0) return this.readInTurns(new ReadBuffer(this.waiting));
      this.parsingUs = this.waiting.length * (this.reader?.parseCostUs ?? 0);
    }
    for (let payload = this.waiting.shift(); payload !== undefined; payload = this.waiting.shift())
      this.reader?.read(payload);
  }

  /** The reader waits for each read, so its channel has a turn in between. */
  private readInTurns(buffer: ReadBuffer): void {
    const methods = buffer.read();
    for (const method of methods) this.reader?.read(method);
    if (this.waiting.length > 0) {
      const turnUs = Math.min(methods.length * PUBLISH_COST_US, SLICE_US);
      this.after(turnUs, () => this.readInTurns(buffer));
    } else if (this.ending !== undefined) {
      const { ending } = this;
      const leftUs = this.noticeAtUs - this.vm.simulation.nowUs;
      if (leftUs > 0) this.after(leftUs, () => this.reportClose(ending));
      else this.reportClose(ending);
    }
  }

  /** A half-close comes behind the backlog, and discards none of it. */
  private reportClose(reason: CloseReason): void {
    this.hasPeerClosed = true;
    this.reader?.socketClosed(this.noticeAtUs > 0 && this.end.isPeerHalfClosed ? 'fin' : reason);
  }

  /** True while no write reveals that the publisher has left. */
  private get hidesClose(): boolean {
    return this.noticeAtUs > 0 && (this.end.isPeerHalfClosed || this.vm.simulation.nowUs < this.noticeAtUs);
  }

  private after(delayUs: number, action: () => void): void {
    this.vm.simulation.after(delayUs, Priority.timer, () => this.vm.whenScheduled(action));
  }

  private get kernelBytes(): number {
    return this.end.hops * (this.end.receiveBufferBytes + CLIENT_SEND_BUFFER_BYTES.grown);
  }

  /** How much of a departed client's data can still be read. A thawed reader empties both kernels before it writes. */
  get readableBytes(): number {
    return this.resetUs === Infinity || this.noticeAtUs > 0 ? this.kernelBytes : this.end.receiveBufferBytes;
  }

  /** Writes a payload. Returns false if that fails, because the peer has left. */
  write(payload: object, bytes: number): boolean {
    this.wroteUs = this.vm.simulation.nowUs;
    this.end.send(payload, bytes);
    return !this.hasPeerClosed || this.writeAfterClose();
  }

  /** The peer's host answers the first write with a reset. A proxy passes that one on, and resets the second. */
  private writeAfterClose(): boolean {
    const { end, vm } = this;
    const { nowUs } = vm.simulation;
    vm.markRule(NET_32);
    this.writesAfterClose += 1;
    // The writer sends the frames of one instant together.
    const delayUs = end.roundTripUs < LOCAL_ROUND_TRIP_US ? 1 : end.roundTripUs;
    if (this.writesAfterClose >= end.hops) this.resetUs = Math.min(this.resetUs, nowUs + delayUs);
    return nowUs < this.resetUs || this.hidesClose;
  }

  /** Sends heartbeats to a peer that has left, and calls `failed` when one reveals that. */
  whenHeartbeatFails(failed: () => void): void {
    const { end, wroteUs } = this;
    const { nowUs } = this.vm.simulation;
    const nextUs = end.findNextHeartbeatUs(wroteUs, nowUs);
    if (nextUs === Infinity || end.isPeerHalfClosed) return;
    this.after(nextUs - nowUs, () => {
      if (this.wroteUs !== wroteUs || this.writeAfterClose()) this.whenHeartbeatFails(failed);
      else failed();
    });
  }

  /** Removes and returns the payloads that the VM has not read and never will. */
  *abandonWaiting(): IterableIterator<object> {
    for (let payload = this.waiting.shift(); payload !== undefined; payload = this.waiting.shift())
      yield payload;
    yield* this.overflow.splice(0);
  }

  drained(): void {
    this.vm.whenRunning(() => this.reader?.socketDrained?.());
  }

  closed(reason: CloseReason): void {
    this.vm.whenScheduled(() => {
      if (reason !== 'fin') this.resetUs = this.vm.simulation.nowUs;
      this.hasPeerClosed = this.parsingUs === 0;
      if (this.waiting.length > 0) this.ending = reason;
      else if (this.parsingUs > 0) this.after(this.parsingUs, () => this.reportClose(reason));
      else this.reportClose(reason);
    });
  }
}
