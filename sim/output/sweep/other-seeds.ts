/** Names the figures that are worse in other seeds, because lanes draw one run while tables give the worst of all. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { formatScorecardCell } from '../scorecard/scorecard-table.ts';
import { formatColumn } from '../scorecard/scorecard-words.ts';
import {
  type Scorecard,
  type ScorecardColumn,
  scorecardColumns,
  hasProblem,
  mergeScorecards,
} from '../../analysis/scorecard/scorecard.ts';
import type { LengthCell } from '../../analysis/result/length-map.ts';
import type { SweepCell } from '../../analysis/sweep/sweep.ts';
import { classifyMapCell } from '../../analysis/sweep/map-outcomes.ts';
import { formatMapCell } from './map-outcomes.ts';

interface OtherSeedOptions {
  /** A column that the text around it already covers. */
  readonly omitted?: ScorecardColumn;
  /** The seed of each run, to name beside its figures. */
  readonly seeds?: readonly (number | undefined)[];
}

/** A figure in words, with the index of the first run that has it. */
type WorseFigure = readonly [text: string, run: number];

/** The seed of each scorecard. Empty if a run is missing among them. */
export function listSeeds({ scorecards, firstSeed, refused, defects }: SweepCell): readonly number[] {
  return refused + defects > 0 ? [] : scorecards.map((_, nth) => firstSeed + nth);
}

/** `Worse in other seeds: 19 duplicates (seed 4)`. Empty if the drawn run is the worst in every column. */
export function describeOtherSeeds(
  drawn: Scorecard | undefined,
  all: readonly Scorecard[],
  { omitted, seeds = [] }: OtherSeedOptions = {},
): string {
  return drawn === undefined ? '' : formatWorseFigures(listWorseFigures(drawn, all, omitted), seeds);
}

/** What the run of a map's cell does not show: the messages that it puts at stake, and what is worse in other seeds. */
export function describeBeyondRun({ run, runs }: LengthCell): string {
  const all = runs.map(({ scorecard }) => scorecard);
  const readStake = (scorecard: Scorecard): number =>
    classifyMapCell({ scorecard }) === 'at_stake' ? scorecard.atStake! : 0;
  const stakes = all.map(readStake);
  const riskiest = stakes.indexOf(Math.max(...stakes));
  const isRiskier = stakes[riskiest]! > Math.max(run.scorecard.lost, readStake(run.scorecard));
  const worse: readonly WorseFigure[] = [
    ...(isRiskier ? [[formatMapCell(runs[riskiest], 'meaning'), riskiest] as const] : []),
    ...listWorseFigures(run.scorecard, all),
  ];
  const sentences = [
    readStake(run.scorecard) > 0 && `In this run: ${formatMapCell(run, 'meaning')}`,
    formatWorseFigures(
      worse,
      runs.map(({ seed }) => seed),
    ),
  ];
  return sentences.flatMap((text) => (text ? `${text}.` : [])).join(' ');
}

function listWorseFigures(
  drawn: Scorecard,
  all: readonly Scorecard[],
  omitted?: ScorecardColumn,
): readonly WorseFigure[] {
  if (all.length < 2) return [];
  const worst = mergeScorecards(all);
  return scorecardColumns.flatMap((column) => {
    // A run that a limit stopped makes the worst figures lower bounds, which turns none into a worse one.
    const format = (run: Scorecard | typeof worst): string =>
      formatScorecardCell([{ ...run, isIncomplete: false }], column).text;
    if (column === omitted || !hasProblem(worst, column) || format(worst) === format(drawn)) return [];
    const nth = all.findIndex((run) => format(run) === format(worst));
    return [[formatColumn([all[nth] ?? worst], column), nth] as const];
  });
}

function formatWorseFigures(figures: readonly WorseFigure[], seeds: readonly (number | undefined)[]): string {
  const parts = [...groupBy(figures, ([, nth]) => seeds[nth])].map(
    ([seed, own]) => own.map(([text]) => text).join(', ') + (seed === undefined ? '' : ` (seed ${seed})`),
  );
  return parts.length === 0 ? '' : `Worse in other seeds: ${parts.join('; ')}`;
}
