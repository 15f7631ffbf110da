/**
 * Runs one repeat of a scenario on a real cluster, from the boot to the drain, in the same order as the simulator:
 * topology; clients and chaos on one clock; `settle`; the clients close; one second passes; every node in turn is
 * drained; every node is asked for its view.
 */
import os from 'node:os';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout } from 'node:timers/promises';
import type { WorkloadEvent } from '../adapters/events/workload-events.ts';
import type { Collection } from '../../engine/metrics/collect.ts';
import type { TimelineEvent } from '../../analysis/result/result.ts';
import { listClusters, findClusterKey } from '../../scenario/clusters.ts';
import type { Scenario } from '../../scenario/model.ts';
import { measureTimelines } from './client-timelines.ts';
import type { RealCluster } from './cluster.ts';
import type { ComparedMetrics } from './conformance/match.ts';
import { measureEnding } from './conformance/outcome.ts';
import type { ClientTimelines } from './conformance/timelines.ts';
import { buildHostingDefinitions, buildLinkDefinitions } from './definitions.ts';
import type { RealNodeView } from './end-state.ts';
import { LaboratoryError } from './laboratory-error.ts';
import { parseLogEvents } from './rabbit-log.ts';
import { runWithClients } from './real-clients.ts';
import { measureRealRun } from './real-metrics.ts';
import { RealScrapes } from './real-scrapes.ts';
import { RealTarget } from './real-target.ts';
import { classifyRealRun } from './recording.ts';
import { type ClientMetrics, type TalliedCounts, type QueueMetrics, MessageTally } from './tally.ts';

export interface Observations {
  readonly metrics: TalliedCounts;
  readonly compared: ComparedMetrics;
  readonly timelines: ClientTimelines;
  readonly byQueue: ReadonlyMap<string, Readonly<QueueMetrics>>;
  readonly byClient: ReadonlyMap<string, Readonly<ClientMetrics>>;
  /** Latencies of confirms in seconds, ascending. */
  readonly confirmLatencies: readonly number[];
  readonly timeline: readonly TimelineEvent[];
  readonly views: ReadonlyMap<string, RealNodeView>;
  readonly commandSeconds: readonly number[];
  /** True if other work on the machine delayed this process. */
  readonly wasBusy: boolean;
}

export interface RealClientOptions {
  /** The precision of the clients' timers. A coarser one saves processor time, and adds to the measured latencies. */
  readonly tickMs?: number;
  /** `originMs` is time 0 of the scenario on the clock of the brokers' logs. */
  readonly onWorkloadEvent?: (event: WorkloadEvent, originMs: number) => void;
}

/** Time before the start in which the cluster is complete and idle. */
const quietBeforeMs = 1_500;
/** A machine is busy above this event-loop delay, at this percentile, or above this load per processor. */
const busyDelayMs = 60;
const busyLoadPerProcessor = 2;
const busyPercentile = 99.5;

/**
 * Runs the scenario on a cluster that has booted, and collects its metrics if `collection` asks for them. Rejects with
 * LaboratoryError if the laboratory itself fails.
 */
export async function observeOnce(
  scenario: Scenario,
  cluster: RealCluster,
  collection: Collection | null = null,
  { tickMs, onWorkloadEvent }: RealClientOptions = {},
): Promise<Observations> {
  await declareTopology(scenario, cluster);
  await setTimeout(quietBeforeMs);
  const isLoaded = (os.loadavg()[0] ?? 0) > busyLoadPerProcessor * os.availableParallelism();
  const delays = monitorEventLoopDelay({ resolution: 10 });
  delays.enable();
  try {
    return await runWithClients(
      scenario,
      cluster.getAddress,
      async (session, { originMs }) => {
        const tally = new MessageTally();
        session.onWorkloadEvent((event) => {
          tally.add(event);
          onWorkloadEvent?.(event, originMs);
        });
        const target = new RealTarget(cluster, scenario, session.loop);
        const scrapes = collection === null ? null : new RealScrapes(cluster, session.loop, collection);
        const { endUs, timeline } = await session.runWorkloads(target);
        const wasBusy = isLoaded || delays.percentile(busyPercentile) / 1e6 > busyDelayMs;
        await session.finish(() => listQueuesByNode(cluster));
        const views = await cluster.views();
        await scrapes?.answered();
        const logged = cluster.nodes
          .flatMap((node) =>
            parseLogEvents(node.name, node.log(), originMs, findClusterKey(scenario.nodes, node.name)),
          )
          .filter(({ time }) => time * 1_000_000 <= endUs);
        const metrics = tally.summarise();
        const ending = measureEnding(classifyRealRun({ metrics, views }), [...views.values()]);
        const finalViews = [...views.values()].flatMap(({ state, queues }) =>
          state === 'running' ? [queues] : [],
        );
        return {
          metrics,
          compared: measureRealRun(scenario, tally, ending, endUs, finalViews),
          timelines: measureTimelines(scenario, tally, ending),
          byQueue: tally.byQueue(),
          byClient: tally.byClient(),
          confirmLatencies: tally.confirmLatencies(),
          timeline: [...timeline, ...logged].toSorted((a, b) => a.time - b.time),
          views,
          commandSeconds: target.commandSeconds,
          wasBusy,
        };
      },
      tickMs,
    );
  } finally {
    delays.disable();
  }
}

/** Declares everything. Throws LaboratoryError if the broker refuses a part. */
async function declareTopology(scenario: Scenario, machines: RealCluster): Promise<void> {
  const clusters = listClusters(scenario.nodes);
  for (const cluster of clusters) {
    const first = machines.node(cluster.nodes[0]!.name);
    await first.importDefinitions(buildHostingDefinitions(scenario, cluster.key));
    const refusal = await runWithClients(scenario, machines.getAddress, (session) =>
      session.declareTopology(cluster),
    );
    if (refusal !== null) throw new LaboratoryError(refusal);
  }
  await machines.enableStaticShovels();
  for (const { key, nodes } of clusters)
    await machines.node(nodes[0]!.name).importDefinitions(buildLinkDefinitions(scenario, key));
}

/** The keys of the queues that each running node knows. */
async function listQueuesByNode(cluster: RealCluster): Promise<ReadonlyMap<string, readonly string[]>> {
  const running = [...(await cluster.views())].filter(([, { state }]) => state === 'running');
  return new Map(running.map(([node, { queues }]) => [node, Object.keys(queues)]));
}
