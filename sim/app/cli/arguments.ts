/** Turns the command line into a command with its operands and options. */
import { didYouMean } from '../../scenario/text/suggest.ts';
import type { Command, ParsedArguments } from './command.ts';
import { UsageError } from '../shared/errors.ts';
import { completionCommand, completionHelp, formatOverview } from './help.ts';
import { resolvePathArguments } from './path-arguments.ts';

export type CommandOrText =
  | {
      readonly kind: 'command';
      readonly command: Command;
      readonly given: ParsedArguments;
      readonly debug: boolean;
    }
  | { readonly kind: 'text'; readonly text: string }
  /** No command was given. `text` is the help. */
  | { readonly kind: 'missing'; readonly text: string };

const helpAsked = new Set(['--help', '-h', 'help']);

export async function parseArguments(
  args: readonly string[],
  commands: readonly Command[],
  version: string,
): Promise<CommandOrText> {
  if (args.some((arg) => helpAsked.has(arg)) && !commands.some(({ name }) => args.includes(name))) {
    if (args.includes(completionCommand)) return { kind: 'text', text: completionHelp };
    return { kind: 'text', text: formatOverview(commands, args.includes('--all')) };
  }
  // Worker processes load this module too, and never need yargs.
  const { readWords } = await import('./read-words.ts');
  const { values, text } = readWords(joinStdinOperands(args, commands), commands, version);
  if (text !== null) return { kind: 'text', text };
  const { _: words, $0: _program, '--': behind = [], ...options } = values;
  const [name, ...before] = words.map(String);
  if (name === undefined) return { kind: 'missing', text: formatOverview(commands) };
  const command = commands.find((each) => each.name === name);
  if (command === undefined) throw createUnknownCommandError(name, commands);
  const program = behind.map(String);
  const operands = command.takesProgram === true ? before : [...before, ...program];
  checkValues(options, command);
  const typed = { operands, options, ...(command.takesProgram === true && { program }) };
  const given = await resolvePathArguments(reclaimOperands(typed, command), command);
  checkOperands(given.operands, command);
  return { kind: 'command', command, given, debug: options.debug === true };
}

/** Writes `--conf -` as `--conf=-`. Yargs mistakes a lone `-` after a repeatable option for an operand. */
function joinStdinOperands(args: readonly string[], commands: readonly Command[]): readonly string[] {
  const options = commands.find(({ name }) => name === args[0])?.options ?? {};
  const isRepeatable = (arg = ''): boolean => arg.startsWith('--') && options[arg.slice(2)]?.array === true;
  return args.flatMap((arg, place) => {
    if (arg === '-' && isRepeatable(args[place - 1])) return [];
    return [args[place + 1] === '-' && isRepeatable(arg) ? `${arg}=-` : arg];
  });
}

/** An option whose number may be left out, such as `--bail`, has taken the word after it, even if that is a file. */
function reclaimOperands(given: ParsedArguments, command: Command): ParsedArguments {
  const options = { ...given.options };
  const operands = [...given.operands];
  for (const [name, value] of Object.entries(options))
    if (command.options[name]?.requiresArg === false && !/^(?:-?\d+)?$/.test(String(value))) {
      operands.unshift(String(value));
      options[name] = '';
    }
  return { ...given, operands, options };
}

function createUnknownCommandError(name: string, commands: readonly Command[]): UsageError {
  const names = [...commands.map((command) => command.name), completionCommand];
  const listed = commands.filter(({ group }) => group !== 'alias').map((command) => command.name);
  const hint = /\.ya?ml$/i.test(name)
    ? `to run a scenario, use: watership run ${name}`
    : (didYouMean(name, names) ?? `available commands: ${listed.join(', ')}`);
  return new UsageError(`unknown command "${name}"`, hint);
}

/** Yargs accepts a value for a flag, an empty value, and several values for any option. */
function checkValues(options: ParsedArguments['options'], command: Command): void {
  for (const [option, value] of Object.entries(options)) {
    // The options that all commands share are flags.
    const { type, array, requiresArg } = command.options[option] ?? { type: 'boolean' };
    if (type === 'boolean' && value !== true)
      throw new UsageError(`--${option} takes no value and can be given only once`);
    if (Array.isArray(value) && array !== true) throw new UsageError(`--${option} was given more than once`);
    if (value === '' && requiresArg !== false) throw new UsageError(`--${option} needs a value`);
  }
}

/** Dashes at the beginning of a word. Documents and chat programs turn two hyphens into other dashes. */
const dashes = /^[-\u2010-\u2015\u2212]+/;

function checkOperands(
  operands: readonly string[],
  { usage, options, operands: { least, most, name } }: Command,
): void {
  for (const operand of operands) {
    const [option = ''] = operand.replace(dashes, '').split('=');
    if (dashes.test(operand) && Object.hasOwn(options, option))
      throw new UsageError(
        `"${operand}" starts with a dash, but options start with two hyphens`,
        `write --${option}`,
      );
  }
  if (operands.length < least) throw new UsageError(`${name} is missing`, `usage: watership ${usage}`);
  const extra = operands[most];
  if (extra !== undefined)
    throw new UsageError(`unexpected argument "${extra}"`, `usage: watership ${usage}`);
}
