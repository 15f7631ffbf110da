/**
 * Reads the experiments of the conformance suite. Each experiment has a scenario, one or two recordings of a real
 * cluster, and notes on the differences. `npm run bench -- conformance` and the suite's test use this module.
 */
import { existsSync, readFileSync } from 'node:fs';
import { parse } from 'yaml';
import {
  asNotes,
  asRecording,
  findNote,
  type RecordingNote,
  type Notes,
  type ConformanceRecording,
} from '../../sim/tools/conform/conformance/recording.ts';
import { loadFile } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { ScenarioError } from '../../sim/scenario/problem.ts';
import { FOLDERS } from './experiment-files.ts';

export interface RecordedExperiment {
  readonly name: string;
  readonly note: RecordingNote;
  /** The recording that counts, then a recording from a busier machine if there is one. */
  readonly recordings: readonly ConformanceRecording[];
  /** The scenario. Null while the engine does not model something that the experiment needs. */
  readonly scenario: Scenario | null;
  /** The messages about parts that are not modelled yet; empty if there is a scenario. */
  readonly unmodelled: string;
}

/**
 * Reads one experiment. Throws ScenarioError if its scenario is wrong, and ZodError if a recording or the notes are
 * wrong.
 */
export function readExperiment(name: string): RecordedExperiment {
  const { experiments, notes } = FOLDERS.find((each) => existsSync(`${each.experiments}/${name}.yaml`))!;
  const note = findNote(notesIn(notes), name);
  const file = `${experiments}/${name}.yaml`;
  return { name, note, recordings: readRecordings(experiments, name), ...load(file, note) };
}

const notesRead = new Map<string, Notes>();

/** The notes in a file. Each file is read once, since dozens of experiments share it. */
function notesIn(file: string): Notes {
  const notes = notesRead.get(file) ?? asNotes(parse(readFileSync(file, 'utf8')));
  notesRead.set(file, notes);
  return notes;
}

/** Loads the scenario with the settings that the notes give for the speed of the laboratory's machine. */
function load(file: string, { machine }: RecordingNote): Pick<RecordedExperiment, 'scenario' | 'unmodelled'> {
  try {
    const overrides = Object.entries(machine);
    return { scenario: loadFile(file, { overrides })[0]!, unmodelled: '' };
  } catch (error) {
    if (!(error instanceof ScenarioError) || error.problems.some(({ kind }) => kind !== 'unmodelled'))
      throw error;
    const missing = error.problems.map(({ message }) => message);
    return { scenario: null, unmodelled: [...new Set(missing)].join('; ') };
  }
}

function readRecordings(folder: string, name: string): readonly ConformanceRecording[] {
  return [folder, `${folder}/loaded`]
    .map((each) => `${each}/${name}.observed.json`)
    .filter((file) => existsSync(file))
    .map((file) => asRecording(JSON.parse(readFileSync(file, 'utf8'))));
}
