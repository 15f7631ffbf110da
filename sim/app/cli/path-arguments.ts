/** Resolves the paths on a command line, so that no command sees how they were spelt. */
import { findTypedPath, toForwardSlashes } from '../../scenario/files/user-path.ts';
import { UsageError } from '../shared/errors.ts';
import type { Command, CommandOption, ParsedArguments } from './command.ts';

/** Throws UsageError. */
export async function resolvePathArguments(
  given: ParsedArguments,
  command: Command,
): Promise<ParsedArguments> {
  const options = { ...given.options };
  for (const [name, option] of Object.entries(command.options))
    if (options[name] !== undefined) options[name] = await resolveOption(name, option, options[name]);
  const operands = command.operands.arePaths ? await resolveInputs(given.operands) : given.operands;
  return { ...given, operands, options };
}

async function resolveOption(name: string, { path, array }: CommandOption, value: unknown): Promise<unknown> {
  if (path === undefined) return value;
  const words = [value].flat().map(String);
  const paths = path === 'input' ? await resolveInputs(words) : words.map((word) => toForwardSlashes(word));
  if (array === true) return paths;
  if (paths.length > 1)
    throw new UsageError(`--${name} takes one file, but ${words[0]} matches ${paths.length}`);
  return paths[0];
}

async function resolveInputs(words: readonly string[]): Promise<readonly string[]> {
  return (await Promise.all(words.map(resolveInput))).flat();
}

/** A word that names no file stays as it is: it is `-`, a URL, or a mistake that the command reports. */
async function resolveInput(word: string): Promise<readonly string[]> {
  const file = findTypedPath(word);
  if (file !== null || !/[*?]/.test(word)) return [file ?? word];
  const { expandWildcards } = await import('../../scenario/files/wildcards.ts');
  const matches = expandWildcards(word);
  return matches.length > 0 ? matches : [word];
}
