/** Turns a text into scenarios. All problems are collected in one ScenarioError. Imported texts are passed in. */
import { Checker, type FileContext } from '../checks/checker.ts';
import { collectNames } from '../build/names.ts';
import { buildScenario } from '../build/scenario.ts';
import {
  loadDefinitions,
  dropStrayBindings,
  isPartOfDefinitions,
  mergeDefinitions,
} from '../imports/definitions.ts';
import type { DefinitionsFile, ReadDefinitions } from '../imports/definitions-text.ts';
import {
  hasCommentForValue,
  locatePath,
  locateOffset,
  toData,
  type Data,
  type SourceDocument,
} from '../text/document.ts';
import type { ReadHandler } from '../files/handler-modules.ts';
import { expandMatrix, type ExpandedCell } from './matrix.ts';
import { LeftOut } from '../imports/left-out.ts';
import { migrateScenario } from '../migrate.ts';
import type { Scenario, ScenarioSource } from '../model.ts';
import { applyOverride, type Override } from '../settings/overrides.ts';
import { sortProblems, problemLimit, ScenarioError, type Problem } from '../problem.ts';
import { scenario as schema } from '../schema/scenario.ts';
import { replacePluginExchanges } from './plugin-exchanges.ts';
import { prune, type PrunedData } from './prune.ts';
import { findKeys } from '../checks/schema-keys.ts';
import { toShapeProblems } from '../checks/shape.ts';
import { readStepImports } from '../imports/step-imports.ts';
import { findLookAlike } from '../text/syntax.ts';
import { readScenarioDocument } from '../spelling/normalise.ts';
import { addHints } from '../hints/add-hints.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { addWarnings, maskWarning } from '../warnings/add-warnings.ts';
import { concealCellCookies, restoreCookies } from '../redaction/cookies.ts';

/** The options of the scenario loader. `toReaderOptions` makes them from those of a request. */
export interface TextLoadOptions {
  /** Overrides from `--set path=value`, applied in order. */
  readonly overrides?: readonly Override[];
  /** True to accept settings of RabbitMQ that the simulator does not model. */
  readonly allowUnmodelled?: boolean;
  /** True if real clients take part. `expect` and `after` may then name any client by its connection. */
  readonly realClients?: boolean;
}

export interface FileReader {
  readonly readDefinitions: ReadDefinitions;
  /** Absent if the text may not have code run. */
  readonly readHandler?: ReadHandler | undefined;
}

/** Loads one scenario for each cell of the matrix. Messages call the text `file`. Throws ScenarioError. */
export function loadScenarios(
  file: string,
  text: string,
  options: TextLoadOptions & FileReader,
): readonly Scenario[] {
  const { scenarios, problems } = inspect(file, text, { ...options, triesHints: true });
  if (problems.length > 0) throw new ScenarioError(problems.slice(0, problemLimit));
  return scenarios;
}

interface InspectOptions extends TextLoadOptions, FileReader {
  /** True to search for corrections, which only pays off if a person reads the problems. */
  readonly triesHints?: boolean;
}

export interface Inspection {
  readonly scenarios: readonly Scenario[];
  readonly written: () => readonly Data[];
  readonly problems: readonly Problem[];
}

/** Loads like `loadScenarios`, with all problems. `written` gives each scenario as a single file would have it. */
export function inspect(file: string, text: string, options: InspectOptions): Inspection {
  const leftOut = new LeftOut();
  const imports: Imports = { later: new Map() };
  for (let round = 1; ; round++) {
    const { document, scenarios, written, problems } = inspectOnce(file, text, options, leftOut, imports);
    const imported = document.imported?.file;
    const isLoose = (each: Problem): boolean => each.kind === 'unmodelled' && each.file === imported;
    const loose = problems.filter(isLoose);
    const stuck = round < leavingRounds ? leftOut.add(document, loose) : loose;
    if (stuck.length < loose.length) continue;
    const others = problems.filter((each) => !isLoose(each));
    return {
      written,
      scenarios: scenarios.map((each) => addLeftOut(each, leftOut)),
      problems: sortProblems([...others, ...stuck], imported),
    };
  }
}

const writtenData = new WeakMap<ScenarioSource, Data>();

/** What `written` gave for this scenario. Undefined for a cell of a matrix, and if another process has loaded it. */
export function recallWritten({ source, matrix }: Scenario): Data | undefined {
  return Object.keys(matrix).length === 0 ? writtenData.get(source) : undefined;
}

