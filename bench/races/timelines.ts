/** Compares when messages were lost, duplicated and redelivered in real runs and in seeds. It needs no broker. */
import { watchWorkloads } from '../../sim/tools/adapters/events/workload-events.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { measureTimelines } from '../../sim/tools/conform/client-timelines.ts';
import { measureSimulatedRun } from '../../sim/tools/conform/conformance/evidence.ts';
import { LIKELY_ONE_IN } from '../../sim/tools/conform/conformance/match.ts';
import {
  areTimelinesNear,
  COMPARED_TIMELINES,
  type DamageTimelines,
  findMedianSecond,
  sumCounts,
} from '../../sim/tools/conform/conformance/timelines.ts';
import { MessageTally } from '../../sim/tools/conform/tally.ts';
import type { RecordedRace } from './folder.ts';

const SEEDS = 20;

/** Simulates no more seeds than it takes to make every real run likely. */
export function compareTimelines({ scenario, runs }: RecordedRace) {
  const real = runs.flatMap(({ damage }) => damage ?? []);
  const seeds: DamageTimelines[] = [];
  const isLikely = (run: DamageTimelines): boolean =>
    seeds.filter((seed) => areTimelinesNear(run, seed)).length * LIKELY_ONE_IN >= SEEDS;
  while (seeds.length < SEEDS && !real.every(isLikely)) seeds.push(measureSeed(scenario, seeds.length + 1));
  return {
    seeds,
    real: real.map((damage) => ({
      damage,
      isLikely: isLikely(damage),
      isNearRepeat: real.some((other) => other !== damage && areTimelinesNear(damage, other)),
    })),
  };
}

export function* reportTimelines(races: readonly RecordedRace[]): Generator<string> {
  const all = [];
  for (const race of races) {
    const { real, seeds } = compareTimelines(race);
    all.push(...real);
    yield real.length === 0 ? `${race.name}: left out, its runs have no timelines` : race.name;
    for (const { damage, isLikely } of real)
      yield `  real, ${isLikely ? 'likely' : 'UNLIKELY'}: ${formatDamage(damage)}`;
    for (const damage of new Set(seeds.map(formatDamage))) yield `  simulated: ${damage}`;
  }
  yield `Real runs likely: ${all.filter(({ isLikely }) => isLikely).length} of ${all.length}`;
  yield `Real runs near a repeat: ${all.filter(({ isNearRepeat }) => isNearRepeat).length} of ${all.length}`;
}

function formatDamage(damage: DamageTimelines): string {
  return COMPARED_TIMELINES.map((kind) => {
    const series = damage[kind];
    if (series === undefined) return `${kind} unknown`;
    return `${sumCounts(series)} ${kind}${series.length === 0 ? '' : ` at ${findMedianSecond(series)} s`}`;
  }).join(', ');
}

function measureSeed(scenario: Scenario, seed: number): DamageTimelines {
  const tally = new MessageTally();
  const { result } = simulate(scenario, {
    seed,
    fastForward: false,
    onJournal: (journal) => watchWorkloads(journal, (event) => tally.add(event)),
  });
  return measureTimelines(scenario, tally, measureSimulatedRun(result));
}
