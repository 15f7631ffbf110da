/** Explains where data does not fit the schema. For a union, only the branch that the user meant is explained. */
import type { z } from 'zod';
import type { Data, Path } from '../text/document.ts';
import { findValueHint } from '../value-hints.ts';
import type { ProblemDetail } from '../problem.ts';
import { findKeys } from './schema-keys.ts';
import { formatValue } from '../values/values.ts';
import { didYouMean, findMisspelling, formatSuggestion } from '../text/suggest.ts';
import { describeMissingSpace } from '../text/syntax.ts';
import type { ShapeProblem } from './shape-problem.ts';

type Issue = z.core.$ZodIssue;

/** Maximum number of issues to explain. Finding their positions takes time. */
const issueLimit = 100;

/** Converts zod's issues with `data` to problems that use the terms of the scenario format. */
export function toShapeProblems(
  schema: z.ZodType,
  data: Data,
  issues: readonly Issue[],
): readonly ShapeProblem[] {
  return issues
    .slice(0, issueLimit)
    .flatMap((issue) => explain(schema, data, issue, []))
    .map((problem) => {
      const { at, path } = problem;
      const written = path.slice(0, path.findLastIndex((step) => typeof step === 'string') + 1);
      const hint = at === 'value' && findValueHint(schema, written, readValue(data, written));
      return hint ? { ...problem, hint } : problem;
    });
}

function explain(schema: z.ZodType, data: Data, issue: Issue, base: Path): readonly ShapeProblem[] {
  const path: Path = [...base, ...issue.path.map((step) => (typeof step === 'symbol' ? String(step) : step))];
  const value = readValue(data, path);
  switch (issue.code) {
    case 'unrecognized_keys':
      return issue.keys.slice(0, issueLimit).map((key) => describeUnknownKey(schema, [...path, key], key));
    case 'invalid_union': {
      const branch = findMeantBranch(issue.errors.filter((each) => !lacksItsWord(each, value)));
      if (branch)
        return addHint(
          branch.flatMap((each) => explain(schema, data, each, path)),
          value,
          issue.errors,
        );
      return value === undefined
        ? [describeMissingKey(path)]
        : [describeUnionProblem(schema, path, value, issue.errors)];
    }
    case 'invalid_key': {
      const inner = issue.issues[0];
      return [{ path, at: 'key', message: inner?.message ?? 'this key is not valid here' }];
    }
    case 'invalid_value': {
      if (value === undefined) return [describeMissingKey(path)];
      return [describeInvalidChoice(path, value, issue.values.map(String))];
    }
    case 'invalid_type':
      if (value === undefined) return [describeMissingKey(path)];
      if (typeof value === 'string' && typeof path.at(-1) === 'number' && isList(issue.expected))
        return [describeMissingLists(data, path.slice(0, -1), issue.expected)];
      return [
        {
          path,
          at: 'value',
          message:
            readCustomMessage(issue) ?? `expected ${describeType(issue.expected)}, not ${formatValue(value)}`,
          ...(readCustomMessage(issue) === undefined && buildTypeHint(schema, path, value, [issue.expected])),
        },
      ];
    case 'too_small':
    case 'too_big': {
      const least = issue.code === 'too_small' ? `at least ${issue.minimum}` : `at most ${issue.maximum}`;
      return [
        {
          path,
          at: 'value',
          message: readCustomMessage(issue) ?? `expected ${least}, not ${formatValue(value)}`,
        },
      ];
    }
    default:
      if (value === undefined && readCustomMessage(issue) === undefined) return [describeMissingKey(path)];
      return [{ path, at: 'value', message: issue.message }];
  }
}

/** Returns the issue's message if it comes from the scenario schemas, and not from zod. */
function readCustomMessage(issue: Issue): string | undefined {
  return /^(Invalid|Too|Unrecognized)/.test(issue.message) ? undefined : issue.message;
}

/** In a scenario file, `hints/` replaces this hint by one that it has tried. */
function describeUnknownKey(schema: z.ZodType, path: Path, key: string): ShapeProblem {
  const map = path.slice(0, -1);
  const fault: ProblemDetail = { kind: 'unknown_key', path };
  const { keys } = findKeys(schema, map);
  const grown = keys.find((each) => key.startsWith(`${each}:`));
  const near =
    grown === undefined ? formatSuggestion(findMisspelling(key, keys)) : describeMissingSpace(grown);
  const hint = near ?? `valid keys: ${keys.join(', ')}`;
  return { path, at: 'key', message: `unknown key "${key.slice(0, 60)}"`, hint, fault };
}

