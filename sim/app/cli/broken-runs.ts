/** Reports the runs that a bug in Watership cost. The rest of the answer stands. */
import path from 'node:path';
import { formatCounted } from '../../text/phrases.ts';
import { toPrintable } from '../../text/printable.ts';
import { formatCommandLine } from '../../engine/replay.ts';
import type { BrokenRun } from '../../runner/runner.ts';
import type { CommandContext } from './command.ts';
import { describeDefect } from '../shared/errors.ts';
import { isDisposable, findUnusedName, writeWhole } from '../shared/output-file.ts';
import { redactScenarioText } from '../../scenario/redaction/scenario-text.ts';

/** Counts the runs, and saves the scenario of the first one as `broken.yaml` in `folder`. */
export function reportBrokenExperiments(
  runs: readonly BrokenRun[],
  folder: string,
  { terminal, debug }: Pick<CommandContext, 'terminal' | 'debug'>,
  noun: 'experiment' | 'run' = 'experiment',
): void {
  const [first] = runs;
  if (first === undefined) return;
  const rerun = first.rerun ?? ((file: string) => formatCommandLine(['run', file]));
  // The user did not ask for this file, so it only replaces an unedited earlier one.
  const stem = path.join(folder, 'broken');
  const file = isDisposable(`${stem}.yaml`) ? `${stem}.yaml` : findUnusedName(stem, 'yaml');
  writeWhole(file, 'editable', `# ${rerun(path.basename(file))}\n${redactScenarioText(first.text)}`);
  terminal.err(describeDefect(first.error, rerun(file), debug, terminal.paintErr));
  const missing = formatCounted(runs.length, `${noun} is`, `${noun}s are`);
  terminal.err(
    `${missing} missing from the answer because of internal errors: the first scenario is saved as ${toPrintable(file)}\n`,
  );
}
