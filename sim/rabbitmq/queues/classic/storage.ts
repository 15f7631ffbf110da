/**
 * How classic queues write messages to disk. Storage version 1 confirms a message when the disk has it, and writes
 * other messages after a short silence. Version 2 confirms a message when the operating system has it, and writes other
 * messages when many have gathered.
 */
import { getRule, type Rule } from '../../../catalog/rules/registry.ts';
import { extend } from '../../../kernel/extend.ts';
import type { ProcessConfig } from '../../broker/node-context.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';

export type StorageVersion = 1 | 2;

/** `queue_index_embed_msgs_below`: larger bodies go to the shared message store (DSK-2). */
export const EMBEDDED_MAX_BYTES = 4_096;

export interface StorageTraits {
  readonly version: StorageVersion;
  /**
   * True: a write is complete when the disk has it. False: a write is complete when the operating system has it, and a
   * power loss destroys the latest writes.
   */
  readonly waitsForDisk: boolean;
  /** True if large bodies are only written to the operating system, even if the index waits for the disk (BRK-88). */
  readonly cachesLargeBodies?: boolean;
  /** Number of journal entries above which they are written although no publisher waits. */
  readonly entriesMax: number;
  /** True if entries for which no publisher waits are written after a silence. */
  readonly writesWhenIdle: boolean;
  /** True if each message stores whether it was delivered before. Otherwise a watermark tells (BRK-24). */
  readonly flagsEachMessage: boolean;
  /** True if a purge that resets the index makes the next recovery one from a crash (BRK-71). */
  readonly purgeLosesTerms?: boolean;
  /** True if a transient message is written to the index when it has to wait behind another one (BRK-75). */
  readonly pagesOutBacklog?: boolean;
  /** A lower `x-max-priority` is raised to this one (BRK-78). */
  readonly lowestMaxPriority?: number;
  /** True if a recovery reads a whole segment of the index at once. False: one entry at a time. */
  readonly readsWholeSegments: boolean;
  /** Rules for writing before a confirm, losing unwritten and unsynced messages, recovery, and the redelivered flag. */
  readonly writing: Rule;
  readonly losing: Rule;
  readonly losingPower: Rule;
  readonly recovering: Rule;
  readonly flagging: Rule;
}

/** Storage version 1 of 3.10 (BRK-22 to BRK-26). */
const version1: StorageTraits = {
  version: 1,
  waitsForDisk: true,
  entriesMax: 32_768,
  writesWhenIdle: true,
  readsWholeSegments: true,
  flagsEachMessage: false,
  writing: getRule('BRK-22'),
  losing: getRule('BRK-23'),
  losingPower: getRule('BRK-88'),
  recovering: getRule('BRK-26'),
  flagging: getRule('BRK-24'),
};

/**
 * Storage version 2, the only one since 4.0. Real queues also write when they hibernate, after a second or more without
 * requests. Monitoring sends requests more often than that, also on the recorded clusters, so this is left out.
 */
const version2: StorageTraits = {
  version: 2,
  waitsForDisk: false,
  entriesMax: 4_096,
  writesWhenIdle: false,
  readsWholeSegments: false,
  flagsEachMessage: false,
  writing: getRule('C4-4'),
  losing: getRule('C4-5'),
  losingPower: getRule('C4-5'),
  recovering: getRule('C4-6'),
  flagging: getRule('C4-7'),
};

export const storageVersions = { 1: version1, 2: version2 };

/** Version 2 where a queue opts into it, before 4.0. */
const earlyVersion2: StorageTraits = {
  ...version2,
  writing: version1.losingPower,
  losing: version1.losingPower,
  losingPower: version1.losingPower,
  recovering: version1.recovering,
  flagging: version1.flagging,
};

/** True if the queue's argument, or else its policy, or else its node's setting selects version 2. */
export function asksForVersion2(config: ProcessConfig, { arguments: args, policy }: QueueRecord): boolean {
  return (args['x-queue-version'] ?? policy?.definition['queue-version'] ?? config.classicQueueVersion) === 2;
}

export function readStorageVersion(config: ProcessConfig, record: QueueRecord): StorageVersion {
  return asksForVersion2(config, record) ? 2 : config.classicStorage;
}

/** The redelivered flag changed in 4.3, without a new storage version (C4-7). */
export function chooseStorage(config: ProcessConfig, version: StorageVersion): StorageTraits {
  return extend(version > config.classicStorage ? earlyVersion2 : storageVersions[version], {
    cachesLargeBodies: !config.syncsMessageStore,
    flagsEachMessage: config.classicQueuesCountFailures,
    pagesOutBacklog: config.pagesOutBacklog,
    lowestMaxPriority: config.lowestMaxPriority ?? undefined,
    purgeLosesTerms: config.purgeLosesRecoveryTerms,
  });
}
