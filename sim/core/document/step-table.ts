/** The table of "Do this": a row for each step, with the figures of the run with all steps so far. */
import type { StepRun, StepTable } from '../analysis/result/advice-steps.ts';
import type { ScorecardColumn } from '../analysis/result/scorecard-columns.ts';
import {
  compareScorecards,
  findTier,
  formatScorecardCell,
  hasImpact,
  listShownColumns,
  nameColumn,
  readMeasure,
  type Scorecard,
} from '../analysis/verdict/index.ts';
import { type Blocks, column, only, table, TERMINAL, tint } from './blocks.ts';
import type { TableBlock, TextSpan } from './document.ts';
import { isSubstantial } from '../analysis/result/substantial.ts';

/** Wider figures leave too little of 80 columns for the steps, so they follow them, with a row for each measure. */
const FIGURE_COLUMNS_MAX = 44;

/** So do figures whose heading would take more lines than this. */
const HEADING_WORDS_MAX = 4;

const ROLE_REMARKS = { interim: ' (until the later steps; not in the patch)', optional: ' (optional)' };

export function describeSteps(steps: StepTable, title = steps.title, start = 'as written'): Blocks {
  const { as_written: asWritten, rows } = steps;
  const runs = [asWritten, ...rows.map(({ run }) => (run?.is_unsettled ? undefined : run))];
  const cards = runs.flatMap((run) => run?.scorecard ?? []);
  const keys = chooseColumns(cards, steps);
  const metric = asWritten.other_metric?.name;
  // Several kinds of refusal would make a heading of many lines.
  const isMixed = new Set(cards.flatMap(({ refusals = [] }) => refusals)).size > 1;
  const headings = [
    ...keys.map((key) => nameColumn(key, isMixed ? [] : cards)),
    ...(metric === undefined ? [] : [metric]),
  ];
  const figures = runs.map((run) => (run ? listFigures(run, keys) : headings.map(() => ({ text: '-' }))));
  const names = [
    [start],
    ...rows.map(({ instruction, other_gain: gain, run, role }) => [
      instruction.slice(0, -1),
      ...(role === undefined || role === 'cure' ? [] : [tint('muted', ROLE_REMARKS[role])]),
      ...(gain === undefined || role !== undefined ? [] : [tint('muted', `. With ${gain}`)]),
      ...(run?.is_unsettled ? [tint('muted', ' (its run ended before it had settled)')] : []),
    ]),
  ];
  const columns = [column('prose', title), ...headings.map((heading) => column('number', heading))];
  const cells = figures.map((row) => row.map((span) => [span]));
  const numbered = table(
    [column('number'), ...columns],
    names.map((name, nth) => [nth === 0 ? '' : `${nth}.`, name, ...cells[nth]!]),
  );
  const stacked: TableBlock = {
    kind: 'table',
    isChoice: true,
    columns,
    rows: names.map((name, nth) => ({
      cells: [[nth === 0 ? '' : `${nth}. `, ...name], ...cells[nth]!],
      set: rows[nth - 1]?.set,
    })),
  };
  const width = headings.reduce((sum, heading, nth) => {
    const texts = [...heading.split(' '), ...figures.map((row) => row[nth]!.text)];
    return sum + 2 + Math.max(...texts.map(({ length }) => length));
  }, 0);
  const isTall = keys.length > 1 && headings.some((heading) => heading.split(' ').length > HEADING_WORDS_MAX);
  const byMeasure = [
    table(
      [column('number'), column('prose', title)],
      names.slice(1).map((name, nth) => [`${nth + 1}.`, name]),
    ),
    {
      ...table(
        [
          column('text'),
          column('number', start),
          ...rows.map((_, nth) => column('number', `step ${nth + 1}`)),
        ],
        headings.map((heading, nth) => [heading, ...cells.map((row) => row[nth]!)]),
      ),
      isByMeasure: true,
    },
  ];
  return [
    only(TERMINAL, width > FIGURE_COLUMNS_MAX || isTall ? byMeasure : numbered),
    only(['markdown', 'page'], stacked),
  ];
}

/** A few refusals and duplicates follow any failover, so they are left out if they vanish as a side effect. */
function chooseColumns(cards: readonly Scorecard[], { rows }: StepTable): readonly ScorecardColumn[] {
  const [first, last] = [cards[0]!, cards.at(-1)!];
  const changes = cards.slice(1).map((card, nth) => compareScorecards([cards[nth]!], [card]));
  const all = listShownColumns(cards);
  const largest = Math.max(...all.map((key) => (key === 'outage' ? 0 : readMeasure(first, key))));
  const telling = all.filter(
    (key) =>
      (key !== 'refused' && key !== 'duplicates') ||
      hasImpact(last, key) ||
      (first[key] === largest && (key === 'refused' || isSubstantial(key, largest))) ||
      cards.some((card) => readMeasure(card, key) > readMeasure(first, key)) ||
      rows.some(({ needed_in: need, role }) => role === undefined && need?.measure === key) ||
      changes.some(
        ({ better, worse }, nth) =>
          worse.includes(key) ||
          (better.length === 0 && cards[nth]![key] > 0 && cards[nth + 1]![key] === 0) ||
          (better.includes(key) && better.every((other) => other === key || findTier(other) > findTier(key))),
      ),
  );
  return telling.length > 0 ? telling : all;
}

function listFigures(
  { scorecard, other_metric: metric }: StepRun,
  keys: readonly ScorecardColumn[],
): readonly TextSpan[] {
  const cells = keys.map((key) => formatScorecardCell([scorecard], key));
  return [
    ...cells.map(({ text, mark }) => (mark === 'lost' ? tint('lost', text) : { text })),
    ...(metric ? [{ text: metric.text }] : []),
  ];
}
