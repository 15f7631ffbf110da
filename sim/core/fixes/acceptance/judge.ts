/** Judges a setup, not a run: on the user's own run, and on other seeds and lengths of its fault. */
import type { BeforeAndAfter } from '../../analysis/result/claim.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { disablesStep, isQuotable } from '../../analysis/result/skipped-steps.ts';
import { measureScorecard, type ScorecardColumn } from '../../analysis/verdict/index.ts';
import { aimVariations, RUN_BUDGET } from '../../experiments/aim-variations.ts';
import { describeOwnRun, type FaultVariation } from '../../experiments/fault-lengths.ts';
import { getOrInsert } from '../../../model/kernel/get-or-insert.ts';
import { acceptFix, type FixAcceptance, overlookRaceNoise } from './acceptance.ts';
import { findOtherMetric, type OtherMetric } from '../measures/beyond-scorecard.ts';
import { type Edits, listChanges } from '../edits/edit.ts';
import { isWorthSearching } from '../measures/needs-fix.ts';
import { measureGain, measurePenalty, type Penalty, sumPoints } from './penalty.ts';
import {
  CASE_SEED,
  fitsCase,
  joinSteps,
  type Steps,
  type Trial,
  type TrialCase,
  type Trials,
} from '../trials/trials.ts';
import { alignWithPublish, findBlamedLine, listVariations, moveToOtherNodes } from '../trials/variations.ts';
import { relabelsLoss } from '../measures/moved-messages.ts';
import { findStepGain } from './step-gain.ts';
import { waitsForSavedMessages } from './saved-waits.ts';

const CASES = {
  variationsMax: RUN_BUDGET.aimed + RUN_BUDGET.asWritten + 2,
  /** What one run of every variation may take. */
  budgetShare: 0.15,
  /** Every change is judged on the first ones. Others join if they show something worse. */
  judged: 4,
  /** Beside a run that loses messages: one aimed length, another seed and a longer fault. */
  besideLoss: 3,
  /** And with light traffic, for the fix alone. */
  spare: 4,
  /** So many are run at a time, until one loses messages. */
  batch: 4,
};

const FAILURES = ['lost', 'gone', 'stuck', 'failed', 'atStake', 'down', 'split', 'abandoned'] as const;

export interface JudgedRun {
  readonly each: TrialCase;
  readonly trial: Trial;
  readonly penalty: Penalty;
  readonly points: number;
}

export interface AssessedFix extends FixAcceptance {
  /** The variations that could be run with the change, the user's own first. */
  readonly pairs: readonly (BeforeAndAfter<Trial> & { readonly each: TrialCase })[];
  /** That of the user's own run. */
  readonly otherMetric: OtherMetric;
}

/** How a change is offered. */
interface FixOffer {
  /** The edits that it adds to; none if absent. */
  readonly base?: Edits;
  /** The runs that it is judged on, the one that the answer is about first; all variations if absent. */
  readonly cases?: readonly TrialCase[];
  readonly impact?: ScorecardColumn | undefined;
}

/** The fault on a node that it spares, with the user's traffic and with light traffic. */
interface OtherNodeCase extends Readonly<Record<'real' | 'light', TrialCase>> {
  readonly fault: string;
}

export class Judge {
  /** The runs as written, the user's own first. */
  readonly variations = new Map<TrialCase, { readonly variation: FaultVariation; readonly trial: Trial }>();
  /** The number of further variations whose runs did not end, or missed their fault. */
  undecided = 0;
  /** What changes are judged on. */
  readonly cases: TrialCase[];
  /** The case with the longest fault, or else the longest traffic. */
  longest: TrialCase;
  /**
   * The best partition handling strategy, if the fault needs one. A partition that it leaves is a lost race, which any
   * change reshuffles and no setting ends.
   */
  bestStrategy: string | null = null;
  /**
   * The variations that are only run with real traffic if thin traffic shows something new, each with its thin form.
   */
  readonly spare = new Map<FaultVariation, TrialCase>();
  private readonly otherNodes = new Map<string, OtherNodeCase>();
  /** False for a caller that varies the fault itself. */
  private mayVary = false;

