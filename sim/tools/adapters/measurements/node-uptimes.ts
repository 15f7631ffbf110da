/** When each node of a run was up, and why it did not boot. */
import type { BootFailure } from '../../../analysis/facts/cluster/node-history.ts';
import type { Span } from '../../../analysis/facts/cluster/spans.ts';
import { ENGINE } from '../../../runner/engine-key.ts';
import type { ProbeContext } from '../../../runner/probe.ts';
import type { Scenario } from '../../../scenario/model.ts';
import type { RunWithHistory, ScenarioRun } from '../../../output/scenario-run.ts';

/** A period that lasts to the end of the run has the end `Infinity`. */
export interface NodeUptime {
  readonly node: string;
  readonly running: readonly Span[];
  /** The periods in which the node did not run, after its first start. */
  readonly absences: readonly Span[];
  /** The first boot that failed; null if none did. */
  readonly bootFailure: BootFailure | null;
}

/** Runs a scenario in a probe. `uptimes` has one entry for each node. */
export async function measureUptimes(
  context: ProbeContext,
  scenario: Scenario,
): Promise<{ readonly run: ScenarioRun; readonly uptimes: readonly NodeUptime[] }> {
  const run = await context[ENGINE].simulate(scenario);
  return { run, uptimes: listNodeUptimes(run) };
}

/** One entry for each node of the run. */
export function listNodeUptimes({ history }: RunWithHistory): readonly NodeUptime[] {
  return [...history.nodes.all].map((node) => ({
    node: node.name,
    running: node.states.all
      .filter(({ state }) => state === 'running')
      .map(({ fromUs, untilUs }) => ({ fromUs, untilUs })),
    absences: node.absences(),
    bootFailure: node.firstBootFailure,
  }));
}
