/**
 * Runs one experiment from beginning to end: builds the world from the scenario, runs workloads and chaos on its clock,
 * waits until everything has settled, closes the workloads, waits one second and drains the queues. Events go to the
 * journal, to which the caller listens. The returned value has the observations at the requested times, and how the run
 * ended.
 */
import type { ClientContext } from '../../clients/connection.ts';
import type { Client } from '../../clients/client.ts';
import { Coverage } from '../../kernel/coverage.ts';
import { Priority, Simulation } from '../../kernel/virtual-clock.ts';
import { Internet } from '../../world/network/dial.ts';
import { Network } from '../../world/network/network.ts';
import { phase, type ExperimentPhase } from '../../world/records/cluster.ts';
import { published } from '../../world/records/messages.ts';
import type { Observation } from '../../world/records/observation.ts';
import type { Scenario, ScenarioLimits } from '../../scenario/model.ts';
import type { Kubernetes } from '../../kubernetes/kubernetes.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import type { LimitName } from '../../scenario/results.ts';
import { createProblem, ScenarioError } from '../../scenario/problem.ts';
import { StartingBacklogs } from './backlogs.ts';
import { ChangeWatch } from './change-watch.ts';
import { Chaos } from './chaos.ts';
import { drainClusters } from './drain-clusters.ts';
import type { ExperimentOptions } from './experiment-options.ts';
import { FastForward } from './fast-forward/fast-forward.ts';
import type { Experiment } from './finished-experiment.ts';
import { formCluster } from './form-cluster.ts';
import { HandlerError } from './handler-module.ts';
import { LIMIT_SHARE, LimitReached, SLICE_EVENTS } from './limits.ts';
import { LinkFaults } from './link-faults.ts';
import { createClusterLookup } from './link-settings.ts';
import { observe, observeClients } from './observe.ts';
import { listPods, startKubernetes } from './pods.ts';
import { RehearsalOperator } from './rehearsal/operator.ts';
import type { RehearsalOutcome } from '../../scenario/rehearsal.ts';
import { RequeueLoops } from './requeue-loops.ts';
import { AlarmLog } from './resources/alarm-log.ts';
import { ResourceWatch } from './resources/resource-watch.ts';
import { looksBeforeDrain, listObservationTimes, Schedule, AFTER_CLOSING_US } from './schedule.ts';
import { NodeEndpoints } from './server-endpoints.ts';
import { QuietWatch } from './settling/quiet-watch.ts';
import { Settling } from './settling/settling.ts';
import { SimulatedTarget } from './simulated-target.ts';
import { TimingDraws } from './timings.ts';
import { createLinkLookup } from './topology.ts';
import { makeClients, makeProxies } from './workloads.ts';
import type { World } from './world.ts';
import { nodesRejoined, nodesSeparated, teardownBegan } from '../../world/records/announcements.ts';
import { listZones } from '../../scenario/zones.ts';

/**
 * Runs a scenario with one seed. Throws `InvariantError` where the simulator contradicts itself, and `ScenarioError`
 * where the cluster of the file cannot form.
 */
export function runExperiment(scenario: Scenario, options: ExperimentOptions): Experiment {
  const run = new OpenExperiment(scenario, options);
  run.settle();
  return run.finish();
}

/**
 * An experiment in progress: the cluster has formed, workloads and chaos are on the clock, and the caller moves the
 * clock.
 */
export class OpenExperiment {
  readonly simulation: Simulation;
  readonly clientContext: ClientContext;
  // The fields with an exclamation mark are set once, when the cluster has formed.
  world!: World;
  links!: LinkFaults;
  chaos!: Chaos;
  clients!: readonly Client[];
  /** The simulation's time at time 0 of the scenario. */
  originUs!: number;
  /** States of clients that the scenario does not describe, such as real ones. */
  otherClients: () => Observation['clients'] = () => ({});
  /** Kubernetes around the nodes; null if the nodes are no pods. */
  private kubernetes!: Kubernetes | null;
  fastForward!: FastForward | null;
  /** Memory and disk of the nodes, so far. */
  resources!: ResourceWatch;
  /** Set when the workloads of a rehearsal have ended. */
  rehearsal: RehearsalOutcome | undefined;
  private operator: RehearsalOperator | undefined;
  /** Null if no queue can hold messages in run-length form. */
  private readonly backlogs: StartingBacklogs | null;
  private readonly coverage = new Coverage();
  private readonly network: Network;
  private readonly schedule: Schedule;
  private readonly timings: TimingDraws;
  private quiet!: QuietWatch;
  private settling!: Settling;
  private limits: ScenarioLimits;
  private requeueLoops!: RequeueLoops;
  private readonly observations: Observation[] = [];
  private changeWatch: ChangeWatch | null = null;
  private messages = 0;
  /** The number of events at which the heap is looked at next. */
  private nextHeapCheck = SLICE_EVENTS;
  private settlingFromUs: number | null = null;
  private drainFromUs: number | null = null;
  private durationUs: number | null = null;
  private limitReached: LimitName | null = null;
  /** Time to which `settleOn` runs before it asks the schedule again. */
  private nextStopUs = 0;
  private readonly opening: Generator<void, void>;
  private closing: Generator<void, void> | null = null;

