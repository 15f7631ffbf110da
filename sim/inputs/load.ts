/**
 * Reads scenarios from files and texts. Options can change values before a scenario is read, like `watership run
 * --set`.
 */
import { fileURLToPath } from 'node:url';
import { loadFile, loadText } from '../scenario/load.ts';
import type { Scenario } from '../scenario/model.ts';
import { checkOptionTypes, describeArgument } from './check-arguments.ts';
import { type LoadOptions, loadOptionTypes, toReaderOptions } from './load-options.ts';
import { UsageError } from './usage-error.ts';

/**
 * Reads a scenario file. Throws ScenarioError, which says what is wrong and where, and UsageError for a matrix of
 * several scenarios.
 */
export function loadScenario(file: string | URL, options: LoadOptions = {}): Scenario {
  if (typeof file !== 'string' && !(file instanceof URL))
    throw new UsageError(`loadScenario takes the path of a file, not ${describeArgument(file)}`);
  checkOptionTypes('loadScenario', options, loadOptionTypes);
  return requireOne(load(file instanceof URL ? fileURLToPath(file) : file, options));
}

/** Like `loadScenario`, for YAML or JSON text. Errors and results call it `options.name`. */
export function parseScenario(
  text: string,
  options: LoadOptions & { readonly name?: string } = {},
): Scenario {
  if (typeof text !== 'string')
    throw new UsageError(`parseScenario takes YAML or JSON text, not ${describeArgument(text)}`);
  checkOptionTypes('parseScenario', options, { ...loadOptionTypes, name: 'string' });
  return requireOne(parse(text, options));
}

function requireOne(cells: readonly Scenario[]): Scenario {
  const first = cells[0]!;
  if (cells.length === 1) return first;
  const set = Object.entries(first.matrix).map(([path, value]) => [`matrix.${path}`, [value]]);
  throw new UsageError(
    `the matrix in ${first.source.file} has ${cells.length} scenarios: ` +
      `pick one with { set: ${JSON.stringify(Object.fromEntries(set))} }`,
  );
}

/**
 * Reads a scenario file. Returns one scenario for each cell of its matrix, in order, or the only scenario. Throws
 * ScenarioError, which says what is wrong and where, also if the file cannot be read.
 */
export function load(file: string, options: LoadOptions = {}): readonly Scenario[] {
  return loadFile(file, toReaderOptions(options));
}

/**
 * Reads a scenario from a YAML or JSON text. Errors and results use `name` as the name of its file. Returns and throws
 * the same as `load`.
 */
export function parse(
  text: string,
  options: LoadOptions & { readonly name?: string } = {},
): readonly Scenario[] {
  return loadText(options.name ?? 'scenario.yaml', text, toReaderOptions(options));
}
