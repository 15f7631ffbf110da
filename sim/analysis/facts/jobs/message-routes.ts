/** Which of a client's messages take the same route, and the queues to which the scenario's bindings lead them. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { outputAddressed } from '../../../world/records/announcements.ts';
import { omitCluster } from '../../../world/records/queue-key.ts';
import { DEFAULT_VHOST, toDisplayName, toResourceName } from '../../../world/records/resource-name.ts';
import { getRoutingType } from '../../../scenario/delayed-exchanges.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { Routes } from '../../../scenario/predictions/routes.ts';
import type { MessageFlowKey } from '../../result/flows.ts';
import type { History } from '../cluster/history.ts';
import type { PublisherAccount } from '../messages/accounts.ts';
import type { JobAccounts } from './job-accounts.ts';
import type { WorkScenario } from './queue-purposes.ts';
import type { Roles } from './roles.ts';

/** Messages with the same routing key and headers share a route. Routes are numbered from 0. */
export interface RouteNumbering {
  readonly count: number;
  /** True if the messages take the routes in turn. */
  readonly rotates: boolean;
  find(sequence: number): number;
  /** The last message with the same route. */
  findLast(sequence: number): number;
}

export function rotateRoutes(count: number, publisher: PublisherAccount): RouteNumbering {
  return {
    count,
    rotates: true,
    find: (sequence) => sequence % count,
    findLast: (sequence) => publisher.highestPublished - ((publisher.highestPublished - sequence) % count),
  };
}

/**
 * Numbers the routes that a publisher's messages take. Null if neither the scenario nor the run shows the routes, as
 * for a real client.
 */
export function findMessageRoutes(
  { jobs, roles }: { readonly jobs: JobAccounts; readonly roles: Roles },
  publisher: PublisherAccount,
): RouteNumbering | null {
  const { chosenRoutes, lastOnRoute } = jobs.getPublisherJobs(publisher);
  const { routes } = roles.get(publisher.workload.nameId);
  if (lastOnRoute.length === 0) return routes === null ? null : rotateRoutes(routes, publisher);
  return {
    count: lastOnRoute.length,
    rotates: false,
    find: (sequence) => chosenRoutes.get(sequence),
    findLast: (sequence) => lastOnRoute[chosenRoutes.get(sequence)] ?? sequence,
  };
}

/** Numbers the routes of handler modules by exchange and routing key, unless headers may decide too. */
export function watchChosenRoutes(journal: Journal, jobs: JobAccounts, scenario: WorkScenario): void {
  if (mayRouteByHeaders(scenario)) return;
  const numbersByPublisher = new Map<number, Map<string, number>>();
  journal.on(outputAddressed, ({ publisher, sequence, exchange, key }) => {
    const numbers = getOrInsert(numbersByPublisher, publisher, () => new Map<string, number>());
    const route = getOrInsert(
      numbers,
      `${journal.text(exchange)}\n${journal.text(key)}`,
      () => numbers.size + 1,
    );
    const publisherJobs = jobs.getPublisherJobs(jobs.accounts.publisher(publisher, sequence, 'an output'));
    publisherJobs.chosenRoutes.set(sequence, route);
    publisherJobs.lastOnRoute[route] = Math.max(sequence, publisherJobs.lastOnRoute[route] ?? 0);
  });
}

function mayRouteByHeaders({ topology }: WorkScenario): boolean {
  return (
    topology === undefined ||
    topology.exchanges.some(
      (each) => getRoutingType(each) === 'headers' || 'hash-header' in each.arguments,
    ) ||
    topology.bindings.some((each) => Object.keys(each.arguments).length > 0)
  );
}

/**
 * Returns a function that lists the queues to which a flow is bound when the run begins. It lists none if the routing
 * key does not decide that, or if the run has several clusters.
 */
export function createBoundQueueFinder(
  scenario: WorkScenario,
  history: History,
): (flow: MessageFlowKey) => readonly string[] {
  if (scenario.topology === undefined || history.queues.all.some(({ name }) => name !== omitCluster(name)))
    return () => [];
  const workloads = scenario.workloads.filter(({ startUs }) => startUs === 0);
  let routes: Routes | undefined;
  return ({ vhost = DEFAULT_VHOST, exchange, key }) => {
    routes ??= new Routes({ ...(scenario as Scenario), workloads }, new Set());
    const name = toResourceName(vhost, exchange);
    return routes.isOpaque(name) ? [] : routes.queuesFor(name, key).map(toDisplayName);
  };
}
