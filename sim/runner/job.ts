/** Jobs of a pool of processes, each a run of one scenario with one seed. All messages are plain data. */
import type { Scenario } from '../scenario/model.ts';
import { type Problem, ScenarioError } from '../scenario/problem.ts';
import type { ProbeCall } from './probe.ts';
import type { ScenarioRun } from '../output/scenario-run.ts';

export interface RunJob {
  readonly scenario: Scenario;
  readonly seed: number;
  /** What to measure. The `run` of the job's end is then the output of this probe. */
  readonly probe?: ProbeCall;
}

/** End of a job: a result with its time on this machine, a cluster that cannot form, or a bug in Watership. */
export type JobEnd<Output = ScenarioRun> =
  | { readonly kind: 'ended'; readonly run: Output; readonly elapsedMs?: number }
  | { readonly kind: 'refused'; readonly error: ScenarioError }
  | { readonly kind: 'broken'; readonly error: unknown };

/** Message to a worker. A scenario is sent before its first run, and holds until the next scenario comes. */
export type WorkerRequest =
  | { readonly kind: 'scenario'; readonly scenario: Scenario }
  | { readonly kind: 'run'; readonly seed: number; readonly probe?: ProbeCall };

/** Message from a worker: `ready` when its engine is loaded, then one reply for each run, in order. */
export type WorkerReply =
  | { readonly kind: 'ready' }
  | { readonly kind: 'ended'; readonly run: Omit<ScenarioRun, 'report'>; readonly elapsedMs?: number }
  | { readonly kind: 'measured'; readonly output: unknown }
  | { readonly kind: 'refused'; readonly problems: readonly Problem[] }
  | { readonly kind: 'broken'; readonly name: string; readonly message: string; readonly stack: string };

class RemoteError extends Error {
  constructor(name: string, message: string, stack: string) {
    super(message);
    this.name = name;
    this.stack = stack;
  }
}

export function toErrorReply(error: unknown): WorkerReply {
  if (error instanceof ScenarioError) return { kind: 'refused', problems: error.problems };
  if (!(error instanceof Error)) return { kind: 'broken', name: 'Error', message: String(error), stack: '' };
  return { kind: 'broken', name: error.name, message: error.message, stack: error.stack ?? '' };
}

/** Converts a reply into an outcome. Runs from other processes have no report. */
export function toJobEnd(reply: Exclude<WorkerReply, { readonly kind: 'ready' }>): JobEnd<unknown> {
  switch (reply.kind) {
    case 'ended':
      return { ...reply, run: { ...reply.run, report: null } };
    case 'measured':
      return { kind: 'ended', run: reply.output };
    case 'refused':
      return { kind: 'refused', error: new ScenarioError(reply.problems) };
    case 'broken':
      return { kind: 'broken', error: new RemoteError(reply.name, reply.message, reply.stack) };
  }
}
