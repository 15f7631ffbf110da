/**
 * Finds a new home for durable queues whose leader's node is forgotten or reset (CLU-19, CLU-20). The new home is the
 * stopped node with the oldest mirror: it recovers the queue from its own disk when it boots. Without such a node the
 * queue is deleted.
 */
import { Pid } from '../../../world/erlang/message.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { Transaction } from '../../metadata/database.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitDurableQueue, rabbitQueue } from '../../broker/queue-record.ts';
import { forgetQueueRecords } from '../../broker/routing/binding.ts';
import { listRecoverableSlaves } from '../classic/mirror-lists.ts';
import { queueDeleted } from '../../../world/records/cluster.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';

const { CLU_19, CLU_33 } = rulesByName;

/** A creation number that no VM ever has. A pid with this number names a node, not a process. */
const NO_CREATION = -1;

/**
 * Moves durable classic queues with a leader on `deadNode` to a stopped node that had a mirror. Runs in `caller`, which
 * is blocked until `done` is called.
 */
export function rehomeDurableQueues(
  context: NodeContext,
  caller: ErlangProcess,
  deadNode: string,
  done: () => void,
  why: 'forget_cluster_node' | 'home_reset' = 'forget_cluster_node',
): void {
  const { database, vm } = context;
  vm.markRule(CLU_19);
  const qualifies = (node: string): boolean =>
    node !== context.node && database.members().includes(node) && !database.isRunning(node);
  database.transaction(
    caller,
    { locks: [rabbitDurableQueue.name, rabbitQueue.name] },
    (transaction) => rehomeWithin(transaction, deadNode, qualifies),
    (deleted) => {
      for (const name of deleted) {
        vm.markRule(CLU_33);
        const queue = context.queueId(name);
        const { journal } = vm.simulation;
        journal.record(queueDeleted, {
          queue,
          node: context.node,
          why,
          because: vm.why.acts(caller),
        });
      }
      done();
    },
  );
}

/**
 * Changes the records. `qualifies` says whether a node may recover a queue. Returns the names of the queues that were
 * deleted because no node can recover them.
 */
export function rehomeWithin(
  transaction: Transaction,
  deadNode: string,
  qualifies: (node: string) => boolean,
): string[] {
  const deleted: string[] = [];
  for (const name of transaction.keys(rabbitDurableQueue)) {
    const record = transaction.read(rabbitDurableQueue, name)!;
    const { pid } = record;
    if (record.type !== 'classic' || pid === null || pid.node !== deadNode) continue;
    const home = listRecoverableSlaves(record).find((node) => node !== deadNode && qualifies(node));
    if (home === undefined) deleted.push(name);
    else {
      const next = { ...record, pid: new Pid(home, NO_CREATION, pid.process) };
      transaction.write(rabbitDurableQueue, name, next);
    }
  }
  forgetQueueRecords(transaction, new Set(deleted));
  return deleted;
}
