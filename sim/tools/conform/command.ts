/**
 * Runs programs of the host. Programs get a list of arguments and no shell, so that a name from a scenario is never
 * more than one argument. Each program has a time limit and a limit on its output.
 */
import { execFile } from 'node:child_process';
import { LaboratoryError } from './laboratory-error.ts';

export interface ShellCommandOptions {
  readonly input?: string;
  readonly environment?: NodeJS.ProcessEnv;
  readonly timeoutMs?: number;
}

export interface ProcessResult {
  /** Exit code; null if the program was killed, usually by the time limit. */
  readonly exit: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

const timeoutMs = 20_000;
const outputBytesMax = 16_000_000;

/** Runs a program and returns its result, also after a failure. Rejects only if the program cannot be started. */
export function run(
  program: string,
  words: readonly string[],
  options: ShellCommandOptions = {},
): Promise<ProcessResult> {
  return new Promise((resolve, reject) => {
    const child = execFile(
      program,
      [...words],
      {
        env: options.environment ?? process.env,
        timeout: options.timeoutMs ?? timeoutMs,
        killSignal: 'SIGKILL',
        maxBuffer: outputBytesMax,
      },
      (error, stdout, stderr) => {
        if (error === null) resolve({ exit: 0, stdout, stderr });
        else if (typeof error.code === 'string')
          reject(new LaboratoryError(`${program} cannot be run: ${error.message}`));
        else resolve({ exit: error.code ?? null, stdout, stderr });
      },
    );
    child.stdin?.on('error', () => {});
    child.stdin?.end(options.input ?? '');
  });
}

/**
 * Runs a program that must succeed, and returns its standard output. Throws LaboratoryError with the program's error
 * output.
 */
export async function runOrThrow(
  program: string,
  words: readonly string[],
  options: ShellCommandOptions = {},
): Promise<string> {
  const { exit, stdout, stderr } = await run(program, words, options);
  if (exit === 0) return stdout;
  const ended = exit === null ? 'was killed' : `exited with code ${exit}`;
  throw new LaboratoryError(`${program} ${words.join(' ')} ${ended}: ${stderr.trim().slice(0, 500)}`);
}
