/** A cluster whose clock the caller advances, and on which clients and operators act from outside the scenario. */
import type { Observation } from '../../../world/records/observation.ts';
import { Priority } from '../../../kernel/virtual-clock.ts';
import { fail } from '../../../kernel/invariant.ts';
import type { BasicMessage, FieldTable } from '../../../rabbitmq/broker/amqp/basic-message.ts';
import { countDropped } from '../../../analysis/result/counts.ts';
import { OpenRun } from '../../../engine/run-to-verdict.ts';
import { createProblem, ScenarioError } from '../../../scenario/problem.ts';
import { buildManualStep } from '../../../scenario/reading/manual-step.ts';
import type { ChaosRow, Scenario } from '../../../scenario/model.ts';
import { type ClusterSnapshot, takeSnapshot } from './cluster-snapshot.ts';
import {
  type ClusterEvent,
  type ConnectionEvent,
  type TrafficEvent,
  watchCluster,
  watchConnections,
  watchTraffic,
} from './events.ts';
import { CLIENTS_HOST } from './node-connection.ts';
import { type NodeStatistics, StatisticsReader } from './node-statistics.ts';
import { readRecentHistory, type RecentHistory } from './recent-history.ts';
import { SimulatedNode } from './simulated-node.ts';
import { requireHeap } from '../../../engine/heap-check.ts';
import type { ScenarioRun, RunWithHistory } from '../../../output/scenario-run.ts';
import { createNarrator } from '../../../output/narrate-run.ts';

interface StartOptions {
  /** The version of the package, which reports show. */
  readonly version: string;
  readonly seed: number;
  /** Also collects the data that only a report shows. */
  readonly forReport: boolean;
  /** Nodes count what their clients do, for `readStatistics` and `scrape`. The run stays the same. */
  readonly countsMetrics: boolean;
}

/** The signature of `startCluster`. */
export type ClusterStarter = (scenario: Scenario, options: StartOptions) => BrokerCluster;

/** Repeats a run: starts a cluster with `start`, and gives it the same inputs at the same moments. */
export type Replayer = (start: ClusterStarter) => BrokerCluster;

/** Forms a cluster, with the scenario's workloads and faults on its clock. Throws ScenarioError if it cannot form. */
export function startCluster(scenario: Scenario, { version, ...options }: StartOptions): BrokerCluster {
  requireHeap(scenario);
  return new BrokerCluster(
    scenario,
    new OpenRun(createNarrator(version), scenario, { ...options, hasOutsideInputs: true }),
  );
}

/** The messages of all clients since the start. */
interface MessageTotals {
  readonly published: number;
  readonly confirmed: number;
  readonly delivered: number;
  readonly acknowledged: number;
  readonly duplicated: number;
  readonly redelivered: number;
  /** Confirmed messages that no consumer can get in the present state of the cluster. */
  readonly lost: number;
  /** Messages that a limit, a TTL, a rejection or a purge ended. */
  readonly dropped: number;
}

/** A cluster that has formed. Times count from the start of the scenario. */
export class BrokerCluster {
  private readonly nodes = new Map<string, SimulatedNode>();
  private readonly statistics: StatisticsReader;

  constructor(
    private readonly scenario: Scenario,
    private readonly run: OpenRun<RunWithHistory>,
  ) {
    const { world, links } = run.experiment;
    links.addClient(CLIENTS_HOST);
    for (const [name, node] of world.nodes) this.nodes.set(name, new SimulatedNode(node, scenario, run));
    this.statistics = new StatisticsReader(world, scenario);
  }

  node(name: string): SimulatedNode {
    return this.nodes.get(name) ?? fail(`there is no node ${name}`);
  }

  // --- the clock ------------------------------------------------------------------------------------------------

  get nowUs(): number {
    return this.run.experiment.nowUs;
  }

  /** The number of executed events. Together with the time, it identifies a moment of the run. */
  get events(): number {
    return this.run.experiment.events;
  }

  /** The time that the cluster took to form. The timestamps that brokers add to messages include it. */
  get formationUs(): number {
    return this.run.experiment.originUs;
  }

  /** Runs until `timeUs`. Returns false if a limit of the scenario has ended the run. */
  advance(timeUs: number): boolean {
    return this.run.experiment.advance(timeUs);
  }

  /** Like `advance`, but may return earlier, and does so after an event in which `stop` was called. */
  advanceToStop(timeUs: number): boolean {
    return this.run.experiment.advanceToStop(timeUs);
  }

