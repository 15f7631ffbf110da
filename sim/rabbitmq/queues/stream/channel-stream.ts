/**
 * The client of one stream in a channel (`rabbit_stream_queue`). It keeps the publishes that are not confirmed, and the
 * position of each consumer. It publishes to the last known writer. When it hears of a new writer, it sends unconfirmed
 * publishes again (S4-3). If it hears of none, they stay unconfirmed (S4-8).
 */
import {
  CHANNEL_CRASHED,
  streamNotFound,
  preconditionFailed,
  formatQueue,
  type ChannelError,
} from '../../broker/errors.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import type { ChannelPort, ConsumeRequest, Delivery, QueueDelivery } from '../../broker/queue-type.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import { invariant } from '../../../kernel/invariant.ts';
import { deletedWriterUsed, resendRenumbered, streamReaderCrashed } from '../../../world/records/cluster.ts';
import type { WaitWatch } from '../../../world/records/measured-waits.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import { findMemberPid, type MovedTo, type RegisterListener } from './coordinator-state.ts';
import type { StreamCoordinator } from './coordinator.ts';
import { LogMember, type LogReaders } from './log-member.ts';
import { getWriterPid, type Listen, type ToWriter, type WriterPid } from './log-messages.ts';
import { readStored } from './stored-message.ts';
import { StreamCursor } from './stream-cursor.ts';
import { getStreamIdentity } from './stream-identity.ts';

const { S4_3, S4_4, S4_9, S4_10, S4_12, S4_22, S4_23, S4_26, S4_35, S4_38 } = rulesByName;

/** Number of unconfirmed publishes at which the channel stops reading (`stream_messages_soft_limit`). */
const SOFT_LIMIT = 256;

type RegistrationFailure = 'coordinator_unavailable' | 'stream_not_found';

export class ChannelStream implements LogReaders {
  readonly id: string;
  readonly queue: string;
  /** True while at least as many publishes as the soft limit are unconfirmed. */
  isSlow = false;
  private writer: WriterPid | null;
  /** The member on this node, from which the consumers read. */
  private local: LogMember | null = null;
  /** Publishes that wait until the coordinator knows the channel; null afterwards. */
  private waiting: Delivery[] | null = [];
  private isRegistering = false;
  /** The record of why the member on this node last restarted, or `NO_RECORD`. */
  private restartCause = NO_RECORD;
  private hasOutlivedStream = false;
  private nextSequence = 1;
  private readonly open = new Map<number, Delivery>();
  private readonly cursors = new Map<string, StreamCursor>();
  private readonly confirms: WaitWatch;

  constructor(
    private readonly port: ChannelPort,
    private readonly coordinator: StreamCoordinator,
    record: QueueRecord,
    private readonly flowChanged: () => void,
  ) {
    this.id = getStreamIdentity(record).id;
    this.queue = record.name;
    this.writer = record.pid === null ? null : getWriterPid(record.pid);
    this.confirms = port.process.watchWaits(() => ({
      kind: 'answer',
      queue: port.context.queueId(this.queue),
      on: this.writer === null ? [] : [this.writer.node],
    }));
  }

  get pid(): Pid {
    return this.port.process.pid;
  }

  listCursors(member: LogMember): readonly StreamCursor[] {
    return member === this.local ? [...this.cursors.values()] : [];
  }

  get hasConsumers(): boolean {
    return this.cursors.size > 0;
  }

  get isRegistered(): boolean {
    return this.waiting === null;
  }

  /** Registers with the coordinator, before any publish or consumer. The result is null on success. */
  register(then: (failure: RegistrationFailure | null) => void): void {
    if (this.waiting === null) return then(null);
    this.isRegistering = true;
    this.listen('writer', (answer) => {
      this.isRegistering = false;
      const waiting = this.waiting ?? [];
      this.waiting = answer === 'ok' ? null : [];
      if (answer !== 'ok') return then(answer === null ? 'coordinator_unavailable' : 'stream_not_found');
      for (const delivery of waiting) this.publish(delivery);
      then(null);
    });
  }