  /** Forms the cluster. Throws `ScenarioError` if the cluster cannot form. */
  constructor(
    private readonly scenario: Scenario,
    private readonly options: ExperimentOptions,
  ) {
    const simulation = new Simulation({ seed: String(options.seed) });
    this.simulation = simulation;
    this.limits = scenario.limits;
    const findLink = createLinkLookup(scenario);
    // Packet loss begins at time 0, so that a scenario starts with a whole cluster.
    const network = new Network(simulation, (from, to) => ({ ...findLink(from, to), loss: 0 }));
    this.network = network;
    this.schedule = new Schedule(scenario);
    this.timings = new TimingDraws(scenario.timings, simulation.random, getVersion(scenario.rabbitmq));
    this.clientContext = {
      internet: new Internet(simulation, network, this.timings.reconnectUs, (rule) =>
        this.coverage.mark(rule.index),
      ),
      markRule: (rule) => this.coverage.mark(rule.index),
      answerTimeoutUs: scenario.timings.answerUs ?? getVersion(scenario.rabbitmq).answerTimeoutUs,
      requeuePacer: { pace: (requeue) => this.requeueLoops.pace(requeue) },
      findCluster: createClusterLookup(scenario.nodes, scenario.proxies),
      ...(scenario.statefulSet !== undefined && {
        resolveEndpoint: (name: string) =>
          name === scenario.statefulSet!.name ? this.kubernetes!.service.endpoint() : name,
      }),
    };
    simulation.journal.holdClock();
    options.prepare?.(simulation);
    simulation.journal.on(published, ({ attempt }) => {
      if (attempt > 1) return;
      this.messages += 1;
      if (this.messages === this.limits.messages) simulation.stop();
    });
    const hasBacklog = scenario.topology.queues.some(({ backlog }) => backlog !== undefined);
    const backlogs =
      hasBacklog || options.fastForward !== undefined ? new StartingBacklogs(simulation.journal) : null;
    this.backlogs = backlogs;
    this.opening = this.open(network);
    if (options.formsInSlices !== true) while (this.formOn());
  }

  /** Runs the next slice of the cluster's formation. Returns false once it has formed. Throws like the constructor. */
  formOn(): boolean {
    return this.opening.next().done !== true;
  }

