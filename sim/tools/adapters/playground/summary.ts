/** Summarises runs, and compares and counts their summaries. */
import { listWaitCauses } from '../../../analysis/result/wait-cause.ts';
import { describeOutcomes, getProblemMark } from '../../../output/words/outcome-words.ts';
import { jobOutcomes } from '../../../analysis/result/job-outcomes.ts';
import type { Rating, RunResult } from '../../../analysis/result/result.ts';
import { compareCells, toContender } from '../../../analysis/sweep/measures.ts';
import { compareRuns, type RankedRun, rankRun } from '../../../analysis/sweep/ranked-run.ts';
import { hasProblem } from '../../../analysis/scorecard/scorecard.ts';
import { formatCounted, formatNumber, formatSeconds } from '../../../text/phrases.ts';
import { findPublisherWords, nameOutcome } from '../../../output/words/vocabulary.ts';
import { hasOpenWait } from '../../../analysis/result/waits.ts';
import { formatColumn } from '../../../output/scorecard/scorecard-words.ts';
import { summariseWaitCauses } from '../../../output/clauses/wait-texts.ts';
import { compareSummaries } from '../../../analysis/result/problem-summary.ts';
import { getHeadlineWords } from '../../../output/words/headline-kinds.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';

/** The outcome of a run in a few words and numbers. */
export interface PlaySummary {
  /** A sign for the worst problem. */
  readonly mark: string;
  readonly gravity: Rating;
  readonly run: RankedRun;
  /** The jobs that were lost or dropped. */
  readonly gone: number;
  /** The longest time that a client waited, in whole seconds. */
  readonly waitS: number;
  /** The outcome in words: `260 lost, 2 nacked, 125 duplicates, 6 s wait`, or `0 lost`. */
  readonly words: string;
}

export function summariseResult(result: RunResult): PlaySummary {
  const { headline, work } = result;
  const waitCauses = listWaitCauses(result);
  const run = rankRun(result);
  const { jobs: counts } = run;
  const { outage } = result.scorecard;
  const seconds = outage.end === 'never' ? outage.seconds : run.waitSeconds;
  const waitS = seconds < 1 ? 0 : Math.round(seconds);
  const words = [
    ...jobOutcomes
      .filter((outcome) => counts[outcome] > 0 || (outcome === 'lost' && work.gone === 0))
      .map((outcome) =>
        outcome === 'duplicates'
          ? formatCounted(counts[outcome], 'duplicate')
          : `${formatNumber(counts[outcome])} ${nameOutcome(outcome, findPublisherWords(result))}`,
      ),
    ...summariseWaitCauses(waitCauses),
    ...(hasProblem(run.scorecard, 'not_recovered') ? [formatColumn([run.scorecard], 'not_recovered')] : []),
    ...describeWait(result, waitS),
  ];
  return {
    mark: getProblemMark(run.problem),
    gravity: headline.gravity,
    run,
    gone: work.gone,
    waitS,
    words: run.scorecard.isIncomplete ? 'hit a simulation limit' : words.join(', '),
  };
}

function describeWait(result: RunResult, waitS: number): readonly string[] {
  if (result.scorecard.outage.end === 'never') return ['endless wait'];
  return waitS > 0 ? [`${hasOpenWait(result) ? '≥ ' : ''}${formatSeconds(waitS)} wait`] : [];
}

/** How `now` compares with `before`, as `compare` would judge the two runs. */
export function compareOutcomes(now: PlaySummary, before: PlaySummary): 'better' | 'alike' | 'worse' {
  const order = compareCells(toContender(now.run), toContender(before.run));
  if (order === 0) return 'alike';
  return order < 0 ? 'better' : 'worse';
}

/** The worst outcome; the last one if there is a tie. The runs must have the same workload. */
export function findWorstOutcome(summaries: readonly PlaySummary[]): PlaySummary | undefined {
  return summaries.toSorted((a, b) => compareRuns(b.run, a.run)).at(-1);
}

interface SeedTally {
  /** Such as `3 of 5 seeds lost confirmed messages, 2 lost nothing`. */
  readonly words: string;
  /** The kinds of outcome that occurred, the worst first. */
  readonly legend: readonly { readonly mark: string; readonly label: string; readonly rating: Rating }[];
}

/** Counts the outcomes of one experiment with different seeds. */
export function tallySeeds(summaries: readonly PlaySummary[]): SeedTally {
  const worstFirst = summaries.toSorted((a, b) => compareSummaries(a.run.problem, b.run.problem));
  const alike = groupBy(worstFirst, ({ run }) => getHeadlineWords(run.problem));
  return {
    words: describeOutcomes(
      summaries.map(({ run }) => run.problem),
      'seed',
    ),
    legend: [...alike].map(([{ problem, label }, own]) => ({
      mark: getProblemMark(problem),
      label: label.toLowerCase(),
      rating: own.at(-1)!.gravity,
    })),
  };
}
