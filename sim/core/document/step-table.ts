/** The table of "Do this": a row for each change, and after each step the figures of the run with all steps so far. */
import type { AdviceStep, StepPart, StepRun, StepTable } from '../analysis/result/advice-steps.ts';
import type { ScorecardColumn } from '../analysis/result/scorecard-columns.ts';
import { isSubstantial } from '../analysis/result/substantial.ts';
import {
  formatScorecardCell,
  hasImpact,
  impactOrder,
  listShownColumns,
  nameColumn,
  readMeasure,
  type Scorecard,
} from '../analysis/verdict/index.ts';
import { formatInSeconds, formatNumber, formatShortList, list, quote } from '../analysis/words/phrases.ts';
import { type Blocks, column, listSpans, only, table, TERMINAL, tint } from './blocks.ts';
import type { Inline, TableBlock, TextSpan } from './document.ts';

/** More columns of figures would leave too little of 80 characters for the steps. */
const FIGURES_MAX = 4;
/** A longer figure, such as `1 full disk and 1 alarm`, takes the room of several. */
const FIGURE_CHARACTERS = 11;
const UNNAMED_MAX = 20;

/** If a table has too many columns, these are added up as `unprocessed`. */
const UNPROCESSED = ['unconfirmed', 'dropped', 'unroutable', 'stuck', 'parked', 'refused'] as const;

interface FigureColumn {
  readonly heading: string;
  readonly read: (run: StepRun) => TextSpan;
}

interface ChangeRow {
  readonly label: string;
  readonly text: Inline;
  /** The step that this change completes. Only such a row has figures. */
  readonly completes?: Partial<Pick<AdviceStep, 'run' | 'set' | 'note'>>;
}

export function describeSteps(steps: StepTable, title = steps.title, start = 'as written'): Blocks {
  const figures = chooseFigures(steps);
  const all: readonly ChangeRow[] = [
    { label: '', text: start, completes: { run: steps.as_written } },
    ...steps.rows.flatMap(listChangeRows),
  ];
  const listCells = ({ completes: { run } = {} }: ChangeRow): readonly Inline[] =>
    figures.map(({ read }) => (run && (run === steps.as_written || !run.is_unsettled) ? [read(run)] : ''));
  const columns = [column('prose', title), ...figures.map(({ heading }) => column('number', heading))];
  const remark = ({ completes: { note } = {} }: ChangeRow) => (note ? { note } : {});
  const numbered: TableBlock = {
    ...table([column('number'), ...columns], []),
    rows: all.map((row) => ({ cells: [row.label, row.text, ...listCells(row)], ...remark(row) })),
  };
  const stacked: TableBlock = {
    kind: 'table',
    isChoice: true,
    columns,
    rows: all.map((row) => ({
      cells: [
        [
          row.label && `${row.label} `,
          ...listSpans(row.text),
          ...(row.completes?.note ? [tint('muted', `. ${row.completes.note}`)] : []),
        ],
        ...listCells(row),
      ],
      set: row.completes?.set,
    })),
  };
  return [only(TERMINAL, numbered), only(['markdown', 'page'], stacked)];
}

function listParts(step: AdviceStep, nth: number): readonly StepPart[] {
  return step.parts ?? [{ ...step, label: String(nth + 1) }];
}

function listChangeRows(step: AdviceStep, nth: number): readonly ChangeRow[] {
  return listParts(step, nth).map(({ label, instruction, needs_code: needsCode }, index, { length }) => {
    const marks = [needsCode && 'code', step.role !== 'cure' && step.role].filter(Boolean);
    return {
      label: `${label}.`,
      text: [
        instruction.slice(0, -1),
        ...(marks.length === 0 ? [] : [tint('muted', ` (${marks.join(', ')})`)]),
      ],
      ...(index === length - 1 && { completes: step }),
    };
  });
}

/** What the rows have no room for, and why any of them lacks figures. */
export function remarkOnSteps({ rows, remarks }: StepTable): readonly string[] {
  const unsettled = rows.flatMap(({ run }, nth) => (run?.is_unsettled ? String(nth + 1) : []));
  const [steps, runs] =
    unsettled.length > 1
      ? ['Steps', 'have no figures, because their runs']
      : ['Step', 'has no figures, because its run'];
  return [
    ...rows.flatMap(listParts).flatMap(({ label, unnamed }) => {
      const names = unnamed?.map(quote) ?? [];
      const named = names.length > UNNAMED_MAX ? formatShortList(names, UNNAMED_MAX) : list(names);
      return unnamed ? `Step ${label} applies to ${named}.` : [];
    }),
    ...(unsettled.length === 0 ? [] : [`${steps} ${list(unsettled)} ${runs} had not settled at the end.`]),
    ...remarks,
  ];
}

/** The most serious columns, and a figure such as latency if the steps are about that. */
function chooseFigures({ as_written: asWritten, rows }: StepTable): readonly FigureColumn[] {
  const cards = [asWritten, ...rows.flatMap(({ run }) => (run && !run.is_unsettled ? run : []))].map(
    ({ scorecard }) => scorecard,
  );
  const metric = asWritten.other_metric && {
    heading: asWritten.other_metric.name,
    read: (run: StepRun) => ({ text: run.other_metric?.text ?? '' }),
  };
  const metricCharacters = asWritten.other_metric?.text.length ?? 0;
  const room = FIGURES_MAX - Math.ceil(metricCharacters / FIGURE_CHARACTERS);
  const all = listTellingColumns(cards);
  const summed = UNPROCESSED.filter((key) => all.includes(key));
  const sums = all.length > room && summed.length > 1;
  // The outage and the ending are what no other column implies.
  const rank = (key: ScorecardColumn): number =>
    key === 'not_recovered' ? Infinity : impactOrder.indexOf(key);
  const keys = all.filter((key) => !sums || !summed.slice(1).some((each) => each === key));
  const kept = new Set(keys.toSorted((a, b) => rank(a) - rank(b)).slice(0, Math.max(1, room)));
  // Several kinds of refusal would make a heading of many lines.
  const isMixed = new Set(cards.flatMap(({ refusals = [] }) => refusals)).size > 1;
  const figures = keys
    .filter((key) => kept.has(key))
    .map((key): FigureColumn => {
      if (sums && key === summed[0])
        return {
          heading: 'unprocessed',
          read: ({ scorecard }) => ({
            text: formatNumber(UNPROCESSED.reduce((sum, each) => sum + scorecard[each], 0)),
          }),
        };
      return { heading: nameColumn(key, isMixed ? [] : cards), read: (run) => formatFigure(run, key) };
    });
  return metric ? [...figures, metric] : figures;
}

/** A few refusals and duplicates follow any failover, so they are left out if they vanish as a side effect. */
function listTellingColumns(cards: readonly Scorecard[]): readonly ScorecardColumn[] {
  const all = listShownColumns(cards);
  const telling = all.filter(
    (key) =>
      (key !== 'refused' && key !== 'duplicates') ||
      hasImpact(cards.at(-1)!, key) ||
      cards.some((card) => isSubstantial(key, readMeasure(card, key))),
  );
  return telling.some((key) => key !== 'outage') ? telling : all;
}

function formatFigure({ scorecard }: StepRun, key: ScorecardColumn): TextSpan {
  const { text, mark } = formatScorecardCell([scorecard], key, formatInSeconds);
  return mark === 'lost' ? tint('lost', text) : { text };
}
