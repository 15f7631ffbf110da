/**
 * Tries the choice of a matrix with the fault on other nodes, and with its clients apart. A configuration is only as
 * good as its worst placement, so the others need no runs until a chosen one does worse.
 */
import { selectOpen } from '../../../analysis/sweep/contest.ts';
import { isWorseRow } from '../../../analysis/sweep/map-outcomes.ts';
import { recommend } from '../../../analysis/sweep/recommendation.ts';
import type { SweepCell } from '../../../analysis/sweep/sweep.ts';
import type { FaultPlacement } from '../../../fixes/trials/placements.ts';
import { moveToOtherNodes } from '../../../fixes/trials/variations.ts';
import { buildMapRow, pickWorstPlacement } from '../../../output/sweep/map-rows.ts';
import type { PlannedSet } from '../../../runner/plan.ts';
import type { Rounds } from '../../../runner/rounds.ts';
import { findMainFault } from '../../../runs/fault-lengths.ts';
import { LengthGrid, listContenders, runContest, runLongest } from './length-grid.ts';

/** A placement on which the answer depends. */
export interface MovedGrid {
  readonly grid: LengthGrid;
  /** The chosen configuration that does worse here. */
  readonly weakRow: number;
  /** True if that configuration is beaten here, so that this placement ranks too. */
  readonly changesChoice: boolean;
}

/** `written` has run the cells of the configurations that can win. It gets more if the choice changes. */
export function* tryPlacements(
  written: LengthGrid,
  cells: readonly SweepCell[],
): Rounds<readonly MovedGrid[]> {
  const { plans, longest } = written;
  const ranked = [written];
  const moved = new Map<LengthGrid, MovedGrid>();
  let contenders = listContenders(ranked, cells);

  const findBeaten = (grid: LengthGrid): number | undefined => {
    const losers = recommend(listContenders([grid], cells)).flatMap((each) => each.losers);
    return listChosen(contenders).find((row) => losers.includes(row));
  };
  // A draw promises nothing about a configuration, so it is not worth further runs.
  const findWorse = (grid: LengthGrid, includesDraws = false): number | undefined =>
    recommend(contenders).find(
      ({ cell, losers }) =>
        (includesDraws || losers.length > 0) &&
        [written, ...moved.keys()].every((known) => isWorseRow(toRow(grid, cell), toRow(known, cell))),
    )?.cell;

  function* startIfTelling(placement: FaultPlacement): Rounds<LengthGrid | null> {
    const chosen = listChosen(contenders);
    const grid = new LengthGrid(plans, longest, { placement, written });
    const seeds = Math.ceil(longest.seeds / chosen.length);
    const probe =
      seeds === longest.seeds ? grid : new LengthGrid(plans, { ...longest, seeds }, { placement, written });
    yield* probe.runCells(chosen, probe.longest);
    // The steps of the scenario may make no sense there.
    if (chosen.some((row) => probe.find(row, probe.longest)!.worst === null)) return null;
    const probed = contenders.map((known, row) =>
      chosen.includes(row) ? pickWorstPlacement(known, probe.toContender(cells[row]!, row)) : known,
    );
    if (String(listChosen(probed)) === String(chosen) && findWorse(probe) === undefined) return null;
    yield* runLongest(grid, cells, chosen);
    if ((findBeaten(grid) ?? findWorse(grid)) === undefined) return null;
    // With half the seeds, two placements cost less than the written one.
    grid.shorter = written.shorter.map((each) => ({ ...each, seeds: Math.ceil(each.seeds / 2) }));
    return grid;
  }

  const notRanked = new Set(recommend(contenders).length > 0 ? listSharedPlacements(plans) : []);
  const grids = new Map<FaultPlacement, LengthGrid>();
  const pending = [...notRanked];
  while (pending.length > 0) {
    const placement = pending.shift()!;
    const grid = grids.get(placement) ?? (yield* startIfTelling(placement));
    if (grid === null) continue;
    grids.set(placement, grid);
    yield* runContest([grid], cells, listChosen(contenders));
    const beaten = findBeaten(grid);
    const weakRow = beaten ?? findWorse(grid, true);
    if (weakRow !== undefined) moved.set(grid, { grid, weakRow, changesChoice: beaten !== undefined });
    if (beaten === undefined) continue;
    ranked.push(grid);
    contenders = yield* runContest(ranked, cells);
    // The new choice has yet to meet the other placements.
    notRanked.delete(placement);
    pending.splice(0, pending.length, ...notRanked);
  }
  return [...moved.values()];
}

/** Configurations can only be compared in a placement that they all have. */
function listSharedPlacements(plans: readonly PlannedSet[]): readonly FaultPlacement[] {
  const [first, ...others] = plans.map(({ scenario }) =>
    moveToOtherNodes(scenario, findMainFault(scenario)?.row.line),
  );
  return first!.filter((one) =>
    others.every((own) => own.some((each) => identifyPlace(each) === identifyPlace(one))),
  );
}

function identifyPlace({ where }: FaultPlacement): string {
  return JSON.stringify(where);
}

/** The best configurations, without the equals that cannot win. */
function listChosen(contenders: readonly SweepCell[]): readonly number[] {
  const best = recommend(contenders).flatMap(({ cell, equals, evaders }) => [cell, ...equals, ...evaders]);
  return selectOpen(contenders).filter((row) => best.includes(row));
}

function toRow(grid: LengthGrid, row: number) {
  const samples = grid.columns.map((column) => grid.find(row, column));
  return buildMapRow({ name: '', label: '', isFix: false }, samples);
}
