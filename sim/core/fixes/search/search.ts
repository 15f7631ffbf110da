/**
 * The loop of the search. It takes each damage of the goal in turn, and adds the least disruptive candidate that
 * removes it in all its cases, or else the one that leaves the least. In a system, it does that for each place at which
 * the damage began. It knows no setting and no scenario.
 */
import { isSubstantial } from '../../analysis/result/substantial.ts';
import type { Steps } from '../trials/trials.ts';
import {
  type DamageSizes,
  type GoalMeasure,
  NO_DAMAGE,
  compareDamages,
  compareSizes,
  listGraver,
  isRelief,
  isSmaller,
  failureMeasures,
} from './compare.ts';
import { findFirst, minimise } from './minimise.ts';
import {
  disruptions,
  type CandidateSource,
  type DamageInCase,
  type FixCandidate,
  type FoundSteps,
  type GoalDamage,
  type SearchCases,
} from './search-terms.ts';

/** Messages that end up in these have not been saved. */
const STRANDED: readonly GoalMeasure[] = ['dropped', 'stuck', 'down', 'not_recovered', 'parked'];

/** `damage` is that of the goal, and `local` the share of it on which the step was tested. */
type TakenStep<Case, Move> = FixCandidate<Move> & DamageInCase<Case> & { readonly local: DamageInCase<Case> };

export function search<Case, Move>(
  cases: SearchCases<Case, Move>,
  goal: readonly GoalDamage<Case>[],
  candidates: CandidateSource<Case, Move>,
  budget: { readonly isExhausted: boolean },
): Steps<FoundSteps<Case, Move>> {
  return new GoalSearch(cases, candidates, budget).reach(goal);
}

class GoalSearch<Case, Move> {
  private readonly steps: TakenStep<Case, Move>[] = [];
  private untested: readonly Move[] = [];

  constructor(
    private readonly cases: SearchCases<Case, Move>,
    private readonly listCandidates: CandidateSource<Case, Move>,
    private readonly budget: { readonly isExhausted: boolean },
  ) {}

  *reach(goal: readonly GoalDamage<Case>[]): Steps<FoundSteps<Case, Move>> {
    const { own, local } = this.cases;
    const open = new Set(goal);
    // What the user's run shows comes first, so that the other cases do not meet every unfinished plan.
    for (const damage of goal.filter(({ cases }) => cases.includes(own))) {
      const left = yield* this.findLeft(this.extend(), damage, [own]);
      const isLeft = left !== undefined && !(yield* this.remove(damage, local ? [own] : damage.cases));
      // Serious damage gets a second turn, because later steps may make its cure safe.
      if (isLeft && !failureMeasures.includes(damage.measure)) open.delete(damage);
    }
    // A step can bring back a lesser damage that an earlier one had removed.
    for (let known = -1; known < this.steps.length;) {
      known = this.steps.length;
      for (const damage of open) {
        const isOwnEnough = local?.confirmsAllCases === false && damage.cases.includes(own);
        if (!(yield* this.remove(damage, isOwnEnough ? [own] : damage.cases))) open.delete(damage);
      }
    }
    const needed = yield* this.listNeeded(goal);
    const steps = this.steps.map((step) => {
      const { moves, damage, each } = step;
      return { moves, damage, each, places: step.local.damage.places, isNeeded: needed.includes(step) };
    });
    return { steps, untested: this.untested };
  }

  private extend(moves: readonly Move[] = []): readonly Move[] {
    return [...this.steps.flatMap((step) => step.moves), ...moves];
  }

  /** False if some of the damage is left in these cases. */
  private *remove(damage: GoalDamage<Case>, cases = damage.cases): Steps<boolean> {
    const { local } = this.cases;
    for (;;) {
      const left = yield* this.findLeft(this.extend(), damage, cases);
      if (left === undefined) return true;
      let step: TakenStep<Case, Move> | undefined;
      for (const share of local ? yield* local.divide(this.extend(), left) : [left])
        step ??= yield* this.findStep(share);
      if (step === undefined) return false;
      this.steps.push({ ...step, ...left });
    }
  }

  /** On the smallest case that has the damage. The next one is asked if the whole refutes its answer. */
  private *findStep(local: DamageInCase<Case>): Steps<TakenStep<Case, Move> | undefined> {
    const reductions = this.cases.local?.listReductions(this.extend(), local) ?? [];
    for (const reduce of reductions) {
      const reduced = yield* reduce();
      if (reduced === undefined) continue;
      const step = yield* this.propose(reduced);
      // Only the largest reduction proves that nothing helps.
      if (step ? yield* this.gains(step.moves, local) : reduce === reductions.at(-1)) return step;
    }
    return yield* this.propose(local);
  }

  private *propose(local: DamageInCase<Case>): Steps<TakenStep<Case, Move> | undefined> {
    const offered = yield* this.listCandidates(this.extend(), local);
    let chosen = yield* this.choose(offered, local);
    for (const { listSequels } of offered)
      if (listSequels && !this.budget.isExhausted) chosen ??= yield* this.choose(yield* listSequels(), local);
    if (chosen === undefined) return undefined;
    const moves = yield* this.spareOthers(yield* this.trim(chosen, local), local);
    return { ...chosen, ...local, moves, local };
  }

