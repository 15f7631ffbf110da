/** Runs jobs on workers, and passes outcomes on in their order. If a worker dies, only its current job is lost. */
import { type RunJob, type JobEnd, toJobEnd, type WorkerReply } from './job.ts';
import type { StartWorker, Worker } from './worker.ts';

const jobsPerWorker = 2;

/** Most outcomes for each worker that wait for an earlier job, because results can be large. */
const aheadPerWorker = 64;

interface IndexedJob {
  readonly job: RunJob;
  readonly index: number;
}

interface Slot {
  readonly worker: Worker;
  /** Jobs that the worker has not answered yet, oldest first. */
  readonly jobs: IndexedJob[];
  /** The scenario that the worker got last. */
  scenario: RunJob['scenario'] | null;
  isReady: boolean;
}

/** The jobs of one call of `run`. */
interface JobBatch {
  readonly jobs: Iterator<RunJob>;
  onEnd(outcome: JobEnd<unknown>, job: RunJob): void;
  resolve(): void;
  reject(error: unknown): void;
  isExhausted: boolean;
}

/** Workers stay alive between batches, until `close`. */
export class Pool {
  private readonly slots = new Set<Slot>();
  /** Jobs whose worker died before it began them. */
  private readonly retries: IndexedJob[] = [];
  /** Outcomes that wait for an earlier outcome, by the number of their job. */
  private readonly waiting = new Map<number, { readonly job: RunJob; readonly outcome: JobEnd<unknown> }>();
  private batch: JobBatch | null = null;
  private taken = 0;
  private passedOn = 0;
  private closed: { readonly reason: unknown } | null = null;

  constructor(private readonly startWorker: StartWorker) {}

  /** Runs one batch on at least `size` workers. An error from `jobs` or `onEnd` rejects it and closes the pool. */
  run<J extends RunJob>(
    jobs: Iterable<J>,
    onEnd: (outcome: JobEnd<unknown>, job: J) => void,
    size: number,
  ): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.closed !== null) throw this.closed.reason;
      this.batch = { jobs: jobs[Symbol.iterator](), onEnd, resolve, reject, isExhausted: false };
      this.attempt(() => {
        while (this.slots.size < size) this.addWorker();
        this.fill();
      });
    });
  }

  /** Kills all workers. A running batch is rejected with `reason`. */
  close(reason: unknown = new Error('the pool is closed')): void {
    if (this.closed !== null) return;
    this.closed = { reason };
    for (const { worker } of this.slots) worker.kill();
    this.batch?.reject(reason);
    this.batch = null;
  }

  private addWorker(): void {
    const worker = this.startWorker({
      onReply: (reply) => this.attempt(() => this.replied(slot, reply)),
      onExit: (how) => this.attempt(() => this.replace(slot, how)),
    });
    const slot: Slot = { worker, jobs: [], scenario: null, isReady: false };
    this.slots.add(slot);
  }

  /** Gives jobs to all workers that have room, one job each in turn. Ends the batch after its last outcome. */
  private fill(): void {
    const { batch } = this;
    if (batch === null) return;
    for (let nth = 0; nth < jobsPerWorker; nth += 1)
      for (const slot of this.slots) {
        // Probes are few and long. A job that waits behind one could leave another worker idle at the end.
        const isBusy = slot.jobs.length > nth || slot.jobs[0]?.job.probe !== undefined;
        const next = isBusy ? null : this.nextJob(batch);
        if (next !== null) give(slot, next);
      }
    if (!batch.isExhausted || this.passedOn < this.taken) return;
    this.batch = null;
    batch.resolve();
  }

  /** Null if there is no job now. */
  private nextJob(batch: JobBatch): IndexedJob | null {
    const first = this.retries.shift();
    if (first !== undefined) return first;
    if (batch.isExhausted || this.taken - this.passedOn >= this.slots.size * aheadPerWorker) return null;
    const next = batch.jobs.next();
    batch.isExhausted = next.done === true;
    return next.done === true ? null : { job: next.value, index: this.taken++ };
  }

  private replied(slot: Slot, reply: WorkerReply): void {
    if (reply.kind === 'ready') slot.isReady = true;
    else this.ended(slot.jobs.shift()!, toJobEnd(reply));
  }

  /** Replaces a worker that has died. Its current job is broken, and its other jobs are given out again. */
  private replace(slot: Slot, how: string): void {
    this.slots.delete(slot);
    const message = `the worker process ${how}`;
    if (!slot.isReady) throw new Error(`a worker did not start: it ${how}`);
    const [lost, ...others] = slot.jobs;
    this.retries.push(...others);
    this.addWorker();
    if (lost === undefined) this.fill();
    else this.ended(lost, { kind: 'broken', error: new Error(`${message}; it may have run out of memory`) });
  }

  /** Keeps the outcome of a job, and passes on all outcomes whose turn has come. */
  private ended({ job, index }: IndexedJob, outcome: JobEnd<unknown>): void {
    this.waiting.set(index, { job, outcome });
    while (this.waiting.has(this.passedOn)) {
      const next = this.waiting.get(this.passedOn)!;
      this.waiting.delete(this.passedOn);
      this.passedOn += 1;
      this.batch?.onEnd(next.outcome, next.job);
    }
    this.fill();
  }

  /** Does the action unless the pool is closed. An error of the action closes the pool. */
  private attempt(action: () => void): void {
    if (this.closed !== null) return;
    try {
      action();
    } catch (error) {
      this.close(error);
    }
  }
}

function give(slot: Slot, next: IndexedJob): void {
  const { scenario, seed, probe } = next.job;
  slot.jobs.push(next);
  if (slot.scenario !== scenario) slot.worker.send({ kind: 'scenario', scenario });
  slot.scenario = scenario;
  slot.worker.send({ kind: 'run', seed, ...(probe && { probe }) });
}
