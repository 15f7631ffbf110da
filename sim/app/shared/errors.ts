/** Exit codes, and the errors that end a command. */
import { toPrintable } from '../../text/printable.ts';
import type { Paint } from '../../output/document/terminal/lines.ts';

export { UsageError } from '../../inputs/usage-error.ts';

/** Exit codes for scripts. A command with several runs exits with the highest of their codes. */
export const ExitCode = {
  /** All expectations held. */
  held: 0,
  /** An expectation failed, or a run hit a limit. */
  failed: 1,
  /** An invalid command line, a scenario that cannot run, or a file that cannot be written. */
  wrongUse: 2,
  /** A bug in Watership. */
  defect: 3,
  /** Ctrl-C, by the convention of shells. */
  interrupted: 130,
  /** Stdout was closed before the results were known. */
  unread: 141,
  /** SIGTERM or SIGHUP. */
  terminated: 143,
} as const;
export type ExitCode = (typeof ExitCode)[keyof typeof ExitCode];

export function pickWorse(a: ExitCode, b: ExitCode): ExitCode {
  return a > b ? a : b;
}

/** Ends a command early after Ctrl-C or SIGTERM. */
export class Interrupted extends Error {
  constructor(readonly signal: 'SIGINT' | 'SIGTERM') {
    super(signal === 'SIGINT' ? 'interrupted' : 'terminated');
    this.name = 'Interrupted';
  }
}

export const BUG_NOTICE =
  'This is a bug in Watership, not in your scenario. Please report it and attach the file.';

/** Describes an internal error. `replay` is the command that reproduces it; null if none is known. */
export function describeDefect(error: unknown, replay: string | null, debug: boolean, paint: Paint): string {
  const message = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  const lines = [`${paint('red', 'watership:')} internal error: ${toPrintable(message)}`, `  ${BUG_NOTICE}`];
  // At the end of the line, the option could follow `--`, and go to the user's application.
  if (replay !== null) lines.push(`  To reproduce it: ${replay.replace(/watership \S+/, '$& --debug')}`);
  if (debug && error instanceof Error && error.stack !== undefined)
    lines.push(...error.stack.split('\n').map((line) => `  ${toPrintable(line)}`));
  return `${lines.join('\n')}\n`;
}
