/** Tables about many runs: figures of several configurations side by side, or the spread of one configuration. */
import type { SweepCell, SweepOutcome } from '../report-data/sweep/sweep.ts';
import { secondsText } from '../words/phrases.ts';
import type { AnswerCell, AnswerRow, AnswerTable } from './answer.ts';
import { percentText } from './choice.ts';

interface Figure {
  readonly name: string;
  readonly valueOf: (cell: SweepCell) => number | null;
  readonly text: (value: number) => string;
  readonly mark?: AnswerCell['mark'];
  /** True if the row is left out while all configurations have 0. */
  readonly isOptional?: boolean;
}

const whole = (value: number): string => String(Number(value.toFixed(value < 10 ? 1 : 0)));
const runsWith =
  (wanted: SweepOutcome) =>
  ({ outcomes }: SweepCell): number =>
    outcomes.find(({ outcome }) => outcome === wanted)?.runs ?? 0;
const meanOf =
  (wanted: string) =>
  ({ figures }: SweepCell): number =>
    figures.find(({ figure }) => figure === wanted)?.mean ?? 0;

const figures: readonly Figure[] = [
  { name: 'lost', valueOf: ({ lostShare }) => lostShare, text: percentText, mark: 'lost' },
  { name: 'runs that lost', valueOf: runsWith('confirmed_lost'), text: String, isOptional: true },
  { name: 'still split', valueOf: runsWith('partitioned'), text: String, isOptional: true },
  { name: 'unconfirmed lost', valueOf: meanOf('unconfirmed_lost'), text: whole, isOptional: true },
  {
    name: 'publisher waits',
    valueOf: ({ withoutConfirm }) => withoutConfirm?.mean ?? null,
    text: secondsText,
  },
  {
    name: 'consumer waits',
    valueOf: ({ withoutDelivery }) => withoutDelivery?.mean ?? null,
    text: secondsText,
  },
  { name: 'twice', valueOf: meanOf('duplicated'), text: whole, mark: 'twice', isOptional: true },
];

/** A row for each figure and a column for each configuration. The best cells of a row are marked. */
export function comparedTable(cells: readonly SweepCell[]): AnswerTable {
  const rows = figures.flatMap((figure): readonly AnswerRow[] => {
    const values = cells.map(figure.valueOf);
    if (figure.isOptional === true && values.every((value) => value === 0)) return [];
    if (values.every((value) => value === null)) return [];
    const known = values.filter((value) => value !== null);
    const least = Math.min(...known);
    const most = Math.max(...known);
    const cellOf = (value: number | null): AnswerCell => {
      if (value === null) return { value, text: '-', mark: 'none' };
      const isBest = least < most && figure.text(value) === figure.text(least);
      const mark = value > 0 ? (figure.mark ?? 'none') : 'none';
      return { value, text: figure.text(value), mark: isBest ? 'better' : mark };
    };
    return [row(figure.name, values.map(cellOf))];
  });
  const runs = [...new Set(cells.map((cell) => cell.runs))];
  return {
    title: runs.length === 1 ? `${runs[0]} runs each` : 'average run',
    columns: cells.map(({ name }) => name),
    rows,
  };
}

/** The least, the average and the most of each figure over the runs of one configuration. */
export function spreadTable(cell: SweepCell): AnswerTable {
  const spreadOf = (wanted: string) => cell.figures.find(({ figure }) => figure === wanted);
  const counts = [
    ['confirmed lost', 'confirmed_lost', 'lost'],
    ['unconfirmed lost', 'unconfirmed_lost', 'lost'],
    ['came twice', 'duplicated', 'twice'],
  ] as const;
  const waits = [
    ['publisher waits', cell.withoutConfirm],
    ['consumer waits', cell.withoutDelivery],
  ] as const;
  return {
    title: `${cell.runs} runs`,
    columns: ['least', 'average', 'most'],
    rows: [
      ...counts.flatMap(([name, figure, mark]) => {
        const spread = spreadOf(figure);
        if (spread === undefined || (spread.max === 0 && figure !== 'confirmed_lost')) return [];
        const values = [spread.min, spread.mean, spread.max];
        return [
          row(
            name,
            values.map((value) => ({ value, text: whole(value), mark: value > 0 ? mark : 'none' })),
          ),
        ];
      }),
      ...waits.flatMap(([name, range]) => {
        if (range === null) return [];
        const values = [range.min, range.mean, range.max];
        return [
          row(
            name,
            values.map((value) => ({ value, text: secondsText(value), mark: 'none' })),
          ),
        ];
      }),
    ],
  };
}

function row(name: string, cells: readonly AnswerCell[]): AnswerRow {
  return { name, cells, role: 'other', remark: '', set: [] };
}
