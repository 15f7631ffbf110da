/** Plans the runs of a check in which a fault meets a message at its worst instants. */
import { aimInstants } from '../runs/aim-instants.ts';
import type { PlannedSet } from '../runner/plan.ts';
import type { Rounds } from '../runner/rounds.ts';
import { selectInstantLimits } from '../analysis/checks/varied-limits.ts';
import { planVariedRun, type VariedRun } from './varied-run.ts';

export function* planAimedRuns(plan: PlannedSet): Rounds<readonly VariedRun[]> {
  const { scenario, firstSeed } = plan;
  const expect = scenario.expect && selectInstantLimits(scenario.expect);
  if (expect === null) return [];
  const variations = yield* aimInstants(scenario, firstSeed);
  return variations.flatMap((variation) => planVariedRun(plan, variation, expect) ?? []);
}