  private listen(about: RegisterListener['about'], done: (answer: string | null) => void): void {
    const { process } = this.port;
    const register: RegisterListener = {
      kind: 'register_listener',
      stream: this.id,
      pid: process.pid,
      about,
    };
    this.coordinator.process<string>(process, register, done);
  }

  // --- publishing --------------------------------------------------------------------------------------------

  registerPublisher(): void {
    if (this.waiting === null || this.isRegistering) return;
    this.register((failure) => {
      if (failure === null) return;
      // Either error closes the client's connection.
      const text = `Stream coordinator unavailable for ${formatQueue(this.queue)}`;
      this.port.failed?.(failure === 'stream_not_found' ? streamNotFound(this.queue) : { code: 506, text });
    });
  }

  publish(delivery: Delivery): void {
    if (this.waiting !== null) {
      this.waiting.push(delivery);
      return this.registerPublisher();
    }
    const sequence = this.nextSequence;
    this.nextSequence += 1;
    this.write(sequence, delivery);
    // Publishes without confirms are not kept.
    if (delivery.confirmNumber > 0) {
      this.open.set(sequence, delivery);
      this.confirms.begin();
    }
    if (this.isSlow || this.open.size < SOFT_LIMIT) return;
    const { process, context } = this.port;
    context.vm.markRule(S4_4);
    context.vm.why.noteSlowdown(process);
    this.isSlow = true;
    this.flowChanged();
  }

  /** Records the first publish that is routed to a successor of this stream, and still sent to its writer (S4-38). */
  noteRoute(record: QueueRecord): void {
    if (this.hasOutlivedStream || getStreamIdentity(record).id === this.id) return;
    this.hasOutlivedStream = true;
    const { context } = this.port;
    context.vm.markRule(S4_38);
    const queue = context.queueId(this.queue);
    context.vm.simulation.journal.record(deletedWriterUsed, { queue, node: context.node });
  }

  private write(sequence: number, { message }: Delivery): void {
    const { writer } = this;
    const { process } = this.port;
    if (writer === null) return;
    const write: ToWriter = { type: 'stream_write', entry: { message, sender: process.pid, sequence } };
    process.send(writer, write, message.wireBytes);
  }

  /** Confirms publishes that a majority of the members has. */
  written(sequences: readonly number[]): void {
    const confirmed: number[] = [];
    for (const sequence of sequences) {
      const delivery = this.open.get(sequence);
      if (delivery === undefined) continue;
      this.open.delete(sequence);
      confirmed.push(delivery.confirmNumber);
    }
    if (confirmed.length > 0) this.confirms.end();
    if (this.open.size > 0) this.confirms.begin();
    if (this.isSlow && this.open.size < SOFT_LIMIT) {
      this.isSlow = false;
      this.flowChanged();
    }
    if (confirmed.length > 0) this.port.confirmed(this.queue, confirmed);
  }

  private moveTo(writer: WriterPid): void {
    if (writer === this.writer) return;
    this.confirms.end();
    this.writer = writer;
    if (this.open.size === 0) return;
    this.confirms.begin();
    this.resend();
  }

  /** The writer confirms the numbers that it got, so a publish that is resent under another number stays open. */
  private resend(): void {
    const { context } = this.port;
    context.vm.markRule(S4_3);
    let isRenumbered = false;
    for (const [sequence, delivery] of this.open) {
      const sentAs = context.config.resendsUnderConfirmNumbers ? delivery.confirmNumber : sequence;
      isRenumbered ||= sentAs !== sequence;
      this.write(sentAs, delivery);
    }
    if (!isRenumbered) return;
    context.vm.markRule(S4_26);
    const queue = context.queueId(this.queue);
    context.vm.simulation.journal.record(resendRenumbered, { queue, node: context.node });
  }

  // --- consuming ---------------------------------------------------------------------------------------------

