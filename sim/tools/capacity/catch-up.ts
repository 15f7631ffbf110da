/** Measures how fast consumers work through a backlog, and how many of them a deadline needs. */
import type { Rounds } from '../../runner/rounds.ts';
import { measureConsumeRates, type TimedDrain } from '../adapters/measurements/consume-rate.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import type { Duration } from '../../scenario/model.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { type ConsumeWorkload, countAtOnce, createDirectPublisher, makeInstant, LEAD_US } from './clients.ts';
import { addForwarded, type ForwardedFlow, passOn } from './forwarding.ts';
import { estimateBacklog, type QueueLimit, removeLimits } from './queue-limits.ts';
import { CONSUMERS_MAX, HOUR_S } from './request.ts';
import type { Setup } from './setup.ts';
import { AMPLE_DISK, AMPLE_MEMORY, applySizes } from './sizes.ts';
import { backsUp, listConsumedQueues, type Inflow, sumRates } from './traffic.ts';
import { SECOND_US } from '../../time.ts';

/** Queues with the consumers that they share. */
interface ConsumerPool {
  readonly inflows: readonly Inflow[];
  readonly consumers: readonly ConsumeWorkload[];
}

export interface MeasuredPool extends ConsumerPool {
  /** The messages that the consumers finish in a second while they have a backlog. */
  readonly perSecond: number;
}

export interface Pools {
  /** The pools that will take longest to catch up. */
  readonly measured: readonly MeasuredPool[];
  /** The other pools with a processing time, at the rate that it suggests. */
  readonly estimated: readonly MeasuredPool[];
  /** Queues whose consumers have no processing time, and queues without consumers. */
  readonly untimed: readonly string[];
  readonly unattended: readonly string[];
}

/** Field names are those of `capacity --json`. */
export interface CatchUp {
  readonly queues: readonly string[];
  /** Includes what services have yet to pass on when the outage ends. */
  readonly backlog: number;
  readonly consumers: number;
  readonly published_per_second: number;
  readonly consumed_per_second: number;
  /** Null if the consumers never catch up. */
  readonly seconds: number | null;
  readonly target_seconds: number;
  /** A number of consumers that met the target in a run; null if those that exist meet it, or if no number does. */
  readonly needed: { readonly consumers: number; readonly seconds: number } | null;
}

const POOLS_MAX = 3;

export function* measurePools(
  setup: Setup,
  direct: readonly Inflow[],
  flows: readonly ForwardedFlow[],
): Rounds<Pools, unknown> {
  const pools = groupPools(setup, addForwarded(direct, flows).filter(backsUp));
  const isTimed = ({ consumers }: ConsumerPool): boolean =>
    consumers.length > 0 &&
    consumers.every((each) => each.ack === 'never' || getTypicalUs(each.processingTime) > 0);
  const timed = pools.filter(isTimed).toSorted((a, b) => estimateUtilisation(b) - estimateUtilisation(a));
  // The run of the outage needs the rates of those that publishers feed.
  const ofPublishers = timed.filter(({ inflows }) => inflows.some(({ publishers }) => publishers.length > 0));
  const slowest = [...new Set([...timed.slice(0, POOLS_MAX), ...ofPublishers.slice(0, POOLS_MAX)])];
  const rates = yield* measureRates(setup, slowest);
  const listQueueNames = (some: readonly ConsumerPool[]): readonly string[] =>
    some.flatMap((pool) => pool.inflows.map(({ queue }) => queue));
  return {
    measured: slowest.map((pool, nth) => ({ ...pool, perSecond: rates[nth]! })),
    estimated: timed
      .filter((pool) => !slowest.includes(pool))
      .map((pool) => ({ ...pool, perSecond: estimateRate(pool) })),
    untimed: listQueueNames(pools.filter((pool) => pool.consumers.length > 0 && !isTimed(pool))),
    unattended: listQueueNames(pools.filter(({ consumers }) => consumers.length === 0)),
  };
}

function groupPools({ consumers }: Setup, inflows: readonly Inflow[]): readonly ConsumerPool[] {
  const poolOf = new Map<string, ConsumerPool>(
    inflows.map((inflow) => [inflow.queue, { inflows: [inflow], consumers: [] }]),
  );
  const clients = consumers.flatMap((each) =>
    each.numbered === true
      ? getWorkloadClients(each).map(({ name, spec }) => ({ ...(spec as ConsumeWorkload), name, count: 1 }))
      : [each],
  );
  for (const consumer of clients) {
    const shared = [...new Set(listConsumedQueues(consumer).flatMap((queue) => poolOf.get(queue) ?? []))];
    const merged = {
      inflows: shared.flatMap((pool) => pool.inflows),
      consumers: [...shared.flatMap((pool) => pool.consumers), consumer],
    };
    for (const { queue } of merged.inflows) poolOf.set(queue, merged);
  }
  return [...new Set(poolOf.values())];
}

