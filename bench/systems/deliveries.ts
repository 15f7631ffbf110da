/** Compares the deliveries to each subscriber of a recorded system with those of seeds. It needs no broker. */
import { simulate } from '../../sim/runner/simulate.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { getWorkloadClients } from '../../sim/scenario/workload-clients.ts';
import { isReceiver } from '../../sim/scenario/workload-roles.ts';
import { LIKELY_ONE_IN } from '../../sim/tools/conform/conformance/match.ts';
import type { ConformanceRecording } from '../../sim/tools/conform/conformance/recording.ts';

const SEEDS = 20;
const NEAR = { share: 0.1, deliveries: 5 };

interface DeliveriesMatch {
  readonly isLikely: boolean;
  /** Those of the seed with the fewest. */
  readonly differences: readonly {
    readonly workload: string;
    readonly real: number;
    readonly simulated: number;
  }[];
}

/** A seed is near a real run if all its subscribers are. Simulates no more seeds than it takes to make each likely. */
export function compareDeliveries(
  scenario: Scenario,
  { repeats, workload_figures: clients = {} }: ConformanceRecording,
  seeds = SEEDS,
): readonly DeliveriesMatch[] {
  const subscribers = scenario.workloads.filter(isReceiver);
  const simulated: (readonly number[])[] = [];
  const match = (run: number): DeliveriesMatch => {
    const bySeed = simulated.map((counts) =>
      subscribers
        .map((workload, nth) => ({
          workload: workload.name,
          real: getWorkloadClients(workload).reduce(
            (sum, { name }) => sum + (clients[name]?.['delivered']?.[run] ?? 0),
            0,
          ),
          simulated: counts[nth]!,
        }))
        .filter(
          (each) => Math.abs(each.real - each.simulated) > Math.max(NEAR.deliveries, NEAR.share * each.real),
        ),
    );
    return {
      isLikely: bySeed.filter(({ length }) => length === 0).length * LIKELY_ONE_IN >= seeds,
      differences: bySeed.toSorted((a, b) => a.length - b.length)[0]!,
    };
  };
  for (let seed = 1; ; seed++) {
    const { by_workload: counts } = simulate(scenario, { seed }).result;
    simulated.push(subscribers.map(({ name }) => counts[name]?.delivered ?? 0));
    const matches = Array.from({ length: repeats }, (_, run) => match(run));
    if (seed === seeds || matches.every(({ isLikely }) => isLikely)) return matches;
  }
}
