/** Finds who leads and who follows now. It looks at the processes, so it sees both leaders of a split-brain. */
import type { ReplicaRoles } from '../../scenario/chaos/target.ts';
import { METADATA_STORE } from '../../scenario/values/roles.ts';
import type { World, WorldNode } from './world.ts';

export function findReplicas(world: World, of: string): ReplicaRoles {
  const nodes = [...world.nodes.values()];
  const isStore = of === METADATA_STORE && !nodes.some((node) => node.queues().has(of));
  const leaders = nodes.filter((node) =>
    isStore ? node.leadsMetadata : node.leaders().has(of) || node.streams().has(of),
  );
  const listFollowers = (leader: WorldNode): readonly string[] => {
    const queue = leader.queues().get(of);
    if (queue?.type === 'classic') return queue.mirrors;
    const online = queue?.online ?? leader.running() ?? [];
    return [...world.nodes.keys()].filter((name) => online.includes(name));
  };
  return {
    leaders: leaders.map(({ name }) => name),
    followers: leaders
      .flatMap(listFollowers)
      .filter((name) => world.nodes.get(name)?.state === 'running')
      .filter((name) => !leaders.some((leader) => leader.name === name)),
  };
}