  private *gains(moves: readonly Move[], left: DamageInCase<Case>): Steps<boolean> {
    return (yield* this.helps(moves, left)) && !(yield* this.setsBack(moves, { ...left.damage, cases: [] }));
  }

  private *choose(
    offered: readonly FixCandidate<Move>[],
    left: DamageInCase<Case>,
  ): Steps<FixCandidate<Move> | undefined> {
    const rank = ({ isCited, disruption }: FixCandidate<Move>): number =>
      isCited ? -1 : disruptions.indexOf(disruption);
    const helpful: FixCandidate<Move>[] = [];
    const stranding: FixCandidate<Move>[] = [];
    for (const candidate of offered.toSorted((a, b) => rank(a) - rank(b))) {
      const { moves } = candidate;
      if (this.budget.isExhausted) {
        if (this.untested.length === 0) this.untested = moves;
        break;
      }
      if (!(yield* this.gains(moves, left))) continue;
      if (yield* this.strandsMore(this.extend(), this.extend(moves), left)) stranding.push(candidate);
      else if (yield* this.cures(moves, left)) return candidate;
      else helpful.push(candidate);
    }
    return (
      (yield* this.chooseRelief(helpful, left.damage)) ?? (yield* this.chooseRelief(stranding, left.damage))
    );
  }

  /** One run decides whether a candidate is worth more. */
  private *helps(moves: readonly Move[], left: DamageInCase<Case>): Steps<boolean> {
    const { measure, isTolerated } = left.damage;
    const [before, after] = [
      yield* this.size(this.extend(), left),
      yield* this.size(this.extend(moves), left),
    ];
    if (before === null || after === null) return false;
    const isEnough = isTolerated(after) || isRelief(measure, before, after);
    const gains = isEnough && isSmaller(measure, before, after);
    return gains && !(yield* this.cases.isVetoed(this.extend(), moves, left.each, measure));
  }

  private *cures(moves: readonly Move[], { damage, each }: DamageInCase<Case>): Steps<boolean> {
    const left = yield* this.findLeft(this.extend(moves), damage, [each, ...damage.cases]);
    return left === undefined && !(yield* this.setsBack(moves, damage));
  }

  /** The candidate that leaves the least over all cases. A more disruptive one has to do clearly better. */
  private *chooseRelief(
    helpful: readonly FixCandidate<Move>[],
    damage: GoalDamage<Case>,
  ): Steps<FixCandidate<Move> | undefined> {
    let best: FixCandidate<Move> | undefined;
    for (const candidate of helpful) {
      let [before, after] = [0, 0];
      for (const each of damage.cases) {
        const size = yield* this.size(this.extend(best?.moves), { damage, each });
        if (size === null) continue;
        before += size;
        after += (yield* this.size(this.extend(candidate.moves), { damage, each })) ?? size;
      }
      if (compareSizes(damage.measure, before, after) < 0 && !(yield* this.setsBack(candidate.moves, damage)))
        best = candidate;
    }
    return best;
  }

  /** True if something more serious gets worse in the user's run, or worse than it was in any of the cases. */
  private *setsBack(moves: readonly Move[], damage: GoalDamage<Case>): Steps<boolean> {
    const { measure, cases, own = this.cases.own } = damage;
    for (const each of new Set([own, ...cases])) {
      const after = yield* this.cases.measure(this.extend(moves), each, measure);
      if (after === null && each === own) return true;
      // A message that is no longer refused has to wait a little.
      const waitsLong = isSubstantial('outage', after?.outage ?? 0);
      const graver = listGraver(measure).filter((other) => other !== 'outage' || waitsLong);
      // The longest latency of another run mostly depends on its slowest handler.
      const guarded = each === own ? [...graver, measure] : graver.filter((other) => other !== 'latency');
      const isWorseThan = (before: DamageSizes | null): boolean =>
        after !== null && compareDamages(before ?? NO_DAMAGE, after, guarded)?.isBetter === false;
      let isWorse = isWorseThan(null);
      for (const other of each === own ? [own] : [each, ...cases])
        isWorse &&= isWorseThan(yield* this.cases.measure(this.extend(), other, measure));
      if (isWorse) return true;
    }
    return false;
  }

  /** The fewest moves of a candidate, or its mildest value, that do as well as all of it. */
  private *trim(
    { moves, milder = [] }: FixCandidate<Move>,
    left: DamageInCase<Case>,
  ): Steps<readonly Move[]> {
    const checks = [left, ...listDamageCases([left.damage])];
    const fails = (some: readonly Move[], check: DamageInCase<Case>) =>
      this.fallsShort(this.extend(some), this.extend(moves), check);
    let least = moves.length > 1 ? yield* minimise(moves, checks, fails) : moves;
    // A bisection, since a bolder value does what a milder one does.
    for (let [low, high] = [0, milder.length]; low < high;) {
      const middle = Math.floor((low + high) / 2);
      const failed = yield* findFirst(checks, (check) => fails(milder[middle]!.tight, check));
      if (failed === undefined && !(yield* this.repeatsWork(milder[middle]!.tight, moves, left)))
        [least, high] = [milder[middle]!.moves, middle];
      else low = middle + 1;
    }
    return least === moves || (yield* this.suffices(least, left)) ? least : moves;
  }

