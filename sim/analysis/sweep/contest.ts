/**
 * Decides which configurations of a matrix are worth further runs, and which rival a choice is shown against.
 *
 * A contender is ranked as if the cells that it has not run were clean. Further runs can only add problems, so one that
 * does not rank first even then cannot win.
 */
import { compareCells, compareTicks, selectEligible } from './measures.ts';
import { recommend } from './recommendation.ts';
import { compareByRisks } from './risk-order.ts';
import { hasWinner } from './judge-choice.ts';
import type { Recommendation, SweepCell } from './sweep.ts';

/** Beside a map, a larger matrix only draws its choice and one rival. */
const ALL_DRAWN_MAX = 3;

/** The configurations whose missing runs could still change the answer, in the order of the matrix. */
export function selectOpen(contenders: readonly SweepCell[]): readonly number[] {
  const choices = recommend(contenders);
  const dropped = new Set(
    choices.flatMap((choice) => {
      // The answer names the equals of a draw, and counts those of each case as winners, so their ties must be real.
      const open = listOpen(contenders, choice, choices.length > 1 || choice.losers.length === 0);
      return choice.compared.filter((nth) => !open.includes(contenders[nth]!));
    }),
  );
  return [...contenders.keys()].filter((nth) => !dropped.has(nth));
}

function listOpen(
  contenders: readonly SweepCell[],
  { cell, compared, evaders }: Recommendation,
  needsEquals: boolean,
): readonly SweepCell[] {
  const best = contenders[cell]!;
  const eligible = selectEligible(compared.map((nth) => contenders[nth]!));
  const close = eligible.filter((rival) => {
    const order = compareCells(rival, best);
    // An unusual tick time gets no credit for missing a race. So a rival that has yet to lose one may then tie with
    // the best, or beat it by its amounts.
    const mayTie = order === 0 || compareTicks(best, rival) !== null;
    const mayLead = order === 0 && compareCells({ ...rival, exposure: best.exposure! }, best) < 0;
    return order < 0 || mayLead || (mayTie && (needsEquals || compareByRisks(rival, best) <= 0));
  });
  // A close rival may only be behind because a third one, whose runs are missing, seems to beat it.
  const thirds = eligible.filter((third) => close.some((rival) => compareCells(third, rival) < 0));
  return [best, ...close, ...thirds, ...evaders.map((nth) => contenders[nth]!)];
}

/** The configurations that `choice` beats. The first is the best of those that differ from it in the fewest settings. */
export function sortLosers(
  cells: readonly SweepCell[],
  { cell, compared, losers }: Recommendation,
): number[] {
  // A configuration that stays partitioned or did not finish comes last, however little it lost.
  const eligible = selectEligible(compared.map((nth) => cells[nth]!));
  const isOut = (nth: number): number => Number(!eligible.includes(cells[nth]!));
  const countChanges = (nth: number): number =>
    Object.entries(cells[nth]!.values).filter(([path, value]) => cells[cell]!.values[path] !== value).length;
  return losers.toReversed().toSorted((a, b) => isOut(a) - isOut(b) || countChanges(a) - countChanges(b));
}

/** The case that a matrix draws: the first in which some configuration beats another. */
export function findDrawnChoice(choices: readonly Recommendation[]): Recommendation | undefined {
  return choices.find(hasWinner) ?? choices[0];
}

/** The configurations that get a timeline beside a map. Undefined if there is nothing to choose. */
export function selectDrawnOnMap(contenders: readonly SweepCell[]): readonly number[] | undefined {
  const choice = findDrawnChoice(recommend(contenders));
  if (choice === undefined) return undefined;
  const { cell, compared, evaders, equals } = choice;
  if (compared.length <= ALL_DRAWN_MAX) return compared;
  return [cell, ...evaders, ...sortLosers(contenders, choice), ...equals].slice(0, 2);
}
