/** Collects what a baseline compares under `survives`: for all seeds together, and for each by itself. */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { GridCell, type SurvivalCheck } from '../survival/index.ts';
import { DamagedServices } from './damaged-services.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

export interface TalliedCells {
  readonly firstSeed: number;
  readonly cells: readonly GridCell[];
  readonly damage: DamagedServices;
}

export class GridTally {
  readonly damage = new DamagedServices();
  private readonly bySeed = new Map<number, TalliedCells>();

  /** Adds the run of a cell, also to its check. */
  add(check: SurvivalCheck, cell: GridCell, run: ScenarioRun): void {
    const { result } = run;
    const judged = check.add(cell, run);
    this.damage.add(cell, result);
    const own = getOrInsert(this.bySeed, result.seed, () => ({
      firstSeed: result.seed,
      cells: check.cells.map(({ added, scenario }) => new GridCell(added, scenario)),
      damage: new DamagedServices(),
    }));
    const ownCell = own.cells[check.cells.indexOf(cell)]!;
    ownCell.add(result, judged);
    own.damage.add(ownCell, result);
  }

  listSeeds(): readonly TalliedCells[] {
    return [...this.bySeed.values()];
  }
}
