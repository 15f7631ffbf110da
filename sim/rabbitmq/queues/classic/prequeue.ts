/**
 * The process of a replica that was restarted after a crash and does not know its role yet (`rabbit_prequeue`, MIR-50).
 * If the leader is alive on another node, the process becomes a new, empty mirror. If no replica is alive, it becomes
 * the leader again, with the messages on disk. Otherwise another replica is about to take over, and the process checks
 * again after 25 ms.
 */
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import { anyAlive } from './calls.ts';
import { isOrderly } from './exit-reasons.ts';
import type { QueueMailbox } from './leader-messages.ts';
import { getMirrors } from './mirror-lists.ts';
import type { QueueBehaviour, QueueProcess } from './queue-process.ts';

const LOOK_AGAIN_US = 25_000;

interface QueueRoleFactory {
  lead(record: QueueRecord): QueueBehaviour;
  /** Returns undefined if the cluster has no mirroring. */
  mirror(record: QueueRecord): QueueBehaviour | undefined;
}

/** The role of a process, and the messages that it handles first in this role. Without behaviour, the process ends. */
interface QueueProcessRole {
  readonly behaviour: QueueBehaviour | undefined;
  readonly first: readonly QueueMailbox[];
}

/** The behaviour of the process until it gets the message `decide` and has found its role. */
export function createPrequeue(
  context: NodeContext,
  process: QueueProcess,
  queue: string,
  roles: QueueRoleFactory,
): QueueBehaviour {
  /** Messages that wait until the process has its role. */
  const held: QueueMailbox[] = [];
  const enter = (role: QueueProcessRole | null): void => {
    if (role === null) return void process.startTimer(LOOK_AGAIN_US, { type: 'decide' });
    if (role.behaviour === undefined) return process.exit('normal');
    process.become(role.behaviour);
    for (const message of [...role.first, ...held]) process.deliver(message);
  };
  return {
    handleMessage(message) {
      if (message.type === 'decide') perform(findRole(context, process, queue, roles), enter);
      else held.push(message);
    },
    handleCall() {},
    getPriority: () => 0,
    costUs: () => 0,
    onIdle() {},
    onExit() {},
    onShutdown: (reason) => process.exit(isOrderly(reason) ? reason : 'shutdown'),
    onVmDeath() {},
  };
}

/** Finds the role of the process. Returns null if another replica may still take over, so the process looks again. */
function* findRole(
  context: NodeContext,
  process: QueueProcess,
  queue: string,
  roles: QueueRoleFactory,
): Task<QueueProcessRole | null> {
  const record = context.database.read(rabbitQueue, queue);
  if (record === undefined) return { behaviour: undefined, first: [] };
  const leader = record.pid;
  const leaderMayBeHere =
    leader === null || leader.node === context.node || !context.database.isRunning(leader.node);
  const leaders = leader === null ? [] : [leader];
  const isLeaderAlive = yield* wait<boolean>((known) => anyAlive(context, process, leaders, known));
  if (isLeaderAlive) return { behaviour: roles.mirror(record), first: [] };
  const mirrors = getMirrors(record).slavePids;
  const isMirrorAlive = yield* wait<boolean>((known) => anyAlive(context, process, mirrors, known));
  if (!leaderMayBeHere || isMirrorAlive) return null;
  return { behaviour: roles.lead(record), first: [{ type: 'init' }] };
}
