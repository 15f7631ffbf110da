/** Runs batches of jobs, on several processes if that is worth their start. Outcomes come in the order of the jobs. */
import { isSlowToAnalyse, countPlannedMessages } from '../scenario/queries/planned-size.ts';
import type { Scenario } from '../scenario/model.ts';
import { ScenarioError } from '../scenario/problem.ts';
import type { SeededRunOptions, Simulate } from './engine-types.ts';
import type { FeatureHost } from './host.ts';
import type { RunJob, JobEnd } from './job.ts';
import { Pool } from './pool.ts';
import { runProbe } from './probe.ts';
import type { ScenarioRun } from '../output/scenario-run.ts';

export interface BatchOptions<J extends RunJob> {
  /** Number of jobs, at most. */
  readonly count: number;
  /** True if each job takes longer than the start of a worker. */
  readonly areLong?: boolean;
  /** True if a job has a large cluster. */
  readonly hasLargeRun?: boolean;
  /** Options for a job that runs in this process, besides its seed. */
  readonly here?: (job: J) => Omit<SeededRunOptions, 'seed'>;
  /** If a single job is cancelled, `onEnd` gets what is known of its run. */
  readonly wantsPart?: boolean;
  /** Once this is true, it must stay true. Runs in progress are then abandoned, and the batch ends. */
  readonly isAbandoned?: () => boolean;
  readonly guardStep?: SeededRunOptions['guardStep'];
}

const jobsWorthWorker = 2;
const shortJobMs = 100;
/**
 * How often a batch on workers is asked whether it is abandoned. Short runs end in that time, and keep their workers.
 */
const abandonPollMs = 100;

/** Ends a run that nobody waits for any more. */
export class AbandonedRun extends Error {}

/**
 * About two seconds of simulation. A worker must load and optimise the engine for itself, which costs more than it
 * saves on a smaller batch.
 */
const eventsWorthWorkers = 600_000;
/** What a message takes on its way through a replicated queue. */
const eventsPerMessage = 40;

export class Executor {
  private pool: Pool | null = null;

  /**
   * `processes`: the largest number of workers; null: one for each core, once a batch is large enough to repay their
   * start. Callers must call `close` at the end.
   */
  constructor(
    private readonly host: FeatureHost,
    private readonly processes: number | null,
    private readonly signal: AbortSignal,
  ) {
    signal.addEventListener('abort', this.abort);
  }

  /** Rejects with the reason of the signal, or with the first error that `onEnd` or `jobs` throws. */
  async run<J extends RunJob, Output = ScenarioRun>(
    jobs: Iterable<J>,
    onEnd: (outcome: JobEnd<Output>, job: J) => void,
    options: BatchOptions<J>,
  ): Promise<void> {
    this.signal.throwIfAborted();
    const { workers, loadEngine, isolatesLargeRuns = false } = this.host;
    const pass = (outcome: JobEnd<unknown>, job: J): void => onEnd(outcome as JobEnd<Output>, job);
    const mustIsolate = isolatesLargeRuns && options.hasLargeRun === true;
    const pending = jobs[Symbol.iterator]();
    let left = options.count;
    let lastEvents = 0;
    let simulate: Simulate | undefined;
    for (let next = pending.next(); next.done !== true; next = pending.next()) {
      const job = next.value;
      const size = this.countWorkers(job, left, lastEvents, options);
      if (workers !== null && (size > 1 || mustIsolate)) this.pool ??= new Pool(workers.start);
      if (this.pool !== null)
        return this.awaitPool(this.pool.run(prepend(job, pending), pass, Math.max(1, size)), options);
      simulate ??= await loadEngine();
      const outcome = await this.runHere(job, simulate, options);
      if (options.isAbandoned?.() === true) return;
      if (outcome.kind === 'ended' && job.probe === undefined)
        lastEvents = (outcome.run as ScenarioRun).events;
      left -= 1;
      pass(outcome, job);
      await this.checkpoint();
    }
  }

  /** A worker cannot be asked to stop, so an abandoned batch costs the pool, and the next batch starts another. */
  private async awaitPool(
    batch: Promise<void>,
    { isAbandoned }: Pick<BatchOptions<RunJob>, 'isAbandoned'>,
  ): Promise<void> {
    if (isAbandoned === undefined) return batch;
    let wasAbandoned = false;
    const timer = setInterval(() => {
      if (wasAbandoned) this.pool?.close(new AbandonedRun());
      wasAbandoned = isAbandoned();
    }, abandonPollMs);
    try {
      await batch;
    } catch (error) {
      if (!(error instanceof AbandonedRun)) throw error;
      this.pool = null;
    } finally {
      clearInterval(timer);
    }
  }

