/**
 * The log of a member on its disk (`osiris_log`): chunks in segments. Logs are never synced (S4-2), so a power loss
 * destroys data that the operating system has not written yet. Indexes, checksums and filters are left out.
 */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { Disk, SizedFile } from '../../../world/erlang/disk.ts';
import { computeWriteBackUs } from '../../../world/erlang/write-back.ts';
import type { ChannelPid } from '../../broker/queue-type.ts';
import type { StreamRetention } from './retention.ts';

export interface StreamEntry {
  readonly message: BasicMessage;
  /** The channel and its number for the publish, to recognise repeats (S4-3). Null: the message is from a queue. */
  readonly sender: ChannelPid | null;
  readonly sequence: number;
}

/** The messages that a writer handled together (S4-1). All members that store the chunk share this object. */
export class Chunk {
  readonly bytes: number;
  readonly bodyBytes: number;
  /** True after the journal has recorded that the stream dropped the chunk. Only used for journal records. */
  isGivenUp = false;

  constructor(
    /** Offset of the first message. */
    readonly id: number,
    /** The epoch of the writer that wrote the chunk. */
    readonly epoch: number,
    readonly timeUs: number,
    readonly entries: readonly StreamEntry[],
  ) {
    let bytes = HEADER_BYTES;
    let bodyBytes = 0;
    for (const { message } of entries) {
      bytes += message.wireBytes;
      bodyBytes += message.bodyBytes;
    }
    this.bytes = bytes;
    this.bodyBytes = bodyBytes;
  }

  /** The offset after the last message. */
  get end(): number {
    return this.id + this.entries.length;
  }
}

const HEADER_BYTES = 56;

/** The end of a log: number and epoch of its last chunk; null for an empty log. */
export type Tail = Pick<Chunk, 'id' | 'epoch'> | null;

const PREFIX = 'stream/';
/** Number of chunks at which a segment is full, whatever its size (`DEFAULT_MAX_SEGMENT_SIZE_C`). */
const SEGMENT_CHUNKS = 256_000;

export class StreamSegment {
  readonly chunks: Chunk[] = [];
  bytes = 0;
  bodyBytes = 0;

  add(chunk: Chunk): void {
    this.chunks.push(chunk);
    this.bytes += chunk.bytes;
    this.bodyBytes += chunk.bodyBytes;
  }

  /** The chunk that contains this offset. The first chunk for an earlier offset; undefined for a later one. */
  chunkAt(offset: number): Chunk | undefined {
    const chunk = findLastWhere(this.chunks, ({ id }) => id <= offset) ?? this.chunks[0];
    return chunk !== undefined && offset < chunk.end ? chunk : undefined;
  }
}

/** The data of a writer's log for a comparison: the first offset, and the last chunk of each epoch, latest first. */
export interface LogOverview {
  readonly first: number;
  readonly lastOfEpochs: readonly NonNullable<Tail>[];
}

export class StreamLog implements SizedFile {
  /** Offset of the next message. */
  nextOffset = 0;
  /** Set by the node's account. */
  onChanged: (addedBytes: number) => void = () => {};
  onRemoved: () => void = () => {};
  private segments: StreamSegment[] = [new StreamSegment()];
  /** First chunk that the operating system has not written yet. A power loss destroys this chunk and all later ones. */
  private unwrittenFrom = 0;
  private writtenBackAtUs = 0;

  constructor(
    /** The queue of the stream. Needed when a log is found on a disk without its member. */
    readonly queue: string,
  ) {}

  /** The log of this stream on the disk. Creates an empty one if there is none. */
  static open(disk: Disk, stream: string, queue: string): StreamLog {
    const path = `${PREFIX}${stream}`;
    const found = disk.read<StreamLog>(path);
    if (found !== undefined) return found;
    const log = new StreamLog(queue);
    disk.write(path, log);
    return log;
  }

