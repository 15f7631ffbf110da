/** What became of each step of `chaos`, as `result.steps` has it. Types only. */
import type { StepPurpose } from '../../catalog/versions/cli-commands.ts';

export interface StepOutcome {
  /** Of the step in the scenario, or of the nemesis that drew it; 0 for a step by hand. */
  readonly line: number;
  /** When it began, in seconds. */
  readonly time: number;
  readonly step: string;
  readonly purpose: StepPurpose;
  readonly outcome: 'took_effect' | 'no_effect' | 'failed' | 'unfinished';
  /** The error, or what was missing. Absent if the step took effect. */
  readonly reason?: string;
  /** The step failed, and a row of `expect.timeline` asks for that. */
  readonly expected?: true;
  readonly exit_code?: number;
  readonly output?: string;
}