  constructor(readonly trials: Trials) {
    const { own, scenario, baseline } = trials;
    this.variations.set(own, { variation: describeOwnRun(scenario, own.seed), trial: baseline });
    this.cases = [own];
    this.longest = own;
  }

  /** Runs the variations as written, and chooses the cases. */
  *prepare(most = Infinity): Steps<void> {
    const { trials, cases } = this;
    const { own, baseline, shortcut } = trials;
    const affordable = shortcut === null ? trials.countRunsLeft(CASES.budgetShare) : 0;
    // Variations look for something worse than the user's run, and nothing is worse than a loss.
    const wanted = this.hasLoss ? CASES.besideLoss + CASES.spare : CASES.variationsMax;
    const aimed = yield* this.aim(Math.min(most, affordable, wanted));
    const real = this.hasLoss ? aimed.slice(0, CASES.besideLoss) : aimed;
    for (const variation of aimed.slice(real.length)) this.spare.set(variation, trials.lighten(variation));
    const freeSeed = Math.max(CASE_SEED, ...aimed.map(({ seed }) => seed)) + 1;
    const aligned = alignWithPublish(trials.scenario, findBlamedLine(baseline.run), freeSeed);
    this.mayVary = most > 0;
    for (let from = 0; from < real.length && (from === 0 || !this.hasLoss); from += CASES.batch)
      yield* this.admit(real.slice(from, from + CASES.batch));
    if (aligned !== null && aimed.length > 0) yield* this.admit([aligned]);
    let longestS = describeOwnRun(trials.scenario).faultSeconds ?? 0;
    for (const variation of aimed.slice(0, CASES.judged).filter((each) => this.variations.has(each))) {
      cases.push(variation);
      if ((variation.faultSeconds ?? 0) > longestS)
        [this.longest, longestS] = [variation, variation.faultSeconds!];
    }
    yield* this.widen([]);
    if (this.longest !== own || affordable < CASES.judged || !isWorthSearching(baseline.run)) return;
    // Otherwise a limit that only just outlasts this run would pass for a fix.
    const longer = listVariations(baseline.scenario, undefined).find(({ factor }) => factor > 1);
    const each = longer && { seed: own.seed, changes: longer.changes };
    if (each === undefined || (yield* trials.test([], each)) === null) return;
    this.longest = each;
    // More traffic is another workload, so it only decides how far a limit is raised.
    if (longer?.kind === 'longer_fault') cases.push(each);
  }

  private get hasLoss(): boolean {
    return [...this.variations.values()].some(({ trial }) => measureScorecard(trial.run.result).lost > 0);
  }

  private *admit(variations: readonly FaultVariation[]): Steps<void> {
    const made = yield* joinSteps(variations.map((variation) => this.trials.test([], variation)));
    for (const [nth, trial] of made.entries()) {
      const variation = variations[nth]!;
      if (trial === null || (isQuotable(this.trials.baseline.run.result) && !isQuotable(trial.run.result)))
        this.undecided += 1;
      else if (trial.run !== this.trials.baseline.run && this.keepsSteps(trial))
        this.variations.set(variation, { variation, trial });
    }
  }

  /** False if varying the fault has taken away the effect of one of the user's steps. That is another scenario. */
  keepsSteps({ variation, run }: Trial): boolean {
    const isVaried = variation.some(({ path }) => path.startsWith('chaos.'));
    return !isVaried || !disablesStep(run.result, this.trials.baseline.run.result);
  }

  private *aim(count: number): Steps<readonly FaultVariation[]> {
    const { trials } = this;
    if (count === 0) return [];
    const aimed = Math.ceil((RUN_BUDGET.aimed * count) / CASES.variationsMax);
    const rounds = aimVariations(trials.scenario, CASE_SEED, { ...RUN_BUDGET, aimed }, (changes) =>
      trials.apply(changes),
    );
    for (;;) {
      const { done, value } = rounds.next();
      if (done === true) return value.slice(0, count);
      const pilots = yield* joinSteps(value.scenarios.map((pilot) => trials.run(pilot, '', null)));
      for (const [nth, pilot] of pilots.entries()) value.onRun(nth, pilot);
    }
  }

