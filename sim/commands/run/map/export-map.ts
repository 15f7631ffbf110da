/** The map of a matrix as a file. */
import type { SweepRequest } from '../plan.ts';
import type { BrokenRun, FeatureOptions } from '../../../runner/runner.ts';
import { loadFile } from '../../../scenario/load.ts';
import { toReaderOptions } from '../../../inputs/load-options.ts';

/** A Vega-Lite specification with its data; null if the file has one configuration. Rejects with ScenarioError. */
export async function exportMap(
  file: string,
  request: Pick<SweepRequest, 'seed' | 'set' | 'allowUnmodelled'>,
  options?: FeatureOptions,
): Promise<string | null> {
  if (loadFile(file, toReaderOptions(request)).length < 2) return null;
  const { runScenarios } = await import('../run.ts');
  const brokenRuns: BrokenRun[] = [];
  const onBroken = (run: BrokenRun): void => void brokenRuns.push(run);
  const listener = { showsComparison: true, onBroken };
  const { errors, internal } = await runScenarios('run', { ...request, files: [file] }, options, listener);
  if (errors.length + brokenRuns.length > 0) throw errors[0] ?? brokenRuns[0]!.error;
  const { formatMapSpecification } = await import('../../../../reports/sweep/map-specification.ts');
  return formatMapSpecification(internal.sweep!);
}
