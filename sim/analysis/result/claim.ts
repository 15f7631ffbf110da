/** Types for claims: what an answer says about runs other than the user's, with the commands that repeat them. */
import type { Scorecard } from './measured-run.ts';
import type { ScorecardColumn } from './scorecard-columns.ts';

export interface RepeatableRun {
  readonly seed: number;
  /** The command line that repeats the run. Empty if the name of the command is not known. */
  readonly command: string;
}

export interface RunWithScorecard extends RepeatableRun {
  readonly scorecard: Scorecard;
}

/** The same seed and fault, without and with a change. */
export interface BeforeAndAfter<Run = RunWithScorecard> {
  readonly before: Run;
  readonly after: Run;
}

/** `at_stake` counts the messages that only the winning side of a split-brain had. */
export type ClaimedMeasure = ScorecardColumn | 'at_stake';

/** A sentence, and the runs that show it. */
export interface Claim {
  /** `worse` and `could_lose` are about the scenario as written, and the others about exactly the advised change. */
  readonly kind: 'worse' | 'could_lose' | 'checked' | 'remains';
  readonly text: string;
  readonly measure: ClaimedMeasure;
  /** The highest in `runs`. An outage is in seconds, or null if it never ends. `ends` is 1 for a bad ending. */
  readonly value: number | null;
  readonly runs: readonly RepeatableRun[];
  /** The end of `text`, for a known hazard that the change has not brought about: what to do about it. */
  readonly way_out?: string | undefined;
  /** True if something remains in the user's own run. */
  readonly is_own?: true;
  /** True if the change causes what remains: the same run without it has clearly less. */
  readonly is_trade_off?: true;
  /** True if something remains that the change cannot affect, and only runs without it have shown that. */
  readonly as_written?: true;
}
