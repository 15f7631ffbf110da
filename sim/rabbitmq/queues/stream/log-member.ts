/** The common part of writers and replicas: the log, how far it may be read, and the waiting readers. */
import type { NodeContext } from '../../broker/node-context.ts';
import type { ReplicaMetrics } from '../../broker/queue-type.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { CallFrom, ExitReason, Message, Pid } from '../../../world/erlang/message.ts';
import { Priority } from '../../../kernel/virtual-clock.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import { type Chunk, StreamLog } from './stream-log.ts';
import type { Listen, LogMemberCall, LogSpec, StreamOffset } from './log-messages.ts';
import type { StreamRetention } from './retention.ts';
import type { StreamCursor } from './stream-cursor.ts';
import { StreamRecords } from './stream-records.ts';
import { StreamSpace } from './stream-space.ts';

const { S4_15, S4_36, S4_37 } = rulesByName;

/** `retention_eval_interval` */
const AGE_CHECK_INTERVAL_US = 3_600_000_000;

/** A channel on the same node whose consumers read the log. */
export interface LogReaders {
  readonly pid: Pid;
  /** The positions of the channel's consumers that read this member's log now. */
  listCursors(member: LogMember): readonly StreamCursor[];
}

export abstract class LogMember<in Own extends Message = never> extends ErlangProcess<
  Own | Listen,
  LogMemberCall
> {
  readonly stream: string;
  readonly epoch: number;
  /** The log. Channels on the same node read it directly, as real channels read its file. */
  readonly log: StreamLog;
  /** Number of the last chunk that a majority has, as far as this member knows. */
  committed = -1;
  retention: StreamRetention;
  protected readonly records: StreamRecords;
  private readonly checksAgeHourly: boolean;
  private ageTimer = 0;
  private listeners: Listen[] = [];
  private readonly channels = new Set<LogReaders>();

  constructor(context: NodeContext, { stream, queue, epoch, retention }: LogSpec, role: string) {
    super(context.vm, `${role} of ${queue}`);
    this.trapExit = true;
    this.stream = stream;
    this.epoch = epoch;
    this.retention = retention;
    this.checksAgeHourly = context.config.checksStreamAgeHourly;
    this.log = StreamLog.open(context.vm.disk, stream, queue);
    StreamSpace.watch(context.vm, this.log);
    this.records = new StreamRecords(context, queue, role === 'writer' ? '' : 'replicate');
    this.records.memberStarted();
  }

  protected override onExit(_reason: ExitReason): void {
    this.cancelTimer(this.ageTimer);
    this.records.memberEnded();
  }

  override perish(): void {
    this.cancelTimer(this.ageTimer);
    this.records.memberEnded();
    super.perish();
  }

  /** The record of why this member has ended, or `NO_RECORD`. */
  explainEnd(): RecordNumber {
    return this.vm.why.acts(this);
  }

  /** Adds a channel to the readers that `metrics` counts. */
  readBy(channel: LogReaders): void {
    this.channels.add(channel);
  }

  get metrics(): ReplicaMetrics {
    const { epoch, log, committed } = this;
    const chunk = committed < 0 ? undefined : log.chunkAt(committed);
    return {
      epoch,
      offset: log.nextOffset - 1,
      committedOffset: chunk === undefined ? committed : chunk.end - 1,
      committedChunk: committed,
      firstOffset: log.firstOffset,
      readers: this.readerCount(),
      segments: log.segmentCount,
    };
  }

  protected readerCount(): number {
    return this.listCursors().length;
  }

  /** The positions of the consumers that read this log. */
  listCursors(): readonly StreamCursor[] {
    for (const channel of this.channels)
      if (!this.vm.isProcessAlive(channel.pid)) this.channels.delete(channel);
    return [...this.channels].flatMap((channel) => channel.listCursors(this));
  }

  protected append(chunk: Chunk): void {
    const startsSegment = this.log.isSegmentFull(this.retention);
    const gone = this.log.append(chunk, this.retention, this.vm.systemTimeUs);
    this.records.stored(chunk);
    this.giveUp(gone);
    if (startsSegment) this.scheduleAgeCheck();
  }

  protected applyRetention(): void {
    this.giveUp(this.log.retain(this.retention, this.vm.systemTimeUs));
    this.scheduleAgeCheck();
  }

  private scheduleAgeCheck(): void {
    this.cancelTimer(this.ageTimer);
    this.ageTimer = 0;
    if (!this.checksAgeHourly || this.retention.maxAgeUs === null || this.log.segmentCount === 1) return;
    this.ageTimer = this.vm.simulation.after(AGE_CHECK_INTERVAL_US, Priority.timer, () => {
      this.ageTimer = 0;
      this.vm.markRule(S4_37);
      this.deliverUrgent(() => this.applyRetention());
    });
  }

  private giveUp(gone: readonly Chunk[]): void {
    if (gone.length === 0) return;
    this.vm.markRule(S4_15);
    for (const chunk of gone) this.records.givenUp(chunk, 'dropped_by_limit', S4_15);
  }

  /** Notifies waiting readers that there are new entries to read. */
  protected notifyListeners(): void {
    if (this.listeners.length === 0) return;
    const { listeners } = this;
    this.listeners = [];
    for (const listener of listeners) this.listen(listener);
  }

  protected listen(listener: Listen): void {
    if (listener.offset > this.committed) this.listeners.push(listener);
    else {
      const more: StreamOffset = { type: 'stream_offset', stream: this.stream };
      this.send(listener.pid, more);
    }
  }

  protected override handleCall(request: LogMemberCall, from: CallFrom<LogMemberCall>): void {
    if (request.type === 'update_retention') {
      this.vm.markRule(S4_36);
      this.retention = { ...request.retention, segmentBytes: this.retention.segmentBytes };
      this.applyRetention();
    }
    this.reply(from, 'ok');
  }
}
