/** Prints the errors that a user can correct. */
import { ScenarioError, printScenarioError } from '../../scenario/problem.ts';
import { wantsColour, type Terminal } from './terminal.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import { isDiskFull, OutputError, toOutputError } from '../shared/output-file.ts';
import { toPrintable } from '../../text/printable.ts';

/** False, without printing, for any other error. */
export function printMistake(error: unknown, terminal: Terminal): boolean {
  if (error instanceof ScenarioError) {
    terminal.err(printScenarioError(error, { colour: wantsColour(terminal.paintErr) }));
    return true;
  }
  if (error instanceof UsageError || error instanceof OutputError) {
    const hint = error instanceof UsageError ? error.hint : undefined;
    terminal.err(`${terminal.paintErr('red', 'watership:')} ${toPrintable(error.message)}\n`);
    if (hint !== undefined) terminal.err(`  ${toPrintable(hint)}\n`);
    return true;
  }
  if (isDiskFull(error))
    return printMistake(toOutputError(error.path ?? 'a temporary file', error), terminal);
  const denied = findDeniedPath(error);
  return (
    denied !== null && printMistake(new UsageError(`cannot access ${denied}: permission denied`), terminal)
  );
}

/** Wherever the system refuses a file, that is no bug in Watership. */
function findDeniedPath(error: unknown): string | null {
  if (!(error instanceof Error)) return null;
  const { code, path } = error as NodeJS.ErrnoException;
  return code === 'EACCES' || code === 'EPERM' ? (path ?? null) : null;
}
