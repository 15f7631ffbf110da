/** How busy a consumer's handlers are during a window of traffic, and what follows from that for its pace. */
import { exp, log, NORMAL_P99 } from '../../../kernel/arithmetic.ts';
import type { ConsumeSpec, Duration } from '../../../scenario/model.ts';
import type { ServiceSpec } from '../../../scenario/workload-model.ts';
import type { Consumer } from '../../../clients/consumer.ts';
import type { Lane } from '../../../clients/lane.ts';
import { TIMER_SLACK_US } from '../workloads.ts';
import { SECOND_US } from '../../../time.ts';

/** Deliveries that show a pace which the network alone limits, with fixed and with random processing times. */
const PACE_DELIVERIES_MIN = { fixed: 1_000, lognormal: 20_000 };
/** Turns of each handler, and batches of each channel, that a window needs. */
const TURNS_MIN = 4;
/** Above this utilisation a consumer builds up waits that a short window does not show. */
const UTILISATION_MAX = { fixed: 0.98, lognormal: 0.8 };

export type ConsumerSpec = ConsumeSpec & Partial<Pick<ServiceSpec, 'publish'>>;

/** A channel that closes a batch every `cycleUs`. Times are the simulation's. */
export interface BatchCycle {
  readonly client: Consumer;
  readonly lane: Lane;
  readonly lastUs: number;
  readonly cycleUs: number;
}

export class ConsumerLoad {
  /** Deliveries from all queues. */
  delivered = 0;
  /** The time that all handlers together have worked. */
  busyUs = 0;
  private seconds = 0;
  private readonly busyBeforeUs: number;
  private readonly lanesBefore: readonly Pick<Lane, 'batches' | 'lastBatchUs'>[];

  constructor(
    readonly client: Consumer,
    readonly spec: ConsumerSpec,
  ) {
    this.busyBeforeUs = client.busyUs;
    this.lanesBefore = client.lanes.map(({ batches, lastBatchUs }) => ({ batches, lastBatchUs }));
  }

  /** Brings the measurement up to date. The window has lasted for `seconds`. */
  update(seconds: number): void {
    this.seconds = seconds;
    this.busyUs = this.client.busyUs - this.busyBeforeUs;
  }

  /** The deliveries that a channel may hold. */
  get prefetch(): number {
    const { prefetch, globalPrefetch } = this.spec;
    return Math.min(prefetch || Infinity, globalPrefetch ?? Infinity);
  }

  /** The messages that a handler takes at once. */
  get batchSize(): number {
    return this.spec.batch?.size ?? 1;
  }

  /** The handlers that can run at once. */
  private get handlers(): number {
    const { concurrency = 1, channels = 1, acksEarly, ack } = this.spec;
    const isLimited = ack === 'manual' && acksEarly !== true;
    const fed = isLimited ? Math.ceil(this.prefetch / this.batchSize) : Infinity;
    return channels * Math.min(concurrency || Infinity, fed);
  }

  /**
   * Messages per second while there is a backlog. The handlers' share of the time is known after a few messages,
   * whereas counting them would take a thousand.
   */
  get pace(): number {
    const meanUs = computeMeanUs(this.spec.processingTime);
    return (meanUs === 0 ? this.delivered : (this.busyUs / meanUs) * this.batchSize) / this.seconds;
  }

  /** True if `pace` is accurate. Only the time in which handlers wait for the network has to be sampled. */
  get hasPace(): boolean {
    const { delivered, handlers, busyUs, seconds, batchSize } = this;
    const needed = PACE_DELIVERIES_MIN[this.spec.processingTime.kind];
    const idleShare = 1 - busyUs / (handlers * seconds * SECOND_US);
    const hasTurns = delivered >= Math.min(TURNS_MIN * handlers * batchSize, needed);
    return hasTurns && delivered >= needed * idleShare;
  }

  /**
   * True if the consumer only just keeps up with so many messages, falls behind too slowly to show a backlog, or works
   * off one in its prefetch buffer.
   */
  isStrainedBy(messages: number): boolean {
    const { processingTime, batch } = this.spec;
    const eachUs = batch === undefined ? computeMeanUs(processingTime) : this.busyUs / this.delivered;
    const workUs = Math.max(messages * eachUs, this.busyUs);
    return workUs / (this.handlers * this.seconds * SECOND_US) > UTILISATION_MAX[processingTime.kind];
  }

  /** True if the window has seen enough batches to know their cycles. */
  get hasCycles(): boolean {
    return (
      this.spec.batch === undefined ||
      this.client.lanes.every(({ batches }, nth) => batches - this.lanesBefore[nth]!.batches >= TURNS_MIN)
    );
  }

  listCycles(): readonly BatchCycle[] {
    if (this.spec.batch === undefined) return [];
    return this.client.lanes.map((lane, nth) => {
      const before = this.lanesBefore[nth]!;
      const cycleUs = (lane.lastBatchUs - before.lastBatchUs) / (lane.batches - before.batches);
      return { client: this.client, lane, lastUs: lane.lastBatchUs, cycleUs };
    });
  }
}

function computeMeanUs(duration: Duration): number {
  if (duration.kind === 'fixed') return duration.us === 0 ? 0 : duration.us + TIMER_SLACK_US;
  const sigma = computeSigma(duration);
  return duration.medianUs * exp((sigma * sigma) / 2) + TIMER_SLACK_US;
}

/** The duration that one draw in a billion exceeds. */
export function computeLongestUs(duration: Duration): number {
  const us = duration.kind === 'fixed' ? duration.us : duration.medianUs * exp(6 * computeSigma(duration));
  return us + TIMER_SLACK_US;
}

function computeSigma({ medianUs, p99Us }: Extract<Duration, { kind: 'lognormal' }>): number {
  return log(p99Us / medianUs) / NORMAL_P99;
}
