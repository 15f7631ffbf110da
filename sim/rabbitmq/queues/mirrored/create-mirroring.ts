/**
 * Mirroring as the processes of classic queues use it. This file starts and ends mirroring for a leader, moves
 * leaders, and passes a leader's messages to `leader-sync` and `mirror-set`.
 */
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import type { QueueLeadership } from '../../broker/queue-type.ts';
import type { Transaction } from '../../metadata/database.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { CallFrom, CallRequest, Message, Pid } from '../../../world/erlang/message.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import type {
  QueueCall,
  QueueMailbox,
  QueuePid,
  QueueRequest,
  ToLeader,
} from '../classic/leader-messages.ts';
import type { MirroredLeader, Mirroring } from '../classic/mirroring.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { listQueueLocks, storeQueue } from '../shared/queue-store.ts';
import { MirrorCoordinator } from './coordinator.ts';
import type { GmPid } from './gm-messages.ts';
import type { Batch, RunBackingQueue, SyncStart } from './instructions.ts';
import { LeaderQueue } from './leader-queue.ts';
import { LeaderSync } from './leader-sync.ts';
import type { GmDeathsCall } from './mirror-callback.ts';
import { addMirrors, dropMirror, updateMirrors } from './mirror-set.ts';
import { MirrorSupervisor } from './mirror-supervisor.ts';
import type { CancelSyncMirrors, SyncMirrors } from './operator-calls.ts';
import { getActualNodes, isMirrored, isMirroredOnNodes, readPolicyKey, suggestNodes } from './placement.ts';
import { stopAllMirrors } from './stop-mirrors.ts';
import type { SyncComplete, SyncerSignal, SyncMessages } from './sync-messages.ts';
import { getMirrors, copyWithMirrors } from '../classic/mirror-lists.ts';

const { MIR_1, MIR_9, MIR_21, MIR_22, MIR_25, MIR_51, MIR_61 } = rulesByName;

declare module '../classic/leader-messages.ts' {
  interface MirroringMessages {
    ring: Batch | Message<'joined'>;
    sync: SyncStart | SyncMessages | SyncComplete | SyncerSignal;
    replica: RunBackingQueue | Message<'go'>;
  }
  interface MirroringCalls {
    mirror: CallRequest<'go', 'ok'> | GmDeathsCall;
    leader: SyncMirrors | CancelSyncMirrors;
  }
}

/** Interval and number of the checks whether a leader has moved. */
const LOOK_INTERVAL_US = 100_000;
const LOOKS = 100;

/** Creates the mirroring for a node's classic queue type. All its state is in processes of the node. */
export function createMirroring(): Mirroring {
  const mirroring: Mirroring = {
    isMirrored,
    leadership,

    eligibleLeaders(context, record) {
      if (!isMirroredOnNodes(record)) return null;
      const { leader, mirrors } = suggestNodes(context, record);
      return [leader, ...mirrors];
    },

    startMirroring(leader, done) {
      leader.context.vm.markRule(MIR_1);
      MirrorSupervisor.of(leader.context, mirroring);
      perform(startMirroring(leader), done);
    },

    policyChanged(leader) {
      const record = leader.record();
      if (record === undefined) return;
      const queue = leader.backingQueue;
      if (!(queue instanceof LeaderQueue)) {
        if (isMirrored(record)) mirroring.startMirroring(leader, () => {});
      } else if (isMirrored(record)) updateMirrors(leader.context, leader.process, record, () => {});
      else {
        leader.context.vm.markRule(MIR_25);
        leader.process.unlink(queue.coordinator);
        stopAllMirrors(leader, queue, MIR_22, () => (leader.work.backingQueue = queue.inner));
      }
    },

    handleLeaderMessage,

    endSynchronisation({ backingQueue: queue }, done) {
      if (queue instanceof LeaderQueue && queue.eagerSync !== undefined) queue.eagerSync.abandon(done);
      else done();
    },

    beforeShutdown(leader, done) {
      const queue = leader.backingQueue;
      const record = leader.record();
      if (!(queue instanceof LeaderQueue) || record === undefined) return done();
      const mayPromote = readPolicyKey(record, 'ha-promote-on-shutdown') === 'always';
      if (getMirrors(record).syncSlavePids.length > 0 || mayPromote) return done();
      const obstacles = {
        'ha-sync-mode': readPolicyKey(record, 'ha-sync-mode') === 'automatic' ? undefined : 'manual',
        'ha-promote-on-shutdown': 'when-synced',
      };
      const hasMirrors = getMirrors(record).slavePids.length > 0;
      stopAllMirrors(leader, queue, MIR_21, () => done(hasMirrors ? obstacles : undefined));
    },

    beforeDelete(leader, done) {
      const queue = leader.backingQueue;
      if (queue instanceof LeaderQueue) stopAllMirrors(leader, queue, MIR_22, done);
      else done();
    },

    restartAsMirror(context, process, record) {
      process.deliver({ type: 'go' });
      return MirrorSupervisor.of(context, mirroring).mirror(process, record.name);
    },

    virtualHostUp(context) {
      MirrorSupervisor.of(context, mirroring).startMirrors();
    },

    stop(context, _caller, done) {
      MirrorSupervisor.of(context, mirroring).end();
      done();
    },
  };
  return mirroring;
}

