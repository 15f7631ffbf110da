/**
 * The monitors of memory and disk, which raise the alarms (`vm_memory_monitor`, `rabbit_disk_monitor`, BRK-44).
 * Memory is checked once a second (MEM-1), and a disk that messages can fill more often the fuller it is (DSK-1). After
 * a fault, the check comes at a random moment within the interval, because a fault can come at any time between two.
 */
import type { HostResources } from '../../../world/erlang/resources.ts';
import { Priority, type EventHandle } from '../../../kernel/virtual-clock.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { Limit } from '../../../catalog/versions/defaults.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { CitedSettings } from '../../../world/records/reasons.ts';
import type { Alarms, Resource } from './alarms.ts';
import type { NodeContext } from '../node-context.ts';

const { MEM_1, DSK_1 } = rulesByName;

const MEMORY_INTERVAL_US = 2_500_000;
const DISK_INTERVAL_MIN_US = 100_000;
const DISK_INTERVAL_MAX_US = 10_000_000;
/** The speed at which a disk can fill, as the disk monitor assumes, in bytes a second. */
const FILLING_BYTES_PER_S = 250_000_000;
/** The measured overshoot of a disk alarm. Simulated brokers can write far more between two regular checks. */
const DISK_STEP_BYTES = 1_000_000;
/** With less room than this, the disk is checked more often than every `DISK_INTERVAL_MAX_US`. */
const NEAR_DISK_BYTES = 1_250_000_000;

export interface ResourceLimits {
  /** The limit of memory use. Publishers are blocked above it. */
  readonly memory: Limit;
  /** The limit of free disk space. Publishers are blocked below it. */
  readonly disk: Limit;
}

export class ResourceMonitors {
  /** The checks that follow a fault; 0: none is pending. */
  private readonly looks: Record<Resource, EventHandle> = { memory: 0, disk: 0 };
  /** The timer of the next regular check of the disk; 0 until the first one is planned. */
  private round: EventHandle = 0;
  /**
   * The steps that changed the limits since the application started; `NO_RECORD` if the limit is the configured one.
   */
  private readonly limitSetBy: Record<Resource, RecordNumber> = { memory: NO_RECORD, disk: NO_RECORD };
  private limits: ResourceLimits;
  private stopWatching: (() => void) | null = null;

  /** `explain` is called before an alarm that the workload has caused, and returns its record. */
  constructor(
    private readonly context: NodeContext,
    private readonly resources: HostResources,
    private readonly alarms: Alarms,
    private readonly configured: ResourceLimits,
    private readonly explain: (resource: Resource) => RecordNumber = () => NO_RECORD,
  ) {
    this.limits = configured;
  }

  /** Starts the monitors with the application. The first check is made at once. */
  start(): void {
    const { resources } = this;
    this.stopWatching = resources.watch(() => {
      this.lookLater('memory', MEMORY_INTERVAL_US);
      this.lookLater('disk', this.diskIntervalUs());
    });
    this.look('memory');
    this.look('disk');
    if (!resources.settings.sizes.assumed.includes('disk')) this.lookAgain();
  }

  stop(): void {
    const { simulation } = this.context.vm;
    this.stopWatching?.();
    this.stopWatching = null;
    simulation.cancel(this.looks.memory);
    simulation.cancel(this.looks.disk);
    simulation.cancel(this.round);
  }

  /** The check of every second, or after a surge of traffic, once the account was refreshed. */
  check(): void {
    if (this.stopWatching === null || !this.context.vm.runnable) return;
    if (this.looks.memory === 0) this.look('memory');
    const { resources } = this;
    if (!resources.diskMayFill || this.looks.disk !== 0 || resources.hasDiskAlarm) return;
    this.look('disk');
    // A disk whose size was assumed is only checked regularly once it is nearly full.
    if (this.round === 0 && this.roomBytes('disk') < NEAR_DISK_BYTES) this.lookAgain();
  }

  private lookAgain(): void {
    const { vm } = this.context;
    this.round = vm.simulation.after(this.diskIntervalUs(), Priority.timer, () =>
      vm.whenRunning(() => {
        if (!this.resources.isInBulk) {
          this.resources.refresh();
          this.look('disk');
        }
        this.lookAgain();
      }),
    );
  }

  /** Changes a limit for an operator, and checks the resource at once. */
  setLimit(resource: Resource, limit: Limit, because = NO_RECORD): void {
    const wasShort = this.lacksResource(resource);
    this.limits = { ...this.limits, [resource]: limit };
    this.limitSetBy[resource] = because;
    this.look(resource, wasShort ? undefined : because);
  }

