/**
 * The entry to the search for a fix. It takes a run as data, has further runs made, and returns the fix as data:
 *
 *   const fix = findFix(scenario, run, (changed, seed) => runToVerdict(readDataOnly, changed, { seed }));
 *   fix.set; // ['cluster_partition_handling=pause_minority']
 */
import type { Scenario } from '../scenario/model.ts';
import type { CheckedRun } from './search/goals.ts';
import type { FixSearchOptions } from './search-request.ts';
import type { FoundFix } from './found-fix.ts';
import { type Pausing, finishWork } from './trials/perform-steps.ts';
import type { Representatives } from './edits/representatives.ts';
import type { RereadOptions } from './edits/change.ts';
import type { ScenarioRunner, TriedRun } from './trials/trials.ts';
import { createReader } from './edits/reread.ts';
import { fixRun } from './fix-run.ts';
import { keepOneOfEachClass } from './large-clusters/groups.ts';

/** Throws ScenarioError if the cluster of the scenario cannot form. */
type RunMaker = (scenario: Scenario, seed: number) => TriedRun;

export interface FixFinderOptions extends FixSearchOptions {
  /** Returns the command that repeats the run with a change, for people to copy. */
  readonly command?: (reading: RereadOptions, seed?: number) => string;
  /** For Watership's own search, whose scenario has already been reduced to these representatives. */
  readonly representatives?: Representatives | undefined;
}

/** Null if a limit has ended the run. */
export function findFix(
  scenario: Scenario,
  run: CheckedRun,
  makeRun: RunMaker,
  options: FixFinderOptions = {},
): FoundFix | null {
  return finishWork(findFixInSteps(scenario, run, makeRun, options));
}

/** Like `findFix`, but pauses at each batch of trials, so that the caller can do other work, or make the runs itself. */
export function findFixInSteps(
  scenario: Scenario,
  run: CheckedRun,
  makeRun: RunMaker,
  options: FixFinderOptions = {},
): Pausing<FoundFix | null> {
  const { command = () => '', onProgress, representatives } = options;
  const createRunner = (searched: Scenario): ScenarioRunner => ({
    read: createReader(searched),
    run: (changed, seed = run.result.seed) => makeRun(changed, seed),
    command,
    onProgress,
    representatives,
  });
  return fixRun(scenario, run, { createRunner, keepQueues: keepOneOfEachClass }, options);
}
