/** Measures the CPU time and memory of a whole command, of this build or of an earlier release. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process, { execPath } from 'node:process';
import { fileURLToPath } from 'node:url';

export const program = fileURLToPath(new URL('../../program/main.cjs', import.meta.url));

/** A command is stopped after this time on the clock. */
const TIMEOUT_S = 600;

/**
 * The `main.cjs` of a built checkout, given as its folder or as that file. It is a copy without V8's code cache, which
 * earlier builds made for the checkout, but no installed package had.
 */
export function programIn(given: string): string {
  const main = path.resolve(
    statSync(given).isDirectory() ? path.join(given, 'dist/program/main.cjs') : given,
  );
  if (!existsSync(main)) throw new Error(`${main} does not exist: build the earlier release first`);
  const copy = mkdtempSync(path.join(tmpdir(), 'watership-previous-'));
  process.once('exit', () => rmSync(copy, { recursive: true }));
  const filter = (file: string): boolean => !file.endsWith('.cache');
  for (const part of ['package.json', 'scenarios', 'dist/program', 'dist/reports/script'])
    cpSync(path.join(main, '../../..', part), path.join(copy, part), { recursive: true, filter });
  return path.join(copy, 'dist/program/main.cjs');
}

/**
 * Makes a process write its own use of resources to descriptor 3 when it exits. A worker inherits this, and writes
 * nothing.
 */
const reportUsage = `import { writeSync } from 'node:fs';
if (process.send === undefined) process.on('exit', () => writeSync(3, JSON.stringify(process.resourceUsage())));`;

interface MeasureOptions {
  readonly timeoutS?: number;
  /** With more than one, `cpuSeconds` leaves out the workers. */
  readonly jobs?: number;
  /** The folder of the cache. By default there is none. */
  readonly cache?: string;
  /** Called with the command's folder, before that is removed. */
  readonly onEnd?: (folder: string, output: string) => void;
}

export interface CommandUsage {
  readonly status: 0 | 1;
  readonly cpuSeconds: number;
  readonly wallSeconds: number;
  readonly peakMiB: number;
  readonly files: readonly string[];
}

/** Runs a command in a folder with the file `input`. Null if it had to be stopped. */
export function measure(
  main: string,
  input: string,
  words: readonly string[],
  { timeoutS = TIMEOUT_S, jobs = 1, cache = 'off', onEnd }: MeasureOptions = {},
): CommandUsage | null {
  const folder = mkdtempSync(path.join(tmpdir(), 'watership-bench-'));
  try {
    writeFileSync(path.join(folder, 'input'), input);
    const beganS = process.uptime();
    const preload = `--import=data:text/javascript,${encodeURIComponent(reportUsage)}`;
    const { status, error, output } = spawnSync(execPath, [preload, main, ...words, '--jobs', String(jobs)], {
      cwd: folder,
      env: { ...process.env, WATERSHIP_CACHE: cache },
      stdio: ['ignore', onEnd ? 'pipe' : 'ignore', 'pipe', 'pipe'],
      encoding: 'utf8',
      timeout: timeoutS * 1_000,
      killSignal: 'SIGKILL',
    });
    if (error !== undefined && 'code' in error && error.code === 'ETIMEDOUT') return null;
    if (status !== 0 && status !== 1) throw new Error(`${words.join(' ')} failed: ${output[2]}`);
    onEnd?.(folder, output[1]!);
    const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(output[3]!) as NodeJS.ResourceUsage;
    return {
      status,
      cpuSeconds: (userCPUTime + systemCPUTime) / 1_000_000,
      wallSeconds: process.uptime() - beganS,
      peakMiB: maxRSS / 1_024,
      files: readdirSync(folder),
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
