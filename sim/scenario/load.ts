/** Loads scenarios from files, and from texts that may import files from the folder of their name. */
import { realpathSync } from 'node:fs';
import path from 'node:path';
import { compileHandler } from './files/compile-handler.ts';
import type { HandlerModules, ReadHandler } from './files/handler-modules.ts';
import {
  type FileReader,
  inspect,
  type Inspection,
  type TextLoadOptions,
  loadScenarios,
} from './reading/load-text.ts';
import type { Scenario } from './model.ts';
import { findScenarioFolder, locateBesideScenario, readNamedFile } from './files/named-file.ts';
import { suggestPath } from './files/near-path.ts';
import { describeFileError, readOrdinaryFile, UnreadableError } from './files/ordinary-file.ts';
import { ScenarioError, type Place } from './problem.ts';
import { redactDefinitions, type DefinitionsFile } from './imports/definitions-text.ts';

export type { TextLoadOptions };

export interface TextOptions extends TextLoadOptions {
  /** The handler modules of a scenario that is loaded again, with changes. A text can use no others. */
  readonly handlers?: HandlerModules;
}

function createReader({ handlers = {} }: TextOptions): FileReader {
  const readHandler: ReadHandler = (written, place) =>
    Object.hasOwn(handlers, written) ? handlers[written]! : refuseAt(place, 'this handler was not loaded');
  return {
    readDefinitions: readDefinitionsFile,
    readHandler: Object.keys(handlers).length > 0 ? readHandler : undefined,
  };
}

/** Largest size of a scenario file. The number of characters is checked later. */
const fileBytesLimit = 16_000_000;
const handlerBytesLimit = 1_000_000;

/**
 * Loads a file that the user has named, with its handlers: one scenario for each cell of its matrix, or a single one.
 * Throws ScenarioError.
 */
export function loadFile(file: string, options: TextLoadOptions = {}): readonly Scenario[] {
  const readHandler: ReadHandler = (written, place) => {
    if (!/\.[cm]?[jt]s$/.test(written)) refuseAt(place, 'expected a .ts or .js file');
    const module = readFileBeside(file, written, place, 'handler', handlerBytesLimit);
    // Git may have converted the line ends, which must not change the scenario.
    return compileHandler(module.file, module.text.replaceAll('\r\n', '\n'));
  };
  return loadScenarios(file, readText(file), {
    ...options,
    readDefinitions: readDefinitionsFile,
    readHandler,
  });
}

function readText(file: string): string {
  try {
    return readNamedFile(file, fileBytesLimit);
  } catch (error) {
    if (!(error instanceof UnreadableError)) throw error;
    const message = `cannot read the file: ${error.message}`;
    const hint = error.isFolder
      ? 'name a file inside it, or use watership test to run a whole directory'
      : suggestPath(file, (name) => /\.(?:ya?ml|json)$/.test(name));
    const place = { file, line: 1, column: 1, excerpt: '' };
    throw new ScenarioError([{ kind: 'syntax', ...place, message, hint }]);
  }
}

/** Like `loadFile`, for a text. Messages call it `file`, and it imports definitions from the folder of that name. */
export function loadText(file: string, text: string, options: TextOptions = {}): readonly Scenario[] {
  return loadScenarios(file, text, { ...options, ...createReader(options) });
}

/** Loads a text like `loadText`, and returns all problems. Throws a ScenarioError if the text cannot be parsed. */
export function inspectText(file: string, text: string, options: TextOptions = {}): Inspection {
  return inspect(file, text, { ...options, ...createReader(options) });
}

/** Largest size of the file: about 50,000 queues with one binding each, indented. */
const bytesLimit = 32_000_000;

/** Reads the file that a scenario names at `place`. Throws a ScenarioError for that place. */
export function readDefinitionsFile(scenario: string, written: string, place: Place): DefinitionsFile {
  const { file, text } = readFileBeside(scenario, written, place, 'definitions file', bytesLimit);
  return redactDefinitions(file, text);
}

function refuseAt(place: Place, message: string, hint?: string): never {
  throw new ScenarioError([{ kind: 'invalid', ...place, message, hint }]);
}

function readFileBeside(
  scenario: string,
  written: string,
  place: Place,
  what: string,
  bytesMax: number,
): { readonly file: string; readonly text: string } {
  const refuse = (message: string, hint?: string): never => refuseAt(place, message, hint);
  if (written === '' || written.includes('\0')) refuse('expected a file name');
  const beside = `the ${what} must be in the scenario's directory or a subdirectory`;
  if (path.win32.isAbsolute(written)) refuse('absolute paths are not allowed', beside);
  const file = locateBesideScenario(scenario, written);
  try {
    const folder = realpathSync(findScenarioFolder(scenario));
    const target = realpathSync(file);
    const way = path.relative(folder, target);
    if (way === '..' || way.startsWith(`..${path.sep}`) || path.isAbsolute(way))
      refuse("this path is outside the scenario's directory", beside);
    return { file, text: readOrdinaryFile(target, bytesMax) };
  } catch (error) {
    if (error instanceof ScenarioError) throw error;
    if (error instanceof UnreadableError) return refuse(error.message);
    return refuse(describeFileError(error));
  }
}
