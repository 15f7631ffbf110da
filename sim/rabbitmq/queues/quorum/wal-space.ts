/**
 * The bytes of the write-ahead log that all quorum queues of a node share (`ra_log_wal`, `ra_log_segment_writer`). The
 * open WAL is on disk and, as tables, in memory. When it is full, it is copied to the members' segments while the next
 * one fills, so a backlog makes a saw-tooth.
 */
import type { AccountPart, HostResources } from '../../../world/erlang/resources.ts';
import type { UsageReason, UsageLine } from '../../../world/erlang/usage.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import type { RaftLog } from '../../../world/raft/raft-log.ts';
import type { Resource } from '../../../world/records/resources.ts';
import { type LogMark, LogSpace, type SharedLog } from './log-space.ts';
import { SECOND_US } from '../../../time.ts';

/** `min_wal_roll_over_interval` (MEM-7). */
const ROLL_OVER_INTERVAL_US = 20 * SECOND_US;
/** The measured speed of the copy. It was at least twice the speed at which the same machine filled the WAL. */
const COPY_BYTES_PER_S = 60_000_000;
const COPY_MESSAGES_PER_S = 15_000;
const COPY_SPEED_UP = 2;
/** What a copy leaves resident for each message, and at most (MEM-3). */
const RESIDUE_ENTRY_BYTES = 1_200;
const RESIDUE_MAX_BYTES = 50_000_000;
/** The memory of a boot, in sizes of the WAL that it finds (MEM-11). */
export const RECOVERY_FACTOR = 2;
const EMPTY_MEMBER_BYTES = 80_000;
/** Bounds the work for a tiny WAL. */
const ROLL_OVERS_PER_REFRESH_MAX = 16;
/** Number of recent messages in which a fanout is recognised; a power of two. */
const RECENT_SERIALS = 2_048;

/** A closed WAL that waits for its copy, or is being copied. */
interface ClosedWal {
  readonly fileBytes: number;
  readonly marks: readonly (readonly [LogSpace, LogMark])[];
  /** What the copy writes to segments. */
  readonly copyBytes: number;
  readonly copyMessages: number;
  readonly copyUs: number;
  leftUs: number;
}

export class WalSpace implements AccountPart, SharedLog {
  tableBytes = 0;
  private node = '';
  private readonly logs = new Map<RaftLog, LogSpace>();
  private changedLogs: LogSpace[] = [];
  private serials: Float64Array | undefined;
  /** The open WAL, and the members that have written to it. */
  private fileBytes = 0;
  private entries = 0;
  private openUs = 0;
  private readonly writers = new Set<LogSpace>();
  /** The size at which the open WAL is full; 0 until the first write after a boot. */
  private fullBytes = 0;
  private closed: ClosedWal[] = [];
  private forcedUs = -Infinity;
  private isRunning = true;
  private isRecovering = false;
  private readonly tables: UsageLine;
  private readonly files: UsageLine;
  private readonly residue: UsageLine;
  private readonly members: UsageLine;

  constructor(readonly account: HostResources) {
    const { memory, disk } = account.usage;
    this.tables = memory.line({ kind: 'wal' }, () => this.reason('memory'));
    this.files = disk.line({ kind: 'wal' }, () => this.reason('disk'));
    this.residue = memory.line({ kind: 'allocator' }, () => ({ retained: 'wal_copy' }));
    this.members = memory.line({ kind: 'runtime' });
  }

  /** The bytes of a member that starts on this log; undefined if nobody counts them. */
  static open({ resources, node }: Vm, log: RaftLog, queue: string): LogSpace | undefined {
    if (resources === undefined) return undefined;
    const wal = resources.part(WalSpace);
    wal.node = node;
    const space = wal.logs.get(log) ?? new LogSpace(wal, queue);
    wal.logs.set(log, space);
    resources.replicaStarted(queue, space);
    const onRemoved = (): void => {
      wal.logs.delete(log);
      resources.replicaEnded(queue, space);
      space.erase();
    };
    log.onRemoved = onRemoved;
    return space;
  }

