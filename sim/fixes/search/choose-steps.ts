/**
 * Chooses the steps of a fix, in one loop. It takes the first run that still has damage, runs the changes that
 * `offers.ts` lists for that, keeps the first that helps, and starts again. docs/internals/fix-search.md has more.
 */
import { practices } from '../../catalog/rules/practices.ts';
import { type SummedKind, listGraver, failureKinds } from '../../analysis/result/problem-order.ts';
import { measureProblem } from '../../analysis/result/problems.ts';
import { listWaitCauses, listWaitingWorkloads } from '../../analysis/result/wait-cause.ts';
import { isSubstantialSize } from '../measures/scored-kinds.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import type { Plan } from '../candidates/complete.ts';
import { type Edits, findIntent, identifyEdits, isCorrection, isEssential } from '../edits/edit.ts';
import { type Steps, type Trial, joinSteps } from '../trials/trials.ts';
import { compareStep } from './compare.ts';
import type { FixCase } from './fix-case.ts';
import type { ProblemLimit } from './goals.ts';
import { type FixOffer, listOffers } from './offers.ts';
import { identifyCauses, listOpenProblems } from './problems.ts';
import type { FixSearcher } from './searcher.ts';
import { findCauseKind } from './sizes.ts';
import { FEW_SHARE } from '../../analysis/result/substantial.ts';
import { listFaults } from '../../runs/fault-lengths.ts';

export interface FixStep {
  /** The changes of the step. There are several if they only help together. */
  readonly moves: Plan;
  /** The problem that called for it, and the case that showed it. Absent for a known risk, which needs no run. */
  readonly need?: StepNeed;
}

export interface StepNeed {
  readonly kind: SummedKind;
  readonly each: FixCase;
  /** The same run as the check judges it, if the check has failed without the step. */
  readonly checked?: FixCase;
}

/** Runs in which the fix has to keep the damage within limits. */
export interface RunDemand {
  readonly limits: readonly ProblemLimit[];
  readonly cases: readonly FixCase[];
  /** If true, all runs are made before any is judged, so that workers can share them. */
  readonly isBatch?: boolean;
}

/** A function gets the steps so far. It returns the runs that depend on them, and may first revise the steps. */
export type FixDemand = RunDemand | ((chooser: StepChooser) => Steps<readonly RunDemand[]>);

/** So few duplicates or unsent messages are the price of any reconnect, and not worth a change of code. */
const HANDFUL_MESSAGES = 10;

/** A change that adds to one of these damages has only moved messages elsewhere, and not saved them. */
const STRANDED: readonly SummedKind[] = ['dropped', 'stuck', 'cluster_down', 'not_recovered', 'parked'];

export function listMoves(steps: readonly FixStep[]): Plan {
  return steps.flatMap(({ moves }) => moves);
}

interface ChooserOptions {
  /** The moves that are decided already. */
  readonly base?: Plan;
  readonly offer?: typeof listOffers;
  /**
   * True if the fix has to withstand many kinds of fault. A cheap standard setting is then kept even without a gain of
   * its own.
   */
  readonly hardens?: boolean;
}

/** Adds steps to the moves that are decided already. */
export class StepChooser {
  steps: readonly FixStep[] = [];
  /** The moves that were taken out again. Only the check can bring one back. */
  private readonly withdrawn = new Set<string>();
  /** The keys of the searches that found no step, so that they are not repeated. */
  private readonly exhausted = new Set<string>();
  private readonly base: Plan;
  private readonly offer: typeof listOffers;
  private readonly hardens: boolean;

  constructor(
    private readonly searcher: FixSearcher,
    { base = [], offer = listOffers, hardens = false }: ChooserOptions = {},
  ) {
    this.base = base;
    this.offer = offer;
    this.hardens = hardens;
  }

  get plan(): Plan {
    return [...this.base, ...listMoves(this.steps)];
  }

