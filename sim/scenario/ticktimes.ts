/** The `net_ticktime` of single nodes. */
import type { Scenario } from './model.ts';

type Ticktimes = Pick<Scenario, 'netTicktimeUs' | 'nodes'>;

export function findTicktimeUs({ nodes, netTicktimeUs }: Ticktimes, node: string): number {
  return nodes.find(({ name }) => name === node)?.netTicktimeUs ?? netTicktimeUs;
}

/** That of the node which is the first to give up a silent peer. */
export function findShortestTicktimeUs({ nodes, netTicktimeUs }: Ticktimes): number {
  return Math.min(netTicktimeUs, ...nodes.flatMap((node) => node.netTicktimeUs ?? []));
}
