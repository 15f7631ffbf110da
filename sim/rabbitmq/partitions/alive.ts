/**
 * Finds the members that are alive, for the partition strategies: members with a connection to this VM, and this VM
 * itself. No message is sent for this, and it does not matter whether the application of a member runs (PAR-3).
 */
import type { ErlangProcess } from '../../world/erlang/erlang-process.ts';
import type { Vm } from '../../world/erlang/vm.ts';
import { inTurn } from '../../kernel/callbacks.ts';
import { Priority } from '../../kernel/virtual-clock.ts';
import { perform, wait, type Task } from '../../kernel/task.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';
import { isRabbitRunning, type MonitorPort } from './port.ts';

const { PAR_3, NET_17, V40_4 } = rulesByName;

export function listAliveMembers(port: MonitorPort, among: readonly string[] = port.members()): string[] {
  port.vm.markRule(PAR_3);
  const connected = port.vm.connectedNodes();
  return among.filter((node) => node === port.vm.node || connected.includes(node));
}

export function allMembersAlive(port: MonitorPort): boolean {
  return listAliveMembers(port).length === port.members().length;
}

/** True if more than half of the members are alive, not counting `exceptDown`. */
export function hasMajority(port: MonitorPort, exceptDown?: string): boolean {
  const alive = listAliveMembers(port).filter((node) => node !== exceptDown);
  return 2 * alive.length > port.members().length;
}

/**
 * The pause of the pinging process between two pings. Connection attempts that began together (a channel sends to all
 * replicas) have all failed by then, so the next ping is an attempt of its own. In the recordings, the pauses of a node
 * that is alone last 7 + 7 + 1 s.
 */
const BETWEEN_PINGS_US = 500;

/** Pings all members one after the other. Each attempt can last until the connection fails (NET-17). */
export function pingAll(port: MonitorPort, done: () => void): void {
  port.vm.markRule(NET_17);
  inTurn([...port.members()], (node, next) => perform(ping(port.vm, node), next), done);
}

function* ping(vm: Vm, node: string): Task {
  const isReached = yield* wait<boolean>((answered) =>
    vm.remoteCall(node, () => true, { reply: answered, failed: () => answered(false) }),
  );
  if (isReached) return;
  yield* wait((over) => vm.simulation.after(BETWEEN_PINGS_US, Priority.timer, over));
  yield* wait((running) => vm.whenRunning(running));
}

/**
 * Finds the members whose application is running (`alive_rabbit_nodes/0`), blocking `caller`. Connected members are
 * queried one at a time, and an unresponsive one blocks `caller` until its connection times out.
 */
export function* findWhoRuns(port: MonitorPort, caller: ErlangProcess): Task {
  if (port.behaviour.dialsLostNodes === true) yield* wait((dialled) => dialAll(port, caller, dialled));
  const others = listAliveMembers(port).filter((node) => node !== port.vm.node);
  for (const node of others)
    yield* wait<unknown>((answered) => caller.callNode(node, isRabbitRunning, answered));
}

/**
 * Lets the seed decide whether some other process dials a lost member before the node monitor does. If so, that attempt
 * has failed when the monitor's turn comes, and the monitor waits for an attempt of its own. Most such processes are
 * not modelled. On clusters in their first partition, the monitor waited twice in 9 of 17 recorded runs (V40-4).
 */
export function letOthersDialFirst(port: MonitorPort): void {
  if (port.behaviour.dialsLostNodes !== true) return;
  const { vm } = port;
  const random = vm.simulation.random.stream(`node_monitor/others_dial/${vm.node}`);
  for (const node of port.members()) if (random.chance(0.5)) vm.netKernel.ping(node, () => {});
}

/**
 * Since 3.12 the node monitor first tries to connect to each member, which takes seven seconds for a silent member. All
 * other work of the node monitor waits for these attempts (V40-4).
 */
function dialAll(port: MonitorPort, caller: ErlangProcess, done: () => void): void {
  port.vm.markRule(V40_4);
  caller.blockUntil((resumeWith) => pingAll(port, () => resumeWith(done)));
}
