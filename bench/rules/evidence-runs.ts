/**
 * Finds the rules and hazards that runs exercise. A run is a scenario of the repository, over all cells of its
 * matrix, or an experiment of the conformance suite. The tests of scenarios and experiments run fewer of the same
 * seeds and compare the result with these tables.
 */
import { readdirSync } from 'node:fs';
import { simulate } from '../../sim/runner/simulate.ts';
import { loadFile } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { readExperiment } from '../conformance/experiments.ts';
import { experimentNames } from '../conformance/experiment-files.ts';
import { listExercisedIds } from './claims.ts';

const scenarioFolder = 'scenarios';
/**
 * Number of seeds of an experiment: enough to tell rules that every seed exercises from rules that nearly every seed
 * exercises.
 */
const seedsOfExperiment = 40;
const seedsOfScenario = 20;
/** Files that run with one seed only: a run takes a second or more of CPU, and all seeds exercise the same rules. */
const oneSeed = new Set(['scenarios/partitions/sync-over-slow-link.yaml']);

/** Every scenario file of the repository, as a reader would type its path. */
export function scenarioSubjects(): readonly string[] {
  return readdirSync(scenarioFolder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => `${scenarioFolder}/${file.replaceAll('\\', '/')}`)
    .toSorted();
}

/** The experiments that the engine can run. */
export function experimentSubjects(): readonly string[] {
  return experimentNames().filter((name) => readExperiment(name).scenario !== null);
}

/** The rules and hazards that a subject exercised, as the tables write them: `MIR-16 PAR-6?`. */
export function exercisedBy(subject: string): string {
  const isScenario = subject.startsWith(`${scenarioFolder}/`);
  const scenarios = isScenario ? loadFile(subject) : [readExperiment(subject).scenario!];
  const asked = isScenario ? Math.max(seedsOfScenario, scenarios[0]!.seeds ?? 1) : seedsOfExperiment;
  const count = oneSeed.has(subject) ? 1 : asked;
  return asWords(Array.from({ length: count }, (_, nth) => exercisedInSeed(scenarios, isScenario, nth)));
}

/** The rules and hazards that all cells of a matrix exercise, with one seed for each cell. */
function exercisedInSeed(
  scenarios: readonly Scenario[],
  isScenario: boolean,
  nth: number,
): ReadonlySet<string> {
  const ids = new Set<string>();
  for (const scenario of scenarios) {
    // Seeds of experiments are counted from 1, as in `npm run bench -- conformance`. Scenarios have their own first
    // seed.
    const seed = isScenario ? scenario.seed + nth : nth + 1;
    for (const id of listExercisedIds(scenario, simulate(scenario, { seed }))) ids.add(id);
  }
  return ids;
}

function asWords(runs: readonly ReadonlySet<string>[]): string {
  const all = new Set(runs.flatMap((ids) => [...ids]));
  return [...all]
    .toSorted(byChapterAndNumber)
    .map((id) => (runs.every((ids) => ids.has(id)) ? id : `${id}?`))
    .join(' ');
}

function byChapterAndNumber(a: string, b: string): number {
  const [chapterA = '', numberA = ''] = a.split('-');
  const [chapterB = '', numberB = ''] = b.split('-');
  if (chapterA !== chapterB) return chapterA < chapterB ? -1 : 1;
  return Number(numberA) - Number(numberB);
}
