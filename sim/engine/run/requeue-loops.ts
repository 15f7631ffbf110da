/**
 * Computes the redeliveries of steady requeue loops in bulk, because a loop makes thousands of rounds per second.
 *
 * A sample simulates all loops together, since they compete for the broker, and measures the period of each message.
 * Then rejections are held back. At each release, a record counts the rounds that fit into the time, and the message
 * makes one simulated round. To its queue, a held message is unacknowledged, as it is almost all the time in the loop.
 * Whatever may change a period starts a new sample.
 */
import type { RecordType } from '../../kernel/record-type.ts';
import { Priority, type EventHandle, type Simulation } from '../../kernel/virtual-clock.ts';
import type { PendingRequeue, RequeuePacer } from '../../clients/requeue-pacer.ts';
import type { Network } from '../../world/network/network.ts';
import { LEADER_SYNC_INTERVAL_US } from '../../rabbitmq/queues/classic/sync-schedule.ts';
import { bulkRedelivered } from '../../world/records/bulk.ts';
import { connectionLost, consumerStarted, faultBegan, faultEnded } from '../../world/records/cluster.ts';
import type { Workload } from '../../scenario/model.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { computeLongestWorkUs, isSubscriber } from '../../scenario/workload-roles.ts';
import type { BacklogHolder } from './backlog-holders.ts';
import { findLeaders } from './backlogs.ts';
import type { Schedule } from './schedule.ts';
import type { World } from './world.ts';

/** A run simulates this many rounds before it computes any. They take about a second. */
const EXACT_ROUNDS = 50_000;
/** The least size of a sample: in all, and for each message. */
const SAMPLE_ROUNDS = 1_000;
const SAMPLE_ROUNDS_PER_MESSAGE = 8;
/** The time between two releases. It is too short for a queue to flush its index as an idle one does. */
const HOLD_US = 100_000;
/** A message that takes longer to come back is not in a steady loop. */
const ROUND_MAX_US = 100_000;
/** Loops run for this long before a step. A busy queue syncs by its timer, which decides what a crash undoes. */
const LEAD_US = 3 * LEADER_SYNC_INTERVAL_US;

export interface RequeueLoopParts {
  readonly simulation: Simulation;
  readonly network: Network;
  readonly world: World;
  readonly schedule: Schedule;
  readonly workloads: readonly Workload[];
}

/** If a queue has a message twice, both instances count as one that loops twice as fast. */
interface LoopingMessage {
  readonly queue: number;
  readonly expires: boolean;
  /** When its latest rejection was sent. */
  sentUs: number;
  /** The number of the latest sample that the message took part in, its first rejection there, and the rounds since. */
  sample: number;
  sampledFromUs: number;
  sampledRounds: number;
  /** The measured length of a round. Null if every round is simulated. */
  periodUs: number | null;
  /** The time up to which its rounds have been counted. Null until it is held. */
  countedUs: number | null;
}

export class RequeueLoops implements RequeuePacer {
  private readonly originUs: number;
  private readonly steadyClients: ReadonlySet<string>;
  /** Queues with a consumer whose requeues are not steady. */
  private readonly unsteadyQueues = new Set<number>();
  private readonly messages = new Map<string, LoopingMessage>();
  private held: { readonly looping: LoopingMessage; readonly requeue: PendingRequeue }[] = [];
  private releaseEvent: EventHandle = 0;
  private rounds = 0;
  private sample = { number: 0, fromUs: 0, rounds: 0 };
  /** The time until which the measured periods hold. Null during a sample. */
  private steadyUntilUs: number | null = null;

  /** Time 0 of the scenario is now. */
  constructor(private readonly parts: RequeueLoopParts) {
    const { simulation, workloads } = parts;
    this.originUs = simulation.nowUs;
    const clients = workloads.flatMap(getWorkloadClients);
    this.steadyClients = new Set(clients.filter(({ spec }) => failsSteadily(spec)).map(({ name }) => name));
    const changes: readonly RecordType[] = [faultBegan, faultEnded, consumerStarted, connectionLost];
    for (const type of changes) simulation.journal.on(type, () => this.beginSample());
  }

  pace(requeue: PendingRequeue): void {
    this.rounds += 1;
    const looping = this.rounds > EXACT_ROUNDS ? this.follow(requeue) : undefined;
    if (looping === undefined) return requeue.send(0);
    const { simulation } = this.parts;
    if (simulation.nowUs >= (this.steadyUntilUs ?? Infinity)) this.beginSample();
    if (this.steadyUntilUs === null) this.measure(looping);
    else if (looping.periodUs !== null) return this.hold(looping, requeue, this.steadyUntilUs);
    looping.sentUs = simulation.nowUs;
    requeue.send(0);
  }

