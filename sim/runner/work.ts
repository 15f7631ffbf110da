/** Work of a worker process. It ends with its parent process, even in the middle of a long run. */
import type { Scenario } from '../scenario/model.ts';
import { simulate } from './simulate.ts';
import { toErrorReply, type RunJob, type WorkerReply, type WorkerRequest } from './job.ts';
import { runProbe } from './probe.ts';

/** `loadProbes` is called only for jobs that name a probe. */
export function work(loadProbes: () => Promise<unknown>): void {
  const parent = process.ppid;
  let current: Scenario | null = null;
  /** Replies must come in the order of the requests. */
  let queue = Promise.resolve();

  const reply = (message: WorkerReply): void => void process.send?.(message);

  /** Ends this process if its parent has ended. This can only be checked between two slices of a run. */
  const onProgress = (): void => {
    if (process.ppid !== parent) process.exit();
  };

  const perform = async (job: RunJob): Promise<WorkerReply> => {
    if (job.probe !== undefined) {
      await loadProbes();
      // A worker is cancelled by a kill, so it has nothing to check.
      const context = {
        onProgress,
        nowMs: () => performance.now(),
        checkpoint: () => Promise.resolve(),
        interruptibly: async <Result>(step: () => Result) => step(),
      };
      return { kind: 'measured', output: await runProbe(job.probe, job.scenario, simulate, context) };
    }
    const beganMs = performance.now();
    const {
      report: _,
      history: __,
      outcomes: ___,
      ...run
    } = simulate(job.scenario, { seed: job.seed, onProgress });
    return { kind: 'ended', run, elapsedMs: performance.now() - beganMs };
  };

  const receive = (request: WorkerRequest): void => {
    if (request.kind === 'scenario') {
      current = request.scenario;
      return;
    }
    if (current === null) throw new Error('a run was requested before its scenario was sent');
    const job = { scenario: current, ...request };
    queue = queue
      .then(() => perform(job))
      .then(reply)
      .catch((error: unknown) => reply(toErrorReply(error)));
  };

  // An interrupt at the terminal reaches every process of the command. The parent process decides what follows from it.
  process.on('SIGINT', () => undefined).on('SIGHUP', () => undefined);
  process.on('disconnect', () => process.exit());
  process.on('message', (request) => receive(request as WorkerRequest));
  reply({ kind: 'ready' });
}
