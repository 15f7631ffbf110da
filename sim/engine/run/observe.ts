/** Observes nodes, queues and clients at one moment. Observations do not change the run. */
import type { Client } from '../../clients/client.ts';
import type {
  Observation,
  ObservedClientState,
  ObservedMoment,
  ObservedNode,
  ObservedQueue,
} from '../../world/records/observation.ts';
import type { World } from './world.ts';

/** States of clients, the worst first. A workload of several clients shows the worst state of them. */
const CLIENT_STATES: readonly ObservedClientState[] = ['disconnected', 'cancelled', 'blocked', 'connected'];

export function observe(world: World, clients: Observation['clients'], timeUs: ObservedMoment): Observation {
  const nodes: Record<string, ObservedNode> = {};
  const members: Record<string, readonly string[]> = {};
  const running: Record<string, readonly string[]> = {};
  const queues: Record<string, ObservedQueue> = {};
  const seenBy: Record<string, Record<string, ObservedQueue>> = {};
  const hasOtherVersions = [...world.nodes.values()].some(({ version }) => version.name !== world.version);
  for (const [name, node] of world.nodes) {
    nodes[name] = {
      state: node.state,
      partitions: [...node.partitions()],
      ...(hasOtherVersions && { version: node.version.name }),
    };
    const memberList = node.members();
    const runningList = node.running();
    if (memberList === null || runningList === null) continue;
    members[name] = [...memberList];
    running[name] = [...runningList];
    const seen: Record<string, ObservedQueue> = {};
    for (const [queue, state] of node.queues()) {
      seen[queue] = state;
      queues[queue] ??= state;
    }
    seenBy[name] = seen;
  }
  return { timeUs, nodes, members, running, queues, seenBy, clients };
}

/** States by client, and also by workload where a workload has several clients. */
export function observeClients(clients: readonly Client[]): Observation['clients'] {
  const states: Record<string, ObservedClientState> = {};
  for (const client of clients) {
    const state = client.state();
    states[client.name] = state;
    const worst = states[client.workload] ?? state;
    states[client.workload] = CLIENT_STATES.indexOf(state) < CLIENT_STATES.indexOf(worst) ? state : worst;
  }
  return states;
}
