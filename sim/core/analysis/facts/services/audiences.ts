/** Who would have got a message that a workload never published, or that ended before it was routed. */
import { getOrInsert } from '../../../../model/kernel/get-or-insert.ts';
import { omitCluster } from '../../../../model/world/records/queue-key.ts';
import {
  DEFAULT_VHOST,
  formatDisplayName,
  getVhost,
  toPlainName,
  toResourceName,
} from '../../../../model/world/records/resource-name.ts';
import type { Scenario, Workload } from '../../../scenario/model.ts';
import { Routes } from '../../../scenario/predictions/routes.ts';
import { hasOtherWays } from '../../../scenario/queries/routing.ts';
import { listClientSpecs } from '../../../scenario/workload-clients.ts';
import { listPublishedFlows } from '../jobs/flows.ts';
import type { WorkScenario } from '../jobs/queue-purposes.ts';
import type { SettleContext } from '../jobs/settle-jobs.ts';
import { addEdge, type OpenGraph, type OpenSender, type OpenSubscriber } from './open-graph.ts';

/** The copies of each message that a subscriber gets; null if that depends on the message, or is not known. */
export type Audience = ReadonlyMap<OpenSubscriber, number | null>;

/** The queues that one routing key reaches by the scenario's bindings; null if they do not decide that. */
type PlannedRoute = readonly string[] | null;

export class Audiences {
  private routes: Routes | undefined;
  private readonly known = new Map<string, Audience>();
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
    return getOrInsert(this.known, sender.workload, () =>
      sender.messages > sender.unaddressed ? this.observe(sender) : this.predict(sender),
    );
  }

  /**
   * No record names a queue that an exchange left out. The table of outcomes infers that from earlier messages with the
   * same route, so it cannot for a service with several keys, or a queue that was missing from the start.
   */
  listUntraced(
    sender: OpenSender,
    isService: boolean,
    missing: ReadonlySet<string>,
  ): readonly OpenSubscriber[] {
    const routes = this.listPlanned(sender);
    const observed = [...sender.edges.values()].flatMap(({ queues }) => [...queues]);
    const hasVaryingRoutes = isService && routes.length !== 1;
    return [...new Set([...routes.flatMap((route) => route ?? []), ...observed])]
      .filter((queue) => missing.has(queue))
      .flatMap((queue) => this.listOwners(queue))
      .filter(
        (each) => !sender.edges.has(each) || (hasVaryingRoutes && this.find(sender).get(each) === null),
      );
  }

  /** A subscriber that was owed every message of a route is owed the missing ones too. */
  private observe(sender: OpenSender): Audience {
    const routes = this.listPlanned(sender);
    const others = routes.length > 1 ? routes.flatMap((route) => route ?? []) : [];
    const audience = new Map<OpenSubscriber, number | null>(
      others.flatMap((queue) => this.listOwners(queue)).map((subscriber) => [subscriber, null]),
    );
    for (const [subscriber, { jobs, queues }] of sender.edges) {
      const copies = jobs / (sender.messages - sender.unaddressed);
      const own = new Set([...queues].map(omitCluster));
      const getsAll =
        routes.length === 1 ||
        (routes.length > 1 && routes.every((route) => route?.some((queue) => own.has(queue))));
      audience.set(subscriber, getsAll && Number.isInteger(copies) ? copies : null);
    }
    return audience;
  }

  private predict(sender: OpenSender): Audience {
    const { graph, context, scenario } = this;
    const routes = this.listPlanned(sender);
    const isPlain = (queue: string): boolean =>
      toPlainName(queue) !== '' && !context.subscribers.get(queue).isDelay;
    const isCertain =
      routes.length > 0 &&
      routes.every((route) => route?.every(isPlain)) &&
      !hasOtherWays(scenario as Scenario) &&
      context.history.queues.all.every(({ name }) => name === omitCluster(name));
    if (!isCertain) {
      const others = [...graph.subscribers.values()].filter(
        ({ workloads }) => !workloads.includes(sender.workload),
      );
      return new Map(others.map((subscriber) => [subscriber, null]));
    }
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

  private listOwners(queue: string): readonly OpenSubscriber[] {
    return this.context.inboxes.listOfQueue(queue).map((inbox) => this.graph.getOwner(inbox));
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
