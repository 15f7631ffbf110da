/** The cells of a map in one placement of the fault. A cell is run when it is needed, and only once. */
import { selectOpen } from '../../../analysis/sweep/contest.ts';
import type { SweepCell } from '../../../analysis/sweep/sweep.ts';
import type { FaultPlacement } from '../../../fixes/trials/placements.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { type LengthSample, pickWorstPlacement, toMapContender } from '../../../output/sweep/map-rows.ts';
import type { PlannedSet } from '../../../runner/plan.ts';
import type { Rounds } from '../../../runner/rounds.ts';
import { concerns, type PlannedColumn } from './plan-columns.ts';
import { sampleLengths } from './sample-lengths.ts';

export class LengthGrid {
  /** For each column that has been run, the samples by row. */
  private readonly samples = new Map<PlannedColumn, Map<number, LengthSample>>();

  /** The lengths that may be run besides `longest`. They can be planned after that has run. */
  shorter: readonly PlannedColumn[] = [];

  constructor(
    readonly plans: readonly PlannedSet[],
    readonly longest: PlannedColumn,
    private readonly moved?: { readonly placement: FaultPlacement; readonly written: LengthGrid },
  ) {}

  /** Undefined if the fault is where it is written. */
  get placement(): FaultPlacement | undefined {
    return this.moved?.placement;
  }

  /** The columns that some configuration has run, the shortest fault first. */
  get columns(): readonly PlannedColumn[] {
    return [...this.samples.keys()].toSorted((a, b) => a.seconds! - b.seconds!);
  }

  /** Undefined if the cell was not run. */
  find(row: number, column: PlannedColumn): LengthSample | undefined {
    return this.samples.get(column)?.get(row);
  }

  /** Runs the cells of these rows in one column, unless they have been run. */
  *runCells(rows: readonly number[], column: PlannedColumn): Rounds<void> {
    const missing = rows.filter((row) => this.find(row, column) === undefined);
    if (missing.length === 0) return;
    const plans = missing.map((row) => this.plans[row]!);
    const made = yield* sampleLengths(plans, [column], this.placement);
    const known = getOrInsert(this.samples, column, () => new Map<number, LengthSample>());
    for (const [nth, row] of missing.entries()) known.set(row, made[nth]![0]!);
  }

  /**
   * The next column that one of these rows lacks. They all meet the same faults: those that concern any of them, and
   * those that the map has already. Races come first, since they most often change the lead.
   */
  findMissing(rows: readonly number[]): PlannedColumn | undefined {
    const isNeeded = (column: PlannedColumn): boolean =>
      this.samples.has(column) || rows.some((row) => concerns(column, this.plans[row]!.scenario));
    return [this.longest, ...this.shorter.toSorted((a, b) => b.seeds - a.seeds)].find(
      (column) => isNeeded(column) && rows.some((row) => this.find(row, column) === undefined),
    );
  }

  /**
   * The figures by which a configuration ranks so far. Until it has run in another placement, those of the written one
   * stand in, because its worst placement is no better.
   */
  toContender(cell: SweepCell, row: number): SweepCell {
    if (this.find(row, this.longest) === undefined) return this.moved!.written.toContender(cell, row);
    const columns = this.columns.filter((column) => this.find(row, column) !== undefined);
    const samples = columns.map((column) => this.find(row, column)!);
    return toMapContender(cell, columns, samples);
  }
}

/** Each configuration at its worst in these placements. */
export function listContenders(
  grids: readonly LengthGrid[],
  cells: readonly SweepCell[],
): readonly SweepCell[] {
  return cells.map((cell, row) => toWorstContender(grids, cell, row));
}

function toWorstContender(grids: readonly LengthGrid[], cell: SweepCell, row: number): SweepCell {
  return grids.map((grid) => grid.toContender(cell, row)).reduce(pickWorstPlacement);
}

/** Runs the longest fault in another placement, for the rows `kept` and for those that could beat them. */
export function* runLongest(
  grid: LengthGrid,
  cells: readonly SweepCell[],
  kept: readonly number[],
): Rounds<void> {
  for (let rows = kept; rows.length > 0;) {
    yield* grid.runCells(rows, grid.longest);
    rows = selectOpen(listContenders([grid], cells)).filter((row) => !grid.find(row, grid.longest));
  }
}

/**
 * Runs one column at a time for the configurations that can still win, and for the rows `kept`, until these have all
 * their cells. If the leader does badly, a configuration that was behind gets its runs after all.
 */
export function* runContest(
  grids: readonly LengthGrid[],
  cells: readonly SweepCell[],
  kept: readonly number[] = [],
): Rounds<readonly SweepCell[]> {
  const contenders = [...listContenders(grids, cells)];
  for (;;) {
    const rows = [...new Set([...selectOpen(contenders), ...kept])];
    const grid = grids.find((each) => each.findMissing(rows) !== undefined);
    if (grid === undefined) return contenders;
    yield* grid.runCells(rows, grid.findMissing(rows)!);
    for (const row of rows) contenders[row] = toWorstContender(grids, cells[row]!, row);
  }
}
