/**
 * Writes the scenario of an outage, in a form that fast-forward can compute.
 *
 * An idle cluster still costs time for each virtual second, so light traffic is sped up: publishers send `speedUp`
 * times as fast, and every time is divided by it. What a node stores depends on the number of messages and not on
 * their pace, as long as little arrives while a WAL is copied.
 *
 * A queue that drops its oldest messages holds the same bytes as one whose consumer keeps pace with its publishers,
 * and one that rejects publishes holds the same as one whose publishers have stopped. The run uses these stand-ins.
 */
import type { OutageScenario } from '../adapters/measurements/consumer-outage.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import type { FieldTable, Scenario } from '../../scenario/model.ts';
import { isFinalConsumer } from '../../scenario/workload-roles.ts';
import {
  type ConsumeWorkload,
  createHelperConsumer,
  makeInstant,
  LEAD_US,
  paceConsumer,
  type PublishWorkload,
  speedUpPublisher,
} from './clients.ts';
import { type Merge, mergePlan } from './merged-queues.ts';
import { endsGrowth, type QueueLimit, removeLimits } from './queue-limits.ts';
import { HOUR_S } from './request.ts';
import type { Setup } from './setup.ts';
import { raiseAboveWatermark, type Sizes, applySafeguards, applySizes } from './sizes.ts';
import type { StreamGrowth } from './streams.ts';
import { backsUp, listConsumedQueues, declaresTemporary, type Inflow, sumRates } from './traffic.ts';
import { SECOND_US } from '../../time.ts';

export interface OutagePlan {
  readonly setup: Setup;
  readonly inflows: readonly Inflow[];
  /** The limit at which each queue stops growing. */
  readonly limits: readonly QueueLimit[];
  readonly streams: readonly StreamGrowth[];
  readonly awayS: number;
  /** The rate at which consumers take each queue's backlog when they return, if it is known and exceeds the inflow. */
  readonly returning: ReadonlyMap<string, number>;
  readonly sizes: Sizes;
  /** The memory that each node needs for all its queues and connections before any backlog. */
  readonly restingBytes: Readonly<Record<string, number>>;
  /** Simulates every queue of a large cluster, which is how merging is verified. */
  readonly isUnmerged?: boolean;
  /** Makes classic queues lazy. */
  readonly isLazy?: boolean;
  /** Brings each watermark below its node's memory limit. */
  readonly isSafeguarded?: boolean;
}

/** The plan's cluster with these sizes. */
export function resizeScenario({ setup, isSafeguarded = false }: OutagePlan, sizes: Sizes): Scenario {
  return (isSafeguarded ? applySafeguards : applySizes)(setup.scenario, sizes);
}

/** The outage as it is simulated. Times are those of the run, not of the outage. */
export interface SpedUpOutage {
  readonly outage: OutageScenario;
  readonly speedUp: number;
  /** From this time on, nothing grows: the outage is over, or every queue is at its limit. */
  readonly growsUntilUs: number;
  /** Null if the run has all queues. */
  readonly merge: Merge | null;
}

/** Traffic is sped up until the run takes this long, but not beyond the following rates for all queues together. */
const RUN_S = HOUR_S / 2;
const SPED_UP_PER_SECOND_MAX = 2_000;
const SPED_UP_BYTES_PER_SECOND_MAX = 4_000_000;
/** A queue whose limit is reached within this time of the run holds next to nothing. */
const NEGLIGIBLE_US = 5 * SECOND_US;
/** Consumers return slightly late, so that the whole outage fits into one fast-forwarded period. */
const RETURN_DELAY_US = 5 * SECOND_US;

export function computeMaxSpeedUp(inflows: readonly Inflow[]): number {
  // Each queue adds to the cost of an idle second, which makes it worth simulating more messages to save seconds.
  const messages =
    (SPED_UP_PER_SECOND_MAX * Math.min(5, 1 + inflows.length / 20)) / sumRates(inflows, 'perSecond');
  return Math.max(
    1,
    Math.floor(Math.min(messages, SPED_UP_BYTES_PER_SECOND_MAX / sumRates(inflows, 'bytesPerSecond'))),
  );
}

