/** Runs a search in this process, and makes clusters to search. */
import type { Rounds } from '../../../sim/runner/rounds.ts';
import { explore, type Exploration, type SearchOptions } from '../../../sim/commands/find/search.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';

/** Searches a cluster for weaknesses with at most this many experiments. */
export function findIn(text: string, experiments: number, options: Partial<SearchOptions> = {}): Exploration {
  const [scenario] = parse(text);
  return runAll(
    explore(scenario!, {
      ...{ experiments, maxOutage: null, duplicates: false },
      listen: (quiet, onJournal) => simulate(quiet, { onJournal }),
      ...options,
    }),
  );
}

/** Runs all experiments that a search asks for, and returns its answer. */
export function runAll<Answer>(rounds: Rounds<Answer>): Answer {
  for (;;) {
    const { done, value } = rounds.next();
    if (done === true) return value;
    value.scenarios.forEach((each, nth) => value.onRun(nth, simulate(each)));
  }
}

/** Three nodes, and a publisher and a consumer that know all of them. The short ticktime keeps the faults short. */
export function clusterWith(rows: {
  readonly queues: string;
  readonly publish?: string;
  readonly more?: string;
}): string {
  return `name: cluster
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: pause_minority
queues: [${rows.queues}]
workloads:
  - { name: shop, publish: { routing_key: orders, via: [rabbit1, rabbit2, rabbit3], rate: 5/s, ${rows.publish ?? 'confirms: true'} } }
  - { name: warehouse, consume: { queue: orders, via: [rabbit2, rabbit3, rabbit1] } }
${rows.more ?? ''}
`;
}

export const quorumQueue = '{ name: orders, arguments: { x-queue-type: quorum } }';
