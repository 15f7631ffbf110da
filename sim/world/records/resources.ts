/** Who holds the memory and disk of a node, and why. Results, charts and metrics all use these names. */
import { record, takes } from './record.ts';

export type Resource = 'memory' | 'disk';

/**
 * - `runtime`: the idle node, with its empty queues and its metadata.
 * - `connections`: connections and channels.
 * - `queue`: the ready messages of a queue. For a quorum queue in memory, that is its index (MEM-9).
 * - `unacknowledged`: the deliveries of a classic queue that await their acknowledgement (MEM-15).
 * - `wal`: the write-ahead log of all quorum queues, and its tables in memory (MEM-4).
 * - `segments`: the segment files of a quorum queue (DSK-7).
 * - `mirror_sync`: the batch of a mirror's synchronisation (MEM-17).
 * - `allocator`: memory that was freed, but not yet returned to the operating system (MEM-3).
 * - `fault`: `fill_memory` or `fill_disk`.
 */
export type OwnerKind =
  | 'runtime'
  | 'connections'
  | 'queue'
  | 'unacknowledged'
  | 'wal'
  | 'segments'
  | 'mirror_sync'
  | 'allocator'
  | 'fault';

export interface Owner {
  readonly kind: OwnerKind;
  /** The queue, named as in `result.queues`. Absent if the owner is not one queue, or sums up the smaller ones. */
  readonly queue?: string;
  readonly queue_type?: 'classic' | 'quorum' | 'stream';
}

export interface OwnedBytes extends Owner {
  readonly bytes: number;
}

/**
 * Why space was not freed.
 *
 * - `no_consumers`, `slow_consumers`: the queue has a backlog.
 * - `unlimited_prefetch`: a consumer without a prefetch limit holds the deliveries (MEM-15).
 * - `unacknowledged`: consumers hold the deliveries, within their prefetch limits.
 * - `log_pinned`: an old unacknowledged message keeps all later segments (DSK-7).
 * - `awaiting_snapshot`: the messages were consumed, but the queue has not taken a snapshot since (DSK-7).
 * - `wal_not_full`: the WAL is only rolled over when it is full (MEM-4, DSK-5).
 * - `roll_over_skipped`: another alarm forced a roll-over less than 20 s ago, so this one does not (MEM-7).
 * - `wal_copy`: a full WAL is still being copied to segments (MEM-6, DSK-6).
 * - `wal_recovery`: the node reads its WAL at boot (MEM-11).
 * - `paging`: a classic queue has not paged out yet (MEM-14).
 * - `retention`: a stream keeps its segments until a retention limit is reached (DSK-8).
 * - `mirror_sync`: a batch has a fixed number of messages, whatever their size (MEM-17).
 * - `baseline`: the node needs this much for itself, its queues and its connections.
 */
export type RetentionReason =
  | 'no_consumers'
  | 'slow_consumers'
  | 'unlimited_prefetch'
  | 'unacknowledged'
  | 'log_pinned'
  | 'awaiting_snapshot'
  | 'wal_not_full'
  | 'roll_over_skipped'
  | 'wal_copy'
  | 'wal_recovery'
  | 'paging'
  | 'retention'
  | 'mirror_sync'
  | 'baseline';

/** What filled a node's memory or disk. For the owner `wal`, `queue` is the queue that wrote most of it. */
export interface ShortageCause extends OwnedBytes {
  readonly retained: RetentionReason;
  /** True if the node only has a follower or a mirror of the queue (MEM-10). */
  readonly is_follower: boolean;
  /** The bytes of all owners together. */
  readonly used_bytes: number;
}

const CAUSE_FIELDS = 'node resource owner queue retained follower bytes usedBytes';
const CAUSE_VALUES = takes<{ owner: OwnerKind; queue: string; retained: RetentionReason }>();

/**
 * Precedes the `alarm_set` of an alarm that the workload has raised, with the fields of `ShortageCause`. `queue` is
 * empty if the owner has none. Alarms that a step raises, or that an idle node already has, come without this record.
 */
export const alarmCause = record('alarm_cause', CAUSE_FIELDS, CAUSE_VALUES);
/**
 * A node needs more memory than its limit, or more disk than its volume has. Written once for each resource and boot.
 * With `oom_kill`, the node's outage follows.
 */
export const resourceExhausted = record('resource_exhausted', CAUSE_FIELDS, CAUSE_VALUES);
