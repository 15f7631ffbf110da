/** Reads a command line with yargs, which also generates command help, the version and completions. */
import yargs, { type Argv } from 'yargs';
import { didYouMean } from '../../scenario/text/suggest.ts';
import { UsageError } from '../shared/errors.ts';
import type { Command } from './command.ts';
import { completionCommand, completionSummary, formatExitCodes } from './help.ts';

/** Operands (`_`), the words behind `--`, and the options by name. All values stay text. */
interface OptionValues {
  readonly _: readonly (string | number)[];
  readonly '--'?: readonly (string | number)[] | undefined;
  readonly [option: string]: unknown;
}

interface ParsedWords {
  readonly values: OptionValues;
  /** The text that the command line asks for, such as help; null if a command is to run. */
  readonly text: string | null;
}

const helpWidth = 80;

const completionsAsked = '--get-yargs-completions';

/** Throws UsageError for an unknown option or a missing value. */
export function readWords(
  args: readonly string[],
  commands: readonly Command[],
  version: string,
): ParsedWords {
  const common = createParser(version);
  const command = commands.find(({ name }) => name === args[0]);
  // Yargs lays out the help of a subcommand whenever it runs one, so a known command is declared as the whole program.
  const parser = command === undefined ? addSubcommands(common, commands) : describeCommand(common, command);
  let words: ParsedWords = { values: { _: [] }, text: null };
  // With a callback yargs neither prints nor ends the process.
  void parser.parse([...args], (_: unknown, values: OptionValues, printed: string) => {
    words = { values, text: adaptYargsOutput(args[0], printed) };
  });
  return words;
}

/** Adapts the output of yargs for the terminal; null if a command should run instead. */
function adaptYargsOutput(firstWord: string | undefined, printed: string): string | null {
  if (firstWord === completionCommand) return `${printed.replace(byYargs, () => own)}\n`;
  if (printed !== '') return `${printed}\n`;
  // Often there are no completions, because a file is expected. The shell completes files itself.
  return firstWord === completionsAsked ? '' : null;
}

function createParser(version: string): Argv {
  return yargs()
    .locale('en')
    .parserConfiguration({
      'boolean-negation': false,
      'camel-case-expansion': false,
      'dot-notation': false,
      'parse-numbers': false,
      'parse-positional-numbers': false,
      'short-option-groups': false,
      'populate--': true,
    })
    .option('debug', { type: 'boolean', describe: 'Add stack traces to internal errors' })
    .scriptName('watership')
    .version(version)
    .alias({ help: 'h', version: 'v' })
    .wrap(Math.min(helpWidth, process.stdout.columns || helpWidth));
}

function addSubcommands(parser: Argv, commands: readonly Command[]): Argv {
  for (const command of commands)
    parser.command({
      command: command.name,
      // Without a description, the shell does not offer a command.
      describe: command.group === 'alias' ? false : command.summary,
      builder: (its: Argv) => describeCommand(its, command),
      handler: () => {},
    });
  return parser.completion(completionCommand, completionSummary);
}

function describeCommand(parser: Argv, command: Command): Argv {
  const { usage, summary, options, epilogue, exitCodes } = command;
  return parser
    .usage(`Usage: watership ${usage}\n\n${summary}`)
    .options({ ...options })
    .epilogue([epilogue, formatExitCodes(exitCodes)].filter((part) => part !== undefined).join('\n\n'))
    .strictOptions()
    .fail((message) => {
      throw createOptionError(message, command);
    });
}

/** Yargs reports a mistake only as a message, which has the option without its hyphens and no suggestion. */
function createOptionError(message: string, { name, options }: Command): UsageError {
  const [, lacksValue] = /^Not enough arguments following: (.*)/.exec(message) ?? [];
  if (lacksValue !== undefined) return new UsageError(`--${lacksValue} needs a value`);
  const [, unknown] = /^Unknown arguments?: (.+?)(?:, |$)/s.exec(message) ?? [];
  if (unknown === undefined) return new UsageError(message);
  const written = unknown.length === 1 ? `-${unknown}` : `--${unknown}`;
  const known = [...Object.keys(options), 'help', 'version', 'debug'].map((option) => `--${option}`);
  return new UsageError(`"watership ${name}" has no option ${written}`, didYouMean(written, known));
}

/** Completion in fish. The line that yargs prints leaves out the name of the program, and forbids files. */
const byYargs = /^complete -f -c watership .*$/m;

const own = `function __watership_completions
    SHELL=fish watership --get-yargs-completions (commandline -opc) (commandline -ct)
end
# The first word is a command; options and files follow it.
complete -c watership -n 'test (count (commandline -opc)) -eq 1' -f -a '(__watership_completions)'
complete -c watership -n 'test (count (commandline -opc)) -gt 1' -a '(__watership_completions)'`;