  /**
   * Adds steps until every demand is met, or no offer helps. After a change it returns to the first demand, so those
   * that are cheap and likely to need a step belong first. Runs that were made with the same steps cost nothing.
   */
  *meet(demands: readonly FixDemand[]): Steps<void> {
    for (let nth = 0; nth < demands.length;) {
      const { steps } = this;
      const demand = demands[nth]!;
      for (const runs of typeof demand === 'function' ? yield* demand(this) : [demand])
        yield* this.cover(runs);
      nth = this.steps === steps ? nth + 1 : 0;
    }
  }

  /** Puts other steps in place of those so far. */
  revise(steps: readonly FixStep[]): void {
    const [had, has] = [this.steps, steps].map((each) => listMoves(each).map(identifyEdits));
    for (const move of had!) if (!has!.includes(move)) this.withdrawn.add(move);
    if (steps.length !== this.steps.length || steps.some((step, nth) => step !== this.steps[nth]))
      this.setSteps(steps);
  }

  private setSteps(steps: readonly FixStep[]): void {
    this.steps = steps;
    this.searcher.announce([...this.base, ...steps.map(({ moves }) => moves.flat())]);
  }

  private *cover({ limits, cases, isBatch = false }: RunDemand): Steps<void> {
    const { searcher, plan } = this;
    if (isBatch) yield* joinSteps(cases.map((each) => searcher.run(plan, each)));
    for (const each of cases) {
      // In a batch, a run that has passed waits for the next one, instead of being repeated alone after each step.
      if (isBatch && !(yield* this.isAnyLeft(plan, limits, each))) continue;
      for (let step; (step = yield* this.findNextStep(limits, each));) this.setSteps([...this.steps, step]);
    }
  }

  private *isAnyLeft(plan: Plan, limits: readonly ProblemLimit[], each: FixCase): Steps<boolean> {
    for (const limit of limits) if (yield* this.searcher.isLeft(plan, limit, each)) return true;
    return false;
  }

  /** Finds a step for the most serious damage of the case that some offer lessens. */
  private *findNextStep(limits: readonly ProblemLimit[], each: FixCase): Steps<FixStep | undefined> {
    for (const limit of limits) {
      if (!(yield* this.searcher.isLeft(this.plan, limit, each))) continue;
      const { run } = (yield* this.searcher.run(this.plan, each))!;
      // This key of `exhausted` mostly omits the case: the same cause gets the same offers in any case.
      const question = JSON.stringify([
        limit.kind,
        each.plain ? 'check' : (each === this.searcher.own || each.judge) && each.subject,
        findCauseKind(run.result, limit.kind),
        failureKinds.includes(limit.kind) && this.steps.length,
        limit.kind === 'wait' && listWaitCauses(run.result).flatMap(listWaitingWorkloads).toSorted(),
      ]);
      const step = this.exhausted.has(question) ? undefined : yield* this.findStep(limit, each);
      if (step !== undefined) return step;
      this.exhausted.add(question);
    }
    return undefined;
  }