  /** Starts a consumer that reads from the member on this node. Without one the channel gets an error (S4-9). */
  consume(spec: ConsumeRequest, credit: number, done: (error: ChannelError | null) => void): void {
    const { context } = this.port;
    const local = this.localMember();
    if (local === null) {
      context.vm.markRule(S4_9);
      const queue = formatQueue(this.queue);
      const subject = context.config.quotesStreamInError ? `queue '${queue}'` : `stream ${queue}`;
      return done(preconditionFailed(`${subject} does not have a running replica on the local node`));
    }
    this.local = local;
    local.readBy(this);
    done(null);
    this.listen('local_member', () => {
      context.vm.markRule(S4_10);
      context.vm.markRule(S4_22);
      const cursor = new StreamCursor(spec.consumerTag, credit, local, spec.arguments['x-stream-offset']);
      this.cursors.set(spec.consumerTag, cursor);
      this.awaitMore(cursor);
      this.read(cursor);
    });
  }

  /** The running member on this node, according to the coordinator's member on this node. */
  private localMember(): LogMember | null {
    const { vm, node } = this.port.context;
    if (this.local !== null && vm.isProcessAlive(this.local.pid)) return this.local;
    const stream = this.coordinator.look(this.id);
    const pid = stream === undefined ? null : findMemberPid(stream, node);
    return pid !== null && vm.isProcessAlive(pid) && pid.process instanceof LogMember ? pid.process : null;
  }

  cancel(consumerTag: string): void {
    this.cursors.delete(consumerTag);
  }

  /** Gives a consumer credit for new messages. Any answer of the client counts, also a rejection. */
  settle(consumerTag: string, count: number): void {
    const cursor = this.cursors.get(consumerTag);
    if (cursor === undefined) return;
    cursor.credit += count;
    this.read(cursor);
  }

  /** Reads on for all consumers, because there are new entries. */
  readOn(): void {
    for (const cursor of this.cursors.values()) this.read(cursor);
  }

  private read(cursor: StreamCursor): void {
    const { queue, port } = this;
    const { consumerTag } = cursor;
    const queuePid = port.process.pid;
    const { config } = port.context;
    const wholeChunks = config.streamsSendWholeChunks;
    const deliveries: QueueDelivery[] = [];
    for (let taken = cursor.take(config); taken !== undefined; taken = cursor.take(config)) {
      if (taken === 'file_closed') return this.crash();
      const { entry, offset: messageId } = taken;
      const message = readStored(port.context, entry.message, messageId);
      deliveries.push({ queue, consumerTag, queuePid, messageId, redelivered: false, message });
    }
    if (deliveries.length > 0) port.deliver(false, deliveries);
    invariant(cursor.credit >= 0 || wholeChunks, 'a stream delivers more than the credit of its consumer');
    if (cursor.credit < 0) port.context.vm.markRule(S4_23);
    if (cursor.credit > 0) this.awaitMore(cursor);
  }

  private crash(): void {
    const { context } = this.port;
    context.vm.markRule(S4_35);
    this.cursors.clear();
    const because = context.vm.simulation.journal.record(streamReaderCrashed, {
      queue: context.queueId(this.queue),
      node: context.node,
      because: this.restartCause,
    });
    this.port.failed?.({ ...CHANNEL_CRASHED, because });
  }

  private awaitMore(cursor: StreamCursor): void {
    if (this.local === null || !cursor.isToListen()) return;
    const { process } = this.port;
    // A member knows a committed chunk by its first offset.
    const offset = this.local.log.chunkAt(cursor.next)?.id ?? cursor.next;
    const listen: Listen = { type: 'stream_listen', pid: process.pid, offset };
    process.send(this.local.pid, listen);
  }

  // --- messages of the coordinator ---------------------------------------------------------------------------

  /** Handles news of a new writer, or of a new member process on this node. */
  moved(news: MovedTo): void {
    if (news.kind === 'writer') return this.moveTo(getWriterPid(news.pid));
    const { process } = news.pid;
    if (!(process instanceof LogMember) || process === this.local) return;
    this.port.context.vm.markRule(S4_12);
    this.restartCause = this.local?.explainEnd() ?? NO_RECORD;
    this.local = process;
    process.readBy(this);
    for (const cursor of this.cursors.values()) {
      cursor.follow(process);
      this.awaitMore(cursor);
    }
  }

  /** Drops all unconfirmed publishes, because the stream is deleted. Returns their confirm numbers. */
  abandon(): number[] {
    const open = [...this.open.values()].map(({ confirmNumber }) => confirmNumber);
    this.open.clear();
    this.port.process.dropWatch(this.confirms);
    return open;
  }
}
