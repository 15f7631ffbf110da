/**
 * `rabbitmq-queues rebalance` (MIR-51) moves leaders, one queue after the other. Leaders move away from nodes that lead
 * more than their share, to the replica whose node leads the fewest queues. Nodes under maintenance get no leaders
 * (BRK-56).
 */
import { toPlainName, getVhost } from '../../world/records/resource-name.ts';
import { compilePattern } from '../broker/amqp/pattern.ts';
import { excludeDrained } from '../broker/connections/maintenance.ts';
import type { NodeContext } from '../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../broker/queue-record.ts';
import { isReplicated, getQueueType } from '../broker/queue-facts.ts';
import type { BalanceRow, RebalanceCommand } from './node-commands.ts';
import { inTurn } from '../../kernel/callbacks.ts';
import { wait, type Task } from '../../kernel/task.ts';
import type { QueueTypeName } from '../../world/records/queue-types.ts';
import type { TaskProcess } from '../../world/erlang/task-process.ts';
import { listRecords } from '../metadata/database.ts';

interface RebalanceEntry {
  readonly messages: number;
  readonly record: QueueRecord;
  /** True: the leader was moved, or could not be moved. The leader stays on its present node. */
  readonly isSettled: boolean;
}

/** Queues by the node that leads them. The shortest queue comes first, settled queues come last. */
type QueuesByLeader = Map<string, RebalanceEntry[]>;

export function* rebalance(
  context: NodeContext,
  steps: TaskProcess,
  command: RebalanceCommand,
): Task<readonly BalanceRow[]> {
  const queuePattern = compilePattern(command.queuePattern);
  const vhostPattern = compilePattern(command.vhostPattern);
  const chosen = listRecords(context.database, rabbitQueue).filter(
    (record) =>
      (command.type === 'all' || command.type === record.type) &&
      vhostPattern.matches(getVhost(record.name)) &&
      isReplicated(context, record) &&
      (record.type !== 'stream' || context.config.movesStreamWriters) &&
      queuePattern.matches(toPlainName(record.name)),
  );
  // RabbitMQ reads the queues from a hash table. The order depends on the names but looks random, so a shuffle stands
  // for that order.
  context.vm.simulation.random.stream('rebalance/order of the table').shuffle(chosen);
  const running = excludeDrained(context.database, context.database.runningNodes());
  const most = Math.ceil(chosen.length / Math.max(1, running.length));
  const byNode = yield* wait<QueuesByLeader>((measured) => measure(context, steps, chosen, measured));
  for (
    let from = findOverloadedNode(byNode, most);
    from !== undefined;
    from = findOverloadedNode(byNode, most)
  )
    yield* moveOne(context, steps, byNode, from);
  return buildRows(byNode);
}

function measure(
  context: NodeContext,
  steps: TaskProcess,
  records: readonly QueueRecord[],
  done: (byNode: QueuesByLeader) => void,
): void {
  const byNode: QueuesByLeader = new Map();
  const count = (record: QueueRecord, next: () => void): void =>
    getQueueType(context, record).statistics(context, steps, record, (statistics) => {
      const messages =
        statistics === 'retry' ? 0 : statistics.messagesReady + statistics.messagesUnacknowledged;
      const node = record.pid?.node ?? context.node;
      // If two queues are equally long, the later queue in the table is moved first (`t22-drain-and-rebalance`).
      byNode.set(node, [{ messages, record, isSettled: false }, ...(byNode.get(node) ?? [])]);
      next();
    });
  inTurn(records, count, () => {
    for (const entries of byNode.values()) entries.sort((a, b) => a.messages - b.messages);
    done(byNode);
  });
}

/** The first node that leads more than `most` queues and has a queue that may still move. */
function findOverloadedNode(byNode: QueuesByLeader, most: number): string | undefined {
  const nodes = [...byNode.keys()].toSorted((a, b) => (a < b ? -1 : 1));
  return nodes.find((node) => {
    const entries = byNode.get(node)!;
    return entries.length > most && entries[0]?.isSettled === false;
  });
}

/** Tries to move the leader of a node's first queue. The queue is settled afterwards, even if it could not move. */
function* moveOne(context: NodeContext, steps: TaskProcess, byNode: QueuesByLeader, from: string): Task {
  const [entry, ...others] = byNode.get(from)!;
  const { record } = entry!;
  const { leadership } = getQueueType(context, record);
  const replicas = leadership!.replicas(context, record).filter((node) => node !== from);
  const [destination] = excludeDrained(context.database, replicas).toSorted(
    (a, b) => countLeaders(byNode, a) - countLeaders(byNode, b),
  );
  let to = from;
  if (destination !== undefined) {
    const refusal = yield* wait<unknown>((over) =>
      leadership!.transfer(context, steps, record, destination, over),
    );
    if (refusal === null) to = destination;
  }
  byNode.set(from, others);
  byNode.set(to, [...(byNode.get(to) ?? []), { ...entry!, isSettled: true }]);
}

function countLeaders(byNode: QueuesByLeader, node: string): number {
  return byNode.get(node)?.length ?? 0;
}

function buildRows(byNode: QueuesByLeader): BalanceRow[] {
  return [...byNode]
    .toSorted(([a], [b]) => (a < b ? 1 : -1))
    .map(([node, entries]) => ({
      node,
      quorum: countQueues(entries, 'quorum'),
      classic: countQueues(entries, 'classic'),
      stream: countQueues(entries, 'stream'),
    }));
}

function countQueues(entries: readonly RebalanceEntry[], type: QueueTypeName): number {
  return entries.filter(({ record }) => record.type === type).length;
}
