/** Program of Watership: the command line, and the work of worker processes. */
import { availableParallelism } from 'node:os';
import { collectSeldom, COMPACT_HEAP, keepHeapCompact } from './launch/v8-options.ts';
import { createWorkerStarter } from '../../runner/worker.ts';
import { compileSparingly } from './sparing-compiler.ts';
import { createProcessTerminal } from './terminal.ts';
import { watership } from './watership.ts';
import { importEngine } from '../../runner/engine.ts';

/** Runs the command line of this process. `workerProgram` is the file with which worker processes start. */
export async function main(workerProgram: string): Promise<void> {
  const isAudit = process.argv[2] === 'audit';
  if (isAudit) keepHeapCompact();
  const workers = {
    start: createWorkerStarter(workerProgram, [...process.execArgv, ...(isAudit ? [COMPACT_HEAP] : [])]),
    atOnce: availableParallelism(),
    program: workerProgram,
  };
  if (process.argv[2] === 'run') collectSeldom();
  const untilItLasts = compileSparingly();
  const load = async () => untilItLasts(await importEngine());
  process.exitCode = await watership(process.argv.slice(2), createProcessTerminal(), { load, workers });
  // The process ends when all output is written. Otherwise V8 would first take its heap apart, which takes a twentieth
  // of a short run.
  process.stdout.write('', () => process.stderr.write('', () => process.exit()));
}

export async function work(): Promise<void> {
  const worker = await import('../../runner/work.ts');
  // Loading the public API defines the probes of all features but `conform`, which is only a command.
  worker.work(() =>
    Promise.all([import('../api/index.ts'), import('../../tools/conform/simulate-seeds.ts')]),
  );
}

export async function hostApplication(): Promise<void> {
  const host = await import('../../tools/drill/program/host.ts');
  host.hostApplication();
}
