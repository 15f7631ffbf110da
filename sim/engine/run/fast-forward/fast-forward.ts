/**
 * Decides, once per virtual second, whether traffic is simulated message by message or computed in bulk. A bulk period
 * begins when the cluster is at rest and two windows of traffic agree, and ends shortly before the next known step or
 * limit. Any other event during it is a surprise: it spoils the run, which is repeated with that moment kept exact.
 */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { RecordType } from '../../../kernel/record-type.ts';
import { Priority, type Simulation } from '../../../kernel/virtual-clock.ts';
import type { ChaosRow, Scenario } from '../../../scenario/model.ts';
import type { FastForwardSummary } from '../../../scenario/results.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import { isSubscriber } from '../../../scenario/workload-roles.ts';
import type { Client } from '../../../clients/client.ts';
import { Consumer } from '../../../clients/consumer.ts';
import { Publisher } from '../../../clients/publisher.ts';
import type { Internet } from '../../../world/network/dial.ts';
import type { IdleLimit } from '../../../world/network/idle-limit.ts';
import { followed, settledUnprocessed, traced } from '../../../world/records/applications.ts';
import * as bulk from '../../../world/records/bulk.ts';
import { faultBegan, faultEnded, followerOnline, queueDepth } from '../../../world/records/cluster.ts';
import * as messages from '../../../world/records/messages.ts';
import type { Observation, ObservedQueue } from '../../../world/records/observation.ts';
import { type StartingBacklogs, findLeaders } from '../backlogs.ts';
import { observe } from '../observe.ts';
import type { Schedule } from '../schedule.ts';
import type { StreamHolder } from '../stream-holder.ts';
import type { World } from '../world.ts';
import { BulkPeriod } from './bulk-period.ts';
import type { ConsumerSpec } from './consumer-load.ts';
import { describeEvent, findExpiring, findClusterObstacle, findScenarioObstacle } from './obstacles.ts';
import { ParkedPublishers } from './parked-publishers.ts';
import { findLongestLatencyUs, findPrefetchedUs, findTimeToLimitUs } from './period-length.ts';
import {
  type FlowFacts,
  isComplete,
  type SteadyFlow,
  measureSteadyFlow,
  type SteadyQueue,
} from './steady-flow.ts';
import { TrafficMeter } from './traffic.ts';
import { SECOND_US } from '../../../time.ts';
import { getVerb } from '../../../scenario/chaos/verbs.ts';

/** Shorter periods are not worth the transitions. */
const PERIOD_MIN_US = 5 * SECOND_US;
/** Exact traffic before a step lasts for this many of the longest latency, and at least a second. */
const LEAD_LATENCIES = 20;
/** Exact traffic before an alarm or a shortage. The accounts are up to a second behind. */
const LIMIT_LEAD_SECONDS = 3;
/** The time that is kept exact before and after a surprise of an earlier attempt. Its time may shift. */
const AROUND_SURPRISE_US = 15 * SECOND_US;
/** Obstacles that lasted less long are ordinary recovery, and are not reported. */
const REPORTED_US = 10 * SECOND_US;

/** Records of messages that take the normal path. Any other record is an event. */
const ROUTINE: ReadonlySet<RecordType> = new Set([
  ...Object.values(bulk),
  queueDepth,
  // A follower that catches up does not change the flow of messages.
  followerOnline,
  messages.published,
  messages.routed,
  messages.delegated,
  messages.copyStored,
  messages.copyConfirmed,
  messages.confirmed,
  messages.copyTaken,
  messages.copyAddressed,
  messages.delivered,
  messages.acked,
  messages.worked,
  messages.copyFinished,
  followed,
  traced,
  // If it follows a failure, the failure has a record of its own.
  settledUnprocessed,
]);

/** What earlier attempts at the same run have shown. */
export interface FastForwardPlan {
  /** Times of their surprises, from the start of the scenario. */
  readonly surprisesUs: readonly number[];
  /** Set if the run must be exact throughout: the reason. */
  readonly obstacle?: string;
}

