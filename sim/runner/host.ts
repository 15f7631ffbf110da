/** The machine on which experiments run. The command line and tests supply their own. */
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { TimedCall } from './deadline.ts';
import type { Simulate } from './engine-types.ts';
import { importEngine } from './engine.ts';
import { createWorkerStarter, type Workers } from './worker.ts';

export interface FeatureHost {
  readonly loadEngine: () => Promise<Simulate>;
  /** Null: all jobs run in this process. */
  readonly workers: Workers | null;
  /** A clock for progress and time budgets. The result of a run never depends on it. */
  readonly nowMs: () => number;
  /** For a host whose clock is not that of this machine: abandons synchronous work by that clock. */
  readonly runFor?: TimedCall;
  /** Lets the event loop handle signals and timers, because a run is synchronous. */
  readonly pause: () => Promise<void>;
  /** Runs synchronous work. On Ctrl-C, it abandons the work, cancels the feature and throws. */
  readonly interruptibly?: (<Result>(work: () => Result) => Result) | undefined;
  /**
   * Runs large clusters on a worker even if one job runs at a time. A single step of such a run can take a second,
   * during which this process would handle neither a signal nor a timer. A worker can be killed at any point.
   */
  readonly isolatesLargeRuns?: boolean;
}

let host: FeatureHost | undefined;

/** This machine, with workers if the program is installed. Features use it unless their options name another. */
export function getDefaultHost(): FeatureHost {
  host ??= {
    loadEngine: importEngine,
    workers: findInstalledWorkers(),
    nowMs: () => process.uptime() * 1_000,
    pause: () => setImmediate(),
  };
  return host;
}

/** The bundled program is in `dist/program`, with the worker program. The sources have no such neighbour. */
function findInstalledWorkers(): Workers | null {
  const program = path.join(import.meta.dirname, '../program/worker.cjs');
  if (!existsSync(program)) return null;
  // The caller's other options, such as `--eval` or `--inspect`, would break a worker.
  const nodeOptions = process.execArgv.filter((option) => option.startsWith('--max-old-space-size='));
  return { start: createWorkerStarter(program, nodeOptions), atOnce: availableParallelism(), program };
}
