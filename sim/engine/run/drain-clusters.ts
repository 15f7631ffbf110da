/** Drains the queues of all clusters at the end of an experiment, in the simulator and on real nodes. */
import type { ClientContext } from '../../clients/connection.ts';
import { drain, type QueueToDrain } from '../../clients/drain.ts';
import { inTurn } from '../../kernel/callbacks.ts';
import { parseQueueKey } from '../../world/records/queue-key.ts';
import { DEFAULT_VHOST, formatDisplayName } from '../../world/records/resource-name.ts';
import { listClusters } from '../../scenario/clusters.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listClientSpecs } from '../../scenario/workload-clients.ts';
import { describeRole } from '../../scenario/workload-roles.ts';
import { createClusterLookup } from './link-settings.ts';

/**
 * Drains the queues of a scenario, cluster after cluster, each through every running node. `queuesOn` gives the keys of
 * the queues that a node knows, or null if the node does not run.
 */
export function drainClusters(
  context: ClientContext,
  scenario: Scenario,
  queuesOn: (node: string) => readonly string[] | null,
  done: () => void,
): void {
  const of = createClusterLookup(scenario.nodes, scenario.proxies);
  inTurn(
    listClusters(scenario.nodes),
    ({ key, nodes }, next) => {
      const running = nodes.flatMap(({ name }) => {
        const known = queuesOn(name);
        return known === null ? [] : [{ name, known }];
      });
      const existing = running.flatMap(({ known }) => known);
      const queues = listQueuesToDrain(scenario, key, of, existing).map((queue) =>
        resolveQueueToDrain(scenario, queue),
      );
      const places = running.map(({ name }) => name);
      drain(context, places, queues, next);
    },
    done,
  );
}

/**
 * Queues of a cluster that the drain empties, named as in results: first the queues that the scenario names, in file
 * order, then the others. `existing` has keys of queues; `clusterOf` gives the cluster of a node or proxy.
 */
function listQueuesToDrain(
  scenario: Scenario,
  cluster: string,
  findCluster: (host: string) => string,
  existing: readonly string[],
): string[] {
  const declared = scenario.topology.queues.flatMap((queue) =>
    (queue.cluster ?? '') === cluster ? [formatDisplayName(queue.vhost, queue.name)] : [],
  );
  const consumed = scenario.workloads.flatMap(listClientSpecs).flatMap((workload) => {
    if (findCluster(workload.via[0]!.name) !== cluster) return [];
    const { consumes, requestQueue } = describeRole(workload);
    const queues = requestQueue === null ? consumes : [requestQueue];
    return queues.map((queue) => formatDisplayName(workload.vhost ?? DEFAULT_VHOST, queue));
  });
  const stepped = scenario.chaos.flatMap(({ action }) =>
    action.verb === 'amqp' && action.call.method === 'queue.declare' && findCluster(action.via) === cluster
      ? [formatDisplayName(action.vhost ?? DEFAULT_VHOST, action.call.queue)]
      : [],
  );
  const found = existing.flatMap((key) => parseQueueKey(cluster, key) ?? []);
  return [...new Set([...declared, ...consumed, ...stepped, ...found])];
}

/** Finds the virtual host and the name of a queue from the queue's name in results. */
function resolveQueueToDrain(scenario: Scenario, shown: string): QueueToDrain {
  const added = scenario.chaos.flatMap(({ action }) =>
    action.verb === 'rabbitmqctl' && action.words[0] === 'add_vhost' ? [action.words[1] ?? ''] : [],
  );
  const vhosts = [...scenario.topology.vhosts.map(({ name }) => name), ...added]
    .filter((vhost) => vhost !== DEFAULT_VHOST && shown.startsWith(`${vhost}/`))
    .toSorted((a, b) => b.length - a.length);
  const [vhost] = vhosts;
  return vhost === undefined
    ? { vhost: DEFAULT_VHOST, name: shown }
    : { vhost, name: shown.slice(vhost.length + 1) };
}
