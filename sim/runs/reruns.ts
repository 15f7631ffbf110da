/** Runs of a scenario without some of its steps. Each is made once, within a budget. */
import type { AnalysedResult } from '../analysis/result/result.ts';
import { type BlameClaim, countMessages, type ProblemMeasure } from '../analysis/causes/chain/blame.ts';
import { findProblemLink } from '../analysis/causes/chain/shorten.ts';
import { fixEnd } from '../engine/run/schedule.ts';
import { isStaging } from '../scenario/chaos/clients.ts';
import type { Scenario, Workload } from '../scenario/model.ts';
import { isSubscriber } from '../scenario/workload-roles.ts';
import type { AnalysedRounds } from './analysed-rounds.ts';
import type { AnalysedRun } from '../engine/scenario-run.ts';
import { isRandom } from '../scenario/queries/randomness.ts';

/** "Why" waits for the reruns, so together they may execute only this many events: a few seconds of work. */
const EVENTS_MAX = 6_000_000;
const RERUNS_MAX = 40;
/** Up to this size, fast-forward saves little of a run. */
const EXACT_EVENTS_MAX = 250_000;
const OTHER_SEEDS = 2;
/** The share of a problem that must go with a fault. Around one half, chance would decide. */
export const CLEAR_SHARE = 0.6;
/** The share of a problem that may remain without a fault and those that masked it. */
const UNMASKED_SHARE_MAX = 0.25;

/** A run with the steps of these lines left out. */
interface Variant {
  readonly without: readonly number[];
  readonly seed: number;
  /** True if the consumers that acknowledge automatically or early do so after their work instead. */
  readonly hasManualAcks?: boolean;
}

/** Two runs that differ in one fault. */
export type VariantPair = readonly [withFault: Variant, withoutFault: Variant];

export class Reruns {
  readonly otherSeeds: readonly number[];
  /** True once the budget has refused a run. */
  isExhausted = false;
  /** Null for a run that could not be made, or that hit a limit. */
  private readonly results = new Map<string, AnalysedResult | null>();
  private runsLeft: number;

  constructor(
    private readonly scenario: Scenario,
    private readonly original: AnalysedRun,
  ) {
    this.results.set(formatVariant({ without: [], seed: original.result.seed }), original.result);
    this.otherSeeds = Array.from({ length: OTHER_SEEDS }, (_, nth) => original.result.seed + 1 + nth);
    this.runsLeft = countAffordableReruns(original);
  }

  /** True if nothing is left to chance without the steps of these lines. */
  isSteadyWithout(lines: readonly number[]): boolean {
    return !isRandom(this.scenario) && this.scenario.chaos.every(({ line }) => lines.includes(line));
  }

  getResult(variant: Variant): AnalysedResult | null {
    return this.results.get(formatVariant(variant)) ?? null;
  }

  /** Null if the run cannot be made, or hits a limit. */
  *run(variant: Variant): AnalysedRounds<AnalysedResult | null> {
    yield* this.make([[variant]]);
    return this.getResult(variant);
  }

  /** Makes the runs of these trials that are still missing. Returns false, and makes none, if they are too many. */
  *make(trials: readonly (readonly Variant[])[]): AnalysedRounds<boolean> {
    const variants = new Map(trials.flat().map((variant) => [formatVariant(variant), variant]));
    const missing = [...variants].filter(([key]) => !this.results.has(key));
    if (missing.length > this.runsLeft) {
      this.isExhausted = true;
      return false;
    }
    this.runsLeft -= missing.length;
    if (missing.length > 0)
      yield {
        scenarios: missing.map(([, variant]) => this.vary(variant)),
        onRun: (nth, run) =>
          void this.results.set(
            missing[nth]![0],
            run === null || run.result.verdict === 'unknown' ? null : run.result,
          ),
      };
    return true;
  }

