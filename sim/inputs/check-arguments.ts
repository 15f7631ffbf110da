/** Validates the arguments of library calls, which JavaScript does not check. */
import { didYouMean } from '../scenario/text/suggest.ts';
import { UsageError } from './usage-error.ts';

export function isObject(value: unknown): value is { readonly [key: string]: unknown } {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Promise);
}

/** The kind of a wrong argument. Its value may be a secret, so it is left out. */
export function describeArgument(value: unknown): string {
  if (value === null || value === undefined) return String(value);
  if (Array.isArray(value)) return value.length === 0 ? 'an empty list' : 'a list';
  if (value instanceof Promise) return 'a promise';
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}

type OptionType = 'string' | 'number' | 'boolean' | 'object';
export type OptionTypes<Options> = { readonly [name in keyof Options]-?: OptionType };

/** Throws UsageError for an unknown option, or one of the wrong type. Test runners print no `hint`, so it has none. */
export function checkOptionTypes<Options>(
  caller: string,
  options: Options,
  types: OptionTypes<Options>,
): void {
  const names = Object.keys(types);
  if (!isObject(options))
    throw new UsageError(`the options of ${caller} must be an object, not ${describeArgument(options)}`);
  for (const [name, value] of Object.entries(options)) {
    if (!names.includes(name)) throw new UsageError(describeUnknownOption(caller, name, names));
    const type = types[name as keyof Options];
    if (value !== undefined && (value === null || typeof value !== type))
      throw new UsageError(
        `the option "${name}" must be ${type === 'object' ? 'an' : 'a'} ${type}, not ${describeArgument(value)}`,
      );
  }
}

/** For the calls that have always ignored unknown options, and so must not throw. `known` has all names as keys. */
export function warnOfUnknownOptions<Options>(
  caller: string,
  options: Options,
  known: NoInfer<Record<keyof Options, unknown>>,
): void {
  if (!isObject(options)) return;
  const names = Object.keys(known);
  for (const name of Object.keys(options))
    if (!names.includes(name)) console.warn(`watership: ${describeUnknownOption(caller, name, names)}`);
}

/**
 * Warns like `warnOfUnknownOptions`, and leaves those options out, so that none reaches an internal one of its name.
 */
export function pickKnownOptions<Options extends object>(
  caller: string,
  options: Options,
  known: NoInfer<Record<keyof Options, unknown>>,
): Options {
  warnOfUnknownOptions(caller, options, known);
  return Object.fromEntries(
    Object.entries(options).filter(([name]) => Object.hasOwn(known, name)),
  ) as Options;
}

function describeUnknownOption(caller: string, name: string, names: readonly string[]): string {
  return `${caller} has no option "${name}": ${didYouMean(name, names) ?? `use ${names.join(', ')}`}`;
}
