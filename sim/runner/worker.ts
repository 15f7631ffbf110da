/** Worker process. It takes 7 % more processor time than a thread, but a lack of memory ends only this process. */
import type * as childProcess from 'node:child_process';
import { createRequire } from 'node:module';
import type { WorkerReply, WorkerRequest } from './job.ts';

export interface Worker {
  /** Sends a request. The worker reads requests in the order in which they were sent. */
  send(request: WorkerRequest): void;
  kill(): void;
}

export interface WorkerListener {
  onReply(reply: WorkerReply): void;
  /** Called when the worker has ended, killed or not. `how` completes a sentence: `was killed by SIGABRT`. */
  onExit(how: string): void;
}

const require = createRequire(import.meta.url);

/**
 * Options of V8. Each core has a worker of its own, so threads in which V8 compiles and collects garbage would only
 * take time from other workers.
 */
const v8Options = ['--single-threaded-gc', '--no-concurrent-recompilation'];

export type StartWorker = (listener: WorkerListener) => Worker;

export interface Workers {
  readonly start: StartWorker;
  readonly atOnce: number;
  /** The file with which worker processes start. Absent where there is no built program. */
  readonly program?: string;
}

/** Starts `program` as a process without input and output. It ends when this process ends. */
export function createWorkerStarter(
  program: string,
  nodeOptions: readonly string[] = process.execArgv,
): StartWorker {
  const children = new Set<childProcess.ChildProcess>();
  process.on('exit', () => {
    for (const child of children) child.kill('SIGKILL');
  });
  return (listener) => {
    // `node:child_process` is loaded only here, because loading takes a while and most commands start no worker.
    const { fork } = require('node:child_process') as typeof childProcess;
    const child = fork(program, {
      execArgv: [...nodeOptions, ...v8Options],
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    });
    children.add(child);
    const gone = (how: string): void => {
      if (children.delete(child)) listener.onExit(how);
    };
    child.on('message', (message) => listener.onReply(message as WorkerReply));
    child.on('exit', (code, signal) =>
      gone(signal === null ? `exited with code ${code}` : `was killed by ${signal}`),
    );
    child.on('error', (error) => gone(`failed: ${error.message}`));
    return {
      // A process that is just ending cannot receive requests. The error is ignored, because its exit is reported
      // anyway.
      send: (request) => void child.send(request, () => undefined),
      kill: () => void child.kill('SIGKILL'),
    };
  };
}