  /** Runs to a moment that another run has reached. Returns false if this run has diverged from it. */
  advanceTo(events: number, timeUs: number): boolean {
    return this.run.experiment.advanceTo(events, timeUs);
  }

  /** Makes `advanceToStop` return after the present event. */
  stop(): void {
    this.run.experiment.simulation.stop();
  }

  /** Calls `callback` once, after `delayUs`. Returns a function that cancels the timer. */
  setTimer(delayUs: number, callback: () => void): () => void {
    const { simulation } = this.run.experiment;
    const timer = simulation.after(delayUs, Priority.timer, callback);
    return () => void simulation.cancel(timer);
  }

  /** Returns a source of numbers in [0, 1) that depends only on the seed and on `name`. */
  openRandomStream(name: string): () => number {
    const stream = this.run.experiment.simulation.random.stream(name);
    return () => stream.next();
  }

  // --- faults and commands --------------------------------------------------------------------------------------

  /** Throws ScenarioError unless `step`, a row of `chaos` without its time, is valid now. */
  checkStep(step: FieldTable): void {
    const problem = this.run.experiment.chaos.findProblem(this.buildRow(step).action);
    if (problem === null) return;
    const message = `this step needs ${problem.needed}, and found ${problem.found}`;
    throw new ScenarioError([createProblem({ file: 'step', text: JSON.stringify(step) }, 1, message)]);
  }

  /** Begins a step now. Throws ScenarioError if it is invalid. */
  applyStep(step: FieldTable): void {
    this.run.experiment.chaos.step(this.buildRow(step));
  }

  private buildRow(step: FieldTable): ChaosRow {
    return buildManualStep(this.scenario, Object.keys(this.observe().queues), step);
  }

  // --- the present state ----------------------------------------------------------------------------------------

  /** The nodes, the queues and the scenario's own clients. */
  observe(): Observation {
    return this.run.experiment.observe();
  }

  /** The observation, with what no single node can see. */
  takeSnapshot(): ClusterSnapshot {
    return takeSnapshot(this.run, this.scenario);
  }

  /** True while a rolling update of pods is under way. */
  get isUpdatingPods(): boolean {
    return this.run.experiment.isUpdatingPods;
  }

  countMessages(): MessageTotals {
    const counts = this.run.messagesSoFar();
    const { published, confirmed, delivered, acked: acknowledged, duplicated, redelivered } = counts;
    const lost = this.run.confirmedLostSoFar();
    const dropped = countDropped(counts);
    return { published, confirmed, delivered, acknowledged, duplicated, redelivered, lost, dropped };
  }

  /** The counters and connections of each node that answers. Requires `countsMetrics`. */
  readStatistics(): readonly NodeStatistics[] {
    return this.statistics.read();
  }

  readHistorySince(fromUs: number): RecentHistory {
    return readRecentHistory(this.run.history, this.scenario, fromUs, this.nowUs);
  }

  /** The name of the client that published a message. */
  getPublisher({ publisher }: Pick<BasicMessage, 'publisher'>): string {
    return this.run.experiment.simulation.journal.text(publisher);
  }

  // --- events ---------------------------------------------------------------------------------------------------

  onClusterEvent(listener: (event: ClusterEvent) => void): void {
    watchCluster(this.run.experiment.simulation.journal, this.run.history, listener);
  }

  onConnectionEvent(listener: (event: ConnectionEvent) => void): void {
    watchConnections(this.run.experiment.simulation.journal, listener);
  }

  onTrafficEvent(listener: (event: TrafficEvent) => void): void {
    watchTraffic(this.run.experiment.simulation.journal, listener);
  }

  // --- the end --------------------------------------------------------------------------------------------------

  /** Adds the caller's clients to the observations that the scenario's expectations are judged by. */
  includeClients(readStates: () => Observation['clients']): void {
    this.run.experiment.otherClients = readStates;
  }

  /** Closes the scenario's workloads and drains the queues. */
  finish(): void {
    this.run.experiment.finish();
  }

  /** Finishes the run and judges it. The report of a long run needs `replay` if the run had inputs from outside. */
  judge(replay?: Replayer): ScenarioRun {
    if (replay === undefined) return this.run.close();
    return this.run.close((onJournal) => {
      const copy = replay(
        (scenario, { version, ...options }) =>
          new BrokerCluster(
            scenario,
            new OpenRun(createNarrator(version), scenario, { ...options, onJournal }),
          ),
      );
      return copy.run.experiment.finish();
    });
  }
}
