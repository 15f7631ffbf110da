/**
 * Updates a queue's record after deaths in its ring (`remove_from_queue`). The transaction removes dead replicas, and a
 * mirror learns from it that it is the new leader (MIR-16). Each replica runs the transaction when it hears of the
 * deaths. Only the new leader writes its own pid.
 */
import type { ExitReason, Pid } from '../../../world/erlang/message.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import { DROPPED } from '../classic/exit-reasons.ts';
import { copyWithMirrors, getLeaderPid, getMirrors } from '../classic/mirror-lists.ts';
import type { Transaction } from '../../metadata/database.ts';
import { mirrorRemoved } from '../../../world/records/cluster.ts';
import type { NodeName } from '../../../world/records/names.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { maybeAutoSync } from './mirror-set.ts';
import { getActualNodes, listPossibleNodes, readPolicyKey, suggestNodes } from './placement.ts';
import { listQueueLocks } from '../shared/queue-store.ts';
import { storeUpdatedMirrors } from './queue-store.ts';

const { MIR_16, MIR_18, MIR_19 } = rulesByName;

export type Removal =
  | { readonly outcome: 'not_found' }
  /** The policy demands a synchronised leader, and no mirror is synchronised (MIR-17). */
  | { readonly outcome: 'not_synced' }
  | {
      readonly outcome: 'ok';
      readonly leader: Pid;
      /** Nodes that should get a mirror now (MIR-19). */
      readonly extraNodes: readonly string[];
      /** The record as written by the leader or for the leader; null if another replica leads or nothing changed. */
      readonly written: QueueRecord | null;
      /** The record before the transaction. */
      readonly found: QueueRecord;
    };

interface RemovalDecision {
  readonly removal: Removal;
  readonly removed: readonly Pid[];
}

/**
 * Removes dead replicas from the record. Runs in `process`, which is the replica `self` or its coordinator. A
 * coordinator backs off if an older transaction holds the record (CLU-28), because that pause decides how a stale
 * leader ends (MIR-26). A mirror waits for the lock, which is a simplification: Mnesia makes it back off too.
 */
export function removeFromQueue(
  context: NodeContext,
  process: ErlangProcess,
  queue: string,
  self: Pid,
  deadGms: readonly Pid[],
  reason: ExitReason,
  done: (removal: Removal) => void,
): void {
  context.database.transaction<RemovalDecision>(
    process,
    { locks: listQueueLocks(queue), lockRounds: process.pid === self ? 0 : 1 },
    (transaction) => removeWithin(transaction, context, queue, self, deadGms),
    ({ removal, removed }) => {
      const { vm } = context;
      vm.markRule(MIR_16);
      vm.markRule(MIR_18);
      const leader = removal.outcome === 'ok' ? removal.leader.node : '';
      for (const pid of removed) recordRemoved(context, queue, pid.node, classifyReason(reason), leader);
      if (removal.outcome !== 'ok' || removal.written === null) return done(removal);
      done({ ...removal, extraNodes: listExtraNodes(context, removal.written, deadGms) });
    },
  );
}

/** Writes the record without the dead replicas, and decides which replica leads. */
function removeWithin(
  transaction: Transaction,
  context: NodeContext,
  queue: string,
  self: Pid,
  deadGms: readonly Pid[],
): RemovalDecision {
  const record = transaction.read(rabbitQueue, queue);
  if (record === undefined) return { removal: { outcome: 'not_found' }, removed: [] };
  const before = getMirrors(record);
  const gmPids = before.gmPids.filter((pair) => !deadGms.includes(pair.gm));
  const alive = [getLeaderPid(record)!, ...before.slavePids].filter((pid) =>
    gmPids.some((pair) => pair.replica === pid),
  );
  // Mirrors stand in order of age. The first living replica becomes leader, synchronised or not.
  const [leader, ...mirrors] = alive.length > 0 ? alive : [getLeaderPid(record)!, ...before.slavePids];
  const decided = {
    outcome: 'ok',
    leader: leader!,
    extraNodes: [],
    written: null,
    found: record,
  } as const;
  const unchanged = leader === record.pid && mirrors.length === before.slavePids.length;
  if (unchanged) return { removal: decided, removed: [] };
  const removed = before.slavePids.filter((pid) => !alive.includes(pid));
  if (leader !== record.pid && leader !== self) {
    storeUpdatedMirrors(transaction, context, copyWithMirrors(record, { slavePids: alive, gmPids }));
    return { removal: decided, removed };
  }
  if (
    leader === self &&
    leader !== record.pid &&
    before.syncSlavePids.length === 0 &&
    promoteOnFailure(record) === 'when-synced'
  ) {
    return { removal: { outcome: 'not_synced' }, removed: [] };
  }
  const next = copyWithMirrors(record, { slavePids: mirrors, gmPids });
  const written = storeUpdatedMirrors(transaction, context, { ...next, pid: leader });
  // The request leaves before the commit, so the ring can hear of the deaths while the record is still locked.
  maybeAutoSync(context, written, { isInTransaction: true });
  return { removal: { ...decided, written }, removed };
}

/** Records that a mirror is no longer listed. `leader` is the leader's node; empty if there is none. */
export function recordRemoved(
  context: NodeContext,
  queue: string,
  node: NodeName,
  why: string,
  leader = '',
): void {
  const { journal } = context.vm.simulation;
  journal.record(mirrorRemoved, { queue: context.queueId(queue), node, why, by: context.node, leader });
}

/** The reason of a replica's end, as one word for the journal. */
export function classifyReason(reason: ExitReason): 'policy' | 'shutdown' | 'failure' {
  if (reason === DROPPED) return 'policy';
  return reason.startsWith('shutdown') || reason === 'normal' ? 'shutdown' : 'failure';
}

/** The effective `ha-promote-on-failure`. Without a setting, any mirror is promoted (MIR-18). */
export function promoteOnFailure(record: QueueRecord): 'always' | 'when-synced' {
  return readPolicyKey(record, 'ha-promote-on-failure') === 'when-synced' ? 'when-synced' : 'always';
}

function listExtraNodes(context: NodeContext, record: QueueRecord, deadGms: readonly Pid[]): string[] {
  const dead = deadGms.map((pid) => pid.node);
  const possible = listPossibleNodes(context).filter((node) => !dead.includes(node));
  const { mirrors } = getActualNodes(record, context.node);
  const extra = suggestNodes(context, record, possible).mirrors.filter((node) => !mirrors.includes(node));
  if (extra.length > 0) context.vm.markRule(MIR_19);
  return extra;
}
