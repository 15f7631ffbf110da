/** Chooses the node on which the leader of a new queue starts (MIR-7). */
import { excludeDrained } from '../../broker/connections/maintenance.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import { findRunningNodes } from '../../broker/running-nodes.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { isBalanced, findLeastLeading } from '../shared/placement.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';

const { BRK_16, CLU_34, MIR_7 } = rulesByName;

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
  const place = (chosen: string): void => {
    if (!database.isRunning(chosen)) vm.markRule(CLU_34);
    done(chosen);
  };
  if (!config.queueOptions.classic.queueArguments.includes('x-queue-leader-locator'))
    return applyMasterLocator(context, caller, record, eligible, place);
  if (!isBalanced(context, record)) return done(node);
  findRunningNodes(context, caller, (running) =>
    place(findLeastLeading(context, running.toSorted(), getLeaderNode)),
  );
}

function getLeaderNode({ type, pid }: QueueRecord): string | undefined {
  return type === 'classic' ? pid?.node : undefined;
}

function applyMasterLocator(
  context: NodeContext,
  caller: ErlangProcess,
  record: QueueRecord,
  eligible: readonly string[] | null,
  done: (node: string) => void,
): void {
  const { vm, node, database } = context;
  const locator = readLocator(context, record);
  if (locator === 'client-local') return done(node);
  const choose = (nodes: readonly string[]): void => {
    const candidates = excludeDrained(database, nodes);
    if (candidates.length === 0) done(node);
    else if (locator === 'min-masters') done(findNodeWithFewestLeaders(context, candidates));
    else done(vm.simulation.random.stream(`queue-master-locator/${node}`).pick(candidates));
  };
  if (eligible !== null && eligible.length > 0) return choose(eligible);
  findRunningNodes(context, caller, (running) =>
    choose(database.members().filter((member) => running.includes(member))),
  );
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
