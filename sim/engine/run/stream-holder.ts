/** A stream as fast-forward uses it to add many messages at once, as if they had been replicated and read. */
import type { BasicMessage } from '../../rabbitmq/broker/amqp/basic-message.ts';
import type { LogMember } from '../../rabbitmq/queues/stream/log-member.ts';
import type { ToWriter } from '../../rabbitmq/queues/stream/log-messages.ts';
import type { ReplicaReader } from '../../rabbitmq/queues/stream/replica-reader.ts';
import type { StreamCursor } from '../../rabbitmq/queues/stream/stream-cursor.ts';
import { Chunk } from '../../rabbitmq/queues/stream/stream-log.ts';
import type { Writer } from '../../rabbitmq/queues/stream/writer.ts';
import type { BacklogLimits } from '../../world/records/pending-change.ts';

/** A log keeps each message in memory, and `limits.messages` does not count the computed ones. */
const LENGTH_MAX = 5_000_000;

export class StreamHolder {
  private readonly readers: readonly ReplicaReader[];
  private readonly members: readonly LogMember[];
  /** The positions of all consumers. */
  readonly cursors: readonly StreamCursor[];

  constructor(private readonly writer: Writer) {
    this.readers = writer.liveReaders.map(({ process }) => process as ReplicaReader);
    this.members = [writer, ...this.readers.map(({ request }) => request.replica.process as LogMember)];
    this.cursors = this.members.flatMap((member) => member.listCursors());
  }

  /** The nodes of the members that follow the log, the writer's first. */
  get nodes(): readonly string[] {
    return this.members.map(({ vm }) => vm.node);
  }

  get length(): number {
    return this.writer.log.length;
  }

  /** The number of messages by which the slowest replica or consumer is behind the writer. */
  get lag(): number {
    const offsets = [
      ...this.members.map(({ log }) => log.nextOffset),
      ...this.cursors.map(({ next }) => next),
    ];
    return this.writer.log.nextOffset - Math.min(...offsets);
  }

  /** For how long, and how many of its messages, the stream keeps. Retention never deletes the last segment. */
  get retained(): Pick<BacklogLimits, 'ttlUs' | 'length'> {
    const { log, retention } = this.writer;
    const { maxAgeUs, maxBytes, segmentBytes } = retention;
    const keptBytes = maxBytes === null ? Infinity : Math.max(maxBytes - segmentBytes, segmentBytes);
    return {
      ttlUs: log.segmentCount > 1 ? (maxAgeUs ?? Infinity) : Infinity,
      length: log.length === 0 ? Infinity : (keptBytes * log.length) / log.chunkBytes,
    };
  }

  /** The number of messages of this size that can be added before retention may delete any. */
  countRoom(wireBytes: number): number {
    const rooms = this.members.map(({ log, retention }) => log.countRoom(wireBytes, retention));
    return Math.min(LENGTH_MAX - this.length, ...rooms);
  }

  /** Adds each message as a chunk, as a writer that keeps up does. Only without `lag`. */
  append(messages: Iterable<BasicMessage>): void {
    const { writer, members } = this;
    const nowUs = writer.vm.systemTimeUs;
    for (const message of messages) {
      const chunk = new Chunk(writer.log.nextOffset, writer.epoch, nowUs, [
        { message, sender: null, sequence: 0 },
      ]);
      for (const { log, retention } of members) log.append(chunk, retention, nowUs);
    }
    const { nextOffset } = writer.log;
    for (const position of [...this.readers, ...this.cursors]) position.next = nextOffset;
    // The writer commits the chunks as usual, and tells its replicas.
    for (const node of this.nodes) {
      const ack: ToWriter = { type: 'stream_ack', node, chunk: nextOffset - 1 };
      writer.deliver(ack);
    }
  }
}