  private *open(network: Network): Generator<void, void> {
    const { simulation, scenario, options, backlogs } = this;
    const alarms = new AlarmLog(simulation, () => this.messages);
    const world = yield* formCluster(options.createCluster, {
      simulation,
      internet: this.clientContext.internet,
      scenario,
      timings: this.timings,
      markRule: this.clientContext.markRule,
      backlogs,
      countsMetrics: options.countsMetrics === true,
    });
    this.world = world;
    this.originUs = simulation.nowUs;
    simulation.journal.startClock();
    this.resources = new ResourceWatch(simulation, world, alarms, options.keepsResourceSeries === true);
    this.requeueLoops = new RequeueLoops({
      simulation,
      network,
      world,
      schedule: this.schedule,
      workloads: scenario.workloads,
    });
    const findLink = createLinkLookup(scenario);
    network.setDefaults(findLink);
    const links = new LinkFaults(network, findLink, (between, isCut, isOfAllClients) => {
      const [node, peer] = between;
      if (world.nodes.has(node) && world.nodes.has(peer))
        simulation.journal.announce(isCut ? nodesSeparated : nodesRejoined, { node, peer });
      options.linkChanged?.(this.nowUs, between, isCut, isOfAllClients);
    });
    this.links = links;
    const nodeParts = {
      simulation,
      world,
      timings: this.timings,
      internet: this.clientContext.internet,
      markRule: this.clientContext.markRule,
    };
    this.kubernetes = startKubernetes(scenario, nodeParts);
    const proxies = makeProxies(this.clientContext, scenario.proxies, new NodeEndpoints(scenario, nodeParts));
    for (const name of proxies.keys()) links.addClient(name);
    const isRehearsal = scenario.rehearsal !== undefined || options.takesInventory === true;
    const operator = isRehearsal
      ? new RehearsalOperator(simulation, scenario, world, this.schedule)
      : undefined;
    this.operator = operator;
    const clients: Client[] = [];
    this.clients = clients;
    const start = (workloads: Scenario['workloads']): readonly Client[] => {
      const made = this.blamingHandlers(() => makeClients(this.clientContext, workloads, this.originUs));
      for (const client of made) {
        clients.push(client);
        links.addClient(`client-${client.name}`);
      }
      return made;
    };
    start(scenario.workloads.filter((each) => !operator?.postponeWorkload(each, (timed) => start([timed]))));
    links.addClient('client-drain');
    const { clientContext, timings, kubernetes } = this;
    const parts = { simulation, world, links, timings, clientContext, clients, proxies, kubernetes };
    this.chaos = new Chaos(
      simulation,
      new SimulatedTarget({ ...parts, zones: listZones(scenario) }),
      scenario,
      this.schedule,
      operator,
    );
    operator?.begin(this.chaos.steps, clients, options.onStage);
    for (const timeUs of listObservationTimes(scenario))
      simulation.after(timeUs, Priority.process, () => {
        this.observations.push(observe(world, this.clientStates(), timeUs));
      });
    const { timesStagesFromUs } = scenario;
    if (timesStagesFromUs !== undefined) {
      this.schedule.stepAt(timesStagesFromUs);
      simulation.after(timesStagesFromUs, Priority.world, () => this.fastForward?.end());
    }
    if (options.changed !== undefined)
      this.changeWatch = new ChangeWatch(simulation, () => {
        const timeUs = this.nowUs;
        const seen = observe(world, {}, timeUs);
        options.changed!({ ...seen, timeUs });
        return scenario.nodes.length * Object.keys(seen.queues).length;
      });
    this.enter('workload');
    const { schedule, chaos } = this;
    this.quiet = new QuietWatch(scenario, world, clients, network, this.originUs);
    this.settling = new Settling(scenario, schedule, this.quiet);
    this.fastForward =
      options.fastForward === undefined || backlogs === null
        ? null
        : new FastForward(
            {
              simulation,
              scenario,
              world,
              internet: this.clientContext.internet,
              clients,
              schedule,
              backlogs,
              rowsOfSteps: chaos.rowsOfSteps,
            },
            options.fastForward,
          );
  }

  /** Time from the start of the scenario. */
  get nowUs(): number {
    return this.simulation.nowUs - this.originUs;
  }

  /** True while a rolling update of pods is under way. */
  get isUpdatingPods(): boolean {
    return this.kubernetes?.isUpdating === true;
  }

  /** True for a node of the StatefulSet whose pod does not exist or is not scheduled, and so has no address. */
  lacksPod(node: string): boolean {
    return (
      this.kubernetes !== null &&
      listPods(this.scenario).includes(node) &&
      this.kubernetes.findWorkerNode(node) === null
    );
  }

  /** Time at which the experiment ends, unless a later step moves the end. */
  get plannedEndUs(): number {
    return this.schedule.endUs;
  }

  /**
   * Number of executed events, without looks at the world. Together with the time, this number identifies a moment of
   * the experiment.
   */
  get events(): number {
    return this.simulation.eventsExecuted - (this.changeWatch?.events ?? 0) - this.resources.events;
  }

  /**
   * Runs to a moment that another run of the same experiment has reached. Returns false if this run has taken another
   * course.
   */
  advanceTo(events: number, timeUs: number): boolean {
    const untilUs = this.originUs + timeUs;
    if (this.events > events || this.nowUs > timeUs) return false;
    while (this.events < events) {
      const outcome = this.simulation.run({ untilUs, maxEvents: events - this.events });
      if (outcome !== 'events' && outcome !== 'stopped') return this.events === events;
    }
    if (this.nowUs < timeUs) this.runUntil(timeUs);
    return this.events === events;
  }

