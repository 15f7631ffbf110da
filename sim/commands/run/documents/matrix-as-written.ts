/** The part of a matrix's answer about the fault as written: the timelines, `Why`, and without a map a table. */
import { selectDrawn } from '../../../../reports/sweep/answer.ts';
import { findDrawnChoice } from '../../../analysis/sweep/contest.ts';
import { stateChoice } from '../../../output/comparison/choice-words.ts';
import { rankedColumns } from '../../../analysis/result/scorecard-columns.ts';
import { countWins, judgeCases, type JudgedCase } from '../../../output/comparison/answer-of-cases.ts';
import { nameWithinCase } from '../../../output/comparison/case-names.ts';
import { classifyMapCell } from '../../../analysis/sweep/map-outcomes.ts';
import { MAP_OUTCOMES } from '../../../output/sweep/map-outcomes.ts';
import { isConclusive } from '../../../analysis/sweep/judge-choice.ts';
import { describeFurtherLead } from '../../../output/sweep/recommendation-words.ts';
import { formatColumn } from '../../../output/scorecard/scorecard-words.ts';
import { formatWorstOutcome } from '../../../output/sweep/endings.ts';
import { compareSeverity } from '../../../analysis/scorecard/run-order.ts';
import { countUnfinishedRuns } from '../../../analysis/sweep/measures.ts';
import type { Recommendation, SweepCell, SweepReport } from '../../../analysis/sweep/sweep.ts';
import { hasProblem, mergeScorecards } from '../../../analysis/scorecard/scorecard.ts';
import {
  BEYOND_BRIEF,
  type Blocks,
  column,
  countRest,
  remark,
  group,
  only,
  paragraph,
  tint,
} from '../../../output/document/blocks.ts';
import {
  CONFIGURATIONS_MAX,
  MAP_TONES,
  tabulateConfigurations,
} from '../../../output/document/configurations.ts';
import { describeStackedRuns, explainStackedRuns } from '../../../output/document/stacked-runs.ts';
import { tabulateWritten } from './length-map.ts';

/** A table with more figures in a row does not fit 80 columns beside the names. */
const FIGURES_MAX = 4;
const PROBLEMS_MAX = 3;

export function describeWritten(sweep: SweepReport): Blocks {
  const cases = judgeCases(sweep);
  const drawn = selectDrawn(sweep);
  const isAllDrawn = drawn.length === sweep.cells.length;
  const isMapped = sweep.answer.length_map !== undefined;
  // If only one case is drawn, its timelines are named without the case where the opening sentence names it.
  const choice = cases && !isAllDrawn && !isMapped ? findDrawnChoice(sweep.recommendations) : undefined;
  const named = choice ? nameWithinCase(sweep.cells, choice) : sweep.cells;
  const runs = drawn.map((each) => ({ ...each, name: named[each.cell]!.name }));
  const timelines = describeStackedRuns(runs);
  const why = timelines ? explainStackedRuns(runs) : explainWorstRun(sweep);
  if (isMapped) return [timelines, only(BEYOND_BRIEF, group(tabulateWritten(sweep))), why];
  const inFull = tabulateConfigurations(sweep.answer);
  return [
    timelines,
    cases && group(tabulateCases(cases, sweep)),
    only('brief', !cases && !(timelines && isAllDrawn) && group(tabulateInWords(sweep) ?? inFull)),
    only(BEYOND_BRIEF, group(inFull)),
    why,
  ];
}

/** How the configurations of a matrix without a map compare. There must be a choice. */
export function describeWrittenLead(sweep: SweepReport): string {
  const { answer, recommendations, isWithheld } = sweep;
  const choice = findDrawnChoice(recommendations)!;
  const cases = judgeCases(sweep);
  const ofCase = cases?.find((each) => each.choice === choice);
  // The answer of a withheld choice also says why it is withheld.
  const own = isWithheld ? stateChoice(recommendations[0]!, sweep).sentence : answer.sentence;
  const hasLead = isWithheld ? isConclusive(recommendations[0]!, sweep) : answer.do_this !== null;
  return [
    ...(cases ? [countWins(cases), ofCase!.sentence] : [own]),
    ...((ofCase ? ofCase.winners.length > 0 : hasLead) ? explainCloseRivals(sweep, choice) : []),
  ].join(' ');
}