function getTypicalUs(duration: Duration): number {
  return duration.kind === 'fixed' ? duration.us : duration.medianUs;
}

/** A rough number that only decides which pools are measured. */
function estimateUtilisation(pool: ConsumerPool): number {
  return sumRates(pool.inflows, 'perSecond') / estimateRate(pool);
}

function estimateRate({ consumers }: ConsumerPool): number {
  const rates = consumers.map((each) =>
    each.ack === 'never' ? 0 : (countHandlers(each) * SECOND_US) / getTypicalUs(each.processingTime),
  );
  return rates.reduce((sum, rate) => sum + rate, Number.EPSILON);
}

function countHandlers(consumer: ConsumeWorkload): number {
  return consumer.count * (consumer.channels ?? 1) * countAtOnce(consumer);
}

function countConsumers({ consumers }: ConsumerPool): number {
  return consumers.reduce((sum, { count }) => sum + count, 0);
}

/** The rate at which the publishers' backlog in each queue is consumed, for pools that catch up. */
export function computeReturningRates({ measured }: Pools): ReadonlyMap<string, number> {
  return new Map(
    measured.flatMap(({ inflows, perSecond }) => {
      const ratio = perSecond / sumRates(inflows, 'perSecond');
      return ratio > 1
        ? inflows.map(
            (inflow) =>
              [inflow.queue, ratio * inflow.feeds.reduce((sum, feed) => sum + feed.perSecond, 0)] as const,
          )
        : [];
    }),
  );
}

/** A factor for each attempt. The first estimate can be low, because each consumer adds less than the last. */
const SPARE = [1, 1.05];

/** The messages that wait in each queue at the end of the outage. */
export function estimateBacklogs(
  direct: readonly Inflow[],
  limits: readonly QueueLimit[],
  awayS: number,
): ReadonlyMap<string, number> {
  return new Map(
    direct.map((inflow) => [inflow.queue, inflow.isTemporary ? 0 : estimateBacklog(inflow, limits, awayS)]),
  );
}

interface CatchUpTask {
  readonly backlogs: ReadonlyMap<string, number>;
  readonly flows: readonly ForwardedFlow[];
  /** Null if the user has set none. */
  readonly deadlineS: number | null;
}

const DRAIN_TARGET_S = HOUR_S;

/**
 * For the slowest pool, and for any other that is late. Each is judged as if the services before it were fast enough,
 * because a chain has caught up when its slowest stage has.
 */
export function* measureCatchUps(
  setup: Setup,
  pools: readonly MeasuredPool[],
  { backlogs, flows, deadlineS }: CatchUpTask,
): Rounds<readonly CatchUp[], unknown> {
  const targetS = deadlineS ?? DRAIN_TARGET_S;
  const owed = passOn(flows, backlogs);
  const worst = pools
    .map((pool) => {
      const inPerSecond = sumRates(pool.inflows, 'perSecond');
      const backlog = pool.inflows.reduce((sum, inflow) => sum + Math.round(owed.get(inflow.queue)!), 0);
      return { pool, inPerSecond, backlog, seconds: drainSeconds(backlog, pool.perSecond - inPerSecond) };
    })
    .toSorted((a, b) => (b.seconds ?? Number.MAX_VALUE) - (a.seconds ?? Number.MAX_VALUE))
    .filter(({ seconds }, nth) => nth === 0 || seconds === null || seconds > (deadlineS ?? Infinity));
  const all: CatchUp[] = [];
  for (const { pool, inPerSecond, backlog, seconds } of worst) {
    const larger = yield* growPool(setup, pool, inPerSecond + backlog / targetS);
    all.push({
      queues: pool.inflows.map(({ queue }) => queue),
      backlog,
      consumers: countConsumers(pool),
      published_per_second: inPerSecond,
      consumed_per_second: Math.round(pool.perSecond * 1_000) / 1_000,
      seconds,
      target_seconds: targetS,
      needed: larger && {
        consumers: countConsumers(larger),
        seconds: drainSeconds(backlog, larger.perSecond - inPerSecond)!,
      },
    });
  }
  return all;
}

