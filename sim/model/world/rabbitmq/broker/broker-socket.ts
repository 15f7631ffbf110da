/**
 * A socket of a broker's VM. Payloads that arrive while the VM is paused wait in the kernel. The reader takes them in
 * order when processes run again, and only then sees a close that came behind them (NET-28).
 */
import { RingQueue } from '../../../kernel/ring-queue.ts';
import type { CloseReason, TcpEnd, TcpOwner } from '../../network/tcp.ts';
import type { Vm } from '../../erlang/vm.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';

const { NET_28 } = rulesByName;

export interface SocketReader {
  read(payload: object): void;
  socketDrained?(): void;
  socketClosed(reason: CloseReason): void;
}

export class BrokerSocket implements TcpOwner {
  /** The receiver of payloads. Set before the VM reads anything from the socket. */
  reader: SocketReader | undefined;
  private readonly waiting = new RingQueue<object>();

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
    if (!this.end.isOpen) this.vm.markRule(NET_28);
    for (let payload = this.waiting.shift(); payload !== undefined; payload = this.waiting.shift())
      this.reader?.read(payload);
  }

  /** Removes and returns the payloads that the VM has not read and never will. */
  *abandonWaiting(): IterableIterator<object> {
    for (let payload = this.waiting.shift(); payload !== undefined; payload = this.waiting.shift())
      yield payload;
  }

  drained(): void {
    this.vm.whenRunning(() => this.reader?.socketDrained?.());
  }

  closed(reason: CloseReason): void {
    this.vm.whenScheduled(() => this.reader?.socketClosed(reason));
  }
}
