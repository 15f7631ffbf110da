/** The command that repeats one trial of a search, without the search. */
import { isDeepStrictEqual } from 'node:util';
import { formatReplayCommand } from '../../engine/replay.ts';
import { toRereadOptions, tryIfValid } from '../../fixes/edits/change.ts';
import { createReader } from '../../fixes/edits/reread.ts';
import type { Scenario } from '../../scenario/model.ts';

/** Null if `--set` cannot express the trial. Only the whole search then repeats it. */
export function formatTrialCommand(trial: Scenario, written: Scenario, file: string): string | null {
  const { seed, limits, source } = trial;
  const reading = toRereadOptions(trial, []);
  const [again] = tryIfValid(() => createReader(written)(reading)) ?? [];
  if (!isDeepStrictEqual({ ...again, seed, limits, source }, trial)) return null;
  const { allowUnmodelled = false } = source;
  return `${formatReplayCommand({ file, seed, ...reading, allowUnmodelled })} --no-remedies`;
}
