/** The configuration to take, and the order in which a page shows the others. */
import {
  compareCells,
  dependsOnLength,
  mapWrittenRuns,
  markRows,
  type RowMarks,
  selectEligible,
  type SweepReport,
} from '../../sim/core/analysis/verdict/index.ts';
import type { DrawnConfiguration } from '../../sim/core/document/stacked-runs.ts';
import { ROWS_MAX } from './label.ts';
import type { LengthMap } from '../../sim/core/analysis/result/length-map.ts';

export interface Compared {
  readonly order: readonly number[];
  /** The configuration to take; null if there is nothing to choose. */
  readonly taken: number | null;
}

export function selectCompared(report: SweepReport): Compared {
  const { recommendations, answer, contenders: cells = report.cells } = report;
  const [choice] = recommendations;
  const taken = choice === undefined || answer.do_this === null ? null : choice.cell;
  const candidates = new Set(selectEligible(cells));
  const isLeftOut = (nth: number): number => Number(!candidates.has(cells[nth]!));
  const ranking = [...cells.keys()].toSorted(
    (a, b) => isLeftOut(a) - isLeftOut(b) || compareCells(cells[a]!, cells[b]!) || a - b,
  );
  const order = taken === null ? [...cells.keys()] : [taken, ...ranking.filter((cell) => cell !== taken)];
  return { order, taken };
}

/** Up to so many configurations are all drawn. Of more, fewer are, because their table needs room too. */
const ALL_DRAWN_MAX = 4;
const BEST_DRAWN = 3;

/** The configurations that get a timeline, in the order of the matrix. No map has a say in this. */
export function selectDrawn({
  cells,
  ...report
}: SweepReport): readonly (DrawnConfiguration & { readonly cell: number })[] {
  // Different files have nothing in common that one clock would show.
  if (new Set(cells.map(({ file }) => file)).size > 1) return [];
  const [choice] = (report.written ?? report).recommendations;
  // A configuration that stays partitioned or did not finish is no near rival, however little it lost.
  const eligible = selectEligible(cells);
  const isOut = (nth: number): number => Number(!eligible.includes(cells[nth]!));
  const losers = choice?.losers.toReversed().toSorted((a, b) => isOut(a) - isOut(b)) ?? [];
  const nearest = choice ? [choice.cell, ...choice.evaders, ...choice.equals, ...losers] : [];
  const ranked = [...new Set([...nearest, ...report.worst.map(({ cell }) => cell), ...cells.keys()])];
  const drawable = ranked.filter((nth) => cells[nth]!.drawn !== undefined);
  return drawable
    .slice(0, cells.length > ALL_DRAWN_MAX ? BEST_DRAWN : ALL_DRAWN_MAX)
    .toSorted((a, b) => a - b)
    .map((cell) => {
      const { name, drawn, scorecards } = cells[cell]!;
      return { cell, name, drawn: drawn!, scorecards };
    });
}

export interface ShownMap {
  readonly map: LengthMap;
  /** For each row of `map`, its place in the whole map. */
  readonly places: readonly number[];
  readonly marks: RowMarks;
}

/** Lengths are left out if they change nothing. Of too many rows, the best ones, the worst and the fix stay. */
export function selectShownMap(report: SweepReport): ShownMap {
  const { length_map: varied } = report.answer;
  const whole = varied && dependsOnLength(varied) ? varied : mapWrittenRuns(report.cells);
  const { order } = selectCompared(report);
  const marks = markRows(report);
  const kept = new Set([...order.slice(0, ROWS_MAX), report.recommendations[0]?.cell, report.worst[0]?.cell]);
  const places = [...whole.rows.keys()].filter((nth) => kept.has(nth) || whole.rows[nth]!.isFix);
  const map = { ...whole, rows: places.map((nth) => whole.rows[nth]!) };
  return { map, places, marks: places.map((nth) => marks[nth]) };
}
