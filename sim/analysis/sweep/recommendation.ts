/**
 * Recommends a configuration of a matrix: one that no other beats by its scorecards. A tie goes to the one with the
 * lesser risks. The order of the matrix never decides.
 */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { Scalar } from '../result/result.ts';
import { compareSeverity } from '../scorecard/run-order.ts';
import { compareCells, selectEligible, isEvading, weighStake } from './measures.ts';
import { compareByRisks } from './risk-order.ts';
import type { Recommendation, SweepCell } from './sweep.ts';
import { mergeScorecards } from '../scorecard/scorecard.ts';

/** Keys of a scenario that describe what happens to a cluster, and not how the cluster is set up. */
const circumstances = [
  'file',
  'name',
  'chaos',
  'workloads',
  'links',
  'disks',
  'limits',
  'timings',
  'settle',
  'drain',
  'seed',
];

/** Recommends a configuration for each file and each set of circumstances, if there are several to choose from. */
export function recommend(cells: readonly SweepCell[]): readonly Recommendation[] {
  const able = [...cells.keys()].filter(
    (index) => cells[index]!.runs > 0 && cells[index]!.goneShare !== null,
  );
  const groups = groupBy(able, (index) =>
    JSON.stringify([cells[index]!.file, pickGivenValues(cells[index]!)]),
  );
  return [...groups.values()].flatMap((group) => (group.length > 1 ? [recommendBest(group, cells)] : []));
}

function pickGivenValues({ values, clientSettings = [] }: SweepCell): Readonly<Record<string, Scalar>> {
  const isGiven = (path: string): boolean =>
    circumstances.includes(path.split('.')[0] ?? '') && !clientSettings.includes(path);
  return Object.fromEntries(Object.entries(values).filter(([path]) => isGiven(path)));
}

/** An arbitrary order that is the same however the matrix is written. */
function compareValues(a: SweepCell, b: SweepCell): number {
  const [ofA, ofB] = [a, b].map(({ values }) => JSON.stringify(values, Object.keys(values).toSorted()));
  return Number(ofA! > ofB!) - Number(ofA! < ofB!);
}

function recommendBest(group: readonly number[], cells: readonly SweepCell[]): Recommendation {
  const all = group.map((index) => cells[index]!).toSorted(compareValues);
  const findIndex = (cell: SweepCell): number => cells.indexOf(cell);
  const candidates = selectEligible(all);
  const countDefeats = (cell: SweepCell): number =>
    candidates.filter((rival) => compareCells(rival, cell) < 0).length;
  // Differences within the noise can add up to a cycle, in which every configuration is beaten by some other.
  const defeats = candidates.map(countDefeats);
  const fewest = Math.min(...defeats);
  const finalists = candidates.filter((_, nth) => defeats[nth] === fewest);
  const evading = new Set(finalists.filter((cell) => finalists.some((rival) => isEvading(cell, rival))));
  const [first, ...others] = finalists.toSorted(
    (a, b) => Number(evading.has(a)) - Number(evading.has(b)) || compareByRisks(a, b),
  );
  // A configuration that only another finalist beats has not lost to the recommended one.
  const isBeaten = (cell: SweepCell): boolean => !candidates.includes(cell) || compareCells(first!, cell) < 0;
  const losers = all
    .filter((cell) => !finalists.includes(cell) && isBeaten(cell))
    .toSorted((a, b) =>
      compareSeverity(weighStake(mergeScorecards(b.scorecards)), weighStake(mergeScorecards(a.scorecards))),
    );
  return {
    cell: findIndex(first!),
    compared: group,
    losers: losers.map(findIndex),
    evaders: others.filter((cell) => evading.has(cell)).map(findIndex),
    equals: others.filter((cell) => !evading.has(cell)).map(findIndex),
    given: pickGivenValues(first!),
  };
}
