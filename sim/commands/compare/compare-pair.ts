/** Compares the two runs of a pair. With one seed they have the same random numbers, as long as they draw alike. */
import { defineProbe } from '../../runner/probe.ts';
import {
  buildPairAnswer,
  buildUnpairedAnswer,
  comparePair,
  type PairedRun,
  type PairTraits,
} from '../../output/comparison/answer-of-pair.ts';
import { toDrawnRun } from '../../output/sweep/endings.ts';
import type { SetAnswer } from '../../analysis/result/answer.ts';
import type { DrawnRun } from '../../analysis/sweep/sweep.ts';
import { type RankedRun, rankRun } from '../../analysis/sweep/ranked-run.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { writeResult } from '../../output/document/json/write-result.ts';
import { rankSavedPair, readSavedAnswer, type SavedResult } from './saved-result.ts';
import {
  type Comparison,
  diffResults,
  diffRules,
  diffScenarios,
  findTimelineParting,
} from './differences.ts';
import { compareRuns } from './parting.ts';
import type { ComparedRun, RunPair } from './sides.ts';

/** A pair in which at least one side has to be simulated. */
export type RunnablePair = Which & {
  readonly a: ComparedRun;
  readonly b: ComparedRun;
  readonly traits: PairTraits | undefined;
};

export interface ComparedPair {
  readonly comparison: Comparison;
  /** For the verdict over several seeds;  null if a side has no run, or no scorecard. */
  readonly runs: { readonly a: RankedRun; readonly b: RankedRun } | null;
  /** The data for drawing the timelines of the two runs. */
  readonly drawn?: { readonly a: DrawnRun; readonly b: DrawnRun };
}

export const pairProbe = defineProbe<RunnablePair, ComparedPair>(
  'pair of runs',
  async (_, { a, b, traits, ...which }, { simulate }) => {
    const { seed } = which;
    if (a.kind === 'scenario' && b.kind === 'scenario') {
      const both = await compareRuns(
        (onTraceLine) => simulate(a.scenario, { seed, onTraceLine }),
        (onTraceLine) => simulate(b.scenario, { seed, onTraceLine }),
      );
      const sides = [toSide(both.a.result), toSide(both.b.result)] as const;
      const compared = compareSides(which, sides, both.parting === null, traits);
      const ofScenarios = {
        scenario: diffScenarios(a.scenario, b.scenario),
        journals: true,
        parting: both.parting,
      };
      return { ...compared, comparison: { ...compared.comparison, ...ofScenarios } };
    }
    const loadResult = async (entry: ComparedRun): Promise<SavedResult> =>
      entry.kind === 'result'
        ? entry.result
        : writeResult((await simulate(entry.scenario, { seed })).result, true);
    return compareSaved(which, await loadResult(a), await loadResult(b));
  },
);

/** The comparison of a pair that needs no run; null for other pairs. */
export function compareWithoutRun({ a, b, ...which }: RunPair): ComparedPair | null {
  if (a === null || b === null)
    return { comparison: { ...which, ...nothingCompared, only: a === null ? 'b' : 'a' }, runs: null };
  return a.kind === 'result' && b.kind === 'result' ? compareSaved(which, a.result, b.result) : null;
}

/** The answer of a comparison, also if only one of the two `files` has the run. */
export function buildComparisonAnswer(
  { answer, only }: Comparison,
  files: readonly [a: string, b: string],
): SetAnswer {
  return answer ?? buildUnpairedAnswer(files[only === 'a' ? 0 : 1]);
}

type Which = Pick<RunPair, 'seed' | 'name' | 'cell'>;

const nothingCompared: Omit<Comparison, keyof Which> = {
  answer: null,
  same: false,
  only: null,
  better: null,
  scenario: [],
  figures: [],
  rules: { onlyA: [], onlyB: [] },
  timeline: null,
  journals: false,
  parting: null,
  outcomes: { a: null, b: null },
  hashes: { a: null, b: null },
};

interface ComparedSide extends PairedRun {
  readonly result: SavedResult;
}

function toSide(result: RunResult): ComparedSide {
  const { answer, release, known_bugs } = result;
  return { answer, release, known_bugs, ranked: rankRun(result), result: writeResult(result, true) };
}

function compareSaved(which: Which, a: SavedResult, b: SavedResult): ComparedPair {
  const [rankedA, rankedB] = rankSavedPair(a, b);
  const toSavedSide = (result: SavedResult, ranked: RankedRun): ComparedSide => {
    const { release, known_bugs } = result;
    return { answer: readSavedAnswer(result), release, known_bugs, ranked, result };
  };
  // Trace hashes also show differences that results do not contain.
  const sides = [toSavedSide(a, rankedA), toSavedSide(b, rankedB)] as const;
  return compareSides(which, sides, a.trace_hash === b.trace_hash);
}

function compareSides(
  which: Which,
  [a, b]: readonly [ComparedSide, ComparedSide],
  areTracesSame: boolean,
  traits?: PairTraits,
): ComparedPair {
  const figures = diffResults(a.result, b.result);
  const timeline = findTimelineParting(a.result, b.result);
  const rules = diffRules(a.result, b.result);
  const same =
    areTracesSame &&
    figures.length === 0 &&
    timeline === null &&
    rules.onlyA.length + rules.onlyB.length === 0;
  const hasOnlyCounters = !a.result.scorecard || !b.result.scorecard;
  const order = comparePair(a, b, traits);
  const draw = ({ result, answer, ranked }: ComparedSide): DrawnRun =>
    toDrawnRun({ ...result, answer }, ranked);
  return {
    comparison: {
      ...which,
      ...nothingCompared,
      answer: buildPairAnswer(a, b, { isSame: same, hasOnlyCounters, traits }),
      same,
      ...(order !== 0 && { better: order < 0 ? 'a' : 'b' }),
      figures,
      rules,
      timeline,
      outcomes: { a: a.result.headline.kind, b: b.result.headline.kind },
      hashes: { a: a.result.trace_hash, b: b.result.trace_hash },
    },
    ...(hasOnlyCounters
      ? { runs: null }
      : { runs: { a: a.ranked, b: b.ranked }, drawn: { a: draw(a), b: draw(b) } }),
  };
}
