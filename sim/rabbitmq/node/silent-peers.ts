/**
 * The waits of a starting or stopping node while another node is silent (K-38). Feature flags are guarded by a lock
 * that all nodes must grant. At a start, a connected node must first confirm that the two nodes belong to the same
 * cluster and fit together; for this it asks all other nodes. A node that has vanished without a message blocks all
 * this until it is declared down.
 */
import { GLOBAL_NAME_SERVER, type AskAround } from '../../world/erlang/global-name-server.ts';
import { inTurn } from '../../kernel/callbacks.ts';
import { Priority } from '../../kernel/virtual-clock.ts';
import { perform, wait, type Task } from '../../kernel/task.ts';
import * as records from '../../world/records/cluster.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';
import type { TaskProcess } from '../../world/erlang/task-process.ts';

const { K_38 } = rulesByName;

/** The time limit for one node in `rabbit_nodes:list_running` (`FILTER_RPC_TIMEOUT`). */
const PATIENCE_US = 10_000_000;
/** The time after which a wait is recorded. Nodes that are up have answered by then. */
const NOTICEABLE_US = 1_000_000;

/** Asks a connected node whether this node fits, then takes the lock. */
export function waitToFit(steps: TaskProcess, then: () => void): void {
  const [first] = steps.vm.connectedNodes();
  if (first === undefined) then();
  else notedWait(steps, then, (done) => perform(probePeer(steps, first), done));
}

function* probePeer(steps: TaskProcess, peer: string): Task {
  yield* wait((answered) => ask(steps, peer, PATIENCE_US, answered));
  yield* wait((answered) => ask(steps, peer, PATIENCE_US, answered));
  yield* wait((taken) => takeLock(steps, taken));
}

/** Takes the lock without asking whether this node fits. */
export function waitForLock(steps: TaskProcess, then: () => void): void {
  if (steps.vm.connectedNodes().length === 0) then();
  else notedWait(steps, then, (done) => takeLock(steps, done));
}

/** Records a wait that takes long, with the peer that has been silent for longest. */
function notedWait({ vm }: TaskProcess, then: () => void, wait: (done: () => void) => void): void {
  const noting = vm.simulation.after(NOTICEABLE_US, Priority.timer, () => {
    const getHeardUs = (node: string): number => vm.netKernel.lastHeardUs(node) ?? Infinity;
    const [peer] = vm.isAlive ? vm.connectedNodes().toSorted((a, b) => getHeardUs(a) - getHeardUs(b)) : [];
    if (peer === undefined) return;
    vm.markRule(K_38);
    vm.simulation.journal.record(records.waitingForGlobal, { node: vm.node, peer });
  });
  wait(() => {
    vm.simulation.cancel(noting);
    then();
  });
}

function takeLock(steps: TaskProcess, done: () => void): void {
  inTurn(steps.vm.connectedNodes(), (node, next) => ask(steps, node, null, next), done);
}

function ask(steps: TaskProcess, node: string, patienceUs: number | null, then: () => void): void {
  const question: AskAround = { type: 'ask_around', patienceUs };
  steps.call({ node, name: GLOBAL_NAME_SERVER }, question, { reply: then, failed: then });
}
