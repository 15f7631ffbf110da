/** Runs the workloads and faults of a scenario against a cluster that the caller provides, as a simulated run does. */
import type { ClientContext } from '../../../clients/connection.ts';
import { Timeline } from '../../../analysis/checks/timeline.ts';
import type { TimelineEvent } from '../../../analysis/result/result.ts';
import { Chaos } from '../../../engine/run/chaos.ts';
import { declareByClients } from '../../../engine/run/declarations.ts';
import { drainClusters } from '../../../engine/run/drain-clusters.ts';
import { AFTER_CLOSING_US, Schedule } from '../../../engine/run/schedule.ts';
import { makeClients } from '../../../engine/run/workloads.ts';
import type { ScenarioCluster } from '../../../scenario/clusters.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { type WorkloadEvent, watchWorkloads } from '../events/workload-events.ts';
import {
  createExternalContext,
  createMessageIds,
  type MessageIds,
  type OpenConnection,
} from './external-connections.ts';
import { type ExternalCluster, ExternalTarget } from './external-target.ts';
import { type ClientLoop, type ExternalClock, PacedLoop } from './paced-loop.ts';
import { requireAmqp091 } from '../../../scenario/protocol-support.ts';

interface SessionOptions {
  readonly clock: ExternalClock;
  /** Seeds the random choices of clients and of a nemesis. */
  readonly seed: string;
  readonly connect: OpenConnection;
}

interface WorkloadsEnd {
  readonly endUs: number;
  /** The events of clients and commands. Those of nodes and queues are only in the brokers' logs. */
  readonly timeline: readonly TimelineEvent[];
}

/**
 * The model's clients on the caller's connections and clock. Time 0 of the scenario is the start of the session, so
 * declare the topology in an earlier one.
 */
export class ClientSession {
  readonly messageIds: MessageIds;
  private readonly paced: PacedLoop;
  private readonly context: ClientContext;

  constructor(
    private readonly scenario: Scenario,
    { clock, seed, connect }: SessionOptions,
  ) {
    requireAmqp091(scenario, 'a session of real clients');
    this.paced = new PacedLoop(clock, seed);
    const { simulation } = this.paced;
    this.messageIds = createMessageIds(simulation.journal);
    this.context = createExternalContext(simulation, scenario, connect);
  }

  get loop(): ClientLoop {
    return this.paced;
  }

  /** Reports the events of all clients from now on, and those of the drain. */
  onWorkloadEvent(listener: (event: WorkloadEvent) => void): void {
    watchWorkloads(this.paced.simulation.journal, listener);
  }

  /** Declares the exchanges, queues and bindings of one cluster. Resolves to the broker's first refusal, or null. */
  declareTopology(cluster: ScenarioCluster): Promise<string | null> {
    return this.paced.until((done) => declareByClients(this.context, this.scenario.topology, cluster, done));
  }

  /** Runs the workloads and the steps of `chaos` until `settle` has passed, and then closes the clients. */
  async runWorkloads(cluster: ExternalCluster): Promise<WorkloadsEnd> {
    const { scenario, paced, context } = this;
    const { simulation } = paced;
    const timeline = new Timeline(simulation.journal);
    const schedule = new Schedule(scenario);
    const clients = makeClients(context, scenario.workloads, 0);
    const chaos = new Chaos(
      simulation,
      new ExternalTarget(cluster, clients, context, paced),
      scenario,
      schedule,
    );
    await cluster.links.setUp();
    // A step can move the end.
    while (simulation.nowUs < schedule.endUs) await paced.pause(schedule.endUs - simulation.nowUs);
    const end = { endUs: schedule.endUs, timeline: timeline.toJson() };
    chaos.end();
    for (const client of clients) client.close();
    return end;
  }

  /**
   * Gives the brokers time to notice the closed clients, and then drains the queues unless the scenario forbids it.
   * `listQueues` gives the keys of the queues that each running node knows.
   */
  async finish(listQueues: () => Promise<ReadonlyMap<string, readonly string[]>>): Promise<void> {
    await this.paced.pause(AFTER_CLOSING_US);
    if (!this.scenario.drain) return;
    const queues = await listQueues();
    await this.paced.until((done) =>
      drainClusters(this.context, this.scenario, (node) => queues.get(node) ?? null, done),
    );
  }
}