  /** The same change for only those clients and queues that need it, against the damage here or elsewhere. */
  private *spareOthers(moves: readonly Move[], left: DamageInCase<Case>): Steps<readonly Move[]> {
    const { local } = this.cases;
    const pieces = local ? yield* local.split(this.extend(), moves, left) : moves;
    if (pieces.length === moves.length) return moves;
    const { places: _, ...total } = left.damage;
    const least = yield* minimise(pieces, [left, ...listDamageCases([left.damage, total])], (some, check) =>
      this.fallsShort(this.extend(some), this.extend(moves), check),
    );
    return least !== pieces && (yield* this.suffices(least, left)) ? least : moves;
  }

  private *suffices(moves: readonly Move[], left: DamageInCase<Case>): Steps<boolean> {
    return (yield* this.helps(moves, left)) && !(yield* this.setsBack(moves, left.damage));
  }

  /** True if the messages that the bolder value saves at once only get through at a later attempt. */
  private *repeatsWork(
    mild: readonly Move[],
    bold: readonly Move[],
    { damage: { measure }, each }: DamageInCase<Case>,
  ): Steps<boolean> {
    const best = yield* this.cases.measure(this.extend(bold), each, measure);
    const sizes = yield* this.cases.measure(this.extend(mild), each, measure);
    return failureMeasures.includes(measure) && best?.redelivered === 0 && sizes?.redelivered !== 0;
  }

  private *listNeeded(goal: readonly GoalDamage<Case>[]): Steps<readonly FixCandidate<Move>[]> {
    const { steps } = this;
    // The last step was chosen beside all others.
    const doubtful = steps.slice(0, -1).filter(({ isEssential }) => !isEssential);
    const keep = (kept: readonly TakenStep<Case, Move>[]) =>
      steps.filter((step) => kept.includes(step) || !doubtful.includes(step));
    return keep(
      yield* minimise(
        doubtful,
        [...doubtful.map(({ local }) => local), ...listDamageCases(goal), ...this.listPlacesInWhole()],
        (kept, check) =>
          this.fallsShort(
            keep(kept).flatMap(({ moves }) => moves),
            this.extend(),
            check,
          ),
        ({ local }) => (local.damage.places ? [local] : []),
      ),
    );
  }

  /** A total does not show that one of several services waits again. */
  private listPlacesInWhole(): readonly DamageInCase<Case>[] {
    return this.steps.flatMap(
      ({
        damage,
        each,
        local: {
          damage: { places },
        },
      }) => (places ? { damage: { ...damage, places }, each } : []),
    );
  }

  /** A run that cannot be made is no evidence for the smaller plan. */
  private *fallsShort(
    smaller: readonly Move[],
    whole: readonly Move[],
    check: DamageInCase<Case>,
  ): Steps<boolean> {
    const { measure, isTolerated } = check.damage;
    const best = yield* this.size(whole, check);
    if (best === null) return false;
    const size = yield* this.size(smaller, check);
    if (size === null || (yield* this.strandsMore(whole, smaller, check))) return true;
    return !isTolerated(size) && (isTolerated(best) || compareSizes(measure, best, size) > 0);
  }

  private *strandsMore(
    from: readonly Move[],
    to: readonly Move[],
    { damage: { measure }, each }: DamageInCase<Case>,
  ): Steps<boolean> {
    const before = (yield* this.cases.measure(from, each, measure))!;
    const after = (yield* this.cases.measure(to, each, measure))!;
    return STRANDED.some(
      (other) => other !== measure && compareSizes(other, before[other], after[other]) > 0,
    );
  }

  private *findLeft(
    plan: readonly Move[],
    damage: GoalDamage<Case>,
    cases = damage.cases,
  ): Steps<DamageInCase<Case> | undefined> {
    for (const each of cases) {
      const size = yield* this.size(plan, { damage, each });
      if (size !== null && !damage.isTolerated(size)) return { damage, each };
    }
    return undefined;
  }

  private *size(plan: readonly Move[], check: DamageInCase<Case>): Steps<number | null> {
    const { measure, places } = check.damage;
    const total = (yield* this.cases.measure(plan, check.each, measure))?.[measure] ?? null;
    return total && places ? yield* this.cases.local!.size(plan, check) : total;
  }
}

function listDamageCases<Case>(goal: readonly GoalDamage<Case>[]): readonly DamageInCase<Case>[] {
  return goal.flatMap((damage) => damage.cases.map((each) => ({ damage, each })));
}
