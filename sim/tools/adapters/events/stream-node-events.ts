/** Runs a scenario for the events of its nodes. */
import { OpenRun } from '../../../engine/run-to-verdict.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { type RabbitNodeEvent, watchNodes } from './node-events.ts';
import { requireHeap } from '../../../engine/heap-check.ts';
import { readDataOnly } from '../../../engine/run-reader.ts';

/**
 * Reports the events of all nodes until the run has settled, without the drain. Those of the cluster's formation have
 * time 0. Pauses after each slice of the run, so that the caller can handle signals.
 */
export function* streamNodeEvents(
  scenario: Scenario,
  seed: number,
  listener: (event: RabbitNodeEvent) => void,
): Generator<void, void> {
  requireHeap(scenario);
  // The cluster forms in the constructor. Until then, each node has the version of the scenario.
  let run: OpenRun | null = null;
  const findVersion = (node: string) => run?.experiment.world.nodes.get(node)?.version;
  run = new OpenRun(readDataOnly, scenario, {
    seed,
    onJournal: (journal, history) => watchNodes({ scenario, journal, history, findVersion }, listener),
  });
  while (run.experiment.settleOn()) yield;
}
