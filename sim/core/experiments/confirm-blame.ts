/**
 * Confirms which faults an impact needed, by running the scenario again without each one on its chain.
 *
 * A chain shows what led to an impact, but not whether the impact would have come anyway. Leaving out any step shifts
 * later random choices, which can pass for a cause. For that reason, and because two faults may each suffice, a fault
 * is only cleared if it makes no difference beside fewer faults, or with other seeds, either. A fault is only added if
 * the chain has none left, and if it makes the difference with other seeds too.
 */
import {
  assignBlame,
  type BlameClaim,
  countMessages,
  listClaims,
  type ImpactMeasure,
  type RerunFinding,
  type RerunResult,
} from '../analysis/why/chain/blame.ts';
import { findImpactLink } from '../analysis/why/chain/shorten.ts';
import { fixEnd } from '../engine/run/schedule.ts';
import type { Scenario } from '../scenario/model.ts';
import type { ScenarioRun } from './engine-types.ts';
import type { Rounds } from './rounds.ts';
import { isStaging } from '../scenario/chaos/clients.ts';

/** "Why" waits for the reruns, so together they may execute only this many events: a few seconds of work. */
const EVENTS_MAX = 6_000_000;
const RERUNS_MAX = 40;
const OTHER_SEEDS = 2;
/** The share of an impact that must go with a fault. Around one half, chance would decide. */
const CLEAR_SHARE = 0.6;
/** The share of an impact that may remain without a fault and those that masked it. */
const UNMASKED_SHARE_MAX = 0.25;

/** A run with the steps of these lines left out. */
interface Variant {
  readonly without: readonly number[];
  readonly seed: number;
}

/** Two runs that differ in one fault. */
type VariantPair = readonly [withFault: Variant, withoutFault: Variant];

