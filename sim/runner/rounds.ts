/**
 * The contract of features. A feature is a generator of rounds. Each round is a list of experiments that may run at the
 * same time. The feature resumes when all of them have finished, so its result does not depend on where, in
 * which order or how fast they run.
 */
import type { Scenario } from '../scenario/model.ts';
import type { SeededRunOptions } from './engine-types.ts';
import type { Probe, ProbeCall } from './probe.ts';
import type { RunJob, JobEnd } from './job.ts';
import type { ScenarioRun } from '../output/scenario-run.ts';
import type { AnalysedRound } from '../runs/analysed-rounds.ts';

export interface Round<Output = ScenarioRun> extends AnalysedRound<Output> {
  /** What to measure in an experiment. Without it, the output is the run itself. */
  getProbe?(nth: number): ProbeCall;
  /** Called before `onRun`, for a feature that reports why an experiment has no output, or how long it took. */
  onOutcome?(nth: number, outcome: JobEnd<Output>): void;
  /** Once this is true, the rest of the round is dropped. */
  isEnough?(): boolean;
  /**
   * Does each synchronous step of a run in this process. It may abandon one and throw, if `isEnough` is true from then
   * on.
   */
  readonly guardStep?: SeededRunOptions['guardStep'];
  /** The command that reruns an experiment, for reports of internal errors. */
  getRerun?(nth: number): Rerun;
  /**
   * For a feature whose only experiment is one run. It is made in this process, so it can be observed with these
   * options, and if it is cancelled, `onOutcome` still gets what is known so far.
   */
  readonly observed?:
    | Pick<SeededRunOptions, 'forReport' | 'onTraceLine' | 'onInterrupted' | 'takesInventory'>
    | undefined;
}

/** Returns a command line. `file` is a copy of the scenario file to use instead of the original. */
export type Rerun = (file?: string) => string;

/** A part of a feature: it yields rounds whose runs give `Output`, and returns `Result`. */
export type Rounds<Result, Output = ScenarioRun> = Generator<Round<Output>, Result, void>;

/** Rounds of any kind. A feature that also waits for files or other programs is an async generator. */
export type Feature<Result> = Rounds<Result, unknown> | AsyncFeature<Result>;
/** Rounds with waits between them. */
export type AsyncFeature<Result> = AsyncGenerator<Round<unknown>, Result, void>;

/** Runs all scenarios, and returns their runs in the same order. */
export function* runAll(scenarios: readonly Scenario[]): Rounds<readonly ScenarioRun[]> {
  const runs: ScenarioRun[] = [];
  yield { scenarios, isRequired: true, onRun: (_, run) => void runs.push(run!) };
  return runs;
}

/** Abandons the rounds once `isOver`, also in the middle of one, and then returns null. */
export function* runUntil<Result, Output>(
  rounds: Rounds<Result, Output>,
  isOver: () => boolean,
): Rounds<Result | null, Output> {
  let isCut = isOver();
  const isEnough = (): boolean => (isCut ||= isOver());
  for (;;) {
    if (isCut) return null;
    const { done, value: round } = rounds.next();
    if (done === true) return round;
    yield { ...round, isEnough: () => isEnough() || round.isEnough?.() === true };
  }
}

/** Most runs in one round of `runEach`. A sweep over a million seeds must not list them all at once. */
const ROUND_RUNS = 4_096;

interface EachOptions<J extends RunJob> extends Pick<Round, 'isEnough' | 'observed'> {
  readonly onOutcome: (outcome: JobEnd, job: J) => void;
  readonly getRerun: (job: J) => Rerun;
}

/** Runs any number of jobs and keeps none of the runs. Outcomes arrive in the order of the jobs. */
export function* runEach<J extends RunJob>(
  jobs: Iterable<J>,
  { onOutcome, getRerun, ...options }: EachOptions<J>,
): Rounds<void> {
  for (const batch of splitIntoBatches(jobs))
    yield {
      scenarios: batch.map(({ scenario }) => scenario),
      getSeed: (nth) => batch[nth]!.seed,
      getRerun: (nth) => getRerun(batch[nth]!),
      onOutcome: (nth, outcome) => onOutcome(outcome, batch[nth]!),
      onRun: () => undefined,
      ...options,
    };
}

function* splitIntoBatches<J>(jobs: Iterable<J>): Iterable<readonly J[]> {
  let batch: J[] = [];
  for (const job of jobs) {
    if (batch.push(job) < ROUND_RUNS) continue;
    yield batch;
    batch = [];
  }
  yield batch;
}

/** Applies a probe to all cases, and returns its outputs in the same order. `onOutput` gets each one early. */
export function* measureAll<Input, Output>(
  { name }: Probe<Input, Output>,
  cases: readonly { readonly scenario: Scenario; readonly input: Input }[],
  onOutput?: (output: Output, nth: number) => void,
): Rounds<readonly Output[], Output> {
  const outputs: Output[] = [];
  yield {
    scenarios: cases.map(({ scenario }) => scenario),
    getProbe: (nth) => ({ name, input: cases[nth]!.input }),
    isRequired: true,
    onRun: (nth, output) => {
      outputs.push(output!);
      onOutput?.(output!, nth);
    },
  };
  return outputs;
}
