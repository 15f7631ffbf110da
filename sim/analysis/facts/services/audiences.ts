/**
 * Finds the subscribers that would have received a message which was never published, or which ended before routing.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { omitCluster, toQueueKey } from '../../../world/records/queue-key.ts';
import {
  DEFAULT_VHOST,
  formatDisplayName,
  getVhost,
  toPlainName,
  toResourceName,
} from '../../../world/records/resource-name.ts';
import { createHostClusterLookup } from '../../../scenario/declared.ts';
import type { Scenario, Workload } from '../../../scenario/model.ts';
import { Routes } from '../../../scenario/predictions/routes.ts';
import { BindingGraph } from '../../../scenario/queries/binding-graph.ts';
import { hasOtherWays } from '../../../scenario/queries/routing.ts';
import { listClientSpecs } from '../../../scenario/workload-clients.ts';
import { isPublisher } from '../../../scenario/workload-roles.ts';
import { listPublishedFlows } from '../jobs/flows.ts';
import type { WorkScenario } from '../jobs/queue-purposes.ts';
import type { SettleContext } from '../jobs/settle-jobs.ts';
import type { JobSubscriber } from '../jobs/subscribers.ts';
import { addEdge, type OpenGraph, type OpenSender, type OpenSubscriber } from './open-graph.ts';

/** The copies of each message that a subscriber gets; null if that depends on the message, or is not known. */
export type Audience = ReadonlyMap<OpenSubscriber, number | null>;

/** The queues that one routing key reaches by the scenario's bindings; null if they do not decide that. */
type PlannedRoute = readonly string[] | null;

/** True for the queue of a link, or a delay queue, that has never passed a message on to a subscriber. */
export function mayLeadToAnybody({ hasLink, isDelay, workloads }: JobSubscriber): boolean {
  return (hasLink || isDelay) && workloads.length === 0;
}

export class Audiences {
  private routes: Routes | undefined;
  /** By cluster. */
  private readonly bindings = new Map<string, BindingGraph>();
  private readonly audienceCache = new Map<string, Audience>();
  private readonly workloads: ReadonlyMap<string, Workload>;

  constructor(
    private readonly graph: OpenGraph,
    private readonly context: SettleContext,
    private readonly scenario: WorkScenario,
  ) {
    this.workloads = new Map(scenario.workloads.map((each) => [each.name, each]));
  }

  /** Adds the edges of a workload none of whose messages was routed. */
  addPlannedEdges(sender: OpenSender): void {
    if (sender.messages > sender.unaddressed) return;
    for (const queue of new Set(this.listPlanned(sender).flatMap((route) => route ?? [])))
      for (const inbox of this.context.inboxes.listOfQueue(queue))
        addEdge(sender.edges, this.graph.getOwner(inbox), inbox);
  }

  find(sender: OpenSender): Audience {
    return getOrInsert(this.audienceCache, sender.workload, () =>
      sender.messages > sender.unaddressed ? this.observe(sender) : this.predict(sender),
    );
  }

  /**
   * Lists the subscribers that may have missed messages unnoticed. No record names a queue that an exchange
   * left out, so the table of outcomes infers it from other messages. That can fail for a handler module and for a
   * queue that was missing from the start, and it fails for a client that got the message through another queue.
   */
  listUntraced(
    sender: OpenSender,
    isService: boolean,
    missing: ReadonlySet<string>,
  ): readonly OpenSubscriber[] {
    const observed = [...sender.edges.values()].flatMap(({ queues }) => [...queues]);
    const planned = this.listPlanned(sender);
    const hasVaryingRoutes = isService && planned.length === 0;
    const queues = [...new Set([...this.listReachable(sender), ...observed])].filter((queue) =>
      missing.has(queue),
    );
    const { jobs, subscribers } = this.context;
    const isUnexplored = (queue: string): boolean =>
      !jobs.routes.has(queue) && mayLeadToAnybody(subscribers.get(queue));
    if (sender.messages > 0 && queues.some(isUnexplored)) return this.listOthers(sender);
    const isOneOfSeveral = (queue: string): boolean => {
      const { clients } = subscribers.get(queue);
      const sharesClient = (other: string): boolean =>
        other !== queue && subscribers.get(other).clients.some((client) => clients.includes(client));
      return planned.some((route) => route?.includes(queue) === true && route.some(sharesClient));
    };
    return queues
      .flatMap((queue) => this.context.inboxes.listOfQueue(queue))
      .flatMap((inbox) => {
        const owner = this.graph.getOwner(inbox);
        const wasReached = sender.edges.get(owner)?.queues.has(inbox.queue) === true;
        const isUntraced = wasReached
          ? this.find(sender).get(owner) === null && (hasVaryingRoutes || isOneOfSeveral(inbox.queue))
          : sender.messages > 0;
        return isUntraced ? owner : [];
      });
  }

