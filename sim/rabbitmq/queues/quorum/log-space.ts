/**
 * The bytes of one member of a quorum queue: its entries in the WAL's tables, its segments and its index. The log is
 * treated as a stream of bytes, with marks for its checkpoints, its snapshot and the part that has left the WAL. It is
 * independent of the simulated Raft log, which holds neither fast-forwarded messages nor a starting backlog.
 */
import type { Footprint } from '../../../catalog/versions/footprint.ts';
import { RingQueue } from '../../../kernel/ring-queue.ts';
import type { BulkReplica, HostResources, SizedMessage } from '../../../world/erlang/resources.ts';
import type { UsageReason, UsageLine } from '../../../world/erlang/usage.ts';
import type { FifoState } from './fifo-state.ts';
import { SHORT_LOG_ENTRIES } from './machine-effects.ts';

/** A real queue with so few messages is empty now and then, although evenly paced clients never leave it empty. */
const IN_FLIGHT_MAX = 4;
/** Before 4.0.8, a snapshot that deletes no segment is only taken after this many entries. */
const SNAPSHOT_ENTRIES = 8_192;
/** The largest network read, and the share of its unused part that bodies kept alive on average (MEM-12). */
const READ_BYTES = 131_072;
const READ_WASTE_SHARE = 0.6;

/** A place in the log, as the sums of everything before it; or the size of a part of the log. */
export interface LogMark {
  readonly messages: number;
  readonly entries: number;
  readonly diskBytes: number;
  readonly tableBytes: number;
}

const START: LogMark = { messages: 0, entries: 0, diskBytes: 0, tableBytes: 0 };

function advanceMark(mark: LogMark, part: LogMark, share: number): LogMark {
  return {
    messages: mark.messages + part.messages * share,
    entries: mark.entries + part.entries * share,
    diskBytes: mark.diskBytes + part.diskBytes * share,
    tableBytes: mark.tableBytes + part.tableBytes * share,
  };
}

function pickLater(a: LogMark, b: LogMark): LogMark {
  return a.diskBytes >= b.diskBytes ? a : b;
}

/** What the members of a node have in common. */
export interface SharedLog {
  readonly account: HostResources;
  /** The bytes of all members in the WAL's tables. */
  tableBytes: number;
  /** True if another member on this node has the same copy of the message's body. */
  hasSeen(serial: number): boolean;
  changed(log: LogSpace): void;
}

export class LogSpace implements BulkReplica {
  isChanged = false;
  /** The part of the log that was written since the last refresh. */
  recent = START;
  /** The entries that the WAL's tables hold. */
  tableBytes = 0;
  private end = START;
  /** Everything before this mark has left the WAL. */
  private copied = START;
  private snapshot = START;
  /** The WAL's tables before this mark were freed by a snapshot (MEM-8). */
  private freed = START;
  /** True if an old message holds back the tables, although the log is compacted around it. */
  private isTablePinned = false;
  private lastCheckpoint = START;
  private checkpointMessages = 0;
  private readonly checkpoints = new RingQueue<LogMark>();
  /** Where the oldest segment begins. */
  private segmentsFromBytes = 0;

  // Counted since the last refresh.
  private newMessages = 0;
  private newBodyBytes = 0;
  private newTableBytes = 0;
  private wasEmpty = false;
  private state: FifoState | null = null;
  private appliedIndex = 0;

  /** The number of messages that had arrived when the Raft log had each index. */
  private readonly arrivals = new RingQueue<{ readonly index: number; readonly messages: number }>();
  /** The number of messages that have arrived, of those still in the queue, and of those before the oldest of these. */
  private arrived = 0;
  private held = 0;
  private released = 0;
  private hasReleased = false;
  /** Messages of the queue that are outside its state, during a bulk period. */
  private away = 0;
  private isLocal = false;
  private runsEmpty = true;
  private isInBulk = false;
  private isErased = false;
  private readonly index: UsageLine;
  private readonly segments: UsageLine;

  constructor(
    private readonly shared: SharedLog,
    readonly queue: string,
  ) {
    const { memory, disk } = shared.account.usage;
    this.index = memory.line({ kind: 'queue', queue, queue_type: 'quorum' }, () => ({
      retained: 'no_consumers',
    }));
    this.segments = disk.line({ kind: 'segments', queue, queue_type: 'quorum' }, () => this.reason());
  }

  private get footprint(): Footprint {
    return this.shared.account.settings.footprint;
  }

  /** Why the log is as long as it is. */
  reason(): UsageReason {
    const waiting = this.held;
    const pinned = this.arrived - this.held - this.released;
    const consumed = this.released - this.snapshot.messages;
    if (pinned > waiting && pinned > consumed) return { retained: 'log_pinned' };
    if (consumed <= waiting) return { retained: 'no_consumers' };
    return { retained: 'awaiting_snapshot' };
  }

  get bytesInWal(): number {
    return this.end.diskBytes - this.copied.diskBytes;
  }