function describeInvalidChoice(path: Path, value: unknown, allowed: readonly string[]): ShapeProblem {
  const near = typeof value === 'string' ? didYouMean(value, allowed) : undefined;
  const isOne = allowed.length > 20 ? 'a valid value' : `one of ${allowed.join(', ')}`;
  const message =
    allowed.length === 1
      ? `expected ${allowed[0]}, not ${formatValue(value)}`
      : `${formatValue(value)} is not ${isOne}`;
  return { path, at: 'value', message, ...(near && { hint: near }) };
}

function describeMissingKey(path: Path): ShapeProblem {
  const message = `missing required key "${String(path.at(-1) ?? 'name')}"`;
  return { path: path.slice(0, -1), at: 'key', message, fault: { kind: 'missing_key', path } };
}

function isList(expected: string): expected is 'array' | 'tuple' {
  return expected === 'array' || expected === 'tuple';
}

/** One problem for `[a, b]` where `[[a], [b]]` is needed, or for `[[a, b]]` where pairs are needed. */
function describeMissingLists(data: Data, path: Path, each: 'array' | 'tuple'): ShapeProblem {
  const elements = readValue(data, path) as readonly Data[];
  const [inner, lists] =
    each === 'tuple'
      ? ['pairs', [elements.flat()]]
      : ['lists', elements.slice(0, shownElements).map((element) => [element].flat())];
  const written = lists.map((list) => `[${list.slice(0, shownElements).map(toPlainText).join(', ')}]`);
  const more = elements.length > shownElements ? ', ...' : '';
  return {
    path,
    at: 'value',
    message: `expected a list of ${inner}, each in its own brackets`,
    hint: `write [${written.join(', ')}${more}]`,
  };
}

/** Maximum number of elements in an example. */
const shownElements = 6;

function toPlainText(value: unknown): string {
  return typeof value === 'string' ? value.slice(0, 40) : '...';
}

/**
 * Finds the branch of a union that the user meant: the only one whose type fits, or the one with the fewest deeper
 * problems.
 */
function findMeantBranch(branches: readonly (readonly Issue[])[]): readonly Issue[] | undefined {
  const fitting = branches.filter(
    (issues) => !issues.some((issue) => issue.path.length === 0 && refusesType(issue)),
  );
  if (fitting.length === 1) return fitting[0];
  if (branches.length === 1) return branches[0];
  const deeper = fitting.filter((issues) => issues.flatMap(openUnion).some((issue) => issue.path.length > 0));
  return deeper.toSorted((a, b) => a.length - b.length)[0];
}

/** The problems of the branch that was meant, if the issue is that of an inner union. */
function openUnion(issue: Issue): readonly Issue[] {
  const isInner = issue.code === 'invalid_union' && issue.path.length === 0;
  return (isInner && findMeantBranch(issue.errors)?.flatMap(openUnion)) || [issue];
}

/** Whether the value lacks the key by whose word a branch is recognised, such as `kind: StatefulSet`. */
function lacksItsWord(issues: readonly Issue[], value: unknown): boolean {
  return issues.some(({ code, path, ...issue }) => {
    if (code !== 'invalid_value' || path.length !== 1 || typeof value !== 'object' || value === null)
      return false;
    return 'values' in issue && issue.values.length === 1 && !Object.hasOwn(value, path[0]!);
  });
}

/** Whether an issue refuses the type of the value. A union refuses it if all its branches do. */
function refusesType(issue: Issue): boolean {
  if (issue.code === 'invalid_type') return true;
  if (issue.code === 'invalid_value') return true;
  if (issue.code !== 'invalid_union') return false;
  return issue.errors.every((issues) => issues.some((each) => each.path.length === 0 && refusesType(each)));
}

function suggestValue(value: string, keys: readonly string[], words: readonly string[]): string | undefined {
  return keys.includes(value)
    ? `this option takes settings: { ${value}: { ... } }`
    : didYouMean(value, words);
}

/** Adds a hint: the text may be a misspelt word of another branch, as in `reconnect: nevr`. */
function addHint(
  problems: readonly ShapeProblem[],
  value: unknown,
  branches: readonly (readonly Issue[])[],
): readonly ShapeProblem[] {
  const hint = typeof value === 'string' ? didYouMean(value, listAllowedWords(branches)) : undefined;
  return problems.map((each) => (hint === undefined ? each : { hint, ...each }));
}

function listAllowedWords(branches: readonly (readonly Issue[])[]): readonly string[] {
  const flat = branches.flatMap(flatten);
  return [
    ...new Set(flat.flatMap((issue) => (issue.code === 'invalid_value' ? issue.values.map(String) : []))),
  ];
}

