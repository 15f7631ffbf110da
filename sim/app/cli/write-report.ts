/** Writes the report of a command that has already printed its results. */
import type { CommandContext } from './command.ts';
import { describeDefect, ExitCode, Interrupted } from '../shared/errors.ts';
import { OutputError, type OutputFile } from '../shared/output-file.ts';

interface ReportTask {
  /** Resolves with null if there is nothing to show. */
  readonly render: () => Promise<string | null>;
  /** The command that reproduces an internal error in `render`; null if none is known. */
  readonly rerun: string | null;
  readonly onWritten: (file: string) => void;
  /** Opens the report in the browser. */
  readonly open: boolean;
}

/** Throws OutputError and Interrupted. An internal error is printed and becomes the exit code. */
export async function writeReport(
  output: OutputFile,
  { render, rerun, onWritten, open }: ReportTask,
  { terminal, debug, signal }: CommandContext,
): Promise<ExitCode> {
  try {
    const page = await render();
    if (page === null) return ExitCode.held;
    output.write(page);
  } catch (error) {
    if (error instanceof OutputError || error instanceof Interrupted) throw error;
    signal?.throwIfAborted();
    terminal.err(describeDefect(error, rerun, debug, terminal.paintErr));
    return ExitCode.defect;
  }
  output.commit();
  onWritten(output.path);
  if (open) await (await import('./open-page.ts')).openPage(output.path, terminal);
  return ExitCode.held;
}
