/**
 * Reads the words after a command's name. Options with a value (`-p /`, `--priority=1`), flags and arguments can come
 * in any order, as in `rabbitmqctl`.
 */
import { DEFAULT_VHOST } from '../../../world/records/resource-name.ts';
import type { CommandRefusal } from './refusals.ts';

/** The options and arguments that a command accepts. Names are long options without their dashes. */
export interface WordsSpec {
  /** The command line as the tool shows it after a mistake. Its options, and its arguments like `<vhost>`, count. */
  readonly usage: string;
  /** The number of arguments, or the least and the largest number, if it is not that of the usage. */
  readonly arguments?: number | readonly [atLeast: number, atMost: number];
  /** Options that the usage does not name. */
  readonly values?: readonly string[];
  readonly flags?: readonly string[];
}

export interface ToolArguments {
  readonly arguments: readonly string[];
  readonly values: ReadonlyMap<string, string>;
  readonly flags: ReadonlySet<string>;
  /** The value of `--vhost`, or the default virtual host. */
  readonly vhost: string;
}

/** The options that every command accepts. */
const COMMON_VALUES = ['node', 'timeout', 'vhost', 'formatter', 'printer', 'erlang-cookie'];
const COMMON_FLAGS = ['quiet', 'silent', 'longnames', 'dry-run', 'no-table-headers', 'print-stacktrace'];
const SHORT: Readonly<Record<string, string>> = {
  n: 'node',
  t: 'timeout',
  p: 'vhost',
  q: 'quiet',
  s: 'silent',
  l: 'longnames',
};

/** The options with a value and the flags in a usage such as `[--user <username>] [--if-empty|-e]`. */
function parseOptions(usage: string): { readonly values: string[]; readonly flags: string[] } {
  const options = [...usage.matchAll(/\[(-[^\]<]*)(<?)/g)].map(([, names = '', value]) => ({
    names: names
      .trim()
      .split('|')
      .map((name) => name.replace(/^--?/, '')),
    hasValue: value === '<',
  }));
  const named = (hasValue: boolean): string[] =>
    options.filter((option) => option.hasValue === hasValue).flatMap(({ names }) => names);
  return { values: named(true), flags: named(false) };
}

/** Splits words into arguments, values and flags. `problem` is the reason why they are refused. */
export function readWords(
  words: readonly string[],
  spec: WordsSpec,
): ToolArguments | { readonly problem: CommandRefusal } {
  const values = new Map<string, string>();
  const flags = new Set<string>();
  const positional: string[] = [];
  const options = parseOptions(spec.usage);
  const valueNames = [...COMMON_VALUES, ...options.values, ...(spec.values ?? [])];
  const flagNames = [...COMMON_FLAGS, ...options.flags, ...(spec.flags ?? [])];
  let rest = false;
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at]!;
    if (rest || !word.startsWith('-') || word === '-' || /^-\d/.test(word)) {
      positional.push(word);
      continue;
    }
    if (word === '--') {
      rest = true;
      continue;
    }
    const equals = word.indexOf('=');
    const given = (equals < 0 ? word : word.slice(0, equals)).replace(/^--?/, '').replaceAll('_', '-');
    const name = word.startsWith('--') ? given : (SHORT[given] ?? given);
    const value = equals < 0 ? words[at + 1] : word.slice(equals + 1);
    if (flagNames.includes(name) && equals < 0) flags.add(name);
    else if (valueNames.includes(name) && value !== undefined) {
      values.set(name, value);
      if (equals < 0) at += 1;
    } else return { problem: { reason: 'invalid_option', option: word } };
  }
  const named = spec.usage.replaceAll(/\[-[^\]]*\]/g, '').match(/<[^>]+>/g) ?? [];
  const { arguments: count = named.length } = spec;
  const [atLeast, atMost] = typeof count === 'number' ? [count, count] : count;
  if (positional.length < atLeast) return { problem: { reason: 'not_enough_arguments' } };
  if (positional.length > atMost) return { problem: { reason: 'too_many_arguments' } };
  return { arguments: positional, values, flags, vhost: values.get('vhost') ?? DEFAULT_VHOST };
}
