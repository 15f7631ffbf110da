/** What a move gains in the cases of a search, and whether that pays its price. */
import { hasImpact, impactOrder } from '../../analysis/verdict/index.ts';
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import type { Judge, JudgedRun } from '../acceptance/judge.ts';
import { destroysMore, failsWorse, isBehind, measureGain, measureSaving } from '../acceptance/penalty.ts';
import { listLinkKinds } from '../candidates/causes.ts';
import type { Completer, Plan } from '../candidates/complete.ts';
import { findIntent } from '../edits/edit.ts';
import type { Steps, TrialCase } from '../trials/trials.ts';
import { dropChoices } from './choices.ts';
import { isQuickFailover, type Moves, PRICES } from './moves.ts';
import { shrinkPlan } from './shrink.ts';
import { countJobs } from '../measures/run-metrics.ts';

/** Of the offers that gain this share of the best one's points, the plainest is taken. */
export const NEARLY_ALL = 0.9;
/** The most companions that are tried for an offer which fails by itself. */
export const SEQUELS_MAX = 3;
/** A budget of fewer runs is unlikely to cover every offer. */
const RUNS_MIN = 120;

export interface ScreenedOffer {
  readonly offer: Plan;
  readonly gain: number;
  /** True if timeouts have done all that they can. */
  readonly isQuick?: boolean;
}

export class Appraiser {
  /** True if the budget has too few runs for every offer. */
  readonly isTight: boolean;

  /** `onUntested` is told of each offer whose run the budget ended. */
  constructor(
    private readonly judge: Judge,
    private readonly completer: Completer,
    private readonly moves: Moves,
    private readonly onUntested: (offer: Plan) => void,
  ) {
    this.isTight = judge.trials.countRunsLeft() < RUNS_MIN;
  }

  getPrice(plan: Plan, offer: Plan): number {
    return Math.max(...offer.map((move) => this.moves.getPrice(move, plan.length === 0)));
  }

  *screen(plan: Plan, offer: Plan, run: JudgedRun): Steps<ScreenedOffer> {
    const { judge, completer, moves } = this;
    const after = yield* judge.measure(completer.complete([...plan, ...offer]), run.each);
    if (after === null && judge.trials.isUnfinished(completer.complete([...plan, ...offer])))
      this.onUntested(offer);
    if (after === null || growsUnreadBacklog(offer, run, after) || repeatsRefusal(run, after))
      return { offer, gain: -Infinity };
    // Messages that a value of intent drops are not saved by leaving them stuck instead.
    const isPostponed = after.penalty.scorecard.stuck > 0 && after.penalty.stuck >= run.penalty.stuck;
    if (isPostponed && run.penalty.scorecard.stuck === 0 && moves.hasIntent(run.trial))
      return { offer, gain: 0 };
    // A shorter wait is no reason to question a value of intent.
    if (findIntent(offer[0]!) !== undefined && measureSaving(run.penalty, after.penalty) <= 0)
      return { offer, gain: 0 };
    const isQuick =
      moves.classify(offer.at(-1)!) === 'timeout' && isQuickFailover(after.penalty) && !isBehind(run.penalty);
    let best: ScreenedOffer = { offer, gain: measureGain(run.penalty, after.penalty), isQuick };
    for (const sequel of this.isTight && best.gain > 0
      ? []
      : moves.listSequels(offer, run, after).slice(0, SEQUELS_MAX)) {
      if (best.gain >= NEARLY_ALL * run.points) break;
      const gain = yield* judge.compare(
        run.trial.edits,
        completer.complete([...plan, ...offer, sequel]),
        run.each,
      );
      if (gain !== null && gain > best.gain + PRICES.correction) best = { offer: [...offer, sequel], gain };
    }
    return best;
  }

  /** The run of `plan` in a case where `grown` has exposed another hazard. */
  *findSetback(plan: Plan, grown: Plan): Steps<JudgedRun | null> {
    const { judge, completer } = this;
    for (const run of yield* judge.rank(completer.complete(plan))) {
      const after = yield* judge.measure(completer.complete(grown), run.each);
      if (after !== null && failsWorse(run.penalty, after.penalty)) return run;
    }
    return null;
  }

