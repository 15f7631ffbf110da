/** Changes the lists of mirrors in the records of queues (MIR-6). */
import type { Transaction } from '../../metadata/database.ts';
import { SMALL_MESSAGE_BYTES, type Pid } from '../../../world/erlang/message.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { readTimeSetting } from '../../broker/policies/queue-settings.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import type { QueuePid } from '../classic/leader-messages.ts';
import { listQueueLocks, storeQueue } from '../shared/queue-store.ts';
import type { QueueProcess } from '../classic/queue-process.ts';
import {
  getLeaderPid,
  getMirrors,
  listRecoverableSlaves,
  copyWithMirrors,
  setRecoverableSlaves,
} from '../classic/mirror-lists.ts';

const { MIR_60 } = rulesByName;

/** Stores a record with other mirrors, and updates the lists that depend on them. Part of a transaction. */
export function storeUpdatedMirrors(
  transaction: Transaction,
  context: NodeContext,
  record: QueueRecord,
): QueueRecord {
  const { slavePids, syncSlavePids } = getMirrors(record);
  const recoverable = updateRecoverable(
    slavePids.map((pid) => pid.node),
    listRecoverableSlaves(record),
    context.database.runningNodes(),
  );
  const updated = copyWithMirrors(record, {
    syncSlavePids: syncSlavePids.filter((pid) => slavePids.includes(pid)),
  });
  notifyLeader(context, record);
  return storeQueue(transaction, { ...setRecoverableSlaves(updated, recoverable), state: 'live' });
}

/** Makes the leader read its policy again. That only has an effect on a queue that can expire (MIR-60). */
function notifyLeader({ vm }: NodeContext, record: QueueRecord): void {
  const leader = getLeaderPid(record);
  if (leader === null || readTimeSetting(record, 'expires') === null) return;
  vm.markRule(MIR_60);
  vm.send(leader, { type: 'mirrors_changed' }, SMALL_MESSAGE_BYTES);
}

/** Nodes with mirrors, and stopped nodes that had one; as far as their age is known, the oldest first. */
function updateRecoverable(
  mirrorNodes: readonly string[],
  recoverable: readonly string[],
  running: readonly string[],
): string[] {
  const kept = recoverable.filter((node) => mirrorNodes.includes(node) || !running.includes(node));
  return [...kept, ...mirrorNodes.filter((node) => !recoverable.includes(node))];
}

/** Adds a new mirror at the end of the list, because mirrors stand in order of age (MIR-18). */
function addMirrorTo(
  transaction: Transaction,
  context: NodeContext,
  record: QueueRecord,
  replica: QueuePid,
  gm: Pid,
): QueueRecord {
  const { slavePids, gmPids } = getMirrors(record);
  const added = { slavePids: [...slavePids, replica], gmPids: [{ gm, replica }, ...gmPids] };
  return storeUpdatedMirrors(transaction, context, copyWithMirrors(record, added));
}

export type Listing =
  | {
      readonly outcome: 'new';
      readonly record: QueueRecord;
      /** Ring processes of the replicas that were listed before. */
      readonly others: readonly Pid[];
      /** Earlier mirrors on this node that failed to stop in time and still run. */
      readonly toStop: readonly Pid[];
      /** True if the record still listed a dead mirror of this node, which the new one replaces (MIR-50). */
      readonly replacesDead: boolean;
    }
  | { readonly outcome: 'stale' | 'duplicate_live_master' | 'existing' | 'master_in_recovery' };

/**
 * Adds a mirror that has joined the ring to its queue's record (MIR-13, MIR-26). The mirror is not added if its node
 * already has a replica. The transaction runs in the mirror's process.
 */
export function listMirror(
  context: NodeContext,
  process: QueueProcess,
  queue: string,
  gm: Pid,
  done: (listing: Listing) => void,
): void {
  const { vm, node } = context;
  context.database.transaction<Listing>(
    process,
    { locks: listQueueLocks(queue) },
    (transaction) => {
      const record = transaction.read(rabbitQueue, queue);
      if (record === undefined) return { outcome: 'master_in_recovery' };
      const { slavePids, gmPids, slavePidsPendingShutdown } = getMirrors(record);
      const list = (present: QueueRecord, replacesDead: boolean): Listing => ({
        outcome: 'new',
        record: addMirrorTo(transaction, context, present, process.pid, gm),
        others: getMirrors(present).gmPids.map((pair) => pair.gm),
        toStop: slavePidsPendingShutdown.filter((pid) => vm.isProcessAlive(pid)),
        replacesDead,
      });
      if (record.pid?.node === node)
        return { outcome: vm.isProcessAlive(record.pid) ? 'duplicate_live_master' : 'stale' };
      const ours = slavePids.find((pid) => pid.node === node);
      if (ours === undefined) return list(record, false);
      if (vm.isProcessAlive(ours)) return { outcome: 'existing' };
      const without = copyWithMirrors(record, {
        slavePids: slavePids.filter((pid) => pid !== ours),
        gmPids: gmPids.filter((pair) => pair.replica !== ours),
      });
      return list(without, true);
    },
    done,
  );
}
