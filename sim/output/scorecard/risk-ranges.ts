/** Which lengths of a fault were at risk, which were safe, and which untried. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { RiskRange, Scorecard, TriedVariation } from '../../analysis/result/measured-run.ts';
import { formatCounted } from '../../text/phrases.ts';
import { countProblems, formatLengths } from './scorecard-words.ts';
import { isGrave } from '../../analysis/scorecard/scorecard.ts';
import { nameFaultKind } from '../words/fault-nouns.ts';

/** Safe lengths that are further apart than this factor say nothing about those between them. */
const NEIGHBOUR_FACTOR = 1.1;

export type MappedRun = Pick<TriedVariation, 'configuration' | 'fault' | 'faultSeconds' | 'scorecard'>;
type TriedOutcome = Exclude<RiskRange['outcome'], 'untried'>;

const SHOWS: Readonly<Record<TriedOutcome, (run: Scorecard) => boolean>> = {
  lost: ({ lost }) => lost > 0,
  at_risk: (run) => isGrave(run) || run.dropped > 0,
  unknown: ({ isIncomplete }) => isIncomplete,
  safe: () => false,
};

/** For each configuration that had several lengths, its ranges from the shortest to the longest. */
export function listRiskRanges(tried: readonly MappedRun[]): readonly RiskRange[] {
  const timed = tried.filter(({ faultSeconds }) => faultSeconds !== null);
  return [...groupBy(timed, ({ configuration }) => configuration).values()].flatMap(divideLengths);
}

function divideLengths(runs: readonly MappedRun[]): readonly RiskRange[] {
  const lengths = [...new Set(runs.map(({ faultSeconds }) => faultSeconds!))].toSorted((a, b) => a - b);
  if (lengths.length < 2) return [];
  // Each seed reacts at other times, so a good run between two bad ones does not make its length safe.
  const windows = (['lost', 'at_risk', 'unknown'] as const).map((outcome) => {
    const bad = runs.flatMap(({ scorecard, faultSeconds }) =>
      SHOWS[outcome](scorecard) ? faultSeconds! : [],
    );
    return { outcome, from: Math.min(...bad), to: Math.max(...bad) };
  });
  const spans: { outcome: RiskRange['outcome']; fromSeconds: number; toSeconds: number }[] = [];
  for (const seconds of lengths) {
    const outcome = windows.find(({ from, to }) => seconds >= from && seconds <= to)?.outcome ?? 'safe';
    const last = spans.at(-1);
    const isFar = last !== undefined && seconds > NEIGHBOUR_FACTOR * last.toSeconds;
    if (last?.outcome === outcome && !(isFar && outcome === 'safe')) last.toSeconds = seconds;
    else {
      if (last !== undefined)
        spans.push({ outcome: 'untried', fromSeconds: last.toSeconds, toSeconds: seconds });
      spans.push({ outcome, fromSeconds: seconds, toSeconds: seconds });
    }
  }
  const { configuration, fault } = runs[0]!;
  return spans.map((span) => {
    const { outcome } = span;
    const common = { configuration, fault, ...span };
    if (outcome === 'untried') return { ...common, runs: 0, affectedRuns: 0, summary: 'not tried' };
    const own = runs.filter((run) => isWithin(run, span)).map(({ scorecard }) => scorecard);
    const summary = summariseRange(outcome, own);
    return { ...common, runs: own.length, affectedRuns: own.filter(SHOWS[outcome]).length, summary };
  });
}

function summariseRange(outcome: TriedOutcome, runs: readonly Scorecard[]): string {
  const all = formatCounted(runs.length, 'run');
  if (outcome === 'safe') return `nothing lost or stuck in ${all}`;
  if (outcome === 'unknown') return `stopped by a limit in ${runs.filter(SHOWS.unknown).length} of ${all}`;
  const [worst, next] = countProblems(runs);
  return `${worst} of ${all}${next === undefined ? '' : `, ${next}`}`;
}

function isWithin({ faultSeconds }: MappedRun, span: Pick<RiskRange, 'fromSeconds' | 'toSeconds'>): boolean {
  return faultSeconds! >= span.fromSeconds && faultSeconds! <= span.toSeconds;
}

/** `55 to 80 s: messages lost in 9 of 60 runs`. */
function describeRange({ fromSeconds, toSeconds, summary }: RiskRange): string {
  return `${formatLengths([fromSeconds, toSeconds])}: ${summary}`;
}

/** The worst range of one configuration and then its other runs, without a full stop. Null if none is at risk. */
export function describeWorstRange(tried: readonly MappedRun[]): string | null {
  const ranges = listRiskRanges(tried);
  const worst =
    ranges.find(({ outcome }) => outcome === 'lost') ?? ranges.find(({ outcome }) => outcome === 'at_risk');
  if (worst === undefined) return null;
  const caution = worst.affectedRuns < tried.length ? ' (targeted runs, not a probability)' : '';
  const window = `${nameFaultKind(worst.fault)}s of ${describeRange(worst)}${caution}`;
  const others = tried.filter((run) => !isWithin(run, worst));
  if (others.length === 0) return window;
  const lengths = formatLengths(others.map(({ faultSeconds }) => faultSeconds!));
  const problems = countProblems(others.map(({ scorecard }) => scorecard));
  return `${window}. ${formatCounted(others.length, 'other')}, ${lengths}: ${problems.slice(0, 2).join(', ') || 'nothing lost'}`;
}
