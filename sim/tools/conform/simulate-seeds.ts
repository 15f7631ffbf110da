/** The simulated side of `conform`. */
import { type AsyncFeature, type FeatureOptions, runFeature } from '../../core/public/experiments.ts';
import type { RunResult, ScenarioRun } from '../../core/public/results.ts';
import type { Scenario } from '../../core/public/scenario.ts';
import { type ConformanceEvidence, collectEvidence } from './conformance/evidence.ts';

/** `observe` replaces the plain run, for callers that also scrape its metrics. It runs in this process. */
export function simulateSeeds(
  scenario: Scenario,
  { seeds, observe }: { readonly seeds: number; readonly observe: ((seed: number) => RunResult) | null },
  options?: FeatureOptions,
): Promise<readonly ConformanceEvidence[]> {
  return runFeature(async function* ({ checkpoint }): AsyncFeature<readonly ConformanceEvidence[]> {
    const evidence: ConformanceEvidence[] = [];
    if (observe === null)
      yield {
        scenarios: Array.from({ length: seeds }, () => scenario),
        getSeed: (nth) => scenario.seed + nth,
        isRequired: true,
        onRun: (_, run) => void evidence.push(collectEvidence((run as ScenarioRun).result)),
      };
    else
      for (let nth = 0; nth < seeds; nth += 1) {
        evidence.push(collectEvidence(observe(scenario.seed + nth)));
        await checkpoint();
      }
    return evidence;
  }, options);
}
