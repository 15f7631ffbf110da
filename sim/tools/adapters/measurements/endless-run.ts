/** Opens the engine for a probe that moves the clock itself, and stops as soon as it has its answer. */
import { createCluster } from '../../../engine/run/create-cluster.ts';
import { OpenExperiment } from '../../../engine/run/experiment.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { fixSettle } from '../../../scenario/queries/planned-size.ts';
import { requireHeap } from '../../../engine/heap-check.ts';

const ENDLESS = Number.MAX_SAFE_INTEGER;
/** Later than any probe runs, so that the end of the scenario never interrupts a fast-forwarded period. */
const FAR_US = 1e14;

/** No ledger listens: these runs are about bytes and rates, not about the fate of single messages. */
export async function openEndlessRun(
  scenario: Scenario,
  checkpoint: () => Promise<void>,
  { isFastForwarded = false } = {},
): Promise<OpenExperiment> {
  requireHeap(scenario);
  const run = new OpenExperiment(
    {
      ...fixSettle(scenario, FAR_US),
      limits: { events: ENDLESS, messages: ENDLESS, virtualTimeUs: 2 * FAR_US },
    },
    {
      seed: scenario.seed,
      createCluster,
      formsInSlices: true,
      ...(isFastForwarded && { fastForward: { surprisesUs: [] }, keepsResourceSeries: true }),
    },
  );
  while (run.formOn()) await checkpoint();
  return run;
}

/** Like `run.advance`, but it can be cancelled within a busy period. */
export async function advanceInSlices(
  run: OpenExperiment,
  timeUs: number,
  checkpoint: () => Promise<void>,
): Promise<void> {
  while (run.advanceToStop(timeUs) && run.nowUs < timeUs) await checkpoint();
}

/** The memory of each node that does not depend on messages. */
export function measureRestingBytes({ world }: OpenExperiment): Readonly<Record<string, number>> {
  return Object.fromEntries(
    [...world.nodes].map(([name, { resources }]) => [
      name,
      resources
        .owners('memory')
        .reduce(
          (sum, { kind, bytes }) => sum + (kind === 'runtime' || kind === 'connections' ? bytes : 0),
          0,
        ),
    ]),
  );
}
