/** Decides with which seeds a check runs a scenario. `aim-instants.ts` adds its other runs. */
import { judgeSeeds } from '../analysis/checks/judge-seeds.ts';
import type { Scenario } from '../scenario/model.ts';
import { isRandom } from '../scenario/queries/randomness.ts';
import { listFaults } from './fault-lengths.ts';

export interface PlannedSeeds {
  readonly scenario: Scenario;
  readonly firstSeed: number;
  readonly seeds: number;
}

/** One seed is one timing of a fault or one draw of anything random, and cannot decide `sometimes`. */
const SEVERAL_SEEDS = 5;

/** The seeds of `watership test FILE`. */
export function planCheckSeeds(scenario: Scenario): PlannedSeeds {
  const needsSeeds =
    listFaults(scenario).length > 0 || isRandom(scenario) || judgeSeeds(scenario.expect, []).length > 0;
  return { scenario, firstSeed: scenario.seed, seeds: scenario.seeds ?? (needsSeeds ? SEVERAL_SEEDS : 1) };
}
