/** Reads a scenario that is written as an object. Its errors name keys, because it has no lines. */
import { isMap, isNode, isSeq, stringify } from 'yaml';
import { readKeyText, type Path, readDocument } from '../scenario/text/document.ts';
import { loadText } from '../scenario/load.ts';
import type { Scenario } from '../scenario/model.ts';
import { type Problem, ScenarioError } from '../scenario/problem.ts';
import type { ScenarioDefinition } from '../scenario/scenario-definition.ts';
import { checkOptionTypes, describeArgument, isObject } from './check-arguments.ts';
import { type LoadOptions, loadOptionTypes, toReaderOptions } from './load-options.ts';
import { UsageError } from './usage-error.ts';

const FILE = 'defineScenario';

/**
 * Validates a scenario with the keys of a scenario file. Paths in it are relative to the current folder. Throws
 * ScenarioError, which names each wrong key.
 */
export function defineScenario(
  definition: Omit<ScenarioDefinition, 'matrix'>,
  options: LoadOptions = {},
): Scenario {
  if (!isObject(definition))
    throw new UsageError(
      `defineScenario takes an object with "name" and "nodes", not ${describeArgument(definition)}`,
    );
  checkOptionTypes('defineScenario', options, loadOptionTypes);
  checkPlainData(definition, []);
  // Quotes keep YAML from reading a string such as "no" or "0755" as something else.
  const text = stringify(definition, {
    aliasDuplicateObjects: false,
    lineWidth: 0,
    defaultStringType: 'QUOTE_DOUBLE',
    defaultKeyType: 'PLAIN',
  });
  const [scenario, other] = loadDefinition(text, options);
  if (other !== undefined)
    throw new UsageError(
      'defineScenario returns one scenario, so it takes no matrix: use test.each, or a scenario file',
    );
  return scenario!;
}

function loadDefinition(text: string, options: LoadOptions): readonly Scenario[] {
  try {
    return loadText(FILE, text, toReaderOptions(options));
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const lines = error.problems.map((problem) => {
      const { file, line, column, message, hint } = problem;
      const place = file === FILE ? formatPath(findPath(text, problem)) : `${file}:${line}:${column}`;
      return `${place}: ${message}${hint === undefined ? '' : `: ${hint}`}`;
    });
    throw new ScenarioError(error.problems, lines.join('\n'));
  }
}

/** Deeper than any scenario. An object that contains itself gets this far. */
const DEPTH_MAX = 40;

function checkPlainData(value: unknown, path: Path): void {
  if (path.length > DEPTH_MAX) throw new UsageError(`${formatPath(path.slice(0, 3))}: it contains itself`);
  if (value === null || ['string', 'number', 'boolean', 'undefined'].includes(typeof value)) return;
  if (Array.isArray(value)) return value.forEach((each, index) => checkPlainData(each, [...path, index]));
  // Unlike the prototype, the tag is the same for objects from a test runner's sandbox.
  const kind = Object.prototype.toString.call(value).slice('[object '.length, -1);
  if (kind !== 'Object') throw new UsageError(`${formatPath(path)}: expected plain data, not a ${kind}`);
  for (const [key, each] of Object.entries(value as object)) checkPlainData(each, [...path, key]);
}

/** The path of the innermost entry at the position of a problem. */
function findPath(text: string, { line, column, fault }: Problem): Path {
  if (fault !== undefined && 'path' in fault) return fault.path;
  const { yaml, lines } = readDocument(FILE, text);
  const offset = (lines.lineStarts[line - 1] ?? 0) + column - 1;
  const contains = (node: unknown): boolean =>
    isNode(node) && node.range![0] <= offset && offset < node.range![1];
  const descend = (node: unknown): Path => {
    if (isSeq(node)) {
      const index = node.items.findIndex(contains);
      return index === -1 ? [] : [index, ...descend(node.items[index])];
    }
    // A map starts where its first key does. Problems there are about the map, unless they name a path.
    if (!isMap(node) || node.range![0] === offset) return [];
    const pair = node.items.find(({ key, value }) => contains(key) || contains(value));
    return pair === undefined ? [] : [readKeyText(pair) ?? '', ...descend(pair.value)];
  };
  return descend(yaml.contents);
}

/** As in JavaScript: `workloads[0].publish.rate`, `config["disk_free_limit.absolute"]`. */
function formatPath(path: Path): string {
  const steps = path.map((step) =>
    typeof step === 'string' && /^[a-z_]\w*$/i.test(step) ? `.${step}` : `[${JSON.stringify(step)}]`,
  );
  return steps.join('').replace(/^\./, '') || FILE;
}