  /** Runs every variation, and adds the worst one with a kind of failure that the cases lack. False without any. */
  *widen(edits: Edits): Steps<boolean> {
    const known = (yield* this.rank(edits, this.cases.slice(1))).map(({ penalty }) => penalty);
    if (edits.length > 0) yield* this.screenSpare(edits, known);
    const others = [...this.variations.keys()].filter((each) => !this.cases.includes(each));
    const news = (yield* this.rank(edits, others)).find(({ penalty }) =>
      FAILURES.some((key) => isNew(key, penalty, known)),
    );
    const added = news?.each ?? (edits.length === 0 ? undefined : yield* this.screenOtherNodes(edits));
    if (added !== undefined) this.cases.push(added);
    return added !== undefined;
  }

  listOtherNodes(edits: Edits): readonly OtherNodeCase[] {
    const { trials } = this;
    const fixed = this.mayVary ? trials.apply(listChanges(edits)) : null;
    const moved = fixed === null ? [] : moveToOtherNodes(fixed, findBlamedLine(trials.baseline.run));
    return moved.map(({ fault, changes }) =>
      getOrInsert(this.otherNodes, JSON.stringify(changes), () => {
        const real = { seed: CASE_SEED, changes };
        // The shortcut of a long run is cheaper than all of it with light traffic.
        return { fault, real, light: trials.shortcut === null ? trials.lighten(real) : real };
      }),
    );
  }

  /** The next fault may hit another node. Returns the first on which the change leaves a new kind of failure. */
  private *screenOtherNodes(edits: Edits): Steps<TrialCase | undefined> {
    const known = (yield* this.rank(edits)).map(({ penalty }) => penalty);
    for (const { real, light } of this.listOtherNodes(edits)) {
      const trial = this.cases.includes(real) ? null : yield* this.trials.test(edits, light);
      const penalty = trial && this.penalise(trial, trial);
      // A lost race does not depend on the node.
      const isNews =
        penalty !== null && FAILURES.some((key) => key !== 'split' && isNew(key, penalty, known));
      if (isNews && (yield* this.measure(edits, real)) !== null) return real;
    }
    return undefined;
  }

  /** The main impact of a run, as its headline states it. A lost race is none, since any change reshuffles it. */
  *findImpact(edits: Edits, each = this.trials.own): Steps<ScorecardColumn | undefined> {
    const run = yield* this.measure(edits, each);
    const isRace = this.bestStrategy !== null && run?.penalty.down === 0;
    const effects = run?.trial.run.result.answer.effects ?? [];
    return effects.find(({ column }) => !(isRace && column === 'ends'))?.column ?? undefined;
  }

  /** Why a change is not offered; null if it is. Every fix, mitigation and option has to pass here. */
  *findObjection(edits: Edits, offer: FixOffer = {}): Steps<string | null> {
    const { base = [], cases: [shown = this.trials.own] = [] } = offer;
    const before = yield* this.trials.test(base, shown);
    const after = before && (yield* this.trials.test(edits, shown));
    if (after === null) return 'could not be run to the end';
    const [from, to] = [before!.run.result, after.run.result];
    if (fallsBehind(to) && !fallsBehind(from)) return 'only keeps up because publishing stops';
    if (to.scorecard.lost < from.scorecard.lost && relabelsLoss(from, to) && findStepGain(from, to) === null)
      return 'only turns lost messages into unconfirmed ones';
    // A failed expectation says what the user wants fixed.
    const isWanted = to.failures.length < from.failures.length;
    return (yield* this.assess(edits, isWanted ? { ...offer, impact: undefined } : offer)).objection;
  }