  // --- counting ----------------------------------------------------------------------------------------------

  /** `isLocal`: the message came straight from a channel on this node, so queues share its body (MEM-10). */
  enqueued(message: SizedMessage, isLocal: boolean): void {
    this.isLocal = isLocal;
    this.count(message, 1);
  }

  /** The member has applied a command for the first time. */
  applied(index: number, state: FifoState): void {
    this.appliedIndex = index;
    this.state = state;
    if (state.total <= IN_FLIGHT_MAX) this.wasEmpty = true;
    if (!this.isChanged) this.shared.changed(this);
  }

  /** The simulator has moved messages out of the queue's state, or back if the number is negative. */
  moved(messages: number, bodyBytes: number): void {
    if (this.isInBulk || this.away > 0) this.away = Math.max(0, this.away + messages);
    else if (messages < 0) this.store(-messages, bodyBytes);
  }

  /** The member's state was replaced by a snapshot of its leader, which brings the messages along. */
  installed(index: number, state: FifoState): void {
    const { messagesHeld, messagesReady, readyBytes } = state;
    this.write(this.takeRecent(), 1);
    this.arrivals.clear();
    this.checkpoints.clear();
    this.snapshot = this.lastCheckpoint = this.copied = this.end;
    this.segmentsFromBytes = this.end.diskBytes;
    this.released = this.arrived;
    this.held = this.away = 0;
    this.store(messagesHeld, messagesReady === 0 ? 0 : (readyBytes * messagesHeld) / messagesReady);
    this.applied(index, state);
  }

  /** Adds messages that are in segments already, with the checkpoints that their arrival would have left. */
  private store(messages: number, bodyBytes: number): void {
    const diskBytes = bodyBytes + messages * this.footprint.logEntryBytes;
    const all = { messages, entries: messages, diskBytes, tableBytes: 0 };
    for (let left = messages; left > 0;) {
      const count = Math.min(left, this.footprint.checkpoints.minMessages);
      left -= count;
      this.arrived += count;
      this.held += count;
      this.write(all, count / messages);
    }
    this.copied = this.end;
  }

  private count({ serial, bodyBytes }: SizedMessage, messages: number): void {
    const { shared, isLocal } = this;
    this.newMessages += messages;
    this.newBodyBytes += messages * bodyBytes;
    if (!isLocal) this.newTableBytes += messages * bodyBytes;
    else if (!shared.hasSeen(serial)) this.newTableBytes += messages * this.residentBytes(bodyBytes);
    shared.account.received(messages * bodyBytes);
  }

  private residentBytes(bodyBytes: number): number {
    if (!this.footprint.keepsNetworkReads || bodyBytes >= READ_BYTES) return bodyBytes;
    return (
      bodyBytes + READ_WASTE_SHARE * Math.min((bodyBytes * bodyBytes) / READ_BYTES, READ_BYTES - bodyBytes)
    );
  }

  beginBulk(): void {
    this.isInBulk = true;
  }

  add(first: SizedMessage, count: number): void {
    this.count(first, count);
    this.away += count;
    if (!this.isChanged) this.shared.changed(this);
  }

  remove(_first: SizedMessage, count: number): void {
    this.away -= count;
    if (!this.isChanged) this.shared.changed(this);
  }

  endBulk(): void {
    this.isInBulk = false;
  }

  // --- the log -----------------------------------------------------------------------------------------------

  /** Turns the counts since the last refresh into a part of the log. */
  takeRecent(): LogMark {
    const { footprint, state, newMessages: messages } = this;
    const held = state === null ? this.held : state.messagesHeld + this.away;
    const acks = Math.max(0, this.held + messages - held);
    this.recent = {
      messages,
      entries: messages + acks,
      diskBytes: this.newBodyBytes + messages * footprint.logEntryBytes + acks * footprint.logAckBytes,
      tableBytes: this.newTableBytes + messages * footprint.tableEntryBytes + acks * footprint.logAckBytes,
    };
    // The state of a queue in a bulk period is empty, whether or not exact traffic would ever let it run empty.
    if (!this.isInBulk && messages > 0) this.runsEmpty = this.wasEmpty;
    this.wasEmpty = false;
    this.newMessages = this.newBodyBytes = this.newTableBytes = 0;
    this.arrived += messages;
    this.held = held;
    return this.recent;
  }

  /** Appends a share of a part, and takes a checkpoint if one is due. */
  write(part: LogMark, share: number): void {
    const end = advanceMark(this.end, part, share);
    this.end = end;
    const { lastCheckpoint: last, held } = this;
    const { minMessages, maxMessages, bytes } = this.footprint.checkpoints;
    if (
      end.messages - last.messages >= Math.max(minMessages, this.checkpointMessages) ||
      end.diskBytes - last.diskBytes >= bytes * Math.max(1, this.checkpointMessages / maxMessages)
    ) {
      this.checkpoints.push(end);
      this.lastCheckpoint = end;
      this.checkpointMessages = Math.min(held, maxMessages);
    }
    this.reportTable();
  }

