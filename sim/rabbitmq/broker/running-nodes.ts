/** Questions to all nodes at once, which a silent node delays only up to a time limit. */
import type { ErlangProcess } from '../../world/erlang/erlang-process.ts';
import type { Vm } from '../../world/erlang/vm.ts';
import { allAtOnce } from '../../kernel/callbacks.ts';
import { Priority } from '../../kernel/virtual-clock.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';
import { isRabbitRunning } from '../partitions/port.ts';
import type { NodeContext } from './node-context.ts';

const { CLU_30, CLU_32 } = rulesByName;

const RUNNING_TIMEOUT_US = 10_000_000;

/** Blocks `caller` until all nodes have answered or the time is over. `done` gets the nodes that said yes. */
export function pollNodes(
  caller: ErlangProcess,
  nodes: readonly string[],
  question: (vm: Vm) => boolean,
  limitUs: number,
  done: (agreeing: readonly string[]) => void,
): void {
  if (nodes.length === 0) return done([]);
  const { vm } = caller;
  caller.blockUntil((resumeWith) => {
    const agreeing: string[] = [];
    let isOver = false;
    const end = (): void => {
      if (isOver) return;
      isOver = true;
      vm.simulation.cancel(timer);
      resumeWith(() => done(agreeing));
    };
    const timer = vm.simulation.after(limitUs, Priority.timer, end);
    const ask = (node: string, answered: () => void): void =>
      vm.remoteCall(node, question, {
        reply: (agrees) => {
          if (agrees && !isOver) agreeing.push(node);
          answered();
        },
        failed: answered,
      });
    allAtOnce(nodes, ask, end);
  }, nodes);
}

/** The members that run (`rabbit_nodes:list_running/0`). Newer versions ask those that are connected (CLU-30). */
export function findRunningNodes(
  { vm, node, database, config }: NodeContext,
  caller: ErlangProcess,
  done: (nodes: readonly string[]) => void,
): void {
  if (!config.asksWhoIsRunning) return done(database.runningNodes());
  const connected = vm.connectedNodes();
  const peers = database.members().filter((member) => connected.includes(member));
  pollNodes(caller, peers, isRabbitRunning, RUNNING_TIMEOUT_US, (running) => {
    if (running.length < peers.length) vm.markRule(CLU_30);
    done([node, ...running]);
  });
}

/** Asks another node whether RabbitMQ runs there (`rabbit_nodes:is_running/1`). Silence means no (CLU-30). */
export function askIfRunning(caller: ErlangProcess, node: string, done: (isRunning: boolean) => void): void {
  const asked = caller.vm.netKernel.isConnected(node) ? [node] : [];
  pollNodes(caller, asked, isRabbitRunning, RUNNING_TIMEOUT_US, (running) => done(running.length > 0));
}

/** Returns whether a check of liveness asks this node. Otherwise its processes count as dead (CLU-32). */
export function mayHaveLiveProcesses({ vm, database, config }: NodeContext, node: string): boolean {
  if (database.isRunning(node)) return true;
  if (
    !config.checksLivenessWhenConnected ||
    !vm.netKernel.isConnected(node) ||
    !database.members().includes(node)
  )
    return false;
  vm.markRule(CLU_32);
  return true;
}