/** The readers of streams that are late. Each one reads every message, so more of them do not help. */
export function listLateReaders(
  { consumers }: Setup,
  streams: readonly Inflow[],
  awayS: number,
  deadlineS: number | null,
): readonly CatchUp[] {
  return streams.flatMap(({ queue, perSecond }) => {
    const readers = consumers.filter((each) => listConsumedQueues(each).includes(queue));
    const rate = Math.min(
      ...readers.map((each) =>
        estimateRate({ inflows: [], consumers: [{ ...each, count: 1, channels: 1 }] }),
      ),
    );
    const backlog = Math.round(perSecond * awayS);
    const seconds = drainSeconds(backlog, rate - perSecond);
    if (seconds !== null && seconds <= (deadlineS ?? Infinity)) return [];
    return {
      queues: [queue],
      backlog,
      consumers: 1,
      published_per_second: perSecond,
      consumed_per_second: Math.round(rate * 1_000) / 1_000,
      seconds,
      target_seconds: deadlineS ?? DRAIN_TARGET_S,
      needed: null,
    };
  });
}

function drainSeconds(backlog: number, netPerSecond: number): number | null {
  return netPerSecond > 0 ? Math.ceil(backlog / netPerSecond) : null;
}

/** The pool with enough consumers for this rate in a run; null if it already has them, or if none were found. */
function* growPool(
  setup: Setup,
  pool: MeasuredPool,
  perSecond: number,
): Rounds<MeasuredPool | null, unknown> {
  if (pool.perSecond >= perSecond) return null;
  let tried = pool;
  for (const spare of SPARE) {
    const count = Math.ceil((countConsumers(tried) * perSecond * spare) / tried.perSecond);
    if (count > CONSUMERS_MAX) return null;
    const larger = scalePool(pool, count);
    tried = { ...larger, perSecond: (yield* measureRates(setup, [larger]))[0]! };
    if (tried.perSecond >= perSecond) return tried;
  }
  return null;
}

/** Scales the pool's workloads in proportion, rounding each up. */
function scalePool(pool: ConsumerPool, count: number): ConsumerPool {
  const total = countConsumers(pool);
  return {
    ...pool,
    consumers: pool.consumers.map((each) => ({ ...each, count: Math.ceil((each.count * count) / total) })),
  };
}

/** Consumers start when the backlog is complete, even over a slow link. */
const FILLED_US = 600 * SECOND_US;
const TIMED_MIN = { fixed: 300, lognormal: 4_000 };

function measureRates(setup: Setup, pools: readonly ConsumerPool[]): Rounds<readonly number[], unknown> {
  return measureConsumeRates(pools.map((pool) => planDrain(setup, pool)));
}

function planDrain({ scenario, declarers }: Setup, pool: ConsumerPool): TimedDrain {
  const count = pool.consumers.reduce((sum, each) => sum + countHandlers(each), 0);
  const leastTimed = Math.max(...pool.consumers.map(({ processingTime }) => TIMED_MIN[processingTime.kind]));
  // Consumers that start together finish in waves, so whole waves are timed.
  const sample = { skipped: 4 * count, timed: count * Math.max(6, Math.ceil(leastTimed / count)) };
  // A larger prefetch adds no speed, but would let the first consumers take the whole of this short backlog.
  const prefetchMax = Math.max(5, Math.min(50, Math.floor(2_000 / count)));
  const consumers = pool.consumers.map(({ numbered: _numbered, ...each }) => ({
    ...each,
    startUs: FILLED_US,
    stopUs: null,
    ack: each.ack === 'auto' ? 'manual' : each.ack,
    prefetch: Math.min(
      (each.ack !== 'auto' && each.prefetch) || Infinity,
      (each.concurrency === 0 ? 1 : prefetchMax) * countAtOnce(each),
    ),
  }));
  const messages = sample.skipped + sample.timed + count * prefetchMax;
  const used = new Set(consumers.flatMap(listConsumedQueues));
  const workloads = [
    ...[...consumers, ...declarers]
      .filter((each) => each.declare !== null && listConsumedQueues(each).some((queue) => used.has(queue)))
      .map((each) => makeInstant({ ...each, name: `${each.name} declaring` }, LEAD_US - SECOND_US)),
    ...pool.inflows.map((inflow) => ({
      ...createDirectPublisher(scenario, inflow, Math.round(inflow.bytesPerSecond / inflow.perSecond)),
      messages,
    })),
    ...consumers,
  ];
  const queues = scenario.topology.queues
    .filter(({ vhost, name }) => used.has(formatDisplayName(vhost, name)))
    .map(({ backlog: _backlog, ...queue }) => queue);
  const alone = { ...scenario, workloads, topology: { ...scenario.topology, queues, bindings: [] } };
  return {
    scenario: removeLimits(applySizes(alone, { ...AMPLE_DISK, ...AMPLE_MEMORY })),
    fromUs: FILLED_US,
    ...sample,
  };
}
