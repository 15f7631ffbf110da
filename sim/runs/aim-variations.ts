/**
 * Chooses the seeds and fault lengths with which a scenario is tried again. Pilot runs, with a long fault and thin
 * traffic, show when the cluster reacts. They only aim: each variation is a run of the real scenario.
 */
import type { AnalysedResult, TimelineEvent } from '../analysis/result/result.ts';
import {
  describeOwnRun,
  type FaultVariation,
  type FaultWithLength,
  findMainFault,
  lengthenFault,
  listFaults,
  resizeFault,
  type TimeChange,
} from './fault-lengths.ts';
import { thinTraffic } from './lower-rates.ts';
import { type AimedEnd, aimEnds, listReactionGaps, type ReactionGap } from './reactions.ts';
import type { Scenario } from '../scenario/model.ts';
import { computePlannedEndUs, countPlannedMessages } from '../scenario/queries/planned-size.ts';
import type { AnalysedRound } from './analysed-rounds.ts';

export interface VariationBudget {
  /** The most runs whose fault ends between two reactions. */
  readonly aimed: number;
  /** The most of those for one seed. With 1, no two variations share a seed. */
  readonly endsPerSeed: number;
  /** The runs of other seeds with the fault as written. */
  readonly asWritten: number;
  /** What all variations may cost together. */
  readonly messages: number;
  /** False if the caller makes its own run with a longer fault. */
  readonly hasLonger?: boolean;
}

/** A longer fault and a shorter one come on top of any budget. */
export const RUN_BUDGET: VariationBudget = { aimed: 10, endsPerSeed: 1, asWritten: 4, messages: 120_000 };

type ChangeReader = (changes: readonly TimeChange[]) => Scenario | null;

type PilotResult = Pick<AnalysedResult, 'timeline'> & Partial<Pick<AnalysedResult, 'failures'>>;
type PilotRound = AnalysedRound<{ readonly result: PilotResult }>;

/** Without a length to vary, further seeds soon repeat each other. */
const SEEDS_ONLY = 5;
/** A fault that is noticed at once has no race with a failure detector, and needs fewer ends. */
const NOTICED_SHARE = 0.2;
/** More seeds than the ends need, so that a rare order of reactions is among them. */
const PILOTS_PER_SEED = 1.2;
const PILOTS_BUDGET_SHARE = 0.5;
/** A loop of redeliveries does not get thinner with the traffic. */
const PILOT_EVENTS_MAX = 200_000;
/** The window in which a silent node is detected, as shares of net_ticktime. */
const DETECTION_SHARES = [1, 1.25];
/** After detection, a node waits for several attempts to connect, whatever its net_ticktime. */
const REACTING_US = 45_000_000;
/** What a queue or a client costs to set up, and a node for each second of its timers, in messages. */
const ENTRY_MESSAGES = 20;
const NODE_SECOND_MESSAGES = 0.2;

/**
 * The runs to make beside the one with `seed`, the most telling first. Empty for a scenario without a fault, and for
 * one that is too large to repeat. `apply` reads the scenario with changes, and returns null if they are not valid.
 */
export function* aimVariations(
  scenario: Scenario,
  seed: number,
  budget: VariationBudget,
  apply: ChangeReader,
): Generator<PilotRound, readonly FaultVariation[], void> {
  const cost = estimateCost(scenario);
  const affordable = Math.floor(budget.messages / cost);
  if (listFaults(scenario).length === 0 || affordable === 0) return [];
  const own = describeOwnRun(scenario, seed);
  const fault = findMainFault(scenario);
  if (fault === null) {
    const length = budget.asWritten === 0 ? 0 : Math.min(affordable, SEEDS_ONLY);
    return Array.from({ length }, (_, nth) => ({ ...own, seed: seed + 1 + nth }));
  }
  const aimed = Math.min(affordable, Math.ceil(budget.aimed * (fault.isSilent ? 1 : NOTICED_SHARE)));
  const gaps = aimed === 0 ? [] : yield* findGaps(scenario, fault, seed + 1, { ...budget, aimed }, apply);
  const endUs = Math.max(1, computePlannedEndUs(scenario));
  let left = budget.messages;
  return listEnds(scenario, fault, gaps, seed + 1, { ...budget, aimed }).flatMap((end) => {
    const us = toMicroseconds(end.lengthS);
    const resized = us === fault.lastsUs ? { changes: [], addedUs: 0 } : resizeFault(scenario, fault, us);
    const needed = cost * (1 + (resized?.addedUs ?? 0) / endUs);
    if (resized === null || needed > left) return [];
    left -= needed;
    return { ...own, seed: end.seed, faultSeconds: end.lengthS, changes: resized.changes };
  });
}

/** The gaps in which the fault can end without passing another step. */
function* findGaps(
  scenario: Scenario,
  fault: FaultWithLength,
  firstSeed: number,
  { aimed, endsPerSeed, asWritten, messages }: VariationBudget,
  apply: ChangeReader,
): Generator<PilotRound, readonly ReactionGap[], void> {
  const lastsUs = chooseLongerUs(scenario, fault) + (fault.isSilent ? REACTING_US : 0);
  const long = apply(lengthenFault(scenario, fault, lastsUs).changes);
  if (long === null) return [];
  const pilot = buildPilot(long, fault.atUs + lastsUs);
  const wanted = Math.max(1, (PILOTS_PER_SEED * aimed) / endsPerSeed);
  const length = Math.ceil(Math.min(wanted, (PILOTS_BUDGET_SHARE * messages) / estimateCost(pilot)));
  const span = { atS: fault.atUs / 1_000_000, lastsS: lastsUs / 1_000_000 };
  const seeds = listFreeSeeds(firstSeed, length, listWrittenSeeds(firstSeed, asWritten));
  const gaps: ReactionGap[] = [];
  yield {
    scenarios: seeds.map((seed) => ({ ...pilot, seed })),
    onRun: (nth, run) => {
      const timeline = completeTimeline(run?.result, scenario, fault);
      gaps.push(...listReactionGaps(timeline, { ...span, seed: seeds[nth]! }));
    },
  };
  return gaps.filter(
    ({ fromS, untilS }) => resizeFault(scenario, fault, toMicroseconds((fromS + untilS) / 2)) !== null,
  );
}