export interface FastForwardParts {
  readonly simulation: Simulation;
  readonly scenario: Scenario;
  readonly world: World;
  readonly internet: Internet;
  readonly clients: readonly Client[];
  readonly schedule: Schedule;
  readonly backlogs: StartingBacklogs;
  readonly rowsOfSteps: ReadonlyMap<RecordNumber, ChaosRow>;
}

export class FastForward {
  /** Times of events that did not have exact traffic before them. With any, the run must not be used. */
  readonly surprisesUs: number[] = [];
  private readonly originUs: number;
  private readonly publishers: readonly Publisher[];
  private readonly parked: ParkedPublishers;
  private readonly consumers: readonly { readonly client: Consumer; readonly spec: ConsumerSpec }[];
  private readonly periods: BulkPeriod[] = [];
  private readonly exactUs = new Map<string, number>();
  private readonly openSteps = new Map<RecordNumber, string>();
  private readonly obstacle: string | null;
  private readonly hasIdleTimeout: boolean;
  private meter!: TrafficMeter;
  private period: BulkPeriod | null = null;
  /** Of the connections through proxies that the period's traffic keeps open. */
  private idleLimits: readonly IdleLimit[] = [];
  /** Until this time, an event is a surprise. */
  private guardedUntilUs = 0;
  /** The name of the latest event's record, if there was an event since the last tick. */
  private event: string | null = null;
  /** The obstacle that the current measurement follows. */
  private measuringAfter: string | null = null;
  /** The time at which a service last published a simulated message. */
  private publishedUs = 0;
  /** The longest latency before the current period. */
  private latencyUs = 0;
  private isOver = false;

  /** Time 0 of the scenario is now. */
  constructor(
    private readonly parts: FastForwardParts,
    private readonly plan: FastForwardPlan,
  ) {
    const { simulation, scenario, clients } = parts;
    this.originUs = simulation.nowUs;
    this.publishers = clients.filter((client) => client instanceof Publisher);
    const specs = new Map(
      scenario.workloads.flatMap(getWorkloadClients).map(({ name, spec }) => [name, spec]),
    );
    this.consumers = clients.flatMap((client) => {
      const spec = specs.get(client.name)!;
      return client instanceof Consumer && isSubscriber(spec) ? [{ client, spec }] : [];
    });
    this.parked = new ParkedPublishers(this.publishers);
    this.hasIdleTimeout = [...scenario.links, ...scenario.clientLinks].some((row) => 'idleTimeoutUs' in row);
    this.obstacle = plan.obstacle ?? findScenarioObstacle(scenario);
    if (this.obstacle !== null) return;
    this.listen();
    const tick = simulation.operation(() => {
      if (this.isOver) return;
      this.tick();
      simulation.post(SECOND_US, Priority.world, tick, 0, 0);
    });
    simulation.post(SECOND_US, Priority.world, tick, 0, 0);
  }

  /** Call when the workloads close. */
  end(): void {
    this.isOver = true;
  }

  /** The planned end of the current bulk period; Infinity if there is none. */
  get bulkUntilUs(): number {
    return this.period?.untilUs ?? Infinity;
  }

  summarise(): FastForwardSummary {
    const lasting = [...this.exactUs].filter(([, us]) => us >= REPORTED_US).toSorted((a, b) => b[1] - a[1]);
    const exact = this.obstacle === null ? lasting : [[this.obstacle, this.nowUs] as const];
    return {
      periods: this.periods.map(({ fromUs, untilUs, published }) => ({
        from: fromUs / SECOND_US,
        until: Math.min(untilUs, this.nowUs) / SECOND_US,
        published,
      })),
      exact: exact.map(([reason, us]) => ({ reason, duration: us / SECOND_US })),
      ...(this.parked.skipped > 0 && { skipped_while_blocked: this.parked.skipped }),
    };
  }

