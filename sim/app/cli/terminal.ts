/** The command line's only view of the outside world. Tests replace it. */
import { closeSync, fstatSync } from 'node:fs';
import { styleText } from 'node:util';
import { type Context, createContext, runInContext } from 'node:vm';
import type { Paint } from '../../output/document/terminal/lines.ts';
import { ExitCode } from '../shared/errors.ts';
import { isStdoutTaken } from '../shared/output-file.ts';

export interface Terminal {
  out(text: string): void;
  err(text: string): void;
  readonly paintOut: Paint;
  readonly paintErr: Paint;
  readonly errIsTerminal: boolean;
  /** Columns of stdout; undefined if stdout is no terminal. */
  readonly outColumns?: number | undefined;
  readonly errColumns: number;
  readonly environment: { readonly [name: string]: string | undefined };
  /** Returns the milliseconds of a clock. The result of a run never depends on it. */
  nowMs(): number;
  /** Lets the process handle pending signals and stream errors between two runs, because a run is synchronous. */
  breathe(): Promise<void>;
  /**
   * Calls `listener` when the command is interrupted. Returns the function that removes it. SIGHUP counts as SIGTERM.
   * Without a listener, a signal ends the process at once, and no 'exit' handler runs.
   */
  onInterrupt(listener: (signal: 'SIGINT' | 'SIGTERM') => void): () => void;
  /** Runs synchronous work. Ctrl-C abandons it and calls the listeners of `onInterrupt`; then this throws. */
  readonly interruptibly?: <Result>(work: () => Result) => Result;
  /** Calls `action` now and then, for the progress line alone. Returns the function that ends this. */
  periodically(action: () => void): () => void;
}

export function createProcessTerminal(): Terminal {
  endQuietlyOnClosedPipe(process.stdout);
  endQuietlyOnClosedPipe(process.stderr);
  return {
    out: (text) => void (isStdoutTaken() ? process.stderr : process.stdout).write(text, endIfUnwritable),
    err: (text) => void process.stderr.write(text),
    paintOut: createPainter(process.stdout),
    paintErr: createPainter(process.stderr),
    errIsTerminal: process.stderr.isTTY ?? false,
    outColumns: process.stdout.isTTY ? countColumns(process.stdout) : undefined,
    errColumns: countColumns(process.stderr),
    environment: process.env,
    // `performance.now` is not used, because Node loads many modules when it is first called.
    nowMs: () => process.uptime() * 1_000,
    breathe: () =>
      new Promise((resolve) => {
        setImmediate(resolve);
      }),
    onInterrupt: (listener) => {
      process.once('SIGINT', listener).once('SIGTERM', listener);
      const terminate = (): void => listener('SIGTERM');
      const hangUp = (): void => {
        // A closing terminal can send SIGHUP twice, through the shell and the kernel. The second must not end clean-up.
        process.on('SIGHUP', () => undefined).off('SIGHUP', hangUp);
        process.once('exit', closeTerminal);
        terminate();
      };
      process.on('SIGHUP', hangUp);
      const stopWatching = watchLauncher(terminate);
      return () => {
        process.off('SIGINT', listener).off('SIGTERM', listener).off('SIGHUP', hangUp);
        stopWatching();
      };
    },
    interruptibly: runInterruptibly,
    periodically: (action) => {
      const timer = setInterval(action, periodMs).unref();
      return () => clearInterval(timer);
    },
  };
}

const periodMs = 500;

let scope: Context | undefined;

/** Signal listeners wait for the event loop, but V8 can break off a script. No `finally` block of `work` runs then. */
function runInterruptibly<Result>(work: () => Result): Result {
  try {
    scope ??= createContext();
    return runInContext('work()', Object.assign(scope, { work }), {
      breakOnSigint: true,
      displayErrors: false,
    }) as Result;
  } catch (error) {
    if ((error as NodeJS.ErrnoException | null)?.code === 'ERR_SCRIPT_EXECUTION_INTERRUPTED') {
      const wasHeard = process.emit('SIGINT', 'SIGINT');
      // V8 has swallowed the signal, which would have ended a command that does not listen for it.
      if (!wasHeard) process.kill(process.pid, 'SIGINT');
    }
    throw error;
  }
}

/** At exit, Node.js restores the settings of a terminal that is still open, and aborts if that terminal has hung up. */
function closeTerminal(): void {
  for (const descriptor of [0, 1, 2]) {
    try {
      if (fstatSync(descriptor).isCharacterDevice()) closeSync(descriptor);
    } catch {
      // It is closed already.
    }
  }
}

/**
 * Calls `gone` when the shell has ended through which npm or npx started this process. A signal for npx ends only that
 * shell, which does not pass the signal on. Returns the function that ends the watch.
 */
function watchLauncher(gone: () => void): () => void {
  if (process.env['npm_command'] === undefined) return () => {};
  const { ppid } = process;
  const timer = setInterval(() => {
    if (process.ppid === ppid) return;
    clearInterval(timer);
    gone();
  }, periodMs).unref();
  return () => clearInterval(timer);
}

/** Colours text for a stream. `styleText` asks the stream itself only from Node 22.8 on. */
function createPainter(stream: NodeJS.WriteStream): Paint {
  return (style, text) => (takesColour(stream) ? styleText(style, text, { validateStream: false }) : text);
}

/** True if the stream shows colours, or FORCE_COLOR asks for them. `hasColors` heeds NO_COLOR. */
function takesColour(stream: NodeJS.WriteStream): boolean {
  const forced = process.env.FORCE_COLOR;
  if (forced !== undefined) return ['', 'true', '1', '2', '3'].includes(forced);
  return stream.isTTY && stream.hasColors();
}

/** Returns the columns of a stream, or 80 if they are not known. Some terminals report a width of 0. */
function countColumns({ columns }: NodeJS.WriteStream): number {
  return columns > 0 ? columns : 80;
}

export function wantsColour(paint: Paint): boolean {
  return paint('bold', '') !== '';
}

/** Ends the process quietly if the reader of a stream has gone, as in `watership … | head`. */
function endQuietlyOnClosedPipe(stream: NodeJS.WriteStream): void {
  stream.on('error', (error: NodeJS.ErrnoException) => {
    // Writes to a closed terminal fail with EIO. The command continues, so that it can clean up after the SIGHUP.
    if (error.code === 'EIO' && stream.isTTY) return;
    process.exit(error.code === 'EPIPE' ? (process.exitCode ?? ExitCode.unread) : ExitCode.wrongUse);
  });
}

/** For a full disk, for example. A short command would end before the stream reports the error as an event. */
function endIfUnwritable(error?: NodeJS.ErrnoException | null): void {
  if (!error || error.code === 'EPIPE' || process.stdout.isTTY) return;
  process.stderr.write(`watership: standard output cannot be written: ${error.message}\n`);
  process.exit(ExitCode.wrongUse);
}
