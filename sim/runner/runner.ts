/** The runner of all features. It owns workers, progress, cancellation, budgets and broken runs. */
import type { RunPhase } from '../engine/scenario-run.ts';
import { getOrInsert } from '../kernel/get-or-insert.ts';
import type { Scenario } from '../scenario/model.ts';
import { computePlannedEndUs, hasLargeCluster } from '../scenario/queries/planned-size.ts';
import { ENGINE } from './engine-key.ts';
import type { SeededRunOptions } from './engine-types.ts';
import { Executor } from './executor.ts';
import { getDefaultHost, type FeatureHost } from './host.ts';
import type { RunJob, JobEnd } from './job.ts';
import {
  type FeatureProgress,
  createPaceEstimator,
  type PhaseProgress,
  estimateRemainingMs,
} from './progress.ts';
import type { Feature, Rerun, Round } from './rounds.ts';
import type { RiskFinder } from '../runs/setup-risks.ts';

/** How a command of the library is run. */
export interface CommandOptions {
  /** Cancels the feature. Its promise is then rejected with the reason of the signal. */
  readonly signal?: AbortSignal | undefined;
  /** Called when a round begins, after each experiment, and now and then during a run in this process. */
  readonly onProgress?: ((progress: FeatureProgress) => void) | undefined;
  /**
   * Largest number of worker processes. With 1, all runs are made in this process. The default is one for each core,
   * and none for a few short runs.
   */
  readonly jobs?: number | undefined;
}

/** How a feature is run. */
export interface FeatureOptions extends CommandOptions {
  /** For Watership's own command line and tests. */
  readonly host?: FeatureHost | undefined;
  /** For Watership's own command line and library. Without the rules, no static risk is reported. */
  readonly loadRules?: (() => Promise<RiskFinder>) | undefined;
}

/** A number of experiments, or a time by the clock of this machine. */
export type Budget = { readonly experiments: number } | { readonly ms: number };

/** An experiment that failed because of a bug in Watership, and is missing from the result. */
export interface BrokenRun {
  readonly error: unknown;
  /** A scenario file that reproduces it. */
  readonly text: string;
  /** The command that reproduces it. Absent if running `text` is enough. */
  readonly rerun?: Rerun | undefined;
}

/** A function is asked again for each progress report. */
type ProgressStatus = string | (() => string);

/** What a feature may ask of the runner. */
export interface Session {
  /** Aborted when the feature is cancelled, for work besides experiments, such as another program. */
  readonly signal: AbortSignal;
  /** Largest number of processes that the feature should keep busy. */
  readonly parallelism: number;
  /** Lets the event loop run, and rejects if the feature is cancelled. */
  readonly checkpoint: () => Promise<void>;
  /** For a run that the feature has to observe in this process. Only a short one may call the engine directly. */
  readonly [ENGINE]: {
    readonly load: FeatureHost['loadEngine'];
    readonly simulateInSlices: Executor['simulateInSlices'];
  };
  readonly loadRules: FeatureOptions['loadRules'];
  /** The experiments that the budget allows, whether this share of its time is used up, and what is left of it. */
  readonly budget: {
    readonly experiments: number;
    readonly isSpent: (share: number) => boolean;
    readonly leftMs: (share: number) => number;
  };
  /**
   * Announces the number of all experiments, if later rounds are known, a status for people, and a change under test.
   */
  readonly announce: (plan: {
    readonly total?: number;
    readonly status?: ProgressStatus;
    readonly unconfirmed?: string;
  }) => void;
  /** For a part of the feature that is no generator of rounds. */
  runRound(round: Round<unknown>): Promise<void>;
  /** Returns the `onProgress` for runs that the feature makes itself with the engine. */
  readonly trackProgress: (name: string, scenario: Scenario, seed: number) => (timeUs: number) => void;
  /** Does long synchronous work, which Ctrl-C abandons at once. Rejects if the feature is cancelled. */
  readonly interruptibly: <Result>(work: () => Result) => Promise<Result>;
  readonly brokenRuns: readonly BrokenRun[];
}

/** The clock by which the runner measures the budget and the progress of a feature with these options. */
export function getClock({ host = getDefaultHost() }: FeatureOptions): () => number {
  return host.nowMs;
}

/** Runs a feature to its result. Workers are shared by all of its rounds, and end with it. */
export async function runFeature<Result>(
  begin: (session: Session) => Feature<Result>,
  options: FeatureOptions = {},
  budget: Budget = { experiments: Infinity },
): Promise<Result> {
  const { jobs, signal } = options;
  if (jobs !== undefined && !(Number.isInteger(jobs) && jobs >= 1))
    throw new RangeError(`jobs must be a whole number of at least 1, not ${jobs}`);
  signal?.throwIfAborted();
  const runner = new Runner(options, budget);
  try {
    return await runner.drive(begin(runner));
  } finally {
    runner.close();
  }
}

const PHASE_TEXTS: Readonly<Record<RunPhase, string>> = {
  forming: 'declaring the queues',
  draining: 'draining the queues',
};

class Runner implements Session {
  readonly signal: AbortSignal;
  readonly parallelism: number;
  readonly checkpoint: Session['checkpoint'];
  readonly interruptibly: Session['interruptibly'];
  readonly [ENGINE]: Session[typeof ENGINE];
  readonly loadRules: Session['loadRules'];
  readonly budget: Session['budget'];
  readonly brokenRuns: BrokenRun[] = [];
  private readonly executor: Executor;
  private readonly onProgress: FeatureOptions['onProgress'];
  private readonly nowMs: () => number;
  private readonly beganMs: number;
  private readonly budgetMs: number;
  private done = 0;
  /** The value of `done` at the end of the current round. */
  private roundEnd = 0;
  private announced = 0;
  private status: ProgressStatus = '';
  private unconfirmed = '';

