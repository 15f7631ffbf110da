/** Runs jobs on workers, and passes outcomes on in their order. If a worker dies, only its present job is lost. */
import { type Answer, type Job, type JobEnd, jobEndOf } from './job.ts';
import type { StartWorker, Worker } from './worker.ts';

const jobsPerWorker = 2;

/** Most outcomes for each worker that wait for an earlier job, because results can be large. */
const aheadPerWorker = 64;

interface NumberedJob<J> {
  readonly job: J;
  readonly index: number;
}

interface Seat<J> {
  readonly worker: Worker;
  /** Jobs that the worker has not answered yet, oldest first. */
  readonly jobs: NumberedJob<J>[];
  /** The scenario that the worker got last. */
  told: Job['scenario'] | null;
  isReady: boolean;
}

interface PoolOptions {
  readonly size: number;
  readonly startWorker: StartWorker;
  readonly signal?: AbortSignal;
}

type OnEnd<J> = (outcome: JobEnd, job: J) => void;

/** Rejects with the first error that `onEnd` or `jobs` throws. A null in `jobs` waits for outcomes to come. */
export function runOnWorkers<J extends Job>(
  jobs: Iterable<J | null>,
  onEnd: OnEnd<J>,
  options: PoolOptions,
): Promise<void> {
  return new Promise((resolve, reject) => {
    new Pool(jobs[Symbol.iterator](), onEnd, options, { resolve, reject }).start();
  });
}

class Pool<J extends Job> {
  private readonly seats = new Set<Seat<J>>();
  /** Jobs whose worker died before it began them. */
  private readonly again: NumberedJob<J>[] = [];
  /** Outcomes that wait for an earlier outcome, by the number of their job. */
  private readonly waiting = new Map<number, { readonly job: J; readonly outcome: JobEnd }>();
  private taken = 0;
  private passedOn = 0;
  private isExhausted = false;
  private isOver = false;

  constructor(
    private readonly jobs: Iterator<J | null>,
    private readonly onEnd: OnEnd<J>,
    private readonly options: PoolOptions,
    private readonly promise: { resolve(): void; reject(error: unknown): void },
  ) {}

  start(): void {
    const { size, signal } = this.options;
    signal?.addEventListener('abort', () => this.fail(signal.reason), { once: true });
    this.attempt(() => {
      for (let nth = 0; nth < size; nth += 1) this.addWorker();
      this.fill();
    });
  }

  private addWorker(): void {
    const worker = this.options.startWorker({
      onAnswer: (answer) => this.attempt(() => this.answered(seat, answer)),
      onExit: (how) => this.attempt(() => this.replace(seat, how)),
    });
    const seat: Seat<J> = { worker, jobs: [], told: null, isReady: false };
    this.seats.add(seat);
  }

  /** Gives jobs to all workers that have room, one job each in turn. Ends the pool after the last outcome. */
  private fill(): void {
    for (let nth = 0; nth < jobsPerWorker; nth += 1)
      for (const seat of this.seats) {
        const next = seat.jobs.length > nth ? null : this.nextJob();
        if (next !== null) give(seat, next);
      }
    if (!this.isExhausted || this.passedOn < this.taken) return;
    this.stop();
    this.promise.resolve();
  }

  /** Null if there is no job now. */
  private nextJob(): NumberedJob<J> | null {
    const first = this.again.shift();
    if (first !== undefined) return first;
    if (this.isExhausted || this.taken - this.passedOn >= this.options.size * aheadPerWorker) return null;
    const next = this.jobs.next();
    this.isExhausted = next.done === true;
    return next.done === true || next.value === null ? null : { job: next.value, index: this.taken++ };
  }

  private answered(seat: Seat<J>, answer: Answer): void {
    if (answer.kind === 'ready') seat.isReady = true;
    else this.ended(seat.jobs.shift()!, jobEndOf(answer));
  }

  /** Replaces a worker that has died. Its present job is broken, and its other jobs are given out again. */
  private replace(seat: Seat<J>, how: string): void {
    this.seats.delete(seat);
    const message = `the process that ran it ${how}`;
    if (!seat.isReady) throw new Error(`a worker did not start: ${message}`);
    const [lost, ...others] = seat.jobs;
    this.again.push(...others);
    this.addWorker();
    if (lost === undefined) this.fill();
    else this.ended(lost, { kind: 'broken', error: new Error(`${message}; it may have run out of memory`) });
  }

  /** Keeps the outcome of a job, and passes on all outcomes whose turn has come. */
  private ended({ job, index }: NumberedJob<J>, outcome: JobEnd): void {
    this.waiting.set(index, { job, outcome });
    while (this.waiting.has(this.passedOn)) {
      const next = this.waiting.get(this.passedOn)!;
      this.waiting.delete(this.passedOn);
      this.passedOn += 1;
      this.onEnd(next.outcome, next.job);
    }
    this.fill();
  }

  /** Does the action unless the pool has ended. An error of the action ends the pool. */
  private attempt(action: () => void): void {
    if (this.isOver) return;
    try {
      action();
    } catch (error) {
      this.fail(error);
    }
  }

  private fail(error: unknown): void {
    this.stop();
    this.promise.reject(error);
  }

  private stop(): void {
    if (this.isOver) return;
    this.isOver = true;
    for (const { worker } of this.seats) worker.kill();
  }
}

function give<J extends Job>(seat: Seat<J>, next: NumberedJob<J>): void {
  const { scenario, seed } = next.job;
  seat.jobs.push(next);
  if (seat.told !== scenario) seat.worker.send({ kind: 'scenario', scenario });
  seat.told = scenario;
  seat.worker.send({ kind: 'run', seed });
}