/**
 * Says why the best configuration beats each further rival whose timeline looks no worse. The opening sentence only
 * covers the worst rival.
 */
function explainCloseRivals(sweep: SweepReport, choice: Recommendation): readonly string[] {
  const cells = nameWithinCase(sweep.cells, choice);
  const own = cells[choice.cell]!;
  return selectDrawn(sweep)
    .filter(({ cell }) => choice.losers.indexOf(cell) > 0)
    .filter(({ drawn }) => compareSeverity(drawn.scorecard, own.drawn!.scorecard) <= 0)
    .map(({ cell }) => describeFurtherLead(own, cells[cell]!, countUnfinishedRuns(cells[cell]!) > 0));
}

/** The table of cases, for a page. Null unless the matrix has several cases. */
export function tabulateWrittenCases(sweep: SweepReport): Blocks {
  const cases = judgeCases(sweep);
  return cases && tabulateCases(cases, sweep);
}

/** A row for each case, and a column for each configuration. */
function tabulateCases(cases: readonly JudgedCase[], { answer }: SweepReport): Blocks {
  const shown = cases.slice(0, CONFIGURATIONS_MAX);
  const classify = ({ scorecards }: SweepCell) => classifyMapCell({ scorecard: mergeScorecards(scorecards) });
  const describeCell = (cell: SweepCell, winners: readonly string[]) => {
    const text = `${winners.includes(cell.name) ? '✓ ' : ''}${formatWorstOutcome(cell.scorecards)}`;
    return [tint(MAP_TONES[classify(cell)], text)];
  };
  const hasStake = shown.some(({ cells }) => cells.map(classify).includes('at_stake'));
  const stake = hasStake ? ` At risk: ${MAP_OUTCOMES.at_stake.meaning}.` : '';
  return [
    {
      kind: 'table',
      isChoice: true,
      // A terminal may split the table only if it has many columns. Otherwise a long name gets a line of its own.
      isByMeasure: cases[0]!.cells.length > FIGURES_MAX,
      columns: [
        column('prose', answer.table?.title),
        ...cases[0]!.cells.map(({ name }) => column('number', name)),
      ],
      rows: shown.map(({ name, cells, winners }) => ({
        cells: [name, ...cells.map((cell) => describeCell(cell, winners))],
      })),
    },
    countRest(cases.length - shown.length, 'in the report'),
    paragraph([tint('muted', `Each cell has its worst outcome. ✓ marks the best of a row.${stake}`)]),
  ];
}

/** A line for each configuration with its worst problems. Undefined if the table of all figures is narrow enough. */
function tabulateInWords({ answer: { table: trials }, cells }: SweepReport): Blocks {
  if (trials === undefined || trials.columns.length <= FIGURES_MAX) return undefined;
  const rows = trials.rows.flatMap(({ name, role, remark }, nth) => {
    const { scorecards } = cells[nth]!;
    const problems = rankedColumns
      .filter((each) => scorecards.some((run) => hasProblem(run, each)))
      .slice(0, PROBLEMS_MAX)
      .map((each) => formatColumn(scorecards, each));
    const text = problems.join(', ') || formatWorstOutcome(scorecards);
    if (role === 'advice') return { cells: [name, text], remark, role: 'recommended' as const };
    return nth < CONFIGURATIONS_MAX ? { cells: [name, text], remark } : [];
  });
  return [
    {
      kind: 'table',
      isChoice: true,
      columns: [column('text', trials.title), column('prose', 'worst impacts')],
      rows,
    },
    countRest(trials.rows.length - rows.length, 'in the report'),
  ];
}

/** The "Why" of the worst run, for a matrix that has no timelines. */
function explainWorstRun({ cells, worst: [first] }: SweepReport): Blocks {
  const { name, worstAnswer: answer } = cells[first?.cell ?? -1] ?? {};
  return answer?.why ? remark('Why', `With ${name}, seed ${answer.seed}: ${answer.why}`) : null;
}
