/**
 * Cleanup of the metadata after the application of another node has ended (CLU-17). The live records of queues whose
 * only process died there are deleted, with their live bindings. Each transaction deletes ten queues, so that other
 * transactions get their turn. Durable records stay: a durable queue is absent from then on (BRK-14), and a transient
 * queue no longer exists (BRK-15).
 *
 * Mirrored queues are left to their rings. Since 4.0, durable queues are left to their node (V40-1). A booting node
 * cleans up after its own earlier incarnation in the same way.
 *
 * Every surviving node does this cleanup, from a list of queue names made at the beginning. A client can declare a
 * queue again after the first survivor has deleted the queue. The next survivor then deletes the new queue because of
 * its name, although the new queue's process lives and has consumers (BRK-57). With Mnesia, exchanges hear of the
 * deleted bindings only after the last queue, which breaks those that a client has made again since (CLU-37).
 */
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import { toDisplayName } from '../../../world/records/resource-name.ts';
import { CONSISTENT_HASH, getRoutingType, rabbitExchange } from '../routing/exchange.ts';
import { bindingCleanedUp, bindingRemoved, queueDeleted, queueDown } from '../../../world/records/cluster.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import { type BindingRecord, rabbitRoute, removeBindingsTo, unindexBindings } from '../routing/binding.ts';
import type { NodeContext } from '../node-context.ts';
import { isReplicated } from '../queue-facts.ts';
import { rabbitDurableQueue, rabbitQueue, type QueueRecord } from '../queue-record.ts';
import { mayHaveLiveProcesses } from '../running-nodes.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { cite } from '../../../world/records/reasons.ts';

const { BRK_14, BRK_15, BRK_57, CLU_17, CLU_37, V40_1 } = rulesByName;

const QUEUES_PER_TRANSACTION = 10;
/** The locks for each queue: one for its record and one for its bindings. */
const LOCKS_PER_QUEUE = 2;

interface DeadQueueCandidate {
  readonly name: string;
  readonly pid: Pid;
}

interface RemovedQueue {
  readonly name: string;
  readonly durable: boolean;
  /** The node on which the queue's process ran or still runs. */
  readonly node: string;
  /** True if the queue's process has really ended. Otherwise only its node cannot be reached. */
  readonly ended: boolean;
  /** True if the queue was declared again after the dead one, and only has the same name. */
  readonly isNamesake: boolean;
  /** The record of the event that ended the dead process. */
  readonly because: RecordNumber;
}

/** Removes the queues that died with `deadNode`. Runs inside `caller`, which blocks during each transaction. */
export function purgeDeadQueues(
  context: NodeContext,
  caller: ErlangProcess,
  deadNode: string,
  done: () => void,
): void {
  context.vm.markRule(CLU_17);
  const candidates: DeadQueueCandidate[] = [];
  for (const [name, record] of context.database.entries(rabbitQueue)) {
    const { pid } = record;
    if (pid !== null && pid.node === deadNode && !isReplicated(context, record) && !isKept(context, record))
      candidates.push({ name, pid });
  }
  keepDead(context, caller, deadNode, candidates, (dead) => purgeFrom(context, caller, dead, 0, [], done));
}

function isKept({ config, vm }: NodeContext, { durable }: QueueRecord): boolean {
  if (!durable || !config.keepsLostQueues) return false;
  vm.markRule(V40_1);
  return true;
}

/** Keeps the queues whose process is dead. Only the node itself knows the processes of its present incarnation. */
function keepDead(
  context: NodeContext,
  caller: ErlangProcess,
  node: string,
  candidates: readonly DeadQueueCandidate[],
  then: (dead: readonly DeadQueueCandidate[]) => void,
): void {
  if (candidates.length === 0 || (node !== context.node && !mayHaveLiveProcesses(context, node)))
    return then(candidates);
  const areAlive = (vm: Vm): readonly boolean[] => candidates.map(({ pid }) => vm.isProcessAlive(pid));
  caller.callNode(node, areAlive, (alive) =>
    then(candidates.filter((_candidate, index) => alive?.[index] !== true)),
  );
}

function purgeFrom(
  context: NodeContext,
  caller: ErlangProcess,
  dead: readonly DeadQueueCandidate[],
  from: number,
  unbound: readonly BindingRecord[],
  done: () => void,
): void {
  const batch = dead.slice(from, from + QUEUES_PER_TRANSACTION);
  if (batch.length === 0) return notifyExchanges(context, caller, unbound, dead[0], done);
  const locks = [...batch.map(({ name }) => `${rabbitQueue.name}/${name}`), rabbitRoute.name];
  context.database.transaction(
    caller,
    { locks, lockRounds: batch.length * LOCKS_PER_QUEUE },
    (transaction) => {
      const removed: RemovedQueue[] = [];
      for (const { name, pid } of batch) {
        const record = transaction.read(rabbitQueue, name);
        // Another surviving node has already deleted the record.
        if (record === undefined) continue;
        transaction.delete(rabbitQueue, name);
        const durable = transaction.read(rabbitDurableQueue, name) !== undefined;
        const { node } = record.pid ?? pid;
        const isNamesake = record.pid !== pid;
        const because = context.vm.why.gone(pid);
        removed.push({ name, durable, node, ended: !pid.process.alive, isNamesake, because });
      }
      const names = removed.map(({ name }) => name);
      const bindings = names.length > 0 ? removeBindingsTo(transaction, 'queue', names, 'transient') : [];
      return { removed, bindings };
    },
    ({ removed, bindings }) => {
      for (const queue of removed) noteRemoval(context, queue);
      purgeFrom(context, caller, dead, from + QUEUES_PER_TRANSACTION, [...unbound, ...bindings], done);
    },
  );
}

/** Updates the indexes of topic and consistent-hash exchanges. Other types route by the bindings themselves. */
function notifyExchanges(
  context: NodeContext,
  caller: ErlangProcess,
  unbound: readonly BindingRecord[],
  dead: DeadQueueCandidate | undefined,
  done: () => void,
): void {
  const { database, vm, node } = context;
  const indexed = unbound.filter(({ source }) => {
    const exchange = database.read(rabbitExchange, source);
    return exchange !== undefined && ['topic', CONSISTENT_HASH].includes(getRoutingType(exchange));
  });
  if (indexed.length === 0 || database.group !== undefined) return done();
  database.transaction(
    caller,
    { locks: [rabbitRoute.name] },
    (transaction) => unindexBindings(transaction, indexed),
    (broken) => {
      const { journal } = vm.simulation;
      for (const { source, destination } of broken) {
        vm.markRule(CLU_37);
        const queue = context.queueId(destination);
        const because = journal.record(bindingCleanedUp, { node, queue, because: vm.why.gone(dead!.pid) });
        journal.record(bindingRemoved, { exchange: toDisplayName(source), queue, node, because });
      }
      done();
    },
  );
}

function noteRemoval(context: NodeContext, queue: RemovedQueue): void {
  const { name, durable, node, ended, isNamesake, because } = queue;
  const { journal } = context.vm.simulation;
  context.vm.markRule(durable ? BRK_14 : BRK_15);
  if (isNamesake) context.vm.markRule(BRK_57);
  else if (durable && ended) return;
  const why = isNamesake ? 'namesake_died' : 'node_down';
  const queueId = context.queueId(name);
  const fields = { queue: queueId, node, why, because } as const;
  const record = durable ? journal.record(queueDown, fields) : journal.record(queueDeleted, fields);
  cite(journal, record, 'queue', journal.text(queueId), durable ? { type: 'classic' } : { durable });
}