  /**
   * Tries the offers in their order, and returns the first with which the problem shrinks and nothing more serious
   * grows. A justified offer that gains nothing yet is held, and the next ones are tried together with it.
   * One that only gives the damage a new cause waits until no cure of the first cause is left to try alone.
   */
  private *findStep(problem: ProblemLimit, each: FixCase): Steps<FixStep | undefined> {
    const { searcher, plan } = this;
    const tried = new Set<string>();
    let held: readonly FixOffer[] = [];
    const uncovering: FixOffer[] = [];
    let isPairing = false;
    const extend = (offers: readonly FixOffer[]): Plan => [...plan, ...offers.map(({ move }) => move)];
    for (;;) {
      // If the held offers bring a worse or a different damage, the next offer has to address that one.
      const setback =
        (yield* this.findSetback(extend(held), problem.kind, each)) ??
        ((yield* searcher.isLeft(extend(held), problem, each))
          ? undefined
          : yield* this.findSetback(extend(held), 'expectations', each));
      const wanted = setback
        ? { kind: setback, isTolerated: (size: number) => size === 0, isPresent: true }
        : problem;
      const trial = yield* searcher.run(extend(held), each);
      if (trial === null) return undefined;
      // The key of a fallback includes the cause, so that it is tried again once the cause has changed.
      const identify = ({ kind, move }: FixOffer): string =>
        [
          kind,
          kind === 'fallback' && findCauseKind(trial.run.result, problem.kind),
          identifyEdits(move),
        ].join();
      const offer = this.offer(searcher, trial, wanted).find(
        (one) =>
          !tried.has(identify(one)) &&
          !(setback && one.kind === 'fallback') &&
          (each.judge !== undefined || !this.withdrawn.has(identifyEdits(one.move))) &&
          !(one.move.every(({ isCode }) => isCode) && isHandful(trial, wanted)),
      );
      if (offer?.kind !== 'own' && (isPairing || (held.length === 0 && uncovering.length > 0))) {
        held = uncovering.splice(0, 1);
        isPairing = held.length > 0;
        continue;
      }
      if (offer === undefined && held.length === 0) return undefined;
      if (
        offer === undefined ||
        (offer.kind === 'fallback' && held.some(({ kind }) => kind === 'standard'))
      ) {
        held = offer === undefined ? held.slice(0, -1) : held.filter(({ kind }) => kind !== 'standard');
        continue;
      }
      tried.add(identify(offer));
      if (searcher.trials.isExhausted) {
        if (searcher.untested.length === 0 && !findIntent(offer.move)) searcher.untested = offer.move;
        return undefined;
      }
      const verdict = yield* this.judge(offer, extend(held), problem, each);
      if (verdict === 'hold' || (verdict === 'pair' && isPairing)) held = [...held, offer];
      else if (verdict === 'pair') uncovering.push(offer);
      if (verdict !== 'take') continue;
      const needed = yield* this.omitNeedless(held, offer, problem, each);
      const move = yield* this.chooseSize(extend(needed), offer.move, problem, each);
      const need = { kind: problem.kind, each: each.plain ?? each, ...(each.plain && { checked: each }) };
      return { moves: [...needed.map((one) => one.move), move], need };
    }
  }

