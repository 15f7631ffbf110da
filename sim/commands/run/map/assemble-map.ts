/** Turns the runs of a matrix into its map: the lengths that were run, the written one, and a row for the fix. */
import type { LengthMap } from '../../../analysis/result/length-map.ts';
import type { MappedFacts } from '../../../analysis/sweep/judge-choice.ts';
import type { SweepCell } from '../../../analysis/sweep/sweep.ts';
import { describePlacement } from '../../../output/advice/case-names.ts';
import { buildMapRow, describeWrittenWorst, type LengthSample } from '../../../output/sweep/map-rows.ts';
import { describeOwnRun } from '../../../runs/fault-lengths.ts';
import type { SeedSet } from '../seed-set.ts';
import { labelConfigurations } from '../set-names.ts';
import { type LengthGrid, listContenders } from './length-grid.ts';
import { findUnmappedRace, omitAims, type PlannedColumn } from './plan-columns.ts';
import type { MovedGrid } from './try-placements.ts';

export interface SampledMatrix {
  /** The runs as written. */
  readonly sets: readonly SeedSet[];
  /** The other lengths, with the fault where it is written. */
  readonly grid: LengthGrid;
  readonly moved: readonly MovedGrid[];
}

/** The samples of the fix in each placement, one for each of `listMapColumns`. */
type FixSamples = ReadonlyMap<LengthGrid, readonly LengthSample[]>;

export function listRankedGrids({ grid, moved }: SampledMatrix): readonly LengthGrid[] {
  return [grid, ...moved.filter(({ changesChoice }) => changesChoice).map((each) => each.grid)];
}

/** The shortest fault first. Only the written placement has the written length. */
export function listMapColumns({ sets }: SampledMatrix, grid: LengthGrid): readonly PlannedColumn[] {
  if (grid.placement !== undefined) return grid.columns;
  const seconds = describeOwnRun(sets[0]!.plan.scenario).faultSeconds!;
  const seeds = Math.max(...sets.map(({ size }) => size));
  const written = { seconds, seeds, isWritten: true, isRanked: false, hasLightTraffic: false };
  return [...grid.columns, written].toSorted((a, b) => a.seconds! - b.seconds!);
}

export function assembleMap(
  cells: readonly SweepCell[],
  sampled: SampledMatrix,
  fix?: FixSamples,
): MappedFacts {
  const { sets, moved } = sampled;
  const labels = labelConfigurations(cells);
  const nouns = new Set(cells.map((cell) => cell.fault!.noun));
  const sampleWritten = (row: number): LengthSample => ({
    runs: sets[row]!.runs,
    seeds: sets[row]!.size,
    worst: describeWrittenWorst(cells[row]!),
  });
  const buildMap = (grid: LengthGrid): LengthMap => {
    const columns = listMapColumns(sampled, grid);
    const rows = cells.map(({ name }, row) =>
      buildMapRow(
        { name, label: labels[row]!, isFix: false },
        columns.map((column) => (column.isWritten ? sampleWritten(row) : grid.find(row, column))),
      ),
    );
    const ofFix = fix?.get(grid);
    return {
      fault: nouns.size > 1 ? 'fault' : [...nouns][0]!,
      columns: columns.map(omitAims),
      rows: ofFix
        ? [...rows, buildMapRow({ name: 'the fix', label: 'with the fix', isFix: true }, ofFix)]
        : rows,
    };
  };
  const placements = moved.map(({ grid, ...finding }) => ({
    ...buildMap(grid),
    where: describePlacement(grid.placement!.where),
    ...finding,
  }));
  const { shorter, longest } = sampled.grid;
  return {
    map: { ...buildMap(sampled.grid), ...(placements.length > 0 && { placements }) },
    contenders: listContenders(listRankedGrids(sampled), cells),
    hasUnmappedRace: sets.some(({ plan }) => findUnmappedRace(plan.scenario, [...shorter, longest]) !== null),
  };
}
