import { expect } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { checkWork } from '../../../../bench/checker/check-work.ts';
import { RunRecording } from '../../../../bench/checker/recording.ts';
import { loadText } from '../../../simulation.ts';
import { checkOnlyWritten } from '../../../language/one-run.ts';

/** Runs a scenario, and has the independent checker recount its jobs. */
export function run(text: string, release = '4.1'): RunResult {
  const recording = new RunRecording(
    checkOnlyWritten(loadText('jobs.yaml', `name: jobs\nrabbitmq: "${release}"\n${text}`)[0]!),
  );
  const { result } = recording.run;
  expect(checkWork(result.work, recording)).toEqual([]);
  return result;
}
