/**
 * Makes a large scenario cheap to simulate, by keeping one queue of each kind with its clients, and removing the rest.
 * Queues are of one kind if they have the same settings and replicas, and the same sorts of clients.
 *
 * What stays keeps its settings. Unlike `groupQueues` in groups.ts, this ignores where queues run and the total load,
 * so the results are approximate.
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
  /** The reduced scenario. */
  readonly scenario: Scenario;
  /** The number of queues in the original scenario. */
  readonly queueCount: number;
  /** Maps each kept queue to the removed queues that it stands for. Names are written as in results. */
  readonly alike: ReadonlyMap<string, readonly string[]>;
}

/** A sample chooses at most this many kinds of queues. */
const KINDS_MAX = 12;

/**
 * Keeps one queue of each kind, or the queue that `only` names, with the queues and clients that they need. Returns
 * null if the scenario is small, if no queue can be removed, or if the rest is not a valid scenario.
 */
export function sampleQueues(scenario: Scenario, only?: string): QueueSample | null {
  const routes = findRoutes(scenario);
  const queues = [...routes.deadLetters.keys()];
  if (queues.length < QUEUES_MIN && only === undefined) return null;
  const draft = toScenarioData(scenario);
  const kept = new KeptParts(routes);
  const kinds = rankKinds(scenario, queues, kept);
  // Keep every queue that a shovel, a federation upstream or a step mentions. Many fields can hold a queue name, so all
  // their texts are searched.
  const mentionedNames = new Set(
    ['parameters', 'shovels', 'chaos'].flatMap((key) => collectTexts(draft[key] ?? [])),
  );
  for (const queue of queues) if (mentionedNames.has(toPlainName(queue))) kept.addQueue(queue);
  const chosenKinds =
    only === undefined
      ? kinds.slice(0, KINDS_MAX)
      : [queues.filter((queue) => toDisplayName(queue) === only)];
  for (const kind of chosenKinds) kept.addAnyQueue(kind);
  const removed = queues.filter((queue) => !kept.queues.has(queue));
  if (removed.length === 0 || kept.queues.size === 0) return null;
  const keptFlow = { queues: [...kept.queues], clients: [...kept.clients], signature: null };
  const reduced = loadReduced(
    scenario,
    changeClients(draft, (settings, _, nth) => kept.removeUses(scenario.workloads[nth]!, settings)),
    [keptFlow, { queues: removed, clients: [], signature: null }],
    new Set([keptFlow]),
  );
  const alike = kinds.flatMap((kind) => {
    const others = kind.filter((queue) => !kept.queues.has(queue)).map(toDisplayName);
    return kind
      .filter((queue) => kept.queues.has(queue))
      .map((queue) => [toDisplayName(queue), others] as const);
  });
  return reduced && { scenario: reduced, queueCount: queues.length, alike: new Map(alike) };
}

/**
 * Groups the queues by kind, and sorts the kinds by how much they add to a sample. Kinds with a sort of queue or client
 * that has not appeared yet come first. Within that, the kind with more queues comes first.
 */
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
  const seenTraits = new Set<string>();
  const bySize = kinds.toSorted((a, b) => b.length - a.length);
  const withNewTrait = bySize.filter(([queue]) => {
    const sizeBefore = seenTraits.size;
    for (const trait of listTraits(queue!)) seenTraits.add(trait);
    return seenTraits.size > sizeBefore;
  });
  return [...new Set([...withNewTrait, ...bySize])];
}

/**
 * The queues and clients that stay. Adding a queue also adds its clients, and a queue for the messages that they pass
 * on or that it dead-letters.
 */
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

  /** Keeps the first of these queues, unless one of them is kept already. */
  addAnyQueue(queues: readonly string[]): void {
    if (queues[0] !== undefined && !this.hasAny(queues)) this.addQueue(queues[0]);
  }

  addQueue(queue: string): void {
    if (this.queues.has(queue)) return;
    this.queues.add(queue);
    for (const targets of this.routes.deadLetters.get(queue)!) this.addAnyQueue(targets);
    for (const client of this.listClients(queue)) this.addClient(client);
  }

  /** Returns a client's settings without the removed queues, and without the routing keys that only led to them. */
  removeUses(workload: Workload, settings: Draft): Draft {
    const { queues, targets } = this.byWorkload.get(workload)![0]!;
    const filter = (list: Data | undefined, reached: readonly (readonly string[])[]): Data | undefined =>
      Array.isArray(list) && list.length === reached.length
        ? toList(list).filter((_, nth) => reached[nth]!.length === 0 || this.hasAny(reached[nth]!))
        : list;
    return setKeys(settings, {
      queue: filter(
        settings['queue'],
        queues.map((queue) => [queue]),
      ),
      routing_key: filter(settings['routing_key'], targets),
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
    // A workload that uses `{n}` can only lose its last clients, and keeps two so that their names stay the same.
    for (const each of this.byWorkload.get(workload)!.slice(0, Math.max(2, number))) this.addClient(each);
    for (const queue of isNumbered ? queues : []) this.addQueue(queue);
    this.addAnyQueue(queues);
    // A client with several sets of headers keeps all its routing keys, because the two lists rotate together.
    const keepsRoutingKeys =
      isNumbered || !isOriginator(workload) || ('headers' in workload && workload.headers.length > 1);
    for (const reached of keepsRoutingKeys ? targets : []) this.addAnyQueue(reached);
  }
}