  /** Runs the offer, and says what to do with it. `before` has the steps so far and the held offers. */
  private *judge(
    offer: FixOffer,
    before: Plan,
    problem: ProblemLimit,
    each: FixCase,
  ): Steps<'take' | 'hold' | 'pair' | 'drop'> {
    const { searcher, plan } = this;
    const { move } = offer;
    const { kind } = problem;
    const after = [...before, move];
    if (!(yield* searcher.isSafe(after))) return 'drop';
    const [from, to] = [yield* searcher.run(before, each), yield* searcher.run(after, each)];
    if (to === null || to.run === from!.run) return 'drop';
    const { practice } = move[0]!;
    if (offer.kind === 'standard' && practices[practice!].needsNoGain) return 'take';
    const [had, has] = [
      (yield* searcher.measure(before, each, kind))!,
      (yield* searcher.measure(after, each, kind))!,
    ];
    const removesCause = findCauseKind(from!.run.result, kind) !== findCauseKind(to.run.result, kind);
    const start = (yield* searcher.measure(plan, each, kind))!;
    const grown = STRANDED.filter(
      (other) => other !== kind && compareStep(other, start[other], has[other]) > 0,
    );
    const isDefect = move.every((edit) => isEssential(edit) || edit.entersRange === true);
    const [wereOpen, areOpen] = [from!, to].map(({ run }) => listOpenProblems(run.result, kind).length);
    // Latency also counts as gone once no service has it as a problem, because a backlog can keep its total large.
    const isGone = problem.isTolerated(has[kind]) || (kind === 'late' && wereOpen! > 0 && areOpen === 0);
    const isEnough =
      offer.kind === 'own'
        ? (isGone || removesCause || isDefect) && grown.length === 0
        : findIntent(move) === undefined || !grown.includes('stuck');
    // Other runs are aimed at races, whose losses move with any change of timing. A fallback has to halve them.
    const mayBeLuck =
      offer.kind === 'fallback' && each.variation !== undefined && each !== searcher.own && !each.judge;
    const isClear = !mayBeLuck || kind !== 'lost' || 2 * has[kind] <= start[kind];
    const gains = isEnough && isClear && (yield* searcher.gains(plan, after, problem, each));
    // An offer that helps but brings a worse problem is held, because the next offer may remove that one.
    if (gains && (yield* this.findSetback(after, kind, each)) !== undefined) return 'hold';
    if (
      gains &&
      (yield* this.findSetback(after, kind, searcher.own)) === undefined &&
      (offer.kind !== 'own' || (yield* this.outlasts(after, move, problem))) &&
      !(yield* searcher.isVetoed(plan, after, kind, each))
    )
      return 'take';
    if (compareStep(kind, had[kind], has[kind]) > 0) return 'drop';
    // A correction that gains nothing alone is held, because a second mistake can cause the same damage.
    const uncovers = move.every(isCorrection) && (removesCause || (offer.kind === 'own' && isDefect));
    if (offer.kind === 'standard' || uncovers) return 'hold';
    const hasNewCause = !isGone && identifyCauses(from!.run, kind) !== identifyCauses(to.run, kind);
    return offer.kind === 'own' && !gains && hasNewCause ? 'pair' : 'drop';
  }

  /** The most serious damage above `kind` that is worse with these moves than with the steps so far. */
  private *findSetback(moves: Plan, kind: SummedKind, each: FixCase): Steps<SummedKind | undefined> {
    const before = yield* this.searcher.measure(this.plan, each, kind);
    const after = yield* this.searcher.measure(moves, each, kind);
    if (before === null || after === null) return undefined;
    return listGraver(kind).find(
      (other) =>
        compareStep(other, before[other], after[other]) > 0 &&
        // A short outage is ignored, as the cost of a retry. So is latency in other cases: it varies with the seed.
        (other !== 'wait' || isSubstantialSize('wait', after[other])) &&
        (other !== 'late' || each === this.searcher.own),
    );
  }

  /** Drops each held offer that gains nothing for any service. It is offered again if another run needs it. */
  private *omitNeedless(
    held: readonly FixOffer[],
    last: FixOffer,
    problem: ProblemLimit,
    each: FixCase,
  ): Steps<readonly FixOffer[]> {
    const extend = (offers: readonly FixOffer[]): Plan => [
      ...this.plan,
      ...[...offers, last].map(({ move }) => move),
    ];
    let kept = held;
    const needsProof = ({ kind, move }: FixOffer): boolean =>
      kind === 'own' || !this.hardens || move.some(({ cost, isCode }) => cost === 'high' || isCode);
    for (const offer of held.filter(needsProof)) {
      const fewer = kept.filter((other) => other !== offer);
      const isNeeded =
        // A first correction that helps by itself is kept. It removes the cause, which the later offers might only
        // hide.
        (offer === held[0] &&
          offer.move.some(isCorrection) &&
          (yield* this.searcher.gains(this.plan, [...this.plan, offer.move], problem, each))) ||
        !(yield* this.searcher.gains(this.plan, extend(fewer), problem, each)) ||
        (yield* this.searcher.gains(extend(fewer), extend(held), problem, each)) ||
        (offer.kind === 'standard' &&
          !this.hardens &&
          (yield* this.helpsSomeone(extend(fewer), extend(held), each))) ||
        (yield* this.findSetback(extend(fewer), problem.kind, each)) !== undefined;
      if (!isNeeded) kept = fewer;
    }
    return kept;
  }