  /** Finds the message's loop, and begins a sample if the loop is new. Undefined if it cannot be steady. */
  private follow(requeue: PendingRequeue): LoopingMessage | undefined {
    const { nowUs, journal } = this.parts.simulation;
    const { workload, message, queue } = requeue;
    if (this.unsteadyQueues.has(queue)) return undefined;
    if (!this.steadyClients.has(journal.text(workload))) {
      this.unsteadyQueues.add(queue);
      this.beginSample();
      return undefined;
    }
    const key = `${queue} ${message.publisher} ${message.sequence}`;
    const known = this.messages.get(key);
    if (known !== undefined && known.sentUs >= nowUs - ROUND_MAX_US) return known;
    this.beginSample();
    const unmeasured = { sample: 0, sampledFromUs: 0, sampledRounds: 0, periodUs: null, countedUs: null };
    const looping = {
      queue,
      expires: message.properties.expirationMs !== undefined,
      sentUs: nowUs,
      ...unmeasured,
    };
    this.messages.set(key, looping);
    return looping;
  }

  private beginSample(): void {
    const { simulation } = this.parts;
    this.sample = { number: this.sample.number + 1, fromUs: simulation.nowUs, rounds: 0 };
    this.steadyUntilUs = null;
    // The caller may be a listener, in the middle of another action.
    if (this.held.length > 0) this.releaseIn(0);
  }

  private measure(looping: LoopingMessage): void {
    const { sample } = this;
    if (looping.sample === sample.number) looping.sampledRounds += 1;
    else {
      looping.sample = sample.number;
      looping.sampledFromUs = this.parts.simulation.nowUs;
      looping.sampledRounds = 0;
    }
    looping.sentUs = this.parts.simulation.nowUs;
    sample.rounds += 1;
    if (sample.rounds >= Math.max(SAMPLE_ROUNDS, SAMPLE_ROUNDS_PER_MESSAGE * this.messages.size))
      this.endSample();
  }

  private endSample(): void {
    const { simulation, network, world, schedule } = this.parts;
    const { originUs, sample } = this;
    const leaders = findLeaders(world);
    // On such a link the loop itself slows other traffic down, or pauses at random.
    const isNetworkSteady = !network.hasNarrowOrLossyLink;
    for (const [key, looping] of this.messages) {
      const { queue, expires, sampledRounds, sampledFromUs, sentUs } = looping;
      if (sentUs < simulation.nowUs - ROUND_MAX_US) this.messages.delete(key);
      const isSteady =
        isNetworkSteady &&
        looping.sample === sample.number &&
        sentUs > sampledFromUs &&
        !expires &&
        leaders.get(simulation.journal.text(queue))?.every(keepsRequeuedMessages) === true;
      looping.periodUs = isSteady ? (sentUs - sampledFromUs) / sampledRounds : null;
      looping.countedUs = null;
    }
    this.steadyUntilUs = originUs + schedule.nextStepUs(sample.fromUs - originUs) - LEAD_US;
  }

  private hold(looping: LoopingMessage, requeue: PendingRequeue, untilUs: number): void {
    const { nowUs } = this.parts.simulation;
    looping.countedUs ??= nowUs;
    if (this.held.push({ looping, requeue }) === 1) this.releaseIn(Math.min(HOLD_US, untilUs - nowUs));
  }

  private releaseIn(delayUs: number): void {
    const { simulation } = this.parts;
    simulation.cancel(this.releaseEvent);
    this.releaseEvent = simulation.after(delayUs, Priority.world, () => this.release());
  }

  private release(): void {
    const { nowUs, journal } = this.parts.simulation;
    const { held } = this;
    this.held = [];
    for (const { looping, requeue } of held) {
      const { workload, message, queue } = requeue;
      const rounds = Math.max(0, Math.floor((nowUs - looping.countedUs!) / looping.periodUs!));
      // The simulated round that follows takes a period, too.
      looping.countedUs! += (rounds + 1) * looping.periodUs!;
      looping.sentUs = nowUs;
      if (rounds > 0) journal.record(bulkRedelivered, { workload, message, queue, rounds });
      requeue.send(rounds);
    }
  }
}

/** True if a message that fails takes no time from the handler, and fails again until the next step. */
function failsSteadily(spec: Workload): boolean {
  if (!isSubscriber(spec) || spec.protocol !== undefined || computeLongestWorkUs(spec) > 0) return false;
  const { fail, failFirst = 0, handlerModule, retry, redelivery, batch, pollUs } = spec;
  const hasOwnPace = (handlerModule ?? retry ?? redelivery ?? batch ?? pollUs) !== undefined;
  return !hasOwnPace && failFirst === 0 && (fail === 0 || fail === 1);
}

/** True if a requeue leaves the queue as it was. A quorum queue counts each one, and writes it to its log. */
function keepsRequeuedMessages(leader: BacklogHolder): boolean {
  const { maxLength, maxLengthBytes } = leader.limits;
  return leader.type === 'classic' && leader.isPlain() && (maxLength ?? maxLengthBytes) === null;
}
