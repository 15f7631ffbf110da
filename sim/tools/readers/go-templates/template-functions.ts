/** The functions of Helm templates that depend on nothing but their arguments. */
import { stringify } from 'yaml';
import { type Data, isDataMap, toList, toMap } from '../../../scenario/text/document.ts';
import { TemplateError } from './template-syntax.ts';

type TemplateFunction = (...args: Data[]) => Data;

export function isTrue(value: Data | undefined): boolean {
  return typeof value === 'object' && value !== null ? Object.keys(value).length > 0 : Boolean(value);
}

export function printValue(value: Data | undefined): string {
  if (value === null || value === undefined) return '';
  if (typeof value !== 'object') return String(value);
  // Go prints an empty list like YAML, and nothing else.
  if (Array.isArray(value) && value.length === 0) return '[]';
  throw new TemplateError('it prints a map or a list without toYaml');
}

export function readField(value: Data, key: string): Data {
  return typeof value === 'object' && value !== null && Object.hasOwn(value, key)
    ? (value as Record<string, Data>)[key]!
    : null;
}

const indentMax = 100;

function indentText(width: Data, text: Data): string {
  const margin = ' '.repeat(Math.min(Math.max(Number(width) || 0, 0), indentMax));
  return margin + printValue(text).replaceAll('\n', `\n${margin}`);
}

function formatValues(format: Data, ...args: Data[]): string {
  return printValue(format).replaceAll(/%./g, (verb) => {
    if (verb === '%%') return '%';
    if (!/[sdvq]/.test(verb)) throw new TemplateError(`it uses the format ${verb}`);
    return verb === '%q' ? JSON.stringify(printValue(args.shift())) : printValue(args.shift());
  });
}

const toInteger = (value: Data): number => Math.trunc(Number(value)) || 0;
/** Random values, dates and checksums decide nothing about a broker. */
const placeholder = (): string => 'generated';

const functions: Readonly<Record<string, TemplateFunction>> = {
  not: (value) => !isTrue(value),
  empty: (value) => !isTrue(value),
  eq: (first, ...others) => others.includes(first),
  ne: (first, second) => first !== second,
  gt: (first, second) => Number(first) > Number(second),
  ge: (first, second) => Number(first) >= Number(second),
  lt: (first, second) => Number(first) < Number(second),
  le: (first, second) => Number(first) <= Number(second),
  default: (otherwise, value = null) => (isTrue(value) ? value : otherwise),
  coalesce: (...values) => values.find(isTrue) ?? null,
  ternary: (yes, no, condition) => (isTrue(condition) ? yes : no),
  // A required value is given at installation, and is usually a password.
  required: (_, value) => (isTrue(value) ? value : '${REQUIRED}'),
  quote: (value) => JSON.stringify(printValue(value)),
  squote: (value) => `'${printValue(value)}'`,
  print: (...values) => values.map(printValue).join(''),
  printf: formatValues,
  toString: printValue,
  toYaml: (value) =>
    stringify(value, { version: '1.1', lineWidth: 0, aliasDuplicateObjects: false }).trimEnd(),
  toJson: (value) => JSON.stringify(value),
  toPrettyJson: (value) => JSON.stringify(value, null, 2),
  indent: indentText,
  nindent: (width, text) => `\n${indentText(width, text)}`,
  trim: (text) => printValue(text).trim(),
  trunc: (length, text) => printValue(text).slice(0, toInteger(length)),
  trimSuffix: (suffix, text) =>
    printValue(text).endsWith(printValue(suffix))
      ? printValue(text).slice(0, -printValue(suffix).length || undefined)
      : text,
  trimPrefix: (prefix, text) =>
    printValue(text).startsWith(printValue(prefix))
      ? printValue(text).slice(printValue(prefix).length)
      : text,
  replace: (old, replacement, text) => printValue(text).split(printValue(old)).join(printValue(replacement)),
  contains: (part, text) => printValue(text).includes(printValue(part)),
  hasPrefix: (prefix, text) => printValue(text).startsWith(printValue(prefix)),
  lower: (text) => printValue(text).toLowerCase(),
  upper: (text) => printValue(text).toUpperCase(),
  join: (separator, items) => toList(items).map(printValue).join(printValue(separator)),
  b64enc: (text) => Buffer.from(printValue(text)).toString('base64'),
  sha256sum: placeholder,
  randAlphaNum: placeholder,
  now: placeholder,
  date: placeholder,
  unixEpoch: placeholder,
  // As in `helm template`, which contacts no cluster.
  lookup: () => ({}),
  int: toInteger,
  int64: toInteger,
  add: (...values) => values.reduce<number>((sum, value) => sum + toInteger(value), 0),
  add1: (value) => toInteger(value) + 1,
  sub: (first, second) => toInteger(first) - toInteger(second),
  mul: (first, second) => toInteger(first) * toInteger(second),
  until: (count) => Array.from({ length: Math.min(toInteger(count), 1_000) }, (_, at) => at),
  len: (value) => (typeof value === 'string' ? value.length : Object.keys(value ?? {}).length),
  list: (...items) => items,
  tuple: (...items) => items,
  first: (items) => toList(items)[0] ?? null,
  pluck: (key, ...maps) =>
    maps.map((map) => readField(map, printValue(key))).filter((value) => value !== null),
  dict: (...pairs) =>
    Object.fromEntries(
      pairs.flatMap((key, at) => (at % 2 === 0 ? [[printValue(key), pairs[at + 1] ?? null]] : [])),
    ),
  index: (value, ...keys) => keys.reduce((inner, key) => readField(inner, printValue(key)), value),
  dig: (...args) =>
    args.slice(0, -2).reduce((inner, key) => readField(inner, printValue(key)), args.at(-1) ?? null) ??
    args.at(-2) ??
    null,
  get: (map, key) => readField(map, printValue(key)) ?? '',
  hasKey: (map, key) => isDataMap(map) && Object.hasOwn(toMap(map), printValue(key)),
};

/** Throws TemplateError for any other function. */
export function callFunction(name: string, args: readonly Data[]): Data {
  if (!Object.hasOwn(functions, name))
    throw new TemplateError(`it uses the function ${/^\w{1,40}/.exec(name)?.[0] ?? '?'}`);
  return functions[name]!(...args) ?? null;
}
