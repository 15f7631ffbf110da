/**
 * Sends the log to one replica (`osiris_replica_reader`). It runs on the writer's node, reads the log, and sends it
 * over a connection of its own. It also tells the replica which chunks a majority has. Replica and reader are linked:
 * if one ends, or if the connection between their nodes is lost, the other ends too (S4-8).
 */
import { BrokerSocket } from '../../broker/connections/broker-socket.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { DownMessage, ExitMessage, ExitReason, MonitorRef, Pid } from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import type { TcpEnd } from '../../../world/network/tcp.ts';
import {
  MORE,
  type Listen,
  type StartReader,
  type StreamOffset,
  type ToReplica,
  type ToWriter,
} from './log-messages.ts';
import type { Writer } from './writer.ts';

/** Time for which Linux tries to connect. */
const CONNECT_TIMEOUT_US = 130_000_000;
const SMALL_MESSAGE_BYTES = 100;

type ReplicaReaderMailbox = typeof MORE | StreamOffset | DownMessage | ExitMessage;

export class ReplicaReader extends ErlangProcess<ReplicaReaderMailbox> {
  /** Offset of the next message to send. */
  next: number;
  private readonly writerMonitor: MonitorRef;
  private socket: TcpEnd | undefined;
  private committed = -1;

  constructor(
    vm: Vm,
    private readonly writer: Writer,
    readonly request: StartReader,
    started: (reader: Pid | null) => void,
  ) {
    super(vm, `reader for ${request.replica.node} of ${writer.name}`);
    this.trapExit = true;
    this.next = request.from;
    this.writerMonitor = this.monitor(writer.pid);
    vm.internet.dial({
      from: vm.machine,
      to: request.replica.node,
      port: request.port,
      timeoutUs: CONNECT_TIMEOUT_US,
      options: { chatterIntervalUs: 0 },
      opened: (end) => vm.whenRunning(() => this.connected(end, started)),
      failed: () =>
        vm.whenRunning(() => {
          started(null);
          this.exit('normal');
        }),
    });
  }

  private connected(end: TcpEnd, started: (reader: Pid | null) => void): void {
    const socket = new BrokerSocket(this.vm, end);
    if (!this.alive) {
      end.close('fin');
      return started(null);
    }
    this.socket = end;
    socket.reader = { read: () => {}, socketClosed: () => this.deliverUrgent(() => this.exit('normal')) };
    const serve: ToWriter = { type: 'stream_serve', reader: this.pid };
    this.send(this.writer.pid, serve);
    started(this.pid);
    this.deliver(MORE);
    this.listen();
  }

  protected handleMessage(message: ReplicaReaderMailbox): void {
    switch (message.type) {
      case 'stream_more':
        return this.read();
      case 'stream_offset':
        this.notifyCommitted();
        return this.listen();
      case 'DOWN':
        if (message.ref === this.writerMonitor) this.exit('normal');
        return;
      case 'EXIT':
        return this.exit('normal');
      default:
        return message satisfies never;
    }
  }

  /** Sends all chunks of the writer's log that the replica does not have. */
  private read(): void {
    const { log } = this.writer;
    for (let chunk = log.chunkAt(this.next); chunk !== undefined; chunk = log.chunkAt(this.next)) {
      const arrived: ToReplica = { type: 'stream_chunk', chunk };
      this.socket?.send(arrived, chunk.bytes);
      this.next = chunk.end;
    }
    this.notifyCommitted();
  }

  private notifyCommitted(): void {
    const { committed } = this.writer;
    if (committed <= this.committed) return;
    this.committed = committed;
    const news: ToReplica = { type: 'stream_committed', chunk: committed };
    this.vm.sendIfConnected(this.request.replica, news, SMALL_MESSAGE_BYTES);
  }

  private listen(): void {
    const listen: Listen = { type: 'stream_listen', pid: this.pid, offset: this.committed + 1 };
    this.send(this.writer.pid, listen);
  }

  protected override onExit(_reason: ExitReason): void {
    this.socket?.close('fin');
  }
}
