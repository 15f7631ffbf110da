/**
 * The log of a member, on its disk and in its process: the entries after the snapshot, the term, the vote and the last
 * applied index. Entries up to `lastWritten` are synced; the others are lost if the VM dies. Segments, checksums and
 * the latency of files are left out. Overwritten entries are overwritten on disk at once. That loses only entries that
 * no leader counts on.
 */
import type { Disk, SizedFile } from '../erlang/disk.ts';
import type { Learner, LogEntry } from './raft-messages.ts';
import type { MemberSpec } from './member-supervisor.ts';

export interface RaftSnapshot {
  readonly index: number;
  readonly term: number;
  readonly members: readonly string[];
  readonly learners?: readonly Learner[];
  /** The state of the machine. It is never changed. */
  readonly state: unknown;
}

const PREFIX = 'raft/';
const NO_ENTRIES: readonly LogEntry[] = [];

export class RaftLog implements SizedFile {
  term = 0;
  votedFor: string | null = null;
  /** Index of the last applied entry. A restart replays the log up to here without effects. */
  appliedIndex = 0;
  /** Set if a crash left an older applied index on disk. The effects of the entries after it can happen again. */
  savedIndex: number | undefined;
  snapshot: RaftSnapshot | null = null;
  /** True after uncommitted entries were applied and replaced. The next process replays the log and corrects that. */
  hasDiverged = false;
  /** Set by a state machine that counts the bytes of the log. */
  onRemoved: () => void = () => {};
  private written = 0;
  private entries: LogEntry[] = [];
  /** Index of the first element of `entries`. */
  private first = 1;

  constructor(
    readonly cluster: number,
    readonly initialMembers: readonly string[],
    /** Configuration with which the machine starts. */
    readonly initialConfig: unknown = null,
  ) {}

  /** The log on the disk under this group's name. It may belong to an earlier group of that name. */
  static find(disk: Disk, group: string): RaftLog | undefined {
    return disk.read<RaftLog>(`${PREFIX}${group}`);
  }

  static create(disk: Disk, { group, cluster, members, config }: MemberSpec): RaftLog {
    const log = new RaftLog(cluster, members, config);
    disk.write(`${PREFIX}${group}`, log);
    return log;
  }

  static remove(disk: Disk, group: string): void {
    disk.remove(`${PREFIX}${group}`);
  }

  /** Names of all groups with this prefix that have a log on the disk. */
  static groups(disk: Disk, prefix: string): string[] {
    return disk.list(`${PREFIX}${prefix}`).map((path) => path.slice(PREFIX.length));
  }

  get nextIndex(): number {
    return this.first + this.entries.length;
  }

  get lastIndex(): number {
    return this.nextIndex - 1;
  }

  get lastTerm(): number {
    return this.termAt(this.lastIndex) ?? 0;
  }

  /** Index of the last synced entry. All entries before it are synced too. */
  get lastWritten(): number {
    return Math.min(this.written, this.lastIndex);
  }

  /** True if the log has never had an entry, because its group is being created. */
  get isNew(): boolean {
    return this.nextIndex === 1;
  }

  entry(index: number): LogEntry | undefined {
    return this.entries[index - this.first];
  }

  /** The term of an entry, or of the snapshot that ends at `index`. Index 0 is before the first entry. */
  termAt(index: number): number | undefined {
    if (index === 0) return 0;
    if (index === this.snapshot?.index) return this.snapshot.term;
    return this.entries[index - this.first]?.term;
  }

  /** Returns up to `count` entries, beginning at `index`. */
  take(index: number, count: number): readonly LogEntry[] {
    const from = index - this.first;
    if (from >= this.entries.length) return NO_ENTRIES;
    return this.entries.slice(from, from + count);
  }

  append(entry: LogEntry): void {
    this.entries.push(entry);
  }

  /** Removes all entries after `index`. */
  truncateAfter(index: number): void {
    this.entries.length = Math.max(0, index + 1 - this.first);
    this.written = Math.min(this.written, index);
  }

  /** Notes that all entries up to `index` are on disk, unless this entry was overwritten meanwhile. */
  noteWritten(index: number, term: number): void {
    if (this.termAt(index) === term && index > this.written) this.written = index;
  }

  /** Removes and returns the entries that were not on disk when the VM died. */
  loseUnwritten(): LogEntry[] {
    const lost = this.entries.slice(Math.max(0, this.written + 1 - this.first));
    this.truncateAfter(Math.max(this.written, this.first - 1));
    return lost;
  }

  /** Notes that all entries are on disk, after an orderly end. */
  flush(): void {
    this.written = this.lastIndex;
  }

  /** Stores a snapshot and removes the entries that it replaces. */
  keepSnapshot(snapshot: RaftSnapshot): void {
    this.entries.splice(0, snapshot.index + 1 - this.first);
    this.first = snapshot.index + 1;
    this.snapshot = snapshot;
    this.written = Math.max(this.written, snapshot.index);
  }

  /** Replaces the whole log by another member's snapshot. */
  install(snapshot: RaftSnapshot): void {
    this.entries = [];
    this.first = snapshot.index + 1;
    this.snapshot = snapshot;
    this.written = snapshot.index;
    this.appliedIndex = snapshot.index;
  }
}
