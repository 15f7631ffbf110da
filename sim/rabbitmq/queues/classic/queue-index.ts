/**
 * The file of a classic queue on its node's disk: flushed publishes without those whose acknowledgement was flushed
 * too. After a clean stop the file also has the next sequence number and the delivered watermark (BRK-23, BRK-26).
 * Index segments and the shared message store are merged into one file with one cursor (OVR-5), so a body is never
 * missing from a store (BRK-20).
 */
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { Disk, SizedFile } from '../../../world/erlang/disk.ts';
import { computeWriteBackUs } from '../../../world/erlang/write-back.ts';
import type { ClassicSpace } from './classic-space.ts';
import { MessageLog } from './message-log.ts';

const DIRECTORY = 'classic/';
/** Entries in a segment of the real index. After a crash, numbering goes on at the next segment boundary. */
const INDEX_SEGMENT_ENTRIES = 2048;
/** Time without changes after which storage version 1 has moved its journal to the segments, at the latest. */
const REST_US = 10_000_000;

/** The role of a replica of a classic queue. */
export type ReplicaRole = 'leader' | 'mirror';

export interface RecoveryTerms {
  readonly nextSequence: number;
  readonly watermark: number;
  /** The failed deliveries of messages that have any, if the storage counts them (BRK-68); absent after a crash. */
  readonly failures?: ReadonlyMap<number, number>;
  /** Transient messages that were paged out, and are still in the index (BRK-75). */
  readonly pagedOut?: ReadonlySet<number>;
}

/** The file of a queue, with an index for each priority (BRK-51). */
class QueueFile implements SizedFile {
  readonly indexes: QueueIndex[] = [];
  /** The replica that left the file: the number of its record `replica_ended`, its role, and the time of its end. */
  replicaEnded = NO_RECORD;
  leftAs: ReplicaRole = 'mirror';
  leftAtUs = 0;

  static of(disk: Disk, queue: string): QueueFile | undefined {
    return disk.read<QueueFile>(DIRECTORY + queue);
  }

  messages(): BasicMessage[] {
    return this.indexes.flatMap((index) => [...index.messages()]);
  }

  onRemoved(): void {
    for (const index of this.indexes) index.space?.erase();
  }
}

export class QueueIndex {
  entries = new MessageLog();
  /** The bytes of the replica that uses this index, or that has left it. */
  space: ClassicSpace | undefined;
  /** Writes that have not reached the disk, used if writes do not wait for the disk. */
  readonly cache = new PageCache();
  /** Expiry times by sequence number. Most entries never expire. */
  readonly expiries = new Map<number, number>();
  private terms: RecoveryTerms | undefined;
  /** Time of the latest change, and the first message that was added after the latest rest of the queue (U-41). */
  private changedUs = 0;
  private journalFrom = 0;

  /** Creates the index of a new queue, or of one priority of it. An old index is erased. */
  static create(disk: Disk, queue: string, band = 0): QueueIndex {
    const file = QueueFile.of(disk, queue) ?? new QueueFile();
    const index = new QueueIndex();
    file.indexes[band] = index;
    disk.write(DIRECTORY + queue, file);
    return index;
  }

  /** Opens the index as it is, or creates an empty one. */
  static open(disk: Disk, queue: string, band = 0): QueueIndex {
    return QueueFile.of(disk, queue)?.indexes[band] ?? QueueIndex.create(disk, queue, band);
  }

  /** True if the queue's file still has this index. A new replica on the same node replaces the file. */
  static isOn(disk: Disk, queue: string, index: QueueIndex): boolean {
    return QueueFile.of(disk, queue)?.indexes.includes(index) === true;
  }

  /** All messages of the queue on this disk; undefined if the disk has no file of the queue. */
  static content(disk: Disk, queue: string): BasicMessage[] | undefined {
    return QueueFile.of(disk, queue)?.messages();
  }

  /** Notes in the queue's file that its replica has ended. `ended` is the record of that end. */
  static leave(disk: Disk, queue: string, role: ReplicaRole, ended: RecordNumber, nowUs: number): void {
    const file = QueueFile.of(disk, queue);
    if (file === undefined) return;
    file.leftAs = role;
    file.replicaEnded = ended;
    file.leftAtUs = nowUs;
  }

  /** Removes and returns the messages that only the journal of storage version 1 has (U-41). */
  static loseJournal(disk: Disk, queue: string): readonly BasicMessage[] {
    const file = QueueFile.of(disk, queue);
    return file?.indexes.flatMap((index) => index.loseJournal(file.leftAtUs)) ?? [];
  }

  /**
   * The number of the record `replica_ended` of the replica that left the queue's file; `NO_RECORD` if there is none.
   */
  static replicaEnded(disk: Disk, queue: string): RecordNumber {
    return QueueFile.of(disk, queue)?.replicaEnded ?? NO_RECORD;
  }

