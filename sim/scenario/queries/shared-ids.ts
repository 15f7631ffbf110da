/** Services that pass IDs on can send different messages with one ID to a subscriber, by fan-in or in a loop. */
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import { DEFAULT_VHOST, toDisplayName, toResourceName } from '../../world/records/resource-name.ts';
import type { Scenario, Workload } from '../model.ts';
import { getWorkloadQueues, listClientSpecs } from '../workload-clients.ts';
import { describeRole } from '../workload-roles.ts';
import { BindingGraph } from './binding-graph.ts';
import { ScenarioQueueSettings } from './queue-settings.ts';

/** The subscribers that the bindings expose to that, each with the workloads that send it those messages. */
export function findSharedIds(
  scenario: Scenario,
  keepsId: (workload: Workload) => boolean,
): ReadonlyMap<Workload, readonly Workload[]> {
  const { workloads } = scenario;
  const graph = new BindingGraph(scenario);
  const settings = new ScenarioQueueSettings(scenario);
  const subscriptions = groupBy(
    workloads.flatMap((workload) =>
      getWorkloadQueues(workload).map((queue) => ({ workload, queue: qualifyName(workload, queue) })),
    ),
    ({ queue }) => queue,
  );
  const shared = new Map<Workload, readonly Workload[]>();
  for (const first of workloads.filter((each) => !keepsId(each)))
    for (const targets of listTargetsByKey(graph, first)) {
      const senders = new Map<Workload, Workload[]>();
      // The map grows while it is walked. Competing services make one output between them, unlike a stream's readers.
      const outputs = new Map([['', { sender: first, queues: targets }]]);
      for (const { sender, queues } of outputs.values()) {
        const reached = queues.flatMap((queue) => subscriptions.get(queue) ?? []);
        for (const subscriber of new Set(reached.map(({ workload }) => workload)))
          getOrInsert(senders, subscriber, () => []).push(sender);
        for (const { workload, queue } of reached.filter((each) => keepsId(each.workload))) {
          const reader = settings.getType(toDisplayName(queue)) === 'stream' ? workload.name : '';
          outputs.set(`${reader} ${queue}`, {
            sender: workload,
            queues: listTargetsByKey(graph, workload).flat(),
          });
        }
      }
      for (const [subscriber, own] of senders) if (own.length > 1) shared.set(subscriber, [...new Set(own)]);
    }
  return shared;
}

function listTargetsByKey(graph: BindingGraph, workload: Workload): readonly (readonly string[])[] {
  return listClientSpecs(workload).flatMap((spec) => {
    const { exchange = '', routingKeys = [] } = describeRole(spec).publishes ?? {};
    return routingKeys.map(
      (key) => graph.follow({ exchange: qualifyName(spec, exchange), key, headers: null }).queues,
    );
  });
}

function qualifyName({ vhost = DEFAULT_VHOST }: Workload, name: string): string {
  return toResourceName(vhost, name);
}
