/** The runs behind a capacity answer, in their order. */
import type { Rounds } from '../../runner/rounds.ts';
import {
  type CatchUp,
  estimateBacklogs,
  listLateReaders,
  measureCatchUps,
  measurePools,
  type Pools,
  computeReturningRates,
} from './catch-up.ts';
import {
  isCertain,
  buildSafeguardChange,
  type Sizing,
  sizeNodes,
  type TestedChange,
  testChanges,
  type OutageTrial,
  runTrials,
} from './fixes.ts';
import { measureForwarding } from './forwarding.ts';
import { listMovedBacklogs, type MovedBacklog } from './moved-backlogs.ts';
import { type OutagePlan, computeMaxSpeedUp } from './outage-plan.ts';
import {
  endsGrowth,
  findQueueLimits,
  findRetentionLimits,
  type QueueLimit,
  selectFirstLimits,
} from './queue-limits.ts';
import { DAY_S, HOUR_S, OUTAGE_MAX_S, type CapacityQuestion } from './request.ts';
import type { Setup } from './setup.ts';
import { findSafeguard } from './sizes.ts';
import { findStreamAlarmS, listStreams, type StreamGrowth } from './streams.ts';
import { backsUp, type Inflow, listConsumedQueues, measureTraffic } from './traffic.ts';

export interface Assessment {
  readonly question: CapacityQuestion;
  readonly setup: Setup;
  readonly inflows: readonly Inflow[];
  /** Null if no queue or stream grows, so that nothing was simulated. */
  readonly outage: ConsumerOutage | null;
}

export interface ConsumerOutage {
  /** The cluster as it is. Without a length in the question, the outage lasts as long as a quick run allows. */
  readonly asItIs: OutageTrial;
  /** Every limit of a queue or stream, the earliest first. */
  readonly limits: readonly QueueLimit[];
  /** The first limit at which a queue loses or rejects messages, if that is within the outage and before any alarm. */
  readonly firstLoss: QueueLimit | null;
  /** What the outage needs if no message may be lost; null without a length in the question. */
  readonly sized: Sizing | null;
  /** The outage with limits and retentions that cover it; null if they stay as they are. */
  readonly unlimited: OutageTrial | null;
  /** When the first alarm comes if the consumers stay; null if it depends on their absence. */
  readonly withConsumersS: number | null;
  readonly changes: readonly TestedChange[];
  readonly pools: Pools;
  /** The outage for which `measureCatchUps` are computed. */
  readonly backlogS: number;
  readonly catchUps: readonly CatchUp[];
  readonly moved: readonly MovedBacklog[];
  /** The queues behind services whose backlog is unknown. */
  readonly unfollowed: readonly string[];
  /** The delay queues through which outputs were followed. */
  readonly delayQueues: readonly string[];
}

/** Without a length in the question, the outage is as many days as fit into this time of a sped-up run. */
const OPEN_RUN_S = 3 * HOUR_S;

