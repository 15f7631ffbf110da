/** Repeats a few runs with their report data, for the pictures and timelines of a page about many runs. */
import type { RunSketch } from '../../reports/sketch/sketch.ts';
import type { Scenario } from '../scenario/model.ts';
import { defineProbe } from './probe.ts';
import { measureAll } from './rounds.ts';
import { type FeatureOptions, runFeature } from './runner.ts';
import type { RunView } from '../../reports/sketch/run-view.ts';

const sketchProbe = defineProbe<null, RunSketch>('sketch of a run', async (scenario, _, { simulate }) => {
  const { drawSketch } = await import('../../reports/sketch/sketch.ts');
  const { report } = await simulate(scenario, { forReport: true });
  return drawSketch(report!(''));
});

/** Each scenario runs with its own seed. */
export function sketchRuns(
  scenarios: readonly Scenario[],
  options?: FeatureOptions,
): Promise<readonly RunSketch[]> {
  return runFeature(
    () =>
      measureAll(
        sketchProbe,
        scenarios.map((scenario) => ({ scenario, input: null })),
      ),
    options,
  );
}

const viewProbe = defineProbe<null, RunView>('view of a run', async (scenario, _, { simulate }) => {
  const { drawRunView } = await import('../../reports/sketch/run-view.ts');
  const { report } = await simulate(scenario, { forReport: true });
  return drawRunView(report!(''));
});

export async function viewRun(scenario: Scenario, options?: FeatureOptions): Promise<RunView> {
  return (await runFeature(() => measureAll(viewProbe, [{ scenario, input: null }]), options))[0]!;
}
