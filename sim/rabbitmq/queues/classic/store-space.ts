/**
 * The bytes that the classic queues of a node have in common: the message store, the heaps that growing queues leave
 * with the allocator, and paging (`rabbit_memory_monitor`).
 */
import type { AccountPart, HostResources } from '../../../world/erlang/resources.ts';
import type { UsageLine } from '../../../world/erlang/usage.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { ClassicSpace, type SharedStore } from './classic-space.ts';
import { Fanouts } from './fanouts.ts';
import { SECOND_US } from '../../../time.ts';

const EMPTY_QUEUE_BYTES = 60_000;
/** A file of the message store. The one that is being written stays, even if it holds only garbage (DSK-3). */
const STORE_FILE_BYTES = 16_777_216;
/** Queues report their rates this often, so paging begins this long after it is due (MEM-14). */
const PAGING_DELAY_US = 5 * SECOND_US;
/** The working memory of queues that page. */
const PAGING_BYTES = 60_000_000;
/** Freed heaps of the queue that grows most, for each of its first messages in memory and for each further one. */
const HEAPS = { firstMessages: 16_000, firstBytes: 9_000, furtherBytes: 3_000 };
/** The share of freed heaps that is returned to the operating system in a second (MEM-3). */
const HEAPS_RETURNED_PER_S = 0.05;
const HEAPS_MIN_BYTES = 10_000;
/** The journal of a queue index: its entries, what each adds to its body, and the most that was measured (MEM-13). */
const JOURNAL = { entries: 32_768, entryBytes: 1_800, maxBytes: 110_000_000 };

export class StoreSpace implements AccountPart, SharedStore {
  readonly fanouts = new Fanouts();
  /** Returns whether a queue has the mode `lazy`. The node sets it. */
  hasLazyMode: (queue: string) => boolean = () => false;
  private readonly running = new Set<ClassicSpace>();
  private changedSpaces: ClassicSpace[] = [];
  /** Sums over the replicas. */
  private pageableBytes = 0;
  private storeBytes = 0;
  private lazyStoreBytes = 0;
  /** The time for which memory has been above the line at which paging begins; -1 while it is below. */
  private pressureUs = -1;
  private readonly heaps: UsageLine;
  private readonly cache: UsageLine;
  private readonly garbage: UsageLine;
  private readonly processes: UsageLine;

  constructor(readonly account: HostResources) {
    const { memory, disk } = account.usage;
    this.heaps = memory.line({ kind: 'allocator' });
    this.cache = memory.line({ kind: 'runtime' });
    this.processes = memory.line({ kind: 'runtime' });
    this.garbage = disk.line({ kind: 'queue', queue_type: 'classic' });
  }

  /** The bytes of a replica that starts; undefined if nobody counts them. */
  static open({ resources }: Vm, queue: string, isDurable: boolean): ClassicSpace | undefined {
    if (resources === undefined) return undefined;
    const store = resources.part(StoreSpace);
    const space = new ClassicSpace(store, queue, isDurable);
    store.running.add(space);
    resources.replicaStarted(queue, space);
    return space;
  }

  isLazy(queue: string): boolean {
    return !this.account.settings.footprint.pagesClassicQueues || this.hasLazyMode(queue);
  }

  changed(space: ClassicSpace): void {
    space.isChanged = true;
    this.changedSpaces.push(space);
  }

  refresh(elapsedUs: number): void {
    const { heaps } = this;
    const keptBytes = heaps.bytes * (1 - (HEAPS_RETURNED_PER_S * elapsedUs) / SECOND_US);
    const freedBytes = this.refreshChanged();
    heaps.set(Math.max(freedBytes, keptBytes < HEAPS_MIN_BYTES ? 0 : keptBytes));
    this.processes.set(this.running.size * EMPTY_QUEUE_BYTES);
    if (this.account.settings.footprint.pagesClassicQueues) this.page(elapsedUs);
  }

  /** Returns the most memory that a growing replica has left with the allocator. */
  private refreshChanged(): number {
    if (this.changedSpaces.length === 0) return 0;
    const storeBytesBefore = this.storeBytes;
    let freedBytes = 0;
    // A replica can change the shares of others, which are then appended to the list.
    for (const space of this.changedSpaces) {
      const { residentMessages: before, arrivals } = space;
      this.count(space, -1);
      space.isChanged = false;
      space.arrivals = 0;
      space.refresh();
      this.count(space, 1);
      if (!space.isRunning) this.running.delete(space);
      else if (space.residentMessages > before) freedBytes = Math.max(freedBytes, estimateHeapBytes(space));
      else if (arrivals > 0 && space.isLazy) freedBytes = Math.max(freedBytes, this.journalBytes(space));
    }
    this.changedSpaces = [];
    this.garbage.set(
      (this.garbage.bytes + Math.max(0, storeBytesBefore - this.storeBytes)) % STORE_FILE_BYTES,
    );
    const { storeCacheBytes } = this.account.settings.footprint;
    this.cache.set(this.running.size === 0 ? 0 : Math.min(storeCacheBytes, this.lazyStoreBytes));
    return freedBytes;
  }

  private count({ pageableBytes, storeBytes, isLazy }: ClassicSpace, sign: number): void {
    this.pageableBytes += sign * pageableBytes;
    this.storeBytes += sign * storeBytes;
    if (isLazy) this.lazyStoreBytes += sign * storeBytes;
  }

  private journalBytes({ smallOnDisk: { messages, bodyBytes } }: ClassicSpace): number {
    if (!this.account.settings.footprint.hasIndexJournal || messages === 0) return 0;
    const entries = Math.min(messages, JOURNAL.entries);
    return Math.min(JOURNAL.maxBytes, entries * (bodyBytes / messages + JOURNAL.entryBytes));
  }

  /** Once paging has begun, memory stays a little above the line at which it begins (MEM-14). */
  private page(elapsedUs: number): void {
    const { account, heaps } = this;
    const { usedMemoryBytes, watermarkBytes } = account;
    const lineBytes = account.settings.pagingRatio * watermarkBytes;
    if (usedMemoryBytes <= lineBytes) this.pressureUs = -1;
    else this.pressureUs = this.pressureUs < 0 ? 0 : this.pressureUs + elapsedUs;
    const excessBytes =
      usedMemoryBytes - Math.min(lineBytes + PAGING_BYTES, (lineBytes + watermarkBytes) / 2);
    if (this.pressureUs < PAGING_DELAY_US || account.hasDiskAlarm) return;
    if (excessBytes <= 0 || this.pageableBytes < 1) return;
    const share = Math.min(1, excessBytes / (this.pageableBytes + heaps.bytes));
    heaps.set(heaps.bytes * (1 - share));
    for (const space of this.running) {
      if (space.pageableBytes === 0) continue;
      space.pageOut(share);
      this.changed(space);
    }
    this.refreshChanged();
  }

  comeToRest(): void {
    this.heaps.set(0);
    this.pressureUs = PAGING_DELAY_US;
  }

  stopped(): void {
    for (const space of this.running) space.stop();
    this.heaps.set(0);
  }

  wiped(): void {
    this.refreshChanged();
    this.garbage.set(0);
  }
}

function estimateHeapBytes({ residentMessages: messages }: ClassicSpace): number {
  const first = Math.min(messages, HEAPS.firstMessages);
  return first * HEAPS.firstBytes + (messages - first) * HEAPS.furtherBytes;
}
