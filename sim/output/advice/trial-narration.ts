/** Gets back the sentences of a run, which the search for a fix carries along without knowing them. */
import { invariant } from '../../kernel/invariant.ts';
import type { Failure, RunResult } from '../../analysis/result/result.ts';
import type { Narration } from '../single-run/narration.ts';
import type { TriedRun } from '../../fixes/trials/trials.ts';

interface NarratedTrial extends TriedRun {
  readonly narration: Narration;
  /** The narrator of a run adds the words of each failure to its result. */
  readonly result: TriedRun['result'] & Pick<RunResult, 'failures'>;
}

function isNarrated(run: TriedRun): run is NarratedTrial {
  return run.narration !== undefined;
}

function toNarrated(run: TriedRun): NarratedTrial {
  invariant(isNarrated(run), 'a fix can only be described if its runs were narrated');
  return run;
}

export function getNarration(run: TriedRun): Narration {
  return toNarrated(run).narration;
}

export function listWordedFailures(run: TriedRun): readonly Failure[] {
  return toNarrated(run).result.failures;
}