  /** True if `to` at least halves a problem of some service. A smaller gain may be due to timing. */
  private *helpsSomeone(from: Plan, to: Plan, each: FixCase): Steps<boolean> {
    const { gains = [] } = (yield* this.searcher.compare(from, to, each)) ?? {};
    return gains.some(({ before, after }) => 2 * measureProblem(after) <= measureProblem(before));
  }

  /** False for a higher value that helps in the user's run, but not in a longer one. */
  private *outlasts(moves: Plan, [edit]: Edits, problem: ProblemLimit): Steps<boolean> {
    if (edit!.direction !== 'higher' || edit!.entersRange || edit!.replacesZero) return true;
    for (const each of this.searcher.longer)
      if (
        (yield* this.searcher.isLeft(moves, problem, each)) &&
        !(yield* this.searcher.gains(this.plan, moves, problem, each))
      )
        return false;
    return true;
  }

  /** An offer has the boldest value of its setting. This finds the mildest that does as well, with headroom. */
  private *chooseSize(before: Plan, boldest: Edits, problem: ProblemLimit, each: FixCase): Steps<Edits> {
    const { chaos, workloads } = this.searcher.trials.scenario;
    const first = boldest[0]!;
    // Without any outage, a removed limit stays removed: the same traffic could reach a higher one after the run.
    const isUndisturbed =
      chaos.length === 0 && workloads.every((one) => isPublisher(one) || one.startUs === 0);
    const milder = (isUndisturbed && first.changes[0]?.value === UNSET ? [] : (first.milder ?? [])).map(
      (_, nth) => boldest.map((edit) => ({ ...edit, ...edit.milder?.[nth], milder: [] })),
    );
    let least = boldest;
    // This bisects, on the assumption that a bolder value helps at least as much as a milder one.
    for (let [low, high] = [0, milder.length]; low < high;) {
      const middle = Math.floor((low + high) / 2);
      const tight = milder[middle]!.map((edit) => edit.withoutHeadroom ?? edit);
      if (yield* this.matches([...before, tight], [...before, boldest], problem, each))
        [least, high] = [milder[middle]!, middle];
      else low = middle + 1;
    }
    return (yield* this.searcher.gains(this.plan, [...before, least], problem, each)) ? least : boldest;
  }

  /** True if `mild` leaves no more damage than `bold`, also in the longer runs. */
  private *matches(
    mild: Plan,
    bold: Plan,
    { kind, isTolerated }: ProblemLimit,
    each: FixCase,
  ): Steps<boolean> {
    for (const one of new Set([each, ...this.searcher.longer])) {
      const best = yield* this.searcher.measure(bold, one, kind);
      if (best === null) continue;
      const sizes = yield* this.searcher.measure(mild, one, kind);
      if (sizes === null) return false;
      const exceeds = (other: SummedKind): boolean => compareStep(other, best[other], sizes[other]) > 0;
      // The milder value fails if it needs redeliveries to save messages that the bolder one saves at once.
      const repeatsWork =
        one === each && failureKinds.includes(kind) && best.redelivered === 0 && sizes.redelivered > 0;
      const fallsShort = !isTolerated(sizes[kind]) && (isTolerated(best[kind]) || exceeds(kind));
      if (fallsShort || repeatsWork || STRANDED.some((other) => other !== kind && exceeds(other)))
        return false;
    }
    return true;
  }
}

/** True for a few duplicates or unsent messages after a fault, which no check forbids. */
function isHandful(
  { scenario, run: { result } }: Trial,
  { kind, isExpected = false }: ProblemLimit,
): boolean {
  if ((kind !== 'duplicates' && kind !== 'refused') || isExpected || listFaults(scenario).length === 0)
    return false;
  return result.scorecard[kind] <= Math.min(HANDFUL_MESSAGES, FEW_SHARE * result.work.total);
}