  private get nowUs(): number {
    return this.parts.simulation.nowUs - this.originUs;
  }

  /** Where traffic is measured, such a fault can only be a partition. */
  private get hasLastingFault(): boolean {
    return this.findLastingFault({ isNoticed: false }) !== undefined;
  }

  private get usesPageCache(): boolean {
    return [...this.parts.world.nodes.values()].some((node) => node.usesPageCache);
  }

  private listen(): void {
    const { journal } = this.parts.simulation;
    const lanes = new Map<number, number>(
      this.publishers.map((publisher) => [publisher.id, publisher.lanes]),
    );
    for (const { client, spec } of this.consumers)
      lanes.set(client.id, spec.publish?.routingKeys.length ?? 1);
    this.meter = new TrafficMeter(journal, (publisher) => lanes.get(publisher) ?? 1, this.consumers);
    journal.on(followed, ({ timeUs }) => void (this.publishedUs = timeUs));
    const isRoutine: boolean[] = [];
    journal.onAny((type) => {
      if (!(isRoutine[type.id] ??= ROUTINE.has(type))) this.happened(type.name);
    });
    journal.on(messages.delivered, ({ redelivered }) => {
      if (redelivered) this.happened('redelivered');
    });
    // A publish that arrives after the backlog was taken would overtake it.
    journal.on(messages.copyStored, ({ queue }) => {
      if (this.period?.holds(queue) === true) this.happened('copy_stored');
    });
    journal.on(faultBegan, ({ fault, label }) => this.openSteps.set(fault, journal.text(label)));
    journal.on(faultEnded, ({ fault }) => this.openSteps.delete(fault));
  }

  private happened(record: string): void {
    this.event = record;
    if (this.isOver || this.nowUs >= this.guardedUntilUs) return;
    this.surprisesUs.push(this.nowUs);
    this.guardedUntilUs = 0;
    // The run goes on, to find its further surprises.
    this.period?.end();
    this.period = null;
  }

  private tick(): void {
    if (this.parked.tick(!this.hasLastingFault)) this.happened('blocked');
    const { period, nowUs } = this;
    if (period === null) {
      const obstacle = this.tryToBegin();
      if (obstacle !== null) this.exactUs.set(obstacle, (this.exactUs.get(obstacle) ?? 0) + SECOND_US);
      return;
    }
    for (const limit of this.idleLimits) limit.noteData(this.parts.simulation.nowUs);
    if (!period.hasBacklogs) return this.happened('backlog');
    // A service may still work on simulated messages. Computed outputs would overtake the one that is under way.
    if (nowUs < period.untilUs && nowUs - this.publishedUs < this.latencyUs) return;
    period.step(nowUs);
    if (nowUs < period.untilUs && this.isNearLimit()) period.untilUs = this.guardedUntilUs = nowUs;
    if (nowUs < period.untilUs) return;
    period.end();
    this.period = null;
    this.meter.restart(nowUs);
  }

  /** Begins a bulk period if possible. Returns what prevents it, unless that is only the wait for a known step. */
  private tryToBegin(): string | null {
    const { meter, nowUs, event } = this;
    this.event = null;
    const publishers = this.publishers.filter(({ turns, isParked }) => turns.areUnderWay && !isParked);
    const disturbance = this.disturbance(publishers) ?? (event === null ? null : describeEvent(event));
    meter.current.extend(nowUs);
    // Some steps, such as the orderly stop of a consumer, write no record.
    const hasStepped = this.parts.schedule.nextStepUs(nowUs - SECOND_US) < nowUs;
    const isIdle = publishers.length === 0 && meter.current.queues.size === 0;
    if (disturbance !== null || hasStepped || isIdle) {
      meter.restart(nowUs);
      this.measuringAfter = null;
      return disturbance;
    }
    if (this.nextStepUs() - nowUs <= PERIOD_MIN_US) return null;
    const observation = observe(this.parts.world, {}, nowUs);
    const facts = this.facts(publishers, observation);
    if (!isComplete(meter.current, meter.previous, facts))
      return this.measuringAfter ?? 'the traffic was being measured';
    const { previous, current } = meter;
    meter.next(nowUs);
    if (previous === null) return null;
    const flow =
      findClusterObstacle(observation, this.hasLastingFault) ??
      findExpiring(facts) ??
      measureSteadyFlow(previous, current, facts);
    this.measuringAfter =
      typeof flow === 'string' ? flow : this.begin(flow, observation, this.originUs + current.fromUs);
    return this.measuringAfter;
  }

