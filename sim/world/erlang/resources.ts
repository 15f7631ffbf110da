/**
 * The account of a node's memory and disk. Queues only count what passes through them; `refresh` turns these counts
 * into bytes, about once a second. Monitors, metrics and the OOM killer read the result.
 */
import type { Footprint } from '../../catalog/versions/footprint.ts';
import type { Simulation } from '../../kernel/virtual-clock.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import { toQueueKey } from '../records/queue-key.ts';
import type { ResourceLimitMetrics, ResourceView } from '../records/resource-metrics.ts';
import type { OwnedBytes, Resource } from '../records/resources.ts';
import { Usage, type UsageLine } from './usage.ts';

/** The free space that a disk of unlimited size reports. */
const UNLIMITED_DISK_BYTES = 50_000_000_000;
/** The files of an idle node. The free space that a scenario gives is what they leave. */
const IDLE_DISK_BYTES = 200_000;
/**
 * About what the measured brokers took in between two checks of their memory. Simulated brokers can be far faster, so
 * this much traffic brings the next check forward.
 */
const SURGE_BYTES = 32_000_000;

export interface ResourceSettings {
  readonly sizes: ResourceLimitMetrics;
  readonly footprint: Footprint;
  readonly walMaxEntries: number;
  readonly segmentMaxEntries: number;
  /** `vm_memory_high_watermark_paging_ratio`. */
  readonly pagingRatio: number;
  /** True: the node is killed when it exceeds its memory. */
  readonly isKilledOnOom: boolean;
}

/** The model of one kind of storage on the node, such as the WAL. It outlives the VM, as its files do. */
export interface AccountPart {
  /** Updates the part's lines. `elapsedUs` have passed since the last call. */
  refresh(elapsedUs: number): void;
  /** The application has stopped or died. */
  stopped(): void;
  /** The application boots, and finds what is on the disk. */
  boot?(): void;
  /** The data directory is erased. */
  wiped?(): void;
  memoryAlarmRaised?(): void;
  /** Assumes that the present content has been there for a long time. */
  comeToRest?(): void;
}

/** What the account needs to know of a message. */
export interface SizedMessage {
  readonly serial: number;
  readonly bodyBytes: number;
  readonly exchange: string;
  readonly routingKey: string;
  readonly properties: { readonly persistent: boolean; readonly correlationId?: string };
  /** False for a dead letter. */
  readonly flow: boolean;
}

/** A replica of a queue during a bulk period of fast-forward, when its messages are counted but do not reach it. */
export interface BulkReplica {
  beginBulk(): void;
  /** `count` messages like `first` arrive, or leave. */
  add(first: SizedMessage, count: number): void;
  remove(first: SizedMessage, count: number): void;
  endBulk(): void;
}

export class HostResources implements ResourceView {
  readonly usage: Readonly<Record<Resource, Usage>>;
  /** The peaks without `fill_memory` and `fill_disk`. */
  readonly workloadPeakBytes = { memory: 0, disk: 0 };
  /** True once the workload has needed more than the node has. */
  readonly wasExhausted = { memory: false, disk: false };
  /** The largest size that the WAL has had on disk. */
  walPeakBytes = 0;
  /** The `fault_began` records of the steps that keep memory and disk full now; `NO_RECORD` if there is none. */
  readonly filledBy: Record<Resource, RecordNumber> = { memory: NO_RECORD, disk: NO_RECORD };
  /** The present watermark and disk alarm, by which classic queues page out. The monitors set them. */
  watermarkBytes: number;
  hasDiskAlarm = false;
  /** What can be written before the disk alarm, as of the monitor's last check. */
  diskAlarmRoomBytes = Infinity;
  /** True once the workload has raised an alarm on any node: blocked connections then catch up at a real speed. */
  limitsCatchingUp = false;
  /** True during a bulk period of fast-forward: bytes are counted, but no alarm changes. */
  isInBulk = false;
  /** The bodies that queues have received since the last refresh. */
  unseenBytes = 0;
  /** Called for each sample, including those between two refreshes. */
  onSample: () => void = () => {};
  /** Called when so much was written that the next refresh should not wait. */
  onSurge: () => void = () => {};
  /** Called for each sample in which the workload needs more than the node has. */
  onExhausted: (resource: Resource) => void = () => {};
  private readonly parts = new Map<object, AccountPart>();
  private readonly replicas = new Map<string, BulkReplica>();
  private readonly watchers = new Set<() => void>();
  private readonly isFilled = { memory: false, disk: false };
  private readonly faults: Readonly<Record<Resource, UsageLine>>;
  private readonly runtime: UsageLine;
  private isRunning = false;
  private refreshedUs = 0;

  constructor(
    readonly simulation: Simulation,
    public settings: ResourceSettings,
    private readonly cluster = '',
  ) {
    const [memory, disk] = [new Usage(cluster), new Usage(cluster)];
    this.usage = { memory, disk };
    this.faults = { memory: memory.line({ kind: 'fault' }), disk: disk.line({ kind: 'fault' }) };
    this.runtime = memory.line({ kind: 'runtime' });
    disk.line({ kind: 'runtime' }).set(IDLE_DISK_BYTES);
    this.watermarkBytes = settings.sizes.memory_watermark_bytes;
  }

  // --- reading -----------------------------------------------------------------------------------------------

  get usedMemoryBytes(): number {
    return this.usage.memory.bytes;
  }

  get totalMemoryBytes(): number {
    return this.settings.sizes.total_memory_bytes;
  }

