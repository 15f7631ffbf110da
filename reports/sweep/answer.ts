/** The configuration to take, and the order in which a page shows the others. */
import { compareCells, selectEligible } from '../../sim/analysis/sweep/measures.ts';
import type { Recommendation, SweepCell, SweepReport } from '../../sim/analysis/sweep/sweep.ts';
import type { DrawnConfiguration } from '../../sim/output/document/stacked-runs.ts';
import { ROWS_MAX } from './label.ts';
import type { LengthMap } from '../../sim/analysis/result/length-map.ts';
import { findDrawnChoice, selectDrawnOnMap } from '../../sim/analysis/sweep/contest.ts';
import { mapWrittenRuns, markRows, type RowMarks } from '../../sim/output/sweep/map-rows.ts';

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

/** The configuration to mark as the best. Null for several cases, which each have their own. */
export function findOnlyChoice(report: SweepReport): number | null {
  return report.recommendations.length > 1 ? null : selectCompared(report).taken;
}

/** With up to this many configurations, all are drawn. With more, only the best few are, to leave room for a table. */
const ALL_DRAWN_MAX = 4;
const BEST_DRAWN = 3;

/** The configurations that get a timeline, in the order of the matrix. */
export function selectDrawn(
  report: SweepReport,
): readonly (DrawnConfiguration & { readonly cell: number })[] {
  const { cells, contenders } = report;
  // Different files get no timelines, because their events have no common time axis.
  if (new Set(cells.map(({ file }) => file)).size > 1) return [];
  return ((contenders && selectDrawnOnMap(contenders)) ?? selectDrawnAsWritten(report))
    .toSorted((a, b) => a - b)
    .map((cell) => {
      const { name, drawn, scorecards } = cells[cell]!;
      return { cell, name, drawn: drawn!, scorecards };
    });
}

function selectDrawnAsWritten(report: SweepReport): readonly number[] {
  const { cells } = report;
  const choice = findDrawnChoice(report.recommendations);
  const pool = choice && cells.length > ALL_DRAWN_MAX ? choice.compared : [...cells.keys()];
  const ranked = rankRivals(report, choice).filter((nth) => pool.includes(nth) && cells[nth]!.drawn);
  return pool.length > ALL_DRAWN_MAX ? putRepeatsLast(ranked, cells).slice(0, BEST_DRAWN) : ranked;
}

/** The best configuration and then its rivals, the nearest first. Without a choice, the worst come first. */
function rankRivals({ cells, worst }: SweepReport, choice: Recommendation | undefined): readonly number[] {
  // A configuration that stays partitioned or did not finish comes last among the rivals, however little it lost.
  const eligible = selectEligible(cells);
  const isOut = (nth: number): number => Number(!eligible.includes(cells[nth]!));
  const losers = choice?.losers.toReversed().toSorted((a, b) => isOut(a) - isOut(b)) ?? [];
  const nearest = choice ? [choice.cell, ...choice.evaders, ...choice.equals, ...losers] : [];
  return [...new Set([...nearest, ...worst.map(({ cell }) => cell), ...cells.keys()])];
}

/** Moves a configuration to the end if an earlier one has the same timeline, as when a setting had no effect. */
function putRepeatsLast(ranked: readonly number[], cells: readonly SweepCell[]): readonly number[] {
  const drawings = ranked.map((nth) => JSON.stringify(cells[nth]!.drawn!.lanes ?? nth));
  return [...new Set([...ranked.filter((_, at) => drawings.indexOf(drawings[at]!) === at), ...ranked])];
}

export interface ShownMap {
  readonly map: LengthMap;
  /** For each row of `map`, its place in the whole map. */
  readonly places: readonly number[];
  readonly marks: RowMarks;
}

/** Of too many rows, the best ones, the worst and the fix stay. */
export function selectShownMap(report: SweepReport): ShownMap {
  const whole = report.answer.length_map ?? mapWrittenRuns(report.cells);
  const { order } = selectCompared(report);
  const marks = markRows(report);
  const kept = new Set([...order.slice(0, ROWS_MAX), report.recommendations[0]?.cell, report.worst[0]?.cell]);
  const places = [...whole.rows.keys()].filter((nth) => kept.has(nth) || whole.rows[nth]!.isFix);
  const map = { ...whole, rows: places.map((nth) => whole.rows[nth]!) };
  return { map, places, marks: places.map((nth) => marks[nth]) };
}