/** A pilot can reach its limit before any node has detected the fault. The times at which they can do so stand in. */
function completeTimeline(
  pilot: PilotResult | undefined,
  { nodes, netTicktimeUs }: Scenario,
  { isSilent, atUs }: FaultWithLength,
): readonly TimelineEvent[] {
  const timeline = pilot?.timeline ?? [];
  const isCutShort = pilot === undefined || pilot.failures?.some(({ limit }) => limit === 'events') === true;
  const isDetected = timeline.some(({ time, peer }) => peer !== undefined && time >= atUs / 1_000_000);
  if (!isCutShort || isDetected || !isSilent || nodes.length === 1) return timeline;
  return DETECTION_SHARES.map((share, nth) => ({
    time: (atUs + share * netTicktimeUs) / 1_000_000,
    event: 'nodedown',
    node: nodes[nth]!.name,
  }));
}

/** True if the fault cannot end while nodes detect it, because another step comes later and needs it. */
export function isDetectionUntried(scenario: Scenario): boolean {
  const fault = findMainFault(scenario);
  if (fault === null || !fault.isSilent || scenario.nodes.length === 1) return false;
  return (
    fault.lastsUs > scenario.netTicktimeUs && resizeFault(scenario, fault, scenario.netTicktimeUs) === null
  );
}

/** The run stops where its fault would end. Only its timeline is read. */
function buildPilot(long: Scenario, endUs: number): Scenario {
  const limits = {
    ...long.limits,
    events: Math.min(long.limits.events, PILOT_EVENTS_MAX),
    virtualTimeUs: Math.min(long.limits.virtualTimeUs, endUs),
  };
  return { ...thinTraffic(long), limits, stopsAt: 'scorecard' };
}

/** In an order in which a small budget still gets some of each kind. */
function listEnds(
  scenario: Scenario,
  fault: FaultWithLength,
  gaps: readonly ReactionGap[],
  firstSeed: number,
  budget: VariationBudget,
): readonly AimedEnd[] {
  const aimed: AimedEnd[] = [];
  for (const end of aimEnds(gaps, budget.endsPerSeed)) if (aimed.push(end) === budget.aimed) break;
  const writtenS = fault.lastsUs / 1_000_000;
  // Outside the reactions, a length only changes how much piles up, so one run on each side is enough.
  const quietS = gaps.reduce((least, { fromS }) => Math.min(least, fromS), writtenS) || writtenS;
  const written = listWrittenSeeds(firstSeed, budget.asWritten).map((seed) => ({ seed, lengthS: writtenS }));
  const taken = [...aimed, ...written].map(({ seed }) => seed);
  const outerS = [chooseLongerUs(scenario, fault) / 1_000_000, quietS / 2];
  const [longer, shorter] = listFreeSeeds(firstSeed, outerS.length, taken).map((seed, nth) => ({
    seed,
    lengthS: roundLength(outerS[nth]!),
  }));
  const first = [
    aimed.shift(),
    written.shift() ?? aimed.shift(),
    budget.hasLonger === false ? undefined : longer,
  ];
  const ends = [...first, ...written.flatMap((end) => [aimed.shift(), end]), shorter, ...aimed];
  return ends.filter((end) => end !== undefined);
}

/** Every third seed. They are set aside first, since those that aiming leaves over are the more harmless ones. */
function listWrittenSeeds(firstSeed: number, length: number): readonly number[] {
  return Array.from({ length }, (_, nth) => firstSeed + 1 + 3 * nth);
}

function listFreeSeeds(firstSeed: number, count: number, taken: readonly number[]): readonly number[] {
  const seeds = Array.from({ length: count + taken.length }, (_, nth) => firstSeed + nth);
  return seeds.filter((seed) => !taken.includes(seed)).slice(0, count);
}

function chooseLongerUs({ netTicktimeUs }: Scenario, { lastsUs, isSilent }: FaultWithLength): number {
  return isSilent ? Math.max(Math.round(1.5 * lastsUs), 2 * netTicktimeUs) : 2 * lastsUs;
}

function roundLength(seconds: number): number {
  return seconds < 10 ? Math.ceil(seconds * 10) / 10 : Math.round(seconds);
}

function toMicroseconds(seconds: number): number {
  return Math.round(seconds * 1_000_000);
}

/** In messages. */
export function estimateCost(scenario: Scenario): number {
  const { nodes, topology, workloads } = scenario;
  const backlog = topology.queues.reduce((sum, queue) => sum + (queue.backlog?.messages ?? 0), 0);
  return (
    countPlannedMessages(scenario) +
    backlog +
    ENTRY_MESSAGES * (topology.queues.length + workloads.length) +
    (NODE_SECOND_MESSAGES * nodes.length * computePlannedEndUs(scenario)) / 1_000_000
  );
}
