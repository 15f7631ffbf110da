/**
 * Finds the clients that a scenario takes out of service before it ends. Most stops only end the experiment, possibly
 * at a different time for each queue. So a client's stop is only compared with the other clients of its queues.
 */
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../time.ts';
import { DEFAULT_VHOST, toResourceName } from '../../world/records/resource-name.ts';
import type { Scenario, Workload } from '../model.ts';
import { listClientSpecs } from '../workload-clients.ts';
import { describeRole, isOriginator, isPublisher } from '../workload-roles.ts';
import { BindingGraph } from './binding-graph.ts';
import { findLastTurnUs } from './planned-size.ts';

interface QueueUser {
  readonly workload: Workload;
  readonly inputs: readonly string[];
  readonly outputs: readonly string[];
}

/**
 * True if `next` replaces the other workload: it stops later, and each runs alone for at least as long as both run
 * together. A publisher of a fixed number of messages is a burst, and replaces nobody.
 */
export function takesOverFrom(next: Workload, { startUs, stopUs }: Workload): boolean {
  if (stopUs === null || (isOriginator(next) && next.messages !== null)) return false;
  const afterUs = (next.stopUs ?? Infinity) - stopUs;
  return afterUs > 0 && stopUs - next.startUs <= Math.min(next.startUs - startUs, afterUs);
}

/**
 * The names of the clients that have handed all their queues over, and of the consumers that stop while messages still
 * come for each of their queues.
 */
export function findRetiredClients(scenario: Scenario): ReadonlySet<string> {
  const { workloads } = scenario;
  const hasStartedLate = workloads.some((each) => isOriginator(each) && each.startUs > 0);
  if (!workloads.some((each) => each.stopUs !== null && (hasStartedLate || !isOriginator(each))))
    return new Set();
  const users = listQueueUsers(scenario);
  const readers = indexByQueue(users, 'inputs');
  const writers = indexByQueue(users, 'outputs');
  const stopsUs = traceTrafficEnds(users, readers, findStopUs);
  const lastMessagesUs = traceTrafficEnds(users, readers, findLastMessageUs);
  const hasStoppedWriting = (workload: Workload, queue: string): boolean =>
    writers.get(queue)!.some((other) => takesOverFrom(other.workload, workload));
  const hasStoppedReading = (workload: Workload, queue: string): boolean => {
    const stopUs = workload.stopUs ?? Infinity;
    const later = readers.get(queue)!.filter((other) => (other.workload.stopUs ?? Infinity) > stopUs);
    // The last consumer of a queue is only retired if it stops before the last message. So it stays where no publisher
    // is known, as behind a shovel.
    if (later.length === 0) return stopUs < (lastMessagesUs.get(queue) ?? 0);
    return (
      stopUs < (stopsUs.get(queue) ?? Infinity) ||
      later.some((other) => takesOverFrom(other.workload, workload))
    );
  };
  const retired = users.filter(({ workload, inputs, outputs }) => {
    const [queues, hasStopped] = isOriginator(workload)
      ? [outputs, hasStoppedWriting]
      : [inputs, hasStoppedReading];
    return queues.length > 0 && queues.every((queue) => hasStopped(workload, queue));
  });
  return new Set(retired.map(({ workload }) => workload.name));
}

function listQueueUsers(scenario: Scenario): readonly QueueUser[] {
  const graph = new BindingGraph(scenario);
  return scenario.workloads.map((workload) => {
    const collect = (list: (spec: Workload) => readonly string[]): readonly string[] => [
      ...new Set(listClientSpecs(workload).flatMap(list)),
    ];
    return {
      workload,
      inputs: collect((spec) => describeRole(spec).consumes.map((queue) => qualify(spec, queue))),
      outputs: collect((spec) => listTargetQueues(spec, graph)),
    };
  });
}

function qualify({ vhost = DEFAULT_VHOST }: Workload, name: string): string {
  return toResourceName(vhost, name);
}

/** The queues that the messages of one client may reach, with their virtual hosts. */
export function listTargetQueues(spec: Workload, graph: BindingGraph): readonly string[] {
  const { publishes, originates, requestQueue } = describeRole(spec);
  if (originates && requestQueue !== null) return [qualify(spec, requestQueue)];
  if (publishes === null) return [];
  const exchange = qualify(spec, publishes.exchange);
  // A service's headers are treated as unknown, because it copies them from its input.
  const tables = isPublisher(spec) && spec.headers.length > 0 ? spec.headers : [null];
  return publishes.routingKeys.flatMap((key) =>
    tables.flatMap((headers) => graph.follow({ exchange, key, headers }).queues),
  );
}

function indexByQueue(
  users: readonly QueueUser[],
  side: 'inputs' | 'outputs',
): ReadonlyMap<string, readonly QueueUser[]> {
  const uses = users.flatMap((user) => user[side].map((queue) => ({ queue, user })));
  return new Map(
    [...groupBy(uses, ({ queue }) => queue)].map(([queue, own]) => [queue, own.map(({ user }) => user)]),
  );
}

/** By queue: when the last publisher ends whose messages reach it, directly or through services. */
function traceTrafficEnds(
  users: readonly QueueUser[],
  readers: ReadonlyMap<string, readonly QueueUser[]>,
  findEndUs: (publisher: Workload) => number,
): ReadonlyMap<string, number> {
  const endsUs = new Map<string, number>();
  const feed = ({ outputs }: QueueUser, untilUs: number): void => {
    for (const queue of outputs) {
      if (untilUs <= getOrInsert(endsUs, queue, () => -1)) continue;
      endsUs.set(queue, untilUs);
      for (const reader of readers.get(queue) ?? [])
        feed(reader, Math.min(untilUs, reader.workload.stopUs ?? Infinity));
    }
  };
  for (const user of users) if (isOriginator(user.workload)) feed(user, findEndUs(user.workload));
  return endsUs;
}

function findStopUs(publisher: Workload): number {
  const isCounted = isOriginator(publisher) && publisher.messages !== null;
  return Math.min(publisher.stopUs ?? Infinity, isCounted ? findLastTurnUs(publisher) : Infinity);
}

/** The earliest time at which it may send its last message: one interval before it stops. */
function findLastMessageUs(publisher: Workload): number {
  const rate = isOriginator(publisher) ? publisher.ratePerSecond : null;
  return Math.max(publisher.startUs, findStopUs(publisher) - (rate === null ? 0 : SECOND_US / rate));
}
