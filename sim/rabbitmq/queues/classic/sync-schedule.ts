/**
 * Times at which a replica's process syncs its index to disk.
 * - A publisher waits: when the mailbox is empty, at the latest one interval after the wait began (BRK-22: 200 ms at a
 * leader, 25 ms at a mirror).
 * - No publisher waits: after 200 ms without a message (BRK-23).
 * - The journal is full: at once.
 *
 * The process is blocked during the fsync, as the real process is in its file call. So confirms come in batches, one
 * for each sync.
 *
 * The owner calls `afterMessage` when it has handled a message, calls `onIdle` from its behaviour's `onIdle`, and
 * passes `sync_timeout` messages (priority 6) to `onTimeout`.
 */
import { Priority, type EventHandle } from '../../../kernel/virtual-clock.ts';
import type { BackingQueue } from './backing-queue.ts';
import type { QueueProcess } from './queue-process.ts';
import type { SyncReason } from './leader-messages.ts';

export const LEADER_SYNC_INTERVAL_US = 200_000;
export const MIRROR_SYNC_INTERVAL_US = 25_000;
const IDLE_FLUSH_US = 200_000;
const NOBODY_WAITS = -1;

/** The timer for one reason to sync. `handle` is 0 while the timer does not run. */
interface SyncTimer {
  readonly reason: SyncReason;
  handle: EventHandle;
}

export class SyncSchedule {
  private readonly confirmsTimer: SyncTimer = { reason: 'confirms', handle: 0 };
  private readonly idleTimer: SyncTimer = { reason: 'idle', handle: 0 };
  private lastMessageUs = 0;
  private confirmsWaitSinceUs = NOBODY_WAITS;
  /** True while the process handles its own timeout, which does not end a silence. */
  private handlesTimeout = false;
  private syncing = false;
  // The two functions are made once and not for every flush, because nearly every message causes a flush.
  private readonly flushed = (): void => this.process.deliverUrgent(this.resume);
  private readonly resume = (): void => {
    this.process.resume();
    this.syncing = false;
    this.synced();
  };

  /** `synced` is called in the process after each sync. The owner can then drain confirms. */
  constructor(
    private readonly process: QueueProcess,
    private readonly intervalUs: number,
    private readonly backingQueue: () => BackingQueue,
    private readonly synced: () => void,
  ) {}

  /**
   * Checks after each message whether a sync is needed. A publisher that has just begun to wait needs no timer yet:
   * either the mailbox is empty and the sync starts at the end of this turn, or the next message calls this method
   * again. Running timers are not cancelled but check the need when they fire, which is cheaper.
   */
  afterMessage(): void {
    if (this.handlesTimeout) this.handlesTimeout = false;
    else this.lastMessageUs = this.nowUs;
    switch (this.backingQueue().syncNeed) {
      case 'none':
        this.confirmsWaitSinceUs = NOBODY_WAITS;
        return;
      case 'full':
        return this.sync();
      case 'confirms':
        if (this.confirmsWaitSinceUs === NOBODY_WAITS) this.confirmsWaitSinceUs = this.nowUs;
        else this.watch(this.confirmsTimer);
        return;
      case 'idle':
        this.confirmsWaitSinceUs = NOBODY_WAITS;
        this.watch(this.idleTimer);
    }
  }

  /** Does the work of `afterMessage` for a promoted mirror, and starts the timer: the turn may not be at its end. */
  takeOver(): void {
    this.afterMessage();
    if (this.confirmsWaitSinceUs !== NOBODY_WAITS) this.watch(this.confirmsTimer);
  }

  /** Syncs if a publisher waits, because the mailbox is empty. */
  onIdle(): void {
    if (this.backingQueue().syncNeed === 'confirms') this.sync();
  }

  /** Syncs when the time is up, unless the need has changed while the timeout waited in the mailbox. */
  onTimeout(reason: SyncReason): void {
    this.handlesTimeout = true;
    const leftUs = this.leftUs(reason);
    if (leftUs === undefined) return;
    if (leftUs > 0) return this.watch(reason === 'idle' ? this.idleTimer : this.confirmsTimer);
    if (reason === 'idle') this.process.vm.markRule(this.backingQueue().storage.losing);
    this.sync();
  }

  /** Sends the process a `sync_timeout` when the time is up, if a sync is still needed then. */
  private watch(timer: SyncTimer): void {
    if (timer.handle !== 0) return;
    const { reason } = timer;
    const delayUs = Math.max(0, this.leftUs(reason) ?? 0);
    timer.handle = this.process.vm.simulation.after(delayUs, Priority.timer, () => {
      timer.handle = 0;
      const leftUs = this.leftUs(reason);
      if (leftUs === undefined) return;
      if (leftUs > 0) this.watch(timer);
      else this.process.deliver({ type: 'sync_timeout', reason });
    });
  }

  /** Time that the sync may still wait; undefined if no sync is needed. */
  private leftUs(reason: SyncReason): number | undefined {
    if (reason === 'idle') {
      if (this.backingQueue().syncNeed !== 'idle') return undefined;
      return this.lastMessageUs + IDLE_FLUSH_US - this.nowUs;
    }
    if (this.confirmsWaitSinceUs === NOBODY_WAITS) return undefined;
    return this.confirmsWaitSinceUs + this.intervalUs - this.nowUs;
  }

  /** Cancels the timers, because the owner ends or changes its behaviour. */
  stop(): void {
    for (const timer of [this.confirmsTimer, this.idleTimer]) {
      this.process.cancelTimer(timer.handle);
      timer.handle = 0;
    }
  }

  private get nowUs(): number {
    return this.process.nowUs;
  }

  private sync(): void {
    // A process that waits for something else syncs after that wait.
    if (this.syncing || this.process.isSuspended) return;
    this.confirmsWaitSinceUs = NOBODY_WAITS;
    this.syncing = true;
    this.process.vm.markRule(this.backingQueue().storage.writing);
    this.process.suspend();
    this.backingQueue().sync(this.flushed);
  }
}