  /** Moves have to pay their price on average, or twice that in the worst case. */
  *isWorthwhile(plan: Plan, added: Plan): Steps<boolean> {
    const { judge, completer, moves } = this;
    // A run in which every message is sent says nothing about an outbox.
    const isOutbox = added.every(([edit]) => edit!.key === 'buffer');
    const runs = (yield* judge.rank(completer.complete(plan))).filter(
      ({ each, penalty }) => !isOutbox || each === judge.trials.own || penalty.undone + penalty.failed > 0,
    );
    const edits = completer.complete([...plan, ...added]);
    const price = this.getPrice(plan, added);
    const isSpeculative = added.every((move) => moves.isSpeculative(move));
    // A case that has not been run yet may gain all its points.
    const gains = new Map(runs.map(({ each, points }) => [each, points]));
    const pays = (): boolean => {
      const mean = computeMeanGain(gains);
      const worst = Math.max(...runs.map(({ each, points }) => points - (gains.get(each) ?? 0)));
      return mean >= price || (!isSpeculative && mean > 0 && runs[0]!.points - worst >= 2 * price);
    };
    for (const { each, penalty } of runs) {
      if (!pays()) return false;
      const after = yield* judge.measure(edits, each);
      if (each === judge.trials.own && (after === null || failsWorse(penalty, after.penalty))) return false;
      if (after === null) gains.delete(each);
      else gains.set(each, measureGain(penalty, after.penalty));
    }
    // Any change reshuffles the timing, so a gain in a single case of many is luck, unless there is a reason for it.
    if (gains.size > 2 && isSpeculative) gains.delete([...gains].toSorted((a, b) => b[1] - a[1])[0]![0]);
    return pays() && !(yield* this.worsensOwnRun(plan, [...plan, ...added]));
  }

  /** No gain in a variation makes up for more loss in the user's own run. The user may decline every choice. */
  *worsensOwnRun(plan: Plan, grown: Plan): Steps<boolean> {
    const { judge, completer } = this;
    const before = yield* judge.measure(completer.complete(dropChoices(plan)), judge.trials.own);
    const after = yield* judge.measure(completer.complete(dropChoices(grown)), judge.trials.own);
    return before !== null && (after === null || destroysMore(before.penalty, after.penalty));
  }

  /**
   * A move stays as soon as some cases have paid twice its price. The user may decline every choice, so none makes a
   * part of the fix needless that ends some impact by itself.
   */
  *shrink(plan: Plan, doubtful: Plan, cases: readonly TrialCase[]): Steps<Plan> {
    const { judge, completer, moves } = this;
    function* isMissed(from: Plan, to: Plan, price: number): Steps<boolean> {
      const [whole, edits] = [completer.complete(from), completer.complete(to)];
      let lost = 0;
      for (const each of cases) {
        if ((yield* judge.measure(whole, each)) === null) continue;
        lost += (yield* judge.compare(edits, whole, each)) ?? Infinity;
        if (lost >= Math.min(2, cases.length) * price) return true;
      }
      return false;
    }
    function* endsImpact(larger: Plan, smaller: Plan): Steps<boolean> {
      for (const each of cases) {
        const after = (yield* judge.measure(completer.complete(larger), each))?.penalty.scorecard;
        const before = (yield* judge.measure(completer.complete(smaller), each))?.penalty.scorecard;
        if (after === undefined || before === undefined) continue;
        if (impactOrder.some((column) => hasImpact(before, column) && !hasImpact(after, column))) return true;
      }
      return false;
    }
    return yield* shrinkPlan(judge.trials.scenario, plan, doubtful, function* (smaller, move, isDropped) {
      // A bolder value costs no more than a milder one.
      const price = isDropped ? moves.getPrice(move, false) : PRICES.correction;
      if (yield* isMissed(plan, smaller, price)) return false;
      if (findIntent(move) !== undefined) return true;
      const [alone, without] = [dropChoices(plan), dropChoices(smaller)];
      if (alone.length === plan.length || !(yield* isMissed(alone, without, price))) return true;
      return !(yield* endsImpact(alone, without));
    });
  }
}

/** No amount of room holds a backlog that nobody reads. */
function growsUnreadBacklog(offer: Plan, before: JudgedRun, after: JudgedRun): boolean {
  const countUnread = ({ trial }: JudgedRun): number =>
    countJobs(trial.run.result, 'no_consumer', 'unattended');
  const holdsMore = offer
    .flat()
    .some(({ purpose, cost }) =>
      purpose === 'room' ? cost === 'high' : purpose === 'limit' && before.penalty.shortages === 0,
    );
  return holdsMore && before.penalty.gone === 0 && countUnread(after) > countUnread(before);
}

/** Without a fault, a publish that closes its channel every time is not helped by confirms or by republishing. */
function repeatsRefusal(before: JudgedRun, { trial, penalty: { scorecard } }: JudgedRun): boolean {
  return (
    trial.scenario.chaos.length === 0 &&
    listLinkKinds(before.trial.run.result).includes('found_channel_closed') &&
    scorecard.unconfirmed > before.penalty.scorecard.unconfirmed
  );
}

/** The seeds of the fault as written count as one length, so that neither a seed nor that length decides alone. */
function computeMeanGain(gains: ReadonlyMap<TrialCase, number>): number {
  const lengths = groupBy(gains, ([each]) => each.changes.length > 0 && each);
  return computeMean([...lengths.values()].map((own) => computeMean(own.map(([, gain]) => gain))));
}

function computeMean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