  /** Observes the nodes, the queues and the scenario's own clients now. */
  observe(): Observation {
    return observe(this.world, observeClients(this.clients), this.nowUs);
  }

  private clientStates(): Observation['clients'] {
    return { ...observeClients(this.clients), ...this.otherClients() };
  }

  /** Runs until `timeUs`. Returns false if a limit has ended the experiment. */
  advance(timeUs: number): boolean {
    this.withinLimits(() => this.runUntil(timeUs));
    return this.limitReached === null;
  }

  /**
   * Runs until `timeUs`, or until an event stops the simulation earlier. Returns false if a limit has ended the
   * experiment.
   */
  advanceToStop(timeUs: number): boolean {
    this.withinLimits(() => this.slice(this.originUs + timeUs));
    return this.limitReached === null;
  }

  /** Runs until all planned steps have happened and the run has settled. */
  settle(): void {
    while (this.settleOn());
  }

  /** Runs the next slice of `settle`, at most to `untilUs`. Returns false if nothing is left to run. */
  settleOn(untilUs = Infinity): boolean {
    // A new step during the quiet time moves the end, so the schedule is asked again when the old end is reached.
    if (this.nowUs >= this.nextStopUs) {
      const { settlingFromUs } = this.schedule;
      if (this.limitReached !== null) return false;
      if (this.nowUs >= settlingFromUs) this.settling.look(this.nowUs, this.isFarFromLimits);
      if (this.nowUs >= this.schedule.endUs) return false;
      this.nextStopUs =
        this.nowUs < settlingFromUs ? settlingFromUs : this.settling.findNextLookUs(this.nowUs);
      if (this.nowUs >= settlingFromUs) {
        if (this.settlingFromUs !== settlingFromUs) this.enter('settle');
        this.settlingFromUs = settlingFromUs;
      }
    }
    this.withinLimits(() => this.slice(this.originUs + Math.min(this.nextStopUs, untilUs)));
    return this.limitReached === null;
  }

  /** Lets the experiment go on after `settle`, without further steps, for at most so many events. */
  prolong(events: number): void {
    this.chaos.end();
    this.fastForward?.end();
    this.limits = { events: this.events + events, messages: Infinity, virtualTimeUs: Infinity };
  }

  get isClusterQuiet(): boolean {
    return this.quiet.isClusterQuiet(this.nowUs, this.schedule.settlingFromUs);
  }

  /** Waiting for quiet must not run into a limit, which would leave the run without a verdict. */
  private get isFarFromLimits(): boolean {
    const { events, messages, virtualTimeUs } = this.limits;
    return Math.max(this.events / events, this.messages / messages, this.nowUs / virtualTimeUs) < LIMIT_SHARE;
  }

  get isInterrupted(): boolean {
    return this.limitReached === 'interrupt';
  }

  /** Ends the experiment where it is, as a limit would. */
  interrupt(): void {
    this.limitReached ??= 'interrupt';
  }

  /** Runs the next slice of `finish`. Returns false if nothing is left to run. */
  finishOn(): boolean {
    let isOver = true;
    this.withinLimits(() => {
      isOver = (this.closing ??= this.close()).next().done === true;
    });
    return !isOver;
  }

  /** Closes the workloads and drains the queues. */
  finish(): Experiment {
    while (this.finishOn());
    const { simulation } = this;
    return {
      simulation,
      coverage: this.coverage,
      events: this.events,
      originUs: this.originUs,
      limitReached: this.limitReached,
      ...(this.limitReached === 'memory' && { queuesAtLimit: this.observe().queues }),
      durationUs: this.durationUs ?? this.nowUs,
      settlingFromUs: this.settlingFromUs,
      drainFromUs: this.drainFromUs,
      endUs: this.nowUs,
      unsettled: this.settling.unsettled,
      pendingWork: this.settling.pendingWork,
      lateBacklog: this.settling.lateBacklog,
      assumedTimeouts: [
        ...new Set(
          this.clients.filter((client) => client.hasUsedAssumedTimeout).map(({ workload }) => workload),
        ),
      ],
      metQuestions: this.clients.flatMap(({ workload, metQuestions }) =>
        [...metQuestions].map((question) => ({ workload, question })),
      ),
      saturations: [...this.network.allLinks()]
        .flatMap(({ saturations }) => saturations)
        .map((each) => ({
          ...each,
          fromUs: each.fromUs - this.originUs,
          untilUs: each.untilUs - this.originUs,
        })),
      observations: this.observations,
      unmetRows: this.chaos.unmetRows(),
      skippedSteps: this.chaos.skippedSteps(),
      chaos: this.chaos.namedRows(),
      rowsOfSteps: this.chaos.rowsOfSteps,
      steps: this.chaos.steps,
      drawnSteps: this.chaos.drawn,
      commandLines: this.chaos.commandLines,
    };
  }

