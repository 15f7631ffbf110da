/**
 * The first part of a matrix's answer, about the fault as written: the opening sentence, the timelines, a table and
 * `Why`. It does not depend on the map of other fault lengths.
 */
import { findDrawnChoice, selectDrawn } from '../../../../reports/sweep/answer.ts';
import { rankedColumns } from '../../../analysis/result/scorecard-columns.ts';
import {
  concludeMatrix,
  countWins,
  judgeCases,
  type JudgedCase,
} from '../../../output/comparison/answer-of-cases.ts';
import { nameWithinCase } from '../../../output/comparison/case-names.ts';
import { classifyMapCell } from '../../../analysis/sweep/map-outcomes.ts';
import { MAP_OUTCOMES } from '../../../output/sweep/map-outcomes.ts';
import { isConclusive } from '../../../analysis/sweep/judge-choice.ts';
import { describeFurtherLead } from '../../../output/sweep/recommendation-words.ts';
import { formatColumn } from '../../../output/scorecard/scorecard-words.ts';
import { formatWorstOutcome } from '../../../output/sweep/endings.ts';
import { compareSeverity } from '../../../analysis/scorecard/run-order.ts';
import { countUnfinishedRuns } from '../../../analysis/sweep/measures.ts';
import type { SweepCell, SweepReport } from '../../../analysis/sweep/sweep.ts';
import { hasProblem, mergeScorecards } from '../../../analysis/scorecard/scorecard.ts';
import { describeVerdict } from '../../../output/document/answer.ts';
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

/** A table with more figures in a row does not fit 80 columns beside the names. */
const FIGURES_MAX = 4;
const PROBLEMS_MAX = 3;

/** True if there is a choice, and other runs, such as with another length of the fault, might change it. */
export function isOpenToOtherRuns({ cells, recommendations, isWithheld }: SweepReport): boolean {
  return (
    isWithheld === true || (recommendations.length > 0 && cells.some(({ fault }) => fault !== undefined))
  );
}

function omitMap(sweep: SweepReport): SweepReport {
  return { ...sweep, ...sweep.written };
}

/**
 * Describes the runs as written. The text is the same whether or not a map follows. If a map could change the choice,
 * the label is "As written", and the conclusion has the verdict.
 */
export function describeWritten(sweep: SweepReport): Blocks {
  const written = omitMap(sweep);
  const cases = judgeCases(written);
  const drawn = selectDrawn(sweep);
  const isAllDrawn = drawn.length === sweep.cells.length;
  // If only one case is drawn, its timelines are named without the case, because the opening sentence names it.
  const named = cases && !isAllDrawn ? nameWithinCase(sweep.cells, findDrawnChoice(sweep)!) : sweep.cells;
  const runs = drawn.map((each) => ({ ...each, name: named[each.cell]!.name }));
  const timelines = describeStackedRuns(runs);
  const verdict = describeVerdict(concludeMatrix(written));
  const text = written.recommendations.length > 0 ? describeWrittenLead(sweep) : verdict.text;
  const inFull = tabulateConfigurations(written.answer);
  return [
    { ...verdict, text, ...(isOpenToOtherRuns(sweep) && { label: 'As written', tone: 'fault' as const }) },
    timelines,
    cases && group(tabulateCases(cases, written)),
    only('brief', !cases && !(timelines && isAllDrawn) && group(tabulateInWords(written) ?? inFull)),
    only(BEYOND_BRIEF, group(inFull)),
    timelines ? explainStackedRuns(runs) : explainWorstRun(sweep),
  ];
}

export function describeWrittenLead(sweep: SweepReport): string {
  const written = omitMap(sweep);
  const choice = findDrawnChoice(sweep);
  const cases = judgeCases(written);
  const ofCase = cases?.find((each) => each.choice === choice)!.sentence ?? [];
  return [cases ? countWins(cases) : written.answer.sentence, ofCase, explainCloseRivals(sweep)]
    .flat()
    .join(' ');
}

/**
 * Says why the best configuration beats each further rival whose timeline looks no worse. The opening sentence only
 * covers the worst rival.
 */
function explainCloseRivals(sweep: SweepReport): readonly string[] {
  const choice = findDrawnChoice(sweep);
  const written = omitMap(sweep);
  const winners = judgeCases(written)?.find((each) => each.choice === choice)!.winners;
  if (choice === undefined) return [];
  const hasLead = sweep.isWithheld
    ? isConclusive(written.recommendations[0]!, written)
    : written.answer.do_this !== null;
  if (winners ? winners.length === 0 : !hasLead) return [];
  const cells = nameWithinCase(sweep.cells, choice);
  const own = cells[choice.cell]!;
  return selectDrawn(sweep)
    .filter(({ cell }) => choice.losers.indexOf(cell) > 0)
    .filter(({ drawn }) => compareSeverity(drawn.scorecard, own.drawn!.scorecard) <= 0)
    .map(({ cell }) => describeFurtherLead(own, cells[cell]!, countUnfinishedRuns(cells[cell]!) > 0));
}

/** The table of cases, for a page. Null unless the matrix has several cases. */
export function tabulateWrittenCases(sweep: SweepReport): Blocks {
  const written = omitMap(sweep);
  const cases = judgeCases(written);
  return cases && tabulateCases(cases, written);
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