  /** Infers the audience from the run. Whoever was owed all routed messages is owed the others too. */
  private observe(sender: OpenSender): Audience {
    const routes = this.listPlanned(sender);
    const others = routes.length > 1 ? this.listReachable(sender) : [];
    const audience = new Map<OpenSubscriber, number | null>(
      others.flatMap((queue) => this.listOwners(queue)).map((subscriber) => [subscriber, null]),
    );
    for (const [subscriber, { jobs, queues }] of sender.edges) {
      const copies = jobs / (sender.messages - sender.unaddressed);
      const plainNames = new Set([...queues].map(omitCluster));
      const getsAll =
        routes.length === 1 ||
        (routes.length > 1 && routes.every((route) => route?.some((queue) => plainNames.has(queue))));
      audience.set(subscriber, getsAll && Number.isInteger(copies) ? copies : null);
    }
    return audience;
  }

  private predict(sender: OpenSender): Audience {
    const { context, scenario } = this;
    const routes = this.listPlanned(sender);
    const isPlain = (queue: string): boolean =>
      toPlainName(queue) !== '' && !context.subscribers.get(queue).isDelay;
    const isCertain =
      routes.length > 0 &&
      routes.every((route) => route?.every(isPlain)) &&
      !hasOtherWays(scenario as Scenario) &&
      context.history.queues.all.every(({ name }) => name === omitCluster(name));
    if (!isCertain) return new Map(this.listOthers(sender).map((subscriber) => [subscriber, null]));
    const owners = routes.map((route) => route!.flatMap((queue) => this.listOwners(queue)));
    return new Map(
      [...sender.edges.keys()].map((subscriber) => {
        const [copies, ...others] = new Set(
          owners.map((own) => own.filter((each) => each === subscriber).length),
        );
        return [subscriber, others.length === 0 ? copies! : null];
      }),
    );
  }

  private listOthers({ workload }: OpenSender): readonly OpenSubscriber[] {
    return [...this.graph.subscribers.values()].filter(({ workloads }) => !workloads.includes(workload));
  }

  private listOwners(queue: string): readonly OpenSubscriber[] {
    return this.context.inboxes.listOfQueue(queue).map((inbox) => this.graph.getOwner(inbox));
  }

  /** The queues to which the scenario's bindings may lead its messages, through any type of exchange. */
  private listReachable({ workload }: OpenSender): readonly string[] {
    const written = this.workloads.get(workload);
    if (written === undefined || this.scenario.topology === undefined) return [];
    const scenario = this.scenario as Scenario;
    const findCluster = createHostClusterLookup(scenario);
    const queues = listClientSpecs(written).flatMap((spec) => {
      const cluster = findCluster(spec.via[0]!.name);
      const bindings = getOrInsert(this.bindings, cluster, () => new BindingGraph(scenario, cluster));
      // A service copies the headers of its input, which may be any.
      const tables = isPublisher(spec) && spec.headers.length > 0 ? spec.headers : [null];
      return listPublishedFlows(spec)
        .flatMap(({ vhost = DEFAULT_VHOST, exchange, key }) =>
          tables.flatMap(
            (headers) => bindings.follow({ exchange: toResourceName(vhost, exchange), key, headers }).queues,
          ),
        )
        .map((queue) => toQueueKey(cluster, queue));
    });
    return [...new Set(queues)];
  }

  /** One for each routing key. Empty for a handler module or a real client, which may publish anything. */
  private listPlanned({ workload }: OpenSender): readonly PlannedRoute[] {
    const written = this.workloads.get(workload);
    if (written === undefined) return [];
    const flows = listClientSpecs(written).flatMap(listPublishedFlows);
    const distinct = new Map(flows.map((flow) => [`${flow.exchange}\n${flow.key}`, flow]));
    return [...distinct.values()].map(({ vhost = DEFAULT_VHOST, exchange, key }) => {
      if (this.scenario.topology === undefined) return null;
      if (exchange === '') return [formatDisplayName(vhost, key)];
      const routes = (this.routes ??= new Routes(this.scenario as Scenario, new Set()));
      const name = toResourceName(vhost, exchange);
      if (routes.isOpaque(name)) return null;
      return routes
        .queuesFor(name, key)
        .map((queue) => formatDisplayName(getVhost(queue), toPlainName(queue)));
    });
  }
}
