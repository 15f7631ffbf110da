/** Lists of mirrors in the record of a classic queue (MIR-6). A queue that never had a mirror has no lists. */
import type { QueueRecord } from '../../broker/queue-record.ts';
import { assumePid, type Pid } from '../../../world/erlang/message.ts';
import type { QueuePid } from './leader-messages.ts';

/** A replica and its ring process. */
export interface GmPair {
  readonly gm: Pid;
  readonly replica: QueuePid;
}

export interface MirrorLists {
  /** Mirrors, oldest first. */
  readonly slavePids: readonly QueuePid[];
  /** Synchronised mirrors, newest first. */
  readonly syncSlavePids: readonly QueuePid[];
  readonly gmPids: readonly GmPair[];
  readonly slavePidsPendingShutdown: readonly Pid[];
}

const NO_MIRRORS: MirrorLists = {
  slavePids: [],
  syncSlavePids: [],
  gmPids: [],
  slavePidsPendingShutdown: [],
};
const NO_NODES: readonly string[] = [];

/** The leader in the record of a classic queue. */
export function getLeaderPid({ pid }: QueueRecord): QueuePid | null {
  return pid === null ? null : assumePid<QueuePid>(pid);
}

/** The mirrors of a live record. A durable record has empty lists. */
export function getMirrors({ typeProcesses }: QueueRecord): MirrorLists {
  return typeProcesses === undefined ? NO_MIRRORS : (typeProcesses as MirrorLists);
}

export function isListedMirror(record: QueueRecord | undefined, replica: QueuePid): boolean {
  return record !== undefined && getMirrors(record).slavePids.includes(replica);
}

/** Nodes from which the queue could be recovered, oldest mirror first; in the durable record too. */
export function listRecoverableSlaves({ typeState }: QueueRecord): readonly string[] {
  return typeState === undefined ? NO_NODES : (typeState as readonly string[]);
}

/** A copy of the record with changed lists of mirrors. */
export function copyWithMirrors(record: QueueRecord, changed: Partial<MirrorLists>): QueueRecord {
  return { ...record, typeProcesses: { ...getMirrors(record), ...changed } };
}

export function setRecoverableSlaves(record: QueueRecord, nodes: readonly string[]): QueueRecord {
  return { ...record, typeState: nodes };
}
