/** The table of "Do this": a row for each change, and after each step the figures of the run with all steps so far. */
import type { AdviceStep, StepPart, StepRun, StepTable } from '../analysis/result/advice-steps.ts';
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
import { formatShortList, list, quote } from '../analysis/words/phrases.ts';
import { type Blocks, column, listSpans, only, stripStyles, table, TERMINAL, tint } from './blocks.ts';
import type { Inline, TableBlock, TextSpan } from './document.ts';
import { isSubstantial } from '../analysis/result/substantial.ts';

/** Wider figures leave too little of 80 columns for the steps, so they follow them, with a row for each measure. */
const FIGURE_COLUMNS_MAX = 44;

/** So do figures whose heading would take more lines than this. */
const HEADING_WORDS_MAX = 4;

/** And figures that would make a change take more lines than this. */
const ROW_LINES_MAX = 3;

/** What 80 columns leave beside the label of the field. */
const TABLE_COLUMNS = 72;
/** Below this width of the changes, the terminal wraps the headings of the figures. */
const COMFORTABLE_COLUMNS = 30;

const UNNAMED_MAX = 20;

interface ChangeRow {
  readonly label: string;
  readonly text: Inline;
  /** The number of the step that this change completes. Only such a row has figures. */
  readonly completes: number | undefined;
}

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
  const figures = runs.map((run) => (run ? listFigures(run, keys) : undefined));
  const changes = rows.flatMap(listChangeRows);
  const all = [{ label: '', text: start, completes: 0 }, ...changes];
  const listCells = ({ completes }: ChangeRow): readonly Inline[] =>
    headings.map((_, nth) => [figures[completes ?? -1]?.[nth] ?? '']);
  const columns = [column('prose', title), ...headings.map((heading) => column('number', heading))];
  const numbered = table(
    [column('number'), ...columns],
    all.map((row) => [row.label, row.text, ...listCells(row)]),
  );
  const stacked: TableBlock = {
    kind: 'table',
    isChoice: true,
    columns,
    rows: all.map((row) => ({
      cells: [[row.label && `${row.label} `, ...listSpans(row.text)], ...listCells(row)],
      set: rows[(row.completes ?? 0) - 1]?.set,
    })),
  };
  const measureFigures = (wrapsHeadings: boolean): number =>
    headings.reduce((sum, heading, nth) => {
      const cells = figures.map((row) => row?.[nth]!.text ?? '');
      const texts = [...(wrapsHeadings ? heading.split(' ') : [heading]), ...cells];
      return sum + 2 + Math.max(...texts.map(({ length }) => length));
    }, 0);
  const rest = TABLE_COLUMNS - 2 - Math.max(...all.map(({ label }) => label.length));
  const room = Math.min(
    rest - measureFigures(true),
    Math.max(rest - measureFigures(false), COMFORTABLE_COLUMNS),
  );
  const isCrowded =
    measureFigures(true) > FIGURE_COLUMNS_MAX ||
    (keys.length > 1 && headings.some((heading) => heading.split(' ').length > HEADING_WORDS_MAX)) ||
    changes.some(({ text }) => countLines(stripStyles(text), room) > ROW_LINES_MAX);
  const measured = figures.flatMap((cells, nth) =>
    cells ? { cells, name: nth === 0 ? start : `step ${nth}` } : [],
  );
  const byMeasure = [
    table(
      [column('number'), column('prose', title)],
      changes.map(({ label, text }) => [label, text]),
    ),
    {
      ...table(
        [column('text'), ...measured.map(({ name }) => column('number', name))],
        headings.map((heading, nth) => [heading, ...measured.map(({ cells }) => [cells[nth]!])]),
      ),
      isByMeasure: true,
    },
  ];
  return [only(TERMINAL, isCrowded ? byMeasure : numbered), only(['markdown', 'page'], stacked)];
}

function listParts(step: AdviceStep, nth: number): readonly StepPart[] {
  return step.parts ?? [{ ...step, label: String(nth + 1) }];
}

function listChangeRows(step: AdviceStep, nth: number): readonly ChangeRow[] {
  const { role, other_gain: gain } = step;
  return listParts(step, nth).map(({ label, instruction }, index, { length }) => ({
    label: `${label}.`,
    text: [
      instruction.slice(0, -1),
      ...(role === undefined || role === 'cure' ? [] : [tint('muted', ` (${role})`)]),
      ...(gain === undefined || role !== undefined ? [] : [tint('muted', `. With ${gain}`)]),
    ],
    completes: index === length - 1 ? nth + 1 : undefined,
  }));
}

function countLines(text: string, columns: number): number {
  let [lines, used] = [0, Infinity];
  for (const { length } of text.split(' '))
    [lines, used] = used + 1 + length > columns ? [lines + 1, length] : [lines, used + 1 + length];
  return lines;
}

/** What the rows have no room for, and why any of them lacks figures. */
export function remarkOnSteps({ rows, remarks }: StepTable): readonly string[] {
  const parts = rows.flatMap(listParts);
  const findSteps = (test: (step: AdviceStep) => boolean): readonly string[] =>
    rows.flatMap((step, nth) => (test(step) ? String(nth + 1) : []));
  return [
    ...parts.flatMap(({ label, unnamed }) => {
      const names = unnamed?.map(quote) ?? [];
      const named = names.length > UNNAMED_MAX ? formatShortList(names, UNNAMED_MAX) : list(names);
      return unnamed ? `Step ${label} applies to ${named}.` : [];
    }),
    ...(parts.length > rows.length ? ['Steps with the same number were tested together.'] : []),
    ...remarkOn(
      findSteps(({ run }) => run === undefined),
      '{has|have} no figures, because the search could not make {its run|their runs}',
    ),
    ...remarkOn(
      findSteps(({ run }) => run?.is_unsettled === true),
      '{has|have} no figures, because {its run|their runs} had not settled at the end',
    ),
    ...remarkOn(
      findSteps(({ role }) => role === 'interim'),
      '{is|are} only needed until the later steps, and not in the patch',
    ),
    ...remarkOn(
      parts.flatMap(({ label, needs_code: needsCode }) => (needsCode ? label : [])),
      '{needs|need} application code',
    ),
    ...remarks,
  ];
}

/** In `predicate`, `{one|several}` agrees with the steps. */
function remarkOn(labels: readonly string[], predicate: string): readonly string[] {
  const [noun, form] = labels.length > 1 ? ['Steps', '$2'] : ['Step', '$1'];
  const agreeing = predicate.replaceAll(/\{([a-z ]+)\|([a-z ]+)\}/g, form);
  return labels.length === 0 ? [] : [`${noun} ${list(labels)} ${agreeing}.`];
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
