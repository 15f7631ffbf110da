/**
 * How much a change gains, which the scorecard's order does not say. A point is about one doubling of an outage. Points
 * only weigh a change against its price: no answer shows them.
 */
import { log } from '../../../model/kernel/arithmetic.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import {
  type BadEnding,
  compareScorecards,
  findDecisiveColumn,
  measureScorecard,
  type Scorecard,
  type ScorecardColumn,
} from '../../analysis/verdict/index.ts';
import { measureKeyMetrics } from '../../analysis/words/key-metrics.ts';
import { listShortages } from '../trials/affected.ts';
import { countEvaded, countJobs, measureConfirmWait, measureLatency } from '../measures/run-metrics.ts';

/**
 * Points for each doubling. Each of the first five includes the messages of those above it, so setting a message aside
 * is only part of a cure.
 */
const WEIGHTS = {
  lost: 8,
  gone: 8,
  stuck: 8,
  failed: 4,
  undone: 1.5,
  /** Messages that nothing saves must not hide these. */
  unconfirmed: 0.5,
  /** Only the side that won a split-brain saved these. */
  atStake: 4,
  down: 16,
  split: 12,
  shortages: 4,
  expectations: 4,
  abandoned: 2,
  outage: 1,
  confirmWait: 0.5,
  latency: 1,
  duplicates: 1,
} as const;

type PenaltyMeasure = keyof typeof WEIGHTS;
const MEASURES = Object.keys(WEIGHTS) as PenaltyMeasure[];

/** In doublings. */
export type Penalty = Readonly<Record<PenaltyMeasure, number>> & { readonly scorecard: Scorecard };

/** No gain in a lesser column makes up for these. How the cluster ends is a race, which one run cannot judge. */
const DECISIVE: readonly ScorecardColumn[] = ['lost', 'dropped', 'stuck', 'not_recovered', 'unconfirmed'];

const SCALE = {
  /** The step from no failed message to one, or from a long outage to an endless one, in doublings. */
  firstStep: 3,
  /** Any reconnect costs about so many seconds, refusals or duplicates. */
  free: 2,
  /** So many more of them are the first doubling. */
  unit: 10,
  /** Both amounts are meant for runs of at least so many messages. */
  messages: 50,
  /** Runs that differ only in timing differ by up to so many doublings. */
  noise: 0.2,
};

/** `asWritten` is the same case without any change. A run gains nothing by doing less work than that. */
export function measurePenalty(result: RunResult, asWritten: RunResult): Penalty {
  const [own, reference] = [measureAmounts(result, asWritten), measureAmounts(asWritten, asWritten)];
  const evaded = countEvaded(result, asWritten);
  // In a short run, each message counts for more.
  const magnifier = Math.max(1, SCALE.messages / (asWritten.work.total || 1));
  // Without a fault, even one duplicate is a mistake.
  const repeatsByItself =
    asWritten.headline.kind === 'duplicated' && !asWritten.answer.chain?.links.some(({ fault }) => fault);
  const count = (key: keyof typeof own): number =>
    Math.max(own[key], Math.min(reference[key], own[key] + evaded));
  const rateFailed = (key: keyof typeof own): number =>
    count(key) === 0 ? 0 : SCALE.firstStep + log2(count(key));
  const charge = (key: keyof typeof own): number =>
    evaded > 0 ? Math.max(own[key], reference[key]) : own[key];
  return {
    lost: rateFailed('lost'),
    gone: rateFailed('gone'),
    stuck: rateFailed('stuck'),
    failed: rateFailed('failed'),
    undone: countDoublings(magnifier * count('undone')),
    unconfirmed: rateFailed('unconfirmed'),
    atStake: rateFailed('atStake'),
    scorecard: measureScorecard(result),
    down: own.down,
    split: own.split,
    abandoned: log2(1 + own.abandoned),
    shortages: charge('shortages'),
    expectations: charge('expectations'),
    outage: countDoublings(charge('outage')) + SCALE.firstStep * charge('endless'),
    confirmWait: countDoublings(charge('confirmWait')),
    latency: countDoublings(charge('latency')),
    duplicates: repeatsByItself ? rateFailed('duplicates') : countDoublings(magnifier * count('duplicates')),
  };
}

