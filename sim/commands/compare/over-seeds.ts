/** One verdict for all seeds of a pair of configurations, by the judgement of a matrix. */
import { buildSidesAnswer } from '../../output/comparison/answer-of-pair.ts';
import type { DrawableRuns } from '../../output/sweep/endings.ts';
import { hasWinner } from '../../analysis/sweep/judge-choice.ts';
import type { SetAnswer } from '../../analysis/result/answer.ts';
import { computeStatistics } from '../../analysis/sweep/statistics.ts';
import type { ConfigurationTraits, DrawnRun, SweepCell } from '../../analysis/sweep/sweep.ts';
import type { RankedRun } from '../../analysis/sweep/ranked-run.ts';
import { recommend } from '../../analysis/sweep/recommendation.ts';
import type { ComparedPair } from './compare-pair.ts';
import type { Comparison } from './differences.ts';
import type { RunPair } from './sides.ts';
import { readTraits } from '../../runs/read-traits.ts';
import type { RiskFinder } from '../../runs/setup-risks.ts';
import type { DrawnConfiguration } from '../../output/document/stacked-runs.ts';

export interface SeedsVerdict {
  readonly answer: SetAnswer;
  /** A and B. */
  readonly cells: readonly SweepCell[];
  /** The index of the better one; null if neither is. */
  readonly better: number | null;
  readonly comparisons: readonly Comparison[];
}

/** Equal for the pairs that differ only in their seed. */
export function identifyConfiguration({ name, cell }: Pick<RunPair, 'name' | 'cell'>): string {
  return JSON.stringify([name, cell]);
}

type SideTraits = Readonly<Record<'a' | 'b', ConfigurationTraits>>;

/**
 * Reads the traits of both sides. Undefined unless both are scenarios: a saved result does not show its risks, so only
 * the other side would be marked down for having any.
 */
export function readSideTraits({ a, b }: RunPair, findRisks: RiskFinder | undefined): SideTraits | undefined {
  if (a?.kind !== 'scenario' || b?.kind !== 'scenario') return undefined;
  return { a: readTraits(a.scenario, findRisks), b: readTraits(b.scenario, findRisks) };
}

/** The timelines of one pair of runs. */
export function listDrawnSides({
  a,
  b,
}: Readonly<Record<'a' | 'b', DrawnRun>>): readonly DrawnConfiguration[] {
  return [a, b].map((run, nth) => ({ name: 'AB'[nth]!, drawn: run, scorecards: [run.scorecard] }));
}

/** Decides which side is better over all seeds. Each of `compared` must have its `runs`. */
export function judgeSeeds(
  compared: readonly ComparedPair[],
  traits: SideTraits | undefined,
  drawable: Readonly<Record<'a' | 'b', DrawableRuns>>,
): SeedsVerdict {
  const comparisons = compared.map(({ comparison }) => comparison);
  const cells = (['a', 'b'] as const).map((side) =>
    buildSide(
      side.toUpperCase(),
      compared.map(({ runs }) => runs![side]),
      traits?.[side] ?? { series: 0, liabilities: [] },
      drawable[side].choose(),
    ),
  );
  const recommendations = recommend(cells);
  const problems = compared.flatMap(({ runs }) => [runs!.a.problem, runs!.b.problem]);
  const facts = {
    cells,
    recommendations,
    problems,
    worst: null,
    hits: (['a', 'b'] as const).map((side) => compared.map(({ runs }) => runs![side].hits)),
    sources: comparisons.map(({ answer }) => answer),
  };
  const better = recommendations[0] && hasWinner(recommendations[0]) ? recommendations[0].cell : null;
  const identical = comparisons.every(({ same }) => same) ? comparisons.length : null;
  return { answer: buildSidesAnswer(facts, better, identical), cells, better, comparisons };
}

function buildSide(
  name: string,
  runs: readonly RankedRun[],
  traits: ConfigurationTraits,
  drawn: DrawnRun | undefined,
): SweepCell {
  return {
    ...computeStatistics(runs),
    name,
    firstSeed: runs[0]!.seed,
    file: '',
    values: {},
    ...traits,
    refused: 0,
    defects: 0,
    verdict: 'passed',
    setFailures: [],
    figures: [],
    worstAnswer: null,
    drawn,
    worstCommand: '',
    replayCommand: '',
  };
}
