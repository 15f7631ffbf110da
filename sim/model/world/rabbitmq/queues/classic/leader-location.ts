/** Chooses the node on which the leader of a new queue starts (MIR-7). */
import { excludeDrained } from '../../broker/connections/maintenance.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import { findRunningNodes } from '../../broker/running-nodes.ts';
import type { ErlangProcess } from '../../../erlang/erlang-process.ts';
import { isBalanced, findLeastLeading } from '../shared/placement.ts';
import { rulesByName } from '../../../../catalog/rules/registry.ts';

const { BRK_16, MIR_7 } = rulesByName;

/**
 * Finds the node for the leader, in `caller`. `eligible` lists the nodes that a mirroring policy allows; null allows
 * all running nodes. An exclusive queue stays with its connection (BRK-16).
 */
export function locateLeader(
  context: NodeContext,
  caller: ErlangProcess,
  record: QueueRecord,
  eligible: readonly string[] | null,
  done: (node: string) => void,
): void {
  const { vm, node, database, config } = context;
  if (record.exclusiveOwner !== null) {
    vm.markRule(BRK_16);
    return done(node);
  }
  vm.markRule(MIR_7);
  if (!config.queueOptions.classic.queueArguments.includes('x-queue-leader-locator'))
    return done(applyMasterLocator(context, record, eligible));
  if (!isBalanced(context, record)) return done(node);
  findRunningNodes(context, caller, (running) =>
    done(findLeastLeading(context, excludeDrained(database, running).toSorted(), getLeaderNode)),
  );
}

function getLeaderNode({ type, pid }: QueueRecord): string | undefined {
  return type === 'classic' ? pid?.node : undefined;
}

function applyMasterLocator(
  context: NodeContext,
  record: QueueRecord,
  eligible: readonly string[] | null,
): string {
  const { vm, node } = context;
  const nodes = eligible === null || eligible.length === 0 ? context.database.runningNodes() : eligible;
  switch (readLocator(context, record)) {
    case 'random': {
      const candidates = excludeDrained(context.database, nodes);
      if (candidates.length === 0) return node;
      return vm.simulation.random.stream(`queue-master-locator/${node}`).pick(candidates);
    }
    case 'min-masters':
      return findNodeWithFewestLeaders(context, excludeDrained(context.database, nodes));
    default:
      return node;
  }
}

/**
 * The locator of versions without `x-queue-leader-locator` for classic queues: from argument, policy or configuration,
 * in this order. Unknown words are skipped.
 */
function readLocator(context: NodeContext, record: QueueRecord): string {
  const candidates = [
    record.arguments['x-queue-master-locator'],
    record.policy?.definition['queue-master-locator'],
    context.config.queueMasterLocator,
  ];
  const known = candidates.find(
    (word) => word === 'client-local' || word === 'min-masters' || word === 'random',
  );
  return typeof known === 'string' ? known : 'client-local';
}

/** The node that leads the fewest queues. Ties go to the smallest name. */
function findNodeWithFewestLeaders(context: NodeContext, nodes: readonly string[]): string {
  const leaders = new Map(nodes.toSorted((a, b) => (a < b ? -1 : 1)).map((node) => [node, 0]));
  for (const [, { pid }] of context.database.entries(rabbitQueue)) {
    const count = pid === null ? undefined : leaders.get(pid.node);
    if (pid !== null && count !== undefined) leaders.set(pid.node, count + 1);
  }
  let best = context.node;
  let fewest = Infinity;
  for (const [node, count] of leaders) {
    if (count >= fewest) continue;
    best = node;
    fewest = count;
  }
  return best;
}
