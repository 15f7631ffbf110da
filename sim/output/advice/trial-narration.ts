/** Gets back the sentences of a run, which the search for a fix carries along without knowing them. */
import { invariant } from '../../kernel/invariant.ts';
import type { Failure, RunResult } from '../../analysis/result/result.ts';
import type { Narration } from '../single-run/narration.ts';
import type { TriedRun } from '../../fixes/trials/trials.ts';

export function getNarration({ narration }: TriedRun): Narration {
  invariant(narration !== undefined, 'a fix can only be described if its runs were narrated');
  return narration as Narration;
}

/** The narrator of a run adds the words of each failure to its result. */
export function listWordedFailures({ result }: TriedRun): readonly Failure[] {
  return (result as RunResult).failures;
}