export function* assess(setup: Setup, question: CapacityQuestion): Rounds<Assessment, unknown> {
  const { inflows, restingBytes } = yield* measureTraffic(setup);
  if (inflows.every(({ isTemporary }) => isTemporary)) return { question, setup, inflows, outage: null };
  const clients = { ...setup.scenario, workloads: [...setup.consumers, ...setup.declarers] };
  const streams = listStreams(clients, inflows);
  const consumed = new Set(setup.consumers.flatMap(listConsumedQueues));
  const ofQueues = findQueueLimits(clients, inflows.filter(backsUp));
  const ofStreams = findRetentionLimits(
    clients,
    streams.filter(({ inflow }) => consumed.has(inflow.queue)),
  );
  const everyLimit = [...ofQueues, ...ofStreams].toSorted((a, b) => a.afterS - b.afterS);
  const limits = selectFirstLimits(ofQueues);
  const { flows, unfollowed } = yield* measureForwarding(setup);
  const pools = yield* measurePools(setup, inflows, flows);
  const isOpen = question.awayS === null;
  const days = Math.max(1, Math.floor((computeMaxSpeedUp(inflows) * OPEN_RUN_S) / DAY_S));
  const awayS = question.awayS ?? Math.min(OUTAGE_MAX_S, days * DAY_S);
  const returning = isOpen ? new Map<string, number>() : computeReturningRates(pools);
  const plan: OutagePlan = { setup, inflows, limits, streams, awayS, returning, restingBytes, sizes: {} };
  const asItIs = (yield* runTrials([plan]))[0]!;

  const blockedS = (isOpen ? asItIs.forecast : asItIs.troubles).find(isCertain)?.after_seconds ?? Infinity;
  const losses = listLosses(everyLimit, question.awayS ?? Infinity);
  const firstLoss = losses.find(({ afterS }) => afterS < blockedS) ?? null;
  const covering = coverOutage(asItIs, losses);
  const isChanged = losses.length > 0 || covering.some((each, nth) => each !== streams[nth]);
  const [unlimited = null] =
    isOpen || !isChanged ? [] : yield* runTrials([{ ...plan, limits: [], streams: covering }]);
  // Every other change is tested on top of a watermark that protects the node.
  const isExposed = setup.scenario.nodes.some((node) => findSafeguard(setup.scenario, node) !== null);
  const [safeguarded] = isExposed
    ? yield* runTrials([{ ...(unlimited ?? asItIs).plan, isSafeguarded: true }])
    : [];
  const base = safeguarded ?? unlimited ?? asItIs;
  const sized = isOpen ? null : yield* sizeNodes(base);
  const isShort = sized !== null && (sized.short.memory || sized.short.disk);
  const changes = [
    ...(safeguarded === undefined ? [] : [buildSafeguardChange(safeguarded)]),
    ...(isShort ? yield* testChanges(base, sized, { mayReject: unlimited === null }) : []),
  ];
  const withConsumersS = firstLoss === null ? yield* measureAlarmWithConsumers(asItIs) : null;

  const toleratedS = Math.min(blockedS, firstLoss?.afterS ?? Infinity);
  const backlogS = question.awayS ?? (toleratedS <= awayS ? toleratedS : DAY_S);
  const backlogs = estimateBacklogs(inflows, limits, backlogS);
  const drained = yield* measureCatchUps(setup, pools.measured, {
    backlogs,
    flows,
    deadlineS: question.drainWithinS,
  });
  return {
    question,
    setup,
    inflows,
    outage: {
      asItIs,
      limits: everyLimit,
      firstLoss,
      sized,
      unlimited,
      withConsumersS,
      changes,
      pools,
      backlogS,
      catchUps: [
        ...listLateReaders(
          setup,
          streams.map(({ inflow }) => inflow),
          backlogS,
          question.drainWithinS,
        ),
        ...drained,
      ],
      moved: listMovedBacklogs({
        scenario: clients,
        direct: inflows,
        flows,
        backlogs,
        pools: [...pools.measured, ...pools.estimated],
      }),
      unfollowed,
      delayQueues: [...new Set(flows.flatMap(({ delays }) => delays.map(({ queue }) => queue)))],
    },
  };
}

/** The limits at which messages are lost or rejected within this time. */
export function listLosses(limits: readonly QueueLimit[], untilS: number): readonly QueueLimit[] {
  return limits.filter((limit) => endsGrowth(limit) && limit.afterS < untilS);
}

/** A stream that loses messages retains the whole outage instead. So does one without retention on too small a disk. */
function coverOutage(
  { plan, troubles }: OutageTrial,
  losses: readonly QueueLimit[],
): readonly StreamGrowth[] {
  const lacksDisk = troubles.some(({ resource }) => resource === 'disk');
  return plan.streams.map((stream) =>
    losses.some(({ inflow }) => inflow === stream.inflow) || (lacksDisk && stream.retainedS === Infinity)
      ? { ...stream, retainedS: plan.awayS }
      : stream,
  );
}

/**
 * The first WAL may be only half as large as the others, so the run lasts this many times as long as the outage did.
 */
const WAL_FILLS = 3;

/**
 * Traffic fills streams and the WAL whether or not it is consumed, so their alarms may not be due to the outage.
 */
function* measureAlarmWithConsumers({ plan, run, forecast }: OutageTrial): Rounds<number | null, unknown> {
  const first = forecast.find(isCertain);
  if (first?.owner?.queue_type === 'stream')
    return findStreamAlarmS(plan.streams, run, WAL_FILLS * first.after_seconds);
  if (first?.certainty !== 'simulated' || first.owner?.kind !== 'wal' || first.after_seconds === 0)
    return null;
  // A queue that may hold nothing is simulated as one whose consumer keeps pace.
  const limits = plan.inflows
    .filter(backsUp)
    .map((inflow): QueueLimit => ({ inflow, setting: 'max-length', value: 0, effect: 'drop', afterS: 0 }));
  const [attended] = yield* runTrials([{ ...plan, limits, awayS: WAL_FILLS * first.after_seconds }]);
  const timesS = Object.values(attended!.run.resources)
    .flatMap(({ alarms }) => alarms)
    .flatMap(({ resource, from }) => (resource === first.resource ? from : []));
  return timesS.length === 0 ? null : Math.min(...timesS);
}
