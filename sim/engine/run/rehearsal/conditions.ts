/** Evaluates a "Done when" on the running cluster. */
import { type Client, findClients } from '../../../clients/client.ts';
import type { DoneWhen } from '../../../scenario/rehearsal.ts';
import type { World } from '../world.ts';

/** How many nodes, clients, queues or messages the operator still waits for. */
export function countAwaited(condition: DoneWhen, world: World, clients: readonly Client[]): number {
  const get = (node: string) => world.nodes.get(node)!;
  if ('node' in condition && condition.kind !== 'store_started' && get(condition.node).state !== 'running')
    return Infinity;
  switch (condition.kind) {
    case 'succeeded':
    case 'external':
    case 'steady':
      return 0;
    case 'running':
      return condition.nodes.filter((node) => get(node).state !== 'running').length;
    case 'store_started':
      return get(condition.node).hasMetadataMember ? 0 : 1;
    case 'joined': {
      const running = get(condition.node).running() ?? [];
      return [condition.node, ...condition.peers].filter(
        (node) => !running.includes(node) || get(node).partitions().length > 0,
      ).length;
    }
    case 'forgotten':
      return condition.peers.filter((peer) => get(condition.node).members()?.includes(peer)).length;
    case 'no_alarm':
      return condition.nodes.filter((name) =>
        get(name)
          .commands()
          .maintenance.alarms()
          .some(({ node, resource }) => node === name && resource === condition.resource),
      ).length;
    case 'connected':
      return findClients(condition.clients, clients).filter(
        (client) => !client.hasEnded && client.state() === 'disconnected',
      ).length;
    case 'declared': {
      const held = get(condition.node).openHoldings()?.().definitions ?? [];
      const known = new Set(held.map(({ kind, name }) => `${kind} ${name}`));
      return condition.definitions.filter(({ kind, name }) => !known.has(`${kind} ${name}`)).length;
    }
    case 'empty':
    case 'replicated':
    case 'synchronised': {
      const seen = get(condition.node).queues();
      return condition.queues.reduce((sum, { key }) => {
        const queue = seen.get(key);
        if (queue?.state !== 'running') return Infinity;
        if (condition.kind === 'empty') return sum + queue.messages_ready + queue.messages_unacknowledged;
        if (queue.type === 'classic') return sum + queue.mirrors.length - queue.synchronised_mirrors.length;
        return sum + (queue.online.includes(condition.node) ? 0 : 1);
      }, 0);
    }
  }
}

/** What must not change while the operator watches. */
export function readWatchedState(condition: DoneWhen, world: World): string {
  const nodes = condition.kind === 'steady' ? condition.nodes.map((node) => world.nodes.get(node)!) : [];
  return JSON.stringify(nodes.map((node) => [node.running(), node.partitions()]));
}
