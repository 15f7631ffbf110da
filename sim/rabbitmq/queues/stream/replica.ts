/**
 * A member that follows the writer (`osiris_replica`). It keeps the part of its log that is equal to the writer's log
 * and deletes the rest (S4-7). Then it lets a reader start on the writer's node, and stores the chunks that the reader
 * sends. It ends together with its reader, and the coordinator starts it again.
 */
import { BrokerSocket } from '../../broker/connections/broker-socket.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import type { ExitMessage, ExitReason, Incoming } from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import type { Acceptor, TcpEnd } from '../../../world/network/tcp.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { LogOverview } from './stream-log.ts';
import { LogMember } from './log-member.ts';
import type {
  LogMemberCall,
  LogMemberPid,
  LogSpec,
  StartReader,
  ToReplica,
  ToWriter,
  WriterPid,
} from './log-messages.ts';
import { LOG_SUPERVISOR } from './stream-identity.ts';
import type { Writer } from './writer.ts';

const { S4_7 } = rulesByName;

const CHUNK_US = 15;
const ENTRY_US = 2;
/** An estimate. It only makes both outcomes of the race in S4-32 possible, and does not give their odds. */
const SCHEDULING_MAX_US = 100;
const BEGIN = { type: 'begin' } as const;

type ReplicaMailbox = ToReplica | ExitMessage | typeof BEGIN;

/**
 * The time until a process gets its turn. A new replica's question to the writer and the coordinator's question to the
 * replica each take one round trip, so between equally distant nodes this decides which ends first (S4-32).
 */
export function drawSchedulingUs(vm: Vm): number {
  return vm.simulation.random.stream(`stream_scheduling/${vm.node}`).uniformUs(1, SCHEDULING_MAX_US);
}

export class Replica extends LogMember<ReplicaMailbox> {
  /** Called once: with the pid when the replica follows the writer, or with the reason of a failure. */
  private started: ((outcome: LogMemberPid | ExitReason) => void) | undefined;
  private socket: TcpEnd | undefined;

  constructor(
    context: NodeContext,
    spec: LogSpec,
    private readonly writer: WriterPid,
    private readonly port: number,
    started?: (outcome: LogMemberPid | ExitReason) => void,
  ) {
    super(context, spec, 'replica');
    this.started = started;
    this.startTimer(drawSchedulingUs(this.vm), BEGIN);
  }

  /** A replica also ends with its writer. */
  override explainEnd(): RecordNumber {
    const { why } = this.vm;
    return (
      super.explainEnd() ||
      why.gone(this.writer) ||
      why.acts(this.writer.process) ||
      this.writer.process.vm.why.now.outage
    );
  }

  protected override costUs(message: Incoming<ReplicaMailbox, LogMemberCall>): number {
    if (message.type !== 'stream_chunk') return 0;
    return CHUNK_US + ENTRY_US * message.chunk.entries.length;
  }

  protected handleMessage(message: ReplicaMailbox): void {
    switch (message.type) {
      case 'begin':
        return this.askWriter();
      case 'stream_chunk':
        this.append(message.chunk);
        return this.acknowledge();
      case 'stream_committed':
        if (message.chunk <= this.committed) return;
        this.committed = message.chunk;
        return this.notifyListeners();
      case 'stream_listen':
        return this.listen(message);
      case 'EXIT':
        return this.exit(`{shutdown, ${message.reason}}`);
      default:
        return message satisfies never;
    }
  }

  /** Asks the writer's node for the data with which the two logs are compared. */
  private askWriter(): void {
    const { writer } = this;
    this.callNode(
      writer.node,
      (vm) => (vm.isProcessAlive(writer) ? (writer.process as Writer).log.overview() : undefined),
      (overview) => this.follow(overview),
    );
  }

  private follow(overview: LogOverview | undefined): void {
    if (overview === undefined) return this.exit(WRITER_UNAVAILABLE);
    const gone = this.log.follow(overview);
    if (gone.length > 0) this.vm.markRule(S4_7);
    for (const chunk of gone) this.records.destroyed(chunk, 'uncommitted', S4_7);
    this.acknowledge();
    this.awaitReader();
  }

  /** Acknowledges the last chunk, also at the start: a new writer learns from it which chunks a majority has. */
  private acknowledge(): void {
    const chunk = this.log.lastChunk?.id;
    if (chunk === undefined) return;
    const ack: ToWriter = { type: 'stream_ack', node: this.vm.node, chunk };
    this.send(this.writer, ack);
  }

  private awaitReader(): void {
    const { vm, port, writer } = this;
    const accept: Acceptor = (end) => {
      vm.machine.stopListening(port);
      this.socket = end;
      const socket = new BrokerSocket(vm, end);
      socket.reader = {
        read: (payload) => this.deliver(payload as ToReplica),
        socketClosed: () => this.deliverUrgent(() => this.exit('normal')),
      };
    };
    vm.machine.listen(port, accept);
    const from = this.log.nextOffset;
    const start: StartReader = { type: 'start_reader', writer, replica: this.pid, port, from };
    this.call({ node: writer.node, name: LOG_SUPERVISOR }, start, {
      reply: (reader) => {
        if (reader === null) return this.exit('{shutdown, connection_refused}');
        this.link(reader);
        this.started?.(this.pid);
        this.started = undefined;
      },
      failed: () => this.exit(WRITER_UNAVAILABLE),
    });
  }

  protected override onExit(reason: ExitReason): void {
    super.onExit(reason);
    this.vm.machine.stopListening(this.port);
    this.socket?.close('fin');
    this.started?.(reason);
  }
}

const WRITER_UNAVAILABLE = '{shutdown, writer_unavailable}';