  hasSeen(serial: number): boolean {
    const serials = (this.serials ??= new Float64Array(RECENT_SERIALS));
    const slot = serial & (RECENT_SERIALS - 1);
    if (serials[slot] === serial) return true;
    serials[slot] = serial;
    return false;
  }

  changed(log: LogSpace): void {
    log.isChanged = true;
    this.changedLogs.push(log);
  }

  refresh(elapsedUs: number): void {
    if (!this.isRunning) return;
    const logs = this.changedLogs;
    if (logs.length > 0) this.changedLogs = [];
    let bytes = 0;
    let entries = 0;
    for (const log of logs) {
      log.isChanged = false;
      log.truncate();
      const recent = log.takeRecent();
      bytes += recent.diskBytes;
      entries += recent.entries;
    }
    this.write(logs, bytes, entries, elapsedUs);
    for (const log of logs) if (log.release()) this.changed(log);
    this.report();
  }

  /** Writes at an even pace, and stops wherever the WAL is full or a copy ends. */
  private write(logs: readonly LogSpace[], bytes: number, entries: number, elapsedUs: number): void {
    const { account } = this;
    if (bytes > 0 && this.fullBytes === 0) this.fullBytes = this.firstSizeBytes();
    const fullBytes = (): number => Math.max(this.fullBytes, bytes / ROLL_OVERS_PER_REFRESH_MAX);
    const fullEntries = Math.max(account.settings.walMaxEntries, entries / ROLL_OVERS_PER_REFRESH_MAX);
    let isStuck = false;
    for (let left = 1; left > 0;) {
      const copy = isStuck ? undefined : this.closed[0];
      const untilFull =
        bytes === 0
          ? Infinity
          : Math.max(
              0,
              Math.min((fullBytes() - this.fileBytes) / bytes, (fullEntries - this.entries) / entries),
            );
      const untilCopied = copy === undefined ? Infinity : copy.leftUs / Math.max(elapsedUs, 1);
      const share = Math.min(left, untilFull, untilCopied);
      left -= share;
      for (const log of logs) {
        if (log.recent.diskBytes === 0) continue;
        log.write(log.recent, share);
        this.writers.add(log);
      }
      this.fileBytes += share * bytes;
      this.entries += share * entries;
      this.openUs += share * elapsedUs;
      if (copy !== undefined) copy.leftUs = share === untilCopied ? 0 : copy.leftUs - share * elapsedUs;
      if (share === untilCopied) isStuck = !this.finishCopy();
      if (share === untilFull) this.rollOver();
    }
  }

  /** Between half and all of the maximum (MEM-5). */
  private firstSizeBytes(): number {
    const { simulation, settings } = this.account;
    const maxBytes = settings.sizes.wal_max_size_bytes;
    const permille = simulation.random.stream(`first_wal/${this.node}`).uniformUs(500, 1_000);
    return (maxBytes * permille) / 1_000;
  }

  private rollOver(): void {
    const marks = [...this.writers].map((log) => [log, log.mark] as const);
    let copyBytes = 0;
    let copyMessages = 0;
    for (const [log, mark] of marks) {
      const { diskBytes, messages } = log.toCopy(mark);
      copyBytes += Math.max(0, diskBytes);
      copyMessages += Math.max(0, messages);
    }
    // Earlier WALs that still wait will copy their own part.
    for (const earlier of this.closed) copyBytes -= earlier.copyBytes;
    copyBytes = Math.min(Math.max(0, copyBytes), this.fileBytes);
    const measuredUs = SECOND_US * Math.max(copyBytes / COPY_BYTES_PER_S, copyMessages / COPY_MESSAGES_PER_S);
    const copyUs = Math.min(measuredUs, this.openUs / COPY_SPEED_UP);
    this.closed.push({ fileBytes: this.fileBytes, marks, copyBytes, copyMessages, copyUs, leftUs: copyUs });
    this.fileBytes = this.entries = this.openUs = 0;
    this.writers.clear();
    this.fullBytes = this.account.settings.sizes.wal_max_size_bytes;
    this.residue.set(0);
  }

