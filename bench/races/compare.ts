/** Puts the real and the simulated outcomes and metrics of races side by side. It needs no broker. */
import { simulate } from '../../sim/runner/simulate.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { classifySimulatedRun, measureSimulatedRun } from '../../sim/tools/conform/conformance/evidence.ts';
import {
  type ComparedMetrics,
  isNear,
  MATCH_SEEDS,
  type MatchedRuns,
  matchRuns,
} from '../../sim/tools/conform/conformance/match.ts';
import {
  type ClusterOutcome,
  compareOutcomes,
  isLossOutcome,
  isUnreached,
  isWithinInterval,
  type ComparedShare,
} from '../../sim/tools/conform/conformance/outcome.ts';
import { formatUnlikelyRuns } from '../../sim/tools/conform/match-table.ts';
import type { RealRaceRun, RecordedRace } from './folder.ts';
import { measureSeedAsImported } from './imported.ts';

export const RACE_SEEDS = 200;
/** A simulated share above this, of an outcome that no real run had, counts as noise. */
const NOISE_SHARE = 0.3;

export interface RaceComparison {
  readonly name: string;
  readonly shares: readonly ComparedShare[];
}

export interface RaceMatches {
  readonly name: string;
  readonly isMirrored: boolean;
  readonly matches: MatchedRuns;
}

/** Seeds beyond `MATCH_SEEDS` only count for the shares of outcomes. */
export function compareRace(
  { name, scenario, runs, imported }: RecordedRace,
  seeds: number,
  firstSeed: number,
): RaceComparison & RaceMatches & { readonly importedMatches: MatchedRuns } {
  const listSeeds = (count: number): number[] =>
    Array.from({ length: count }, (_, index) => firstSeed + index);
  const simulated = listSeeds(runs.length === 0 ? 0 : seeds).map((seed) => {
    const { result } = simulate(scenario, { seed });
    return { seed, outcome: classifySimulatedRun(result), metrics: measureSimulatedRun(result) };
  });
  const asImported = listSeeds(imported.length === 0 ? 0 : Math.min(seeds, MATCH_SEEDS)).map((seed) => ({
    seed,
    metrics: measureSeedAsImported(scenario, seed),
  }));
  const [real = [], ofSeeds = []] = [runs, simulated].map((side) => side.map(({ outcome }) => outcome));
  return {
    name,
    isMirrored:
      scenario.topology.policies.some(({ definition }) => 'ha-mode' in definition) &&
      scenario.topology.queues.some((queue) => (queue.arguments['x-queue-type'] ?? 'classic') === 'classic'),
    shares: runs.length === 0 ? [] : compareOutcomes(real, ofSeeds),
    matches: matchRuns(
      runs.flatMap(({ metrics }) => metrics ?? []),
      simulated.slice(0, MATCH_SEEDS),
    ),
    importedMatches: matchRuns(
      imported.map(({ metrics }) => metrics),
      asImported,
    ),
  };
}

function measureSeed(scenario: Scenario, seed: number): ComparedMetrics {
  return measureSimulatedRun(simulate(scenario, { seed }).result);
}

/** Simulates no more seeds than it takes to match the runs that have metrics. */
export function listUnmatchedRuns<Run extends Pick<RealRaceRun, 'metrics'>>(
  scenario: Scenario,
  runs: readonly Run[],
  measure = measureSeed,
  seedsWanted = 1,
): readonly Run[] {
  let open = runs.filter(({ metrics }) => metrics !== undefined).map((run) => ({ run, nearSeeds: 0 }));
  for (let seed = 1; seed <= MATCH_SEEDS && open.length > 0; seed += 1) {
    const simulated = measure(scenario, seed);
    for (const each of open) if (isNear(each.run.metrics!, simulated)) each.nearSeeds += 1;
    open = open.filter(({ nearSeeds }) => nearSeeds < seedsWanted);
  }
  return open.map(({ run }) => run);
}

export function formatMatchSummary(races: readonly RaceMatches[]): string {
  const formatShare = (all: readonly boolean[]): string => {
    const count = all.filter(Boolean).length;
    return `${count} of ${all.length}${all.length === 0 ? '' : ` (${((100 * count) / all.length).toFixed(1)}%)`}`;
  };
  const listMatched = ({ matches }: RaceMatches): boolean[] => matches.real.map(({ matched }) => matched);
  return [
    `Real runs likely: ${formatShare(races.flatMap(({ matches }) => matches.real.map(({ likely }) => likely)))}`,
    `Real runs matched: ${formatShare(races.flatMap(listMatched))}`,
    ...races.flatMap(({ name, matches }) => formatUnlikelyRuns(matches).map((line) => `  ${name}: ${line}`)),
    `Real runs with a mirrored queue matched: ${formatShare(races.filter(({ isMirrored }) => isMirrored).flatMap(listMatched))}`,
    `Seeds near some real run: ${formatShare(races.flatMap(({ matches }) => matches.simulated.map(({ near }) => near)))}`,
    '',
  ].join('\n');
}

export function simulateOutcome(scenario: Scenario, seed: number): ClusterOutcome {
  return classifySimulatedRun(simulate(scenario, { seed }).result);
}

/** The outcomes that some seed must reach: every loss, and every other outcome that occurred twice. */
export function listRequiredOutcomes(real: readonly ClusterOutcome[]): readonly ClusterOutcome[] {
  return compareOutcomes(real, [])
    .filter(isRequired)
    .map(({ outcome }) => outcome);
}

function isRequired({ outcome, realRuns }: ComparedShare): boolean {
  return realRuns >= (isLossOutcome(outcome) ? 1 : 2);
}

export function missesRequiredOutcome({ shares }: RaceComparison): boolean {
  return shares.some((share) => isRequired(share) && isUnreached(share));
}

export function formatRaceSummary(races: readonly RaceComparison[]): string {
  const all = races.flatMap(({ name, shares }) => shares.map((share) => ({ name, ...share })));
  const real = all.filter(({ realRuns }) => realRuns > 0);
  const formatUnreached = (label: string, among: typeof all): string[] => {
    const unreached = among.filter(isUnreached);
    return [
      `${label}: ${unreached.length} of ${among.length}`,
      ...unreached.map(
        ({ name, outcome, realRuns, repeats }) => `  ${name}: ${outcome} (${realRuns} of ${repeats})`,
      ),
    ];
  };
  const outside = races.filter(({ shares }) => !shares.every(isWithinInterval));
  const noise = all.filter(
    ({ realRuns, simulatedRuns, seeds }) => realRuns === 0 && simulatedRuns / seeds > NOISE_SHARE,
  );
  const noisy = new Set(noise.map(({ name }) => name));
  return [
    `Real outcomes unreached: ${real.filter(isUnreached).length} of ${real.length}`,
    ...formatUnreached(
      'Real losses unreached',
      real.filter(({ outcome }) => isLossOutcome(outcome)),
    ),
    ...formatUnreached(
      'Other outcomes that occurred twice, unreached',
      real.filter((share) => !isLossOutcome(share.outcome) && isRequired(share)),
    ),
    `Scenarios with every simulated share within its interval: ${races.length - outside.length} of ${races.length}`,
    ...outside.map(({ name }) => `  not ${name}`),
    `Scenarios that give over ${NOISE_SHARE * 100}% to an outcome that no real run had: ${noisy.size} of ${races.length}`,
    ...noise.map(
      ({ name, outcome, simulatedRuns, seeds }) =>
        `  ${name}: ${outcome} (${simulatedRuns} of ${seeds} seeds)`,
    ),
    '',
  ].join('\n');
}
