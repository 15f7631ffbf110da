/**
 * Acts on the account of a node: runs its monitors, records the causes of alarms, and ends a node that has run out of
 * memory or disk. A write that finds the volume full crashes the node.
 */
import { type Rule, rulesByName } from '../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../kernel/record-values.ts';
import type { HostResources } from '../../world/erlang/resources.ts';
import type { UsageLine } from '../../world/erlang/usage.ts';
import { toQueueKey } from '../../world/records/queue-key.ts';
import {
  alarmCause,
  type Resource,
  resourceExhausted,
  type ShortageCause,
} from '../../world/records/resources.ts';
import { rabbitQueue } from '../broker/queue-record.ts';
import { readTextSetting } from '../broker/policies/queue-settings.ts';
import { StoreSpace } from '../queues/classic/store-space.ts';
import type { ApplicationMaster } from './application.ts';
import type { NodeSettings } from './settings.ts';
import { listCauseRules, findShortageCause } from './shortage-cause.ts';

const { MEM_2 } = rulesByName;

const CONNECTION_BYTES = 33_000;
const CHANNEL_BYTES = 28_000;
/** In a bulk period, a node that is far from its limits skips so many checks, unless it has received this much. */
const SKIPS = { checks: 7, bytes: 4_000_000 };
const RESOURCES = ['memory', 'disk'] as const;

interface GuardedNode {
  readonly resources: HostResources;
  readonly settings: NodeSettings;
  readonly application: ApplicationMaster | null;
  /** Kills the VM. `because` is the record of the shortage. */
  exhaustResource(resource: Resource, because: RecordNumber): void;
}

export class ResourceGuard {
  /** The cause of the latest alarm that the workload has raised, with the queue's name in results. */
  lastCause: ShortageCause | null = null;
  oomKills = 0;
  /** False while the cluster forms, and during the final drain. */
  private isArmed = false;
  /** The shortages of this boot. A shortage is recorded by the next check, which may also kill the node. */
  private exhausted: Partial<Record<Resource, ShortageCause | 'recorded'>> = {};
  /** The bytes in use at the last check, and how much they had grown since the one before. */
  private readonly lastBytes = { memory: 0, disk: 0 };
  private readonly growthBytes = { memory: 0, disk: 0 };
  private skipsLeft = 0;
  private readonly connections: UsageLine;

  constructor(
    private readonly node: GuardedNode,
    private readonly markRule: (rule: Rule) => void,
  ) {
    const { resources } = node;
    this.connections = resources.usage.memory.line({ kind: 'connections' });
    const noteShortage = (resource: Resource): void => {
      if (this.isArmed) this.exhausted[resource] ??= this.findCause(resource);
    };
    const hasLazyMode = (queue: string): boolean => {
      const record = node.application?.context.database.read(rabbitQueue, queue);
      return record !== undefined && readTextSetting(record, 'queue-mode') === 'lazy';
    };
    resources.onExhausted = noteShortage;
    resources.part(StoreSpace).hasLazyMode = hasLazyMode;
  }

  /** Call at time 0. */
  arm(): void {
    const { resources } = this.node;
    resources.beginAtRest();
    for (const resource of RESOURCES) this.lastBytes[resource] = resources.workloadBytes(resource);
    this.isArmed = true;
  }

  disarm(): void {
    this.isArmed = false;
  }

  /** Refreshes the account and acts on it. */
  check(): void {
    const { resources, application } = this.node;
    if (resources.isInBulk && this.skipsLeft > 0 && resources.unseenBytes < SKIPS.bytes) {
      this.skipsLeft -= 1;
      return;
    }
    let bytes = 0;
    for (const { channelCount } of application?.listener.connections ?? [])
      bytes += CONNECTION_BYTES + channelCount * CHANNEL_BYTES;
    this.connections.set(bytes);
    resources.refresh();
    for (const resource of RESOURCES) {
      const usedBytes = resources.workloadBytes(resource);
      this.growthBytes[resource] = Math.max(0, usedBytes - this.lastBytes[resource]);
      this.lastBytes[resource] = usedBytes;
    }
    // The copy of a WAL can take its size without any warning.
    const isFar =
      resources.isInBulk && !this.isWithin(2 * SKIPS.checks, resources.settings.sizes.wal_max_size_bytes);
    this.skipsLeft = isFar ? SKIPS.checks : 0;
    if (application !== null && !resources.isInBulk && this.survives()) application.resourceMonitors.check();
  }

  /** True if an alarm or a shortage is due, or will be after so many more checks at the present growth. */
  isNearLimit(checks: number): boolean {
    return this.skipsLeft === 0 && this.isWithin(checks, 0);
  }

  private isWithin(checks: number, marginBytes: number): boolean {
    const { resources, application } = this.node;
    if (application === null) return false;
    for (const resource of RESOURCES) {
      const moreBytes = checks * this.growthBytes[resource] + marginBytes;
      const shortage = this.exhausted[resource];
      if (application.resourceMonitors.mayChange(resource, moreBytes)) return true;
      if (shortage !== 'recorded' && (shortage !== undefined || resources.roomBytes(resource) < moreBytes))
        return true;
    }
    return false;
  }

  /** The application boots. Returns false if that has killed the node. */
  boot(): boolean {
    this.exhausted = {};
    this.node.resources.boot(this.node.settings.resources);
    return this.survives();
  }

  stopped(isVmAlive: boolean): void {
    this.connections.set(0);
    this.node.resources.stopped(isVmAlive);
  }

  explainAlarm(resource: Resource): RecordNumber {
    return this.record(alarmCause, resource, this.findCause(resource));
  }

  private survives(): boolean {
    const { node } = this;
    const { isKilledOnOom, sizes } = node.resources.settings;
    for (const resource of RESOURCES) {
      const cause = this.exhausted[resource];
      if (cause === undefined || cause === 'recorded' || !this.isArmed) continue;
      this.exhausted[resource] = 'recorded';
      if (resource === 'memory' && sizes.memory_watermark_bytes > sizes.memory_bytes) this.markRule(MEM_2);
      const record = this.record(resourceExhausted, resource, cause);
      if (resource === 'memory' && !isKilledOnOom) continue;
      if (resource === 'memory') this.oomKills += 1;
      node.exhaustResource(resource, record);
      return false;
    }
    return true;
  }

  private findCause(resource: Resource): ShortageCause {
    const { resources, application, settings } = this.node;
    const cause = findShortageCause(resources, resource, application?.context);
    return cause.queue === undefined ? cause : { ...cause, queue: toQueueKey(settings.cluster, cause.queue) };
  }

  private record(type: typeof alarmCause, resource: Resource, cause: ShortageCause): RecordNumber {
    const { resources, settings } = this.node;
    const { kind, queue = '', retained, is_follower: isFollower, bytes, used_bytes: usedBytes } = cause;
    for (const rule of listCauseRules(resource, cause)) this.markRule(rule);
    this.lastCause = cause;
    const { journal } = resources.simulation;
    return journal.record(type, {
      node: settings.name,
      resource,
      owner: kind,
      queue,
      retained,
      follower: isFollower,
      bytes,
      usedBytes,
    });
  }
}