  constructor(options: FeatureOptions, budget: Budget) {
    const { signal, onProgress, jobs, host = getDefaultHost() } = options;
    this.nowMs = host.nowMs;
    this.beganMs = host.nowMs();
    this.signal = signal ?? new AbortController().signal;
    this.parallelism = jobs ?? host.workers?.atOnce ?? 1;
    this.executor = new Executor(host, jobs ?? null, this.signal);
    this.checkpoint = this.executor.checkpoint;
    this.interruptibly = this.executor.interruptibly;
    this[ENGINE] = { load: host.loadEngine, simulateInSlices: this.executor.simulateInSlices };
    this.loadRules = options.loadRules;
    this.onProgress = onProgress;
    this.budgetMs = 'ms' in budget ? budget.ms : Infinity;
    this.budget = {
      experiments: 'experiments' in budget ? budget.experiments : Infinity,
      isSpent: (share) => this.elapsedMs() > this.budgetMs * share,
      leftMs: (share) => this.budgetMs * share - this.elapsedMs(),
    };
  }

  readonly announce: Session['announce'] = ({
    total = this.announced,
    status = this.status,
    unconfirmed = this.unconfirmed,
  }) => {
    this.unconfirmed = unconfirmed;
    this.announced = total;
    this.status = status;
  };

  readonly trackProgress: Session['trackProgress'] = (name, scenario, seed) => {
    const endUs = computePlannedEndUs(scenario);
    const estimate = createPaceEstimator();
    return (timeUs) =>
      this.report({ name, seed, timeUs, endUs, remainingMs: estimate(timeUs, endUs, this.nowMs()) });
  };

  private trackPhases(name: string): NonNullable<SeededRunOptions['onPhase']> {
    const estimators = new Map<RunPhase, ReturnType<typeof createPaceEstimator>>();
    return (phase, done, total) => {
      const remainingMs = getOrInsert(estimators, phase, () => createPaceEstimator())(
        done,
        total,
        this.nowMs(),
      );
      if (remainingMs !== null)
        this.report(null, { name: `${name}, ${PHASE_TEXTS[phase]}`, remainingMs, isUpperBound: false });
    };
  }

  async drive<Result>(feature: Feature<Result>): Promise<Result> {
    let step = await feature.next();
    while (step.done !== true) {
      // Errors are thrown into the feature, so that its `finally` blocks run.
      step = await this.runRound(step.value).then(
        () => feature.next(),
        (error: unknown) => feature.throw(error),
      );
    }
    // A signal may have arrived during the last synchronous work.
    await this.checkpoint();
    return step.value;
  }

  close(): void {
    this.executor.close();
  }

  async runRound(round: Round<unknown>): Promise<void> {
    const count = round.scenarios.length;
    if (count === 0) return;
    this.roundEnd = this.done + count;
    this.report();
    let isCut = false;
    const isAbandoned = (): boolean => (isCut ||= round.isEnough?.() === true);
    const onEnd = (outcome: JobEnd<unknown>, { nth, scenario }: NumberedJob): void => {
      // Workers may have run ahead. Their surplus must not count, or the result would depend on their number.
      if (round.isEnough?.() === true) return;
      if (outcome.kind !== 'ended' && round.isRequired === true) throw outcome.error;
      if (outcome.kind === 'broken')
        this.brokenRuns.push({
          error: outcome.error,
          text: round.getText?.(nth) ?? scenario.source.text,
          rerun: round.getRerun?.(nth),
        });
      round.onOutcome?.(nth, outcome);
      round.onRun(nth, outcome.kind === 'ended' ? outcome.run : null);
      this.done += 1;
      this.report();
    };
    await this.executor.run(listJobs(round), onEnd, {
      count,
      areLong: round.getProbe !== undefined,
      hasLargeRun: round.scenarios.some(hasLargeCluster),
      // A single run can outlast a time budget.
      ...(this.budgetMs < Infinity && { isAbandoned }),
      guardStep: round.guardStep,
      wantsPart: round.observed !== undefined,
      here: ({ scenario, seed }) => ({
        onProgress: this.trackProgress(scenario.name, scenario, seed),
        onPhase: this.trackPhases(scenario.name),
        ...round.observed,
      }),
    });
  }

  private elapsedMs(): number {
    return this.nowMs() - this.beganMs;
  }

  private report(running: FeatureProgress['running'] = null, phase?: PhaseProgress): void {
    if (this.onProgress === undefined) return;
    const { done, status } = this;
    const total = Math.max(this.announced, this.roundEnd);
    const isOpenEnded = total === Infinity;
    const estimateMs = isOpenEnded ? Infinity : estimateRemainingMs(this.elapsedMs(), done, total);
    const leftMs = Math.max(0, this.budgetMs - this.elapsedMs());
    const remainingMs = estimateMs === null ? null : Math.min(estimateMs, leftMs);
    this.onProgress({
      done,
      total: isOpenEnded ? null : total,
      remainingMs: remainingMs === Infinity ? null : remainingMs,
      status: typeof status === 'string' ? status : status(),
      running,
      ...(phase && { phase }),
      ...(this.unconfirmed !== '' && { unconfirmed: this.unconfirmed }),
    });
  }
}

interface NumberedJob extends RunJob {
  readonly nth: number;
}

function* listJobs(round: Round<unknown>): Iterable<NumberedJob> {
  for (const [nth, scenario] of round.scenarios.entries()) {
    if (round.isEnough?.() === true) return;
    const probe = round.getProbe?.(nth);
    yield { nth, scenario, seed: round.getSeed?.(nth) ?? scenario.seed, ...(probe && { probe }) };
  }
}
