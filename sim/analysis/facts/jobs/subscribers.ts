/** Who is meant to process the messages of each queue, once the run has shown all consumers and routes. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { isIdempotent, passesIdsOn } from '../../../scenario/workload-roles.ts';
import type { History } from '../cluster/history.ts';
import type { QueueAccount } from '../messages/accounts.ts';
import type { Stays } from '../messages/stays.ts';
import type { JobAccounts } from './job-accounts.ts';
import type { QueuePurposes } from './queue-purposes.ts';
import type { ClientRole, Roles } from './roles.ts';

export interface JobSubscriber {
  /** The clients that consume the queue, or are meant to. */
  readonly clients: readonly string[];
  /**
   * The consuming workloads. For a queue without consumers: the consumers of the queues that its messages move on to.
   */
  readonly workloads: readonly string[];
  readonly isConsumed: boolean;
  /** A shovel or federation link reads the queue. */
  readonly hasLink: boolean;
  /** Messages leave the queue by expiring, as in a delay queue. */
  readonly isDelay: boolean;
}

export class Subscribers {
  /** Somebody consumes some queue. */
  readonly hasConsumers: boolean;
  /** Some consumer's queues have not received a single message. */
  readonly hasIdleConsumer: boolean;
  private readonly byQueue = new Map<string, JobSubscriber>();
  private readonly clients = new Map<string, readonly string[]>();
  private readonly loops = new Map<string, readonly string[]>();
  private readonly ownWork = new Map<string, boolean>();

  constructor(
    private readonly jobs: JobAccounts,
    private readonly history: History,
    private readonly stays: Stays,
    private readonly roles: Roles,
    readonly purposes: QueuePurposes,
  ) {
    const { queues } = jobs.accounts;
    for (const queue of queues) this.clients.set(queue.name, this.listClients(queue));
    const listWorkloads = (some: readonly QueueAccount[]): ReadonlySet<string> =>
      new Set(
        some.flatMap(({ name }) => this.clients.get(name)!.map((client) => roles.find(client).workload)),
      );
    const consumers = listWorkloads(queues);
    this.hasConsumers = consumers.size > 0;
    this.hasIdleConsumer =
      listWorkloads(queues.filter(({ counts }) => counts.published > 0)).size < consumers.size;
  }

  get(queue: string): JobSubscriber {
    return getOrInsert(this.byQueue, queue, () => {
      // A queue that never got a message has no account.
      const clients = getOrInsert(this.clients, queue, () => (queue === '' ? [] : this.listPlanned(queue)));
      const meant = this.listDestinations(queue)
        .flatMap((each) => [each, ...this.listDownstreams(each)])
        .flatMap((each) => this.clients.get(each)!);
      return {
        clients,
        workloads: [...new Set(meant.map((client) => this.roles.find(client).workload))],
        isConsumed: clients.length > 0,
        hasLink: this.history.queue(queue).link !== null,
        isDelay:
          clients.length === 0 && (this.jobs.expiryRoutes.has(queue) || this.purposes.expiresOnward(queue)),
      };
    });
  }

  /**
   * The services that pass every message of this queue on until it is back in the queue; empty if there is no such
   * loop. A service that publishes straight to its own queue is retrying, which the lineage of a message shows.
   */
  findLoop(queue: string): readonly string[] {
    return getOrInsert(this.loops, queue, () => {
      const ways = new Map<string, readonly string[]>([[queue, []]]);
      // The map grows while it is read.
      for (const [from, before] of ways) {
        const { clients, workloads } = this.get(from);
        if (!clients.every((client) => passesAllOn(this.roles.find(client)))) continue;
        const [first = [], ...others] = clients.map((client) => this.listOutputQueues(client));
        const services = [...before, ...workloads];
        // Competing consumers that publish to different queues let a message out sooner or later.
        for (const next of first.filter((each) =>
          others.every((own) => own.length === 0 || own.includes(each)),
        )) {
          if (next === queue && from !== queue) return services;
          if (!ways.has(next)) ways.set(next, services);
        }
      }
      return [];
    });
  }

  private listOutputQueues(client: string): readonly string[] {
    const publisher = this.jobs.accounts.publishers.find(({ name }) => name === client);
    return publisher?.copyAccounts.map(({ queue }) => queue.name) ?? [];
  }

  /**
   * True if the consumers of `queue` cannot do the jobs of `home`, because they are other workloads with work
   * of their own. Consuming a dead-letter queue does not count as such work.
   */
  isUnrelated(queue: string, home: string): boolean {
    const [other, owing] = [this.get(queue), this.get(home)];
    if (!other.isConsumed || !owing.isConsumed) return false;
    if (other.workloads.some((name) => owing.workloads.includes(name))) return false;
    return getOrInsert(this.ownWork, queue, () => this.hasOwnWork(queue));
  }

  private hasOwnWork(queue: string): boolean {
    return [...this.jobs.entryQueues]
      .map((id) => this.jobs.accounts.journal.text(id))
      .some(
        (entry) => this.listDestinations(entry).includes(queue) && !this.purposes.collectsUnroutable(entry),
      );
  }

  /** The first consumed queues that messages have reached from this queue, which may be the queue itself. */
  listDestinations(queue: string): readonly string[] {
    const seen = new Set([queue]);
    const consumed: string[] = [];
    for (const each of seen)
      if ((this.clients.get(each) ?? []).length > 0) consumed.push(each);
      else for (const target of this.jobs.routes.get(each) ?? this.listLinkTargets(each)) seen.add(target);
    return consumed;
  }

  /** Lists the queues that federate from this one. Their consumers compete with this queue's consumers. */
  private listDownstreams(queue: string): readonly string[] {
    const upstream = this.history.queue(queue);
    if (upstream.linkType !== 'federation' || upstream.type === 'stream') return [];
    return [...(this.jobs.routes.get(queue) ?? [])].filter((target) =>
      this.history.queue(target).linkSources.has(upstream),
    );
  }

  /** A shovel from an exchange declares a new queue at each start, and may lose one before it has moved anything. */
  private listLinkTargets(queue: string): readonly string[] {
    const { link } = this.history.queue(queue);
    if (link === null) return [];
    return [...this.jobs.routes].flatMap(([source, targets]) =>
      this.history.queue(source).link === link ? [...targets] : [],
    );
  }

  private listPlanned(queue: string): readonly string[] {
    return this.stays
      .possibleConsumers(queue)
      .filter(({ client }) => this.stays.of(client).some(({ queues }) => queues.includes(queue)))
      .map(({ client }) => client);
  }

  private listClients({ name, nameId }: QueueAccount): readonly string[] {
    const planned = this.listPlanned(name);
    const seen = [...this.jobs.getSubscription(nameId).clients].map((id) =>
      this.jobs.accounts.journal.text(id),
    );
    // A subscription is recorded under the workload's name, and deliveries under the client's name.
    const clients = new Set([...planned, ...seen]);
    const workloads = [...clients].flatMap((client) => {
      const { workload } = this.roles.find(client);
      return workload === client ? [] : [workload];
    });
    for (const workload of workloads) clients.delete(workload);
    return [...clients];
  }
}

/** True for a service that publishes an output for each input, always with the same routing key. */
function passesAllOn({ repeatsOutputs, routes, spec }: ClientRole): boolean {
  return repeatsOutputs && routes === 1 && !(isIdempotent(spec!) && passesIdsOn(spec!));
}
