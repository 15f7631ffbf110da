/**
 * Bounds the cost of simulating any setup, by removing queues, clients and traffic. Whatever stays keeps its other
 * keys. Unlike `groupQueues`, it ignores placement and total load, so its results are approximate.
 */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { toDisplayName, toPlainName, toResourceName } from '../../world/records/resource-name.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import { type Data, toList } from '../../scenario/text/document.ts';
import { isOriginator } from '../../scenario/workload-roles.ts';
import { changeClients, type Draft, setKeys } from '../edits/draft.ts';
import { toScenarioData } from '../edits/reread.ts';
import { listQueueClasses } from '../trials/affected.ts';
import { type ClientRoutes, describeClient, findRoutes, type ScenarioRoutes } from './flows.ts';
import { collectTexts, loadReduced, QUEUES_MIN } from './groups.ts';

export interface QueueSample {
  readonly scenario: Scenario;
  readonly queueCount: number;
  /** Each queue that stays, with those that were removed in its favour. Names are those of results. */
  readonly alike: ReadonlyMap<string, readonly string[]>;
}

/** The most kinds of queues that a sample keeps. A kind is a class of queues with a set of clients. */
const KINDS_MAX = 12;

/**
 * Keeps one queue of each kind, or `only` this one. Null if the scenario is small, or if no valid one is left without
 * any of its queues.
 */
export function sampleQueues(scenario: Scenario, only?: string): QueueSample | null {
  const routes = findRoutes(scenario);
  const queues = [...routes.deadLetters.keys()];
  if (queues.length < QUEUES_MIN && only === undefined) return null;
  const draft = toScenarioData(scenario);
  const kept = new KeptParts(routes);
  const kinds = rankKinds(scenario, queues, kept);
  // Every queue that a shovel, an upstream or a step mentions is kept. All keys are searched, since many name one.
  const named = new Set(['parameters', 'shovels', 'chaos'].flatMap((key) => collectTexts(draft[key] ?? [])));
  for (const queue of queues) if (named.has(toPlainName(queue))) kept.addQueue(queue);
  const chosen =
    only === undefined
      ? kinds.slice(0, KINDS_MAX)
      : [queues.filter((queue) => toDisplayName(queue) === only)];
  for (const kind of chosen) kept.addAnyQueue(kind);
  const removed = queues.filter((queue) => !kept.queues.has(queue));
  if (removed.length === 0 || kept.queues.size === 0) return null;
  const flow = { queues: [...kept.queues], clients: [...kept.clients], signature: null };
  const reduced = loadReduced(
    scenario,
    changeClients(draft, (keys, _, nth) => kept.removeUses(scenario.workloads[nth]!, keys)),
    [flow, { queues: removed, clients: [], signature: null }],
    new Set([flow]),
  );
  const alike = kinds.flatMap((kind) => {
    const others = kind.filter((queue) => !kept.queues.has(queue)).map(toDisplayName);
    return kind
      .filter((queue) => kept.queues.has(queue))
      .map((queue) => [toDisplayName(queue), others] as const);
  });
  return reduced && { scenario: reduced, queueCount: queues.length, alike: new Map(alike) };
}

/** The most common first, but each class of queue and of client comes once before their further combinations. */
function rankKinds(scenario: Scenario, queues: readonly string[], parts: KeptParts): readonly string[][] {
  const classes = new Map(
    listQueueClasses(scenario).flatMap((members, nth) =>
      members.map(({ vhost, name }) => [toResourceName(vhost, name), nth] as const),
    ),
  );
  const replicas = new Map(
    scenario.topology.queues.map(({ vhost, name, members, backlog }) => [
      toResourceName(vhost, name),
      [members?.length, backlog?.synchronised],
    ]),
  );
  const listTraits = (queue: string): readonly string[] => [
    JSON.stringify([classes.get(queue), replicas.get(queue)]),
    ...new Set(parts.listClients(queue).map(describeClient).toSorted()),
  ];
  const kinds = [...groupBy(queues, (queue) => listTraits(queue).join()).values()];
  const seen = new Set<string>();
  const common = kinds.toSorted((a, b) => b.length - a.length);
  const novel = common.filter(([queue]) => {
    const { size } = seen;
    for (const trait of listTraits(queue!)) seen.add(trait);
    return seen.size > size;
  });
  return [...new Set([...novel, ...common])];
}

/** Queues with all their clients, and with a queue for every message that these send on. */
class KeptParts {
  readonly queues = new Set<string>();
  readonly clients = new Set<ClientRoutes>();
  private readonly uses: ReadonlyMap<string, readonly { readonly client: ClientRoutes }[]>;
  private readonly byWorkload: ReadonlyMap<Workload, readonly ClientRoutes[]>;

  constructor(private readonly routes: ScenarioRoutes) {
    const uses = routes.clients.flatMap((client) =>
      [...client.queues, ...client.targets.flat()].map((queue) => ({ queue, client })),
    );
    this.uses = groupBy(uses, ({ queue }) => queue);
    this.byWorkload = groupBy(routes.clients, ({ workload }) => workload);
  }

  listClients(queue: string): readonly ClientRoutes[] {
    return this.uses.get(queue)?.map(({ client }) => client) ?? [];
  }

  addAnyQueue(queues: readonly string[]): void {
    if (queues[0] !== undefined && !this.hasAny(queues)) this.addQueue(queues[0]);
  }

  addQueue(queue: string): void {
    if (this.queues.has(queue)) return;
    this.queues.add(queue);
    for (const targets of this.routes.deadLetters.get(queue)!) this.addAnyQueue(targets);
    for (const client of this.listClients(queue)) this.addClient(client);
  }

  /** The keys of a client, without the queues that were removed and the routing keys that led to them. */
  removeUses(workload: Workload, keys: Draft): Draft {
    const { queues, targets } = this.byWorkload.get(workload)![0]!;
    const filter = (list: Data | undefined, reached: readonly (readonly string[])[]): Data | undefined =>
      Array.isArray(list) && list.length === reached.length
        ? toList(list).filter((_, nth) => reached[nth]!.length === 0 || this.hasAny(reached[nth]!))
        : list;
    return setKeys(keys, {
      queue: filter(
        keys['queue'],
        queues.map((queue) => [queue]),
      ),
      routing_key: filter(keys['routing_key'], targets),
    });
  }

  private hasAny(queues: readonly string[]): boolean {
    return queues.some((queue) => this.queues.has(queue));
  }

  private addClient(client: ClientRoutes): void {
    if (this.clients.has(client)) return;
    this.clients.add(client);
    const { workload, number, queues, targets } = client;
    const isNumbered = workload.numbered === true;
    // A numbered workload can only lose its last clients, and keeps two so that their names stay the same.
    for (const each of this.byWorkload.get(workload)!.slice(0, Math.max(2, number))) this.addClient(each);
    for (const queue of isNumbered ? queues : []) this.addQueue(queue);
    this.addAnyQueue(queues);
    // A client with several sets of headers keeps all its routing keys, because the two lists rotate together.
    const keepsKeys =
      isNumbered || !isOriginator(workload) || ('headers' in workload && workload.headers.length > 1);
    for (const reached of keepsKeys ? targets : []) this.addAnyQueue(reached);
  }
}
