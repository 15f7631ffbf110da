/** Turns the findings of a cluster into scenarios, without minimising them or testing fixes. */
import { ENGINE } from '../../runner/engine-key.ts';
import type { AsyncFeature } from '../../runner/rounds.ts';
import type { Session } from '../../runner/runner.ts';
import type { Scenario } from '../../scenario/model.ts';
import { explore } from './search.ts';
import type { TimedFault } from './stage.ts';

/**
 * The cluster with each set of faults that causes it a problem, the worst first. Each scenario is named after its
 * faults, and the first of them begins at `beginsUs`.
 */
export async function* findFailureScenarios(
  cluster: Scenario,
  { experiments, beginsUs }: { readonly experiments: number; readonly beginsUs: number },
  session: Session,
): AsyncFeature<readonly Scenario[]> {
  const simulate = await session[ENGINE].load();
  const { stage, findings } = yield* explore(cluster, {
    experiments,
    maxOutage: null,
    duplicates: false,
    racks: null,
    listen: (baseline, onJournal) => simulate(baseline, { seed: baseline.seed, onJournal }),
  });
  const scenarios = new Map<string, Scenario>();
  for (const { placed } of findings) {
    const name = placed.length === 0 ? cluster.name : placed.map(({ fault }) => fault.words).join('; ');
    if (!scenarios.has(name)) scenarios.set(name, { ...stage.with(moveFaults(placed, beginsUs)), name });
  }
  return [...scenarios.values()];
}

function moveFaults(placed: readonly TimedFault[], beginsUs: number): readonly TimedFault[] {
  const firstUs = Math.min(...placed.map(({ atUs }) => atUs));
  return placed.map((each) => ({ ...each, atUs: each.atUs - firstUs + beginsUs }));
}