function addLeftOut(scenario: Scenario, { parts, warnings }: LeftOut): Scenario {
  if (parts.length === 0) return scenario;
  const all = [...(scenario.warnings ?? []), ...warnings.map(maskWarning)];
  return { ...scenario, leftOut: parts, ...(all.length > 0 && { warnings: all }) };
}

/** Maximum number of rounds. Leaving out one part of an export can make other parts invalid. */
const leavingRounds = 20;

interface ReadScenarios extends Inspection {
  readonly document: SourceDocument;
}

interface Imports {
  definitions?: DefinitionsFile | null;
  /** Files that steps import, by their names in the steps. */
  readonly later: Map<string, DefinitionsFile>;
}

function inspectOnce(
  file: string,
  text: string,
  options: InspectOptions,
  leftOut: LeftOut,
  imports: Imports,
): ReadScenarios {
  const problems: Problem[] = [];
  const overrides = (options.overrides ?? []).map(([path, value]): Override => [
    path,
    restoreCookies(value, { ...options, text }),
  ]);
  const read = (): SourceDocument => {
    const document = readScenarioDocument(file, text);
    for (const override of overrides) if (isImport(override)) applyOverride(document, override);
    const definitions =
      imports.definitions === undefined
        ? loadDefinitions(document, options.readDefinitions)
        : imports.definitions;
    imports.definitions = definitions;
    const whole =
      definitions === null ? document : mergeDefinitions(document, definitions, problems, leftOut);
    if (definitions !== null) {
      leftOut.apply(whole);
      dropStrayBindings(whole);
    }
    for (const override of overrides) if (!isImport(override)) applyOverride(whole, override);
    return whole;
  };
  const document = read();
  // Converting comes first, because it refuses dangerous documents before other code walks through them.
  toData(document);
  const scenarios: Scenario[] = [];
  const documents: SourceDocument[] = [];
  // The cells of a matrix mostly share their mistakes.
  const hinted = new Map<string, readonly Problem[]>();
  for (const cell of expandMatrix(document, read)) {
    const { scenario, found, checked } = loadCell(cell, text, options, imports.later, leftOut);
    const validate = (revised: SourceDocument): FileContext | undefined => {
      try {
        return loadCell({ ...cell, document: revised }, text, options, imports.later, new LeftOut()).checked;
      } catch (error) {
        if (error instanceof ScenarioError) return undefined;
        throw error;
      }
    };
    const needsHints = options.triesHints && checked && found.some(({ kind }) => kind === 'invalid');
    const places = found.map(({ line, column, message }) => [line, column, message]).join();
    problems.push(...(needsHints ? getOrInsert(hinted, places, () => addHints(checked, validate)) : found));
    problems.push(...(cell.document.spelling?.problems ?? []));
    if (scenario) scenarios.push(scenario);
    if (scenario) documents.push(cell.document);
  }
  return {
    document,
    scenarios: shareFiles(scenarios),
    written: () => documents.map((each) => toData(each)),
    problems,
  };
}

/** Gives each cell the imported files of all cells, because each cell keeps the whole text. */
function shareFiles(scenarios: readonly Scenario[]): readonly Scenario[] {
  if (scenarios.every(({ source }) => source.files === undefined)) return scenarios;
  const files = Object.assign({}, ...scenarios.map(({ source }) => source.files)) as Record<string, string>;
  return scenarios.map((each) => ({ ...each, source: { ...each.source, files } }));
}

/** Whether an override changes the imported file. Such overrides come first. */
function isImport([path]: Override): boolean {
  return path === 'definitions';
}

/** Options for zod. By default zod compiles a schema first, which only pays off for thousands of documents. */
const parsing = { jitless: true };