  /** The label of a step that lasts and leaves something pending. */
  private findLastingFault({ isNoticed }: { readonly isNoticed: boolean }): string | undefined {
    for (const [step, label] of this.openSteps) {
      const action = this.parts.rowsOfSteps.get(step)?.action;
      // The connections of clients may stay pending for as long as they are cut off.
      if (action?.verb === 'partition' && action.clients !== undefined) return label;
      const allowed = action ? getVerb(action).fastForward : 'never';
      if (allowed === 'never' || (allowed === 'once_detected' && !isNoticed)) return label;
    }
    return undefined;
  }

  private disturbance(publishers: readonly Publisher[]): string | null {
    const nodes = [...this.parts.world.nodes.values()];
    const isNoticed = this.openSteps.size > 0 && !nodes.some(({ isHeldUp }) => isHeldUp);
    const fault = this.findLastingFault({ isNoticed });
    if (fault !== undefined) return `a fault lasted (${fault})`;
    // A bulk period sends no packets.
    if (this.hasIdleTimeout && this.parts.internet.dependsOnTraffic)
      return "only traffic kept a connection from its link's idle timeout";
    const isAway = (client: Client): boolean =>
      client instanceof Consumer && client.resumesAtUs > this.parts.simulation.nowUs + PERIOD_MIN_US;
    const unready = this.parts.clients.find(
      (client) => client.isRecovering && !this.parked.has(client) && !isAway(client),
    );
    if (unready !== undefined) {
      const state = unready.state();
      return `client "${unready.name}" ${state === 'connected' ? 'had no channel' : `was ${state}`}`;
    }
    const retrying = this.consumers.find(({ client }) => client.holdsRetries);
    if (retrying !== undefined) return `consumer "${retrying.client.name}" was waiting to retry`;
    const behind = publishers.find(({ turns }) => turns.owed > 0);
    return behind === undefined ? null : `publisher "${behind.name}" was sending as fast as it could`;
  }

  private facts(publishers: readonly Publisher[], { nodes, queues, seenBy }: Observation): FlowFacts {
    const { simulation, world, scenario } = this.parts;
    let leaders: ReturnType<typeof findLeaders> | undefined;
    let streams: ReadonlyMap<string, StreamHolder> | undefined;
    const isAhead = ({ when, action }: ChaosRow): boolean =>
      when.kind !== 'at' || when.atUs >= this.nowUs || action.verb === 'nemesis';
    return {
      journal: simulation.journal,
      publishers,
      nodes,
      queues: this.hasLastingFault ? mergeViews(seenBy) : queues,
      findLeader: (queue) => (leaders ??= findLeaders(world)).get(queue)?.[0],
      findStream: (queue) =>
        (streams ??= new Map([...world.nodes.values()].flatMap((node) => [...node.streams()]))).get(queue),
      isPartitioned:
        this.hasLastingFault || Object.values(nodes).some(({ partitions }) => partitions.length > 0),
      mayCrash: scenario.chaos.some((row) => getVerb(row.action).actsOn !== 'clients' && isAhead(row)),
      hasUnconfirmedWrites: this.publishers.some(({ spec }) => spec.persistent && !spec.confirms),
    };
  }

