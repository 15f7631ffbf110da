/**
 * Differences between RabbitMQ versions in how classic queues write messages to disk. 3.10 confirms a message when the
 * disk has it, and writes other messages after a short silence. 4.3 confirms a message when the operating system has
 * it, and writes other messages when many have gathered.
 */
import { getRule, type Rule } from '../../../../catalog/rules/registry.ts';
import type { Version } from '../../../../catalog/versions/versions.ts';
import { extend } from '../../../../kernel/extend.ts';

export interface StorageTraits {
  /**
   * True: a write is complete when the disk has it. False: a write is complete when the operating system has it, and a
   * power loss destroys the latest writes.
   */
  readonly waitsForDisk: boolean;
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
  /** Rules for writing before a confirm, losing unwritten messages, recovery, and the redelivered flag. */
  readonly writing: Rule;
  readonly losing: Rule;
  readonly recovering: Rule;
  readonly flagging: Rule;
}

/** Storage version 1 of 3.10 (BRK-22 to BRK-26). */
const version1: StorageTraits = {
  waitsForDisk: true,
  entriesMax: 32_768,
  writesWhenIdle: true,
  readsWholeSegments: true,
  flagsEachMessage: false,
  writing: getRule('BRK-22'),
  losing: getRule('BRK-23'),
  recovering: getRule('BRK-26'),
  flagging: getRule('BRK-24'),
};

/**
 * Storage version 2, the only one since 4.0. Real queues also write when they hibernate, after a second or more without
 * requests. Monitoring sends requests more often than that, also on the recorded clusters, so this is left out.
 */
const version2: StorageTraits = {
  waitsForDisk: false,
  entriesMax: 4_096,
  writesWhenIdle: false,
  readsWholeSegments: false,
  flagsEachMessage: false,
  writing: getRule('C4-4'),
  losing: getRule('C4-5'),
  recovering: getRule('C4-6'),
  flagging: getRule('C4-7'),
};

export const storageVersions = { 1: version1, 2: version2 };

/** The redelivered flag changed in 4.3, without a new storage version (C4-7). */
export function chooseStorage(version: Version): StorageTraits {
  return extend(storageVersions[version.classicStorage], {
    flagsEachMessage: version.classicQueuesCountFailures,
    pagesOutBacklog: version.pagesOutBacklog,
    lowestMaxPriority: version.lowestMaxPriority ?? undefined,
    purgeLosesTerms: version.purgeLosesRecoveryTerms,
  });
}