  /** Takes the snapshot that the last refresh has made possible. Call before `takeRecent`. */
  truncate(): void {
    if (!this.hasReleased) return;
    const { checkpoints, end, footprint } = this;
    const hasSegments = this.copied.diskBytes > this.segmentsFromBytes;
    const isEmpty = this.released >= this.arrived;
    const earlyEntries =
      end.entries > SHORT_LOG_ENTRIES ? (this.state?.version.earlySnapshotEntries ?? null) : null;
    const isDue =
      earlyEntries !== null ||
      footprint.snapshotsFreeTables ||
      hasSegments ||
      end.entries - this.snapshot.entries >= SNAPSHOT_ENTRIES;
    if (!isDue) return;
    while ((checkpoints.peek()?.messages ?? Infinity) <= this.released + 0.5)
      this.snapshot = checkpoints.shift()!;
    if (isEmpty) {
      if (end.entries - this.lastCheckpoint.entries >= (earlyEntries ?? footprint.checkpoints.entriesIfEmpty))
        this.snapshot = this.lastCheckpoint = end;
      this.checkpointMessages = 0;
    }
    if (footprint.snapshotsFreeTables && !this.isTablePinned) this.freed = this.snapshot;
    this.dropSegments();
    this.reportTable();
  }

  /** Finds the oldest message that the log must keep. Returns true if the next refresh may take a snapshot. */
  release(): boolean {
    const { arrivals, state, arrived, held, appliedIndex: index } = this;
    const before = this.released;
    const ranEmpty = this.runsEmpty && this.recent.messages > 0 && this.away === 0;
    let released = ranEmpty && held < this.recent.messages ? arrived : arrived - held;
    if (this.isInBulk && held === 0 && !this.runsEmpty) released -= 1;
    const oldestIndex = state?.smallestIndex;
    this.isTablePinned = false;
    if (oldestIndex === undefined) arrivals.clear();
    else {
      if (this.recent.messages > 0 && !this.isInBulk) arrivals.push({ index, messages: arrived });
      while ((arrivals.peek()?.index ?? Infinity) < oldestIndex) arrivals.shift();
      const oldest = arrivals.peek()?.messages ?? Infinity;
      if (state!.version.compactsLog) this.isTablePinned = oldest < released;
      else released = Math.min(released, oldest);
    }
    this.released = Math.max(before, released);
    this.report();
    this.hasReleased = this.released > before;
    return this.hasReleased;
  }

  /** Segments only go as a whole, from the old end (DSK-7). */
  private dropSegments(): void {
    const { snapshot, copied, end } = this;
    if (snapshot.diskBytes >= copied.diskBytes) this.segmentsFromBytes = copied.diskBytes;
    else if (snapshot.diskBytes > this.segmentsFromBytes) {
      const entryBytes = end.diskBytes / end.entries;
      const { segmentMaxEntries } = this.shared.account.settings;
      const segmentBytes = Math.min(segmentMaxEntries * entryBytes, this.footprint.segmentMaxBytes);
      const segments = Math.floor((snapshot.diskBytes - this.segmentsFromBytes) / segmentBytes);
      this.segmentsFromBytes += segments * segmentBytes;
    }
  }

  get mark(): LogMark {
    return this.end;
  }

  /** The part up to `mark` that a copy to segments has to write: entries before the snapshot are skipped. */
  toCopy(mark: LogMark): LogMark {
    return this.isErased ? START : advanceMark(mark, pickLater(this.copied, this.snapshot), -1);
  }

  /** The WAL up to `mark` was copied to segments. */
  copiedUpTo(mark: LogMark): void {
    if (this.snapshot.diskBytes >= this.copied.diskBytes)
      this.segmentsFromBytes = Math.min(mark.diskBytes, this.snapshot.diskBytes);
    this.copied = pickLater(this.copied, mark);
    this.dropSegments();
    this.reportTable();
    this.report();
  }

  private reportTable(): void {
    const from = pickLater(this.copied, this.freed);
    const bytes = this.isErased ? 0 : this.end.tableBytes - from.tableBytes;
    this.shared.tableBytes += bytes - this.tableBytes;
    this.tableBytes = bytes;
  }

  report(isRunning = true): void {
    const { footprint, held, isErased } = this;
    const segmentBytes = Math.max(0, this.copied.diskBytes - this.segmentsFromBytes);
    this.index.set(isRunning && !isErased ? held * footprint.indexEntryBytes : 0);
    this.segments.set(isErased ? 0 : segmentBytes + held * footprint.checkpointEntryBytes);
  }

  /** The member's process has ended with its application. */
  stopped(): void {
    this.state = null;
    this.report(false);
  }

  erase(): void {
    this.isErased = true;
    this.reportTable();
    this.stopped();
  }
}
