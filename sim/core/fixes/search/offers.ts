/** The order in which the search meets its offers, and the run on which it screens each. */
import type { Judge, JudgedRun } from '../acceptance/judge.ts';
import { failsWorse, isBehind } from '../acceptance/penalty.ts';
import type { Plan } from '../candidates/complete.ts';
import { failsOnlyUnconvertible } from '../candidates/to-quorum.ts';
import { isCorrection, mergeEdits } from '../edits/edit.ts';
import type { ScreenedOffer } from './appraiser.ts';
import type { Moves, Tier } from './moves.ts';

interface OfferSources {
  readonly judge: Judge;
  readonly moves: Moves;
  /** True if runs are few, and the standard setup applies. */
  readonly isSparing: boolean;
}

/** An offer is screened on one run: the worst, or else the user's own. */
export function* listOffers(
  tier: Tier,
  runs: readonly JudgedRun[],
  { judge, moves, isSparing }: OfferSources,
): Generator<[JudgedRun, readonly Plan[]]> {
  const own = runs.find(({ each }) => each === judge.trials.own)!;
  const others = runs.filter((run) => run !== own);
  if (tier === 'deduplication') {
    const [most] = runs.toSorted((a, b) => b.penalty.duplicates - a.penalty.duplicates);
    return yield [most!, moves.list(tier, most!)];
  }
  // Where runs are few, they go to corrections and timeouts, and then only to messages that can be saved.
  if (isSparing) {
    const { edits, scenario, run } = own.trial;
    const corrections = moves
      .list(tier, own)
      .filter(([move]) => moves.classify(move!) === 'correction' && move![0]!.isCited);
    if (tier === 'causes') yield [own, [...corrections, ...moves.listTimeouts(own)]];
    if (edits.length > 0 && (own.penalty.failed === 0 || failsOnlyUnconvertible(scenario, run.result)))
      return;
  }
  const [worst] = others;
  // A run that fails in the same way is a cheaper test, and gives the alternatives that the answer shows.
  const isTypical =
    worst === undefined ||
    isBehind(own.penalty) ||
    (own.penalty.failed > 0 && !failsWorse(own.penalty, worst.penalty));
  if (isTypical || tier !== 'causes') yield [own, moves.list(tier, own)];
  // Where only a variation fails, so does a value of intent.
  if (worst === undefined || (tier !== 'causes' && (isTypical || tier !== 'intents'))) return;
  yield [worst, moves.list(tier, worst)];
  if (tier !== 'causes') return;
  const longest = others.find(({ each }) => each === judge.longest);
  if (longest !== undefined) yield [longest, moves.listTimeouts(longest)];
  if (!isTypical) yield [own, moves.list(tier, own)];
}

/** Two mistakes can each cause the same damage, so that neither correction gains anything alone. */
export function* addCombinations(
  offers: readonly Plan[],
  screened: readonly ScreenedOffer[],
): Generator<Plan> {
  yield* offers;
  const cheap = screened
    .toSorted((a, b) => b.gain - a.gain)
    .filter(({ offer, gain }) => gain > -Infinity && offer.length === 1 && offer[0]![0]!.cost !== 'high');
  const corrections = cheap.filter(({ offer }) => isCorrection(offer[0]![0]!));
  for (const some of [corrections, cheap.filter(({ offer, gain }) => gain >= 0 && offer[0]![0]!.isCited)]) {
    const together = some.reduce<Plan>((plan, { offer: [move] }) => {
      const isNew = mergeEdits(...plan, move!).length === plan.flat().length + move!.length;
      return isNew ? [...plan, move!] : plan;
    }, []);
    if (together.length > 1) yield together;
  }
}
