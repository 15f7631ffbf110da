/** Compares what real libraries and their models did with messages. It needs no broker. */
import { simulate } from '../../../sim/runner/simulate.ts';
import { type FateCounts, FATES, readSituationRecording } from './counts.ts';
import { type DriverName, type LibraryCell, listCells } from './drivers.ts';
import { buildCellScenario } from './scenarios.ts';
import type { LibrarySituation } from './situations.ts';

/** Up to this many messages are treated as noise, because they can depend on the exact instant of a fault. */
const FEW_MESSAGES = 5;
const NEAR_SHARE = 0.25;

/** Bunny lost a race here in one real run. The model leaves that race out, and its run has a note about it. */
export const NOTED_LOSS = { situation: 'restart-without-confirms', driver: 'bunny' } as const;

export interface CellComparison {
  readonly driver: DriverName;
  readonly real: readonly FateCounts[];
  readonly simulated: FateCounts;
  /** One real run has the same kinds of damage as the simulated one. */
  readonly agrees: boolean;
  /** A real run lost messages, and the simulated one did not. */
  readonly hidesLoss: boolean;
  /** For each count that is more than a few on any side: whether it is within 25 % of a real run. */
  readonly nearCounts: readonly boolean[];
}

export function compareSituation(situation: LibrarySituation): readonly CellComparison[] {
  const { drivers } = readSituationRecording(situation.name);
  return listCells(situation).map((cell) => ({
    driver: cell.driver,
    ...compareCounts(drivers[cell.driver]?.runs ?? [], simulateCell(cell)),
  }));
}

export function listFailures(
  { name }: LibrarySituation,
  cells: readonly CellComparison[],
): readonly CellComparison[] {
  const isNoted = (driver: DriverName): boolean =>
    name === NOTED_LOSS.situation && driver === NOTED_LOSS.driver;
  return cells.filter(({ driver, agrees, hidesLoss }) => !agrees || hidesLoss !== isNoted(driver));
}

function simulateCell(cell: LibraryCell): FateCounts {
  const { gone, refused, processed_repeatedly, waiting } = simulate(buildCellScenario(cell), { seed: 1 })
    .result.work;
  return { lost: gone, refused, duplicates: processed_repeatedly, waiting };
}

export function compareCounts(
  real: readonly FateCounts[],
  simulated: FateCounts,
): Omit<CellComparison, 'driver'> {
  const notable = FATES.filter((fate) => [simulated, ...real].some((run) => run[fate] > FEW_MESSAGES));
  return {
    real,
    simulated,
    agrees: real.some((run) => FATES.every((fate) => isSameKind(run[fate], simulated[fate]))),
    hidesLoss: real.some(({ lost }) => lost > simulated.lost && !isSameKind(lost, simulated.lost)),
    nearCounts: notable.map((fate) => real.some((run) => isNear(run[fate], simulated[fate]))),
  };
}

function isSameKind(real: number, simulated: number): boolean {
  return Math.abs(real - simulated) <= FEW_MESSAGES || Math.min(real, simulated) > FEW_MESSAGES;
}

function isNear(real: number, simulated: number): boolean {
  return Math.abs(real - simulated) <= Math.max(FEW_MESSAGES, NEAR_SHARE * real);
}
