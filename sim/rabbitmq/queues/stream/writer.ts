/**
 * The member of a stream that accepts messages (`osiris_writer`). Messages that arrive together become a chunk.
 * Replicas get the chunks through their readers. A publish is confirmed when a majority has it in memory (S4-2).
 * Repeated publishes of a channel are recognised by their numbers (S4-3).
 */
import type { NodeContext } from '../../broker/node-context.ts';
import type { ExitMessage, ExitReason, Incoming, Message, Pid } from '../../../world/erlang/message.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { invariant } from '../../../kernel/invariant.ts';
import { RingQueue } from '../../../kernel/ring-queue.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { ChannelPid } from '../../broker/queue-type.ts';
import { Chunk, type StreamEntry } from './stream-log.ts';
import { DepthRecorder } from '../shared/depth-recorder.ts';
import { LogMember } from './log-member.ts';
import { MORE, type LogSpec, type ReaderMessage, type ToWriter, type LogMemberCall } from './log-messages.ts';

const { S4_2, S4_3 } = rulesByName;

/** Processor times: estimates, with which one stream accepts about 200,000 small messages a second. */
const WRITE_US = 4;
const ACK_US = 2;
const METRICS_INTERVAL_US = 5_000_000;

/** The last stored publish of a channel, and its chunk. */
interface Stored {
  readonly sequence: number;
  readonly chunk: number;
}

/** Publishes of one channel that are confirmed when a majority has their chunk. */
interface UnconfirmedChunk {
  readonly chunk: number;
  readonly sender: ChannelPid;
  readonly sequences: number[];
}

type WriterMailbox = ToWriter | ExitMessage | Message<'depth_timeout'>;

export class Writer extends LogMember<WriterMailbox> {
  /** The last chunk that each replica has acknowledged. */
  private readonly acked: Map<string, number>;
  private readonly stored = new Map<Pid, Stored>();
  /** The chunks that this writer has written, and that no majority has yet. */
  private readonly uncommitted = new RingQueue<Chunk>();
  /** Unconfirmed publishes, in the order of their chunks. */
  private readonly unconfirmed = new RingQueue<UnconfirmedChunk>();
  /** Repeated publishes. Most of them are confirmed at once. */
  private repeated: UnconfirmedChunk[] = [];
  private batch: StreamEntry[] = [];
  /** Readers on this node. Each sends the log to one replica. */
  private readers: Pid<typeof MORE>[] = [];
  private readonly depth: DepthRecorder;
  /** The replicas that lacked the oldest uncommitted chunk before the present acknowledgements. */
  private lagging: readonly string[] | undefined;
  private readonly commits = this.watchWaits(() => ({
    kind: 'commit',
    queue: this.records.queue,
    on: this.lagging ?? this.listLagging(),
  }));
  /** True if there is a later epoch. The end of this writer is then no news of the stream, and not recorded. */
  isOutdated = false;
  /** Number of messages in the metrics of the node, which are updated every 5 s (S4-19). */
  private metric = { messages: 0, fromUs: 0 };

  constructor(context: NodeContext, spec: LogSpec, replicas: readonly string[]) {
    super(context, spec, 'writer');
    this.acked = new Map(replicas.map((node) => [node, -1]));
    for (const { id, entries } of this.log.chunks()) this.note(id, entries);
    // A writer with replicas learns from them which chunks a majority has.
    if (replicas.length === 0) this.committed = this.log.lastChunk?.id ?? -1;
    this.depth = new DepthRecorder(this, this.records.queue, this.records.node);
    this.records.writerStarted(replicas, spec.epoch);
    if (spec.epoch > 1) this.records.promoted(this.log, replicas, spec.epoch);
  }

  get counted(): number {
    this.count();
    return this.metric.messages;
  }

  /** Updates the metrics, before the log changes: if they were due since the last change, they get the old length. */
  private count(): void {
    const lookedUs = Math.floor(this.nowUs / METRICS_INTERVAL_US) * METRICS_INTERVAL_US;
    if (lookedUs > this.metric.fromUs) this.metric = { messages: this.log.length, fromUs: lookedUs };
  }

  protected override costUs(message: Incoming<WriterMailbox, LogMemberCall>): number {
    return message.type === 'stream_write' ? WRITE_US : ACK_US;
  }

  protected handleMessage(message: WriterMailbox): void {
    switch (message.type) {
      case 'stream_write':
        return this.take(message.entry);
      case 'stream_ack':
        if (this.commits.isLong) this.lagging ??= this.listLagging();
        if (message.chunk > (this.acked.get(message.node) ?? Infinity))
          this.acked.set(message.node, message.chunk);
        return;
      case 'stream_listen':
        return this.listen(message);
      case 'stream_serve':
        this.readers.push(message.reader);
        return;
      case 'depth_timeout':
        this.depth.onTimeout();
        return this.depth.note(this.log.length, 0);
      case 'EXIT':
        return;
      default:
        return message satisfies never;
    }
  }