  /** Runs a part of the experiment. A limit ends the part; after a limit no further part runs. */
  private withinLimits(part: () => void): void {
    if (this.limitReached !== null) return;
    try {
      this.blamingHandlers(part);
    } catch (error) {
      if (!(error instanceof LimitReached)) throw error;
      this.limitReached = error.limit;
    }
  }

  /** Reports a broken handler module as a problem of the scenario, and not as an error of the simulator. */
  private blamingHandlers<Result>(part: () => Result): Result {
    try {
      return part();
    } catch (error) {
      if (!(error instanceof HandlerError)) throw error;
      const { source, workloads } = this.scenario;
      const { line } = workloads.find(({ name }) => name === error.workload)!;
      throw new ScenarioError([createProblem(source, line, error.message)]);
    }
  }

  /** Pauses between two slices of the drain, which takes long if the queues are full. */
  private *close(): Generator<void, void> {
    const { world, clients } = this;
    this.durationUs = this.nowUs;
    for (const node of world.nodes.values()) node.endWaits();
    this.simulation.journal.announce(teardownBegan, { elapsedUs: this.durationUs });
    this.chaos.end();
    this.rehearsal = this.operator?.end();
    this.fastForward?.end();
    this.resources.close();
    this.options.closing?.();
    const clientStates = this.clientStates();
    if (looksBeforeDrain(this.scenario)) this.observations.push(observe(world, clientStates, 'before_drain'));
    for (const node of world.nodes.values()) node.endDelays();
    for (const client of clients) client.close();
    for (const node of world.nodes.values()) node.stopLinks();
    this.runUntil(this.nowUs + AFTER_CLOSING_US);
    if (this.scenario.drain) yield* this.drain(world);
    this.observations.push(observe(world, clientStates, null));
    this.enter('end');
  }

  private *drain(world: World): Generator<void, void> {
    const { simulation } = this;
    this.enter('drain');
    this.drainFromUs = this.nowUs;
    this.backlogs?.drainInBulk(world);
    const progress = { isOver: false };
    const queuesOn = (name: string): readonly string[] | null => {
      const node = world.nodes.get(name);
      return node?.state === 'running' ? [...node.queues().keys()] : null;
    };
    drainClusters(this.clientContext, this.scenario, queuesOn, () => {
      progress.isOver = true;
      simulation.stop();
    });
    for (let isFirst = true; !progress.isOver; isFirst = false) {
      if (!isFirst) yield;
      this.slice(Infinity);
    }
  }

  private runUntil(timeUs: number): void {
    while (this.nowUs < timeUs) this.slice(this.originUs + timeUs);
  }

  private slice(untilUs: number): void {
    const { simulation, limits } = this;
    const eventsLeft = () => limits.events - this.events;
    const lastUs = this.originUs + limits.virtualTimeUs;
    simulation.run({
      untilUs: Math.min(untilUs, lastUs),
      maxEvents: Math.max(1, Math.min(SLICE_EVENTS, eventsLeft())),
    });
    if (eventsLeft() <= 0) throw new LimitReached('events');
    if (this.messages >= limits.messages) throw new LimitReached('messages');
    if (simulation.nowUs >= lastUs) throw new LimitReached('virtual_time');
    if (this.isOutOfMemory()) throw new LimitReached('memory');
    this.options.progress?.(this.nowUs, simulation.eventsExecuted);
  }

  /** Most slices are short, so the heap is only looked at after a number of events. */
  private isOutOfMemory(): boolean {
    if (this.events < this.nextHeapCheck) return false;
    this.nextHeapCheck = this.events + SLICE_EVENTS;
    return this.options.isOutOfMemory?.() === true;
  }

  private enter(name: ExperimentPhase): void {
    const { journal } = this.simulation;
    journal.record(phase, { phase: name });
  }
}