/** Hint that shows the same value in one of the `expected` types. */
function buildTypeHint(
  schema: z.ZodType,
  path: Path,
  value: unknown,
  expected: readonly string[],
): { readonly hint: string } | undefined {
  const needed = new Set(expected.map((each) => types[each]?.kind));
  const isMap = typeof value === 'object' && value !== null && !Array.isArray(value);
  if (isMap && path[0] === 'nodes' && path.length === 2) {
    const { name } = value as { readonly name?: unknown };
    return { hint: `to give nodes settings, use a map: { ${toPlainText(name ?? 'rabbit1')}: { ... }, ... }` };
  }
  // `hints/` tries other shapes for the top-level lists of maps.
  if (path.length === 1 && path[0] !== 'nodes' && findKeys(schema, [...path, 0]).keys.length > 0)
    return undefined;
  if (
    isMap &&
    needed.size === 1 &&
    needed.has('list') &&
    findKeys(schema, [...path, 0]).keys.some((key) => key in value)
  )
    return { hint: 'even a single entry must be a list: wrap it in [ ] or start it with a hyphen' };
  if (typeof value === 'string' && (value.includes(',') || path[0] === 'nodes') && needed.has('list'))
    return { hint: `write [${value}]` };
  if (needed.has('flag')) return buildFlagHint(value);
  if (Array.isArray(value) && value.length === 1 && typeof value[0] === 'string' && needed.has('text'))
    return { hint: `write ${toPlainText(value[0])} without brackets` };
  // Where a map would do too, the string has a syntax that a quoted number does not fit.
  if ((typeof value === 'number' || typeof value === 'boolean') && needed.has('text') && !needed.has('map'))
    return { hint: 'add quotes to make it a string' };
  const isNumber = typeof value === 'string' && /^-?\d+(\.\d+)?$/.test(value);
  return isNumber && needed.has('number') ? { hint: 'remove the quotes to make it a number' } : undefined;
}

const flagWords: readonly (readonly [flag: string, words: readonly unknown[]])[] = [
  ['true', ['true', 'yes', 'y', 'on', 1]],
  ['false', ['false', 'no', 'n', 'off', 0]],
];

/** Hint for `y`, `1`, `"true"` and `ture`. */
function buildFlagHint(value: unknown): { readonly hint: string } | undefined {
  const plain = typeof value === 'string' ? value.toLowerCase() : value;
  const flag = flagWords.find(([, words]) => words.includes(plain))?.[0];
  if (flag !== undefined) return { hint: `write ${flag}${value === flag ? ' without quotes' : ''}` };
  const near = typeof plain === 'string' ? didYouMean(plain, ['true', 'false']) : undefined;
  return near === undefined ? undefined : { hint: near };
}

/** Problem for a value that fits no branch of a union, with the allowed words and the needed types. */
function describeUnionProblem(
  schema: z.ZodType,
  path: Path,
  value: unknown,
  branches: readonly (readonly Issue[])[],
): ShapeProblem {
  const flat = branches.flatMap(flatten);
  const words = listAllowedWords(branches);
  const own = flat.map(readCustomMessage).find((message) => message !== undefined);
  const expected = flat.flatMap((issue) => (issue.code === 'invalid_type' ? [issue.expected] : []));
  const { keys } = findKeys(schema, path);
  const hint = typeof value === 'string' ? suggestValue(value, keys, words) : undefined;
  // A map with a single key is one more option beside the words.
  const typeText = (type: string): string =>
    type === 'object' && words.length > 0 && keys.length === 1 ? `{ ${keys[0]}: ... }` : describeType(type);
  const needed = [
    ...(words.length > 2 ? [`one of ${words.join(', ')}`] : words),
    ...new Set(expected.map(typeText)),
  ].join(' or ');
  const message =
    own === undefined
      ? `expected ${needed}, not ${formatValue(value)}`
      : `${own}${words.length > 0 ? ` (also accepted: ${words.join(', ')})` : ''}`;
  return {
    path,
    at: 'value',
    message,
    ...(own === undefined && buildTypeHint(schema, path, value, expected)),
    ...(hint && { hint }),
  };
}

function flatten(issues: readonly Issue[]): readonly Issue[] {
  return issues.flatMap((issue) =>
    issue.code === 'invalid_union' ? issue.errors.flatMap(flatten) : [issue],
  );
}

interface Type {
  readonly kind: 'text' | 'number' | 'flag' | 'list' | 'map';
  readonly words: string;
}

/** The names of the schema's types, as users see them. */
const types: Readonly<Record<string, Type>> = {
  string: { kind: 'text', words: 'a string' },
  number: { kind: 'number', words: 'a number' },
  int: { kind: 'number', words: 'an integer' },
  boolean: { kind: 'flag', words: 'true or false' },
  array: { kind: 'list', words: 'a list' },
  tuple: { kind: 'list', words: 'a list' },
  object: { kind: 'map', words: 'a map' },
  record: { kind: 'map', words: 'a map' },
};

function describeType(expected: string): string {
  return types[expected]?.words ?? expected;
}

function readValue(data: Data, path: Path): unknown {
  let value: unknown = data;
  for (const step of path) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, step)) return undefined;
    value = (value as Record<string | number, unknown>)[step];
  }
  return value;
}
