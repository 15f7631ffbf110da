/** Prints the real and the simulated counts of each cell, and how many agree. */
import { stdout } from 'node:process';
import { type CellComparison, compareSituation, listFailures } from './compare.ts';
import { type FateCounts, FATES } from './counts.ts';
import type { LibrarySituation } from './situations.ts';

/** Returns whether each situation passes. */
export function printSituations(situations: readonly LibrarySituation[]): readonly boolean[] {
  if (situations.length === 0) return [];
  const compared = situations.map(printSituation);
  const cells = compared.flat();
  const printShare = (label: string, verdicts: readonly boolean[]): void =>
    void stdout.write(`${label}: ${verdicts.filter(Boolean).length} of ${verdicts.length}\n`);
  printShare(
    'Pairs of library and situation that agree',
    cells.map(({ agrees }) => agrees),
  );
  printShare(
    'Pairs with a real loss that the model does not count',
    cells.map(({ hidesLoss }) => hidesLoss),
  );
  printShare(
    'Counts above five that are within 25 %',
    cells.flatMap(({ nearCounts }) => nearCounts),
  );
  return situations.map((situation, index) => listFailures(situation, compared[index]!).length === 0);
}

function printSituation(situation: LibrarySituation): readonly CellComparison[] {
  stdout.write(`${situation.name}\n`);
  const cells = compareSituation(situation);
  for (const cell of cells) {
    const sides = `real: ${formatRuns(cell.real).padEnd(44)}simulated: ${formatRuns([cell.simulated])}`;
    stdout.write(`  ${cell.driver.padEnd(20)}${formatVerdict(cell).padEnd(13)}${sides}\n`);
  }
  return cells;
}

function formatVerdict({ agrees, hidesLoss, nearCounts }: CellComparison): string {
  if (hidesLoss) return 'MISSES LOSS';
  if (!agrees) return 'DIFFERS';
  return nearCounts.every(Boolean) ? 'agrees' : 'same kind';
}

function formatRuns(runs: readonly FateCounts[]): string {
  const occurring = FATES.filter((fate) => runs.some((run) => run[fate] > 0));
  const counts = occurring.map(
    (fate) => `${fate} ${[...new Set(runs.map((run) => run[fate]))].join(' or ')}`,
  );
  return counts.join(', ') || 'no damage';
}
