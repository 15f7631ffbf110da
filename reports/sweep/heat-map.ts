/**
 * A heat map of the outcomes of each configuration. A field shows in how many seeds the outcome occurred, as a colour
 * and as a number.
 */
import type { TopLevelSpec } from 'vega-lite';
import type { OutcomeShare, SweepCell, SweepOutcome, SweepReport } from '../../sim/analysis/sweep/sweep.ts';
import { type JobOutcome, jobOutcomes, refusalOutcomes } from '../../sim/analysis/result/job-outcomes.ts';
import { html } from '../page/markup.ts';
import { type ColourName, colour } from '../page/palette.ts';
import { renderDataTable } from '../page/table.ts';
import { describeOmittedRows, type Figure } from './figure.ts';
import { formatCellLabel, formatPercent, ROWS_MAX } from './label.ts';
import { formatCounted } from '../../sim/text/phrases.ts';
import { layOutBands, encodeColumns, type Room, labelBands } from './chart-style.ts';

const OUTCOME_WORDS: Readonly<Record<SweepOutcome, string>> = {
  failed: 'expectation not met',
  unknown: 'reached a limit',
  ...(Object.fromEntries(jobOutcomes.map((outcome) => [outcome, outcome])) as Record<JobOutcome, string>),
  delivered_after_ack: 'redelivered after ack',
  delivered_out_of_order: 'out of order',
  partitioned: 'still partitioned',
  stalled: 'still stalled',
};

/** The colours that these outcomes have on every page. Other outcomes are amber. */
const COLOURS: Readonly<Partial<Record<SweepOutcome, ColourName>>> = {
  lost: 'lost',
  ...Object.fromEntries(refusalOutcomes.map((outcome) => [outcome, 'unconfirmed'] as const)),
  stuck: 'stalled',
  circling: 'stalled',
  stalled: 'stalled',
  duplicates: 'duplicated',
  delivered_after_ack: 'redelivered',
  partitioned: 'fault',
};

/** More headings have to stand upright. */
const LEVEL_HEADINGS_MAX = 9;

function drawHeatMap(
  cells: readonly SweepCell[],
  columns: readonly SweepOutcome[],
  room: Room,
): TopLevelSpec {
  const isTight = room.isNarrow || columns.length > LEVEL_HEADINGS_MAX;
  const { frame, y } = layOutBands(cells.map(formatCellLabel), room, {
    top: isTight ? 140 : 52,
    right: 6,
    bottom: 6,
  });
  const values = cells.flatMap((cell, row) =>
    columns.map((outcome, column) => {
      const { runs } = findShare(cell, outcome);
      const text = `${runs}${room.isNarrow ? '/' : ' of '}${cell.runs}`;
      return { row, column, outcome, share: runs / Math.max(1, cell.runs), text };
    }),
  );
  const headings = columns.map((outcome) => OUTCOME_WORDS[outcome]);
  const range = columns.map((outcome) => colour(COLOURS[outcome] ?? 'unsure'));
  return {
    ...frame,
    data: { values },
    encoding: {
      y,
      x: encodeColumns(
        headings,
        isTight
          ? { labelAngle: -90 }
          : { labelExpr: `split(${labelBands(headings)}, ' ')`, labelBaseline: 'top', labelPadding: 46 },
      ),
    },
    layer: [
      {
        mark: 'rect',
        encoding: {
          color: { field: 'outcome', type: 'nominal', legend: null, scale: { domain: [...columns], range } },
          // The fill is pale, so that the text on it stays readable.
          opacity: {
            field: 'share',
            type: 'quantitative',
            legend: null,
            scale: { domain: [0, 1], range: [0.03, 0.5] },
          },
        },
      },
      { mark: 'text', encoding: { text: { field: 'text' } } },
    ],
  };
}

export function chartHeatMap({ cells, expects }: SweepReport): Figure {
  const columns = chooseColumns(cells, expects);
  const drawn = cells.slice(0, ROWS_MAX);
  return {
    heading: 'Outcomes by configuration',
    draw: (room) => [drawHeatMap(drawn, columns, room)],
    description: `Number of seeds with each outcome, by configuration: ${drawn
      .map(
        (cell, row) =>
          `${formatCellLabel(cell, row)}: ${columns.map((outcome) => `${OUTCOME_WORDS[outcome]} ${findShare(cell, outcome).runs}`).join(', ')}`,
      )
      .join('; ')}.`,
    note: html`The number of seeds with each outcome; a run can have several.${describeOmittedRows(cells)}`,
    table: renderDataTable(
      'Seeds with each outcome, with the share and its 95% Wilson interval in brackets',
      ['configuration', 'runs', ...columns.map((outcome) => OUTCOME_WORDS[outcome])],
      cells.map((cell, row) => [
        formatCellLabel(cell, row),
        cell.runs,
        ...columns.map((outcome) => formatShare(findShare(cell, outcome), cell.runs)),
      ]),
    ),
  };
}

/** The outcomes that occurred, and always `lost`. */
function chooseColumns(cells: readonly SweepCell[], expects: boolean): readonly SweepOutcome[] {
  return (Object.keys(OUTCOME_WORDS) as SweepOutcome[]).filter(
    (outcome) =>
      (outcome === 'failed' && expects) ||
      outcome === 'lost' ||
      cells.some((cell) => findShare(cell, outcome).runs > 0),
  );
}

function findShare({ outcomes }: SweepCell, outcome: SweepOutcome): OutcomeShare {
  return (
    outcomes.find((share) => share.outcome === outcome) ?? { outcome, runs: 0, interval: { from: 0, to: 1 } }
  );
}

function formatShare({ runs, interval }: OutcomeShare, of: number): string {
  if (of === 0) return 'no run';
  return `${formatCounted(runs, 'seed')} (${formatPercent(runs / of)}, ${formatPercent(interval.from)} to ${formatPercent(interval.to)})`;
}
