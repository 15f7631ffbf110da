/** Builds the answer of a sweep in one call, from its runs as written and from what further runs have found. */
import type { RunAnswer } from '../../analysis/result/answer.ts';
import type { TriedVariation } from '../../analysis/result/measured-run.ts';
import { compareRuns } from '../../analysis/sweep/ranked-run.ts';
import { recommend } from '../../analysis/sweep/recommendation.ts';
import type { MeasuredSweep, SweepReport } from '../../analysis/sweep/sweep.ts';
import { buildSweepAnswer, type SweepFacts } from '../../output/comparison/answer-of-sweep.ts';
import type { MappedFacts } from '../../analysis/sweep/judge-choice.ts';
import { lacksRuns, type Objection } from '../../output/comparison/objections.ts';
import type { SeedSet } from './seed-set.ts';

export interface SweepFindings {
  /** For a single configuration: its runs, and those with other lengths of its fault. */
  readonly variations?: readonly TriedVariation[] | undefined;
  readonly mapped?: MappedFacts | undefined;
  /** A run of the best configuration, with its fix. `name` is absent if it has the written fault. */
  readonly winner?: { readonly answer: RunAnswer; readonly name: string | undefined };
  readonly objection?: Objection | undefined;
}

/** `measured` has a cell for each of `sets`, which may have released their runs. */
export function buildSweepReport(
  measured: MeasuredSweep,
  sets: readonly SeedSet[],
  { variations, mapped, winner, objection }: SweepFindings = {},
): SweepReport {
  const asWritten = gatherSweepFacts(measured, sets);
  const recommendations = mapped ? recommend(mapped.contenders) : asWritten.recommendations;
  const isWithheld = recommendations.length > 0 && lacksRuns(objection);
  return {
    ...measured,
    answer: buildSweepAnswer({ ...asWritten, recommendations, mapped, objection }),
    recommendations,
    ...(isWithheld && { isWithheld }),
    ...(mapped && { contenders: mapped.contenders }),
    ...(variations && { variations }),
    ...(winner && { winnerAnswer: winner.answer, winnerRun: winner.name }),
    ...(objection?.kind === 'overruled' && { isOverruled: true }),
  };
}

function gatherSweepFacts({ cells }: MeasuredSweep, sets: readonly SeedSet[]): SweepFacts {
  const [worst] = sets
    .filter(({ worstRun }) => worstRun !== null)
    .toSorted((a, b) => compareRuns(a.worstRun!, b.worstRun!));
  const extraFailed = sets
    .filter((_, nth) => cells[nth]!.verdict === 'passed')
    .flatMap((set) => set.runs.filter(({ verdict }) => verdict === 'failed').map(() => set));
  return {
    cells,
    recommendations: recommend(cells),
    problems: sets.flatMap(({ problems }) => problems),
    worst: worst?.worstAnswer ?? null,
    hits: sets.length === 1 ? [sets[0]!.runs.toSorted(compareRuns).map(({ hits }) => hits)] : [],
    sources: sets.map(({ plan }) => plan.scenario),
    extraFailures: extraFailed[0] && { runs: extraFailed.length, seeds: extraFailed[0].size },
  };
}
