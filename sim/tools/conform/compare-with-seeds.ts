/** The verdict of `conform`. A few seeds can show that the two sides agree, but not that they differ. */
import { type ConformanceRow, judge } from './conformance/judge.ts';
import { MATCH_SEEDS, type MatchedRuns, matchRuns } from './conformance/match.ts';
import { addQueueLosses, compareOutcomes, isUnreached, type ComparedShare } from './conformance/outcome.ts';
import { type ConformanceRecording, FEW_REPEATS } from './conformance/recording.ts';
import type { SimulatedSeed } from './simulate-seeds.ts';

interface ConformanceRequest {
  readonly recording: ConformanceRecording;
  readonly seeds: number;
  readonly ratePerSecond: number;
}

export interface SeedsComparison {
  readonly evidence: readonly SimulatedSeed[];
  readonly rows: readonly ConformanceRow[];
  /** Empty if the recording has no outcomes. */
  readonly shares: readonly ComparedShare[];
  /** Null if the recording lacks the metrics of single runs. Then no run is matched. */
  readonly matches: MatchedRuns | null;
  readonly agrees: boolean;
}

/** `simulate` runs `seeds` seeds after the `skipped` ones that it has run before. */
export async function compareWithSeeds(
  { recording, seeds, ratePerSecond }: ConformanceRequest,
  simulate: (more: { seeds: number; skipped: number }) => Promise<readonly SimulatedSeed[]>,
): Promise<SeedsComparison> {
  const compare = (evidence: readonly SimulatedSeed[]): SeedsComparison => {
    const rows = judge({ recording, note: FEW_REPEATS, evidence, ratePerSecond });
    const shares = compareShares(recording, evidence);
    const ofSeeds = evidence.map(({ seed, compared = {} }) => ({ seed, metrics: compared }));
    const matches = recording.runs === undefined ? null : matchRuns(recording.runs, ofSeeds);
    const agrees =
      !shares.some(isUnreached) &&
      rows.every(({ verdict }) => verdict !== 'unexplained') &&
      matches?.real.every(({ matched }) => matched) === true;
    return { evidence, rows, shares, matches, agrees };
  };
  const first = compare(await simulate({ seeds, skipped: 0 }));

  if (first.agrees || seeds >= MATCH_SEEDS) return first;
  return compare([...first.evidence, ...(await simulate({ seeds: MATCH_SEEDS - seeds, skipped: seeds }))]);
}

/** If the recording lacks the losses of single queues, they count on neither side. */
function compareShares(
  { outcomes, timelines }: ConformanceRecording,
  seeds: readonly SimulatedSeed[],
): readonly ComparedShare[] {
  if (outcomes === undefined) return [];
  const hasQueues = timelines?.[0]?.queues !== undefined;
  return compareOutcomes(
    outcomes.map((outcome, nth) => addQueueLosses(outcome, timelines?.[nth]?.queues)),
    seeds.map(({ outcome, queues }) => (hasQueues ? addQueueLosses(outcome, queues) : outcome)),
  );
}
