/** The clients of a scenario, and the load that they put on its queues. */
import { DEFAULT_VHOST, toResourceName } from '../../../world/records/resource-name.ts';
import { describeRole, isPublisher, isSubscriber } from '../../../scenario/workload-roles.ts';
import { getWorkloadQueues } from '../../../scenario/workload-clients.ts';
import type { Scenario, Workload } from '../../../scenario/model.ts';
import { createTargetFinder } from '../../../scenario/predictions/routes.ts';
import { predictHeartbeatSeconds } from '../../../scenario/predictions/clients.ts';
import { listEntries, type WrittenScenario } from './written-scenario.ts';
import type { ClientConsuming, Cluster, ClusterClient, ClusterQueue } from './cluster.ts';

export function addWorkloads(
  { queues: idle, nodes }: Cluster,
  scenario: Scenario,
  file: WrittenScenario,
): Pick<Cluster, 'queues' | 'clients'> {
  const toQueueKey = ({ vhost, name }: ClusterQueue): string => toResourceName(vhost, name);
  const load = new WorkloadTotals(scenario, new Set(idle.map(toQueueKey)));
  const queues = new Map(idle.map((queue) => [toQueueKey(queue), load.on(toQueueKey(queue), queue)]));
  const named = (keys: readonly string[]) => [...new Set(keys)].flatMap((key) => queues.get(key) ?? []);
  const rows = new Map(listEntries(file, 'workloads').map((row) => [row.name, row]));
  const isLocal = ({ via }: Workload): boolean =>
    via.every(({ kind, name }) => kind !== 'node' || nodes.includes(name));
  const clients = scenario.workloads.filter(isLocal).map((workload): ClusterClient => {
    const { name, vhost = DEFAULT_VHOST, via } = workload;
    const sent = describeRole(workload).publishes;
    const row = rows.get(name);
    return {
      name,
      vhost,
      node: nodes.find((node) => node === via[0]!.name) ?? nodes[0]!,
      ...(workload.protocol && { protocol: workload.protocol.name }),
      heartbeatSeconds: predictHeartbeatSeconds(scenario, workload),
      publishing: sent && {
        rate: load.getRate(workload),
        confirms: sent.confirms || Boolean(sent.transaction),
        persistent: sent.persistent,
        queues: named(load.listTargets(workload)),
        areQueuesGuessed: false,
        rivals: [],
      },
      consuming: describeConsuming(workload, named(listConsumedQueues(workload))),
      location: row?.locate() ?? null,
    };
  });
  return { queues: [...queues.values()], clients };
}

function listConsumedQueues(workload: Workload): readonly string[] {
  if (describeRole(workload).originates) return [];
  return getWorkloadQueues(workload).map((name) => toResourceName(workload.vhost ?? DEFAULT_VHOST, name));
}

function describeConsuming(workload: Workload, queues: readonly ClusterQueue[]): ClientConsuming | null {
  const { intake } = describeRole(workload);
  if (intake === null) return null;
  const subscriber = isSubscriber(workload) ? workload : undefined;
  const { globalPrefetch = 0, fail = 0, poison = 0, requeue = false } = subscriber ?? {};
  return {
    isAutoAck: intake.ack === 'auto',
    prefetch: intake.prefetch || globalPrefetch,
    polls: 'everyUs' in intake.pace || subscriber?.pollUs !== undefined,
    rejects: (fail > 0 || poison > 0) && !requeue,
    requeuesPoison: poison > 0 && requeue,
    queues,
  };
}

class WorkloadTotals {
  /** A queue is listed once for each routing key that reaches it. */
  readonly listTargets: (workload: Workload) => readonly string[];
  private readonly rates = new Map<string, number>();
  private readonly bodyBytes = new Map<string, number>();
  private readonly consumers = new Map<string, number>();

  constructor(scenario: Scenario, queues: ReadonlySet<string>) {
    this.listTargets = createTargetFinder(scenario, queues);
    // A service publishes at the rate of its input, so it comes after the publishers.
    const rank = (workload: Workload): number => (isPublisher(workload) ? 0 : 1);
    for (const workload of scenario.workloads.toSorted((a, b) => rank(a) - rank(b))) {
      for (const queue of listConsumedQueues(workload)) add(this.consumers, queue, workload.count);
      const sent = describeRole(workload).publishes;
      if (sent === null) continue;
      const share = this.getRate(workload) / sent.routingKeys.length;
      for (const queue of this.listTargets(workload)) {
        add(this.rates, queue, share);
        this.bodyBytes.set(queue, sent.bodyBytes);
      }
    }
  }

  on(key: string, queue: ClusterQueue): ClusterQueue {
    return {
      ...queue,
      rate: this.rates.get(key) ?? 0,
      consumers: this.consumers.get(key) ?? 0,
      bodyBytes: this.bodyBytes.get(key) ?? queue.bodyBytes,
    };
  }

  getRate(workload: Workload): number {
    if (isPublisher(workload)) return (workload.ratePerSecond ?? 0) * workload.count;
    return listConsumedQueues(workload).reduce((sum, queue) => sum + (this.rates.get(queue) ?? 0), 0);
  }
}

function add(sums: Map<string, number>, key: string, amount: number): void {
  sums.set(key, (sums.get(key) ?? 0) + amount);
}
