/**
 * Changes to the replicas of a queue (`rabbit_mirror_queue_misc`): adds mirrors on other nodes, drops replicas, and
 * follows the policy. Each function runs in the process that is passed to it.
 */
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { defineName, type CallRequest, type Message } from '../../../world/erlang/message.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import { inTurn } from '../../../kernel/callbacks.ts';
import { rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import { DROPPED } from '../classic/exit-reasons.ts';
import type { DropReplica, QueuePid } from '../classic/leader-messages.ts';
import { TaskProcess } from '../../../world/erlang/task-process.ts';
import { getActualNodes, readPolicyKey, suggestNodes } from './placement.ts';
import { getLeaderPid, getMirrors } from '../classic/mirror-lists.ts';

const { MIR_4, MIR_22, MIR_25, MIR_28 } = rulesByName;

/** Registered name of the process that starts mirrors on a node. */
export const MIRROR_SUPERVISOR = defineName<never, StartMirror>('rabbit_mirror_queue_sup');

export interface StartMirror extends CallRequest<'start_mirror', QueuePid> {
  readonly queue: string;
}

/** Tells a new mirror to join. As a call, it is answered when the mirror is listed. */
const GO: Message<'go'> = { type: 'go' };

export const SYNC_MIRRORS: Message<'sync_mirrors'> = { type: 'sync_mirrors' };

/**
 * Starts mirrors on these nodes, one after the other. The caller always waits for the answer of each node's supervisor,
 * so a silent node delays the caller until the node is known to be down. `sync` also waits until the mirror runs
 * (MIR-9). A node without a supervisor gets no mirror.
 */
export function addMirrors(
  caller: ErlangProcess,
  queue: string,
  nodes: readonly string[],
  mode: 'sync' | 'async',
  done: () => void,
): void {
  const request: StartMirror = { type: 'start_mirror', queue };
  const start = (node: string, next: () => void): void => {
    const started = (mirror: QueuePid): void => {
      if (mode === 'sync') return caller.call(mirror, GO, { reply: next, failed: next });
      caller.send(mirror, GO);
      next();
    };
    caller.call({ node, name: MIRROR_SUPERVISOR }, request, { reply: started, failed: next });
  };
  inTurn(nodes, start, done);
}

/**
 * Tells the replica on that node to end and to delete its content, unless it is the only replica (MIR-22).
 * `decidedBy` is the rule that demands this.
 */
export function dropMirror(
  context: NodeContext,
  caller: ErlangProcess,
  queue: string,
  node: string,
  decidedBy: Rule,
): void {
  const record = context.database.read(rabbitQueue, queue);
  if (record === undefined) return;
  const { slavePids } = getMirrors(record);
  if (record.pid?.node === node && slavePids.length === 0) return;
  const replica = [getLeaderPid(record)!, ...slavePids].find((pid) => pid.node === node);
  if (replica === undefined) return;
  context.vm.markRule(MIR_22);
  const exit: DropReplica = { type: 'EXIT', from: caller.pid, reason: DROPPED, rule: decidedBy };
  caller.send(replica, exit);
}

/** Moves the replicas to the nodes that the policy wants: adds mirrors first, then drops replicas (MIR-25). */
export function updateMirrors(
  context: NodeContext,
  caller: ErlangProcess,
  record: QueueRecord,
  done: () => void,
): void {
  context.vm.markRule(MIR_25);
  const actual = getActualNodes(record, context.node);
  const suggested = suggestNodes(context, record);
  const present = [actual.leader, ...actual.mirrors];
  const wanted = [suggested.leader, ...suggested.mirrors];
  const missing = wanted.filter((node) => !present.includes(node));
  const unwanted = present.filter((node) => !wanted.includes(node));
  addMirrors(caller, record.name, missing, 'async', () => {
    for (const node of unwanted) dropMirror(context, caller, record.name, node, MIR_25);
    maybeAutoSync(context, record);
    done();
  });
}

/**
 * Asks the leader to synchronise if `ha-sync-mode` is `automatic`. Does not wait for the synchronisation (MIR-28). A
 * new process sends the request after the caller's turn. A real transaction takes longer than that, so a request from
 * inside one is sent at once, and reaches another node before the commit does.
 */
export function maybeAutoSync(
  context: NodeContext,
  record: QueueRecord,
  { isInTransaction = false } = {},
): void {
  if (readPolicyKey(record, 'ha-sync-mode') !== 'automatic' || record.pid === null) return;
  context.vm.markRule(MIR_28);
  const task = new TaskProcess(context.vm, `auto_sync/${record.name}`);
  const end = (): void => task.finish();
  const ask = (): void => task.ask(getLeaderPid(record)!, SYNC_MIRRORS, { reply: end, failed: end });
  if (isInTransaction) ask();
  else task.deliverUrgent(ask);
}

/** Drops a leader on a node that the policy does not want, now that a synchronised mirror can take over (MIR-4). */
export function maybeDropLeader(context: NodeContext, caller: ErlangProcess, record: QueueRecord): void {
  const leaderNode = record.pid!.node;
  if (suggestNodes(context, record).leader === leaderNode) return;
  context.vm.markRule(MIR_4);
  dropMirror(context, caller, record.name, leaderNode, MIR_25);
}