  get freeDiskBytes(): number {
    if (this.isFilled.disk) return 0;
    return this.diskMayFill ? Math.max(0, this.roomBytes('disk')) : UNLIMITED_DISK_BYTES;
  }

  get diskMayFill(): boolean {
    return this.settings.sizes.disk_bytes !== null;
  }

  /** The free bytes by which the disk monitor times its next check. No fault changes those of an unlimited disk. */
  get pacingDiskBytes(): number {
    return this.diskMayFill ? this.freeDiskBytes : UNLIMITED_DISK_BYTES;
  }

  /** What the workload can still take before the node runs out; negative if it has taken more. */
  roomBytes(resource: Resource): number {
    const { memory_bytes: memoryBytes, disk_bytes: diskBytes } = this.settings.sizes;
    const limitBytes = resource === 'memory' ? memoryBytes : (diskBytes ?? Infinity) + IDLE_DISK_BYTES;
    return limitBytes - this.workloadBytes(resource);
  }

  /** The used bytes without `fill_memory` and `fill_disk`. */
  workloadBytes(resource: Resource): number {
    return this.usage[resource].bytes - this.faults[resource].bytes;
  }

  owners(resource: Resource): readonly OwnedBytes[] {
    return this.usage[resource].owners();
  }

  /** The running replica of a queue on this node, by the queue's name in the journal. */
  findReplica(key: string): BulkReplica | undefined {
    return this.replicas.get(key);
  }

  // --- counting ----------------------------------------------------------------------------------------------

  /** The node's only part of this class. */
  part<Part extends AccountPart>(Class: new (account: HostResources) => Part): Part {
    if (!this.parts.has(Class)) this.parts.set(Class, new Class(this));
    return this.parts.get(Class) as Part;
  }

  replicaStarted(queue: string, replica: BulkReplica): void {
    this.replicas.set(toQueueKey(this.cluster, queue), replica);
  }

  replicaEnded(queue: string, replica: BulkReplica): void {
    const key = toQueueKey(this.cluster, queue);
    if (this.replicas.get(key) === replica) this.replicas.delete(key);
  }

  /** A queue has received messages with bodies of this size. */
  received(bytes: number): void {
    this.unseenBytes += bytes;
    if (this.unseenBytes < Math.min(SURGE_BYTES, this.diskAlarmRoomBytes) || this.isInBulk) return;
    this.unseenBytes = 0;
    this.onSurge();
  }

  refresh(): void {
    const { faults, isFilled, simulation } = this;
    const elapsedUs = simulation.nowUs - this.refreshedUs;
    this.refreshedUs = simulation.nowUs;
    this.unseenBytes = 0;
    faults.memory.set(0);
    faults.disk.set(0);
    this.runtime.set(this.isRunning ? this.settings.footprint.idleBytes : 0);
    for (const part of this.parts.values()) part.refresh(elapsedUs);
    if (isFilled.memory && this.isRunning) faults.memory.set(this.totalMemoryBytes - this.usedMemoryBytes);
    if (isFilled.disk && this.diskMayFill) faults.disk.set(this.roomBytes('disk'));
    this.sample();
  }

  /** Notes the present usage. Parts call this for a peak that is over by the next refresh. */
  sample(): void {
    this.sampleResource('memory');
    this.sampleResource('disk');
    this.onSample();
  }

  private sampleResource(resource: Resource): void {
    const { workloadPeakBytes: peaks } = this;
    this.usage[resource].notePeak(this.simulation.nowUs);
    peaks[resource] = Math.max(peaks[resource], this.workloadBytes(resource));
    if (this.roomBytes(resource) >= 0) return;
    this.wasExhausted[resource] = true;
    this.onExhausted(resource);
  }

  // --- the life of the node ----------------------------------------------------------------------------------

  /** The application boots, possibly in another version. */
  boot(settings: ResourceSettings): void {
    this.settings = settings;
    this.isRunning = true;
    this.refresh();
    for (const part of this.parts.values()) part.boot?.();
    this.refresh();
  }

  /** The application has ended, with or without its VM. */
  stopped(isVmAlive: boolean): void {
    this.refresh();
    this.isRunning = isVmAlive;
    for (const part of this.parts.values()) part.stopped();
    this.refresh();
  }

  wiped(): void {
    for (const part of this.parts.values()) part.wiped?.();
  }

  memoryAlarmRaised(): void {
    for (const part of this.parts.values()) part.memoryAlarmRaised?.();
  }

  /** Begins the measurement with a node that has held its starting backlog for a long time. */
  beginAtRest(): void {
    this.refresh();
    for (const part of this.parts.values()) part.comeToRest?.();
    for (const resource of ['memory', 'disk'] as const) {
      this.usage[resource].peakBytes = 0;
      this.workloadPeakBytes[resource] = 0;
      this.wasExhausted[resource] = false;
    }
    this.refresh();
  }

  // --- faults ------------------------------------------------------------------------------------------------

  fillMemory(full: boolean, because = NO_RECORD): void {
    this.fill('memory', full, because);
  }

  fillDisk(full: boolean, because = NO_RECORD): void {
    this.fill('disk', full, because);
  }

  /** Calls `watcher` after each fault. Returns a function that ends this. */
  watch(watcher: () => void): () => void {
    this.watchers.add(watcher);
    return () => this.watchers.delete(watcher);
  }

  private fill(resource: Resource, full: boolean, because: RecordNumber): void {
    this.filledBy[resource] = full ? because : NO_RECORD;
    this.isFilled[resource] = full;
    this.refresh();
    for (const watcher of [...this.watchers]) watcher();
  }
}
