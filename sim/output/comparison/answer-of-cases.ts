/** One answer for a matrix with several cases, such as nine faults that each meet three strategies. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { quoteIfNeeded } from '../sweep/recommendation-words.ts';
import type { Recommendation, SweepCell, SweepReport } from '../../analysis/sweep/sweep.ts';
import { formatCounted, formatNumber, list } from '../../text/phrases.ts';
import type { SetConclusion } from './answer-of-sweep.ts';
import { adviseChoice, labelWinners, stateChoice } from './choice-words.ts';
import { isConclusive, toRankedCells } from '../../analysis/sweep/judge-choice.ts';
import { nameCase, nameWithinCase } from './case-names.ts';

export interface JudgedCase {
  readonly name: string;
  readonly choice: Recommendation;
  /** Its configurations in the order of the matrix, with names that leave out the case. */
  readonly cells: readonly SweepCell[];
  /** The names of the winner and its equals. Empty if the case has no winner. */
  readonly winners: readonly string[];
  /** The conclusion for this case alone, which begins with its name. */
  readonly sentence: string;
}

/** Judges each case. Undefined unless one file has several cases with the same configurations. */
export function judgeCases(report: SweepReport): readonly JudgedCase[] | undefined {
  const { cells, recommendations } = report;
  if (recommendations.length < 2 || new Set(cells.map(({ file }) => file)).size > 1) return undefined;
  const facts = toRankedCells(report);
  const judged = recommendations.map((choice) => {
    const named = nameWithinCase(cells, choice);
    const { sentence } = stateChoice(choice, facts);
    const best = isConclusive(choice, facts) ? [choice.cell, ...choice.equals] : [];
    const winners = best.map((nth) => named[nth]!.name);
    const own = choice.compared.map((nth) => named[nth]!);
    return { name: nameCase(choice, recommendations), choice, cells: own, winners, sentence };
  });
  const isGrid =
    judged.length * judged[0]!.cells.length === cells.length &&
    new Set(judged.map((each) => JSON.stringify(each.cells.map(({ name }) => name)))).size === 1;
  return isGrid ? judged : undefined;
}

/** What people read first. The report's answer concludes on its first case, and this on all of them. */
export function concludeMatrix(report: SweepReport): SetConclusion {
  const judged = judgeCases(report);
  if (judged === undefined || report.isWithheld) return report.answer;
  const facts = toRankedCells(report);
  // A configuration must win each case that has a winner, and be among the losers of no other.
  const isNeverBeaten = (name: string): boolean =>
    judged.every(({ choice, cells: own, winners }) =>
      winners.length > 0
        ? winners.includes(name)
        : !choice.losers.includes(choice.compared[own.findIndex((cell) => cell.name === name)]!),
    );
  const [best] = judged.flatMap(({ choice, winners }) =>
    winners.flatMap((name, nth) =>
      isNeverBeaten(name) ? { name, choice: { ...choice, cell: [choice.cell, ...choice.equals][nth]! } } : [],
    ),
  );
  const common = { sentence: countWins(judged), gravity: report.answer.gravity, why: '' };
  if (best === undefined)
    return { ...common, label: 'No clear winner', heading: describeDraw(judged), do_this: null };
  return {
    ...common,
    label: labelWinners(facts),
    heading: `Use ${best.name}, which is beaten in no case.`,
    do_this: isConclusive(best.choice, facts) ? adviseChoice(best.choice, facts) : null,
  };
}

function describeDraw(cases: readonly JudgedCase[]): string {
  return cases.some(({ winners }) => winners.length > 0)
    ? 'No configuration is the best in every case.'
    : 'These runs show no winner.';
}

/** `pause_minority wins 5 of 9 cases and autoheal 2; 2 have no winner.` A shared win counts for each. */
export function countWins(cases: readonly JudgedCase[]): string {
  const all = formatCounted(cases.length, 'case');
  const open = cases.filter(({ winners }) => winners.length === 0).length;
  if (open === cases.length) return `None of the ${all} has a winner.`;
  const names = cases.flatMap(({ winners }) => winners);
  const wins = [...groupBy(names, (name) => name)]
    .toSorted(([, a], [, b]) => b.length - a.length)
    .map(([name, { length }], nth) =>
      nth === 0
        ? `${quoteIfNeeded(name)} wins ${formatNumber(length)} of ${all}`
        : `${quoteIfNeeded(name)} ${formatNumber(length)}`,
    );
  const shared = names.length + open > cases.length ? ', counting ties' : '';
  const rest = open === 0 ? '' : `; ${formatNumber(open)} ${open === 1 ? 'has' : 'have'} no winner`;
  return `${list(wins)}${shared}${rest}.`;
}
