/** `run --watch`: answers again after each change, in a process that has compiled the simulator already. */
import path from 'node:path';
import { ExitCode } from '../../shared/errors.ts';
import { type ChangeSource, announceWait, announceChange, runUntilChanged } from '../file-changes.ts';
import { printMistake } from '../print-mistake.ts';
import type { RunCommandOptions } from './run-options.ts';
import type { Terminal } from '../terminal.ts';
import { listInputFiles } from '../../../inputs/scenario-files.ts';
import { isStream } from '../../../scenario/files/named-file.ts';
import { UsageError } from '../../../inputs/usage-error.ts';

/** Returns the exit code of the last answer. Throws UsageError for an input that cannot change. */
export async function watchRuns(
  options: RunCommandOptions,
  answer: (options: RunCommandOptions, signal: AbortSignal) => Promise<ExitCode>,
  terminal: Terminal,
  source: ChangeSource,
): Promise<ExitCode> {
  const { files, set, runbook } = options.request;
  const named = [...files, ...(runbook === undefined ? [] : [runbook])];
  if (named.some(isStream)) throw new UsageError('--watch needs files, not a pipe or standard input');
  for (let { open } = options; ;) {
    const inputs = [...new Set([...named, ...listInputFiles(files, set)])];
    const folders = inputs.map((file) => path.dirname(file));
    const own = { ...options, open };
    const code = await runUntilChanged(source, { folders, inputs }, (signal) => answer(own, signal)).catch(
      (error: unknown) => {
        if (!printMistake(error, terminal)) throw error;
        return ExitCode.wrongUse;
      },
    );
    // The first report opens a browser, where the later ones only need a reload.
    open &&= code === null || code === ExitCode.wrongUse;
    if (code !== null) announceWait(terminal);
    const changed = await waitForChange(inputs, source);
    if (changed === null) return code ?? ExitCode.failed;
    announceChange(terminal, changed);
  }
}

/** Other files in the same folders, such as the report, do not count. */
async function waitForChange(
  inputs: readonly string[],
  source: ChangeSource,
): Promise<readonly string[] | null> {
  for (;;) {
    const paths = await source.next();
    const changed = paths && inputs.filter((file) => paths.includes(path.resolve(file)));
    if (changed === null || changed.length > 0) return changed;
  }
}