  /** The role that this replica had. */
  static leftAs(disk: Disk, queue: string): ReplicaRole {
    return QueueFile.of(disk, queue)?.leftAs ?? 'mirror';
  }

  static remove(disk: Disk, queue: string): void {
    disk.remove(DIRECTORY + queue);
  }

  /** True if a queue on this disk has ever left a write to the operating system. */
  static usesPageCache(disk: Disk): boolean {
    return QueueIndex.queues(disk).some((queue) =>
      QueueFile.of(disk, queue)!.indexes.some(({ cache }) => cache.isUsed),
    );
  }

  /** Queues that have a file on this disk. */
  static queues(disk: Disk): string[] {
    return disk.list(DIRECTORY).map((path) => path.slice(DIRECTORY.length));
  }

  append(nowUs: number, sequence: number, message: BasicMessage, expiresAtUs: number): void {
    if (nowUs - this.changedUs >= REST_US) this.journalFrom = sequence;
    this.changedUs = nowUs;
    this.entries.append(sequence, message, 0);
    if (expiresAtUs !== 0) this.expiries.set(sequence, expiresAtUs);
  }

  remove(sequence: number): void {
    this.entries.remove(sequence);
    if (this.expiries.size > 0) this.expiries.delete(sequence);
  }

  private loseJournal(endedUs: number): readonly BasicMessage[] {
    if (endedUs - this.changedUs >= REST_US) return [];
    const lost = [...this.entries.sequences()].filter((sequence) => sequence >= this.journalFrom);
    return lost.map((sequence) => {
      const message = this.entries.message(sequence)!;
      this.remove(sequence);
      return message;
    });
  }

  /**
   * Resets the file to the state that had reached the disk before a power loss. Returns the sequence numbers of the
   * messages that were added since.
   */
  losePower(nowUs: number): readonly number[] {
    if (this.cache.pending(nowUs).length === 0) return [];
    const content = new Map<number, BasicMessage>();
    for (const sequence of this.entries.sequences()) content.set(sequence, this.entries.message(sequence)!);
    const lost: number[] = [];
    for (const { sequence, message, isNew, expiresAtUs } of this.cache.pending(nowUs).toReversed()) {
      if (expiresAtUs !== undefined) this.expiries.set(sequence, expiresAtUs);
      if (!isNew) content.set(sequence, message);
      else if (content.delete(sequence)) lost.push(sequence);
    }
    this.entries = new MessageLog();
    for (const [sequence, message] of [...content].toSorted(([a], [b]) => a - b))
      this.entries.append(sequence, message, 0);
    return lost;
  }

  *messages(): IterableIterator<BasicMessage> {
    for (const sequence of this.entries.sequences()) yield this.entries.message(sequence)!;
  }

  close(terms: RecoveryTerms): void {
    this.terms = terms;
  }

  /**
   * The state with which a recovered queue goes on. After a clean stop: the stored state. After a crash the deliveries
   * are unknown: the watermark is set above all messages left, so that all of them count as delivered. The stored state
   * is removed by reading it.
   */
  takeTerms(): RecoveryTerms {
    const { terms } = this;
    this.terms = undefined;
    if (terms !== undefined) return terms;
    let last = -1;
    for (const sequence of this.entries.sequences()) last = sequence;
    const nextSequence = Math.ceil((last + 1) / INDEX_SEGMENT_ENTRIES) * INDEX_SEGMENT_ENTRIES;
    return { nextSequence, watermark: nextSequence };
  }
}

interface IndexChange {
  readonly sequence: number;
  readonly message: BasicMessage;
  readonly isNew: boolean;
  /** The expiry of a removed message, which comes back with it. */
  readonly expiresAtUs?: number | undefined;
}

/** Changes to a queue's file that the operating system has and the disk does not have yet. A power loss undoes them. */
class PageCache {
  private changes: IndexChange[] = [];
  private passedOnUs = 0;

  get isUsed(): boolean {
    return this.passedOnUs > 0;
  }

  added(nowUs: number, sequence: number, message: BasicMessage): void {
    this.note(nowUs, { sequence, message, isNew: true });
  }

  removed(nowUs: number, sequence: number, message: BasicMessage, expiresAtUs: number | undefined): void {
    this.note(nowUs, { sequence, message, isNew: false, expiresAtUs });
  }

  /** Changes that have not reached the disk, in order. */
  pending(nowUs: number): readonly IndexChange[] {
    if (nowUs >= this.passedOnUs) this.changes = [];
    return this.changes;
  }

  private note(nowUs: number, change: IndexChange): void {
    if (this.pending(nowUs).length === 0) this.passedOnUs = computeWriteBackUs(nowUs);
    this.changes.push(change);
  }
}
