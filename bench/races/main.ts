/**
 * `npm run bench -- races STEP FOLDER` compares the outcomes and scorecards of real clusters and of the simulator.
 * Each NAME selects the scenarios whose names contain it.
 *
 * - `draw FOLDER SEED COUNT` writes random partitions, or with `--failovers` scenarios whose clients fail over, or
 *   with `--streams` failures of a stream's writer. With `--advised`, it goes on until COUNT of them get advice, and
 *   writes those as `advise` does. The other steps also take scenarios that you put there. `--protocols` writes
 *   scenarios with MQTT, STOMP and AMQP 1.0 clients, which `record` cannot run. `--sites` writes two clusters with a
 *   shovel or federation between them. `--traffic` writes faults under light and heavy traffic.
 * - `advise FOLDER FILE...` writes each scenario as written, and with the change that `run` advises.
 * - `record FOLDER [NAME...]` runs each on real clusters until it has `--repeat` runs (10), with `--jobs` clusters at
 *   once (4). It needs what `watership conform` needs, and a `--broker FOLDER` for each broker outside the usual
 *   places. Clusters inherit its `nice` value. It resumes after an interrupt. The clients' events and the brokers' logs
 *   stay in `FOLDER/logs`. A failure of the laboratory goes to `FOLDER/failures.log`, and the run is repeated. Exits
 *   with 1 if a scenario fails three times in a row.
 * - `compare FOLDER [NAME...]` simulates `--seeds` seeds (200) from `--first-seed` (1) on. A real run is likely if a
 *   tenth of the first 60 are near it, and matched if one is. It says which columns advice really improved. Exits with
 *   1 if no seed reaches a real loss, or another outcome that occurred twice.
 * - `timelines FOLDER [NAME...]` compares the counts and times of lost, duplicated and redelivered messages with 20
 *   seeds, and with the run's own repeats.
 * - `save FOLDER [NAME...]` copies the runs to a folder of the same name in `test/recordings/races/`. It marks those
 *   that no seed matches, and a test keeps the others matched.
 *
 * Exits with 2 for invalid arguments or a missing broker.
 */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import process, { stderr, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { renderTerminal } from '../../sim/output/document/terminal/render-terminal.ts';
import { ScenarioError } from '../../sim/scenario/problem.ts';
import { LaboratoryError } from '../../sim/tools/conform/laboratory-error.ts';
import { describeMatches } from '../../sim/tools/conform/match-table.ts';
import { describeOutcomeShares } from '../../sim/tools/conform/outcome-table.ts';
import { LABORATORIES_MAX, readNumber } from '../shared/laboratories.ts';
import { ADVISED_SUFFIX, adviseOn, describeAdviceTrial, formatAdviceSummary, judgeAdvice } from './advice.ts';
import {
  compareRace,
  formatMatchSummary,
  formatRaceSummary,
  listUnmatchedRuns,
  missesRequiredOutcome,
  RACE_SEEDS,
} from './compare.ts';
import { drawFailovers } from './draw-failovers.ts';
import { drawProtocols } from './draw-protocols.ts';
import { drawSites } from './draw-sites.ts';
import { drawStreams } from './draw-streams.ts';
import { drawTraffic } from './draw-traffic.ts';
import { drawRaces } from './draw.ts';
import {
  type RaceFile,
  readRaces,
  type RecordedRace,
  saveCompactly,
  STORED_RACES,
  writeScenarios,
} from './folder.ts';
import { recordRaces } from './record.ts';
import { reportTimelines } from './timelines.ts';

const USAGE = 'see npm run bench -- races --help';
const DRAWS_MAX = 999;

const DRAWERS = [
  ['failovers', drawFailovers],
  ['streams', drawStreams],
  ['protocols', drawProtocols],
  ['sites', drawSites],
  ['traffic', drawTraffic],
] as const;

const OPTIONS = {
  failovers: { type: 'boolean', default: false },
  streams: { type: 'boolean', default: false },
  protocols: { type: 'boolean', default: false },
  sites: { type: 'boolean', default: false },
  traffic: { type: 'boolean', default: false },
  advised: { type: 'boolean', default: false },
  repeat: { type: 'string', default: '10' },
  jobs: { type: 'string', default: '4' },
  broker: { type: 'string', multiple: true },
  seeds: { type: 'string', default: `${RACE_SEEDS}` },
  'first-seed': { type: 'string', default: '1' },
} as const;

try {
  process.exitCode = (await runStep()) ? 0 : 1;
} catch (error) {
  if (!(error instanceof LaboratoryError || error instanceof ScenarioError)) throw error;
  const hint = error instanceof LaboratoryError ? error.hint : undefined;
  stderr.write(`${error.message}\n${hint === undefined ? '' : `${hint}\n`}`);
  process.exitCode = 2;
}

async function runStep(): Promise<boolean> {
  const { values, positionals } = readArguments();
  const [step, folder, ...rest] = positionals;
  if (folder === undefined) throw new LaboratoryError('expected a step and a folder', USAGE);
  switch (step) {
    case 'draw': {
      const chosen = DRAWERS.filter(([option]) => values[option]);
      if (chosen.length > 1)
        throw new LaboratoryError('choose --failovers, --streams, --protocols, --sites or --traffic', USAGE);
      const draw = chosen[0]?.[1] ?? drawRaces;
      const seed = readNumber('SEED', rest[0], 0, 1e9);
      const count = readNumber('COUNT', rest[1], 1, DRAWS_MAX);
      if (values.advised) await writeAdvised(folder, (index) => draw(seed, index + 1)[index]!, count);
      else writeScenarios(folder, draw(seed, count));
      return printScenarios(folder);
    }
    case 'advise': {
      if (rest.length === 0) throw new LaboratoryError('expected scenario files', USAGE);
      const files: RaceFile[] = [];
      for (const file of rest) {
        if (!existsSync(file)) throw new LaboratoryError(`there is no file ${file}`);
        const advised = await adviseOn(path.parse(file).name, file, readFileSync(file, 'utf8'));
        if (advised.length === 0) throw new LaboratoryError(`no change is advised for ${file}`);
        files.push(...advised);
      }
      writeScenarios(folder, files);
      return printScenarios(folder);
    }
    case 'record':
      return recordRaces(folder, readRaces(folder, rest), {
        repeats: readNumber('--repeat', values.repeat, 1, 1_000),
        jobs: readNumber('--jobs', values.jobs, 1, LABORATORIES_MAX),
        brokerFolders: (values.broker ?? []).map((one) => path.resolve(one)),
      });
    case 'compare':
      return compare(
        readRecorded(folder, rest),
        readNumber('--seeds', values.seeds, 1, 10_000),
        readNumber('--first-seed', values['first-seed'], 1, 1e9),
      );
    case 'timelines':
      for (const line of reportTimelines(readRecorded(folder, rest))) stdout.write(`${line}\n`);
      return true;
    case 'save': {
      const target = path.join(STORED_RACES, path.basename(path.resolve(folder)));
      const races = readRecorded(folder, rest);
      const imported = races.find(({ runs }) => runs.length === 0);
      if (imported !== undefined)
        throw new LaboratoryError(`${imported.name} only has runs of another recorder`, 'record it first');
      saveCompactly(target, races.map(markUnmatched));
      stdout.write(`Saved in ${target}\n`);
      return true;
    }
    default:
      throw new LaboratoryError(
        `there is no step "${step}"`,
        'choose from draw, advise, record, compare, timelines, save',
      );
  }
}

function printScenarios(folder: string): true {
  for (const { name, scenario } of readRaces(folder)) stdout.write(`${name}: ${scenario.description}\n`);
  return true;
}

/** Keeps the pairs that the folder has, and names each scenario that it leaves out. */
async function writeAdvised(folder: string, draw: (index: number) => RaceFile, count: number): Promise<void> {
  for (let index = 0, written = 0; written < count && index < DRAWS_MAX; index += 1) {
    const { name, text } = draw(index);
    const hasPair = (): boolean => existsSync(path.join(folder, `${name}${ADVISED_SUFFIX}.yaml`));
    try {
      if (!hasPair()) writeScenarios(folder, await adviseOn(name, `${name}.yaml`, text));
      if (hasPair()) written += 1;
      else stdout.write(`${name}: left out, no change is advised\n`);
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      stdout.write(`${name}: left out, ${error.message}\n`);
    }
  }
}

function markUnmatched(race: RecordedRace): RecordedRace {
  const { name, scenario, runs } = race;
  const unmatched = listUnmatchedRuns(scenario, runs);
  if (unmatched.length > 0)
    stdout.write(`${name}: ${unmatched.length} of ${runs.length} runs are marked as unmatched\n`);
  return { ...race, runs: runs.map((run) => ({ ...run, unmatched: unmatched.includes(run) || undefined })) };
}

function compare(races: readonly RecordedRace[], seeds: number, firstSeed: number): boolean {
  const compared = races.map((race) => {
    const { name, scenario, runs, imported } = race;
    const comparison = compareRace(race, seeds, firstSeed);
    stdout.write(`${name}: ${scenario.description}\n`);
    if (runs.length > 0)
      stdout.write(
        `${formatConditions(runs)}\n${renderTerminal(describeOutcomeShares(comparison.shares))}\n`,
      );
    const { matches, importedMatches } = comparison;
    if (matches.real.length > 0) stdout.write(`${renderTerminal(describeMatches(matches))}\n`);
    if (imported.length > 0)
      stdout.write(
        `${formatImportedConditions(imported)}\n${renderTerminal(describeMatches(importedMatches))}\n`,
      );
    return comparison;
  });
  const withOutcomes = compared.filter(({ shares }) => shares.length > 0);
  const withMetrics = compared
    .flatMap((race) => [race, { ...race, matches: race.importedMatches }])
    .filter(({ matches }) => matches.real.length > 0);
  const trials = withMetrics.flatMap(({ name, matches }) => {
    const advised = withMetrics.find((other) => other.name === `${name}${ADVISED_SUFFIX}`)?.matches;
    if (advised === undefined) return [];
    stdout.write(
      `${name}, as written and as advised\n${renderTerminal(describeAdviceTrial(matches, advised))}\n`,
    );
    return [judgeAdvice(matches, advised).map((effect) => ({ name, ...effect }))];
  });
  if (withOutcomes.length > 0) stdout.write(formatRaceSummary(withOutcomes));
  if (withMetrics.length > 0) stdout.write(formatMatchSummary(withMetrics));
  const older = races.flatMap(({ runs }) => runs).filter(({ metrics }) => metrics === undefined);
  if (older.length > 0)
    stdout.write(`Real runs without a scorecard, compared only by outcome: ${older.length}\n`);
  if (trials.length > 0) stdout.write(formatAdviceSummary(trials.flat()));
  return !compared.some(missesRequiredOutcome);
}

function formatConditions(runs: RecordedRace['runs']): string {
  const brokers = [...new Set(runs.map(({ broker }) => broker))].join(' and ');
  const busy = runs.filter(({ machine }) => machine === 'busy').length;
  const loads = runs.flatMap(({ load }) => load ?? []);
  const range = loads.length === 0 ? '' : `, load ${Math.min(...loads)}..${Math.max(...loads)} per processor`;
  return `${brokers}; ${busy} of ${runs.length} runs on a busy machine${range}`;
}

function formatImportedConditions(runs: RecordedRace['imported']): string {
  const latenessMs = runs.flatMap(({ timer_lateness_ms: lateness }) => lateness?.max ?? []);
  const delay = latenessMs.length === 0 ? '' : `; a timer was up to ${Math.max(...latenessMs)} ms late`;
  return `Runs of another recorder, with the waits of single clients${delay}`;
}

/** The races that have runs. The others are named, so that they do not pass for compared. */
function readRecorded(folder: string, names: readonly string[]): readonly RecordedRace[] {
  const races = readRaces(folder, names);
  const recorded = races.filter(({ runs, imported }) => runs.length + imported.length > 0);
  if (recorded.length === 0) throw new LaboratoryError('there are no real runs yet', 'record some first');
  for (const race of races)
    if (!recorded.includes(race)) stdout.write(`${race.name}: left out, no real runs\n`);
  return recorded;
}

function readArguments() {
  try {
    return parseArgs({ options: OPTIONS, allowPositionals: true });
  } catch (error) {
    throw new LaboratoryError((error as Error).message, USAGE);
  }
}
