/** Where the experiments of the conformance suite are. Tests of the model use this, so it imports no tool. */
import { readdirSync } from 'node:fs';
import path from 'node:path';

/** The folder of the suite, relative to the top of the repository, where npm runs every command. */
export const suiteFolder = 'test/recordings/conformance';

/** The table that `npm run bench -- conformance` writes, with a row for each experiment. */
export const resultsFile = `${suiteFolder}/results.md`;

/** The folders of experiments and the files of notes, one pair for each version. */
export const FOLDERS = ['', '-3.13', '-4.0', '-4.2', '-4.3', '-upgrades'].map((version) => ({
  experiments: `${suiteFolder}/experiments${version}`,
  notes: `${suiteFolder}/notes${version}.yaml`,
}));

/** The names of all experiments. */
export function experimentNames(): readonly string[] {
  return FOLDERS.flatMap(({ experiments }) => readdirSync(experiments))
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => path.basename(file, '.yaml'))
    .toSorted();
}
