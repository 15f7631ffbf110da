/** Scenarios of the gallery, each with the hazard that it shows. */
import { existsSync, readdirSync } from 'node:fs';
import { hazards } from '../../catalog/rules/registry.ts';
import { loadFile } from '../../scenario/load.ts';
import type { HazardExpectation, Scenario } from '../../scenario/model.ts';
import { findPackageRoot } from '../../engine/package.ts';
import path from 'node:path';

/** Scenario about a hazard: one cell of a file's matrix. */
export type HazardScenario = Scenario & {
  readonly expect: { readonly hazard: HazardExpectation };
};

export interface HazardDemoFile {
  readonly file: string;
  readonly hazard: string;
  readonly cells: readonly HazardScenario[];
}

const FOLDERS = ['scenarios/hazards', 'scenarios/kubernetes'];

/** Paths of the built-in hazard scenarios, relative to the current folder. */
export function listHazardScenarioPaths(): readonly string[] {
  return FOLDERS.flatMap((name) => {
    const folder = path.join(findPackageRoot(), name);
    if (!existsSync(folder)) return [];
    const files = readdirSync(folder).filter((file) => file.endsWith('.yaml'));
    return files
      .toSorted()
      .map((file) => path.relative(process.cwd(), path.join(folder, file)).replaceAll(path.sep, '/'));
  });
}

/** True if the name of a scenario file begins with the hazard: `HAZ-08-….yaml` shows HAZ-8. */
export function isNamedAfter(file: string, hazard: string): boolean {
  return path
    .basename(file)
    .replace(/-0*(?=[1-9])/, '-')
    .startsWith(`${hazard}-`);
}

/**
 * Reads the files of the gallery that show the given hazards, or all files if none is given, in the order of their
 * hazards. Throws ScenarioError for an invalid file.
 */
export function readHazardDemoFiles(ids: readonly string[] = []): readonly HazardDemoFile[] {
  return listHazardScenarioPaths()
    .filter((file) => ids.length === 0 || ids.some((id) => isNamedAfter(file, id)))
    .map(readDemo)
    .toSorted((a, b) => findHazardIndex(a.hazard) - findHazardIndex(b.hazard) || (a.file < b.file ? -1 : 1));
}

function readDemo(file: string): HazardDemoFile {
  const cells = loadFile(file).filter(isAboutHazard);
  const hazard = cells[0]?.expect.hazard.id;
  if (hazard === undefined) throw new Error(`${file} names no hazard (expect.hazard)`);
  return { file, hazard, cells };
}

export function isAboutHazard(scenario: Scenario): scenario is HazardScenario {
  return scenario.expect?.hazard !== undefined;
}

function findHazardIndex(id: string): number {
  return hazards.findIndex((hazard) => hazard.id === id);
}
