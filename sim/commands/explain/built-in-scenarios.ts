/** The scenarios of the package, with their names and descriptions. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { findPackageRoot } from '../../engine/package.ts';
import { readDocument } from '../../scenario/text/document.ts';
import { ScenarioError } from '../../scenario/problem.ts';
import { normalizeTerms } from './search-words.ts';

export interface BuiltInScenario {
  /** Relative to the current folder, as `run` takes it. */
  readonly file: string;
  /** Relative to `scenarios/`. */
  readonly pathInPackage: string;
  readonly name: string;
  /** On one line. */
  readonly description: string;
  /** The keys and values that it compares, as JSON. Empty if it has no matrix. */
  readonly matrix: string;
  readonly text: string;
}

/** Relative to `scenarios/`, with forward slashes. */
export function listBuiltInPaths(): readonly string[] {
  return readdirSync(locateBuiltInScenario(''), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.ya?ml$/.test(file))
    .map((file) => file.replaceAll(path.sep, '/'))
    .toSorted();
}

/** Returns the path relative to the current folder. */
export function locateBuiltInScenario(pathInPackage: string): string {
  const file = path.join(findPackageRoot(), 'scenarios', pathInPackage);
  return path.relative(process.cwd(), file).replaceAll(path.sep, '/') || '.';
}

/** `mayMatch` gets the normalised path and text of each file, and spares the parser those that it rejects. */
export function readBuiltInScenarios(mayMatch: (text: string) => boolean): readonly BuiltInScenario[] {
  return listBuiltInPaths().flatMap((pathInPackage) => {
    const file = locateBuiltInScenario(pathInPackage);
    const text = readFileSync(file, 'utf8');
    if (!mayMatch(normalizeTerms(`${pathInPackage} ${text}`))) return [];
    return [{ file, pathInPackage, text, ...readHeading(file, text) }];
  });
}

/** The first sentence of the description, or else the name. */
export function summarizeScenario({ name, description }: BuiltInScenario): string {
  return (/^.{30,}?[.?](?= |$)/.exec(description)?.[0] ?? description) || name;
}

function readHeading(file: string, text: string): Pick<BuiltInScenario, 'name' | 'description' | 'matrix'> {
  const toLine = (value: unknown): string =>
    typeof value === 'string' ? value.trim().replaceAll(/\s+/g, ' ') : '';
  try {
    const { yaml } = readDocument(file, text);
    const matrix = yaml.has('matrix') ? JSON.stringify(yaml.get('matrix')) : '';
    return { name: toLine(yaml.get('name')), description: toLine(yaml.get('description')), matrix };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return { name: '', description: `(${error.problems[0]?.message ?? 'not a scenario'})`, matrix: '' };
  }
}