/** Returns the run with the faults that its impacts needed. A run that is too long for reruns is returned as it is. */
export function* confirmBlame(scenario: Scenario, run: ScenarioRun): Rounds<ScenarioRun> {
  const { result, faults = [] } = run;
  const claims = listClaims(result, scenario.workloads);
  const lines = [...new Set(faults.map(({ fault }) => fault!.line))];
  if (claims.length === 0 || result.verdict === 'unknown' || lines.length === 0) return run;
  const reruns = new Reruns(scenario, run);
  const { seed } = result;
  const removal = (line: number, others: readonly number[] = []): VariantPair => [
    { without: others, seed },
    { without: [...others, line], seed },
  ];
  const removeAll = (without: readonly number[], withSeed = seed): VariantPair => [
    { without: [], seed: withSeed },
    { without, seed: withSeed },
  ];
  const blamed = lines.filter((line) => claims.some((claim) => claim.lines.includes(line)));
  if (!(yield* reruns.make(blamed.map((line) => removal(line))))) return run;
  // A rerun that hit a limit neither clears a fault nor confirms one.
  if (blamed.some((line) => reruns.getResult({ without: [line], seed }) === null)) return run;

  const otherSeeds = Array.from({ length: OTHER_SEEDS }, (_, nth) => seed + 1 + nth);
  /** One seed may differ by chance, so each of them has to. */
  function* mattersWithOtherSeeds(without: readonly number[], claim: BlameClaim): Rounds<boolean | null> {
    for (const other of otherSeeds) {
      const trial = removeAll(without, other);
      if (!(yield* reruns.make([trial]))) return null;
      if (!reruns.matters(trial, claim)) return false;
    }
    return true;
  }
  /**
   * A stall that had begun before a fault, and that an earlier fault makes last as long without it and all later ones,
   * is not due to that fault, even if it would also have caused one.
   */
  function* isPreempted(line: number, claim: BlameClaim): Rounds<boolean> {
    const { entry, measure } = claim;
    const { time } = faults.find(({ fault }) => fault!.line === line)!;
    if (entry === null || 'outcome' in entry || entry.from >= time) return false;
    for (let nth = lines.indexOf(line) - 1; nth >= 0; nth -= 1) {
      const trial = removal(lines[nth]!, lines.slice(nth + 1));
      if (!(yield* reruns.make([trial]))) return false;
      const withFault = reruns.getResult(trial[0]);
      if (withFault === null || measure(withFault) < measure(result)) return false;
      if (reruns.matters(trial, claim)) return true;
    }
    return false;
  }
  /** Null if the budget ends first. */
  function* isNeeded(line: number, claim: BlameClaim): Rounds<boolean | null> {
    if (reruns.matters(removal(line), claim)) return true;
    if (yield* isPreempted(line, claim)) return false;
    const others = lines.filter((other) => other !== line);
    const trials = [others, others.filter((other) => other > line), ...others.map((other) => [other])]
      .filter(({ length }) => length > 0)
      .map((without) => removal(line, without));
    const isMasked = yield* reruns.unmask(trials, claim);
    return isMasked === false ? yield* mattersWithOtherSeeds([line], claim) : isMasked;
  }
  /** For an impact that goes away without all faults, although it needs none that its records lead to. */
  function* findNeededSteps(claim: BlameClaim): Rounds<RerunFinding> {
    const open = lines.filter((line) => !claim.lines.includes(line));
    const unknown = { cause: 'unknown', lines } as const;
    if (!(yield* reruns.make(open.map((line) => removal(line))))) return unknown;
    if (open.some((line) => reruns.getResult({ without: [line], seed }) === null)) return unknown;
    const suspects = open.filter((line) => reruns.matters(removal(line), claim));
    // Reruns leave out whole lines, so they cannot tell the steps of one line apart.
    const steps = scenario.chaos.filter(({ action }) => !isStaging(action));
    if (suspects.some((line) => steps.filter((row) => row.line === line).length > 1)) return unknown;
    const found: number[] = [];
    for (const line of suspects) {
      const verdict = yield* mattersWithOtherSeeds([line], claim);
      if (verdict === null) return unknown;
      if (verdict) found.push(line);
    }
    // A recorded step may have decided how the messages ended, which another one had doomed.
    const decisive = blamed.filter(
      (line) => claim.lines.includes(line) && reruns.changesOutcome(removal(line), claim),
    );
    if (found.length > 0) return { cause: 'step', lines: [...found, ...decisive] };
    const needsSeveral = suspects.length === 0 && (yield* mattersWithOtherSeeds(lines, claim)) === true;
    return needsSeveral ? { cause: 'several_steps', lines } : unknown;
  }
  const needed = new Map<BlameClaim, number[]>(claims.map((claim) => [claim, []]));
  let isConfirmed = true;
  for (const [claim, found] of needed)
    for (const line of blamed.filter((each) => claim.lines.includes(each))) {
      const verdict = yield* isNeeded(line, claim);
      if (verdict !== false) found.push(line);
      if (verdict === null) isConfirmed = false;
    }
  const [ofHeadline] = [...needed].find(([claim, found]) => claim.isOfHeadline && found.length === 0) ?? [];
  const withoutFaults = removeAll(lines);
  const isJudged =
    ofHeadline !== undefined &&
    (yield* reruns.make([withoutFaults])) &&
    reruns.getResult(withoutFaults[1]) !== null;
  const needsFault = isJudged ? reruns.matters(withoutFaults, ofHeadline) : undefined;
  let finding: RerunFinding | undefined;
  if (needsFault === true) finding = yield* findNeededSteps(ofHeadline!);
  else if (isJudged && reruns.recurs(withoutFaults[1], ofHeadline)) finding = { cause: 'setup', lines };
  if (finding?.cause === 'step') needed.set(ofHeadline!, [...finding.lines]);

  const confirmed = assignBlame(result, faults, needed, {
    confirmed: isConfirmed,
    needsFault,
    finding,
    findChainWithout: (line) => reruns.getResult({ without: [line], seed })?.answer.chain,
  });
  const { report } = run;
  return {
    ...run,
    result: confirmed,
    report: report && ((...given) => ({ ...report(...given), result: confirmed })),
  };
}

class Reruns {
  /** Null for a run that could not be made, or that hit a limit. */
  private readonly results = new Map<string, RerunResult | null>();
  private runsLeft: number;

  constructor(
    private readonly scenario: Scenario,
    private readonly original: ScenarioRun,
  ) {
    this.results.set(formatVariant({ without: [], seed: original.result.seed }), toRerunResult(original));
    this.runsLeft = Math.min(RERUNS_MAX, Math.floor(EVENTS_MAX / Math.max(1, original.events)));
  }