function handleLeaderMessage(
  leader: MirroredLeader,
  message: QueueMailbox | QueueRequest,
  from?: CallFrom<QueueRequest>,
): boolean {
  const queue = leader.backingQueue;
  const mirrored = queue instanceof LeaderQueue ? queue : undefined;
  switch (message.type) {
    case 'run_backing_queue':
      if (mirrored !== undefined) runBackingQueue(mirrored, message);
      return true;
    case 'sync_mirrors':
      if (mirrored === undefined || from === undefined) return false;
      mirrored.eagerSync = new LeaderSync(leader, mirrored, from);
      return true;
    case 'cancel_sync_mirrors':
      if (from === undefined) return false;
      if (mirrored?.eagerSync === undefined) leader.process.reply(from, 'not_syncing');
      else mirrored.eagerSync.cancel(from);
      return true;
    case 'syncer_ready':
    case 'syncer_next':
      mirrored?.eagerSync?.handle(message);
      return true;
    case 'EXIT':
      return mirrored?.eagerSync?.handleExit(message) === true;
    case 'sync_start':
      // Another leader treats this one as its mirror.
      leader.context.vm.markRule(MIR_61);
      leader.deleteAsRival();
      return true;
    case 'gm':
      leader.context.vm.markRule(MIR_61);
      leader.crash();
      return true;
    // These messages were sent to this process while it was a mirror, or come from monitors that it no longer needs.
    case 'sync_messages':
    case 'sync_complete':
    case 'joined':
    case 'DOWN':
      return true;
    case 'go':
      if (from !== undefined) leader.process.reply(from, 'ok');
      return true;
    default:
      // A ring process reports deaths to its coordinator as soon as its mirror leads.
      message satisfies ToLeader | QueueCall | Message<'decide'> | GmDeathsCall;
      return false;
  }
}

function runBackingQueue(queue: LeaderQueue, { action, channel }: RunBackingQueue): void {
  if (action === 'depth') queue.broadcastDepth();
  else if (action === 'sender_death' && channel !== null) queue.senderDied(channel);
}

/**
 * Starts mirroring for a leader (`init_with_existing_bq`): first coordinator and ring, then the record, then the
 * mirrors. The leader waits for each mirror. So a newly declared queue has all its mirrors, synchronised, before its
 * client gets an answer (MIR-9). Runs in the leader's process, which is blocked meanwhile.
 */
function* startMirroring(leader: MirroredLeader): Task {
  const { process, context } = leader;
  const before = leader.record();
  if (before === undefined) return;
  const queue = before.name;
  const coordinator = new MirrorCoordinator(context, queue, process.pid, null);
  process.link(coordinator.pid);
  const failed = (): void => process.exit('coordinator_not_started');
  const gm = yield* wait<GmPid>((joined) =>
    process.call(coordinator.pid, { type: 'get_gm' }, { reply: joined, failed }),
  );
  const record = yield* wait<QueueRecord | undefined>((written) =>
    context.database.transaction(
      process,
      { locks: listQueueLocks(queue) },
      (transaction) => writeRing(transaction, queue, { gm, replica: process.pid }),
      written,
    ),
  );
  context.vm.markRule(MIR_9);
  const nodes = record === undefined ? [] : suggestNodes(context, record).mirrors;
  yield* wait((running) => addMirrors(process, queue, nodes, 'sync', running));
  const mirrored = new LeaderQueue(process, leader.backingQueue, { gm, coordinator: coordinator.pid });
  leader.work.backingQueue = mirrored;
  mirrored.broadcastDepth();
}

/** Adds the leader's ring process to the record of the queue. Returns the new record; undefined if there is none. */
function writeRing(
  transaction: Transaction,
  queue: string,
  pair: { readonly gm: Pid; readonly replica: QueuePid },
): QueueRecord | undefined {
  const record = transaction.read(rabbitQueue, queue);
  if (record === undefined) return undefined;
  const gmPids = [pair, ...getMirrors(record).gmPids];
  return storeQueue(transaction, { ...copyWithMirrors(record, { gmPids }), state: 'live' });
}

/**
 * Moves the leader of a mirrored queue to another node (MIR-51). All replicas except the one on that node are dropped,
 * the leader included. So the remaining replica is promoted, synchronised or not. Then the mirrors that the policy
 * wants are started again, empty.
 */
const leadership: QueueLeadership = {
  isReplicated: isMirrored,

  replicas(context, record) {
    const { leader, mirrors } = suggestNodes(context, record);
    return [leader, ...mirrors];
  },

  transfer(context, caller, record, destination, done) {
    perform(moveLeader(context, caller, record, destination), done);
  },
};

/** Returns an error, or null. */
function* moveLeader(
  context: NodeContext,
  caller: ErlangProcess,
  record: QueueRecord,
  destination: string,
): Task<'timeout' | null> {
  context.vm.markRule(MIR_51);
  const { leader, mirrors } = getActualNodes(record, context.node);
  const present = [leader, ...mirrors];
  const missing = present.includes(destination) ? [] : [destination];
  yield* wait((running) => addMirrors(caller, record.name, missing, 'sync', running));
  for (const node of present)
    if (node !== destination) dropMirror(context, caller, record.name, node, MIR_51);
  const moved = yield* awaitLeader(context, caller, record.name, destination);
  if (moved === null) return 'timeout';
  yield* wait((updated) => updateMirrors(context, caller, moved, updated));
  return null;
}

/** Checks every 100 ms, for 10 s, whether the leader is on the destination node. Returns the record then, or null. */
function* awaitLeader(
  context: NodeContext,
  caller: ErlangProcess,
  queue: string,
  destination: string,
): Task<QueueRecord | null> {
  for (let look = 0; look < LOOKS; look += 1) {
    const record = context.database.read(rabbitQueue, queue);
    if (record === undefined) return null;
    if (record.pid?.node === destination) return record;
    yield* wait((rested) => caller.sleep(LOOK_INTERVAL_US, rested));
  }
  return null;
}