export function speedUpOutage(whole: OutagePlan): SpedUpOutage {
  const { plan = whole, merge } = mergePlan(whole) ?? {};
  const { setup, inflows, awayS } = plan;
  const speedUp = Math.min(computeMaxSpeedUp(whole.inflows), Math.max(1, Math.floor(awayS / RUN_S)));
  const toVirtualUs = (seconds: number): number => LEAD_US + Math.ceil(seconds / speedUp) * SECOND_US;
  const awayUntilUs = toVirtualUs(awayS);
  const returnUs = awayUntilUs + RETURN_DELAY_US;
  const helper = ({ queue, vhost, name }: Inflow, role: string): ConsumeWorkload =>
    createHelperConsumer(setup.scenario, `${role} ${queue}`, vhost, name);
  const feeds = new Map<PublishWorkload, number>();
  for (const publisher of inflows.flatMap(({ publishers }) => publishers))
    feeds.set(publisher, (feeds.get(publisher) ?? 0) + 1);

  const stopsUs = new Map<PublishWorkload, number>();
  const limits = plan.limits.filter((limit) => endsGrowth(limit) && limit.afterS < awayS);
  // A quorum queue that drops messages keeps writing to the WAL. That only matters if others do not fill it anyway.
  const quorum = inflows.filter(({ type }) => type === 'quorum');
  const dropping = limits
    .filter(({ effect, inflow }) => effect !== 'reject' && inflow.type === 'quorum')
    .map(({ inflow }) => inflow);
  const turnsWal = sumRates(dropping, 'bytesPerSecond') > sumRates(quorum, 'bytesPerSecond') / 3;
  const standIns = limits.flatMap(({ inflow, effect, afterS }) => {
    const atUs = toVirtualUs(afterS);
    if (atUs < LEAD_US + NEGLIGIBLE_US && inflow.initial.messages === 0) return helper(inflow, 'emptying');
    const isAtRest = effect === 'reject' || inflow.type === 'classic' || !turnsWal;
    if (!isAtRest || inflow.publishers.some((publisher) => feeds.get(publisher)! > 1))
      return paceConsumer(helper(inflow, 'limiting'), inflow.perSecond * speedUp, atUs);
    for (const publisher of inflow.publishers) stopsUs.set(publisher, atUs);
    return [];
  });

  const limited = new Set(limits.map(({ inflow }) => inflow));
  const served = inflows.filter(
    (inflow) => inflow.type === 'quorum' && !limited.has(inflow) && plan.returning.has(inflow.queue),
  );
  const continuing = new Set(served.flatMap(({ publishers }) => publishers));
  const publishers = dropTrickles([...feeds.keys()], speedUp).map((publisher) => ({
    ...speedUpPublisher(publisher, speedUp),
    stopUs: stopsUs.get(publisher) ?? (served.length === 0 || continuing.has(publisher) ? null : returnUs),
  }));

  const declaring = [...setup.consumers, ...setup.declarers].filter(({ declare }) => declare !== null);
  const attended = new Set(declaring.filter(declaresTemporary).flatMap(listConsumedQueues));
  const workloads = [
    ...declaring.map((each) => makeInstant(each, declaresTemporary(each) ? null : LEAD_US - SECOND_US)),
    ...inflows
      .filter((inflow) => !backsUp(inflow) && !attended.has(inflow.queue))
      .map((inflow) => ({ ...helper(inflow, 'emptying'), startUs: LEAD_US - SECOND_US })),
    ...standIns,
    ...served.map((each) =>
      paceConsumer(helper(each, 'draining'), plan.returning.get(each.queue)! * speedUp, returnUs),
    ),
    ...publishers,
  ];
  const classic = inflows.filter((inflow) => backsUp(inflow) && inflow.type === 'classic');
  return {
    outage: {
      scenario: applyQueueArguments(
        removeLimits({ ...raiseAboveWatermark(resizeScenario(plan, plan.sizes)), workloads }),
        plan,
      ),
      awayUntilUs,
      endUs: served.length === 0 ? awayUntilUs : 2 * returnUs,
      perSecond: sumRates(inflows, 'perSecond') * speedUp,
      classicPerSecond: sumRates(classic, 'perSecond') * speedUp,
      resting: merge === undefined ? null : { bytes: plan.restingBytes, fromUs: LEAD_US },
    },
    speedUp,
    growsUntilUs: Math.min(
      awayUntilUs,
      Math.max(...publishers.map(({ stopUs }) => (stopUs ?? Infinity) - NEGLIGIBLE_US)),
    ),
    merge: merge ?? null,
  };
}

/** Publishers below this rate in the run may be left out, as long as they add up to less than this share. */
const TRICKLE_PER_SECOND = 2;
const TRICKLE_SHARE = 0.01;

/** Fast-forward waits for a few messages of every publisher, and meanwhile simulates all those of the busy ones. */
function dropTrickles(publishers: readonly PublishWorkload[], speedUp: number): readonly PublishWorkload[] {
  const countMessages = ({ count, ratePerSecond }: PublishWorkload): number => count * ratePerSecond!;
  const countBytes = (publisher: PublishWorkload): number => countMessages(publisher) * publisher.bodyBytes;
  let spareMessages = TRICKLE_SHARE * publishers.reduce((sum, each) => sum + countMessages(each), 0);
  let spareBytes = TRICKLE_SHARE * publishers.reduce((sum, each) => sum + countBytes(each), 0);
  const kept: PublishWorkload[] = [];
  for (const publisher of publishers.toSorted((a, b) => a.ratePerSecond! - b.ratePerSecond!)) {
    const isTrickle = publisher.ratePerSecond! * speedUp < TRICKLE_PER_SECOND;
    if (isTrickle && countMessages(publisher) <= spareMessages && countBytes(publisher) <= spareBytes) {
      spareMessages -= countMessages(publisher);
      spareBytes -= countBytes(publisher);
    } else kept.push(publisher);
  }
  return kept;
}

/** Streams become classic queues that are emptied at once. `streams.ts` adds their disk space. */
function applyQueueArguments(scenario: Scenario, { inflows, isLazy = false }: OutagePlan): Scenario {
  const types = new Map(inflows.map(({ queue, type }) => [queue, type]));
  const changed = (queue: string, table: FieldTable): FieldTable => {
    if (types.get(queue) === 'stream') return { 'x-queue-type': 'classic' };
    return isLazy && types.get(queue) === 'classic' ? { ...table, 'x-queue-mode': 'lazy' } : table;
  };
  const queues = scenario.topology.queues.map(({ backlog, ...queue }) => {
    const name = formatDisplayName(queue.vhost, queue.name);
    const keepsBacklog = backlog !== undefined && types.get(name) !== 'stream';
    return { ...queue, ...(keepsBacklog && { backlog }), arguments: changed(name, queue.arguments) };
  });
  const workloads = scenario.workloads.map((workload) => {
    if (!isFinalConsumer(workload) || workload.declare === null) return workload;
    const table = changed(listConsumedQueues(workload)[0]!, workload.declare.arguments);
    return { ...workload, declare: { ...workload.declare, arguments: table } };
  });
  return { ...scenario, workloads, topology: { ...scenario.topology, queues } };
}