  /** The free disk space below which publishers are blocked. */
  get diskLimitBytes(): number {
    return this.bytes(this.limits.disk);
  }

  /** The memory above which publishers are blocked. */
  get memoryLimitBytes(): number {
    return this.bytes(this.limits.memory);
  }

  /** True if the resource's alarm is due to change, or would be after a change of so many bytes. */
  mayChange(resource: Resource, moreBytes: number): boolean {
    if (this.stopWatching === null) return false;
    const roomBytes = this.roomBytes(resource);
    if (this.alarms.isSet(resource)) return roomBytes >= -moreBytes;
    return roomBytes < (resource === 'memory' || this.resources.diskMayFill ? moreBytes : 0);
  }

  private bytes(limit: Limit): number {
    return limit.kind === 'absolute' ? limit.bytes : limit.share * this.resources.totalMemoryBytes;
  }

  /** The bytes that are left before the alarm; negative beyond it. */
  private roomBytes(resource: Resource, limits = this.limits): number {
    return resource === 'memory'
      ? this.bytes(limits.memory) - this.resources.usedMemoryBytes
      : this.resources.freeDiskBytes - this.bytes(limits.disk);
  }

  private lacksResource(resource: Resource, limits = this.limits): boolean {
    return this.roomBytes(resource, limits) < 0;
  }

  /** `step` is the step that causes a shortage, if the caller knows it. */
  private look(resource: Resource, step?: RecordNumber): void {
    const { alarms, resources } = this;
    const isShort = this.lacksResource(resource);
    if (resource === 'memory') resources.watermarkBytes = this.memoryLimitBytes;
    else {
      resources.hasDiskAlarm = isShort;
      resources.diskAlarmRoomBytes = isShort ? Infinity : Math.max(DISK_STEP_BYTES, this.roomBytes('disk'));
    }
    if (isShort === alarms.isSet(resource)) return;
    let because = step ?? this.causeOfShortage(resource);
    if (isShort && because === NO_RECORD && !this.isShortWhenIdle(resource)) {
      this.context.vm.markRule(resource === 'memory' ? MEM_1 : DSK_1);
      because = this.explain(resource);
    }
    alarms.change(resource, isShort, because, this.citeLimit(resource));
    if (isShort && resource === 'memory') resources.memoryAlarmRaised();
  }

  /** The configured limit, unless an operator has replaced it. */
  private citeLimit(resource: Resource): CitedSettings {
    if (this.limitSetBy[resource] !== NO_RECORD) return {};
    const limit = this.limits[resource];
    const key = resource === 'memory' ? 'vm_memory_high_watermark' : 'disk_free_limit';
    return limit.kind === 'absolute'
      ? { [`${key}.absolute`]: limit.bytes }
      : { [`${key}.relative`]: limit.share };
  }

  private isShortWhenIdle(resource: Resource): boolean {
    const { footprint, sizes } = this.resources.settings;
    return resource === 'memory'
      ? footprint.idleBytes > this.memoryLimitBytes
      : (sizes.disk_bytes ?? 0) < this.diskLimitBytes;
  }

  /**
   * The step that filled the resource, or else the one that set a limit stricter than the configured one; `NO_RECORD`
   * if there is none.
   */
  private causeOfShortage(resource: Resource): RecordNumber {
    const limitSetBy = this.lacksResource(resource, this.configured) ? NO_RECORD : this.limitSetBy[resource];
    return this.resources.filledBy[resource] || limitSetBy;
  }

  /** The interval between two checks of the disk: shorter near the limit, unless the alarm is already set. */
  private diskIntervalUs(): number {
    if (this.alarms.isSet('disk')) return DISK_INTERVAL_MAX_US;
    const roomBytes = Math.max(0, this.resources.pacingDiskBytes - this.bytes(this.limits.disk));
    const idealUs = Math.round((2 * roomBytes * 1_000_000) / FILLING_BYTES_PER_S);
    return Math.max(DISK_INTERVAL_MIN_US, Math.min(DISK_INTERVAL_MAX_US, idealUs));
  }

  private lookLater(resource: Resource, intervalUs: number): void {
    const { vm, node } = this.context;
    const { simulation } = vm;
    simulation.cancel(this.looks[resource]);
    this.looks[resource] = 0;
    if (this.lacksResource(resource) === this.alarms.isSet(resource)) return;
    const waitUs = simulation.random.stream(`${resource}_monitor/${node}`).uniformUs(1, intervalUs);
    this.looks[resource] = simulation.after(waitUs, Priority.timer, () =>
      vm.whenRunning(() => {
        this.looks[resource] = 0;
        this.look(resource);
      }),
    );
  }
}
