/**
 * A folder of races. `NAME.yaml` is a scenario, and `NAME.runs.jsonl` has one line for each of its real runs. The
 * folders in `test/recordings/races/` have the same form, with fewer timelines. Runs from another recorder can be in
 * `figures.json`, which has a list of their metrics under each NAME.
 */
import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { loadText } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { comparedMetricsShape } from '../../sim/tools/conform/conformance/match.ts';
import { CLUSTER_OUTCOMES } from '../../sim/tools/conform/conformance/outcome.ts';
import { clientTimelinesShape } from '../../sim/tools/conform/conformance/timelines.ts';
import { LaboratoryError } from '../../sim/tools/conform/laboratory-error.ts';
import { type ImportedRun, readImportedRuns } from './imported.ts';

/** Relative to the top of the repository, where npm runs every command. */
export const STORED_RACES = 'test/recordings/races';

const runShape = z.strictObject({
  outcome: z.enum(CLUSTER_OUTCOMES),
  broker: z.string(),
  /** `busy`: other work delayed the run. */
  machine: z.enum(['quiet', 'busy']),
  /** The load average of the run's last minute, per processor. */
  load: z.number().optional(),
  /** Metrics of the result format, without those that are zero. */
  counts: z.record(z.string(), z.number()),
  /** What a seed must be near. Absent from older runs. */
  metrics: comparedMetricsShape.optional(),
  /** When messages were lost, duplicated and redelivered. Absent from older runs. */
  damage: clientTimelinesShape.omit({ traffic: true }).optional(),
  /** No seed matched the run when it was saved: a known difference. */
  unmatched: z.literal(true).optional(),
  /** Events with their times in seconds, and then each node's final view. */
  timeline: z.array(z.string()).optional(),
});

export type RealRaceRun = z.infer<typeof runShape>;

export interface RecordedRace {
  readonly name: string;
  readonly scenario: Scenario;
  readonly runs: readonly RealRaceRun[];
  readonly imported: readonly ImportedRun[];
}

export interface RaceFile {
  readonly name: string;
  readonly text: string;
}

/** The races whose names contain one of `parts`, or all. Throws LaboratoryError if a part matches none. */
export function readRaces(folder: string, parts: readonly string[] = []): readonly RecordedRace[] {
  const files = existsSync(folder) ? readdirSync(folder).filter((file) => file.endsWith('.yaml')) : [];
  const names = files.map((file) => path.basename(file, '.yaml')).toSorted();
  if (names.length === 0) throw new LaboratoryError(`there is no scenario in ${folder}`);
  for (const part of parts)
    if (!names.some((name) => name.includes(part)))
      throw new LaboratoryError(
        `no scenario in ${folder} matches "${part}"`,
        `choose from ${names.join(', ')}`,
      );
  return names
    .filter((name) => parts.length === 0 || parts.some((part) => name.includes(part)))
    .map((name) => readRace(folder, name));
}

export function readRace(folder: string, name: string): RecordedRace {
  const file = path.join(folder, `${name}.yaml`);
  const runsFile = locateRuns(folder, name);
  const lines = existsSync(runsFile) ? readFileSync(runsFile, 'utf8').split('\n') : [];
  const runs = lines.flatMap((line, index) => {
    try {
      return line === '' ? [] : [runShape.parse(JSON.parse(line))];
    } catch {
      throw new LaboratoryError(`${runsFile}:${index + 1}: this is not a recorded run`, 'delete the line');
    }
  });
  const imported = readImportedRuns(folder, name);
  return { name, scenario: loadText(file, readFileSync(file, 'utf8'))[0]!, runs, imported };
}

/** Throws LaboratoryError, and writes nothing, if one would replace another scenario: its runs would be wrong. */
export function writeScenarios(folder: string, scenarios: readonly RaceFile[]): void {
  const files = scenarios.map(({ name, text }) => ({ file: path.join(folder, `${name}.yaml`), text }));
  for (const { file, text } of files)
    if (existsSync(file) && readFileSync(file, 'utf8') !== text)
      throw new LaboratoryError(`${file} holds another scenario`, 'choose another folder');
  mkdirSync(folder, { recursive: true });
  for (const { file, text } of files) writeFileSync(file, text);
}

export function appendRun(folder: string, name: string, run: RealRaceRun): void {
  appendFileSync(locateRuns(folder, name), formatRun(run));
}

/** Writes the races with one timeline for each outcome, and none if every run simply kept its messages. */
export function saveCompactly(folder: string, races: readonly RecordedRace[]): void {
  writeScenarios(
    folder,
    races.map(({ name, scenario }) => ({ name, text: scenario.source.text })),
  );
  for (const { name, runs } of races) {
    const isPlain = runs.every(({ outcome }) => outcome === 'kept');
    const lines = runs.map((run) => {
      const isExample = !isPlain && run === runs.find(({ outcome }) => outcome === run.outcome);
      return formatRun(isExample ? run : { ...run, timeline: undefined });
    });
    writeFileSync(locateRuns(folder, name), lines.join(''));
  }
}

function locateRuns(folder: string, name: string): string {
  return path.join(folder, `${name}.runs.jsonl`);
}

function formatRun(run: RealRaceRun): string {
  return `${JSON.stringify(run)}\n`;
}
