/**
 * The supervisor of a node's writers, replicas and readers (`osiris_server_sup` and similar ones). It starts and ends
 * them on request of the coordinator, and restarts none by itself. A node without a running application has no
 * supervisor and does not answer.
 */
import type { NodeContext } from '../../broker/node-context.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { CallFrom, ExitMessage, ExitReason } from '../../../world/erlang/message.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { LogMember } from './log-member.ts';
import type { LogMemberPid, StoppedLog, StreamSupervisorCall } from './log-messages.ts';
import { LOG_SUPERVISOR } from './stream-identity.ts';
import { ReplicaReader } from './replica-reader.ts';
import { Replica } from './replica.ts';
import { StreamLog } from './stream-log.ts';
import { StreamRecords } from './stream-records.ts';
import { Writer } from './writer.ts';

const { BRK_52, S4_2, S4_16 } = rulesByName;

type StreamCallOf<Type extends StreamSupervisorCall['type']> = Extract<
  StreamSupervisorCall,
  { readonly type: Type }
>;

/** Ports on which replicas wait for their readers (`port_range` of `osiris`). */
const FIRST_PORT = 6_000;
const PORTS = 500;

export class LogSupervisor extends ErlangProcess<ExitMessage, StreamSupervisorCall> {
  private readonly members = new Map<string, LogMember>();
  private readonly readers = new Set<ReplicaReader>();
  private portsGiven = 0;

  private constructor(private readonly context: NodeContext) {
    super(context.vm, LOG_SUPERVISOR);
    this.trapExit = true;
    context.vm.register(LOG_SUPERVISOR, this);
  }

  /** The supervisor of this node. Starts one if there is none. */
  static of(context: NodeContext): LogSupervisor {
    return LogSupervisor.running(context) ?? new LogSupervisor(context);
  }

  static running({ vm }: Pick<NodeContext, 'vm'>): LogSupervisor | undefined {
    const running = vm.whereis(LOG_SUPERVISOR);
    return running instanceof LogSupervisor ? running : undefined;
  }

  /** The running member of a stream on this node. */
  member(stream: string): LogMember | undefined {
    const member = this.members.get(stream);
    return member?.alive === true ? member : undefined;
  }

  protected handleMessage(_message: ExitMessage): void {}

  protected override handleCall(request: StreamSupervisorCall, from: CallFrom<StreamSupervisorCall>): void {
    switch (request.type) {
      case 'start_writer':
        return this.startWriter(request, from);
      case 'start_replica':
        return this.startReplica(request, from);
      case 'start_reader':
        return this.startReader(request, from);
      case 'stop_member':
        return this.reply(from, this.stop(request));
      case 'delete_member':
        this.delete(request);
        return this.reply(from, 'ok');
      default:
        return request satisfies never;
    }
  }

  private startWriter(
    { spec, replicas }: StreamCallOf<'start_writer'>,
    from: CallFrom<StreamSupervisorCall>,
  ): void {
    if (this.member(spec.stream) !== undefined) return this.reply(from, 'already_started');
    const writer = new Writer(this.context, spec, replicas);
    this.members.set(spec.stream, writer);
    this.reply(from, writer.pid);
  }

  private startReplica(
    { spec, writer }: StreamCallOf<'start_replica'>,
    from: CallFrom<StreamSupervisorCall>,
  ): void {
    const running = this.member(spec.stream);
    if (running !== undefined) return this.reply(from, running.pid);
    const answer = (outcome: LogMemberPid | ExitReason): void => this.reply(from, outcome);
    const answersAtOnce = this.context.config.awaitsReplicaStart;
    const replica = new Replica(
      this.context,
      spec,
      writer,
      this.freePort(),
      answersAtOnce ? undefined : answer,
    );
    this.members.set(spec.stream, replica);
    if (answersAtOnce) answer(replica.pid);
  }

  private freePort(): number {
    let port: number;
    do {
      port = FIRST_PORT + (this.portsGiven % PORTS);
      this.portsGiven += 1;
    } while (this.vm.machine.findAcceptor(port) !== undefined);
    return port;
  }

  private startReader(request: StreamCallOf<'start_reader'>, from: CallFrom<StreamSupervisorCall>): void {
    const { writer } = request;
    if (!this.vm.isProcessAlive(writer)) return this.reply(from, null);
    for (const reader of this.readers) if (!reader.alive) this.readers.delete(reader);
    const reader = new ReplicaReader(this.vm, writer.process as Writer, request, (pid) =>
      this.reply(from, pid),
    );
    this.readers.add(reader);
  }

  private stop({ stream, queue, epoch, because }: StreamCallOf<'stop_member'>): StoppedLog {
    const member = this.member(stream);
    if (member !== undefined) this.vm.why.noteRequest(member, because);
    if (member instanceof Writer) member.isOutdated = member.epoch < epoch;
    member?.exit('shutdown');
    this.members.delete(stream);
    return { tail: StreamLog.open(this.vm.disk, stream, queue).tail };
  }

  private delete({ stream, queue, withStream }: StreamCallOf<'delete_member'>): void {
    const member = this.member(stream);
    if (member instanceof Writer) member.isOutdated = true;
    member?.exit('shutdown');
    this.members.delete(stream);
    const records = new StreamRecords(this.context, queue);
    for (const chunk of StreamLog.open(this.vm.disk, stream, queue).chunks()) {
      if (withStream) records.givenUp(chunk, 'purged', BRK_52);
      else records.destroyed(chunk, 'removed', S4_16);
    }
    StreamLog.remove(this.vm.disk, stream);
  }

  /** Ends all members and readers in order. */
  protected override onExit(reason: ExitReason): void {
    for (const member of this.members.values()) member.exit(reason);
    for (const reader of this.readers) reader.exit(reason);
  }

  /** The VM dies. If the machine lost its power, all logs lose the data that was not written back. */
  override perish(): void {
    const { vm, context } = this;
    super.perish();
    if (vm.machine.powered) return;
    for (const { log } of StreamLog.all(vm.disk)) {
      const records = new StreamRecords(context, log.queue);
      for (const chunk of log.losePower(vm.simulation.nowUs)) records.destroyed(chunk, 'vm_died', S4_2);
    }
  }
}