  getResult(variant: Variant): RerunResult | null {
    return this.results.get(formatVariant(variant)) ?? null;
  }

  /** Makes the runs of these trials that are still missing. Returns false, and makes none, if they are too many. */
  *make(trials: readonly VariantPair[]): Rounds<boolean> {
    const variants = new Map(trials.flat().map((variant) => [formatVariant(variant), variant]));
    const missing = [...variants].filter(([key]) => !this.results.has(key));
    if (missing.length > this.runsLeft) return false;
    this.runsLeft -= missing.length;
    if (missing.length > 0)
      yield {
        scenarios: missing.map(([, variant]) => this.vary(variant)),
        onRun: (nth, run) =>
          void this.results.set(
            missing[nth]![0],
            run === null || run.result.verdict === 'unknown' ? null : toRerunResult(run),
          ),
      };
    return true;
  }

  /**
   * True if the fault causes the impact in any of these trials, which lack other faults; null if the budget ends first.
   * Halving it is not enough here: among many subsets, one does that by chance, while its real cause is still at work.
   */
  *unmask(trials: readonly VariantPair[], claim: BlameClaim): Rounds<boolean | null> {
    const restMax = claim.measure(this.original.result) * UNMASKED_SHARE_MAX;
    for (const trial of trials) {
      if (!(yield* this.make([trial]))) return null;
      const withoutFault = this.getResult(trial[1]);
      if (withoutFault && this.matters(trial, claim, 0.5) && claim.measure(withoutFault) <= restMax)
        return true;
    }
    return false;
  }

  /** True if the fault accounts for the impact. Messages that are lost anyway, in another manner, do not count. */
  matters(trial: VariantPair, { entry, measure, measureAlike }: BlameClaim, share = CLEAR_SHARE): boolean {
    const size = share * measure(this.original.result);
    const isOfMessages = entry !== null && 'outcome' in entry;
    return this.reduces(trial, measure, size) && (!isOfMessages || this.reduces(trial, measureAlike, size));
  }

  /** True if the messages have another outcome without the fault, such as stuck instead of lost. */
  changesOutcome(trial: VariantPair, { entry, measure }: BlameClaim): boolean {
    if (entry === null || !('outcome' in entry)) return false;
    const measureOutcome: ImpactMeasure = (result) =>
      countMessages(result, entry, ({ outcome }) => outcome === entry.outcome);
    const size = CLEAR_SHARE * measure(this.original.result);
    return this.reduces(trial, measure, size) && this.reduces(trial, measureOutcome, size);
  }

  /** True if the variant has most of the impact, and for the same reason. Leaving out steps can cause a new one. */
  recurs(variant: Variant, { measure }: BlameClaim): boolean {
    const [rerun, { result }] = [this.getResult(variant), this.original];
    const findKind = ({ answer }: RerunResult): string | undefined =>
      findImpactLink(answer.chain?.links ?? [])?.kind;
    const size = measure(result);
    return (
      rerun !== null &&
      size > 0 &&
      measure(rerun) >= CLEAR_SHARE * size &&
      findKind(rerun) === findKind(result)
    );
  }

  /** True if leaving out the fault reduces the measure by at least `size`. */
  private reduces(trial: VariantPair, measure: ImpactMeasure, size: number): boolean {
    const [withFault, withoutFault] = trial.map((variant) => this.getResult(variant));
    if (!withFault || !withoutFault) return false;
    return size > 0 && measure(withFault) - measure(withoutFault) >= size;
  }

  /** The scenario without some steps. It ends when the original run did, so that their impacts can be compared. */
  private vary({ without, seed }: Variant): Scenario {
    const chaos = this.scenario.chaos.filter(
      ({ line, action }) => isStaging(action) || !without.includes(line),
    );
    const varied = { ...this.scenario, chaos, seed, expect: null };
    return fixEnd(varied, Math.round(this.original.result.duration * 1_000_000));
  }
}

function toRerunResult({ result, deliveryWaits }: ScenarioRun): RerunResult {
  return { ...result, deliveryWaits };
}

function formatVariant({ without, seed }: Variant): string {
  return `${seed} ${without.toSorted((a, b) => a - b).join()}`;
}
