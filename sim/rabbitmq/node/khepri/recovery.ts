/**
 * Repairs the records of a node with Khepri at its boot and when another node comes back: queues whose process is gone
 * for good are deleted (K-31). Older versions also delete the queues of a node that is only unreachable (V40-6).
 */
import { deleteQueueRecords } from '../../broker/routing/binding.ts';
import { PREDECLARED_EXCHANGES, rabbitExchange, writeExchange } from '../../broker/routing/exchange.ts';
import { deleteSuccessor, isStillRunning, listBindings } from '../../broker/declarations/running-queues.ts';
import { askIfRunning } from '../../broker/running-nodes.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { recoverQueues } from '../../broker/declarations/recovery.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { listRecords } from '../../metadata/database.ts';
import { queueDeleted } from '../../../world/records/cluster.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';

const { K_15, K_31, K_40, V40_6 } = rulesByName;

/** Repairs the records inside `caller`. Calls `done` when the queues of this node have recovered. */
export function recoverRecords(context: NodeContext, caller: ErlangProcess, done: () => void): void {
  context.vm.markRule(K_15);
  const exchanges = (): void => recoverExchanges(context, caller, () => recoverQueues(context, caller, done));
  deleteNodeTransientQueues(context, caller, context.node, exchanges);
}

/** Deletes a node's transient queues whose processes are dead. If the node does not answer, nothing is deleted. */
export function deleteNodeTransientQueues(
  context: NodeContext,
  caller: ErlangProcess,
  node: string,
  done: () => void,
  timedOut?: () => void,
): void {
  askAboutTransientQueues(context, caller, node, (transient, alive) => {
    const dead = transient.filter((_record, at) => alive?.[at] === false);
    if (dead.length > 0) context.vm.markRule(K_31);
    deleteDeadQueueRecords(context, caller, dead, () => NO_RECORD, done, timedOut);
  });
}

/** Checks the transient queues of an announced peer in turn. Each counts as dead unless the peer answers (K-40). */
export function deleteQueuesOfAnnouncedNode(
  context: NodeContext,
  caller: ErlangProcess,
  node: string,
  done: () => void,
): void {
  const { vm } = context;
  const transient = listTransientQueues(context, node);
  let because = NO_RECORD;
  const remove = (dead: readonly QueueRecord[]): void => {
    if (dead.length > 0) vm.markRule(dead.some(isStillRunning) ? K_40 : K_31);
    deleteDeadQueueRecords(context, caller, dead, () => because || vm.why.apart(node), done, done);
  };
  const checkFrom = (first: number): void => {
    if (first === transient.length || !vm.netKernel.isConnected(node)) return remove(transient);
    askIfRunning(caller, node, (isRunning) => {
      if (!isRunning) {
        because ||= transient[first]!.pid!.process.vm.why.now.outage || vm.why.apart(node);
        return checkFrom(first + 1);
      }
      const listDead = (peer: Vm): readonly QueueRecord[] =>
        transient.filter(({ pid }, at) => at < first || !peer.isProcessAlive(pid!));
      caller.callNode(node, listDead, (dead) => remove(dead ?? transient));
    });
  };
  checkFrom(0);
}

/** Deletes the transient queues of a node that went down. A queue counts as dead if its node does not answer. */
export function deleteQueuesOfLostNode(
  context: NodeContext,
  caller: ErlangProcess,
  node: string,
  done: () => void,
): void {
  const { vm } = context;
  askAboutTransientQueues(context, caller, node, (transient, alive) => {
    const lost = transient.filter((_record, at) => alive?.[at] !== true);
    if (lost.length > 0) vm.markRule(V40_6);
    deleteDeadQueueRecords(context, caller, lost, (pid) => vm.why.gone(pid), done, done);
  });
}

/** Asks a node which of its transient queues are alive. `alive` is missing if the node does not answer. */
function askAboutTransientQueues(
  context: NodeContext,
  caller: ErlangProcess,
  node: string,
  then: (transient: readonly QueueRecord[], alive?: readonly boolean[] | null) => void,
): void {
  const transient = listTransientQueues(context, node);
  if (transient.length === 0) return then([]);
  const areAlive = (vm: Vm): readonly boolean[] => transient.map(({ pid }) => vm.isProcessAlive(pid!));
  caller.callNode(node, areAlive, (alive) => then(transient, alive));
}

function listTransientQueues({ database }: NodeContext, node: string): readonly QueueRecord[] {
  return listRecords(database, rabbitQueue).filter(
    ({ pid, durable, type }) => type === 'classic' && !durable && pid?.node === node,
  );
}

function deleteDeadQueueRecords(
  context: NodeContext,
  caller: ErlangProcess,
  dead: readonly QueueRecord[],
  findCause: (pid: Pid) => RecordNumber,
  done: () => void,
  timedOut: (() => void) | undefined,
): void {
  if (dead.length === 0) return done();
  context.database.transaction(
    caller,
    { locks: [] },
    (transaction) => {
      const still = dead.filter(({ name, pid }) => transaction.read(rabbitQueue, name)?.pid === pid);
      const bindings = listBindings(transaction, still.filter(isStillRunning));
      for (const { name } of still) deleteQueueRecords(transaction, name);
      if (context.config.queuesRemovedByName !== 'none')
        for (const record of dead) {
          const successor = transaction.read(rabbitQueue, record.name);
          if (successor !== undefined && hasSamePayloadVersion(record, successor))
            deleteSuccessor(
              context,
              transaction,
              successor,
              findCause(record.pid!) || context.vm.why.gone(record.pid!),
            );
        }
      return { deleted: still, bindings };
    },
    ({ deleted, bindings }) => {
      for (const missing of bindings) context.missingTopology?.missBinding(missing);
      const { journal } = context.vm.simulation;
      const liveDeletion = context.config.deletesSilentTransientQueues ? 'node_silent' : 'node_unreachable';
      for (const record of deleted) {
        const { name, pid } = record;
        const why = isStillRunning(record) ? liveDeletion : 'node_down';
        journal.record(queueDeleted, {
          queue: context.queueId(name),
          node: pid!.node,
          why,
          because: findCause(pid!),
        });
      }
      done();
    },
    timedOut,
  );
}

/**
 * The cleanup's only guard is Khepri's count of a record's changes, which starts again for a redeclared queue (K-39).
 * The record of a classic queue changes with its policy and its state.
 */
function hasSamePayloadVersion(a: QueueRecord, b: QueueRecord): boolean {
  return a.type === b.type && a.policyVersion === b.policyVersion && a.state === b.state;
}

/** Adds the predeclared exchanges to a new store. All other exchanges are still in the store (K-1). */
function recoverExchanges(context: NodeContext, caller: ErlangProcess, done: () => void): void {
  context.database.transaction(
    caller,
    { locks: [] },
    (transaction) => {
      for (const exchange of PREDECLARED_EXCHANGES)
        if (transaction.read(rabbitExchange, exchange.name) === undefined)
          writeExchange(transaction, exchange);
    },
    done,
  );
}
