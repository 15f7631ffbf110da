/** One answer for a matrix with several cases, such as nine faults that each meet three strategies. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { Answer } from '../../analysis/result/answer.ts';
import { quoteIfNeeded } from '../sweep/recommendation-words.ts';
import type { Recommendation, SweepCell, SweepReport } from '../../analysis/sweep/sweep.ts';
import { formatCounted, formatNumber, list } from '../../text/phrases.ts';
import { describeChoice, labelWinners } from './answer-of-sweep.ts';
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

export interface JudgedCases {
  readonly cases: readonly JudgedCase[];
  /** The report's answer, with its headline and advice replaced by those for all cases. */
  readonly answer: Answer;
}

/** Judges each case, and all together. Undefined unless one file has several cases with the same configurations. */
export function judgeCases(report: SweepReport): JudgedCases | undefined {
  const { cells, recommendations, answer, contenders = cells } = report;
  if (recommendations.length < 2 || new Set(cells.map(({ file }) => file)).size > 1) return undefined;
  const { length_map: map } = answer;
  const facts = { cells, recommendations, mapped: map && { ...report, map, contenders } };
  const judged = recommendations.map((choice) => {
    const named = nameWithinCase(cells, choice);
    const { do_this: advice, sentence } = describeChoice(choice, facts);
    const winners = advice === null ? [] : [choice.cell, ...choice.equals].map((nth) => named[nth]!.name);
    const own = choice.compared.map((nth) => named[nth]!);
    return { name: nameCase(choice, recommendations), choice, cells: own, winners, sentence };
  });
  const isGrid =
    judged.length * judged[0]!.cells.length === cells.length &&
    new Set(judged.map((each) => JSON.stringify(each.cells.map(({ name }) => name)))).size === 1;
  if (!isGrid) return undefined;
  if (report.isWithheld) return { cases: judged, answer };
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
  const advice = best ? describeChoice(best.choice, facts).do_this : null;
  const conclusion = best
    ? { label: labelWinners(facts), heading: `Use ${best.name}, which is beaten in no case.` }
    : { label: 'No clear winner', heading: describeDraw(judged) };
  return {
    cases: judged,
    answer: { ...answer, ...conclusion, sentence: countWins(judged), do_this: advice },
  };
}

function describeDraw(cases: readonly JudgedCase[]): string {
  return cases.some(({ winners }) => winners.length > 0)
    ? 'No configuration is the best in every case.'
    : 'These runs show no winner.';
}

/** `pause_minority wins 5 of 9 cases and autoheal 2; 2 have no winner.` A shared win counts for each. */
function countWins(cases: readonly JudgedCase[]): string {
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
