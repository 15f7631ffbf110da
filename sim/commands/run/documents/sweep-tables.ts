/** The tables of a sweep: the means of each configuration, the worst runs, and how to repeat each configuration. */
import { formatCellLabel, formatCellName, seconds } from '../../../../reports/sweep/label.ts';
import type { SweepCell, SweepReport } from '../../../analysis/sweep/sweep.ts';
import type { ExpectationCounts } from '../../../analysis/result/result.ts';
import { formatCounted, formatNumber, formatSeconds } from '../../../text/phrases.ts';
import { type JobOutcome, jobOutcomes } from '../../../analysis/result/job-outcomes.ts';
import { describeWhy } from '../../../output/document/why.ts';
import {
  type Blocks,
  column,
  countRest,
  command,
  details,
  group,
  literal,
  paragraph,
  section,
} from '../../../output/document/blocks.ts';
import { CONFIGURATIONS_MAX } from '../../../output/document/configurations.ts';
import type { Inline } from '../../../output/document/document.ts';
import { tabulateMeasures } from '../../../output/document/measures.ts';
import { nameOutcome, readVocabulary } from '../../../output/words/vocabulary.ts';
import { formatMean } from '../../../output/sweep/remarks.ts';
import { type ProblemSummary, rateSummary } from '../../../analysis/result/problem-summary.ts';
import { getHeadlineWords } from '../../../output/words/headline-kinds.ts';
import { getProblemMark } from '../../../output/words/outcome-words.ts';

/** An expectation may demand damage, so a tick or a cross would point to the wrong configuration. */
const VERDICTS = { passed: 'met', failed: 'not met', unknown: 'undecided' } as const;
const RANKING = 'Ranked by their worst outcome, and then by the columns of the scorecard.';

/** What happened in the worst run of each configuration, and why. */
export function describeEachWorstRun({ cells }: SweepReport): Blocks {
  return details(
    { id: 'causes', title: 'What happened, and why', summary: 'in the worst run of each configuration' },
    cells
      .slice(0, CONFIGURATIONS_MAX)
      .map(
        ({ name, worstAnswer: answer, worstCommand }) =>
          answer &&
          section(
            `${name}, seed ${answer.seed}`,
            paragraph(answer.sentence),
            describeWhy({ why: answer.why, chain: answer.chain }),
            command('Rerun', worstCommand),
          ),
      ),
  );
}

function listNumberColumns(outcomes: readonly JobOutcome[], cells: readonly SweepCell[]) {
  const words = readVocabulary(cells);
  const headings = [...outcomes.map((each) => nameOutcome(each, words)), 'publisher wait', 'consumer wait'];
  return headings.map((heading) => column('number', heading));
}

export function describeMeans(cells: readonly SweepCell[]): Blocks {
  const shown = cells.slice(0, CONFIGURATIONS_MAX);
  const outcomes = jobOutcomes.filter(
    (each) => each === 'lost' || shown.some(({ messages }) => messages[each].max > 0),
  );
  const formatWait = (range: SweepCell['withoutConfirm']): string =>
    range === null ? '-' : formatSeconds(range.mean);
  const rows = shown.map((cell) => ({
    cells: [
      formatCellName(cell),
      ...outcomes.map((outcome) => formatMean(cell.messages[outcome].mean)),
      formatWait(cell.withoutConfirm),
      formatWait(cell.withoutDelivery),
    ],
    // The messages of one side are lost once the partition heals.
    remark: cell.outcomes.some(({ outcome, runs }) => outcome === 'partitioned' && runs > 0)
      ? 'still partitioned'
      : '',
  }));
  const numbers = listNumberColumns(outcomes, cells);
  const title = 'Messages, mean per run';
  const measures = numbers.map(({ heading }, nth) => ({
    name: heading,
    cells: rows.map((row) => ({ value: null, text: row.cells[nth + 1]!, mark: 'none' as const })),
  }));
  const transposed = tabulateMeasures(
    title,
    shown.map((cell) => formatCellName(cell)),
    measures,
  );
  return group(
    { kind: 'table', isChoice: true, columns: [column('prose', title), ...numbers], rows, transposed },
    countRest(cells.length - shown.length, 'in the report'),
  );
}

export function describeWorstRuns({ worst, cells }: SweepReport): Blocks {
  const outcomes = jobOutcomes.filter((each) => each === 'lost' || worst.some(({ jobs }) => jobs[each] > 0));
  const numbers = listNumberColumns(outcomes, cells);
  const rows = worst.map((run) => ({
    cells: [
      cells.length > 1
        ? `${formatCellLabel(cells[run.cell]!, run.cell)}, seed ${run.seed}`
        : `seed ${run.seed}`,
      markProblem(run.problem),
      countMet(run.expectations),
      ...outcomes.map((outcome) => formatNumber(run.jobs[outcome])),
      seconds(run.withoutConfirm),
      seconds(run.withoutDelivery),
    ],
    remark: [`${run.sentence} `, literal(run.replayCommand)],
  }));
  const columns = [
    column('prose', 'run'),
    column('text', 'outcome'),
    column('text', 'expectations'),
    ...numbers,
  ];
  return details(
    { id: 'worst', title: 'Worst seeds', summary: 'with the commands that rerun them' },
    paragraph(worst.length === 0 ? 'No run finished.' : RANKING),
    { kind: 'table', columns, rows },
  );
}

export function describeConfigurations({ cells, expects }: SweepReport): Blocks {
  const rows = cells.map((cell, index) => ({
    cells: [
      formatCellLabel(cell, index),
      cell.worst === null ? 'no run finished' : markProblem(cell.worst),
      [
        expects ? VERDICTS[cell.verdict] : 'none',
        ...(cell.runFailures ?? []).flatMap(({ line, expected }) => [
          '; ',
          literal(expected),
          ` (line ${line})`,
        ]),
        ...cell.setFailures.map(
          ({ line, expected, observed }) =>
            `; across all seeds, line ${line}: ${expected}, observed ${String(observed)}`,
        ),
      ],
      [
        `${formatCounted(cell.runs, 'run')} from seed ${cell.firstSeed}`,
        cell.refused > 0 ? `, ${cell.refused} could not start` : '',
        cell.defects > 0 ? `, ${cell.defects} with an internal error` : '',
      ],
      [literal(cell.replayCommand)],
    ],
    remark: Object.entries(cell.values).flatMap(([path, value]) => [
      literal(`${path}: ${String(value)}`),
      ' ',
    ]),
  }));
  const headings = ['configuration', 'worst outcome', 'expectations', 'runs', 'rerun the first seed'];
  return details(
    { id: 'configurations', title: 'Configurations', summary: 'their settings and expectations' },
    { kind: 'table', columns: headings.map((heading) => column('prose', heading)), rows },
  );
}

function countMet({ held, failed, undecided }: ExpectationCounts): string {
  const all = held + failed + undecided;
  return all === 0 ? 'none' : `${held} of ${all} met${undecided === 0 ? '' : `, ${undecided} undecided`}`;
}

function markProblem(problem: ProblemSummary): Inline {
  const text = `${getProblemMark(problem)} ${getHeadlineWords(problem).label}`;
  return [{ text, style: 'strong', tone: rateSummary(problem) }];
}
