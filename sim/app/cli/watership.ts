/** Command line as a function. All errors of commands become one message and one exit code here. */
import { trackFilesRead } from '../../scenario/files/files-read.ts';
import { readPackageVersion } from '../../engine/package.ts';
import { createSecretMask } from '../../scenario/redaction/secret-mask.ts';
import { parseArguments, type CommandOrText } from './arguments.ts';
import { importEngine } from '../../runner/engine.ts';
import type { Workers } from '../../runner/worker.ts';
import { commands } from './commands.ts';
import type { Simulate } from '../../runner/engine-types.ts';
import { describeDefect, ExitCode, Interrupted } from '../shared/errors.ts';
import { sendNoticesTo } from '../shared/output-file.ts';
import type { Terminal } from './terminal.ts';
import { printMistake } from './print-mistake.ts';

/** Engine that runs scenarios: in this process and, if there are `workers`, in other processes. */
export interface EngineAccess {
  readonly load: () => Promise<Simulate>;
  readonly workers: Workers | null;
}

/** Runs one command line (without node and script). Tests can pass an `engine` of their own. */
export async function watership(
  args: readonly string[],
  terminal: Terminal,
  engine: EngineAccess = { load: importEngine, workers: null },
): Promise<number> {
  let debug = terminal.environment.WATERSHIP_DEBUG === '1';
  trackFilesRead();
  sendNoticesTo((text) => terminal.err(text));
  try {
    const parsed: CommandOrText = await parseArguments(args, commands, readPackageVersion());
    if (parsed.kind !== 'command') {
      terminal.out(parsed.text);
      // A script whose command came out empty must not pass.
      return parsed.kind === 'missing' ? ExitCode.wrongUse : ExitCode.held;
    }
    debug ||= parsed.debug;
    const perform = await parsed.command.load();
    const { load: loadEngine, workers } = engine;
    return await perform(parsed.given, { terminal, loadEngine, workers, debug });
  } catch (error) {
    return report(error, terminal, debug, args);
  }
}

async function report(
  error: unknown,
  terminal: Terminal,
  debug: boolean,
  args: readonly string[],
): Promise<ExitCode> {
  if (printMistake(error, terminal)) return ExitCode.wrongUse;
  if (error instanceof Interrupted) {
    terminal.err(`${terminal.paintErr('red', 'watership:')} ${error.message}\n`);
    return error.signal === 'SIGINT' ? ExitCode.interrupted : ExitCode.terminated;
  }
  // It loads the YAML parser, which `--help` must not wait for.
  const { formatCommandLine } = await import('../../engine/replay.ts');
  // The words after `--` belong to the user's application.
  const words = args.filter((word, at) => word !== '--debug' || args.slice(0, at).includes('--'));
  const again = formatCommandLine(words.map(createSecretMask(args, {})));
  terminal.err(describeDefect(error, again, debug, terminal.paintErr));
  return ExitCode.defect;
}