function loadCell(
  { document, values, expectsByCell }: ExpandedCell,
  text: string,
  options: TextLoadOptions & FileReader,
  files: Map<string, DefinitionsFile>,
  leftOut: LeftOut,
): { readonly scenario?: Scenario; readonly found: readonly Problem[]; readonly checked?: FileContext } {
  const written = toData(document);
  const { data, replaced } = replacePluginExchanges(written);
  if (typeof data !== 'object' || data === null || Array.isArray(data)) {
    const odd = findLookAlike(text);
    if (odd !== undefined)
      return { found: [{ kind: 'syntax', ...locateOffset(document, odd.offset), message: odd.message }] };
    const nothing = data === null ? 'the file is empty: ' : '';
    const message = `${nothing}expected a YAML map with at least "name" and "nodes"`;
    const fault = { kind: 'no_map' } as const;
    return { found: [{ kind: 'invalid', ...locatePath(document, [], 'value'), message, fault }] };
  }
  if (isExport(text, data)) {
    const message = 'this is a definitions export, not a scenario';
    const hint = 'create a scenario from it with watership init --definitions FILE';
    return { found: [{ kind: 'invalid', ...locatePath(document, [], 'value'), message, hint }] };
  }
  if (isOtherJson(text, data)) {
    const message = 'this is not a scenario: it has no "nodes", and most of its keys are unknown';
    const hint = 'create a scenario with watership init';
    return { found: [{ kind: 'invalid', ...locatePath(document, [], 'value'), message, hint }] };
  }
  let pruned: PrunedData = { data, kept: new Map() };
  let parsed = schema.safeParse(data, parsing);
  const misfits = parsed.success ? [] : toShapeProblems(schema, data, parsed.error.issues);
  for (let round = 0; !parsed.success && round < pruneRounds && misfits.length < pruneLimit; round++) {
    pruned = prune(pruned, toShapeProblems(schema, pruned.data, parsed.error.issues));
    parsed = schema.safeParse(pruned.data, parsing);
  }
  const migrated = parsed.success ? migrateScenario(parsed.data, text) : undefined;
  const imports = readStepImports(document, data, options.readDefinitions, files, leftOut);
  const checker = Checker.of({
    document,
    data: pruned.data,
    imports,
    names: collectNames(data, imports, migrated?.podsMin),
    kept: pruned.kept,
    allowUnmodelled: options.allowUnmodelled === true,
    realClients: options.realClients === true,
    readHandler: options.readHandler,
  });
  for (const { path, type } of replaced)
    new Checker({ ...checker.file, kept: new Map() }, path).usesPlugin({ kind: 'exchange type', name: type });
  for (const misfit of misfits) {
    const isComment = misfit.hint === undefined && hasCommentForValue(document, misfit.path);
    checker.remove(isComment ? { ...misfit, hint: 'quote strings that start with #' } : misfit);
  }
  if (migrated === undefined) return { found: checker.file.problems, checked: checker.file };
  const { overrides = [], allowUnmodelled = false } = options;
  const source = {
    file: document.file,
    text,
    ...(overrides.length > 0 && { overrides }),
    ...(allowUnmodelled && { allowUnmodelled }),
    ...((document.imported !== undefined || imports.size > 0) && {
      files: {
        ...(document.imported && { [migrated.definitions ?? '']: document.imported.text }),
        ...Object.fromEntries([...imports].map(([name, { shown }]) => [name, shown])),
      },
    }),
  };
  if (Object.keys(values).length === 0) writtenData.set(source, written);
  const built = buildScenario(checker, migrated, source, values);
  const expect = expectsByCell && built.expect ? { ...built.expect, isOfCell: true as const } : built.expect;
  const scenario = addWarnings(checker, {
    ...built,
    expect,
    matrix: concealCellCookies(built.matrix, source),
  });
  return { scenario, found: checker.file.problems, checked: checker.file };
}

/** Whether the text is an export of `rabbitmqctl export_definitions` instead of a scenario. */
function isExport(text: string, data: Exclude<Data, string | number | boolean | null>): boolean {
  const keys = Object.keys(data);
  return keys.length > 0 && /^\s*\{/.test(text) && keys.every(isPartOfDefinitions);
}

/** Whether the text is JSON that has little more than its `name` in common with a scenario, such as package.json. */
function isOtherJson(text: string, data: Exclude<Data, string | number | boolean | null>): boolean {
  const keys = Object.keys(data);
  if (!/^\s*\{/.test(text) || !keys.includes('name') || keys.includes('nodes')) return false;
  const known = findKeys(schema, []).keys;
  return keys.filter((key) => !known.includes(key)).length > keys.length / 2;
}

/** Maximum number of rounds. Removing invalid data can cause new problems in the rest. */
const pruneRounds = 5;

/** Number of problems after which the remaining checks are skipped. */
const pruneLimit = 50;
