/**
 * `npm run bench -- features STEP FOLDER ...` tests random features of queues across failovers and partitions.
 *
 * - `draw FOLDER SEED COUNT` writes scenarios of 36 queues each.
 * - `record FOLDER [NAME...] [--jobs N] [--broker FOLDER]...` runs each once on a real cluster, which takes about
 *   2 min, and can resume. It needs what `watership conform` needs, with RabbitMQ 3.13 and 4.2.
 * - `compare FOLDER [NAME...] [--seeds N]` needs no broker. It exits with 1 if fewer than 97% of the queues agree, or
 *   if one misses more messages than in any seed.
 *
 * Exits with 2 for invalid arguments, a missing broker or a missing run.
 */
import path from 'node:path';
import process, { stderr, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { ScenarioError } from '../../sim/scenario/problem.ts';
import { LaboratoryError } from '../../sim/tools/conform/laboratory-error.ts';
import { readRaces, writeScenarios } from '../races/folder.ts';
import { LABORATORIES_MAX, readNumber } from '../shared/laboratories.ts';
import { type DifferingQueue, FEATURE_SEEDS, findDifferingQueues, hidesLoss } from './compare.ts';
import { COUNTS_LEGEND, readFeatureRun } from './counts.ts';
import { drawFeatureScenarios } from './draw.ts';
import { recordFeatureRuns } from './record.ts';

const USAGE = 'see npm run bench -- features --help';
const AGREEING_SHARE_MIN = 0.97;

const OPTIONS = {
  jobs: { type: 'string', default: '1' },
  broker: { type: 'string', multiple: true },
  seeds: { type: 'string', default: `${FEATURE_SEEDS}` },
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
      const drawn = drawFeatureScenarios(
        readNumber('SEED', rest[0], 0, 1e9),
        readNumber('COUNT', rest[1], 1, 99),
      );
      writeScenarios(folder, drawn);
      stdout.write(drawn.map(({ name }) => `${name}\n`).join(''));
      return true;
    }
    case 'record': {
      const jobs = readNumber('--jobs', values.jobs, 1, LABORATORIES_MAX);
      const brokers = (values.broker ?? []).map((broker) => path.resolve(broker));
      return recordFeatureRuns(folder, readRaces(folder, rest), jobs, brokers);
    }
    case 'compare':
      return printComparison(folder, rest, readNumber('--seeds', values.seeds, 1, 1_000));
    default:
      throw new LaboratoryError(`there is no step "${step}"`, USAGE);
  }
}

function readArguments() {
  try {
    return parseArgs({ options: OPTIONS, allowPositionals: true });
  } catch (error) {
    throw new LaboratoryError((error as Error).message, USAGE);
  }
}

function printComparison(folder: string, names: readonly string[], seeds: number): boolean {
  const recorded = readRaces(folder, names).map(({ name, scenario }) => {
    const run = readFeatureRun(folder, scenario);
    if (run === null) throw new LaboratoryError(`${name} has no real run`, 'record it first');
    return { name, scenario, run };
  });
  stdout.write(`Counts: ${COUNTS_LEGEND}\n`);
  const differing = recorded.flatMap(({ name, scenario, run }) => {
    const found = findDifferingQueues(scenario, run, seeds);
    stdout.write(`${name}: ${found.length} differ\n${found.map(formatDifference).join('')}`);
    return found;
  });
  const total = recorded.flatMap(({ run }) => Object.keys(run.queues)).length;
  const agreeing = total - differing.length;
  const hidden = differing.filter(hidesLoss).length;
  stdout.write(
    `Queues that agree: ${agreeing} of ${total}\nQueues that miss more than in any seed: ${hidden}\n`,
  );
  return agreeing >= AGREEING_SHARE_MIN * total && hidden === 0;
}

function formatDifference(difference: DifferingQueue): string {
  const { queue, real, simulated } = difference;
  const seen = [...new Set(simulated.map((counts) => counts.join('/')))].join(' or ');
  return `  ${queue}: real ${real.join('/')}, simulated ${seen}${hidesLoss(difference) ? ' (misses more)' : ''}\n`;
}
