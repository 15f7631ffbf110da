/** Finds and runs promtool, in a temporary folder that is removed however the command ends. */
import type * as childProcess from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { UsageError } from '../../inputs/usage-error.ts';

const require = createRequire(import.meta.url);

export type PromtoolEnvironment = { readonly [name: string]: string | undefined };

/** Finds promtool. Null: this machine has none. Throws UsageError if `named` is no promtool. */
export async function findPromtool(
  named: string | null,
  environment: PromtoolEnvironment,
): Promise<string | null> {
  // Tests run in another folder, where a relative path would lead nowhere.
  const program = named !== null && /[/\\]/.test(named) ? path.resolve(named) : (named ?? 'promtool');
  const ended = await start(program, ['--version'], '.', environment).ended;
  if (ended !== null && /promtool/.test(ended.text)) return program;
  if (named === null) return null;
  throw new UsageError(
    ended === null ? `${named} could not be started` : `${named} is not promtool`,
    'promtool ships with Prometheus; on Debian, install the prometheus package',
  );
}

export interface PromtoolOutput {
  readonly text: string;
  /** Null: a signal ended the program. */
  readonly code: number | null;
}

/** Says why a call has no result. */
export function describeFailure(ended: PromtoolOutput | null): string {
  if (ended === null) return 'promtool could not be started';
  if (ended.code === null) return 'promtool was killed';
  const lines = ended.text.split('\n').map((line) => line.trim());
  const message = lines.find((line) => line !== '' && !/^(?:Unit Testing:|Checking |FAILED:$)/.test(line));
  return `promtool failed: ${message ?? `exit code ${ended.code}`}`;
}

interface Started {
  /** Null if the program cannot be started. */
  readonly ended: Promise<PromtoolOutput | null>;
  readonly kill: () => void;
}

function start(
  program: string,
  words: readonly string[],
  folder: string,
  environment: PromtoolEnvironment,
): Started {
  // `node:child_process` is loaded only here, because loading takes a while.
  const { spawn } = require('node:child_process') as typeof childProcess;
  const child = spawn(program, words, {
    cwd: folder,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, ...environment },
  });
  const ended = new Promise<PromtoolOutput | null>((resolve) => {
    const parts: Buffer[] = [];
    child.stdout.on('data', (part: Buffer) => parts.push(part));
    child.stderr.on('data', (part: Buffer) => parts.push(part));
    child.on('error', () => resolve(null));
    child.on('close', (code) => resolve({ text: Buffer.concat(parts).toString(), code }));
  });
  return { ended, kill: () => void child.kill('SIGKILL') };
}

function writeTemporary(file: string, text: string): void {
  try {
    writeFileSync(file, text);
  } catch (error) {
    throw new UsageError(`cannot write ${file}: ${(error as Error).message}`);
  }
}

/** Runs promtool until `close`. The signal stops the running calls, which then throw its reason. */
export class Promtool {
  private readonly folder = mkdtempSync(path.join(tmpdir(), 'watership-alerts-'));
  private readonly running = new Set<Started>();
  private stopped: { readonly reason: unknown } | null = null;

  constructor(
    private readonly program: string,
    private readonly environment: PromtoolEnvironment,
    private readonly signal?: AbortSignal,
  ) {
    signal?.addEventListener('abort', this.abort);
    // A closed pipe ends the process without `close`.
    process.on('exit', this.remove);
  }

  private throwIfStopped(): void {
    if (this.stopped !== null) throw this.stopped.reason;
  }

  /** Runs promtool in a folder with `files`, which are texts by their names. Null: it could not be started. */
  async run(
    words: readonly string[],
    files: Readonly<Record<string, string>>,
  ): Promise<PromtoolOutput | null> {
    this.throwIfStopped();
    const folder = mkdtempSync(path.join(this.folder, 'run-'));
    for (const [name, text] of Object.entries(files)) writeTemporary(path.join(folder, name), text);
    // promtool leaves its storage behind when it is killed, so that goes into this folder, too.
    const environment = { ...this.environment, TMPDIR: folder, TMP: folder };
    const started = start(this.program, words, folder, environment);
    this.running.add(started);
    const ended = await started.ended;
    this.running.delete(started);
    rmSync(folder, { recursive: true, force: true });
    this.throwIfStopped();
    return ended;
  }

  async close(): Promise<void> {
    this.stop(new Error('promtool was closed'));
    await Promise.all([...this.running].map(({ ended }) => ended));
    this.remove();
    process.off('exit', this.remove);
    this.signal?.removeEventListener('abort', this.abort);
  }

  private readonly abort = (): void => this.stop(this.signal?.reason);

  private stop(reason: unknown): void {
    this.stopped ??= { reason };
    for (const { kill } of this.running) kill();
  }

  private readonly remove = (): void => {
    for (const { kill } of this.running) kill();
    rmSync(this.folder, { recursive: true, force: true });
  };
}