function measureAmounts(result: RunResult, asWritten: RunResult) {
  const {
    lost,
    dropped,
    stuck,
    unconfirmed,
    refused,
    duplicates,
    outage,
    ends,
    not_recovered: unrecovered,
    atStake = 0,
  } = measureScorecard(result);
  const { work, failures, resources = {} } = result;
  const [unconsumed, unattended] = [countJobs(result, 'no_consumer'), countJobs(result, 'unattended')];
  // Neither messages whose consumer the scenario stops nor parked poison messages are anything to fix.
  const stranded = lost + dropped + Math.max(0, stuck - unattended);
  const { messages } = measureKeyMetrics(result);
  // Back pressure and outages leave a message with its publisher.
  const unsent = messages['never sent'] + messages.blocked + messages.nacked;
  const diverted = work.groups.reduce(
    (sum, { reason, queue, jobs }) =>
      sum + (reason === 'no_consumer' && !(queue in asWritten.queues) ? jobs : 0),
    0,
  );
  const failed = stranded + unconfirmed + refused - unsent + work.parked_healthy - unconsumed + diverted;
  const has = (...endings: readonly BadEnding[]): number => Number(ends.some((end) => endings.includes(end)));
  // The length of an endless outage only says when the run stopped.
  const outageS = outage.end === 'never' ? asWritten.duration : outage.seconds;
  const crashes = Object.values(resources).some((node) => node.oom_kills > 0 || node.disk_full === 'reached');
  return {
    lost,
    atStake,
    gone: lost + dropped,
    stuck: stranded,
    failed,
    undone: failed + unsent,
    unconfirmed,
    down: has('cluster_down', 'queue_down'),
    split: has('partitioned', 'node_down'),
    abandoned: Math.max(unrecovered, Number(outage.end === 'never')),
    shortages: listShortages(result).length + Number(crashes),
    // A scenario that demonstrates a loss expects it, so a failure that a change brings does not count.
    expectations: failures.filter(({ expected }) =>
      asWritten.failures.some((own) => own.expected === expected),
    ).length,
    outage: outageS,
    endless: Number(outage.end === 'never'),
    // Without confirms, a publisher waits as long, but does not notice.
    confirmWait: asWritten.worst_clients.without_confirm ? measureConfirmWait(result) : 0,
    // A message that a change saves has waited out the outage, which does not count against the change.
    latency: Math.max(outageS, measureLatency(result)),
    duplicates,
  };
}

function log2(value: number): number {
  return log(value) / Math.LN2;
}

function countDoublings(amount: number): number {
  return log2(1 + Math.max(0, amount - SCALE.free) / SCALE.unit);
}

export function sumPoints(penalty: Penalty): number {
  return MEASURES.reduce((sum, key) => sum + WEIGHTS[key] * penalty[key], 0);
}

/** The points that `after` saves beyond noise. It is 0 if the scorecard, or the sum of all points, says otherwise. */
export function measureGain(before: Penalty, after: Penalty): number {
  const gain = MEASURES.filter((key) => Math.abs(before[key] - after[key]) > SCALE.noise).reduce(
    (sum, key) => sum + WEIGHTS[key] * (before[key] - after[key]),
    0,
  );
  const decisive = findDecisiveColumn(compareScorecards([before.scorecard], [after.scorecard]));
  if (decisive !== null && DECISIVE.includes(decisive.column) && decisive.isBetter !== gain > 0) return 0;
  return gain * (sumPoints(before) - sumPoints(after)) > 0 ? gain : 0;
}

/** The part of the gain that comes from messages which get through. */
export function measureSaving(before: Penalty, after: Penalty): number {
  const { lost, gone, stuck, failed, undone, scorecard } = after;
  return measureGain(before, { ...before, lost, gone, stuck, failed, undone, scorecard });
}

/** True if messages fail in a worse way than before. */
export function failsWorse(before: Penalty, after: Penalty): boolean {
  return (['lost', 'gone', 'stuck'] as const).some((key) => after[key] > 0 && before[key] === 0);
}

/** True if more messages are lost or dropped than timing explains. */
export function destroysMore(before: Penalty, after: Penalty): boolean {
  return after.gone > before.gone + SCALE.noise;
}

/** True if messages are much later than the outage explains. */
export function isBehind({ latency, outage }: Penalty): boolean {
  return latency > outage + 1 / 2;
}

/** What to expect of a run whose fault or traffic lasts `factor` times as long. */
export function scalePenalty(penalty: Penalty, factor: number): Penalty {
  const scaled = MEASURES.map((key) => [key, penalty[key] && penalty[key] + log2(factor)] as const);
  return { ...penalty, ...Object.fromEntries(scaled) };
}

/** True if a change saves more than a fifth of the points. */
export function gainsClearly(asWritten: RunResult, changed: RunResult): boolean {
  const before = measurePenalty(asWritten, asWritten);
  return measureGain(before, measurePenalty(changed, asWritten)) > 0.2 * sumPoints(before);
}
