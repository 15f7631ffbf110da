/** The bytes of one replica of a classic queue, or of one of its priorities. */
import type { BulkReplica, HostResources, SizedMessage } from '../../../world/erlang/resources.ts';
import type { UsageLine } from '../../../world/erlang/usage.ts';
import type { Fanout, Fanouts, Holder } from './fanouts.ts';
import { EMBEDDED_MAX_BYTES } from './storage.ts';

/** What a message adds to its body on disk, and what a body in the store takes in the queue's index and in memory. */
const RECORD_BYTES = 205;
const POINTER_BYTES = 35;
const STORE_INDEX_BYTES = 200;

/** Messages of a replica that are stored alike. */
class Holding implements Holder {
  messages = 0;
  bodyBytes = 0;

  constructor(
    readonly shareChanged: () => void,
    readonly isPersistent: boolean,
    readonly isLarge: boolean,
    /** Null if no other queue can have the same bodies. */
    readonly fanout: Fanout | null,
  ) {}
}

/** What the replicas of a node have in common. */
export interface SharedStore {
  readonly account: HostResources;
  readonly fanouts: Fanouts;
  isLazy(queue: string): boolean;
  changed(space: ClassicSpace): void;
}

export class ClassicSpace implements BulkReplica {
  isChanged = false;
  isRunning = true;
  /** True while the simulator moves the backlog, which changes nothing for the account. */
  isInBulk = false;
  /** The metrics of the last refresh: messages in memory, and small and large ones that are only on disk. */
  residentMessages = 0;
  pageableBytes = 0;
  smallOnDisk = { messages: 0, bodyBytes: 0 };
  /** This replica's part of the shared message store. */
  storeBytes = 0;
  isLazy = false;
  /** Messages that have arrived since the last refresh. */
  arrivals = 0;
  private departures = 0;
  private readonly own: (Holding | undefined)[] = [];
  private readonly shared = new Map<Fanout, Holding>();
  /** Unacknowledged messages, and those among them that are in memory (MEM-15). */
  private unacked = 0;
  private unackedResident = 0;
  private unackedBytes = 0;
  /** Ready messages of a queue that is not lazy, which are not in memory (MEM-14). */
  private paged = 0;
  private isErased = false;
  private readonly ready: UsageLine;
  private readonly delivered: UsageLine;
  private readonly files: UsageLine;

  constructor(
    private readonly store: SharedStore,
    readonly queue: string,
    private readonly isDurable: boolean,
  ) {
    const { memory, disk } = store.account.usage;
    const owner = { kind: 'queue', queue, queue_type: 'classic' } as const;
    this.ready = memory.line(owner, () => ({ retained: this.pageableBytes > 0 ? 'paging' : 'no_consumers' }));
    this.delivered = memory.line({ ...owner, kind: 'unacknowledged' }, () => ({
      retained: 'unacknowledged',
    }));
    this.files = disk.line(owner, () => ({ retained: 'no_consumers' }));
    this.isLazy = store.isLazy(queue);
  }

  // --- counting ----------------------------------------------------------------------------------------------

  add(message: SizedMessage, count: number): void {
    this.arrivals += count;
    this.change(message, count);
    this.store.account.received(count * message.bodyBytes);
  }

  remove(message: SizedMessage, count: number): void {
    this.departures += count;
    this.change(message, -count);
  }

  /** Adds a message that a starting replica finds on disk. */
  recover(message: SizedMessage): void {
    this.paged += 1;
    this.change(message, 1);
  }

  /** Counts a delivery. Returns true if the message now stays in memory: a large body that is read back does not. */
  deliver({ bodyBytes }: SizedMessage, hasWaited: boolean): boolean {
    const isResident = !hasWaited || bodyBytes < EMBEDDED_MAX_BYTES || !(this.isLazy || this.paged > 0);
    this.countUnacked(bodyBytes, isResident, 1);
    return isResident;
  }

  /** A delivery was acknowledged or requeued. */
  settle({ bodyBytes }: SizedMessage, wasResident: boolean): void {
    this.countUnacked(bodyBytes, wasResident, -1);
  }

  beginBulk(): void {
    this.isInBulk = true;
  }

  endBulk(): void {
    this.isInBulk = false;
  }

  private readonly touch = (): void => {
    if (!this.isChanged) this.store.changed(this);
  };

  private countUnacked(bodyBytes: number, isResident: boolean, count: number): void {
    if (!this.isRunning) return;
    this.unacked += count;
    if (isResident) {
      this.unackedResident += count;
      this.unackedBytes += count * bodyBytes;
    }
    this.touch();
  }

