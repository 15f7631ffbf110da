/** Real processes in tests. Every wait has a deadline, ends when its process dies, and then says what it saw. */
import * as childProcess from 'node:child_process';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import crossSpawn from 'cross-spawn';

/** Below the time limit of a test, whose message would show no state. */
export const DEADLINE_MS = 840_000;
const POLL_MS = 50;
const CHARACTERS_SHOWN = 2_000;

const deadline = { timeout: DEADLINE_MS, killSignal: 'SIGKILL' } as const;

/** Node's function with a deadline, because Vitest cannot interrupt a synchronous wait. It finds `npm` on Windows. */
export const spawnSync = ((name: string, words: readonly string[], options?: object) => {
  const ended = crossSpawn.sync(name, words, { ...deadline, ...options });
  const error: NodeJS.ErrnoException | undefined = ended.error;
  if (error?.code !== 'ETIMEDOUT') return ended;
  throw new Error(describeProcess([name, ...words], 'missed its deadline', ended));
}) as typeof childProcess.spawnSync;

/** With a deadline, too. Its error already has the output. */
export const execFileSync = ((name: string, words: readonly string[], options?: object) =>
  childProcess.execFileSync(name, words, { ...deadline, ...options })) as typeof childProcess.execFileSync;

interface WatchOptions extends Pick<childProcess.SpawnOptions, 'cwd' | 'env' | 'detached'> {
  readonly deadlineMs?: number;
}

export class WatchedProcess {
  readonly child;
  stdout = '';
  stderr = '';
  /** The exit code, the signal, or why it did not start. Set once all output has arrived. */
  private ending: number | string | undefined;

  constructor(
    private readonly command: readonly string[],
    private readonly options: WatchOptions = {},
  ) {
    const [name, ...words] = command;
    this.child = childProcess.spawn(name!, words, { ...options, stdio: ['ignore', 'pipe', 'pipe'] });
    this.child.stdout.setEncoding('utf8').on('data', (text: string) => (this.stdout += text));
    this.child.stderr.setEncoding('utf8').on('data', (text: string) => (this.stderr += text));
    this.child.on('error', ({ message }) => (this.ending ??= message));
    this.child.on('close', (code, signal) => (this.ending ??= code ?? signal!));
    // Its children would keep the output open.
    if (options.detached === true) this.child.on('exit', () => this.killGroup());
  }

  async waitUntil(what: string, isMet: () => boolean | Promise<boolean>): Promise<void> {
    const endMs = performance.now() + (this.options.deadlineMs ?? DEADLINE_MS);
    for (;;) {
      const isLastLook = this.ending !== undefined || performance.now() > endMs;
      if (await isMet()) return;
      if (isLastLook) break;
      await sleep(POLL_MS);
    }
    const error = new Error(`gave up waiting for ${what}\n${this.describe()}`);
    this.kill();
    throw error;
  }

  async waitFor<T>(what: string, promise: Promise<T>): Promise<T> {
    let isSettled = false;
    void Promise.allSettled([promise]).then(() => (isSettled = true));
    await this.waitUntil(what, () => isSettled);
    return promise;
  }

  /** Returns the exit code or the signal. */
  async waitForExit(): Promise<number | string> {
    await this.waitUntil('the end of the process', () => this.ending !== undefined);
    return this.ending!;
  }

  /** Waits for the exit, and parses the output. */
  async readJson<T>(): Promise<T> {
    await this.waitForExit();
    try {
      return JSON.parse(this.stdout) as T;
    } catch (cause) {
      throw new Error(this.describe(), { cause });
    }
  }

  /** A detached process dies at the same moment as its children. */
  kill(): void {
    if (this.ending !== undefined) return;
    if (this.options.detached === true) this.killGroup();
    else this.child.kill('SIGKILL');
  }

  describe(): string {
    const ending = this.ending ?? this.child.exitCode ?? this.child.signalCode;
    return describeProcess(this.command, ending === null ? 'is running' : `ended with ${ending}`, this);
  }

  private killGroup(): void {
    try {
      process.kill(-this.child.pid!, 'SIGKILL');
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
  }
}

function describeProcess(
  command: readonly string[],
  state: string,
  output: Readonly<Record<'stdout' | 'stderr', string | Buffer>>,
): string {
  const tails = (['stdout', 'stderr'] as const).map(
    (stream) => `${stream}: ${String(output[stream]).slice(-CHARACTERS_SHOWN)}`,
  );
  return [`"${command.join(' ')}" ${state}`, ...tails].join('\n');
}
