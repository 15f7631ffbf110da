/** Loads a scenario from text alone, because a page and a recording have no files. */
import { inspect, type Inspection, loadScenarios } from '../../../scenario/reading/load-text.ts';
import type { Override } from '../../../scenario/settings/overrides.ts';
import { type ReadDefinitions, redactDefinitions } from '../../../scenario/imports/definitions-text.ts';
import { ScenarioError } from '../../../scenario/problem.ts';
import type { FieldValue, Scenario } from '../../../scenario/model.ts';
import { maskSetting } from '../../../scenario/redaction/passwords.ts';

/** A scenario as text, with everything that is needed to read and run it without files. */
export interface PlayExperiment {
  readonly file: string;
  readonly text: string;
  /** The text before any change in the page. Absent if the text was not changed. */
  readonly written?: string;
  /** True if `expect` was valid when a control last changed the text, and has not been edited since. */
  readonly wasExpectValid?: boolean;
  /** The text in `file`. Only given if `--set` had changed the scenario before the page was written. */
  readonly stored?: string;
  /** The seed. Null: the scenario's own seed. */
  readonly seed: number | null;
  /** The chosen cell of the matrix. If the matrix has no such cell, the first one counts. */
  readonly matrix?: { readonly [path: string]: FieldValue };
  /** The texts of the files that the scenario names, by the names in the scenario. */
  readonly files?: { readonly [name: string]: string };
  readonly allowUnmodelled?: boolean;
}

/** What is needed to read a scenario without files. */
export type PlaySource = Pick<PlayExperiment, 'file' | 'text' | 'files' | 'allowUnmodelled'>;

const EXPECT = /^expect:.*(?:\n(?:[ \t#-].*)?)*/m;

/**
 * True if the experiment was changed and its expectations were not: they were then written for the older experiment.
 */
export function isChanged({ text, written = text }: PlayExperiment): boolean {
  return text !== written && hasSameExpectations(text, written);
}

export function hasSameExpectations(text: string, other: string): boolean {
  return EXPECT.exec(text)?.[0].trim() === EXPECT.exec(other)?.[0].trim();
}

/** The scenarios of an experiment, one for each cell of its matrix, with `changes` made first. Throws ScenarioError. */
export function loadAllCells(
  { file, text, files, allowUnmodelled = false }: PlaySource,
  changes: readonly Override[] = [],
  realClients = false,
): readonly Scenario[] {
  const readDefinitions = createReader(files);
  return loadScenarios(file, text, { overrides: changes, allowUnmodelled, realClients, readDefinitions });
}

/** Loads like `loadAllCells`, but returns the problems, and spends no time on hints. Throws for errors of syntax. */
export function inspectAllCells({ file, text, files, allowUnmodelled = false }: PlaySource): Inspection {
  return inspect(file, text, { allowUnmodelled, readDefinitions: createReader(files) });
}

function createReader(files: PlaySource['files'] = {}): ReadDefinitions {
  return (_, written, place) => {
    const content = Object.hasOwn(files, written) ? files[written] : undefined;
    if (content !== undefined) return redactDefinitions(written, content);
    const message = `this page does not include ${written}`;
    throw new ScenarioError([
      {
        kind: 'invalid',
        ...place,
        message,
        hint: 'watership play FILE embeds imported files in the page',
      },
    ]);
  };
}

/** The scenario of the chosen cell. `realClients`: real clients will connect to it. Throws ScenarioError. */
export function loadChosenCell(
  experiment: PlayExperiment,
  changes: readonly Override[] = [],
  realClients = false,
): Scenario {
  return findChosenCell(loadAllCells(experiment, changes, realClients), experiment);
}

export function findChosenCell(scenarios: readonly Scenario[], { matrix = {} }: PlayExperiment): Scenario {
  const wanted = toCellKey(matrix);
  const find = (show: (cell: Scenario['matrix']) => Scenario['matrix']) =>
    scenarios.find((each) => toCellKey(show(each.matrix)) === wanted);
  // The links and recordings of earlier releases have stars in place of the passwords in their cell.
  return find((cell) => cell) ?? find((cell) => maskSetting('matrix', cell)) ?? scenarios[0]!;
}

/** A report has the maps and lists of its cell as JSON texts, which get the same key. */
function toCellKey(cell: Scenario['matrix']): string {
  return JSON.stringify(
    Object.entries(cell).map(([path, value]) => [
      path,
      typeof value === 'object' && value !== null ? JSON.stringify(value) : value,
    ]),
  );
}
