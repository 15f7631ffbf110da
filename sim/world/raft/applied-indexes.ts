/**
 * How much of the members' applied indexes would survive the death of their node (`ra_log_meta`, QQ-47). All members on
 * a node store them in one DETS table, which caches its writes. Its timers are worked out when somebody asks.
 */
import type { Vm } from '../erlang/vm.ts';
import { computeWriteBackUs } from '../erlang/write-back.ts';
import type { RaftLog } from './raft-log.ts';

/** DETS writes its cache after 3 s, or at 14,000 bytes. An update has about 85, depending on the names in it. */
const CACHE_DELAY_US = 3_000_000;
const CACHE_UPDATES = 165;
/** DETS syncs its file after one such interval without an update. */
const AUTO_SAVE_US = 5_000_000;

export class AppliedIndexes {
  /** For logs with a newer index: the one that the operating system has, and the one that is on disk. */
  private readonly written = new Map<RaftLog, number>();
  private readonly synced = new Map<RaftLog, number>();
  private cachedUpdates = 0;
  private cachedSinceUs = 0;
  private unsyncedSinceUs = 0;
  private updatedUs = 0;

  constructor(private readonly vm: Vm) {}

  /** Notes that a member has applied entries after `formerIndex`. */
  update(log: RaftLog, formerIndex: number): void {
    const { nowUs } = this.vm.simulation;
    this.catchUp(nowUs);
    if (this.written.size === 0) this.cachedSinceUs = nowUs;
    if (this.synced.size === 0) this.unsyncedSinceUs = nowUs;
    this.cachedUpdates += 1;
    this.updatedUs = nowUs;
    if (this.written.has(log)) return;
    this.written.set(log, formerIndex);
    if (!this.synced.has(log)) this.synced.set(log, formerIndex);
  }

  /** A vote or a new term of any member syncs the whole table. */
  sync(): void {
    this.writeCache();
    this.synced.clear();
  }

  /** The index that the next start will read, now that the VM has died. Undefined: the latest one. */
  findSurviving(log: RaftLog): number | undefined {
    this.catchUp(this.vm.simulation.nowUs);
    return (this.vm.machine.powered ? this.written : this.synced).get(log);
  }

  private catchUp(nowUs: number): void {
    const { unsyncedSinceUs: sinceUs, updatedUs } = this;
    const busyIntervals = Math.floor((updatedUs - sinceUs) / AUTO_SAVE_US) + 1;
    const autoSaveUs = sinceUs + (busyIntervals + 1) * AUTO_SAVE_US;
    if (nowUs >= Math.min(autoSaveUs, computeWriteBackUs(sinceUs))) {
      this.synced.clear();
      this.unsyncedSinceUs = this.cachedSinceUs;
      if (!this.isCacheDue(nowUs)) for (const [log, index] of this.written) this.synced.set(log, index);
    }
    if (this.isCacheDue(nowUs)) this.writeCache();
  }

  private isCacheDue(nowUs: number): boolean {
    return this.cachedUpdates >= CACHE_UPDATES || nowUs >= this.cachedSinceUs + CACHE_DELAY_US;
  }

  private writeCache(): void {
    this.written.clear();
    this.cachedUpdates = 0;
  }
}
