/**
 * Tracks which cluster each client uses. A stay lasts until a step moves the client. It then consumes the queues of the
 * same names in the new cluster.
 */
import type { ClientMove } from '../cluster/client-history.ts';
import type { History } from '../cluster/history.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { toQueueKey } from '../../../world/records/queue-key.ts';
import { DEFAULT_VHOST, toResourceName } from '../../../world/records/resource-name.ts';
import { createHostClusterLookup } from '../../../scenario/declared.ts';
import type { Scenario, Workload } from '../../../scenario/model.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import { describeRole } from '../../../scenario/workload-roles.ts';

export interface Stay {
  /** The move with which the stay began; null for the first stay of a client. */
  readonly move: ClientMove | null;
  /** The key of the cluster, as in `toQueueKey`. */
  readonly cluster: string;
  /** The queues that the client consumes there. */
  readonly queues: readonly string[];
}

/** The latest move of a consumer from one queue to the queue of the same name in another cluster. */
export interface Followed {
  readonly former: string;
  readonly move: ClientMove;
  readonly client: string;
}

export interface PossibleConsumer {
  readonly client: string;
  readonly workload: Workload;
}

type StayScenario = Pick<Scenario, 'workloads'> & Partial<Pick<Scenario, 'nodes' | 'proxies'>>;

export class Stays {
  private readonly specs = new Map<string, Workload>();
  /** Stays that were asked for before, by client. */
  private readonly staysByClient = new Map<string, readonly Stay[]>();
  /** The clients that consume a queue in any of the clusters. Built when it is first needed. */
  private consumers: ReadonlyMap<string, readonly PossibleConsumer[]> | null = null;
  private readonly clusterAt: (host: string) => string;

  constructor(
    private readonly history: History,
    private readonly scenario: StayScenario,
  ) {
    const { workloads, nodes = [], proxies = [] } = scenario;
    this.clusterAt = createHostClusterLookup({ nodes, proxies });
    for (const workload of workloads)
      for (const { name, spec } of getWorkloadClients(workload)) this.specs.set(name, spec);
  }

  /** The stays of a client in their order; empty for a client that the scenario does not describe. */
  of(client: string): readonly Stay[] {
    const spec = this.specs.get(client);
    if (spec === undefined) return [];
    const { moves } = this.history.client(client);
    const cachedStays = this.staysByClient.get(client);
    if (cachedStays?.length === moves.length + 1) return cachedStays;
    const stays = this.listStays(spec, moves);
    this.staysByClient.set(client, stays);
    return stays;
  }

  private listStays(spec: Workload, moves: readonly ClientMove[]): readonly Stay[] {
    const stayAt = (host: string, move: ClientMove | null): Stay => {
      const cluster = this.clusterAt(host);
      return { move, cluster, queues: listConsumedQueues(cluster, spec) };
    };
    return [stayAt(spec.via[0]!.name, null), ...moves.map((move) => stayAt(move.node, move))];
  }

  /** The clients that consume this queue whenever they are in its cluster, in the order of the scenario. */
  possibleConsumers(queue: string): readonly PossibleConsumer[] {
    return (this.consumers ??= this.indexConsumers()).get(queue) ?? [];
  }

  private indexConsumers(): ReadonlyMap<string, readonly PossibleConsumer[]> {
    const { workloads, nodes = [] } = this.scenario;
    const clusters = new Set(['', ...nodes.map(({ name }) => this.clusterAt(name))]);
    const index = new Map<string, PossibleConsumer[]>();
    for (const workload of workloads)
      for (const { name: client, spec } of getWorkloadClients(workload))
        for (const queue of new Set([...clusters].flatMap((cluster) => listConsumedQueues(cluster, spec))))
          getOrInsert(index, queue, () => []).push({ client, workload });
    return index;
  }

  /** The stay of a client at this time. */
  at(client: string, timeUs: number): Stay | undefined {
    return this.of(client).findLast(({ move }) => move === null || move.timeUs < timeUs);
  }

  /** The clients that have consumed this queue and then moved away, with the moves. */
  movedFrom(queue: string): readonly { readonly client: string; readonly move: ClientMove }[] {
    return this.moved(queue).flatMap(([client, stays]) => {
      const last = stays.findLastIndex(({ queues }) => queues.includes(queue));
      const move = last === -1 ? null : stays[last + 1]?.move;
      return move ? [{ client, move }] : [];
    });
  }

  /** The queues that consumers of this queue consumed in other clusters before. Idempotent consumers do not count. */
  followedTo(queue: string): readonly Followed[] {
    return this.moved(queue).flatMap(([client, stays]) => {
      const spec = this.specs.get(client)!;
      if ('dedupe' in spec && spec.dedupe) return [];
      const now = stays.findLastIndex(({ queues }) => queues.includes(queue));
      const { move = null, queues = [] } = stays[now] ?? {};
      const place = queues.indexOf(queue);
      return stays.slice(0, Math.max(0, now)).flatMap((stay): readonly Followed[] => {
        const former = stay.queues[place];
        return move === null || former === undefined || former === queue ? [] : [{ client, move, former }];
      });
    });
  }

  /** True if clients have been in this cluster, and all of them have moved away. */
  isDeserted(cluster: string): boolean {
    const all = [...this.specs.keys()].map((client) => this.of(client));
    const guests = all.filter((stays) => stays.some((stay) => stay.cluster === cluster));
    return guests.length > 0 && guests.every((stays) => stays.at(-1)!.cluster !== cluster);
  }

  private moved(queue: string): readonly (readonly [client: string, stays: readonly Stay[]])[] {
    return this.possibleConsumers(queue)
      .map(({ client }) => client)
      .filter((client) => this.history.client(client).moves.length > 0)
      .map((client) => [client, this.of(client)] as const);
  }
}

function listConsumedQueues(cluster: string, spec: Workload): readonly string[] {
  const { vhost = DEFAULT_VHOST } = spec;
  return describeRole(spec).consumes.map((queue) => toQueueKey(cluster, toResourceName(vhost, queue)));
}
