/** The programs that the law Moved can judge. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { simulate } from '../../../sim/runner/simulate.ts';
import { loadText } from '../../../sim/scenario/load.ts';
import { ScenarioError } from '../../../sim/scenario/problem.ts';
import type { RunText } from './moved.ts';

const OWN = { loadText, simulate, ScenarioError };
const MODULES = ['scenario/load', 'scenario/problem', 'engine/simulate', 'runner/simulate'];

function createRunner(program: typeof OWN): RunText {
  return (text) => {
    try {
      const scenario = program.loadText('incident.yaml', text)[0]!;
      return program.simulate(scenario, { seed: scenario.seed }).result;
    } catch (error) {
      if (error instanceof program.ScenarioError) return null;
      throw error;
    }
  };
}

export const runWithSources = createRunner(OWN);

/** Runs scenarios with the built checkout of another release. */
export async function loadRelease(folder: string): Promise<RunText> {
  const files = MODULES.map((name) => resolve(folder, `dist/sim/${name}.js`)).filter((file) =>
    existsSync(file),
  );
  if (files.length === 0) throw new Error(`${folder} is not a built checkout`);
  const modules = await Promise.all(files.map((file) => import(pathToFileURL(file).href) as Promise<object>));
  return createRunner(Object.assign({}, ...modules) as typeof OWN);
}