  /** Runs a change in every case. The first run has to end with it. */
  *assess(
    edits: Edits,
    { base = [], cases = [...this.variations.keys()], impact }: FixOffer = {},
  ): Steps<AssessedFix> {
    const made = yield* joinSteps(cases.map((each) => this.trials.test(edits, each)));
    const given = yield* joinSteps(cases.map((each) => this.trials.test(base, each)));
    const pairs = cases.flatMap((each, nth) => {
      const [before, after] = [given[nth], made[nth]];
      return before && after ? { each, before, after } : [];
    });
    const measured = pairs.map(({ before, after }) => ({
      before: measureScorecard(before.run.result),
      after: {
        ...measureScorecard(after.run.result),
        ...(waitsForSavedMessages(before, after) && { outage: before.run.result.scorecard.outage }),
      },
    }));
    const { before, after } = pairs[0]!;
    const isRace = [before, after].every(
      ({ scenario }) => scenario.partitionHandling.kind === this.bestStrategy,
    );
    const cards = isRace ? overlookRaceNoise(measured) : measured;
    const isTie = acceptFix(cards, false).decisive === null;
    const otherMetric = findOtherMetric(before.run.result, after.run.result, isTie);
    return { ...acceptFix(cards, otherMetric.isBetter, impact), pairs, otherMetric };
  }

  /** The variations that fit a change, beyond those whose runs have ended. */
  countUnfinished(edits: Edits, ended: number): number {
    return [...this.variations.keys()].filter((each) => fitsCase(edits, each)).length - ended;
  }

  /** For each kind of failure that only thin runs show, the first of them becomes a variation. */
  private *screenSpare(edits: Edits, known: readonly Penalty[]): Steps<void> {
    const spare = [...this.spare];
    const made = yield* joinSteps(spare.map(([, thin]) => this.trials.test(edits, thin)));
    const penalties = made.map((trial) => trial && this.penalise(trial, trial));
    const telling = FAILURES.flatMap(
      (key) => spare.find((_, nth) => penalties[nth] && isNew(key, penalties[nth], known))?.[0] ?? [],
    );
    const admitted = [...new Set(telling)];
    for (const variation of admitted) this.spare.delete(variation);
    yield* this.admit(admitted);
  }

  *measure(edits: Edits, each: TrialCase): Steps<JudgedRun | null> {
    const asWritten = yield* this.trials.test([], each);
    const trial = asWritten && (yield* this.trials.test(edits, each));
    if (trial === null) return null;
    const penalty = this.penalise(trial, asWritten!);
    return { each, trial, penalty, points: sumPoints(penalty) };
  }

  private penalise(trial: Trial, asWritten: Trial): Penalty {
    const { result } = asWritten.run;
    const penalty = measurePenalty(trial.run.result, result);
    const { outage, confirmWait } = waitsForSavedMessages(asWritten, trial)
      ? measurePenalty(result, result)
      : penalty;
    return {
      ...penalty,
      outage,
      confirmWait,
      latency: penalty.latency - (penalty.outage - outage),
      ...(trial.scenario.partitionHandling.kind === this.bestStrategy && { split: 0 }),
      // Expectations are written for the fault as it is.
      ...(this.trials.baseline.run.result.failures.length === 0 && { expectations: 0 }),
    };
  }

  /** The runs that could be made, the worst first. */
  *rank(edits: Edits, cases: Iterable<TrialCase> = this.cases): Steps<readonly JudgedRun[]> {
    const runs = yield* joinSteps([...cases].map((each) => this.measure(edits, each)));
    return runs.filter((run) => run !== null).toSorted((a, b) => b.points - a.points);
  }

  /** The points that `to` saves in one case; null if either run could not be made. */
  *compare(from: Edits, to: Edits, each: TrialCase): Steps<number | null> {
    const before = yield* this.measure(from, each);
    const after = before && (yield* this.measure(to, each));
    return after && measureGain(before.penalty, after.penalty);
  }
}

/** True if an outbox still grows when its publisher stops. */
function fallsBehind({ outbox_waits: waits = [] }: RunResult): boolean {
  return waits.some(({ growing }) => growing);
}

function isNew(key: (typeof FAILURES)[number], penalty: Penalty, known: readonly Penalty[]): boolean {
  return penalty[key] > 0 && known.every((each) => each[key] === 0);
}
