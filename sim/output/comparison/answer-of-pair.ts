/**
 * The answer of a comparison of two runs, A and B, which are judged like two configurations of a matrix. One run each
 * cannot show which setting is better in general.
 */
import {
  compareCells,
  type Contender,
  isEvading,
  toContender,
  missesDetection,
} from '../../analysis/sweep/measures.ts';
import type { RankedRun } from '../../analysis/sweep/ranked-run.ts';
import {
  describeDraw,
  describeEvasion,
  describeLead,
  listRemovalCaveats,
  listRiskCaveats,
  listWrittenFaultCaveats,
} from '../sweep/recommendation-words.ts';
import type { Rating, RunResult } from '../../analysis/result/result.ts';
import type { SetAnswer } from '../../analysis/result/answer.ts';
import { getHeading } from '../words/create-answer.ts';
import { buildScorecardTable, type ScorecardRow } from '../scorecard/scorecard-table.ts';
import { collectAssumed } from '../words/assumed.ts';
import { describeBugsOfResults } from '../words/known-bugs.ts';
import { tallyHits } from '../../analysis/result/hit-services.ts';
import { formatCounted } from '../../text/phrases.ts';
import { concludeSweep, describeEvidence, type SweepFacts } from './answer-of-sweep.ts';

/** What the scenario of each side shows. Saved results do not have it. */
export type PairTraits = Readonly<Record<'a' | 'b', Pick<Contender, 'liabilities' | 'fault'>>>;

export interface PairedRun extends Pick<RunResult, 'answer' | 'release' | 'known_bugs'> {
  readonly ranked: RankedRun;
}

const UNKNOWN_TRAITS: PairTraits = { a: { liabilities: [] }, b: { liabilities: [] } };

function listSides(a: PairedRun, b: PairedRun, traits: PairTraits): [Contender, Contender] {
  const toSide = ({ ranked }: PairedRun, name: string, own: PairTraits['a']): Contender => ({
    ...toContender(ranked, name),
    ...own,
    ...(own.fault?.needsDetection && { scope: 'as written' }),
  });
  return [toSide(a, 'A', traits.a), toSide(b, 'B', traits.b)];
}

function labelBetter(winner: Contender): string {
  return missesDetection(winner) ? 'Inconclusive' : `${winner.name} is better`;
}

/** Negative if `a` is the better run, positive if `b` is, and 0 if neither is. */
export function comparePair(a: PairedRun, b: PairedRun, traits = UNKNOWN_TRAITS): number {
  return compareCells(...listSides(a, b, traits));
}

interface PairFindings {
  /** True if nothing at all differs. */
  readonly isSame: boolean;
  /** True if a side is a saved result without a scorecard. */
  readonly hasOnlyCounters?: boolean | undefined;
  readonly traits?: PairTraits | undefined;
}

const COUNTERS_CAVEAT =
  "A saved result does not say what was processed, so only the broker's counters were compared.";

export function buildPairAnswer(
  a: PairedRun,
  b: PairedRun,
  { isSame, hasOnlyCounters, traits = UNKNOWN_TRAITS }: PairFindings,
): SetAnswer {
  const ratings = [a.answer.gravity, b.answer.gravity];
  const common = {
    gravity: (['bad', 'unsure'] as readonly Rating[]).find((each) => ratings.includes(each)) ?? 'good',
    do_this: null,
    remarks: [],
    ...tallyHits([a.ranked.hits], [b.ranked.hits]),
    ...collectAssumed([a.answer, b.answer]),
  };
  const bugs = describeBugsOfResults([a, b]);
  const ofCounters = hasOnlyCounters ? [COUNTERS_CAVEAT] : [];
  if (isSame) {
    const sentence = `Both runs: ${a.answer.sentence}`;
    return { ...common, label: 'Same', sentence, why: '', caveats: [...ofCounters, ...bugs] };
  }
  const order = comparePair(a, b, traits);
  const sides = listSides(a, b, traits);
  const [first, second] = order > 0 ? [sides[1], sides[0]] : sides;
  const { why } = (order > 0 ? a : b).answer;
  const rows = sides.map((side): ScorecardRow => ({
    name: side.name,
    runs: side.scorecards,
    role: order !== 0 && side === first ? 'advice' : 'other',
  }));
  return {
    ...common,
    label: order === 0 ? 'Neither is better' : labelBetter(first),
    sentence: order === 0 ? explainDraw(first, second) : describeLead(first, second),
    why: order === 0 || why === '' ? '' : `With ${second.name}: ${why}`,
    caveats: [
      ...ofCounters,
      ...(order === 0 ? [] : listRiskCaveats([{ own: first, rivals: [second] }])),
      ...listWrittenFaultCaveats(sides, order === 0 ? undefined : first),
      ...listRemovalCaveats(first, [second]),
      ...listRemovalCaveats(second, [first]),
      ...bugs,
    ],
    table: buildScorecardTable(rows, `seed ${a.ranked.seed}`),
  };
}

/**
 * The answer of A and B over several seeds. `better` is the index of the better side, and `identicalSeeds` the number of
 * seeds if each gives identical runs.
 */
export function buildSidesAnswer(
  facts: SweepFacts,
  better: number | null,
  identicalSeeds: number | null,
): SetAnswer {
  const ofMatrix = concludeSweep(facts);
  const { gravity, why, do_this: advice } = ofMatrix;
  const common = { ...describeEvidence(facts), gravity, why, do_this: advice };
  if (identicalSeeds !== null) {
    const sentence = `The runs are identical for all ${formatCounted(identicalSeeds, 'seed')}.`;
    return { ...common, label: 'Same', sentence };
  }
  const label = better === null ? 'Neither is better' : labelBetter(facts.cells[better]!);
  return { ...common, label, sentence: advice?.gain ?? getHeading(ofMatrix) };
}

/** For a run that only `file` has. */
export function buildUnpairedAnswer(file: string): SetAnswer {
  const sentence = `This run exists only in ${file}.`;
  return {
    label: 'Not compared',
    gravity: 'unsure',
    sentence,
    why: '',
    do_this: null,
    remarks: [],
    caveats: [],
  };
}

function explainDraw(a: Contender, b: Contender): string {
  if ([...a.scorecards, ...b.scorecards].some(({ isIncomplete }) => isIncomplete))
    return 'A run that hit a limit cannot be ranked higher.';
  if (isEvading(a, b)) return describeEvasion(a, b);
  return isEvading(b, a) ? describeEvasion(b, a) : describeDraw([a, b], 'A and B');
}