  /** Ends the oldest copy, at the peak of memory and disk. Returns false if it does not fit on the volume. */
  private finishCopy(): boolean {
    const { account } = this;
    this.report();
    account.sample();
    if (account.roomBytes('disk') < 0) return false;
    const { marks, copyBytes, copyMessages } = this.closed.shift()!;
    for (const [log, mark] of marks) log.copiedUpTo(mark);
    const { residueShare } = account.settings.footprint;
    this.residue.set(
      residueShare * copyBytes + Math.min(RESIDUE_MAX_BYTES, RESIDUE_ENTRY_BYTES * copyMessages),
    );
    return true;
  }

  private get walBytes(): number {
    let bytes = this.fileBytes;
    for (const { fileBytes } of this.closed) bytes += fileBytes;
    return bytes;
  }

  private report(): void {
    const { account, isRunning, walBytes } = this;
    const [copy] = this.closed;
    const share = copy === undefined || !isRunning ? 0 : 1 - copy.leftUs / Math.max(copy.copyUs, 1);
    this.files.set(walBytes + share * (copy?.copyBytes ?? 0));
    const tableBytes = this.isRecovering ? RECOVERY_FACTOR * walBytes : this.tableBytes;
    this.tables.set(isRunning ? tableBytes : 0);
    this.members.set(isRunning ? this.logs.size * EMPTY_MEMBER_BYTES : 0);
    account.walPeakBytes = Math.max(account.walPeakBytes, walBytes);
  }

  private reason(resource: Resource): UsageReason {
    const isMemory = resource === 'memory';
    const logs = [...this.logs.values()];
    const measureLog = (log: LogSpace): number => (isMemory ? log.tableBytes : log.bytesInWal);
    const largest = logs.toSorted((a, b) => measureLog(b) - measureLog(a))[0];
    const queue = largest?.queue;
    if (this.isRecovering) return { retained: 'wal_recovery', queue };
    if (this.closed.length > 0) return { retained: 'wal_copy', queue };
    if (isMemory && !this.mayForceRollOver) return { retained: 'roll_over_skipped', queue };
    return { retained: 'wal_not_full', queue };
  }

  private get mayForceRollOver(): boolean {
    return this.account.simulation.nowUs - this.forcedUs > ROLL_OVER_INTERVAL_US;
  }

  /** Only the beginning of an alarm counts, and nothing tries again later (MEM-7). */
  memoryAlarmRaised(): void {
    if (!this.mayForceRollOver) return;
    this.forcedUs = this.account.simulation.nowUs;
    this.rollOver();
  }

  stopped(): void {
    this.isRunning = false;
    for (const log of this.logs.values()) {
      this.account.replicaEnded(log.queue, log);
      log.stopped();
    }
    this.residue.set(0);
    this.report();
  }

  /** Reads the WAL and copies it to segments (MEM-11). If the node dies of that, the next boot finds the same WAL. */
  boot(): void {
    const { account } = this;
    this.isRunning = this.isRecovering = true;
    this.forcedUs = -Infinity;
    for (const log of this.logs.values()) log.report();
    if (this.fileBytes > 0) this.rollOver();
    for (const wal of this.closed) wal.leftUs = 0;
    this.report();
    account.sample();
    const isKilled = account.settings.isKilledOnOom && account.roomBytes('memory') < 0;
    if (!isKilled) while (this.closed.length > 0 && this.finishCopy());
    this.isRecovering = false;
    this.fullBytes = 0;
    if (this.closed.length > 0) this.stopped();
    else this.residue.set(0);
  }

  wiped(): void {
    this.closed = [];
    this.writers.clear();
    this.fileBytes = this.entries = 0;
    this.report();
  }
}