  private change(message: SizedMessage, count: number): void {
    if (!this.isRunning) return;
    const holding = this.classifyHolding(message);
    holding.messages += count;
    holding.bodyBytes += count * message.bodyBytes;
    if (holding.fanout !== null) holding.fanout.isChanged = true;
    this.touch();
  }

  private classifyHolding(message: SizedMessage): Holding {
    const isPersistent = this.isDurable && message.properties.persistent;
    const isLarge = message.bodyBytes >= EMBEDDED_MAX_BYTES;
    const fanout = this.store.fanouts.of(message);
    if (fanout === null)
      return (this.own[(isPersistent ? 2 : 0) + (isLarge ? 1 : 0)] ??= new Holding(
        this.touch,
        isPersistent,
        isLarge,
        null,
      ));
    let holding = this.shared.get(fanout);
    if (holding === undefined) {
      holding = new Holding(this.touch, isPersistent, isLarge, fanout);
      this.shared.set(fanout, holding);
      fanout.holdings.add(holding);
    }
    return holding;
  }

  private holdings(): readonly Holding[] {
    return [...this.own.filter((holding) => holding !== undefined), ...this.shared.values()];
  }

  // --- bytes -------------------------------------------------------------------------------------------------

  refresh(): void {
    const { footprint } = this.store.account.settings;
    const holdings = this.holdings();
    const shares = holdings.map(({ fanout }) => fanout?.share() ?? 1);
    let [messages, bodyBytes, ownBodyBytes] = [0, 0, 0];
    holdings.forEach((holding, at) => {
      messages += holding.messages;
      bodyBytes += holding.bodyBytes;
      ownBodyBytes += holding.bodyBytes * shares[at]!;
    });
    const ready = Math.max(0, messages - this.unacked);
    this.isLazy = this.store.isLazy(this.queue);
    // The oldest messages are paged out first, and consumed first.
    this.paged =
      this.isLazy || !this.isRunning ? ready : Math.min(ready, Math.max(0, this.paged - this.departures));
    this.departures = 0;
    const resident = ready - this.paged;
    const pagedShare = messages === 0 ? 0 : this.paged / messages;
    let [diskBytes, storeBytes, storeMessages] = [0, 0, 0];
    const small = { messages: 0, bodyBytes: 0 };
    holdings.forEach((holding, at) => {
      const written = holding.isPersistent ? 1 : pagedShare;
      const recordBytes = written * (holding.bodyBytes + holding.messages * RECORD_BYTES);
      if (holding.isLarge) {
        diskBytes += written * holding.messages * POINTER_BYTES;
        storeBytes += recordBytes * shares[at]!;
        storeMessages += written * holding.messages * shares[at]!;
      } else {
        diskBytes += recordBytes;
        small.messages += pagedShare * holding.messages;
        small.bodyBytes += pagedShare * holding.bodyBytes;
      }
      if (holding.messages === 0) this.drop(holding);
    });
    this.smallOnDisk = small;
    this.storeBytes = storeBytes;
    this.residentMessages = resident + this.unackedResident;
    this.pageableBytes =
      resident === 0 ? 0 : resident * (ownBodyBytes / messages + footprint.classicEntryBytes);
    this.files.set(diskBytes + storeBytes);
    this.ready.set(this.isRunning ? this.pageableBytes + storeMessages * STORE_INDEX_BYTES : 0);
    const unackedBodyBytes = bodyBytes === 0 ? 0 : (this.unackedBytes * ownBodyBytes) / bodyBytes;
    this.delivered.set(unackedBodyBytes + this.unackedResident * footprint.classicEntryBytes);
  }

  /** Pages out this share of the ready messages in memory. */
  pageOut(share: number): void {
    this.paged += share * (this.residentMessages - this.unackedResident);
  }

  private drop(holding: Holding): void {
    const { fanout } = holding;
    holding.messages = holding.bodyBytes = 0;
    if (fanout === null) return;
    this.shared.delete(fanout);
    this.store.fanouts.leave(fanout, holding);
  }

  /** The replica's process has ended. Only its persistent messages stay, on disk. */
  stop(): void {
    this.isRunning = false;
    this.unacked = this.unackedResident = this.unackedBytes = 0;
    for (const holding of this.holdings()) if (this.isErased || !holding.isPersistent) this.drop(holding);
    this.store.account.replicaEnded(this.queue, this);
    this.touch();
  }

  erase(): void {
    this.isErased = true;
    this.stop();
  }
}