  /** Writes a chunk when the mailbox is empty. */
  protected override onIdle(): void {
    if (this.batch.length > 0) this.write();
    this.commit();
  }

  private take(entry: StreamEntry): void {
    const { sender, sequence } = entry;
    const stored = sender === null ? undefined : this.stored.get(sender);
    if (stored === undefined || sequence > stored.sequence) {
      this.batch.push(entry);
      if (sender !== null) this.stored.set(sender, { sequence, chunk: this.log.nextOffset });
      return;
    }
    this.vm.markRule(S4_3);
    this.repeated.push({ chunk: stored.chunk, sender: sender!, sequences: [sequence] });
  }

  private write(): void {
    const { batch, log } = this;
    this.batch = [];
    this.count();
    const chunk = new Chunk(log.nextOffset, this.epoch, this.vm.systemTimeUs, batch);
    this.append(chunk);
    this.uncommitted.push(chunk);
    this.commits.begin();
    const bySender = new Map<ChannelPid, number[]>();
    for (const { sender, sequence } of batch) {
      if (sender !== null) getOrInsert(bySender, sender, () => []).push(sequence);
    }
    for (const [sender, sequences] of bySender) this.unconfirmed.push({ chunk: chunk.id, sender, sequences });
    this.readers = this.liveReaders;
    for (const reader of this.readers) this.send(reader, MORE);
    this.depth.note(this.log.length, 0);
  }

  protected override applyRetention(): void {
    this.count();
    super.applyRetention();
    this.depth.note(this.log.length, 0);
  }

  get liveReaders(): Pid<typeof MORE>[] {
    return this.readers.filter((reader) => this.vm.isProcessAlive(reader));
  }

  protected override readerCount(): number {
    return super.readerCount() + this.liveReaders.length;
  }

  /** Time between the last chunks of the most and the least advanced member. Infinite if one has none yet. */
  get spreadUs(): number {
    const chunks = [this.log.lastChunk?.id ?? -1, ...this.acked.values()];
    if (chunks.every((id) => id < 0)) return 0;
    const times = chunks.map((id) => (id < 0 ? -Infinity : (this.log.chunkAt(id)?.timeUs ?? -Infinity)));
    return Math.max(...times) - Math.min(...times);
  }

  /** Confirms the publishes in chunks that a majority has. Consumers can read these chunks from now on. */
  private commit(): void {
    const agreed = this.agreed();
    invariant(
      agreed <= (this.log.lastChunk?.id ?? -1),
      'a majority of a stream has a chunk that its writer lacks',
    );
    if (agreed > this.committed) {
      this.vm.markRule(S4_2);
      this.commits.end();
      if (agreed < this.log.lastChunk!.id) this.commits.begin();
      this.committed = agreed;
      while ((this.uncommitted.peek()?.id ?? Infinity) <= agreed)
        this.records.committed(this.uncommitted.shift()!);
      while ((this.unconfirmed.peek()?.chunk ?? Infinity) <= agreed) this.confirm(this.unconfirmed.shift()!);
      this.notifyListeners();
    }
    this.lagging = undefined;
    if (this.repeated.length === 0) return;
    const { repeated } = this;
    this.repeated = repeated.filter(({ chunk }) => chunk > this.committed);
    for (const one of repeated) if (one.chunk <= this.committed) this.confirm(one);
  }

  private listLagging(): readonly string[] {
    return [...this.acked].flatMap(([node, chunk]) => (chunk > this.committed ? [] : node));
  }

  private agreed(): number {
    const chunks = [this.log.lastChunk?.id ?? -1, ...this.acked.values()].toSorted((a, b) => b - a);
    return chunks[Math.floor(chunks.length / 2)]!;
  }

  private confirm({ sender, sequences }: UnconfirmedChunk): void {
    const written: ReaderMessage = { type: 'stream_written', stream: this.stream, sequences };
    this.send(sender, written);
  }

  /** Notes the last publish of each channel in a chunk. A new writer does this for its whole log. */
  private note(chunk: number, entries: readonly StreamEntry[]): void {
    for (const { sender, sequence } of entries)
      if (sender !== null) this.stored.set(sender, { sequence, chunk });
  }

  protected override onExit(reason: ExitReason): void {
    this.end(reason);
    super.onExit(reason);
  }

  override perish(): void {
    this.end('vm_died');
    super.perish();
  }

  private end(why: ExitReason): void {
    this.depth.stop();
    if (!this.isOutdated) this.records.writerEnded(why, this.vm.why.acts(this));
  }
}
