/** Reads the files of a command line. */
import { readDocuments } from './manifests/documents.ts';
import { listIncludedFiles } from './included-files.ts';
import { type TextLoadOptions, loadFile } from '../scenario/load.ts';
import type { Scenario } from '../scenario/model.ts';
import { locateBesideScenario } from '../scenario/files/named-file.ts';
import type { Override } from '../scenario/settings/overrides.ts';
import { ScenarioError } from '../scenario/problem.ts';
import { redactExcerpt } from '../scenario/redaction/values.ts';
import { formatCommandLine } from '../engine/replay.ts';
import { isClusterFile, isCompose } from './cluster-file.ts';
import { tryReadText, readText } from './text-file.ts';
import { UsageError } from './usage-error.ts';
import { toReaderOptions, type SetOptions } from './load-options.ts';

/** File from the command line with its scenarios, one for each cell of its matrix, or with the error that it causes. */
export type LoadedFile =
  | { readonly file: string; readonly scenarios: readonly Scenario[] }
  | { readonly file: string; readonly error: ScenarioError };

/** Loads every file once, in the given order. A wrong file does not keep the others from loading. */
export function loadFiles(files: readonly string[], options: TextLoadOptions): readonly LoadedFile[] {
  return [...new Set(files)].map((file) => {
    try {
      return { file, scenarios: loadFile(file, options) };
    } catch (error) {
      if (error instanceof ScenarioError)
        return { file, error: redactValues(summariseError(error, file), file) };
      throw error;
    }
  });
}

/** With this many unknown keys, a file without a name and nodes is not a misspelt scenario but another kind of file. */
const unknownKeysMax = 3;

/** Matches a setting on the first non-comment line, as in `rabbitmq.conf`. */
const beginsWithSetting = /^(?:[ \t]*(?:#[^\n]*)?\r?\n)*[ \t]*[a-z][\w.-]*[ \t]*=/;

/** The kind of a file from which `init` can make a scenario; null for other files. */
function describeClusterFile(file: string): string | null {
  if (isClusterFile(file)) return 'a Kubernetes file';
  const text = readText(file);
  if (isCompose(text)) return 'a Compose file';
  return beginsWithSetting.test(text) ? 'a rabbitmq.conf file' : null;
}

/** A file without the keys of a scenario may be any file of the cluster, with its secrets. */
function redactValues(error: ScenarioError, file: string): ScenarioError {
  const text = tryReadText(file);
  const hasOwnKeys = /^(?:\{\s*)?["']?(?:name|nodes)["']?\s*:/m.test(text) || /"nodes"\s*:/.test(text);
  // Compose files have a `name`, too.
  if (hasOwnKeys && !isCompose(text)) return error;
  // The scenario reader quotes values in its advice on syntax.
  const isSyntax = error.problems.some((each) => each.kind === 'syntax' && each.file === file);
  const { problems } = (isSyntax ? findForeignError(file, text) : null) ?? error;
  return new ScenarioError(problems.map((each) => (each.file === file ? redactExcerpt(each) : each)));
}

function findForeignError(file: string, text: string): ScenarioError | null {
  try {
    readDocuments(file, text);
    return null;
  } catch (error) {
    if (error instanceof ScenarioError) return error;
    throw error;
  }
}

/** Reports once that a file is not a scenario, instead of complaining about each key. */
function summariseError(error: ScenarioError, file: string): ScenarioError {
  const [first] = error.problems;
  const lacks = (key: string): boolean =>
    error.problems.some(({ fault }) => fault?.kind === 'missing_key' && fault.path.join('.') === key);
  const unknownKeys = error.problems.filter(({ fault }) => fault?.kind === 'unknown_key').length;
  const isOther = first?.fault?.kind === 'no_map' || (lacks('name') && lacks('nodes') && unknownKeys > 0);
  if (first === undefined || !isOther) return error;
  const what = describeClusterFile(file);
  if (what !== null) {
    const message = `this is ${what}, not a scenario`;
    const hint = `create a scenario from it with ${formatCommandLine(['init', '--conf', file])}`;
    return new ScenarioError([{ ...first, message, hint }]);
  }
  if (unknownKeys <= unknownKeysMax) return error;
  const message = 'this is not a scenario, and it has no RabbitMQ resources for Kubernetes';
  const hint = "pass the cluster's manifest or its Helm values";
  return new ScenarioError([{ ...first, message, hint }]);
}

/** Reads the single scenario of a file. Throws UsageError with `hint` if the file has several, and ScenarioError. */
export function loadOnlyScenario(file: string, options: TextLoadOptions, hint: string): Scenario {
  const [loaded] = loadFiles([file], options);
  if (loaded === undefined) throw new UsageError('FILE is missing');
  if ('error' in loaded) throw loaded.error;
  const [scenario] = loaded.scenarios;
  if (scenario === undefined || loaded.scenarios.length > 1)
    throw new UsageError(`the matrix in ${file} expands to ${loaded.scenarios.length} scenarios`, hint);
  return scenario;
}

/** Returns the scenarios and the definitions that they import. Outputs must not overwrite these files. */
export function listInputFiles(files: readonly string[], overrides: readonly Override[]): readonly string[] {
  const imported = overrides.filter(([key]) => key === 'definitions').map(([, name]) => name);
  return files.flatMap((file) => [
    file,
    ...listIncludedFiles(file),
    ...imported.map((name) => locateBesideScenario(file, name)),
  ]);
}

const CHOOSE_ONE_CELL = 'choose one: --set "matrix.KEY=[VALUE]"';

/**
 * The one scenario that a request names by its file, or has already loaded. `hint` is shown if the file has a matrix.
 * Throws UsageError and ScenarioError.
 */
export function readScenario(
  source: string | Scenario,
  options: SetOptions,
  hint = CHOOSE_ONE_CELL,
): Scenario {
  const load = toReaderOptions(options);
  if (typeof source === 'string') return loadOnlyScenario(source, load, hint);
  if (Array.isArray(source)) throw new TypeError('expected one scenario, not a list: use loadScenario(FILE)');
  if (load.overrides.length > 0)
    throw new UsageError(
      'set cannot be applied to a scenario that is already loaded',
      'pass it to loadScenario or parseScenario instead',
    );
  return source;
}