  static remove(disk: Disk, stream: string): void {
    disk.remove(`${PREFIX}${stream}`);
  }

  /** All logs on a disk, with the names of their streams. */
  static all(disk: Disk): { readonly stream: string; readonly log: StreamLog }[] {
    return disk
      .list(PREFIX)
      .map((path) => ({ stream: path.slice(PREFIX.length), log: disk.read<StreamLog>(path)! }));
  }

  // --- reading -----------------------------------------------------------------------------------------------

  get firstOffset(): number {
    return this.segments[0]!.chunks[0]?.id ?? this.nextOffset;
  }

  /** The size that retention counts. */
  get chunkBytes(): number {
    return this.segments.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  get bodyBytes(): number {
    return this.segments.reduce((sum, { bodyBytes }) => sum + bodyBytes, 0);
  }

  get segmentCount(): number {
    return this.segments.length;
  }

  get lastChunk(): Chunk | undefined {
    return this.segments.findLast(({ chunks }) => chunks.length > 0)?.chunks.at(-1);
  }

  get tail(): Tail {
    return this.lastChunk ?? null;
  }

  /** Number of messages in the log. */
  get length(): number {
    return this.nextOffset - this.firstOffset;
  }

  *chunks(): IterableIterator<Chunk> {
    for (const segment of this.segments) yield* segment.chunks;
  }

  /** The chunk that contains this offset. The first chunk if the offset was deleted; undefined after the end. */
  chunkAt(offset: number): Chunk | undefined {
    return this.segmentAt(offset).chunkAt(offset);
  }

  /** The segment that contains this offset, or else the nearest one. */
  segmentAt(offset: number): StreamSegment {
    const segment = findLastWhere(this.segments, ({ chunks }) => (chunks[0]?.id ?? Infinity) <= offset);
    return segment ?? this.segments[0]!;
  }

  /** The first chunk that was written at or after this time. */
  firstSince(timeUs: number): Chunk | undefined {
    for (const { chunks } of this.segments) {
      if ((chunks.at(-1)?.timeUs ?? -1) < timeUs) continue;
      return chunks.find((chunk) => chunk.timeUs >= timeUs);
    }
    return undefined;
  }

  overview(): LogOverview {
    const lastOfEpochs: Chunk[] = [];
    for (const chunk of this.chunks()) {
      if (lastOfEpochs[0]?.epoch === chunk.epoch) lastOfEpochs[0] = chunk;
      else lastOfEpochs.unshift(chunk);
    }
    return { first: this.firstOffset, lastOfEpochs };
  }

  // --- writing -----------------------------------------------------------------------------------------------

  /** True if the next chunk starts a new segment. */
  isSegmentFull({ segmentBytes }: StreamRetention): boolean {
    const { bytes, chunks } = this.segments.at(-1)!;
    return bytes >= segmentBytes || chunks.length >= SEGMENT_CHUNKS;
  }

  /** Adds a chunk. If that starts a new segment, returns the chunks that the retention settings then delete (S4-15). */
  append(chunk: Chunk, retention: StreamRetention, nowUs: number): readonly Chunk[] {
    let segment = this.segments.at(-1)!;
    let gone: readonly Chunk[] = [];
    if (this.isSegmentFull(retention)) {
      this.segments.push((segment = new StreamSegment()));
      gone = this.retain(retention, nowUs);
    }
    if (nowUs >= this.writtenBackAtUs) {
      this.unwrittenFrom = chunk.id;
      this.writtenBackAtUs = computeWriteBackUs(nowUs);
    }
    segment.add(chunk);
    this.nextOffset = chunk.end;
    this.onChanged(chunk.bodyBytes);
    return gone;
  }

  /** The number of chunks of one message of this size that can be added before retention is applied again. */
  countRoom(wireBytes: number, { maxBytes, maxAgeUs, segmentBytes }: StreamRetention): number {
    if (maxBytes === null && maxAgeUs === null) return Infinity;
    const { bytes, chunks } = this.segments.at(-1)!;
    return Math.min((segmentBytes - bytes) / (HEADER_BYTES + wireBytes), SEGMENT_CHUNKS - chunks.length);
  }

  /** Deletes whole segments that exceed the retention settings, and returns their chunks. */
  retain(retention: StreamRetention, nowUs: number): readonly Chunk[] {
    const count = countExpired(this.segments, retention, nowUs);
    this.onChanged(0);
    return this.segments.splice(0, count).flatMap(({ chunks }) => chunks);
  }

  /** Deletes and returns the chunks that are not in the writer's log (S4-7, `truncate_to`). */
  follow({ first, lastOfEpochs }: LogOverview): readonly Chunk[] {
    const last = this.lastChunk;
    if (last === undefined) {
      this.nextOffset = first;
      return [];
    }
    for (const { epoch, id } of lastOfEpochs) {
      const own = this.chunkAt(id);
      if (own?.id === id && own.epoch === epoch) return this.truncateAfter(id);
      if (last.epoch === epoch && id > last.id) {
        if (last.end > first) return [];
        break;
      }
    }
    return this.clear(first);
  }

  /** Deletes and returns the chunks that the operating system had not written before a power loss. */
  losePower(nowUs: number): readonly Chunk[] {
    return nowUs < this.writtenBackAtUs ? this.truncateAfter(this.unwrittenFrom - 1) : [];
  }

  /** Deletes all chunks after the chunk `id` and returns them. */
  private truncateAfter(id: number): readonly Chunk[] {
    const gone: Chunk[] = [];
    const kept: StreamSegment[] = [];
    for (const segment of this.segments) {
      const segmentKept = new StreamSegment();
      for (const chunk of segment.chunks) {
        if (chunk.id > id) gone.push(chunk);
        else segmentKept.add(chunk);
      }
      if (segmentKept.chunks.length > 0) kept.push(segmentKept);
    }
    if (gone.length === 0) return gone;
    this.segments = kept.length > 0 ? kept : [new StreamSegment()];
    this.nextOffset = gone[0]!.id;
    this.onChanged(0);
    return gone;
  }

  private clear(nextOffset: number): readonly Chunk[] {
    const gone = [...this.chunks()];
    this.segments = [new StreamSegment()];
    this.nextOffset = nextOffset;
    this.onChanged(0);
    return gone;
  }
}

/** The last element for which `holds` is true, by binary search. `holds` must be true for all elements before it. */
function findLastWhere<T>(list: readonly T[], holds: (element: T) => boolean): T | undefined {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(list[middle]!)) low = middle + 1;
    else high = middle;
  }
  return list[low - 1];
}

/** Number of segments to delete, the oldest first. Size and age are checked separately. */
function countExpired(segments: readonly StreamSegment[], retention: StreamRetention, nowUs: number): number {
  return Math.max(
    countOverSize(segments, retention.maxBytes),
    countOverAge(segments, retention.maxAgeUs, nowUs),
  );
}

/**
 * Segments beyond the size limit: from the youngest, the first segment that exceeds the limit, and all older segments.
 */
function countOverSize(segments: readonly StreamSegment[], maxBytes: number | null): number {
  if (maxBytes === null) return 0;
  let left = maxBytes - segments.at(-1)!.bytes;
  for (let at = segments.length - 2; at >= 0; at -= 1) {
    const { bytes } = segments[at]!;
    if (bytes > left) return at + 1;
    left -= bytes;
  }
  return 0;
}

/** Number of segments to delete because their last chunk is too old. */
function countOverAge(segments: readonly StreamSegment[], maxAgeUs: number | null, nowUs: number): number {
  if (maxAgeUs === null) return 0;
  const older = segments.slice(0, -1);
  const first = older.findIndex(({ chunks }) => chunks.at(-1)!.timeUs >= nowUs - maxAgeUs);
  return first === -1 ? older.length : first;
}
