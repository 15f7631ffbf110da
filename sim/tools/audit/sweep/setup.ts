/** The scenario of the general sweep: the one that `test` would run, and how the two differ. */
import { AuditGrid } from '../../adapters/audit/audit-grid.ts';
import type { Change } from '../../../fixes/edits/change.ts';
import type { DataMap } from '../../../scenario/text/document.ts';
import { getWorkloadQueues } from '../../../scenario/workload-clients.ts';
import { isOriginator } from '../../../scenario/workload-roles.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { formatCounted, formatNumber } from '../../../text/phrases.ts';
import { canPartition, type Cluster, type ModelledCluster } from '../../rules/index.ts';
import type { ClusterAudit } from '../cluster-audit.ts';

/** Throws ScenarioError. */
export function createGrid(cluster: ModelledCluster): AuditGrid {
  const { model, nodes, queues } = cluster;
  const leaders = [...new Set(queues.map(({ replicas }) => replicas[0]!))];
  const scope = { nodes, leaders, canPartition: canPartition(cluster) };
  return new AuditGrid(model.load(), scope, (setup) => addStandIns(cluster, setup));
}

/** Without a publisher, a fault would meet no message. */
function addStandIns({ nodes, pods, queues }: Cluster, { workloads, topology }: Scenario): readonly Change[] {
  if (workloads.some(isOriginator)) return [];
  const usual = {
    via: pods?.set.name ?? nodes,
    rate: '1/s',
    stop: '1m',
    confirms: true,
    republish_unconfirmed: true,
  };
  const hasQueue = ({ vhost, name }: Cluster['queues'][number]): boolean =>
    topology.queues.some((each) => each.vhost === vhost && each.name === name) ||
    workloads.some((each) => (each.vhost ?? '/') === vhost && getWorkloadQueues(each).includes(name));
  const rows = queues.filter(hasQueue).flatMap(({ vhost, name, consumers }, nth): readonly DataMap[] => [
    { name: `assumed-publisher-${nth + 1}`, publish: { vhost, routing_key: name, ...usual } },
    ...(consumers === 0
      ? [
          {
            name: `assumed-consumer-${nth + 1}`,
            consume: { vhost, queue: name, via: usual.via, prefetch: 1 },
          },
        ]
      : []),
  ]);
  return rows.map((value) => ({ path: 'workloads.+', value }));
}

/** Only a scenario says how its clients recover. */
export function isDescribed({ scenario }: Cluster, workload: string): boolean {
  return scenario?.workloads.some(({ name }) => name === workload) === true;
}

export function noteDifferences(
  audit: ClusterAudit,
  cluster: ModelledCluster,
  { sample, hasLessLoad }: AuditGrid,
): void {
  if (!cluster.model.load().workloads.some(isOriginator))
    audit.assume(
      'publishers',
      'No client publishes, so the general failure tests gave each queue well-behaved clients.',
    );
  if (sample === null) {
    if (hasLessLoad)
      audit.skip(
        'sweep',
        'The general failure tests ran with less traffic or shorter backlogs, so they miss effects of the load. "watership test" keeps the load.',
      );
    return;
  }
  const { alike, queueCount } = sample;
  const rest = queueCount - alike.size - new Set([...alike.values()].flat()).size;
  const unlike =
    rest === 0
      ? ''
      : ` They left out ${formatCounted(rest, 'queue')} with the least common combinations of settings and clients.`;
  audit.skip(
    'sweep',
    `The general failure tests ran ${formatNumber(alike.size)} of the ${formatNumber(queueCount)} queues with light traffic, so they miss effects of load and placement.${unlike} The specific checks covered every queue.`,
  );
}
