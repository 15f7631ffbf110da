/**
 * What a node of each version needs in memory and on disk, in bytes. The sizes were measured on 3.10.8, 4.2.5 and
 * 4.3.6; docs/internals/resources.md describes how. The other versions combine them as their sources
 * suggest.
 */

export interface Footprint {
  /** False: the sizes are those of other versions. */
  readonly isMeasured: boolean;
  /** Resident memory of a node without queues or clients. */
  readonly idleBytes: number;

  // --- quorum queues ---
  /** The prefix of the two settings below that the version reads. The other prefix has no effect. */
  readonly walKeys: 'raft' | 'quorum_queue';
  /** The defaults of `wal_max_size_bytes` and `wal_max_entries` (MEM-4). */
  readonly walMaxBytes: number;
  readonly walMaxEntries: number;
  /** What a message adds to its body in the WAL's tables, and in the WAL or a segment (DSK-4). */
  readonly tableEntryBytes: number;
  readonly logEntryBytes: number;
  /** An acknowledgement in the WAL, its tables or a segment. */
  readonly logAckBytes: number;
  /** The share of the copied bytes that stays resident after a WAL was copied to segments (MEM-3). */
  readonly residueShare: number;
  /** True: a snapshot frees the entries in the WAL's tables (MEM-8). */
  readonly snapshotsFreeTables: boolean;
  /** True: a body keeps the whole network read alive that it came with (MEM-12). */
  readonly keepsNetworkReads: boolean;
  /** What a waiting message takes in the memory of each member (MEM-9), and in its checkpoints on disk. */
  readonly indexEntryBytes: number;
  readonly checkpointEntryBytes: number;
  /** The distance between two checkpoints, where snapshots can be taken. It grows with the queue (DSK-7). */
  readonly checkpoints: {
    readonly minMessages: number;
    readonly maxMessages: number;
    readonly bytes: number;
    /** The log entries after the last checkpoint from which an empty queue takes a snapshot, unless QQ-56 applies. */
    readonly entriesIfEmpty: number;
  };
  /** The patch releases that the checkpoints follow, and the first one that takes them sooner. Absent: all agree. */
  readonly lateCheckpoints?: { readonly releases: string; readonly fixedIn: string };
  /** A segment is full at this size, even if it has fewer than `segment_max_entries` entries (DSK-7). */
  readonly segmentMaxBytes: number;

  // --- classic queues and streams ---
  /** True: a classic queue that is not lazy keeps its messages in memory until it pages them out (MEM-14). */
  readonly pagesClassicQueues: boolean;
  /** What a classic message in memory adds to its body. */
  readonly classicEntryBytes: number;
  /** True: the queue index keeps recent small messages in a journal in memory (MEM-13). */
  readonly hasIndexJournal: boolean;
  /** The working memory of the shared message store while it writes a backlog (MEM-13). */
  readonly storeCacheBytes: number;
  /** What a message adds to its body in a stream (DSK-8). */
  readonly streamEntryBytes: number;
}

const of310: Footprint = {
  isMeasured: true,
  idleBytes: 130_000_000,
  walKeys: 'raft',
  walMaxBytes: 536_870_912,
  walMaxEntries: Infinity,
  tableEntryBytes: 1_000,
  logEntryBytes: 310,
  logAckBytes: 60,
  residueShare: 0.3,
  snapshotsFreeTables: false,
  keepsNetworkReads: false,
  indexEntryBytes: 170,
  checkpointEntryBytes: 0,
  checkpoints: { minMessages: 2_048, maxMessages: 3_200_000, bytes: Infinity, entriesIfEmpty: 0 },
  segmentMaxBytes: Infinity,
  pagesClassicQueues: true,
  classicEntryBytes: 1_400,
  hasIndexJournal: true,
  storeCacheBytes: 45_000_000,
  streamEntryBytes: 80,
};

const of311: Footprint = { ...of310, isMeasured: false };

const of312: Footprint = { ...of311, pagesClassicQueues: false, storeCacheBytes: 16_000_000 };

const from40: Footprint = {
  ...of312,
  walMaxEntries: 500_000,
  tableEntryBytes: 700,
  logEntryBytes: 250,
  logAckBytes: 35,
  checkpointEntryBytes: 16,
  checkpoints: { minMessages: 8_192, maxMessages: 666_667, bytes: 128_000_000, entriesIfEmpty: 8_192 },
  classicEntryBytes: 850,
  hasIndexJournal: false,
  streamEntryBytes: 65,
};

// A footprint belongs to a series, so 4.0 follows the patch releases that need the most disk space.
const of40: Footprint = {
  ...from40,
  checkpoints: { ...from40.checkpoints, bytes: Infinity },
  lateCheckpoints: { releases: '4.0.0 to 4.0.7', fixedIn: '4.0.8' },
};

const of41: Footprint = {
  ...from40,
  residueShare: 0,
  snapshotsFreeTables: true,
  keepsNetworkReads: true,
  segmentMaxBytes: 64_000_000,
};

const of42: Footprint = { ...of41, isMeasured: true };

const of43: Footprint = {
  ...of42,
  idleBytes: 140_000_000,
  walKeys: 'quorum_queue',
  keepsNetworkReads: false,
  // Snapshots follow the bytes that they can reclaim, however long the queue is.
  checkpoints: { minMessages: 8_192, maxMessages: 8_192, bytes: 10_000_000, entriesIfEmpty: 0 },
};

export const footprints = { of310, of311, of312, of40, of41, of42, of43 };