  /**
   * True if the fault causes the problem in any of these trials, which lack other faults; null if the budget ends
   * first. Halving it is not enough here: among many subsets, one does that by chance, while its real cause is still at
   * work.
   */
  *unmask(trials: readonly VariantPair[], claim: BlameClaim): AnalysedRounds<boolean | null> {
    const restMax = claim.measure(this.original.result) * UNMASKED_SHARE_MAX;
    for (const trial of trials) {
      if (!(yield* this.make([trial]))) return null;
      const withoutFault = this.getResult(trial[1]);
      if (withoutFault && this.matters(trial, claim, 0.5) && claim.measure(withoutFault) <= restMax)
        return true;
    }
    return false;
  }

  /** True if the fault accounts for the problem. Messages that are lost anyway, in another manner, do not count. */
  matters(trial: VariantPair, { entry, measure, measureAlike }: BlameClaim, share = CLEAR_SHARE): boolean {
    const size = share * measure(this.original.result);
    const isOfMessages = entry !== null && 'outcome' in entry;
    return this.reduces(trial, measure, size) && (!isOfMessages || this.reduces(trial, measureAlike, size));
  }

  /** True if the messages have another outcome without the fault, such as stuck instead of lost. */
  changesOutcome(trial: VariantPair, { entry, measure }: BlameClaim): boolean {
    if (entry === null || !('outcome' in entry)) return false;
    const measureOutcome: ProblemMeasure = (result) =>
      countMessages(result, entry, ({ outcome }) => outcome === entry.outcome);
    const size = CLEAR_SHARE * measure(this.original.result);
    return this.reduces(trial, measure, size) && this.reduces(trial, measureOutcome, size);
  }

  /** True if the variant has most of the problem, and for the same reason. Leaving out steps can cause a new one. */
  recurs(variant: Variant, { measure }: BlameClaim): boolean {
    const [rerun, { result }] = [this.getResult(variant), this.original];
    const findKind = ({ diagnosis }: AnalysedResult): string | undefined =>
      findProblemLink(diagnosis.chain?.links ?? [])?.kind;
    const size = measure(result);
    return (
      rerun !== null &&
      size > 0 &&
      measure(rerun) >= CLEAR_SHARE * size &&
      findKind(rerun) === findKind(result)
    );
  }

  /** True if leaving out the fault reduces the measure by at least `size`. */
  private reduces(trial: VariantPair, measure: ProblemMeasure, size: number): boolean {
    const [withFault, withoutFault] = trial.map((variant) => this.getResult(variant));
    if (!withFault || !withoutFault) return false;
    return size > 0 && measure(withFault) - measure(withoutFault) >= size;
  }

  /** The scenario without some steps. It ends when the original run did, so that their problems can be compared. */
  private vary({ without, seed, hasManualAcks }: Variant): Scenario {
    const chaos = this.scenario.chaos.filter(
      ({ line, action }) => isStaging(action) || !without.includes(line),
    );
    // Most of a large run is steady traffic, which can be computed in bulk. Faults are still simulated.
    const isLarge = this.original.events > EXACT_EVENTS_MAX;
    const varied: Scenario = {
      ...this.scenario,
      ...(hasManualAcks && { workloads: this.scenario.workloads.map(acknowledgeManually) }),
      chaos,
      seed,
      expect: null,
      stopsAt: 'causes',
      ...(isLarge && { fastForward: true }),
    };
    return fixEnd(varied, Math.round(this.original.result.duration * 1_000_000));
  }
}

function acknowledgeManually(workload: Workload): Workload {
  const isEarly = isSubscriber(workload) && (workload.ack === 'auto' || workload.acksEarly === true);
  return isEarly ? { ...workload, ack: 'manual', acksEarly: undefined } : workload;
}

function countAffordableReruns({ events }: AnalysedRun): number {
  return Math.min(RERUNS_MAX, Math.floor(EVENTS_MAX / Math.max(1, events)));
}

function formatVariant({ without, seed, hasManualAcks = false }: Variant): string {
  return `${seed} ${hasManualAcks} ${[...new Set(without)].toSorted((a, b) => a - b).join()}`;
}