  /** The workers that `left` jobs are worth, judged by the next job and by the events of the last one. */
  private countWorkers<J extends RunJob>(
    { scenario }: J,
    left: number,
    lastEvents: number,
    { areLong = false, hasLargeRun = false }: BatchOptions<J>,
  ): number {
    const most = this.processes ?? this.host.workers?.atOnce ?? 1;
    const size = Math.min(most, areLong ? left : Math.floor(left / jobsWorthWorker));
    if (size <= 1 || areLong || hasLargeRun || this.processes !== null || this.pool !== null) return size;
    const events = Math.max(lastEvents, countPlannedMessages(scenario) * eventsPerMessage);
    return left * events < eventsWorthWorkers ? 0 : size;
  }

  /** Lets the event loop run, and rejects if the signal has been aborted. */
  readonly checkpoint = async (): Promise<void> => {
    await this.host.pause();
    this.signal.throwIfAborted();
  };

  readonly interruptibly = async <Result>(work: () => Result): Promise<Result> => {
    await this.checkpoint();
    return this.guarded(work);
  };

  private readonly guarded = <Result>(work: () => Result): Result => {
    const { interruptibly = (each) => each() } = this.host;
    try {
      return interruptibly(work);
    } catch (error) {
      this.signal.throwIfAborted();
      throw error;
    }
  };

  /** Makes a run in this process, and rejects before any of its slices if the signal has been aborted. */
  readonly simulateInSlices = async (scenario: Scenario, options: SeededRunOptions): Promise<ScenarioRun> => {
    await this.checkpoint();
    const engine = await this.host.loadEngine();
    const simulate = isSlowToAnalyse(scenario) ? guardEngine(engine, this.guarded) : engine;
    const pause = (): Promise<boolean> => this.checkpoint().then(() => false);
    return simulate.inSlices?.(scenario, options, pause) ?? simulate(scenario, options);
  };

  close(): void {
    this.signal.removeEventListener('abort', this.abort);
    this.pool?.close();
  }

  private readonly abort = (): void => this.pool?.close(this.signal.reason);

  private async runHere<J extends RunJob>(
    job: J,
    engine: Simulate,
    { here, count, wantsPart = false, isAbandoned, guardStep }: BatchOptions<J>,
  ): Promise<JobEnd<unknown>> {
    const { host, signal, checkpoint } = this;
    // Ctrl-C abandons such a run in the middle of a step, because a result up to that point would take too long.
    const isSlow = isSlowToAnalyse(job.scenario);
    const guard: typeof guardStep = isSlow
      ? (work) => this.guarded(guardStep === undefined ? work : () => guardStep(work))
      : guardStep;
    const simulate = guard === undefined ? engine : guardEngine(engine, guard);
    const interruptibly: Executor['interruptibly'] =
      guardStep === undefined ? this.interruptibly : (work) => this.interruptibly(() => guardStep(work));
    const given = here?.(job);
    const onProgress = (timeUs: number): void => {
      if (isAbandoned?.() === true) throw new AbandonedRun();
      given?.onProgress?.(timeUs);
    };
    const options = { ...given, ...(isAbandoned && { onProgress }), seed: job.seed };
    const beganMs = host.nowMs();
    const isAborted = async (): Promise<boolean> => {
      if (isAbandoned?.() === true) throw new AbandonedRun();
      // A batch pauses after each job anyway, which is often enough for short ones.
      if (count > 1 && host.nowMs() - beganMs < shortJobMs) return false;
      await (wantsPart && !isSlow ? host.pause() : checkpoint());
      return signal.aborted;
    };
    try {
      // Once its cluster has formed, a run stops between two slices, so that it has a result up to that point.
      const run = await (job.probe === undefined
        ? (simulate.inSlices?.(job.scenario, { checkpoint, ...options }, isAborted) ??
          simulate(job.scenario, options))
        : runProbe(job.probe, job.scenario, simulate, {
            checkpoint,
            interruptibly,
            onProgress,
            nowMs: host.nowMs,
          }));
      return { kind: 'ended', run, elapsedMs: host.nowMs() - beganMs };
    } catch (error) {
      if (signal.aborted && error === signal.reason) throw error;
      return error instanceof ScenarioError ? { kind: 'refused', error } : { kind: 'broken', error };
    }
  }
}

function guardEngine(engine: Simulate, guardStep: NonNullable<SeededRunOptions['guardStep']>): Simulate {
  const { inSlices } = engine;
  const whole: Simulate = (scenario, options) => guardStep(() => engine(scenario, options));
  if (inSlices === undefined) return whole;
  const sliced: typeof inSlices = (scenario, options, isInterrupted) =>
    inSlices(scenario, { ...options, guardStep }, isInterrupted);
  return Object.assign(whole, { inSlices: sliced });
}

function* prepend<J>(first: J, rest: Iterator<J>): Iterable<J> {
  yield first;
  yield* { [Symbol.iterator]: () => rest };
}
