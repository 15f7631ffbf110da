/**
 * The position of a consumer in the log of the member on its node (the offset reader of `osiris_log`, S4-12). It holds
 * an open segment file (S4-34), and the chunk that it has begun (S4-35).
 */
import type { FieldValue } from '../../broker/amqp/basic-message.ts';
import { isAge } from '../../broker/policies/queue-arguments.ts';
import type { Chunk, StreamEntry, StreamSegment } from './stream-log.ts';
import type { LogMember } from './log-member.ts';
import { parseAgeUs } from '../../../catalog/versions/max-age.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { NodeContext } from '../../broker/node-context.ts';

const { S4_34 } = rulesByName;

interface TakenEntry {
  readonly entry: StreamEntry;
  readonly offset: number;
}

export class StreamCursor {
  /** Offset of the next message. */
  next: number;
  /** The requested offset. Earlier messages are skipped. */
  private readonly from: number;
  /** The offset for which the cursor last asked to be notified of new entries. */
  private awaited = -1;
  private segment: StreamSegment;
  /** The chunk that is partly delivered. */
  private chunk: Chunk | undefined;
  /** The messages of `chunk` before this offset are in memory. */
  private bufferEnd = 0;
  /** True if `chunk` was begun in a file that is closed by now. */
  private isFileClosed = false;

  /** `asked` is the argument `x-stream-offset` (S4-10). */
  constructor(
    readonly consumerTag: string,
    /** Number of messages that the consumer may get before its next acknowledgement. */
    public credit: number,
    private member: LogMember,
    asked: FieldValue | undefined,
  ) {
    this.next = findStartOffset(member, asked);
    this.from = typeof asked === 'number' ? Math.max(asked, this.next) : this.next;
    this.segment = member.log.segmentAt(this.next);
  }

  /** True if the member must be asked to announce new entries. Only true once for each offset. */
  isToListen(): boolean {
    if (this.awaited === this.next) return false;
    this.awaited = this.next;
    return true;
  }

  /** Goes on at the same offset with the new member process on the node. */
  follow(member: LogMember): void {
    this.member = member;
    this.awaited = -1;
    this.segment = member.log.segmentAt(this.chunk?.end ?? this.next);
    this.isFileClosed = true;
  }

  /** The next message; undefined without credit or without a message to read. */
  take(config: NodeContext['config']): TakenEntry | 'file_closed' | undefined {
    // Older releases only need credit to begin a chunk (S4-23).
    if (this.credit <= 0 && !(config.streamsSendWholeChunks && this.chunk !== undefined)) return undefined;
    const chunk = this.chunk ?? this.beginChunk();
    if (chunk === undefined) return undefined;
    const offset = this.next;
    if (offset >= this.bufferEnd) {
      if (this.isFileClosed) return 'file_closed';
      this.bufferEnd = findBufferEnd(chunk, offset, config.streamReadAheadBytes ?? Infinity);
    }
    this.next += 1;
    this.credit -= 1;
    this.chunk = this.next < chunk.end ? chunk : undefined;
    return { entry: chunk.entries[offset - chunk.id]!, offset };
  }

  /** Moves to the next committed chunk that has a requested message. */
  private beginChunk(): Chunk | undefined {
    const { log, committed, vm } = this.member;
    for (;;) {
      if (this.next < log.firstOffset && this.segment.chunkAt(this.next) !== undefined) vm.markRule(S4_34);
      else this.segment = log.segmentAt(this.next);
      const chunk = this.segment.chunkAt(this.next);
      if (chunk === undefined || chunk.id > committed) return undefined;
      this.next = Math.min(Math.max(this.next, chunk.id, this.from), chunk.end);
      this.isFileClosed = false;
      if (this.next < chunk.end) return chunk;
    }
  }
}

/** The offset after the messages that one read of `bytes` brings into memory. It brings at least one. */
function findBufferEnd({ id, entries, end }: Chunk, from: number, bytes: number): number {
  let left = bytes;
  for (let offset = from; offset < end; offset += 1) {
    left -= entries[offset - id]!.message.wireBytes;
    if (left < 0) return Math.max(offset, from + 1);
  }
  return end;
}

/** True for a text that RabbitMQ can parse as `x-stream-offset`. */
export function isNamedOffset(asked: string): boolean {
  return ['first', 'last', 'next'].includes(asked) || isAge(asked);
}

function findStartOffset({ log, vm }: LogMember, asked: FieldValue | undefined): number {
  const { firstOffset, nextOffset } = log;
  if (asked === undefined || asked === 'next') return nextOffset;
  if (asked === 'first') return firstOffset;
  if (asked === 'last') return log.lastChunk?.id ?? nextOffset;
  // An offset after the end of the log waits at the end until the stream has grown to it.
  if (typeof asked === 'number') return Math.min(Math.max(asked, firstOffset), nextOffset);
  const age = parseAgeUs(asked);
  return log.firstSince(vm.systemTimeUs - (age ?? 0))?.id ?? nextOffset;
}