  /** The next time that needs exact traffic. */
  private nextStepUs(): number {
    const { nowUs, originUs } = this;
    let nextUs = this.parts.schedule.nextStepUs(nowUs);
    for (const { turns, isParked } of this.publishers)
      if (turns.areUnderWay && !isParked) nextUs = Math.min(nextUs, turns.lastUs - originUs);
    for (const { client } of this.consumers)
      if (client.resumesAtUs - originUs >= nowUs) nextUs = Math.min(nextUs, client.resumesAtUs - originUs);
    for (const timeUs of this.plan.surprisesUs)
      if (timeUs + AROUND_SURPRISE_US >= nowUs) nextUs = Math.min(nextUs, timeUs - AROUND_SURPRISE_US);
    return nextUs;
  }

  private begin(flow: SteadyFlow, observation: Observation, measuredFromUs: number): string | null {
    const { nowUs } = this;
    const { simulation, backlogs, world, internet } = this.parts;
    this.idleLimits = internet.listTightIdleLimits().filter(({ lastDataUs }) => lastDataUs >= measuredFromUs);
    if (!this.idleLimits.every((limit) => limit.wasBusy(measuredFromUs, simulation.nowUs)))
      return "the traffic of a connection paused for its proxy's idle timeout";
    if (this.mayLoseCachedWrites(flow, observation))
      return 'queues had unsynced writes before a possible power failure';
    this.latencyUs = findLongestLatencyUs(flow);
    const leadUs = Math.max(SECOND_US, LEAD_LATENCIES * this.latencyUs);
    const untilStepUs = this.nextStepUs() - nowUs - leadUs;
    const untilLimitUs = (this.isNearLimit() ? 0 : findTimeToLimitUs(flow)) - leadUs;
    const lengthUs = Math.floor(Math.min(untilStepUs, untilLimitUs) / SECOND_US) * SECOND_US;
    if (lengthUs < Math.max(PERIOD_MIN_US, 2 * findPrefetchedUs(flow)))
      return untilLimitUs < untilStepUs
        ? 'a queue or node was close to full, or a backlog close to empty'
        : null;
    const accounts = [...world.nodes.values()].map(({ resources }) => resources);
    const period = new BulkPeriod(simulation, backlogs, flow, accounts, nowUs, nowUs + lengthUs);
    this.period = period;
    this.periods.push(period);
    this.guardedUntilUs = period.untilUs + leadUs;
    simulation.after(SECOND_US / 2, Priority.world, () => {
      if (this.period === period) period.takeBacklogs(() => this.nowUs);
    });
    return null;
  }

  /** What a power failure costs depends on the page cache's write-back cycle, which a pause would shift. */
  private mayLoseCachedWrites({ queues }: SteadyFlow, observation: Observation): boolean {
    const { scenario, simulation } = this.parts;
    const isAhead = ({ action, when }: ChaosRow): boolean =>
      getVerb(action).mayCutPower &&
      (action.verb !== 'power_off' || when.kind !== 'at' || when.atUs >= this.nowUs);
    const isCached = ({ id, stream }: SteadyQueue): boolean =>
      stream !== null ||
      (this.usesPageCache && observation.queues[simulation.journal.text(id)]?.type === 'classic');
    return scenario.chaos.some(isAhead) && queues.some(isCached);
  }

  private isNearLimit(): boolean {
    for (const { resourceGuard } of this.parts.world.nodes.values())
      if (resourceGuard.isNearLimit(LIMIT_LEAD_SECONDS)) return true;
    return false;
  }
}

/** Each queue as seen from a side of the partition on which it runs; of several, from the one where it is fullest. */
function mergeViews(seenBy: Observation['seenBy']): Observation['queues'] {
  const rank = ({ state, messages_ready: ready }: ObservedQueue): number =>
    state === 'running' ? ready : -1;
  const views = Object.values(seenBy).flatMap((queues) => Object.entries(queues));
  return Object.fromEntries(views.toSorted(([, a], [, b]) => rank(a) - rank(b)));
}
