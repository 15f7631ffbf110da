/** A run and its control run: the same scenario with its setup steps, but without faults. */
import { isPublisher } from '../../../sim/scenario/workload-roles.ts';
import { RunRecording, type TrackedMessage } from '../recording.ts';
import { replaceSteps } from '../variants.ts';
import type { Violation } from '../violation.ts';

export interface ControlPair {
  readonly run: RunRecording;
  readonly control: RunRecording;
}

export interface ControlFindings {
  readonly violations: readonly Violation[];
  /** What there was to check, so that a check which never applies does not pass unnoticed. */
  readonly checked: readonly string[];
}

/** Steps before the first publisher starts count as setup, and all others as faults. */
export function recordControl(run: RunRecording): ControlPair {
  const { scenario } = run;
  const startUs = Math.min(...scenario.workloads.filter(isPublisher).map((each) => each.startUs));
  const setup = scenario.chaos.filter(({ when }) => when.kind === 'at' && when.atUs < startUs);
  return { run, control: new RunRecording(replaceSteps(scenario, setup, run.endUs)) };
}

/** The message from which retries and services have led to this one. */
export function findOriginal({ attempts }: RunRecording, message: TrackedMessage): TrackedMessage {
  let original = message;
  while (attempts.causes.has(original)) original = attempts.causes.get(original)!.cause;
  return original;
}

export function listOriginals({ messages, attempts }: RunRecording): readonly TrackedMessage[] {
  return messages.filter((message) => !attempts.causes.has(message));
}
