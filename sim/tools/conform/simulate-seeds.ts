/** The simulated side of `conform`. */
import { watchRun } from '../adapters/events/watch-run.ts';
import type { AsyncFeature } from '../../runner/rounds.ts';
import { defineProbe } from '../../runner/probe.ts';
import { type FeatureOptions, runFeature } from '../../runner/runner.ts';
import type { RunLanes } from '../../analysis/result/lanes.ts';
import { computePlannedEndUs } from '../../scenario/queries/planned-size.ts';
import { fixEnd } from '../../engine/run/schedule.ts';
import type { Scenario } from '../../scenario/model.ts';
import { measureTimelines } from './client-timelines.ts';
import { type ConformanceEvidence, collectEvidence } from './conformance/evidence.ts';
import type { ClientTimelines, QueueTotals } from './conformance/timelines.ts';
import { MessageTally } from './tally.ts';

export const DEFAULT_SEEDS = 50;
/** Timelines are large, so those of later seeds are not kept. */
const TIMELINE_SEEDS_MAX = 200;

export interface SeedTimelines {
  readonly seed: number;
  readonly timelines: ClientTimelines;
  /** The lanes of the run's own answer. */
  readonly lanes: RunLanes;
}

export interface SimulatedSeed extends ConformanceEvidence {
  readonly queues?: readonly QueueTotals[] | undefined;
  readonly seen?: SeedTimelines;
}

interface SeedsToSimulate {
  readonly seeds: number;
  /** The number of seeds that have run before. */
  readonly skipped: number;
  /** A further run of each seed, for callers that scrape its metrics. It runs in this process. */
  readonly observe: ((seed: number) => void) | null;
}

const seedProbe = defineProbe<number, SimulatedSeed>('conform', async (scenario, seed, context) => {
  const tally = new MessageTally();
  const { result } = await watchRun(context, scenario, seed, (events) =>
    events.onWorkloadEvent((event) => tally.add(event)),
  );
  const evidence = collectEvidence(result);
  const timelines = measureTimelines(scenario, tally, evidence.compared!);
  return {
    ...evidence,
    queues: timelines.queues,
    ...(seed - scenario.seed < TIMELINE_SEEDS_MAX && { seen: { seed, timelines, lanes: result.lanes! } }),
  };
});

/** A real cluster cannot be asked whether it is quiet, so both sides end at the planned time. */
export function endAsPlanned(scenario: Scenario): Scenario {
  return scenario.settlesUntilQuiet ? fixEnd(scenario, computePlannedEndUs(scenario)) : scenario;
}

export function simulateSeeds(
  scenario: Scenario,
  { seeds, skipped, observe }: SeedsToSimulate,
  options?: FeatureOptions,
): Promise<readonly SimulatedSeed[]> {
  return runFeature(async function* ({ checkpoint }): AsyncFeature<readonly SimulatedSeed[]> {
    const simulated: SimulatedSeed[] = [];
    const getSeed = (nth: number): number => scenario.seed + skipped + nth;
    yield {
      scenarios: Array.from({ length: seeds }, () => scenario),
      getSeed,
      getProbe: (nth) => ({ name: seedProbe.name, input: getSeed(nth) }),
      isRequired: true,
      onRun: (_, output) => void simulated.push(output as SimulatedSeed),
    };
    if (observe !== null)
      for (const { seed } of simulated) {
        observe(seed);
        await checkpoint();
      }
    return simulated;
  }, options);
}
